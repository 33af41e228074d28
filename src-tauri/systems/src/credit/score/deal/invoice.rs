//! Collects the events of each invoice of a deal.

use super::verdict::SupportingRecords;
use super::{Deal, DealEventKind};
use crate::marketplace::records::AfterDeparture;
use ledger::{DAY_MILLIS, Hash, Subject, Time};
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
    pub(super) acknowledged: SupportingRecords,
    /// The buyer denied owing it.
    pub(super) denied: SupportingRecords,
    /// The buyer's reports of payment, and the latest payment time.
    pub(super) paid: SupportingRecords,
    pub(super) sent_at: Option<Time>,
    pub(super) reports: Vec<PaymentReport>,
    /// The payee's confirmation of full payment, the time of receipt, and whether it answers a report by the buyer.
    pub(super) settled: SupportingRecords,
    pub(super) received_at: Option<Time>,
    confirmed_by_both: bool,
    /// All of the payee's confirmations, of parts too.
    pub(super) confirmations: Vec<Confirmation>,
    /// The witnessed times of its credit notes.
    pub(super) credited: Vec<Time>,
}

/// The buyer's word that it has paid.
pub(super) struct PaymentReport {
    pub(super) record: Hash,
    pub(super) sent: Time,
    pub(super) witnessed: Time,
}

/// The payee's word that it has received a payment, or that nothing is left to pay.
pub(super) struct Confirmation {
    pub(super) record: Hash,
    pub(super) received: Time,
    pub(super) witnessed: Time,
    /// The buyer's report that it answers.
    pub(super) report: Option<Hash>,
    pub(super) is_whole: bool,
    pub(super) has_amount: bool,
    pub(super) has_no_money: bool,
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
                    history.reports.push(PaymentReport {
                        record: *record,
                        sent: *at,
                        witnessed: event.time,
                    });
                }
                DealEventKind::Confirmed {
                    invoice,
                    at,
                    report,
                    whole,
                    has_amount,
                    has_no_money,
                } => {
                    let history = invoices.entry(invoice).or_default();
                    history.confirmations.push(Confirmation {
                        record: *record,
                        received: *at,
                        witnessed: event.time,
                        report: *report,
                        is_whole: *whole,
                        has_amount: *has_amount,
                        has_no_money: *has_no_money,
                    });
                    if *whole {
                        history.settled.add(record, event);
                        history.received_at = history.received_at.max(Some(*at));
                        history.confirmed_by_both |= report.is_some();
                    }
                }
                DealEventKind::Credited { invoice } => invoices.entry(invoice).or_default().credited.push(event.time),
                _ => {}
            }
        }
        // An invoice that is void, or older than the deal, is not known by a part payment or a credit note alone.
        invoices.retain(|_, history| history.is_stated());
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
}

impl InvoiceHistory {
    fn is_stated(&self) -> bool {
        let statements = [
            &self.issued,
            &self.acknowledged,
            &self.denied,
            &self.paid,
            &self.settled,
        ];
        statements.iter().any(|statement| statement.time.is_some())
    }

    pub(super) const fn is_settled_by_both(&self) -> bool {
        self.confirmed_by_both
    }

    /// Whether full payment is still unconfirmed.
    pub(super) const fn is_open(&self) -> bool {
        self.settled.time.is_none()
    }

    /// Whether the buyer has acknowledged the debt.
    pub(super) const fn is_accepted(&self) -> bool {
        self.acknowledged.time.is_some()
    }

    /// The last time at which money that is received was paid in time. One that waits for a departure is not late yet.
    pub(super) fn late_after(&self, now: Time) -> Time {
        self.due.map_or(now, |due| due.plus_millis(TRANSFER_GRACE))
    }
}
