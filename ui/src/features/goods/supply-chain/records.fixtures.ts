// Test fixtures: one body for each record kind of this feature.

import {
  type Bodies,
  CONTRACT,
  EVENT_TIME,
  HASH,
  LOT,
  M,
  PLACE,
  PRODUCT,
  QUANTITY,
  SHIPMENT,
  TEXT,
} from "../../../test/record-values";

export const SUPPLY_CHAIN_BODIES = {
  "supply-chain.product-defined.1": { number: "P", name: TEXT, unit: "H87", net_grams: 1_200, hs: "630231" },
  "supply-chain.product-amended.1": {
    revision: 2,
    lifecycle: "active",
    former_codes: [],
    details: { number: "P", name: TEXT, unit: "H87", hs: "630231", tariff: "6302310000" },
  },
  "supply-chain.lot-made.1": {
    number: "L",
    product: PRODUCT,
    quantity: QUANTITY,
    place: PLACE,
    at: EVENT_TIME,
    origin: "CN",
  },
  "supply-chain.serial-made.1": { serial: "1", product: PRODUCT, lot: LOT, place: PLACE, at: EVENT_TIME },
  "supply-chain.processed.1": {
    inputs: [{ lot: LOT, quantity: QUANTITY, received_in: SHIPMENT }],
    outputs: [{ number: "L2", product: PRODUCT, quantity: QUANTITY }],
    place: PLACE,
    at: EVENT_TIME,
    difference: "Water",
  },
  "supply-chain.event-captured.1": {
    event_hash: HASH,
    event_type: "ObjectEvent",
    at: EVENT_TIME,
    epcs: ["gs1:01/04012345678901/21/1"],
    event: "an event",
  },
  "supply-chain.inspected.1": {
    about: LOT,
    outcome: "passed",
    contract: CONTRACT,
    place: PLACE,
    at: EVENT_TIME,
    note: "Dry",
  },
  "supply-chain.corrected.1": { about: LOT, record: HASH, reason: "remeasured", quantity: QUANTITY, note: "New scale" },
  "supply-chain.recalled.1": { about: [LOT], hazard: "serious", reason: TEXT, instruction: TEXT },
  "supply-chain.recall-ended.1": { recall: HASH, about: [LOT], reason: "All came back" },
  "supply-chain.published.1": { about: LOT, topic: "passport", value: null, travels: false },
  "supply-chain.series-made.1": { lot: LOT, series: { count: 50, range: { prefix: "A", first: 1, digits: 4 } } },
  "supply-chain.confirmed.1": { about: LOT, record: HASH, partner: `partner:${M}:Y` },
} satisfies Partial<Bodies>;
