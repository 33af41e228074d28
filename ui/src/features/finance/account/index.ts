// Declares the feature for the sales report and for correcting payments.

import { createElement } from "react";
import type { BankTransfer, Money, TimelineEntry } from "../../../api/generated";
import { type Feature, lazyComponent } from "../../../shared/feature";
import { kindOf } from "../../../shared/payload";
import { routeUrl } from "../../../shared/route";

const SalesPage = lazyComponent(async () => (await import("./Sales")).SalesPage);

function correction(entry: TimelineEntry) {
  const kind = kindOf(entry.payload);
  const { amount, transfer } = (entry.private ?? {}) as { amount?: Money; transfer?: BankTransfer };
  // The forms would turn a set-off into money, so it is only voided.
  if (transfer?.set_off) return null;
  if (kind === "marketplace.paid" || kind === "marketplace.payment-confirmed") return { parts: ["form", kind] };
  if (kind !== "marketplace.annotated" || !amount || !transfer) return undefined;
  return { parts: ["form", amount.amount < 0 && !transfer.moved ? "billing.refund" : "billing.receipt"] };
}

export const account = {
  pages: { "orders/sales": () => createElement(SalesPage) },
  correction,
  tabs: [{ key: "sales", labelKey: "tables.sales", href: routeUrl(["orders", "sales"]) }],
} satisfies Feature;
