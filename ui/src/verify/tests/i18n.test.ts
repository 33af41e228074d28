// Tests that the verifier page's messages cover its checks. `tests/tidy/translations.rs` compares the languages.

// @vitest-environment node
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import en from "../../../../locales/en/goods/verifier.json";
import { CHECKS, DISCLOSURE_CHECKS } from "../checks";
import { FIRST_CHECK } from "../evidence";
import { preferredLanguage, Translator } from "../page/i18n";

const readSource = (name: string): string => readFileSync(new URL(`../${name}`, import.meta.url), "utf8");

/** The members of a string union type, read from its declaration. */
function unionMembers(file: string, name: string): readonly string[] {
  const declared = readSource(file).split(`export type ${name} =`)[1]?.split(";")[0] ?? "";
  return [...declared.matchAll(/"([^"]+)"/g)].map((found) => found[1] ?? "");
}

test("every check, reason and limit has a message", () => {
  const keys = [
    ...[FIRST_CHECK, ...[...CHECKS, ...DISCLOSURE_CHECKS].map(([name]) => name)].flatMap((name) => [
      `check.${name}.title`,
      `check.${name}.compared`,
      `check.${name}.refused`,
      `count.${name}`,
    ]),
    ...unionMembers("refusal.ts", "RefusalCode").map((code) => `reason.${code}`),
    ...unionMembers("evidence.ts", "ProofLimitation").map((code) => `not-proved.${code}`),
  ];
  expect(keys.length).toBeGreaterThan(100);
  expect(keys.filter((key) => !(key in en))).toEqual([]);
});

test("picks the reader's language and labels times as UTC", () => {
  expect(preferredLanguage(["fr-FR", "zh-CN", "en"])).toBe("zh");
  expect(preferredLanguage(["de-AT"])).toBe("de");
  expect(preferredLanguage(["fr"])).toBe("en");
  expect(new Translator("de").formatTime("2026-11-02T08:00:00.000Z")).toBe("02.11.2026, 08:00 UTC");
});
