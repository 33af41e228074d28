// Tests which actions the page of a lot offers, and which is the main one.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { subjectUrl } from "../../../shared/navigation/route";
import { lotDetail, lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderApp } from "../../../test/render";

const PROCESS = "supply-chain.processed";
const ITEM = "supply-chain.serial-made";
const SHIP = "logistics.shipment-planned";
const KINDS = [PROCESS, ITEM, SHIP, "supply-chain.inspected", "supply-chain.recalled", "supply-chain.recall-ended"];
const lot = lotDetail(lotRow(0).subject);

it.each([
  ["finished goods", 5, {}, {}, `action-${SHIP}`, [PROCESS, ITEM, SHIP]],
  ["a material", 5, {}, { outputs: [{}] }, `action-${PROCESS}`, [PROCESS, ITEM, SHIP]],
  ["a spent lot", 0, {}, {}, "proof-of-origin", []],
  ["a recalled lot", 5, { recalled: true, status: "recalled" }, {}, "open-recall", [SHIP]],
])("offers what applies to %s", async (_, value, row, view, main, offered) => {
  const left = { value, scale: 0, unit: "H87" };
  const actions = KINDS.map((kind) => ({ kind, refused: null }));
  renderApp(READY_SESSION, subjectUrl(lot.row.subject), {
    open: () => ({ ...lot, actions, row: { ...lot.row, ...row }, view: { ...lot.view, left, ...view } }),
    "stock-on-hand": () => ({ remaining: [left], totals: [left], total: 0, stocks: [] }),
    "recall-cases": () => [{ id: "1", status: "open", terms: { reason: {} } }],
  });
  const filled = () => [...document.querySelectorAll<HTMLElement>(".mantine-Button-root[data-variant=filled]")];
  await expect.poll(() => filled().map((button) => button.dataset.testid)).toEqual([main]);
  await userEvent.click(screen.getByTestId("action-more"));
  await screen.findByRole("menu");
  expect([PROCESS, ITEM, SHIP].filter((kind) => screen.queryByTestId(`action-${kind}`))).toEqual(offered);
});
