//! Weights a firm's marks by their age and counterparty, and sums them per reason.
//!
//! Kept promises, broken ones and disputes are each weighed alone, so that none of them lessens another.

use super::deal::{DealMark, Mark, MarkEffect};
use super::outsiders::{Corroborated, corroborate};
use super::{MAX_PARTNER_WEIGHT, Model, Profile, Reason, Side, TradeGraph, decayed_weight};
use crate::credit::mul_div;
use ledger::{Hash, Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};

/// The totals for one reason.
#[derive(Default)]
pub(super) struct ReasonTotal {
    pub(super) weight: i64,
    /// The number of marks.
    pub(super) times: u32,
    /// Whether the counterparty of any of them is corroborated.
    pub(super) is_corroborated: bool,
    /// The supporting records.
    pub(super) records: Vec<Hash>,
}

/// A mark with its weight after decay.
pub(super) struct WeightedMark {
    pub(super) found: DealMark,
    pub(super) weight: i64,
}

/// The weight of one sort of marks for each partner, and which of these partners count.
struct PartnerWeights {
    weights: BTreeMap<Party, i64>,
    counted: Corroborated,
}

impl PartnerWeights {
    /// The heaviest partners are tried first, so that none displaces a heavier one. `others` come last.
    fn of(
        effect: MarkEffect,
        marks: &[WeightedMark],
        others: BTreeSet<Party>,
        us: &Party,
        graph: &TradeGraph<'_>,
    ) -> Self {
        let mut weights = BTreeMap::from_iter(others.into_iter().map(|partner| (partner, 0)));
        for marked in marks.iter().filter(|marked| marked.found.mark.effect() == effect) {
            *weights.entry(marked.found.counterparty).or_default() += marked.weight;
        }
        let mut order = Vec::from_iter(&weights);
        order.sort_by_key(|(partner, weight)| (-**weight, **partner));
        let counted = corroborate(us, order.into_iter().map(|(partner, _)| partner), graph);
        Self { weights, counted }
    }

    fn counts(&self, partner: &Party) -> bool {
        self.counted.partners.contains(partner)
    }

    /// The weight of all partners that do not count. Together they are capped as one is.
    fn uncounted_weight(&self) -> i64 {
        let uncounted = self.weights.iter().filter(|(partner, _)| !self.counts(partner));
        uncounted.map(|(_, weight)| (*weight).min(MAX_PARTNER_WEIGHT)).sum()
    }

    /// A mark's part of what its partner may contribute.
    fn capped(&self, marked: &WeightedMark) -> i64 {
        let all = self.weights.get(&marked.found.counterparty);
        share_of_cap(marked.weight, all.copied().unwrap_or_default())
    }
}

/// What is left of `weight` if `all`, of which it is a part, is cut to the most that one partner can contribute.
fn share_of_cap(weight: i64, all: i64) -> i64 {
    mul_div(weight, MAX_PARTNER_WEIGHT, all.max(MAX_PARTNER_WEIGHT))
}

/// Sums the weighted marks of a firm on one side of its deals. Also returns the partners that count in its favour.
pub(super) fn totals_by_reason(
    profile: &Profile,
    side: Side,
    graph: &TradeGraph<'_>,
    now: Time,
) -> (BTreeMap<Reason, ReasonTotal>, Corroborated) {
    let marks = weighted_marks(profile, side, now);
    let weigh = |effect, others| PartnerWeights::of(effect, &marks, others, profile.party(), graph);
    let kept = weigh(MarkEffect::Honoured, profile.counterparties(side));
    let broken = weigh(MarkEffect::Broken, BTreeSet::new());
    let disputed = weigh(MarkEffect::Disputed, BTreeSet::new());
    let uncounted_broken = broken.uncounted_weight();

    let mut totals: BTreeMap<Reason, ReasonTotal> = BTreeMap::new();
    for marked in &marks {
        let partner = &marked.found.counterparty;
        let reason = Reason::Mark(marked.found.mark);
        let (reason, weight, is_corroborated) = match marked.found.mark.effect() {
            MarkEffect::Honoured if kept.counts(partner) => (reason, kept.capped(marked), true),
            MarkEffect::Honoured => (Reason::Uncorroborated, 0, false),
            MarkEffect::Broken if broken.counts(partner) => (reason, broken.capped(marked), true),
            MarkEffect::Broken => (reason, share_of_cap(broken.capped(marked), uncounted_broken), false),
            MarkEffect::Neutral => (reason, 0, false),
            MarkEffect::Disputed if disputed.counts(partner) => (reason, 0, true),
            MarkEffect::Disputed => continue,
        };
        let total = totals.entry(reason).or_default();
        total.weight += weight;
        total.times += 1;
        total.is_corroborated |= is_corroborated;
        total.records.extend(&marked.found.records);
    }
    if let Some(total) = totals.get_mut(&Reason::Mark(Mark::Disputed)) {
        total.weight = dispute_weight(&marks, &disputed.counted.partners);
    }
    (totals, kept.counted)
}

/// The marks with their decayed weights. The faults of one order share the weight of the newest.
fn weighted_marks(profile: &Profile, side: Side, now: Time) -> Vec<WeightedMark> {
    let marks = profile.marks(side, now, Model::Three);
    let mut newest_faults: BTreeMap<&Subject, Time> = BTreeMap::new();
    for (about, found) in marks.iter().filter(|(_, found)| found.mark.shares_weight()) {
        let newest = newest_faults.entry(about).or_insert(found.time);
        *newest = found.time.max(*newest);
    }
    let weigh = |(about, found): (&Subject, DealMark)| {
        let shared = newest_faults.get(about).filter(|_| found.mark.shares_weight());
        WeightedMark {
            weight: decayed_weight(*shared.unwrap_or(&found.time), now) / found.shared_by,
            found,
        }
    };
    marks.into_iter().map(weigh).collect()
}

/// The weight of disputes, once per partner and without the heaviest: a single partner may itself be in the wrong.
pub(super) fn dispute_weight(weighted: &[WeightedMark], counted: &BTreeSet<Party>) -> i64 {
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
