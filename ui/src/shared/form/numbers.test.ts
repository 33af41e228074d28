// Tests the handling of ambiguous thousands and decimal separators in each UI language.

import i18next from "i18next";
import { afterAll, describe, expect, it } from "vitest";
import { parseMinorUnits, parseMoneyAmount } from "../format/money";
import { assembleBody } from "./assemble";
import { toFormValues } from "./fill";
import { parseWholeNumber } from "./numbers";
import type { Field } from "./spec";

const QUANTITY_FIELDS: Field[] = [{ path: "quantity", type: "quantity" }];
const MASS_FIELDS: Field[] = [{ path: "mass", type: "grams" }];
const assemblePieces = (text: string) => assembleBody(QUANTITY_FIELDS, { quantity: { text, unit: "H87" } });
const assembleKilos = (text: string) => assembleBody(QUANTITY_FIELDS, { quantity: { text, unit: "KGM" } });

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
    expect(assembleKilos(text)).toMatchObject({ problems: [{ ...problem, field: "quantity" }] });
    expect(assembleKilos(text).body).toEqual({});
    expect(assembleBody(MASS_FIELDS, { mass: text }).problems).toMatchObject([problem]);
    expect(assembleBody(MASS_FIELDS, { mass: large }).body).toEqual({ mass: Number(large) * 1000 });
    expect(assembleBody(MASS_FIELDS, { mass: small }).body).toEqual({ mass: Number(large) });
  });

  it.each([
    ["1000", 1000, 0],
    ["1 000", 1000, 0],
    ["1.000.000", 1_000_000, 0],
    ["1.180", 1180, 0],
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

describe.each([
  ["en", "120,000", "120.000"],
  ["zh", "120,000", "120.000"],
  ["de", "120.000", "120,000"],
])("money input in %s", (language, printed, foreign) => {
  it("takes the language's own grouping only where it cannot be decimals", async () => {
    await i18next.changeLanguage(language);
    expect(parseMinorUnits(printed, "CNY")).toBe(12_000_000);
    expect(parseMinorUnits(`JPY\u00a0${printed}`, "JPY")).toBe(120_000);
    expect(parseWholeNumber(printed)).toBe(120_000);
    expect(parseMinorUnits(`USD ${printed}`, "CNY")).toBe("not-money");
    expect(parseMinorUnits(foreign, "CNY")).toBe("unclear-sum");
    expect(parseMinorUnits(printed, "KWD")).toBe("unclear-sum");
    expect(parseWholeNumber(foreign)).toBeNull();
    // A unit price has up to four decimals.
    expect(parseMoneyAmount(printed)).toBe("unclear-sum");
  });
});

it.each([
  ["12万", 12_000_000],
  ["1.5 万", 1_500_000],
  ["0.123456万", 123_456],
  ["2亿", 20_000_000_000],
  ["１２０，０００", 12_000_000],
  ["1,200万", "unclear-sum"],
  ["1万2", "not-money"],
  ["万", "not-money"],
  ["999999999999亿", "not-money"],
])("reads the Chinese amount %s as %s", async (text, expected) => {
  await i18next.changeLanguage("zh");
  expect(parseMinorUnits(text, "CNY")).toBe(expected);
});
