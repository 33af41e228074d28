//! Finds the backups in a folder, for a user who knows only their drive.

use super::EXTENSION;
use super::origin::Origin;
use super::types::{BackupHoldings, FoundBackup};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::{DateTime, NaiveDate, NaiveDateTime, NaiveTime, SecondsFormat, Utc};
use std::path::{Path, PathBuf};
use systems::SubjectType;

/// A backup has the first, an encrypted one of release 0.4.0 the second.
const MARKS: [&str; 2] = ["contents.json", "encrypted.json"];

/// A drive has folders that only the system may read.
pub(super) fn subfolders(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).filter(|path| path.is_dir()).collect()
}

fn is_backup(path: &Path) -> bool {
    let name = path.to_string_lossy();
    name.ends_with(EXTENSION)
        || (path.extension() != Some("part".as_ref()) && MARKS.iter().any(|mark| path.join(mark).exists()))
}

/// By its name or its own word. Copying changes a folder's time, so that counts only for a backup that says nothing.
fn written(path: &Path) -> Option<NaiveDateTime> {
    let name = path.file_stem()?.to_string_lossy().replace('-', "");
    let ending = |length: usize| name.get(name.len().saturating_sub(length)..).unwrap_or_default();
    if let Ok(time) = NaiveDateTime::parse_from_str(ending(19), "%Y%m%dT%H%M%S%3fZ") {
        return Some(time);
    }
    let stated = node::backup_time(path).and_then(|time| DateTime::from_timestamp_millis(time.millis()));
    let modified = || Some(DateTime::<Utc>::from(path.metadata().ok()?.modified().ok()?));
    let time = stated.or_else(modified)?.naive_utc();
    Some(match NaiveDate::parse_from_str(ending(8), "%Y%m%d") {
        Ok(day) if day != time.date() => day.and_time(NaiveTime::MIN),
        _ => time,
    })
}

fn holdings(contents: node::BackupContents) -> BackupHoldings {
    BackupHoldings {
        last_entry: contents.last_entry.map(|time| time.to_string()),
        products: contents.count(SubjectType::Product),
        lots: contents.count(SubjectType::Lot),
        orders: contents.count(SubjectType::Order),
        shipments: contents.count(SubjectType::Shipment),
        invoices: contents.count(SubjectType::Invoice),
    }
}

fn describe(path: &Path, written: Option<NaiveDateTime>) -> FoundBackup {
    FoundBackup {
        path: path.display().to_string(),
        encrypted: node::is_encrypted_backup(path),
        of_colleague: Origin::read(path)
            .is_some_and(|origin| origin.is_colleague)
            .then_some(true),
        superseded: None,
        written: written.map(|time| time.and_utc().to_rfc3339_opts(SecondsFormat::Millis, true)),
        holds: node::backup_contents(path).map(holdings),
    }
}

/// What a folder says of itself, if it is a backup.
pub fn backup_at(folder: &Path) -> Option<FoundBackup> {
    (folder.is_dir() && is_backup(folder)).then(|| describe(folder, written(folder)))
}

/// The backups in a folder and its subfolders, newest first; none if it is a backup itself.
pub fn backups_in(folder: &Path) -> Vec<FoundBackup> {
    if is_backup(folder) || folder.join("ledger.db").exists() {
        return Vec::new();
    }
    let mut paths = subfolders(folder);
    let below: Vec<PathBuf> = paths.iter().flat_map(|path| subfolders(path)).collect();
    paths.extend(below);
    let origins: Vec<Origin> = paths.iter().filter_map(|path| Origin::read(path)).collect();
    let is_superseded = |origin: &Origin| origins.iter().any(|other| origin.is_superseded_by(other));
    let mut found = Vec::new();
    for path in paths.iter().filter(|path| is_backup(path)) {
        // A day's first backup is older than those on closing, whose names continue its own.
        let later = format!("{}T", path.with_extension("").display());
        let same_day = paths.iter().filter(|other| other.to_string_lossy().starts_with(&later));
        let time = same_day.chain([path]).filter_map(|path| written(path)).min();
        let superseded = Origin::read(path).as_ref().is_some_and(is_superseded).then_some(true);
        found.push(FoundBackup {
            superseded,
            ..describe(path, time)
        });
    }
    found.order_by(|a, b| (&b.written, b.path.len()).cmp(&(&a.written, a.path.len())));
    found
}

/// Refuses a folder of backups, and names its newest. They may be of several firms and computers.
pub fn require_single(folder: &Path) -> Result<()> {
    match backups_in(folder).first() {
        Some(newest) => Err(ErrorCode::BackupChoose.at("folder").with("path", &newest.path)),
        None => Ok(()),
    }
}
