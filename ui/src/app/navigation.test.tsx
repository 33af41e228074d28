// Tests that the navigation follows the firm's roles.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Session } from "../api/generated";
import { READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

function renderFirm(role: string) {
  const view = READY_SESSION.party_view;
  const party_view = { ...view, profile: { ...view?.profile, roles: [role] } };
  renderApp({ ...READY_SESSION, sample: false, shared: false, party_view } as Session, "#/");
}

const railTexts = async () =>
  within(await screen.findByRole("navigation", { name: "Main pages" }))
    .getAllByRole("link")
    .map((link) => link.textContent);

it("puts an exporter's orders first, and the ledger under Settings", async () => {
  renderFirm("exporter");
  expect(await railTexts()).toEqual(["Home", "Orders", "Shipments", "Goods", "Partners", "Customs", "Settings"]);
  await userEvent.click(screen.getByTestId("nav-more"));
  expect(await railTexts()).toEqual(expect.arrayContaining(["Market", "Credit", "Verify"]));
  expect(await railTexts()).not.toContain("Ledger");
  await userEvent.click(screen.getByTestId("nav-settings"));
  expect(await screen.findByTestId("nav-ledger")).toHaveAttribute("href", "#/ledger");
});

it("puts a forwarder's shipments first", async () => {
  renderFirm("forwarder");
  expect(await railTexts()).toEqual(["Home", "Shipments", "Customs", "Partners", "Settings"]);
});

it("gives a lender a loan as its task, and opens Credit on its portfolio", async () => {
  renderFirm("lender");
  expect(await railTexts()).toEqual(["Home", "Credit", "Orders", "Partners", "Settings"]);
  expect(await screen.findByTestId("home-new-loan")).toBeVisible();
  await userEvent.click(screen.getByTestId("nav-credit"));
  expect(await screen.findByTestId("tab-book")).toHaveAttribute("aria-selected", "true");
  await userEvent.click(screen.getByTestId("tab-file"));
  expect(await screen.findByRole("tab", { name: "My credit file", selected: true })).toBeVisible();
});
