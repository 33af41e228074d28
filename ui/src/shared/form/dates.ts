// Parses typed dates in the UI's languages. Only unambiguous formats are accepted: 1/11/2026 is November in Europe and
// January in America, so it is rejected.

import i18next from "i18next";

interface ParsedDate {
  /** `2026-11-03` */
  day: string;
  /** `14:02`; null when only a day was typed. */
  clock: string | null;
}

const MONTHS: Record<string, number> = {
  jan: 1,
  feb: 2,
  mar: 3,
  mär: 3,
  maerz: 3,
  apr: 4,
  may: 5,
  mai: 5,
  jun: 6,
  jul: 7,
  aug: 8,
  sep: 9,
  oct: 10,
  okt: 10,
  nov: 11,
  dec: 12,
  dez: 12,
};
const MONTH_NAME_PATTERN =
  /^(jan(uary|uar)?|feb(ruary|ruar)?|mar(ch)?|märz?|maerz|apr(il)?|may|mai|june?|juni|july?|juli|aug(ust)?|sept?(ember)?|oct(ober)?|okt(ober)?|nov(ember)?|dec(ember)?|dez(ember)?)$/;

/** `2026-11-03`, `2026/11/3`, `2026年11月3日`, `3.11.2026`, `3 Nov 2026`, `3. November 2026`, `Nov 3, 2026`. */
const DATE_FORMATS: Array<[RegExp, (m: RegExpExecArray) => [string, string | number, string]]> = [
  [/^(\d{4})([-/.])(\d\d?)\2(\d\d?)(?=\D|$)/, (m) => [m[1] ?? "", m[3] ?? "", m[4] ?? ""]],
  [/^(\d{4})\s*年\s*(\d\d?)\s*月\s*(\d\d?)\s*[日号]/, (m) => [m[1] ?? "", m[2] ?? "", m[3] ?? ""]],
  [/^(\d\d?)\.\s*(\d\d?)\.\s*(\d{4})(?=\D|$)/, (m) => [m[3] ?? "", m[2] ?? "", m[1] ?? ""]],
  [/^(\d\d?)\.?\s*(\p{L}+)\.?,?\s*(\d{4})(?=\D|$)/u, (m) => [m[3] ?? "", monthNumber(m[2]), m[1] ?? ""]],
  [/^(\p{L}+)\.?\s*(\d\d?),?\s+(\d{4})(?=\D|$)/u, (m) => [m[3] ?? "", monthNumber(m[1]), m[2] ?? ""]],
];

/** The number of a month from its English or German name; 0 if unknown. */
function monthNumber(name: string | undefined): number {
  const text = (name ?? "").toLowerCase();
  if (!MONTH_NAME_PATTERN.test(text)) return 0;
  return MONTHS[text] ?? MONTHS[text.slice(0, 3)] ?? 0;
}

/** Rewrites `2026-11-03 14:02` in the input format of the UI language: German puts the day first. */
export function localiseDateInput(text: string): string {
  return i18next.language === "de" ? text.replace(/^(\d{4})-(\d\d)-(\d\d)/, "$3.$2.$1") : text;
}

/** `3.11.26` has its day first only in German; in China the year comes first. */
const withCentury = (text: string) =>
  i18next.language === "de"
    ? text.replace(/^(\d\d?\.\d\d?\.)([0-5]\d)(?=\s|,|$)/, (_, day, year) => `${day}20${year}`)
    : text;

const pad2 = (digits: string | number) => String(digits).padStart(2, "0");

/** Parses a date with an optional time; null if it is invalid or ambiguous. */
export function parseDate(text: string): ParsedDate | null {
  const input = withCentury(text.normalize("NFKC").trim());
  for (const [pattern, read] of DATE_FORMATS) {
    const match = pattern.exec(input);
    if (!match) continue;
    const [year, m, d] = read(match);
    const day = `${year}-${pad2(m)}-${pad2(d)}`;
    const date = new Date(`${day}T00:00:00Z`);
    // `31 February` would otherwise quietly become March.
    if (Number.isNaN(date.getTime()) || date.toISOString().slice(0, 10) !== day) return null;
    const rest = input
      .slice(match[0].length)
      .replace(/^(,|T|um\s|\s)+/u, "")
      .trim();
    if (!rest) return { day, clock: null };
    const clock = /^(\d\d?)(?::|时|點|点)\s*(\d\d)\s*(?:分|Uhr|h)?$/u.exec(rest);
    return clock ? { day, clock: `${pad2(clock[1] ?? "")}:${clock[2]}` } : null;
  }
  return null;
}
