// Translations for the results of checking a file, in English, Chinese and German.

import de from "../../../../locales/de/goods/verifier.json";
import en from "../../../../locales/en/goods/verifier.json";
import zh from "../../../../locales/zh/goods/verifier.json";

export const LANGUAGES = ["en", "zh", "de"] as const;
export type Language = (typeof LANGUAGES)[number];

const LANGUAGE_TAGS: Readonly<Record<Language, string>> = { en: "en-GB", zh: "zh-Hans", de: "de" };
const MESSAGES: Readonly<Record<Language, Readonly<Record<string, string>>>> = { en, zh, de };

/** Translates messages into one language. */
export class Translator {
  readonly language: Language;

  constructor(language: Language) {
    this.language = language;
  }

  /** BCP 47 tag of the document. */
  get tag(): string {
    return LANGUAGE_TAGS[this.language];
  }

  /** The message for a key with its `{name}` placeholders filled in; null if there is none. */
  find(key: string, params: Readonly<Record<string, string | number>> = {}): string | null {
    const template = MESSAGES[this.language][key];
    // Do not add a second full stop after a name such as "Co., Ltd.".
    const fill = (_: string, name: string, stop: string) => {
      const value = this.formatParam(params[name]);
      return value.endsWith(".") ? value : value + stop;
    };
    return template?.replace(/\{(\w+)\}(\.?)/g, fill) ?? null;
  }

  /** The message for a key, falling back to the key itself. */
  translate(key: string, params: Readonly<Record<string, string | number>> = {}): string {
    return this.find(key, params) ?? key;
  }

  private formatParam(value: string | number | undefined): string {
    return typeof value === "number" ? value.toLocaleString(this.tag) : (value ?? "");
  }

  /** Formats a protocol time in UTC, labelled as such. */
  formatTime(iso: string): string {
    const format = new Intl.DateTimeFormat(this.tag, { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" });
    return `${format.format(new Date(iso))} UTC`;
  }
}

/** The first of the reader's languages that the page supports. */
export function preferredLanguage(preferences: readonly string[]): Language {
  for (const tag of preferences) {
    const primary = tag.slice(0, 2).toLowerCase();
    if (primary === "en" || primary === "zh" || primary === "de") return primary;
  }
  return "en";
}
