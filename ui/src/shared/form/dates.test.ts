// Tests typed dates whose meaning depends on the language.

import i18next from "i18next";
import { expect, it, onTestFinished } from "vitest";
import { parseDate } from "./dates";

it.each([
  ["de", "2026-12-01"],
  ["zh", undefined],
  ["en", undefined],
])("reads 1.12.26 in %s as %s", (language, day) => {
  const before = i18next.language;
  onTestFinished(() => {
    i18next.language = before;
  });
  i18next.language = language;
  expect(parseDate("1.12.26")?.day).toBe(day);
});
