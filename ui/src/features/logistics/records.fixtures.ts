// Test fixtures: one body for each record kind of this feature.

import { AT, B, type Bodies, C, HASH, LOT, M, ORDER, PLACE, QUANTITY, SHIPMENT, TIME } from "../../test/record-values";

export const LOGISTICS_BODIES = {
  "logistics.shipment-amended.1": {
    revision: 1,
    lifecycle: "cancelled",
    former_codes: [],
    details: {
      number: "S",
      consignor: { party: M },
      consignee: { party: B },
      legs: [],
      eta: TIME,
      bill_of_lading: "BL-1",
      cargo: { description: "Lamps", packages: 40, gross_grams: 900_000 },
    },
  },
  "logistics.shipment-planned.1": {
    number: "S",
    consignor: { party: M },
    consignee: { party: B },
    legs: [{ from: PLACE, to: PLACE, mode: "rail", departs: TIME, arrives: TIME }],
    due: TIME,
    orders: [ORDER],
  },
  "logistics.packed.1": {
    shipment: SHIPMENT,
    packages: [{ mark: "1", kind: "CT", contents: [{ subject: LOT, quantity: QUANTITY }], gross_grams: 12_000 }],
    place: PLACE,
    at: AT,
  },
  "logistics.departed.1": { shipment: SHIPMENT, place: PLACE, at: AT, mode: "rail", seals: ["HB 1"] },
  "logistics.arrived.1": { shipment: SHIPMENT, place: PLACE, at: AT, mode: "rail" },
  "logistics.delivered.1": { shipment: SHIPMENT, place: PLACE, at: AT, packages: 3 },
  "logistics.handover-offered.1": { shipment: SHIPMENT, to: { party: C }, place: PLACE, at: AT, packages: 3 },
  "logistics.handover-accepted.1": { shipment: SHIPMENT, offer: HASH, at: AT, packages: 3, remark: "One is wet" },
  "logistics.handover-ended.1": { shipment: SHIPMENT, offer: HASH, reason: "Wrong gate" },
  "logistics.custody-stated.1": {
    shipment: SHIPMENT,
    from: { party: M },
    to: { party: C },
    place: PLACE,
    at: AT,
    packages: 3,
  },
  "logistics.exception-raised.1": {
    shipment: SHIPMENT,
    code: "delay",
    packages: ["1"],
    place: PLACE,
    at: AT,
    note: "Snow",
    expected: TIME,
  },
  "logistics.exception-resolved.1": { shipment: SHIPMENT, exception: HASH, note: "It moves" },
  "logistics.corrected.1": { shipment: SHIPMENT, record: HASH, reason: "incorrect-entry", place: PLACE, note: "Typed" },
  "logistics.confirmed.1": { shipment: SHIPMENT, record: HASH },
} satisfies Partial<Bodies>;
