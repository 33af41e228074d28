//! Ends the connection with a partner that is erased, whose next letter would bring its name and address back.

use super::channel::{self, Channel, Stage};
use super::{inbox, outbox, status};
use base::error::Result;
use ledger::Subject;
use node::NodeError;
use std::time::Duration;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// A round that enters a letter waits for the erasure in turn, so the erasure gives up and is repeated.
const ROUND_TIMEOUT: Duration = Duration::from_secs(20);

/// What the preview of an erasure warns of.
pub(super) fn connection_with(workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
    if status::connected_as(workspace, &PartyRef::Partner(partner.clone()))?.is_none() {
        return Ok(Vec::new());
    }
    Ok(vec![("connection", names::row(workspace, partner)?.number)])
}

/// Deletes the letters that wait on either side. The next round tells the partner that we have left.
pub(super) fn end_connection(workspace: &Workspace, partner: &Subject) -> Result<()> {
    let partner = channel::holder_for(workspace, partner)?;
    let turn = channel::turn_of(workspace, &partner);
    let mut next_poll = turn.try_lock_for(ROUND_TIMEOUT).ok_or(NodeError::Busy)?;
    inbox::discard_waiting(workspace, &partner)?;
    let Some(mut channel) = Channel::load(workspace, &partner)? else {
        return Ok(());
    };
    outbox::discard_unsent(workspace, &partner)?;
    if channel.peer.is_none() || matches!(channel.stage, Stage::Ended) {
        return Channel::remove(workspace, &partner);
    }
    channel.problem = None;
    channel.outgoing.failed.clear();
    channel.enter(workspace, Stage::Leaving);
    *next_poll = None;
    channel.save(workspace)
}
