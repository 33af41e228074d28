// The marks and the number of packages, where one entry may stand for a range of equal ones.

interface Range {
  mark: string;
  count?: number;
}

/** The GS1 check digit of these digits. */
function checkDigit(digits: string): number {
  const sum = [...digits].reverse().reduce((all, digit, place) => all + Number(digit) * (place % 2 ? 1 : 3), 0);
  return (10 - (sum % 10)) % 10;
}

/** The mark that comes `steps` after this one. Leading zeros stay, and an SSCC gets its check digit. */
function markAfter(mark: string, steps: number): string {
  const isSscc = /^\d{18}$/.test(mark);
  const digits = isSscc ? mark.slice(0, 17) : /\d+$/.exec(mark)?.[0];
  if (steps === 0 || digits === undefined) return mark;
  const number = String(BigInt(digits) + BigInt(steps)).padStart(digits.length, "0");
  return isSscc ? number + checkDigit(number) : mark.slice(0, -digits.length) + number;
}

/** The number of packages. */
export const countPackages = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, { count = 1 }) => sum + count, 0);

/** The first and the last mark of a range, or the mark of a single package. */
export const rangeLabel = ({ mark, count = 1 }: Range): string =>
  count > 1 ? `${mark} – ${markAfter(mark, count - 1)}` : mark;
