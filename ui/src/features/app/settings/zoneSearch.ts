// Finds a time zone by its city, its country in any of our languages, or its offset.

import { COUNTRIES } from "../../../shared/form/countries";
import { displayNames } from "../../../shared/format/displayNames";
import { utcOffset } from "../../../shared/time/zones";

/** China's time is named after Beijing, and its zone after Shanghai. */
const OTHER_NAMES: Record<string, string[]> = { "Asia/Shanghai": ["Beijing Time", "Peking", "北京时间", "上海"] };

const namesByZone = new Map<string, string[]>();
let namesOfCountries: string[][] | undefined;

const searchKey = (text: string) => text.toLowerCase().replace(/[\s_]/g, "");

/** Such as `Germany Time`; empty in web views that have no such names. */
function localName(timeZone: string, language: string): string {
  try {
    const parts = new Intl.DateTimeFormat(language, { timeZone, timeZoneName: "shortGeneric" }).formatToParts();
    return parts.find((part) => part.type === "timeZoneName")?.value ?? "";
  } catch {
    return "";
  }
}

/** In German, Europe's zones are only called `MEZ` and the like. */
function countryNames(localNames: string[]): string[] {
  namesOfCountries ??= COUNTRIES.map((code) => displayNames("region", code));
  return namesOfCountries.find(([english]) => localNames.includes(`${english} Time`)) ?? [];
}

function namesOf(zone: string): string[] {
  const offset = utcOffset(new Date(), zone);
  const offsets = [offset, offset.replace(/^(.)0/, "$1")].flatMap((text) => [`UTC${text}`, `GMT${text}`]);
  const localNames = ["en", "zh", "de"].map((language) => localName(zone, language));
  return [zone, ...localNames, ...countryNames(localNames), ...offsets, ...(OTHER_NAMES[zone] ?? [])].map(searchKey);
}

export function matchesZone(zone: string, search: string): boolean {
  const wanted = searchKey(search);
  if (searchKey(zone).includes(wanted)) return true;
  const names = namesByZone.get(zone) ?? namesOf(zone);
  namesByZone.set(zone, names);
  return names.some((name) => name.includes(wanted));
}
