// Parses and formats typed numbers exactly, as digits and scale, without floating point.

import i18next from "i18next";
import type { Dimensions, Quantity, Unit } from "../../api/generated";

/** A number as its digits and decimal places. */
export type Decimal = { value: number; scale: number };

/** Without any separator, or in groups of three: `12 5` and `1.2,5` are typos, not 125 and 12.5. */
const WITH_POINT = /^(\d*|[1-9]\d{0,2}(?:[,\s'’]\d{3})+)(?:\.(\d*))?$/;
const WITH_COMMA = /^(\d*|[1-9]\d{0,2}(?:[.\s'’]\d{3})+)(?:,(\d*))?$/;
const MAX_SCALE = 6;
const MAX_COUNT = 999_999_999;

function read(text: string, notation: RegExp): Decimal | null {
  const [, whole = "", decimals = ""] = notation.exec(text.trim()) ?? [];
  if (!whole && !decimals) return null;
  const fraction = decimals.replace(/0+$/, "");
  const value = Number(whole.replace(/\D/g, "") + fraction);
  return Number.isSafeInteger(value) && fraction.length <= MAX_SCALE ? { value, scale: fraction.length } : null;
}

/** Parses `1 234,50` or `1,234.50`; null if invalid. A single point or comma is the decimal mark. */
export function parseDecimal(text: string): Decimal | null {
  const withPoint = read(text, WITH_POINT);
  const withComma = read(text, WITH_COMMA);
  return text.includes(",") ? (withComma ?? withPoint) : (withPoint ?? withComma);
}

/** `1,250,000`: the same separator between groups of three, more than once. */
const GROUPED_THOUSANDS = /^\d{1,3}([.,])\d{3}(?:\1\d{3})+$/;
/** `1,250`: either 1250 or 1.25, depending on the convention. */
const AMBIGUOUS_SEPARATOR = /^[1-9]\d{0,2}([.,])\d{3}$/;

const COUNTED_UNITS: readonly string[] = ["H87", "PR", "SET"] satisfies Unit[];

/**
 * Parses a typed amount. `1.000` is never resolved by the UI language: users paste from documents in the other
 * convention, and the two readings differ a thousandfold. `1.180` pieces can only be 1180.
 */
export function parseAmount(text: string, unit = ""): Decimal | "ambiguous" | null {
  if (!AMBIGUOUS_SEPARATOR.test(text.trim())) return parseDecimal(text);
  const whole = Number(text.replace(/\D/g, ""));
  return COUNTED_UNITS.includes(unit) && whole % 1000 !== 0 ? { value: whole, scale: 0 } : "ambiguous";
}

/** `120,000` without its separator, if the UI language groups digits so. For values that cannot have three decimals. */
export function ungrouped(text: string): string {
  const [, separator] = GROUPED_THOUSANDS.exec(text) ?? AMBIGUOUS_SEPARATOR.exec(text) ?? [];
  return separator === (i18next.language === "de" ? "." : ",") ? text.replaceAll(separator, "") : text;
}

/** The error for an ambiguous number, with an unambiguous spelling of each reading. */
export function ambiguousNumberError(text: string): { problem: string; values: Record<string, string> } {
  const digits = Number(text.replace(/\D/g, ""));
  return {
    problem: "ambiguous-number",
    values: { text: text.trim(), large: String(digits), small: decimalToTrimmedInput(digits, 3) },
  };
}

/** Parses a whole number; null if invalid. */
export function parseWholeNumber(text: string): number | null {
  const plain = ungrouped(text.trim());
  const number = /[.,]/.test(plain) ? null : parseDecimal(plain);
  return number && number.value <= MAX_COUNT ? number.value : null;
}

/** Formats digits and scale as input text in the UI language, never ambiguously. */
export function decimalToInput(value: number, scale: number): string {
  const digits = String(Math.abs(value)).padStart(scale + 1, "0");
  const mark = i18next.language === "de" ? "," : ".";
  const fraction = scale ? mark + digits.slice(-scale) : "";
  const text = digits.slice(0, digits.length - scale) + fraction;
  return `${value < 0 ? "-" : ""}${text}${AMBIGUOUS_SEPARATOR.test(text) ? "0" : ""}`;
}

/** Like `decimalToInput`, without trailing zeros. */
export function decimalToTrimmedInput(value: number, scale: number): string {
  return scale > 0 && value % 10 === 0 ? decimalToTrimmedInput(value / 10, scale - 1) : decimalToInput(value, scale);
}

/** `amount` minus `other`, at least zero. Both must have the same unit. */
export function subtractQuantity(amount: Quantity, other: Quantity): Quantity {
  const scale = Math.max(amount.scale, other.scale);
  const digits = (quantity: Quantity) => quantity.value * 10 ** (scale - quantity.scale);
  return { value: Math.max(digits(amount) - digits(other), 0), scale, unit: amount.unit };
}

/** Length, width and height in centimetres. */
export const sizeText = (size: Dimensions | null | undefined): string =>
  size ? [size.length_mm, size.width_mm, size.height_mm].map((side) => decimalToTrimmedInput(side, 1)).join("×") : "";
