// What an order's page says first: when it is due, and what is left to ship, to invoice and to collect or pay.

import type { Detail, OrderView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { type KeyFigure, KeyFigures } from "../../../components/Blocks";
import { daysFromToday, useLocale } from "../../../shared/format/format";
import { LocalTime } from "../../../shared/time/LocalTime";
import { usePurchaseBook } from "../payables/Purchase";
import { termsOf } from "./prefill";

function useDeliveryDate(view: OrderView, isOpen: boolean): KeyFigure {
  const { t } = useLocale();
  const days = isOpen ? daysFromToday(view.by) : 0;
  return {
    label: t("fields.by"),
    value: <LocalTime time={view.by} place={view.delivery?.place} />,
    note: days !== 0 && t(days < 0 ? "orders.late-by" : "orders.in-days", { count: Math.abs(days) }),
    tone: isOpen && (view.late || days < 0) ? "late" : undefined,
  };
}

/** The order's share of what is open of its invoices. Absent without invoices, or if an amount is unknown. */
function useOutstanding(view: OrderView): KeyFigure | undefined {
  const { t, f } = useLocale();
  const { settlement } = usePurchaseBook(view);
  if (!settlement?.open.length) return undefined;
  return {
    label: t("orders.open-invoices"),
    value: f.list(settlement.open.map((sum) => f.money(sum))),
    note: settlement.unpaid.length === 1 && settlement.unpaid[0],
    tone: settlement.is_overdue ? "late" : undefined,
    id: "order-outstanding",
  };
}

function useGoodsLeft(view: OrderView): KeyFigure | undefined {
  const { t, f } = useLocale();
  const figures = useCall({ call: "list-figures", table: "orders", subjects: [view.subject] }).data?.[0];
  if (!figures?.outstanding?.length) return undefined;
  return {
    label: t(figures.is_purchase ? "columns.unreceived" : "columns.unshipped"),
    value: f.list(figures.outstanding.map(f.quantity)),
    id: "order-goods-left",
  };
}

export function OrderFigures({ detail, view }: { detail: Detail; view: OrderView }) {
  const { t, f } = useLocale();
  const { balance, book, settlement } = usePurchaseBook(view);
  const isAgreed = view.stage === "agreed";
  const isOpen = detail.row.status === "agreed" && detail.row.due !== null;
  const deliveryDate = useDeliveryDate(view, isOpen);
  const hasDeliveryDate = isOpen || !termsOf(detail, view).is_due_unknown;
  const goodsLeft = useGoodsLeft(view);
  const outstanding = useOutstanding(view);
  const money = (label: string, amount: number | null | undefined) =>
    balance && amount ? { label, value: f.money({ amount, currency: balance.currency }) } : undefined;
  const isKnown = isAgreed && !balance?.is_incomplete;
  const toInvoice = isKnown && money(t("columns.uninvoiced"), settlement?.uninvoiced);
  // The lines keep the agreed prices, so a total that differs from theirs says why.
  const totalLabel = t(balance?.ordered === undefined ? "billing.total" : "billing.repriced-total");
  const deposit = isKnown && money(t("billing.deposit-open"), book ? book.advances[0]?.open : balance?.deposit_open);
  return (
    <KeyFigures
      figures={[
        goodsLeft,
        toInvoice || money(totalLabel, balance?.total),
        outstanding ?? deposit,
        hasDeliveryDate && deliveryDate,
      ]}
    />
  );
}
