//! Saves unfinished forms as drafts in the local store, outside the ledger.

use crate::open_ledger::Workspace;
use crate::reads::discard_if_damaged;
use base::error::{ErrorCode, Result};
use base::replies::Draft;
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub const NAMESPACE: &str = "drafts";

/// A draft in the local store.
#[derive(Serialize, Deserialize)]
pub struct StoredDraft {
    #[serde(flatten)]
    pub draft: Draft,
    /// The last record of the latest attempt to sign it.
    record: Option<Hash>,
}

impl StoredDraft {
    fn is_signed(&self, workspace: &Workspace) -> Result<bool> {
        Ok(self
            .record
            .map_or(Ok(None), |id| workspace.node.known_record(&id))?
            .is_some())
    }
}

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

/// Notes a draft's record before that is submitted, since a full disk or a crash may keep the draft from being deleted
/// afterwards. Refuses a draft that has become another record already.
pub(crate) fn note_signing(workspace: &Workspace, id: &str, record: Hash) -> Result<()> {
    let store = &workspace.local_store;
    discard_if_damaged::<StoredDraft>(store, NAMESPACE, id)?;
    let stored = store.get_as::<StoredDraft>(NAMESPACE, id)?;
    let Some(mut stored) = stored.filter(|stored| stored.record != Some(record)) else {
        return Ok(());
    };
    if stored.is_signed(workspace)? {
        return Err(ErrorCode::DraftSigned.into());
    }
    stored.record = Some(record);
    Ok(store.put(NAMESPACE, id, &json!(stored))?)
}

fn load(workspace: &Workspace, are_signed: bool) -> Result<Vec<Draft>> {
    let all = workspace.local_store.list_with_damaged::<StoredDraft>(NAMESPACE)?;
    let mut drafts = Vec::new();
    // Home counts the damaged ones.
    for stored in all.into_iter().filter_map(|(_, stored)| stored) {
        if stored.is_signed(workspace)? == are_signed {
            drafts.push(stored.draft);
        }
    }
    Ok(drafts)
}

/// The drafts that are still to be signed, newest first.
pub fn unsigned(workspace: &Workspace) -> Result<Vec<Draft>> {
    load(workspace, false)
}

/// The drafts that were signed and not deleted.
pub(crate) fn signed(workspace: &Workspace) -> Result<Vec<Draft>> {
    load(workspace, true)
}
