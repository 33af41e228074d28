// Tests the outlook on a shipment's page.

import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { ShipmentOutlook, ShipmentView } from "../../../api/generated";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";

const SUBJECT = `shipment:${ME}:S-1`;
const DUISBURG = { name: "Duisburg", country: "DE", locode: "DEDUI" };
const WE = { party: ME };
const VIEW: ShipmentView = {
  subject: SUBJECT,
  number: "S-1",
  owner: ME,
  consignor: WE,
  consignee: WE,
  holder: WE,
  stage: "packed",
  legs: [{ from: { name: "Xi'an" }, to: DUISBURG, mode: "rail" }],
  container: null,
  tracking: null,
  due: null,
  expected: null,
  movements: [],
  custody: [],
  offer: null,
  packages: [],
  filings: [],
  exceptions: [],
};
const OUTLOOK: ShipmentOutlook = {
  dwell: { place: { name: "Dostyk" }, gauge_break: true, since: "", hours: 96, limit_hours: 72 },
  contracts: [
    {
      subject: `contract:${ME}:V-1`,
      number: "V-1",
      party: { en: "Rhine" },
      by: "2027-03-12T22:59:59.999Z",
      days_late: 3,
      share: 150,
      penalty: { amount: 15_000, currency: "EUR" },
      accrued: 0,
    },
  ],
  risk: [{ incoterm: "DAP", place: DUISBURG, passed: null }],
};

it("shows a long stay, the deadlines at risk and where risk passes", async () => {
  const row = { ...lotRow(0), subject: SUBJECT, type: "shipment" };
  const open = () => ({ ...lotDetail(SUBJECT), row, view: { type: "shipment", ...VIEW }, timeline: [], actions: [] });
  const locate = () => [{ point: null, zone: "Europe/Berlin" }];
  const overrides = { open, locate, "shipment-outlook": () => OUTLOOK };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, overrides);
  await screen.findByTestId("dwell-banner");
  const text = (id: string) => screen.getByTestId(id).textContent;
  expect(text("dwell-banner")).toMatch(/break of gauge at Dostyk for 96 hours.*after 72 hours/);
  expect(text("contracts-at-risk")).toMatch(/V-1 · Rhine · due 12 Mar 2027, expected 3 days late.*EUR\s150\.00$/);
  expect(text("risk-transfer")).toBe("DAP: risk passes to the buyer on arrival at Duisburg, ready for unloading.");
});
