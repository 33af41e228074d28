// Runs the arithmetic cases that Rust runs too, in `src-tauri/app/src/tests/arithmetic.rs`.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { INCOTERM_GROUPS, type Line, PRICE_SCALE, type Quantity } from "../../../api/generated";
import { parseAmount } from "../../../shared/form/numbers";
import { unitPrice } from "../../../shared/form/prices";
import { applyBasisPoints, minorDigits } from "../../../shared/format/money";
import { priceTimes } from "./orderTerms";
import { withValueShares } from "./orderValue";

/** A case has the members that its calculation reads. */
interface Case {
  of: string;
  is: unknown;
  amount: number;
  amounts: number[];
  currency: string;
  points: number;
  price: number;
  quantity: Quantity;
  text: string;
}

const FILE = join(dirname(fileURLToPath(import.meta.url)), "../../../../../tests/fixtures/arithmetic-cases.json");
const CASES: Case[] = JSON.parse(readFileSync(FILE, "utf8"));

const CALCULATIONS: Record<string, (input: Case) => unknown> = {
  "minor-digits": ({ currency }) => minorDigits(currency),
  "line-total": ({ price, quantity, currency }) => priceTimes(price, quantity, currency),
  "unit-price": ({ amount, quantity, currency }) => {
    const price = unitPrice(amount, { key: "", product: "", quantity }, currency);
    return price && price.value * 10 ** (PRICE_SCALE - price.scale);
  },
  "basis-points": ({ amount, points }) => applyBasisPoints({ amount, currency: "EUR" }, points).amount,
  "value-shares": ({ amounts }) => {
    const lines = amounts.map(() => ({}) as Line);
    return withValueShares(lines, { currency: "EUR", freight: 0, lines: amounts }).flatMap((line) => line.share ?? []);
  },
  number: ({ text }) => parseAmount(text),
  incoterm: ({ text }) => {
    const groups = INCOTERM_GROUPS.find(({ code }) => code === text);
    return { names_origin: groups?.names_origin, is_by_sea: groups?.is_by_sea };
  },
};

it.each(CASES)("calculates %j", (one) => expect(CALCULATIONS[one.of]?.(one)).toEqual(one.is));
