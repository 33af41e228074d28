//! Derives the buyer's payment marks from the invoice events of a deal.

use super::verdict::{DealMark, Mark, SupportingRecords};
use super::{Deal, DealEventKind};
use crate::marketplace::records::AfterDeparture;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use std::collections::BTreeMap;

/// The time allowed for a bank transfer.
const TRANSFER_GRACE: i64 = 5 * DAY_MILLIS;
/// How long an unconfirmed payment or delivery may stay so before it counts.
pub(super) const CONFIRMATION_TIMEOUT: i64 = 30 * DAY_MILLIS;

/// The events of one invoice, aggregated.
#[derive(Default)]
pub(super) struct InvoiceHistory {
    /// `None` while it waits for a departure.
    pub(super) due: Option<Time>,
    /// The seller issued it.
    pub(super) issued: SupportingRecords,
    /// The buyer acknowledged it.
    acknowledged: SupportingRecords,
    /// The buyer denied owing it.
    pub(super) denied: SupportingRecords,
    /// The buyer's reports of payment, and the latest payment time.
    pub(super) paid: SupportingRecords,
    sent_at: Option<Time>,
    /// The payee's confirmation of full payment, the time of receipt, and whether it answers a report by the buyer.
    settled: SupportingRecords,
    received_at: Option<Time>,
    confirmed_by_both: bool,
}

impl Deal {
    pub(super) fn invoices(&self) -> BTreeMap<&Subject, InvoiceHistory> {
        let mut invoices: BTreeMap<&Subject, InvoiceHistory> = BTreeMap::new();
        for (record, event) in &self.said {
            match &event.word {
                DealEventKind::Billed {
                    invoice,
                    due,
                    after_departure,
                } => {
                    let history = invoices.entry(invoice).or_default();
                    history.issued.add(record, event);
                    history.due = after_departure
                        .as_ref()
                        .map_or(Some(*due), |period| self.due_after(period, *due));
                }
                DealEventKind::Owed { invoice, owed: true } => {
                    invoices.entry(invoice).or_default().acknowledged.add(record, event)
                }
                DealEventKind::Owed { invoice, owed: false } => {
                    invoices.entry(invoice).or_default().denied.add(record, event)
                }
                DealEventKind::Paid { invoice, at } => {
                    let history = invoices.entry(invoice).or_default();
                    history.paid.add(record, event);
                    history.sent_at = history.sent_at.max(Some(*at));
                }
                DealEventKind::Settled { invoice, at, both } => {
                    let history = invoices.entry(invoice).or_default();
                    history.settled.add(record, event);
                    (history.received_at, history.confirmed_by_both) =
                        (history.received_at.max(Some(*at)), history.confirmed_by_both || *both);
                }
                _ => {}
            }
        }
        invoices
    }

    /// The signed deadline, or the later one that the departure gives. Goods that arrived without a reported departure
    /// keep the signed one.
    fn due_after(&self, period: &AfterDeparture, signed: Time) -> Option<Time> {
        let main = self
            .departures
            .values()
            .filter(|one| one.shipment == period.shipment && one.mode == period.mode);
        if let Some(departed) = main.map(|one| one.at).min() {
            return Some(signed.max(departed.plus_millis(i64::from(period.days) * DAY_MILLIS)));
        }
        let has_arrived = self.said.values().any(|event| match &event.word {
            DealEventKind::There { shipment, .. } | DealEventKind::Counted { shipment, .. } => {
                *shipment == period.shipment
            }
            _ => false,
        });
        has_arrived.then_some(signed)
    }

    /// The marks for the buyer's promises to pay, and to pay on time.
    pub(super) fn payment_marks(&self, now: Time) -> Vec<DealMark> {
        let invoices = self.invoices().into_values();
        invoices
            .flat_map(|history| history.into_marks(self.seller, now))
            .collect()
    }
}

impl InvoiceHistory {
    pub(super) const fn is_settled_by_both(&self) -> bool {
        self.confirmed_by_both
    }

    /// Whether full payment is still unconfirmed.
    pub(super) const fn is_open(&self) -> bool {
        self.settled.time.is_none()
    }

    /// Whether the buyer denied it and never acknowledged it.
    pub(super) const fn is_denied(&self) -> bool {
        self.acknowledged.time.is_none() && self.denied.time.is_some()
    }

    /// Whether the buyer has not responded to it.
    pub(super) const fn is_ignored(&self) -> bool {
        self.acknowledged.time.is_none() && self.denied.time.is_none() && self.paid.time.is_none()
    }

    fn into_marks(self, with: Party, now: Time) -> Vec<DealMark> {
        let late = self.due.map_or(now, |due| due.plus_millis(TRANSFER_GRACE));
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
        let time = self.settled.time.filter(|_| self.confirmed_by_both);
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
