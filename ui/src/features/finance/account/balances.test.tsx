// Tests the page of all balances.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

it("shows what we owe after deposits, without empty ages, and then the other side", async () => {
  const balance = { currency: "USD", open: 70_000, ageing: [0, 70_000, 0, 0, 0], deposits: 20_000, uninvoiced: 0 };
  const rows = [{ subject: `partner:${ME}:L1`, name: { en: "Wuyi" }, next_due: "2026-10-01", balance }];
  const transport = renderPage(READY_SESSION, "#/orders/balances?side=supplier", {
    "account-balances": () => ({ rows, totals: [balance], row_count: 1, is_incomplete: false }),
  });
  expect(await screen.findByTestId("table-balances")).toHaveTextContent(
    /BalanceEarliest due1–30 days lateDeposits not set offWuyi.*500\.001 Oct 2026700\.00.200\.00Total/,
  );
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByRole("button", { name: /Owed to us/ }));
  expect(requestsOf(transport, "account-balances").at(-1)).toMatchObject({ side: "customer", limit: 500 });
});

it("puts the customer who owes most first, whichever page the core sends it on", async () => {
  const row = (n: number) => {
    const balance = { currency: "EUR", open: n + 1, ageing: [n + 1, 0, 0, 0, 0], deposits: 0, uninvoiced: 0 };
    return { subject: `partner:${ME}:K${n}`, name: { en: `Firm ${n}` }, next_due: null, balance };
  };
  const all = Array.from({ length: 1_001 }, (_, n) => row(n));
  renderPage(READY_SESSION, "#/orders/balances?side=customer", {
    "account-balances": ({ offset = 0, limit = 50 }) => ({
      rows: all.slice(offset, offset + limit),
      totals: [],
      row_count: all.length,
    }),
  });
  const firstRow = async () => (await screen.findAllByTestId(/^row-/))[0] as HTMLElement;
  expect(await firstRow()).toHaveTextContent("Firm 1000");
  expect(screen.getByRole("columnheader", { name: "Balance" })).toHaveAttribute("aria-sort", "descending");
  await userEvent.click(screen.getByRole("button", { name: "Customer" }));
  expect(await firstRow()).toHaveTextContent("Firm 0");
  await userEvent.click(await firstRow());
  expect(decodeURIComponent(window.location.hash)).toBe(`#/subject/partner:${ME}:K0`);
});
