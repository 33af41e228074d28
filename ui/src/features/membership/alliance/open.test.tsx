// Tests the screens of an open network: joining without an application, stamping, and the vote on the difficulty.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { NetworkPage } from "../../../api/generated";
import { FIRST_RUN_SESSION, READY_SESSION } from "../../../test/mock-core";
import { renderApp, renderPage } from "../../../test/render";
import { ALLIANCE_PAGE, INVITATION, NEWCOMER, OPERATORS } from "./fixtures";

const OPEN_PAGE: NetworkPage = {
  ...ALLIANCE_PAGE,
  profile: "open",
  members: [],
  stamps: { difficulty: 18, millis: 40, votes: [{ party: OPERATORS[1], name: { en: "Wien" }, difficulty: 20 }] },
};

describe("open network", () => {
  it("warns before joining that nobody is checked", async () => {
    renderPage(FIRST_RUN_SESSION);
    const file = new File([JSON.stringify({ ...INVITATION, open: true })], "invitation.json");
    await userEvent.upload(await screen.findByTestId("first-run-drop-file"), file);
    expect(await screen.findByTestId("invitation")).toHaveTextContent("anybody can register under any name");
    expect(screen.getByTestId("set-up")).toHaveTextContent("Join");
    expect(screen.queryByTestId("extra-contact")).toBeNull();
  });

  it("shows a newcomer the progress of stamping, and no wait for admission", async () => {
    const stamping = { records: 1, seconds: 3 };
    const session = { ...READY_SESSION, shared: true, party: NEWCOMER, party_view: null, stamping };
    renderApp(session, "#/network/operators", { network: () => ({ ...OPEN_PAGE, party: NEWCOMER, operator: false }) });
    expect(await screen.findByTestId("registering")).toBeVisible();
    expect(screen.getByTestId("status-stamping")).toHaveTextContent("1 left, about 3 seconds");
    expect(await screen.findByTestId("difficulty-votes")).toHaveTextContent("Wien votes for 20.");
    expect(screen.queryByTestId("admission")).toBeNull();
    expect(screen.queryByTestId("difficulty-vote")).toBeNull();
  });

  it("offers an operator the value that another has voted for", async () => {
    renderPage(READY_SESSION, "#/network/operators", { network: () => OPEN_PAGE });
    await userEvent.click(await screen.findByTestId("difficulty-vote"));
    expect(await screen.findByTestId("field-difficulty")).toHaveValue("20");
  });
});
