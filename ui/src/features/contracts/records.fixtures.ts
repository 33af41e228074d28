// Test fixtures: one body for each record kind of this feature.

import { B, type Bodies, C, CERTIFICATE, CONTRACT, HASH, LINES, M, ORDER, PLACE, TIME } from "../../test/record-values";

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
} satisfies Partial<Bodies>;
