// Decides what a firm that works alone does not see. It signs everything itself, so keys, validators and a missing
// second signature would mark every row and tell it nothing.

import type { ReactNode } from "react";
import { useWorksAlone } from "./session";

/** States, filters and effects of signing that only mean something beside other firms. */
const NETWORK_CODES = new Set([
  "single-sourced",
  "own-key",
  "no-key",
  "consequence.single-sourced",
  "consequence.partner-sealed",
  "consequence.unlisted",
]);

/** Whether this firm sees a state, filter or effect. */
export function useIsShown(): (code: string) => boolean {
  const worksAlone = useWorksAlone();
  return (code) => !worksAlone || !NETWORK_CODES.has(code);
}

/** Shows its children only if other firms are on the ledger. */
export function InNetwork({ children }: { children: ReactNode }) {
  return useWorksAlone() ? null : children;
}
