//! Stages the files with which a folder goes on in an alliance.

use crate::cipher::{copy_database, open_connection};
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, rename_durably};
use crate::folder_move::{self, ARCHIVE_FILE, FORMER_LEDGER_FILE, MOVED_DIR, MOVING_DIR};
use crate::fs;
use crate::membership::INVITATION_FILE;
use crate::store::compression::Decompressed;
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use crate::store::{LEDGER_FILE, Store};
use ledger::Record;
use rusqlite::params;
use std::path::Path;

/// Decides a move; both nodes must be closed. The new ledger gets `unsent` as its outbox. The new local store has the
/// namespaces that `keeps` selects, with keys and values passed through `rewrite`, and is then given to `complete`.
///
/// # Errors
/// If a file cannot be written, or `complete` fails. The folder is then as it was.
pub fn stage_move<E: From<NodeError>>(
    folder: &Path,
    unsent: &[Record],
    (keeps, rewrite): (impl Fn(&str) -> bool, impl Fn(&str) -> String),
    complete: impl FnOnce(LocalStore) -> std::result::Result<(), E>,
) -> std::result::Result<(), E> {
    let moving = folder.join(MOVING_DIR);
    let work = moving.join("work");
    let draft = moving.join("draft");
    for path in [&work, &draft] {
        fs::remove_folder(path).map_err(NodeError::io_at("remove", path))?;
    }
    let held = DataFolder::open_for_restore(&work)?;
    let local_store = LocalStore::open(&held)?;
    copy_entries(folder, &work, keeps, rewrite)?;
    complete(local_store)?;
    copy_database(&moving.join(LEDGER_FILE), &work.join(LEDGER_FILE))?;
    let store = Store::open(&work)?;
    unsent.iter().try_for_each(|record| store.save_pending(record))?;
    drop((store, held));

    // Copied once more, so that each database is one synced file without a log.
    std::fs::create_dir_all(&draft).map_err(NodeError::io_at("make", &draft))?;
    for name in [LEDGER_FILE, LOCAL_STORE_FILE] {
        copy_database(&work.join(name), &draft.join(name))?;
    }
    copy_database(&folder.join(LEDGER_FILE), &draft.join(FORMER_LEDGER_FILE))?;
    rename_durably(&moving.join(ARCHIVE_FILE), &draft.join(ARCHIVE_FILE))?;
    fs::copy(&moving.join(INVITATION_FILE), &draft.join(INVITATION_FILE))
        .and_then(|()| fs::sync_folder(&draft))
        .map_err(NodeError::io_at("save", &draft))?;
    Ok(rename_durably(&draft, &folder.join(MOVED_DIR))?)
}

fn copy_entries(from: &Path, to: &Path, keeps: impl Fn(&str) -> bool, rewrite: impl Fn(&str) -> String) -> Result<()> {
    let source = open_connection(from.join(LOCAL_STORE_FILE))?;
    let mut target = open_connection(to.join(LOCAL_STORE_FILE))?;
    let transaction = target.transaction()?;
    let mut statement = source.prepare("SELECT space, key, value, changed FROM desk")?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let space: String = row.get(0)?;
        let key: String = row.get(1)?;
        let Decompressed(value) = row.get(2)?;
        let value = String::from_utf8(value).map_err(|error| NodeError::damaged(LOCAL_STORE_FILE, error))?;
        if keeps(&space) {
            transaction.execute(
                "INSERT OR REPLACE INTO desk VALUES(?1, ?2, ?3, ?4)",
                params![space, rewrite(&key), rewrite(&value), row.get::<_, i64>(3)?],
            )?;
        }
    }
    Ok(transaction.commit()?)
}

/// Completes a decided move, if there is one, in a folder whose local store is open and whose ledger is not.
///
/// # Errors
/// If a file cannot be replaced. The next opening of the folder tries again.
pub fn finish_move(folder: &Path, local_store: &LocalStore) -> Result<()> {
    folder_move::finish(folder, |moved| local_store.restore_from(moved))
}
