// Parses typed dates: all that the app prints, in any of its languages, and other unambiguous ones. 1/11/2026 is November
// in Europe and January in America, so it is rejected.

import i18next from "i18next";

interface ParsedDate {
  /** `2026-11-03` */
  day: string;
  /** `14:02`; null when only a day was typed. */
  clock: string | null;
  /** `+08:00`, if the text states its offset. */
  zone?: string;
  /** The text has no year, and was read in the present one. */
  lacksYear: boolean;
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

/** Tried in this order. `first` and `second` are day and month, in either order. */
const DATE_FORMATS = [
  // 2026-11-03, 2026/11/3
  /^(?<year>\d{4})([-/.])(?<month>\d\d?)\2(?<day>\d\d?)(?!\d)/,
  // 2026年11月3日, 11月3日
  /^((?<year>\d{4})\s*年\s*)?(?<month>\d\d?)\s*月\s*(?<day>\d\d?)\s*[日号]/,
  // 3.11.2026, 3.11.
  /^(?<day>\d\d?)\.\s*(?<month>\d\d?)\.(\s*(?<year>\d{4})(?!\d))?/,
  // 24/11/2026, 11/24/2026, 24/11
  /^(?<first>\d\d?)[-/](?<second>\d\d?)([-/](?<year>\d{4}))?(?!\d)/,
  // 3 Nov 2026, 3. November 2026, 3 Nov
  /^(?<day>\d\d?)\.?\s*(?<name>\p{L}+)\.?(,?\s*(?<year>\d{4})(?!\d))?/u,
  // Nov 3, 2026; Nov 3
  /^(?<name>\p{L}+)\.?\s*(?<day>\d\d?)(,?\s+(?<year>\d{4}))?(?!\d)/u,
];
const CLOCK_FORMAT = /^([01]?\d|2[0-4])(?::|时|點|点)\s*([0-5]\d)\s*(?:分|Uhr|h)?(?:\s*\(([+-]\d\d:\d\d)\))?$/u;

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

/** The day as `2026-11-03`, if the calendar has it: `31 February` would otherwise quietly become March. */
function calendarDay(year: string | number, month: string | number, day: string): string[] {
  const text = `${year}-${pad2(month)}-${pad2(day)}`;
  const date = new Date(`${text}T00:00:00Z`);
  return Number.isNaN(date.getTime()) || date.toISOString().slice(0, 10) !== text ? [] : [text];
}

/** All that a text can mean: nothing if it is no date, and two dates if day and month can change places. */
export function dateReadings(text: string): ParsedDate[] {
  const input = withCentury(text.normalize("NFKC").trim());
  const match = DATE_FORMATS.map((format) => format.exec(input)).find(Boolean);
  if (!match?.groups) return [];
  // The app prints the dates of the present year without it.
  const { year = new Date().getFullYear(), month, name, day = "", first, second } = match.groups;
  const days =
    first && second
      ? [...calendarDay(year, second, first), ...calendarDay(year, first, second)]
      : calendarDay(year, month ?? monthNumber(name), day);
  const rest = input.slice(match[0].length).replace(/^(,|T|um\s|\s)+/u, "");
  const time = CLOCK_FORMAT.exec(rest);
  if (rest && !time) return [];
  const clock = time && `${pad2(time[1] ?? "")}:${time[2]}`;
  const lacksYear = !match.groups.year;
  return [...new Set(days)].map((one) => ({ day: one, clock, zone: time?.[3], lacksYear }));
}

/** Parses a date with an optional time; null if it is invalid or ambiguous. */
export function parseDate(text: string): ParsedDate | null {
  const [date, other] = dateReadings(text);
  return date && !other ? date : null;
}

/** The input text for a date. */
export const dateText = ({ day, clock, zone }: Omit<ParsedDate, "lacksYear">): string =>
  localiseDateInput([day, clock, zone && `(${zone})`].filter(Boolean).join(" "));

/** The day for a call. What is no date goes to the core as it is, whose error names it. */
export const dayOrText = (text: string): string => parseDate(text)?.day ?? text.trim();
