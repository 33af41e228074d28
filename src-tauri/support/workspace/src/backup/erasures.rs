//! Keeps the signed requests to erase beside the backups, so that a restore can repeat those that came later.
//!
//! Each is a file that is named by its id and never changes, so several computers and firms can share a folder.

use super::{BACKUP_FOLDER, daily, list_folder};
use crate::open_ledger::Workspace;
use base::error::{Result, UserError};
use base::logging::warn_on_error;
use node::LocalStore;
use serde_json::json;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Their subfolder in a folder of backups.
pub const FOLDER: &str = "sealroad-erasures";
const NAMESPACE: &str = "settings";
/// Key of the folders that were chosen for a backup, newest first.
const CHOSEN_KEY: &str = "backup-folders";
/// A script may choose a new folder every day.
const MAX_CHOSEN: usize = 100;

fn file(backups: &Path, id: &str) -> PathBuf {
    backups.join(FOLDER).join(format!("{id}.json"))
}

/// The ids of the requests in a folder of backups.
pub fn ids(backups: &Path) -> Result<BTreeSet<String>> {
    let folder = backups.join(FOLDER);
    if !folder.exists() {
        return Ok(BTreeSet::new());
    }
    let entries = list_folder(&folder)?;
    let stems = entries.iter().filter_map(|(name, _)| name.strip_suffix(".json"));
    Ok(stems.map(str::to_owned).collect())
}

pub fn read(backups: &Path, id: &str) -> Result<Vec<u8>> {
    let path = file(backups, id);
    std::fs::read(&path).map_err(|error| UserError::file(&path, &error))
}

pub fn write(backups: &Path, id: &str, request: &[u8]) -> Result<()> {
    let path = file(backups, id);
    let draft = path.with_extension("part");
    std::fs::create_dir_all(backups.join(FOLDER))
        .and_then(|()| std::fs::write(&draft, request))
        .and_then(|()| node::fs::sync_file(&draft))
        .and_then(|()| node::fs::rename(&draft, &path))
        .map_err(|error| UserError::file(&path, &error))
}

/// Goes on after a failure, and returns the first.
fn copy_missing(from: &Path, to: &Path) -> Result<()> {
    let mut outcome = Ok(());
    for id in &ids(from)? - &ids(to)? {
        let copied = read(from, &id).and_then(|request| write(to, &id, &request));
        outcome = outcome.and(copied);
    }
    outcome
}

fn chosen_folders(store: &LocalStore) -> Result<Vec<PathBuf>> {
    let stored = store.get(NAMESPACE, CHOSEN_KEY)?.map(base::json::from_value);
    Ok(stored.transpose().map_err(UserError::bad_reply)?.unwrap_or_default())
}

/// Notes a folder that somebody has chosen for a backup, so that later requests get there too.
pub(super) fn note_chosen(store: &LocalStore, folder: &Path) -> Result<()> {
    let mut folders = chosen_folders(store)?;
    if folders.first().is_some_and(|newest| newest == folder) {
        return Ok(());
    }
    folders.retain(|known| known != folder);
    folders.insert(0, folder.to_owned());
    folders.truncate(MAX_CHOSEN);
    Ok(store.put(NAMESPACE, CHOSEN_KEY, &json!(folders))?)
}

/// Copies those of the data folder beside the daily backups and those made by hand, where their drives are connected.
pub fn copy_to_backups(workspace: &Workspace) {
    let own = workspace.path.join(BACKUP_FOLDER);
    if !own.join(FOLDER).exists() {
        return;
    }
    let mut folders = Vec::from_iter(daily::load(&workspace.local_store).folder.map(PathBuf::from));
    let chosen = chosen_folders(&workspace.local_store).map(|chosen| folders.extend(chosen));
    warn_on_error("read the folders of backups", chosen);
    for folder in folders.iter().filter(|folder| folder.is_dir()) {
        warn_on_error("copy erasures to the backups", copy_missing(&own, folder));
    }
}

/// Copies those beside a restored backup into the data folder, and with an open `store` those of its daily backups.
pub fn collect(backup: &Path, data: &Path, store: Option<&LocalStore>) {
    let chosen = store.and_then(|store| daily::load(store).folder).map(PathBuf::from);
    for folder in std::iter::once(backup.join("..")).chain(chosen) {
        warn_on_error(
            "collect later erasures",
            copy_missing(&folder, &data.join(BACKUP_FOLDER)),
        );
    }
}
