// Formats durations and relative times: "5 minutes", "12 seconds ago".

import { useTranslation } from "react-i18next";
import { DAY_MS } from "./day";

const UNIT_SECONDS: Array<[Intl.RelativeTimeFormatUnit, number]> = [
  ["day", DAY_MS / 1000],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
];

/** The largest unit that fits, with the number of whole units. */
function largestUnit(seconds: number): [number, Intl.RelativeTimeFormatUnit] {
  const [unit, size] = UNIT_SECONDS.find(([, size]) => seconds >= size) ?? ["second" as const, 1];
  return [Math.floor(seconds / size), unit];
}

export function useDurationFormat(): { ago(seconds: number): string; long(seconds: number): string } {
  const { i18n } = useTranslation();
  const locale = i18n.language;
  return {
    ago(seconds) {
      const [count, unit] = largestUnit(seconds);
      return new Intl.RelativeTimeFormat(locale, { numeric: "auto" }).format(-count, unit);
    },
    long(seconds) {
      const [count, unit] = largestUnit(seconds);
      return new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: "long" }).format(count);
    },
  };
}
