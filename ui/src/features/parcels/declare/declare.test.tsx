// Tests that missing details are entered in the dialog, after which the selection is declared.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { ParcelCustomsEntry, ParcelDeclarations } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderApp, requestsOf } from "../../../test/render";

const READY: ParcelDeclarations = {
  exports: 1,
  imports: 1,
  declared_before: 0,
  exceptions: [],
  entries: [],
  units: [],
  files: [],
};

const gap = (group: "export" | "goods", name: string): ParcelCustomsEntry => ({
  ...{ group, about: group, owner: "", name, label: name, value: "", options: [] },
  problem: { code: "declaration.missing", field: null, values: {}, retry: false },
});

it("asks for what is missing, then declares", async () => {
  const orders = [`order:${ME}:LUMA-1`];
  let preview = {
    ...READY,
    exports: 0,
    imports: 0,
    entries: [gap("export", "office"), gap("goods", "free-value.EUR")],
  };
  const core = renderApp(READY_SESSION, "#/parcels?stage=shipped", {
    "parcels-list": () => ({ rows: [], total: 1, stages: { all: 1 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "parcels-declare-preview": () => preview,
    "parcels-declare": () => READY,
    "parcels-customs-save": () => {
      preview = READY;
      return {};
    },
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await screen.findByTestId("parcels-declare"));
  fireEvent.change(await screen.findByTestId("field-office"), { target: { value: "5314" } });
  const cell = screen.getByTestId("field-goods.0.free-value:EUR");
  expect(cell.getAttribute("aria-invalid")).toBe("true");
  fireEvent.change(cell, { target: { value: "2" } });
  fireEvent.click(screen.getByTestId("parcels-customs-save"));
  fireEvent.click(await screen.findByTestId("parcels-declare-write"));
  await screen.findByTestId("parcels-declared");
  expect(requestsOf(core, "parcels-customs-save")[0]?.entries).toEqual([
    { about: "export", name: "office", value: "5314" },
    { about: "goods", name: "free-value.EUR", value: "2" },
  ]);
  expect(requestsOf(core, "parcels-declare")).toMatchObject([{ orders, mode: "new" }]);
});
