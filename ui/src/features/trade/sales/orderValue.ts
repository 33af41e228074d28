// Computes an order's value from its private prices. Users without the prices see a contract's amounts only as shares.

import type { Clause, Detail, Line, Money, Prices } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { totalPrice } from "../../../shared/form/prices";
import { shareText, useLocale } from "../../../shared/format/format";

/** The order's prices, if disclosed to us. */
export function orderPrices(order: Detail | null | undefined): Prices | undefined {
  if (order?.view.type !== "order") return undefined;
  const pricesRecord = order.view.prices;
  return order.timeline.find((entry) => entry.id === pricesRecord)?.private?.prices as Prices | undefined;
}

/** The order's total value, if its prices are disclosed to us. */
export function orderValue(order: Detail | null | undefined): Money | null {
  const prices = orderPrices(order);
  return prices ? { amount: totalPrice(prices), currency: prices.currency } : null;
}

/** Whether a clause's amount is proportional to the value of missing or rejected goods. */
export const isProportional = (clause: Clause): boolean => "in-proportion" in clause.owes;

/**
 * Adds each line's share of the value in basis points: at least 1 each, 10,000 in total. The lines absorb the
 * rounding one point at a time, the most expensive first.
 */
export function withValueShares(lines: Line[], prices: Prices | undefined): Line[] {
  const goods = prices?.lines.reduce((sum, price) => sum + price, 0);
  if (!prices || !goods || lines.length < 2) return lines;
  const shares = prices.lines.map((price) => Math.max(1, Math.round((price * 10_000) / goods)));
  const byShare = [...shares.keys()].sort((a, b) => (shares[b] ?? 0) - (shares[a] ?? 0));
  let remainder = shares.reduce((rest, share) => rest - share, 10_000);
  for (let turn = 0; remainder !== 0 && turn < 10_000 * shares.length; turn += 1) {
    const n = byShare[turn % shares.length] ?? 0;
    const share = (shares[n] ?? 0) + Math.sign(remainder);
    if (share < 1) continue;
    shares[n] = share;
    remainder -= Math.sign(remainder);
  }
  return lines.map((line, n) => ({ ...line, share: shares[n] ?? 0 }));
}

/** Loads an order's value; null while it is unknown. */
export function useOrderValue(order: string): Money | null {
  return orderValue(useSubject(order || null).data);
}

export function useShareFormatter(value: Money | null): (share: number) => string {
  const { f } = useLocale();
  return (share) => shareText(f, share, value);
}
