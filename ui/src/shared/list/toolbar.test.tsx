// Tests what every list shows of its filters and export, and the order in which it opens.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it, onTestFinished, vi } from "vitest";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../test/render";

async function openList(hash: string, chips: Record<string, number>) {
  const transport = renderPage(READY_SESSION, hash, {
    list: () => ({ rows: [lotRow(0)], total: 1, chips }),
    "export-list": () => new Promise(() => {}),
  });
  await screen.findByTestId(`row-${lotRow(0).subject}`);
  return transport;
}

const shownChips = () => screen.queryAllByTestId(/^chip-/).map((chip) => chip.dataset.testid?.slice("chip-".length));
const sortedHeaders = () =>
  [...document.querySelectorAll("[aria-sort$=scending]")].map((head) => [
    head.textContent,
    head.getAttribute("aria-sort"),
  ]);

it("leaves out filters without rows, and folds the rare ones", async () => {
  await openList("#/shipments", { all: 3, open: 1, "eta-slipped": 1, held: 0, cancelled: 2 });
  expect(shownChips()).toEqual(["open", "eta-slipped", "all"]);
  for (const id of ["period", "period-this-month", "filter-party", "numbers"])
    expect(screen.queryByTestId(id)).toBeNull();
  fireEvent.click(screen.getByTestId("more-filters"));
  expect(shownChips()).toEqual(["open", "eta-slipped", "all", "cancelled"]);
  for (const id of ["period", "filter-party", "numbers"]) expect(screen.getByTestId(id)).toBeVisible();
  expect(await axeViolations()).toEqual([]);
});

it("folds the chips that warn last", async () => {
  // A row with room for two chips.
  const layout = vi.spyOn(Element.prototype, "getBoundingClientRect").mockImplementation(function (this: Element) {
    const isWrapped = [...(this.parentElement?.children ?? [])].indexOf(this) >= 2;
    return new DOMRect(0, isWrapped ? 40 : 0, 800, 30);
  });
  onTestFinished(() => layout.mockRestore());
  await openList("#/orders?chip=sales", { all: 9, sales: 5, "due-to-ship": 2, purchases: 4, late: 1 });
  expect(shownChips()).toEqual(["sales", "late"]);
});

it("never folds a filter that is in use, even one without rows", async () => {
  await openList("#/shipments?chip=cancelled&from=2027-01-01&to=2027-01-31", { all: 3 });
  expect(shownChips()).toEqual(["all", "cancelled"]);
  expect(screen.getByTestId("period")).toHaveTextContent("This month");
  expect(screen.queryByTestId("filter-party")).toBeNull();
});

it("takes a typed period, and keeps it while the text is no date", async () => {
  const transport = await openList("#/shipments?from=2027-01-01", { all: 3 });
  fireEvent.click(screen.getByTestId("period"));
  const end = await screen.findByLabelText("To");
  const period = () => requestsOf(transport, "list").at(-1)?.period;
  fireEvent.change(end, { target: { value: "24 Jan" } });
  await expect.poll(period).toEqual({ from: "2027-01-01", to: "2027-01-24" });
  fireEvent.change(end, { target: { value: "03/04/2027" } });
  expect(end).toBeInvalid();
  expect(period()).toEqual({ from: "2027-01-01", to: "2027-01-24" });
});

it("offers both formats behind one export button", async () => {
  const transport = await openList("#/orders/invoices", { all: 1 });
  expect(screen.queryByTestId(/^export-/)).toBeNull();
  fireEvent.click(screen.getByTestId("export"));
  fireEvent.click(await screen.findByTestId("export-csv"));
  await waitFor(() => expect(requestsOf(transport, "export-list")).toMatchObject([{ format: "csv" }]));
});

it("shows only the first step of an empty list", async () => {
  renderPage(READY_SESSION, "#/goods/products", { list: () => ({ rows: [], total: 0, chips: {} }) });
  await waitFor(() => expect(document.querySelector(".sr-list .sr-empty button")).not.toBeNull());
  expect(document.querySelectorAll(".sr-list :is(button, input)")).toHaveLength(1);
});

it.each([
  ["#/orders", "date", "Date"],
  ["#/orders/invoices", "date", "Date"],
  ["#/orders/contracts", "number", "Number"],
  ["#/goods/lots", "date", "Made on"],
  ["#/shipments", "number", "Number"],
  ["#/credit/guarantees", "due", "Valid until"],
])("opens %s with the newest %s first", async (hash, sort, header) => {
  const transport = await openList(hash, { all: 1 });
  expect(requestsOf(transport, "list").find(({ limit }) => limit > 1)).toMatchObject({ sort, descending: true });
  expect(sortedHeaders()).toEqual([[header, "descending"]]);
});

it("shows the column that sorts a list, although the user once hid it", async () => {
  localStorage.setItem("sealroad-columns-lots", JSON.stringify(["status"]));
  await openList("#/goods/lots", { all: 1 });
  expect(sortedHeaders()).toEqual([["Made on", "descending"]]);
});
