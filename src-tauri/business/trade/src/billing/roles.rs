//! The relations of billing in the read model. A *role* files a subject under a *target*, with a rank to sort by and
//! optional data, so that a screen finds a customer's overdue invoices without reading them all. Unless a role says
//! otherwise, its target is the buyer. A *chip* is a filter button above a list.

use systems::SubjectType;
use workspace::read_model::Role;

/// The types of the subjects on which money is recorded.
pub const MONEY_HOLDERS: &[SubjectType] = &[
    SubjectType::Order,
    SubjectType::Invoice,
    SubjectType::Partner,
    SubjectType::Party,
];

/// Our invoices: open ones first, then the newest.
pub(crate) const INVOICED_TO: Role = Role::new("invoiced-to", &[SubjectType::Invoice]);
/// Invoices that replace a void one. The target is the seller and the void invoice's number, on two lines.
pub(crate) const REPLACES: Role = Role::new("replaces-invoice", &[SubjectType::Invoice]);
/// Our invoices on which we owe money, ranked by that amount. Its data is the currency.
pub const IN_CREDIT: Role = Role::new("invoice-in-credit", &[SubjectType::Invoice]);
/// Our open invoices whose payee is a lender.
pub const PLEDGED_AGAINST: Role = Role::new("pledged-against", &[SubjectType::Invoice]);
/// Our paid invoices, ranked by their days late.
pub const PAID_BY: Role = Role::new("paid-by", &[SubjectType::Invoice]);
/// Our overdue invoices, ranked by their due day, which counts from the start of the common era.
pub const OVERDUE_FROM: Role = Role::new("overdue-from", &[SubjectType::Invoice]);
/// Our overdue invoices of which this device lacks an amount, under the empty target.
pub(crate) const OVERDUE_UNREAD: Role = Role::new("overdue-unread", &[SubjectType::Invoice]);
/// Each deposit, payment and refund, the newest first. Its data is its position among the subject's confirmed ones.
pub(crate) const RECEIVED_FROM: Role = Role::new("received-from", MONEY_HOLDERS);
/// Each deposit, payment and refund under the id of its bank receipt. Its data is its RecordId.
pub const RECEIPT_PART: Role = Role::new("receipt-part", MONEY_HOLDERS);
/// The money that has come from a bank, ranked by its day. Its data is its currency and its `PaymentLine`.
pub const RECEIPT_FROM: Role = Role::new("receipt-from", MONEY_HOLDERS);
/// Our invoices and orders that can take money. Its data is the `PayableItem`.
pub const PAYABLE_BY: Role = Role::new("payable-by", &[SubjectType::Order, SubjectType::Invoice]);
/// Our invoices of which this device lacks an amount, under the empty target.
pub const UNREAD_INVOICE: Role = Role::new("unread-invoice", &[SubjectType::Invoice]);
/// Our sales of which this device lacks an amount.
pub const INCOMPLETE_SALE: Role = Role::new("incomplete-sale", MONEY_HOLDERS);
/// Our sales by buyer and currency, which a line break separates.
pub(crate) const SOLD_IN: Role = Role::new("sold-in", &[SubjectType::Order, SubjectType::Invoice]);
/// The open requests for finance in which we have a part, by invoice. The credit system derives it.
pub const FINANCING_ASKED: Role = Role::new("financing-asked", &[SubjectType::Finance]);
/// Overdue invoices, under `late`.
pub(crate) const INVOICE_CHIP: Role = Role::new("invoice-chip", &[SubjectType::Invoice]);

/// The chips of a list of invoices, which have no sealed numbers.
pub const INVOICE_INDEX: node::SealedIndex = node::SealedIndex {
    numbers: "",
    chips: INVOICE_CHIP.name,
    fixed_chips: &["late"],
    sort_keys: &[],
};
