import { expect, it } from "vitest";
import type { Line } from "../api/generated";
import { weighed } from "./value";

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
])("lines that cost %j have the parts %j", (costs, parts) => {
  const lines = weighed(
    costs.map(() => ({}) as Line),
    { currency: "EUR", freight: 900, lines: costs },
  );
  expect(lines.map((line) => line.share)).toEqual(parts);
});
