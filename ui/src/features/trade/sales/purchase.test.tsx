// Tests the page of a purchase.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { OrderView } from "../../../api/generated";
import { FORMS } from "../../../app/features";
import { subjectUrl } from "../../../shared/navigation/route";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import * as M from "./fixtures";

const PURCHASE: Partial<OrderView> = { seller: { partner: `partner:${ME}:S` }, invoices: [], complete: true };

it("shows rejected goods and a pending return, and records the supplier's approval", async () => {
  const all = M.pieces(20);
  const two = M.pieces(2);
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
  const transport = renderPage(READY_SESSION, subjectUrl(M.ORDER), { open: () => detail });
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
  ["FOB", [{ place: M.DELIVERY.place }, {}]],
  ["DAP", [{}, { place: M.DELIVERY.place }]],
] as const)("starts an incoming shipment's route from %s", (incoterm, legs) => {
  const detail = M.orderDetail({ ...PURCHASE, delivery: { ...M.DELIVERY, incoterm } });
  const plan = FORMS.find(({ kind }) => kind === "logistics.shipment-planned");
  expect(plan?.start?.({ detail, me: ME } as never).legs).toEqual(legs);
});

it("shows our article number beside a member's", async () => {
  renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({ buyer: { party: ME } }),
    "order-sheet": () => ({ lines: [{ product: M.TOWEL, our_number: "HK-100" }] }),
  } as never);
  expect(await screen.findByText("Our article number: HK-100")).toBeTruthy();
});
