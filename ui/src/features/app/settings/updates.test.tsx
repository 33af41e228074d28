// Tests the section on updates and the notice in the status bar.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Updates } from "../../../api/generated";
import { NO_UPDATES, READY_SESSION } from "../../../test/mock-core";
import { renderApp, renderPage, requestsOf } from "../../../test/render";

it("says that a build has no update source", async () => {
  renderPage(READY_SESSION, "#/settings/computer");
  expect(await screen.findByText(/has no update source/)).toBeVisible();
  expect(screen.queryByTestId("update-check")).toBeNull();
});

it("asks only on request, and offers the installer once it is verified", async () => {
  let state: Updates = { ...NO_UPDATES, source: "https://updates.example/update.json", can_install: true };
  const offer = (file: string | null) => {
    state = { ...state, offer: { version: "0.2.0", notes: { en: "Faster." }, size: 9, file } };
    return state;
  };
  const transport = renderApp(READY_SESSION, "#/settings/computer", {
    updates: () => state,
    "check-update": () => offer(null),
    "download-update": () => offer("/data/setup.exe"),
    "install-update": () => state,
  });
  const check = await screen.findByTestId("update-check");
  expect(requestsOf(transport, "check-update")).toEqual([]);
  expect(screen.queryByTestId("status-update")).toBeNull();
  await userEvent.click(check);
  await screen.findByTestId("status-update");
  await userEvent.click(await screen.findByRole("button", { name: "Install version 0.2.0" }));
  expect(await screen.findByText(/installer was opened/)).toBeVisible();
});
