// Tests selecting rows, pasted numbers, saved views and editing several rows.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { RowTransport, SavedView } from "../../api/generated";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../test/render";
import { parseNumbers } from "./Filters";
import { presetPeriod } from "./ListTools";

const tickOf = (n: number) => screen.findByTestId(`tick-${lotRow(n).subject}`);
const expectSelected = (count: number) =>
  waitFor(() => expect(screen.getByTestId("selection-count")).toHaveTextContent(`${count} selected`));

it("selects a range and all that match, exports them, and ends the selection with the filter", async () => {
  const transport = renderPage(READY_SESSION, "#/goods/lots", { "export-list": () => new Promise(() => {}) });
  fireEvent.click(await tickOf(1));
  fireEvent.click(await tickOf(3), { shiftKey: true });
  await expectSelected(3);
  expect(screen.queryByTestId("beside")).toBeNull();
  expect(await axeViolations()).toEqual([]);
  fireEvent.click(screen.getByTestId("selection-export"));
  fireEvent.click(await screen.findByTestId("selection-export-xlsx"));
  const subjects = [1, 2, 3].map((n) => lotRow(n).subject);
  await waitFor(() => expect(requestsOf(transport, "export-list")[0]?.query.filter).toEqual({ subjects }));
  fireEvent.click(screen.getByTestId("tick-all"));
  await expectSelected(250);
  fireEvent.click(screen.getByTestId("more-filters"));
  fireEvent.click(screen.getByTestId("chip-single-sourced"));
  await waitFor(() => expect(screen.queryByTestId("selection")).toBeNull());
});

it("follows a link to all shipments of a train, and refuses to select too many", async () => {
  let total = 1;
  const transport = renderPage(READY_SESSION, "#/shipments?conveyance=X8153&run=none&select=all", {
    list: () => ({ rows: [lotRow(0)], total, chips: { all: total } }),
  });
  await expectSelected(1);
  expect(requestsOf(transport, "list").at(-1)?.filter).toEqual({ conveyance: "X8153", run: "" });
  total = 5_001;
  fireEvent.click(screen.getByRole("button", { name: "Remove filter: X8153" }));
  await waitFor(() => expect(screen.queryByTestId("selection")).toBeNull());
  fireEvent.click(screen.getByTestId("tick-all"));
  expect(await screen.findByText(/at most 5,?000 entries/)).toBeVisible();
});

it("filters by a pasted column among all shipments and names the numbers not found", async () => {
  const transport = renderPage(READY_SESSION, "#/shipments", {
    list: ({ filter }) => ({ rows: [lotRow(0)], total: 1, chips: { all: 1 }, not_found: filter?.numbers?.slice(1) }),
  });
  const user = userEvent.setup();
  await user.click(await screen.findByTestId("list-filter"));
  await user.paste("TBJU 347514 0\r\nBL-9\r\nBL-9\r\n");
  expect(await screen.findByTestId("not-found")).toHaveTextContent("1 not found: BL-9");
  const numbers = ["TBJU 347514 0", "BL-9"];
  expect(requestsOf(transport, "list").at(-1)).toMatchObject({ chip: "all", text: "", filter: { numbers } });
  expect(parseNumbers("TBJU3475140 TBJU4180312，PO 457000")).toEqual(["TBJU3475140", "TBJU4180312", "PO 457000"]);
});

it("keeps the text filter in the address to which a form returns", async () => {
  const transport = renderPage(READY_SESSION, "#/goods/lots?text=L");
  await userEvent.type(await screen.findByTestId("list-filter"), "-7");
  await waitFor(() => expect(window.location.hash).toBe("#/goods/lots?text=L-7"));
  expect(requestsOf(transport, "list").at(-1)?.text).toBe("L-7");
  fireEvent.click(screen.getByTestId("more-filters"));
  fireEvent.click(await screen.findByTestId("chip-single-sourced"));
  expect(window.location.hash).toContain("text=L-7");
});

it("leaves Escape to an open dialog, also when the focus is outside it", async () => {
  renderApp(READY_SESSION, "#/goods/lots");
  fireEvent.click(await tickOf(1));
  await expectSelected(1);
  fireEvent.keyDown(document.body, { key: "?" });
  await screen.findByRole("dialog");
  fireEvent.keyDown(document.body, { key: "Escape" });
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  await expectSelected(1);
});

it("saves a view and restores it with the present month", async () => {
  const query = { table: "lots", text: "", chip: "recalled", sort: "number", descending: false } as const;
  const stored: SavedView = { name: "Recalls", query, columns: ["status"], relative_period: "this-month" };
  const transport = renderPage(READY_SESSION, "#/goods/lots", { "saved-views": () => [stored], "save-view": () => [] });
  fireEvent.click(await screen.findByTestId("views"));
  fireEvent.click(await screen.findByTestId("view-open"));
  const period = presetPeriod("this-month", new Date());
  await waitFor(() => expect(requestsOf(transport, "list").at(-1)).toMatchObject({ ...query, period }));
  expect(screen.getAllByRole("columnheader")).toHaveLength(2);
  fireEvent.click(screen.getByTestId("views"));
  fireEvent.change(await screen.findByTestId("view-name"), { target: { value: "Recalls" } });
  fireEvent.click(screen.getByTestId("view-save"));
  await waitFor(() => expect(requestsOf(transport, "save-view")[0]?.view).toMatchObject(stored));
});

it("previews one change for the selected products and signs that review", async () => {
  const transport = renderPage(READY_SESSION, "#/goods/products", {
    "edit-rows": () => ({
      review: "r7",
      changed: [{ row: lotRow(0), before: "853952" }],
      unchanged: 1,
      passed_over: 0,
    }),
  });
  for (const n of [0, 1]) fireEvent.click(await tickOf(n));
  fireEvent.click(screen.getByTestId("edit-rows"));
  fireEvent.change(await screen.findByTestId("edit-value"), { target: { value: "9405.21" } });
  expect(await screen.findByTestId("edit-preview")).toHaveTextContent(/now 853952.*Need no change: 1/);
  expect(requestsOf(transport, "edit-rows")[0]?.change).toEqual({ hs: "9405.21" });
  fireEvent.click(screen.getByTestId("edit-confirm"));
  await waitFor(() => expect(screen.queryByTestId("selection")).toBeNull());
  expect(requestsOf(transport, "sign")[0]?.review).toBe("r7");
});

it("shows a shipment's hold before its place", async () => {
  const origin = { name: "Xi'an" };
  const destination = { name: "Duisburg" };
  const transport = { consignor: {}, consignee: {}, origin, destination, held: true } as RowTransport;
  const facts = { number: "XCA2612-041/02", place: { en: "Alashankou" }, exceptions: 1, pending: true, transport };
  const row = {
    ...lotRow(0),
    type: "shipment",
    status: "at-place",
    recalled: false,
    single_sourced: false,
    due: null,
    ...facts,
  };
  renderPage(READY_SESSION, "#/shipments", { list: () => ({ rows: [row], total: 1, chips: { all: 1 } }) });
  const line = await screen.findByTestId(`row-${row.subject}`);
  const chips = [...line.querySelectorAll(".sr-chip")].map((chip) => chip.textContent);
  expect(chips).toEqual(["Held", "At Alashankou", "Not yet recorded"]);
});

it("opens the selected row with Enter while the filtered rows are loading", async () => {
  const { subject } = lotRow(0);
  renderPage(READY_SESSION, "#/goods/lots", {
    list: ({ text }) => (text ? new Promise(() => {}) : { rows: [lotRow(0)], total: 1, chips: { all: 1 } }),
  });
  fireEvent.click(await screen.findByTestId(`row-${subject}`));
  fireEvent.change(screen.getByTestId("list-filter"), { target: { value: "L" } });
  await waitFor(() => expect(screen.queryByTestId(`row-${subject}`)).toBeNull());
  fireEvent.keyDown(document.body, { key: "Enter" });
  expect(window.location.hash).toBe(`#/subject/${encodeURIComponent(subject)}`);
});
