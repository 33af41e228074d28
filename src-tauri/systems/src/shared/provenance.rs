//! Provenance of records migrated from another ledger.

use super::context::{Result, require};
use crate::Payload;
use ledger::{Hash, Record, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A reference to the same party's original record on another ledger. It is self-declared; to verify it, ask the author
/// for the evidence file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Provenance {
    /// SHA-256 of the evidence file about it, which its author keeps.
    #[ts(type = "string")]
    pub evidence: Hash,
    /// The other ledger's network id.
    #[ts(type = "string")]
    pub network: Hash,
    /// RecordId there.
    #[ts(type = "string")]
    pub record: Hash,
    /// Witnessed time of its block there.
    #[ts(type = "string")]
    pub time: Time,
}

/// Requires that the provenance names another network and does not postdate the record.
pub(crate) fn check(record: &Record, payload: &Payload) -> Result<()> {
    let Some(provenance) = payload.provenance() else {
        return Ok(());
    };
    require(
        provenance.network != record.network(),
        "shared.brought-from-here",
        "brought.network",
    )?;
    require(
        provenance.time <= record.claimed(),
        "shared.brought-later",
        "brought.time",
    )
}
