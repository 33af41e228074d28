//! Stages a rebuilt ledger, swaps it in, and quarantines the damaged files.

use crate::error::{NodeError, Result};
use crate::folder::{LOG_SUFFIXES, remove_logs};
use crate::fs;
use crate::store::LEDGER_FILE;
use std::path::{Path, PathBuf};

/// The folder in which the ledger is rebuilt.
const STAGING_DIR: &str = "repair.part";
/// The folder that holds the damaged files until the repair is verified.
const QUARANTINE_DIR: &str = "damaged";

/// The staging folder of a ledger being rebuilt; deleted on drop.
pub struct StagedLedger(PathBuf);

impl StagedLedger {
    pub fn create(folder: &Path) -> Result<Self> {
        let path = folder.join(STAGING_DIR);
        let draft = Self(path);
        draft.clear();
        std::fs::create_dir_all(&draft.0).map_err(NodeError::io_at("make", &draft.0))?;
        Ok(draft)
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    fn clear(&self) {
        // A leftover only wastes space, and the next repair removes it.
        let _ignored = fs::remove_folder(&self.0);
    }

    /// Runs fsck on the staged ledger.
    pub fn verify(&self) -> Result<()> {
        let report = crate::fsck(&self.0)?;
        match report.faults.into_iter().find(|fault| fault.file == LEDGER_FILE) {
            Some(fault) => Err(NodeError::damaged(
                LEDGER_FILE,
                format!("what was made anew does not read back: {}", fault.description),
            )),
            None => Ok(()),
        }
    }

    /// Quarantines the damaged ledger and moves the staged one into its place.
    pub fn replace(&self, folder: &Path, quarantine: &Quarantine) -> Result<()> {
        quarantine.preserve(folder, LEDGER_FILE)?;
        let staged = self.0.join(LEDGER_FILE);
        fs::sync_file(&staged).map_err(NodeError::io_at("save", &staged))?;
        // The damaged file's WAL would be applied to the new file.
        remove_logs(folder, LEDGER_FILE)?;
        crate::folder::rename_durably(&staged, &folder.join(LEDGER_FILE))
    }
}

impl Drop for StagedLedger {
    fn drop(&mut self) {
        self.clear();
    }
}

/// The folder that holds the damaged files.
pub struct Quarantine(PathBuf);

impl Quarantine {
    /// Picks the first unused folder name, so that an earlier repair's files are never overwritten.
    pub fn in_folder(folder: &Path) -> Self {
        let named = (2..).map(|number: u32| folder.join(format!("{QUARANTINE_DIR}-{number}")));
        let mut names = std::iter::once(folder.join(QUARANTINE_DIR)).chain(named);
        Self(
            names
                .find(|path| !path.exists())
                .unwrap_or_else(|| folder.join(QUARANTINE_DIR)),
        )
    }

    /// Preserves a database with its logs, as hard links if possible and as copies otherwise.
    pub fn preserve(&self, folder: &Path, name: &str) -> Result<()> {
        std::fs::create_dir_all(&self.0).map_err(NodeError::io_at("make", &self.0))?;
        for part in ["", LOG_SUFFIXES[0], LOG_SUFFIXES[1]] {
            let name = format!("{name}{part}");
            let from = folder.join(&name);
            let to = self.0.join(&name);
            if !from.exists() || std::fs::hard_link(&from, &to).is_ok() {
                continue;
            }
            fs::copy(&from, &to).map_err(NodeError::io(format!("copy {name}")))?;
        }
        Ok(())
    }

    /// Deletes the folder if the repair is verified; otherwise returns its path.
    pub fn finish(self, verified: bool) -> Result<Option<PathBuf>> {
        if !self.0.exists() {
            return Ok(None);
        }
        if !verified {
            return Ok(Some(self.0));
        }
        fs::remove_folder(&self.0).map_err(NodeError::io_at("remove", &self.0))?;
        Ok(None)
    }
}
