//! Types of the payments under a guarantee. Amounts are in minor units.

use serde::{Deserialize, Serialize};
use systems::credit::records::GuaranteeStep;
use systems::shared::money::{Bps, Money};
use ts_rs::TS;

/// A guarantee's calls in money.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GuaranteeSheet {
    /// The contract's value by the order's prices, or as the guarantor entered it with its offer.
    pub own_value: Option<Money>,
    /// One for each called clause.
    pub calls: Vec<CalledClause>,
}

/// What was called on one clause, and paid.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CalledClause {
    /// Index of the clause, from 0.
    pub clause: u8,
    /// The contract's value as the beneficiary stated it, or else our own.
    pub value: Option<Money>,
    /// What the guarantor owes the beneficiary.
    pub claim: GuaranteeDebt,
    /// Whether that is owed no more. A payment that was made before can still be recorded.
    pub is_closed: bool,
    /// Whether such a payment would only say who met the claim.
    pub already_met: bool,
    /// What the debtor owes the guarantor; only these two see it.
    pub recourse: Option<GuaranteeDebt>,
}

/// A debt under a guarantee.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GuaranteeDebt {
    /// What the payee has yet to confirm, as a share of the contract's value.
    pub share: Bps,
    /// The same in money; null if the amount is not known here.
    pub open: Option<Money>,
    /// The part of that which the payer has reported, if any.
    pub reported: Option<Money>,
    /// What the payee has confirmed, if anything.
    pub confirmed: Option<Money>,
    /// Whether a payment's amount cannot be read here, so that it was calculated from its share or left out.
    pub is_estimate: bool,
    /// The step that we can take.
    pub step: Option<GuaranteeStep>,
}

impl GuaranteeDebt {
    pub(crate) fn is_open(&self) -> bool {
        self.open.as_ref().map_or(self.share > Bps(0), |open| open.amount > 0)
    }

    /// What is open and not reported.
    pub(super) fn unreported(&self) -> Option<Money> {
        let mut rest = self.open.clone()?;
        rest.amount -= self.reported.as_ref().map_or(0, |reported| reported.amount);
        Some(rest)
    }

    pub(super) fn awaits_payer(&self) -> bool {
        self.is_open() && self.unreported().is_none_or(|rest| rest.amount > 0)
    }
}

/// A payment under a guarantee, to report or confirm.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct GuaranteePaymentInput {
    /// The guarantee.
    pub guarantee: String,
    /// Index of the called clause, from 0.
    pub clause: u8,
    /// The step.
    pub step: GuaranteeStep,
    /// The amount of this payment.
    pub amount: Money,
    /// The day of payment; by default today.
    pub day: Option<String>,
    /// A note for the other firms.
    pub note: Option<String>,
}
