//! Reply types of integrity checks, repair and diagnostics.

use super::types::Session;
use base::error::UserError;
use serde::Serialize;
use ts_rs::TS;
use workspace::backup::types::Losses;

/// The result of a storage integrity check.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Fsck {
    /// Nothing wrong.
    pub clean: bool,
    /// Height.
    pub height: u32,
    /// BlockId of the head, hex.
    pub root: String,
    /// The faults found.
    pub faults: Vec<Fault>,
    /// What cannot be opened, here or with the recovery kit alone. That is no damage, so it leaves `clean` as it is.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<UserError>>", optional)]
    pub warnings: Vec<UserError>,
}

/// A fault in storage.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Fault {
    /// `ledger.db`, `views.db`, `votes.db`, `keys`, `documents`.
    pub file: String,
    /// Block.
    pub height: Option<u32>,
    /// RecordId.
    pub record: Option<String>,
    /// Its description.
    pub what: String,
}

/// Information for support.
#[derive(Clone, Debug, Serialize, TS)]
pub struct About {
    /// Version.
    pub version: String,
    /// Data folder.
    pub folder: String,
    /// Sizes in bytes by file.
    pub sizes: std::collections::BTreeMap<String, f64>,
    /// Time of the last backup.
    pub last_backup: Option<String>,
}

/// The result of repairing the ledger.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RepairResult {
    /// Whether no faults remain.
    pub clean: bool,
    /// Height of the newest block.
    pub height: u32,
    /// Number of faults found.
    pub found: u32,
    /// The remaining faults.
    pub left: Vec<Fault>,
    /// Number of blocks fetched from other validators.
    pub given: u32,
    /// Number of blocks taken from backups; absent if none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub from_backups: Option<u32>,
    /// Whether the light node was reset, to fetch its subjects again.
    pub begun_again: bool,
    /// Whether our validator only follows for a while before it votes again.
    pub votes_anew: bool,
    /// Records that were signed here, never confirmed, and could not be read.
    pub lost: u32,
    /// Why the repair failed; in that case nothing was changed.
    pub unmended: Option<UserError>,
    /// Folder that holds the damaged files, while it exists.
    pub aside: Option<String>,
    /// Number of items that came back from backups.
    pub recovered: u32,
    /// What no backup held.
    pub losses: Losses,
}

/// The session after a restore.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RestoredBackup {
    /// The session.
    #[serde(flatten)]
    pub session: Session,
    /// What the backup lacked.
    pub losses: Losses,
    /// What cannot be opened, here or with the recovery kit alone.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<UserError>>", optional)]
    pub warnings: Vec<UserError>,
}
