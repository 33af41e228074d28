//! Reply types of the contract calls.

use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;
use systems::view::ContractView;
use ts_rs::TS;

/// A contract replayed from its records alone.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ContractReplay {
    /// The contract at this height, with the result of each clause.
    pub contract: ContractView,
    /// The replayed height.
    pub height: u32,
    /// The witnessed time of that block.
    pub time: String,
    /// Its records up to there, oldest first.
    pub records: Vec<ReplayedRecord>,
    /// SHA-256 of the state replayed from all its records, including later ones; hex.
    pub state: String,
    /// SHA-256 of the state in the ledger.
    pub ledger: String,
    /// Whether the two hashes match.
    pub equal: bool,
}

/// A record, and what it changed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReplayedRecord {
    /// RecordId.
    pub record: String,
    /// Its kind.
    pub kind: String,
    /// Its author.
    pub party: String,
    /// Its block.
    pub height: u32,
    /// Witnessed time.
    pub time: String,
    /// Changes to the state: JSON pointer (RFC 6901) → new value, null if removed.
    #[ts(type = "Record<string, unknown>")]
    pub changed: BTreeMap<String, Value>,
}
