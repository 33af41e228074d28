// Turns what was typed into the input of an invoice or credit note, and a draft into what the fields show.

import type {
  BillableLine,
  BillingDraft,
  BillingFee,
  BillingInput,
  BillingPrice,
  BillingQuantity,
  FeeKind,
  Unit,
  UserError,
  VatTreatment,
} from "../../../api/generated";
import { decimalToTrimmedInput } from "../../../shared/form/numbers";
import type { GridRow } from "../../../shared/grid/Grid";
import { discountText, isBlankFee, rateText } from "../sales/entry/charges";
import { parseDiscount, parseNumber, parsePrice, parseRate, priceText } from "../sales/entry/lines";
import { packageCount, packedQuantity } from "../sales/sellingUnits";
import { moneyText, Parser } from "./inputs";

export interface BillingValues {
  /** `source` and `freight` occur only in drafts of earlier versions. */
  source: string;
  freight: string;
  orders: string[];
  shipments: string[];
  /** Of an invoice without an order. */
  customer: string;
  currency: string;
  number: string;
  day: string;
  due: string;
  /** Every line, once one was edited. */
  rows: GridRow[];
  fees: GridRow[];
  discount: string;
  vat: string;
  vat_mode: string;
  vat_treatment: VatTreatment;
  vat_note: string;
  supply_day: string;
  reduction: string;
  deposit: string;
  /** Of an opening invoice. */
  total: string;
  reason: string;
  letter_of_credit: string;
  consignee: string;
  "notify.name": string;
  "notify.address": string;
  bank: string;
  note: string;
  exceed: boolean;
  set_off: boolean;
  /** The replacement is proposed anew. */
  afresh: boolean;
  /** The credit note cancels the whole invoice. */
  cancels: boolean;
  is_final: boolean;
  keeps_discount: boolean;
  deduct_reductions: boolean;
}

type Typed = Partial<BillingValues>;

export interface BillingTask {
  about: string;
  /** It is a credit note. */
  credits: boolean;
  replaces: boolean;
}

export interface PartProps extends BillingTask {
  draft: BillingDraft;
  typed: Typed;
  problems: UserError[];
  set(change: Typed): void;
}

const NO_DISCOUNT = { amount: 0 };

export const hasNoOrder = ({ target }: BillingDraft): boolean => target.type === "party" || target.type === "partner";

/** Whether a credit note takes back goods or fees that an order could bill again. */
export const freesGoods = ({ lines, billed }: BillingDraft): boolean =>
  lines.some((line) => line.order) && (billed.lines.length > 0 || billed.freight > 0);

/** Whether a credit is final. For typed quantities or fees either answer is common, so none is proposed. */
export function finalityOf({ replaces }: BillingTask, typed: Typed, draft: BillingDraft): boolean | undefined {
  if (typed.is_final !== undefined) return typed.is_final;
  if (replaces) return draft.billed.is_final ?? false;
  return !typed.cancels && (typed.rows || typed.fees || typed.freight) ? undefined : false;
}

/** The price that a credit note gives a line, if any, and all that it credits of the line. */
export function priceChangeOf({ billed }: BillingDraft, line: BillableLine) {
  const part = billed.parts?.find(({ order }) => !order || line.key.startsWith(`${order} `));
  const prices = line.billed.free ? [] : (part?.new_prices ?? []);
  const changed = prices.find(({ product, ordinal }) => product === line.product && ordinal === line.billed.ordinal);
  const stated = part?.stated?.lines.filter(
    ({ product, ordinal, free }) =>
      product === line.product && ordinal === line.billed.ordinal && free === line.billed.free,
  );
  return {
    price: changed?.selling_price ?? changed?.price,
    amount: stated?.reduce((sum, one) => sum + one.amount, 0) ?? line.billed.amount,
  };
}

function discountInput(rate: number | undefined, amount: number, currency: string): string {
  return ((rate || amount) && discountText(rate ? { rate } : { amount }, currency)) || "";
}

function rowOf(line: BillableLine, currency: string): GridRow {
  const { key, product, number, billed, reduced_price, reduced_selling_price } = line;
  const { value, scale, unit } = billed.quantity;
  const price = priceText(
    reduced_selling_price ?? billed.selling_unit?.price ?? reduced_price ?? billed.price,
    currency,
  );
  const discount = discountInput(billed.discount_rate, billed.discount, currency);
  const quantity = value ? decimalToTrimmedInput(value, scale) : "";
  const content = billed.selling_unit && decimalToTrimmedInput(billed.selling_unit.value, billed.selling_unit.scale);
  return withQuantity({ key, product, number, unit, price, discount, content }, "quantity", quantity);
}

/** Sets a row's quantity or its count of selling units. With a `content`, each follows from the other. */
export function withQuantity(row: GridRow, key: "quantity" | "packages", text: string): GridRow {
  const content = parseNumber(row.content, "", []);
  if (!content) return { ...row, [key]: text };
  const typed = parseNumber(text, "", []);
  if (key === "quantity") {
    const count = typed && packageCount(typed, content);
    return { ...row, quantity: text, packages: count?.scale === 0 ? String(count.value) : "" };
  }
  const quantity = typed && packedQuantity(typed, content);
  // What is no number is refused as the quantity.
  return { ...row, packages: text, quantity: quantity ? decimalToTrimmedInput(quantity.value, quantity.scale) : text };
}

/** The grid's rows: the draft's lines with what was typed into them. Without an order the typed rows are the lines. */
export function lineRows(draft: BillingDraft, rows: GridRow[] | undefined): GridRow[] {
  const { currency } = draft.billed;
  const proposed = draft.lines.map((line): GridRow => {
    const { price } = priceChangeOf(draft, line);
    const isFree = hasNoOrder(draft) && line.billed.free;
    return {
      ...rowOf(line, currency),
      ...(isFree && { discount: "100%" }),
      ...(price !== undefined && { new_price: priceText(price, currency) }),
    };
  });
  if (!rows) return proposed;
  if (hasNoOrder(draft)) return rows.map((row) => ({ ...row, key: row.quantity?.trim() && proposed.shift()?.key }));
  const typed = new Map(rows.map((row) => [row.key ?? row.product, row]));
  return proposed.map((row) => {
    const edited = typed.get(row.key) ?? withQuantity(row, "quantity", typed.get(row.product)?.quantity ?? "");
    // What was not typed follows the draft: a discount that was agreed as an amount changes with the quantity.
    const price = edited.isPriceTyped ? edited.price : row.price;
    const discount = edited.isDiscountTyped ? edited.discount : row.discount;
    return price === edited.price && discount === edited.discount ? edited : { ...edited, price, discount };
  });
}

export const feeRows = ({ fees, billed }: BillingDraft): GridRow[] =>
  fees.map(({ key, kind, text, amount }) => ({
    key,
    text,
    kind: kind === "other" ? "" : kind,
    amount: amount ? moneyText(amount, billed.currency) : "",
  }));

/** The discount and VAT of a draft as their fields show them. */
export function chargesOf({ billed }: BillingDraft) {
  const parts = (billed.parts ?? []).map((part) => part.calculation);
  const rate = parts.every((part) => part.discount_rate === parts[0]?.discount_rate)
    ? parts[0]?.discount_rate
    : undefined;
  const rates = new Set(parts.flatMap((part) => part.taxes.map((group) => rateText(group.rate))));
  return {
    discount: discountInput(
      rate,
      parts.reduce((sum, part) => sum + part.discount, 0),
      billed.currency,
    ),
    vat: [...rates].join(" / "),
    vat_mode: parts.some((part) => part.vat_included) ? "included" : "added",
  };
}

function parseLines(draft: BillingDraft, rows: GridRow[], currency: string, parser: Parser): BillingQuantity[] {
  const isOwn = hasNoOrder(draft);
  const { problems } = parser;
  return lineRows(draft, rows).flatMap((row, n) => {
    const quantity = parseNumber(row.quantity, `lines.${n}.quantity`, problems);
    if (!quantity) return [];
    const line: BillingQuantity = { product: row.product ?? "", quantity: { ...quantity, unit: row.unit as Unit } };
    if (!row.price?.trim()) parser.fail(`lines.${n}.price`, "required");
    if (!isOwn) line.key = row.key;
    if (isOwn || row.isPriceTyped) line.price = parsePrice(row.price, `lines.${n}.price`, problems);
    if (row.content) line.per_selling_unit = true;
    if (isOwn || row.isDiscountTyped)
      line.discount = parseDiscount(row.discount, currency, `lines.${n}.discount`, problems) ?? NO_DISCOUNT;
    return [line];
  });
}

function parseCredit(task: BillingTask, typed: Typed, draft: BillingDraft, parser: Parser): Partial<BillingInput> {
  if (freesGoods(draft) && finalityOf(task, typed, draft) === undefined) parser.fail("is_final", "required");
  if (draft.waived && !task.replaces && typed.keeps_discount === undefined) parser.fail("keeps_discount", "required");
  const rows = typed.cancels || !typed.rows ? undefined : lineRows(draft, typed.rows);
  const new_prices = rows?.flatMap((row, n): BillingPrice[] => {
    const price = parsePrice(row.new_price, `lines.${n}.new_price`, parser.problems);
    return price === undefined
      ? []
      : [{ product: row.product ?? "", key: row.key, price, ...(row.content && { per_selling_unit: true }) }];
  });
  const keeps_reductions = typed.deduct_reductions === undefined ? undefined : !typed.deduct_reductions;
  return { is_final: typed.is_final, keeps_discount: typed.keeps_discount, new_prices, keeps_reductions };
}

function parseFees(rows: GridRow[], currency: string, parser: Parser): BillingFee[] {
  return rows.map((row, n) => {
    if (!row.key && !isBlankFee(row) && !row.amount?.trim()) parser.fail(`fees.${n}.amount`, "required");
    const amount = parser.money(`fees.${n}.amount`, row.amount, currency) ?? 0;
    return { key: row.key, kind: (row.kind || "other") as FeeKind, text: row.text?.trim() || undefined, amount };
  });
}

function parseAmounts(typed: Typed, draft: BillingDraft, parser: Parser): Partial<BillingInput> {
  const entered = typed.currency?.trim().toUpperCase() ?? "";
  const currency = hasNoOrder(draft) && /^[A-Z]{3}$/.test(entered) ? entered : draft.billed.currency;
  const { problems } = parser;
  const { discount, vat = chargesOf(draft).vat, vat_mode = chargesOf(draft).vat_mode } = typed;
  const total = parser.money("total", typed.total?.replace(/^\s*-/, ""), currency);
  return {
    ...(typed.rows && { lines: parseLines(draft, typed.rows, currency, parser) }),
    ...(typed.fees
      ? { fees: parseFees(typed.fees, currency, parser) }
      : { freight: parser.money("freight", typed.freight, currency) }),
    ...(discount !== undefined && { discount: parseDiscount(discount, currency, "discount", problems) ?? NO_DISCOUNT }),
    ...((typed.vat ?? typed.vat_mode) !== undefined && {
      vat: { rate: parseRate(vat, "vat", problems) ?? 0, included: vat_mode === "included" },
    }),
    reduction: parser.money("reduction", typed.reduction, currency),
    deposit: parser.money("deposit", typed.deposit, currency),
    total: total && typed.total?.includes("-") ? -total : total,
  };
}

export function notifyOf(typed: Typed, { billed }: BillingDraft) {
  return {
    name: typed["notify.name"] ?? billed.notify?.name ?? "",
    address: typed["notify.address"] ?? billed.notify?.address ?? "",
  };
}

/** The input for the typed values. The first draft is asked for without them, so that a mistake cannot keep the form shut. */
export function assemble(
  { about, credits, replaces }: BillingTask,
  typed: Typed,
  draft: BillingDraft | undefined,
): { input: BillingInput; problems: UserError[] } {
  const start = {
    about,
    lines: credits && !replaces && !typed.cancels ? [] : undefined,
    returned: (credits && !replaces && !typed.cancels && !typed.rows) || undefined,
  };
  if (!draft) return { input: start, problems: [] };
  const parser = new Parser();
  const { source, orders, shipments, number, reason, bank, note, exceed, letter_of_credit, consignee } = typed;
  const input = {
    ...start,
    ...{ source, orders, shipments, number, reason, bank, note, exceed, letter_of_credit, consignee },
    ...(!typed.cancels && parseAmounts(typed, draft, parser)),
    ...(credits && parseCredit({ about, credits, replaces }, typed, draft, parser)),
    ...((typed["notify.name"] ?? typed["notify.address"]) !== undefined && { notify: notifyOf(typed, draft) }),
    about: typed.customer ?? about,
    currency: typed.currency?.trim().toUpperCase(),
    set_off: typed.set_off,
    vat_treatment: typed.vat_treatment,
    vat_note: typed.vat_note,
    supply_day: typed.supply_day?.trim() && parser.day("supply_day", typed.supply_day),
    afresh: typed.afresh || typed.cancels,
    day: parser.day("day", typed.day),
    due: parser.day("due", typed.due),
  };
  return { input, problems: parser.problems };
}
