// Finds the versions of a product, partner or shipment and the differences between two of them.

import type { Detail, JsonValue, Payload, TimelineEntry } from "../../api/generated";
import { type Body, bodyOf, kindKeys, kindOf } from "./payload";

/** Maps each creating kind to the kind that amends it. */
const AMENDED_BY: Record<string, string> = {
  "supply-chain.product-defined": "supply-chain.product-amended",
  "parties.partner-named": "parties.partner-amended",
  "logistics.shipment-planned": "logistics.shipment-amended",
};

export const isAmendment = (payload: Payload): boolean => Object.values(AMENDED_BY).includes(kindOf(payload));

/** The kind of the next version, if the payload is a version. */
export const amendingKind = (payload: Payload): string | undefined =>
  isAmendment(payload) ? kindOf(payload) : AMENDED_BY[kindOf(payload)];

export const detailsOf = (payload: Payload): Body =>
  isAmendment(payload) ? (bodyOf(payload).details as Body) : bodyOf(payload);
const statusOf = (payload: Payload): string => String(bodyOf(payload).lifecycle ?? "active");

/** Names the subject of which a record is a version. A forwarder's amendment names the shipment's planner. */
export function versionedKey({ party, payload }: TimelineEntry): string {
  const owner = isAmendment(payload) ? bodyOf(payload).owner : undefined;
  return JSON.stringify([amendingKind(payload), owner ?? party, detailsOf(payload).number]);
}

/** Maps each amendment to the version it replaces. `entries` must be oldest first. */
export function previousVersions(entries: TimelineEntry[]): Map<string, Payload> {
  const newest = new Map<string, Payload>();
  const previous = new Map<string, Payload>();
  for (const entry of entries.filter(({ payload }) => amendingKind(payload))) {
    const key = versionedKey(entry);
    const before = newest.get(key);
    if (before) previous.set(entry.id, before);
    newest.set(key, entry.payload);
  }
  return previous;
}

/** The i18n keys of a record's title. An amendment that changes the status is titled after the new status. */
export function titleKey(payload: Payload, previous?: Payload, privateFields?: object): string[] {
  const changed = previous && statusOf(previous) !== statusOf(payload);
  return changed ? [`kinds.${kindOf(payload)}.${statusOf(payload)}`] : kindKeys(payload, privateFields);
}

/** The status that a subject can be given now, if any. */
export function nextStatus({ amendment, view }: Detail): string | null {
  if (!amendment) return null;
  if (statusOf(amendment) !== "active") return "active";
  if (view.type !== "shipment") return "archived";
  return view.stage === "planned" || view.stage === "packed" ? "cancelled" : null;
}

export interface FieldChange {
  /** The member's path within the details: `["cargo", "packages"]`. */
  path: string[];
  before: JsonValue | undefined;
  after: JsonValue | undefined;
}

/** Members that are compared field by field. */
const NESTED_MEMBERS = ["profile", "cargo"];

/** JSON with sorted members. */
export const sortedJson = (value: unknown): string | undefined =>
  JSON.stringify(value, (_, inner) =>
    inner?.constructor === Object
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );

function diffBodies(before: Body, after: Body, prefix: string[]): FieldChange[] {
  const names = [...new Set([...Object.keys(after), ...Object.keys(before)])].filter((name) => name !== "brought");
  return names.flatMap((name) => {
    const path = [...prefix, name];
    if (NESTED_MEMBERS.includes(name))
      return diffBodies((before[name] ?? {}) as Body, (after[name] ?? {}) as Body, path);
    return sortedJson(before[name]) === sortedJson(after[name])
      ? []
      : [{ path, before: before[name], after: after[name] }];
  });
}

export const diffVersions = (previous: Payload, amendment: Payload): FieldChange[] =>
  diffBodies(detailsOf(previous), detailsOf(amendment), []);
