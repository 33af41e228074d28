// Reads the private fields of a shipment's plan.

import type { TimelineEntry } from "../api/generated";
import { kindOf } from "./payload";

export const isShipmentPlan = (kind: string): boolean =>
  kind === "logistics.shipment-planned" || kind === "logistics.shipment-amended";

/** The value from the newest version that has the field, since an edit carries only those that it changes. */
export function shipmentField(timeline: TimelineEntry[], name: string): string | undefined {
  const versions = timeline.filter((entry) => isShipmentPlan(kindOf(entry.payload)));
  const values = versions.map((entry) => entry.private?.[name]);
  return values.filter((value) => typeof value === "string").at(-1);
}
