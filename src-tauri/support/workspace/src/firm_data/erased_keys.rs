//! Erases entries whose keys name a person. A deletion would not do, since its version keeps the key and is sent to
//! the firm's other computers. So each computer remembers a hash of the key, and ignores the earlier versions.

use super::reconcile::versions_space;
use super::{Progress, replaced};
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Hash;
use node::{Clock as _, LocalStore, SystemClock};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// When each key of a namespace was erased, in milliseconds, by the key's hash.
pub(super) struct ErasedKeys(BTreeMap<String, i64>);

fn space(namespace: &str) -> String {
    format!("firm-erased {namespace}")
}

fn hashed(key: &str) -> String {
    Hash::of(key.as_bytes()).to_string()
}

impl ErasedKeys {
    pub(super) fn load(store: &LocalStore, namespace: &str) -> Result<Self> {
        let all = store.list_with_damaged::<i64>(&space(namespace))?.into_iter();
        Ok(Self(all.filter_map(|(key, time)| Some((key, time?))).collect()))
    }

    /// Whether a key was erased after its version of this time was written.
    pub(super) fn covers(&self, key: &str, time: i64) -> bool {
        !self.0.is_empty() && self.0.get(&hashed(key)).is_some_and(|erased| time <= *erased)
    }
}

/// Erases the entries of a namespace whose keys match, and the traces of those that were deleted earlier.
pub fn erase_keys(workspace: &Workspace, namespace: &str, matches: impl Fn(&str) -> bool) -> Result<()> {
    let progress = workspace.extension::<Mutex<Progress>>();
    let _no_round = progress.lock();
    let store = &workspace.local_store;
    let versions = versions_space(namespace);
    let mut keys = BTreeSet::from_iter(store.newest_keys(&versions, u32::MAX)?);
    keys.retain(|key| matches(key));
    let now = json!(SystemClock.now().millis());
    store.put_all(&space(namespace), keys.iter().map(|key| (hashed(key), now.clone())))?;
    store.delete_all(&versions, keys.into_iter())?;
    let entries = store.newest_keys(namespace, u32::MAX)?.into_iter();
    store.delete_all(namespace, entries.filter(|key| matches(key)))?;
    let notice = store.get_as::<replaced::Replaced>(replaced::NAMESPACE, namespace)?;
    if notice.is_some_and(|replaced| replaced.keys().any(|key| matches(key))) {
        replaced::mark_seen(workspace, namespace)?;
    }
    Ok(())
}
