//! The state of an invoice and its transitions. Whether it is overdue is not stored but derived at read time.

use crate::marketplace::records::{Invoiced, PaymentConfirmed};
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::InvoiceFacts;
use crate::shared::goods::PartyRef;
use crate::shared::subject_state::SubjectState;
use crate::{Payload, RuleSet};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// The maximum number of unconfirmed payments. Rule set 1 drops the oldest; from set 2 on a further one is rejected.
pub(crate) const fn payment_limit(rules: RuleSet) -> usize {
    match rules {
        RuleSet::One => 8,
        _ => 100,
    }
}

/// An invoice: `invoice:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InvoiceState {
    /// Commitment to the amount.
    pub amount: Option<Hash>,
    /// A payment has been reported or confirmed, or a credit note issued, so the balance may be below the amount and
    /// the invoice cannot be financed.
    pub begun: bool,
    /// Payment deadline.
    pub due: Time,
    /// Its orders, sorted.
    pub links: Vec<Subject>,
    /// It was issued outside this ledger.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub opening: bool,
    /// The payer's answer: acknowledged or disputed.
    pub owed: Option<bool>,
    /// Reported but unconfirmed payments, oldest first; at most 100.
    pub paid: Vec<Hash>,
    /// The debtor.
    pub payer: PartyRef,
    /// The current pledge, if any.
    pub pledged: Option<Pledge>,
    /// Nothing is left to pay.
    pub settled: bool,
    /// Subscribers: the loan it is pledged for, and its orders.
    pub tells: Vec<Subject>,
    /// The seller has taken it back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub void: bool,
}

/// The loan that an invoice secures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pledge {
    /// The seller has confirmed receiving the advance. Until then neither side can settle the invoice alone.
    pub drawn: bool,
    /// The request for finance.
    pub finance: Subject,
    /// The payee while the invoice is pledged.
    pub lender: Party,
}

impl InvoiceState {
    /// Creates the initial state.
    pub(crate) fn from_record(meta: &RecordMeta<'_>, record: &Invoiced) -> Option<Self> {
        let mut orders: Vec<Subject> = record.orders().cloned().collect();
        orders.sort();
        Some(Self {
            amount: meta.commitment("amount"),
            begun: false,
            due: record.due,
            links: orders.clone(),
            opening: record.opening.is_some(),
            owed: None,
            paid: Vec::new(),
            payer: record.payer()?,
            pledged: None,
            settled: false,
            tells: orders,
            void: false,
        })
    }

    /// The state after a record that writes the invoice.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, payload: &Payload, rules: RuleSet) -> Self {
        let mut next = self.clone();
        match payload.voided() {
            Some(Payload::Invoiced(_)) => next.void = true,
            Some(Payload::InvoiceAnswered(record)) if self.owed == Some(record.owed) => next.owed = None,
            _ => {}
        }
        next.begun |= matches!(
            payload,
            Payload::InvoicePaid(_) | Payload::PaymentConfirmed(_) | Payload::Credited(_)
        );
        match payload {
            Payload::InvoiceAnswered(record) => next.owed = Some(record.owed),
            Payload::InvoicePaid(_) => {
                next.paid.push(meta.id);
                if next.paid.len() > payment_limit(rules) {
                    next.paid.remove(0);
                }
            }
            Payload::PaymentConfirmed(record) => next.confirm_payment(record),
            // An existing pledge is never replaced.
            Payload::FinanceAccepted(record) if self.pledged.is_none() => {
                next.pledged = Some(Pledge {
                    drawn: false,
                    finance: record.finance.clone(),
                    lender: record.lender,
                });
            }
            Payload::FinanceDrawn(record) => {
                if let Some(pledge) = next.pledged.as_mut().filter(|pledge| pledge.finance == record.finance) {
                    pledge.drawn |= pledge.lender != *meta.party;
                }
            }
            Payload::CreditVoided(void) => {
                let drawn = crate::shared::overwritten::before(&void.overwritten, "drawn") == Some(1);
                if let Payload::FinanceRepaid(record) = &*void.original {
                    let finance = record.finance.clone();
                    let lender = *meta.party;
                    next.pledged = Some(Pledge { drawn, finance, lender });
                } else if let Some(pledge) = &mut next.pledged {
                    pledge.drawn = drawn;
                }
            }
            Payload::FinanceRepaid(record) => next.release_pledge(&record.finance),
            Payload::FinanceEnded(record) => next.release_pledge(&record.finance),
            _ => {}
        }
        if let Some(void) = payload.void() {
            next.take_back_payment(void.record, &void.original);
        }
        let loan = next.pledged.iter().map(|pledge| &pledge.finance);
        next.tells = loan.chain(&next.links).cloned().collect();
        next
    }

    fn confirm_payment(&mut self, record: &PaymentConfirmed) {
        self.paid.retain(|paid| Some(*paid) != record.payment);
        self.settled |= record.whole;
    }

    /// `begun` stays, so that nobody finances an invoice by taking back what was paid on it.
    fn take_back_payment(&mut self, record: Hash, original: &Payload) {
        match original {
            Payload::InvoicePaid(_) => self.paid.retain(|paid| *paid != record),
            Payload::PaymentConfirmed(confirmed) => {
                self.paid.extend(confirmed.payment);
                self.settled &= !confirmed.whole;
            }
            _ => {}
        }
    }

    fn release_pledge(&mut self, finance: &Subject) {
        self.pledged = self.pledged.take().filter(|pledge| pledge.finance != *finance);
    }
}

impl SubjectState for InvoiceState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Invoiced(record) if type_of(subject) == "invoice" => Self::from_record(meta, record),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }

    fn is_vacant(&self) -> bool {
        self.void && self.opening
    }

    fn invoice(&self) -> Option<InvoiceFacts<'_>> {
        Some(InvoiceFacts {
            order: self.links.first(),
            payer: &self.payer,
            owed: self.owed == Some(true),
            due: self.due,
            paid: self.begun || self.void,
            settled: self.settled,
            pledged: self.pledged.as_ref().map(|pledge| &pledge.finance),
        })
    }
}
