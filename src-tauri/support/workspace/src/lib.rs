//! The open ledger, and what all capabilities do with it: read subjects, review and sign records, keep local data.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod alias;
pub mod attachments;
pub mod backup;
pub mod call;
mod call_times;
pub mod destination;
pub mod device;
pub mod firm_data;
pub mod follow_up;
pub mod hooks;
pub mod keys;
pub mod listeners;
pub mod local;
pub mod notes;
pub mod open_ledger;
pub mod protection;
pub mod query;
pub mod read_model;
pub mod reads;
pub mod records;
pub mod reference_calls;
pub mod roles;
mod shifted_clock;
pub mod signing;

use records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<alias::Alias>(),
    Declaration::of::<query::clerks::ClerkNames>(),
];
