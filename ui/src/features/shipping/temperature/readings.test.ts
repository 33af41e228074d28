// Tests how readings are thinned for the chart, and how limits are typed.

import { expect, it } from "vitest";
import { parseDegrees, type Reading, thinned } from "./readings";

it("keeps every peak and breaks the line at a gap", () => {
  const readings = Array.from({ length: 20_000 }, (_, n): Reading => [n * 60, { 77: 1900, 15001: -300 }[n] ?? 500]);
  const runs = thinned(readings.slice(0, 9000).concat(readings.slice(10_000)), 600);
  expect(runs).toHaveLength(2);
  expect(runs.flat().length).toBeLessThan(1200);
  expect(runs.flat().filter(([, value]) => value !== 500)).toEqual([readings[77], readings[15_001]]);
});

it("reads limits as they are typed in each language", () => {
  expect(["2,5", "−18", "８", "", "cold"].map(parseDegrees)).toEqual([250, -1800, 800, null, Number.NaN]);
});
