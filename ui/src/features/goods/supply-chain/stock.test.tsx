// Tests a count, scrap and a corrected origin from the page of a lot: each takes four actions.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { findAction } from "../../../test/actions";
import { ENTRY, lotDetail, lotRow, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const { subject: lot, number } = lotRow(0);
const pieces = (value: number) => ({ value, scale: 0, unit: "H87" as const });

const elsewhere = { blocked: pieces(0), awaiting_delivery: pieces(0), in_transit: pieces(0) };
const listed = { lot, number, received_in: null, expires: "2025-06-30", on_hand: pieces(100), ...elsewhere };
const product = { product: "product:P", number: "P", name: { en: "Tea" }, remaining: [pieces(100)], lots: [listed] };
const STOCK_LIST = { day: "2025-12-31", total: 1, products: [product] };

function openLot(records: object[] = [], question: object = {}, facts: object = {}) {
  const quantity = pieces(100);
  const review = { review: "r", records, fingerprint: "AB", problems: [] };
  const stock = { lot, number, received_in: null, shipment: null, quantity, booked: quantity, surplus_lots: [] };
  const made = { day: "2026-10-01", kind: "made", lot, number, document: null, record: ENTRY.id };
  return renderPage(READY_SESSION, `#/subject/${encodeURIComponent(lot)}`, {
    open: () => ({ ...lotDetail(lot), ...facts, actions: [{ kind: "supply-chain.corrected", refused: null }] }),
    correction: () => ({ entry: ENTRY, about: lotRow(0), remedy: "void", problem: null }),
    "stock-on-hand": () => ({ remaining: [quantity], totals: [quantity], total: 1, stocks: [stock] }),
    "stock-movements": () => ({ total: 1, rows: [{ ...made, change: quantity, balance: quantity }] }),
    "stock-list": () => STOCK_LIST,
    "review-stock-entry": (request) => ("in_count" in request ? review : { ...review, ...question }),
    "review-lot-correction": () => review,
  });
}

async function reviewAndSign(transport: ReturnType<typeof openLot>) {
  await userEvent.click(screen.getByTestId("review"));
  await userEvent.click(await screen.findByTestId("sign"));
  await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(1));
}

it.each([
  ["count", 0],
  ["scrap", 12],
])("enters a %s of %i", async (reason, count) => {
  const transport = openLot();
  expect((await screen.findByText("Stock", { selector: "dt" })).nextSibling).toHaveTextContent("100 pcs");
  await screen.findByTestId("stock");
  if (reason === "count") expect(await axeViolations()).toEqual([]);
  await userEvent.click(await findAction(`stock-${reason}`));
  await userEvent.type(await screen.findByLabelText(`${number}: 100 pcs in the books`), String(count));
  await reviewAndSign(transport);
  expect(requestsOf(transport, "review-stock-entry")).toMatchObject([
    { reason, lines: [{ lot, quantity: pieces(count), whole_lot: reason === "count" }] },
  ]);
});

it.each(["yes", "no"])("asks whether a later count included dated scrap, and sends %s", async (answer) => {
  const later_counts = [{ lot: number, day: "2025-12-31", counted: pieces(70), booked: pieces(100) }];
  const transport = openLot([], { later_counts });
  await userEvent.click(await findAction("stock-scrap"));
  await userEvent.type(await screen.findByLabelText(`${number}: 100 pcs in the books`), "30");
  await userEvent.type(screen.getByTestId("stock-day"), "29.12.2025");
  await userEvent.click(screen.getByTestId("review"));
  expect(await screen.findByRole("dialog")).toHaveTextContent("70 pcs counted, 100 pcs in the books");
  await userEvent.click(screen.getByTestId(`in-count-${answer}`));
  await screen.findByTestId("sign");
  expect(requestsOf(transport, "review-stock-entry")[1]).toMatchObject({
    day: "2025-12-29",
    in_count: answer === "yes",
  });
});

it("lists the stock of a past day with its expired lots", async () => {
  const transport = renderPage(READY_SESSION, "#/goods/stock", { "stock-list": () => STOCK_LIST });
  await userEvent.click(await screen.findByTestId("more-filters"));
  await userEvent.type(await screen.findByTestId("stock-day"), "31.12.2025");
  await waitFor(() => expect(requestsOf(transport, "stock-list").at(-1)?.day).toBe("2025-12-31"));
  expect(screen.getByRole("row", { name: new RegExp(number) })).toHaveTextContent(/Expired.*100 pcs/);
  expect(await axeViolations()).toEqual([]);
});

it("loads the next products when the last ones come into view", async () => {
  const [product] = STOCK_LIST.products;
  renderPage(READY_SESSION, "#/goods/stock", {
    "stock-list": ({ offset }) => ({ ...STOCK_LIST, total: 21, products: [{ ...product, product: `p${offset}` }] }),
  });
  await screen.findByTestId("row-p20");
  expect(screen.getAllByTestId(/^row-p\d+$/)).toHaveLength(2);
});

it("warns once, above the records, of goods that have not arrived", async () => {
  const consequences = [{ code: "consequence.stock-under-way", values: { number: "SH-2" }, names: {} }];
  openLot(["a", "b"].map((text) => ({ text, payload: ENTRY.payload, consequences, subjects: [], documents: [] })));
  await userEvent.click(await findAction("stock-scrap"));
  await userEvent.type(await screen.findByLabelText(`${number}: 100 pcs in the books`), "1");
  await userEvent.click(screen.getByTestId("review"));
  expect(await screen.findByTestId("review-under-way")).toHaveTextContent("SH-2, which you have not received");
});

it("sends only the changed origin of a lot", async () => {
  const transport = openLot();
  await userEvent.click(await screen.findByTestId("action-supply-chain.corrected"));
  const origin = await screen.findByTestId("field-origin");
  await userEvent.clear(origin);
  await userEvent.type(origin, "Vietnam{Enter}");
  await reviewAndSign(transport);
  expect(requestsOf(transport, "review-lot-correction")[0]?.details).toEqual({ origin: "VN" });
});

const UNSTATED = {
  stocktaking: { day: true, place: true },
  view: {
    ...lotDetail(lot).view,
    at: undefined,
    place: undefined,
    counted: { time: "2026-10-01T02:00:00.000Z", zone: "+08:00" },
  },
};

it.each(["counted_at", "at"])("keeps a lot's day in stock and its day of production apart: %s", async (field) => {
  const transport = openLot([], {}, UNSTATED);
  await userEvent.click(await screen.findByTestId("action-supply-chain.corrected"));
  const day = await screen.findByTestId(`field-${field}`);
  expect(screen.getByTestId("field-place")).toHaveValue("");
  expect(screen.getByTestId("field-at")).toHaveValue("");
  await userEvent.clear(day);
  await userEvent.type(day, "2025-11-30");
  await reviewAndSign(transport);
  expect(Object.keys(requestsOf(transport, "review-lot-correction")[0]?.details ?? {})).toEqual([field]);
});

it.each([
  [{}, true],
  [UNSTATED, false],
])("names only a stated place in a lot's history: %j", async (facts, isNamed) => {
  openLot([], {}, facts);
  const entry = await screen.findByTestId("entry-supply-chain.lot-made");
  expect(entry.textContent?.includes("Changchun")).toBe(isNamed);
});

it("asks for the weight of a whole output", async () => {
  renderPage(READY_SESSION, "#/form/supply-chain.processed");
  expect(await screen.findByTestId("field-outputs.0.net_grams")).toHaveAccessibleName(/Total net weight/);
});

it("does not call a lot OK whose last inspection failed", async () => {
  const detail = lotDetail(lot);
  const at = { time: ENTRY.claimed, zone: "+08:00" };
  const inspections = [{ record: ENTRY.id, outcome: "failed", at }];
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(lot)}`, {
    open: () => ({ ...detail, row: { ...detail.row, status: "failed" }, view: { ...detail.view, inspections } }),
  });
  expect(await screen.findByText(/last inspection of this lot failed/)).toBeVisible();
  expect(screen.queryByTestId("state-ok")).toBeNull();
});
