// Tests suppliers' invoices: on their purchase, on their own page and in their list.

import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { subjectUrl } from "../../../shared/navigation/route";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { dayText } from "../billing/inputs";
import * as M from "../sales/fixtures";
import { payableUrl } from "./Payables";

const SUPPLIER = `partner:${ME}:S`;
const INVOICE_URL = payableUrl({ subject: M.ORDER, number: "R-1" });
const EXCESS = {
  code: "consequence.match-above-received",
  values: { number: "PO-1" },
  names: { amount: { en: "EUR 1.00" }, value: { en: "EUR 8.00" } },
};

const refusal = (code: string) => () =>
  Promise.reject({ code, values: { value: "R-2", number: "PO-2" }, retry: false });

function render(url: string, changes: { total: number; [member: string]: unknown }, answers: object = {}) {
  const invoice = () => ({
    id: "item",
    subject: M.ORDER,
    supplier: SUPPLIER,
    supplier_name: { en: "Ningbo" },
    source: "entered",
    number: "R-1",
    day: "2020-01-01",
    due: "2020-02-01",
    currency: "EUR",
    shares: [{ order: M.ORDER, number: "PO-1", amount: changes.total }],
    credited: 0,
    deposit: 0,
    paid: 0,
    unrecorded: 0,
    marked: 0,
    open: 0,
    stated_open: null,
    lines: [],
    ...changes,
  });
  const uninvoiced = 900 - (changes.total ?? 0);
  const settlement = { open: [], unpaid: [], is_overdue: false, uninvoiced, is_paid: uninvoiced === 0 };
  return renderPage(READY_SESSION, url, {
    open: () => M.orderDetail({ seller: { partner: SUPPLIER }, invoices: [], complete: true }),
    billing: () => ({
      order: { currency: "EUR", total: 900, uninvoiced: 900, deposits: [] },
      invoices: [],
      bank: null,
    }),
    "payable-book": () => ({ supplier: SUPPLIER, invoices: [invoice()], advances: [], settlement }),
    payables: () => ({ rows: [invoice()], total: 1, open: [{ amount: invoice().open, currency: "EUR" }] }),
    "invoice-match": ({ entered }: { entered?: object }) => ({
      invoiced: changes.total,
      differences: entered ? [EXCESS] : [],
    }),
    "supplier-posting-add": refusal("supplier-posting.repeated"),
    "supplier-invoice-save": refusal("supplier-invoice.elsewhere"),
    "customer-terms": () => ({}),
    ...answers,
  } as never);
}

async function fill(values: Record<string, string>) {
  for (const [name, value] of Object.entries(values))
    fireEvent.change(await screen.findByTestId(`field-${name}`), { target: { value } });
}

it.each([subjectUrl(M.ORDER), INVOICE_URL])("%s names what only the supplier has booked", async (url) => {
  render(url, { total: 300, paid: 123, unrecorded: 123, open: 177 });
  expect(await screen.findByText(/it counts twice/)).toBeVisible();
  expect(screen.getByText(/booked.*EUR.1\.23/i)).toBeVisible();
});

it("compares an invoice while it is typed, and repeats a number only when told to", async () => {
  const transport = render(subjectUrl(M.ORDER), { total: 300 });
  const section = await screen.findByTestId("order-invoices");
  await waitFor(() => expect(section).toHaveTextContent(/InvoicedEUR.3\.00Not invoiced yetEUR.6\.00/));
  expect(screen.getByTestId("order-steps").lastChild).toHaveTextContent("next");
  expect(section).toHaveTextContent(/invoices are EUR.6\.00 below the purchase/);
  fireEvent.click(screen.getByText("Enter supplier invoice"));
  await fill({ number: "R-2", day: "2020-03-02", total: "6" });
  expect(await screen.findByTestId("invoice-match")).toHaveTextContent("PO-1 ask for EUR 1.00 more");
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

it("proposes the due day by the supplier's terms, also if they have a wording and a deposit", async () => {
  const schedule = [
    { share: 3000, due: "deposit", days: 0 },
    { share: 7000, due: "net", days: 10 },
  ];
  render(subjectUrl(M.ORDER), { total: 300 }, { "customer-terms": () => ({ schedule, payment_text: "30/70" }) });
  fireEvent.click(await screen.findByText("Enter supplier invoice"));
  await fill({ day: "2020-03-02" });
  await waitFor(() => expect(screen.getByTestId("field-due")).toHaveValue(dayText("2020-03-12")));
});

it("shows a purchase as received when only its row knows that", async () => {
  const detail = M.orderDetail({ seller: { partner: SUPPLIER }, invoices: [] });
  render(
    subjectUrl(M.ORDER),
    { total: 300 },
    { open: () => ({ ...detail, row: { ...detail.row, status: "received" } }) },
  );
  expect((await screen.findByTestId("order-steps")).lastChild).toHaveTextContent("next");
});

it("shows a purchase as paid once all of it is invoiced and paid", async () => {
  render(subjectUrl(M.ORDER), { total: 900 });
  await screen.findByTestId("supplier-invoices");
  expect(screen.getByTestId("order-steps").lastChild).toHaveTextContent("done");
});

it("corrects a credit note", async () => {
  const transfer = { day: "2020-01-05", reference: "G-1", charges: 0 };
  const lines = [{ id: "a1", kind: "credit-note", currency: "EUR", amount: 100, transfer }];
  const transport = render(INVOICE_URL, { total: 900, credited: 100, open: 800, lines });
  fireEvent.click(await screen.findByTestId("correct-a1"));
  await fill({ reference: "G-2", amount: "1.6" });
  fireEvent.click(screen.getByTestId("supplier-credit-save"));
  fireEvent.click(await screen.findByText("Save anyway"));
  const posting = { kind: "credit-note", amount: 160, reference: "G-2" };
  await waitFor(() =>
    expect(requestsOf(transport, "supplier-posting-add")).toMatchObject([
      { confirmed: false },
      { posting, confirmed: true, replaces: "a1" },
    ]),
  );
});

it("does not overwrite an amount that a colleague has just changed, and removes the invoice", async () => {
  const changes = { total: 900 };
  const transport = render(INVOICE_URL, changes);
  fireEvent.click(await screen.findByTestId("supplier-invoice-correct"));
  await fill({ total: "2" });
  changes.total = 400;
  act(() => transport.emit({ event: "touched", subjects: [] }));
  await waitFor(() => expect(screen.getByTestId("payments")).toHaveTextContent("4.00"));
  fireEvent.click(screen.getByTestId("supplier-invoice-save"));
  await screen.findByText(/A colleague has just changed this to 4/);
  fireEvent.click(screen.getByText("Remove"));
  fireEvent.click(screen.getByText("Remove invoice R-1"));
  const removal = { call: "supplier-invoice-save", order: M.ORDER, replaces: "R-1" };
  await waitFor(() => expect(requestsOf(transport, "supplier-invoice-save")).toEqual([removal]));
});

it("lists what is to pay and exports it", async () => {
  const transport = render("#/orders/supplier-invoices", { total: 900, open: 500, source: "file" });
  expect(await screen.findByTestId("table-supplier-invoices")).toHaveTextContent(
    /R-1NingboEUR.5\.00.*Overdue.*EUR.9\.00PO-1/,
  );
  expect(screen.getByRole("columnheader", { name: "Due date" })).toHaveAttribute("aria-sort", "ascending");
  fireEvent.click(screen.getByTestId("export"));
  fireEvent.click(await screen.findByTestId("export-xlsx"));
  await waitFor(() =>
    expect(requestsOf(transport, "payables-export")).toMatchObject([{ unpaid: true, format: "xlsx" }]),
  );
});
