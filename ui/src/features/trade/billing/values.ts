// Turns what was typed into the input of an invoice or credit note.

import type { BillingDraft, BillingInput, BillingQuantity, UserError } from "../../../api/generated";
import { ambiguousNumberError, decimalToTrimmedInput, parseAmount } from "../../../shared/form/numbers";
import type { GridRow } from "../../../shared/grid/Grid";
import { Parser } from "./inputs";

export interface BillingValues {
  source: string;
  number: string;
  day: string;
  due: string;
  /** `product` and `quantity` of every line, once one was edited. */
  rows: GridRow[];
  freight: string;
  reduction: string;
  deposit: string;
  reason: string;
  bank: string;
  note: string;
  exceed: boolean;
  /** The credit note cancels the whole invoice. */
  cancels: boolean;
}

export const isCredit = (about: string): boolean => about.startsWith("invoice:");

/** The grid's rows for the quantities that a draft bills. */
export function rowsOf(draft: BillingDraft): GridRow[] {
  const billed = new Map(draft.billed.lines.map((line) => [line.product, line.quantity]));
  return draft.lines.map(({ product }) => {
    const quantity = billed.get(product);
    return { product, quantity: quantity ? decimalToTrimmedInput(quantity.value, quantity.scale) : "" };
  });
}

function parseRows(rows: readonly GridRow[], draft: BillingDraft, parser: Parser): BillingQuantity[] {
  const units = new Map(draft.lines.map((line) => [line.product, line.whole.unit]));
  return rows.flatMap(({ product = "", quantity: text = "" }, n) => {
    const [unit, amount, field] = [units.get(product), parseAmount(text), `lines.${n}.quantity`];
    if (!unit || !text.trim()) return [];
    if (amount === "ambiguous") parser.fail(field, "ambiguous-number", ambiguousNumberError(text).values);
    else if (amount === null) parser.fail(field, "not-a-number");
    else return [{ product, quantity: { ...amount, unit } }];
    return [];
  });
}

/** The input for the typed values. Until the first draft has come, `draft` cannot give units and currency. */
export function assemble(
  about: string,
  typed: Partial<BillingValues>,
  draft: BillingDraft | undefined,
): { input: BillingInput; problems: UserError[] } {
  const [parser, { source, number, reason, bank, note, exceed }] = [new Parser(), typed];
  const none = isCredit(about) && !typed.cancels ? [] : undefined;
  if (!draft) return { input: { about, source, lines: none }, problems: [] };
  const money = (name: "freight" | "reduction" | "deposit") => parser.money(name, typed[name], draft.billed.currency);
  const parts = !typed.cancels && {
    lines: typed.rows ? parseRows(typed.rows, draft, parser) : none,
    freight: money("freight"),
    reduction: money("reduction"),
    deposit: money("deposit"),
  };
  const days = { day: parser.day("day", typed.day), due: parser.day("due", typed.due) };
  const input = { about, source, number, reason, bank, note, exceed, ...days, ...parts };
  return { input, problems: parser.problems };
}
