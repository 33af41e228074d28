// The messages and formats of a parcel's page in the reader's language.

import messages from "../../../../assets/consumers/page.json";
import { formatTime } from "../day";
import type { LocalText } from "../page/values";

export const MESSAGES: Readonly<Record<string, Readonly<Record<string, string>>>> = messages;

/** The first of these language tags that the page speaks. */
export const chooseLanguage = (tags: readonly string[]) =>
  tags.map((tag) => tag.toLowerCase().split("-")[0]).find((code) => code && code in MESSAGES) ?? "en";

export function textsIn(language: string) {
  const tag = { en: "en-GB", zh: "zh-Hans" }[language] ?? language;
  return {
    language,
    tag,
    text: (key: string, values: Readonly<Record<string, string | number>> = {}) =>
      MESSAGES[language]?.[key]?.replace(/\{(\w+)\}/g, (_, name) => String(values[name] ?? "")) ?? "",
    local: (text: LocalText | null | undefined) => text?.[language as "en"] ?? text?.en ?? text?.de ?? text?.zh ?? null,
    country: (code: string | null) =>
      code && /^[A-Z]{2}$/.test(code) ? new Intl.DisplayNames(tag, { type: "region" }).of(code) : null,
    /** In the reader's zone, or `offset` minutes east of UTC. */
    day: (time: string, offset?: number) =>
      new Date(Date.parse(time) + (offset ?? 0) * 60_000).toLocaleDateString(tag, {
        dateStyle: "medium",
        timeZone: offset === undefined ? undefined : "UTC",
      }),
    /** In the reader's zone. */
    time: (time: string) => formatTime(time, tag),
  };
}

export type Texts = ReturnType<typeof textsIn>;
