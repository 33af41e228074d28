// Tests the page of another firm's lot when only a disclosure may be read.

import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Detail, DisclosedGoods, RecallView } from "../../../api/generated";
import { lotDetail, lotRow, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage } from "../../../test/render";

const { subject } = lotRow(0);
const GOODS: DisclosedGoods = {
  subject,
  number: "L-1",
  facts: {
    subject,
    name: { en: "Desk lamp" },
    unit: "H87",
    void: false,
    origin: "CN",
    locode: "CNNBO",
    materials: [{ name: { en: "Copper wire" }, origin: "CL", tier: 1 }],
    certificates: [],
    inspections: [],
  },
  maker: { en: "Minghui" },
  notices: [],
  as_of: "2026-10-02T08:00:00.000Z",
  current: true,
};
const HIDDEN_RECALL: RecallView = {
  record: "",
  hazard: "serious",
  reason: { en: "A material is recalled" },
  instruction: { en: "Ask your supplier." },
  since: "2026-10-01T00:00:00.000Z",
};

function openPage(goods: DisclosedGoods, recalls: Detail["inherited_recalls"] = [], isRecalled = recalls.length > 0) {
  const view = { type: "disclosed", ...goods } as const;
  const open = (): Detail => ({ ...lotDetail(subject), view, names: {}, timeline: [], inherited_recalls: recalls });
  const recall = { kind: "recall", subject, number: "L-1", what: {}, by: null, since: null, hazard: null } as const;
  const concerns = () => ({
    found: isRecalled ? [recall] : [],
    unknown: goods.current ? [] : [recall.kind],
    clear: [],
  });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(subject)}`, { open, concerns });
}

it("shows maker, place and materials, and what is withheld", async () => {
  openPage(GOODS);
  await screen.findByTestId("no-recall");
  for (const text of ["Maker or sellerMinghui", "Made inNingbo", "Chile · Copper wire", "WithheldSuppliers"])
    expect(document.body).toHaveTextContent(text);
  expect(await axeViolations()).toEqual([]);
});

it("does not rule out a recall without a current disclosure", async () => {
  openPage({ ...GOODS, current: false });
  await screen.findByTestId("recall-unknown");
  expect(screen.queryByTestId("no-recall")).toBeNull();
});

it("shows a hidden recall without a link to its record", async () => {
  openPage(GOODS, [[subject, HIDDEN_RECALL]]);
  const banner = await screen.findByTestId("recall-banner");
  expect(banner).toHaveTextContent("A material is recalled");
  expect([banner.querySelector("a"), screen.queryByTestId("no-recall")]).toEqual([null, null]);
});

it("calls a lot neither sound nor unrecalled that only we have recalled", async () => {
  openPage(GOODS, [], true);
  await screen.findByTestId("concern-recall");
  expect([screen.queryByTestId("state-ok"), screen.queryByTestId("no-recall")]).toEqual([null, null]);
});
