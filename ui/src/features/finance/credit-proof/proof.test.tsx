// Tests credit proofs in the window: answering an inquiry with one, showing one received, and checking a file.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Call, CreditProofCheck, CreditProofClaim, Detail, InquiryStage } from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const OTHER = "did:key:z6MkotherOtherOtherOtherOtherOtherOtherOtherOther";
const INQUIRY = `inquiry:${OTHER}:7`;
const CLAIM: CreditProofClaim = {
  firm: OTHER,
  name: { en: "Rheinbett" },
  at_least: 600,
  trivial: false,
  role: "buyer",
  model: "score-1",
  verifier: "Silk Bank",
  purpose: "finance",
  challenge: "",
  network: "Rail lane",
  simulated: false,
  height: 41,
  time: ENTRY.claimed,
  until: ENTRY.claimed,
  signers: [],
};
const HOLDS: CreditProofCheck = { holds: true, refusal: null, claim: CLAIM };

const inquiry = (by: string, about: string, stage: InquiryStage): Detail => ({
  ...lotDetail(INQUIRY),
  row: { ...lotRow(0), subject: INQUIRY, type: "inquiry", number: "7", recalled: false },
  view: {
    type: "inquiry",
    subject: INQUIRY,
    number: "7",
    by,
    about,
    purpose: "finance",
    stage,
    asked: ENTRY.claimed,
    until: ENTRY.claimed,
    over: false,
    answered: null,
    report: null,
    as_of: null,
  },
  actions: [],
});

describe("credit proof", () => {
  it("answers an inquiry without consent to the score", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, `#/form/credit.answered?about=${encodeURIComponent(INQUIRY)}`, {
      open: () => inquiry(OTHER, ME, "asked"),
      "credit-prove-review": () => Promise.reject({ code: "proof.below", values: { score: "460", value: "600" } }),
    });
    const consent = await screen.findByRole("checkbox", { name: "Also share our current credit score" });
    await user.click(consent);
    await user.click(await screen.findByRole("radio", { name: "Prove a minimum score" }));
    expect(consent).not.toBeChecked();
    await user.type(screen.getByTestId("proof-at-least"), "600");
    await user.click(screen.getByTestId("review"));
    expect(await screen.findByText(/The score is 460/)).toBeVisible();
    expect(requestsOf(transport, "credit-prove-review")).toEqual([
      { call: "credit-prove-review", inquiry: INQUIRY, at_least: 600, role: "overall" },
    ]);
    expect(requestsOf(transport, "review")).toEqual([]);
  });

  it.each([
    [HOLDS, "Rheinbett has a score of at least 600 as a buyer."],
    [{ holds: false, refusal: "range", claim: null }, "The proof is not valid."],
  ])("shows the inquirer the outcome of the check", async (check, text) => {
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(INQUIRY)}`, {
      open: () => inquiry(ME, OTHER, "proved"),
      "credit-proof": () => check,
    });
    expect(await screen.findByTestId("proof-verdict")).toHaveTextContent(text);
    expect(await axeViolations()).toEqual([]);
  });

  it("checks a file for a name only once the user says that it is ours", async () => {
    const user = userEvent.setup();
    const isForBank = (call: Call) => call.call === "credit-check" && call.terms.verifier === "Silk Bank";
    const transport = renderPage(READY_SESSION, "#/verify", {
      "credit-check": (call: Call) => (isForBank(call) ? HOLDS : { holds: false, refusal: "verifier", claim: CLAIM }),
    });
    const file = new File(['{"form":"sealroad-credit-proof.1"}'], "proof.json");
    await user.upload(await screen.findByTestId("verify-drop-file"), file);
    expect(await screen.findByText("This proof was made for Silk Bank.")).toBeVisible();
    expect(screen.queryByTestId("proof-verdict")).toBeNull();
    await user.click(screen.getByRole("button", { name: "We are Silk Bank" }));
    await waitFor(() => expect(screen.getByTestId("proof-verdict")).toHaveAttribute("data-verdict", "holds"));
    expect(requestsOf(transport, "verify")).toEqual([]);
  });
});
