// The connections with partners.

import type { PartnerConnections } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";

const POLL_INTERVAL_MS = 3_000;

const isSettled = ({ connections }: PartnerConnections) =>
  !connections.some(({ stage }) => stage === "invited" || stage === "accepted");

/** Polls while a partner's answer is awaited. */
export const useConnections = () =>
  useCall({ call: "partner-connections" }, { fresh: true, pollMs: POLL_INTERVAL_MS, pollUntil: isSettled });

/** Tells whether letters flow to a partner. */
export function useIsConnected(): (partner: string | null) => boolean {
  const all = useCall({ call: "partner-connections" }).data?.connections ?? [];
  return (partner) => all.some((one) => one.partner === partner && one.stage === "connected");
}
