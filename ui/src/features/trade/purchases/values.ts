// The typed values of a goods receipt: where they start, and the input that they give.

import type { GoodsReceiptDraft, GoodsReceiptInput, GoodsReceiptRow, Mode, Quantity } from "../../../api/generated";
import { ambiguousNumberError, parseAmount } from "../../../shared/form/numbers";
import { dayText, Parser } from "../billing/inputs";
import { amountText } from "../sales/LineQuantities";

export const RECEIPT_KIND = "marketplace.received";

export interface LotRow {
  /** The row of the core's draft. */
  known: GoodsReceiptRow;
  number: string;
  received: string;
  rejected: string;
  expires: string;
}

export type ReceiptValues = {
  shipment: string | null;
  version: string;
  lots: LotRow[];
  day: string;
  origin?: string;
  made_on: string;
  packages: string;
  mode?: Mode;
  note: string;
  without_lots?: boolean;
  transit_damage?: boolean;
  despite_count?: boolean;
};

/** Texts for a product as the purchase names it, from a prepared record or a draft by product. */
export type Prepared = Record<string, Partial<LotRow>>;

export function initialValues(draft: GoodsReceiptDraft, prepared: Prepared = {}): ReceiptValues {
  const isOnlyLot = (row: GoodsReceiptRow) => draft.lines.every((one) => one === row || one.product !== row.product);
  const lots = draft.lines.map((known) => ({
    known,
    number: known.number,
    received: amountText(known.received),
    rejected: amountText(known.rejected),
    expires: dayText(known.expires),
    ...(isOnlyLot(known) && prepared[known.ordered_as]),
  }));
  return {
    shipment: draft.shipment,
    version: draft.version,
    lots,
    day: dayText(draft.day),
    origin: draft.origin ?? undefined,
    made_on: "",
    packages: "",
    note: draft.note ?? "",
  };
}

/** The rows with an empty one for a further lot after the row at `at`. */
export function withFurtherLot(lots: LotRow[], at: number): LotRow[] {
  return lots.flatMap((row, n) => {
    if (n !== at) return [row];
    const known = { ...row.known, lot: null, number: "", source: "typed", expected: null, expires: null } as const;
    return [row, { known, number: "", received: "", rejected: "", expires: "" }];
  });
}

export const isBlank = (row: LotRow): boolean =>
  row.known.source === "typed" && ![row.number, row.received, row.rejected].some((text) => text.trim());

function quantity(parser: Parser, field: string, text: string, { unit }: Quantity): Quantity {
  const amount = parseAmount(text.trim() || "0", unit);
  if (amount && amount !== "ambiguous") return { ...amount, unit };
  if (amount) parser.fail(field, "ambiguous-number", ambiguousNumberError(text).values);
  else parser.fail(field, "not-a-number");
  return { value: 0, scale: 0, unit };
}

/** The input and its typing errors. `rows` are those that its lines come from. */
export function assemble(order: string, values: ReceiptValues) {
  const parser = new Parser();
  const day = (field: string, text: string) => parser.day(field, text.trim() || undefined);
  const rows = values.lots.filter((row) => !isBlank(row));
  const lines = rows.map(({ known, ...row }, n) => {
    if (known.source === "typed" && !known.lot && !row.received.trim()) parser.fail(`lines.${n}.received`, "required");
    const expires = day(`lines.${n}.expires`, row.expires) ?? "";
    return {
      product: known.ordered_as,
      lot: known.lot ?? undefined,
      number: row.number,
      received: quantity(parser, `lines.${n}.received`, row.received, known.received),
      rejected: quantity(parser, `lines.${n}.rejected`, row.rejected, known.received),
      expires: expires === (known.expires ?? "") ? undefined : expires,
    };
  });
  const packages = values.packages.normalize("NFKC").trim();
  if (!/^\d{0,9}$/.test(packages)) parser.fail("packages", "not-a-number");
  const input: GoodsReceiptInput = {
    order,
    shipment: values.shipment ?? undefined,
    version: values.version,
    day: day("day", values.day),
    origin: values.origin,
    made_on: day("made_on", values.made_on),
    packages: packages ? Number(packages) : undefined,
    mode: values.mode,
    without_lots: values.without_lots,
    transit_damage: values.transit_damage,
    despite_count: values.despite_count,
    note: values.note,
    lines,
  };
  return { input, rows, problems: parser.problems };
}
