// One temperature series: its range, chart and excursions.

import type { ReactNode } from "react";
import type { TemperatureExcursion, TemperatureLimits, TemperatureSeries } from "../../../api/generated";
import { Hint, PlainList, Soft, Warning } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { TemperatureChart } from "./Chart";
import { celsius, isoOf, thinned } from "./readings";
import "./temperature.css";

type Locale = ReturnType<typeof useLocale>;
/** Excursions listed, the longest first. */
const MAX_LISTED = 5;

export const longestFirst = (excursions: TemperatureExcursion[]) =>
  [...excursions].sort((one, other) => other.to - other.from - (one.to - one.from));

export function excursionText({ t, f }: Locale, { from, to, peak, too_warm }: TemperatureExcursion): string {
  const minutes = Math.round((to - from) / 60);
  const values = { from: f.stamp(isoOf(from)), hours: Math.floor(minutes / 60), minutes: minutes % 60 };
  return t(too_warm ? "temperature.too-warm" : "temperature.too-cold", { ...values, peak: celsius(f, peak) });
}

export function limitsText({ t, f }: Locale, limits: TemperatureLimits | null): string {
  if (!limits) return t("temperature.no-limits");
  return joinParts(
    limits.min !== null && f.pair(t("temperature.min"), celsius(f, limits.min)),
    limits.max !== null && f.pair(t("temperature.max"), celsius(f, limits.max)),
    limits.tolerance_minutes > 0 && f.pair(t("temperature.tolerance"), f.number(limits.tolerance_minutes)),
  );
}

export function SeriesView(props: { series: TemperatureSeries; limits: TemperatureLimits | null; action?: ReactNode }) {
  const locale = useLocale();
  const { t, f } = locale;
  const { series, limits } = props;
  const values = series.readings.map(([, value]) => value).sort((a, b) => a - b);
  const range = {
    number: f.number(values.length),
    low: celsius(f, values[0] ?? 0),
    high: celsius(f, values.at(-1) ?? 0),
  };
  const hasGaps = thinned(series.readings, Number.POSITIVE_INFINITY).length > 1;
  const more = series.excursions.length - MAX_LISTED;
  return (
    <div className="sr-temperature-series" data-testid="temperature-series">
      <div className="sr-section-head">
        <span>
          <strong>{series.name}</strong> <Soft>{joinParts(f.local(series.author), t("temperature.range", range))}</Soft>
        </span>
        {props.action}
      </div>
      <TemperatureChart series={series} limits={limits} />
      {series.unclear && <Warning>{t("temperature.unclear", { number: series.unclear })}</Warning>}
      {limits && series.excursions.length === 0 && !series.unclear && (
        <Hint>{t(hasGaps ? "temperature.gaps" : "temperature.within")}</Hint>
      )}
      <PlainList>
        {longestFirst(series.excursions)
          .slice(0, MAX_LISTED)
          .map((one, n) => (
            <li key={n} className="sr-late-text" data-testid="excursion">
              {excursionText(locale, one)}
            </li>
          ))}
      </PlainList>
      {more > 0 && <Hint>{t("temperature.more", { number: more })}</Hint>}
    </div>
  );
}
