// Gives a time the offset of the place where it happened. A record holds the offset of its author's computer, which may
// be anywhere.

import { DAY_MS } from "../day";
import type { Moment, Place } from "./values";

/** The countries with one civil time among those of `trade-places.tsv`. */
const ZONE_BY_COUNTRY: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({
    "Asia/Shanghai": "CN HK TW SG MY",
    "Europe/Berlin": "AT BE CH CZ DE DK FR HR HU IT LU NL NO PL RS SE SI SK",
    "Europe/Helsinki": "BG EE FI GR LT LV RO",
    "Europe/London": "GB IE",
    "Europe/Istanbul": "BY TR",
    "Asia/Dubai": "AE AZ GE",
    "Asia/Tashkent": "UZ",
    "Asia/Kolkata": "IN LK",
    "Asia/Ho_Chi_Minh": "VN",
    "Asia/Tokyo": "JP KR",
    "Africa/Cairo": "EG",
  }).flatMap(([zone, countries]) => countries.split(" ").map((country) => [country, zone])),
);

const MINUTE_MS = 60_000;

/** The moment with the offset of the place; unchanged if that is not known, or if the moment stands for a whole day. */
export function atPlace(at: Moment, place: Place | null): Moment {
  const timeZone = ZONE_BY_COUNTRY[place?.country ?? ""];
  const instant = Date.parse(at.time);
  const isDay = [0, DAY_MS - 1].includes((instant + at.offset * MINUTE_MS) % DAY_MS);
  if (timeZone === undefined || isDay) return at;
  const wall = new Date(instant).toLocaleString("sv-SE", { timeZone, dateStyle: "short", timeStyle: "short" });
  const offset = Date.parse(`${wall.replace(" ", "T")}Z`) / MINUTE_MS - Math.floor(instant / MINUTE_MS);
  return Number.isNaN(offset) ? at : { time: at.time, offset };
}
