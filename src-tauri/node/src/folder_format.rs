//! The file `format.json`, which names the newest program that has opened a data folder, and the backup that is made
//! before a newer one does. Every migration comes after it, because nothing is opened without a `DataFolder`.

use crate::error::{NodeError, Result, warn_on_error};
use crate::folder::{LEDGER_FILE, write_atomic};
use crate::fs;
use crate::snapshot::Snapshot;
use semver::Version;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;

/// The file's name.
pub(crate) const FORMAT_FILE: &str = "format.json";
/// The formats that this program writes. Raise `files` when an earlier version would misread a file that is no
/// database, or a value in `desk.db`. `votes.db` is missing on purpose: it outlasts a rollback, so every later format
/// of it must stay readable to earlier versions.
pub(crate) const FORMATS: [(&str, i64); 4] = [("desk.db", 1), ("files", 4), ("ledger.db", 11), ("mailbox.db", 1)];
/// Backups before updates that are kept.
const KEPT: usize = 3;

type Observer = Box<dyn Fn(&Path) + Send + Sync>;

static OBSERVER: OnceLock<Observer> = OnceLock::new();

/// Calls `observer` with the path of each backup that this process makes before an update. Only the first one counts.
pub fn observe_update_backups(observer: impl Fn(&Path) + Send + Sync + 'static) {
    let _set_already = OBSERVER.set(Box::new(observer));
}

/// A program's version and the formats that it writes. Release 0.1.0 left none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FolderFormat {
    pub version: String,
    pub formats: BTreeMap<String, i64>,
}

impl FolderFormat {
    pub fn current() -> Self {
        Self {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            formats: FORMATS.map(|(name, format)| (name.to_owned(), format)).into(),
        }
    }

    /// A damaged file counts as none, which costs one backup; each database still refuses a newer format of its own.
    pub fn read(folder: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(folder.join(FORMAT_FILE)).ok()?).ok()
    }

    pub fn write(&self, folder: &Path) -> Result<()> {
        write_atomic(&folder.join(FORMAT_FILE), &self.to_bytes())
    }

    pub fn to_bytes(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }

    /// Whether the program that wrote a folder reads encrypted databases.
    pub fn reads_encrypted(folder: &Path) -> bool {
        Self::read(folder).is_some_and(|format| format.formats.get("files").is_some_and(|files| *files >= 3))
    }

    pub fn has_format_beyond(&self, other: &Self) -> bool {
        let is_beyond = |(name, format): (&String, &i64)| other.formats.get(name).is_none_or(|known| format > known);
        self.formats.iter().any(is_beyond)
    }

    /// A later version counts even with the same formats, so that the backup does not rest on a number being raised.
    pub fn is_newer_than(&self, other: Option<&Self>) -> bool {
        let version = |format: &Self| Version::parse(&format.version).ok();
        other.is_none_or(|other| self.has_format_beyond(other) || version(self) > version(other))
    }
}

/// Refuses a folder of a later format, and backs up that of an earlier program. The caller holds the folder's lock.
pub(crate) fn prepare(folder: &Path, program: &FolderFormat) -> Result<()> {
    let found = FolderFormat::read(folder);
    if let Some(found) = found.as_ref().filter(|found| found.has_format_beyond(program)) {
        return Err(NodeError::FolderTooNew {
            folder: folder.to_path_buf(),
            version: found.version.clone(),
        });
    }
    if !program.is_newer_than(found.as_ref()) {
        return Ok(());
    }
    let backup = Snapshot::take(folder)?;
    program.write(folder)?;
    let Some(backup) = backup else { return Ok(()) };
    tracing::info!(to = %backup.path.display(), "backup written before the update");
    // Keys that were copied into a new folder are no earlier version to go back to.
    if let Some(observer) = OBSERVER.get().filter(|_| folder.join(LEDGER_FILE).exists()) {
        observer(&backup.path);
    }
    for old in Snapshot::list(folder).iter().skip(KEPT) {
        warn_on_error("delete an old backup", fs::remove_folder(&old.path));
    }
    Ok(())
}

/// Spares a throwaway copy of a data folder its backup.
///
/// # Errors
/// If the copy cannot be written.
pub fn skip_update_backup(copy: &Path) -> Result<()> {
    let found = FolderFormat::read(copy);
    let program = FolderFormat::current();
    match found {
        Some(found) if found.has_format_beyond(&program) => Ok(()),
        _ => program.write(copy),
    }
}
