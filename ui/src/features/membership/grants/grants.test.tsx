// Tests sharing a subject, the list of grants, ending one, and a firm's score with and without its consent.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { CreditRole, Detail, GrantLine, PartyView } from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME, partyChoices, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const BANK = "did:key:z6MkbankBankBankBankBankBankBankBankBankBankBankBa";
const LOT = lotRow(0).subject;
const subjectUrl = (subject: string) => `#/subject/${encodeURIComponent(subject)}`;
const BANK_VIEW: PartyView = {
  subject: `party:${BANK}:self`,
  party: BANK,
  profile: { name: { en: "Silk Bank" }, country: "DE", identifiers: [], roles: ["lender"] },
  mandates: [],
};

function grantLine(owner: string, status: GrantLine["status"]): GrantLine {
  const ended = status === "ended" ? "2026-12-01T10:00:00.000Z" : null;
  return {
    grant: { subject: LOT, owner, reader: owner === ME ? BANK : ME, given: ENTRY.claimed, until: null, ended },
    row: lotRow(0),
    other: BANK_VIEW.profile.name,
    status,
  };
}

async function reviewedPayloads(transport: ReturnType<typeof renderPage>) {
  await userEvent.setup().click(await screen.findByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
  return requestsOf(transport, "review")[0]?.payloads;
}

describe("grants", () => {
  it("are given from a subject's page to a firm picked by name", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, subjectUrl(LOT), {
      open: () => ({ ...lotDetail(LOT), actions: [{ kind: "grants.given", refused: null }] }),
      "party-choices": ({ text }) => partyChoices([{ id: BANK, name: BANK_VIEW.profile.name }], text),
    });
    await user.click(await screen.findByTestId("action-grants.given"));
    expect(await screen.findByTestId("field-subject")).toHaveTextContent("Lot L-0");
    await user.click(screen.getByTestId("field-reader"));
    await user.click(await screen.findByText("Silk Bank"));
    expect(await reviewedPayloads(transport)).toEqual([
      { kind: "grants.given.1", body: { subject: LOT, reader: BANK } },
    ]);
  });

  it("show who reads the subject already, and why", async () => {
    renderPage(READY_SESSION, subjectUrl(LOT), {
      open: () => ({ ...lotDetail(LOT), actions: [{ kind: "grants.given", refused: null }] }),
      readers: () => ({ anybody: false, firms: [{ party: BANK, name: BANK_VIEW.profile.name, reason: "offered" }] }),
    });
    await userEvent.setup().click(await screen.findByTestId("action-grants.given"));
    expect(await screen.findByTestId("readers")).toHaveTextContent("Silk Bank reads this while a handover is offered");
  });

  it("are listed and ended in one place", async () => {
    const transport = renderPage(READY_SESSION, "#/sharing", {
      grants: () => ({ available: true, given: [grantLine(ME, "in-force")], received: [] }),
      "party-choices": ({ text }) => partyChoices([{ id: BANK, name: BANK_VIEW.profile.name }], text),
    });
    const table = await screen.findByTestId("table-grants-given");
    await waitFor(() => expect(table).toHaveTextContent(/Lot L-0.*Silk Bank.*In force.*until it is ended/));
    expect(await axeViolations()).toEqual([]);
    await userEvent.setup().click(within(table).getByTestId("end-grant"));
    expect(await reviewedPayloads(transport)).toEqual([
      { kind: "grants.ended.1", body: { subject: LOT, reader: BANK } },
    ]);
  });

  it.each([
    ["in-force", "grants", "Silk Bank shares this with you"],
    ["ended", "grant-outdated", "This copy is no longer current"],
  ] as const)("tell the reader on the subject's page when %s", async (status, id, text) => {
    renderPage(READY_SESSION, subjectUrl(LOT), {
      open: () => ({ ...lotDetail(LOT), grants: [grantLine(BANK, status)] }),
    });
    expect(await screen.findByTestId(id)).toHaveTextContent(text);
    expect(screen.queryByTestId("end-grant")).toBeNull();
  });
});

describe("a subject that is not shared with us", () => {
  it("says so without its id", async () => {
    const open = () => {
      throw { code: "unknown-subject", field: "subject", values: { value: LOT }, retry: false };
    };
    renderPage(READY_SESSION, subjectUrl(LOT), { open });
    expect(await screen.findByText(/not shared with you, or it does not exist/)).toBeVisible();
    expect(screen.queryByText(/did:key/)).toBeNull();
  });

  it("has a labelled badge", async () => {
    const list = () => ({ rows: [{ ...lotRow(0), status: "" }], total: 1, chips: { all: 1 } });
    renderPage(READY_SESSION, "#/goods/lots", { list });
    expect(await screen.findByTestId("state-not-held")).toHaveTextContent("Not available to you");
  });
});

describe("another firm's score", () => {
  const open = (): Detail => ({ ...lotDetail(BANK_VIEW.subject), view: { type: "party", ...BANK_VIEW }, actions: [] });
  const list = () => ({ rows: [], total: 0, chips: {} });

  it("is replaced by the way to ask for it without consent", async () => {
    const credit = () => {
      throw { code: "credit-no-consent", field: null, values: {}, retry: false };
    };
    renderPage(READY_SESSION, subjectUrl(BANK_VIEW.subject), { open, list, credit });
    const link = within(await screen.findByTestId("no-consent")).getByRole("link", { name: "Request a credit report" });
    expect(link.getAttribute("href")).toContain("form/credit.inquired");
    expect(screen.queryByTestId("credit-report")).toBeNull();
    expect(screen.queryByTestId("problem")).toBeNull();
  });

  it.each([
    [true, "attested", "signed by 2 validators"],
    [false, "score-outdated", /last score that they signed, as of .*2026/],
  ] as const)("says whether it is current: %s", async (current, id, text) => {
    const counts = { orders: 1, open: 0, settled: 1, late: 0, made_good: 0, held: 0, disputed: 0, partners: 1 };
    const role: CreditRole = {
      score: { score: 272, model: "score-2", as_of: 7, side: "buyer", faults: 0, parts: [] },
      facts: { ...counts, in_time: null },
    };
    const report = { party: BANK, height: 7, time: ENTRY.claimed, merchant: role, buyer: role, overall: "buyer" };
    const credit = () => ({ report, missing: 0, answer: null, attested: { signers: 2, current } });
    renderPage(READY_SESSION, subjectUrl(BANK_VIEW.subject), { open, list, credit });
    expect(await screen.findByTestId(id)).toHaveTextContent(text);
    expect(screen.getByTestId("score-buyer")).toHaveTextContent("272");
    expect(screen.queryByTestId("credit-headline")?.textContent?.includes("Score as a buyer 272") ?? false).toBe(
      current,
    );
  });
});
