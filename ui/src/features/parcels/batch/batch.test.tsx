// Tests the way from a selection to the shop's confirmation.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { findAction } from "../../../test/actions";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("ships without making lots, and keeps a refused scan in sight while the next are saved", async () => {
  const orders = [1, 2, 3].map((n) => `order:${ME}:LUMA-${n}`);
  const shortages = [{ product: "LAMP", text: "LAMP is short", can_make: true }];
  const parts = [{ order: `order:${ME}:LUMA-3` }];
  const plan = { shipped: orders.slice(0, 2), problems: [], warnings: [], shortages, short_parts: parts };
  const saved = { orders: [], unchanged: 0, problems: [], warnings: [], conflicts: 0, has_statuses: false };
  const refusals = [{ ...saved, problems: [{ number: "1", reason: "Has a number" }], conflicts: 1 }];
  const core = renderPage(READY_SESSION, "#/parcels", {
    "parcels-list": () => ({ rows: [], total: 3, stages: { all: 3 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "parcels-ship-preview": () => plan,
    "parcels-ship": () => plan,
    "parcels-numbers": () => refusals.pop() ?? saved,
    "parcels-confirmation": () => ({
      files: [],
      problems: [],
      warnings: [{ order: "", number: "1", reason: "In part" }],
    }),
    "parcels-further": () => ({ orders: [], numbers: [], problems: [] }),
    "booking-templates": () => [],
    shops: () => [],
  });
  const click = async (id: string) => fireEvent.click(await screen.findByTestId(id));
  fireEvent.click(await screen.findByRole("checkbox"));
  await click("batch-ship");
  await click("batch-split-short");
  await screen.findByText(/Further parcels/);
  expect(requestsOf(core, "parcels-further")).toEqual([{ call: "parcels-further", parts, is_replacement: false }]);
  await waitFor(() => expect(screen.getByTestId("batch-sign").hasAttribute("disabled")).toBe(false));
  await click("batch-sign");
  const field = await screen.findByTestId("batch-scan");
  expect(requestsOf(core, "parcels-ship")).toEqual([{ call: "parcels-ship", orders, make_lots: false }]);
  for (const value of ["LUMA-1", "LUMA-1", "YT260001", "LUMA-2", "YT260002"]) {
    fireEvent.change(field, { target: { value } });
    fireEvent.submit(field);
  }
  await screen.findByText(/LUMA-2/);
  await click("batch-replace");
  await click("batch-save-confirmation");
  await waitFor(() => expect(requestsOf(core, "parcels-confirmation")[0]?.orders).toEqual(plan.shipped));
  await screen.findByText("In part");
  const sent = requestsOf(core, "parcels-numbers").map(({ entries, replace }) => [entries?.[0]?.tracking, replace]);
  expect(sent).toEqual([
    ["YT260001", undefined],
    ["YT260002", undefined],
    ["YT260001", true],
  ]);
});

it("sends only one piece again, and asks for replies in the window's language", async () => {
  const order = `order:${ME}:LUMA-1`;
  const lamps = {
    product: "LAMP",
    sku: "LAMP",
    title: "",
    line_id: null,
    listing_id: null,
    quantity: 2,
    net: 0,
    vat: 0,
  };
  const known = { stage: "delivered", shipment: "parcel", consumer: {}, sale: { lines: [lamps] }, further: [] };
  const core = renderPage(READY_SESSION, "#/parcels?stage=all", {
    "parcels-list": () => ({ rows: [], total: 1, stages: { all: 1 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => [order],
    parcel: () => ({ order: known }) as never,
    "parcels-set-status": () => [],
    "parcel-goods": () => [{ ...lamps, product: null }, lamps],
    "parcels-further": () => ({ orders: [`${order}-P2`], numbers: ["#1-P2"], problems: [] }),
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await findAction("batch-resend"));
  fireEvent.change(await screen.findByLabelText("LAMP (up to 2)"), { target: { value: "1" } });
  fireEvent.click(screen.getByLabelText("Mark the original as lost"));
  fireEvent.submit(screen.getByLabelText("LAMP (up to 2)"));
  await screen.findByText("#1-P2");
  await expect.poll(() => requestsOf(core, "parcels-set-status")).toMatchObject([{ orders: [order], status: "lost" }]);
  expect(requestsOf(core, "parcels-further")).toMatchObject([
    {
      parts: [
        {
          order,
          lines: [
            [0, 0],
            [1, 1],
          ],
        },
      ],
      is_replacement: true,
    },
  ]);
  expect(requestsOf(core, "settings")[0]?.window_language).toBe("en");
});

it("proposes the refunded pieces, and leads to the lots of goods that have left", async () => {
  const order = `order:${ME}:LUMA-1`;
  const lines = [{ line: 1, sku: "LAMP", title: "", quantity: 6, price: 2400, proposed: 4 }];
  const refunds = [{ order, number: "#1", version: "v", amount: 9600, currency: "EUR", lines }];
  const lot_unknown = { value: 3, scale: 0, unit: "H87" } as const;
  const shortages = [{ product: `product:${ME}:CABLE`, text: "CABLE is short.", can_make: false, lot_unknown }];
  const core = renderPage(READY_SESSION, "#/parcels", {
    "parcels-list": () => ({ rows: [], total: 1, stages: { all: 1 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => [order],
    "parcels-ship-preview": () => ({ shipped: [], problems: [], warnings: [], shortages, short_parts: [], refunds }),
    "parcel-refund-assign": () => ({}) as never,
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await screen.findByTestId("batch-ship"));
  expect((await screen.findByText("Name the lot")).getAttribute("href")).toContain("CABLE");
  fireEvent.click(await screen.findByTestId("refund-assign"));
  await expect
    .poll(() => requestsOf(core, "parcel-refund-assign"))
    .toMatchObject([{ order, version: "v", lines: [[1, 4]] }]);
});
