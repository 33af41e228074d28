//! Weights a firm's marks by their age and counterparty, and sums them per reason.

use super::deal::{DealMark, Mark, MarkEffect};
use super::{MAX_PARTNER_WEIGHT, Model, Profile, Reason, Side, TradeGraph, decayed_weight, outsiders};
use crate::credit::mul_div;
use ledger::{Hash, Party, Time};
use std::collections::{BTreeMap, BTreeSet};

/// The totals for one reason.
#[derive(Default)]
pub(super) struct ReasonTotal {
    /// The total weight.
    pub(super) weight: i64,
    /// The number of marks.
    pub(super) times: u32,
    /// Whether the counterparty of any of them is corroborated.
    pub(super) is_corroborated: bool,
    /// The supporting records.
    pub(super) records: Vec<Hash>,
}

/// A mark with its weight after decay.
struct WeightedMark {
    found: DealMark,
    weight: i64,
}

/// Sums the weighted marks of a firm on one side of its deals.
pub(super) fn totals_by_reason(
    profile: &Profile,
    side: Side,
    graph: &TradeGraph<'_>,
    now: Time,
    model: Model,
) -> BTreeMap<Reason, ReasonTotal> {
    let weighted = weighted_marks(profile, side, now, model);
    let mut weight_by_partner: BTreeMap<Party, i64> = BTreeMap::new();
    for promise in &weighted {
        let counts = matches!(promise.found.mark.effect(), MarkEffect::Honoured | MarkEffect::Broken);
        *weight_by_partner.entry(promise.found.counterparty).or_default() += if counts { promise.weight } else { 0 };
    }
    let counted = counting_partners(profile.party(), &weight_by_partner, graph);
    let uncorroborated = weighted
        .iter()
        .filter(|promise| !counted.contains(&promise.found.counterparty));
    let uncorroborated = uncorroborated.filter(|promise| promise.found.mark.effect() == MarkEffect::Broken);
    let uncorroborated: i64 = uncorroborated.map(|promise| promise.weight).sum();
    let disputes = dispute_weight(&weighted, &counted);

    let mut sums: BTreeMap<Reason, ReasonTotal> = BTreeMap::new();
    for WeightedMark { found, weight } in weighted {
        let of = |all: i64| {
            if all > MAX_PARTNER_WEIGHT {
                mul_div(weight, MAX_PARTNER_WEIGHT, all)
            } else {
                weight
            }
        };
        let corroborated = counted.contains(&found.counterparty);
        let (reason, weight) = match (found.mark.effect(), corroborated) {
            (MarkEffect::Honoured | MarkEffect::Broken, true) => {
                (Reason::Mark(found.mark), of(weight_by_partner[&found.counterparty]))
            }
            // All uncorroborated partners together count as one, and only against the firm.
            (MarkEffect::Broken, false) => (Reason::Mark(found.mark), of(uncorroborated)),
            (MarkEffect::Honoured, false) => (Reason::Uncorroborated, 0),
            (MarkEffect::Neutral, _) => (Reason::Mark(found.mark), 0),
            (MarkEffect::Disputed, true) => (Reason::Mark(found.mark), 0),
            (MarkEffect::Disputed, false) => continue,
        };
        let sum = sums.entry(reason).or_default();
        sum.weight += weight;
        sum.times += 1;
        sum.is_corroborated |= corroborated;
        sum.records.extend(found.records);
    }
    if let Some(sum) = sums.get_mut(&Reason::Mark(Mark::Disputed)) {
        sum.weight = disputes;
    }
    sums
}

/// The marks with their decayed weights; negative ones older than five years are dropped.
fn weighted_marks(profile: &Profile, side: Side, now: Time, model: Model) -> Vec<WeightedMark> {
    let found = profile.marks(side, now, model).into_iter();
    found
        .map(|found| WeightedMark {
            // The faults of one deal share one weight.
            weight: decayed_weight(found.time, now) / found.shared_by,
            found,
        })
        .collect()
}

/// The corroborated partners. Those with the highest weight are tried first, so that none displaces a better one.
fn counting_partners(us: &Party, weight_by_partner: &BTreeMap<Party, i64>, graph: &TradeGraph<'_>) -> BTreeSet<Party> {
    let mut partners: Vec<(&Party, &i64)> = weight_by_partner.iter().collect();
    partners.sort_by_key(|(party, weight)| (-**weight, **party));
    outsiders::corroborated_partners(us, partners.into_iter().map(|(party, _)| party), graph)
}

/// The weight of disputes, once per partner and without the heaviest: a single partner may itself be in the wrong.
fn dispute_weight(weighted: &[WeightedMark], counted: &BTreeSet<Party>) -> i64 {
    let mut heaviest: BTreeMap<&Party, i64> = BTreeMap::new();
    for WeightedMark { found, weight } in weighted {
        if found.mark.effect() == MarkEffect::Disputed && counted.contains(&found.counterparty) {
            let known = heaviest.entry(&found.counterparty).or_default();
            *known = (*known).max(*weight);
        }
    }
    let all = heaviest.values().sum::<i64>();
    let most = heaviest.values().max();
    all - most.copied().unwrap_or_default()
}
