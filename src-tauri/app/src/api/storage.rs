//! Reply types of integrity checks, repair and diagnostics.

use super::{GeneratedFile, Session};
use crate::error::UserError;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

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

/// The state of the daily backups.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct DailyBackup {
    /// The folder that they go to; null if they are off.
    pub folder: Option<String>,
    /// When the newest was written.
    pub written: Option<String>,
    /// Why the last attempt failed.
    pub failed: Option<UserError>,
    /// What the last backup, check or restore found damaged or missing, also while daily backups are off.
    #[serde(default)]
    pub losses: Losses,
    /// The file with the passphrase of the keys, which is in no backup.
    pub passphrase_file: Option<String>,
}

/// Local data that is damaged or missing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Losses {
    /// How many items.
    pub count: u32,
    /// The first 20.
    pub first: Vec<LostItem>,
}

/// One damaged or missing item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct LostItem {
    /// What it is.
    pub kind: LossKind,
    /// A file name; of values, their record's number or kind, its day, and the fields.
    pub name: String,
}

/// The kinds of local data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LossKind {
    /// A file of the data folder.
    File,
    /// Private values of a record.
    Value,
    /// An attached document or a picture.
    Document,
}

/// A backup that was written.
#[derive(Clone, Debug, Serialize, TS)]
pub struct WrittenBackup {
    /// Its folder and size.
    #[serde(flatten)]
    pub file: GeneratedFile,
    /// What it lacks.
    pub losses: Losses,
    /// The file with the passphrase of its keys, which is in no backup.
    pub passphrase_file: Option<String>,
}

/// The session after a restore.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RestoredBackup {
    /// The session.
    #[serde(flatten)]
    pub session: Session,
    /// What the backup lacked.
    pub losses: Losses,
}
