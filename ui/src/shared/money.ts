// Currency data and conversion between typed amounts and the integer minor units that records store.

import type { Money } from "../api/generated";
import { decimalToInput, parseAmount } from "./form/numbers";

const splitCodes = (text: string) => text.split(" ");

/** Currencies whose minor unit is not a hundredth (ISO 4217:2015). `Intl` follows cash usage, which differs. */
const MINOR_DIGITS: Record<string, number> = Object.fromEntries([
  ...splitCodes("BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF").map((code) => [code, 0]),
  ...splitCodes("BHD IQD JOD KWD LYD OMR TND").map((code) => [code, 3]),
  ...splitCodes("CLF UYW").map((code) => [code, 4]),
]);

/** The number of decimal places of a currency's minor unit. */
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

const LAST_CURRENCY_KEY = "sealroad-currency";

/** The currency last used on this machine, otherwise that of the company's country. */
export function preferredCurrency(country: string | undefined): string {
  const last = localStorage.getItem(LAST_CURRENCY_KEY);
  return last && CURRENCIES.includes(last) ? last : (CURRENCY_BY_COUNTRY.get(country ?? "") ?? "USD");
}
export const rememberCurrency = (currency: string): void => localStorage.setItem(LAST_CURRENCY_KEY, currency);

/** The value of a money input. */
export interface MoneyInput {
  text: string;
  currency: string;
}
export const toMoneyInput = (money: Money): MoneyInput => ({
  text: decimalToInput(money.amount, minorDigits(money.currency)),
  currency: money.currency,
});

/** Parses a typed amount into digits and scale, or returns an error code. */
export function parseMoneyAmount(text: string): { value: number; scale: number } | "not-money" | "unclear-sum" {
  const sum = parseAmount(text);
  return sum === "ambiguous" ? "unclear-sum" : (sum ?? "not-money");
}

/** Parses a typed amount into minor units of the currency, or returns an error code. */
export function parseMinorUnits(text: string, currency: string): number | "not-money" | "unclear-sum" | "too-fine" {
  const sum = parseMoneyAmount(text);
  if (typeof sum === "string") return sum;
  const missingDigits = minorDigits(currency) - sum.scale;
  if (missingDigits < 0) return "too-fine";
  const amount = sum.value * 10 ** missingDigits;
  return Number.isSafeInteger(amount) ? amount : "not-money";
}

/** A share of an amount in basis points, rounded half to even as on every node (protocol section 19). */
export function applyBasisPoints(value: Money, points: number): Money {
  const product = BigInt(value.amount) * BigInt(points);
  const divisor = 10_000n;
  const quotient = product / divisor;
  const doubledRemainder = (product % divisor) * 2n;
  const roundUp = doubledRemainder > divisor || (doubledRemainder === divisor && quotient % 2n === 1n);
  return { ...value, amount: Number(roundUp ? quotient + 1n : quotient) };
}
