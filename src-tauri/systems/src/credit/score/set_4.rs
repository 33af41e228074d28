//! Weighs marks as the models up to rule set 4 do. Validators of all releases must attest the same report, so nothing
//! here may change a result.

use super::deal::{Mark, MarkEffect};
use super::paths::DisjointPaths;
use super::weighing::{ReasonTotal, WeightedMark, dispute_weight};
use super::wording::{self, Heading};
use super::{MAX_PARTNER_WEIGHT, Model, Profile, Reason, Side, TradeGraph, decayed_weight};
use crate::credit::mul_div;
use ledger::{Party, Time};
use std::collections::{BTreeMap, BTreeSet};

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
        .map(|(_, found)| WeightedMark {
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
    corroborated_partners(us, partners.into_iter().map(|(party, _)| party), graph)
}

/// The partners from which a path of trade or vouching leads to an operator; earlier ones take priority. Any number of
/// paths may end at one operator.
pub(super) fn corroborated_partners<'a>(
    scored: &Party,
    partners: impl Iterator<Item = &'a Party>,
    graph: &TradeGraph<'_>,
) -> BTreeSet<Party> {
    let links = |firm: &Party| {
        let mut links = (graph.partners)(firm);
        links.extend((graph.vouchers)(firm));
        links.sort_unstable();
        links.dedup();
        links.retain(|other| other != scored);
        links
    };
    let mut paths = DisjointPaths::new(graph.is_operator, &links);
    partners.filter(|partner| paths.try_add(partner)).copied().collect()
}

/// The reasons of the second model, where they differ from today's.
pub(super) const fn mark_heading(mark: Mark) -> Heading {
    match mark {
        Mark::Delivered => [
            "Orders delivered and accepted by the buyer",
            "已交付并由买方验收的订单",
            "Aufträge geliefert und vom Käufer angenommen",
        ],
        Mark::Paid => [
            "Invoices paid, confirmed by buyer and payee",
            "双方确认已付清的发票",
            "Rechnungen bezahlt, von Käufer und Empfänger bestätigt",
        ],
        _ => wording::mark_heading(mark),
    }
}
