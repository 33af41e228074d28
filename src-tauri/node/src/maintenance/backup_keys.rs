//! Finds the storage key of an encrypted backup, with a passphrase or a recovery kit.

use super::encrypted::EncryptedBackup;
use crate::cipher;
use crate::folder_encryption::{STORAGE_KEYS_FILE, copies, has_former_key};
use crate::key_note::KeyNote;
use crate::keystore::{KEYSTORE_FILE, KeyLock, Keystore};
use crate::snapshot::hash_file;
use crate::storage_key::StorageKey;
use ledger::Hash;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// What opens an encrypted backup.
pub enum BackupSecret {
    /// The passphrase of the keys.
    Passphrase(String),
    /// This computer's keychain, for keys that an earlier release has sealed by it.
    Keychain,
    /// The seed of a recovery kit.
    Kit(Zeroizing<[u8; 32]>),
}

/// What has opened a backup.
pub struct UnlockedBackup {
    /// The backup's storage key, or one that has replaced it.
    pub key: StorageKey,
    /// The key file that a passphrase has opened for it.
    pub key_file: Option<PathBuf>,
    /// The kits that had been replaced where the key was found.
    pub replaced_kits: BTreeSet<String>,
}

/// What says who can open a backup or data folder, also if its note is damaged or of release 0.4.0. `None` for a plain
/// one.
fn note_of(backup: &Path) -> Option<KeyNote> {
    let naming = |key: Hash, kit: Option<String>| KeyNote {
        key,
        kits: kit.map(|sealed| (String::new(), sealed)).into_iter().collect(),
        former: Vec::new(),
        replaced_kits: BTreeSet::new(),
        settings: None,
    };
    if let Ok(Some(earlier)) = EncryptedBackup::open(backup) {
        let readers = earlier.into_readers();
        return Some(naming(readers.storage, readers.kit));
    }
    let public = cipher::public_key(backup).filter(|_| cipher::is_encrypted(backup))?;
    Some(KeyNote::read(backup).unwrap_or_else(|| naming(public, None)))
}

/// Whether a backup opens only with a passphrase or a recovery kit.
#[must_use]
pub fn is_encrypted_backup(backup: &Path) -> bool {
    note_of(backup).is_some()
}

/// Whether a backup still has one of the keys before `key`, so that a replaced passphrase or kit opens it.
#[must_use]
pub fn has_replaced_key(backup: &Path, key: &StorageKey) -> bool {
    note_of(backup).is_some_and(|note| key.has_replaced(note.key)) || has_former_key(backup, key)
}

/// The copies in a data folder for which [`has_replaced_key`] holds.
#[must_use]
pub fn copies_with_replaced_key(folder: &Path, key: &StorageKey) -> Vec<PathBuf> {
    let copies = copies(folder).into_iter();
    copies.filter(|copy| has_replaced_key(copy, key)).collect()
}

/// Finds the storage key of a backup: in the data folder that it is for, in the backup, or in those beside it. These
/// know a later passphrase or kit, and make up for a damaged file. An earlier place never has a later key.
#[must_use]
pub fn unlock_backup(backup: &Path, data: &Path, secret: &BackupSecret) -> Option<UnlockedBackup> {
    let wanted = note_of(backup)?.key;
    let beside = std::fs::read_dir(backup.join("..")).into_iter().flatten().flatten();
    let beside: BTreeSet<PathBuf> = beside.map(|entry| entry.path()).collect();
    let mut tried = BTreeSet::new();
    let nearest = [data, backup].map(Path::to_path_buf);
    let mut places = nearest.into_iter().chain(beside.into_iter().rev());
    places.find_map(|place| {
        let knows_key = |note: &KeyNote| note.key == wanted || note.former.iter().any(|former| former.key == wanted);
        let note = note_of(&place).filter(knows_key)?;
        let (key, key_file) = open_place(&place, &note, secret, &mut tried)?;
        key.find(wanted)?;
        Some(UnlockedBackup {
            key,
            key_file,
            replaced_kits: note.replaced_kits,
        })
    })
}

fn open_place(
    place: &Path,
    note: &KeyNote,
    secret: &BackupSecret,
    tried: &mut BTreeSet<Hash>,
) -> Option<(StorageKey, Option<PathBuf>)> {
    let is_wanted = |key: &StorageKey| key.find(note.key).is_some();
    let lock = match secret {
        BackupSecret::Kit(seed) => {
            let open = |sealed: &String| StorageKey::open_with_kit(sealed, seed, &note.former);
            return Some((note.kits.values().filter_map(open).find(is_wanted)?, None));
        }
        BackupSecret::Passphrase(text) => KeyLock::Passphrase(text.clone()),
        BackupSecret::Keychain => KeyLock::Keychain,
    };
    [STORAGE_KEYS_FILE, KEYSTORE_FILE].iter().find_map(|name| {
        let file = place.join(name);
        // Each attempt is slow on purpose, and most backups have the same key file.
        tried.insert(hash_file(&file).ok()?).then_some(())?;
        let keys = Keystore::open_file(file.clone(), &lock).ok()?;
        Some((keys.storage_key().filter(is_wanted)?, Some(file)))
    })
}
