// Draws a temperature series over time, with its limits and excursions.

import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useMemo, useState } from "react";
import type { TemperatureLimits, TemperatureSeries } from "../../../api/generated";
import { useLocale } from "../../../shared/format/format";
import { celsius, isoOf, type Reading, thinned } from "./readings";

const HEIGHT = 190;
const LEFT = 56;
const RIGHT = 12;
const TOP = 22;
const BOTTOM = 24;

function scales(readings: Reading[], bounds: number[], width: number) {
  const start = readings[0]?.[0] ?? 0;
  const end = readings.at(-1)?.[0] ?? 0;
  const values = [...readings.map(([, value]) => value), ...bounds];
  const low = values.reduce((a, b) => Math.min(a, b));
  const high = values.reduce((a, b) => Math.max(a, b));
  const step =
    [50, 100, 200, 500, 1000, 2000, 5000].find((one) => one * 5 >= high - low) ?? Math.ceil((high - low) / 5);
  const bottom = Math.ceil(low / step - 1) * step;
  const top = Math.floor(high / step + 1) * step;
  const count = end > start ? Math.max(1, Math.floor(width / 190)) : 0;
  return {
    x: (time: number) => LEFT + ((time - start) / (end - start || 1)) * (width - LEFT - RIGHT),
    y: (value: number) => TOP + ((top - value) / (top - bottom)) * (HEIGHT - TOP - BOTTOM),
    levels: Array.from({ length: (top - bottom) / step + 1 }, (_, n) => bottom + n * step),
    times: Array.from({ length: count + 1 }, (_, n) => start + ((end - start) * n) / (count || 1)),
  };
}

export function TemperatureChart({ series, limits }: { series: TemperatureSeries; limits: TemperatureLimits | null }) {
  const { t, f } = useLocale();
  const measured = useElementSize<HTMLDivElement>();
  const width = measured.width || 600;
  const [pointed, setPointed] = useState<Reading | null>(null);
  const bounds = useMemo(() => [limits?.min, limits?.max].filter((one) => typeof one === "number"), [limits]);
  const { x, y, levels, times } = useMemo(() => scales(series.readings, bounds, width), [series, bounds, width]);
  const runs = useMemo(() => thinned(series.readings, width), [series, width]);
  // `h0` draws a run of one reading as a dot.
  const line = runs.map(
    (run) => `M${run.map(([time, value]) => `${x(time).toFixed(1)},${y(value).toFixed(1)}`).join("L")}h0`,
  );
  const point = (event: PointerEvent) => {
    const off = ([time]: Reading) =>
      Math.abs(x(time) - event.clientX + event.currentTarget.getBoundingClientRect().left);
    const distances = runs.flat().map(off);
    setPointed(runs.flat()[distances.indexOf(Math.min(...distances))] ?? null);
  };
  const bands = new Set(series.excursions.map(({ from, to }) => `${Math.round(x(from))} ${Math.round(x(to))}`));
  return (
    <div ref={measured.ref} className="sr-temperature">
      <svg
        role="img"
        aria-label={t("temperature.chart", { name: series.name })}
        onPointerMove={point}
        onPointerLeave={() => setPointed(null)}
      >
        {[...bands].map((band) => {
          const [from = 0, to = 0] = band.split(" ").map(Number);
          return <rect key={band} x={from} y={TOP} width={Math.max(2, to - from)} height={HEIGHT - TOP - BOTTOM} />;
        })}
        {levels.map((level) => (
          <g key={level} transform={`translate(0,${y(level)})`}>
            <line x1={LEFT} x2={width - RIGHT} />
            <text x={LEFT - 6} y={4} textAnchor="end">
              {celsius(f, level)}
            </text>
          </g>
        ))}
        {times.map((time, n) => (
          <text
            key={time}
            x={x(time)}
            y={HEIGHT - 6}
            textAnchor={n ? (n + 1 < times.length ? "middle" : "end") : "start"}
          >
            {f.time(isoOf(time))}
          </text>
        ))}
        {bounds.map((bound, n) => (
          <line key={n} className="sr-temperature-limit" x1={LEFT} x2={width - RIGHT} y1={y(bound)} y2={y(bound)} />
        ))}
        <path d={line.join("")} />
        {pointed && (
          <>
            <circle cx={x(pointed[0])} cy={y(pointed[1])} r={4} />
            <text x={width - RIGHT} y={12} textAnchor="end">
              {f.pair(f.stamp(isoOf(pointed[0])), celsius(f, pointed[1]))}
            </text>
          </>
        )}
      </svg>
    </div>
  );
}
