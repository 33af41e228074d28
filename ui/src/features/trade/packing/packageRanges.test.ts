// Tests that marks count up as the ledger's rules count them.

import { expect, it } from "vitest";
import { countPackages, rangeLabel } from "./packageRanges";

it("lists and counts the packages of ranges", () => {
  const ranges = [{ mark: "箱-098", count: 3 }, { mark: "A" }, { mark: "140123451122233341", count: 2 }];
  expect(ranges.map(rangeLabel)).toEqual(["箱-098 – 箱-100", "A", "140123451122233341 – 140123451122233358"]);
  expect(countPackages(ranges)).toBe(6);
  expect(rangeLabel({ mark: "9", count: 2 })).toBe("9 – 10");
});
