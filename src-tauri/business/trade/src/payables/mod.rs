//! What we owe suppliers, and on which invoices. An invoice may be typed by us, come in a supplier's file, or be a
//! member's record on the ledger; each source only supplies facts.
//!
//! A *holder* is the subject that facts are attached to: a purchase, a member's invoice or a supplier. A *line* is a
//! payment, credit note or waiver that we have recorded, and a *booking* is one that the supplier states.
//!
//! `reader` collects the facts, `grouping` decides which are about one invoice, `balance` and `deposits` calculate, and
//! `reconcile` finds the payments that a supplier has booked on another item than we have.

mod balance;
pub mod bookings;
pub mod calls;
mod deposits;
mod derive;
mod documents;
mod entering;
mod grouping;
mod history;
mod journal;
mod numbers;
mod paying;
mod place;
mod postings;
mod query;
mod reader;
mod reassigning;
mod reconcile;
mod released;
pub(crate) mod settlement;
mod statement;
mod tally;
pub mod types;

pub use derive::{DEPOSITS_PAID, INCOMPLETE_PURCHASE, PAID_ON_ACCOUNT, PAYABLE, PAYABLE_CREDIT, Payables};
pub use documents::statement_key;
pub use entering::{invoice_changes, is_currency};
pub use grouping::SAME_SERIES_DAYS;
pub use journal::{holder_in, new_id, paid_holder, payment_in};
pub use numbers::{instalment_number, split_revision};
pub use paying::{add_line, remove_line};
pub use place::{EntryPlace, entry_place};
pub use query::{
    Item, book, book_in, credits, entries, find, item, lines, open_items, owed_on, page, parts_of, purchases_by_invoice,
};
pub use reconcile::current;

use workspace::records::details::Declaration;

pub const DETAILS: &[Declaration] = &[
    Declaration::of::<journal::JournalEntry>(),
    Declaration::of::<released::EnteredInvoices>(),
    Declaration::of::<released::PaidMark>(),
];
