// Tests joining by application: the terms shown before, the applicant's status, and the operators' list.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it, vi } from "vitest";
import type { OwnApplication, PendingDecision } from "../../../api/generated";
import { FIRST_RUN_SESSION, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../test/render";
import { ALLIANCE_PAGE, INVITATION, NEWCOMER, VOTE_KEYS } from "./fixtures";

const CODE = "1732 37d6 17bc 0519";
const OWN: OwnApplication = {
  kind: "member",
  code: CODE,
  stage: "received",
  contact: "",
  received: 3,
  validators: 4,
  votes: 1,
  needed: 2,
  declined_by: [],
};
const WAITING_SESSION = { ...READY_SESSION, party: NEWCOMER, party_view: null };
const WAITING_PAGE = { ...ALLIANCE_PAGE, party: NEWCOMER, operator: false };

const applicant = (number: number, name: string, kind: PendingDecision["kind"]): PendingDecision => ({
  id: `id-${number}`,
  number,
  kind,
  name: { en: name },
  party: NEWCOMER,
  key: NEWCOMER,
  code: CODE,
  country: "AT",
  contact: "Ms Huber, +43 1 234",
  addresses: [],
  since: null,
  member: false,
  votes: 0,
  needed: 2,
  voted: false,
});

async function openInvitation(members: object) {
  const user = userEvent.setup();
  const joined = () => WAITING_SESSION;
  const transport = renderPage(FIRST_RUN_SESSION, "#/", { "set-up": joined, "join-firm": joined });
  const file = new File([JSON.stringify({ ...INVITATION, ...members })], "invitation.json");
  await user.upload(await screen.findByTestId("first-run-drop-file"), file);
  return { user, transport };
}

describe("applying", () => {
  const checkpoint = { validators: [{ key: VOTE_KEYS[1] }] };

  it("names the current validators and warns of a network under rule set 1", async () => {
    await openInvitation({ checkpoint });
    const shown = await screen.findByTestId("invitation");
    expect(shown).toHaveTextContent("anybody with an invitation can read every record");
    expect(shown).toHaveTextContent(INVITATION.seats[1]?.name ?? "missing");
    expect(shown).not.toHaveTextContent(INVITATION.seats[0]?.name ?? "");
  });

  it("proposes the country of a German or Chinese system", async () => {
    const language = vi.spyOn(navigator, "language", "get").mockReturnValue("de-AT");
    await openInvitation({ checkpoint, rules: 2 });
    expect(await screen.findByTestId("field-country")).toHaveValue("Austria (AT)");
    language.mockRestore();
  });

  it("takes a name, a country and a passphrase below the terms of a confidential network", async () => {
    const { user, transport } = await openInvitation({ checkpoint, rules: 2 });
    expect(await screen.findByTestId("invitation")).toHaveTextContent("Other members see only what you publish");
    expect(await axeViolations()).toEqual([]);
    await user.type(screen.getByTestId("field-name"), "Wolle");
    await user.type(screen.getByTestId("field-country"), "Germany (DE)");
    await user.click(await screen.findByRole("option", { name: "Germany (DE)" }));
    await user.type(screen.getByTestId("field-passphrase"), "long enough{Enter}");
    await waitFor(() => expect(requestsOf(transport, "set-up")[0]?.profile.roles).toEqual(["buyer"]));
  });

  it("needs no id on a second computer", async () => {
    const { user, transport } = await openInvitation({ firm: { name: "Wolle", party: NEWCOMER } });
    await user.type(await screen.findByTestId("field-label"), "Sales 2");
    expect(screen.queryByTestId("field-party")).toBeNull();
    await user.type(screen.getByTestId("field-passphrase"), "long enough{Enter}");
    expect(requestsOf(transport, "join-firm")).toMatchObject([{ party: NEWCOMER, label: "Sales 2" }]);
  });

  it("shows the votes and the code, a refusal, and the admission", async () => {
    const page = { own: OWN, pending: [] };
    const transport = renderApp(WAITING_SESSION, "#/", {
      network: () => WAITING_PAGE,
      applications: () => ({ ...page }),
      apply: () => page,
    });
    expect(await screen.findByTestId("application-stage")).toHaveTextContent("3 of 4 validators. Votes: 1 of 2");
    expect(screen.getByTestId("application-code")).toHaveTextContent(CODE);
    expect(screen.queryByTestId("admission-party")).toBeNull();
    page.own = { ...OWN, stage: "declined", declined_by: [{ en: "Bern" }] };
    transport.emit({ event: "session" });
    await userEvent.click(await screen.findByTestId("apply-again"));
    expect(screen.getByTestId("admission")).toHaveTextContent("Declined by Bern.");
    expect(requestsOf(transport, "apply")).toHaveLength(1);
    transport.session = READY_SESSION;
    transport.emit({ event: "session" });
    expect(await screen.findByTestId("admitted")).toHaveTextContent("Your company is admitted");
  });
});

describe("founding", () => {
  it("ends at the invitation", async () => {
    const user = userEvent.setup();
    const transport = renderPage(FIRST_RUN_SESSION);
    transport.overrides["found-network"] = () => {
      transport.session = READY_SESSION;
      return READY_SESSION;
    };
    await user.click(await screen.findByTestId("first-run-found"));
    await user.type(await screen.findByTestId("field-name"), "Bern");
    await user.type(screen.getByTestId("field-country"), "Germany (DE)");
    await user.click(await screen.findByRole("option", { name: "Germany (DE)" }));
    await user.type(screen.getByTestId("extra-address"), "bern.example:4747");
    await user.type(screen.getByTestId("field-passphrase"), "long enough{Enter}");
    await user.click(await screen.findByTestId("safeguards-leave"));
    expect(await screen.findByTestId("invite-save")).toBeVisible();
    expect(requestsOf(transport, "found-network")).toMatchObject([{ name: null, address: "bern.example:4747" }]);
  });
});

describe("deciding", () => {
  const pending = [applicant(1, "Wien", "validator"), applicant(2, "Graz", "member"), applicant(3, "Gate", "device")];

  const page = { ...ALLIANCE_PAGE, rules: { ...ALLIANCE_PAGE.rules, current: 4, newest: 4 } };

  it("votes on an applicant's admission and on the proposal of its validator together", async () => {
    const member = applicant(1, "Wien", "member");
    const proposal = { ...applicant(2, "+ Wien", "proposal"), offers: [member.id] };
    const transport = renderPage(READY_SESSION, "#/network/operators", {
      applications: () => ({ own: null, pending: [member, proposal] }),
      decide: () => ({ records: [] }),
    });
    const approve = await screen.findByTestId("decide-yes-1");
    expect(approve).toHaveTextContent("Admit as a validator");
    await userEvent.click(approve);
    expect(requestsOf(transport, "decide")).toMatchObject([{ ids: [member.id, proposal.id], answer: "yes" }]);
  });

  it("vouches at admission only if asked to, and only once", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, "#/network/operators", {
      network: () => page,
      applications: () => ({ own: null, pending }),
      decide: () => ({ records: [] }),
    });
    const trader = await screen.findByRole("checkbox", { name: "As a trading member" });
    expect(trader).not.toBeChecked();
    await user.click(trader);
    await user.click(screen.getByTestId("decide-yes-2"));
    expect(requestsOf(transport, "decide")).toMatchObject([{ vouch_trader: true, vouch_inspector: false }]);
    await waitFor(() => expect(trader).not.toBeChecked());
  });

  it("changes our word from the list of members, starting from what it is", async () => {
    const user = userEvent.setup();
    const members = page.members.map((member) => ({ ...member, vouchers: { trader: [], inspector: [page.party] } }));
    const transport = renderPage(READY_SESSION, "#/network/operators", { network: () => ({ ...page, members }) });
    expect(await screen.findByTestId(`member-${NEWCOMER}`)).toHaveTextContent(/as an inspector.*only while/);
    await user.click(screen.getByTestId(`vouch-${NEWCOMER}`));
    await user.click(await screen.findByTestId("field-trader"));
    await user.click(await screen.findByRole("option", { name: "We vouch for it" }));
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    const body = { party: NEWCOMER, trader: true, inspector: true };
    expect(requestsOf(transport, "review").at(-1)?.payloads).toEqual([{ kind: "alliance.member-vouched.1", body }]);
  });

  it("answers one applicant with a click, several together, and a computer by its form", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, "#/network/operators", {
      applications: () => ({ own: null, pending }),
      decide: () => ({ records: [] }),
    });
    expect(await screen.findByTestId("decision-1")).toHaveTextContent(CODE);
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("decide-no-2"));
    await user.click(screen.getByTestId("decide-select-all"));
    await waitFor(() => expect(screen.getByTestId("decide-selected-yes")).toBeEnabled());
    await user.click(screen.getByTestId("decide-selected-yes"));
    expect(requestsOf(transport, "decide").map(({ ids, answer }) => [ids, answer])).toEqual([
      [["id-2"], "no"],
      [["id-1", "id-2"], "yes"],
    ]);
    await waitFor(() => expect(screen.getByTestId("decide-yes-3")).toBeEnabled());
    await user.click(screen.getByTestId("decide-yes-3"));
    expect(await screen.findByTestId("field-key")).toHaveValue(NEWCOMER);
    expect(screen.getByTestId("field-label")).toHaveValue("Gate");
  });
});
