//! Types of set-offs. Amounts are in minor units.

use ledger::Subject;
use serde::Serialize;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// What a side can do about a penalty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SetOffStep {
    /// Set it off.
    Declare,
    /// Confirm the other side's set-off.
    Confirm,
}

/// A penalty or award that was claimed from the seller, with its set-offs.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SetOff {
    /// The contract.
    pub contract: Subject,
    /// Its number.
    pub number: String,
    /// Index of the clause, from 0.
    pub clause: u8,
    /// The clause's title.
    pub title: LocalText,
    /// ISO 4217 code.
    pub currency: String,
    /// What is due and not set off.
    pub open: i64,
    /// What either side has set off.
    pub set_off: i64,
    /// How much of that is more than was due.
    pub excess: i64,
    /// What is met without a set-off, which invoices propose as a reduction.
    pub met_otherwise: i64,
    /// Whether a reduction, a credit note or goods that are not billed may have made up for it.
    pub may_be_deducted: bool,
    /// What `set-off-review` would do.
    pub step: Option<SetOffStep>,
    /// The number of the invoice that this step changes.
    pub invoice: Option<String>,
    /// The amount of that step.
    pub amount: i64,
}
