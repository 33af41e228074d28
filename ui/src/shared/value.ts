// What a contract is worth to those who know the prices of its order. Everybody else sees shares.

import type { Clause, Detail, Line, Money, Prices } from "../api/generated";
import { useCall } from "../api/hooks";
import { totalOf } from "./Confided";

/** The order's prices as far as they are open to us. */
export function pricesIn(order: Detail | null | undefined): Prices | undefined {
  if (order?.view.type !== "order") return undefined;
  const named = order.view.prices;
  return order.timeline.find((entry) => entry.id === named)?.private?.prices as Prices | undefined;
}

/** What they come to. */
export function valueIn(order: Detail | null | undefined): Money | null {
  const prices = pricesIn(order);
  return prices ? { amount: totalOf(prices), currency: prices.currency } : null;
}

/** Whether a clause asks for the value of goods that are missing or were rejected. */
export const byValue = (clause: Clause): boolean => "in-proportion" in clause.owes;

/** Lines with their parts of the value in basis points: each at least 1, together 10,000. The dearest takes what rounding leaves. */
export function weighed(lines: Line[], prices: Prices | undefined): Line[] {
  const goods = prices?.lines.reduce((sum, price) => sum + price, 0);
  if (!prices || !goods || lines.length < 2) return lines;
  const shares = prices.lines.map((price) => Math.max(1, Math.round((price / goods) * 10_000)));
  const [dearest, left] = [shares.indexOf(Math.max(...shares)), shares.reduce((rest, share) => rest - share, 10_000)];
  return lines.map((line, n) => ({ ...line, share: (shares[n] ?? 0) + (n === dearest ? left : 0) }));
}

/** Nothing while the order is not known. */
export function useValue(order: string): Money | null {
  return valueIn(useCall({ call: "open", subject: order }, { enabled: order !== "" }).data);
}
