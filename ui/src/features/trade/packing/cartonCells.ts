// Reads and writes the typed measures of a carton exactly: quantities, kilograms and centimetres.

import type { Dimensions, Unit, UserError } from "../../../api/generated";
import { ambiguousNumberError, decimalToTrimmedInput, parseAmount, parseDecimal } from "../../../shared/form/numbers";

/** What is wrong with a cell. */
export class CellError {
  constructor(
    readonly code: string,
    readonly values: UserError["values"] = {},
  ) {}
}

/** Returns a reader of cells that adds their errors to `problems`. An empty or invalid cell gives `undefined`. */
export function cellReader(problems: UserError[]) {
  return <T>(field: string, text: unknown, parse: (text: string) => T | CellError): T | undefined => {
    const typed = String(text ?? "")
      .normalize("NFKC")
      .trim();
    if (!typed) return undefined;
    const value = parse(typed);
    if (!(value instanceof CellError)) return value;
    problems.push({ code: value.code, field, values: value.values, retry: false });
    return undefined;
  };
}

/** Digits and scale of a quantity. */
export function readAmount(text: string, unit: Unit): { value: number; scale: number } | CellError {
  const digits = text.replace(/\s*(pcs?|sets?|prs?|stk|st|[个只件套双台])\.?$/i, "");
  const amount = parseAmount(digits, unit);
  if (amount !== "ambiguous") return amount ?? new CellError("not-a-number");
  const { problem, values } = ambiguousNumberError(digits);
  return new CellError(problem, values);
}

/** The `Decimal` of calls: a point, no grouping. */
export function decimalText({ value, scale }: { value: number; scale: number }): string {
  const digits = String(value).padStart(scale + 1, "0");
  return scale ? `${digits.slice(0, -scale)}.${digits.slice(-scale)}` : digits;
}

function scaled(text: string, scale: number): number | null {
  const number = parseDecimal(text);
  return number && number.scale <= scale ? number.value * 10 ** (scale - number.scale) : null;
}

/** Grams from the kilograms of one carton or pallet, so `12.500` is twelve and a half. */
export const readGrams = (text: string): number | CellError =>
  scaled(text.replace(/\s*(kgs?|千克|公斤)$/i, ""), 3) ?? new CellError("not-a-mass");

const MILLIMETRE_DIGITS: Record<string, number> = { mm: 0, cm: 1, m: 3 };

/** `60×40×35`, `60*40*35 cm`, `24x16x12 in` or `600 x 400 x 350 mm`. */
export function readSize(text: string): Dimensions | CellError {
  const unit = /(mm|cm|m)$/i.exec(text)?.[1]?.toLowerCase() ?? "cm";
  const metric = text.replace(/inch(?:es)?|in|"|zoll|英寸/gi, "");
  const sides = (metric === text ? text.replace(/mm|cm|m|厘米/gi, "") : metric).split(/[x×*]/i);
  const [length_mm, width_mm, height_mm] = sides.map((side) =>
    metric === text ? scaled(side, MILLIMETRE_DIGITS[unit] ?? 1) : Math.round(((scaled(side, 3) ?? 0) * 254) / 10_000),
  );
  const isValid = sides.length === 3 && length_mm && width_mm && height_mm;
  return isValid && Math.max(length_mm, width_mm, height_mm) < 1e9
    ? { length_mm, width_mm, height_mm }
    : new CellError("packing.size");
}

export const gramsText = (grams: number | null | undefined): string => (grams ? decimalToTrimmedInput(grams, 3) : "");
