// Test fixtures: an order and its contract.

import type {
  ClauseView,
  ContractClaimView,
  ContractView,
  Detail,
  ExplainedOutcome,
  OrderView,
  Row,
} from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME } from "../../../test/mock-core";

export const SELLER = `did:key:z6Mk${"s".repeat(44)}`;
export const ORDER = `order:${ME}:PO-7`;
export const CONTRACT = `contract:${ME}:V-7`;
export const CLAIM = "c1".repeat(32);
export const SETTLEMENT = "5e".repeat(32);
const DELIVER_BY = "2026-11-01T23:59:00.000Z";
const PLACE = { name: "Duisburg", country: "DE", locode: "DEDUI" };
const TOWN = { en: "Duisburg", zh: "杜伊斯堡", de: "Duisburg" };
const inAllLanguages = (text: string) => ({ en: text, zh: text, de: text });

const partyRow = (id: string, name: string, country: string): Row => ({
  ...lotRow(0),
  subject: `party:${id}:self`,
  type: "party",
  number: id,
  name: inAllLanguages(name),
  country,
});
const NAMES = { [ME]: partyRow(ME, "Rhein Home", "DE"), [SELLER]: partyRow(SELLER, "Jilin Textiles", "CN") };

export function explainedOutcome(share: number, overrides: Partial<ExplainedOutcome> = {}): ExplainedOutcome {
  const steps = [{ by: { at: DELIVER_BY } }, { days: { started: 5, free: 0 } }];
  return {
    outcome: { share, grows: false, steps, records: [ENTRY.id] },
    lines: [inAllLanguages("Due by 1 November."), inAllLanguages("5 started days late.")],
    claim_as_of: null,
    ...overrides,
  };
}

export const claimView = (overrides: Partial<ContractClaimView> = {}): ContractClaimView => ({
  record: CLAIM,
  claimed: 250,
  share: 250,
  stage: "open",
  settled: false,
  until: "2099-01-01T00:00:00.000Z",
  reason: null,
  offer: null,
  reckoned: explainedOutcome(250),
  ...overrides,
});

export const lateClause = (overrides: Partial<ClauseView> = {}): ClauseView => ({
  clause: { when: { late: { grace: 0, held_apart: true } }, owes: { "per-day": { share: 50, cap: 500 } } },
  title: { en: "Late delivery", zh: "逾期交货", de: "Verspätete Lieferung" },
  text: inAllLanguages("If the goods have not all arrived, the seller owes 0.5% for each started day."),
  debtor: SELLER,
  now: explainedOutcome(250),
  without: null,
  claim: null,
  earlier: [],
  met: 0,
  ...overrides,
});

const orderView: OrderView = {
  subject: ORDER,
  number: "PO-7",
  owner: ME,
  buyer: { party: ME },
  seller: { party: SELLER },
  single_sourced: false,
  stage: "agreed",
  lines: [
    {
      product: `product:${SELLER}:P`,
      ordered: { value: 1_200, scale: 0, unit: "H87" },
      share: null,
      received: { value: 0, scale: 0, unit: "H87" },
      rejected: { value: 0, scale: 0, unit: "H87" },
      returned: { value: 0, scale: 0, unit: "H87" },
    },
  ],
  complete: false,
  by: DELIVER_BY,
  delivery: { incoterm: "DAP", place: PLACE, by: DELIVER_BY },
  late: true,
  in_vain: false,
  periods: null,
  prices: ENTRY.id,
  offer: null,
  until: null,
  over: false,
  change: null,
  contract: CONTRACT,
  shipments: [],
  withdrawal_until: null,
  returns: [],
  invoices: [],
};

/** The order, with its prices disclosed to us or not. */
export const orderDetail = (pricesDisclosed = true): Detail => ({
  ...lotDetail(ORDER),
  row: { ...lotRow(0), subject: ORDER, type: "order", number: "PO-7", status: "agreed" },
  view: { type: "order", ...orderView },
  timeline: [
    pricesDisclosed
      ? { ...ENTRY, private: { prices: { currency: "EUR", freight: 100_00, lines: [9_900_00] } } }
      : { ...ENTRY, private_closed: ["prices"] },
  ],
  names: NAMES,
  actions: [],
});

export function contractDetail(clauses: ClauseView[], overrides: Partial<ContractView> = {}): Detail {
  const view: ContractView = {
    subject: CONTRACT,
    number: "V-7",
    owner: ME,
    order: ORDER,
    buyer: ME,
    seller: SELLER,
    stage: "binding",
    place: TOWN,
    by: DELIVER_BY,
    dispute_days: 14,
    law: "CN",
    forum: "China International Economic and Trade Arbitration Commission (CIETAC) 中国国际经济贸易仲裁委员会",
    clauses,
    ...overrides,
  };
  return {
    ...lotDetail(CONTRACT),
    row: { ...lotRow(0), subject: CONTRACT, type: "contract", number: "V-7", status: "binding" },
    view: { type: "contract", ...view },
    names: NAMES,
    actions: [{ kind: "contracts.claimed", refused: null }],
  };
}
