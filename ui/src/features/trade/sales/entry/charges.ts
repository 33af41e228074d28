// The values of an order's discount, fees and VAT: read from its commercial lines, and parsed for a call.

import type {
  CommercialLine,
  Discount,
  FeeKind,
  OrderInput,
  OrderLineInput,
  Pricing,
  UserError,
} from "../../../../api/generated";
import { decimalToTrimmedInput } from "../../../../shared/form/numbers";
import { toMoneyInput } from "../../../../shared/format/money";
import { priceTimes } from "../orderTerms";
import { quantityCells } from "./lineDetails";
import {
  type LineContext,
  type LineRow,
  parseDiscount,
  parseLine,
  parseMoney,
  parseRate,
  priceText,
  problem,
} from "./lines";

/** A fee as typed. */
type FeeRow = Partial<Record<"kind" | "text" | "amount" | "vat_rate", string>>;

export interface ChargeValues {
  discount?: string;
  fees?: FeeRow[];
  vat?: string;
  /** `included`, or else the tax is added. */
  vat_mode?: string;
}

const FEE_WORDS: Array<[string, RegExp]> = [
  ["mould", /mou?ld|tool|werkzeug|formkosten|模/i],
  ["freight", /freight|shipping|fracht|versand|运/i],
  ["insurance", /insur|versicherung|保险/i],
];

export const isBlankFee = (row: FeeRow): boolean => !row.text?.trim() && !row.amount?.trim();
export const rateText = (rate?: number) => (rate === undefined ? undefined : decimalToTrimmedInput(rate, 2));
const moneyText = (amount: number | undefined, currency: string) =>
  amount === undefined ? undefined : toMoneyInput({ amount, currency }).text;

export function discountText(discount: Discount | undefined, currency: string): string | undefined {
  if (!discount) return undefined;
  return "rate" in discount ? `${rateText(discount.rate)}%` : `${currency} ${moneyText(discount.amount, currency)}`;
}

/** The price of the unit in which a line is sold, or else its amount. */
function priceCells({ selling_unit, price, amount, quantity }: CommercialLine, currency: string): LineRow {
  const agreed = selling_unit ? selling_unit.price : price;
  if (agreed !== undefined) return { price: priceText(agreed, currency) };
  return { amount: moneyText(price === undefined ? amount : priceTimes(price, quantity, currency), currency) };
}

export function pricingValues({ currency, lines, discount, fees, vat }: Pricing, label: (product: string) => LineRow) {
  const rows = lines.map(
    (line): LineRow => ({
      ...label(line.product),
      subject: line.product,
      ...quantityCells(line.quantity, line),
      ...priceCells(line, currency),
      discount: line.free ? "100%" : discountText(line.discount, currency),
      vat_rate: rateText(line.vat_rate),
      text: line.text,
    }),
  );
  const charges: ChargeValues = {
    discount: discountText(discount, currency),
    fees: fees.map(({ kind, text, amount, vat_rate }) => ({
      kind,
      text,
      amount: moneyText(amount, currency),
      vat_rate: rateText(vat_rate),
    })),
    vat: rateText(vat?.rate),
    vat_mode: vat?.included ? "included" : undefined,
  };
  return { rows, ...charges, freight: undefined };
}

/** The fee that a line without a product stands for. */
export function feeOfLine(row: LineRow, context: LineContext): FeeRow {
  const text = row.name || row.product || "";
  const { amount } = parseLine({ ...row, quantity: row.quantity || "1" }, "", context);
  const kind = FEE_WORDS.find(([, words]) => words.test(text))?.[0] ?? "other";
  return { kind, text, amount: moneyText(amount, context.currency) };
}

export function parseCharges(values: ChargeValues, { currency, isTaxed }: LineContext, problems: UserError[]) {
  const fees = (values.fees ?? []).flatMap((row, n) => {
    if (isBlankFee(row)) return [];
    if (!row.kind) problems.push(problem("required", `fees.${n}.kind`));
    if (!row.amount?.trim()) problems.push(problem("required", `fees.${n}.amount`));
    return {
      kind: row.kind as FeeKind,
      text: row.text?.trim() || undefined,
      amount: parseMoney(row.amount, currency, `fees.${n}.amount`, problems) ?? 0,
      vat_rate: isTaxed ? parseRate(row.vat_rate, `fees.${n}.vat_rate`, problems) : undefined,
    };
  });
  const rate = parseRate(values.vat, "vat", problems);
  return {
    discount: parseDiscount(values.discount, currency, "discount", problems),
    fees: fees.length ? fees : undefined,
    vat: rate === undefined ? undefined : { rate, included: values.vat_mode === "included" },
  };
}

/** A line at no price beside a charged line of its product is free goods. */
export function withFreeGoods(lines: OrderLineInput[]): OrderLineInput[] {
  const key = (line: OrderLineInput) => JSON.stringify(line.product);
  const charge = (line: OrderLineInput) => line.selling_unit?.price ?? line.price ?? line.amount;
  const charged = new Set(lines.filter((line) => !line.free && charge(line)).map(key));
  const free = { free: true, price: undefined, amount: undefined, discount: undefined };
  return lines.map((line) => {
    if (charge(line) !== 0 || !charged.has(key(line))) return line;
    return { ...line, ...free, selling_unit: line.selling_unit && { ...line.selling_unit, price: undefined } };
  });
}

/** Whether its total is more than the sum of its lines and freight. */
export const hasCharges = ({ discount, fees, vat, lines }: OrderInput): boolean =>
  Boolean(discount || fees || vat) || lines.some((line) => line.free || line.discount);
