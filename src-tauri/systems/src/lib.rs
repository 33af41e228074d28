//! The business systems of the ledger: record types, validation rules and state transitions.
//!
//! One signed record carries one [`Payload`]. [`check`] decides whether it is valid in a block, and [`apply`] computes
//! the next state of each subject it writes. Both are pure, so every validator, light node and view gets the same
//! result. Payloads come from [`Payload::parse`] or serde; [`check`] accepts only a [`ValidatedPayload`], which has
//! passed stateless validation.

#[cfg(not(feature = "bindings"))]
extern crate no_bindings as ts_rs;

pub mod access;
pub mod alliance;
#[cfg(test)]
mod amendment_tests;
pub mod brought;
#[cfg(test)]
mod brought_tests;
pub mod contracts;
pub mod credit;
pub mod customs;
pub mod grants;
#[cfg(test)]
mod limit_tests;
pub mod logistics;
pub mod losers;
pub mod marketplace;
pub mod member_path;
pub mod parties;
pub mod parts;
mod payload;
pub mod projection;
#[cfg(test)]
mod properties_tests;
mod row_status;
mod rule_set;
pub mod rules;
pub mod sealed_texts;
pub mod shared;
mod stake_facts;
mod stakes;
mod state;
mod subject_type;
pub mod supply_chain;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
pub mod view;
#[cfg(test)]
mod void_tests;

pub use payload::{KINDS, KindId, Payload};
pub use row_status::{RowStatus, ShownStatus, Status, is_status_name};
pub use rule_set::RuleSet;
pub use rules::{ValidatedPayload, Withheld, authority_subjects, check, check_except, rules};
pub use shared::context::{
    Access, AccessSet, Alliance, BlockContext, CommittedRecord, Context, Entry, Lookup, Rule, Violation, Write,
};
pub use shared::propagation::{is_optional_subscriber, is_sink};
pub use state::{State, StateError, advance, apply, preview};
pub use subject_type::{HasSubjectType, SubjectType};

pub(crate) use payload::covers_a_kind;
