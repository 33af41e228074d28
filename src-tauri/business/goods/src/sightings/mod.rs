//! Counterfeits: answers scanned labels, keeps their sightings, and turns alarms into warnings.

pub mod alarms;
pub mod calls;
pub mod label;
pub mod members;
pub mod served;
mod store;
pub mod types;
pub mod warnings;

pub use served::{ParsedRequest, PassportReply, PassportRequest, PassportVisit, answer};
