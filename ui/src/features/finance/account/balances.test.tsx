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
  expect(await screen.findByTestId("balances-table")).toHaveTextContent(
    /Balance1–30 days lateDeposits not set offWuyi.*500\.00700\.00.200\.00Total/,
  );
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByRole("radio", { name: "Owed to us" }));
  expect(requestsOf(transport, "account-balances").at(-1)).toMatchObject({ side: "customer" });
});
