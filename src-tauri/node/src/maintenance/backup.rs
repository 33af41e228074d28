//! Writes and restores backups of the ledger.

use super::backup_contents;
use super::encrypted::{self, EncryptedBackup};
use super::losses::{DocumentUse, EntryReader, Loss};
use crate::blob_store::BlobStore;
use crate::cipher::{self, copy_database};
use crate::error::{NodeError, Result};
use crate::folder::{RESTORED_DIR, RESTORING_DIR, finish_restore, rename_durably};
use crate::folder_encryption::STORAGE_KEYS_FILE;
use crate::folder_format::FORMAT_FILE;
use crate::folder_move::{ARCHIVE_FILE, FORMER_LEDGER_FILE};
use crate::fs;
use crate::key_note::KEY_NOTE_FILE;
use crate::keystore::KEYSTORE_FILE;
use crate::membership::{INVITATION_FILE, Invitation, VALIDATOR_FILE};
use crate::snapshot::{CONTENTS_FILE, MANIFEST_FILE, Manifest, hash_file, is_intact_document, listed_document};
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use crate::store::restores::note_restored;
use crate::store::{LEDGER_FILE, Store};
use ledger::{Hash, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use tracing::info;

/// Files backed up with the ledger, including the validator file and the invitation, which are needed to find the peers
/// again. Votes and derived data are never backed up.
const COMPANION_FILES: [&str; 7] = [
    "desk.db",
    "keys.sealed",
    FORMAT_FILE,
    VALIDATOR_FILE,
    INVITATION_FILE,
    FORMER_LEDGER_FILE,
    ARCHIVE_FILE,
];
/// New name for an invitation that does not match the restored ledger.
const OLD_INVITATION: &str = "network.old";

/// Writes a backup to a new folder, reads all of it back, and returns what it lacks. A failure leaves nothing behind.
pub(super) fn write(folder: &Path, to: &Path) -> Result<Vec<Loss>> {
    if to.exists() {
        return Err(NodeError::LedgerExists(to.to_path_buf()));
    }
    // Written under a temporary name, so that an interrupted backup is never mistaken for a complete one.
    let draft = temp_path(to);
    let _absent = fs::remove_folder(&draft);
    let written = write_draft(folder, &draft).and_then(|losses| rename_durably(&draft, to).map(|()| losses));
    match &written {
        Ok(losses) => info!(to = %to.display(), losses = losses.len(), "backup written"),
        Err(_) => drop(fs::remove_folder(&draft)),
    }
    written
}

/// Copies in the reverse order of signing, so that no record lacks its private fields and no attachment its content.
fn write_draft(folder: &Path, draft: &Path) -> Result<Vec<Loss>> {
    std::fs::create_dir_all(draft).map_err(NodeError::io_at("make", draft))?;
    fs::restrict_to_owner(draft);
    let mut files = BTreeMap::new();
    // The note comes first, since it has the databases written encrypted.
    for name in [KEY_NOTE_FILE, LEDGER_FILE].into_iter().chain(COMPANION_FILES) {
        let from = folder.join(name);
        let to = draft.join(name);
        match name {
            _ if !from.try_exists().map_err(NodeError::io_at("read", &from))? => continue,
            LEDGER_FILE | LOCAL_STORE_FILE => copy_database(&from, &to)?,
            _ => fs::copy(&from, &to).map_err(NodeError::io(format!("copy {name}")))?,
        }
        files.insert(name.to_owned(), hash_file(&to)?);
    }
    for hash in copy_documents(folder, draft)? {
        files.insert(format!("documents/{:.2}/{hash}", hash.to_string()), hash);
    }
    // The check names the damage of a ledger that cannot be counted.
    Manifest::write(&draft.join(CONTENTS_FILE), files, backup_contents::count(draft).ok())?;
    let losses = check_backup(draft)?;
    fs::sync_folder(draft).map_err(NodeError::io_at("save", draft))?;
    Ok(losses)
}

/// Whether a folder is a backup and holds nothing else, so that a newer backup may replace it. A data folder is none,
/// even if it began as a copy of one: it has files that are never backed up.
///
/// # Errors
/// If the folder cannot be listed.
pub fn holds_only_a_backup(folder: &Path) -> Result<bool> {
    let mut names = BTreeSet::new();
    for entry in std::fs::read_dir(folder).map_err(NodeError::io_at("read", folder))? {
        let name = entry.map_err(NodeError::io_at("read", folder))?.file_name();
        names.insert(name.to_string_lossy().trim_end_matches(encrypted::SUFFIX).to_owned());
    }
    let required = [LEDGER_FILE, CONTENTS_FILE];
    let possible = [
        &required[..],
        &COMPANION_FILES,
        &encrypted::HEADER_FILES,
        &["documents", KEY_NOTE_FILE, STORAGE_KEYS_FILE],
    ]
    .concat();
    Ok(required.iter().all(|name| names.contains(*name)) && names.iter().all(|name| possible.contains(&name.as_str())))
}

/// The listed files of a backup that are missing, unreadable or changed; `None` if it has no list.
#[must_use]
pub fn altered_files(backup: &Path) -> Option<Vec<String>> {
    if let Ok(Some(encrypted)) = EncryptedBackup::open(backup) {
        return Some(encrypted.altered_files());
    }
    let list = [CONTENTS_FILE, MANIFEST_FILE]
        .into_iter()
        .find(|name| backup.join(name).exists())?;
    let Some(Manifest { mut files, .. }) = Manifest::read(&backup.join(list)) else {
        return Some(vec![list.to_owned()]);
    };
    let is_as_listed = |name: &str, saved: &Hash| hash_file(&backup.join(name)).is_ok_and(|found| found == *saved);
    files.retain(|name, saved| !is_intact_document(backup, name) && !is_as_listed(name, saved));
    Some(files.into_keys().collect())
}

/// Checks a backup against its list and its own records, and returns what it lacks.
///
/// # Errors
/// If its ledger is missing or damaged.
pub fn check_backup(backup: &Path) -> Result<Vec<Loss>> {
    Store::open_read_only(backup)?;
    let mut report = crate::fsck(backup)?;
    if let Some(fault) = report.faults.iter().find(|fault| fault.file == LEDGER_FILE) {
        return Err(NodeError::damaged(
            LEDGER_FILE,
            format!("the backup: {}", fault.description),
        ));
    }
    let faults = crate::fsck_keys(backup, None);
    let mut files: BTreeSet<String> = faults.iter().map(|fault| fault.file.to_owned()).collect();
    let mut documents: BTreeSet<Hash> = BTreeSet::new();
    let altered = altered_files(backup);
    if altered.is_none() && !backup.join("documents").exists() {
        documents.extend(report.documents.keys());
    }
    for path in altered.into_iter().flatten() {
        match listed_document(&path) {
            Some(hash) => documents.insert(hash),
            None => files.insert(path),
        };
    }
    for known in &report.losses {
        match known {
            Loss::File(name) => files.remove(name),
            Loss::Document(document) => documents.remove(&document.hash),
            Loss::Fields(_) => continue,
        };
    }
    let named = |hash| {
        Loss::Document(
            report
                .documents
                .remove(&hash)
                .unwrap_or_else(|| DocumentUse::unnamed(hash)),
        )
    };
    let losses = files.into_iter().map(Loss::File).chain(report.losses);
    Ok(losses.chain(documents.into_iter().map(named)).collect())
}

fn temp_path(to: &Path) -> PathBuf {
    let mut name = to.file_name().unwrap_or_default().to_os_string();
    name.push(".part");
    to.with_file_name(name)
}

/// Copies the complete documents, still sealed; partial downloads are fetched again. Returns all that belong in the
/// copy: a damaged one must not prevent it, and is then found to be missing.
fn copy_documents(from: &Path, to: &Path) -> Result<Vec<Hash>> {
    let from = BlobStore::in_folder(from);
    let to = BlobStore::in_folder(to);
    let mut expected = Vec::new();
    for hash in from.list()? {
        match from.get(&hash) {
            Ok(Some(bytes)) => expected.push(to.put(&bytes)?),
            Ok(None) => {}
            Err(_) => expected.push(hash),
        }
    }
    Ok(expected)
}

/// Restores a backup into a folder without a ledger. Votes are never restored: an existing `votes.db` decides what may
/// be signed; without it, the operator must confirm that nothing later was signed. If the folder's `local_store` is
/// already open, it takes over the backup's contents. Returns what the backup lacks.
///
/// # Errors
/// [`NodeError::LedgerExists`], [`NodeError::NoLedger`], or the backup is damaged.
pub fn restore(backup: &Path, folder: &Path, local_store: Option<&LocalStore>) -> Result<Vec<Loss>> {
    if folder.join(LEDGER_FILE).exists() {
        return Err(NodeError::LedgerExists(folder.to_path_buf()));
    }
    // A key file that is there is never replaced, so its storage key must open the backup.
    let has_keys = folder.join("keys.sealed").exists() || cipher::is_encrypted(folder);
    if has_keys && cipher::is_encrypted(backup) && !has_key_of(folder, backup) {
        return Err(NodeError::KeysExist(folder.to_path_buf()));
    }
    let losses = check_backup(backup)?;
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
    finish_restore(folder)?;
    if let Some(local_store) = local_store {
        local_store.load_protection(folder);
    }
    Ok(losses)
}

fn has_key_of(folder: &Path, backup: &Path) -> bool {
    let keys = cipher::public_key(folder).zip(cipher::public_key(backup));
    keys.is_some_and(|(own, wanted)| own == wanted || cipher::unlocked(&own).is_ok_and(|own| own.has_replaced(wanted)))
}

/// Copies the whole backup. The ledger and the invitation are staged until everything else is in place, because either
/// is misleading without the other.
fn stage_restore(backup: &Path, folder: &Path, staged: &Path, local_store: Option<&LocalStore>) -> Result<()> {
    std::fs::create_dir_all(staged).map_err(NodeError::io_at("make", staged))?;
    // A half-copied local store would keep the folder from opening.
    let has_local_store = EntryReader::open(backup).is_ok();
    for name in [KEY_NOTE_FILE]
        .into_iter()
        .chain(COMPANION_FILES)
        .filter(|name| has_local_store || *name != LOCAL_STORE_FILE)
    {
        let to = if name == INVITATION_FILE { staged } else { folder };
        // The backup's own key file may be older than its storage key.
        let newer = Some(backup.join(STORAGE_KEYS_FILE)).filter(|file| name == KEYSTORE_FILE && file.exists());
        let from = newer.unwrap_or_else(|| backup.join(name));
        if from.exists() && !folder.join(name).exists() {
            let bytes = std::fs::read(from).map_err(NodeError::io(format!("read {name}")))?;
            crate::folder::write_atomic(&to.join(name), &bytes)?;
        }
    }
    if !backup.join(INVITATION_FILE).exists() {
        retire_invitation(folder)?;
    }
    if let Some(local_store) = local_store.filter(|_| has_local_store) {
        if cipher::is_encrypted(folder) {
            local_store.encrypt_as_noted(&|_, _| ())?;
        }
        local_store.restore_from(backup)?;
    }
    let newest_block = Store::open_read_only(backup)?.newest_block(false)?;
    note_restored(folder, Some(newest_block.map_or(Time::MIN, |block| block.time)))?;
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
