// Says where Correct leads from the records of an order.

import type { Detail, TimelineEntry } from "../../../api/generated";
import type { RouteTarget } from "../../../shared/navigation/route";
import { kindOf } from "../../../shared/records/payload";

const PLACING_KINDS = ["enquired", "quoted", "quotation-issued", "ordered", "accepted", "order-entered"].map(
  (name) => `marketplace.${name}`,
);
const isPlacing = ({ payload }: TimelineEntry) => PLACING_KINDS.includes(kindOf(payload));

/** Our last record that has placed, quoted or accepted the order. */
export const placingEntry = (detail: Detail, party: string | null): TimelineEntry | undefined =>
  detail.timeline.filter((entry) => isPlacing(entry) && entry.party === party).at(-1);

/** A cancellation or closing is taken back. Anything else opens the order or the receipt as it is now. */
export function orderCorrection(entry: TimelineEntry): RouteTarget | null | undefined {
  const { kind, body } = entry.payload;
  if (kind === "marketplace.received.1") {
    const said = JSON.stringify({ shipment: body.shipment });
    return {
      parts: ["form", "marketplace.received"],
      query: { about: body.order, corrects: "", amends: entry.id, said },
    };
  }
  const offered = kind === "marketplace.change-offered.1" && body.change;
  const change = kind === "marketplace.change-answered.1" ? (body.agreed ?? {}) : offered;
  if (change && ("cancel" in change || "close" in change)) return null;
  return change || isPlacing(entry) ? { parts: ["form", "marketplace.change-offered"] } : undefined;
}
