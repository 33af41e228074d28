// Handles UTC offsets and date-only values, which are stored as the last millisecond of the local day (decision 0023).

import { DAY_MS } from "./day";
export const END_OF_DAY = "23:59:59.999";
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** `+08:00` for 480. */
function offsetText(minutes: number): string {
  const pad2 = (n: number) => String(Math.floor(Math.abs(n))).padStart(2, "0");
  return `${minutes < 0 ? "-" : "+"}${pad2(minutes / 60)}:${pad2(minutes % 60)}`;
}

const formatters = new Map<string, Intl.DateTimeFormat | null>();

/** A cached formatter for the zone; null if this web view does not know the zone. */
function zoneFormatter(timeZone: string): Intl.DateTimeFormat | null {
  if (!formatters.has(timeZone)) {
    try {
      formatters.set(timeZone, new Intl.DateTimeFormat("sv-SE", { timeZone, dateStyle: "short", timeStyle: "short" }));
    } catch {
      formatters.set(timeZone, null);
    }
  }
  return formatters.get(timeZone) ?? null;
}

/** Kazakhstan has one offset since 1 March 2024. The web views of older systems still have these zones an hour ahead. */
const KAZAKH_CHANGE = { zones: ["Asia/Almaty", "Asia/Qostanay"], at: Date.UTC(2024, 1, 29, 18), offset: "+05:00" };

export const computerZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

let sessionZone: string | undefined;

/** Sets the zone in which days count and times are shown; without one it is this computer's. */
export function setFirmZone(zone: string | undefined): void {
  sessionZone = zone;
}

export const firmZone = (): string => sessionZone ?? computerZone();

/** The UTC offset at an instant, as `+01:00`, in an IANA zone or else in the firm's. */
export function utcOffset(date: Date, zone?: string | null): string {
  const timeZone = zone || sessionZone;
  if (KAZAKH_CHANGE.zones.includes(timeZone ?? "") && date.getTime() >= KAZAKH_CHANGE.at) return KAZAKH_CHANGE.offset;
  const formatter = timeZone && !Number.isNaN(date.getTime()) ? zoneFormatter(timeZone) : null;
  const wall = Date.parse(`${formatter?.format(date).replace(" ", "T")}Z`);
  if (!formatter || Number.isNaN(wall)) return offsetText(-date.getTimezoneOffset());
  return offsetText(wall / MINUTE_MS - Math.floor(date.getTime() / MINUTE_MS));
}

/** Shifts an instant so that its UTC fields give the firm's date and time. */
export const firmWallTime = (date: Date): Date =>
  new Date(date.getTime() - Date.parse(`1970-01-01T00:00:00${utcOffset(date)}`));

/** The firm's day at an instant, as `2027-03-28`. */
export const firmDay = (date: Date): string => firmWallTime(date).toISOString().slice(0, 10);

/** The offset in force at a wall-clock time such as `2027-03-28T14:00`. */
export function offsetAtWallTime(wall: string, timeZone?: string | null): string {
  const estimate = utcOffset(new Date(`${wall}Z`), timeZone);
  return utcOffset(new Date(`${wall}${estimate}`), timeZone);
}

/** Decodes a date-only timestamp into its day and offset; null for any other time. */
export function asDateOnly(iso: string): { day: string; zone: string } | null {
  const midnight = Date.parse(iso) + 1;
  if (midnight % (15 * MINUTE_MS) !== 0) return null;
  // A day that ends between −10:45 and +13:00 is that day in UTC eleven hours earlier.
  const day = new Date(midnight - 11 * HOUR_MS).toISOString().slice(0, 10);
  return { day, zone: offsetText((Date.parse(day) + DAY_MS - midnight) / MINUTE_MS) };
}
