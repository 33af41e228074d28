// Test fixtures: one body for each record kind of this feature.

import { B, type Bodies, HASH, M } from "../../../test/record-values";

export const NETWORK_BODIES = {
  "alliance.member-voted.1": { party: B, standing: "authority", reason: "Customs" },
  "alliance.validators-proposed.1": { changes: [{ key: M, party: B, weight: 1 }], reason: "Fourth" },
  "alliance.validators-voted.1": { proposal: HASH, approve: true },
  "alliance.member-vouched.1": { party: B, trader: true, inspector: false },
  "alliance.difficulty-voted.1": { difficulty: 20 },
  "alliance.double-voted.1": { proof: { votes: 2 } },
} satisfies Partial<Bodies>;
