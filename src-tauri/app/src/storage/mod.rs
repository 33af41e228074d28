//! Downloads and damaged local entries.

pub(crate) mod calls;
pub(crate) mod damaged;
pub mod downloads;
