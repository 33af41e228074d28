// Converts between selling units, such as cartons, and the unit of the stock, and words lines that have one.

import type { TFunction } from "i18next";
import type { LineDetails, Quantity, SellingUnit, SellingUnitKind } from "../../../api/generated";
import type { Decimal } from "../../../shared/form/numbers";
import type { Formats } from "../../../shared/format/format";

export const SELLING_UNITS: SellingUnitKind[] = [
  "carton",
  "box",
  "pack",
  "bag",
  "can",
  "bottle",
  "jar",
  "drum",
  "roll",
  "crate",
  "pallet",
  "dozen",
];

const MAX_SCALE = 6;
const ONE = 10n ** BigInt(MAX_SCALE);

const millionths = ({ value, scale }: Decimal): bigint => (BigInt(value) * ONE) / 10n ** BigInt(scale);
const divide = (dividend: bigint, divisor: bigint): bigint => (dividend + divisor / 2n) / divisor;

function decimal(digits: bigint, scale = MAX_SCALE): Decimal {
  return scale > 0 && digits % 10n === 0n ? decimal(digits / 10n, scale - 1) : { value: Number(digits), scale };
}

/** How many selling units a quantity is, to six decimals. */
export const packageCount = (quantity: Decimal, content: Decimal): Decimal =>
  decimal(divide(millionths(quantity) * ONE, millionths(content)));

/** The quantity in so many selling units. A count that `packageCount` has rounded gives its whole pieces again. */
export function packedQuantity(count: Decimal, content: Decimal): Decimal {
  const exact = divide(millionths(count) * millionths(content), ONE);
  const whole = decimal(divide(exact, ONE), 0);
  return exact > 0n && millionths(packageCount(whole, content)) === millionths(count) ? whole : decimal(exact);
}

/** The price of one unit of the stock, not rounded. */
export const stockPrice = ({ price = 0, value, scale }: SellingUnit): number => (price * 10 ** scale) / value;

function isSellingUnit({ kind, value, scale, price }: SellingUnit): boolean {
  const areWhole = [value, scale, price ?? 0].every(Number.isSafeInteger);
  return SELLING_UNITS.includes(kind) && areWhole && value > 0 && scale >= 0 && scale <= MAX_SCALE;
}

/** Whether the details of a line can be shown. No validator has checked them. */
export function hasReadableDetails(line: LineDetails | null): boolean {
  if (!line || typeof (line.customer_article ?? "") !== "string") return false;
  return !line.selling_unit || isSellingUnit(line.selling_unit);
}

/** `Carton of 12 pcs`. */
export const sellingUnitText = (t: TFunction, f: Formats, { kind, ...content }: SellingUnit): string =>
  t("sales.selling-content", { unit: t(`sales.selling-unit.${kind}`), content: f.quantity(content) });

/** `200 carton(s) (2,400 pcs)`. With a broken carton, only the pieces. */
export function soldQuantityText(t: TFunction, f: Formats, quantity: Quantity, unit?: SellingUnit): string {
  const count = unit && packageCount(quantity, unit);
  if (!unit || count?.scale !== 0) return f.quantity(quantity);
  return `${f.digits(count)} ${t(`sales.selling-units.${unit.kind}`)} (${f.quantity(quantity)})`;
}

/** A formatted price with the selling unit that it is for. */
export const perSellingUnit = (t: TFunction, price: string, unit?: SellingUnit): string =>
  unit ? `${price} / ${t(`sales.selling-unit.${unit.kind}`)}` : price;
