// Derives whether the validators have a quorum, and whether this company may submit records.

import type { NetworkPage, ValidatorLine } from "../../../api/generated";

interface QuorumMargin {
  agree: number;
  all: number;
  needed: number;
  /** How many available validators may fail in the worst case; -1 if quorum is already lost. */
  spare: number;
  /** The three figures are weights rather than counts, because the validators' weights differ. */
  weighed: boolean;
}

const totalWeight = (validators: readonly ValidatorLine[]) => validators.reduce((sum, v) => sum + v.weight, 0);

/** Computes how far the available validators are from losing quorum. */
export function quorumMargin({ validators }: Pick<NetworkPage, "validators">): QuorumMargin {
  const unitWeight = validators[0]?.weight ?? 1;
  const weighed = validators.some((validator) => validator.weight !== unitWeight);
  const heaviest = validators.filter((v) => v.reached).sort((a, b) => b.weight - a.weight);
  const agree = totalWeight(heaviest);
  const all = totalWeight(validators);
  const needed = Math.floor((all * 2) / 3) + 1;
  let remaining = agree;
  let spare = remaining < needed ? -1 : 0;
  for (const { weight } of spare < 0 ? [] : heaviest) {
    if (remaining - weight < needed) break;
    remaining -= weight;
    spare += 1;
  }
  const count = (weight: number) => (weighed ? weight : Math.ceil(weight / unitWeight));
  return { agree: count(agree), all: count(all), needed: count(needed), spare, weighed };
}

/** This company's membership: it may submit records (`speaks`), awaits admission, or is suspended. */
export function membershipStatus(page: NetworkPage): "speaks" | "waiting" | "suspended" {
  if (page.profile === "solo" && page.validators.length < 2) return "speaks";
  if (page.operator) return "speaks";
  const membership = page.members.find((member) => member.party === page.party)?.standing;
  if (membership === "admitted" || membership === "authority") return "speaks";
  if (membership === "suspended") return "suspended";
  return page.profile === "open" ? "speaks" : "waiting";
}
