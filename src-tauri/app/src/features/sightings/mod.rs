//! Counterfeits: answers scanned labels, keeps their sightings, and turns alarms into warnings (decision 0055).

mod alarms;
pub(crate) mod label;
pub(crate) mod members;
mod served;
mod store;
#[cfg(test)]
mod tests;
pub(crate) mod verdict;
pub(crate) mod warnings;

pub(crate) use served::{ParsedRequest, answer};
pub use served::{PassportReply, PassportRequest, PassportVisit};
