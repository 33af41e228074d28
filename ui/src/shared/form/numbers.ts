// Parses and formats typed numbers exactly, as digits and scale, without floating point.

import i18next from "i18next";
import type { Quantity } from "../../api/generated";

const GROUP_SEPARATORS = /[\s'’\u00a0\u202f]/g;

/** Parses `1 234,50` or `1,234.50` into digits and scale; null if invalid. */
export function parseDecimal(text: string): { value: number; scale: number } | null {
  let normalised = text.replace(GROUP_SEPARATORS, "");
  const comma = normalised.lastIndexOf(",");
  const point = normalised.lastIndexOf(".");
  if (comma >= 0 && point >= 0) {
    const [group, mark] = comma > point ? [".", ","] : [",", "."];
    normalised = normalised.split(group).join("").replace(mark, ".");
  } else {
    normalised = normalised.replace(",", ".");
  }
  const match = /^(\d{1,15})(?:\.(\d{1,6}))?$/.exec(normalised);
  if (!match) return null;
  const fraction = (match[2] ?? "").replace(/0+$/, "");
  const value = Number(`${match[1]}${fraction}`);
  return Number.isSafeInteger(value) ? { value, scale: fraction.length } : null;
}

/** `1,250,000`: the same separator between groups of three, more than once. */
const GROUPED_THOUSANDS = /^\d{1,3}([.,])\d{3}(?:\1\d{3})+$/;
/** `1,250`: either 1250 or 1.25, depending on the convention. */
const AMBIGUOUS_SEPARATOR = /^[1-9]\d{0,2}([.,])\d{3}$/;
/** With both separators, the first must delimit groups of three: `1.2,5` is a typo, not 12.5. */
const MIXED_SEPARATORS = /^\d{1,3}(?:(?:,\d{3})+\.|(?:\.\d{3})+,)\d+$/;

/**
 * Parses a typed amount. `1.000` is never resolved by the UI language: users paste from documents in the other
 * convention, and the two readings differ a thousandfold.
 */
export function parseAmount(text: string): { value: number; scale: number } | "ambiguous" | null {
  const stripped = text.replace(GROUP_SEPARATORS, "");
  if (AMBIGUOUS_SEPARATOR.test(stripped)) return "ambiguous";
  if (stripped.includes(",") && stripped.includes(".") && !MIXED_SEPARATORS.test(stripped)) return null;
  return parseDecimal(GROUPED_THOUSANDS.test(stripped) ? stripped.replace(/[.,]/g, "") : stripped);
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
  const normalised = ungrouped(text.replace(GROUP_SEPARATORS, ""));
  return /^\d{1,9}$/.test(normalised) ? Number(normalised) : null;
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
