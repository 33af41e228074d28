// Tests the handling of ambiguous thousands and decimal separators in each UI language.

import i18next from "i18next";
import { afterAll, describe, expect, it } from "vitest";
import { assembleBody } from "./assemble";
import { toFormValues } from "./fill";
import type { Field } from "./spec";

const QUANTITY_FIELDS: Field[] = [{ path: "quantity", type: "quantity" }];
const MASS_FIELDS: Field[] = [{ path: "mass", type: "grams" }];
const assemblePieces = (text: string) => assembleBody(QUANTITY_FIELDS, { quantity: { text, unit: "H87" } });

afterAll(() => i18next.changeLanguage("en"));

describe.each(["en", "zh", "de"])("quantity input in %s", (language) => {
  it.each([
    ["1.000", "1000", "1"],
    ["1,000", "1000", "1"],
    ["2.500", "2500", "2.5"],
    ["12,125", "12125", "12.1250"],
  ])("flags %s as ambiguous and accepts both suggestions", async (text, large, fraction) => {
    await i18next.changeLanguage(language);
    const small = language === "de" ? fraction.replace(".", ",") : fraction;
    const problem = { code: "ambiguous-number", values: { text, large, small } };
    expect(assemblePieces(text)).toMatchObject({ problems: [{ ...problem, field: "quantity" }] });
    expect(assemblePieces(text).body).toEqual({});
    expect(assembleBody(MASS_FIELDS, { mass: text }).problems).toMatchObject([problem]);
    expect(assembleBody(MASS_FIELDS, { mass: large }).body).toEqual({ mass: Number(large) * 1000 });
    expect(assembleBody(MASS_FIELDS, { mass: small }).body).toEqual({ mass: Number(large) });
  });

  it.each([
    ["1000", 1000, 0],
    ["1 000", 1000, 0],
    ["1.000.000", 1_000_000, 0],
    ["1,000.5", 10_005, 1],
    ["1.000,5", 10_005, 1],
    ["0.125", 125, 3],
    ["283.8", 2838, 1],
    ["1,15", 115, 2],
  ])("parses unambiguous %s", async (text, value, scale) => {
    await i18next.changeLanguage(language);
    expect(assemblePieces(text).body).toEqual({ quantity: { value, scale, unit: "H87" } });
  });

  it("rejects misplaced separators", () => {
    expect(assemblePieces("1.2,5").problems).toMatchObject([{ code: "not-a-number" }]);
  });

  it("never flags a prefilled value as ambiguous", async () => {
    await i18next.changeLanguage(language);
    const body = { quantity: { value: 1125, scale: 3, unit: "KGM" }, mass: 253_125 };
    const fields = [...QUANTITY_FIELDS, ...MASS_FIELDS];
    expect(assembleBody(fields, toFormValues(fields, body))).toEqual({ body, problems: [] });
  });
});
