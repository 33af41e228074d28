//! Adds up the payments on one debt under a guarantee, and matches reports with confirmations.
//! The payer *reports* a payment and the payee *confirms* it, in either order. Only a confirmation reduces the debt.

use super::amount_of;
use crate::lending::types::GuaranteeDebt;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Hash;
use systems::credit::records::GuaranteePayment;
use systems::shared::money::{Bps, Money};
use workspace::open_ledger::Workspace;
use workspace::query::days;

#[derive(Default)]
pub(super) struct Payments {
    confirmed: i64,
    /// Reported and not confirmed.
    reported: i64,
    /// The amounts and days of confirmations that came before their reports.
    unreported: Vec<(i64, NaiveDate)>,
    currency: Option<String>,
    is_estimate: bool,
}

impl Payments {
    /// Sums the payments. If a record has no readable amount in the debt's currency, its share of the contract's
    /// `value` serves as an estimate.
    pub(super) fn read(
        workspace: &Workspace,
        records: &[(Hash, &GuaranteePayment)],
        value: Option<&Money>,
    ) -> Result<Self> {
        let mut payments = Self {
            currency: value.map(|value| value.currency.clone()),
            ..Self::default()
        };
        for (id, record) in records {
            let stated = amount_of(workspace, id)?.filter(|money| money.amount > 0);
            if payments.currency.is_none() {
                payments.currency = stated.as_ref().map(|money| money.currency.clone());
            }
            let stated = stated.filter(|money| payments.currency.as_ref() == Some(&money.currency));
            payments.is_estimate |= stated.is_none();
            let estimate = value.map(|value| record.share.of(value.amount));
            if let Some(amount) = stated.map(|money| money.amount).or(estimate) {
                payments.add(record, amount);
            }
        }
        Ok(payments)
    }

    /// Counts a payment once although both sides record it: a report that follows its confirmation is dropped.
    fn add(&mut self, record: &GuaranteePayment, amount: i64) {
        let day = days::day_of_event(&record.at);
        // A report matches an earlier confirmation of the same amount, unless it was paid after that money had arrived.
        let is_same = |&(known, received): &(i64, NaiveDate)| known == amount && day <= received;
        if record.step.is_confirmation() {
            self.confirmed = self.confirmed.saturating_add(amount);
            if amount > self.reported {
                self.unreported.push((amount - self.reported, day));
            }
            self.reported = (self.reported - amount).max(0);
        } else if let Some(index) = self.unreported.iter().position(is_same) {
            self.unreported.remove(index);
        } else {
            self.reported = self.reported.saturating_add(amount);
        }
    }

    fn positive(&self, amount: i64) -> Option<Money> {
        let currency = self.currency.clone().filter(|_| amount > 0)?;
        Some(Money { amount, currency })
    }

    /// What these payments leave of `total`. `share` is what the ledger has open.
    pub(super) fn debt(&self, total: Option<Money>, share: Bps) -> GuaranteeDebt {
        let open = total.map(|total| Money {
            amount: total.amount.saturating_sub(self.confirmed).max(0),
            ..total
        });
        // No more awaits confirmation than is open. Without amounts, the ledger's share says whether anything is.
        let reported = match &open {
            Some(open) => self.reported.min(open.amount),
            None if share > Bps(0) => self.reported,
            None => 0,
        };
        GuaranteeDebt {
            share,
            open,
            reported: self.positive(reported),
            confirmed: self.positive(self.confirmed),
            is_estimate: self.is_estimate,
            step: None,
        }
    }
}
