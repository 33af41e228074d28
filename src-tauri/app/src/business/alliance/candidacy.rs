//! Decides when a candidate validator becomes a full node. From rule set 2 on only validators get whole blocks, so it
//! stays a light node until its vote key is in force.

use super::local_state::{CANDIDATE, NAMESPACE, is_candidate, read_validator_file};
use super::validators::current_validators;
use crate::core::workspace::Workspace;
use crate::error::Result;
use node::{LocalStore, Node};
use serde_json::json;
use systems::RuleSet;

/// Whether the validators are known to serve whole blocks to anyone.
pub(crate) fn are_blocks_public(node: &Node) -> bool {
    node.head().is_some() && node.rule_status().current == RuleSet::One
}

/// Keeps the folder a light node although it has a validator file.
pub(crate) fn begin(local_store: &LocalStore) -> Result<()> {
    Ok(local_store.put(NAMESPACE, CANDIDATE, &json!(true))?)
}

/// Makes the folder a full node the next time that it is opened.
pub(crate) fn end(local_store: &LocalStore) -> Result<()> {
    Ok(local_store.delete(NAMESPACE, CANDIDATE)?)
}

/// Whether this candidate can now get whole blocks. A halted one is left alone, since converting it would discard the
/// proof that halted it.
pub(crate) fn is_due(workspace: &Workspace) -> Result<bool> {
    if workspace.network().is_none() || !is_candidate(&workspace.local_store)? {
        return Ok(false);
    }
    let (node, Some(own)) = (&workspace.node, read_validator_file(&workspace.path)?) else {
        return Ok(false);
    };
    let is_served = are_blocks_public(node) || current_validators(node)?.get(&own.vote).is_some();
    Ok(is_served && node.halt_reason().is_none())
}
