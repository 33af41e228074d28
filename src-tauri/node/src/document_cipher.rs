//! Encrypts the files in `documents` under the storage key (decision 0091).
//!
//! A document is sealed to the reading key, which a replaced passphrase or kit still finds in an earlier backup. So
//! once a folder has replaced its storage key, a file is that key's name and the document under XChaCha20. The
//! document's hash is its nonce and its checksum. Like a database, a file is read as it is found.

use crate::cipher;
use crate::storage_key::StorageKey;
use chacha20::XChaCha20;
use chacha20::cipher::{KeyIvInit as _, StreamCipher as _, StreamCipherSeek as _};
use ledger::Hash;
use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;

const HEADER_BYTES: u64 = 32;

/// The key under which a folder with this storage key keeps its documents. Whoever has its first storage key has the
/// reading key too, so that one would add nothing.
pub(crate) fn key_for_documents(storage: Option<&StorageKey>) -> Option<&StorageKey> {
    storage.filter(|key| !key.is_first())
}

fn apply_keystream(key: &StorageKey, hash: &Hash, offset: u64, bytes: &mut [u8]) -> io::Result<()> {
    let nonce = hash.0.first_chunk::<24>().copied().unwrap_or_default();
    let mut stream = XChaCha20::new(&(*key.documents()).into(), &nonce.into());
    stream.try_seek(offset).map_err(|_| io::ErrorKind::FileTooLarge)?;
    let applied = stream.try_apply_keystream(bytes);
    applied.map_err(|_| io::ErrorKind::FileTooLarge.into())
}

/// The file of the document with this hash.
pub(crate) fn encrypt(key: &StorageKey, hash: &Hash, document: &[u8]) -> io::Result<Vec<u8>> {
    let mut file = [key.public.0.as_slice(), document].concat();
    apply_keystream(key, hash, 0, file.split_at_mut(key.public.0.len()).1)?;
    Ok(file)
}

/// The open file of a document.
pub(crate) struct DocumentFile {
    file: File,
    hash: Hash,
    key: Option<StorageKey>,
}

impl DocumentFile {
    pub(crate) fn open(path: &Path, hash: Hash) -> io::Result<Self> {
        let file = File::open(path)?;
        let mut header = Vec::new();
        (&file).take(HEADER_BYTES).read_to_end(&mut header)?;
        let public = header.try_into().ok().map(Hash);
        let key = public.and_then(|public| cipher::unlocked(&public).ok());
        Ok(Self { file, hash, key })
    }

    pub(crate) fn is_under(&self, key: Option<&StorageKey>) -> bool {
        self.key.as_ref().map(|own| own.public) == key.map(|other| other.public)
    }

    const fn start(&self) -> u64 {
        if self.key.is_some() { HEADER_BYTES } else { 0 }
    }

    /// That of the document.
    pub(crate) fn size(&self) -> io::Result<u64> {
        Ok(self.file.metadata()?.len().saturating_sub(self.start()))
    }

    /// At most `length` bytes of the document from `offset`.
    pub(crate) fn read(&self, offset: u64, length: u64) -> io::Result<Vec<u8>> {
        let length = length.min(self.size()?.saturating_sub(offset));
        let mut bytes = Vec::with_capacity(usize::try_from(length).unwrap_or_default());
        if length == 0 {
            return Ok(bytes);
        }
        (&self.file).seek(SeekFrom::Start(self.start() + offset))?;
        (&self.file).take(length).read_to_end(&mut bytes)?;
        if let Some(key) = &self.key {
            apply_keystream(key, &self.hash, offset, &mut bytes)?;
        }
        Ok(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_part_of_an_encrypted_document_can_be_read() {
        let key = StorageKey::generate(None).unwrap();
        let document = Vec::from_iter(0..=255_u8);
        let hash = Hash::of(&document);
        let path = std::env::temp_dir().join(format!("sealroad-document-{}", key.public));
        let stored = encrypt(&key, &hash, &document).unwrap();
        assert!(!stored.ends_with(&document));
        std::fs::write(&path, stored).unwrap();
        let file = DocumentFile::open(&path, hash).unwrap();
        assert_eq!(file.size().unwrap(), 256);
        assert_eq!(file.read(70, 100).unwrap(), document[70..170]);
        assert_eq!(file.read(200, u64::MAX).unwrap(), document[200..]);
        assert!(file.read(u64::MAX, 1).unwrap().is_empty());
        drop(file);
        std::fs::remove_file(&path).unwrap();
    }
}
