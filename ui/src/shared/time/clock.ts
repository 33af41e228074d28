// Provides the current time: the system clock, or the ledger's if it uses a simulated one.
// Also computes the gap between a record's claimed and witnessed time.

import type { TimelineEntry } from "../../api/generated";
import { DAY_MS } from "./day";
import { firmWallTime } from "./zones";

type RecordTimes = Pick<TimelineEntry, "claimed" | "witnessed" | "self_dated">;

let simulatedTime: string | null = null;

/** Sets the ledger's simulated time; null selects the system clock. */
export function setSimulatedTime(time: string | null): void {
  simulatedTime = time;
}

/** The current time, simulated or real. */
export function currentTime(): Date {
  return simulatedTime === null ? new Date() : new Date(simulatedTime);
}

export const currentYear = (): number => firmWallTime(currentTime()).getUTCFullYear();

/**
 * The gap between claimed and witnessed time from which the user is warned. An event may be this far in the future
 * (rule `shared.time-future`).
 */
const CLOCK_GAP_THRESHOLD_MS = DAY_MS;

/** The time at which a record counts: its block's, unless it has none or is self-dated. */
export function recordTime(entry: RecordTimes): string {
  return entry.self_dated ? entry.claimed : (entry.witnessed ?? entry.claimed);
}

/** The whole days between a record's claimed time and that at which it counts; null if less than one. */
export function clockGap(entry: RecordTimes): { days: number; ahead: boolean } | null {
  const gap = Date.parse(entry.claimed) - Date.parse(recordTime(entry));
  if (Number.isNaN(gap) || Math.abs(gap) < CLOCK_GAP_THRESHOLD_MS) return null;
  return { days: Math.floor(Math.abs(gap) / CLOCK_GAP_THRESHOLD_MS), ahead: gap > 0 };
}
