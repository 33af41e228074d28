//! Tells the user that earlier backups still open with the passphrase or recovery kit that was replaced.

use super::search;
use super::types::KeyChange;
use crate::open_ledger::Workspace;
use crate::reads::preference;
use base::convert::saturating_u32;
use base::error::Result;
use node::{Clock as _, LocalStore, SystemClock};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const NAMESPACE: &str = "settings";
/// The time of the change, until the user has closed the notice.
const KEY: &str = "key-changed";
const MAX_LISTED: usize = 20;

pub fn note(store: &LocalStore) -> Result<()> {
    Ok(store.put(NAMESPACE, KEY, &json!(SystemClock.now().to_string()))?)
}

pub(super) fn close(store: &LocalStore) -> Result<()> {
    Ok(store.delete(NAMESPACE, KEY)?)
}

/// The notice, with the backups that are found in the data folder and in that of the daily ones.
pub(super) fn notice(workspace: &Workspace, daily: Option<&Path>) -> Result<Option<KeyChange>> {
    let store = &workspace.local_store;
    let Some((time, key)) = preference::<String>(store, NAMESPACE, KEY)?.zip(store.storage_key()) else {
        return Ok(None);
    };
    let found = daily.map(search::backups_in).unwrap_or_default();
    let outside = found.into_iter().map(|backup| PathBuf::from(backup.path));
    let mut earlier: BTreeSet<PathBuf> = outside.filter(|path| node::has_replaced_key(path, &key)).collect();
    earlier.extend(node::copies_with_replaced_key(&workspace.path, &key));
    let listed = earlier.iter().take(MAX_LISTED);
    Ok(Some(KeyChange {
        time,
        earlier: listed.map(|path| path.display().to_string()).collect(),
        earlier_count: saturating_u32(earlier.len() as u64),
    }))
}
