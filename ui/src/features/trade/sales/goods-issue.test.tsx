// Tests the question whether sold goods have left.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Review, UnshippedGoods } from "../../../api/generated";
import { routeUrl } from "../../../shared/navigation/route";
import { READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import * as M from "./fixtures";

const REVIEW: Review = { review: "r1", records: [], fingerprint: "", problems: [] };
const line = (count: number, lot: string | null) => ({ product: M.TOWEL, quantity: M.pieces(count), lot });
const refusal = (code: string, values: Record<string, string>) =>
  Promise.reject({ code, field: null, values, retry: false });

const unshipped = (subject: string): UnshippedGoods => ({
  subject,
  lines: [line(10, null)],
  has_left: true,
  day: "2026-11-03",
  may_book: true,
  shipments: [],
});

it("asks once for each order that is closed, and sends all answers", async () => {
  const user = userEvent.setup();
  const orders = [M.ORDER, `${M.ORDER}-2`];
  const transport = renderPage(
    READY_SESSION,
    routeUrl(["orders", "step"], { step: "close", orders: orders.join(" ") }),
    {
      "order-step-review": ({ goods }) => {
        const open = orders.find((order) => !goods?.[order]);
        return open ? refusal("goods-issue.unanswered", { question: JSON.stringify(unshipped(open)) }) : REVIEW;
      },
      "goods-issue-lots": () => [line(6, "L1"), line(4, null)],
    },
  );
  await screen.findByTestId("issue-short");
  expect(screen.getByTestId("issue-lot-0")).toHaveValue("L1");
  expect(await axeViolations()).toEqual([]);
  await user.click(screen.getByTestId("issue-yes"));
  await screen.findByText(/Have the goods of .*-2 left/);
  await user.click(screen.getByTestId("issue-no"));
  await screen.findByTestId("review-screen");
  expect(requestsOf(transport, "order-step-review").at(-1)?.goods).toEqual({
    [M.ORDER]: { has_left: true, day: "2026-11-03" },
    [`${M.ORDER}-2`]: { has_left: false },
  });
});

it("asks where the goods come from that the stock lacks", async () => {
  const user = userEvent.setup();
  const { product, quantity } = line(10, null);
  const shortfall = JSON.stringify({ goods: [{ product, quantity, held: [], needs_origin: false }] });
  const transport = renderPage(READY_SESSION, routeUrl(["orders", "goods-issue"], { subject: M.ORDER }), {
    "unshipped-goods": () => unshipped(M.ORDER),
    "goods-issue-lots": () => [line(10, null)],
    "goods-issue-review": ({ goods }) => (goods.shortfall ? REVIEW : refusal("stock.short", { shortfall })),
  });
  await user.click(await screen.findByTestId("issue-yes"));
  await user.click(await screen.findByTestId("keep-no-stock"));
  await screen.findByTestId("review-screen");
  expect(requestsOf(transport, "goods-issue-review").at(-1)?.goods.shortfall?.rest).toBe("no-stock");
});

it("names the lots of a stored sale, and keeps them after a refusal", async () => {
  const user = userEvent.setup();
  const transport = renderPage(READY_SESSION, routeUrl(["orders", "goods-issue"], { subject: M.ORDER }), {
    "unshipped-goods": () => unshipped(M.ORDER),
    "goods-issue-lots": () => [line(10, "L1")],
    "goods-issue-review": ({ goods }) =>
      goods.lines?.[1]?.lot === "L2" ? REVIEW : refusal("packing.lot", { value: "L" }),
  });
  await waitFor(() => expect(screen.getByTestId("issue-lot-0")).toHaveValue("L1"));
  await user.click(screen.getByRole("button", { name: "Add a lot" }));
  await user.clear(screen.getByTestId("issue-quantity-0"));
  await user.type(screen.getByTestId("issue-quantity-0"), "7");
  await user.type(screen.getByTestId("issue-quantity-1"), "3");
  await user.type(screen.getByTestId("issue-lot-1"), "L");
  await user.click(screen.getByTestId("issue-yes"));
  await screen.findByText(/No lot L of this product/);
  await user.type(screen.getByTestId("issue-lot-1"), "2");
  await user.click(screen.getByTestId("issue-yes"));
  await screen.findByTestId("review-screen");
  expect(requestsOf(transport, "goods-issue-review").at(-1)?.goods.lines).toEqual([line(7, "L1"), line(3, "L2")]);
});
