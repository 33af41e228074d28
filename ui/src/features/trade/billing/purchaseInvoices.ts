// Sums what a supplier without a key has invoiced for a purchase, and whether that is paid.

import type { OrderView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { idOf } from "../../../shared/format";
import { useSession } from "../../../shared/session";

/** The largest page of the call. */
export const PURCHASE_PAGE_SIZE = 500;

export const invoicesOfPurchase = (order: string) =>
  ({ call: "supplier-invoices", order, unpaid: false, text: "", offset: 0, limit: PURCHASE_PAGE_SIZE }) as const;

export function usePurchaseInvoices(view: OrderView) {
  const applies = useSession().party === idOf(view.buyer) && "partner" in view.seller;
  const balance = useCall({ call: "billing", subject: view.subject }).data?.order;
  const { data } = useCall(invoicesOfPurchase(view.subject), { enabled: applies });
  const rows = data?.rows ?? [];
  const invoiced = rows.reduce((sum, { invoice }) => sum + invoice.total - invoice.credited, 0);
  // What is credited in part is not invoiced again.
  const charged = rows.reduce((sum, { invoice }) => sum + (invoice.credited < invoice.total ? invoice.total : 0), 0);
  // A file's invoice may cover other orders too.
  const isComparable =
    data && balance && rows.every((row) => row.is_entered && row.invoice.currency === balance.currency);
  // A paid deposit does not settle the purchase, and a supplier need not charge for a surplus.
  const isCovered = isComparable ? charged >= Math.min(balance.total, balance.uninvoiced) : view.complete;
  return {
    applies,
    rows,
    sums: isComparable ? { invoiced, uninvoiced: Math.max(balance.uninvoiced - charged, 0) } : undefined,
    isPaid: invoiced > 0 && isCovered && data?.open.length === 0,
  };
}
