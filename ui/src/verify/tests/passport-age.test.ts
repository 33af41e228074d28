// Tests what a passport says of its own age.

import { expect, it } from "vitest";
import { Translator } from "../passport/translator";

it("does not call a page fresh whose date lies in the future", () => {
  const age = (hours: number) => new Translator("en").age(new Date(Date.now() + hours * 3_600_000).toISOString());
  expect([age(-50), age(1)]).toEqual(["2 days ago", "less than a day ago"]);
  expect([-244, -365, -1100].map((days) => age(days * 24))).toEqual(["8 months ago", "12 months ago", "3 years ago"]);
  expect(age(8 * 24)).toContain("in the future");
});
