// Lets the form of a product edit its gross weight, origin and dangerous goods data, which are private texts as an
// import stores them.

import { withPrivateTexts } from "../../../shared/form/amendment";
import type { Field, Form, FormContext } from "../../../shared/form/spec";

const GRAMS_PER_KG = 1000;
export const DANGEROUS_GOODS_FIELDS: Field[] = ["un_number", "shipping_name", "hazard_class", "packing_group"].map(
  (path) => ({ path, type: "text", optional: true }),
);
const FIELDS: Field[] = [
  { path: "gross_kg", type: "grams", optional: true },
  { path: "origin", type: "country", optional: true },
  ...DANGEROUS_GOODS_FIELDS,
];

/** The value from the newest version that has the field, with the weight in grams. */
export function storedText({ detail }: Pick<FormContext, "detail">, path: string): string | undefined {
  const versions = (detail?.timeline ?? []).filter(({ payload }) => payload.kind.startsWith("supply-chain.product-"));
  const values = versions.map((entry) => entry.private?.[path]);
  const text = values.filter((value) => typeof value === "string").at(-1);
  return text && path === "gross_kg" ? String(Math.round(Number(text) * GRAMS_PER_KG)) : text;
}

export function withPackingFacts(amendment: Form): Form {
  const form = withPrivateTexts(amendment, FIELDS, storedText);
  return {
    ...form,
    signedPrivate: (entered, values) => {
      const changed = form.signedPrivate?.(entered, values) ?? {};
      return changed.gross_kg ? { ...changed, gross_kg: String(Number(changed.gross_kg) / GRAMS_PER_KG) } : changed;
    },
  };
}
