//! Types of backups and of what they lack.

use base::error::UserError;
use base::replies::GeneratedFile;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The state of the daily backups.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct DailyBackup {
    /// The folder that they go to; null for `backups` in the data folder.
    pub folder: Option<String>,
    /// When the newest was written.
    pub written: Option<String>,
    /// Why the last attempt failed.
    pub failed: Option<UserError>,
    /// What the last backup, check or restore found damaged or missing.
    #[serde(default)]
    pub losses: Losses,
    /// Whether the newest is on the same drive as the data; absent if that is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub on_same_drive: Option<bool>,
    /// Whether the user has said that another program copies the folder off this computer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub synchronised: Option<bool>,
    /// Present if a backup in the folder shows that another computer has replaced this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub replaced: Option<bool>,
    /// Present if there is a new key that no backup holds yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_due: Option<bool>,
    /// How many files only the passphrase from before a recovery opens; absent if none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub closed_files: Option<u32>,
    /// Present from the replacement of a passphrase or recovery kit until `key-change-close`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub key_change: Option<KeyChange>,
}

/// The replacement of a passphrase or recovery kit. The former one still opens the backups from before it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct KeyChange {
    /// When it was replaced.
    pub time: String,
    /// The first 20 of those that are found among the daily backups and in the data folder.
    pub earlier: Vec<String>,
    /// How many are found.
    pub earlier_count: u32,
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
    /// What could not be opened after restoring it, and what would open that.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<UserError>>", optional)]
    pub warnings: Vec<UserError>,
}

/// A backup in a folder.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FoundBackup {
    /// Its own folder.
    pub path: String,
    /// Whether it needs the passphrase or the recovery kit.
    pub encrypted: bool,
    /// Present on a daily backup of a colleague's computer, which cannot replace the main computer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub of_colleague: Option<bool>,
    /// Present if another backup in the folder knows a later root key of the firm.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub superseded: Option<bool>,
    /// When it was written.
    pub written: Option<String>,
    /// Absent from a backup of a release up to 0.5.0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub holds: Option<BackupHoldings>,
}

/// How much a backup holds. Void entries count too.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BackupHoldings {
    /// The time of its newest entry.
    pub last_entry: Option<String>,
    /// How many products.
    pub products: u32,
    /// How many lots.
    pub lots: u32,
    /// How many orders and quotations.
    pub orders: u32,
    /// How many shipments.
    pub shipments: u32,
    /// How many invoices.
    pub invoices: u32,
}

/// What a restored backup knows of this computer's series.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LastNumbers {
    /// The time of the backup's newest entry.
    pub since: String,
    /// Those with one running counter.
    pub series: Vec<SeriesProgress>,
}

/// How far a series has come in the current period.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SeriesProgress {
    /// Which documents, as in `number-series`, or `sscc`.
    pub series: String,
    /// Its last number; null if the period has none.
    pub last: Option<String>,
    /// The number that would follow.
    pub next: String,
}

/// The last number of a series that was sent out.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LastNumber {
    /// Which documents, as in `number-series`, or `sscc`.
    pub series: String,
    /// As it is on the document; empty if none was sent out since the backup.
    pub number: String,
}
