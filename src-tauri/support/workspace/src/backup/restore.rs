//! Restores a backup, plain or encrypted.

use super::require_whole;
use base::error::{ErrorCode, Result, UserError};
use ledger::SecretKey;
use node::{BackupSecret, DataFolder, EncryptedBackup, KEYSTORE_FILE, LocalStore, Loss};
use std::path::Path;

/// Restores into a folder without a ledger, and returns what the backup lacks. `store` is the folder's, if it is open;
/// it gets the storage key. `secret` is called only for an encrypted backup.
pub fn restore(
    backup: &Path,
    folder: &DataFolder,
    store: Option<&LocalStore>,
    only_whole: bool,
    secret: impl FnOnce() -> Result<BackupSecret>,
) -> Result<Vec<Loss>> {
    let at_folder = |error: node::NodeError| UserError::from(error).at("folder");
    let restore_plain = |plain: &Path| {
        if only_whole {
            require_whole(plain).map_err(|error| error.at("folder"))?;
        }
        node::restore(plain, folder.path(), store).map_err(at_folder)
    };
    let Some(encrypted) = EncryptedBackup::open(backup).map_err(at_folder)? else {
        return restore_plain(backup);
    };
    let secret = secret()?;
    let (key, opened_by) = encrypted.unlock(&secret).ok_or(ErrorCode::BackupWrongSecret)?;
    let plain = encrypted.decrypt(&key, folder.path()).map_err(at_folder)?;
    if !plain.path().join("ledger.db").exists() {
        return Err(ErrorCode::BackupLedgerDamaged.at("folder"));
    }
    let key_file = folder.path().join(KEYSTORE_FILE);
    let had_keys = key_file.exists();
    let lacking = restore_plain(plain.path())?;
    // What has opened the backup must open the restored folder too, even if it is newer than the backup.
    if matches!(secret, BackupSecret::Passphrase(_)) && !had_keys && (opened_by != backup || !key_file.exists()) {
        node::fs::remove_file(&key_file)
            .and_then(|()| node::fs::copy(&opened_by.join(KEYSTORE_FILE), &key_file))
            .map_err(|error| UserError::file(&key_file, &error))?;
    }
    let hand_over = |store: &LocalStore| {
        store.use_storage_key(Some(key));
        match &secret {
            BackupSecret::Kit(seed) => store.admit_kit(&SecretKey::from_seed(seed).public()),
            BackupSecret::Passphrase(_) => Ok(()),
        }
    };
    match store {
        Some(store) => hand_over(store)?,
        None => hand_over(&LocalStore::open(folder)?)?,
    }
    Ok(lacking)
}
