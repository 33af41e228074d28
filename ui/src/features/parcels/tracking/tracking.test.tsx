// Tests the dialog that sets a status by hand.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { findAction } from "../../../test/actions";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("signs a status for stuck parcels and names those passed over", async () => {
  const order = `order:${ME}:LUMA-1`;
  const core = renderPage(READY_SESSION, "#/parcels?status=stuck", {
    "parcels-list": () => ({
      rows: [],
      total: 1,
      stages: { all: 1 },
      statuses: { stuck: 1 },
      undeclared: {},
      days: {},
    }),
    "parcels-select": () => [order],
    "parcels-set-status": () => [{ order, number: "#1", reason: "Ship it first." }],
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await findAction("parcel-set-status"));
  fireEvent.change(await screen.findByTestId("parcel-status"), { target: { value: "lost" } });
  fireEvent.click(screen.getByTestId("parcel-status-sign"));
  await screen.findByText("Ship it first.");
  expect(requestsOf(core, "parcels-set-status")).toMatchObject([{ orders: [order], status: "lost" }]);
});
