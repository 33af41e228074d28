// Tests the columns, filters and badges of the shipment, product and partner lists.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { Row, RowFigures } from "../../api/generated";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { renderPage, requestsOf } from "../../test/render";
import { presetPeriod } from "./ListTools";

async function openList(hash: string, own: Partial<Row>, chips: Record<string, number> = {}) {
  const row: Row = { ...lotRow(0), status: "ok", single_sourced: false, ...own };
  const transport = renderPage(READY_SESSION, hash, {
    list: () => ({ rows: [row], total: 1, chips: { all: 1, ...chips } }),
  });
  const line = await screen.findByTestId(`row-${row.subject}`);
  const heads = screen.getAllByRole("columnheader").map((head) => head.textContent);
  return {
    line,
    heads,
    chip: () =>
      requestsOf(transport, "list")
        .filter(({ limit }) => limit > 1)
        .at(-1)?.chip,
  };
}

it("shows trade columns and only open shipments by default", async () => {
  const references = { other: { en: "Weber" }, code: "TSTU1000019", bill_of_lading: "COSU6", reference: "PO-7" };
  const { line, heads, chip } = await openList(
    "#/shipments",
    { type: "shipment", status: "packed", ...references },
    { cancelled: 1 },
  );
  expect(heads.slice(3)).toEqual([
    "ETA",
    "Customer / supplier",
    "Train/ship",
    "Container",
    "B/L",
    "Reference",
    "Departure",
  ]);
  expect(line).toHaveTextContent("WeberTSTU1000019COSU6PO-7");
  expect(chip()).toBe("open");
  await userEvent.click(screen.getByTestId("more-filters"));
  expect(screen.queryByTestId("chip-pending")).toBeNull();
  await userEvent.setup().click(screen.getByTestId("chip-cancelled"));
  expect(chip()).toBe("cancelled");
});

it("shows what tells a customer from its namesakes", async () => {
  const row: Row = { ...lotRow(0), type: "shipment", other: { en: "Weber" } };
  renderPage(READY_SESSION, "#/shipments", {
    list: () => ({ rows: [row], marks: [{ other: "K-2" }], total: 1, chips: {} }),
  });
  expect(await screen.findByTestId(`row-${row.subject}`)).toHaveTextContent("Weber · K-2");
});

it("marks unconfirmed rows and offers a filter for them", async () => {
  const { line } = await openList("#/shipments", { type: "shipment", status: "packed", pending: true }, { pending: 1 });
  expect(within(line).getByTestId("state-pending")).toHaveTextContent("Not yet recorded");
  await userEvent.click(screen.getByTestId("more-filters"));
  expect(screen.getByTestId("chip-pending")).toHaveTextContent("1");
});

it("does not mark a product with recalled lots as OK", async () => {
  const { line, heads, chip } = await openList("#/goods/products", { type: "product", hs: "940521", recalled_lots: 2 });
  expect(heads.slice(0, 4)).toEqual(["Number", "Name", "In stock", "HS code"]);
  expect(line).toHaveTextContent(/940521.*Recall in 2 lots/);
  expect(within(line).queryByTestId("state-ok")).toBeNull();
  expect(chip()).toBe("active");
});

it.each([
  [{ type: "partner", number: "K-20260101" }, true],
  [{ type: "partner", number: "Weber-1a2b3c4d", generated_number: true }, false],
  [{ type: "party", number: "did:key:z6Mk" }, false],
])("shows the number of %o only if user-assigned", async (row, shown) => {
  const { line } = await openList("#/parties", row);
  expect(line.textContent?.includes(row.number.slice(0, 7))).toBe(shown);
});

it("shows the balances of unpaid invoices and exports the list as filtered and sorted", async () => {
  Object.assign(URL, { createObjectURL: () => "blob:list", revokeObjectURL: () => undefined });
  const download = vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => undefined);
  const row: Row = { ...lotRow(0), type: "invoice", status: "open" };
  const trade = [{ balance: { amount: 123_450, currency: "USD" }, days_late: 12 }];
  const transport = renderPage(READY_SESSION, "#/orders/invoices?from=2027-03-01", {
    list: () => ({ rows: [row], trade, total: 1, chips: { all: 2, unpaid: 1 } }),
    "export-list": () => ({ name: "Invoices.xlsx", content: "UEs=", path: null, size: 2 }),
  });
  expect(await screen.findByTestId(`row-${row.subject}`)).toHaveTextContent(/USD.1,234\.5012/);
  const user = userEvent.setup();
  await user.click(screen.getByRole("button", { name: "Balance" }));
  await user.click(screen.getByTestId("export"));
  await user.click(await screen.findByTestId("export-xlsx"));
  await waitFor(() => expect(download).toHaveBeenCalledOnce());
  expect(requestsOf(transport, "export-list")[0]).toMatchObject({
    format: "xlsx",
    query: { table: "invoices", chip: "unpaid", sort: "balance", period: { from: "2027-03-01" } },
  });
  download.mockRestore();
});

it("counts months across the turn of a year", () => {
  expect(presetPeriod("last-month", new Date(2028, 0, 31))).toEqual({ from: "2027-12-01", to: "2027-12-31" });
  expect(presetPeriod("this-month", new Date(2028, 1, 1))).toEqual({ from: "2028-02-01", to: "2028-02-29" });
});

it("shows a rolled container and an estimated last free day on the board", async () => {
  const working = { code: "rolled", label: "containers.status.rolled", count: 1, total: 2, lateness: null };
  const transport = { working, origin: { name: "Yantian" }, destination: { name: "Hamburg" } } as never;
  const row = { ...lotRow(0), type: "shipment", status: "under-way", code: "B", transport };
  const lines = [
    { containers: ["A"], working, conveyance: "HORIZON" },
    { containers: ["B"], working: { label: "containers.status.in-transit" }, conveyance: "MERIDIAN" },
  ];
  const freight = {
    lines,
    free_time: [{ container: "B", next: "discharged", demurrage: { last_day: "2027-02-03", is_estimated: true } }],
  };
  renderPage(READY_SESSION, "#/shipments?chip=in-transit", {
    list: () => ({ rows: [row], trade: [{ freight: freight as never }], total: 1, chips: { rolled: 1 } }),
  });
  expect(await screen.findByTestId(`row-${row.subject}`)).toHaveTextContent(/Rolled 1\/2.*HORIZON \+1A.*~.*Feb.*…B/);
  expect(screen.getByTestId("chip-rolled")).toBeVisible();
  expect(screen.getByTestId("chip-working-in-transit")).toHaveAttribute("aria-pressed", "true");
});

it("marks the last free day of the container that is still in the terminal", async () => {
  const rows = [0, 1].map((index) => ({ ...lotRow(index), type: "shipment", status: "at-place" }));
  const returned = { next: null, demurrage: { last_day: "2026-12-20", days_over: 2 } };
  const waiting = { next: "gate-out", demurrage: { last_day: "2026-12-23", days_over: 6 } };
  const trade = [[returned, waiting], [returned]].map((free_time) => ({
    freight: { lines: [], free_time, customer: "Qinling" } as never,
  }));
  const transport = renderPage(READY_SESSION, "#/shipments", {
    list: () => ({ rows, trade, total: 2, chips: { late: 1 } }),
  });
  expect(await screen.findByTitle("2026-12-23")).toHaveClass("sr-warn");
  expect(screen.queryByTitle("2026-12-20")).toBeNull();
  expect(screen.getAllByText("Qinling")).toHaveLength(2);
  await userEvent.setup().click(screen.getByTestId("chip-late"));
  await waitFor(() => expect(requestsOf(transport, "train-page").at(-1)).toMatchObject({ query: { chip: "late" } }));
});

it("lists other companies' lots only on request, with their owner", async () => {
  const own = { ...lotRow(0), subject: `lot:${READY_SESSION.party}:L-1` };
  const other = { ...lotRow(1), subject: "lot:did:key:other:L-1", owner: { en: "Yongkang Flask" } };
  const transport = renderPage(READY_SESSION, "#/goods/lots", {
    list: ({ by }) => ({ rows: by ? [own] : [own, other], total: by ? 1 : 2, chips: {} }),
  });
  await userEvent.click(await screen.findByTestId("more-filters"));
  const box = await screen.findByTestId("other-goods");
  await waitFor(() => expect(screen.queryByTestId(`row-${other.subject}`)).toBeNull());
  await userEvent.click(box);
  expect(await screen.findByTestId(`row-${other.subject}`)).toHaveTextContent("Yongkang Flask");
  expect(requestsOf(transport, "list").at(-1)).toMatchObject({ our_stock: true });
  await userEvent.click(screen.getByTestId("more-filters"));
  expect(box).toBeVisible();
});

it("keeps a partner's balances beside an open page, and sorts by the largest first", async () => {
  const rows = [0, 1].map((index) => ({ ...lotRow(index), type: "partner" }));
  const settled: Partial<RowFigures> = { receivable: [], overdue: [], payable: [] };
  const receivable = [
    { amount: 50_000, currency: "EUR" },
    { amount: 1_250, currency: "USD" },
  ];
  const transport = renderPage(READY_SESSION, `#/parties?open=${lotRow(0).subject}`, {
    list: () => ({ rows, total: 2, chips: {} }),
    "list-figures": () =>
      [
        { ...settled, receivable },
        { ...settled, is_incomplete: true },
      ] as RowFigures[],
  });
  expect(await screen.findByTestId("cell-receivable")).toHaveTextContent(/EUR.500\.00USD.12\.50/);
  expect(screen.getByTestId(`row-${lotRow(1).subject}`)).toHaveTextContent("?");
  await userEvent.click(screen.getByText("Owes us"));
  expect(requestsOf(transport, "list").at(-1)).toMatchObject({ sort: "receivable", descending: true });
});

it("shows the ETA of another container if the first has none", async () => {
  const row = { ...lotRow(0), type: "shipment", status: "under-way" };
  const working = { label: "containers.status.in-transit" };
  const lines = [
    { containers: ["A"], working, eta: null },
    { containers: ["B"], working, eta: { time: "2027-01-20T12:00:00Z", offset: 0 } },
  ];
  const trade = [{ freight: { lines, free_time: [] } as never }];
  renderPage(READY_SESSION, "#/shipments", { list: () => ({ rows: [row], trade, total: 1, chips: {} }) });
  const cells = within(await screen.findByTestId(`row-${row.subject}`)).getAllByRole("gridcell");
  expect(cells[3]).toHaveTextContent(/^20 Jan 2027$/);
});
