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
} from "../../../api/generated";
import { OPERATORS } from "../alliance/fixtures";

const OWN_PARTY = OPERATORS[0];
const PEER_PARTY = OPERATORS[2];
const OWN_NAME = { en: "Jilin Textiles", zh: "吉林纺织", de: "Jilin Textil" };
const PEER_NAME = { en: "Duisburg Port Logistics", zh: "杜伊斯堡港物流", de: "Hafenlogistik Duisburg" };
const ZONE = "+01:00";

/** Builds a well-formed record id. */
const recordId = (digits: string) => digits.repeat(32);
export const OFFER = recordId("a1");
export const SIGNED_RECORD = recordId("a2");
export const SHARED_RECORD = recordId("a3");
export const AGREED_RECORD = recordId("a4");
export const ANSWER = recordId("a5");
export const REFUSED_BY_PEER = recordId("a6");
export const DELIVERY = recordId("a7");
export const PEER_CONFLICTING = recordId("b1");
const OWN_CONFLICTING = recordId("b2");
export const REJECTED_ID = recordId("c1");
export const REPLACEMENT_ID = recordId("c2");
export const CONTACT_CARD = `sealroad-desk:${"eyJhZGRyZXNzZXMiOlsiMTAuMC40LjExOjUyMzExIl0s".repeat(7)}`;

const nodeKey = (n: number) => `did:key:z6Mk${"n".repeat(43)}${n}`;
export const NODES = [nodeKey(1), nodeKey(2), nodeKey(3)] as const;

const shipmentSubject = (number: string) => `shipment:${OWN_PARTY}:${number}`;
const place = { name: "Duisburg Intermodal Terminal", country: "DE", locode: "DEDUI" };
const eventTime = (time: string) => ({ time, zone: ZONE });

/** A shipment row. If the ledger does not know the shipment, only its number is set. */
function shipmentRow(number: string, known: boolean): Row {
  return {
    subject: shipmentSubject(number),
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

const handoverOffer = (number: string, to: string, packages = 40): Payload => ({
  kind: "logistics.handover-offered.1",
  body: {
    shipment: shipmentSubject(number),
    to: { party: to },
    place,
    at: eventTime("2026-11-20T09:30:00.000Z"),
    packages,
  },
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
    subject: shipmentRow("JL-0117", true),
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
    record: SHARED_RECORD,
    place: "document.1",
    name: "CMR 0117.pdf",
    author: OWN_NAME,
    mine: true,
    fetched_by: [PEER_NAME],
  }),
  documentLine({
    record: AGREED_RECORD,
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

export const PENDING_LINES: PendingRecordLine[] = [
  pendingLine({
    id: OFFER,
    payload: handoverOffer("DU-0042", OWN_PARTY),
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "shared",
    to_answer: true,
    subject: shipmentRow("DU-0042", false),
    documents: DOCUMENTS.filter((one) => one.record === OFFER),
  }),
  pendingLine({
    id: SIGNED_RECORD,
    payload: {
      kind: "logistics.arrived.1",
      body: { shipment: shipmentSubject("JL-0117"), place, at: eventTime("2026-11-20T08:05:00.000Z"), mode: "rail" },
    },
  }),
  pendingLine({
    id: SHARED_RECORD,
    payload: handoverOffer("JL-0117", PEER_PARTY),
    progress: "shared",
    held_by: [PEER_NAME],
  }),
  pendingLine({
    id: AGREED_RECORD,
    payload: handoverOffer("JL-0098", PEER_PARTY, 12),
    progress: "agreed",
    held_by: [PEER_NAME],
    subject: shipmentRow("JL-0098", true),
  }),
  pendingLine({
    id: ANSWER,
    payload: {
      kind: "logistics.handover-accepted.1",
      body: {
        shipment: shipmentSubject("JL-0098"),
        offer: AGREED_RECORD,
        packages: 12,
        at: eventTime("2026-11-20T09:48:00.000Z"),
      },
    },
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "agreed",
    subject: shipmentRow("JL-0098", true),
  }),
  pendingLine({
    id: REFUSED_BY_PEER,
    payload: handoverOffer("JL-0101", PEER_PARTY, 8),
    subject: shipmentRow("JL-0101", true),
    not_kept: userError("logistics.offer-open"),
  }),
];

/** A delivery recorded by another firm that awaits our confirmation. */
export const PENDING_DELIVERY = pendingLine({
  id: DELIVERY,
  payload: {
    kind: "logistics.delivered.1",
    body: { shipment: shipmentSubject("DU-0042"), place, at: eventTime("2026-11-20T09:30:00.000Z"), packages: 40 },
  },
  party: PEER_PARTY,
  name: PEER_NAME,
  mine: false,
  progress: "shared",
  to_answer: true,
  to_confirm: { kind: "logistics.confirmed.1", body: { shipment: shipmentSubject("DU-0042"), record: DELIVERY } },
  subject: shipmentRow("DU-0042", false),
});

const departurePayload = (time: string, conveyance: string): Payload => ({
  kind: "logistics.departed.1",
  body: {
    shipment: shipmentSubject("JL-0120"),
    place,
    at: eventTime(time),
    mode: "rail",
    conveyance,
    seals: ["HB 4471", "HB 4472"],
  },
});

export const CONFLICT = {
  ours: pendingLine({
    id: OWN_CONFLICTING,
    payload: departurePayload("2026-11-20T10:10:00.000Z", "TRAIN 75041"),
    subject: shipmentRow("JL-0120", true),
  }),
  theirs: pendingLine({
    id: PEER_CONFLICTING,
    payload: departurePayload("2026-11-20T11:40:00.000Z", "TRAIN 75043"),
    party: PEER_PARTY,
    name: PEER_NAME,
    mine: false,
    progress: "shared",
    subject: shipmentRow("JL-0120", true),
  }),
};

export const REJECTED_LINE: RejectedRecordLine = {
  id: REJECTED_ID,
  payload: {
    kind: "logistics.handover-accepted.1",
    body: {
      shipment: shipmentSubject("JL-0077"),
      offer: recordId("d1"),
      packages: 20,
      at: eventTime("2026-11-19T16:20:00.000Z"),
    },
  },
  subject: shipmentRow("JL-0077", true),
  why: userError("shared.stale", { subject: shipmentSubject("JL-0077"), turn: "9" }),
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
  waiting: PENDING_LINES,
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
