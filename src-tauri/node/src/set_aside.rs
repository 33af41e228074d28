//! The copies of its data that a rollback or a repair has left in a data folder, for an erasure to reach them.

use crate::error::{NodeError, Result};
use crate::folder::remove_database;
use crate::fs;
use crate::snapshot::{MANIFEST_FILE, sync_folder};
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use crate::views::VIEWS_FILE;
use std::path::{Path, PathBuf};

/// How the names of their folders begin.
const PREFIXES: [&str; 2] = ["set-aside-", "damaged"];

/// A copy that has private values.
#[derive(Debug)]
pub struct SetAside {
    /// The name of its folder.
    pub name: String,
    path: PathBuf,
}

impl SetAside {
    /// Those of a data folder, by name.
    ///
    /// # Errors
    /// If the folder cannot be read.
    pub fn list(folder: &Path) -> Result<Vec<Self>> {
        let mut found = Vec::new();
        for entry in std::fs::read_dir(folder).map_err(NodeError::io_at("read", folder))? {
            let entry = entry.map_err(NodeError::io_at("read", folder))?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let path = entry.path();
            if PREFIXES.iter().any(|prefix| name.starts_with(prefix)) && path.join(LOCAL_STORE_FILE).exists() {
                found.push(Self { name, path });
            }
        }
        found.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(found)
    }

    /// Opens its local store for reading.
    ///
    /// # Errors
    /// If that is damaged, has another key, or is of a later version.
    pub fn local_store(&self) -> Result<LocalStore> {
        LocalStore::open_read_only(&self.path)?.ok_or_else(|| NodeError::NoLedger(self.path.clone()))
    }

    /// Deletes all that can hold a private value, so that no rollback can bring the copy back. Its signed records and
    /// its keys stay, since they may exist nowhere else.
    ///
    /// # Errors
    /// If a file cannot be deleted. The copy is then still listed.
    pub fn delete_private_data(&self) -> Result<()> {
        let failed = || NodeError::io_at("remove", &self.path);
        for name in ["documents", "sample"] {
            fs::remove_folder(&self.path.join(name)).map_err(failed())?;
        }
        for name in [MANIFEST_FILE.to_owned(), format!("{LOCAL_STORE_FILE}-wal")] {
            fs::remove_file(&self.path.join(name)).map_err(failed())?;
        }
        remove_database(&self.path, VIEWS_FILE)?;
        remove_database(&self.path, LOCAL_STORE_FILE)?;
        sync_folder(&self.path)
    }
}
