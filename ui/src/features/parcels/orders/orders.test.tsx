// Tests the selection in the list of parcels.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { findAction } from "../../../test/actions";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("selects all matching orders, loaded or not, and keeps them after they have left the list", async () => {
  const orders = Array.from({ length: 300 }, (_, n) => `order:${ME}:LUMA-${n}`);
  let total = orders.length;
  const core = renderPage(READY_SESSION, "#/parcels?stage=unpaid", {
    "parcels-list": () => ({ rows: [], total, stages: { all: 300 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "parcels-mark": () => {
      total = 0;
      return { changed: 300, refused: [] };
    },
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await findAction("parcels-mark-paid"));
  await waitFor(() => expect(screen.queryByRole("checkbox")).toBeNull());
  expect(requestsOf(core, "parcels-select")[0]?.filter.stage).toBe("unpaid");
  expect(requestsOf(core, "parcels-mark")).toEqual([{ call: "parcels-mark", orders, mark: "paid" }]);
  expect(screen.getByTestId("selection-count").textContent).toContain("300");
  fireEvent.click(screen.getByTestId("chip-all"));
  await waitFor(() => expect(screen.queryByTestId("selection")).toBeNull());
});

it("leads from shipping to declaring, and offers only what applies", async () => {
  const orders = [1, 2].map((n) => `order:${ME}:LUMA-${n}`);
  const plan = { shipped: orders, problems: [], warnings: [], shortages: [], short_parts: [] };
  let total = orders.length;
  renderPage(READY_SESSION, "#/parcels", {
    "parcels-list": () => ({ rows: [], total, stages: { all: 2 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "parcels-ship-preview": () => plan,
    "parcels-ship": () => {
      total = 0;
      return plan;
    },
    shops: () => [],
  });
  const offered = () => ["batch-ship", "batch-book", "parcels-declare"].filter((id) => screen.queryByTestId(id));
  fireEvent.click(await screen.findByTestId("parcels-ship-all"));
  await waitFor(() => expect(screen.getByTestId("batch-sign")).toBeEnabled());
  expect(offered()).toEqual(["batch-ship"]);
  fireEvent.click(screen.getByTestId("batch-sign"));
  await waitFor(() => expect(offered()).toEqual(["batch-book", "parcels-declare"]));
  expect(screen.getByTestId("batch-shipped")).toBeInTheDocument();
  expect(screen.getByTestId("parcels-declare").dataset.variant).toBe("filled");
  fireEvent.click(screen.getByTestId("selection-clear"));
  expect(screen.getAllByTestId("import")[0]?.dataset.variant).toBe("filled");
});
