// Converts between typed numbers and the core's decimals, which are strings with a point, never floats.

import { ambiguousNumberError, decimalToInput, parseAmount } from "../../../shared/form/numbers";
import type { ParsedField } from "../../../shared/form/spec";
import { minorDigits } from "../../../shared/format/money";

/** Parses typed text to a decimal string; empty input yields no value. */
export function parseDecimalInput(text: string | undefined): ParsedField {
  if (!text?.trim()) return {};
  const number = parseAmount(text);
  if (number === "ambiguous") return ambiguousNumberError(text);
  if (!number) return { problem: "not-a-number" };
  const digits = String(number.value).padStart(number.scale + 1, "0");
  return { value: number.scale ? `${digits.slice(0, -number.scale)}.${digits.slice(-number.scale)}` : digits };
}

/** Digits and scale of a decimal string, padded to `minScale` decimals. */
export function parseDigits(text: string, minScale = 0): { value: number; scale: number } {
  const [whole = "", part = ""] = text.split(".");
  const decimals = part.padEnd(minScale, "0");
  return { value: Number(whole + decimals), scale: decimals.length };
}

/** Formats a decimal string for editing in the UI language. */
export function formatDecimalInput(text: string): string {
  const { value, scale } = parseDigits(text);
  return decimalToInput(value, scale);
}

export const parseMoney = (text: string, currency: string) => ({
  amount: parseDigits(text, minorDigits(currency)).value,
  currency,
});
