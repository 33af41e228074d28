// Picks the detail view for an order or an invoice.

import { useContext } from "react";
import { ConsumerOrderPage, isConsumerOrder } from "../../../shared/sales/shops";
import { useSession } from "../../../shared/session/session";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { InvoicePage } from "../billing/Invoice";
import { OrderPage } from "./Order";

export function OrdersDetail(props: DetailProps) {
  const { view, row } = props.detail;
  const ConsumerPage = useContext(ConsumerOrderPage);
  const { party } = useSession();
  if (ConsumerPage && isConsumerOrder(props.detail, party)) return <ConsumerPage {...props} />;
  // The ledger's view does not know what was delivered before the order was imported.
  if (view.type === "order")
    return <OrderPage {...props} view={{ ...view, complete: view.complete || row.status === "received" }} />;
  return view.type === "invoice" ? <InvoicePage {...props} view={view} /> : null;
}
