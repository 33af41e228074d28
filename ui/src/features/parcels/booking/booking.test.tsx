// Tests the way from a carrier's file to the booking sheet.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { BookingTemplate } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("saves a corrected template, books with it, and forces only what was left out", async () => {
  const orders = [1, 2].map((n) => `order:${ME}:LUMA-${n}`);
  const proposed: BookingTemplate = {
    name: "Post",
    format: { kind: "xlsx", sheet: "A" },
    head: [["Ville"]],
    columns: [{ header: "Ville", field: null, item: null, in_grams: false, text: "" }],
    has_item_rows: false,
    services: [],
  };
  const saved: BookingTemplate[] = [];
  const core = renderPage(READY_SESSION, "#/parcels?stage=shipped", {
    "parcels-list": () => ({ rows: [], total: 2, stages: { all: 2 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "booking-templates": () => [...saved],
    "booking-template-read": () => proposed,
    "booking-template-sample": () => ["Dresden"],
    "booking-template-save": ({ template }) => {
      saved.push(template);
      return template;
    },
    "parcels-booking": () => ({
      file: null,
      parcels: 1,
      problems: [],
      forceable: orders.slice(1),
      warnings: [],
      gaps: [],
    }),
    shops: () => [],
  });
  const click = async (id: string) => fireEvent.click(await screen.findByTestId(id));
  fireEvent.click(await screen.findByRole("checkbox"));
  await click("batch-book");
  await click("booking-add");
  fireEvent.drop(screen.getByTestId("booking-file"), { dataTransfer: { files: [new File(["Ville"], "Post.csv")] } });
  fireEvent.change(await screen.findByLabelText("Ville: Filled with"), { target: { value: "town" } });
  await click("booking-template-save");
  await click("booking-save");
  fireEvent.click(await screen.findByText(/anyway/));
  expect(saved[0]?.columns[0]?.field).toBe("town");
  await expect
    .poll(() => requestsOf(core, "parcels-booking"))
    .toEqual([
      { call: "parcels-booking", template: "Post", orders },
      { call: "parcels-booking", template: "Post", orders: orders.slice(1), force: true },
    ]);
});
