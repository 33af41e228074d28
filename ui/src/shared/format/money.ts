// Currency data and conversion between typed amounts and the integer minor units that records store.

import { MINOR_DIGITS, type Money } from "../../api/generated";
import { type Decimal, decimalToInput, parseAmount, ungrouped } from "../form/numbers";
import { displayNames } from "./displayNames";

const splitCodes = (text: string) => text.split(" ");

/** The number of decimal places of a currency's minor unit (ISO 4217). `Intl` follows cash usage, which differs. */
export const minorDigits = (currency: string): number => MINOR_DIGITS[currency] ?? 2;

/** Countries that use the euro (as of 2026). */
const EURO_COUNTRIES = "AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK";
/** Country and currency pairs for the China-Europe trade routes and their export markets. */
const NATIONAL_CURRENCIES =
  "AE:AED AU:AUD BR:BRL BY:BYN CA:CAD CH:CHF CN:CNY CZ:CZK DK:DKK GB:GBP GE:GEL HK:HKD HU:HUF ID:IDR IL:ILS IN:INR JP:JPY " +
  "KG:KGS KR:KRW KZ:KZT LI:CHF MN:MNT MO:MOP MX:MXN MY:MYR NO:NOK NZ:NZD PH:PHP PL:PLN RO:RON RS:RSD RU:RUB SA:SAR SE:SEK " +
  "SG:SGD TH:THB TR:TRY TW:TWD UA:UAH US:USD UZ:UZS VN:VND ZA:ZAR";
const CURRENCY_BY_COUNTRY = new Map<string, string>([
  ...splitCodes(EURO_COUNTRIES).map((country): [string, string] => [country, "EUR"]),
  ...splitCodes(NATIONAL_CURRENCIES).map((pair) => pair.split(":") as [string, string]),
]);

/** The selectable currencies, the most traded first. */
export const CURRENCIES = [...new Set(["EUR", "USD", "CNY", ...[...CURRENCY_BY_COUNTRY.values()].sort()])];
export const CURRENCY_CHOICES = CURRENCIES.map((code) => ({
  value: code,
  label: code,
  aliases: () => [...displayNames("currency", code), ...(code === "CNY" ? ["RMB"] : [])],
}));

const LAST_CURRENCY_KEY = "sealroad-currency";
/** An importer buys in one currency and sells in another. */
const PURCHASE_CURRENCY_KEY = `${LAST_CURRENCY_KEY}.purchase`;

/** The currency in which firms of one country trade with each other. */
export const nationalCurrency = (country: string | undefined): string | undefined =>
  CURRENCY_BY_COUNTRY.get(country ?? "");

/** The currency last used on this machine, otherwise that of the company's country. */
export function preferredCurrency(country: string | undefined, buys = false): string {
  const last = (buys && localStorage.getItem(PURCHASE_CURRENCY_KEY)) || localStorage.getItem(LAST_CURRENCY_KEY);
  return last && CURRENCIES.includes(last) ? last : (nationalCurrency(country) ?? "USD");
}
/** The currency of a sale or purchase for which no terms name one. Exports from China are seldom priced in its own. */
export const tradeCurrency = (country: string | undefined, buys = false): string =>
  preferredCurrency(country === "CN" ? "US" : country, buys);
export const rememberCurrency = (currency: string, buys = false): void =>
  localStorage.setItem(buys ? PURCHASE_CURRENCY_KEY : LAST_CURRENCY_KEY, currency);

/** The value of a money input. */
export interface MoneyInput {
  text: string;
  currency: string;
}
export const toMoneyInput = (money: Money): MoneyInput => ({
  text: decimalToInput(money.amount, minorDigits(money.currency)),
  currency: money.currency,
});

/** The powers of ten in which Chinese counts money: `12万`. */
const MYRIADS: Record<string, number> = { 万: 4, 亿: 8 };

/** Parses a typed amount into digits and scale, or returns an error code. */
export function parseMoneyAmount(text: string): { value: number; scale: number } | "not-money" | "unclear-sum" {
  const plain = text.normalize("NFKC").trim();
  const power = MYRIADS[plain.slice(-1)] ?? 0;
  const sum = parseAmount(power ? plain.slice(0, -1) : plain);
  if (sum === "ambiguous") return "unclear-sum";
  if (!sum) return "not-money";
  const value = sum.value * 10 ** Math.max(power - sum.scale, 0);
  return Number.isSafeInteger(value) ? { value, scale: Math.max(sum.scale - power, 0) } : "not-money";
}

/** Parses an amount, typed or as the app prints it, into minor units of the currency, or returns an error code. */
export function parseMinorUnits(text: string, currency: string): number | "not-money" | "unclear-sum" | "too-fine" {
  const plain = text
    .normalize("NFKC")
    .replace(/^[A-Z]{3}|[A-Z]{3}$/, (code) => (code === currency ? "" : code))
    .trim();
  // Three digits after the separator can be decimals only in a currency that has as many.
  const sum = parseMoneyAmount(minorDigits(currency) < 3 ? ungrouped(plain) : plain);
  if (typeof sum === "string") return sum;
  const missingDigits = minorDigits(currency) - sum.scale;
  if (missingDigits < 0) return "too-fine";
  const amount = sum.value * 10 ** missingDigits;
  return Number.isSafeInteger(amount) ? amount : "not-money";
}

/** Unit price × quantity in minor units, rounded half up. */
export function multiply(price: Decimal, quantity: Decimal, currency: string): number {
  const product = BigInt(price.value) * BigInt(quantity.value) * 10n ** BigInt(minorDigits(currency));
  const unit = 10n ** BigInt(price.scale + quantity.scale);
  return Number((2n * product + unit) / (2n * unit));
}

/** A share of an amount in basis points, rounded half to even as on every node (protocol section 19). */
export function applyBasisPoints(value: Money, points: number): Money {
  const sign = value.amount < 0 ? -1n : 1n;
  const product = sign * BigInt(value.amount) * BigInt(points);
  const divisor = 10_000n;
  const quotient = product / divisor;
  const doubledRemainder = (product % divisor) * 2n;
  const roundUp = doubledRemainder > divisor || (doubledRemainder === divisor && quotient % 2n === 1n);
  return { ...value, amount: Number(sign * (roundUp ? quotient + 1n : quotient)) };
}
