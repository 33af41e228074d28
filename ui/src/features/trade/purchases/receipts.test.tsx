// Tests the goods receipt of a purchase: its form and its section on the page.

import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { GoodsReceiptDraft, GoodsReceiptRow } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import * as M from "../sales/fixtures";

const ROW: GoodsReceiptRow = {
  product: `product:${ME}:HK-100`,
  ordered_as: M.TOWEL,
  lot: null,
  number: "",
  source: "typed",
  expected: M.pieces(700),
  received: M.pieces(700),
  rejected: M.pieces(0),
  expires: null,
};
const NEW: GoodsReceiptDraft = {
  shipment: null,
  open_shipments: [],
  status: "new",
  record: null,
  day: "2026-03-02",
  origin: "CN",
  lacks_packages: true,
  lacks_mode: false,
  lines: [ROW],
  note: null,
  differences: [],
  version: "v1",
};
const LOT = `lot:${ME}:YA`;
const BOOKED: GoodsReceiptDraft = {
  ...NEW,
  shipment: M.FIRST,
  status: "booked",
  lines: [{ ...ROW, lot: LOT, number: "YA", expected: null, rejected: M.pieces(10) }],
};

function renderPurchase(receipt: GoodsReceiptDraft, replies = {}) {
  const actions = ["logistics.shipment-planned", "marketplace.received"].map((kind) => ({ kind, refused: null }));
  return renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({}, { actions }),
    "goods-receipts": () => (receipt.status === "new" ? [] : [receipt]),
    "goods-receipt-draft": () => receipt,
    "review-goods-receipt": () => ({ review: "r", records: [], fingerprint: "", problems: [] }),
    ...replies,
  });
}

const click = async (id: string) => fireEvent.click(await screen.findByTestId(id));
const fill = async (field: string, value: string) =>
  fireEvent.change(await screen.findByTestId(`field-lines.${field}`), { target: { value } });

it("takes two lots of one product to the signature in seven actions", async () => {
  const transport = renderPurchase(NEW);
  expect(await screen.findByTestId("action-marketplace.received")).toHaveAttribute("data-variant", "filled");
  await click("action-marketplace.received");
  await fill("0.number", "YA");
  await fill("0.received", "400");
  await fill("1.number", "YB");
  await fill("1.received", "280");
  await fill("1.rejected", "10");
  expect(await axeViolations()).toEqual([]);
  await click("review");
  expect(await screen.findByTestId("received-lots")).toHaveTextContent(/YB.*280.*10.*270/);
  expect(requestsOf(transport, "review-goods-receipt")[0]?.input).toMatchObject({
    day: "2026-03-02",
    origin: "CN",
    version: "v1",
    lines: [
      { product: M.TOWEL, number: "YA", received: M.pieces(400), rejected: M.pieces(0) },
      { product: M.TOWEL, number: "YB", received: M.pieces(280), rejected: M.pieces(10) },
    ],
  });
});

it("corrects a lot's number, and shows a refusal at its line", async () => {
  const refusal = { code: "purchase.rejected", field: "lines.0.rejected", values: {}, retry: false };
  const transport = renderPurchase(BOOKED, { "review-goods-receipt": () => Promise.reject(refusal) });
  expect(await screen.findByTestId("received-lots")).toHaveTextContent(/HK-100.*YA.*700.*10.*690/);
  await click("correct-receipt");
  await fill("0.number", "YC");
  await click("review");
  await waitFor(() => expect(screen.getByTestId("field-lines.0.rejected")).toBeInvalid());
  const input = { shipment: M.FIRST, lines: [{ lot: LOT, number: "YC" }] };
  expect(requestsOf(transport, "review-goods-receipt")).toMatchObject([{ input }]);
});

it("says what to do if a member has shipped nothing", async () => {
  const refusal = { code: "purchase.not-shipped", field: null, values: { value: "PO-1" }, retry: false };
  const transport = renderPurchase(NEW, {
    "goods-receipt-draft": ({ ahead }: { ahead?: boolean }) => (ahead ? NEW : Promise.reject(refusal)),
  });
  await click("action-marketplace.received");
  expect(await screen.findByTestId("not-shipped")).toHaveTextContent("Ask the supplier");
  await click("receive-ahead");
  await click("review");
  await waitFor(() =>
    expect(requestsOf(transport, "review-goods-receipt")).toMatchObject([{ input: { ahead: true } }]),
  );
});

it("offers to complete a receipt as soon as the supplier's record arrives", async () => {
  let receipt = BOOKED;
  const transport = renderPurchase(BOOKED, { "goods-receipts": () => [receipt] });
  await screen.findByText("Void the receipt");
  receipt = { ...BOOKED, status: "to-complete" };
  act(() => transport.emit({ event: "touched", subjects: [] }));
  expect(await screen.findByText("Complete the receipt")).toBeInTheDocument();
});

it("says that a colleague has booked the receipt while it was being reviewed", async () => {
  const refuse = (code: string) => Promise.reject({ code, field: null, values: { value: "PO-1" }, retry: false });
  let isBooked = false;
  renderPurchase(NEW, {
    "review-goods-receipt": () =>
      isBooked ? refuse("purchase.received-meanwhile") : { review: "r", records: [], fingerprint: "", problems: [] },
    sign: () => refuse("shared.already-exists"),
  });
  await click("action-marketplace.received");
  await click("review");
  await screen.findByTestId("sign");
  isBooked = true;
  await click("sign");
  expect(await screen.findByText(/goods receipt of purchase PO-1 was signed after you began/)).toBeVisible();
  expect(screen.queryByText(/already taken/)).toBeNull();
});
