// Tests the network page: validators, governance forms, invitations and rule set upgrades.

import { cleanup, fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { ProposalResult } from "../../../api/generated";
import { shortId } from "../../../shared/format/format";
import { FIRST_RUN_SESSION, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../test/render";
import { ALLIANCE_PAGE, INVITATION, NEWCOMER, OFFENCE, OPERATORS, PROPOSAL, SOLO_PAGE, VOTE_KEYS } from "./fixtures";

const PAGE_URL = "#/network";
const OPERATORS_URL = "#/network/operators";
const freshSession = { ...READY_SESSION, time: new Date().toISOString() };
/** Three validators signed the latest block; `reached` of them are reachable now. */
const withReachable = (reached: number) => ({
  validators: ALLIANCE_PAGE.validators.map((v, n) => ({ ...v, reached: n < reached })),
  readiness: { ...ALLIANCE_PAGE.readiness, status: reached < 3 ? ("no-quorum" as const) : ("ready" as const) },
});

const refuseAsUnreachable = () => {
  throw { code: "apply.unreachable", field: null, values: { name: "Wien", address: "wien.example:4747" }, retry: true };
};

describe("network page", () => {
  it("lists validators, their agreement and recorded double votes", async () => {
    renderPage(freshSession, OPERATORS_URL);
    const first = await screen.findByTestId(`validator-${VOTE_KEYS[0]}`);
    expect(first).toHaveTextContent("Jilin Textiles (us)");
    expect(within(first).getByTestId("state-agrees")).toHaveTextContent("Agrees");
    const last = screen.getByTestId(`validator-${VOTE_KEYS[3]}`);
    expect(within(last).getByTestId("state-silent")).toHaveTextContent("Not signed");
    expect(within(last).getByTestId("offence")).toHaveTextContent("Signed two different blocks: block 48,002, round 1");
    expect(within(last).getByTestId("offence")).toHaveAttribute("href", `#/record/${OFFENCE}`);
  });

  it.each([
    [4, "4 of 4 validators can be reached; any one of them may fail."],
    [3, "3 of 4 validators can be reached, and all of these are needed."],
    [2, "No quorum, so nothing is recorded: 2 of 4 validators can be reached, 3 needed."],
  ])("shows the fault tolerance margin with %i reachable validators", async (reached, message) => {
    renderPage(freshSession, OPERATORS_URL, { network: () => ({ ...ALLIANCE_PAGE, ...withReachable(reached) }) });
    expect(await screen.findByTestId("margin")).toHaveTextContent(message);
    expect(screen.queryAllByTestId("state-unreached")).toHaveLength(4 - reached);
    expect(screen.getByTestId("margin").textContent?.includes("Rhein Customs Brokers")).toBe(reached === 2);
  });

  it("still shows the double votes of a removed validator", async () => {
    const [offender] = ALLIANCE_PAGE.validators.slice(-1);
    const removed = offender ? [{ ...offender, weight: 0, agreed: false, reached: false }] : [];
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, validators: ALLIANCE_PAGE.validators.slice(0, -1), removed }),
    });
    const row = await screen.findByTestId(`validator-${VOTE_KEYS[3]}`);
    expect(within(row).getByTestId("state-voted-out")).toHaveTextContent("Voted out");
    expect(within(row).getByTestId("offence")).toHaveAttribute("href", `#/record/${OFFENCE}`);
    expect(within(row).queryByTestId(`validator-steps-${VOTE_KEYS[3]}`)).toBeNull();
  });

  it("shows the age of a stale latest block", async () => {
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, readiness: { ...ALLIANCE_PAGE.readiness, status: "stale" }, age: 420 }),
    });
    expect(await screen.findByTestId("old")).toHaveTextContent("The newest block known here is 7 minutes old.");
  });

  it("lists refusals by peer and shows unknown codes verbatim", async () => {
    renderPage(freshSession, OPERATORS_URL);
    const lines = within(await screen.findByTestId("refusals")).getAllByRole("listitem");
    expect(lines.map((line) => line.textContent)).toEqual([
      "We refused Rhein Customs Brokers once: sent a forged certificate of a block",
      "We refused Rhein Customs Brokers 12 times: exceeded the size limit",
      "Rhein Customs Brokers refused us or failed 31 times: could not be reached",
      "Rhein Customs Brokers refused us or failed 2 times: net.of-tomorrow",
      "Unknown source, 3 times: presented no certificate",
    ]);
  });

  it("shows followed subjects and sync progress", async () => {
    const following = { subjects: 12, waiting: 3, good_until: "2026-12-20T08:00:00.000Z" };
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, following, catching_up: ALLIANCE_PAGE.height + 5 }),
    });
    expect(await screen.findByTestId("network-kept")).toHaveTextContent("12 objects with all their records");
    expect(screen.getByTestId("network-kept")).toHaveTextContent("3 still being fetched");
    expect(screen.getByTestId("network-catching-up")).toHaveTextContent("of 48,125");
  });

  it.each([
    ["expired", { halted: "halt.trust-expired" }],
    ["fork", { halted: "halt.fork", fork: "block 7" }],
  ])("accepts a new invitation when halted: %s", async (id, stopped) => {
    const taken: string[] = [];
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, ...stopped }),
      trust: (call: { invitation: string }) => {
        taken.push(atob(call.invitation));
        return ALLIANCE_PAGE;
      },
    });
    const drop = await screen.findByTestId(id);
    const file = drop.querySelector("input[type=file]") as HTMLInputElement;
    fireEvent.change(file, { target: { files: [new File(["paper"], "new.json")] } });
    expect(await screen.findByText(/new\.json is trusted/)).toBeVisible();
    expect(taken).toEqual(["paper"]);
  });

  it("warns of a fork", async () => {
    renderPage(freshSession, OPERATORS_URL, { network: () => ({ ...ALLIANCE_PAGE, fork: "block 7" }) });
    expect(await screen.findByTestId("fork")).toHaveTextContent("block 7");
    expect(screen.queryByTestId("suspended")).toBeNull();
  });

  it("hides governance actions from non-operators", async () => {
    renderPage(freshSession, OPERATORS_URL, { network: () => ({ ...ALLIANCE_PAGE, operator: false }) });
    await screen.findByTestId("members");
    for (const id of ["propose", "member-new", `admit-${NEWCOMER}`, `approve-${PROPOSAL}`])
      expect(screen.queryByTestId(id)).toBeNull();
  });

  it("tells a member whom it is connected to, without the operators' words", async () => {
    renderPage(freshSession, PAGE_URL, { network: () => ({ ...ALLIANCE_PAGE, operator: false }) });
    expect(await screen.findByTestId("connected-to")).toHaveTextContent(/Last contact: .* ago/);
    expect(screen.getByTestId("invite-open")).toBeVisible();
    expect(screen.getByTestId("network-page")).not.toHaveTextContent(/validator|weight|block|exchange|did:key/i);
  });

  it("explains a solo ledger", async () => {
    renderPage({ ...freshSession, validators: [1, 1], shared: false }, PAGE_URL, { network: () => SOLO_PAGE });
    expect(await screen.findByTestId("alone")).toHaveTextContent("you alone decide what is recorded");
    expect(screen.queryByTestId("margin")).toBeNull();
  });
});

describe("operator forms", () => {
  const reviewedPayload = (transport: ReturnType<typeof renderPage>) =>
    requestsOf(transport, "review").at(-1)?.payloads[0];

  it("admit a waiting firm with a reason", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, OPERATORS_URL);
    await user.click(await screen.findByTestId(`admit-${NEWCOMER}`));
    expect(await screen.findByTestId("field-party")).toHaveValue(NEWCOMER);
    expect(screen.getByTestId("member-whom")).toHaveTextContent("more than a third of the weight admits");
    await user.type(screen.getByTestId("field-reason"), "Recognised");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual({
      kind: "alliance.member-voted.1",
      body: { party: NEWCOMER, standing: "admitted", reason: "Recognised" },
    });
  });

  it("dismiss a lapsed change, or propose it again with the candidate's address", async () => {
    const seat = { addresses: ["wien.example:4747"], name: "Wien", node: NEWCOMER };
    const outstanding = [{ key: NEWCOMER, party: NEWCOMER, weight: 1, seat }];
    const lapsed: ProposalResult = {
      id: OFFENCE,
      reason: "A fifth",
      until: "2026-11-19T03:00:00.000Z",
      tally: {
        kind: "proposal",
        name: { en: "+ Wien" },
        outcome: "superseded",
        votes: null,
        needed: 3,
        endangers_quorum: false,
        concentrates_weight: false,
      },
      outstanding,
    };
    const transport = renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, proposal_results: [lapsed] }),
      "proposal-dismiss": () => null,
    });
    expect(await screen.findByTestId(`ended-${OFFENCE}`)).toHaveTextContent("Lapsed: another change passed first.");
    await userEvent.click(screen.getByTestId("dismiss-proposal"));
    expect(requestsOf(transport, "proposal-dismiss")).toEqual([{ call: "proposal-dismiss", id: OFFENCE }]);
    fireEvent.click(screen.getByTestId("propose-again"));
    await userEvent.click(await screen.findByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)?.body).toEqual({ changes: outstanding, reason: "A fifth" });
  });

  it("vote on a proposal with one click, or by form if its candidate is out of reach", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, OPERATORS_URL, { decide: refuseAsUnreachable });
    await user.click(await screen.findByTestId(`reject-${PROPOSAL}`));
    expect(requestsOf(transport, "decide")).toEqual([{ call: "decide", ids: [PROPOSAL], answer: "no" }]);
    await user.click(await screen.findByTestId("vote-anyway"));
    expect(await screen.findByTestId("field-proposal")).toHaveTextContent(
      `Rhein Customs Brokers no longer validates with key ${shortId(VOTE_KEYS[3])}`,
    );
    expect(screen.getByTestId("approve-yes")).toBeChecked();
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual({
      kind: "alliance.validators-voted.1",
      body: { proposal: PROPOSAL, approve: true },
    });
  });

  it("propose from a validator's row and show errors per line", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, OPERATORS_URL);
    transport.overrides.check = () => ({
      problems: [{ code: "alliance.validator-party", field: "changes.1.key", values: {}, retry: false }],
    });
    await user.click(await screen.findByTestId(`validator-steps-${VOTE_KEYS[1]}`));
    await user.click(await screen.findByTestId("propose-replace"));
    await user.click(await screen.findByTestId("field-changes.0.next"));
    await user.paste(NEWCOMER);
    await user.type(screen.getByTestId("field-reason"), "New machine.");
    expect(await screen.findByText(/This key belongs to another company/)).toBeVisible();
    expect(screen.getByTestId("field-changes.0.next")).toHaveAttribute("aria-invalid", "true");
    transport.overrides.check = () => ({ problems: [] });
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual({
      kind: "alliance.validators-proposed.1",
      body: {
        changes: [
          { key: VOTE_KEYS[1], party: OPERATORS[1], weight: 0 },
          { key: NEWCOMER, party: OPERATORS[1], weight: 1 },
        ],
        reason: "New machine.",
      },
    });
  });

  it("save a draft and read a validator file", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, "#/form/alliance.validators-proposed");
    const descriptor = INVITATION.seats[2];
    await screen.findByTestId("field-changes.0.key");
    const field = document.querySelector('input[type="file"]') as HTMLInputElement;
    await user.upload(field, new File([JSON.stringify(descriptor)], "seat.json", { type: "application/json" }));
    await waitFor(() => expect(screen.getByTestId("field-changes.0.key")).toHaveValue(VOTE_KEYS[2]));
    await waitFor(() =>
      expect(requestsOf(transport, "save-draft").at(-1)).toMatchObject({
        kind: "alliance.validators-proposed",
        form: { values: { changes: [{ what: "add", key: VOTE_KEYS[2], party: OPERATORS[2], weight: "1" }] } },
      }),
    );
    // The signed record includes the validator's descriptor, so that the others can find it.
    await user.type(screen.getByTestId("field-reason"), "A fifth firm.");
    const change = {
      key: VOTE_KEYS[2],
      party: OPERATORS[2],
      weight: 1,
      seat: { name: descriptor?.name, node: descriptor?.node },
    };
    await waitFor(() =>
      expect(requestsOf(transport, "check").at(-1)?.payload).toMatchObject({ body: { changes: [change] } }),
    );
  });
});

describe("invitation", () => {
  it("opens by shortcut, offers a link and saves a file", async () => {
    const user = userEvent.setup();
    const saved: string[] = [];
    URL.createObjectURL = () => "blob:invitation";
    URL.revokeObjectURL = (address) => void saved.push(address);
    renderApp(freshSession, PAGE_URL);
    await screen.findByTestId("invite-open");
    await user.keyboard("i");
    expect(await screen.findByRole("button", { name: "Copy link" })).toBeVisible();
    await user.click(screen.getByTestId("invite-save"));
    expect(saved).toEqual(["blob:invitation"]);
    expect(await within(screen.getByRole("dialog")).findByTestId("exported")).toHaveTextContent("invitation.json");
  });

  const invitationFile = (text: string) => new File([text], "invitation.json", { type: "application/json" });
  const drop = () => screen.findByTestId("join-drop-file") as Promise<HTMLInputElement>;

  it("shows the network and its validators before joining", async () => {
    const user = userEvent.setup();
    const transport = renderApp(FIRST_RUN_SESSION);
    const joined = { ...freshSession, party: NEWCOMER, party_view: null };
    transport.overrides["set-up"] = () => {
      transport.session = joined;
      return joined;
    };
    transport.overrides.network = () => ({ ...ALLIANCE_PAGE, party: NEWCOMER, operator: false });
    await user.click(await screen.findByTestId("first-run-join"));
    await user.upload(await drop(), invitationFile("{}"));
    expect(await screen.findByTestId("no-invitation")).toHaveTextContent("invitation.json is not an invitation");
    const text = JSON.stringify(INVITATION);
    await user.upload(await drop(), invitationFile(text));
    const shown = await screen.findByTestId("invitation");
    expect(shown).toHaveTextContent("Changchun–Duisburg lane");
    expect(shown).toHaveTextContent("Duisburg Port Logistics");
    expect(shown).toHaveTextContent("does not say whether the network is confidential");
    await user.type(await screen.findByTestId("field-name"), "Wolle & Faden");
    await user.type(screen.getByTestId("field-country"), "Germany (DE)");
    await user.click(await screen.findByRole("option", { name: "Germany (DE)" }));
    await user.type(screen.getByTestId("field-passphrase"), "long enough");
    await user.click(screen.getByTestId("set-up"));
    expect(await screen.findByTestId("admission-party")).toHaveTextContent(NEWCOMER);
    expect(screen.getByTestId("admission")).toHaveTextContent("Waiting to be admitted to Changchun–Duisburg lane.");
    const encoded = requestsOf(transport, "set-up")[0]?.invitation ?? "";
    const bytes = Uint8Array.from(atob(encoded), (c) => c.charCodeAt(0));
    expect(new TextDecoder().decode(bytes)).toBe(text);
  });

  it("can be pasted as text", async () => {
    const user = userEvent.setup();
    renderPage(FIRST_RUN_SESSION);
    await user.click(await screen.findByTestId("first-run-join"));
    await user.click(await screen.findByTestId("join-text"));
    await user.paste("sealroad-desk:e30");
    await user.keyboard("{Enter}");
    expect(await screen.findByText(/^This is not an invitation/)).toBeVisible();
    await user.clear(screen.getByTestId("join-text"));
    await user.paste(JSON.stringify(INVITATION));
    await user.keyboard("{Enter}");
    expect(await screen.findByTestId("invitation")).toHaveTextContent("Changchun–Duisburg lane");
  });

  it("shows no admission banner to an admitted firm", async () => {
    renderApp({ ...freshSession, party_view: null, time: new Date().toISOString() });
    await screen.findByTestId("app");
    await waitFor(() => expect(screen.getByTestId("status-asof").title).toContain("validators"));
    expect(screen.queryByTestId("admission")).toBeNull();
  });
});

describe("status line in an alliance", () => {
  it("marks a stale block and links to the network page", async () => {
    renderApp({ ...READY_SESSION, validators: [4, 4], time: new Date(Date.now() - 300_000).toISOString() });
    const line = await screen.findByTestId("status-asof");
    expect(line).toHaveAttribute("data-status", "old");
    expect(line).toHaveTextContent("latest block 5 minutes ago");
    expect(screen.getByTestId("status-validators")).toHaveAttribute("href", PAGE_URL);
  });

  it("warns when too few validators agree", async () => {
    renderApp({ ...freshSession, validators: [2, 4], no_quorum: true });
    expect(await screen.findByTestId("status-validators")).toHaveTextContent(
      "Nothing new is being recorded: 2 of 4 validators",
    );
  });
});

describe("palette in an alliance", () => {
  const hits = async (session: typeof freshSession, operator: boolean) => {
    const user = userEvent.setup();
    renderApp(session, "#/", { network: () => ({ ...ALLIANCE_PAGE, operator }) });
    await screen.findByTestId("app");
    await user.keyboard("{Control>}k{/Control}");
    await screen.findByTestId("hit-network");
    return () => screen.queryAllByTestId(/^hit-(invite|new-alliance)/).map((hit) => hit.dataset.testid);
  };

  it("offers commands by role: operator, member or solo", async () => {
    const operators = await hits(freshSession, true);
    await waitFor(() => expect(operators()).toHaveLength(3));
    cleanup();
    const members = await hits(freshSession, false);
    expect(members()).toEqual(["hit-invite"]);
    cleanup();
    const alone = await hits({ ...freshSession, validators: [1, 1], shared: false }, true);
    expect(alone()).toEqual([]);
  });
});

describe("mandate expiry", () => {
  const DAY = 24 * 60 * 60 * 1000;
  const mandate = (label: string, until: number | null, revoked: number | null = null) => ({
    key: `${VOTE_KEYS[0]}${label}`,
    label,
    holder: "clerk" as const,
    kinds: ["*"],
    from: 1,
    until: until === null ? null : new Date(Date.now() + until).toISOString(),
    revoked,
    suspected_since: null,
  });

  it("warns only of mandates that end within 30 days", async () => {
    const mandates = [
      mandate("soon", 12 * DAY + 60_000),
      mandate("later", 31 * DAY),
      mandate("over", -DAY),
      mandate("revoked", DAY, 7),
      mandate("ever", null),
    ];
    const view = READY_SESSION.party_view;
    renderPage({ ...freshSession, party_view: view && { ...view, mandates } }, "#/settings/safety");
    const warnings = await screen.findAllByTestId("key-ends");
    expect(warnings.map((w) => w.textContent)).toEqual([expect.stringContaining("“soon” may sign until")]);
    expect(warnings[0]).toHaveTextContent("in 12 days");
    expect(warnings[0]).toHaveTextContent("Nobody is locked out");
  });
});

describe("accessibility of the network (axe)", () => {
  const pages: Array<[string, string, string]> = [
    ["the page", PAGE_URL, "connected-to"],
    ["the operators' page", OPERATORS_URL, "members"],
    ["a vote on a member", "#/form/alliance.member-voted", "field-party"],
    ["a proposal", "#/form/alliance.validators-proposed", "field-changes.0.key"],
    ["an invitation", `${PAGE_URL}?invite=1`, "invite-save"],
  ];
  it.each(pages)("%s has no violations", async (_, hash, ready) => {
    renderPage(freshSession, hash);
    await screen.findByTestId(ready);
    expect(await axeViolations()).toEqual([]);
  });

  it("the proposal vote form has no violations", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, OPERATORS_URL, { decide: refuseAsUnreachable });
    await user.click(await screen.findByTestId(`approve-${PROPOSAL}`));
    await user.click(await screen.findByTestId("vote-anyway"));
    await screen.findByTestId("approve-yes");
    expect(await axeViolations()).toEqual([]);
  });
});

describe("a newer rule set", () => {
  const rules = { current: 1, newest: 2, approved: false, can_approve: true, approving_weight: 1 };

  it("shows approval progress and lets an operator approve", async () => {
    const transport = renderPage(freshSession, OPERATORS_URL, { network: () => ({ ...ALLIANCE_PAGE, rules }) });
    expect(await screen.findByTestId("upgrade")).toHaveTextContent("Approved so far: weight 1, of 3 needed.");
    await userEvent.click(screen.getByRole("button", { name: "Back up and approve rule set 2" }));
    await waitFor(() => expect(requestsOf(transport, "approve-rules")).toHaveLength(1));
  });

  it("says what set 5 brings", async () => {
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, rules: { ...rules, current: 4, newest: 5 } }),
    });
    expect(await screen.findByTestId("upgrade")).toHaveTextContent("Rule set 5 changes how credit scores are");
  });

  it("cannot be approved by members and is hidden once active", async () => {
    renderPage(freshSession, OPERATORS_URL, {
      network: () => ({ ...ALLIANCE_PAGE, rules: { ...rules, can_approve: false } }),
    });
    await screen.findByTestId("upgrade");
    expect(screen.queryByTestId("approve-rules")).toBeNull();
    cleanup();
    renderPage(freshSession, OPERATORS_URL);
    await screen.findByTestId("margin");
    expect(screen.queryByTestId("upgrade")).toBeNull();
  });
});
