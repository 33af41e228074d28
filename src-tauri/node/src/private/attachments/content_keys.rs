//! The content keys of documents. A document is sealed once, before it is signed, so other devices are sent its key;
//! each keeps it sealed to its own reading key.

use super::AttachmentIndex;
use crate::blob_store::seal;
use crate::error::{NodeError, Result};
use ledger::Hash;
use ledger::sealing::{self, RecipientSecret};
use serde_json::Value;
use zeroize::Zeroizing;

/// Namespace of the sealed content keys, by the document's hash.
const KEYS_SPACE: &str = "document-keys";

impl AttachmentIndex {
    /// The content key of a document; `None` if we were not sent it and cannot open the document.
    pub fn content_key(&self, hash: &Hash, secret: &RecipientSecret) -> Result<Option<Zeroizing<[u8; 32]>>> {
        let stored = self.local_store.get(KEYS_SPACE, &hash.to_string())?;
        let opened = stored.and_then(|sealed| sealing::open(sealed.as_str()?.as_bytes(), secret).ok());
        if let Some(key) = opened.and_then(|bytes| <[u8; 32]>::try_from(bytes.as_slice()).ok()) {
            return Ok(Some(Zeroizing::new(key)));
        }
        // A damaged document is reported by fsck.
        let document = self.documents.get(hash).ok().flatten();
        let Some(key) = document.and_then(|document| sealing::content_key(&document, secret).ok()) else {
            return Ok(None);
        };
        let sealed = Value::String(self.seal_key(&key, secret)?);
        self.local_store.put(KEYS_SPACE, &hash.to_string(), &sealed)?;
        Ok(Some(key))
    }

    /// Lets `own` open a document that only `former`, an earlier reading key of this device, opens. Returns whether
    /// it did.
    pub fn pass_on_key(&self, hash: &Hash, former: &RecipientSecret, own: &RecipientSecret) -> Result<bool> {
        let Some(key) = self.content_key(hash, former)? else {
            return Ok(false);
        };
        let sealed = Value::String(self.seal_key(&key, own)?);
        self.local_store.put(KEYS_SPACE, &hash.to_string(), &sealed)?;
        Ok(true)
    }

    /// Seals a content key to this device.
    pub(crate) fn seal_key(&self, key: &[u8; 32], secret: &RecipientSecret) -> Result<String> {
        let sealed = seal(key, &[secret.public()])?.map_err(|error| NodeError::Unknown(error.to_string()))?;
        Ok(String::from_utf8_lossy(&sealed).into_owned())
    }

    /// Stores a sealed content key, unless the document has one.
    pub(crate) fn save_key(&self, hash: &Hash, sealed: String) -> Result<()> {
        match self.local_store.get(KEYS_SPACE, &hash.to_string())? {
            Some(_) => Ok(()),
            None => (self.local_store).put(KEYS_SPACE, &hash.to_string(), &Value::String(sealed)),
        }
    }

    pub(super) fn delete_key(&self, hash: &Hash) -> Result<()> {
        self.local_store.delete(KEYS_SPACE, &hash.to_string())
    }
}
