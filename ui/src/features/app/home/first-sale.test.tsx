// Tests that a seller's first steps lead from its first order to a verified passport.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Row } from "../../../api/generated";
import { parseRoute } from "../../../shared/navigation/route";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { orderDetail, SELLER } from "../../trade/sales/fixtures";

const SALE = orderDetail({ seller: { party: ME }, buyer: { party: SELLER }, invoices: [] });

const SOLD = SALE.view.type === "order" ? SALE.view.lines[0]?.product : undefined;
/** The newest lot of all. */
const MATERIAL = lotRow(1);

function renderHome(soldLots: Row[]) {
  return renderPage({ ...READY_SESSION, height: 20 }, "#/", {
    list: ({ table }) => {
      const rows = table === "lots" ? [MATERIAL, ...soldLots] : [SALE.row];
      return { rows, total: rows.length, chips: { all: rows.length } };
    },
    "stock-list": ({ subject }) => ({
      products: subject === SOLD ? [{ lots: soldLots.map((row) => ({ lot: row.subject })) }] : [],
    }),
    open: () => SALE,
    "passport-file": () => ({ name: "passport.html", content: btoa("<html>") }),
  });
}

it("starts the first lot from the first order", async () => {
  renderHome([]);
  await waitFor(() => expect(screen.getByTestId("begin-invoice")).toHaveAttribute("data-variant", "filled"));
  expect(screen.getByTestId("begin-passport")).toBeDisabled();
  await userEvent.click(screen.getByTestId("begin-lot"));
  const line = SALE.view.type === "order" ? SALE.view.lines[0] : undefined;
  const prefill = JSON.parse(parseRoute(window.location.hash).query.get("said") ?? "");
  expect(prefill).toStrictEqual({ product: line?.product, quantity: line?.ordered });
});

it("verifies the passport of a lot of the ordered product, not of the newest lot", async () => {
  const transport = renderHome([lotRow(0)]);
  await waitFor(() => expect(screen.getByTestId("begin-passport")).toBeEnabled());
  await userEvent.click(screen.getByTestId("begin-passport"));
  await screen.findByTestId("verify-verdict");
  expect(requestsOf(transport, "passport-file")).toMatchObject([{ subject: lotRow(0).subject }]);
  expect(requestsOf(transport, "verify")).toMatchObject([{ file: btoa("<html>") }]);
});
