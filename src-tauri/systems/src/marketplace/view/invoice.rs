//! Builds the views of invoices and their payments.

use crate::marketplace::state::InvoiceState;
use crate::shared::context::{CommittedRecord, Lookup, RecordMeta};
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::record_body::own_subject;
use crate::shared::row::Row;
use crate::shared::state_parts::{subject_number, subject_of, subject_owner};
use crate::{Payload, RuleSet};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The status of an invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum InvoiceStatus {
    /// The buyer has not answered.
    Open,
    /// The buyer has acknowledged it.
    Owed,
    /// The buyer disputes it.
    Disputed,
    /// The buyer has reported a payment that the payee has not confirmed.
    Reported,
    /// Nothing is left to pay.
    Settled,
}

/// An invoice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct InvoiceView {
    pub subject: Subject,
    /// The seller's own number.
    pub number: String,
    /// The issuer.
    pub seller: String,
    /// The debtor.
    pub buyer: PartyRef,
    /// Its first order; empty if it has none.
    #[serde(serialize_with = "crate::view::empty_if_none")]
    #[ts(as = "String")]
    pub order: Option<Subject>,
    /// Its further orders.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub more_orders: Vec<Subject>,
    /// The seller has taken it back, so nothing is left to pay.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub void: bool,
    /// The record that issued it; its private `amount` is the sum due.
    pub record: String,
    /// When it was issued.
    pub made: String,
    /// Payment deadline.
    pub due: String,
    /// Current status.
    pub standing: InvoiceStatus,
    /// The buyer's answer: acknowledged or disputed.
    pub owed: Option<bool>,
    /// The deadline has passed and it is not settled.
    pub overdue: bool,
    /// The loan that it is pledged to.
    pub pledged: Option<Subject>,
    /// The payee while it is pledged.
    pub lender: Option<String>,
    /// Payments, oldest first.
    pub payments: Vec<PaymentView>,
}

impl InvoiceView {
    /// All its orders.
    pub fn orders(&self) -> impl Iterator<Item = &Subject> {
        self.order.iter().chain(&self.more_orders)
    }
}

/// A payment as reported by the buyer, the payee or both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct PaymentView {
    /// The buyer's record; its private `amount` is what was paid.
    pub record: Option<String>,
    /// When the buyer reports sending the money.
    pub paid: Option<EventTime>,
    /// When the payee reports receiving it.
    pub came: Option<EventTime>,
}

/// The view of an invoice at a time, from its records, oldest first.
#[must_use]
pub fn invoice_view(subject: &Subject, committed: &[CommittedRecord<'_>], now: Time) -> Option<InvoiceView> {
    invoice_views(committed, now).find(|view| view.subject == *subject)
}

/// Builds all invoices from these records, which may be an order's history, since invoice records propagate to the
/// order.
pub(super) fn invoice_views<'a>(
    committed: &'a [CommittedRecord<'a>],
    now: Time,
) -> impl Iterator<Item = InvoiceView> + 'a {
    committed.iter().enumerate().filter_map(move |(i, first)| {
        let Payload::Invoiced(record) = first.payload else {
            return None;
        };
        let subject = own_subject("invoice", first.record.party(), &record.number).ok()?;
        let later = committed[i + 1..]
            .iter()
            .filter(|committed| committed.record.subjects().contains(&subject));
        let initial = InvoiceState::from_record(&RecordMeta::from_record(first.record), record)?;
        let state = later.clone().fold(initial, |state, committed| {
            state.next_state(
                &RecordMeta::from_record(committed.record),
                committed.payload,
                RuleSet::NEWEST,
            )
        });
        Some(InvoiceView {
            number: subject_number(&subject),
            seller: subject_owner(&subject),
            buyer: state.payer.clone(),
            order: record.order.clone(),
            more_orders: record.orders().skip(1).cloned().collect(),
            void: state.void,
            record: first.record.id().to_string(),
            made: first.time.to_string(),
            due: state.due.to_string(),
            standing: state.status(),
            owed: state.owed,
            overdue: !state.settled && !state.void && now > state.due,
            pledged: state.pledged.as_ref().map(|pledge| pledge.finance.clone()),
            lender: state.pledged.as_ref().map(|pledge| pledge.lender.to_string()),
            payments: payment_views(later),
            subject: subject.clone(),
        })
    })
}

fn payment_views<'a>(committed: impl Iterator<Item = &'a CommittedRecord<'a>>) -> Vec<PaymentView> {
    let mut found: Vec<PaymentView> = Vec::new();
    for committed in committed {
        match committed.payload {
            Payload::InvoicePaid(record) => found.push(PaymentView {
                record: Some(committed.record.id().to_string()),
                paid: Some(record.at.clone()),
                came: None,
            }),
            Payload::PaymentConfirmed(record) => {
                let payment = record.payment.map(|payment| payment.to_string());
                let reported = found
                    .iter_mut()
                    .find(|known| payment.is_some() && known.record == payment);
                match reported {
                    Some(reported) => reported.came = Some(record.at.clone()),
                    None => found.push(PaymentView {
                        record: None,
                        paid: None,
                        came: Some(record.at.clone()),
                    }),
                }
            }
            _ => {}
        }
    }
    found
}

impl InvoiceState {
    fn status(&self) -> InvoiceStatus {
        match (self.settled || self.void, self.paid.is_empty(), self.owed) {
            (true, ..) => InvoiceStatus::Settled,
            (_, false, _) => InvoiceStatus::Reported,
            (.., Some(true)) => InvoiceStatus::Owed,
            (.., Some(false)) => InvoiceStatus::Disputed,
            (.., None) => InvoiceStatus::Open,
        }
    }

    /// Fills in the invoice's row. Only the due date is stored; the reader's clock decides whether it is overdue.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.set_counterparty([subject_of(&self.payer)], lookup);
        row.set_status(self.status());
        row.due = (!self.settled && !self.void).then(|| self.due.to_string());
    }
}
