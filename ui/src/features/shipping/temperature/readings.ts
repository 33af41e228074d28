// Formats and thins temperature readings: seconds since 1970 and hundredths of a degree Celsius.

import type { Formats } from "../../../shared/format/format";

export type Reading = [number, number];

export const celsius = (f: Formats, hundredths: number): string => `${f.number(hundredths / 100)}\u00a0°C`;
export const isoOf = (seconds: number): string => new Date(seconds * 1000).toISOString();

/** A pause of this many usual intervals is a gap in the log. */
const GAP_INTERVALS = 5;

/** The runs between gaps, with only the lowest and highest reading of each column, so that no peak is lost. */
export function thinned(readings: Reading[], columns: number): Reading[][] {
  const pauses = readings.map(([time], n) => time - (readings[n - 1]?.[0] ?? time));
  const sorted = pauses.filter((pause) => pause > 0).sort((a, b) => a - b);
  const start = readings[0]?.[0] ?? 0;
  const columnSeconds = ((readings.at(-1)?.[0] ?? 0) - start) / columns || 1;
  const gap = Math.max((sorted[sorted.length >> 1] ?? 0) * GAP_INTERVALS, columnSeconds);
  const runs: Array<Map<number, [Reading, Reading]>> = [];
  for (const [n, reading] of readings.entries()) {
    if (n === 0 || (pauses[n] ?? 0) > gap) runs.push(new Map());
    const column = Math.floor((reading[0] - start) / columnSeconds);
    const [low, high] = runs.at(-1)?.get(column) ?? [reading, reading];
    runs.at(-1)?.set(column, [reading[1] < low[1] ? reading : low, reading[1] > high[1] ? reading : high]);
  }
  return runs.map((run) => [...new Set([...run.values()].flat())].sort((a, b) => a[0] - b[0]));
}

/** A typed number of degrees in hundredths; null if empty, NaN if it is no number. */
export function parseDegrees(text: string): number | null {
  const plain = text.normalize("NFKC").trim().replace(",", ".").replace("−", "-");
  if (plain === "") return null;
  return /^[-+]?\d{1,3}(\.\d{0,2})?$/.test(plain) ? Math.round(Number(plain) * 100) : Number.NaN;
}
