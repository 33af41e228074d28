// Tests the contract page (penalties, claims, disputes, settlements) and the form that offers a contract.

import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Call, ClauseTemplate, ClauseView, ContractStage, Detail } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import {
  CLAIM,
  CONTRACT,
  claimView,
  contractDetail,
  explainedOutcome,
  lateClause,
  ORDER,
  orderDetail,
  SELLER,
  SETTLEMENT,
} from "./fixtures";

type OpenCall = Extract<Call, { call: "open" }>;

/** Opens the page of a contract with these clauses. */
function openContract(clauses: ClauseView[], { open = true, as = ME, stage = "binding" as ContractStage } = {}) {
  const contract = contractDetail(clauses, { stage });
  const answer = ({ subject }: OpenCall): Detail => (subject === ORDER ? orderDetail(open) : contract);
  return renderPage({ ...READY_SESSION, party: as }, `#/subject/${encodeURIComponent(CONTRACT)}`, { open: answer });
}

const findFirstClause = () => screen.findByTestId("clause-0");

describe("contract page", () => {
  it("shows the accrued penalty as money and offers a claim", async () => {
    const now = explainedOutcome(250, { claim_as_of: "2026-11-20T03:00:00.000Z" });
    const transport = openContract([lateClause({ now })]);
    const clause = within(await findFirstClause());
    expect(await clause.findByText("2.5% (EUR 250.00) of at most 5%")).toBeTruthy();
    expect(clause.getByRole("meter", { name: "Late delivery" }).getAttribute("aria-valuenow")).toBe("250");
    fireEvent.click(clause.getByTestId("step-contracts.claimed"));
    fireEvent.click(await screen.findByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    const body = { contract: CONTRACT, clause: 0, as_of: "2026-11-20T03:00:00.000Z", share: 250 };
    expect(requestsOf(transport, "review")[0]?.payloads).toEqual([{ kind: "contracts.claimed.1", body }]);
  });

  it("says what an inspector needs for its result to count", async () => {
    const clause = { ...lateClause().clause, when: { failed: { inspector: SELLER } } };
    openContract([lateClause({ clause, now: explainedOutcome(0) })]);
    expect(await findFirstClause()).toHaveTextContent("sees the contract once it is shared");
  });

  it("shares the contract with an outside inspector", async () => {
    const reader = "ab".repeat(16);
    const clause = { ...lateClause().clause, when: { failed: { inspector: reader } } };
    const contract = contractDetail([lateClause({ clause, now: explainedOutcome(0) })]);
    const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(CONTRACT)}`, {
      open: () => ({ ...contract, actions: [{ kind: "grants.given", refused: null }] }),
    });
    fireEvent.click(await screen.findByTestId("share-with-inspector"));
    fireEvent.click(await screen.findByTestId("review"));
    const payloads = [{ kind: "grants.given.1", body: { subject: CONTRACT, reader } }];
    await waitFor(() => expect(requestsOf(transport, "review")).toMatchObject([{ payloads }]));
  });

  it("shows only percentages without prices, and expands the calculation", async () => {
    openContract([lateClause()], { open: false });
    const clause = within(await findFirstClause());
    expect(await clause.findByText("2.5% of at most 5%")).toBeTruthy();
    expect(clause.queryByTestId("step-contracts.claimed")).toBeNull();
    fireEvent.click(clause.getByRole("button", { name: "Calculation" }));
    const steps = within(clause.getByTestId("reckoning"));
    expect(await steps.findByText(/^Lot created/)).toBeTruthy();
    expect(steps.getByText("5 started days late.")).toBeTruthy();
    expect(steps.getByText(/2.5% = 250 basis points/)).toBeTruthy();
  });

  it("lets the debtor dispute a claim and shows the corrected amount", async () => {
    const openClaim = claimView({ claimed: 350 });
    openContract([lateClause({ claim: openClaim })], { as: SELLER });
    const clause = within(await findFirstClause());
    expect(await clause.findByText(/The claim was 3.5% \(EUR 350.00\).*2.5% \(EUR 250.00\) remains/)).toBeTruthy();
    expect(clause.getByText(/can be disputed until/)).toBeTruthy();
    fireEvent.click(clause.getByTestId("step-contracts.disputed"));
    expect(((await screen.findByTestId("choice-0")) as HTMLInputElement).checked).toBe(true);
  });

  it("shows a settlement offer that the other party can accept", async () => {
    const offer = { record: SETTLEMENT, by: SELLER, share: 100 };
    const transport = openContract([lateClause({ claim: claimView({ stage: "disputed", reason: "beyond", offer }) })]);
    const clause = within(await findFirstClause());
    expect(await clause.findByText("Disputed")).toBeTruthy();
    expect(await clause.findByText("1% (EUR 100.00)")).toBeTruthy();
    fireEvent.click(clause.getByTestId("step-contracts.settlement-accepted"));
    fireEvent.click(await screen.findByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    const body = { contract: CONTRACT, offer: SETTLEMENT };
    expect(requestsOf(transport, "review")[0]?.payloads).toEqual([{ kind: "contracts.settlement-accepted.1", body }]);
  });

  it("converts an offered percentage to money", async () => {
    openContract([lateClause({ claim: claimView({ stage: "disputed" }) })]);
    fireEvent.click(within(await findFirstClause()).getByTestId("step-contracts.settlement-offered"));
    fireEvent.change(await screen.findByTestId("field-share"), { target: { value: "0.5" } });
    expect(await screen.findByTestId("worth")).toHaveTextContent("0.5% = EUR 50.00");
  });

  it("shows no amounts or actions before the contract binds", async () => {
    openContract([lateClause({ claim: claimView() })], { stage: "offered" });
    const clause = within(await findFirstClause());
    expect(clause.queryByRole("meter")).toBeNull();
    expect(clause.queryAllByRole("button", { name: /Confirm|Offer/ })).toEqual([]);
  });

  it("has no violations when fully populated (axe)", async () => {
    const offer = { record: SETTLEMENT, by: SELLER, share: 100 };
    const earlier = [{ record: CLAIM, as_of: "2026-11-10T00:00:00.000Z", share: 50 }];
    openContract([lateClause({ claim: claimView({ offer }), earlier, without: explainedOutcome(400) }), lateClause()]);
    expect(await screen.findByText(/CIETAC/)).toBeTruthy();
    fireEvent.click(within(await findFirstClause()).getByRole("button", { name: "Calculation" }));
    expect(await axeViolations()).toEqual([]);
  });
});

const TEMPLATES: ClauseTemplate[] = [
  {
    name: { en: "Late, for each day", zh: "逾期按日计罚", de: "Verspätung, je Tag" },
    clause: { when: { late: { grace: 2, held_apart: false } }, owes: { "per-day": { share: 20, cap: 500 } } },
  },
  {
    name: { en: "Deposit", zh: "预付款", de: "Anzahlung" },
    clause: { when: { due: { debtor: "buyer", by: "2026-10-08T00:00:00.000Z" } }, owes: { once: { share: 2_000 } } },
  },
];

/** Mock clause text, just long enough to distinguish clauses. */
function clauseText({ clause }: Extract<Call, { call: "contract-clause" }>) {
  const [owes] = Object.values(clause.owes);
  return { en: `Sentence with ${owes.share}.` };
}

const depositProposal = () => {
  const explanation = { en: "A deposit of 34% makes it worth keeping." };
  return { proposal: { keeps: false, threshold: 0, deposit: 3_400, explanation }, curve: [], note: {} };
};

function openOfferForm(refusal?: string) {
  const score = { score: { score: 200 } };
  const credit = () => {
    if (refusal) throw { code: refusal, field: null, values: {}, retry: false };
    return { report: { buyer: score, merchant: score }, missing: 0, answer: null };
  };
  return renderPage(READY_SESSION, `#/form/contracts.offered?about=${encodeURIComponent(ORDER)}`, {
    open: () => orderDetail(),
    "contract-templates": () => TEMPLATES,
    "contract-clause": clauseText,
    credit,
    promise: depositProposal,
  });
}

describe("offering a contract", () => {
  it("previews clause text live and prefills from the order", async () => {
    const transport = openOfferForm();
    const row = within(await screen.findByTestId("clause-clauses.-0"));
    expect(await row.findByText("Sentence with 20.")).toBeTruthy();
    fireEvent.click(row.getByRole("checkbox"));
    const share = within(await screen.findByTestId("clause-clauses.0")).getByLabelText(/Per day or part of a day/);
    fireEvent.change(share, { target: { value: "0.5" } });
    expect(await screen.findByText("Sentence with 50.")).toBeTruthy();
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    expect(requestsOf(transport, "review")[0]?.payloads[0]?.body).toMatchObject({
      number: "PO-7",
      order: ORDER,
      buyer: ME,
      seller: SELLER,
      lines: [{ quantity: { value: 1_200, scale: 0, unit: "H87" } }],
      incoterm: "DAP",
      place: { locode: "DEDUI" },
      law: "CN",
      dispute_days: 14,
      clauses: [{ when: { late: { grace: 2, held_apart: false } }, owes: { "per-day": { share: 50, cap: 500 } } }],
    });
  });

  it("says that a deposit rests on no score without consent, and how to ask", async () => {
    openOfferForm("credit-no-consent");
    fireEvent.click(within(await screen.findByTestId("clause-clauses.-1")).getByRole("checkbox"));
    expect(await screen.findByTestId("deposit-no-score")).toHaveTextContent("treats it like a new company");
    expect(screen.getByTestId("no-consent")).toHaveTextContent("Request a credit report");
  });

  it("proposes a deposit with a reason and applies it", async () => {
    openOfferForm();
    const row = within(await screen.findByTestId("clause-clauses.-1"));
    fireEvent.click(row.getByRole("checkbox"));
    expect(await screen.findByText("Proposed: 34% (EUR 3,400.00)")).toBeTruthy();
    expect(screen.getByText("A deposit of 34% makes it worth keeping.")).toBeTruthy();
    fireEvent.click(screen.getByTestId("deposit-take"));
    expect(await screen.findByText("Sentence with 3400.")).toBeTruthy();
  });

  it("has no violations with a clause expanded (axe)", async () => {
    openOfferForm();
    fireEvent.click(within(await screen.findByTestId("clause-clauses.-1")).getByRole("checkbox"));
    fireEvent.click(await screen.findByText("Assumptions"));
    expect(await axeViolations()).toEqual([]);
  });

  it("requires at least one clause", async () => {
    const transport = openOfferForm();
    await screen.findByTestId("clause-clauses.-0");
    act(() => screen.getByTestId("review").click());
    expect(await within(screen.getByTestId("field-clauses")).findByText("Please fill this in.")).toBeTruthy();
    expect(requestsOf(transport, "review")).toHaveLength(0);
  });
});
