// Tests the record body that the shipment amendment form produces.

import { describe, expect, it } from "vitest";
import type { Detail, Payload } from "../../../api/generated";
import { FORMS } from "../../../app/features";
import { assembleBody } from "../../../shared/form/assemble";
import type { FormContext, FormValues } from "../../../shared/form/spec";

const PLACE = { name: "Xi'an", locode: "CNXIA" };
const details = {
  number: "S-1",
  consignor: { party: "did:key:zA" },
  consignee: { partner: "partner:did:key:zA:K" },
  legs: [{ from: PLACE, to: PLACE, mode: "rail", departs: "2027-03-15T12:30:45.000Z" }],
  due: "2027-04-30T21:59:59.999Z",
  container: "TSTU1000019",
  orders: ["order:did:key:zA:1"],
  cargo: { description: "Lamps", packages: 1200, gross_grams: 18_500_000 },
};
const body = { revision: 3, lifecycle: "active", former_codes: ["container:TSTU1000019"], details };

function amendedBody(change: (details: FormValues) => FormValues, newest: object = body) {
  const form = FORMS.find((one) => one.kind === "logistics.shipment-amended");
  const amendment = { kind: "logistics.shipment-amended.1", body } as Payload;
  const from: FormContext = { detail: { amendment } as Detail, me: "did:key:zA" };
  const start = form?.start?.(from) ?? {};
  const values = { ...start, details: change(start.details as FormValues) };
  const assembled = assembleBody(form?.fields ?? [], values);
  expect(assembled.problems).toEqual([]);
  const later = { ...from, detail: { amendment: { ...amendment, body: newest } } as Detail };
  return { ...assembled.body, ...form?.fixed?.(later, values) };
}

describe("editing a shipment", () => {
  it("leaves untouched fields unchanged", () => {
    expect(amendedBody((typed) => typed)).toEqual(body);
  });

  it("preserves an edit signed while the form was open", () => {
    const eta = "2027-05-04T00:00:00.000Z";
    const newest = { ...body, revision: 4, lifecycle: "cancelled", details: { ...details, eta } };
    expect(amendedBody((typed) => ({ ...typed, carrier: "Rail Co" }), newest)).toEqual({
      ...newest,
      details: { ...details, eta, carrier: "Rail Co" },
    });
  });

  it("keeps a colleague's packages when only the weight was typed", () => {
    const withCargo = (more: object) => ({ ...body, details: { ...details, cargo: { ...details.cargo, ...more } } });
    const weigh = (typed: FormValues) => ({ ...typed, cargo: { ...(typed.cargo as FormValues), gross_grams: "9" } });
    expect(amendedBody(weigh, withCargo({ packages: 111 }))).toEqual(withCargo({ packages: 111, gross_grams: 9000 }));
  });

  it("applies typed values and drops cleared ones", () => {
    const { container: _, ...rest } = details;
    expect(amendedBody((typed) => ({ ...typed, container: "", bill_of_lading: "BL-7" }))).toEqual({
      ...body,
      details: { ...rest, bill_of_lading: "BL-7" },
    });
  });
});
