// Test fixtures for direct exchange with peers: an offer to answer, pending records, a conflict and a rejected record.

import type {
  ContactLine,
  DirectExchangeOverview,
  DocumentLine,
  Payload,
  PendingRecordLine,
  RejectedRecordLine,
  Row,
  UserError,
} from "../../api/generated";
import { OPERATORS } from "./fixtures";

const OWN_PARTY = OPERATORS[0];
export const PEER_PARTY = OPERATORS[2];
const OWN_NAME = { en: "Jilin Textiles", zh: "吉林纺织", de: "Jilin Textil" };
const PEER_NAME = { en: "Duisburg Port Logistics", zh: "杜伊斯堡港物流", de: "Hafenlogistik Duisburg" };
const ZONE = "+01:00";

/** Builds a well-formed record id. */
const id = (digits: string) => digits.repeat(32);
export const OFFER = id("a1");
export const SIGNED = id("a2");
export const SHARED = id("a3");
export const AGREED = id("a4");
export const ANSWER = id("a5");
export const REFUSED_BY_PEER = id("a6");
export const DELIVERY = id("a7");
export const PEER_CONFLICTING = id("b1");
export const OWN_CONFLICTING = id("b2");
export const REJECTED_ID = id("c1");
export const REPLACEMENT_ID = id("c2");
export const CONTACT_CARD = `sealroad-desk:${"eyJhZGRyZXNzZXMiOlsiMTAuMC40LjExOjUyMzExIl0s".repeat(7)}`;

const node = (n: number) => `did:key:z6Mk${"n".repeat(43)}${n}`;
export const NODES = [node(1), node(2), node(3)] as const;

const shipment = (number: string) => `shipment:${OWN_PARTY}:${number}`;
const place = { name: "Duisburg Intermodal Terminal", country: "DE", locode: "DEDUI" };
const at = (time: string) => ({ time, zone: ZONE });

/** A shipment row. If the ledger does not know the shipment, only its number is set. */
function row(number: string, known: boolean): Row {
  return {
    subject: shipment(number),
    type: "shipment",
    number,
    name: known ? { en: "Xi'an – Duisburg", zh: "西安 – 杜伊斯堡", de: "Xi'an – Duisburg" } : {},
    code: null,
    quantity: null,
    status: known ? "at-place" : "ok",
    place: null,
    country: null,
    at: "2026-11-20T03:01:00.000Z",
    due: null,
    expected: null,
    exceptions: 0,
    single_sourced: false,
    recalled: false,
    shipment: null,
    owner: known ? OWN_NAME : {},
  };
}

const offered = (number: string, to: string, packages = 40): Payload => ({
  kind: "logistics.handover-offered.1",
  body: { shipment: shipment(number), to: { party: to }, place, at: at("2026-11-20T09:30:00.000Z"), packages },
});

function pendingLine(
  overrides: Partial<PendingRecordLine> & Pick<PendingRecordLine, "id" | "payload">,
): PendingRecordLine {
  return {
    party: OWN_PARTY,
    name: OWN_NAME,
    mine: true,
    claimed: "2026-11-20T09:31:00.000Z",
    progress: "signed",
    held_by: [],
    to_answer: false,
    to_confirm: null,
    subject: row("JL-0117", true),
    not_kept: null,
    documents: [],
    ...overrides,
  };
}

function documentLine(
  overrides: Partial<DocumentLine> & Pick<DocumentLine, "record" | "place" | "name">,
): DocumentLine {
  return {
    media_type: "application/pdf",
    size: 3_300_000,
    author: PEER_NAME,
    mine: false,
    at: "2026-11-20T09:31:00.000Z",
    readers: [PEER_NAME],
    standing: "here",
    have: 4_400_400,
    of: 4_400_400,
    failed: null,
    shown_to: [],
    fetched_by: [],
    refused: null,
    ...overrides,
  };
}

export const DOCUMENTS: DocumentLine[] = [
  documentLine({ record: OFFER, place: "document.1", name: "Packliste DU-0042.pdf" }),
  documentLine({
    record: OFFER,
    place: "document.2",
    name: "Container seal after re-loading at Duisburg Intermodal Terminal, doors, left side, 20 November 2026 (装箱照片).jpg",
    media_type: "image/jpeg",
    size: 9_100_000,
    standing: "coming",
    have: 5_242_880,
    of: 12_133_900,
  }),
  documentLine({
    record: ANSWER,
    place: "document.1",
    name: "receipt.xlsx",
    media_type: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    size: 4_820,
    standing: "awaited",
    have: 0,
    of: 6_900,
    failed: { code: "documents.no-way", field: null, values: {}, retry: false },
  }),
  documentLine({
    record: SHARED,
    place: "document.1",
    name: "CMR 0117.pdf",
    author: OWN_NAME,
    mine: true,
    fetched_by: [PEER_NAME],
  }),
  documentLine({
    record: AGREED,
    place: "document.1",
    name: "CMR 0098.pdf",
    author: OWN_NAME,
    mine: true,
    shown_to: [PEER_NAME],
  }),
];

const userError = (code: string, values: Record<string, string> = {}): UserError => ({
  code,
  field: null,
  values,
  retry: false,
});

export const WAITING: PendingRecordLine[] = [
  pendingLine({
    id: OFFER,
    payload: offered("DU-0042", OWN_PARTY),
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "shared",
    to_answer: true,
    subject: row("DU-0042", false),
    documents: DOCUMENTS.filter((one) => one.record === OFFER),
  }),
  pendingLine({
    id: SIGNED,
    payload: {
      kind: "logistics.arrived.1",
      body: { shipment: shipment("JL-0117"), place, at: at("2026-11-20T08:05:00.000Z"), mode: "rail" },
    },
  }),
  pendingLine({ id: SHARED, payload: offered("JL-0117", PEER_PARTY), progress: "shared", held_by: [PEER_NAME] }),
  pendingLine({
    id: AGREED,
    payload: offered("JL-0098", PEER_PARTY, 12),
    progress: "agreed",
    held_by: [PEER_NAME],
    subject: row("JL-0098", true),
  }),
  pendingLine({
    id: ANSWER,
    payload: {
      kind: "logistics.handover-accepted.1",
      body: { shipment: shipment("JL-0098"), offer: AGREED, packages: 12, at: at("2026-11-20T09:48:00.000Z") },
    },
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "agreed",
    subject: row("JL-0098", true),
  }),
  pendingLine({
    id: REFUSED_BY_PEER,
    payload: offered("JL-0101", PEER_PARTY, 8),
    subject: row("JL-0101", true),
    not_kept: userError("logistics.offer-open"),
  }),
];

/** A delivery recorded by another firm that awaits our confirmation. */
export const DELIVERED = pendingLine({
  id: DELIVERY,
  payload: {
    kind: "logistics.delivered.1",
    body: { shipment: shipment("DU-0042"), place, at: at("2026-11-20T09:30:00.000Z"), packages: 40 },
  },
  party: PEER_PARTY,
  name: PEER_NAME,
  mine: false,
  progress: "shared",
  to_answer: true,
  to_confirm: { kind: "logistics.confirmed.1", body: { shipment: shipment("DU-0042"), record: DELIVERY } },
  subject: row("DU-0042", false),
});

const departed = (time: string, conveyance: string): Payload => ({
  kind: "logistics.departed.1",
  body: { shipment: shipment("JL-0120"), place, at: at(time), mode: "rail", conveyance, seals: ["HB 4471", "HB 4472"] },
});

export const CONFLICT = {
  ours: pendingLine({
    id: OWN_CONFLICTING,
    payload: departed("2026-11-20T10:10:00.000Z", "TRAIN 75041"),
    subject: row("JL-0120", true),
  }),
  theirs: pendingLine({
    id: PEER_CONFLICTING,
    payload: departed("2026-11-20T11:40:00.000Z", "TRAIN 75043"),
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "shared",
    subject: row("JL-0120", true),
  }),
};

export const REJECTED_LINE: RejectedRecordLine = {
  id: REJECTED_ID,
  payload: {
    kind: "logistics.handover-accepted.1",
    body: { shipment: shipment("JL-0077"), offer: id("d1"), packages: 20, at: at("2026-11-19T16:20:00.000Z") },
  },
  subject: row("JL-0077", true),
  why: userError("shared.stale", { subject: shipment("JL-0077"), turn: "9" }),
  at: "2026-11-20T02:50:00.000Z",
  instead: REPLACEMENT_ID,
};

const peerLine = (n: number, overrides: Partial<ContactLine>): ContactLine => ({
  node: NODES[n] ?? "",
  party: OPERATORS[n + 1] ?? "",
  name: PEER_NAME,
  addresses: ["10.0.4.12:52311"],
  heard: 4,
  failed: null,
  reads: n !== 1,
  ...overrides,
});

export const EXCHANGE_PAGE: DirectExchangeOverview = {
  listening: "10.0.4.11:52311",
  card: CONTACT_CARD,
  desks: [
    peerLine(0, {}),
    peerLine(1, {
      name: { en: "Rhein Customs Brokers", zh: "莱茵报关行", de: "Rhein Zollagentur" },
      heard: null,
      addresses: [],
    }),
    peerLine(2, {
      name: { en: "Xi'an Rail Terminal", zh: "西安铁路集装箱站", de: "Bahnterminal Xi'an" },
      heard: 5_400,
      failed: "net.unreachable",
    }),
  ],
  waiting: WAITING,
  choices: [CONFLICT],
  aside: [REJECTED_LINE],
  documents: DOCUMENTS,
};

/** The empty page: no contacts, no pending records, not listening. */
export const EMPTY_EXCHANGE_PAGE: DirectExchangeOverview = {
  ...EXCHANGE_PAGE,
  listening: null,
  desks: [],
  waiting: [],
  choices: [],
  aside: [],
  documents: [],
};
