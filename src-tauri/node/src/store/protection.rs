//! The storage key of a local store's folder once it is unlocked, and the recovery kits that open it.

use super::local_store::LocalStore;
use crate::cipher;
use crate::error::Result;
use crate::folder_encryption::{encrypt_folder, note_in_copies};
use crate::key_note::KeyNote;
use crate::storage_key::StorageKey;
use ledger::{Hash, PublicKey, SecretKey};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Namespace of the sealed storage key, by the recovery kit that opens it.
pub const KIT_SLOTS_SPACE: &str = "recovery-storage";
/// Namespace and key of the window's settings, which the lock screen needs too.
pub const WINDOW_SETTINGS: (&str, &str) = ("settings", "all");

/// Namespace of the public storage keys that a dismissed kit has opened.
const EXPOSED_SPACE: &str = "exposed-storage-keys";
/// Held while a note is written, so that one about a former key never follows that about the present one.
static WRITING_NOTE: Mutex<()> = Mutex::new(());

/// A public storage key, and that key sealed to a kit.
type KitSlot = (Hash, String);

/// Namespace and key under which a protected folder of release 0.4.0 names its storage key, besides in its key file.
const EARLIER_MARK: (&str, &str) = ("desk", "encrypted-for");

#[derive(Debug, Default)]
pub(super) struct Protection {
    folder: PathBuf,
    public: Option<Hash>,
    key: Option<StorageKey>,
    encryption: Encryption,
}

/// How far the files of a folder are under its present storage key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Encryption {
    /// It has not been tried since the store was opened, or has failed.
    #[default]
    Incomplete,
    /// The key has been replaced, and the files wait for the ledger to be closed.
    Awaited,
    /// All are.
    Complete,
}

impl LocalStore {
    pub(crate) fn load_protection(&self, folder: &Path) {
        let stored = || self.get_as(EARLIER_MARK.0, EARLIER_MARK.1).ok().flatten();
        let public = cipher::public_key(folder).or_else(stored);
        *self.protection() = Protection {
            folder: folder.to_path_buf(),
            public,
            key: None,
            encryption: Encryption::Incomplete,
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

    /// Takes the storage key, and opens the store if it is locked. `None` changes nothing, nor does a replaced key.
    ///
    /// # Errors
    /// If the store is damaged, or is encrypted with another key.
    pub fn use_storage_key(&self, key: Option<StorageKey>) -> Result<()> {
        if let Some(key) = key {
            let mut protection = self.protection();
            if !protection.key.as_ref().is_some_and(|own| own.has_replaced(key.public)) {
                protection.public = Some(key.public);
                protection.key = Some(key);
            }
        }
        if self.is_locked() {
            self.while_closed(|| Ok(()))
        } else {
            Ok(())
        }
    }

    /// Takes the key that has replaced the present one in the key file. From then on backups and new files have it, and
    /// the kits open it. The ledger may be open; its files wait to be [encrypted](Self::encrypt).
    ///
    /// # Errors
    /// If the note cannot be written. Its next update makes up for that.
    pub fn change_storage_key(&self, key: StorageKey) -> Result<()> {
        self.use_storage_key(Some(key))?;
        self.protection().encryption = Encryption::Awaited;
        self.write_key_note()
    }

    /// Encrypts what is plain or under a former key in the folder, whose storage key is unlocked and whose ledger is
    /// closed. `progress` gets the bytes done and in all.
    ///
    /// # Errors
    /// If a file cannot be encrypted now. It stays readable.
    pub fn encrypt(&self, progress: &dyn Fn(u64, u64)) -> Result<()> {
        self.protection().encryption = Encryption::Incomplete;
        self.write_key_note()?;
        self.encrypt_as_noted(progress)?;
        self.protection().encryption = Encryption::Complete;
        Ok(())
    }

    /// How far [encrypting](Self::encrypt) has come.
    #[must_use]
    pub fn encryption(&self) -> Encryption {
        self.protection().encryption
    }

    pub(crate) fn encrypt_as_noted(&self, progress: &dyn Fn(u64, u64)) -> Result<()> {
        let folder = self.folder();
        self.while_closed(|| encrypt_folder(&folder, progress))
    }

    /// By kit. A damaged entry is none and is sealed anew.
    fn kit_slots(&self) -> Result<BTreeMap<String, KitSlot>> {
        if self.is_locked() {
            let slots = KeyNote::read(&self.folder()).map(|note| {
                let kits = note.kits.into_iter();
                kits.map(|(kit, sealed)| (kit, (note.key, sealed))).collect()
            });
            return Ok(slots.unwrap_or_default());
        }
        let slots = self.list_with_damaged::<KitSlot>(KIT_SLOTS_SPACE)?.into_iter();
        Ok(slots.filter_map(|(kit, slot)| Some((kit, slot?))).collect())
    }

    fn seal_to_kit(&self, key: &StorageKey, kit: &PublicKey) -> Result<String> {
        let sealed = key.seal_to_kit(kit)?;
        self.put(KIT_SLOTS_SPACE, &kit.to_string(), &json!([key.public, sealed]))?;
        Ok(sealed)
    }

    /// The key as it is sealed to each kit. A kit that opens a former key gets it now, without its words.
    fn current_slots(&self, key: &StorageKey) -> Result<BTreeMap<String, String>> {
        let mut slots = BTreeMap::new();
        for (kit, (public, sealed)) in self.kit_slots()? {
            if public == key.public {
                slots.insert(kit, sealed);
            } else if key.has_replaced(public)
                && let Ok(kit_key) = kit.parse()
            {
                slots.insert(kit, self.seal_to_kit(key, &kit_key)?);
            }
        }
        Ok(slots)
    }

    /// Writes the note that has the folder's new files encrypted, if its storage key is unlocked.
    ///
    /// # Errors
    /// If the store cannot be read, or a file cannot be written.
    pub fn write_key_note(&self) -> Result<()> {
        self.write_key_note_without(BTreeSet::new())
    }

    fn write_key_note_without(&self, mut replaced_kits: BTreeSet<String>) -> Result<()> {
        let _writing = WRITING_NOTE.lock();
        let public = self.protection().public;
        let key = public.and_then(|public| cipher::unlocked(&public).ok());
        let Some(key) = key.filter(|_| !self.is_locked()) else {
            return Ok(());
        };
        replaced_kits.extend(self.replaced_kits());
        replaced_kits.iter().try_for_each(|kit| self.dismiss_kit(kit))?;
        let note = KeyNote {
            key: key.public,
            kits: self.current_slots(&key)?,
            former: key.sealed_former_keys()?,
            replaced_kits,
            settings: self.get(WINDOW_SETTINGS.0, WINDOW_SETTINGS.1).unwrap_or_default(),
        };
        note.write(&self.folder())?;
        note_in_copies(&self.folder(), &note)
    }

    /// Repeats the kits' slots and the window's settings outside an encrypted store. Call it when one has changed.
    pub fn update_key_note(&self) -> Result<()> {
        self.bar_kits(BTreeSet::new())
    }

    /// [Dismisses](Self::dismiss_kit) these kits of an encrypted folder for good, because the firm has replaced them.
    pub fn bar_kits(&self, replaced: BTreeSet<String>) -> Result<()> {
        if KeyNote::exists(&self.folder()) {
            self.write_key_note_without(replaced)
        } else {
            Ok(())
        }
    }

    /// The kits that were [barred](Self::bar_kits). A restored ledger may not know of it.
    #[must_use]
    pub fn replaced_kits(&self) -> BTreeSet<String> {
        let note = KeyNote::read(&self.folder());
        note.map(|note| note.replaced_kits).unwrap_or_default()
    }

    /// Lets a recovery kit open the storage key, if that is unlocked and the kit is not barred.
    ///
    /// # Errors
    /// If the store cannot be read or written.
    pub fn admit_kit(&self, kit: &PublicKey) -> Result<()> {
        let Some(key) = self.storage_key() else { return Ok(()) };
        let name = kit.to_string();
        let slot = self.kit_slots()?.remove(&name);
        if slot.is_none_or(|(public, _)| public != key.public) && !self.replaced_kits().contains(&name) {
            self.seal_to_kit(&key, kit)?;
        }
        self.update_key_note()
    }

    /// Gives a kit no further storage key. The one that it has opened is then [exposed](Self::is_storage_key_exposed).
    ///
    /// # Errors
    /// If the store cannot be read or written.
    pub fn dismiss_kit(&self, kit: &str) -> Result<()> {
        let mut slots = self.list_with_damaged::<KitSlot>(KIT_SLOTS_SPACE)?.into_iter();
        let Some((_, slot)) = slots.find(|(name, _)| name == kit) else {
            return Ok(());
        };
        let current = self.protection().public;
        if let Some(opened) = slot.map(|(public, _)| public).or(current) {
            self.put(EXPOSED_SPACE, &opened.to_string(), &json!(true))?;
        }
        self.delete(KIT_SLOTS_SPACE, kit)
    }

    /// Whether a dismissed kit finds the present storage key in a backup.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn is_storage_key_exposed(&self) -> Result<bool> {
        let Some(current) = self.protection().public else {
            return Ok(false);
        };
        Ok(self.get(EXPOSED_SPACE, &current.to_string())?.is_some())
    }

    /// The storage key, if the kit with this seed opens it.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn storage_key_by_kit(&self, seed: &[u8; 32]) -> Result<Option<StorageKey>> {
        let kit = SecretKey::from_seed(seed).public().to_string();
        let Some((public, sealed)) = self.kit_slots()?.remove(&kit) else {
            return Ok(None);
        };
        let note = KeyNote::read(&self.folder()).filter(|note| note.key == public);
        let former = note.map(|note| note.former).unwrap_or_default();
        let key = StorageKey::open_with_kit(&sealed, seed, &former);
        let current = self.protection().public;
        Ok(key.filter(|key| self.is_locked() || Some(key.public) == current))
    }
}
