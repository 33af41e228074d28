// The cells of a line for its selling unit and the customer's article number.

import type { CustomerArticle, LineDetails, Quantity, SellingUnitKind } from "../../../../api/generated";
import { decimalToInput } from "../../../../shared/form/numbers";
import { packageCount, SELLING_UNITS } from "../sellingUnits";
import type { LineRow } from "./lines";

/** What pieces are proposed to come in. A carton's content is that of its product. */
const USUAL_CONTENT: Partial<Record<SellingUnitKind, string>> = { can: "1", bottle: "1", jar: "1", dozen: "12" };
const COUNTED_UNITS = ["H87", "SET", "PR"];

export const sellingKind = (row: LineRow) => SELLING_UNITS.find((kind) => kind === row.unit);
export const stockUnit = (row: LineRow): string => (sellingKind(row) ? row.stock_unit : row.unit) ?? "";

/** The row in another unit. Its numbers stay as typed. */
export function withUnit(row: LineRow, unit: string): LineRow {
  const kind = sellingKind({ unit });
  const stock_unit = stockUnit(row);
  const content = kind && COUNTED_UNITS.includes(stock_unit) ? USUAL_CONTENT[kind] : undefined;
  return { ...row, unit, stock_unit, content };
}

/** The cells for a stored line's quantity and details. */
export function quantityCells(quantity: Quantity, { selling_unit, customer_article }: LineDetails = {}): LineRow {
  const count = selling_unit ? packageCount(quantity, selling_unit) : quantity;
  const cells = { customer_article, unit: quantity.unit, quantity: decimalToInput(count.value, count.scale) };
  if (!selling_unit) return cells;
  const { kind, value, scale } = selling_unit;
  return { ...cells, unit: kind, stock_unit: quantity.unit, content: decimalToInput(value, scale) };
}

/** Adds the customer's number for the row's product, unless the customer has several. */
export function withKnownArticle(row: LineRow, articles: CustomerArticle[]): LineRow {
  const [only, other] = articles.filter(({ product }) => product === row.subject);
  return only && !other && !row.customer_article ? { ...row, customer_article: only.number } : row;
}

/** Removes a number that came from these articles. A typed or pasted new one stays. */
export function withoutKnownArticle(row: LineRow, articles: CustomerArticle[]): LineRow {
  const isKnown = articles.some(({ number, product }) => number === row.customer_article && product === row.subject);
  return isKnown ? { ...row, customer_article: undefined } : row;
}

/** Removes what came with the row's product, before another is typed. */
export function withoutProductDetails(row: LineRow, articles: CustomerArticle[]): LineRow {
  return row.subject ? withoutKnownArticle(withUnit(row, row.unit ?? ""), articles) : row;
}
