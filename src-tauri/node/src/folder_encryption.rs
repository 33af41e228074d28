//! Encrypts the plain databases of a closed data folder and of the copies in it, and decrypts them for a rollback.
//!
//! Each file is replaced by one rename, and is read as it is found. So the work can end at any point, and the next
//! unlocking goes on with it.

use crate::cipher::{self, Content, PageKey, flush_drive_cache};
use crate::error::{NodeError, Result};
use crate::folder::{remove_database, remove_logs, rename_durably};
use crate::fs;
use crate::key_note::{KEY_NOTE_FILE, KeyNote};
use crate::keystore::KEYSTORE_FILE;
use crate::snapshot::{BACKUP_FOLDER, Manifest};
use std::path::{Path, PathBuf};

/// In a copy from before the encryption, whose own key file lacks the storage key: a key file that has it.
pub(crate) const STORAGE_KEYS_FILE: &str = "storage-keys.sealed";
const DRAFT_EXTENSION: &str = "converting";
/// These are rebuilt, so a damaged one is deleted.
const DERIVED_FILES: [&str; 2] = ["views.db", "readers.db"];

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let all = std::fs::read_dir(folder).into_iter().flatten().flatten();
    all.map(|entry| entry.path())
}

fn databases(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    entries(folder).filter(|path| path.extension() == Some("db".as_ref()))
}

/// The backups in a data folder, and what rollbacks and repairs have set aside.
fn copies(folder: &Path) -> Vec<PathBuf> {
    let is_aside = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("set-aside-") || name.starts_with("damaged")
    };
    let all = entries(folder)
        .filter(is_aside)
        .chain(entries(&folder.join(BACKUP_FOLDER)));
    all.filter(|path| path.is_dir()).collect()
}

/// The key files of those copies. A backup of release 0.4.0 that is encrypted as a stream cannot be changed.
pub(crate) fn key_files_of_copies(folder: &Path) -> Vec<PathBuf> {
    let changeable = copies(folder)
        .into_iter()
        .filter(|copy| databases(copy).next().is_some());
    let files = changeable.flat_map(|copy| [KEYSTORE_FILE, STORAGE_KEYS_FILE].map(|name| copy.join(name)));
    files.filter(|file| file.exists()).collect()
}

/// Gives the folder's note to the copies that were encrypted with it, so that the recovery kit opens them too.
pub(crate) fn note_in_copies(folder: &Path, note: &KeyNote) -> Result<()> {
    let is_converted = |copy: &PathBuf| copy.join(STORAGE_KEYS_FILE).exists();
    let converted = copies(folder).into_iter().filter(is_converted);
    let mut ours = converted.filter(|copy| cipher::public_key(copy) == Some(note.key));
    ours.try_for_each(|copy| note.write(&copy))
}

/// Whether a folder, whose storage key is unlocked if it has one, still has data to encrypt.
#[must_use]
pub fn has_plain_data(folder: &Path) -> bool {
    !KeyNote::exists(folder) || plain_files(folder).is_ok_and(|files| !files.is_empty())
}

fn plain_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let places = [folder.to_path_buf(), folder.join(crate::folder_move::MOVING_DIR)];
    let mut plain = Vec::new();
    for file in places.iter().flat_map(|place| databases(place)) {
        if cipher::content(&file) == Content::Plain && cipher::key_for_new(&file)?.is_some() {
            plain.push(file);
        }
    }
    for copy in copies(folder) {
        let is_ours = cipher::public_key(&copy).is_none_or(|key| Some(key) == cipher::public_key(folder));
        let files = databases(&copy).filter(|file| is_ours && cipher::content(file) == Content::Plain);
        plain.extend(files.filter(|file| !file.ends_with(crate::folder::VOTES_FILE)));
    }
    Ok(plain)
}

/// Encrypts whatever is plain, with the key that the folder's note names. `progress` gets the bytes done and in all.
/// It goes on after a failure, and returns the first.
pub(crate) fn encrypt_folder(folder: &Path, progress: &dyn Fn(u64, u64)) -> Result<()> {
    let plain = plain_files(folder)?;
    let size = |file: &PathBuf| std::fs::metadata(file).map_or(0, |data| data.len());
    let total = plain.iter().map(size).sum();
    let mut done = 0;
    let mut outcome = Ok(());
    for file in &plain {
        progress(done, total);
        done += size(file);
        outcome = outcome.and(encrypt_file(folder, file));
    }
    outcome
}

fn encrypt_file(folder: &Path, file: &Path) -> Result<()> {
    let place = file.parent().unwrap_or(folder);
    let is_copy = place != folder && !place.ends_with(crate::folder_move::MOVING_DIR);
    if is_copy && !KeyNote::exists(place) {
        // The copy must open where it is taken, without this folder.
        for (from, to) in [(KEYSTORE_FILE, STORAGE_KEYS_FILE), (KEY_NOTE_FILE, KEY_NOTE_FILE)] {
            let bytes = std::fs::read(folder.join(from)).map_err(NodeError::io_at("read", folder))?;
            crate::folder::write_atomic(&place.join(to), &bytes)?;
        }
    }
    let Some(key) = cipher::key_for_new(file)? else {
        return Ok(());
    };
    match (
        convert(file, Some(&key)),
        DERIVED_FILES.iter().find(|name| file.ends_with(name)),
    ) {
        (Err(_), Some(derived)) => remove_database(place, derived),
        (converted, _) => converted,
    }
}

/// Replaces a database by its copy under another key or none.
fn convert(file: &Path, key: Option<&PageKey>) -> Result<()> {
    let place = file.parent().unwrap_or(Path::new(""));
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let draft = file.with_added_extension(DRAFT_EXTENSION);
    let written = cipher::open_connection(file).and_then(|source| {
        flush_drive_cache(&source)?;
        // The log is deleted before the rename, so the file must hold everything by then.
        if source.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))? {
            return Err(NodeError::Busy);
        }
        cipher::rewrite(&source, &draft, key)
    });
    if let Err(error) = written.and_then(|()| Manifest::replace_entry(place, &name, &draft)) {
        for left in [
            draft.clone(),
            file.with_added_extension(format!("{DRAFT_EXTENSION}-journal")),
        ] {
            let _only_wastes_space = fs::remove_file(&left);
        }
        return Err(error);
    }
    remove_logs(place, &name)?;
    rename_durably(&draft, file)
}

/// Makes the staged copy of a folder plain again, for the release that wrote it.
pub(crate) fn decrypt_folder(staged: &Path) -> Result<()> {
    for file in databases(staged).filter(|file| cipher::content(file) == Content::Other) {
        convert(&file, None)?;
    }
    fs::remove_file(&staged.join(KEY_NOTE_FILE)).map_err(NodeError::io_at("remove", staged))
}
