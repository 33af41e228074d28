//! Writes and restores backups of the ledger.

use crate::error::{NodeError, Result};
use crate::folder::{RESTORED_DIR, RESTORING_DIR, finish_restore, rename_durably};
use crate::folder_format::FORMAT_FILE;
use crate::fs;
use crate::membership::{INVITATION_FILE, Invitation, VALIDATOR_FILE};
use crate::store::blob_store::BlobStore;
use crate::store::local_store::LocalStore;
use crate::store::{LEDGER_FILE, Store, flush_drive_cache};
use rusqlite::Connection;
use rusqlite::backup::Backup;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tracing::info;

/// Files backed up with the ledger, including the validator file and the invitation, which are needed to find the peers
/// again. Votes and derived data are never backed up.
const COMPANION_FILES: [&str; 5] = ["desk.db", "keys.sealed", FORMAT_FILE, VALIDATOR_FILE, INVITATION_FILE];
/// New name for an invitation that does not match the restored ledger.
const OLD_INVITATION: &str = "network.old";

/// Writes a backup to a new folder and verifies the ledger in it by reading all of it back.
pub fn write(folder: &Path, to: &Path) -> Result<()> {
    if to.exists() {
        return Err(NodeError::LedgerExists(to.to_path_buf()));
    }
    // Written under a temporary name, so that an interrupted backup is never mistaken for a complete one.
    let draft = temp_path(to);
    let _absent = fs::remove_folder(&draft);
    std::fs::create_dir_all(&draft).map_err(NodeError::io_at("make", &draft))?;
    copy_database(&folder.join(LEDGER_FILE), &draft.join(LEDGER_FILE))?;
    for name in COMPANION_FILES {
        let from = folder.join(name);
        match name {
            _ if !from.exists() => {}
            "desk.db" => copy_database(&from, &draft.join(name))?,
            _ => fs::copy(&from, &draft.join(name)).map_err(NodeError::io(format!("copy {name}")))?,
        }
    }
    copy_documents(folder, &draft)?;
    let report = crate::fsck(&draft)?;
    if let Some(fault) = report.faults.iter().find(|fault| fault.file == LEDGER_FILE) {
        return Err(NodeError::damaged(
            LEDGER_FILE,
            format!("the backup does not read back: {}", fault.description),
        ));
    }
    fs::sync_folder(&draft).map_err(NodeError::io_at("save", &draft))?;
    rename_durably(&draft, to)?;
    info!(to = %to.display(), "backup written");
    Ok(())
}

fn temp_path(to: &Path) -> PathBuf {
    let mut name = to.file_name().unwrap_or_default().to_os_string();
    name.push(".part");
    to.with_file_name(name)
}

/// Copies the complete documents, still sealed. Partial downloads are fetched again.
fn copy_documents(from: &Path, to: &Path) -> Result<()> {
    let (from, to) = (BlobStore::in_folder(from), BlobStore::in_folder(to));
    for hash in from.list()? {
        // A damaged document is reported by fsck and must not prevent the backup.
        if let Ok(Some(bytes)) = from.get(&hash) {
            to.put(&bytes)?;
        }
    }
    Ok(())
}

/// Uses SQLite's online backup, which is consistent even during writes.
fn copy_database(from: &Path, to: &Path) -> Result<()> {
    let source = Connection::open_with_flags(from, rusqlite::OpenFlags::SQLITE_OPEN_READ_WRITE)?;
    let mut target = Connection::open(to)?;
    flush_drive_cache(&target)?;
    // Copy in one step, from one snapshot: an incremental copy restarts whenever another connection writes.
    Backup::new(&source, &mut target)?.run_to_completion(i32::MAX, Duration::ZERO, None)?;
    target.pragma_update(None, "journal_mode", "DELETE")?;
    Ok(())
}

/// Restores a backup into a folder without a ledger. Votes are never restored: an existing `votes.db` decides what may
/// be signed; without it, the operator must confirm that nothing later was signed. If the folder's `local_store` is
/// already open, it takes over the backup's contents.
///
/// # Errors
/// [`NodeError::LedgerExists`], [`NodeError::NoLedger`], or the backup is damaged.
pub fn restore(backup: &Path, folder: &Path, local_store: Option<&LocalStore>) -> Result<()> {
    if folder.join(LEDGER_FILE).exists() {
        return Err(NodeError::LedgerExists(folder.to_path_buf()));
    }
    Store::open_read_only(backup)?;
    let report = crate::fsck(backup)?;
    if let Some(fault) = report.faults.iter().find(|fault| fault.file == LEDGER_FILE) {
        return Err(NodeError::damaged(
            LEDGER_FILE,
            format!("the backup: {}", fault.description),
        ));
    }
    let staged = folder.join(RESTORING_DIR);
    let _left_over = fs::remove_folder(&staged);
    if folder.join(RESTORED_DIR).exists() {
        // An earlier restore was interrupted in its last step and is replaced. Rename it first, so that a half-deleted
        // copy never passes for a complete one.
        rename_durably(&folder.join(RESTORED_DIR), &staged)?;
        let _left_over = fs::remove_folder(&staged);
    }
    if let Err(error) = stage_restore(backup, folder, &staged, local_store) {
        // Clean up, so that the user can fetch the ledger from peers instead.
        let _left_over = fs::remove_folder(&staged);
        return Err(error);
    }
    rename_durably(&staged, &folder.join(RESTORED_DIR))?;
    info!(from = %backup.display(), "restoring backup");
    finish_restore(folder)
}

/// Copies the whole backup. The ledger and the invitation are staged until everything else is in place, because either
/// is misleading without the other.
fn stage_restore(backup: &Path, folder: &Path, staged: &Path, local_store: Option<&LocalStore>) -> Result<()> {
    std::fs::create_dir_all(staged).map_err(NodeError::io_at("make", staged))?;
    for name in COMPANION_FILES {
        let to = if name == INVITATION_FILE { staged } else { folder };
        if backup.join(name).exists() && !folder.join(name).exists() {
            let bytes = std::fs::read(backup.join(name)).map_err(NodeError::io(format!("read {name}")))?;
            crate::folder::write_atomic(&to.join(name), &bytes)?;
        }
    }
    if !backup.join(INVITATION_FILE).exists() {
        retire_invitation(folder)?;
    }
    local_store
        .map(|local_store| local_store.restore_from(backup))
        .transpose()?;
    crate::store::local_store::note_restored(folder)?;
    copy_documents(backup, folder)?;
    // Views of another ledger would be wrong; they are rebuilt.
    let _absent = fs::remove_file(&folder.join("views.db"));
    let draft = staged.join("ledger.part");
    fs::copy(&backup.join(LEDGER_FILE), &draft).map_err(NodeError::io("copy the ledger"))?;
    rename_durably(&draft, &staged.join(LEDGER_FILE))
}

/// The backup predates opening the network and has no membership, so anyone could write to it. It is restored as a
/// private ledger, to be opened again. If other validators exist, they have the later blocks.
fn retire_invitation(folder: &Path) -> Result<()> {
    match Invitation::load(folder)? {
        Some(invitation) if invitation.is_sole_local_validator(folder) => {
            rename_durably(&folder.join(INVITATION_FILE), &folder.join(OLD_INVITATION))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::open_database;
    use ledger::Hash;
    use std::sync::atomic::{AtomicBool, Ordering};

    const TEST_SCHEMA: &[&str] = &["CREATE TABLE t(bytes BLOB)"];

    fn temp_dir() -> PathBuf {
        let name = format!("sealroad-backup-{}", Hash::of(&crate::random::<8>().unwrap()));
        let folder = std::env::temp_dir().join(name);
        std::fs::create_dir_all(&folder).unwrap();
        folder
    }

    #[test]
    fn copy_finishes_during_concurrent_writes() {
        const WRITE_COUNT: usize = 300_000;
        let folder = temp_dir();
        let writer = open_database(&folder.join("from"), "test", 1, TEST_SCHEMA).unwrap();
        // More pages than an incremental copy would take in one step.
        writer
            .execute("INSERT INTO t VALUES(zeroblob(40000000)), (0)", [])
            .unwrap();
        writer.pragma_update(None, "synchronous", "OFF").unwrap();
        let copied = &AtomicBool::new(false);
        let writes = std::thread::scope(|scope| {
            let writing = scope.spawn(move || {
                let write = |number: &usize| {
                    let sql = "UPDATE t SET bytes = ?1 WHERE rowid = 2";
                    writer.execute(sql, [number.to_string()]).unwrap();
                    !copied.load(Ordering::Relaxed)
                };
                (0..WRITE_COUNT).take_while(write).count()
            });
            copy_database(&folder.join("from"), &folder.join("to")).unwrap();
            copied.store(true, Ordering::Relaxed);
            writing.join().unwrap()
        });
        std::fs::remove_dir_all(&folder).unwrap();
        assert!(writes < WRITE_COUNT, "the copy ended only when the writing did");
    }

    #[test]
    fn databases_use_full_fsync() {
        let folder = temp_dir();
        let database = open_database(&folder.join("db"), "test", 1, TEST_SCHEMA).unwrap();
        let full: bool = database
            .pragma_query_value(None, "fullfsync", |row| row.get(0))
            .unwrap();
        drop(database);
        std::fs::remove_dir_all(&folder).unwrap();
        assert!(full);
    }
}
