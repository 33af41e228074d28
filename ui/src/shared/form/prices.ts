// Parses the prices of order lines, entered per unit or per line. The record always stores line totals.

import { type JsonValue, PRICE_SCALE, type Prices, type Quantity, type UserError } from "../../api/generated";
import { minorDigits, multiply, parseMinorUnits, parseMoneyAmount, toMoneyInput } from "../format/money";
import type { Body } from "../records/payload";
import { ungrouped } from "./numbers";
import type { Field, ParsedField } from "./spec";

/** A line's price input: the unit price (`each`) or the line total (`whole`). The other is derived. */
export interface PriceInput {
  each?: string;
  whole?: string;
}
export interface PricesInput {
  currency: string;
  freight?: string;
  /** Keyed by product, so that a price stays with its goods when other lines are added or removed. */
  lines: { [key: string]: PriceInput | undefined };
}

export interface PricedOrderLine {
  key: string;
  product: string;
  quantity: Quantity | undefined;
}

/** The lines that a prices field refers to, with their products as far as known. */
export function pricedLines(field: Field, body: Body): PricedOrderLine[] {
  const lines = field.priced ? field.priced(body) : body.lines;
  if (!Array.isArray(lines)) return [];
  const seen = new Map<string, number>();
  return (lines as unknown as Array<{ product?: string; quantity?: Quantity }>).map((line) => {
    const product = line.product ?? "";
    const occurrences = seen.get(product) ?? 0;
    seen.set(product, occurrences + 1);
    return { key: occurrences ? `${product} ${occurrences}` : product, product, quantity: line.quantity };
  });
}

type PriceErrorCode = Exclude<ReturnType<typeof parseMinorUnits>, number> | "required";

/** Unit price × quantity in minor units, rounded half up. */
function multiplyPrice(each: string, quantity: Quantity, currency: string): number | PriceErrorCode {
  const sum = parseMoneyAmount(ungrouped(each.normalize("NFKC").trim()));
  if (typeof sum === "string") return sum;
  const amount = multiply(sum, quantity, currency);
  return Number.isSafeInteger(amount) ? amount : "not-money";
}

/** A line's total in minor units, or an error code. */
export function lineTotal(
  price: PriceInput | undefined,
  line: PricedOrderLine,
  currency: string,
): number | PriceErrorCode {
  if (price?.whole?.trim()) return parseMinorUnits(price.whole, currency);
  if (price?.each?.trim()) return line.quantity ? multiplyPrice(price.each, line.quantity, currency) : "required";
  return "required";
}

/** Derives the unit price from a line total for display; null if it cannot be computed. */
export function unitPrice(
  total: number,
  line: PricedOrderLine,
  currency: string,
): { value: number; scale: number } | null {
  if (!line.quantity?.value) return null;
  const { value, scale: digits } = line.quantity;
  let extraDigits = PRICE_SCALE - minorDigits(currency);
  let each = Number((BigInt(total) * 10n ** BigInt(extraDigits + digits) * 2n + BigInt(value)) / (2n * BigInt(value)));
  if (!Number.isSafeInteger(each)) return null;
  for (; extraDigits > 0 && each % 10 === 0; extraDigits -= 1) each /= 10;
  return { value: each, scale: minorDigits(currency) + extraDigits };
}

/** Parses the price inputs. Yields no value if nothing was entered. */
export function parsePrices(value: unknown, lines: PricedOrderLine[], path: string): ParsedField {
  const input = value as PricesInput | undefined;
  const hasPrice = Object.values(input?.lines ?? {}).some((price) => price?.each?.trim() || price?.whole?.trim());
  if (!input || !(hasPrice || input.freight?.trim())) return {};
  const inner: UserError[] = [];
  const amountOrError = (amount: number | PriceErrorCode, at: string) => {
    if (typeof amount === "number") return amount;
    inner.push({ code: amount, field: `${path}.${at}`, values: {}, retry: false });
    return 0;
  };
  const prices: Prices = {
    currency: input.currency,
    freight: amountOrError(input.freight?.trim() ? parseMinorUnits(input.freight, input.currency) : 0, "freight"),
    lines: lines.map((line, n) => amountOrError(lineTotal(input.lines[line.key], line, input.currency), `lines.${n}`)),
  };
  return { value: prices as unknown as JsonValue, inner };
}

/** Converts stored prices to input values. */
export function toPricesInput(prices: Prices, lines: PricedOrderLine[]): PricesInput {
  const { currency, freight } = prices;
  const text = (amount: number) => toMoneyInput({ amount, currency }).text;
  const totals = lines.map((line, n): [string, PriceInput] => [line.key, { whole: text(prices.lines[n] ?? 0) }]);
  return { currency, ...(freight && { freight: text(freight) }), lines: Object.fromEntries(totals) };
}

/** The total of all lines and the freight. */
export const totalPrice = (prices: Prices): number => prices.lines.reduce((sum, line) => sum + line, prices.freight);
