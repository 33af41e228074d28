//! Reply types of program updates.

use base::error::UserError;
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// A newer version, according to a manifest with a valid signature.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UpdateOffer {
    /// Its version.
    pub version: String,
    /// What has changed, as plain text by language.
    pub notes: BTreeMap<String, String>,
    /// The installer's size in bytes.
    pub size: u32,
    /// The installer's path, once it is downloaded and verified.
    pub file: Option<String>,
}

/// A backup that was made before a newer version opened the data folder.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UpdateBackup {
    /// Its folder.
    pub path: String,
    /// When it was made.
    pub time: String,
}

/// The state of program updates.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Updates {
    /// The running version.
    pub version: String,
    /// The URL of the manifest; null if this build has no update source.
    pub source: Option<String>,
    /// Whether the source is asked daily.
    pub automatic: bool,
    /// When it was last asked.
    pub checked: Option<String>,
    /// Why the last check or download failed, or why the source is unusable.
    pub failed: Option<UserError>,
    /// The newer version, if one is known.
    pub offer: Option<UpdateOffer>,
    /// Whether `install-update` works; it does only in the desktop window.
    pub can_install: bool,
    /// The newest backup before an update.
    pub backup: Option<UpdateBackup>,
}
