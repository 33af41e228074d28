//! Collects what buyer, seller and third parties have reported of each shipment's arrival.

use super::super::Side;
use super::verdict::{SupportingRecords, set_earliest};
use super::{Deal, DealEventKind, Reporter};
use ledger::{DAY_MILLIS, Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};

/// How long the buyer may take to count goods after they arrive.
pub(super) const RECEIPT_GRACE: i64 = 7 * DAY_MILLIS;

/// A shipment's earliest arrival time according to each kind of reporter.
#[derive(Default)]
pub(super) struct Arrival {
    pub(super) buyer: Option<Time>,
    pub(super) seller: Option<Time>,
    pub(super) other: Option<Time>,
    /// The witnessed time of the seller's first report.
    pub(super) seller_reported: Option<Time>,
    pub(super) proof: SupportingRecords,
}

impl Deal {
    /// The goods receipts in which the buyer accepted anything.
    pub(super) fn accepted_receipts(&self) -> SupportingRecords {
        self.records_where(|event| matches!(event.word, DealEventKind::Counted { taken: true, .. }))
    }

    /// The quantity that the buyer counted in each shipment.
    pub(super) fn counted_quantities(&self) -> BTreeMap<&Subject, i64> {
        let mut found = BTreeMap::new();
        for event in self.said.values() {
            if let DealEventKind::Counted { shipment, more, .. } = &event.word {
                let sum: &mut i64 = found.entry(shipment).or_default();
                *sum = sum.saturating_add(*more);
            }
        }
        found
    }

    /// The arrival of each shipment to the buyer, except those counted as empty.
    pub(super) fn arrivals(&self) -> BTreeMap<&Subject, Arrival> {
        let kinds = self.said.values().map(|event| &event.word);
        let back: BTreeSet<&Subject> = kinds
            .filter_map(|kind| match kind {
                DealEventKind::Back(shipment) => Some(shipment),
                _ => None,
            })
            .collect();
        let found = self.counted_quantities();
        let mut arrivals: BTreeMap<&Subject, Arrival> = BTreeMap::new();
        for (record, event) in &self.said {
            let (shipment, at) = match &event.word {
                DealEventKind::There { shipment, at } => (shipment, at),
                DealEventKind::Counted { shipment, at, more, .. } if *more > 0 => (shipment, at),
                _ => continue,
            };
            if !back.contains(shipment) && found.get(shipment).is_none_or(|found| *found > 0) {
                let arrival = arrivals.entry(shipment).or_default();
                arrival.proof.add(record, event);
                if event.voice == Reporter::Side(Side::Seller) {
                    set_earliest(&mut arrival.seller_reported, event.time);
                }
                let slot = match event.voice {
                    Reporter::Side(Side::Buyer) => &mut arrival.buyer,
                    Reporter::Side(Side::Seller) => &mut arrival.seller,
                    Reporter::Other(_) => &mut arrival.other,
                };
                set_earliest(slot, *at);
            }
        }
        arrivals
    }

    /// The lenders whose advances were repaid.
    pub(super) fn repaid_lenders(&self) -> impl Iterator<Item = (Party, SupportingRecords)> {
        self.said
            .iter()
            .filter_map(|(record, event)| match (&event.word, event.voice) {
                (DealEventKind::Repaid, Reporter::Other(lender)) => {
                    let mut repaid = SupportingRecords::default();
                    repaid.add(record, event);
                    Some((lender, repaid))
                }
                _ => None,
            })
    }
}
