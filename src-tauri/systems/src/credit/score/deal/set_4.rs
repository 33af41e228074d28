//! Judges deliveries and payments as the models up to rule set 4 do: without quantities, and only by what the debtor or a
//! third party admits. Validators of all releases must attest the same report, so nothing here may change a result.

use super::super::Side;
use super::arrivals::{Arrival, RECEIPT_GRACE};
use super::invoice::{CONFIRMATION_TIMEOUT, InvoiceHistory};
use super::verdict::{DealMark, Mark, SupportingRecords};
use super::{Deal, DealEvent, DealEventKind, Reporter};
use ledger::{Party, Time};

impl Arrival {
    /// The earliest reported arrival.
    fn earliest(&self) -> Option<Time> {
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
    fn is_late_by_buyer_only(&self, by: Time) -> bool {
        self.is_on_time(by).is_none() && self.buyer > Some(by.plus_millis(RECEIPT_GRACE))
    }
}

impl Deal {
    /// If the buyer collects the goods, a late receipt does not show when they were available.
    fn set_4_arrivals(&self) -> Vec<Arrival> {
        let mut arrivals = Vec::from_iter(self.arrivals().into_values());
        for arrival in &mut arrivals {
            arrival
                .buyer
                .take_if(|at| self.incoterm.is_collected_by_buyer() && *at > self.by);
        }
        arrivals
    }

    /// The marks for the seller's promises: delivery, punctuality and repayment of lenders.
    pub(super) fn set_4_delivery_marks(&self) -> Vec<DealMark> {
        let mut taken = self.accepted_receipts();
        let mut in_time = SupportingRecords::default();
        let mut late = SupportingRecords::default();
        let mut sure = taken.time.is_some();
        for arrival in self.set_4_arrivals() {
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

    /// The marks for the buyer's promises to pay, and to pay on time.
    pub(super) fn set_4_payment_marks(&self, now: Time) -> Vec<DealMark> {
        let invoices = self.invoices().into_values();
        invoices
            .flat_map(|history| history.into_marks(self.seller, now))
            .collect()
    }

    /// The invoices and deliveries on which the two sides disagree.
    pub(super) fn set_4_disputes(&self, side: Side, now: Time) -> SupportingRecords {
        let mut open = SupportingRecords::default();
        let past = |since: Option<Time>| since.is_some_and(|since| now > since.plus_millis(CONFIRMATION_TIMEOUT));
        // A buyer that has the goods and ignores their invoice counts like one that denies it; this is not held against
        // the seller. A buyer that denies delivery has the goods if a third party reports their arrival.
        let others = |event: &DealEvent| {
            matches!(
                (event.voice, &event.word),
                (Reporter::Other(_), DealEventKind::There { .. })
            )
        };
        let has_goods = side == Side::Buyer && (!self.arrivals().is_empty() || self.said.values().any(others));
        for invoice in self.invoices().into_values().filter(InvoiceHistory::is_open) {
            let unconfirmed = past(invoice.paid.time);
            let ignored = has_goods && invoice.is_ignored() && past(invoice.due);
            let event = [
                (invoice.is_denied(), invoice.denied),
                (unconfirmed, invoice.paid),
                (ignored, invoice.issued),
            ];
            event
                .into_iter()
                .filter(|(is_open, _)| *is_open)
                .for_each(|(_, proof)| open.merge(proof));
        }
        if side == Side::Seller {
            self.add_disputed_deliveries(&mut open, past(Some(self.extended_deadline(Some(now)))));
        }
        open
    }

    /// Adds deliveries that never arrived, or that only the buyer reports as late.
    fn add_disputed_deliveries(&self, open: &mut SupportingRecords, overdue: bool) {
        let arrivals = self.set_4_arrivals();
        // An entered order may have been delivered before any file tracked it, so it counts only if the buyer cancels
        // it.
        let cancelled_by_buyer =
            |event: &DealEvent| event.voice == Reporter::Side(Side::Buyer) && event.word == DealEventKind::InVain;
        let known = !self.entered || self.said.values().any(cancelled_by_buyer);
        if overdue && known && arrivals.is_empty() {
            let time = Some(self.by);
            let records = vec![self.record];
            open.merge(SupportingRecords { time, records });
        }
        let blamed = arrivals
            .into_iter()
            .filter(|arrival| arrival.is_late_by_buyer_only(self.extended_deadline(arrival.earliest())));
        blamed.for_each(|arrival| open.merge(arrival.proof));
    }
}

impl InvoiceHistory {
    /// Whether the buyer denied it and never acknowledged it.
    const fn is_denied(&self) -> bool {
        self.acknowledged.time.is_none() && self.denied.time.is_some()
    }

    /// Whether the buyer has not responded to it.
    const fn is_ignored(&self) -> bool {
        self.acknowledged.time.is_none() && self.denied.time.is_none() && self.paid.time.is_none()
    }

    fn into_marks(self, with: Party, now: Time) -> Vec<DealMark> {
        let late = self.late_after(now);
        if self.is_open() {
            // Every defaulter could report a payment, so a report only gives the payee time to confirm it, and only if
            // it came before the invoice was overdue.
            let deadline = match self.paid.time {
                Some(reported) if reported <= late => late.plus_millis(CONFIRMATION_TIMEOUT),
                _ => late,
            };
            // The buyer acknowledged the debt. It stays overdue until paid, so the mark does not age.
            let overdue = self.acknowledged.time.is_some() && now > deadline;
            let time = overdue.then_some(now);
            let records = self.acknowledged.records;
            return SupportingRecords { time, records }
                .into_mark(Mark::Overdue, with)
                .into_iter()
                .collect();
        }
        let in_time = match (self.received_at, self.sent_at) {
            (Some(got), _) if got <= late => Some(Mark::PaidInTime),
            (_, sent) if sent > self.due => Some(Mark::PaidLate),
            _ => None,
        };
        let time = self.settled.time.filter(|_| self.is_settled_by_both());
        let mut records = self.paid.records;
        records.extend(self.settled.records);
        let marks = [Some(Mark::Paid), in_time].into_iter().flatten();
        let proof = || SupportingRecords {
            time,
            records: records.clone(),
        };
        marks.filter_map(|mark| proof().into_mark(mark, with)).collect()
    }
}
