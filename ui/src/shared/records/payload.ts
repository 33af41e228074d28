// Builds and reads record payloads: `{kind, body}`, with a version suffix on the kind. Only this module knows that
// layout.

import type { TFunction } from "i18next";
import type { Detail, JsonValue, Payload, View } from "../../api/generated";

export type Body = { [key: string]: JsonValue | undefined };

/** Builds a version 1 payload. Undefined members are dropped, because absent and null differ in a record. */
export function buildPayload(kind: string, body: Body): Payload {
  return { kind: `${kind}.1`, body: JSON.parse(JSON.stringify(body)) } as Payload;
}

/** The kind without its version: `logistics.departed`. */
export function kindOf(record: { kind: string }): string {
  return record.kind.replace(/\.\d+$/, "");
}

export function bodyOf(record: Payload): Body {
  return (record.body ?? {}) as unknown as Body;
}

/** A subject's view, if the subject is of this type. */
export function viewOf<T extends View["type"]>(detail: Detail | null | undefined, type: T) {
  return detail?.view.type === type ? (detail.view as Extract<View, { type: T }>) : null;
}

/** The i18n keys of a record's name, best first. A publication is named by its topic, and a loan's record by its step. */
export function kindKeys(record: Payload, privateFields: object = {}): string[] {
  const key = `kinds.${kindOf(record)}`;
  if ((privateFields as { transfer?: { set_off?: unknown } }).transfer?.set_off) return ["kinds.billing.set-off"];
  if (record.kind === "marketplace.annotated.1" && "transfer" in privateFields) return [`${key}.transfer`];
  // It also closes an invoice that was credited or written off.
  if (record.kind === "marketplace.payment-confirmed.1" && record.body.whole && !record.body.payment)
    return [`${key}.closed`];
  if (record.kind === "marketplace.change-offered.1") return [`${key}.${Object.keys(record.body.change)[0]}`, key];
  if (record.kind === "marketplace.change-answered.1" && record.body.agreed)
    return [`${key}.${Object.keys(record.body.agreed)[0]}`, key];
  if (record.kind === "credit.guarantee-payment.1") return [`${key}.${record.body.payment}`, key];
  if (record.kind === "credit.loan-updated.1") return [`${key}.${record.body.step}`, key];
  if (record.kind === "contracts.dispute-answered.1") return [`values.answer.${record.body.answer}`, key];
  return record.kind === "supply-chain.published.1" ? [`${key}.${record.body.topic.split(/[/:]/)[0]}`, key] : [key];
}

/** The translated name of a record's kind. */
export const kindName = (t: TFunction, record: Payload, privateFields?: object) =>
  t(kindKeys(record, privateFields), record.kind);

/** The payload that a void takes back. */
export const voidedPayload = (record: Payload): Payload | undefined =>
  record.kind.endsWith(".voided.1") ? (bodyOf(record).original as unknown as Payload) : undefined;

export const isShipmentPlan = (kind: string): boolean =>
  kind === "logistics.shipment-planned" || kind === "logistics.shipment-amended";
