//! Temporary folders.

use std::hash::{BuildHasher, RandomState};
use std::path::{Path, PathBuf};

/// A folder that is removed on drop.
pub struct TempFolder(pub PathBuf);

impl TempFolder {
    /// Creates an empty folder with `name` in its name.
    pub fn new(name: &str) -> Self {
        Self::inside(&std::env::temp_dir(), name)
    }

    /// Like [`Self::new`], below `parent`.
    pub fn inside(parent: &Path, name: &str) -> Self {
        crate::avoid_midnight();
        let path = parent.join(format!("sealroad-{name}-{:016x}", RandomState::new().hash_one(name)));
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    /// Its path.
    pub fn path(&self) -> &Path {
        &self.0
    }

    /// The path of an entry.
    pub fn join(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// The path of an entry, for a command line or a call.
    pub fn path_of(&self, name: &str) -> String {
        self.join(name).display().to_string()
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        // On Windows a file may still be open.
        let _removed = std::fs::remove_dir_all(&self.0);
    }
}
