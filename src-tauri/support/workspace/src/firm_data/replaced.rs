//! Tells a computer that a colleague, who had not seen its change of the firm's data, has replaced it.

use crate::hooks::home_entries::home_entry;
use crate::hooks::home_types::Home;
use crate::open_ledger::Workspace;
use crate::query::clerks;
use base::error::Result;
use ledger::PublicKey;
use serde_json::json;
use std::collections::BTreeMap;

/// The local store's namespace for the notices, by shared namespace.
pub(super) const NAMESPACE: &str = "firm-replaced";

/// The keys of the units, each with the signing key of the computer whose version counts.
pub(super) type Replaced = BTreeMap<String, PublicKey>;

pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (namespace, replaced, time) in workspace.local_store.list_as::<Replaced>(NAMESPACE)? {
        let values = [
            ("id", namespace),
            ("clerk", clerks::holders(workspace, replaced.values())?),
            ("keys", json!(Vec::from_iter(replaced.keys())).to_string()),
        ];
        home.now
            .push(home_entry("firm-data-replaced", None, Some(time.to_string()), &values));
    }
    Ok(())
}

pub fn mark_seen(workspace: &Workspace, namespace: &str) -> Result<()> {
    Ok(workspace.local_store.delete(NAMESPACE, namespace)?)
}
