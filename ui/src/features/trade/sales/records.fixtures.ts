// Test fixtures: one body for each record kind of this feature.

import {
  B,
  type Bodies,
  EVENT_TIME,
  HASH,
  INVOICE,
  LINES,
  M,
  ORDER,
  PLACE,
  PRODUCT,
  QUANTITY,
  SHIPMENT,
  TIME,
} from "../../../test/record-values";

const PERIODS = { payment: 30, withdrawal: 14 };
const DELIVERY = { incoterm: "DAP", place: PLACE, by: TIME } as const;

export const ORDERS_BODIES = {
  "marketplace.enquired.1": { number: "A1", seller: M, lines: LINES, delivery: DELIVERY },
  "marketplace.quoted.1": { order: ORDER, lines: LINES, delivery: DELIVERY, periods: PERIODS, until: TIME },
  "marketplace.quotation-issued.1": {
    number: "Q1",
    buyer: { party: B },
    lines: LINES,
    delivery: DELIVERY,
    periods: PERIODS,
    until: TIME,
  },
  "marketplace.ordered.1": {
    number: "A1",
    seller: M,
    lines: LINES,
    delivery: DELIVERY,
    periods: PERIODS,
    quotation: HASH,
    until: TIME,
  },
  "marketplace.accepted.1": { order: ORDER, offer: HASH, prices: HASH },
  "marketplace.declined.1": { order: ORDER },
  "marketplace.order-entered.1": {
    number: "A2",
    buyer: { partner: `partner:${M}:Y` },
    seller: { party: M },
    lines: LINES,
    delivery: DELIVERY,
  },
  "marketplace.change-offered.1": { order: ORDER, change: { lines: LINES } },
  "marketplace.change-answered.1": { order: ORDER, offer: HASH, agreed: { cancel: {} } },
  "marketplace.received.1": {
    order: ORDER,
    shipment: SHIPMENT,
    lines: [{ product: PRODUCT, received: QUANTITY, rejected: QUANTITY }],
    instead: [{ product: PRODUCT, received: QUANTITY }],
    at: EVENT_TIME,
  },
  "marketplace.invoiced.1": { number: "R1", order: ORDER, buyer: { party: B }, due: TIME },
  "marketplace.invoice-answered.1": { invoice: INVOICE, owed: true, amount: HASH },
  "marketplace.paid.1": { invoice: INVOICE, at: EVENT_TIME },
  "marketplace.payment-confirmed.1": { invoice: INVOICE, payment: HASH, whole: true, at: EVENT_TIME },
  "marketplace.credited.1": { invoice: INVOICE, number: "R1-C1" },
  "marketplace.return-asked.1": {
    order: ORDER,
    lines: [{ product: PRODUCT, quantity: QUANTITY }],
    reason: "withdrawal",
  },
  "marketplace.return-answered.1": { order: ORDER, request: HASH, agreed: true },
  "marketplace.return-closed.1": { order: ORDER, request: HASH, shipment: SHIPMENT, refund: 10_000 },
  "marketplace.refund-answered.1": { order: ORDER, request: HASH, came: true },
  "marketplace.confirmed.1": { order: ORDER, record: HASH, partner: `partner:${M}:Y` },
} satisfies Partial<Bodies>;
