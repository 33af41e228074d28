//! Brings the databases and documents of a closed data folder, and of the copies in it, under its present storage key.
//! For a rollback it takes a copy back to the key of its time, or to none.
//!
//! Each file is replaced by one rename, and is read as it is found. So the work can end at any point, and the next
//! unlocking goes on with it.

use crate::blob_store::BlobStore;
use crate::cipher::{self, Content, PageKey, flush_drive_cache};
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, LOG_SUFFIXES, remove_database, remove_logs, rename_durably};
use crate::folder_format::{FORMAT_FILE, FolderFormat};
use crate::folder_move::MOVING_DIR;
use crate::fs;
use crate::key_note::{KEY_NOTE_FILE, KeyNote};
use crate::keystore::KEYSTORE_FILE;
use crate::snapshot::{BACKUP_FOLDER, CONTENTS_FILE, Manifest, hash_file};
use crate::storage_key::StorageKey;
use std::path::{Path, PathBuf};

/// In a copy from before the present storage key, whose own key file lacks it: a key file that has it.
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
pub(crate) fn copies(folder: &Path) -> Vec<PathBuf> {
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
    ours.try_for_each(|copy| Manifest::replace_file(&copy, KEY_NOTE_FILE, &note.to_bytes()))
}

/// Whether a folder, whose storage key is unlocked if it has one, has data that is plain or under a former key.
#[must_use]
pub fn has_data_to_encrypt(folder: &Path) -> bool {
    match cipher::current_key(folder) {
        Ok(Some(key)) => !places_to_encrypt(folder, &key).is_empty(),
        Ok(None) => true,
        Err(_) => false,
    }
}

/// Whether a database of this folder or backup is under one of the keys before `key`.
pub(crate) fn has_former_key(place: &Path, key: &StorageKey) -> bool {
    databases(place).any(|file| is_under_former_key(&file, key))
}

fn is_under_former_key(file: &Path, key: &StorageKey) -> bool {
    !key.is_first() && cipher::content(file) == Content::Other && cipher::former_key_of(file, key).is_some()
}

/// A folder with databases that lack the present key.
struct Place {
    path: PathBuf,
    is_copy: bool,
    databases: Vec<PathBuf>,
}

fn places_to_encrypt(folder: &Path, key: &StorageKey) -> Vec<Place> {
    let place = |path: PathBuf, is_copy: bool| {
        let is_plain = |file: &Path| cipher::content(file) == Content::Plain && !cipher::stays_plain(file);
        // What a repair has set aside names no key. It is damaged, and could not be copied.
        let is_readable = !is_copy || cipher::public_key(&path).is_some();
        let is_due = |file: &PathBuf| is_plain(file) || (is_readable && is_under_former_key(file, key));
        let databases = databases(&path).filter(is_due).collect();
        Place {
            path,
            is_copy,
            databases,
        }
    };
    // The node of a move outlasts the closing of the folder's ledger.
    let moving = Some(folder.join(MOVING_DIR)).filter(|moving| !DataFolder::is_held(moving));
    let own = std::iter::once(folder.to_path_buf()).chain(moving);
    let is_ours = |copy: &PathBuf| cipher::public_key(copy).is_none_or(|public| key.find(public).is_some());
    let copies = copies(folder).into_iter().filter(is_ours);
    let places = own.map(|path| place(path, false));
    let places = places.chain(copies.map(|path| place(path, true)));
    places.filter(|place| !place.databases.is_empty()).collect()
}

/// Encrypts whatever is plain or under a former key, with the key that the folder's note names. `progress` gets the
/// bytes done and in all. It goes on after a failure, and returns the first.
pub(crate) fn encrypt_folder(folder: &Path, progress: &dyn Fn(u64, u64)) -> Result<()> {
    let Some(key) = cipher::current_key(folder)? else {
        return Ok(());
    };
    let places = places_to_encrypt(folder, &key);
    let size = |file: &PathBuf| std::fs::metadata(file).map_or(0, |data| data.len());
    let total = places.iter().flat_map(|place| &place.databases).map(size).sum();
    let mut done = 0;
    let mut outcome = Ok(());
    for place in &places {
        progress(done, total);
        // A backup that was never finished.
        if place.is_copy && place.path.extension() == Some("part".as_ref()) {
            outcome = outcome.and(fs::remove_folder(&place.path).map_err(NodeError::io_at("remove", &place.path)));
            continue;
        }
        if let Err(error) = prepare(folder, place, &key) {
            outcome = outcome.and(Err(error));
            continue;
        }
        for file in &place.databases {
            done += size(file);
            outcome = outcome.and(encrypt_file(file, &key));
            progress(done, total);
        }
    }
    outcome
}

/// Does all that comes before the databases of a place, since only they show that work is left.
fn prepare(folder: &Path, place: &Place, key: &StorageKey) -> Result<()> {
    if place.is_copy {
        // The copy must open where it is taken, without this folder.
        for (from, to) in [(KEYSTORE_FILE, STORAGE_KEYS_FILE), (KEY_NOTE_FILE, KEY_NOTE_FILE)] {
            let bytes = std::fs::read(folder.join(from)).map_err(NodeError::io_at("read", folder))?;
            Manifest::replace_file(&place.path, to, &bytes)?;
        }
        // An earlier release would restore it without its documents. A snapshot must go on naming its release.
        if place.path.join(CONTENTS_FILE).exists() && !key.is_first() {
            Manifest::replace_file(&place.path, FORMAT_FILE, &FolderFormat::current().to_bytes())?;
        }
    }
    BlobStore::in_folder(&place.path).convert(Some(key))
}

fn encrypt_file(file: &Path, key: &StorageKey) -> Result<()> {
    match (
        convert(file, Some(&key.pages())),
        DERIVED_FILES.iter().find(|name| file.ends_with(name)),
    ) {
        (Err(_), Some(derived)) => remove_database(file.parent().unwrap_or(Path::new("")), derived),
        (converted, _) => converted,
    }
}

/// Replaces a database by its copy under another key or none.
fn convert(file: &Path, key: Option<&PageKey>) -> Result<()> {
    let place = file.parent().unwrap_or(Path::new(""));
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let draft = file.with_added_extension(DRAFT_EXTENSION);
    let journal = file.with_added_extension(format!("{DRAFT_EXTENSION}-journal"));
    let remove_draft = || {
        for left in [&draft, &journal] {
            let _only_wastes_space = fs::remove_file(left);
        }
    };
    remove_draft();
    let log = format!("{name}{}", LOG_SUFFIXES[0]);
    let has_log = std::fs::metadata(place.join(&log)).is_ok_and(|data| data.len() > 0);
    let list_as = |content: &Path| Manifest::replace_entry(place, &name, || hash_file(content).map(Some));
    let written = cipher::open_connection(file).and_then(|source| {
        flush_drive_cache(&source)?;
        // The log is deleted before the rename, so the file must hold everything by then.
        if source.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))? {
            return Err(NodeError::Busy);
        }
        // A snapshot must stay whole even if there is no room for the draft.
        if has_log {
            list_as(file)?;
        }
        Manifest::replace_entry(place, &log, || Ok(None))?;
        cipher::rewrite(&source, &draft, key)
    });
    let listed = written.and_then(|()| list_as(&draft));
    listed.inspect_err(|_| remove_draft())?;
    remove_logs(place, &name)?;
    rename_durably(&draft, file)
}

/// Takes the staged copy of a folder back to a former key, or makes it plain again, for the release that wrote it.
pub(crate) fn revert_folder(staged: &Path, key: Option<&StorageKey>) -> Result<()> {
    BlobStore::in_folder(staged).convert(key)?;
    for file in databases(staged).filter(|file| cipher::content(file) == Content::Other) {
        convert(&file, key.map(StorageKey::pages).as_ref())?;
    }
    fs::remove_file(&staged.join(KEY_NOTE_FILE)).map_err(NodeError::io_at("remove", staged))
}
