//! Keeps count of the damaged entries that the mailbox has passed over, until the user discards them.

use crate::error::{NodeError, Result};
use crate::store::local_store::LocalStore;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Namespace whose keys are the namespace and key of a damaged entry, on two lines.
const DAMAGED_SPACE: &str = "mail-damaged";

pub(super) fn note(store: &LocalStore, space: &str, key: &str) -> Result<()> {
    let key = format!("{space}\n{key}");
    match store.get(DAMAGED_SPACE, &key)? {
        Some(_) => Ok(()),
        None => store.put(DAMAGED_SPACE, &key, &Value::Null),
    }
}

/// A stored value. A damaged one is noted and gives `None`, so that it does not hold up all other mail.
pub(super) fn read_or_note<T: DeserializeOwned>(store: &LocalStore, space: &str, key: &str) -> Result<Option<T>> {
    match store.get_as(space, key) {
        Err(NodeError::Damaged { .. }) => note(store, space, key).map(|()| None),
        read => read,
    }
}

/// The number of items that could not be sent or received because they are damaged.
///
/// # Errors
/// If the local store cannot be read.
pub fn damaged_mail_count(store: &LocalStore) -> Result<usize> {
    Ok(store.newest_keys(DAMAGED_SPACE, u32::MAX)?.len())
}

/// Deletes the items that [`damaged_mail_count`] counts.
pub fn discard_damaged_mail(store: &LocalStore) -> Result<()> {
    for noted in store.newest_keys(DAMAGED_SPACE, u32::MAX)? {
        if let Some((space, key)) = noted.split_once('\n') {
            store.delete(space, key)?;
        }
        store.delete(DAMAGED_SPACE, &noted)?;
    }
    Ok(())
}
