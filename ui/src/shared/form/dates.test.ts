// Tests which typed dates are read, and as what.

import { renderHook } from "@testing-library/react";
import i18next from "i18next";
import { expect, it, onTestFinished } from "vitest";
import { useFormats } from "../format/format";
import { parseInstant } from "./assemble";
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

it.each([
  ["24 Jan 2027", "2027-01-24"],
  ["24.01.2027", "2027-01-24"],
  ["2027年1月24日", "2027-01-24"],
  ["24/01/2027", "2027-01-24"],
  ["1/24/2027", "2027-01-24"],
  ["24-01-2027", "2027-01-24"],
  ["04/04/2027", "2027-04-04"],
  ["24 Jan", "2027-01-24"],
  ["Jan 24", "2027-01-24"],
  ["24.1.", "2027-01-24"],
  ["24/01", "2027-01-24"],
  ["03/04/2027", undefined],
  ["3/4", undefined],
  ["3.4", undefined],
  ["13/13/2027", undefined],
  ["24/01/27", undefined],
  ["24 Jan 27", undefined],
  ["29 Feb", undefined],
  ["24 Jan, 25:00", undefined],
])("reads %s as %s", (text, day) => {
  expect(parseDate(text)?.day).toBe(day);
});

it.each(["en", "zh", "de"])("reads every date that the app prints in %s", async (language) => {
  await i18next.changeLanguage(language);
  const f = renderHook(() => useFormats()).result.current;
  for (const year of [2027, 2028])
    for (let month = 0; month < 12; month += 1) {
      const iso = new Date(Date.UTC(year, month, 3, 14, 5)).toISOString();
      for (const text of [f.date(iso), f.shortDate(iso)]) expect(parseDate(text)?.day, text).toBe(iso.slice(0, 10));
      expect(parseInstant(f.time(iso), "+00:00")).toBe(iso);
      // The printed offset counts, not that of the field.
      expect(parseInstant(f.zoned(iso, "Asia/Shanghai"), "+01:00")).toBe(iso);
    }
});
