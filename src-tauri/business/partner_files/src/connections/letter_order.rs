//! Orders the letters of a topic as they have come, since the sender's clock may have been wrong for an earlier one.

use super::channel::Channel;
use super::key_of;
use crate::file::Succession;
use base::error::Result;
use ledger::{Subject, Time};
use serde_json::json;
use workspace::open_ledger::Workspace;

/// Local store namespace of the latest time that any entered letter of a topic has had.
const NAMESPACE: &str = "letters-entered";

/// What the newest letter of a topic is known to follow.
pub(super) fn succession(workspace: &Workspace, partner: &Subject, topic: &str) -> Result<Succession> {
    // After a restore, release 0.5.0 posts the letters of its backup again.
    if !Channel::load(workspace, partner)?.is_some_and(|channel| channel.writers.is_partner_current()) {
        return Ok(Succession::ByTime);
    }
    let entered = workspace.local_store.get_as(NAMESPACE, &key_of(partner, topic))?;
    Ok(entered.map_or(Succession::ByTime, Succession::After))
}

pub(super) fn note_entered(workspace: &Workspace, partner: &Subject, topic: &str, as_of: Time) -> Result<()> {
    let key = key_of(partner, topic);
    let latest = workspace.local_store.get_as::<Time>(NAMESPACE, &key)?.max(Some(as_of));
    Ok(workspace.local_store.put(NAMESPACE, &key, &json!(latest))?)
}
