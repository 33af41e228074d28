//! Encrypts, in the local store of a protected folder, the private fields with which papers or labels could be forged.

use crate::error::{NodeError, Result};
use crate::private::openings::is_committed;
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use ledger::{Hash, Opening, Record};
use serde_json::json;

/// Stamp and signature, the secrets of hidden codes, and the notices that may quote a stamp.
const SECRET_FIELDS: [&str; 3] = ["letterhead", "code_secret", "edit_conflict"];

/// No private value has this member, so a peer cannot send one.
fn ciphertext(opening: &Opening) -> Option<&str> {
    opening.value.get("encrypted")?.as_str()
}

/// Lets `fsck` and backups find damage without the key.
fn checksum(opening: &Opening, ciphertext: &str) -> String {
    let Opening { record, name, salt, .. } = opening;
    Hash::of(format!("{record} {name} {salt} {ciphertext}").as_bytes()).to_string()
}

/// Whether a stored opening is what the record commits to or, if it is encrypted, what was stored.
pub(crate) fn is_intact(record: &Record, opening: &Opening) -> bool {
    match ciphertext(opening) {
        Some(text) => opening.record == record.id() && opening.value["checksum"] == checksum(opening, text),
        None => is_committed(record, opening),
    }
}

/// Encrypts the secrets among these openings if the store has a key. Returns whether it changed any.
pub(crate) fn encrypt(store: &LocalStore, openings: &mut [Opening]) -> Result<bool> {
    let Some(key) = store.storage_key() else {
        return Ok(false);
    };
    let mut changed = false;
    for opening in openings {
        // A large value is stored as `NAME.piece.1` and so on.
        let field = opening.name.split('.').next().unwrap_or_default();
        if SECRET_FIELDS.contains(&field) && ciphertext(opening).is_none() {
            let text = key.encrypt(opening.value.to_string().as_bytes())?;
            opening.value = json!({ "checksum": checksum(opening, &text), "encrypted": text });
            changed = true;
        }
    }
    Ok(changed)
}

/// The openings as they were signed.
pub(crate) fn decrypt(store: &LocalStore, mut openings: Vec<Opening>) -> Result<Vec<Opening>> {
    for opening in &mut openings {
        let Some(text) = ciphertext(opening) else { continue };
        let plain = store.storage_key().ok_or(NodeError::Locked)?.decrypt(text);
        let Some(value) = plain.and_then(|plain| serde_json::from_slice(&plain).ok()) else {
            let what = format!(
                "{} of record {} does not open with this key file",
                opening.name, opening.record
            );
            return Err(NodeError::damaged(LOCAL_STORE_FILE, what));
        };
        opening.value = value;
    }
    Ok(openings)
}
