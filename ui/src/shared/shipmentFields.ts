// Reads the private fields of a shipment's plan.

import type { TimelineEntry } from "../api/generated";
import { kindOf } from "./payload";
import { detailsOf, type FieldChange } from "./versions";

/** The private texts that the edit form offers. */
export const EDITABLE_FIELDS = [
  "seal",
  "container_type",
  "booking",
  "voyage",
  "customer",
  "from_address",
  "to_address",
];

export const isShipmentPlan = (kind: string): boolean =>
  kind === "logistics.shipment-planned" || kind === "logistics.shipment-amended";

/** The value from the newest version that has the field, since an edit carries only those that it changes. */
export function shipmentField(timeline: TimelineEntry[], name: string): string | undefined {
  const versions = timeline.filter((entry) => isShipmentPlan(kindOf(entry.payload)));
  const values = versions.map((entry) => entry.private?.[name]);
  return values.filter((value) => typeof value === "string").at(-1);
}

/** What a version changes of the editable fields. */
export function changedShipmentFields(timeline: TimelineEntry[], version: TimelineEntry): FieldChange[] {
  if (kindOf(version.payload) !== "logistics.shipment-amended") return [];
  // An order's timeline has the versions of several shipments.
  const isSame = (one: TimelineEntry) =>
    one.party === version.party && detailsOf(one.payload).number === detailsOf(version.payload).number;
  const earlier = timeline.slice(0, timeline.indexOf(version)).filter(isSame);
  return EDITABLE_FIELDS.map((name) => ({
    path: [name],
    before: shipmentField(earlier, name) || undefined,
    after: shipmentField([...earlier, version], name) || undefined,
  })).filter(({ before, after }) => before !== after);
}
