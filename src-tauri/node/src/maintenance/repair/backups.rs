//! Finds in backups the blocks that a damaged ledger has lost. Like a peer's, they are validated by the caller.

use super::salvage::Salvage;
use crate::error::Result;
use crate::maintenance::encrypted::{EncryptedBackup, WorkFolder};
use crate::storage_key::StorageKey;
use ledger::Hash;
use std::path::{Path, PathBuf};

/// The backups in which a repair looks.
#[derive(Default)]
pub struct RepairBackups {
    /// The preferred first.
    pub paths: Vec<PathBuf>,
    /// Opens the encrypted ones.
    pub storage_key: Option<StorageKey>,
}

struct OpenBackup {
    /// Its place among the paths.
    position: usize,
    ledger: Salvage,
    /// After `ledger`, since Windows deletes no open file.
    _decrypted: Option<WorkFolder>,
}

/// Has one backup open at a time, since an encrypted one needs the room of a whole copy.
pub struct BackupBlocks<'a> {
    backups: &'a RepairBackups,
    data_folder: &'a Path,
    open: Option<OpenBackup>,
}

impl<'a> BackupBlocks<'a> {
    pub const fn new(backups: &'a RepairBackups, data_folder: &'a Path) -> Self {
        Self {
            backups,
            data_folder,
            open: None,
        }
    }

    /// Offers each backup of the damaged ledger to `take`, the open one first. Returns the one that it has accepted.
    pub fn find(
        &mut self,
        damaged: &Salvage,
        mut take: impl FnMut(&Salvage) -> Result<bool>,
    ) -> Result<Option<&'a Path>> {
        let paths = &self.backups.paths;
        let current = self.open.as_ref().map(|open| open.position);
        let others = (0..paths.len()).filter(|position| Some(*position) != current);
        for position in current.into_iter().chain(others) {
            if Some(position) != current {
                self.open = None;
                self.open = self
                    .open_at(position)?
                    .filter(|open| is_same_chain(damaged, &open.ledger));
            }
            if let Some(open) = &self.open
                && take(&open.ledger)?
            {
                return Ok(paths.get(position).map(PathBuf::as_path));
            }
        }
        Ok(None)
    }

    /// `None` if the backup is encrypted for a key that we lack, or its header is damaged.
    fn open_at(&self, position: usize) -> Result<Option<OpenBackup>> {
        let Some(path) = self.backups.paths.get(position) else {
            return Ok(None);
        };
        let decrypted = match (EncryptedBackup::open(path), &self.backups.storage_key) {
            (Ok(None), _) => None,
            (Ok(Some(backup)), Some(key)) if backup.is_for(key) => Some(backup.decrypt(key, self.data_folder)?),
            _ => return Ok(None),
        };
        Ok(Some(OpenBackup {
            position,
            ledger: Salvage::open(decrypted.as_ref().map_or(path.as_path(), WorkFolder::path)),
            _decrypted: decrypted,
        }))
    }
}

/// Whether both have the same block at the highest height that both can read. A backup from before an earlier restore
/// has valid blocks of another branch.
fn is_same_chain(damaged: &Salvage, backup: &Salvage) -> bool {
    let mut heights = (1..=damaged.newest_height().min(backup.newest_height())).rev();
    let ids = |height: u64| -> Option<(Hash, Hash)> { damaged.block_id(height).zip(backup.block_id(height)) };
    heights.find_map(ids).is_none_or(|(ours, theirs)| ours == theirs)
}
