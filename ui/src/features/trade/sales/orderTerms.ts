// Reads the private terms of an order for display. No validator has checked them, so what is malformed is left out.

import type { TFunction } from "i18next";
import {
  type CommercialLine,
  type Discount,
  type Instalment,
  type LineDetails,
  type Money,
  type NamedAddress,
  type OrderFee,
  type OrderTerms,
  type PaymentTrigger,
  PRICE_SCALE,
  type Pricing,
  type Quantity,
} from "../../../api/generated";
import type { Decimal } from "../../../shared/form/numbers";
import { unitPrice } from "../../../shared/form/prices";
import type { Formats } from "../../../shared/format/format";
import { applyBasisPoints, minorDigits, multiply } from "../../../shared/format/money";
import { hasReadableDetails } from "./sellingUnits";

export const PAYMENT_TRIGGERS: PaymentTrigger[] = ["deposit", "before-shipment", "bl-copy", "letter-of-credit", "net"];

/** The price of a quantity in minor units, rounded half up as the core does. */
export function priceTimes(price: number, quantity: Decimal, currency: string): number {
  return multiply({ value: price, scale: PRICE_SCALE }, quantity, currency);
}

/** A unit price without zeros beyond the currency's decimals. */
export function priceDigits(price: number, currency: string): Decimal {
  let value = price;
  let scale = PRICE_SCALE;
  for (; scale > minorDigits(currency) && value % 10 === 0; scale -= 1) value /= 10;
  return { value, scale };
}

/** The agreed unit price of a line, provided that it gives the line's amount. */
export function statedPrice(terms: OrderTerms, index: number, quantity: Quantity, amount: Money): number | undefined {
  const price = terms.unit_prices?.[index];
  if (price === undefined || !Number.isSafeInteger(price) || price < 0) return undefined;
  return priceTimes(price, quantity, amount.currency) === amount.amount ? price : undefined;
}

/** The unit price to show: the agreed one, or else the one that follows from the amount. */
export function shownPrice(terms: OrderTerms, index: number, quantity: Quantity, amount: Money): Decimal | null {
  const price = statedPrice(terms, index, quantity, amount);
  if (price !== undefined) return priceDigits(price, amount.currency);
  return unitPrice(amount.amount, { key: "", product: "", quantity }, amount.currency);
}

function isSchedule(value: unknown): value is Instalment[] {
  const isInstalment = (part: Partial<Instalment> | null) =>
    PAYMENT_TRIGGERS.some((due) => due === part?.due) && [part?.share, part?.days ?? 0].every(Number.isSafeInteger);
  return Array.isArray(value) && value.every(isInstalment);
}

const text = (value: unknown) => (typeof value === "string" ? value : undefined);

export function readAddress(value: unknown): NamedAddress | undefined {
  const { name, address } = (value ?? {}) as Partial<NamedAddress>;
  return typeof name === "string" && typeof address === "string" ? { name, address } : undefined;
}

/** Whether a form can be filled in from it. Its amounts are for the core to judge. */
function isPricing(value: unknown): value is Pricing {
  const { lines, fees, discount, vat, currency } = (value ?? {}) as Partial<Pricing>;
  const areWhole = (...numbers: unknown[]) => numbers.every((number) => Number.isSafeInteger(number ?? 0));
  const isDiscount = (stated: Discount = { rate: 0 }) =>
    stated?.constructor === Object && areWhole(...Object.values(stated));
  const isCharge = (charge: OrderFee | CommercialLine | null) =>
    charge !== null && areWhole(charge.amount, charge.vat_rate) && charge.text === text(charge.text);
  const isLine = (line: CommercialLine) =>
    isCharge(line) &&
    hasReadableDetails(line) &&
    typeof line.product === "string" &&
    [0, 1, 2, 3, 4, 5, 6].includes(line.quantity?.scale) &&
    areWhole(line.quantity.value, line.price) &&
    isDiscount(line.discount);
  const hasLists = Array.isArray(lines) && lines.every(isLine) && Array.isArray(fees) && fees.every(isCharge);
  return hasLists && typeof currency === "string" && isDiscount(discount) && areWhole(vat?.rate);
}

/** Puts back the details that are stored beside the lines. */
function withDetails(pricing: Pricing, details: LineDetails[] | undefined): Pricing {
  if (details?.length !== pricing.lines.length) return pricing;
  const lines = pricing.lines.map((line, n) => ({
    ...line,
    selling_unit: details[n]?.selling_unit,
    customer_article: details[n]?.customer_article,
  }));
  return { ...pricing, lines };
}

export function readTerms(value: unknown): OrderTerms {
  const terms = (value ?? {}) as Record<string, unknown>;
  const stored = terms.line_details;
  const details = Array.isArray(stored) && stored.every(hasReadableDetails) ? stored : undefined;
  return {
    schedule: isSchedule(terms.schedule) ? terms.schedule : undefined,
    payment_text: text(terms.payment_text),
    reference: text(terms.reference),
    bank_account: text(terms.bank_account),
    language: text(terms.language),
    ship_to: readAddress(terms.ship_to),
    notify: readAddress(terms.notify),
    letter_of_credit: text(terms.letter_of_credit),
    consignee: text(terms.consignee),
    pricing: isPricing(terms.pricing) ? withDetails(terms.pricing, details) : undefined,
    line_details: details,
    unit_prices: Array.isArray(terms.unit_prices) ? terms.unit_prices : undefined,
  };
}

/** `30% deposit with the order`, in the words that the documents print. */
export function instalmentText(t: TFunction, f: Formats, { share, due, days }: Instalment): string {
  const percent = share % 100 ? f.digits({ value: share, scale: 2 }) : f.number(share / 100);
  return t(`sales.wording.${due}${days ? "-days" : ""}`, { share: percent, days });
}

/** Each instalment's amount, as the difference of two running sums, so that they add up to the total. */
export function instalmentAmounts(schedule: Instalment[], total: Money): Money[] {
  const upTo = (count: number) =>
    applyBasisPoints(
      total,
      schedule.slice(0, count).reduce((sum, { share }) => sum + share, 0),
    ).amount;
  return schedule.map((_, n) => ({ ...total, amount: upTo(n + 1) - upTo(n) }));
}

/** `English + 中文` for `en+zh`. */
export const languageText = (t: TFunction, language: string): string =>
  language
    .split("+")
    .map((tag) => t(`languages.own.${tag}`, tag))
    .join(" + ");
