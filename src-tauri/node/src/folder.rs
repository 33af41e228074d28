//! The data folder and its lock, which prevents two processes from writing the same ledger; also atomic file writes
//! and the last step of a restore, which opening the folder completes.

use crate::error::{NodeError, Result};
use crate::folder_format::{self, FolderFormat};
use crate::folder_move;
use crate::fs;
use crate::membership::INVITATION_FILE;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::fs::{File, OpenOptions, TryLockError};
use std::io::{Read, Seek, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

const LOCK_FILE: &str = "lock";
/// Describes the lock's holder. Windows lets no other process read a locked file; elsewhere 0.1.0 looks into the lock.
const HOLDER_FILE: &str = if cfg!(windows) { "lock-holder" } else { LOCK_FILE };
pub(crate) const LEDGER_FILE: &str = "ledger.db";
/// The database of a validator's votes.
pub const VOTES_FILE: &str = "votes.db";
/// Staging folder of a restore in progress, inside the data folder.
pub(crate) const RESTORING_DIR: &str = "restoring";
/// Holds the plain files of backups while they are encrypted or decrypted.
pub(crate) const BACKUP_WORK_DIR: &str = "backup-work";
/// The staging folder's name once it is complete.
pub(crate) const RESTORED_DIR: &str = "restored";
/// The staging folder of a rollback: while the newer data is moved out, and while the earlier data is moved in.
pub(crate) const ROLLBACK_DIRS: [&str; 2] = ["rollback.out", "rollback.in"];
/// The suffixes of SQLite's WAL and shared-memory files.
pub(crate) const LOG_SUFFIXES: [&str; 2] = ["-wal", "-shm"];

/// How long to wait for a lock holder that has announced no address. Most are brief read-only commands, which must not
/// stop a validator from starting.
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);
/// The polling interval while waiting for the lock.
const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A data folder, locked exclusively for the lifetime of this value.
#[derive(Debug)]
pub struct DataFolder {
    path: PathBuf,
    holder: Mutex<File>,
    _lock: File,
}

/// The content of [`HOLDER_FILE`], read by people and by the CLI to find a running instance.
#[derive(Debug, Default, Serialize, Deserialize)]
struct LockHolder {
    pid: u32,
    #[serde(default)]
    url: String,
    #[serde(default)]
    token: String,
}

impl DataFolder {
    /// Opens the folder, creating it if needed, and takes its lock, waiting up to two seconds for brief holders. If
    /// an earlier version wrote it, it is backed up first.
    ///
    /// # Errors
    /// [`NodeError::InUse`] if another process holds it; [`NodeError::Io`] if it cannot be created;
    /// [`NodeError::FolderTooNew`]; [`NodeError::NoUpdateBackup`].
    pub fn open(path: impl Into<PathBuf>) -> Result<Self> {
        let folder = Self::open_for_check(path)?;
        folder_format::prepare(&folder.path, &FolderFormat::current())?;
        Ok(folder)
    }

    /// Whether a program has used this path as a data folder, which may hold an unfinished restore.
    #[must_use]
    pub fn was_ever_opened(path: &Path) -> bool {
        path.join(LOCK_FILE).exists()
    }

    /// Like [`Self::open`], but for `fsck`, which migrates nothing and so needs no backup.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn open_for_check(path: impl Into<PathBuf>) -> Result<Self> {
        let folder = Self::open_for_restore(path)?;
        if ROLLBACK_DIRS.iter().any(|name| folder.path.join(name).exists()) {
            return Err(NodeError::RollbackUnfinished(folder.path.clone()));
        }
        finish_restore(&folder.path)?;
        folder_move::finish(&folder.path, |moved| folder_move::copy_local_store(moved, &folder.path))?;
        Ok(folder)
    }

    /// Like [`Self::open`], but for restoring a backup: an interrupted earlier restore is not finished.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn open_for_restore(path: impl Into<PathBuf>) -> Result<Self> {
        let path = path.into();
        std::fs::create_dir_all(&path).map_err(NodeError::io_at("make", &path))?;
        // A folder that is in use keeps its mode, on which other programs may rely. The log may have been opened first.
        let is_log = |entry: std::io::Result<std::fs::DirEntry>| entry.is_ok_and(|entry| entry.file_name() == "logs");
        if std::fs::read_dir(&path).is_ok_and(|mut entries| entries.all(is_log)) {
            fs::restrict_to_owner(&path);
        }
        let file = path.join(LOCK_FILE);
        // The file may hold the token of a running instance.
        let lock = fs::private().read(true).create(true).truncate(false).open(&file);
        let lock = lock.map_err(NodeError::io_at("open", &file))?;
        let mut started = Instant::now();
        let mut has_asked = false;
        while let Err(error) = lock.try_lock() {
            if let TryLockError::Error(error) = error {
                return Err(NodeError::io_at("lock", &file)(error));
            }
            let holder = read_holder(&path).unwrap_or_default();
            if holder.url.is_empty() && !std::mem::replace(&mut has_asked, true) {
                crate::folder_link::ask_to_release(&path);
                started = Instant::now();
            }
            if !holder.url.is_empty() || started.elapsed() >= LOCK_TIMEOUT {
                let pid = holder.pid;
                return Err(NodeError::InUse { folder: path, pid });
            }
            std::thread::sleep(LOCK_POLL_INTERVAL);
        }
        // An emptied ledger is as lost as a missing one, and must not stand in the way of a restore.
        if std::fs::metadata(path.join(LEDGER_FILE)).is_ok_and(|file| file.len() == 0) {
            remove_if_exists(&path.join(LEDGER_FILE))?;
        }
        let _left_by_a_crash = fs::remove_folder(&path.join(BACKUP_WORK_DIR));
        let holder = match HOLDER_FILE {
            LOCK_FILE => lock.try_clone(),
            other => fs::private().create(true).truncate(true).open(path.join(other)),
        };
        let folder = Self {
            path,
            holder: Mutex::new(holder.map_err(NodeError::io_at("open", &file))?),
            _lock: lock,
        };
        folder.write_holder(&LockHolder {
            pid: std::process::id(),
            ..LockHolder::default()
        })?;
        Ok(folder)
    }

    /// The folder's path.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Whether the folder contains a ledger.
    #[must_use]
    pub fn has_ledger(&self) -> bool {
        self.path.join(LEDGER_FILE).exists()
    }

    /// Whether a restore was interrupted here; it must then be repeated instead of creating a new ledger.
    #[must_use]
    pub fn is_restoring(&self) -> bool {
        self.path.join(RESTORING_DIR).exists()
    }

    /// Publishes this instance's address and token for a CLI on the same machine.
    ///
    /// # Errors
    /// The lock file cannot be written.
    pub fn publish_address(&self, url: &str, token: &str) -> Result<()> {
        self.write_holder(&LockHolder {
            pid: std::process::id(),
            url: url.to_owned(),
            token: token.to_owned(),
        })
    }

    /// Whether the folder at this path is open, in this process or another.
    pub(crate) fn is_held(path: &Path) -> bool {
        let file = OpenOptions::new().write(true).open(path.join(LOCK_FILE));
        file.is_ok_and(|file| file.try_lock().is_err())
    }

    /// The address and token announced by the instance that currently holds the folder.
    #[must_use]
    pub fn running_instance(path: &Path) -> Option<(String, String)> {
        let file = OpenOptions::new()
            .read(true)
            .write(true)
            .open(path.join(LOCK_FILE))
            .ok()?;
        if file.try_lock().is_ok() {
            return None; // not locked
        }
        let holder = read_holder(path)?;
        (!holder.url.is_empty()).then_some((holder.url, holder.token))
    }

    fn write_holder(&self, holder: &LockHolder) -> Result<()> {
        let text = serde_json::to_vec(holder).unwrap_or_default();
        let mut file = self.holder.lock();
        file.set_len(0)
            .and_then(|()| file.rewind())
            .and_then(|()| file.write_all(&text))
            .and_then(|()| file.flush())
            .map_err(NodeError::io("write the lock file"))
    }
}

fn read_holder(path: &Path) -> Option<LockHolder> {
    let mut text = String::new();
    File::open(path.join(HOLDER_FILE))
        .ok()?
        .take(4096)
        .read_to_string(&mut text)
        .ok()?;
    serde_json::from_str(&text).ok()
}

/// Atomically replaces a file (write, sync, rename), so that a power loss leaves either the old or the new content.
/// Only the owner may read it.
pub fn write_atomic(path: &Path, bytes: &[u8]) -> Result<()> {
    let temp = path.with_extension("new");
    let failed = || NodeError::io_at("write", path);
    let mut file = fs::private()
        .create(true)
        .truncate(true)
        .open(&temp)
        .map_err(failed())?;
    file.write_all(bytes).and_then(|()| fs::sync(&file)).map_err(failed())?;
    drop(file);
    rename_durably(&temp, path)
}

/// Renames a synced file durably; without syncing the folder, a power loss could undo the rename.
///
/// # Errors
/// If the rename or the folder sync fails.
pub fn rename_durably(temp: &Path, path: &Path) -> Result<()> {
    fs::rename(temp, path).map_err(NodeError::io_at("name", path))?;
    let synced = path.parent().map_or(Ok(()), fs::sync_folder);
    synced.map_err(NodeError::io_at("save the names beside", path))
}

/// Runs the last steps of a restore, which a crash may have interrupted.
///
/// # Errors
/// If the ledger cannot be moved into place.
pub fn finish_restore(folder: &Path) -> Result<()> {
    let restored = folder.join(RESTORED_DIR);
    if !folder.join(LEDGER_FILE).exists() {
        if !restored.exists() {
            return Ok(());
        }
        if restored.join(INVITATION_FILE).exists() {
            rename_durably(&restored.join(INVITATION_FILE), &folder.join(INVITATION_FILE))?;
        }
        // The old file's WAL would be applied to the new file.
        remove_logs(folder, LEDGER_FILE)?;
        rename_durably(&restored.join(LEDGER_FILE), &folder.join(LEDGER_FILE))?;
    }
    // Once any ledger is in place, the staging folders are obsolete.
    for left_over in [restored, folder.join(RESTORING_DIR)] {
        let _absent = fs::remove_folder(&left_over);
    }
    Ok(())
}

/// Removes a database's WAL and shared-memory files.
pub fn remove_logs(folder: &Path, name: &str) -> Result<()> {
    for log in LOG_SUFFIXES {
        remove_if_exists(&folder.join(format!("{name}{log}")))?;
    }
    Ok(())
}

/// Removes a database.
pub fn remove_database(folder: &Path, name: &str) -> Result<()> {
    remove_if_exists(&folder.join(name))?;
    remove_logs(folder, name)
}

fn remove_if_exists(path: &Path) -> Result<()> {
    fs::remove_file(path).map_err(NodeError::io_at("remove", path))
}
