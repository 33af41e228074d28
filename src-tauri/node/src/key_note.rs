//! The file beside encrypted databases that says what opens them. It holds no secret.

use crate::error::Result;
use crate::folder::write_atomic;
use crate::keystore::Keystore;
use crate::storage_key::FormerKey;
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

pub(crate) const KEY_NOTE_FILE: &str = "storage.json";

/// What must be readable before the storage key is unlocked.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct KeyNote {
    /// The public storage key.
    pub key: Hash,
    /// The storage key, sealed to each recovery kit that opens it.
    pub kits: BTreeMap<String, String>,
    /// The storage keys before it, newest first. They open earlier backups.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<FormerKey>,
    /// The kits that the firm has replaced. A restored ledger may still name one, which must get no later key.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub replaced_kits: BTreeSet<String>,
    /// The language and colours of the lock screen.
    pub settings: Option<Value>,
}

/// A note as it is stored.
#[derive(Serialize, Deserialize)]
struct Checked<N> {
    #[serde(flatten)]
    note: N,
    /// The hash of the key, which tells a damaged key from another one. Releases up to 0.5.0 wrote none.
    key_check: Option<Value>,
}

fn check_of(key: &Hash) -> Value {
    json!(Hash::of(key.as_bytes()))
}

impl KeyNote {
    pub(crate) fn exists(folder: &Path) -> bool {
        folder.join(KEY_NOTE_FILE).exists()
    }

    /// `None` if it is missing or damaged. The next unlocking writes it again. A damaged key is taken from the key file.
    pub(crate) fn read(folder: &Path) -> Option<Self> {
        let bytes = std::fs::read(folder.join(KEY_NOTE_FILE)).ok()?;
        let Checked::<Self> { mut note, key_check } = serde_json::from_slice(&bytes).ok()?;
        if let Some(check) = key_check.filter(|check| *check != check_of(&note.key))
            && let Some(key) = Keystore::public_storage_key(folder).filter(|key| check_of(key) == check)
        {
            note.key = key;
        }
        Some(note)
    }

    pub(crate) fn write(&self, folder: &Path) -> Result<()> {
        let file = folder.join(KEY_NOTE_FILE);
        let bytes = self.to_bytes();
        if std::fs::read(&file).is_ok_and(|stored| stored == bytes) {
            return Ok(());
        }
        write_atomic(&file, &bytes)
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        let key_check = Some(check_of(&self.key));
        serde_json::to_vec(&Checked { note: self, key_check }).unwrap_or_default()
    }
}
