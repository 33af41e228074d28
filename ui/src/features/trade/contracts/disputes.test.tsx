// Tests the page of a dispute, and the forms that refer a claim, rule on it and amend a contract.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Call, ContractView, Detail, DisputeView } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { CLAIM, CONTRACT, claimView, contractDetail, lateClause, ORDER, orderDetail, SELLER } from "./fixtures";

const THIRD = `did:key:z6Mk${"T".repeat(44)}`;
const DISPUTE = `dispute:${ME}:D-1`;
const ARBITRATOR = { party: THIRD, role: "arbitrator", days: 30 } as const;
const CASE: DisputeView = {
  subject: DISPUTE,
  number: "D-1",
  by: ME,
  against: SELLER,
  stage: "referred",
  about: CONTRACT,
  contract: CONTRACT,
  order: ORDER,
  value: { amount: 10_000_00, currency: "EUR" },
  claim: CLAIM,
  clause: 0,
  fault: null,
  records: [],
  referral: { party: THIRD, role: "arbitrator", until: "2026-12-20T03:00:00.000Z" },
  is_referred: true,
  share: null,
  accepted_by: null,
  offer: null,
  replied: false,
  answers: [],
};

function open(path: string, as: string, dispute: Partial<DisputeView> = {}, terms: Partial<ContractView> = {}) {
  const contract = contractDetail([lateClause({ claim: claimView({ stage: "disputed" }) })], {
    third_party: ARBITRATOR,
    ...terms,
  });
  const row = { ...contract.row, subject: DISPUTE, type: "dispute", number: "D-1" };
  const details: Record<string, Detail> = {
    [ORDER]: orderDetail(as !== THIRD),
    [DISPUTE]: { ...contract, row, view: { type: "dispute", ...CASE, ...dispute }, actions: [] },
  };
  const answer = ({ subject }: Extract<Call, { call: "open" }>) => details[subject] ?? contract;
  return renderPage({ ...READY_SESSION, party: as }, `#/${path}`, { open: answer });
}

const pageOf = (subject: string) => `subject/${encodeURIComponent(subject)}`;
const formOf = (kind: string) => `form/${kind}?about=${encodeURIComponent(CONTRACT)}`;

async function reviewed(transport: ReturnType<typeof open>) {
  fireEvent.click(await screen.findByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
  return requestsOf(transport, "review")[0]?.payloads[0];
}

describe("a dispute", () => {
  it("is referred from the disputed clause", async () => {
    const transport = open(pageOf(CONTRACT), ME);
    fireEvent.click(await screen.findByTestId("step-contracts.referred"));
    const body = { contract: CONTRACT, claim: CLAIM, against: SELLER, third_party: ARBITRATOR };
    expect(await reviewed(transport)).toMatchObject({ kind: "contracts.referred.1", body });
  });

  it("shows the arbitrator the claim as money and takes its award", async () => {
    const transport = open(pageOf(DISPUTE), THIRD, { answers: ["award", "decline"] });
    expect(await screen.findByTestId("claim")).toHaveTextContent("2.5% (EUR 250.00)");
    expect(await axeViolations()).toEqual([]);
    fireEvent.click(screen.getByTestId("answer-award"));
    fireEvent.change(await screen.findByTestId("field-share"), { target: { value: "1" } });
    expect(await screen.findByTestId("worth")).toHaveTextContent("EUR 100.00");
    fireEvent.change(screen.getByTestId("field-amount"), { target: { value: "120.40" } });
    expect(await screen.findByText(/nearest amount/)).toHaveTextContent("EUR 120.00");
    const body = { dispute: DISPUTE, answer: "award", contract: CONTRACT, claim: CLAIM, share: 120 };
    expect(await reviewed(transport)).toEqual({ kind: "contracts.dispute-answered.1", body });
  });

  it.each([
    [{}, "contracts.settlement-offered.1", { claim: CLAIM, share: 100 }],
    [{ accepted_by: SELLER, offer: "cd".repeat(32) }, "contracts.settlement-accepted.1", { offer: "cd".repeat(32) }],
  ])("turns a mediator's proposal into a settlement: %j", async (more, kind, body) => {
    const transport = open(pageOf(DISPUTE), ME, { share: 100, ...more });
    expect(await screen.findByTestId("outcome")).toHaveTextContent("1% (EUR 100.00)");
    fireEvent.click(screen.getByTestId("accept-proposal"));
    expect(await reviewed(transport)).toEqual({ kind, body: { contract: CONTRACT, ...body } });
  });
});

describe("an amendment", () => {
  const terms = { contract: CONTRACT, ended: [0], dispute_days: 14, law: "CN", forum: "DIS", third_party: ARBITRATOR };

  it("starts from the present terms", async () => {
    const transport = open(formOf("contracts.amendment-offered"), ME, {}, { forum: "DIS" });
    fireEvent.click(await screen.findByTestId("end-0"));
    expect(await reviewed(transport)).toEqual({ kind: "contracts.amendment-offered.1", body: terms });
  });

  it("shows only what it changes", async () => {
    const amendment = { record: CLAIM, by: SELLER, at: "2026-11-20T03:00:00.000Z", terms, texts: [] };
    open(pageOf(CONTRACT), ME, {}, { amendment, forum: "CIETAC" });
    const section = await screen.findByTestId("amendment");
    expect(section).toHaveTextContent("DIS");
    expect(section).not.toHaveTextContent(/China|Arbitrator/);
  });

  it.each([
    [ME, { agreed: terms }],
    [SELLER, {}],
  ])("is accepted by the other side and withdrawn by its own: %s", async (as, more) => {
    const amendment = { record: CLAIM, by: SELLER, at: "2026-11-20T03:00:00.000Z", terms, texts: [] };
    const transport = open(formOf("contracts.amendment-answered"), as, {}, { amendment });
    expect((await reviewed(transport))?.body).toEqual({ contract: CONTRACT, offer: CLAIM, ...more });
  });
});
