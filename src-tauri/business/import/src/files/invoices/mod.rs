//! Reads lists of invoices, ours and those of suppliers.

mod amounts;
mod empty_amounts;
pub(super) mod grouping;
mod instalments;
pub(super) mod invoice;
mod payments;
mod repeats;
pub(super) mod supplier;
