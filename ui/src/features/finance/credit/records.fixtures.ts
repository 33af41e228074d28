// Test fixtures: one body for each record kind of this feature.

import {
  B,
  type Bodies,
  C,
  CONTRACT,
  EVENT_TIME,
  FINANCE,
  GUARANTEE,
  HASH,
  INQUIRY,
  INVOICE,
  M,
  TIME,
} from "../../../test/record-values";

export const CREDIT_BODIES = {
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
  "credit.finance-drawn.1": { finance: FINANCE, at: EVENT_TIME },
  "credit.finance-repaid.1": { finance: FINANCE, at: EVENT_TIME },
  "credit.finance-declined.1": { finance: FINANCE },
  "credit.loan-proposed.1": {
    number: "L1",
    lender: { party: C },
    borrower: { party: M },
    instalments: [{ due: TIME, share: 10_000 }],
    grace_days: 30,
    until: TIME,
  },
  "credit.loan-updated.1": { loan: `loan:${C}:L1`, step: "repayment-confirmed", share: 2_500, at: EVENT_TIME },
  "credit.finance-ended.1": { finance: FINANCE },
} satisfies Partial<Bodies>;
