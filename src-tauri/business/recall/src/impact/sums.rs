//! Adds up where the goods of each lot number are. Each delivery of a bought lot is a lot of its own on the ledger, but
//! people know the goods by the number on their cartons. Tier 0 is a faulty lot, and tier 1 one made from it.

use super::types::{ImpactGoods, RecallBalance};
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};

/// The parts of a [`RecallBalance`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    OnHand,
    Blocked,
    AwaitingDelivery,
    InTransit,
    WithCustomers,
    Processed,
    SentBack,
    WrittenOff,
    NotReceived,
}

struct Sum {
    goods: ImpactGoods,
    tier: u32,
    lots: Vec<Subject>,
    parts: BTreeMap<Part, i64>,
}

/// By lot number, product and unit.
#[derive(Default)]
pub(super) struct Sums(BTreeMap<(String, Option<Subject>, Unit), Sum>);

impl Sums {
    /// Adds the millionths of one lot.
    pub(super) fn add(&mut self, goods: &ImpactGoods, tier: u32, unit: Unit, parts: Vec<(Part, i64)>) {
        // Lots of undisclosed products are not added up.
        let sum = self
            .0
            .entry((goods.number.clone(), goods.product_or_lot().cloned(), unit))
            .or_insert_with(|| Sum {
                goods: goods.clone(),
                tier,
                lots: Vec::new(),
                parts: BTreeMap::new(),
            });
        sum.tier = sum.tier.min(tier);
        sum.lots.extend(goods.lot.clone());
        for (part, amount) in parts {
            let total = sum.parts.entry(part).or_default();
            *total = total.saturating_add(amount);
        }
    }

    /// The balances, sorted by tier and lot number.
    pub(super) fn into_balances(self) -> Vec<RecallBalance> {
        let mut all = Vec::from_iter(self.0);
        all.order_by_key(|(_, sum)| sum.tier);
        all.into_iter().map(|((_, _, unit), sum)| balance(sum, unit)).collect()
    }
}

fn balance(mut sum: Sum, unit: Unit) -> RecallBalance {
    // Goods that never arrived are no part of the total.
    let not_received = sum.parts.remove(&Part::NotReceived).unwrap_or_default();
    let part = |part| Quantity::from_millionths(sum.parts.get(&part).copied().unwrap_or_default(), unit);
    RecallBalance {
        total: Quantity::from_millionths(sum.parts.values().copied().fold(0, i64::saturating_add), unit),
        on_hand: part(Part::OnHand),
        blocked: part(Part::Blocked),
        awaiting_delivery: part(Part::AwaitingDelivery),
        in_transit: part(Part::InTransit),
        with_customers: part(Part::WithCustomers),
        processed: part(Part::Processed),
        sent_back: part(Part::SentBack),
        written_off: part(Part::WrittenOff),
        not_received: Quantity::from_millionths(not_received, unit),
        goods: sum.goods,
        lots: sum.lots,
    }
}
