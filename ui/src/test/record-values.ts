// Values that the features' record fixtures share.

import type { EventTime, LocalText, Payload, Place, Profile, Quantity } from "../api/generated";

/** One body for each record kind. */
export type Bodies = { [K in Payload["kind"]]: Extract<Payload, { kind: K }>["body"] };

export const [M, B, C] = ["M", "B", "C"].map((letter) => `did:key:z6Mk${letter.repeat(44)}`) as [
  string,
  string,
  string,
];
export const HASH = "ab".repeat(32);
export const TIME = "2026-11-03T06:02:00.000Z";
export const EVENT_TIME: EventTime = { time: TIME, zone: "+08:00" };
export const PLACE: Place = { name: "Duisburg", country: "DE", locode: "DEDUI" };
export const QUANTITY: Quantity = { value: 1205, scale: 1, unit: "KGM" };
export const TEXT: LocalText = { en: "Duvet covers", zh: "被套", de: "Bettbezüge" };
export const PROFILE: Profile = {
  name: TEXT,
  country: "CN",
  identifiers: [{ scheme: "lei", value: "529900T8BM49AURSDO55" }],
  roles: ["exporter"],
};
export const [PRODUCT, LOT, SHIPMENT] = [`product:${M}:P`, `lot:${M}:L`, `shipment:${M}:S`];
export const [ORDER, CONTRACT, INVOICE] = [`order:${B}:A1`, `contract:${M}:V1`, `invoice:${M}:R1`];
export const [LISTING, CERTIFICATE, FILING] = [`listing:${M}:P`, `certificate:${C}:Z1`, `filing:${M}:F1`];
export const [INQUIRY, GUARANTEE, FINANCE] = [`inquiry:${M}:Q1`, `guarantee:${C}:G1`, `finance:${M}:K1`];
export const LINES = [{ product: PRODUCT, quantity: QUANTITY, share: 10_000 }];
export const IDENTIFIERS = { merchant: "M-1", manufacturer: "N-1", standard: "04012345678901" };
