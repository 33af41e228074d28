// Tests the names of records.

import { expect, it } from "vitest";
import { i18next } from "../../app/i18n";
import { kindName } from "./payload";

it("does not call the closing of an invoice a payment", () => {
  const body = { invoice: "invoice:x:1", at: { time: "2026-10-01T00:00:00.000Z", zone: "+08:00" } };
  const name = (whole: boolean) =>
    kindName(i18next.t, { kind: "marketplace.payment-confirmed.1", body: { ...body, whole } });
  expect([name(true), name(false)]).toEqual(["Invoice closed", "Payment confirmed"]);
});
