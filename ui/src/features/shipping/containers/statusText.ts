// Describes what a carrier has reported about a shipment in one line.

import type { ShipmentStatus } from "../../../api/generated";
import { joinParts, useLocale } from "../../../shared/format/format";

/** The event, or the source's own words if it is of no known kind, and its place. */
export function useStatusText(): (status: Pick<ShipmentStatus, "kind" | "place" | "text">) => string {
  const { t, f } = useLocale();
  return ({ kind, place, text }) =>
    joinParts((kind === "other" && text) || t(`tracking.kinds.${kind}`), place && f.town(place));
}
