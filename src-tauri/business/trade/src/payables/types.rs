//! Types of what we owe suppliers. Amounts are in minor units, and what we owe is positive. Days are `YYYY-MM-DD`.
//!
//! An *item* holds money. It is named by the `id` of an invoice, by the subject of a purchase for its deposit, or by
//! that of a supplier for money on account.

use crate::billing::types::{BankTransfer, OrderSettlement};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use systems::shared::money::Money;
use ts_rs::TS;

/// Where the heading of a supplier's invoice comes from; a later one takes precedence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PayableSource {
    /// We have typed or imported it, and can correct it.
    #[default]
    Entered,
    /// The supplier's file.
    File,
    /// A member's record.
    Ledger,
}

/// What a line of ours is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SupplierLineKind {
    /// A payment or deposit; if negative, a refund or money that was moved away.
    #[default]
    Payment,
    /// A credit note, whose number is the reference.
    CreditNote,
    /// A rest that we do not pay, such as a cash discount.
    Waiver,
}

/// What we have recorded on an item.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SupplierLine {
    /// Unique on its item.
    pub id: String,
    /// What it is.
    pub kind: SupplierLineKind,
    /// The item's ISO 4217 code.
    pub currency: String,
    /// What it takes off our debt, together with the transfer's `charges`.
    pub amount: i64,
    /// Its day, reference and other particulars.
    pub transfer: BankTransfer,
    /// RecordId of our report of it to a member.
    pub report: Option<String>,
}

impl SupplierLine {
    /// What counts as paid or credited.
    pub const fn gross(&self) -> i64 {
        self.amount + self.transfer.charges
    }

    /// The id that all parts of its payment share.
    pub fn payment(&self) -> &str {
        self.transfer.receipt.as_ref().unwrap_or(&self.id)
    }
}

/// A line with its item.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PlacedLine {
    /// The item.
    pub item: String,
    /// The number of the invoice or purchase; empty for money on account.
    pub number: String,
    /// The subject of the supplier.
    pub supplier: Subject,
    /// The line.
    pub line: SupplierLine,
}

/// What an invoice bills of one purchase.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PayableShare {
    /// The purchase.
    pub order: Subject,
    /// Our number of it.
    pub number: String,
    /// Its part of the total; none if the supplier's file does not say.
    pub amount: Option<i64>,
    #[serde(skip)]
    pub credit: Option<StatedCredit>,
}

/// How the supplier divides the credit notes of an invoice for several purchases.
#[derive(Clone, Copy, Debug)]
pub struct StatedCredit {
    pub on_purchase: i64,
    /// All credit notes at the time of that statement.
    pub on_invoice: i64,
}

/// A supplier's invoice, whichever way it came: `open = total − credited − deposit − paid`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct Payable {
    /// Names it as an item.
    pub id: String,
    /// The page that shows it: a member's invoice, a purchase, or else the supplier.
    pub subject: String,
    /// The subject of the supplier, after merges and links.
    pub supplier: String,
    /// Its name.
    pub supplier_name: LocalText,
    /// Where its heading comes from.
    pub source: PayableSource,
    /// The supplier's number.
    pub number: String,
    /// Its date.
    pub day: String,
    /// The last day for payment.
    pub due: String,
    /// ISO 4217 code.
    pub currency: String,
    /// Its purchases.
    pub shares: Vec<PayableShare>,
    /// Before the deposit; 0 if it is cancelled, negative for a credit note without an invoice.
    pub total: i64,
    /// What credit notes take off.
    pub credited: i64,
    /// Our deposits that are set off.
    pub deposit: i64,
    /// Of an entered one: the most that it sets off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub deposit_limit: Option<i64>,
    /// Payments and waivers less refunds, including `unrecorded` and `marked`.
    pub paid: i64,
    /// What the supplier has booked as paid and we have not recorded.
    pub unrecorded: i64,
    /// What counts as paid only because the invoice is marked as paid.
    pub marked: i64,
    /// It is marked as paid, and nothing is open.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_marked_paid: bool,
    /// Still to pay; negative if the supplier owes it.
    pub open: i64,
    /// What the supplier states as open.
    pub stated_open: Option<i64>,
    /// The supplier has taken it back. It is listed while it has lines of ours.
    pub is_cancelled: bool,
    /// It may have been paid or changed on two computers. Cleared by `supplier-lines-confirm`.
    pub has_conflict: bool,
    /// This device lacks one of its amounts.
    pub is_incomplete: bool,
    /// Our payments, credit notes and refunds, in the order of entry.
    pub lines: Vec<SupplierLine>,
}

/// The deposit of a purchase, or the money on a supplier's account, in one currency.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct SupplierAdvance {
    /// The purchase or supplier.
    pub id: String,
    /// Our number of the purchase; empty for money on account.
    pub number: String,
    /// The subject of the supplier, after merges and links.
    pub supplier: String,
    /// ISO 4217 code.
    pub currency: String,
    /// All that was paid in advance, less refunds.
    pub paid: i64,
    /// What no invoice has set off.
    pub free: i64,
    /// The part of `free` that only the supplier has booked.
    pub unrecorded: i64,
    /// What the payment terms ask for now.
    pub open: i64,
    /// The most that the purchase takes.
    pub most: i64,
    /// A payment may have been recorded on two computers.
    pub has_conflict: bool,
    /// Our payments and refunds, in the order of entry.
    pub lines: Vec<SupplierLine>,
}

/// The invoices and advances of a purchase, of a member's invoice, or of a supplier apart from its purchases.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct PayableBook {
    /// The subject of the supplier, after merges and links.
    pub supplier: String,
    /// Oldest first.
    pub invoices: Vec<Payable>,
    /// By currency; that of a purchase first.
    pub advances: Vec<SupplierAdvance>,
    /// Of a purchase: how far it is invoiced and paid, unless this device lacks an amount.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub settlement: Option<OrderSettlement>,
}

/// A page of suppliers' invoices.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PayablePage {
    /// The invoices.
    pub rows: Vec<Payable>,
    /// How many there are on all pages.
    pub total: u32,
    /// What is to be paid of all those, by currency.
    pub open: Vec<Money>,
    /// This device lacks amounts, so invoices may be missing.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_incomplete: bool,
}

/// Which invoices to list.
#[derive(Clone, Copy, Debug, Default)]
pub struct PayableFilter<'a> {
    pub supplier: Option<&'a Subject>,
    /// Only those that are not settled, the earliest due first; otherwise the newest first.
    pub unpaid: bool,
    /// Part of the invoice's or a purchase's number, or of the supplier's name.
    pub text: &'a str,
    pub without_members: bool,
}

/// A line of a supplier's statement. The entries of an item add up to its balance.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SupplierEntry {
    pub item: String,
    /// Of the invoice or purchase; empty for money on account.
    pub number: String,
    /// The name of an `EntryKind`.
    pub kind: String,
    pub day: String,
    /// Of an invoice.
    pub due: Option<String>,
    pub currency: String,
    pub amount: i64,
    /// The bank's reference, or a credit note's number.
    pub reference: String,
    /// The id of our payment; none for what only the supplier states.
    pub payment: Option<String>,
}

/// A supplier's invoice as we enter it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SupplierInvoiceInput {
    /// The supplier's number; 1–64 characters.
    pub number: String,
    /// Its date.
    pub day: String,
    /// The last day for payment.
    pub due: String,
    /// What it bills for this purchase, before `deposit`. Without a purchase, negative for a credit note.
    pub total: Money,
    /// What it sets off of the purchase's recorded deposit; by default as much as it can.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub deposit: Option<i64>,
}

/// An invoice as its seller's file states it. Amounts are in minor units, and cover all its orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct StatedInvoice {
    /// The seller's number.
    pub number: String,
    /// Its date.
    pub day: String,
    /// The last day for payment.
    pub due: String,
    /// ISO 4217 code.
    pub currency: String,
    /// Before the deposit.
    pub total: i64,
    /// What credit notes take off.
    pub credited: i64,
    /// What the seller still awaits; negative if it owes.
    pub open: i64,
}

/// What changes the open amount of a supplier's invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PostingKind {
    /// We paid the supplier.
    Payment,
    /// The supplier reduced the invoice.
    CreditNote,
    /// The supplier paid us back.
    Refund,
}

/// A payment, credit note or refund of a supplier's invoice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Posting {
    /// Which of them.
    pub kind: PostingKind,
    /// Its date; today at the latest.
    pub day: String,
    /// Above zero, in minor units of the invoice's currency.
    pub amount: i64,
    /// The credit note's number, or the bank's reference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reference: Option<String>,
}

/// An invoice that we have from a supplier's file, or have entered.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SupplierInvoice {
    /// As the newest file states it, or else as we entered it; `credited` and `open` count our postings.
    pub invoice: StatedInvoice,
    /// The purchase of that file or entry.
    pub order: String,
    /// Our number of that purchase.
    pub order_number: String,
    /// Our partner's subject.
    pub partner: String,
    /// Its name.
    pub supplier: LocalText,
    /// We have paid what the supplier still states as open.
    pub is_marked_paid: bool,
    /// We have entered it, and can correct it.
    #[serde(default)]
    pub is_entered: bool,
    /// True if two computers have changed it while apart, until it is saved again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub has_conflict: Option<bool>,
    /// Ours, by ids that sort in the order of entry.
    #[serde(default)]
    pub postings: std::collections::BTreeMap<String, Posting>,
}

/// A page of suppliers' invoices.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SupplierInvoicePage {
    /// The invoices.
    pub rows: Vec<SupplierInvoice>,
    /// How many there are on all pages.
    pub total: u32,
    /// What is to be paid of all those, by currency.
    pub open: Vec<Money>,
}
