// Numbers as people type them, exact: nothing here is ever a float.

import i18next from "i18next";
import type { Quantity } from "../../api/generated";

const GROUPS = /[\s'’\u00a0\u202f]/g;

/** `1 234,50` and `1,234.50` as digits and scale; null when it is not a number that can only mean one thing. */
export function decimal(text: string): { value: number; scale: number } | null {
  let plain = text.replace(GROUPS, "");
  const comma = plain.lastIndexOf(",");
  const point = plain.lastIndexOf(".");
  if (comma >= 0 && point >= 0) {
    const [group, mark] = comma > point ? [".", ","] : [",", "."];
    plain = plain.split(group).join("").replace(mark, ".");
  } else {
    plain = plain.replace(",", ".");
  }
  const match = /^(\d{1,15})(?:\.(\d{1,6}))?$/.exec(plain);
  if (!match) return null;
  const part = (match[2] ?? "").replace(/0+$/, "");
  const value = Number(`${match[1]}${part}`);
  return Number.isSafeInteger(value) ? { value, scale: part.length } : null;
}

/** A whole number as people type it; null when it is none. */
export function whole(text: string): number | null {
  const plain = text.replace(GROUPS, "");
  return /^\d{1,9}$/.test(plain) ? Number(plain) : null;
}

/** Digits and scale as a number is typed in the language of the screen. */
export function plain(value: number, scale: number): string {
  const digits = String(Math.abs(value)).padStart(scale + 1, "0");
  const mark = i18next.language === "de" ? "," : ".";
  const part = scale ? mark + digits.slice(-scale) : "";
  return `${value < 0 ? "-" : ""}${digits.slice(0, digits.length - scale)}${part}`;
}

/** `amount` less `other`, both in the unit of one line. */
export function less(amount: Quantity, other: Quantity): Quantity {
  const scale = Math.max(amount.scale, other.scale);
  const digits = (of: Quantity) => of.value * 10 ** (scale - of.scale);
  return { value: Math.max(digits(amount) - digits(other), 0), scale, unit: amount.unit };
}
