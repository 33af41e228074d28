// Tests the split of an order's value into line shares.

import { expect, it } from "vitest";
import type { Line } from "../../../api/generated";
import { withValueShares } from "./orderValue";

it.each([
  [
    [406_120, 174_800],
    [6_991, 3_009],
  ],
  [
    [500, 500, 500],
    [3_334, 3_333, 3_333],
  ],
  [
    [0, 500],
    [1, 9_999],
  ],
  [[500], [undefined]],
  [
    [0, 0],
    [undefined, undefined],
  ],
])("lines priced %j get the shares %j", (costs, parts) => {
  const lines = withValueShares(
    costs.map(() => ({}) as Line),
    { currency: "EUR", freight: 900, lines: costs },
  );
  expect(lines.map((line) => line.share)).toEqual(parts);
});

it("spreads the rounding of hundreds of lines", () => {
  const costs = Array.from({ length: 480 }, () => 500);
  const lines = withValueShares(
    costs.map(() => ({}) as Line),
    { currency: "EUR", freight: 0, lines: costs },
  );
  expect(new Set(lines.map((line) => line.share))).toEqual(new Set([20, 21]));
  expect(lines.reduce((sum, line) => sum + (line.share ?? 0), 0)).toBe(10_000);
});
