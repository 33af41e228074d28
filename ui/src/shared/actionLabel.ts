// Labels an action by the user's role: the party that was asked declines, the party that asked withdraws.

import { useTranslation } from "react-i18next";
import type { Detail } from "../api/generated";
import { idOf } from "./format";
import { useSession } from "./session";

/** Record kinds by which a company accepts another's proposal. */
const ACCEPTING_KINDS = [
  "marketplace.quoted",
  "marketplace.ordered",
  "marketplace.accepted",
  "marketplace.confirmed",
  "contracts.accepted",
];

export function useActionLabel(detail: Detail | null): (kind: string) => string {
  const { t } = useTranslation();
  const { party } = useSession();
  if (!detail) return (kind) => t(`actions.${kind}`);
  const awaitsOurAnswer = detail.owed?.some((one) => ACCEPTING_KINDS.includes(one.kind) && idOf(one.by) === party);
  const stage = detail.view.type === "order" ? detail.view.stage : "";
  return (kind) =>
    t([`actions.${kind}.${stage}`, `actions.${kind}.${awaitsOurAnswer ? "asked" : "own"}`, `actions.${kind}`]);
}
