// Formats values for display in the user's language. It contains no business logic.

import { useMemo } from "react";
import { useTranslation } from "react-i18next";
import type { EventTime, LocalText, Money, PartyRef, Place, Quantity, Row } from "../../api/generated";
import { currentTime } from "../time/clock";
import { DAY_MS } from "../time/day";
import { asDateOnly, firmDay, firmWallTime, utcOffset } from "../time/zones";
import { decodeEscapes } from "./escapes";
import { applyBasisPoints, minorDigits } from "./money";
import { findTradePlace } from "./places";
import { isToken } from "./sealed";

const LOCALES: Record<string, string> = { en: "en-GB", zh: "zh-CN", de: "de-DE" };

/**
 * Memoises an `Intl` constructor. Its objects are costly to create and hold, and the garbage collector underestimates
 * their size, so each is created once, on first use.
 */
function memoiseIntl<O, T>(create: (tag: string, options?: O) => T): (tag: string, options?: O) => T {
  const cache = new Map<string, T>();
  return (tag, options) => {
    const name = `${tag} ${JSON.stringify(options)}`;
    const instance = cache.get(name) ?? create(tag, options);
    cache.set(name, instance);
    return instance;
  };
}
const numberFormat = memoiseIntl((tag, options?: Intl.NumberFormatOptions) => new Intl.NumberFormat(tag, options));
const dateTimeFormat = memoiseIntl(
  (tag, options?: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(tag, options),
);
const regionNames = memoiseIntl((tag) => new Intl.DisplayNames([tag], { type: "region" }));
const listFormat = memoiseIntl((tag) => new Intl.ListFormat(tag, { type: "conjunction" }));
const relativeTimeFormat = memoiseIntl((tag) => new Intl.RelativeTimeFormat(tag, { numeric: "auto" }));

/** The text in the requested language, falling back to any other. */
export function localText(text: LocalText | null | undefined, language: string): string {
  if (!text) return "";
  const order = [language, "en", "zh", "de"] as Array<keyof LocalText>;
  for (const tag of order) if (text[tag]) return text[tag] as string;
  return "";
}

/** Formats a decimal exactly, with the locale's grouping and decimal separator. */
export function formatDecimal(amount: { value: number; scale: number }, tag: string): string {
  const sign = amount.value < 0 ? "-" : "";
  const text = String(Math.abs(amount.value)).padStart(amount.scale + 1, "0");
  const whole = text.slice(0, text.length - amount.scale);
  const fraction = amount.scale ? text.slice(-amount.scale) : "";
  const grouped = numberFormat(tag).format(BigInt(whole));
  const point =
    numberFormat(tag)
      .formatToParts(1.1)
      .find((p) => p.type === "decimal")?.value ?? ".";
  return sign + grouped + (fraction ? point + fraction : "");
}

/** Shifts a time by its stated offset, so that its UTC fields give the local time. */
function shiftToLocal(when: EventTime): Date {
  const match = /^([+-])(\d\d):(\d\d)$/.exec(when.zone);
  const minutes = match ? (Number(match[2]) * 60 + Number(match[3])) * (match[1] === "-" ? -1 : 1) : 0;
  return new Date(new Date(when.time).getTime() + minutes * 60_000);
}

/** Picks the user's script from a name in Latin letters with Chinese in brackets: `Jilin, Xuerong mill (吉林雪绒工厂)`. */
function nameInUserScript(name: string, language: string): string {
  const match = /^(.+?)\s*[(（]([^()（）]*\p{Script=Han}[^()（）]*)[)）]$/u.exec(name);
  return (language === "zh" ? match?.[2] : match?.[1]) ?? name;
}

function placeFormats(language: string, notOpened: string) {
  // Where only the country is known, the record has its English name.
  const asCountry = ({ name, country }: Place) =>
    country && /^[A-Z]{2}$/.test(country) && regionNames("en").of(country) === name
      ? regionNames(language).of(country)
      : undefined;
  const town = (place: Place) =>
    findTradePlace(place.locode)?.name[language as "en"] ??
    asCountry(place) ??
    (isToken(place.name) ? notOpened : nameInUserScript(place.name, language));
  return {
    localPart: (name: string) => nameInUserScript(name, language),
    town,
    place(place: Place) {
      if (isToken(place.name)) return place.locode ? `${town(place)} (${place.locode})` : notOpened;
      if (!place.locode) return asCountry(place) ?? place.name;
      const known = findTradePlace(place.locode);
      const own = town(place);
      if (place.name.includes(own)) return `${nameInUserScript(place.name, language)} (${place.locode})`;
      const same = known && [...Object.values(known.name), ...known.aliases, place.locode].includes(place.name);
      return `${own} (${place.locode})${same ? "" : ` · ${place.name}`}`;
    },
  };
}

export interface Formats {
  language: string;
  local(text: LocalText | null | undefined): string;
  /** Message parameters, with names localised. */
  values(source: {
    values: { [key in string]?: string };
    names?: { [key in string]?: LocalText };
  }): Record<string, string>;
  number(value: number): string;
  quantity(amount: Quantity | null | undefined): string;
  /** A decimal number without rounding. */
  digits(amount: { value: number; scale: number }): string;
  /** A number that is stored as text with a decimal point. Any other text stays as it is. */
  decimal(text: string | undefined): string | undefined;
  /** An amount with its currency code, placed as the language requires. */
  money(money: Money): string;
  /** Basis points as percent. */
  share(points: number): string;
  mass(grams: number): string;
  /** A time in the user's zone without the offset, for table columns. */
  time(iso: string | null | undefined): string;
  /** The time of day if it is today, otherwise with the date. */
  recent(iso: string): string;
  /** A time with its offset, in the given IANA zone or else the user's. A date-only value gives only the date. */
  zoned(iso: string | null | undefined, timeZone?: string, fullDate?: boolean): string;
  /** A time with year and offset, in the user's zone. */
  stamp(iso: string | null | undefined): string;
  day(iso: string | null | undefined): string;
  /** The day of an event where it happened. */
  eventDay(at: EventTime): string;
  /** A calendar date independent of time zones, as on certificates. */
  date(iso: string | null | undefined): string;
  /** Like `date`, without the present year. */
  shortDate(iso: string): string;
  /**
   * An event's local time: in the given IANA zone, or else at its stated offset. With `fullDate`, a date without a time
   * has its year even if that is the present one.
   */
  when(when: EventTime, timeZone?: string, fullDate?: boolean): string;
  /** A place's localised name if known, with its code and the name given in the record. */
  place(place: Place): string;
  /** The part of a Latin and Chinese double name that suits the user's language. */
  localPart(name: string): string;
  /** A place's shortest name: the town, if known. */
  town(place: Place): string;
  country(code: string): string;
  /** `Name: value`, with the language's colon. */
  pair(name: string, value: string): string;
  /** `A, B and C`. */
  list(names: readonly string[]): string;
  /** Joins sentences with a space, or with none in Chinese. */
  text(sentences: ReadonlyArray<string | false>): string;
  /** The distance from now; for a date-only value in calendar days, as arrears are counted. */
  ago(iso: string): string;
  bytes(size: number): string;
}

/** Calendar days from today, as the lists count them; negative for the past. */
export function daysFromToday(iso: string): number {
  const midnight = (time: Date) => Math.floor(firmWallTime(time).getTime() / DAY_MS) * DAY_MS;
  const whole = asDateOnly(iso);
  return ((whole ? Date.parse(whole.day) : midnight(new Date(iso))) - midnight(currentTime())) / DAY_MS;
}

function distanceFromNow(iso: string, relative: Intl.RelativeTimeFormat): string {
  const seconds = (new Date(iso).getTime() - currentTime().getTime()) / 1000;
  if (asDateOnly(iso) || Math.abs(seconds) >= DAY_MS / 1000) return relative.format(daysFromToday(iso), "day");
  const steps: Array<[Intl.RelativeTimeFormatUnit, number]> = [
    ["hour", 3_600],
    ["minute", 60],
  ];
  for (const [unit, size] of steps) {
    if (Math.abs(seconds) >= size) return relative.format(Math.round(seconds / size), unit);
  }
  return relative.format(0, "second");
}

function timeFormats(tag: string) {
  const options = { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit", timeZone: "UTC" } as const;
  const now = new Date().getFullYear();
  const withYear = (date: Date) => (date.getUTCFullYear() === now ? {} : ({ year: "numeric" } as const));
  const dayOf = (date: Date, year = withYear(date)) =>
    dateTimeFormat(tag, { day: "numeric", month: "short", ...year, timeZone: "UTC" }).format(date);
  const time = (iso: string | null | undefined) => {
    if (!iso) return "";
    const date = firmWallTime(new Date(iso));
    const whole = asDateOnly(iso);
    return whole ? dayOf(new Date(whole.day)) : dateTimeFormat(tag, { ...options, ...withYear(date) }).format(date);
  };
  const when = (stated: EventTime, timeZone?: string, fullDate = false) => {
    const whole = asDateOnly(stated.time);
    const year = fullDate ? ({ year: "numeric" } as const) : undefined;
    if (whole) return dayOf(new Date(whole.day), year);
    // An event with only a date is stored at local midnight.
    if (shiftToLocal(stated).getTime() % DAY_MS === 0) return dayOf(shiftToLocal(stated), year);
    const zone = timeZone ? utcOffset(new Date(stated.time), timeZone) : stated.zone;
    const date = shiftToLocal({ time: stated.time, zone });
    return `${dateTimeFormat(tag, { ...options, ...withYear(date) }).format(date)} (${zone})`;
  };
  return {
    time,
    recent(iso: string) {
      const date = new Date(iso);
      if (firmDay(date) !== firmDay(currentTime())) return time(iso);
      return dateTimeFormat(tag, { hour: "2-digit", minute: "2-digit", timeZone: "UTC" }).format(firmWallTime(date));
    },
    when,
    zoned: (iso: string | null | undefined, timeZone?: string, fullDate?: boolean) =>
      iso ? when({ time: iso, zone: utcOffset(new Date(iso), timeZone) }, undefined, fullDate) : "",
    stamp(iso: string | null | undefined) {
      if (!iso) return "";
      const date = new Date(iso);
      const text = dateTimeFormat(tag, { ...options, year: "numeric" }).format(firmWallTime(date));
      return `${text} (${utcOffset(date)})`;
    },
    day(iso: string | null | undefined) {
      if (!iso) return "";
      const whole = asDateOnly(iso);
      if (whole) return dayOf(new Date(whole.day), { year: "numeric" });
      return dayOf(firmWallTime(new Date(iso)), { year: "numeric" });
    },
    date(iso: string | null | undefined) {
      const options = { day: "numeric", month: "short", year: "numeric", timeZone: "UTC" } as const;
      return iso ? dateTimeFormat(tag, options).format(new Date(iso)) : "";
    },
    eventDay: (at: EventTime) => dayOf(new Date(asDateOnly(at.time)?.day ?? shiftToLocal(at)), { year: "numeric" }),
    shortDate: (iso: string) => dayOf(new Date(iso)),
    ago: (iso: string) => distanceFromNow(iso, relativeTimeFormat(tag)),
  };
}

/** The formatters for the UI language. */
export function useFormats(): Formats {
  const { t, i18n } = useTranslation();
  const language = i18n.language;
  return useMemo(() => {
    const tag = LOCALES[language] ?? "en-GB";
    const country = (code: string) => {
      try {
        return regionNames(tag).of(code) ?? code;
      } catch {
        return code;
      }
    };
    return {
      language,
      local(text) {
        const chosen = localText(text, language);
        return isToken(chosen) ? t("records.not-opened") : chosen;
      },
      values: (source) => ({
        ...(source.values as Record<string, string>),
        ...Object.fromEntries(
          Object.entries(source.names ?? {}).map(([key, text]) => [key, localText(text, language)]),
        ),
      }),
      number: (value) => numberFormat(tag).format(value),
      quantity: (amount) =>
        amount
          ? `${formatDecimal(amount, tag)} ${t(`units.${amount.unit}`, { count: amount.value / 10 ** amount.scale })}`
          : "",
      digits: (amount) => formatDecimal(amount, tag),
      decimal(text) {
        const [, whole, fraction = ""] = /^(-?\d+)(?:\.(\d+))?$/.exec(text ?? "") ?? [];
        return whole ? formatDecimal({ value: Number(whole + fraction), scale: fraction.length }, tag) : text;
      },
      money({ amount, currency }) {
        const text = formatDecimal({ value: amount, scale: minorDigits(currency) }, tag);
        return language === "de" ? `${text}\u00a0${currency}` : `${currency}\u00a0${text}`;
      },
      share: (points) => numberFormat(tag, { style: "percent", maximumFractionDigits: 2 }).format(points / 10_000),
      mass: (grams) => `${numberFormat(tag, { maximumFractionDigits: 3 }).format(grams / 1000)} kg`,
      ...placeFormats(language, t("records.not-opened")),
      country,
      pair: (name, value) => `${name}${language === "zh" ? "：" : ": "}${value}`,
      list: (names) => listFormat(tag).format(names),
      text: (sentences) => sentences.filter(Boolean).join(language === "zh" ? "" : " "),
      bytes: (size) => {
        const [unit, one] = size < 1_048_576 ? ["KiB", 1024] : ["MiB", 1_048_576];
        return `${numberFormat(tag, { maximumFractionDigits: 1 }).format(size / one)} ${unit}`;
      },
      ...timeFormats(tag),
    };
  }, [t, language]);
}

/** A party's did:key or a partner's subject id. */
export function idOf(who: PartyRef): string {
  return "party" in who ? who.party : who.partner;
}

/** Whether a number is meaningful to users; `self` and hashes are not. */
export const isReadableNumber = (number: string): boolean => !/^(self|[0-9a-f]{64})$/.test(number);

/** A row's display number; empty if it is a key, a hash or generated by an import. */
export const displayNumber = (row: Row): string =>
  row.type !== "party" && !row.generated_number && isReadableNumber(row.number) ? row.number : "";

/** The display name of a subject or party that a view references. */
export function nameOf(id: string, names: { [key in string]?: Row }, language: string): string {
  const row = names[id];
  if (row) return localText(row.name, language) || row.number;
  return shortId(id);
}

/** A short label for an id: the subject's own number, or the end of a key. */
export function shortId(id: string): string {
  if (id.startsWith("did:key:")) return `…${id.slice(-6)}`;
  return decodeEscapes(id.slice(id.lastIndexOf(":") + 1));
}

/** Joins the parts that are present with a middle dot. */
export const joinParts = (...parts: unknown[]): string => parts.filter(Boolean).join(" · ");

/** The translation function `t` and the formats `f` of the user's language. */
export function useLocale() {
  return { t: useTranslation().t, f: useFormats() };
}

/** A share, with its amount if the contract's value is known. */
export function shareText(f: Formats, share: number, value: Money | null | undefined): string {
  return f.share(share) + (value && share > 0 ? ` (${f.money(applyBasisPoints(value, share))})` : "");
}
