// Test fixtures for the order and invoice pages: a half-delivered order of two products.

import type { Detail, InvoiceView, OrderView, Payload, Row, TimelineEntry } from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME } from "../../../test/mock-core";

export const SELLER = "did:key:z6MkseSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSeSe";
export const ORDER = `order:${ME}:PO-1`;
export const INVOICE = `invoice:${SELLER}:R-1`;
export const [COVER, TOWEL] = [`product:${SELLER}:COVER`, `product:${SELLER}:TOWEL`];
export const [FIRST, SECOND] = [`shipment:${SELLER}:S-1`, `shipment:${SELLER}:S-2`];
export const recordId = (n: number): string => n.toString(16).padStart(2, "0").repeat(32);
const hash = recordId(0xfe);

export const pieces = (value: number) => ({ value, scale: 0, unit: "H87" as const });
export const DELIVERY = {
  incoterm: "DAP" as const,
  place: { name: "Duisburg", country: "DE", locode: "DEDUI" },
  by: "2026-12-18T22:59:00.000Z",
};

const orderLine = (product: string, ordered: number, received: number, rejected = 0) => ({
  product,
  ordered: pieces(ordered),
  share: null,
  received: pieces(received),
  rejected: pieces(rejected),
  returned: pieces(0),
});

/** Builds a list row with a name. */
export function namedRow(subject: string, type: string, name: string, status = "ok"): Row {
  const number = decodeURIComponent(subject.slice(subject.lastIndexOf(":") + 1));
  return { ...lotRow(0), subject, type, number, name: { en: name }, status, quantity: null, single_sourced: false };
}

const NAMES: Detail["names"] = {
  [ME]: namedRow(`party:${ME}:self`, "party", "Jilin Textiles"),
  [SELLER]: namedRow(`party:${SELLER}:self`, "party", "Rhine Home"),
  [COVER]: namedRow(COVER, "product", "Duvet cover"),
  [TOWEL]: namedRow(TOWEL, "product", "Bath towel"),
  [FIRST]: namedRow(FIRST, "shipment", "Changchun → Duisburg", "delivered"),
  [SECOND]: namedRow(SECOND, "shipment", "Changchun → Duisburg", "under-way"),
  [INVOICE]: namedRow(INVOICE, "invoice", "Jilin Textiles", "owed"),
};

export function timelineEntry(
  record: string,
  kind: string,
  body: unknown,
  overrides: Partial<TimelineEntry> = {},
): TimelineEntry {
  return { ...ENTRY, id: record, payload: { kind: `${kind}.1`, body } as Payload, ...overrides };
}

const QUOTATION_ENTRY = timelineEntry(
  recordId(1),
  "marketplace.quoted",
  { order: ORDER, lines: [], delivery: DELIVERY, until: DELIVERY.by },
  { private: { prices: { currency: "EUR", freight: 8_000, lines: [200_000, 50_000] } }, committed: { prices: hash } },
);

export const INVOICE_VIEW: InvoiceView = {
  subject: INVOICE,
  number: "R-1",
  seller: SELLER,
  buyer: { party: ME },
  order: ORDER,
  record: recordId(2),
  made: "2026-11-19T06:31:00.000Z",
  due: "2026-12-19T22:59:00.000Z",
  standing: "owed",
  owed: true,
  overdue: false,
  pledged: null,
  lender: null,
  payments: [],
};

const INVOICE_ENTRY = timelineEntry(
  recordId(2),
  "marketplace.invoiced",
  { number: "R-1", order: ORDER, due: INVOICE_VIEW.due },
  { private: { amount: { amount: 100_000, currency: "EUR" } }, committed: { amount: hash } },
);

/** An order that we placed. The first of two shipments was received and counted; the second has arrived. */
export function orderDetail(overrides: Partial<OrderView> = {}, rest: Partial<Detail> = {}): Detail {
  const view: OrderView = {
    subject: ORDER,
    number: "PO-1",
    owner: ME,
    buyer: { party: ME },
    seller: { party: SELLER },
    single_sourced: false,
    stage: "agreed",
    lines: [orderLine(COVER, 20, 10, 1), orderLine(TOWEL, 100, 0)],
    complete: false,
    by: DELIVERY.by,
    delivery: DELIVERY,
    late: false,
    in_vain: false,
    periods: { payment: 30, withdrawal: 0 },
    prices: recordId(1),
    offer: recordId(3),
    until: null,
    over: false,
    change: null,
    contract: null,
    shipments: [
      {
        subject: FIRST,
        to_count: false,
        arrived: "2026-11-15T11:00:00.000Z",
        late: false,
        counted: true,
        holds: [pieces(10), pieces(0)],
      },
      {
        subject: SECOND,
        to_count: true,
        arrived: "2026-11-19T11:00:00.000Z",
        late: false,
        counted: false,
        holds: [pieces(10), pieces(96)],
      },
    ],
    withdrawal_until: null,
    returns: [],
    invoices: [INVOICE_VIEW],
    ...overrides,
  };
  const row = { ...namedRow(ORDER, "order", "Duvet cover", view.stage), due: view.by };
  return {
    ...lotDetail(ORDER),
    row,
    names: NAMES,
    view: { type: "order", ...view },
    timeline: [QUOTATION_ENTRY, INVOICE_ENTRY],
    actions: [],
    ...rest,
  };
}

export function invoiceDetail(overrides: Partial<InvoiceView> = {}, rest: Partial<Detail> = {}): Detail {
  const view = { ...INVOICE_VIEW, ...overrides };
  const row = { ...namedRow(INVOICE, "invoice", "Jilin Textiles", view.standing), due: view.due };
  return {
    ...lotDetail(INVOICE),
    row,
    names: NAMES,
    view: { type: "invoice", ...view },
    timeline: [INVOICE_ENTRY],
    actions: [],
    ...rest,
  };
}
