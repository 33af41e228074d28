// Computes the actions available to a party on each clause of a contract, for the page's buttons and the forms'
// choices.

import type { ClauseView, ContractView, ExplainedOutcome, JsonValue } from "../../../api/generated";

export interface ClauseAction {
  kind: string;
  /** Zero-based index of the clause. */
  clauseIndex: number;
  /** The value that the record references: the clause index, or the id of the record it answers. */
  target: JsonValue;
  /** The share of the contract's value at stake. */
  share: number | null;
}

/**
 * The evaluation that the creditor can claim on now: with all records, or else without those that only the debtor
 * reports.
 */
export function claimableEvaluation(clause: ClauseView): ExplainedOutcome | null {
  return [clause.now, clause.without].find((evaluation) => evaluation?.claim_as_of) ?? null;
}

/** Whether the clause's condition is still unmet and its deadline has not passed. */
export function isAwaited(clause: ClauseView): boolean {
  const last = clause.now.outcome.steps.at(-1);
  return last !== undefined && "by" in last;
}

function debtorActions(clause: ClauseView, place: number): ClauseAction[] {
  const { claim } = clause;
  const steps: ClauseAction[] = [];
  if (claim?.stage === "open")
    steps.push({ kind: "contracts.disputed", clauseIndex: place, target: claim.record, share: claim.share });
  if ("uncertified" in clause.clause.when && isAwaited(clause))
    steps.push({ kind: "contracts.shown", clauseIndex: place, target: place, share: null });
  return steps;
}

function creditorActions(clause: ClauseView, place: number): ClauseAction[] {
  const { claim, met } = clause;
  const steps: ClauseAction[] = [];
  const more = claimableEvaluation(clause);
  if (more) steps.push({ kind: "contracts.claimed", clauseIndex: place, target: place, share: more.outcome.share });
  const obligation = "due" in clause.clause.when && "once" in clause.clause.owes && met === 0;
  const isLifted = clause.ended && clause.now.outcome.share === 0;
  if (claim && claim.stage !== "met")
    steps.push({ kind: "contracts.met", clauseIndex: place, target: place, share: claim.share - met });
  else if (obligation && !isLifted && "once" in clause.clause.owes)
    steps.push({ kind: "contracts.met", clauseIndex: place, target: place, share: clause.clause.owes.once.share });
  return steps;
}

/** All actions available to the party `me`. */
export function availableActions(view: ContractView, me: string): ClauseAction[] {
  const bound = view.stage === "binding" || view.stage === "cancelled";
  if (!bound || ![view.buyer, view.seller].includes(me)) return [];
  return view.clauses.flatMap((clause, place) => {
    const { claim } = clause;
    const found = clause.debtor === me ? debtorActions(clause, place) : creditorActions(clause, place);
    if (!claim || claim.stage === "met" || claim.settled) return found;
    if (claim.offer && claim.offer.by !== me) {
      const { record, share } = claim.offer;
      found.unshift({ kind: "contracts.settlement-accepted", clauseIndex: place, target: record, share });
    }
    if (view.third_party && claim.stage === "disputed" && !clause.referral?.pending)
      found.push({ kind: "contracts.referred", clauseIndex: place, target: claim.record, share: claim.share });
    found.push({ kind: "contracts.settlement-offered", clauseIndex: place, target: claim.record, share: claim.share });
    return found;
  });
}
