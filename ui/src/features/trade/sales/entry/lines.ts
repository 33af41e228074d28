// The rows of the grid of lines: what a typed or pasted cell resolves to, and how rows become the lines of a call.

import {
  type CatalogProduct,
  type CustomerArticle,
  type Discount,
  type OrderDraft,
  type OrderLineInput,
  type PartyRef,
  type PastedLine,
  PRICE_SCALE,
  type PriceList,
  type Unit,
  type UserError,
} from "../../../../api/generated";
import { ambiguousNumberError, decimalToInput, parseAmount, ungrouped } from "../../../../shared/form/numbers";
import { parseMinorUnits } from "../../../../shared/format/money";
import type { GridRow } from "../../../../shared/grid/Grid";
import { priceDigits, priceTimes } from "../orderTerms";
import { packedQuantity, stockPrice } from "../sellingUnits";
import { sellingKind, stockUnit, withUnit } from "./lineDetails";

export const UNITS: Unit[] = ["H87", "SET", "PR", "KGM", "GRM", "TNE", "MTR", "MTK", "MTQ", "LTR"];

/**
 * A line as typed. `subject` is its product once known. An unknown one is defined with the order if `create` is set;
 * `suggestion` is the number of a product with its name. `pasted` has its numbers as they were pasted, between tabs.
 * One with `fee` moves to the fees. If `unit` is a selling unit, quantity and price count that, and one holds
 * `content` of `stock_unit`.
 */
export type LineRow = Partial<
  Record<
    | "product"
    | "name"
    | "quantity"
    | "unit"
    | "stock_unit"
    | "content"
    | "customer_article"
    | "price"
    | "amount"
    | "subject"
    | "create"
    | "suggestion"
    | "pasted"
    | "discount"
    | "vat_rate"
    | "text"
    | "fee",
    string
  >
>;

/** What the lines of one form have in common. */
export interface LineContext {
  currency: string;
  /** The order states VAT, so that a line may have its own rate. */
  isTaxed?: boolean;
  /** Of a sale: the customer, once chosen, and its article numbers. */
  customer?: { who?: PartyRef; articles: CustomerArticle[] };
  /** The price of one unit of the stock, not rounded, for a line that has none typed. */
  listPrice?(row: LineRow): number | undefined;
}

/** What marks free goods in a cell of price, amount or discount. */
const FREE = /^\s*(free( of charge)?|f\.?o\.?c\.?|no charge|gratis|kostenlos|免费|赠送|赠品)\s*$/i;
export const isFree = (row: LineRow): boolean =>
  [row.price, row.amount, row.discount].some((text) => FREE.test(text ?? "")) || /^100\s*%?$/.test(row.discount ?? "");

export const problem = (code: string, field: string, values: UserError["values"] = {}): UserError => ({
  code,
  field,
  values,
  retry: false,
});

export const isBlank = (row: LineRow): boolean =>
  ![row.product, row.customer_article, row.name, row.quantity, row.price, row.amount].some((text) => text?.trim());
export const isUnknown = (row: LineRow): boolean => !row.subject && Boolean(row.product?.trim() || row.name?.trim());

/** Finds a product by article number or GTIN. Of two with one number, the earlier counts. */
export function productFinder(products: CatalogProduct[]): (text: string) => CatalogProduct | undefined {
  const gtin = (code: string) => code.padStart(14, "0");
  const latestFirst = [...products].reverse();
  const index = new Map([
    ...latestFirst.flatMap((one) => (one.gtin ? [[gtin(one.gtin), one] as const] : [])),
    ...latestFirst.map((one) => [one.number.toUpperCase(), one] as const),
    ...latestFirst.map((one) => [one.number, one] as const),
  ]);
  return (typed) => {
    const text = typed.trim();
    return index.get(text) ?? index.get(text.toUpperCase()) ?? (text.length >= 8 ? index.get(gtin(text)) : undefined);
  };
}

export function withProduct(row: LineRow, product: CatalogProduct, name: string): LineRow {
  const { quantity, price, amount, pasted, discount, vat_rate, text, customer_article } = row;
  return {
    customer_article,
    discount,
    vat_rate,
    text,
    quantity,
    price,
    amount,
    pasted,
    name,
    product: product.number,
    subject: product.subject,
    unit: product.unit,
    ...(sellingKind(row) && { unit: row.unit, stock_unit: product.unit, content: row.content }),
  };
}

/** Name and unit of stock came with the product, and say nothing about another. */
function withoutProduct(row: LineRow): LineRow {
  if (!row.subject) return row;
  return { ...row, subject: undefined, name: "", stock_unit: "", unit: sellingKind(row) ?? "" };
}

/** The row after a cell was typed. A line has a unit price or an amount, so typing one clears the other. */
export function editLine(row: LineRow, key: string, text: string, product?: CatalogProduct, name = ""): GridRow {
  if (key === "product" && product) return { ...withProduct(row, product, name), product: text };
  if (key === "product") return { ...withoutProduct(row), product: text };
  if (key === "stock_unit") {
    const chosen = withUnit({ ...row, stock_unit: text }, row.unit ?? "");
    return { ...chosen, content: row.content || chosen.content };
  }
  if (key === "unit") return withUnit(row, text);
  if (key === "price" || (["quantity", "discount"].includes(key) && row.price))
    return { ...row, [key]: text, amount: "" };
  return { ...row, [key]: text, ...(key === "amount" && { price: "" }) };
}

/** A number of the core in the user's notation. What is not a number stays as written. */
function localNumber(text: string, decimals = 0): string {
  const number = parseAmount(text);
  if (!number || number === "ambiguous") return text;
  const zeros = Math.max(decimals - number.scale, 0);
  const padded = number.value * 10 ** zeros;
  return Number.isSafeInteger(padded) ? decimalToInput(padded, number.scale + zeros) : text;
}

export function priceText(price: number, currency: string): string {
  const { value, scale } = priceDigits(price, currency);
  return decimalToInput(value, scale);
}

/** A bare number may be a percentage, a factor or an amount. Unless the line's amount will prove it, the user must say. */
function pastedDiscount({ discount = "", price, amount }: PastedLine): string | undefined {
  if (FREE.test(discount)) return discount;
  // An amount without a price is what remains after the discount.
  if (!/[1-9]/.test(discount) || (amount && !price)) return undefined;
  return amount || discount.includes("%") ? discount : `${discount} ?`;
}

export function pastedRow(line: PastedLine, nameOf: (product: CatalogProduct) => string): LineRow {
  if (!line.packages) return rowInStockUnit(line, nameOf);
  const { kind, count, content, price, amount } = line.packages;
  const unit = UNITS.find((one) => one === line.unit) ?? "";
  const row = withUnit(rowInStockUnit({ ...line, quantity: count, unit, price, amount }, nameOf), kind);
  // The core has looked for the usual carton of a known product.
  return { ...row, content: localNumber(content) || (row.content ?? (line.product ? "" : undefined)) };
}

function rowInStockUnit(line: PastedLine, nameOf: (product: CatalogProduct) => string): LineRow {
  const quantity = localNumber(line.quantity);
  const price = localNumber(line.price, 2);
  const amount = localNumber(line.amount);
  const row = { quantity, price, amount, product: line.number, name: line.name, suggestion: line.suggestion?.number };
  const known = line.product ? withProduct(row, line.product, nameOf(line.product)) : row;
  return {
    ...known,
    discount: pastedDiscount(line),
    customer_article: line.customer_article,
    text: line.text,
    pasted: `${quantity}\t${price}`,
    unit: line.unit || line.product?.unit || "",
  };
}

/** A cell for parsing. A typed `1,000` is in the user's notation; a pasted one may not be, and stays ambiguous. */
export function numberCell(row: LineRow, key: "quantity" | "price" | "content"): string | undefined {
  const text = row[key];
  return !text || row.pasted?.split("\t").includes(text) ? text : ungrouped(text.normalize("NFKC").trim());
}

/** Parses a cell; an empty one gives `undefined`. Errors are added to `problems`. */
export function parseNumber(text: string | undefined, field: string, problems: UserError[]) {
  if (!text?.trim()) return undefined;
  const number = parseAmount(text.normalize("NFKC"));
  if (number && number !== "ambiguous") return number;
  const { problem: code, values } = number ? ambiguousNumberError(text) : { problem: "not-a-number", values: {} };
  problems.push(problem(text.endsWith(" ?") ? "sales.unclear-figure" : code, field, values));
  return undefined;
}

/** Parses a unit price into ten-thousandths. */
export function parsePrice(text: string | undefined, field: string, problems: UserError[]): number | undefined {
  const number = parseNumber(text, field, problems);
  if (!number) return undefined;
  const price = number.scale <= PRICE_SCALE ? number.value * 10 ** (PRICE_SCALE - number.scale) : undefined;
  if (Number.isSafeInteger(price)) return price;
  problems.push(problem(price === undefined ? "sales.price-decimals" : "not-money", field));
  return undefined;
}

export function parseMoney(text: string | undefined, currency: string, field: string, problems: UserError[]) {
  const amount = text?.trim() ? parseMinorUnits(text, currency) : undefined;
  if (typeof amount !== "string") return amount;
  problems.push(problem(amount, field));
  return undefined;
}

/** Parses a percentage into basis points. */
export function parseRate(text: string | undefined, field: string, problems: UserError[]): number | undefined {
  if (!text?.trim()) return undefined;
  const [, whole, part = ""] = /^(\d{1,3})(?:[.,](\d{1,2}))?\s*%?$/.exec(text.normalize("NFKC").trim()) ?? [];
  const rate = Number(`${whole}${part.padEnd(2, "0")}`);
  if (rate <= 10_000) return rate;
  problems.push(problem("sales.rate", field));
  return undefined;
}

/** `3` and `3%` are a rate, and `USD 50` is an amount. */
export function parseDiscount(
  text: string | undefined,
  currency: string,
  field: string,
  problems: UserError[],
): Discount | undefined {
  const typed = text?.trim().toUpperCase();
  if (!typed) return undefined;
  const amount = typed.includes(currency) ? parseMoney(typed, currency, field, []) : undefined;
  if (amount !== undefined) return { amount };
  const rate = parseRate(typed.replace(/^[-−](?=.*%)/, ""), field, []);
  if (rate !== undefined) return { rate };
  problems.push(problem("sales.discount-form", field, { currency }));
  return undefined;
}

/** What a line says beyond product, quantity and price. */
function parseTerms(row: LineRow, path: string, context: LineContext, problems: UserError[]) {
  const free = isFree(row) || undefined;
  return {
    free,
    discount: free ? undefined : parseDiscount(row.discount, context.currency, `${path}.discount`, problems),
    vat_rate: context.isTaxed ? parseRate(row.vat_rate, `${path}.vat_rate`, problems) : undefined,
    text: row.text?.trim() || undefined,
    customer_article: row.customer_article?.trim() || undefined,
  };
}

/** Whether a pasted amount is the line's value less its discount, however its author has rounded. */
function isDiscounted(stated: number, value: number, discount?: Discount): boolean {
  if (!discount) return false;
  return Math.abs(value - stated - ("rate" in discount ? (value * discount.rate) / 10_000 : discount.amount)) < 1;
}

function parseProduct(row: LineRow, path: string, problems: UserError[]): OrderLineInput["product"] {
  if (row.subject) return { known: row.subject };
  const [number = "", name = ""] = [row.product?.trim(), row.name?.trim()];
  if (!row.create && isUnknown(row)) problems.push(problem("sales.unknown-product", `${path}.product`));
  else if (!number) problems.push(problem("required", `${path}.product`));
  else if (!name) problems.push(problem("required", `${path}.name`));
  return { new: { number, name: /\p{Script=Han}/u.test(name) ? { zh: name } : { en: name } } };
}

/** What one of the row's selling units holds, if it has any. */
export function parseContent(row: LineRow, path: string, problems: UserError[]) {
  if (!sellingKind(row)) return undefined;
  const content = parseNumber(numberCell(row, "content"), `${path}.content`, problems);
  if (content?.value) return content;
  problems.push(problem("sales.content-missing", `${path}.content`));
  return undefined;
}

/** The list price of a row's unit. Lists count the unit of the stock. */
export function listPriceOf(row: LineRow, context: LineContext): number | undefined {
  const content = sellingKind(row) ? parseContent(row, "", []) : { value: 1, scale: 0 };
  if (!content) return undefined;
  const count = parseNumber(numberCell(row, "quantity"), "", []);
  const { value, scale } = count ? packedQuantity(count, content) : content;
  const price = context.listPrice?.({ ...row, quantity: decimalToInput(value, scale) });
  return price === undefined ? undefined : Math.round((price * content.value) / 10 ** content.scale);
}

/** A row as a line with its amount before discounts in minor units, as far as it parses. */
export function parseLine(typed: LineRow, path: string, context: LineContext, problems: UserError[] = []) {
  const terms = parseTerms(typed, path, context, problems);
  // Free goods without a value take that of their product's charged line.
  const valued = (text = "") => (terms.free && !/[1-9]/.test(text) ? "" : text);
  const row = { ...typed, price: valued(typed.price), amount: valued(typed.amount) };
  const product = parseProduct(row, path, problems);
  const count = parseNumber(numberCell(row, "quantity"), `${path}.quantity`, problems);
  if (!row.quantity?.trim()) problems.push(problem("required", `${path}.quantity`));
  const unit = UNITS.find((one) => one === stockUnit(row));
  if (!stockUnit(row)) problems.push(problem("no-unit", `${path}.${sellingKind(row) ? "stock_unit" : "unit"}`));
  else if (!unit) problems.push(problem("sales.unit", `${path}.unit`, { value: row.unit ?? "" }));
  const stated = parseMoney(row.amount, context.currency, `${path}.amount`, problems);
  const isOpen = !terms.free && !row.price?.trim() && !row.amount?.trim();
  const price = isOpen ? listPriceOf(row, context) : parsePrice(numberCell(row, "price"), `${path}.price`, problems);
  const amount = price !== undefined && count ? priceTimes(price, count, context.currency) : stated;
  if (stated !== undefined && amount !== stated && !isDiscounted(stated, amount ?? 0, terms.discount))
    problems.push(problem("sales.amount-differs", `${path}.amount`));
  const quantity = { value: 0, scale: 0, ...count, unit: unit ?? "H87" };
  const line: OrderLineInput = {
    product,
    quantity,
    ...terms,
    ...(price === undefined ? { amount: stated } : { price }),
  };
  const kind = sellingKind(row);
  const content = parseContent(row, path, problems);
  if (kind && content) {
    line.quantity = { ...packedQuantity(quantity, content), unit: quantity.unit };
    line.selling_unit = { kind, ...content, unit: quantity.unit, price };
    line.price = undefined;
  }
  return { line, amount };
}

/** The price of a row on a list: that of the largest quantity which the row reaches. */
export function listPrices(list: PriceList, numberOf: (row: LineRow) => string | undefined) {
  const byNumber = new Map<string, PriceList["prices"]>();
  for (const entry of [...list.prices].sort((a, b) => b.from - a.from))
    byNumber.set(entry.number, [...(byNumber.get(entry.number) ?? []), entry]);
  return (row: LineRow): number | undefined => {
    const { value, scale } = parseNumber(numberCell(row, "quantity"), "", []) ?? { value: 1, scale: 0 };
    const entry = byNumber.get(numberOf(row) ?? "")?.find(({ from }) => value >= from * 10 ** scale);
    const exact = entry?.selling_unit && stockPrice(entry.selling_unit);
    return exact !== undefined && Math.round(exact) === entry?.price ? exact : entry?.price;
  };
}

/** The customer's price list if it is in this currency, else our standard list in it. */
export function listIn(draft: OrderDraft | null | undefined, currency: string): PriceList | undefined {
  return [draft?.price_list, ...(draft?.standard_lists ?? [])].find((list) => list?.currency === currency) ?? undefined;
}
