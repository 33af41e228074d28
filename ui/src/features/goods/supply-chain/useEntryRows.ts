// The rows of the form for a count or scrap. A new count has one for each lot number, whichever deliveries brought it.

import type { AdjustmentReason, Quantity } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useLocale } from "../../../shared/format/format";
import { STOCK_PAGE_SIZE, stockName } from "./Stock";

export interface EntryRow {
  lot: string;
  received_in: string | null;
  number: string;
  label: string;
  booked: Quantity;
  /** The number and unit of a whole lot. They stay the same when another day names another of its deliveries. */
  wholeLot?: string;
}

interface RowQuery {
  subject: string;
  reason: AdjustmentReason;
  day?: string;
  search: string;
  offset: number;
}

export function useEntryRows({ subject, reason, day, search, offset }: RowQuery, byWholeLot: boolean) {
  const { t } = useLocale();
  const wanted = search.trim().toLowerCase();
  const options = { keepPrevious: true, fresh: true };
  const list = useCall(
    { call: "stock-list", subject, day, with_spent: wanted !== "" },
    { ...options, enabled: byWholeLot },
  );
  // A difference must not be booked on another supplier's lot of the same number.
  const byDelivery = !byWholeLot || Boolean(list.data?.products.some(({ lots }) => lots.some((lot) => lot.suppliers)));
  const onHand = useCall({ call: "stock-on-hand", subject, search, offset }, { ...options, enabled: byDelivery });
  if (!byDelivery) {
    const lots = (list.data?.products ?? [])
      .flatMap((product) => product.lots)
      .filter((lot) => lot.on_hand.value > 0 || lot.in_transit.value + lot.awaiting_delivery.value === 0)
      .filter((lot) => lot.number.toLowerCase().includes(wanted));
    const rows = lots.slice(offset, offset + STOCK_PAGE_SIZE).map(
      (lot): EntryRow => ({
        ...lot,
        label: lot.number,
        booked: lot.on_hand,
        wholeLot: `${lot.number} ${lot.on_hand.unit}`,
      }),
    );
    return { asked: list, rows, total: lots.length };
  }
  const stocks = onHand.data?.stocks ?? [];
  const covered = reason === "count" ? stocks.flatMap((stock) => stock.surplus_lots) : [];
  const rows = stocks
    .filter((stock) => !covered.includes(stock.lot))
    .map(
      (stock): EntryRow =>
        reason === "count" && stock.surplus_lots.length > 0
          ? { ...stock, label: t("stock.with-surplus", { lot: stockName(stock) }) }
          : { ...stock, label: stockName(stock), booked: stock.quantity },
    );
  return { asked: onHand, rows, total: onHand.data?.total ?? 0 };
}
