// Test fixtures: one body for each record kind of this feature.

import { type Bodies, C, INVOICE, TIME } from "../../../test/record-values";

export const GRANTS_BODIES = {
  "grants.given.1": { subject: INVOICE, reader: C, until: TIME },
  "grants.ended.1": { subject: INVOICE, reader: C },
} satisfies Partial<Bodies>;
