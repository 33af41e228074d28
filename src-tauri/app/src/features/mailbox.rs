//! Connects a workspace to the validators' mailboxes.

use crate::core::keys::DECRYPTION_KEY;
use crate::core::workspace::Workspace;
use crate::error::Result;
use std::sync::Arc;

/// Starts sending and collecting, after the ledger is opened with its keys.
pub(crate) fn open(workspace: &Workspace) -> Result<()> {
    let reading = workspace
        .keys()
        .as_ref()
        .and_then(|keys| keys.recipient_secret(DECRYPTION_KEY));
    let (Some(network), Some(attachments), Some(reading)) = (workspace.network(), workspace.attachments(), reading)
    else {
        return Ok(());
    };
    let private = (Arc::clone(attachments), Arc::clone(&workspace.private));
    Ok(network.enable_mailbox(workspace.party(), Arc::clone(&workspace.local_store), private, reading)?)
}
