//! Continues business that began by file once both firms are in one alliance, whose mailbox then carries the advices.
//! An *advice* is one firm's statement of an order or shipment, from which the other updates its copy.

mod bookings;
pub mod calls;
pub mod derive;
mod inbox;
mod meeting;
mod outbox;
pub mod statements;

use super::advice::Advice;
use base::error::Result;
use ledger::{Party, Subject};
use membership::parties::mandates::require_root;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::twins;

const ORDER_TOPIC: &str = "marketplace.advice";
const SHIPMENT_TOPIC: &str = "logistics.advice";
/// Mail with the openings of amounts that were signed before the link.
const AMOUNTS_TOPIC: &str = "marketplace.amounts";
/// Local store namespace of the ids of the mail that is dealt with.
const DONE_NAMESPACE: &str = "partner-mail-done";
const MIN_PAUSE: Duration = Duration::from_millis(200);
/// A long round has mostly waited for blocks or for the read model, which is no reason to rest.
const MAX_PAUSE: Duration = Duration::from_secs(5);

/// The mail about an order or shipment.
#[derive(Serialize, Deserialize)]
pub struct AdviceMail {
    about: Subject,
    /// None if it does not fit into a mail or cannot be written.
    advice: Option<Advice>,
}

#[derive(Default)]
struct Progress {
    next_round: Option<Instant>,
    /// The finished subjects that were sent, each with the rank of its last change.
    finished: BTreeMap<(Party, Subject), i64>,
}

pub(crate) fn is_done(workspace: &Workspace, mail: &node::Mail) -> Result<bool> {
    Ok(workspace
        .local_store
        .get(DONE_NAMESPACE, &mail.id.to_string())?
        .is_some())
}

pub(crate) fn mark_done(workspace: &Workspace, mail: &node::Mail) -> Result<()> {
    workspace
        .local_store
        .put(DONE_NAMESPACE, &mail.id.to_string(), &true.into())?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

fn round(workspace: &Workspace, network: &node::Network, progress: &mut Progress) -> Result<()> {
    // Only the main computer imports, since two computers would each enter a new shipment.
    let is_main = require_root(workspace).is_ok();
    let linked = meeting::advance(workspace, network, is_main);
    if twins::members_met(workspace)? > 0 {
        inbox::keep_amounts(workspace)?;
        if is_main {
            inbox::receive(workspace)?;
            outbox::send(workspace, network, &mut progress.finished)?;
        }
    }
    if is_main {
        bookings::sign_outdated(workspace)?;
        statements::exchange(workspace, network)?;
    }
    linked
}

/// Links the partners that have become members and exchanges changes with them, with a pause after each round.
pub fn catch_up(workspace: &Workspace) -> Result<()> {
    let progress = workspace.extension::<Mutex<Progress>>();
    let mut progress = progress.lock();
    let started = Instant::now();
    let is_due = !workspace.is_locked() && progress.next_round.is_none_or(|due| started >= due);
    let Some(network) = workspace.network().filter(|_| is_due) else {
        return Ok(());
    };
    let result = round(workspace, network, &mut progress);
    // Resting four times as long as the round took leaves most of the thread's time to other work.
    progress.next_round = Some(Instant::now() + (started.elapsed() * 4).clamp(MIN_PAUSE, MAX_PAUSE));
    result
}

/// Adds the links and changes on which a person must decide.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    meeting::add_home_entries(workspace, home)?;
    inbox::add_home_entries(workspace, home)
}
