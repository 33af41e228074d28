// Tests naming the lots of goods that have left.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Quantity, UnknownLotCause, UnknownLotRow } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const product = `product:${ME}:LAMP`;
const quantity: Quantity = { value: 2, scale: 0, unit: "H87" };
const row = (number: string, cause: UnknownLotCause): UnknownLotRow => ({
  subject: `shipment:${ME}:${number}`,
  number,
  customer: { en: "Luma" },
  day: "2026-03-01",
  cause,
  product,
  quantity,
  picked: ["L1"],
  is_in_stock: true,
  is_deducted: false,
});

it("names lots in the order of ticking, for the ticked shipments of one group", async () => {
  const core = renderPage(READY_SESSION, "#/parcels/lots", {
    "unknown-lots": () => ({
      rows: [row("S-1", "rejected"), row("S-2", "rejected"), row("S-3", "elsewhere")],
      products: [
        {
          product,
          number: "LAMP",
          name: { en: "Lamp" },
          lots: [
            ["L2", quantity],
            ["L3", quantity],
          ],
        },
      ],
    }),
    "unknown-lots-settle": () => ({ settled: 1, problems: [] }),
  });
  fireEvent.click(await screen.findByLabelText("S-1"));
  fireEvent.click(screen.getByLabelText(/^L3/));
  fireEvent.click(screen.getByLabelText(/^L2/));
  fireEvent.click(screen.getByTestId("unknown-lots-named"));
  await waitFor(() =>
    expect(requestsOf(core, "unknown-lots-settle")).toMatchObject([
      { subjects: [`shipment:${ME}:S-2`], answer: "named", lots: [{ lot: "L3" }, { lot: "L2" }] },
    ]),
  );
});
