//! Reads and writes files that the user names, with size limits and errors that name the path.

use crate::convert::{encode_base64, saturating_u32};
use crate::error::{ErrorCode, Result, UserError};
use crate::platform;
use crate::replies::GeneratedFile;
use encoding_rs::{Encoding, UTF_8};
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};

/// Maximum size of an input file: the limit for a document, and more than any evidence (`limits::EVIDENCE_BYTES`).
const MAX_FILE_BYTES: u64 = 64 * 1024 * 1024;

/// Reads a whole file of at most 64 MiB.
pub fn read_file(path: &Path) -> Result<Vec<u8>> {
    let bytes = read_up_to(path, MAX_FILE_BYTES)?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(ErrorCode::FileLarge
            .with("path", path.display())
            .with("expected", "64 MiB"));
    }
    Ok(bytes)
}

/// Reads at most `max_bytes + 1` bytes, so that an endless input (`/dev/zero`) is detected as too large.
pub fn read_up_to(path: &Path, max_bytes: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let file = std::fs::File::open(path);
    let read = file.and_then(|file| file.take(max_bytes + 1).read_to_end(&mut bytes));
    read.map_err(|error| UserError::file(path, &error))?;
    Ok(bytes)
}

/// Reads a text in UTF-8, or in the UTF-16 that Windows PowerShell writes with `>`.
pub fn read_text(path: &Path) -> Result<String> {
    let bytes = read_file(path)?;
    // Elsewhere 0.1.0 took the byte order mark of UTF-8 for a part of a passphrase, and keys may be sealed with it.
    let marked = Encoding::for_bom(&bytes).filter(|(encoding, _)| cfg!(windows) || *encoding != UTF_8);
    let (encoding, start) = marked.unwrap_or((UTF_8, 0));
    let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[start..]);
    let invalid = || std::io::Error::new(std::io::ErrorKind::InvalidData, "neither UTF-8 nor UTF-16");
    Ok(text.ok_or_else(|| UserError::file(path, &invalid()))?.into_owned())
}

/// Writes a file atomically. A pipe or device is written to directly.
pub fn write_file(path: &Path, bytes: &[u8]) -> Result<()> {
    let failed = |error: std::io::Error| UserError::file(path, &error);
    if path.exists() && !path.is_file() {
        return std::fs::write(path, bytes).map_err(failed);
    }
    let mut name = path.file_name().unwrap_or_default().to_owned();
    // Another program may be writing the same file.
    name.push(format!(".{}.part", hex::encode(node::random::<4>()?)));
    let draft = path.with_file_name(name);
    let written = std::fs::File::create(&draft)
        .and_then(|mut file| file.write_all(bytes).and_then(|()| node::fs::sync(&file)))
        .and_then(|()| node::fs::rename(&draft, path));
    written.map_err(|error| {
        // Remove the partial file; if that fails, its `.part` suffix identifies it.
        remove_partial(&draft);
        failed(error)
    })
}

/// A temporary folder that is deleted on drop.
pub struct TempFolder(pub PathBuf);

impl TempFolder {
    /// Chooses an unused path; the folder itself is not created.
    pub fn create() -> Result<Self> {
        let path = std::env::temp_dir().join(format!("sealroad-{}", hex::encode(node::random::<8>()?)));
        Ok(Self(path))
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        // On failure the operating system cleans up its temporary folder.
        if let Err(error) = node::fs::remove_folder(&self.0) {
            tracing::warn!(kind = ?error.kind(), "a temporary folder could not be removed");
        }
    }
}

/// Writes a new file that only the user can read. Never overwrites, and removes a partial file on failure.
pub fn write_new_file(path: &Path, bytes: &[u8]) -> Result<()> {
    let file = node::fs::private().create_new(true).open(path);
    let mut file = file.map_err(|error| match error.kind() {
        std::io::ErrorKind::AlreadyExists => ErrorCode::KeysFileExists.at("to").with("path", path.display()),
        _ => UserError::file(path, &error).at("to"),
    })?;
    let written = file.write_all(bytes).and_then(|()| node::fs::sync(&file));
    written.map_err(|error| {
        // If removal fails too, the write error still reports the incomplete file.
        remove_partial(path);
        UserError::file(path, &error).at("to")
    })
}

pub fn remove_partial(path: &Path) {
    if let Err(error) = node::fs::remove_file(path) {
        tracing::warn!(kind = ?error.kind(), "a partly written file could not be removed");
    }
}

impl GeneratedFile {
    /// A file whose content travels in the reply.
    pub fn inline(name: String, content: &[u8]) -> Self {
        Self {
            name: platform::portable_name(&name),
            content: encode_base64(content),
            path: None,
            size: saturating_u32(content.len() as u64),
        }
    }

    /// A file that has been written to `path`.
    pub fn saved(path: &Path, size: u64) -> Self {
        Self {
            name: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
            content: String::new(),
            path: Some(path.display().to_string()),
            size: saturating_u32(size),
        }
    }
}
