//! Moves a firm from its own ledger into an alliance, in the same folder (decision 0094).

pub(crate) mod archive;
pub(crate) mod calls;
mod comparison;
mod copies;
mod finished;
pub(crate) mod plan;
mod rehearsal;
mod renaming;
pub(crate) mod request;
pub(crate) mod root_key;
pub(crate) mod switch;
pub(crate) mod transfer;
pub(crate) mod types;
