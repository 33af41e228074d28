// Tests how the grid of lines reads numbers and cartons.

import { afterEach, expect, it } from "vitest";
import type { PastedLine, UserError } from "../../../../api/generated";
import { i18next, loadLanguage } from "../../../../app/i18n";
import { lineTotal } from "../../../../shared/form/prices";
import { readTerms } from "../orderTerms";
import { pricingValues } from "./charges";
import { editLine, type LineRow, listPriceOf, listPrices, parseLine, pastedRow } from "./lines";

afterEach(() => i18next.changeLanguage("en"));

function read(row: LineRow) {
  const problems: UserError[] = [];
  const { amount } = parseLine(
    { unit: "H87", ...row, subject: "product:x:1" },
    "lines.0",
    { currency: "EUR" },
    problems,
  );
  return problems.length ? problems.map(({ code }) => code) : amount;
}

it.each([
  ["en", "1,000", "1.000"],
  ["zh", "1，000", "1.000"],
  ["de", "1.000", "1,000"],
] as const)("reads a typed thousand in %s, and asks about the other notation", async (language, own, other) => {
  await loadLanguage(language);
  await i18next.changeLanguage(language);
  expect(read({ quantity: own, price: own })).toBe(1_000_000_00);
  expect(read({ quantity: "2", price: other })).toEqual(["ambiguous-number"]);
  const line = { key: "", product: "", quantity: { value: 2, scale: 0, unit: "H87" } } as const;
  expect([own, other].map((each) => lineTotal({ each }, line, "EUR"))).toEqual([2_000_00, "unclear-sum"]);
});

it.each([
  ["12", 2_900_00],
  ["", ["sales.content-missing"]],
])("takes pasted cartons of “%s” only with their content", (content, expected) => {
  const packages = { kind: "carton", count: "200", content, price: "14.5", amount: "" };
  const line = { number: "A", name: "", unit: "H87", quantity: "", price: "", amount: "", packages } as PastedLine;
  expect(read(pastedRow(line, () => ""))).toEqual(expected);
});

it("assumes no unit for a new product, whether it is typed, pasted or sold in cartons", () => {
  const fields = (row: LineRow) => {
    const problems: UserError[] = [];
    parseLine({ ...row, name: "Tea", create: "yes", quantity: "2", price: "1" }, "l", { currency: "EUR" }, problems);
    return problems.map(({ field }) => field);
  };
  const pasted = { number: "T", name: "", unit: "", quantity: "2", price: "1", amount: "" } as PastedLine;
  const retyped = editLine({ subject: "product:x:1", unit: "KGM" }, "product", "T") as LineRow;
  for (const row of [retyped, pastedRow(pasted, () => "")]) expect(fields(row)).toEqual(["l.unit"]);
  const cartons = { product: "T", unit: "carton", content: "12" };
  expect(fields(cartons)).toEqual(["l.stock_unit"]);
  expect(fields({ ...cartons, stock_unit: "KGM" })).toEqual([]);
});

it.each([2_400, 2_405, 360_000])("repeats %i pieces that were sold by the carton", (value) => {
  const quantity = { value, scale: 0, unit: "H87" };
  const selling_unit = { kind: "carton", ...quantity, value: 12, price: 145_000 };
  const lines = [{ product: "product:x:1", quantity, amount: Math.round((value * 14_50) / 12) }];
  const { pricing } = readTerms({ pricing: { currency: "EUR", lines, fees: [] }, line_details: [{ selling_unit }] });
  const row = pricing && pricingValues(pricing, () => ({})).rows[0];
  const { line } = parseLine(row ?? {}, "", { currency: "EUR" });
  expect(line).toEqual({ product: { known: "product:x:1" }, quantity, selling_unit });
});

it("proposes a listed carton price exactly, and rounds it for pieces", () => {
  const selling_unit = { kind: "carton", value: 12, scale: 0, unit: "H87", price: 145_000 } as const;
  const list = { name: "EUR", currency: "EUR", prices: [{ number: "A", from: 120, price: 12_083, selling_unit }] };
  const context = { currency: "EUR", listPrice: listPrices(list, () => "A") };
  expect(listPriceOf({ unit: "carton", content: "12", quantity: "10" }, context)).toBe(145_000);
  expect(listPriceOf({ quantity: "120" }, context)).toBe(12_083);
});

it("asks about a pasted price, which may be in another notation", () => {
  const line = { number: "A", name: "", unit: "H87", quantity: "2", price: "1,250", amount: "" } as PastedLine;
  expect(read(pastedRow(line, () => ""))).toEqual(["ambiguous-number"]);
});

it.each([
  ["5 %", "", 200_00],
  ["5", "190.00", 200_00],
  ["5", "195.00", ["sales.amount-differs"]],
  ["0.95", "", ["sales.discount-form"]],
])("takes the pasted discount %s with the amount “%s” only if its meaning is certain", (discount, amount, expected) => {
  const line = { number: "A", name: "", unit: "H87", quantity: "2", price: "100", amount, discount } as PastedLine;
  expect(read(pastedRow(line, () => ""))).toEqual(expected);
});
