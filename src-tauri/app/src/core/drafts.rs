//! Saves unfinished forms as drafts in the local store, outside the ledger.

use crate::App;
use crate::api::{Done, Draft};
use crate::attachments::attach;
use crate::error::UserError;
use node::LocalStore;
use serde_json::{Value, json};

const NAMESPACE: &str = "drafts";

/// Saves a draft under its id, or under a new one.
pub(crate) fn save(app: &App, id: Option<String>, kind: String, form: Value) -> Result<Draft, UserError> {
    let workspace = app.workspace()?;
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
    app.listeners.emit(&json!({ "event": "session" }));
    Ok(draft)
}

/// All drafts, newest first.
pub(crate) fn all(local_store: &LocalStore) -> Result<Vec<Draft>, UserError> {
    let drafts = local_store.list(NAMESPACE)?.into_iter();
    Ok(drafts
        .filter_map(|(_, value, _)| serde_json::from_value(value).ok())
        .collect())
}

/// The number of drafts.
pub(crate) fn count(local_store: &LocalStore) -> Result<usize, UserError> {
    Ok(local_store.list(NAMESPACE)?.len())
}

/// Deletes a draft and its attachments.
pub(crate) fn discard(app: &App, id: &str) -> Result<Done, UserError> {
    let workspace = app.workspace()?;
    if let Some(draft) = workspace.local_store.get(NAMESPACE, id)? {
        attach::delete_for_draft(&workspace, draft.get("form").unwrap_or(&Value::Null))?;
    }
    workspace.local_store.delete(NAMESPACE, id)?;
    app.listeners.emit(&json!({ "event": "session" }));
    Ok(Done {})
}
