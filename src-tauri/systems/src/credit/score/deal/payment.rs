//! Judges the buyer's promise: that an invoice which it has accepted is paid when it is due.
//!
//! The payee's date stands unless the buyer has reported the payment in time. A report can only help the buyer, so that
//! reporting a late payment never costs more than keeping silent.

use super::Deal;
use super::invoice::{CONFIRMATION_TIMEOUT, Confirmation, InvoiceHistory};
use super::verdict::{DealMark, Mark, SupportingRecords};
use crate::marketplace::records::PaymentConfirmed;
use ledger::{DAY_MILLIS, Party, Time};

impl Deal {
    /// The marks for the buyer's promises to pay, and to pay on time.
    pub(super) fn payment_marks(&self, now: Time) -> Vec<DealMark> {
        let invoices = Vec::from_iter(self.invoices().into_values());
        let mut marks = Vec::from_iter(self.unanswered(&invoices, now));
        for invoice in invoices {
            if invoice.is_open() {
                marks.extend(invoice.overdue_mark(self.seller, now));
            } else {
                marks.extend(invoice.settled_marks(self.seller, now));
            }
        }
        marks
    }

    /// Whether this confirmation, which is not in the file yet, would mark the buyer as a late payer.
    pub(in super::super) fn would_be_paid_late(
        &self,
        record: &PaymentConfirmed,
        amount: Option<i64>,
        now: Time,
    ) -> bool {
        let Some(invoice) = self.invoices().remove(&record.invoice) else {
            return false;
        };
        let earlier = invoice.last_payment().map(|part| part.received);
        let brings_money = amount.map_or(record.payment.is_some() || earlier.is_some(), |amount| amount != 0);
        let received = earlier.max(brings_money.then_some(record.at.time));
        let counts = record.whole && invoice.is_accepted() && !self.cancelled;
        counts && received.is_some_and(|received| invoice.punctuality(received, now) == Mark::PaidLate)
    }

    /// Any seller can issue an invoice, so one that is ignored or denied costs nothing. A reader still learns of a buyer
    /// that has accepted the goods and stands by no invoice for them.
    fn unanswered(&self, invoices: &[InvoiceHistory], now: Time) -> Option<DealMark> {
        let is_unanswered =
            |invoice: &InvoiceHistory| invoice.is_open() && !invoice.is_accepted() && invoice.reports.is_empty();
        let due = invoices.iter().filter_map(|invoice| invoice.due).min()?;
        let applies = invoices.iter().all(is_unanswered) && now > due.plus_millis(CONFIRMATION_TIMEOUT);
        let receipts = applies.then(|| self.accepted_receipts())?;
        receipts.into_mark(Mark::Unanswered, self.seller)
    }
}

impl InvoiceHistory {
    /// Whether the buyer has reported in time a payment that the payee has not confirmed as an earlier part.
    fn is_reported_in_time(&self, last: Option<Time>, now: Time) -> bool {
        let late_after = self.late_after(now);
        let is_earlier = |part: &&Confirmation| last.is_none_or(|last| part.received < last);
        self.reports.iter().any(|report| {
            let mut earlier = self.confirmations.iter().filter(is_earlier);
            report.sent.max(report.witnessed) <= late_after && earlier.all(|part| part.report != Some(report.record))
        })
    }

    /// Every defaulter could report a payment, so a report only gives the payee time to confirm it.
    fn overdue_mark(self, seller: Party, now: Time) -> Option<DealMark> {
        let wait = if self.is_reported_in_time(None, now) {
            CONFIRMATION_TIMEOUT
        } else {
            0
        };
        let is_overdue = self.is_accepted() && now > self.late_after(now).plus_millis(wait);
        // It stays overdue until it is paid, so the mark does not age.
        let time = is_overdue.then_some(now);
        let records = self.acknowledged.records;
        SupportingRecords { time, records }.into_mark(Mark::Overdue, seller)
    }

    /// The confirmation of the last money. A waiver brings none, nor does one that only closes the invoice after a credit
    /// note.
    fn last_payment(&self) -> Option<&Confirmation> {
        let follows_credit = |witnessed: Time| {
            let mut credited = self.credited.iter();
            credited.any(|credited| (*credited..credited.plus_millis(DAY_MILLIS)).contains(&witnessed))
        };
        let brings_money = |one: &&Confirmation| {
            let is_payment = !one.is_whole || one.has_amount || one.report.is_some() || !follows_credit(one.witnessed);
            is_payment && !one.has_no_money
        };
        let payments = self.confirmations.iter().filter(brings_money);
        payments.max_by_key(|one| (one.received, one.is_whole))
    }

    /// How the invoice was paid, if its last money was received at this time.
    fn punctuality(&self, received: Time, now: Time) -> Mark {
        if received <= self.late_after(now) {
            Mark::PaidInTime
        } else if self.is_reported_in_time(Some(received), now) {
            Mark::Unconfirmed
        } else {
            Mark::PaidLate
        }
    }

    fn settled_marks(&self, seller: Party, now: Time) -> Vec<DealMark> {
        let Some(last) = self.last_payment() else {
            return Vec::new();
        };
        let punctuality = self.punctuality(last.received, now);
        // A punctual payer needs no second record to stand by the invoice.
        let counts = self.is_accepted() || (punctuality == Mark::PaidInTime && !self.reports.is_empty());
        let mark = |mark: Mark| {
            let reports = self.paid.records.iter().copied();
            let records = reports.chain(self.confirmations.iter().map(|one| one.record)).collect();
            let time = self.settled.time.filter(|_| counts);
            SupportingRecords { time, records }.into_mark(mark, seller)
        };
        [Mark::Paid, punctuality].into_iter().filter_map(mark).collect()
    }
}
