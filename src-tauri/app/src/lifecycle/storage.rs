//! Integrity checks (fsck) and diagnostic information for support.

use super::app::{App, Stage};
use super::startup;
use super::storage_types::{About, Fault, Fsck};
use crate::sample;
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use std::collections::BTreeMap;
use std::fs::Metadata;
use std::path::{Path, PathBuf};
use workspace::backup::{self, BACKUP_FOLDER, EXTENSION, list_folder, losses};

/// Largest size a JSON number holds exactly: 2^53 − 1.
const MAX_SAFE_INTEGER: u64 = 9_007_199_254_740_991;

/// Checks the integrity of the open ledger and its keys.
pub(crate) fn fsck(app: &App) -> Result<Fsck> {
    let workspace = app.workspace()?;
    let (folder, passphrase) = match workspace.sample_path() {
        Some(folder) => (folder, Some(sample::PASSPHRASE)),
        None => (app.folder.path(), None),
    };
    let mut report = workspace.node.fsck()?;
    let key_faults = node::fsck_keys(folder, passphrase);
    report
        .losses
        .extend(key_faults.iter().map(|fault| node::Loss::File(fault.file.to_owned())));
    losses::announce(&workspace, &report.losses);
    let warnings = backup::current_key_warnings(&workspace);
    fsck_report(report, key_faults, warnings)
}

/// Checks the integrity of a ledger that is not open.
pub fn fsck_closed(folder: &Path, passphrase: Option<&str>) -> Result<Fsck> {
    let key_faults = node::fsck_keys(folder, passphrase);
    if node::is_locked(folder) && !key_faults.is_empty() {
        // Nothing else can be read.
        return Ok(Fsck {
            clean: false,
            warnings: Vec::new(),
            height: 0,
            root: String::new(),
            faults: key_faults.iter().map(fault_reply).collect(),
        });
    }
    fsck_report(node::fsck(folder)?, key_faults, closed_key_warnings(folder))
}

/// What of the files of a folder that is not open cannot be opened, here or with the recovery kit alone.
pub fn closed_key_warnings(folder: &Path) -> Result<Vec<UserError>> {
    let store = node::LocalStore::open_read_only(folder)?;
    store.map_or(Ok(Vec::new()), |store| backup::key_warnings(folder, &store))
}

/// Finds the ledger's folder: the data folder itself, else the sample's. A folder with only leftover files of a ledger
/// also counts.
pub fn find_ledger_folder(data: &Path) -> Option<PathBuf> {
    let folders = [data.to_path_buf(), data.join(startup::SAMPLE_FOLDER)];
    let holding = |names: &[&str]| {
        let found = folders
            .iter()
            .find(|folder| names.iter().any(|name| folder.join(name).exists()));
        found.cloned()
    };
    holding(&["ledger.db"]).or_else(|| holding(&["votes.db", "views.db", "keys.sealed"]))
}

/// Builds the report that the API and `sealroad fsck --json` return.
fn fsck_report(
    checked: node::FsckReport,
    key_faults: Vec<node::FsckFault>,
    warnings: Result<Vec<UserError>>,
) -> Result<Fsck> {
    let clean = checked.clean && key_faults.is_empty();
    Ok(Fsck {
        clean,
        // The faults say why a damaged folder gives no answer.
        warnings: warnings.or_else(|error| if clean { Err(error) } else { Ok(Vec::new()) })?,
        height: saturating_u32(checked.height),
        root: checked.root.to_string(),
        faults: checked.faults.iter().chain(&key_faults).map(fault_reply).collect(),
    })
}

/// Version, folder and sizes.
pub(crate) fn support_info(app: &App) -> Result<About> {
    let mut folder = app.folder.path().to_path_buf();
    let mut daily_backup = None;
    if let Stage::Ready(workspace) = &*app.stage.read() {
        daily_backup = backup::daily::load(&workspace.local_store).written;
        folder = workspace.sample_path().map_or(folder, Path::to_path_buf);
    }
    let mut sizes = BTreeMap::new();
    for (name, data) in list_folder(&folder)?.into_iter().filter(|(_, data)| data.is_file()) {
        // No real file is larger than 2^53 bytes.
        #[expect(clippy::cast_precision_loss, reason = "cut to what a JSON number holds exactly")]
        sizes.insert(name, data.len().min(MAX_SAFE_INTEGER) as f64);
    }
    let backups = app.folder.path().join(BACKUP_FOLDER);
    let last_backup = if backups.exists() {
        list_folder(&backups)?
            .into_iter()
            .filter(|(name, _)| name.ends_with(EXTENSION))
            .filter_map(|(_, data)| modified_time(&data))
            .max()
    } else {
        None
    };
    Ok(About {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        folder: app.folder.path().display().to_string(),
        sizes,
        last_backup: last_backup.max(daily_backup),
    })
}

fn modified_time(data: &Metadata) -> Option<String> {
    data.modified()
        .ok()
        .map(|time| chrono::DateTime::<chrono::Utc>::from(time).to_rfc3339())
}

pub(super) fn fault_reply(fault: &node::FsckFault) -> Fault {
    Fault {
        file: fault.file.to_owned(),
        height: fault.height.map(saturating_u32),
        record: fault.record.map(|record| record.to_string()),
        what: fault.description.clone(),
    }
}
