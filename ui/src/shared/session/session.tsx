// React context that provides the session, with the signing identity and sync status, to the whole UI.

import { createContext, type ReactNode, useContext } from "react";
import type { Session } from "../../api/generated";
import { setSimulatedTime } from "../time/clock";
import { setFirmZone } from "../time/zones";

const SessionContext = createContext<Session | null>(null);

export function SessionProvider({ session, children }: { session: Session; children: ReactNode }) {
  setSimulatedTime(session.simulated_clock ? session.time : null);
  setFirmZone(session.time_zone);
  return <SessionContext.Provider value={session}>{children}</SessionContext.Provider>;
}

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (!session) throw new Error("no session around this part of the screen");
  return session;
}

/**
 * Whether no other firm is on the ledger. Keys, validators, blocks and who else has signed then say nothing, and appear
 * only in Settings, proofs and History.
 */
export const useWorksAlone = (): boolean => useContext(SessionContext)?.works_alone === true;
