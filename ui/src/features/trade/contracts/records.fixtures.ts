// Test fixtures: one body for each record kind of this feature.

import {
  B,
  type Bodies,
  C,
  CERTIFICATE,
  CONTRACT,
  HASH,
  LINES,
  M,
  ORDER,
  PLACE,
  TIME,
} from "../../../test/record-values";

const DISPUTE = `dispute:${B}:D1`;
const ARBITRATOR = { party: C, role: "arbitrator", days: 30 } as const;
const AMENDMENT = {
  contract: CONTRACT,
  ended: [0],
  dispute_days: 14,
  law: "DE",
  forum: "Duisburg",
  third_party: ARBITRATOR,
};

export const CONTRACTS_BODIES = {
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
  "contracts.facts-stated.1": { contract: CONTRACT, order: ORDER },
  "contracts.amendment-offered.1": AMENDMENT,
  "contracts.amendment-answered.1": { contract: CONTRACT, offer: HASH, agreed: AMENDMENT },
  "contracts.referred.1": { number: "D1", contract: CONTRACT, claim: HASH, against: M, third_party: ARBITRATOR },
  "contracts.contested.1": { number: "D2", about: ORDER, against: B, fault: "paid-late", records: [HASH] },
  "contracts.statement.1": { dispute: DISPUTE },
  "contracts.dispute-answered.1": { dispute: DISPUTE, answer: "award", contract: CONTRACT, claim: HASH, share: 100 },
} satisfies Partial<Bodies>;
