// Formats names, places, times and quantities in the reader's language.

import { findTradePlace } from "../../shared/format/places";
import { joined } from "../passport/translator";
import type { SubjectLabel } from "./evidence-index";
import { LANGUAGES, type Translator } from "./i18n";
import type { LocalText, Moment, Place, Quantity } from "./values";

/** The text in the reader's language, falling back to any other. */
function localText(i18n: Translator, text: LocalText | null): string | null {
  return text === null ? null : (text[i18n.language] ?? Object.values(text)[0] ?? null);
}

export const companyName = (i18n: Translator, name: LocalText | null): string =>
  localText(i18n, name) ?? i18n.translate("firm.unnamed");

/** `Lot L-7`. */
export function numberText(i18n: Translator, { type, number }: Omit<SubjectLabel, "name">): string {
  return `${i18n.find(`type.${type}`) ?? i18n.translate("type.other")} ${number ?? ""}`.trim();
}

/** `Desk lamp · Lot L-7`. */
export const labelText = (i18n: Translator, label: SubjectLabel): string =>
  joined(localText(i18n, label.name), numberText(i18n, label));

export function countryName(i18n: Translator, code: string): string {
  return new Intl.DisplayNames(i18n.tag, { type: "region" }).of(code) ?? code;
}

/** Whether a name is just that of the country, in any of the page's languages. */
function isCountryName(name: string, code: string): boolean {
  const names = LANGUAGES.map((tag) => new Intl.DisplayNames(tag, { type: "region" }).of(code));
  return [code, ...names].some((known) => known?.toLowerCase() === name.trim().toLowerCase());
}

/** Translates a known town. Any other name is shown as written, followed by its town if known. */
export function placeText(i18n: Translator, place: Place | null): string | null {
  if (place === null) return null;
  const names = findTradePlace(place.locode ?? undefined)?.name;
  const town = names?.[i18n.language];
  const isTown = names !== undefined && [...Object.values(names), place.locode].includes(place.name);
  const country = place.country === null ? null : countryName(i18n, place.country);
  const comma = i18n.translate("comma");
  const written = isTown ? town : place.name;
  const parts = [
    place.country !== null && isCountryName(place.name, place.country) ? null : written,
    isTown || place.name.includes(town ?? "") ? null : town,
    written?.endsWith(`${comma}${country}`) ? null : country,
  ];
  return [...new Set(parts.filter(Boolean))].join(comma);
}

function formatLocal(i18n: Translator, { time, offset }: Moment, style: Intl.DateTimeFormatOptions): string {
  return new Date(Date.parse(time) + offset * 60_000).toLocaleString(i18n.tag, { ...style, timeZone: "UTC" });
}

/** The local time at the place, with its offset. */
export function momentText(i18n: Translator, at: Moment): string {
  const hours = Math.floor(Math.abs(at.offset) / 60);
  const minutes = Math.abs(at.offset) % 60;
  const offset = `${at.offset < 0 ? "−" : "+"}${hours}${minutes === 0 ? "" : `:${String(minutes).padStart(2, "0")}`}`;
  const time = formatLocal(i18n, at, { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });
  return `${time} UTC${at.offset === 0 ? "" : offset}`;
}

export function quantityText(i18n: Translator, quantity: Quantity | null): string | null {
  if (quantity === null) return null;
  const { millionths, unit } = quantity;
  const decimals = String(millionths % 1_000_000n)
    .padStart(6, "0")
    .replace(/0+$/, "");
  const mark = (0.5).toLocaleString(i18n.tag).charAt(1);
  const number = (millionths / 1_000_000n).toLocaleString(i18n.tag) + (decimals === "" ? "" : mark + decimals);
  const singular = millionths === 1_000_000n ? i18n.find(`unit.${unit}.one`) : null;
  return `${number}\u00a0${singular ?? i18n.find(`unit.${unit}`) ?? unit}`;
}
