// Tests the page of a purchase.

import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { OrderView } from "../../../api/generated";
import { FORMS } from "../../../app/features";
import { subjectUrl } from "../../../shared/route";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderApp, requestsOf } from "../../../test/render";
import * as M from "./fixtures";

const PURCHASE: Partial<OrderView> = { seller: { partner: `partner:${ME}:S` }, invoices: [], complete: true };

function renderPaid(total: number, parts = {}, row = {}) {
  const order = { currency: "EUR", total: 900, invoiced: 0, uninvoiced: 900, deposits: [] };
  const invoice = {
    number: "R-1",
    day: "2020-01-01",
    due: "2020-02-01",
    currency: "EUR",
    total,
    credited: 0,
    open: total,
  };
  const rows = () => [
    { invoice: { ...invoice, ...parts }, order: M.ORDER, is_entered: true, is_marked_paid: true, postings: {}, ...row },
  ];
  return renderApp(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail(PURCHASE),
    billing: () => ({ order, invoices: [], bank: null }),
    "supplier-invoices": () => ({ rows: rows(), total: 1, open: [] }),
    "supplier-posting-add": () => Promise.reject({ code: "supplier-posting.repeated", values: {}, retry: false }),
    "supplier-invoice-save": () =>
      Promise.reject({
        code: "supplier-invoice.elsewhere",
        field: "number",
        values: { value: "R-2", number: "PO-2" },
        retry: false,
      }),
  });
}

it("enters the invoice for the rest, and repeats a number only when told to", async () => {
  const transport = renderPaid(300);
  await screen.findByTestId("stated-invoices");
  expect(screen.getByTestId("order-invoices")).toHaveTextContent(/InvoicedEUR.3\.00Not invoiced yetEUR.6\.00/);
  expect(screen.getByTestId("order-steps").lastChild).toHaveTextContent("next");
  fireEvent.click(screen.getByText("Enter supplier invoice"));
  for (const [name, value] of Object.entries({ number: "R-2", day: "2020-03-02", total: "6" }))
    fireEvent.change(await screen.findByTestId(`field-${name}`), { target: { value } });
  fireEvent.click(screen.getByTestId("supplier-invoice-save"));
  fireEvent.click(await screen.findByText("Save anyway"));
  const invoice = { number: "R-2", day: "2020-03-02", due: "2020-04-01", total: { amount: 600, currency: "EUR" } };
  await waitFor(() =>
    expect(requestsOf(transport, "supplier-invoice-save")).toMatchObject([
      { invoice, allow_repeat: false },
      { invoice, allow_repeat: true },
    ]),
  );
});

it("shows a paid purchase as paid, and removes its invoice", async () => {
  const transport = renderPaid(900);
  fireEvent.click(await screen.findByTestId("supplier-invoice-correct"));
  expect(screen.getByTestId("order-steps").lastChild).toHaveTextContent("done");
  fireEvent.click(await screen.findByText("Remove"));
  fireEvent.click(screen.getByText("Remove invoice R-1"));
  const removal = { call: "supplier-invoice-save", order: M.ORDER, replaces: "R-1" };
  await waitFor(() => expect(requestsOf(transport, "supplier-invoice-save")).toEqual([removal]));
});

it.each([
  [500, "payment"],
  [-500, "refund"],
])("proposes to settle %i with a %s, and removes an earlier payment", async (open, kind) => {
  const postings = { a1: { kind: "payment", day: "2020-01-05", amount: 400 } };
  const transport = renderPaid(900, { open }, { postings, is_marked_paid: false });
  fireEvent.click(await screen.findByTestId("supplier-postings"));
  fireEvent.click(await screen.findByText("Remove"));
  fireEvent.click(screen.getByText("Yes, remove"));
  await waitFor(() => expect(requestsOf(transport, "supplier-posting-remove")).toMatchObject([{ id: "a1" }]));
  fireEvent.click(screen.getByTestId("posting-save"));
  fireEvent.click(await screen.findByText("Save anyway"));
  await waitFor(() =>
    expect(requestsOf(transport, "supplier-posting-add")).toMatchObject([
      { confirmed: false },
      { posting: { kind, amount: 500 }, confirmed: true },
    ]),
  );
});

it("does not overwrite an amount that a colleague has just changed", async () => {
  const parts = { total: 900 };
  const transport = renderPaid(900, parts);
  fireEvent.click(await screen.findByTestId("supplier-invoice-correct"));
  fireEvent.change(await screen.findByTestId("field-total"), { target: { value: "2" } });
  Object.assign(parts, { total: 400 });
  act(() => transport.emit({ event: "touched", subjects: [] }));
  await waitFor(() => expect(screen.getByTestId("stated-invoices")).toHaveTextContent("4.00"));
  fireEvent.click(screen.getByTestId("supplier-invoice-save"));
  await screen.findByText(/A colleague has just changed this to 4/);
  expect(requestsOf(transport, "supplier-invoice-save")).toEqual([]);
});

it("warns of invoices above the value of the goods", async () => {
  renderPaid(9000);
  expect(await screen.findByText(/exceed the value of the goods by EUR.81\.00/)).toBeInTheDocument();
  fireEvent.click(await screen.findByTestId("supplier-postings"));
  expect(await screen.findByRole("dialog")).toHaveTextContent("exceed the value");
});

it("says that an invoice in another currency is not compared", async () => {
  renderPaid(9000, { currency: "USD" });
  expect(await screen.findByText(/another currency than EUR/)).toBeInTheDocument();
});

it("shows rejected goods and a pending return, and records the supplier's approval", async () => {
  const [all, two] = [M.pieces(20), M.pieces(2)];
  const lines = [{ product: M.COVER, share: null, ordered: all, received: all, rejected: two, returned: two }];
  const returns: OrderView["returns"] = [
    {
      record: M.recordId(7),
      asked: M.DELIVERY.by,
      reason: "defect",
      lines: [{ product: M.COVER, quantity: two }],
      standing: "asked",
      refund: null,
      shipment: null,
    },
  ];
  const actions = [{ kind: "marketplace.return-answered", refused: null }];
  const detail = M.orderDetail({ ...PURCHASE, lines, returns }, { actions });
  detail.row.status = "received";
  const transport = renderApp(READY_SESSION, subjectUrl(M.ORDER), { open: () => detail });
  expect(await screen.findByTestId("order-lines")).toHaveTextContent("RejectedReturn pendingUnit price");
  expect(screen.getByText("Received with rejections")).toBeInTheDocument();
  fireEvent.click(await screen.findByText("Record the supplier’s answer"));
  fireEvent.click(await screen.findByText("Yes, return approved"));
  fireEvent.click(screen.getByTestId("review"));
  await waitFor(() =>
    expect(requestsOf(transport, "review")).toMatchObject([{ payloads: [{ body: { agreed: true } }] }]),
  );
});

it.each([
  ["FOB", [{ place: M.DELIVERY.place }, { mode: "vessel" }]],
  ["DAP", [{}, { mode: "rail", place: M.DELIVERY.place }]],
] as const)("starts an incoming shipment's route from %s", (incoterm, legs) => {
  const detail = M.orderDetail({ ...PURCHASE, delivery: { ...M.DELIVERY, incoterm } });
  const plan = FORMS.find(({ kind }) => kind === "logistics.shipment-planned");
  expect(plan?.start?.({ detail, me: ME } as never).legs).toEqual(legs);
});

it("proposes a truck for a domestic purchase", () => {
  const detail = M.orderDetail(PURCHASE);
  detail.names = { ...detail.names, [`partner:${ME}:S`]: { ...detail.row, country: "CN" } };
  const plan = FORMS.find(({ kind }) => kind === "logistics.shipment-planned");
  expect(plan?.start?.({ detail, me: ME, country: "CN" } as never).legs).toMatchObject([{}, { mode: "truck" }]);
});

it("shows our article number beside a member's", async () => {
  renderApp(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({ buyer: { party: ME } }),
    "order-sheet": () => ({ lines: [{ product: M.TOWEL, our_number: "HK-100" }] }),
  } as never);
  expect(await screen.findByText("Our article number: HK-100")).toBeTruthy();
});
