// Test fixtures: one body for every record kind. Adding a kind without a fixture is a compile error.

import type { EventTime, LocalText, Payload, Place, Profile, Quantity } from "../api/generated";

type Bodies = { [K in Payload["kind"]]: Extract<Payload, { kind: K }>["body"] };

const [M, B, C] = ["M", "B", "C"].map((letter) => `did:key:z6Mk${letter.repeat(44)}`) as [string, string, string];
const HASH = "ab".repeat(32);
const TIME = "2026-11-03T06:02:00.000Z";
const AT: EventTime = { time: TIME, zone: "+08:00" };
const PLACE: Place = { name: "Duisburg", country: "DE", locode: "DEDUI" };
const QUANTITY: Quantity = { value: 1205, scale: 1, unit: "KGM" };
const TEXT: LocalText = { en: "Duvet covers", zh: "被套", de: "Bettbezüge" };
const PROFILE: Profile = {
  name: TEXT,
  country: "CN",
  identifiers: [{ scheme: "lei", value: "529900T8BM49AURSDO55" }],
  roles: ["exporter"],
};
const [PRODUCT, LOT, SHIPMENT] = [`product:${M}:P`, `lot:${M}:L`, `shipment:${M}:S`];
const [ORDER, CONTRACT, INVOICE] = [`order:${B}:A1`, `contract:${M}:V1`, `invoice:${M}:R1`];
const [LISTING, CERTIFICATE, FILING] = [`listing:${M}:P`, `certificate:${C}:Z1`, `filing:${M}:F1`];
const [INQUIRY, GUARANTEE, FINANCE] = [`inquiry:${M}:Q1`, `guarantee:${C}:G1`, `finance:${M}:K1`];
const LINES = [{ product: PRODUCT, quantity: QUANTITY, share: 10_000 }];
const DELIVERY = { incoterm: "DAP", place: PLACE, by: TIME } as const;
const PERIODS = { payment: 30, withdrawal: 14 };
const OPERATOR = { name: "Jilin Textiles", address: "1 Mill Road", country: "CN", contact: "jilin.example" };
const IDENTIFIERS = { merchant: "M-1", manufacturer: "N-1", standard: "04012345678901" };
const PAGE: Bodies["marketplace.listed.1"]["page"] = {
  text: TEXT,
  brand: "Snow",
  brand_owner: "Jilin Textiles",
  origin: "CN",
  materials: [{ name: { en: "Cotton" }, percent: 100 }],
  gross_grams: 1_250,
  pictures: [{ hash: HASH, shows: TEXT }],
  manufacturer: OPERATOR,
  responsible: OPERATOR,
  warnings: TEXT,
  identifiers: IDENTIFIERS,
  claims: [{ about: "material", text: TEXT, evidence: CERTIFICATE }],
};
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

const SUPPLY_CHAIN_BODIES = {
  "parties.registered.1": { profile: PROFILE },
  "parties.updated.1": { profile: { ...PROFILE, address: "1 Mill Road" } },
  "parties.mandate-granted.1": { key: M, label: "Gate 2", holder: "clerk", kinds: ["logistics.*"], until: TIME },
  "parties.mandate-revoked.1": { key: M, reason: "She left", suspected_since: TIME },
  "parties.root-replaced.1": { key: M, reason: "Stolen", suspected_since: TIME },
  "parties.recovery-named.1": { key: M },
  "parties.partner-named.1": { number: "Y", profile: PROFILE },
  "parties.partner-linked.1": { partner: `partner:${M}:Y`, party: B },
  "supply-chain.product-defined.1": { number: "P", name: TEXT, unit: "H87", net_grams: 1_200, hs: "630231" },
  "parties.partner-amended.1": {
    revision: 1,
    lifecycle: "archived",
    former_codes: [],
    details: { number: "Y", profile: PROFILE },
  },
  "supply-chain.product-amended.1": {
    revision: 2,
    lifecycle: "active",
    former_codes: [],
    details: { number: "P", name: TEXT, unit: "H87", hs: "630231", tariff: "6302310000" },
  },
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
  "supply-chain.lot-made.1": { number: "L", product: PRODUCT, quantity: QUANTITY, place: PLACE, at: AT, origin: "CN" },
  "supply-chain.serial-made.1": { serial: "1", product: PRODUCT, lot: LOT, place: PLACE, at: AT },
  "supply-chain.processed.1": {
    inputs: [{ lot: LOT, quantity: QUANTITY, received_in: SHIPMENT }],
    outputs: [{ number: "L2", product: PRODUCT, quantity: QUANTITY }],
    place: PLACE,
    at: AT,
    difference: "Water",
  },
  "supply-chain.event-captured.1": {
    event_hash: HASH,
    event_type: "ObjectEvent",
    at: AT,
    epcs: ["gs1:01/04012345678901/21/1"],
    event: "an event",
  },
  "supply-chain.inspected.1": { about: LOT, outcome: "passed", contract: CONTRACT, place: PLACE, at: AT, note: "Dry" },
  "supply-chain.corrected.1": { about: LOT, record: HASH, reason: "remeasured", quantity: QUANTITY, note: "New scale" },
  "supply-chain.recalled.1": { about: [LOT], hazard: "serious", reason: TEXT, instruction: TEXT },
  "supply-chain.recall-ended.1": { recall: HASH, about: [LOT], reason: "All came back" },
  "supply-chain.confirmed.1": { about: LOT, record: HASH, partner: `partner:${M}:Y` },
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
  "alliance.member-voted.1": { party: B, standing: "authority", reason: "Customs" },
  "alliance.validators-proposed.1": { changes: [{ key: M, party: B, weight: 1 }], reason: "Fourth" },
  "alliance.validators-voted.1": { proposal: HASH, approve: true },
  "alliance.double-voted.1": { proof: { votes: 2 } },
} satisfies Partial<Bodies>;

const MARKETPLACE_BODIES = {
  "marketplace.listed.1": { product: PRODUCT, page: PAGE },
  "marketplace.listing-changed.1": { listing: LISTING, page: PAGE },
  "marketplace.listing-ended.1": { listing: LISTING },
  "marketplace.certified.1": {
    number: "Z1",
    standard: "EN 71-3:2019",
    holder: M,
    about: ["safety"],
    scope: [PRODUCT],
    valid_from: TIME,
    valid_until: TIME,
    document: HASH,
  },
  "marketplace.certificate-revoked.1": { certificate: CERTIFICATE, reason: "Test was wrong" },
  "marketplace.enquired.1": { number: "A1", seller: M, lines: LINES, delivery: DELIVERY },
  "marketplace.quoted.1": { order: ORDER, lines: LINES, delivery: DELIVERY, periods: PERIODS, until: TIME },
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
    at: AT,
  },
  "marketplace.invoiced.1": { number: "R1", order: ORDER, buyer: { party: B }, due: TIME },
  "marketplace.invoice-answered.1": { invoice: INVOICE, owed: true, amount: HASH },
  "marketplace.paid.1": { invoice: INVOICE, at: AT },
  "marketplace.payment-confirmed.1": { invoice: INVOICE, payment: HASH, whole: true, at: AT },
  "marketplace.return-asked.1": {
    order: ORDER,
    lines: [{ product: PRODUCT, quantity: QUANTITY }],
    reason: "withdrawal",
  },
  "marketplace.return-answered.1": { order: ORDER, request: HASH, agreed: true },
  "marketplace.return-closed.1": { order: ORDER, request: HASH, shipment: SHIPMENT, refund: 10_000 },
  "marketplace.refund-answered.1": { order: ORDER, request: HASH, came: true },
  "marketplace.reviewed.1": { listing: LISTING, order: ORDER, stars: 4, text: TEXT },
  "marketplace.review-answered.1": { review: `review:${B}:${HASH}`, text: TEXT },
  "marketplace.confirmed.1": { order: ORDER, record: HASH, partner: `partner:${M}:Y` },
} satisfies Partial<Bodies>;

const CONTRACT_CUSTOMS_CREDIT_BODIES = {
  "contracts.offered.1": {
    number: "V1",
    order: ORDER,
    buyer: B,
    seller: M,
    lines: LINES,
    incoterm: "DAP",
    place: PLACE,
    by: TIME,
    clauses: [
      { when: { late: { grace: 2, held_apart: true } }, owes: { "per-day": { share: 50, cap: 1_000 } } },
      { when: { short: {} }, owes: { "in-proportion": { times: 10_000, cap: 10_000 } } },
      { when: { uncertified: { standard: "EN 71", issuer: C, by: TIME } }, owes: { once: { share: 500 } } },
      { when: { due: { debtor: "buyer", by: TIME } }, owes: { once: { share: 3_000 } } },
    ],
    dispute_days: 14,
    law: "DE",
    forum: "Duisburg",
  },
  "contracts.accepted.1": { contract: CONTRACT, order: ORDER },
  "contracts.declined.1": { contract: CONTRACT },
  "contracts.shown.1": { contract: CONTRACT, clause: 2, certificates: [CERTIFICATE] },
  "contracts.claimed.1": { contract: CONTRACT, clause: 0, as_of: TIME, share: 250 },
  "contracts.disputed.1": { contract: CONTRACT, claim: HASH, reason: "beyond" },
  "contracts.settlement-offered.1": { contract: CONTRACT, claim: HASH, share: 100 },
  "contracts.settlement-accepted.1": { contract: CONTRACT, offer: HASH },
  "contracts.met.1": { contract: CONTRACT, clause: 3 },
  "customs.filed.1": { number: "F1", shipment: SHIPMENT, declaration: DECLARATION },
  "customs.amended.1": { filing: FILING, declaration: DECLARATION, reason: "Weighed again" },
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
    at: AT,
  },
  "customs.appealed.1": { filing: FILING, decision: HASH, grounds: TEXT },
  "customs.appeal-answered.1": { filing: FILING, appeal: HASH, decision: HASH, upheld: true, reason: TEXT },
  "credit.inquired.1": { number: "Q1", about: B, purpose: "trade", until: TIME },
  "credit.answered.1": { inquiry: INQUIRY, consent: true, as_of: 48_120 },
  "credit.read.1": { inquiry: INQUIRY },
  "credit.guarantee-offered.1": {
    number: "G1",
    contract: CONTRACT,
    debtor: B,
    creditor: M,
    cap: 3_000,
    until: TIME,
  },
  "credit.guarantee-accepted.1": { guarantee: GUARANTEE, contract: CONTRACT },
  "credit.guarantee-called.1": { guarantee: GUARANTEE, clause: 0, met: 0, share: 250 },
  "credit.guarantee-released.1": { guarantee: GUARANTEE },
  "credit.finance-asked.1": { number: "K1", invoice: INVOICE, lenders: [C] },
  "credit.finance-offered.1": { finance: FINANCE, advance: 8_000, fee: 150, until: TIME },
  "credit.finance-accepted.1": { finance: FINANCE, invoice: INVOICE, offer: HASH, lender: C },
  "credit.finance-drawn.1": { finance: FINANCE, at: AT },
  "credit.finance-repaid.1": { finance: FINANCE, at: AT },
  "credit.finance-ended.1": { finance: FINANCE },
} satisfies Partial<Bodies>;

const ALL_BODIES: Bodies = { ...SUPPLY_CHAIN_BODIES, ...MARKETPLACE_BODIES, ...CONTRACT_CUSTOMS_CREDIT_BODIES };

export const RECORDS = Object.entries(ALL_BODIES).map(([kind, body]) => ({ kind, body }) as Payload);
