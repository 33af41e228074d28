// Tests the edit of an order that a colleague changes meanwhile.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { ParcelSheet } from "../../../api/generated";
import { createQueryClient } from "../../../api/hooks";
import { setTransport } from "../../../api/host";
import { SessionProvider } from "../../../shared/session/session";
import { mockTransport, READY_SESSION } from "../../../test/mock-core";
import { requestsOf } from "../../../test/render";
import { EditDialog } from "./EditDialog";

it("shows a colleague's new line and adds its own after it", async () => {
  const core = mockTransport(READY_SESSION);
  const client = createQueryClient();
  core.overrides = { "parcel-edit": () => ({}) };
  setTransport(core);
  const dialog = (...skus: string[]) => {
    const lines = skus.map((sku) => ({ sku, title: "", product: null, quantity: 1 }));
    const order = { order: "A", sale: { number: "#1", country: "DE", lines }, conflicts: [], shipment: null };
    return (
      <MantineProvider env="test">
        <QueryClientProvider client={client}>
          <SessionProvider session={READY_SESSION}>
            <EditDialog sheet={{ order, products: [] } as unknown as ParcelSheet} onClose={() => {}} />
          </SessionProvider>
        </QueryClientProvider>
      </MantineProvider>
    );
  };
  const { rerender } = render(dialog("LAMP"));
  fireEvent.click(await screen.findByTestId("parcel-add-line"));
  fireEvent.change(screen.getByTestId("field-lines.1.quantity"), { target: { value: "4" } });
  expect(screen.queryByTestId("parcel-changed")).toBeNull();
  rerender(dialog("LAMP", "CABLE"));
  expect(screen.getByTestId("parcel-changed")).toHaveTextContent("CABLE");
  fireEvent.click(screen.getByTestId("parcel-save"));
  await waitFor(() =>
    expect(requestsOf(core, "parcel-edit")[0]?.changes.lines).toMatchObject([{ line: 3, quantity: 4 }]),
  );
});
