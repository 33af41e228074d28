//! Remembers what the last check, backup or restore found damaged or missing, for Home.

use super::types::{LossKind, Losses, LostItem};
use crate::open_ledger::Workspace;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use node::{LocalStore, Loss};
use serde_json::json;

const NAMESPACE: &str = "settings";
const KEY: &str = "losses";
const MAX_NAMED: usize = 20;

/// Counts the losses and names the first.
#[must_use]
pub fn summary(losses: &[Loss]) -> Losses {
    let item = |loss: &Loss| LostItem {
        kind: match loss {
            Loss::File(_) => LossKind::File,
            Loss::Fields(_) => LossKind::Value,
            Loss::Document(_) => LossKind::Document,
        },
        name: loss.name(),
    };
    Losses {
        count: saturating_u32(losses.len() as u64),
        first: losses.iter().take(MAX_NAMED).map(item).collect(),
    }
}

pub fn load(store: &LocalStore) -> Result<Losses> {
    let stored = store.get(NAMESPACE, KEY)?.map(base::json::from_value).transpose();
    let damaged = |_| ErrorCode::NodeDamaged.with("file", "desk.db").with("reason", KEY);
    Ok(stored.map_err(damaged)?.unwrap_or_default())
}

/// Replaces the earlier findings. The caller reports them even if they cannot be stored.
pub fn save(store: &LocalStore, losses: &[Loss]) -> Losses {
    let found = summary(losses);
    if load(store).as_ref() != Ok(&found) {
        warn_on_error("remember damaged data", store.put(NAMESPACE, KEY, &json!(found)));
    }
    found
}

/// Like [`save`], and refreshes the screens.
pub fn announce(workspace: &Workspace, losses: &[Loss]) -> Losses {
    let found = save(&workspace.local_store, losses);
    workspace.listeners.emit_session_changed();
    found
}
