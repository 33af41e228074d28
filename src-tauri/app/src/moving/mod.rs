//! Moves a firm from its own ledger into an alliance, in the same folder (decision 0094).

pub(crate) mod archive;
#[cfg(test)]
mod archive_tests;
pub(crate) mod calls;
mod comparison;
mod copies;
mod finished;
pub(crate) mod plan;
mod rehearsal;
mod renaming;
pub(crate) mod request;
pub(crate) mod root_key;
#[cfg(test)]
mod root_key_tests;
pub(crate) mod switch;
#[cfg(test)]
mod tests;
pub(crate) mod transfer;
pub(crate) mod types;
