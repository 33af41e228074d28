//! Derives the seller's delivery marks from the arrival reports of buyer, seller and third parties.

use super::super::Side;
use super::verdict::{DealMark, Mark, SupportingRecords, set_earliest};
use super::{Deal, DealEventKind, Reporter};
use ledger::{DAY_MILLIS, Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};

/// How long the buyer may take to count goods after they arrive.
const RECEIPT_GRACE: i64 = 7 * DAY_MILLIS;

/// A shipment's earliest arrival time according to each kind of reporter.
#[derive(Default)]
pub(super) struct Arrival {
    buyer: Option<Time>,
    seller: Option<Time>,
    other: Option<Time>,
    pub(super) proof: SupportingRecords,
}

impl Arrival {
    /// The earliest reported arrival.
    pub(super) fn earliest(&self) -> Option<Time> {
        [self.buyer, self.seller, self.other].into_iter().flatten().min()
    }

    /// Whether it was on time; `None` if unclear. A carrier may collude with the seller, so a timely arrival must fit
    /// the buyer's receipt date.
    fn is_on_time(&self, by: Time) -> Option<bool> {
        let mut reported = [self.other, self.seller].into_iter().flatten();
        match self.buyer {
            Some(at) if at <= by => Some(true),
            _ if reported.any(|at| at > by) => Some(false),
            Some(at) if at <= by.plus_millis(RECEIPT_GRACE) && self.other.or(self.seller).is_some() => Some(true),
            _ => None,
        }
    }

    /// Whether only the buyer reports it as late.
    pub(super) fn is_late_by_buyer_only(&self, by: Time) -> bool {
        self.is_on_time(by).is_none() && self.buyer > Some(by.plus_millis(RECEIPT_GRACE))
    }
}

impl Deal {
    /// The marks for the seller's promises: delivery, punctuality and repayment of lenders.
    pub(super) fn delivery_marks(&self) -> Vec<DealMark> {
        let mut taken = self.accepted_receipts();
        let mut in_time = SupportingRecords::default();
        let mut late = SupportingRecords::default();
        let mut sure = taken.time.is_some();
        for arrival in self.arrivals().into_values() {
            match arrival.is_on_time(self.extended_deadline(arrival.earliest())) {
                Some(true) => in_time.merge(arrival.proof),
                Some(false) => late.merge(arrival.proof),
                None => sure = false,
            }
        }
        sure = sure && late.time.is_none();
        taken.records.push(self.record);
        let taken = taken.into_mark(Mark::Delivered, self.buyer);
        let in_time = in_time.into_mark(Mark::InTime, self.buyer).filter(|_| sure);
        let late = late.into_mark(Mark::Late, self.buyer);
        let lenders = self
            .repaid_lenders()
            .map(|(lender, repaid)| repaid.into_mark(Mark::Repaid, lender));
        [taken, in_time, late].into_iter().chain(lenders).flatten().collect()
    }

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
                // If the buyer collects the goods, its receipt date does not show when they were available.
                if self.incoterm.is_collected_by_buyer() && event.voice == Reporter::Side(Side::Buyer) && *at > self.by
                {
                    continue;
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
