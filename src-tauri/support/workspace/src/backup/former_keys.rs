//! Counts the files that stay closed because a recovery did not bring their key back, and opens them with the former
//! passphrase.

use crate::keys::DECRYPTION_KEY;
use crate::open_ledger::Workspace;
use crate::reads::preference;
use crate::records::documents::{attachment_index, decryption_key};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Hash;
use node::{Keystore, LocalStore};
use serde_json::json;
use std::collections::BTreeSet;

const NAMESPACE: &str = "settings";
/// Absent until the files were first tried with the present keys.
const KEY: &str = "closed-files";

/// How many files the last count has found closed.
pub fn closed_count(store: &LocalStore) -> Result<u32> {
    Ok(preference(store, NAMESPACE, KEY)?.unwrap_or_default())
}

/// Call it before the key file is replaced.
pub fn forget_count(store: &LocalStore) -> Result<()> {
    Ok(store.delete(NAMESPACE, KEY)?)
}

fn closed_files(workspace: &Workspace) -> Result<BTreeSet<Hash>> {
    let index = attachment_index(workspace)?;
    let secret = decryption_key(workspace)?;
    let mut closed = BTreeSet::new();
    for hash in index.all().into_iter().map(|attachment| attachment.document.hash) {
        // One that is missing or damaged is a loss, which a repair mends.
        if index.content_key(&hash, &secret)?.is_none() && matches!(index.documents().is_intact(&hash), Ok(true)) {
            closed.insert(hash);
        }
    }
    Ok(closed)
}

/// Counts after a recovery, and again as long as any are closed: colleagues may have sent their keys.
pub(crate) fn count(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let known: Option<u32> = preference(store, NAMESPACE, KEY)?;
    let is_due = known.map_or_else(|| Keystore::has_archived(&workspace.path), |count| count > 0);
    if is_due && !workspace.is_locked() {
        let count = saturating_u32(closed_files(workspace)?.len() as u64);
        store.put(NAMESPACE, KEY, &json!(count))?;
    }
    Ok(())
}

/// Opens the closed files for good with the key files that this passphrase unlocks. Returns how many.
pub(super) fn open(workspace: &Workspace, passphrase: String) -> Result<u32> {
    let own = decryption_key(workspace)?;
    let key_files = Keystore::open_archived(&workspace.path, passphrase);
    if key_files.is_empty() {
        return Err(ErrorCode::BackupFormerPassphrase.at("passphrase"));
    }
    let index = attachment_index(workspace)?;
    let mut opened = 0;
    for former in key_files
        .iter()
        .filter_map(|keys| keys.recipient_secret(DECRYPTION_KEY))
    {
        for hash in closed_files(workspace)? {
            opened += u32::from(index.pass_on_key(&hash, &former, &own)?);
        }
    }
    count(workspace)?;
    workspace.listeners.emit_session_changed();
    Ok(opened)
}
