//! The signed entries of a customer's accounts. What it owes us is positive, so a deposit that we hold is negative.
//!
//! Each entry names its record, and setting off a deposit is an entry on both accounts. Undoing a record therefore
//! means negating its entries.

use super::types::PaymentLine;

/// The account of invoices.
pub const RECEIVABLE: &str = "receivable";
/// The account of the deposits on orders.
pub const DEPOSITS: &str = "deposits";
/// The account of money that is allocated to no invoice or order.
pub const ON_ACCOUNT: &str = "on-account";
/// The account of what is agreed and not invoiced.
pub const UNINVOICED: &str = "uninvoiced";

#[derive(Clone, Copy, Debug)]
pub enum EntryKind {
    Order,
    Invoice,
    CreditNote,
    Payment,
    SetOff,
    BankCharge,
    Waiver,
    Refund,
    Reversal,
    Deposit,
    DepositUse,
    OnAccount,
    Move,
    ExchangeDifference,
}

impl EntryKind {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Order => "order",
            Self::Invoice => "invoice",
            Self::CreditNote => "credit-note",
            Self::Payment => "payment",
            Self::SetOff => "set-off",
            Self::BankCharge => "bank-charge",
            Self::Waiver => "waiver",
            Self::Refund => "refund",
            Self::Reversal => "reversal",
            Self::Deposit => "deposit",
            Self::DepositUse => "deposit-use",
            Self::OnAccount => "on-account",
            Self::Move => "move",
            Self::ExchangeDifference => "exchange-difference",
        }
    }

    pub(crate) fn entry(self, record: &str, day: &str, amount: i64) -> Entry {
        Entry {
            kind: self,
            record: record.parse().ok(),
            day: day.parse().ok(),
            amount: Some(amount),
        }
    }

    /// An entry that belongs to no single record.
    pub(crate) const fn summary(self, amount: Option<i64>) -> Entry {
        Entry {
            kind: self,
            record: None,
            day: None,
            amount,
        }
    }
}

/// What a record adds to the balance of an invoice or order.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry {
    pub(crate) kind: EntryKind,
    pub(crate) record: Option<ledger::Hash>,
    pub(crate) day: Option<chrono::NaiveDate>,
    /// `None` if this device lacks it.
    pub(crate) amount: Option<i64>,
}

/// The three entries of a payment, deposit or refund: the money, its exchange difference and the bank charges.
/// `kind` applies to an ordinary receipt.
pub(crate) fn of_transfer(kind: EntryKind, line: &PaymentLine) -> [Entry; 3] {
    // A payment that the bank took back (`returned`) has two lines: the receipt, and its negative reversal.
    let is_outgoing = line.amount < 0;
    let is_returned = line.transfer.returned.is_some();
    let kind = if line.transfer.moved == Some(true) {
        EntryKind::Move
    } else if is_returned && is_outgoing {
        EntryKind::Reversal
    } else if is_returned {
        EntryKind::Payment
    } else if is_outgoing {
        EntryKind::Refund
    } else if line.transfer.set_off.is_some() {
        EntryKind::SetOff
    } else {
        kind
    };
    // A reversal also takes the bank charges back.
    let charge = if matches!(kind, EntryKind::Reversal) {
        kind
    } else {
        EntryKind::BankCharge
    };
    // The amount includes the exchange difference, which is no money and so gets its own entry.
    let difference = line.transfer.difference.unwrap_or_default();
    [
        kind.entry(&line.record, &line.transfer.day, difference - line.amount),
        EntryKind::ExchangeDifference.entry(&line.record, &line.transfer.day, -difference),
        charge.entry(&line.record, &line.transfer.day, -line.transfer.charges),
    ]
}
