//! Content-addressed store for the files that records reference by SHA-256, complete or partially downloaded. All are
//! sealed except product pictures, which are public to anyone who sees their listing.

use crate::cipher;
use crate::document_cipher::{self, DocumentFile, key_for_documents};
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, write_atomic};
use crate::storage_key::StorageKey;
use ledger::Hash;
use ledger::sealing::{self, SealError};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};
use transport::MAX_CHUNK_BYTES;
use zeroize::Zeroizing;

/// Subfolder for partial downloads.
const PARTIAL_DIR: &str = "coming";
/// In pixels.
const MAX_PICTURE_SIDE: usize = 5_000;

/// Seals a document's content to the X25519 keys of its readers (section 11 of `docs/protocol.md`).
///
/// # Errors
/// Outer error: the operating system has no randomness. Inner error: no reader, a duplicate reader or an unusable key.
pub fn seal(content: &[u8], readers: &[[u8; 32]]) -> Result<Result<Vec<u8>, SealError>> {
    let key = Zeroizing::new(crate::random::<32>()?);
    let mut random = StdRng::from_seed(crate::random()?);
    Ok(sealing::seal(content, &key, readers, &mut random))
}

/// A product picture's MIME type, from its magic bytes; `None` if the format is unsupported, it exceeds one response, or
/// it has more pixels than a phone can decode.
#[must_use]
pub fn picture_type(bytes: &[u8]) -> Option<&'static str> {
    let found = match bytes {
        [0xFF, 0xD8, 0xFF, ..] => "image/jpeg",
        [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1A, b'\n', ..] => "image/png",
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => "image/webp",
        _ => return None,
    };
    let is_huge = imagesize::blob_size(bytes).is_ok_and(|size| size.width.max(size.height) > MAX_PICTURE_SIDE);
    (bytes.len() as u64 <= MAX_CHUNK_BYTES && !is_huge).then_some(found)
}

/// The `documents` folder: one file per document, named by its hash.
#[derive(Clone, Debug)]
pub struct BlobStore(PathBuf);

impl BlobStore {
    /// The blob store of a data folder.
    #[must_use]
    pub fn for_folder(folder: &DataFolder) -> Self {
        Self::in_folder(folder.path())
    }

    /// The blob store of the data folder at this path.
    #[must_use]
    pub fn in_folder(folder: &Path) -> Self {
        Self(folder.join("documents"))
    }

    fn path(&self, hash: &Hash) -> PathBuf {
        let name = hash.to_string();
        self.0.join(&name[..2]).join(name)
    }

    fn open(&self, hash: &Hash) -> std::io::Result<DocumentFile> {
        DocumentFile::open(&self.path(hash), *hash)
    }

    fn storage_key(&self) -> Result<Option<StorageKey>> {
        cipher::current_key(cipher::home_of(&self.0))
    }

    /// Stores a document durably.
    pub fn put(&self, bytes: &[u8]) -> Result<Hash> {
        let hash = Hash::of(bytes);
        if !self.path(&hash).exists() {
            self.write(&hash, bytes, self.storage_key()?.as_ref())?;
        }
        Ok(hash)
    }

    fn write(&self, hash: &Hash, bytes: &[u8], storage_key: Option<&StorageKey>) -> Result<()> {
        let path = self.path(hash);
        let failed = |action: &str| NodeError::io(format!("{action} document {hash}"));
        std::fs::create_dir_all(path.parent().unwrap_or(&self.0)).map_err(failed("make the folder of"))?;
        let encrypted = key_for_documents(storage_key).map(|key| document_cipher::encrypt(key, hash, bytes));
        let encrypted = encrypted.transpose().map_err(failed("encrypt"))?;
        write_atomic(&path, encrypted.as_deref().unwrap_or(bytes))
    }

    /// Rewrites, one by one, the documents that are not kept as under this storage key. A damaged one is left to `fsck`.
    pub(crate) fn convert(&self, storage_key: Option<&StorageKey>) -> Result<()> {
        let key = key_for_documents(storage_key);
        for hash in self.list()? {
            if self.open(&hash).is_ok_and(|file| !file.is_under(key))
                && let Ok(Some(bytes)) = self.get(&hash)
            {
                self.write(&hash, &bytes, storage_key)?;
            }
        }
        Ok(())
    }

    /// A document, if we hold it.
    ///
    /// # Errors
    /// If the read fails or the content does not match the hash.
    pub fn get(&self, hash: &Hash) -> Result<Option<Vec<u8>>> {
        let Some(bytes) = self.read_chunk(hash, 0, u64::MAX)? else {
            return Ok(None);
        };
        if Hash::of(&bytes) != *hash {
            return Err(NodeError::damaged(
                "documents",
                format!("document {hash} has other content than its name says"),
            ));
        }
        Ok(Some(bytes))
    }

    /// The product picture with this hash; `None` for a sealed document.
    pub fn picture(&self, hash: &Hash) -> Result<Option<Vec<u8>>> {
        let bytes = self.read_chunk(hash, 0, MAX_CHUNK_BYTES + 1)?;
        let is_picture = |bytes: &Vec<u8>| picture_type(bytes).is_some() && Hash::of(bytes) == *hash;
        Ok(bytes.filter(is_picture))
    }

    /// The size of a complete document, in bytes.
    #[must_use]
    pub fn size(&self, hash: &Hash) -> Option<u64> {
        self.open(hash).and_then(|file| file.size()).ok()
    }

    /// Reads at most `length` bytes from `offset` of a complete document; empty past its end, `None` if it is absent.
    pub fn read_chunk(&self, hash: &Hash, offset: u64, length: u64) -> Result<Option<Vec<u8>>> {
        match self.open(hash).and_then(|file| file.read(offset, length)) {
            Ok(chunk) => Ok(Some(chunk)),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(NodeError::io(format!("read document {hash}"))(error)),
        }
    }

    /// Deletes a document, complete or partial, if it exists.
    ///
    /// # Errors
    /// It cannot be deleted.
    pub fn delete(&self, hash: &Hash) -> Result<()> {
        remove_if_exists(&self.path(hash), hash)?;
        self.delete_partial(hash)
    }

    /// Deletes a partial download; a complete document is not affected.
    ///
    /// # Errors
    /// If the file cannot be deleted.
    pub fn delete_partial(&self, hash: &Hash) -> Result<()> {
        remove_if_exists(&self.partial_path(hash), hash)
    }

    fn partial_path(&self, hash: &Hash) -> PathBuf {
        self.0.join(PARTIAL_DIR).join(format!("{hash}.part"))
    }

    /// The number of bytes downloaded so far.
    #[must_use]
    pub fn partial_size(&self, hash: &Hash) -> u64 {
        std::fs::metadata(self.partial_path(hash)).map_or(0, |file| file.len())
    }

    /// Durably appends a chunk to a partial download.
    pub fn append_chunk(&self, hash: &Hash, chunk: &[u8]) -> Result<()> {
        let path = self.partial_path(hash);
        let failed = || NodeError::io(format!("write document {hash}"));
        std::fs::create_dir_all(path.parent().unwrap_or(&self.0)).map_err(failed())?;
        let file = crate::fs::private().append(true).create(true).open(&path);
        let mut file = file.map_err(failed())?;
        file.write_all(chunk)
            .and_then(|()| crate::fs::sync(&file))
            .map_err(failed())
    }

    /// Completes a download if its content matches the hash; otherwise deletes it and returns false.
    ///
    /// # Errors
    /// If it cannot be read or stored.
    pub fn finish_download(&self, hash: &Hash) -> Result<bool> {
        let partial = self.partial_path(hash);
        let bytes = std::fs::read(&partial).map_err(NodeError::io_at("read", &partial))?;
        let is_complete = Hash::of(&bytes) == *hash;
        if is_complete {
            self.write(hash, &bytes, self.storage_key()?.as_ref())?;
        }
        self.delete_partial(hash)?;
        Ok(is_complete)
    }

    /// Whether a complete document matches its hash.
    pub fn is_intact(&self, hash: &Hash) -> Result<bool> {
        let bytes = self.open(hash).and_then(|file| file.read(0, u64::MAX));
        Ok(Hash::of(&bytes.map_err(NodeError::io_at("read", &self.path(hash)))?) == *hash)
    }

    /// The hashes of all complete documents, sorted.
    ///
    /// # Errors
    /// The folder cannot be read.
    pub fn list(&self) -> Result<Vec<Hash>> {
        let mut found = Vec::new();
        for folder in entries(&self.0)? {
            let hash = |file: &PathBuf| file.file_name()?.to_str()?.parse::<Hash>().ok();
            found.extend(entries(&folder)?.iter().filter_map(hash));
        }
        found.sort_unstable();
        Ok(found)
    }
}

/// The paths in a folder; none if it is no folder.
fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let listed: std::io::Result<Vec<PathBuf>> =
        std::fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    match listed {
        Err(error) if error.kind() == ErrorKind::NotFound || folder.is_file() => Ok(Vec::new()),
        other => other.map_err(NodeError::io_at("read", folder)),
    }
}

fn remove_if_exists(path: &Path, hash: &Hash) -> Result<()> {
    crate::fs::remove_file(path).map_err(NodeError::io(format!("delete document {hash}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bad_download_leaves_existing_document_intact() {
        let folder = std::env::temp_dir().join(format!("sealroad-pieces-{}", std::process::id()));
        let documents = BlobStore::in_folder(&folder);
        let hash = documents.put(b"a bill of lading").unwrap();
        documents.append_chunk(&hash, b"junk").unwrap();
        assert!(!documents.finish_download(&hash).unwrap());
        assert_eq!((documents.partial_size(&hash), documents.size(&hash)), (0, Some(16)));
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
