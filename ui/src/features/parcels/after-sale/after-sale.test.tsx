// Tests that a part is returned with its own refund, and that a doubtful order is not erased unasked.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { createQueryClient } from "../../../api/hooks";
import { setTransport } from "../../../api/host";
import { SessionProvider } from "../../../shared/session/session";
import { mockTransport, READY_SESSION } from "../../../test/mock-core";
import { requestsOf } from "../../../test/render";
import { Returns } from "./Returns";

const preview = (quantity: number) => ({
  currency: "EUR",
  paid: 4760,
  refunded: 0,
  only_in_shop: 0,
  delivery: 0,
  booked: [],
  lines: [{ line: 0, sku: "LAMP", title: "Lamp", left: 2, lots: ["L1"], recalled: [] }],
  next: { reason: "withdrawal", lines: [{ line: 0, quantity, restock: true }], refund: quantity * 2380 },
});
const person = (order: string, is_certain: boolean) => ({
  order,
  number: order,
  values: ["Anna"],
  is_certain,
  is_open: false,
});

it("books a partial return and erases only the certain orders", async () => {
  const core = mockTransport(READY_SESSION);
  core.overrides = {
    "parcel-return-preview": () =>
      preview(requestsOf(core, "parcel-return-preview").at(-1)?.entry.lines?.[0]?.quantity ?? 2),
    "parcel-return": () => ({ records: [] }),
    "parcels-erase-preview": () => ({ orders: [person("A", true), person("B", false)], backups: 0 }),
    "parcels-erase": () => 1,
  };
  setTransport(core);
  render(
    <MantineProvider env="test">
      <QueryClientProvider client={createQueryClient()}>
        <SessionProvider session={READY_SESSION}>
          <Returns order="A" />
        </SessionProvider>
      </QueryClientProvider>
    </MantineProvider>,
  );
  await userEvent.click(await screen.findByTestId("parcel-return"));
  fireEvent.change(await screen.findByTestId("return-quantity-0"), { target: { value: "1" } });
  await screen.findByDisplayValue(/23\.8/);
  await userEvent.click(screen.getByTestId("return-book"));
  await waitFor(() => expect(screen.queryByTestId("return-book")).toBeNull());
  expect(requestsOf(core, "parcel-return")).toMatchObject([
    { booked: 0, entry: { refund: 2380, lines: [{ quantity: 1 }] } },
  ]);

  await userEvent.click(screen.getByTestId("parcel-erase"));
  await userEvent.click(await screen.findByTestId("parcel-erase-confirm"));
  await screen.findByText(/was erased/);
  expect(screen.getByText(/Backups and saved files still hold/)).toBeInTheDocument();
  expect(requestsOf(core, "parcels-erase")).toMatchObject([{ orders: ["A"] }]);
});
