// What is typed into the form of a receipt, and the input that it gives. What is untouched is left to the core.

import type { AllocationInput, CashReceiptDraft, CashReceiptInput, PayableItem } from "../../../api/generated";
import { minorDigits } from "../../../shared/format/money";
import { moneyText, Parser } from "./inputs";

export interface TypedAllocation extends Omit<AllocationInput, "amount"> {
  currency: string;
  text?: string;
}

export interface ReceiptValues {
  customer?: string;
  currency?: string;
  amount?: string;
  charges?: string;
  fee?: string;
  day?: string;
  returned?: string;
  reference?: string;
  /** The last edited of the three fields that say what the money is worth in `currency`. */
  conversion?: { field: "worth" | "rate" | "inverse"; text: string; currency: string; isInFull?: boolean };
  isDifference?: boolean;
  isNotPledged?: boolean;
  allocations?: TypedAllocation[];
  credits?: string[];
}

/** What one minor unit of `from` is in minor units of `to`, at a rate of 1. */
export const unitRatio = (from: string, to: string): number => 10 ** (minorDigits(to) - minorDigits(from));

function parseWorth(parser: Parser, { conversion }: ReceiptValues, gross: number, currency: string) {
  if (!conversion?.text.trim()) return undefined;
  if (conversion.field === "worth") return parser.money("worth", conversion.text, conversion.currency);
  // A rate has no thousands separator, so 1.087 and 1,087 are the same.
  const rate = Number(conversion.text.normalize("NFKC").replace(",", "."));
  const worth = Math.round(
    gross * unitRatio(currency, conversion.currency) * (conversion.field === "rate" ? rate : 1 / rate),
  );
  return rate > 0 && Number.isSafeInteger(worth) ? worth : parser.fail(conversion.field, "not-money");
}

export function assembleReceipt(about: string, moves: boolean, typed: ReceiptValues, currency: string) {
  const parser = new Parser();
  const amount = parser.money("amount", typed.amount, currency);
  const charges = parser.money("charges", typed.charges, currency);
  const input: CashReceiptInput = {
    ...{ about, moves, amount, charges, customer: typed.customer, currency: typed.currency },
    fee: parser.money("fee", typed.fee, currency),
    worth: parseWorth(parser, typed, (amount ?? 0) + (charges ?? 0), currency),
    exchange_difference: typed.isDifference,
    day: parser.day("day", typed.day),
    returned: typed.returned?.trim() && parser.day("returned", typed.returned),
    reference: typed.reference,
    credits: typed.credits,
    not_pledged: typed.isNotPledged ?? false,
    allocations: typed.allocations?.map(({ text, currency: itemCurrency, ...rest }, n) => ({
      ...rest,
      amount: parser.money(`allocations.${n}`, text, itemCurrency),
    })),
  };
  return { input, problems: parser.problems };
}

/** The ticked items: those of the user, or else those that the core proposes. */
export function tickedItems(typed: ReceiptValues, draft: CashReceiptDraft): TypedAllocation[] {
  const proposed = draft.allocations.map(({ item: { currency }, input: { amount, ...rest } }) => ({
    ...rest,
    currency,
    text: amount === undefined ? undefined : moneyText(amount, currency),
  }));
  return typed.allocations ?? proposed;
}

/** Likewise the supplier's credits that are deducted. */
export const tickedCredits = (typed: ReceiptValues, draft: CashReceiptDraft): string[] | undefined =>
  typed.credits ?? draft.credits?.filter((credit) => credit.is_chosen).map(({ item }) => item.subject);

/** Ticks an item, instead of `replaced` if that is given. A receipt pays items of one currency. */
export function tick(
  typed: ReceiptValues,
  draft: CashReceiptDraft,
  item: PayableItem,
  replaced?: string,
): ReceiptValues {
  const { subject, currency } = item;
  const kept = tickedItems(typed, draft).filter((other) => other.currency === currency && other.subject !== replaced);
  const conversion =
    typed.conversion?.currency === currency && !typed.conversion.isInFull ? typed.conversion : undefined;
  return { allocations: [...kept, { subject, currency }], conversion };
}

/** The money as it is shown, so that it no longer follows the proposal. */
export const shownMoney = (typed: ReceiptValues, { amount, charges, currency }: CashReceiptDraft) => ({
  currency: typed.currency ?? currency,
  amount: typed.amount ?? (amount ? moneyText(amount, currency) : ""),
  charges: typed.charges ?? (charges ? moneyText(charges, currency) : ""),
});

/** What the ticked items get if there is money enough. */
export const wantedSum = ({ allocations }: CashReceiptDraft): number =>
  allocations.reduce((sum, { input, item }) => sum + (input.amount ?? item.open), 0);
