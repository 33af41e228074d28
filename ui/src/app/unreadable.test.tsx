// Tests that what cannot be read is said, and never shown as empty or as a complete sum.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { subjectUrl } from "../shared/navigation/route";
import { lotRow, ME, READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

const DAMAGED = { code: "node.damaged", field: null, values: {}, retry: false };
const fail = (): never => {
  throw DAMAGED;
};

function openCustomer(account: () => unknown) {
  const subject = `partner:${ME}:K-1`;
  const row = { ...lotRow(0), subject, type: "partner", number: "K-1" };
  const profile = { name: row.name, country: "DE", identifiers: [], roles: ["buyer"] };
  const view = { type: "partner", subject, party: null, profile, mandates: [] };
  const open = () => ({ row, view, names: {}, timeline: [], actions: [], inherited_recalls: [] });
  renderApp(READY_SESSION, subjectUrl(subject), { open, "customer-account": account });
}

const ACCOUNT = {
  balances: [],
  habit: { paid: 0 },
  orders: [{ row: lotRow(1), balance: null }],
  invoices: [],
  totals: { orders: 1, invoices: 0, payments: 0 },
};

it("says that a section of a page is missing, until it can be read", async () => {
  let isDamaged = true;
  openCustomer(() => (isDamaged ? fail() : ACCOUNT));
  expect(await screen.findByTestId("read-failure")).toHaveTextContent("damaged");
  expect(screen.getByTestId("read-failure")).toContainElement(screen.getByTestId("repair"));
  isDamaged = false;
  await userEvent.click(screen.getByTestId("read-again"));
  await screen.findByTestId("customer-account");
  await waitFor(() => expect(screen.queryByTestId("read-failure")).toBeNull());
});

it("warns beside a customer's incomplete sums", async () => {
  openCustomer(() => ({ ...ACCOUNT, incomplete: 1 }));
  expect(await screen.findByTestId("customer-account")).toHaveTextContent("these sums may be wrong");
});

it("marks the row of an invoice", async () => {
  const row = { ...lotRow(0), type: "invoice", status: "open" };
  const list = () => ({ rows: [row], trade: [{ unreadable: DAMAGED }], total: 1, chips: { all: 1 } });
  renderApp(READY_SESSION, "#/orders/invoices", { list });
  expect(await screen.findByTestId(`row-${row.subject}`)).toHaveTextContent("Not readable");
});

const FOUND = { rows: [lotRow(0)], read_as: "digital-link", exact: lotRow(0).subject };

it("asks to unlock for a serial number in an encrypted list", async () => {
  const label = { state: "unknown", also: [], serial: "Q7", is_undecided: true, needs_unlock: true, alarms: [] };
  renderApp(READY_SESSION, "#/scan", { search: () => ({ ...FOUND, exact: null, label }) });
  await userEvent.type(await screen.findByTestId("scan-field"), "x{Enter}");
  expect(await screen.findByTestId("scan-unknown")).toHaveTextContent("Unlock to check");
});

it("does not leave the last label's answer standing for a scan that failed", async () => {
  renderApp(READY_SESSION, "#/scan", { search: ({ text }) => (text === "a" ? FOUND : fail()) });
  const field = await screen.findByTestId("scan-field");
  await userEvent.type(field, "a{Enter}");
  await screen.findByTestId("scan-ok");
  await userEvent.type(field, "b{Enter}");
  expect(await screen.findByTestId("scan-unknown")).toHaveTextContent("Not checked");
  expect(screen.getByTestId("problem")).toHaveTextContent("damaged");
  expect(screen.getByTestId("scan-count")).toHaveTextContent("1 scanned");
});
