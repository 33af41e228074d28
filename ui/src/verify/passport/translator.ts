// The passport page's messages and formats in the reader's language.

import es from "../../../../assets/consumers/passport/es.json";
import fr from "../../../../assets/consumers/passport/fr.json";
import it from "../../../../assets/consumers/passport/it.json";
import nl from "../../../../assets/consumers/passport/nl.json";
import pl from "../../../../assets/consumers/passport/pl.json";
import de from "../../../../locales/de/goods/passport-page.json";
import en from "../../../../locales/en/goods/passport-page.json";
import zh from "../../../../locales/zh/goods/passport-page.json";
import { hash, toHex, utf8 } from "../bytes";
import type { Json } from "../canonical";
import { DAY_MS, formatTime } from "../day";
import { asText, type LocalText, valueAt } from "../page/values";

const TAGS = { en: "en-GB", zh: "zh-Hans", de: "de", fr: "fr", es: "es", it: "it", nl: "nl", pl: "pl" } as const;
/** A consumer's page has more languages than the application, and than the texts that a firm signs. */
export type PageLanguage = keyof typeof TAGS;
export const MESSAGES: Readonly<Record<PageLanguage, Readonly<Record<string, string>>>> = {
  en,
  zh,
  de,
  fr,
  es,
  it,
  nl,
  pl,
};
const DAYS_PER_MONTH = 30.44;

const primaryLanguages = (tags: readonly string[]) => tags.map((tag) => tag.split("-")[0]?.toLowerCase() ?? "");

/** The first of the reader's languages that the page has. */
export function readersLanguage(preferences: readonly string[]): PageLanguage {
  return primaryLanguages(preferences).find((one): one is PageLanguage => Object.keys(TAGS).includes(one)) ?? "en";
}

export class Translator {
  readonly language: PageLanguage;
  readonly tag: string;

  private readonly translations: ReadonlyMap<string, Json>;
  /** The owner may have texts in a language that the reader prefers to the page's. */
  private readonly textLanguages: readonly string[];

  /** `translations` are the owner's publications by language, and `preferences` the reader's languages. */
  constructor(
    language: PageLanguage,
    translations: ReadonlyMap<string, Json> = new Map(),
    preferences: readonly string[] = [],
  ) {
    this.language = language;
    this.tag = TAGS[language];
    this.translations = translations;
    const preferred = [...primaryLanguages(preferences), language];
    this.textLanguages = preferred.slice(0, preferred.indexOf(language) + 1);
  }

  /** A message with its placeholders filled in; empty if there is none. */
  text(key: string, values: Readonly<Record<string, string | number>> = {}): string {
    return MESSAGES[this.language][key]?.replace(/\{(\w+)\}/g, (_, name) => String(values[name] ?? "")) ?? "";
  }

  /** The owner's text in the reader's language, or else in any. */
  local(text: LocalText | null | undefined): string | null {
    return this.own(text) ?? this.inLanguage(text, "en") ?? text?.de ?? text?.zh ?? null;
  }

  /** The owner's text, if it is there in the reader's language. */
  own(text: LocalText | null | undefined): string | null {
    return this.textLanguages.map((language) => this.inLanguage(text, language)).find(Boolean) ?? null;
  }

  /** A translation is found by the hash of its source, so that it lapses when that changes. */
  private inLanguage(text: LocalText | null | undefined, language: string): string | null {
    const source = text?.en ?? text?.de ?? text?.zh;
    const table = this.translations.get(language);
    const translated = source && table ? asText(valueAt(table, toHex(hash(utf8(source))).slice(0, 16))) : null;
    return translated ?? asText(text?.[language] ?? null);
  }

  country(code: string | null): string | null {
    if (code === null || !/^[A-Z]{2}$/.test(code)) return null;
    return new Intl.DisplayNames(this.tag, { type: "region" }).of(code) ?? code;
  }

  /** The day of a time or date, `offset` minutes east of UTC; empty if it is neither. */
  day(time: string | null, offset = 0): string {
    const date = new Date(Date.parse(time ?? "") + offset * 60_000);
    const style = { day: "numeric", month: "short", year: "numeric", timeZone: "UTC" } as const;
    return Number.isNaN(date.getTime()) ? "" : date.toLocaleDateString(this.tag, style);
  }

  time(time: string): string {
    return formatTime(time, this.tag);
  }

  /** How long ago a time was, by the reader's clock. */
  age(time: string): string {
    if (Date.parse(time) > Date.now() + DAY_MS) return this.text("age.future");
    const days = Math.max(0, Math.floor((Date.now() - Date.parse(time)) / DAY_MS));
    if (days === 0) return this.text("age.today");
    const format = new Intl.RelativeTimeFormat(this.tag);
    const months = Math.round(days / DAYS_PER_MONTH);
    if (months < 3) return format.format(-days, "day");
    return months < 24 ? format.format(-months, "month") : format.format(-Math.floor(months / 12), "year");
  }

  /** A decimal number, which stays text. */
  decimal(text: string | null): string {
    const hasPoint = this.language === "en" || this.language === "zh";
    return hasPoint ? (text ?? "") : (text ?? "").replace(".", ",");
  }
}

/** Joins the parts that are not empty. */
export const joined = (...parts: readonly (string | null | undefined | false)[]) => parts.filter(Boolean).join(" · ");
