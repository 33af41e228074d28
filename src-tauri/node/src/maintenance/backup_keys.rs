//! Finds the storage key of an encrypted backup, with a passphrase or a recovery kit.

use super::encrypted::EncryptedBackup;
use crate::cipher;
use crate::folder_encryption::STORAGE_KEYS_FILE;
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

/// The public storage key of a backup, and the storage key as it is sealed to recovery kits. `None` for a plain one.
fn readers(backup: &Path) -> Option<(Hash, Vec<String>)> {
    if let Ok(Some(earlier)) = EncryptedBackup::open(backup) {
        let readers = earlier.into_readers();
        return Some((readers.storage, Vec::from_iter(readers.kit)));
    }
    let public = cipher::public_key(backup).filter(|_| cipher::is_encrypted(backup))?;
    let kits = KeyNote::read(backup).map(|note| note.kits.into_values().collect());
    Some((public, kits.unwrap_or_default()))
}

/// Whether a backup opens only with a passphrase or a recovery kit.
#[must_use]
pub fn is_encrypted_backup(backup: &Path) -> bool {
    readers(backup).is_some()
}

/// The storage key of a backup, and the key file that a passphrase has opened for it. The backups beside it know a
/// later passphrase or kit, and make up for a damaged file.
#[must_use]
pub fn unlock_backup(backup: &Path, secret: &BackupSecret) -> Option<(StorageKey, Option<PathBuf>)> {
    let (public, _) = readers(backup)?;
    let beside = std::fs::read_dir(backup.join("..")).into_iter().flatten().flatten();
    let beside: BTreeSet<PathBuf> = beside.map(|entry| entry.path()).collect();
    let mut tried = BTreeSet::new();
    let mut places = std::iter::once(backup.to_path_buf()).chain(beside.into_iter().rev());
    places.find_map(|place| {
        let (_, kits) = readers(&place).filter(|(other, _)| *other == public)?;
        let is_wanted = |key: &StorageKey| key.public == public;
        let lock = match secret {
            BackupSecret::Kit(seed) => {
                let mut keys = kits.iter().filter_map(|sealed| StorageKey::open_with_kit(sealed, seed));
                return Some((keys.find(is_wanted)?, None));
            }
            BackupSecret::Passphrase(text) => KeyLock::Passphrase(text.clone()),
            BackupSecret::Keychain => KeyLock::Keychain,
        };
        [KEYSTORE_FILE, STORAGE_KEYS_FILE].iter().find_map(|name| {
            let file = place.join(name);
            // Each attempt is slow on purpose, and most backups have the same key file.
            tried.insert(hash_file(&file).ok()?).then_some(())?;
            let keys = Keystore::open_file(file.clone(), &lock).ok()?;
            Some((keys.storage_key().filter(is_wanted)?, Some(file)))
        })
    })
}
