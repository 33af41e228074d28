// Tests the names of records.

import { expect, it } from "vitest";
import type { Change } from "../../api/generated";
import { i18next } from "../../app/i18n";
import { kindName } from "./payload";

it("does not call the closing of an invoice a payment", () => {
  const body = { invoice: "invoice:x:1", at: { time: "2026-10-01T00:00:00.000Z", zone: "+08:00" } };
  const name = (whole: boolean) =>
    kindName(i18next.t, { kind: "marketplace.payment-confirmed.1", body: { ...body, whole } });
  expect([name(true), name(false)]).toEqual(["Invoice closed", "Payment confirmed"]);
});

it("names the closing of an order as such, and not as a change", () => {
  const order = "order:x:1";
  const offered = (change: Change) =>
    kindName(i18next.t, { kind: "marketplace.change-offered.1", body: { order, change } });
  const answered = (agreed?: Change) =>
    kindName(i18next.t, { kind: "marketplace.change-answered.1", body: { order, offer: "00", agreed } });
  expect([offered({ close: {} }), answered({ close: {} })]).toEqual(["Closing requested", "Order closed"]);
  expect([offered({ lines: [] }), answered()]).toEqual(["Order change proposed", "Order change answered"]);
});
