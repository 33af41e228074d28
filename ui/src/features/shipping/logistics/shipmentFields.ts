// Reads the private fields of a shipment's plan.

import type { TimelineEntry } from "../../../api/generated";
import type { Field } from "../../../shared/form/spec";
import { isShipmentPlan, kindOf } from "../../../shared/records/payload";
import { type FieldChange, versionedKey } from "../../../shared/records/versions";

const optional = (type: Field["type"], paths: string[]) => paths.map((path): Field => ({ path, type, optional: true }));

/** The sealed numbers and terms of sea and air freight. */
export const FREIGHT_FIELDS: Field[] = [
  ...optional("text", ["master_bill", "booking"]),
  { path: "load", type: "select", options: ["FCL", "LCL"], optional: true },
  ...optional("count", ["free_days", "detention_days", "combined_days"]),
  { path: "last_free_day", type: "time", endOfDay: true, optional: true },
  ...optional("money", ["demurrage_rate", "detention_rate"]),
];

/** The private fields of a new shipment. */
export const PLAN_FIELDS: Field[] = [
  ...FREIGHT_FIELDS,
  ...optional("text", ["seal", "container_type", "voyage", "customer", "from_address", "to_address"]),
  ...optional("text", ["dangerous_goods"]),
];

/** Those that an edit offers, which include what an import has brought. */
export const EDITABLE_FIELDS: Field[] = [
  ...PLAN_FIELDS,
  ...optional("decimal", ["volume"]),
  ...optional("text", ["incoterm", "notify_party", "remarks", "job_number"]),
];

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
  const isSame = (one: TimelineEntry) => versionedKey(one) === versionedKey(version);
  const earlier = timeline.slice(0, timeline.indexOf(version)).filter(isSame);
  return EDITABLE_FIELDS.map(({ path: name }) => ({
    path: [name],
    before: shipmentField(earlier, name) || undefined,
    after: shipmentField([...earlier, version], name) || undefined,
  })).filter(({ before, after }) => before !== after);
}
