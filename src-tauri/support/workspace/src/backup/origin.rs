//! Notes in a daily backup which computer wrote it, so that the right one is proposed from a shared folder.

use crate::keys;
use crate::open_ledger::Workspace;
use crate::reads::preference;
use base::error::{Result, UserError};
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::path::Path;

/// Neither encrypted nor checked, since it only guides a choice.
const FILE: &str = "origin.json";
pub(super) const NAMESPACE: &str = "settings";
pub(super) const TOOK_OVER_KEY: &str = "took-over";

#[derive(Serialize, Deserialize)]
pub(super) struct Origin {
    /// A hash of the network and the party, which names neither.
    firm: Hash,
    /// How many root keys the firm has had. A replaced computer never learns of the next.
    root_keys: usize,
    pub(super) is_colleague: bool,
    /// When a person last said that the firm goes on with this computer, in milliseconds.
    #[serde(default)]
    pub(super) took_over: Option<i64>,
}

impl Origin {
    /// None until the firm is registered.
    pub(super) fn of(workspace: &Workspace) -> Result<Option<Self>> {
        let party = workspace.party();
        let Some(state) = keys::party_state(workspace, &party)? else {
            return Ok(None);
        };
        let set = workspace.node.validators_of(u64::MAX)?;
        let is_own_ledger = matches!(set.validators(), [only] if only.party == party);
        Ok(Some(Self {
            firm: Hash::of(format!("{} {party}", workspace.node.network()).as_bytes()),
            root_keys: state.keys.iter().filter(|mandate| mandate.holder.is_none()).count(),
            is_colleague: is_own_ledger && workspace.node.is_light()?,
            took_over: preference(&workspace.local_store, NAMESPACE, TOOK_OVER_KEY)?,
        }))
    }

    pub(super) fn write(workspace: &Workspace, backup: &Path) -> Result<()> {
        let Some(origin) = Self::of(workspace)? else {
            return Ok(());
        };
        std::fs::write(backup.join(FILE), json!(origin).to_string()).map_err(|error| UserError::file(backup, &error))
    }

    /// None for a backup that was made by hand or by an earlier version.
    pub(super) fn read(backup: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(backup.join(FILE)).ok()?).ok()
    }

    pub(super) fn is_superseded_by(&self, other: &Self) -> bool {
        self.firm == other.firm && self.root_keys < other.root_keys
    }

    /// A takeover with the passphrase keeps the root key, so its time counts first.
    pub(super) fn is_replaced_by(&self, other: &Self) -> bool {
        self.firm == other.firm && (self.took_over, self.root_keys) < (other.took_over, other.root_keys)
    }
}
