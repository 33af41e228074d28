//! Reads and writes files that the user names, with size limits and errors that name the path.

use crate::error::{ErrorCode, UserError};
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};

/// Maximum size of an input file: the limit for a document, and more than any evidence (`limits::EVIDENCE_BYTES`).
const MAX_FILE_BYTES: u64 = 64 * 1024 * 1024;

/// Reads a whole file of at most 64 MiB.
pub fn read_file(path: &Path) -> Result<Vec<u8>, UserError> {
    let bytes = read_up_to(path, MAX_FILE_BYTES)?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(UserError::new(ErrorCode::FileLarge)
            .with("path", path.display())
            .with("expected", "64 MiB"));
    }
    Ok(bytes)
}

/// Reads at most `max_bytes + 1` bytes, so that an endless input (`/dev/zero`) is detected as too large.
pub fn read_up_to(path: &Path, max_bytes: u64) -> Result<Vec<u8>, UserError> {
    let mut bytes = Vec::new();
    let file = std::fs::File::open(path);
    let read = file.and_then(|file| file.take(max_bytes + 1).read_to_end(&mut bytes));
    read.map_err(|error| UserError::file(path, &error))?;
    Ok(bytes)
}

/// Writes a file atomically. A pipe or device is written to directly.
pub fn write_file(path: &Path, bytes: &[u8]) -> Result<(), UserError> {
    let failed = |error: std::io::Error| UserError::file(path, &error);
    if path.exists() && !path.is_file() {
        return std::fs::write(path, bytes).map_err(failed);
    }
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(".part");
    let draft = path.with_file_name(name);
    let written = std::fs::File::create(&draft)
        .and_then(|mut file| file.write_all(bytes).and_then(|()| file.sync_all()))
        .and_then(|()| std::fs::rename(&draft, path));
    written.map_err(|error| {
        // Remove the partial file; if that fails, its `.part` suffix identifies it.
        let _ignored = std::fs::remove_file(&draft);
        failed(error)
    })
}

/// A temporary folder that is deleted on drop.
pub struct TempFolder(pub PathBuf);

impl TempFolder {
    /// Chooses an unused path; the folder itself is not created.
    pub fn create() -> Result<Self, UserError> {
        let path = std::env::temp_dir().join(format!("sealroad-{}", hex::encode(node::random::<8>()?)));
        Ok(Self(path))
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        // On failure the operating system cleans up its temporary folder.
        let _ignored = std::fs::remove_dir_all(&self.0);
    }
}
