// Labels an action by the user's role: the party that was asked declines, the party that asked withdraws.

import { useTranslation } from "react-i18next";
import type { Detail, OrderView } from "../../api/generated";
import { idOf } from "../format/format";
import { useSession } from "../session/session";

/** Record kinds by which a company accepts another's proposal. */
const ACCEPTING_KINDS = [
  "marketplace.quoted",
  "marketplace.ordered",
  "marketplace.accepted",
  "marketplace.confirmed",
  "contracts.accepted",
];

/** Whether we buy and have nothing to send back, so that a shipment can only be one to us. */
export const onlyReceives = (view: OrderView, party: string | null): boolean =>
  idOf(view.buyer) === party && view.returns.every(({ standing }) => standing !== "asked" && standing !== "agreed");

/** Whether a supplier without a key has yet to answer a return. The buyer records that answer. */
export const awaitsSupplierAnswer = (view: OrderView): boolean =>
  "partner" in view.seller && view.returns.some(({ standing }) => standing === "asked");

/** The situation by which a buyer's actions are worded. */
function buyerSide(view: OrderView, party: string | null): string {
  if (onlyReceives(view, party)) return "buying";
  return awaitsSupplierAnswer(view) ? "for-supplier" : "returning";
}

/** The stage by which actions are worded: an order's own, or `offered` once we have an offer open on a financing. */
function stageOf({ view }: Detail, party: string | null): string {
  if (view.type === "order") return view.stage;
  const hasOffered = view.type === "finance" && view.offers.some((offer) => offer.lender === party && !offer.over);
  return hasOffered ? "offered" : "";
}

export function useActionLabel(detail: Detail | null): (kind: string) => string {
  const { t } = useTranslation();
  const { party } = useSession();
  if (!detail) return (kind) => t(`actions.${kind}`);
  const awaitsOurAnswer = detail.owed?.some((one) => ACCEPTING_KINDS.includes(one.kind) && idOf(one.by) === party);
  const stage = stageOf(detail, party);
  const side =
    detail.view.type === "order" && idOf(detail.view.buyer) === party ? buyerSide(detail.view, party) : stage;
  return (kind) =>
    t([
      `actions.${kind}.${side}`,
      `actions.${kind}.${stage}`,
      `actions.${kind}.${awaitsOurAnswer ? "asked" : "own"}`,
      `actions.${kind}`,
    ]);
}
