//! Reply types of the contract calls.

use ledger::Subject;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;
use systems::contracts::records::ThirdParty;
use systems::credit::score::AdverseEntry;
use systems::shared::goods::LocalText;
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

/// An entry of our credit file that counts against us.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ContestableEntry {
    /// The entry.
    pub entry: AdverseEntry,
    /// The number of its order.
    pub number: String,
    /// The name of the other side.
    pub other: LocalText,
    /// The order's contract, if it names an arbitrator.
    pub contract: Option<Subject>,
    /// That arbitrator.
    pub arbitrator: Option<ThirdParty>,
}
