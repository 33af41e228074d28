//! The storage key of a local store's folder once it is unlocked, and the recovery kits that open it.

use super::local_store::LocalStore;
use crate::cipher;
use crate::error::Result;
use crate::folder_encryption::{encrypt_folder, note_in_copies};
use crate::key_note::KeyNote;
use crate::storage_key::StorageKey;
use ledger::{Hash, PublicKey, SecretKey};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Namespace of the sealed storage key, by the recovery kit that opens it.
pub const KIT_SLOTS_SPACE: &str = "recovery-storage";
/// Namespace and key of the window's settings, which the lock screen needs too.
pub const WINDOW_SETTINGS: (&str, &str) = ("settings", "all");

/// Namespace and key under which a protected folder of release 0.4.0 names its storage key, besides in its key file.
const EARLIER_MARK: (&str, &str) = ("desk", "encrypted-for");

#[derive(Debug, Default)]
pub(super) struct Protection {
    folder: PathBuf,
    public: Option<Hash>,
    key: Option<StorageKey>,
    is_all_encrypted: bool,
}

impl LocalStore {
    pub(crate) fn load_protection(&self, folder: &Path) {
        let stored = || self.get_as(EARLIER_MARK.0, EARLIER_MARK.1).ok().flatten();
        let public = cipher::public_key(folder).or_else(stored);
        *self.protection() = Protection {
            folder: folder.to_path_buf(),
            public,
            key: None,
            is_all_encrypted: false,
        };
    }

    pub(super) fn folder(&self) -> PathBuf {
        self.protection().folder.clone()
    }

    /// Whether the folder has a storage key.
    #[must_use]
    pub fn is_protected(&self) -> bool {
        self.protection().public.is_some()
    }

    /// The storage key, once it is unlocked.
    #[must_use]
    pub fn storage_key(&self) -> Option<StorageKey> {
        self.protection().key.clone()
    }

    /// Takes the storage key, and opens the store if it is locked. `None` changes nothing.
    ///
    /// # Errors
    /// If the store is damaged, or is encrypted with another key.
    pub fn use_storage_key(&self, key: Option<StorageKey>) -> Result<()> {
        if let Some(key) = key {
            let mut protection = self.protection();
            protection.public = Some(key.public);
            protection.key = Some(key);
        }
        if self.is_locked() {
            self.while_closed(|| Ok(()))
        } else {
            Ok(())
        }
    }

    /// Encrypts what is still plain in the folder, whose storage key is unlocked and whose ledger is closed. `progress`
    /// gets the bytes done and in all.
    ///
    /// # Errors
    /// If a file cannot be encrypted now. It stays readable.
    pub fn encrypt(&self, progress: &dyn Fn(u64, u64)) -> Result<()> {
        self.write_key_note()?;
        self.encrypt_as_noted(progress)?;
        self.protection().is_all_encrypted = true;
        Ok(())
    }

    /// Whether [encrypting](Self::encrypt) has succeeded since the store was opened.
    #[must_use]
    pub fn is_all_encrypted(&self) -> bool {
        self.protection().is_all_encrypted
    }

    pub(crate) fn encrypt_as_noted(&self, progress: &dyn Fn(u64, u64)) -> Result<()> {
        let folder = self.folder();
        self.while_closed(|| encrypt_folder(&folder, progress))
    }

    /// The storage key as it is sealed to each kit. A damaged entry, or that of another key, is none and is sealed anew.
    fn kit_slots(&self) -> Result<BTreeMap<String, String>> {
        if self.is_locked() {
            return Ok(KeyNote::read(&self.folder()).map(|note| note.kits).unwrap_or_default());
        }
        let current = self.protection().public;
        let slots = self.list_with_damaged::<(Hash, String)>(KIT_SLOTS_SPACE)?.into_iter();
        let sound = slots.filter_map(|(kit, slot)| Some((kit, slot.filter(|(public, _)| Some(*public) == current)?.1)));
        Ok(sound.collect())
    }

    fn write_key_note(&self) -> Result<()> {
        let Some(key) = self.protection().public else {
            return Ok(());
        };
        let note = KeyNote {
            key,
            kits: self.kit_slots()?,
            settings: self.get(WINDOW_SETTINGS.0, WINDOW_SETTINGS.1).unwrap_or_default(),
        };
        note.write(&self.folder())?;
        note_in_copies(&self.folder(), &note)
    }

    /// Repeats the kits' slots and the window's settings outside an encrypted store. Call it when one has changed.
    pub fn update_key_note(&self) -> Result<()> {
        if KeyNote::exists(&self.folder()) {
            self.write_key_note()
        } else {
            Ok(())
        }
    }

    /// Lets a recovery kit open the storage key, if that is unlocked.
    ///
    /// # Errors
    /// If the store cannot be read or written.
    pub fn admit_kit(&self, kit: &PublicKey) -> Result<()> {
        let Some(key) = self.storage_key() else { return Ok(()) };
        if !self.kit_slots()?.contains_key(&kit.to_string()) {
            self.put(
                KIT_SLOTS_SPACE,
                &kit.to_string(),
                &json!([key.public, key.seal_to_kit(kit)?]),
            )?;
        }
        self.update_key_note()
    }

    /// The storage key, if the kit with this seed opens it.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn storage_key_by_kit(&self, seed: &[u8; 32]) -> Result<Option<StorageKey>> {
        let slot = self
            .kit_slots()?
            .remove(&SecretKey::from_seed(seed).public().to_string());
        Ok(slot.and_then(|sealed| StorageKey::open_with_kit(&sealed, seed)))
    }
}
