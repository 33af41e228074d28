// Tests inviting a colleague from Home, and the status line of a colleague's computer.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../../../test/mock-core";
import { renderApp, renderPage, requestsOf } from "../../../../test/render";
import { CLERK_KEY, KEYS_PAGE } from "./fixtures";

it("invites a colleague with three clicks, and asks for a backup place", async () => {
  const user = userEvent.setup();
  const file = { name: "invitation-computer-2.json", content: "", path: null, size: 0 };
  const transport = renderPage({ ...READY_SESSION, sample: false }, "#/", { "colleague-invite": () => file });
  for (const id of ["home-colleague", "role-logistics", "colleague-invite"])
    await user.click(await screen.findByTestId(id));
  expect(await screen.findByTestId("colleague-invited")).toHaveTextContent(file.name);
  expect(requestsOf(transport, "colleague-invite")).toEqual([
    { call: "colleague-invite", name: "", role: "logistics" },
  ]);
  expect(await screen.findByTestId("backup-folder")).toBeVisible();
});

it("does not call a revoked computer up to date", async () => {
  renderApp({ ...READY_SESSION, shared: true, key_standing: "ended" }, "#/");
  expect(await screen.findByTestId("status-asof")).toHaveTextContent("receives nothing new");
});

it("names the role above a form that it does not cover", async () => {
  const ours = { key: CLERK_KEY.key, fingerprint: "", standing: "granted" as const };
  const keys = [{ ...CLERK_KEY, role: "logistics" as const }];
  renderPage({ ...READY_SESSION, key_standing: "granted" }, "#/form/sales.price-list", {
    keys: () => ({ ...KEYS_PAGE, ours, keys }),
  });
  expect(await screen.findByTestId("role-notice")).toHaveTextContent("Logistics");
});
