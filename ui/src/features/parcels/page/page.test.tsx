// Tests the section of an order about its page.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { createQueryClient } from "../../../api/hooks";
import * as host from "../../../api/host";
import { SessionProvider } from "../../../shared/session/session";
import { findAction } from "../../../test/actions";
import { mockTransport, READY_SESSION } from "../../../test/mock-core";
import { requestsOf } from "../../../test/render";
import { OrderSection } from "./extension";

const time = "2027-03-01T12:00:00.000Z";
const proposal = { name: "Rhein", address: "Kai 1", online: "rhein.example" };
const gaps = { products: [["P", "LAMP"]], foreign_products: [], shops: [], proposal };
const requests = [{ at: time, reason: "defect", lines: [[0, 2]] }];
const parcel = { number: "#1", language: "de", stage: "shipped", shipped_at: time, events: [], lines: [] };

it("shows a request, takes what is missing, and previews the page", async () => {
  const core = mockTransport(READY_SESSION);
  core.overrides = {
    "parcel-page": () => ({ url: null, gaps, titles: ["Lamp"], requests, is_request_open: true }),
    "parcel-page-preview": () => JSON.stringify({ parcel, time, shop: "s", lots: [] }),
    parcel: () => ({ order: { consumer: { email: "anna@example.org" } } }),
    "parcels-responsible": () => null,
    "parcels-site": () => ({ base_url: null, folder: "/site" }),
    "parcels-pages": () => ({ base_url: "https://luma.example", pages: 3, lots: 1, gaps, archive: null }),
  };
  host.setTransport(core);
  const page = render(
    <MantineProvider env="test">
      <QueryClientProvider client={createQueryClient()}>
        <SessionProvider session={READY_SESSION}>
          <OrderSection order="A" />
        </SessionProvider>
      </QueryClientProvider>
    </MantineProvider>,
  );
  expect(await screen.findByTestId("parcel-page")).toHaveTextContent(/Defective or damaged · 2 × Lamp.*no QR code/);
  expect(await screen.findByLabelText(/anna@example.org/)).toHaveTextContent(/Eingangsbestätigung.*12:00:00 UTC/);
  fireEvent.click(screen.getByText("Enter the responsible person"));
  fireEvent.click(screen.getByTestId("parcel-responsible-save"));
  fireEvent.click(await findAction("parcel-pages-open"));
  fireEvent.change(await screen.findByTestId("parcel-pages-url"), { target: { value: "luma.example" } });
  fireEvent.click(screen.getByTestId("parcel-pages-write"));
  expect(await screen.findByTestId("parcel-pages-written")).toHaveTextContent("/site to https://luma.example");
  expect(requestsOf(core, "parcels-pages")).toMatchObject([{ base_url: "luma.example", all: false }]);
  expect(requestsOf(core, "parcels-responsible")).toMatchObject([{ products: ["P"], responsible: proposal }]);
  fireEvent.click(screen.getByTestId("parcel-page-open"));
  const preview = await screen.findByTestId("parcel-page-preview");
  await expect.poll(() => preview.shadowRoot?.querySelector("h1")?.textContent).toBe("Shipped");

  const save = vi.fn().mockResolvedValue("/pages.zip");
  vi.spyOn(host, "fileSaver").mockResolvedValue(save);
  core.overrides["parcels-pages"] = () => ({ archive: { name: "pages.zip", content: "" } });
  fireEvent.click(screen.getByTestId("parcel-pages-write"));
  page.unmount();
  await expect.poll(() => save.mock.calls).toEqual([["pages.zip", ""]]);
});
