// Picks the detail view for an order or an invoice.

import { useParts } from "../../../shared/navigation/parts";
import { useSession } from "../../../shared/session/session";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { InvoicePage } from "../billing/Invoice";
import { OrderPage } from "./Order";
import { isConsumerOrder } from "./shops";

export function OrdersDetail(props: DetailProps) {
  const { view, row } = props.detail;
  const { ConsumerOrderPage } = useParts();
  const { party } = useSession();
  if (isConsumerOrder(props.detail, party)) return <ConsumerOrderPage {...props} />;
  // The ledger's view does not know what was delivered before the order was imported.
  if (view.type === "order")
    return <OrderPage {...props} view={{ ...view, complete: view.complete || row.status === "received" }} />;
  return view.type === "invoice" ? <InvoicePage {...props} view={view} /> : null;
}
