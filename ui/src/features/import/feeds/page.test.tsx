// Tests adding a carrier's endpoint from a preset.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { FeedsPage } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { NEW_SETTING } from "./values";

it("asks only for a preset's secrets, and forgets those typed for another", async () => {
  const oauth = { token_url: "https://line.invalid/token", scope: "", id_header: "Consumer-Key", basic: false };
  const line = { ...NEW_SETTING, name: "Line", url: "https://line.invalid/events", oauth, per_minute: 10 };
  const presets = { line, other: { ...line, name: "Other" } };
  const page = (): FeedsPage => ({ folder: null, folder_failed: null, files: [], endpoints: [], presets });
  const core = renderPage(READY_SESSION, "#/feeds", { feeds: page, "feed-save": page, "feeds-check": page });
  await userEvent.click(await screen.findByTestId("feed-add", {}, { timeout: 9000 }));
  await userEvent.selectOptions(await screen.findByTestId("feed-preset"), "other");
  await userEvent.type(screen.getByTestId("feed-client_secret"), "x");
  await userEvent.selectOptions(screen.getByTestId("feed-preset"), "line");
  expect(screen.queryByTestId("feed-url")).toBeNull();
  expect(screen.getByRole("dialog").textContent).toContain("No carrier was contacted");
  await userEvent.type(screen.getByTestId("feed-client_id"), "a");
  await userEvent.type(screen.getByTestId("feed-client_secret"), "b");
  await userEvent.click(screen.getByTestId("feed-save"));
  const secrets = { client_id: "a", client_secret: "b" };
  expect(requestsOf(core, "feed-save")).toMatchObject([{ setting: line, token: null, secrets }]);
});
