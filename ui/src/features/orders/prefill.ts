// Derives the initial values of order and invoice forms from earlier records, so that nothing is typed twice.

import type {
  Detail,
  InvoiceView,
  Money,
  OrderView,
  PartyRef,
  Prices,
  Quantity,
  TimelineEntry,
} from "../../api/generated";
import { localMinuteDigits } from "../../shared/form/assemble";
import { subtractQuantity } from "../../shared/form/numbers";
import type { FormContext } from "../../shared/form/spec";
import { applyBasisPoints } from "../../shared/money";
import { isProportional, orderValue } from "../../shared/orderValue";
import { viewOf } from "../../shared/payload";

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

/**
 * Amounts due under the contract that are deducted from an invoice: the buyer's deposits and the seller's penalties.
 * The invoice PDF lists the same.
 */
function contractDeductions({ detail, related }: FormContext): number {
  const [contract, value] = [related?.view, orderValue(detail)];
  if (contract?.type !== "contract" || !value) return 0;
  const deductible = contract.clauses.filter(
    ({ clause, debtor }) => "due" in clause.when === (debtor === contract.buyer),
  );
  // Rejected goods are not billed, so their value is not deducted a second time.
  return deductible
    .filter(({ clause }) => !isProportional(clause))
    .reduce((sum, { met }) => sum + applyBasisPoints(value, met).amount, 0);
}

/**
 * The amount still to invoice, including freight: for the accepted goods, or for all goods if none have arrived yet.
 */
export function amountToInvoice(from: FormContext, view: OrderView): Money | undefined {
  const { detail } = from;
  const prices = pricesOf(detail, view);
  if (!prices) return undefined;
  const anyReceived = view.lines.some((line) => line.received.value > 0);
  const accepted = (line: OrderView["lines"][number]) =>
    quantityToNumber(anyReceived ? subtractQuantity(line.received, line.rejected) : line.ordered);
  const alreadyInvoiced = view.invoices
    .map((invoice) => privateField<Money>(detail, invoice.record, "amount"))
    .reduce((sum, money) => sum + (money?.currency === prices.currency ? money.amount : 0), 0);
  const amount = proRataPrice(view, prices, accepted) + prices.freight - alreadyInvoiced - contractDeductions(from);
  return amount > 0 ? { amount, currency: prices.currency } : undefined;
}

/** The amount of an invoice less what the buyer has reported as paid. */
export function amountOutstanding(detail: Detail | null, view: InvoiceView): Money | undefined {
  const money = privateField<Money>(detail, view.record, "amount");
  if (!money) return undefined;
  const paid = view.payments
    .map((payment) => privateField<Money>(detail, payment.record, "amount"))
    .reduce((sum, one) => sum + (one?.currency === money.currency ? one.amount : 0), 0);
  return { amount: Math.max(money.amount - paid, 0), currency: money.currency };
}

/** Generates a document number from the local date and minute. Users with their own numbering overwrite it. */
export function generateNumber(prefix: string): string {
  const minute = localMinuteDigits();
  return `${prefix}-${minute.slice(2, 8)}-${minute.slice(8)}`;
}

export const partyKeyOf = (who: PartyRef): string | undefined => ("party" in who ? who.party : undefined);
