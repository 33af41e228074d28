// Tests that a customer's page lists all the money that it has sent, and pages its lists.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { CustomerAccount, Detail } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";

const SUBJECT = `partner:${ME}:K-1`;
const ROW = { ...lotRow(0), subject: SUBJECT, type: "partner", number: "K-1", name: { en: "Weber" } };
const profile = { name: ROW.name, country: "DE", identifiers: [], roles: ["buyer"] };
const view = { type: "partner", subject: SUBJECT, party: null, profile, mandates: [] };
const DETAIL = { row: ROW, view, names: {}, timeline: [], actions: [], inherited_recalls: [] } as unknown as Detail;

const line = (day: string, amount: number, confirmed = true) => ({
  ...{ record: day, amount, confirmed },
  transfer: { day, charges: 0, reference: "" },
});

it("lists deposits and part payments, but not what the buyer only reports", async () => {
  const sums = { currency: "USD", total: 100_000 };
  const order = {
    row: { ...lotRow(1), subject: `order:${ME}:SO-1`, number: "SO-1" },
    balance: { ...sums, invoiced: 100_000, deposits: [line("2026-10-01", 30_000)] },
  };
  const invoice = {
    ...{ subject: `invoice:${ME}:R1`, number: "R1", standing: "open", due: "2026-12-01" },
    balance: { ...sums, open: 50_000, days_late: 0 },
    payments: [line("2026-11-01", 20_000), line("2026-11-02", 5_000, false)],
  };
  const payments = [
    { subject: invoice.subject, number: "R1", currency: "USD", line: invoice.payments[0] },
    { subject: order.row.subject, number: "SO-1", currency: "USD", line: order.balance.deposits[0] },
  ];
  const totals = { orders: 1, invoices: 1, payments: 2 };
  const account = { balances: [], habit: { paid: 0 }, orders: [order], invoices: [invoice], payments, totals };
  renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    open: () => DETAIL,
    "customer-account": () => account as unknown as CustomerAccount,
  });
  const [, ...rows] = within(await screen.findByTestId("customer-payments")).getAllByRole("row");
  expect(rows.map((row) => row.textContent)).toEqual([
    expect.stringMatching(/^R1.*200\.00Correct$/),
    expect.stringMatching(/^SO-1 Deposit.*300\.00Correct$/),
  ]);
});

it.each(["orders", "invoices", "payments"] as const)("asks for the second page of the %s", async (list) => {
  const requests: unknown[] = [];
  const totals = { orders: 1, invoices: 0, payments: 0, [list]: 26 };
  renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    open: () => DETAIL,
    "customer-account": (request: unknown) => {
      requests.push(request);
      return { balances: [], habit: { paid: 0 }, orders: [], invoices: [], totals } as unknown as CustomerAccount;
    },
  });
  const section = within(await screen.findByTestId("customer-account"));
  await userEvent.click(section.getByRole("button", { name: "2" }));
  await section.findByText("26–26 of 26");
  const first = { orders_offset: 0, invoices_offset: 0, payments_offset: 0 };
  expect(requests.at(-1)).toMatchObject({ limit: 25, ...first, [`${list}_offset`]: 25 });
});
