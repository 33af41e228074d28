//! Writes a backup each day, on closing and after a new key, into the folder that the user has chosen or else
//! into the data folder.

use super::origin::Origin;
use super::rotation::{self, Rotation};
use super::types::{DailyBackup, WrittenBackup};
use super::{BACKUP_FOLDER, drive, erasures, former_keys, key_change, losses, successor};
use crate::open_ledger::Workspace;
use crate::{keys, protection};
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use ledger::Time;
use node::{Invitation, LocalStore};
use parking_lot::Mutex;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;

const NAMESPACE: &str = "settings";
const KEY: &str = "daily-backup";
/// Key of the [`revision`] that the newest backup holds.
const REVISION_KEY: &str = "daily-backup-revision";
/// Present while the folder has a key, or the recovery kit opens one, that no backup holds.
const DUE_KEY: &str = "backup-due";
/// Present while the copies in the data folder hold a person who has been erased.
const ERASED_KEY: &str = "backups-hold-erased";
/// How often the thread looks whether today's backup exists.
const CHECK_INTERVAL: Duration = Duration::from_secs(120);
/// How often a second place gets the work since its newest backup.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3_600);
/// How often it looks whether the firm has a new key.
const KEYS_INTERVAL: Duration = Duration::from_secs(10);
/// How often a main computer that has taken over looks for the former one.
const ANNOUNCEMENT_INTERVAL: Duration = Duration::from_secs(60);
/// The pause after finding the drive full, since each attempt reads all data.
const FULL_DRIVE_INTERVAL: Duration = Duration::from_secs(3_600);

/// Held while a backup is written or its folder changes.
#[derive(Default)]
struct BackupLock(Mutex<()>);

/// The stored state. If it cannot be read, that is its failure, and the folder can be chosen again.
pub fn load(store: &LocalStore) -> DailyBackup {
    let damaged = |_| ErrorCode::NodeDamaged.with("file", "desk.db").with("reason", KEY);
    let stored = match store.get(NAMESPACE, KEY) {
        Ok(Some(value)) => base::json::from_value(value).map_err(damaged),
        Ok(None) => Ok(DailyBackup::default()),
        Err(error) => Err(error.into()),
    };
    stored.unwrap_or_else(|error| DailyBackup {
        failed: Some(error),
        ..DailyBackup::default()
    })
}

/// The chosen folder and the outcome of the last attempt.
pub fn status(workspace: &Workspace) -> Result<DailyBackup> {
    let stored = load(&workspace.local_store);
    // A damaged ledger must not hide why the backup has failed.
    let has_successor = matches!(
        successor::check(workspace, stored.folder.as_deref().map(Path::new)),
        Ok(true)
    );
    Ok(DailyBackup {
        replaced: has_successor.then_some(true),
        is_due: is_due(&workspace.local_store)?.then_some(true),
        closed_files: Some(former_keys::closed_count(&workspace.local_store)?).filter(|count| *count > 0),
        losses: losses::load(&workspace.local_store)?,
        key_change: key_change::notice(workspace, stored.folder.as_deref().map(Path::new))?,
        ..stored
    })
}

fn is_due(store: &LocalStore) -> Result<bool> {
    Ok(store.get(NAMESPACE, DUE_KEY)?.is_some())
}

/// Notes that the recovery kit has got a key that no backup holds.
pub fn ask_for_backup(workspace: &Workspace) -> Result<()> {
    workspace.local_store.put(NAMESPACE, DUE_KEY, &json!(true))?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Notes that no earlier backup can stand in for the next.
pub(crate) fn note_new_storage_key(store: &LocalStore) -> Result<()> {
    store.delete(NAMESPACE, REVISION_KEY)?;
    Ok(store.put(NAMESPACE, DUE_KEY, &json!(true))?)
}

/// Notes that a backup holds the folder's keys.
pub(super) fn note_backup(workspace: &Workspace) -> Result<()> {
    Ok(workspace.local_store.delete(NAMESPACE, DUE_KEY)?)
}

/// The storage key may have been replaced while the backup was written.
pub(super) fn has_current_key(workspace: &Workspace, backup: &Path) -> bool {
    workspace.local_store.storage_key().is_none_or(|key| key.is_of(backup))
}

/// Whether this computer is known to have written a backup.
pub fn has_written(workspace: &Workspace) -> bool {
    load(&workspace.local_store).written.is_some() || workspace.path.join(BACKUP_FOLDER).exists()
}

/// Notes a person's word that the firm goes on with this computer. It and its backups tell any other.
pub fn take_over(workspace: &Workspace) -> Result<()> {
    let folder = load(&workspace.local_store).folder;
    successor::take_over(workspace, folder.as_deref().map(Path::new))
}

fn save(workspace: &Workspace, state: &DailyBackup) -> Result<DailyBackup> {
    workspace.local_store.put(NAMESPACE, KEY, &json!(state))?;
    workspace.listeners.emit_session_changed();
    status(workspace)
}

/// Chooses the folder, or none for the data folder. It counts only once today's backup is in it.
pub fn choose(workspace: &Workspace, folder: Option<&str>, synchronised: Option<bool>) -> Result<DailyBackup> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    let Some(folder) = folder.map(str::trim).filter(|folder| !folder.is_empty()) else {
        return save(workspace, &DailyBackup::default());
    };
    let path = Path::new(folder);
    if !path.is_absolute() {
        return Err(ErrorCode::KeysPathRelative.at("folder").with("value", folder));
    }
    std::fs::create_dir_all(path).map_err(|error| UserError::file(path, &error))?;
    let now = workspace.clock.now();
    write_if_due(workspace, path, now, true)?;
    let chosen = DailyBackup {
        folder: Some(folder.to_owned()),
        written: Some(now.to_string()),
        on_same_drive: drive::is_same(path, &workspace.path),
        synchronised,
        ..DailyBackup::default()
    };
    let own = workspace.path.join(BACKUP_FOLDER);
    if own.is_dir() && own != path {
        warn_on_error("delete the replaced backups", Rotation::new(workspace, &own).clear());
    }
    save(workspace, &chosen)
}

/// Writes a backup that is never rotated out into the chosen folder, or without one into the data folder.
pub fn write_extra(workspace: &Workspace, data: &Path) -> Result<WrittenBackup> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    let mut status = load(&workspace.local_store);
    let written = match status.folder.as_deref().map(Path::new) {
        None => return super::write(workspace, data),
        Some(folder) if folder.is_dir() => super::write_into(workspace, folder)?,
        Some(folder) => return Err(ErrorCode::BackupDriveMissing.with("folder", folder.display())),
    };
    status.written = Some(workspace.clock.now().to_string());
    save(workspace, &status)?;
    Ok(written)
}

/// Writes the backup of the day of `now` unless it exists, and records the outcome.
pub fn run_if_due(workspace: &Workspace, now: Time) -> Result<()> {
    run(workspace, now, false)
}

/// Like [`run_if_due`], and also if anything has changed since the newest backup.
pub fn run_on_closing(workspace: &Workspace, now: Time) -> Result<()> {
    run(workspace, now, true)
}

fn run(workspace: &Workspace, now: Time, must_be_current: bool) -> Result<()> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    // Another computer of the firm may have named a new kit.
    warn_on_error("follow passphrase and kit", protection::follow_secrets(workspace));
    let mut status = load(&workspace.local_store);
    if protection::require_encrypted(workspace).is_err() || workspace.is_sample() {
        return Ok(());
    }
    warn_on_error("replace the copies of erased data", replace_own_copies(workspace, now));
    let place = match &status.folder {
        Some(chosen) => Some(PathBuf::from(chosen)),
        None => own_place(workspace)?,
    };
    let Some(folder) = place else { return Ok(()) };
    erasures::copy_to_backups(workspace);
    // A backup that failed on closing is made up for.
    let must_be_current = must_be_current || status.failed.is_some() || is_due(&workspace.local_store)?;
    match write_if_due(workspace, &folder, now, must_be_current) {
        Ok(false) if status.failed.is_none() => return Ok(()),
        Ok(false) => status.failed = None,
        Ok(true) => {
            status.written = Some(now.to_string());
            status.failed = None;
            // A drive that is no longer mounted leaves its folder behind on this one.
            status.on_same_drive = drive::is_same(&folder, &workspace.path);
        }
        Err(error) => {
            status.failed = Some(error);
            if status.folder.is_some() {
                warn_on_error("back up beside the data", write_beside_data(workspace, now));
            }
        }
    }
    save(workspace, &status).map(drop)
}

/// The data folder's own place for daily backups. One of several validators has none: it holds all firms' blocks, which
/// its peers keep too.
fn own_place(workspace: &Workspace) -> Result<Option<PathBuf>> {
    let invitation = Invitation::load(&workspace.path)?;
    if invitation.is_some_and(|invitation| invitation.is_one_of_several_validators(&workspace.path)) {
        return Ok(None);
    }
    let own = workspace.path.join(BACKUP_FOLDER);
    std::fs::create_dir_all(&own).map_err(|error| UserError::file(&own, &error))?;
    Ok(Some(own))
}

/// While the chosen drive fails, a repair still needs a recent backup.
fn write_beside_data(workspace: &Workspace, now: Time) -> Result<()> {
    let Some(own) = own_place(workspace)? else {
        return Ok(());
    };
    let rotation = Rotation::new(workspace, &own);
    let to = rotation.first_of_day(now);
    if to.exists() {
        return Ok(());
    }
    rotation.prune(&to, &rotation.write(&to)?)
}

/// Lets an erasure reach the copies that the program has made unasked in the data folder. If that fails now, the next
/// daily backup tries again.
pub fn forget_erased(workspace: &Workspace) -> Result<()> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    workspace.local_store.put(NAMESPACE, ERASED_KEY, &json!(true))?;
    replace_own_copies(workspace, workspace.clock.now())
}

/// They give way to one new backup, but for those that hold what it lacks.
fn replace_own_copies(workspace: &Workspace, now: Time) -> Result<()> {
    if workspace.local_store.get(NAMESPACE, ERASED_KEY)?.is_none() {
        return Ok(());
    }
    let own = workspace.path.join(BACKUP_FOLDER);
    let outdated = rotation::made_unasked(&own)?;
    if !outdated.is_empty() {
        Rotation::new(workspace, &own).replace(&outdated, now)?;
    }
    Ok(workspace.local_store.delete(NAMESPACE, ERASED_KEY)?)
}

/// Differs once a record, a draft or other local data has changed.
fn revision(workspace: &Workspace) -> Result<serde_json::Value> {
    let last_pending = workspace.node.outbox()?.last().map(ledger::Record::id);
    Ok(json!([
        workspace.height(),
        last_pending,
        workspace.local_store.revision(NAMESPACE)?
    ]))
}

/// Returns whether it wrote one.
fn write_if_due(workspace: &Workspace, folder: &Path, now: Time, must_be_current: bool) -> Result<bool> {
    let rotation = Rotation::new(workspace, folder);
    let store = &workspace.local_store;
    let mut to = rotation.first_of_day(now);
    if to.exists() {
        if !must_be_current {
            return Ok(false);
        }
        if store.get(NAMESPACE, REVISION_KEY)? == Some(revision(workspace)?) {
            return note_backup(workspace).map(|()| false);
        }
        to = rotation.on_closing(now);
    }
    let saved = revision(workspace)?;
    let lacking = rotation.write(&to)?;
    warn_on_error("note the backup's origin", Origin::write(workspace, &to));
    losses::announce(workspace, &lacking);
    if has_current_key(workspace, &to) {
        store.put(NAMESPACE, REVISION_KEY, &saved)?;
        note_backup(workspace)?;
    }
    // A successor whose data folder has the same path uses the same names.
    if !successor::check(workspace, Some(folder))? {
        rotation.prune(&to, &lacking)?;
    }
    Ok(true)
}

/// How many keys the firm has ever had; none while that cannot be read.
fn key_count(workspace: &Workspace) -> Option<usize> {
    let firm = keys::party_state(workspace, &workspace.party()).ok()??;
    Some(firm.keys.len())
}

/// Starts the thread.
pub fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    let mut known_keys = workspace.upgrade().and_then(|workspace| key_count(&workspace));
    BackgroundTask::spawn("backup", move |shutdown| {
        let mut pause = CHECK_INTERVAL;
        let mut until_announcement = Duration::ZERO;
        let mut until_refresh = REFRESH_INTERVAL;
        while shutdown.recv_timeout(KEYS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            until_announcement = until_announcement.saturating_sub(KEYS_INTERVAL);
            if until_announcement.is_zero() {
                warn_on_error("announce the takeover", successor::announce(&workspace));
                until_announcement = ANNOUNCEMENT_INTERVAL;
            }
            // An older backup knows neither a new recovery kit nor a new colleague.
            let count = key_count(&workspace);
            // The first key is that of the registration.
            let has_new_key = count > known_keys.or(Some(1));
            known_keys = known_keys.max(count);
            pause = pause.saturating_sub(KEYS_INTERVAL);
            until_refresh = until_refresh.saturating_sub(KEYS_INTERVAL);
            if !has_new_key && !pause.is_zero() {
                continue;
            }
            let refreshes = until_refresh.is_zero() && load(&workspace.local_store).folder.is_some();
            if refreshes {
                until_refresh = REFRESH_INTERVAL;
            }
            warn_on_error(
                "record the daily backup",
                run(&workspace, workspace.clock.now(), has_new_key || refreshes),
            );
            pause = match load(&workspace.local_store).failed {
                Some(error) if error.code == ErrorCode::BackupDriveFull => FULL_DRIVE_INTERVAL,
                _ => CHECK_INTERVAL,
            };
        }
    })
}
