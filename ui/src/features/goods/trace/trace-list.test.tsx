// Tests the list form of a trace.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { RowTransport } from "../../../api/generated";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";

it("shows a shipment's working status instead of its stage", async () => {
  const lot = lotRow(0);
  const shipment = { ...lotRow(1), subject: `shipment:${ME}:S-1`, type: "shipment", status: "under-way" };
  const working = { code: "rolled", label: "containers.status.rolled", count: 1, total: 3, lateness: null };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(lot.subject)}`, {
    trace: () => ({
      nodes: [lot, shipment].map((row, step) => ({ row, step })),
      edges: [{ from: lot.subject, to: shipment.subject, quantity: null, record: "" }],
      cut: false,
    }),
    list: () => ({ rows: [{ ...shipment, transport: { working } as RowTransport }], total: 1, chips: {} }),
  });
  fireEvent.click(await screen.findByDisplayValue("tree"));
  expect(await screen.findByTestId("state-rolled")).toHaveTextContent("Rolled 1/3");
  expect(screen.queryByTestId("state-under-way")).toBeNull();
});
