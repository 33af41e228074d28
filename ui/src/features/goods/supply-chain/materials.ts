// The materials of a new lot, and the call that reviews the lot with them.

import type { Call, LotMade, LotMaterial } from "../../../api/generated";
import { assembleBody } from "../../../shared/form/assemble";
import type { Field, FormValues } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";
import { typedExpiry } from "./expiry";

const USUAL = { optional: true, folds: "never" } as const;

/** The core says which fields a row lacks, since that depends on whether its lot exists. */
export const MATERIALS_FIELD: Field = {
  path: "materials",
  label: "materials.title",
  type: "list",
  optional: true,
  folds: "never",
  foldsAll: true,
  fields: [
    { path: "material", type: "text", ...USUAL, label: "materials.material", from: ["products"] },
    { path: "number", type: "text", ...USUAL, label: "materials.number", from: ["lots"], within: "material" },
    { path: "quantity", type: "quantity", ...USUAL, label: "materials.quantity" },
    { path: "supplier", type: "text", ...USUAL, label: "materials.supplier" },
    { path: "origin", type: "country", ...USUAL, label: "materials.origin" },
    { path: "received", type: "quantity", optional: true, label: "materials.received" },
  ],
};
export const DIFFERENCE_FIELD: Field = {
  path: "difference",
  type: "text",
  optional: true,
  wide: true,
  folds: "until-error",
};

const isFilled = (row: FormValues) =>
  Boolean(row.material || row.number || row.supplier || (row.quantity as { text?: string } | undefined)?.text);
const rowsOf = (values: FormValues) => (values.materials as FormValues[] | undefined) ?? [];

export const hasMaterials = (values: FormValues): boolean => rowsOf(values).some(isFilled);

/** Until it is entered, the quantity received has the unit of the one used. */
function withReceivedUnit(row: FormValues): FormValues {
  const [used, received] = [row.quantity, row.received] as Array<{ text?: string; unit?: string } | undefined>;
  return received?.text ? row : { ...row, received: { text: "", unit: used?.unit } };
}

/** A row that the user adds has neither unit nor origin, which are the user's to state. */
export function withRowDefaults(values: FormValues): FormValues {
  const blank = { quantity: { text: "" }, origin: "" };
  const rows = rowsOf(values).map((row) => (Object.keys(row).length === 0 ? blank : row));
  return { ...values, materials: rows.map(withReceivedUnit) };
}

export function lotReviewCall(lot: Body, values: FormValues, attached: string[]): Call | undefined {
  const materials = rowsOf(values).filter(isFilled);
  const expires = typedExpiry(values);
  if (materials.length === 0 && attached.length === 0 && !expires) return undefined;
  const { body } = assembleBody([MATERIALS_FIELD, DIFFERENCE_FIELD], { ...values, materials });
  return {
    call: "review-lot",
    lot: lot as unknown as LotMade,
    materials: (body.materials ?? []) as unknown as LotMaterial[],
    difference: body.difference as string | undefined,
    attached,
    expires,
  };
}
