// Tests that missing details are entered in the dialog, after which the selection is declared.

import { fireEvent, screen, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { ParcelCustomsEntry, ParcelDeclarations } from "../../../api/generated";
import * as host from "../../../api/host";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const READY: ParcelDeclarations = {
  exports: 1,
  imports: 1,
  declared_before: 0,
  exceptions: [],
  entries: [],
  units: [],
  files: [],
  written: [],
};

const gap = (group: "export" | "goods", name: string): ParcelCustomsEntry => ({
  ...{ group, about: group, owner: "", name, label: name, value: "", options: [] },
  problem: { code: "declaration.missing", field: null, values: {}, retry: false },
});

it("asks for what is missing, and declares only what is saved", async () => {
  const save = vi.fn().mockRejectedValueOnce(new Error("disk full")).mockResolvedValue("/customs.zip");
  vi.spyOn(host, "fileSaver").mockResolvedValue(save);
  const orders = [`order:${ME}:LUMA-1`];
  let preview = {
    ...READY,
    exports: 0,
    imports: 0,
    entries: [
      gap("export", "office"),
      { ...gap("export", "transport"), value: "Air", problem: null },
      gap("goods", "free-value.EUR"),
      { ...gap("goods", "manufacturer"), owner: "LAMP" },
    ],
  };
  const core = renderPage(READY_SESSION, "#/parcels?stage=shipped", {
    "parcels-list": () => ({ rows: [], total: 1, stages: { all: 1 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => orders,
    "parcels-declare-preview": () => preview,
    "parcels-declare": () => ({ ...READY, files: [{ name: "customs.zip", content: "" }] }),
    "parcels-declare-saved": () => ({}),
    "parcels-customs-save": () => {
      preview = READY;
      return {};
    },
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await screen.findByTestId("parcels-declare"));
  fireEvent.change(await screen.findByTestId("field-office"), { target: { value: "5314" } });
  expect(screen.queryByTestId("field-transport")).toBeNull();
  screen.getByText(/transport: Air/);
  const cell = screen.getByTestId("field-goods.0.free-value:EUR");
  expect(cell.getAttribute("aria-invalid")).toBe("true");
  fireEvent.change(cell, { target: { value: "2" } });
  expect(cell.getAttribute("aria-invalid")).not.toBe("true");
  fireEvent.click(screen.getByTestId("own-numbers"));
  fireEvent.click(screen.getByTestId("parcels-customs-save"));
  fireEvent.change(await screen.findByTestId("parcels-export-day"), { target: { value: "2030-06-17" } });
  fireEvent.click(await screen.findByTestId("parcels-declare-write"));
  const failure = await screen.findByTestId("not-saved");
  expect(requestsOf(core, "parcels-declare-saved")).toEqual([]);
  fireEvent.click(within(failure).getByRole("button"));
  await screen.findByTestId("parcels-declared");
  expect(requestsOf(core, "parcels-customs-save")[0]?.entries).toEqual([
    { about: "export", name: "office", value: "5314" },
    { about: "goods", name: "free-value.EUR", value: "2" },
    { about: "goods", name: "manufacturer", value: "LAMP" },
  ]);
  expect(requestsOf(core, "parcels-declare")).toMatchObject([{ orders, mode: "new", export_day: "2030-06-17" }]);
});
