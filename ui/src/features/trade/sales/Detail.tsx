// Picks the detail view for an order or an invoice.

import type { DetailProps } from "../../../shared/SubjectLoader";
import { InvoicePage } from "../billing/Invoice";
import { OrderPage } from "./Order";

export function OrdersDetail(props: DetailProps) {
  const { view } = props.detail;
  if (view.type === "order") return <OrderPage {...props} view={view} />;
  return view.type === "invoice" ? <InvoicePage {...props} view={view} /> : null;
}
