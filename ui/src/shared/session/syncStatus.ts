// Says whether this computer is up to date with its alliance.

import type { Session } from "../../api/generated";
import { currentTime } from "../time/clock";

/** The age of the latest block, in milliseconds, beyond which an alliance counts as stale. */
export const STALE_AFTER_MS = 120_000;

/**
 * The status bar's state: `lost` if the core finds no quorum, `old` if the latest block is
 * stale, otherwise `fresh`.
 */
export function syncStatus(session: Session): "lost" | "old" | "fresh" {
  if (!session.shared || session.height === 0) return "fresh";
  if (session.no_quorum) return "lost";
  const age = session.time === null ? 0 : currentTime().getTime() - new Date(session.time).getTime();
  return age > STALE_AFTER_MS ? "old" : "fresh";
}
