//! Whether a local store belongs to a protected folder, and the folder's storage key once that is unlocked.

use super::local_store::LocalStore;
use crate::error::Result;
use crate::keystore::Keystore;
use crate::storage_key::StorageKey;
use ledger::{Hash, PublicKey, SecretKey};
use serde_json::json;
use std::path::Path;

/// Namespace and key of the public storage key, written once all secrets are encrypted.
pub(crate) const ENCRYPTED_FOR: (&str, &str) = ("desk", "encrypted-for");
/// Namespace of the sealed storage key, by the recovery kit that opens it.
pub const KIT_SLOTS_SPACE: &str = "recovery-storage";

#[derive(Debug, Default)]
pub(super) struct Protection {
    public: Option<Hash>,
    key: Option<StorageKey>,
}

impl LocalStore {
    /// The key file and the store both name the key, so that damage to one does not end the protection.
    pub(crate) fn load_protection(&self, folder: &Path) {
        let stored = || self.get_as::<Hash>(ENCRYPTED_FOR.0, ENCRYPTED_FOR.1).ok().flatten();
        let public = Keystore::public_storage_key(folder).or_else(stored);
        *self.protection() = Protection { public, key: None };
    }

    pub(crate) fn public_storage_key(&self) -> Option<Hash> {
        self.protection().public
    }

    /// Whether the folder's secrets and backups are encrypted.
    #[must_use]
    pub fn is_protected(&self) -> bool {
        self.public_storage_key().is_some()
    }

    /// The storage key, once it is unlocked.
    #[must_use]
    pub fn storage_key(&self) -> Option<StorageKey> {
        self.protection().key.clone()
    }

    /// Reads and writes secrets with this key from now on; `None` changes nothing.
    pub fn use_storage_key(&self, key: Option<StorageKey>) {
        if key.is_some() {
            let public = key.as_ref().map(|key| key.public);
            *self.protection() = Protection { public, key };
        }
    }

    /// The storage key as it is sealed to a kit. A damaged entry, or that of another key, is none and is sealed anew.
    pub(crate) fn kit_slot(&self, kit: &PublicKey) -> Result<Option<String>> {
        let slots = self.list_with_damaged::<(Hash, String)>(KIT_SLOTS_SPACE)?;
        let name = kit.to_string();
        let current = self.public_storage_key();
        let slot = slots
            .into_iter()
            .find(|(key, _)| *key == name)
            .and_then(|(_, slot)| slot);
        Ok(slot
            .filter(|(public, _)| Some(*public) == current)
            .map(|(_, sealed)| sealed))
    }

    /// Lets a recovery kit open the storage key, if that is unlocked.
    ///
    /// # Errors
    /// If the store cannot be read or written.
    pub fn admit_kit(&self, kit: &PublicKey) -> Result<()> {
        let Some(key) = self.storage_key() else { return Ok(()) };
        if self.kit_slot(kit)?.is_some() {
            return Ok(());
        }
        let sealed = key.seal_to_kit(kit)?;
        self.put(KIT_SLOTS_SPACE, &kit.to_string(), &json!([key.public, sealed]))
    }

    /// The storage key, if the kit with this seed opens it.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn storage_key_by_kit(&self, seed: &[u8; 32]) -> Result<Option<StorageKey>> {
        let slot = self.kit_slot(&SecretKey::from_seed(seed).public())?;
        Ok(slot.and_then(|sealed| StorageKey::open_with_kit(&sealed, seed)))
    }
}
