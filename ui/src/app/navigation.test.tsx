// Tests the navigation: it follows the firm's roles, and shows where a page belongs.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { Session } from "../api/generated";
import { navigate, replaceRoute, subjectUrl } from "../shared/navigation/route";
import { lotRow, READY_SESSION } from "../test/mock-core";
import { axeViolations, renderApp, requestsOf } from "../test/render";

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

it.each([
  [[], 0],
  [[{}], 1],
])("shows a portfolio to a firm that is no lender only if it holds something", async (offers, tabs) => {
  const book = vi.fn(() => ({ positions: [], offers, exposures: [], ageing: [] }));
  renderApp(READY_SESSION, "#/credit/promise", { "lending-book": book });
  await screen.findByTestId("tab-promise");
  await waitFor(() => expect(book).toHaveBeenCalled());
  await waitFor(() => expect(screen.queryAllByTestId("tab-book")).toHaveLength(tabs));
});

const crumbTexts = async () =>
  within(await screen.findByTestId("breadcrumbs"))
    .getAllByRole("listitem")
    .map((crumb) => crumb.textContent);

it("shows where a subject belongs, and leads back to its list", async () => {
  renderApp(READY_SESSION, subjectUrl(lotRow(0).subject));
  expect(await crumbTexts()).toEqual(["Goods", "Lots"]);
  expect(screen.getByTestId("nav-goods")).toHaveAttribute("aria-current", "page");
  await userEvent.click(screen.getByRole("link", { name: "Lots" }));
  expect(await screen.findByTestId("tab-lots")).toHaveAttribute("aria-selected", "true");
  expect(screen.queryByTestId("breadcrumbs")).toBeNull();
});

const expectWayBack = (href: string) =>
  waitFor(() => expect(screen.getByTestId("way-back")).toHaveAttribute("href", href));

it("leads back to the pages that the user came from, with their filters", async () => {
  const [first, second] = [lotRow(0).subject, lotRow(1).subject];
  renderApp(READY_SESSION, "#/goods/stock", { "stock-list": () => new Promise(() => {}) });
  fireEvent.change(await screen.findByTestId("list-filter"), { target: { value: "kettle" } });
  navigate(["subject", first]);
  await expectWayBack("#/goods/stock?text=kettle");
  navigate(["subject", second]);
  await expectWayBack(subjectUrl(first));
  await userEvent.click(screen.getByTestId("way-back"));
  await expectWayBack("#/goods/stock?text=kettle");
  await userEvent.click(screen.getByTestId("way-back"));
  expect(await screen.findByTestId("list-filter")).toHaveValue("kettle");
});

it("does not lead back to a finished form, and leads to the list where no page came before", async () => {
  renderApp(READY_SESSION, "#/form/parties.partner-named");
  await expectWayBack("#/parties");
  replaceRoute(["subject", lotRow(0).subject]);
  await expectWayBack("#/goods/lots");
});

it("puts a draft where its form belongs", async () => {
  const drafts = () => [{ id: "d1", kind: "parties.partner-named", form: null, changed: READY_SESSION.time }];
  renderApp(READY_SESSION, "#/draft/d1", { drafts });
  expect(await crumbTexts()).toEqual(["Partners"]);
});

it("has no More for a single page", async () => {
  const view = READY_SESSION.party_view;
  const party_view = { ...view, profile: { ...view?.profile, roles: ["exporter"] } };
  renderApp({ ...READY_SESSION, sample: true, party_view } as Session, "#/");
  expect(await railTexts()).toContain("Parcels");
  expect(screen.queryByTestId("nav-more")).toBeNull();
});

it("keeps language, colours and shortcuts in one menu", async () => {
  const transport = renderApp(READY_SESSION);
  const menu = await screen.findByTestId("language-switch");
  expect(screen.queryByTestId("scheme-switch")).toBeNull();
  await userEvent.click(menu);
  const items = screen.getAllByRole("menuitem").map((item) => item.textContent);
  expect(items).toEqual(["English", "中文", "Deutsch", "Dark colours", "Keyboard shortcuts"]);
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("scheme-switch"));
  expect(requestsOf(transport, "change-settings")).toMatchObject([{ settings: { scheme: "dark" } }]);
});
