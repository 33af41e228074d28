//! Reads the private fields that protected folders of earlier releases encrypted one by one.

use crate::error::{NodeError, Result};
use crate::private::openings::is_committed;
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use ledger::{Hash, Opening, Record};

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
