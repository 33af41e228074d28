//! Backup and restore, the consistency check (fsck), repair, and the way back from an update.

pub mod backup;
pub mod backup_contents;
pub mod backup_keys;
pub mod encrypted;
pub mod file_cipher;
pub mod fsck;
pub mod losses;
pub mod moving;
pub mod recovery;
pub mod repair;
pub mod rollback;
mod rollback_plan;

use crate::error::Result;
use crate::runtime::Node;
use std::path::Path;

impl Node {
    /// Writes a backup to a path that does not exist yet, and verifies it by reading it back. Returns what it lacks,
    /// because that is damaged or missing here.
    ///
    /// # Errors
    /// If it cannot be written or fails verification.
    pub fn backup(&self, to: &Path) -> Result<Vec<losses::Loss>> {
        self.with_driver(|driver| driver.flush())?;
        backup::write(&self.folder, to)
    }

    /// Runs a consistency check of all stored data.
    ///
    /// # Errors
    /// The ledger cannot be opened at all.
    pub fn fsck(&self) -> Result<fsck::FsckReport> {
        self.with_driver(|driver| driver.flush())?;
        self.wait_for_views();
        fsck::fsck(&self.folder)
    }
}
