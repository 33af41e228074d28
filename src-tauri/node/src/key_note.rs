//! The file beside encrypted databases that says what opens them. It holds no secret.

use crate::error::Result;
use crate::folder::write_atomic;
use crate::storage_key::FormerKey;
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::Value;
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

impl KeyNote {
    pub(crate) fn exists(folder: &Path) -> bool {
        folder.join(KEY_NOTE_FILE).exists()
    }

    /// `None` if it is missing or damaged. The next unlocking writes it again.
    pub(crate) fn read(folder: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(folder.join(KEY_NOTE_FILE)).ok()?).ok()
    }

    pub(crate) fn write(&self, folder: &Path) -> Result<()> {
        if Self::read(folder).as_ref() == Some(self) {
            return Ok(());
        }
        write_atomic(&folder.join(KEY_NOTE_FILE), &self.to_bytes())
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }
}
