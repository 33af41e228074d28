//! Judges the seller's promise: that the ordered quantity arrives by the deadline.
//!
//! The buyer's counts give the quantity, and its date stands unless somebody has reported an earlier arrival. The
//! seller's own report can only help it, so that reporting a delay never costs more than keeping silent.

use super::arrivals::{Arrival, RECEIPT_GRACE};
use super::invoice::CONFIRMATION_TIMEOUT;
use super::verdict::{DealMark, Mark, SupportingRecords};
use super::{Deal, DealEventKind};
use ledger::{Subject, Time};
use std::collections::BTreeMap;

/// What the reports say of one shipment, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Punctuality {
    OnTime,
    /// It was reported on time, and the buyer does not bear that out.
    Unconfirmed,
    /// Only the seller has reported it, as late.
    Admitted,
    Late,
}

type Shipments<'a> = BTreeMap<&'a Subject, (Punctuality, Arrival)>;

impl Deal {
    fn punctuality(&self, arrival: &Arrival, now: Time) -> Punctuality {
        let deadline = self.extended_deadline(arrival.buyer.or(Some(now)));
        let is_timely = |at: Option<Time>| at.is_some_and(|at| at <= deadline);
        let is_within_grace = |at: Option<Time>| at.is_some_and(|at| at <= deadline.plus_millis(RECEIPT_GRACE));
        // If the buyer collects the goods, its receipt does not show when they were available.
        let is_collected = self.incoterm.is_collected_by_buyer();
        if is_timely(arrival.buyer) {
            return Punctuality::OnTime;
        }
        // A third party's report outranks the seller's.
        if !is_timely(arrival.other.or(arrival.seller)) {
            let is_witnessed = arrival.buyer.or(arrival.other).is_some();
            return if is_witnessed {
                Punctuality::Late
            } else {
                Punctuality::Admitted
            };
        }
        if is_within_grace(arrival.buyer) || (is_collected && arrival.other.is_some()) {
            return Punctuality::OnTime;
        }
        // A seller must not answer a late count by backdating its own report.
        let contradicts_buyer = arrival.buyer.is_some() && !is_collected;
        if contradicts_buyer && arrival.other.is_none() && !is_within_grace(arrival.seller_reported) {
            Punctuality::Late
        } else {
            Punctuality::Unconfirmed
        }
    }

    /// The marks for the seller's promises: delivery, punctuality and repayment of lenders.
    pub(super) fn delivery_marks(&self, now: Time) -> Vec<DealMark> {
        let judge = |(shipment, arrival)| (shipment, (self.punctuality(&arrival, now), arrival));
        let shipments: Shipments<'_> = self.arrivals().into_iter().map(judge).collect();
        let mut marks = Vec::new();
        let verdict = if self.is_complete_with(|_| true) {
            let mut accepted = self.accepted_receipts();
            accepted.records.push(self.record);
            marks.extend(accepted.into_mark(Mark::Delivered, self.buyer));
            Some(self.verdict_of_complete(&shipments))
        } else {
            self.verdict_of_incomplete(&shipments, now)
        };
        if let Some(verdict) = verdict {
            let is_fault = matches!(verdict, Mark::Late | Mark::Undelivered);
            // Neither time depends on when the seller has reported.
            let time = if is_fault {
                Some(self.by)
            } else {
                self.accepted_receipts().time
            };
            let arrivals = shipments.into_values().flat_map(|(_, arrival)| arrival.proof.records);
            let records = arrivals.chain([self.record]).collect();
            marks.extend(SupportingRecords { time, records }.into_mark(verdict, self.buyer));
        }
        let repaid = self.repaid_lenders();
        marks.extend(repaid.filter_map(|(lender, proof)| proof.into_mark(Mark::Repaid, lender)));
        marks
    }

    /// The most punctual shipments that hold the whole quantity decide, so a late surplus does no harm.
    fn verdict_of_complete(&self, shipments: &Shipments<'_>) -> Mark {
        let is_complete_at = |worst: Punctuality| {
            // A count that was corrected to nothing has no arrival, and must still be subtracted.
            self.is_complete_with(|shipment| shipments.get(shipment).is_none_or(|(found, _)| *found <= worst))
        };
        if is_complete_at(Punctuality::OnTime) {
            Mark::InTime
        } else if is_complete_at(Punctuality::Unconfirmed) {
            Mark::Unconfirmed
        } else {
            Mark::Late
        }
    }

    /// None while the order is open, and if both sides have closed it short without a delay.
    fn verdict_of_incomplete(&self, shipments: &Shipments<'_>, now: Time) -> Option<Mark> {
        let counted = self.counted_quantities();
        let uncounted = shipments
            .iter()
            .filter(|(shipment, _)| !counted.contains_key(**shipment));
        // What the buyer has not counted may hold the rest.
        let best_uncounted = uncounted.map(|(_, (punctuality, _))| *punctuality).min();
        // An entered order may have been delivered before any credit file tracked it.
        let is_awaited = self.is_given_up() || !(self.entered || self.closed);
        let is_overdue = is_awaited && now > self.extended_deadline(Some(now)).plus_millis(CONFIRMATION_TIMEOUT);
        let has_delay = shipments.values().any(|(found, _)| *found == Punctuality::Late);
        match best_uncounted {
            None if is_overdue => Some(Mark::Undelivered),
            Some(Punctuality::Admitted) if is_overdue => Some(Mark::Late),
            _ => has_delay.then_some(Mark::Late),
        }
    }

    /// Whether one side has cancelled it, because nothing had come long after the deadline.
    fn is_given_up(&self) -> bool {
        self.said.values().any(|event| event.word == DealEventKind::InVain)
    }

    /// Whether the buyer still awaits goods.
    pub(super) fn awaits_goods(&self) -> bool {
        !self.closed && !self.is_given_up() && !self.is_complete_with(|_| true)
    }
}
