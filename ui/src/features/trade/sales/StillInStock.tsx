// Says that a sale without a shipment has not lowered the stock.

import type { OrderView } from "../../../api/generated";
import { Hint } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useDeliveredBefore } from "./Lines";

export function StillInStock({ view }: { view: OrderView }) {
  const { t } = useLocale();
  const isInvoiced = view.invoices.length > 0;
  const hasPast = useDeliveredBefore(view).length > 0;
  if (hasPast || view.stage !== "agreed" || view.shipments.length > 0 || view.closed === isInvoiced) return null;
  return <Hint>{t("stock.order-not-deducted")}</Hint>;
}
