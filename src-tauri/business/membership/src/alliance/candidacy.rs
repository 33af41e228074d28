//! Decides when a candidate validator becomes a full node. Only validators get whole blocks, so it stays a
//! light node until its vote key is in force, and becomes one again when it is voted out.

use super::local_state::{CANDIDATE, FULL_NODE, NAMESPACE, is_candidate, read_validator_file};
use super::validators::current_validators;
use base::error::Result;
use node::{Invitation, LocalStore};
use serde_json::json;
use workspace::open_ledger::Workspace;

/// Keeps the folder a light node although it has a validator file.
pub fn begin(local_store: &LocalStore) -> Result<()> {
    Ok(local_store.put(NAMESPACE, CANDIDATE, &json!(true))?)
}

/// Makes the folder a full node the next time that it is opened.
pub fn end(local_store: &LocalStore) -> Result<()> {
    Ok(local_store.delete(NAMESPACE, CANDIDATE)?)
}

/// Whether this candidate has been voted in and should become a full node. A halted node is left alone, since
/// converting it would discard the proof that halted it.
pub fn is_due(workspace: &Workspace) -> Result<bool> {
    if workspace.network().is_none() || !is_candidate(&workspace.local_store)? {
        return Ok(false);
    }
    let node = &workspace.node;
    let Some(own) = read_validator_file(&workspace.path)? else {
        return Ok(false);
    };
    let is_validator = current_validators(node)?.get(&own.vote).is_some();
    Ok(is_validator && node.halt_reason().is_none())
}

/// Whether this is a full node that is no validator, and to which the validators therefore refuse their blocks.
pub fn is_left_out(workspace: &Workspace) -> Result<bool> {
    if !workspace.network().is_some_and(|network| network.is_refused_blocks()) || workspace.node.is_light()? {
        return Ok(false);
    }
    let set = current_validators(&workspace.node)?;
    let own = read_validator_file(&workspace.path)?;
    Ok(own.is_none_or(|own| set.get(&own.vote).is_none()))
}

/// Makes a full node that is left out a light node the next time that it is opened.
pub fn step_down(workspace: &Workspace) -> Result<()> {
    // Our own entry (seat) leaves the invitation's list of validators, or the node would open as one again.
    let own = workspace.network().map(|network| *network.key());
    if let Some(mut invitation) = Invitation::load(&workspace.path)? {
        invitation.seats.retain(|descriptor| Some(descriptor.node) != own);
        invitation.save(&workspace.path)?;
    }
    workspace.local_store.delete(NAMESPACE, FULL_NODE)?;
    begin(&workspace.local_store)
}
