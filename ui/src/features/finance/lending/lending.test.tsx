// Tests the lender's pages: the assessment of a request, the forms of a loan, and the book.

import { act, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { AssessedFirm, Call, Detail, LendingBook, LendingExposure, LoanSheet, View } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const SELLER = "did:key:z6MksellerSellerSellerSellerSellerSellerSellerSel";
const BUYER = "did:key:z6MkbuyerBuyerBuyerBuyerBuyerBuyerBuyerBuyerBuyer";
const FINANCE = `finance:${SELLER}:7`;
const LOAN = `loan:${ME}:L-1`;
const session = { ...READY_SESSION, time: new Date().toISOString() };
const euros = (amount: number) => ({ amount, currency: "EUR" });
const firmOf = (party: string, en: string) => ({ id: { party }, name: { en } });
const seller = firmOf(SELLER, "Jilin Textiles");
const buyer = firmOf(BUYER, "Rheinbett");
const exposure: LendingExposure = { firm: seller, currency: "EUR", total: 900_000, as_debtor: 0, limit: 1_000_000 };

function detailOf(subject: string, view: View, kinds: string[] = []): Detail {
  const row = { ...lotRow(0), subject, type: view.type, recalled: false };
  return { ...lotDetail(subject), row, view, timeline: [], actions: kinds.map((kind) => ({ kind, refused: null })) };
}

describe("a request for financing", () => {
  const terms = { subject: FINANCE, number: "7", seller: SELLER, invoice: `invoice:${SELLER}:R1`, due: null };
  const state = { payer: { party: BUYER }, received: true, paid: false, obstacle: null, arrears: 0, offers: [] };
  const view: View = { type: "finance", stage: "asked", lenders: [ME], declined: [], ...terms, ...state };
  const payments = { on_time: 4, late: 1, overdue: 0, worst_days: 12 };
  const inTwoCurrencies = [
    { ...exposure, firm: buyer, limit: null },
    { ...exposure, firm: buyer, currency: "CNY" },
  ];
  const firms: AssessedFirm[] = [
    { firm: seller, is_debtor: false, payments, exposures: [exposure], inquiry: null, under_correction: ["L-1"] },
    { firm: buyer, is_debtor: true, payments, exposures: inTwoCurrencies, inquiry: `inquiry:${ME}:Q-1` },
  ];
  const parts = Object.entries({ Paid: 90, Defaulted: -40, Contested: 0 }).map(([en, points]) => ({
    points,
    reason: { en },
  }));
  const role = (score: number, faults = 0) => ({
    score: { score, faults, parts },
    facts: { settled: 9, late: 2, disputed: 0 },
  });
  const claim = { role: "buyer", name: buyer.name, at_least: 350 };
  const replies = {
    open: () => detailOf(FINANCE, view, ["credit.finance-offered", "credit.finance-declined"]),
    "finance-checks": () => ({ checks: [{ finding: "accepted", passed: true }], unshared: [] }),
    "lending-assessment": () => ({ firms, asked: euros(450_000), alerts: ["return"] }),
    credit: (request: Call) => {
      if ("about" in request && request.about !== SELLER) throw { code: "credit-no-consent", values: {} };
      return { report: { merchant: role(640), buyer: role(410, 1) }, missing: 0 };
    },
    "credit-proof": () => ({ holds: true, refusal: null, claim }),
  };

  it("shows score, payment history, exposure and the invoice's proof on one page, and can be declined", async () => {
    const user = userEvent.setup();
    const transport = renderPage(session, subjectUrl(FINANCE), replies);
    const borrower = await screen.findByTestId("borrower");
    await waitFor(() => expect(borrower).toHaveTextContent(/640.*410.*9 paid, 2 late.*4 on time, 1 late.*12 days/));
    expect(borrower).toHaveTextContent(/EUR.9,000\.00.*EUR.13,500\.00Over limit.*EUR.10,000\.00/);
    expect(await within(screen.getByTestId("debtor")).findByTestId("no-consent")).toBeVisible();
    expect(borrower).toHaveTextContent(
      /Trade payments to all.*Neither the score nor the trade payments include loan arrears.*loans included/,
    );
    expect(borrower).toHaveTextContent("a correction of L-1 has been requested");
    expect(screen.getByTestId("uncovered")).toHaveTextContent("Not covered by the limit in CNY");
    expect(await screen.findByTestId("proved-score")).toHaveTextContent(/Rheinbett.*350/);
    expect(screen.getAllByTestId("fault").map((line) => line.textContent)).toEqual(["Defaulted", "Contested"]);
    for (const id of ["accepted-true", "alert-return", "action-credit.finance-offered"])
      expect(screen.getByTestId(id)).toBeVisible();
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("action-credit.finance-declined"));
    await user.click(await screen.findByTestId("review"));
    const declined = { kind: "credit.finance-declined.1", body: { finance: FINANCE } };
    await waitFor(() => expect(requestsOf(transport, "review")[0]?.payloads).toEqual([declined]));
  });
});

describe("a loan", () => {
  const sides = { lender: { party: ME }, borrower: { party: SELLER }, proposer: ME, until: session.time };
  const flags = { over: false, acknowledged: true, unconfirmed: false, contested: false };
  const view: View = {
    type: "loan",
    subject: LOAN,
    number: "L-1",
    stage: "running",
    grace_days: 10,
    ...sides,
    ...flags,
  };
  const terms = {
    rate: 600,
    method: "bullet",
    start: "2026-01-01",
    maturity: "2026-07-01",
    interval_months: 0,
  } as const;
  const lines = [{ day: "2026-07-01", principal: 100_000, interest: 3_000, paid: 0, days_late: 12 }];
  const sheet: LoanSheet = {
    schedule: { amount: euros(100_000), terms, lines, total: 103_000 },
    paid: 0,
    reported: 0,
    open: 103_000,
    principal_open: 100_000,
    overdue: 103_000,
    days_late: 12,
    steps: ["repayment-confirmed", "defaulted", "settled"],
  };
  const refuse = () => {
    throw { code: "lending.too-much", field: "amount", values: { expected: "EUR 5.00" }, retry: false };
  };

  it("shows its arrears, and proposes them as the amount of a repayment", async () => {
    const user = userEvent.setup();
    const replies = { open: () => detailOf(LOAN, view), loan: () => sheet, "loan-step-review": refuse };
    const transport = renderPage(session, subjectUrl(LOAN), replies);
    expect(await screen.findByTestId("arrears")).toHaveTextContent(/12 days in arrears.*EUR.1,030\.00/);
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("loan-repayment-confirmed"));
    await user.click(await screen.findByTestId("review"));
    expect(await screen.findByText(/At most EUR 5\.00/)).toBeVisible();
    const input = { loan: LOAN, step: "repayment-confirmed", amount: 103_000 };
    expect(requestsOf(transport, "loan-step-review")[0]?.input).toMatchObject(input);
  });

  it("says why no default can be declared yet", async () => {
    const blocked = [{ step: "defaulted", refused: "credit.loan-not-overdue" }];
    const replies = { open: () => detailOf(LOAN, view), loan: () => ({ ...sheet, steps: [], blocked }) };
    renderPage(session, subjectUrl(LOAN), replies);
    await userEvent.click(await screen.findByTestId("action-more"));
    expect(await screen.findByText(/No instalment is unpaid beyond its grace period/)).toBeVisible();
  });

  it("tells an instalment that was paid late from an open one, and saves its schedule", async () => {
    const user = userEvent.setup();
    const paid = { day: "2026-04-01", principal: 0, interest: 1_500, paid: 1_500, days_late: 18 };
    const transport = renderPage(session, subjectUrl(LOAN), {
      open: () => detailOf(LOAN, view),
      loan: () => ({ ...sheet, schedule: { ...sheet.schedule, lines: [paid, ...lines] } }),
      "lending-export": refuse,
    });
    const schedule = await screen.findByTestId("schedule");
    expect(schedule).toHaveTextContent(/Apr 2026Paid 18 days late.*Jul 202612 days late/);
    await user.click(within(schedule).getByTestId("export"));
    await user.click(await screen.findByTestId("export-xlsx"));
    expect(requestsOf(transport, "lending-export")).toMatchObject([{ loan: LOAN, format: "xlsx" }]);
  });

  it("keeps a typed repayment while the saved draft makes the loan load again", async () => {
    const user = userEvent.setup();
    const replies = { open: () => detailOf(LOAN, view), loan: () => sheet, "loan-step-review": refuse };
    const transport = renderPage(session, subjectUrl(LOAN), replies);
    await user.click(await screen.findByTestId("loan-repayment-confirmed"));
    await user.clear(await screen.findByTestId("field-amount"));
    await user.type(screen.getByTestId("field-amount"), "300");
    await waitFor(() => expect(window.location.hash).toContain("draft=d1"));
    let answer = (_sheet: LoanSheet) => {};
    transport.overrides.loan = () =>
      new Promise((resolve) => {
        answer = resolve;
      });
    act(() => transport.emit({ event: "session" }));
    await waitFor(() => expect(requestsOf(transport, "loan")).toHaveLength(2));
    await user.click(screen.getByTestId("field-amount"));
    await act(async () => answer(sheet));
    await user.click(await screen.findByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "loan-step-review")[0]?.input.amount).toBe(30_000));
    expect(requestsOf(transport, "save-draft").filter((request) => request.id === null)).toHaveLength(1);
  });

  it("is answered with other terms, which start from the proposed ones", async () => {
    const user = userEvent.setup();
    const transport = renderPage(session, subjectUrl(LOAN), {
      open: () => detailOf(LOAN, { ...view, stage: "proposed" }),
      loan: () => ({ ...sheet, steps: ["accepted", "cancelled"] }),
      "lending-assessment": () => ({ firms: [], asked: null, alerts: [] }),
      "loan-preview": () => sheet.schedule,
      "loan-review": refuse,
    });
    await user.click(await screen.findByTestId("loan-countered"));
    await user.type(await screen.findByTestId("field-rate"), ".5");
    await user.click(screen.getByTestId("review"));
    const input = { other: { party: SELLER }, lends: true, amount: euros(100_000), grace_days: 10, replaces: LOAN };
    await waitFor(() =>
      expect(requestsOf(transport, "loan-review")[0]?.input).toEqual({ ...input, terms: { ...terms, rate: 650 } }),
    );
  });
});

describe("the book", () => {
  const position = { subject: LOAN, type: "loan", number: "L-1", status: "running", borrower: seller, debtor: null };
  const book: LendingBook = {
    positions: [
      {
        ...position,
        outstanding: euros(900_000),
        due: "2026-07-01",
        days_late: 40,
        alerts: ["arrears"],
        awaits_payout: false,
      },
      { ...position, subject: FINANCE, outstanding: null, due: null, days_late: 0, alerts: [], awaits_payout: true },
    ],
    offers: [{ ...position, number: "L-2", amount: euros(70_000), until: "2027-01-05T12:00:00.000Z" }],
    exposures: [exposure],
    ageing: [{ currency: "EUR", total: 950_000, awaiting_payout: 50_000, buckets: [0, 0, 900_000, 0, 0] }],
  };

  it("says what its totals lack, and removes a limit that is emptied", async () => {
    const user = userEvent.setup();
    const transport = renderPage(session, "#/credit/book", {
      "lending-book": () => book,
      "lending-limit-save": () => ({}),
    });
    expect(await screen.findByTestId("positions")).toHaveTextContent(
      /one position is not known.*In arrears.*40 days late.*Not paid out/,
    );
    expect(screen.getAllByRole("grid")).toHaveLength(1);
    await user.click(screen.getByTestId("chip-offers"));
    expect(screen.getByTestId("offers")).toHaveTextContent(/L-2.*EUR.700\.00/);
    expect(screen.getByTestId("ageing")).toHaveTextContent(/Not paid outNot overdue.*EUR.500\.00––EUR.9,000\.00/);
    await user.click(screen.getByTestId("chip-exposures"));
    expect(screen.getByTestId("exposures")).toHaveTextContent(/EUR.9,000\.00EUR.10,000\.00EUR.1,000\.00/);
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("limit"));
    await user.clear(await screen.findByTestId("field-amount"));
    await user.click(screen.getByTestId("save-limit"));
    const removal = { call: "lending-limit-save", firm: { party: SELLER }, currency: "EUR", amount: null };
    await waitFor(() => expect(requestsOf(transport, "lending-limit-save")).toEqual([removal]));
  });
});
