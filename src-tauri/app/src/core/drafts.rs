//! Saves unfinished forms as drafts in the local store, outside the ledger.

use super::workspace::Workspace;
use crate::api::Draft;
use crate::error::Result;
use node::LocalStore;
use serde_json::{Value, json};

pub(crate) const NAMESPACE: &str = "drafts";

/// Saves a draft under its id, or under a new one.
pub(crate) fn save(workspace: &Workspace, id: Option<String>, kind: String, form: Value) -> Result<Draft> {
    let id = match id {
        Some(id) => id,
        None => hex::encode(node::random::<8>()?),
    };
    let draft = Draft {
        id,
        kind,
        form,
        changed: workspace.clock.now().to_string(),
    };
    workspace.local_store.put(NAMESPACE, &draft.id, &json!(draft))?;
    workspace.listeners.emit_session_changed();
    Ok(draft)
}

/// All drafts, newest first.
pub(crate) fn load_all(local_store: &LocalStore) -> Result<Vec<Draft>> {
    let drafts = local_store.list(NAMESPACE)?.into_iter();
    Ok(drafts
        .filter_map(|(_, value, _)| serde_json::from_value(value).ok())
        .collect())
}

/// The number of drafts.
pub(crate) fn count(local_store: &LocalStore) -> Result<usize> {
    Ok(local_store.list(NAMESPACE)?.len())
}
