//! Finds the backups for a repair, and brings private values and documents back from them or gives them up.

use base::error::{ErrorCode, Result};
use node::{
    BackupSecret, BackupSources, DataFolder, EncryptedBackup, FsckFault, FsckReport, Invitation, KeyLock, Keystore,
    LocalStore, Loss, MendedStore, NodeError, RepairBackups, RepairReport,
};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use workspace::backup::{self, BACKUP_FOLDER, EXTENSION, list_folder, losses};
use workspace::records::profiles;

/// What a repair has mended before it looks at the ledger.
pub struct MendedFiles {
    corrected: Vec<FsckFault>,
    store: Option<MendedStore>,
}

impl MendedFiles {
    /// Adds it to the report of the same repair.
    pub fn add_to(self, report: &mut RepairReport) {
        report.before.extend(self.corrected);
        if let Some(store) = self.store {
            store.add_to(report);
        }
    }
}

/// Where a repair looks for lost data, and what becomes of the rest.
pub struct LostDataPlan {
    backups: Vec<PathBuf>,
    gives_up: bool,
}

impl LostDataPlan {
    /// `from` is a backup, or a folder of backups, besides those that the data folder knows of.
    ///
    /// # Errors
    /// If there is no backup.
    pub fn new(from: Option<&Path>, gives_up: bool) -> Result<Self> {
        let backups = from.map_or(Ok(Vec::new()), backups_at)?;
        match from {
            Some(from) if backups.is_empty() => {
                Err(ErrorCode::BackupNotFound.at("backup").with("path", from.display()))
            }
            _ => Ok(Self { backups, gives_up }),
        }
    }

    /// The backups that may have blocks which the ledger has lost.
    #[must_use]
    pub fn for_blocks(&self, folder: &DataFolder, store: &LocalStore) -> RepairBackups {
        let reachable = known_places(folder, store).filter_map(|place| backups_at(&place).ok());
        RepairBackups {
            paths: self.backups.iter().cloned().chain(reachable.flatten()).collect(),
            storage_key: store.storage_key(),
        }
    }

    /// Opens the keys. A key file that is lost or damaged is first replaced by that of a backup.
    ///
    /// # Errors
    /// If the passphrase opens neither.
    pub fn open_keys(&self, folder: &DataFolder, passphrase: &str) -> Result<Keystore> {
        let open = || Keystore::open(folder, &KeyLock::Passphrase(passphrase.to_owned()));
        let failure = match open() {
            Ok(keys) => return Ok(keys),
            Err(failure) => failure,
        };
        let own = backups_at(&folder.path().join(BACKUP_FOLDER)).unwrap_or_default();
        let candidates = newest_first([self.backups.clone(), own].concat());
        let secret = BackupSecret::Passphrase(passphrase.to_owned());
        let intact = candidates.iter().find_map(|backup| {
            let unlocked = node::unlock_backup(backup, folder.path(), &secret)?;
            unlocked.key_file.filter(|_| unlocked.key.is_of(folder.path()))
        });
        match intact {
            Some(intact) if Keystore::replace_damaged(folder, &intact)? => Ok(open()?),
            _ if matches!(failure, NodeError::WrongPassphrase) => Err(failure.into()),
            _ => Err(ErrorCode::RepairKeyFile.into()),
        }
    }

    /// Corrects single damaged bytes, rebuilds the local store if it is still damaged, and opens it. The ledger must be
    /// closed.
    ///
    /// # Errors
    /// If the data folder is locked, or cannot be written.
    pub fn mend_files(&self, folder: &DataFolder, store: &LocalStore) -> Result<MendedFiles> {
        let backups = newest_first(self.for_blocks(folder, store).paths);
        let mended = store.while_closed(|| {
            Ok(MendedFiles {
                corrected: node::correct_damaged_bytes(folder.path())?,
                store: node::mend_local_store(folder.path(), &backups)?,
            })
        })?;
        if mended.store.as_ref().is_some_and(MendedStore::has_gaps) {
            store.ask_peers_again()?;
        }
        Ok(mended)
    }

    /// Deals with the losses in the report of a closed ledger, and updates it. Returns how many came back.
    ///
    /// # Errors
    /// If the data folder cannot be read or written.
    pub fn run(self, folder: &DataFolder, store: &LocalStore, report: &mut FsckReport) -> Result<usize> {
        let mut count = 0;
        if has_lost_values(report) {
            let backups = self.with_known_backups(folder, store)?;
            count += recover_from(&backups, folder, store, report)?;
            for backup in backups
                .iter()
                .filter_map(|path| EncryptedBackup::open(path).ok().flatten())
            {
                match store.storage_key() {
                    _ if !has_lost_values(report) => break,
                    Some(key) if backup.is_for(&key) => {
                        let plain = backup.decrypt(&key, folder.path())?;
                        count += recover_from(&[plain.path().to_path_buf()], folder, store, report)?;
                    }
                    // Nothing is given up because the passphrase is missing.
                    None if self.gives_up && store.is_protected() => return Err(ErrorCode::Locked.into()),
                    _ => {}
                }
            }
            if self.gives_up {
                node::give_up(folder, store, &report.losses)?;
                *report = node::fsck(folder.path())?;
            } else if has_lost_values(report) && Invitation::load(folder.path())?.is_some() {
                store.ask_peers_again()?;
            }
        }
        losses::save(store, &report.losses);
        Ok(count)
    }

    fn with_known_backups(&self, folder: &DataFolder, store: &LocalStore) -> Result<Vec<PathBuf>> {
        let mut backups = self.backups.clone();
        for place in known_places(folder, store) {
            match backups_at(&place) {
                Ok(found) => backups.extend(found),
                // Nothing is given up because a drive is not connected.
                Err(error) if self.gives_up => return Err(error),
                Err(error) => tracing::warn!(code = error.code, "a folder of backups cannot be read"),
            }
        }
        Ok(backups)
    }
}

/// Their names order them only within one folder.
fn newest_first(mut backups: Vec<PathBuf>) -> Vec<PathBuf> {
    let written = |path: &PathBuf| std::fs::metadata(path.join("desk.db")).and_then(|data| data.modified());
    backups.sort_by_cached_key(|path| Reverse(written(path).ok()));
    backups
}

/// The data folder's own backups, and the daily ones.
fn known_places(folder: &DataFolder, store: &LocalStore) -> impl Iterator<Item = PathBuf> {
    let own = Some(folder.path().join(BACKUP_FOLDER)).filter(|own| own.exists());
    let daily = backup::daily::load(store).folder;
    own.into_iter().chain(daily.map(PathBuf::from))
}

fn has_lost_values(report: &FsckReport) -> bool {
    report.losses.iter().any(|loss| !matches!(loss, Loss::File(_)))
}

/// Takes what plain backups hold, and returns how many losses came back.
fn recover_from(
    backups: &[PathBuf],
    folder: &DataFolder,
    store: &LocalStore,
    report: &mut FsckReport,
) -> Result<usize> {
    let sources = BackupSources::open(backups);
    let mut count = 0;
    // That a document is lost shows only once its attachment is back.
    for _ in 0..2 {
        let recovered = sources.recover(folder, store, &report.losses)?;
        if recovered.records.is_empty() && recovered.documents == 0 {
            break;
        }
        count += recovered.records.len() + recovered.documents;
        profiles::mark_names_outdated(store, &recovered.records)?;
        *report = node::fsck(folder.path())?;
    }
    Ok(count)
}

/// The backups in a folder and its subfolders, and the folder itself if it is one.
fn backups_at(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut backups = Vec::new();
    for (name, _) in list_folder(folder)? {
        if name.ends_with(EXTENSION) {
            backups.push(folder.join(name));
        } else if ["desk.db", "desk.db.enc", "documents"].contains(&name.as_str()) {
            backups.push(folder.to_path_buf());
        }
    }
    backups.extend(
        backup::search::backups_in(folder)
            .into_iter()
            .map(|found| PathBuf::from(found.path)),
    );
    backups.sort();
    backups.dedup();
    backups.reverse();
    Ok(backups)
}
