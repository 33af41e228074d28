//! Tracks a contract's invoices and their payments, for clauses on late payment.

use super::evaluate::TrustLevel;
use super::observations::fingerprint;
use super::records::{Condition, MAX_CLAUSES};
use super::state::{ContractState, Term};
use crate::RuleSet;
use crate::marketplace::records::Invoiced;
use crate::shared::context::RecordMeta;
use crate::shared::record_body::own_subject;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Maximum number of open invoices that a contract tracks from rule set 2 on.
pub(super) const MAX_OPEN_INVOICES: usize = 100;

/// Maximum number of stored invoices, open or paid.
pub(super) const fn invoice_limit(rules: RuleSet) -> usize {
    match rules {
        RuleSet::One => 4,
        // The open ones, plus the paid ones that determine a penalty: at two trust levels, now and for each claim.
        _ => MAX_OPEN_INVOICES + 2 * (1 + MAX_CLAUSES),
    }
}

/// An invoice of the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invoice {
    /// Whether the buyer denies owing it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub denied: bool,
    /// Payment deadline.
    pub due: Time,
    /// Fingerprint of its subject.
    pub invoice: String,
    /// The payee's confirmation of full payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paid: Option<Payment>,
    /// The record that issued it; `None` in a packed state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record: Option<Hash>,
    /// The buyer's newest report of payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent: Option<Payment>,
}

/// A statement that an invoice is paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Payment {
    /// The time of payment.
    pub at: Time,
    /// RecordId; none in a packed state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record: Option<Hash>,
}

impl Invoice {
    /// The payment that counts at this trust level.
    #[must_use]
    pub fn effective_payment(&self, trust: TrustLevel) -> Option<Payment> {
        self.paid.or(self.sent.filter(|_| trust == TrustLevel::All))
    }

    /// Whether it counts as owed. A denial is the debtor's own statement, and reporting a payment withdraws it.
    pub(super) fn is_owed(&self, trust: TrustLevel) -> bool {
        !self.denied || self.sent.is_some() || trust != TrustLevel::All
    }

    /// If it is paid: by how many milliseconds it was late, as seen at `at` or after its payment.
    fn payment_delay(&self, at: Option<Time>) -> Option<i64> {
        let paid = self.paid?.at;
        Some(at.map_or(paid, |at| at.min(paid)).millis() - self.due.millis())
    }
}

impl ContractState {
    /// Counts the invoices not confirmed as paid in full.
    pub(super) fn count_open_invoices(&self) -> usize {
        self.invoices.iter().filter(|known| known.paid.is_none()).count()
    }

    /// The clauses on late payment.
    pub(super) fn payment_terms(&self) -> impl Iterator<Item = &Term> {
        let terms = self.terms.iter();
        terms.filter(|term| matches!(term.clause.when, Condition::Unpaid { .. }))
    }

    pub(super) fn track_invoice(&mut self, meta: &RecordMeta<'_>, record: &Invoiced, now: Time, rules: RuleSet) {
        // If a clause depends on invoices, validation has already rejected this one.
        if self.count_open_invoices() >= MAX_OPEN_INVOICES {
            return;
        }
        if self.invoices.len() >= invoice_limit(rules)
            && let Some(place) = self.evictable_invoice(rules)
        {
            self.invoices.remove(place);
        }
        let subject = own_subject("invoice", meta.party, &record.number).ok();
        let trackable = subject.filter(|_| *meta.party == self.seller && self.invoices.len() < invoice_limit(rules));
        let Some(invoice) = trackable.as_ref().map(fingerprint) else {
            return;
        };
        let place = self.invoices.partition_point(|known| known.invoice < invoice);
        let tracked = Invoice {
            denied: false,
            due: record.late_after(now),
            invoice,
            paid: None,
            record: Some(meta.id),
            sent: None,
        };
        self.invoices.insert(place, tracked);
    }

    /// Paid invoices as (lateness, index), least late first.
    fn paid_invoices(&self, at: Option<Time>, trust: TrustLevel) -> BTreeSet<(i64, usize)> {
        let places = self.invoices.iter().enumerate();
        let owed = places.filter(|(_, known)| known.is_owed(trust));
        owed.filter_map(|(place, known)| Some((known.payment_delay(at)?, place)))
            .collect()
    }

    /// The index of the paid invoice to evict for a new one.
    fn evictable_invoice(&self, rules: RuleSet) -> Option<usize> {
        let paid = self.paid_invoices(None, TrustLevel::Independent);
        if rules == RuleSet::One {
            let least = paid.first().filter(|(late, _)| *late <= 0 || paid.len() > 1);
            return least.map(|(_, place)| *place);
        }
        let claimed = self.payment_terms().filter_map(|term| Some(term.claim.as_ref()?.as_of));
        let moments = claimed.map(|at| Some(self.ended.map_or(at, |ended| ended.min(at))));
        let mut decisive = BTreeSet::new();
        for at in moments.chain([self.ended]) {
            for trust in [TrustLevel::All, TrustLevel::Independent] {
                decisive.extend(self.paid_invoices(at, trust).last().map(|(_, place)| *place));
            }
        }
        paid.into_iter()
            .map(|(_, place)| place)
            .find(|place| !decisive.contains(place))
    }

    pub(super) fn invoice_mut(&mut self, invoice: &Subject) -> Option<&mut Invoice> {
        let wanted = fingerprint(invoice);
        self.invoices
            .iter_mut()
            .find(|known| wanted.starts_with(&known.invoice))
    }

    /// Applies the buyer's report of payment, or the payee's confirmation of full payment.
    pub(super) fn apply_payment(&mut self, meta: &RecordMeta<'_>, invoice: &Subject, at: Time) {
        let by_buyer = *meta.party == self.buyer;
        if let Some(invoice) = self.invoice_mut(invoice) {
            let payment = if by_buyer { &mut invoice.sent } else { &mut invoice.paid };
            let record = Some(meta.id);
            *payment = (*payment).max(Some(Payment { at, record }));
        }
    }
}
