// Tests the page of the sales report.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

it("shows one currency at a time, a negative month below the axis and opening invoices apart", async () => {
  const sums = { net: 20_000, months: [30_000, -10_000], opening: 4_000 };
  const transport = renderPage(READY_SESSION, "#/orders/sales", {
    "sales-report": () => ({
      ...{ months: ["2026-10", "2026-11"], currencies: ["USD", "EUR"], currency: "USD", total: sums },
      rows: [{ subject: `partner:${ME}:K1`, number: "K1", name: { en: "Rhine" }, sums }],
      row_count: 1,
      is_incomplete: false,
    }),
  });
  expect(await screen.findByTestId("table-sales")).toHaveTextContent(
    /Opening invoicesRhine · K1200\.00300\.00.100\.0040\.00/,
  );
  expect(screen.getByTestId("sales-chart").querySelectorAll("rect")[1]).toHaveAttribute("y", "75%");
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByRole("button", { name: "EUR" }));
  expect(requestsOf(transport, "sales-report").at(-1)).toMatchObject({ currency: "EUR", query: { by: "customer" } });
});
