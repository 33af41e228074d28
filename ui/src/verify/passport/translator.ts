// The passport page's messages and formats in the reader's language.

import de from "../../../../locales/de/goods/passport-page.json";
import en from "../../../../locales/en/goods/passport-page.json";
import zh from "../../../../locales/zh/goods/passport-page.json";
import { DAY_MS, formatTime } from "../day";
import type { Language } from "../page/i18n";
import type { LocalText } from "../page/values";

const MESSAGES: Readonly<Record<Language, Readonly<Record<string, string>>>> = { en, zh, de };
const TAGS = { en: "en-GB", zh: "zh-Hans", de: "de" } as const;
const DAYS_PER_MONTH = 30.44;

export class Translator {
  readonly language: Language;
  readonly tag: string;

  constructor(language: Language) {
    this.language = language;
    this.tag = TAGS[language];
  }

  /** A message with its placeholders filled in; empty if there is none. */
  text(key: string, values: Readonly<Record<string, string | number>> = {}): string {
    return MESSAGES[this.language][key]?.replace(/\{(\w+)\}/g, (_, name) => String(values[name] ?? "")) ?? "";
  }

  /** The owner's text in the reader's language, or else in any. */
  local(text: LocalText | null | undefined): string | null {
    return text?.[this.language] ?? text?.en ?? text?.de ?? text?.zh ?? null;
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
    return this.language === "de" ? (text ?? "").replace(".", ",") : (text ?? "");
  }
}

/** Joins the parts that are not empty. */
export const joined = (...parts: readonly (string | null | undefined | false)[]) => parts.filter(Boolean).join(" · ");
