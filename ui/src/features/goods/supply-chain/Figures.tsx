// What the page of a product or lot says first: its stock, and of a lot its origin and expiry.

import type { Detail, Quantity } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { type KeyFigure, KeyFigures } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { ExpiryDate } from "./ExpiryDate";

export function GoodsFigures({ detail: { view, row, expires } }: { detail: Detail }) {
  const { t, f } = useLocale();
  const stock = useCall({ call: "stock-on-hand", subject: row.subject, offset: 0 }).data;
  const isOurs = row.subject.startsWith(`${row.type}:${useSession().party}:`);
  const lot = view.type === "lot" ? view : undefined;
  const product = lot?.product ?? row.subject;
  const isHeldLot = Boolean(lot && stock?.totals.some(({ value }) => value > 0));
  const gone = useCall({ call: "unknown-lots-total", product }, { enabled: isHeldLot }).data;
  const sum = (label: string, quantities: Quantity[] | undefined, tone?: KeyFigure["tone"]) =>
    quantities?.length ? { label, value: f.list(quantities.map(f.quantity)), tone } : undefined;
  return (
    <KeyFigures
      figures={[
        (isOurs || Boolean(stock?.total)) && sum(t("goods.left"), stock?.remaining),
        sum(t("stock.items"), stock?.items),
        sum(t("stock.gone-of-product"), isHeldLot && gone?.value ? [gone] : undefined, "refused"),
        sum(t("stock.recalled"), stock?.recalled, "refused"),
        sum(t("stock.places.in-transit"), stock?.under_way),
        lot?.at && { label: t("goods.made"), value: f.quantity(lot.made) },
        lot?.place && !lot.origin && { label: t("goods.made-at"), value: f.localPart(f.place(lot.place)) },
        lot?.origin && { label: t("fields.origin"), value: `${f.country(lot.origin)} (${lot.origin})` },
        lot && expires && { label: t("fields.expires"), value: <ExpiryDate expires={expires} /> },
      ]}
    />
  );
}
