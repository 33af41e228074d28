// Derives the initial values of order and invoice forms from earlier records, so that nothing is typed twice.

import type {
  Detail,
  InvoiceView,
  OrderTerms,
  OrderView,
  PartyRef,
  Prices,
  Quantity,
  TimelineEntry,
} from "../../../api/generated";
import type { FormContext } from "../../../shared/form/spec";
import { viewOf } from "../../../shared/records/payload";
import { readTerms } from "./orderTerms";

export const orderOf = (from: { detail: Detail | null }): OrderView | null => viewOf(from.detail, "order");
export const invoiceOf = (from: { detail: Detail | null }): InvoiceView | null => viewOf(from.detail, "invoice");

/** Finds a record in the subject's timeline. */
const findEntry = (detail: Detail | null, record: string | null | undefined): TimelineEntry | undefined =>
  detail?.timeline.find((entry) => entry.id === record);

/** A private field of a record, if it is disclosed to us. */
export function privateField<T>(detail: Detail | null, record: string | null | undefined, name: string): T | undefined {
  return findEntry(detail, record)?.private?.[name] as T | undefined;
}

/** The commitment to a private field, which an answer repeats. The core refuses to sign it while the field cannot be read. */
export function fieldCommitment(
  from: FormContext,
  record: string | null | undefined,
  name: string,
): string | undefined {
  return findEntry(from.detail, record)?.committed?.[name];
}

export const pricesOf = (detail: Detail | null, view: OrderView | null): Prices | undefined =>
  privateField<Prices>(detail, view?.prices, "prices");

/** An order's further terms: those beside its prices, or else those of its last record that has any. */
export function termsOf(detail: Detail | null, view: OrderView | null): OrderTerms {
  const stated = detail?.timeline.filter(
    (entry) => entry.private?.terms && !entry.voided_by && entry.id !== view?.change?.record,
  );
  return readTerms(view?.prices ? privateField(detail, view.prices, "terms") : stated?.at(-1)?.private?.terms);
}

/** A quantity as a plain number, for comparisons and price shares. */
export const quantityToNumber = ({ value, scale }: Quantity): number => value / 10 ** scale;

/** The price of a part of the goods, pro rata from the line prices. */
export function proRataPrice(
  view: OrderView,
  prices: Prices,
  part: (line: OrderView["lines"][number]) => number,
): number {
  const line = (sum: number, orderLine: OrderView["lines"][number], n: number) =>
    sum + Math.round((prices.lines[n] ?? 0) * (part(orderLine) / quantityToNumber(orderLine.ordered)));
  return view.lines.reduce(line, 0);
}

export const partyKeyOf = (who: PartyRef): string | undefined => ("party" in who ? who.party : undefined);
