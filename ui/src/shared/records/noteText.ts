// Translates the notes that the core signs for the findings of a receipt, in whichever language it has worded them.

import type { TFunction } from "i18next";
import { isToken } from "../format/sealed";

const FILES = import.meta.glob<string>("../../../../locales/*/shipping/receiving.json", {
  eager: true,
  query: "?raw",
  import: "default",
});
const FINDING_KEYS = /^(receiving\.note\.|partner-file\.counted-)/;

function patternOf(message: string): RegExp {
  const literal = message.replace(/[.*+?^$()|[\]\\]/g, "\\$&");
  const group = (_: string, name: string) => `(?<${name}>${name === "value" ? ".+" : "\\d+"})`;
  return new RegExp(`^${literal.replace(/\{(\w+)\}/g, group)}$`);
}

const PATTERNS = Object.values(FILES)
  .flatMap((text) => Object.entries(JSON.parse(text) as Record<string, string>))
  .filter(([key]) => FINDING_KEYS.test(key))
  .map(([key, message]) => ({ key, pattern: patternOf(message) }));

/** A finding in the reader's language. What a person has written stays as it is. */
export function noteText(t: TFunction, note: string): string {
  if (isToken(note)) return t("records.not-opened");
  for (const { key, pattern } of PATTERNS) {
    const found = pattern.exec(note);
    if (found) return t(key, { ...found.groups });
  }
  return note;
}
