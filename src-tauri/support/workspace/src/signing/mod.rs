//! Checks, reviews and signs what a user has entered.

pub mod calls;
pub mod consent;
pub mod grounds;
pub mod guards;
pub mod late_entry;
pub mod outdated_rules;
pub mod plan;
mod repeats;
pub mod review;
pub mod sanctions;
pub mod sign;
pub mod types;
pub mod versions;
