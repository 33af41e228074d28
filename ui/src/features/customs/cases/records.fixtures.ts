// Test fixtures: one body for each record kind of this feature.

import {
  type Bodies,
  C,
  CERTIFICATE,
  EVENT_TIME,
  FILING,
  HASH,
  IDENTIFIERS,
  PLACE,
  PRODUCT,
  QUANTITY,
  SHIPMENT,
  TEXT,
  TIME,
} from "../../../test/record-values";

const DECLARATION: Bodies["customs.filed.1"]["declaration"] = {
  regime: "eu-h7",
  authority: C,
  transport_document: "CIM 1",
  packages: 3,
  gross_grams: 36_000,
  lines: [
    {
      product: PRODUCT,
      tariff: "630231",
      description: "Duvet covers of cotton",
      origin: "CN",
      quantity: QUANTITY,
      net_grams: 30_000,
      gross_grams: 36_000,
      procedures: ["F48"],
      identifiers: IDENTIFIERS,
      certificates: [CERTIFICATE],
    },
  ],
  rules: "eu-2026-11-01",
};

export const CUSTOMS_BODIES = {
  "customs.filed.1": { number: "F1", shipment: SHIPMENT, declaration: DECLARATION },
  "customs.amended.1": { filing: FILING, declaration: DECLARATION, reason: "Weighed again" },
  "customs.part.1": { id: "0123456789abcdef0123456789abcdef", index: 1, lines: DECLARATION.lines },
  "customs.withdrawn.1": { filing: FILING, reason: "Not shipped" },
  "customs.requested.1": { filing: FILING, what: TEXT, until: TIME },
  "customs.supplied.1": { filing: FILING, request: HASH, certificates: [CERTIFICATE] },
  "customs.decided.1": {
    filing: FILING,
    declaration: HASH,
    decision: "hold",
    basis: "Regulation (EU) No 952/2013, Article 188",
    reason: TEXT,
    at_fault: false,
    place: PLACE,
    at: EVENT_TIME,
  },
  "customs.appealed.1": { filing: FILING, decision: HASH, grounds: TEXT },
  "customs.appeal-answered.1": { filing: FILING, appeal: HASH, decision: HASH, upheld: true, reason: TEXT },
} satisfies Partial<Bodies>;
