// Declares the feature for balances, the sales report and for correcting payments.

import { createElement } from "react";
import type { BankTransfer, Money, SupplierLine, TimelineEntry } from "../../../api/generated";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { type RouteTarget, routeUrl } from "../../../shared/navigation/route";
import { kindOf } from "../../../shared/records/payload";

const BalancesPage = lazyComponent(async () => (await import("./Balances")).BalancesPage);
const SalesPage = lazyComponent(async () => (await import("./Sales")).SalesPage);

/** The private field of a record on a supplier's account. */
interface PayableEntry {
  holder: string;
  fact: { line?: { line: SupplierLine } };
}

const supplierPayment = (about: string, payment: string): RouteTarget => ({
  parts: ["form", "billing.supplier-payment"],
  query: { about, payment, corrects: "" },
});

function correction(entry: TimelineEntry, about: string) {
  const payable = entry.private?.payable_entry as PayableEntry | undefined;
  const line = payable?.fact.line?.line;
  if (payable && line && line.kind !== "credit-note")
    return supplierPayment(payable.holder, line.transfer.receipt ?? line.id);
  const kind = kindOf(entry.payload);
  const { amount, transfer } = (entry.private ?? {}) as { amount?: Money; transfer?: BankTransfer };
  // The forms would turn a set-off into money, so it is only voided.
  if (transfer?.set_off) return null;
  if (kind === "marketplace.paid" && transfer?.receipt) return supplierPayment(about, transfer.receipt);
  if (kind === "marketplace.paid" || kind === "marketplace.payment-confirmed") return { parts: ["form", kind] };
  if (kind !== "marketplace.annotated" || !amount || !transfer) return undefined;
  const isRefund = amount.amount < 0 && !transfer.moved && !transfer.returned;
  return { parts: ["form", isRefund ? "billing.refund" : "billing.receipt"] };
}

export const account = {
  pages: { "orders/balances": () => createElement(BalancesPage), "orders/sales": () => createElement(SalesPage) },
  correction,
  tabs: [
    { key: "balances", labelKey: "tables.balances", href: routeUrl(["orders", "balances"]) },
    { key: "sales", labelKey: "tables.sales", href: routeUrl(["orders", "sales"]) },
  ],
} satisfies Feature;
