// Test fixtures for the network page: an alliance, a solo ledger, an invitation and a migration.

import type { MigrationPreview, NetworkPage, PeerLine, ValidatorLine } from "../../../api/generated";

/** Builds a well-formed did:key that ends in the digit `n`. */
const didKey = (letter: string, n: number) => `did:key:z6Mk${letter.repeat(43)}${n}`;

export const OPERATORS = [didKey("a", 1), didKey("b", 2), didKey("c", 3), didKey("d", 4)] as const;
export const VOTE_KEYS = [didKey("e", 1), didKey("f", 2), didKey("g", 3), didKey("h", 4)] as const;
export const NEWCOMER = didKey("k", 5);
export const PROPOSAL = "be".repeat(32);
export const OFFENCE = "0f".repeat(32);

const NAMES = [
  { en: "Jilin Textiles", zh: "吉林纺织", de: "Jilin Textil" },
  { en: "Xi'an Rail Terminal", zh: "西安铁路集装箱站", de: "Bahnterminal Xi'an" },
  { en: "Duisburg Port Logistics", zh: "杜伊斯堡港物流", de: "Hafenlogistik Duisburg" },
  { en: "Rhein Customs Brokers", zh: "莱茵报关行", de: "Rhein Zollagentur" },
];

const validatorLine = (n: number): ValidatorLine => ({
  name: NAMES[n] ?? {},
  party: OPERATORS[n] ?? "",
  key: VOTE_KEYS[n] ?? "",
  weight: 1,
  mine: n === 0,
  agreed: n < 3,
  reached: true,
  offences: n === 3 ? [{ kind: "precommit", height: 48_002, round: 1, record: OFFENCE }] : [],
});

const peerLine = (n: number): PeerLine => ({
  key: didKey("m", n + 1),
  name: NAMES[n]?.en ?? null,
  addresses: [`10.0.4.${n + 11}:4747`],
  seen: [2, 14, 420][n - 1] ?? null,
  standing: ["heard", "slowed", "dropped"][n - 1] ?? "heard",
  wait: [0, 30, 540][n - 1] ?? 0,
  points: [0, 14, 60][n - 1] ?? 0,
  refused_by_us: n === 3 ? { "block.forged-certificate": 1, "net.too-large": 12 } : {},
  refused_by_them: n === 3 ? { "net.unreachable": 31, "net.of-tomorrow": 2 } : {},
});

export const ALLIANCE_PAGE: NetworkPage = {
  profile: "alliance",
  name: "Changchun–Duisburg lane",
  network: "5e".repeat(32),
  height: 48_120,
  time: "2026-11-20T03:01:00.000Z",
  age: 3,
  party: OPERATORS[0],
  node: didKey("m", 1),
  listen: "10.0.4.10:4747",
  operator: true,
  seated: true,
  validators: [0, 1, 2, 3].map(validatorLine),
  removed: [],
  quorum: { weight: 3, of: 4, needed: 3 },
  readiness: { status: "ready", reachable_weight: 4, quorum_weight: 3, total_weight: 4 },
  pending: null,
  proposal_results: [],
  proposals: [
    {
      id: PROPOSAL,
      by: OPERATORS[1],
      reason: "It voted twice.",
      changes: [{ key: VOTE_KEYS[3], party: OPERATORS[3], weight: 0 }],
      yes: [OPERATORS[1]],
      no: [],
      yes_weight: 1,
      no_weight: 0,
      weight: 4,
      until: "2026-12-04T03:00:00.000Z",
    },
  ],
  members: [
    { party: didKey("p", 6), name: { en: "Wolle & Faden GmbH" }, standing: "admitted", votes: [] },
    {
      party: NEWCOMER,
      name: {},
      standing: "proposed",
      votes: [{ party: OPERATORS[1], standing: "admitted", reason: "Our forwarder in Łódź." }],
    },
  ],
  peers: [1, 2, 3].map(peerLine),
  faults: { "net.no-certificate": 3 },
  unsent: 4,
  halted: null,
  fork: null,
  following: null,
  rules: { current: 2, newest: 2, approved: true, can_approve: false, approving_weight: null },
};

export const SOLO_PAGE: NetworkPage = {
  ...ALLIANCE_PAGE,
  profile: "solo",
  name: "Jilin Textiles",
  node: null,
  listen: null,
  validators: [{ ...validatorLine(0), agreed: true }],
  quorum: { weight: 1, of: 1, needed: 1 },
  readiness: { status: "ready", reachable_weight: 1, quorum_weight: 1, total_weight: 1 },
  proposals: [],
  members: [],
  peers: [],
  faults: {},
  unsent: 0,
};

/** An invitation file for the alliance. */
export const INVITATION = {
  form: "sealroad-invitation.1",
  genesis: {
    clock: "system",
    created: "2026-10-01T08:00:00.000Z",
    form: "sealroad-genesis.1",
    name: ALLIANCE_PAGE.name,
    nonce: "00".repeat(16),
    profile: "alliance",
    validators: [0, 1, 2, 3].map((n) => ({ key: VOTE_KEYS[n], party: OPERATORS[n], weight: 1 })),
  },
  seats: [0, 1, 2, 3].map((n) => ({
    form: "sealroad-seat.1",
    addresses: [`10.0.4.${n + 11}:4747`],
    name: NAMES[n]?.en ?? "",
    node: didKey("m", n + 1),
    party: OPERATORS[n],
    vote: VOTE_KEYS[n],
  })),
};

const migrationLine = (
  type: "product" | "lot",
  number: string,
  state: string,
  amount: number | null,
  along: string[] = [],
) => ({
  row: {
    subject: `${type}:${OPERATORS[0]}:${number}`,
    type,
    number,
    name: { en: "Duvet cover", zh: "被套", de: "Bettbezug" },
    code: null,
    quantity: null,
    status: "ok",
    place: null,
    country: null,
    at: "2026-10-01T08:00:00.000Z",
    due: null,
    expected: null,
    exceptions: 0,
    single_sourced: false,
    recalled: state === "recalled",
    shipment: null,
    owner: {},
  },
  state,
  amount: amount === null ? null : { value: amount, scale: 0, unit: "H87" as const },
  along,
});

/** The products and lots of a solo ledger, offered for migration. */
export const MIGRATION_PAGE: MigrationPreview = {
  network: "Jilin Textiles",
  lines: [
    migrationLine("lot", "L-1", "ready", 60, ["DUVET-220"]),
    migrationLine("lot", "L-2", "recalled", 12),
    migrationLine("product", "DUVET-220", "here", null),
    migrationLine("product", "DUVET-240", "ready", null),
  ],
};
