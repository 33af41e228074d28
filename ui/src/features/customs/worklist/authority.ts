// Whether we act as an authority, and the search of an authority's cases.

import { useDebouncedValue } from "@mantine/hooks";
import type { OfficerCase } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { mainPages, rolesOf } from "../../../shared/navigation/roles";
import { useSession } from "../../../shared/session/session";

/** An MRN, an EORI number or the number of a declaration, or a part of one. It may be typed in groups. */
const CASE_NUMBER = /^(?=.*\d)[a-z\d/-]{6,30}$/i;
const MIN_CHARS = 2;
const MAX_HITS = 10;
/** Searching cases reads all of them, so it waits for a pause in typing. */
const PAUSE_MILLIS = 300;

/** Whether we have the role or the standing of an authority. The network is asked only if `enabled`. */
export function useIsAuthority(enabled = true): boolean {
  const session = useSession();
  const members = useCall({ call: "network" }, { enabled }).data?.members;
  const standing = members?.find((one) => one.party === session.party)?.standing;
  return standing === "authority" || rolesOf(session).includes("authority");
}

/** The main pages by role and standing: a firm may be admitted as an authority without having chosen that role. */
export function useMainPages(): string[] {
  const session = useSession();
  return mainPages(session, useIsAuthority(session.shared) ? ["authority"] : []);
}

/** Our open and closed cases that match. Their numbers and importers are sealed, and so not in the search index. */
export function useMatchingCases(typed: string): { cases: OfficerCase[]; isPending: boolean } {
  const joined = typed.replace(/\s/g, "");
  const wanted = CASE_NUMBER.test(joined) ? joined : typed.trim();
  const [text] = useDebouncedValue(wanted, PAUSE_MILLIS);
  const isLong = wanted.length >= MIN_CHARS;
  const applies = useIsAuthority(isLong) && isLong;
  const enabled = applies && text === wanted;
  const open = useCall({ call: "worklist", query: { closed: false, text }, limit: MAX_HITS }, { enabled });
  const closed = useCall({ call: "worklist", query: { closed: true, text }, limit: MAX_HITS }, { enabled });
  return {
    cases: enabled ? [open, closed].flatMap((query) => query.data?.cases ?? []) : [],
    isPending: applies && (!enabled || open.isPending || closed.isPending),
  };
}
