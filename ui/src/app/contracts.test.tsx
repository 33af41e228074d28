// A contract on the screen: what it came to and why, what can be said on each clause, and how one is offered.

import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Call, ClauseTemplate, ClauseView, ContractStage, Detail } from "../api/generated";
import { ME, READY } from "../api/mock";
import {
  CLAIM,
  CONTRACT,
  claim,
  contractDetail,
  late,
  ORDER,
  orderDetail,
  reckoned,
  SELLER,
  SETTLEMENT,
} from "../api/mock-contracts";
import { asked, start, violations } from "./test-start";

type Open = Extract<Call, { call: "open" }>;

/** Opens the page of a contract with these clauses. */
function show(clauses: ClauseView[], { open = true, as = ME, stage = "binding" as ContractStage } = {}) {
  const contract = contractDetail(clauses, { stage });
  const answer = ({ subject }: Open): Detail => (subject === ORDER ? orderDetail(open) : contract);
  return start({ ...READY, party: as }, `#/subject/${encodeURIComponent(CONTRACT)}`, { open: answer });
}

const first = () => screen.findByTestId("clause-0");

describe("a contract", () => {
  it("says how far a clause has run up, in money for those who know the prices, and offers to claim it", async () => {
    const now = reckoned(250, { claim_as_of: "2026-11-20T03:00:00.000Z" });
    const door = show([late({ now })]);
    const clause = within(await first());
    expect(await clause.findByText("2.5% (EUR 250.00) of at most 5%")).toBeTruthy();
    expect(clause.getByRole("meter", { name: "Late delivery" }).getAttribute("aria-valuenow")).toBe("250");
    fireEvent.click(clause.getByTestId("step-contracts.claimed"));
    fireEvent.click(await screen.findByTestId("review"));
    await waitFor(() => expect(asked(door, "review")).toHaveLength(1));
    const body = { contract: CONTRACT, clause: 0, as_of: "2026-11-20T03:00:00.000Z", share: 250 };
    expect(asked(door, "review")[0]?.payloads).toEqual([{ kind: "contracts.claimed.1", body }]);
  });

  it("shows shares alone to who does not know the prices, and unfolds how they came about", async () => {
    show([late()], { open: false });
    const clause = within(await first());
    expect(await clause.findByText("2.5% of at most 5%")).toBeTruthy();
    expect(clause.queryByTestId("step-contracts.claimed")).toBeNull();
    fireEvent.click(clause.getByRole("button", { name: "How it was reckoned" }));
    const steps = within(clause.getByTestId("reckoning"));
    expect(await steps.findByText(/^Lot made/)).toBeTruthy();
    expect(steps.getByText("5 started days late.")).toBeTruthy();
    expect(steps.getByText(/2.5% = 250 basis points/)).toBeTruthy();
  });

  it("lets the debtor dispute a claim in time, and keeps the figure that was corrected", async () => {
    const made = claim({ claimed: 350 });
    show([late({ claim: made })], { as: SELLER });
    const clause = within(await first());
    expect(await clause.findByText(/The claim was 3.5% \(EUR 350.00\).*2.5% \(EUR 250.00\) is left/)).toBeTruthy();
    expect(clause.getByText(/can be disputed until/)).toBeTruthy();
    fireEvent.click(clause.getByTestId("step-contracts.disputed"));
    expect(((await screen.findByTestId("choice-0")) as HTMLInputElement).checked).toBe(true);
  });

  it("puts a settlement beside the claim, which the other side accepts", async () => {
    const offer = { record: SETTLEMENT, by: SELLER, share: 100 };
    const door = show([late({ claim: claim({ stage: "disputed", reason: "beyond", offer }) })]);
    const clause = within(await first());
    expect(await clause.findByText("Disputed")).toBeTruthy();
    expect(await clause.findByText("1% (EUR 100.00)")).toBeTruthy();
    fireEvent.click(clause.getByTestId("step-contracts.settlement-accepted"));
    fireEvent.click(await screen.findByTestId("review"));
    await waitFor(() => expect(asked(door, "review")).toHaveLength(1));
    const body = { contract: CONTRACT, offer: SETTLEMENT };
    expect(asked(door, "review")[0]?.payloads).toEqual([{ kind: "contracts.settlement-accepted.1", body }]);
  });

  it("says in money what is offered as a share", async () => {
    show([late({ claim: claim({ stage: "disputed" }) })]);
    fireEvent.click(within(await first()).getByTestId("step-contracts.settlement-offered"));
    fireEvent.change(await screen.findByTestId("field-share"), { target: { value: "0.5" } });
    expect(await screen.findByTestId("worth")).toHaveTextContent("0.5% = EUR 50.00");
  });

  it("says nothing of money and offers no step before both are bound", async () => {
    show([late({ claim: claim() })], { stage: "offered" });
    const clause = within(await first());
    expect(clause.queryByRole("meter")).toBeNull();
    expect(clause.queryAllByRole("button", { name: /Confirm|Offer/ })).toEqual([]);
  });

  it("has no violations with everything on it (axe)", async () => {
    const offer = { record: SETTLEMENT, by: SELLER, share: 100 };
    const earlier = [{ record: CLAIM, as_of: "2026-11-10T00:00:00.000Z", share: 50 }];
    show([late({ claim: claim({ offer }), earlier, without: reckoned(400) }), late()]);
    expect(await screen.findByText(/CIETAC/)).toBeTruthy();
    fireEvent.click(within(await first()).getByRole("button", { name: "How it was reckoned" }));
    expect(await violations()).toEqual([]);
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

/** The sentence of a clause, as short as it can be told apart. */
function sentence({ clause }: Extract<Call, { call: "contract-clause" }>) {
  const [owes] = Object.values(clause.owes);
  return { en: `Sentence with ${owes.share}.` };
}

const promise = () => {
  const explanation = { en: "A deposit of 34% makes it worth keeping." };
  return { proposal: { keeps: false, threshold: 0, deposit: 3_400, explanation }, curve: [], note: {} };
};

function offering() {
  const score = { score: { score: 200 } };
  const credit = () => ({ report: { buyer: score, merchant: score }, missing: 0, answer: null });
  return start(READY, `#/form/contracts.offered?about=${encodeURIComponent(ORDER)}`, {
    open: () => orderDetail(),
    "contract-templates": () => TEMPLATES,
    "contract-clause": sentence,
    credit,
    promise,
  });
}

describe("offering a contract", () => {
  it("shows each clause as its sentence while it is adjusted, and takes the rest from the order", async () => {
    const door = offering();
    const row = within(await screen.findByTestId("clause-clauses.-0"));
    expect(await row.findByText("Sentence with 20.")).toBeTruthy();
    fireEvent.click(row.getByRole("checkbox"));
    const share = within(await screen.findByTestId("clause-clauses.0")).getByLabelText(/For each started day/);
    fireEvent.change(share, { target: { value: "0.5" } });
    expect(await screen.findByText("Sentence with 50.")).toBeTruthy();
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(asked(door, "review")).toHaveLength(1));
    expect(asked(door, "review")[0]?.payloads[0]?.body).toMatchObject({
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

  it("proposes a deposit and says why, and takes it when asked to", async () => {
    offering();
    const row = within(await screen.findByTestId("clause-clauses.-1"));
    fireEvent.click(row.getByRole("checkbox"));
    expect(await screen.findByText("Proposed: 34% (EUR 3,400.00)")).toBeTruthy();
    expect(screen.getByText("A deposit of 34% makes it worth keeping.")).toBeTruthy();
    fireEvent.click(screen.getByTestId("deposit-take"));
    expect(await screen.findByText("Sentence with 3400.")).toBeTruthy();
  });

  it("has no violations with a clause unfolded (axe)", async () => {
    offering();
    fireEvent.click(within(await screen.findByTestId("clause-clauses.-1")).getByRole("checkbox"));
    fireEvent.click(await screen.findByText("What this rests on"));
    expect(await violations()).toEqual([]);
  });

  it("wants at least one clause", async () => {
    const door = offering();
    await screen.findByTestId("clause-clauses.-0");
    act(() => screen.getByTestId("review").click());
    expect(await within(screen.getByTestId("field-clauses")).findByText("Please fill this in.")).toBeTruthy();
    expect(asked(door, "review")).toHaveLength(0);
  });
});
