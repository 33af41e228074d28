//! Notices that another computer has replaced this only validator: from its daily backups, or because it says so.

use super::daily;
use super::origin::{NAMESPACE, Origin, TOOK_OVER_KEY};
use super::search::subfolders;
use crate::open_ledger::Workspace;
use crate::reads::preference;
use base::error::{ErrorCode, Result};
use node::Invitation;
use node::transport::Address;
use parking_lot::Mutex;
use serde_json::json;
use std::path::Path;

/// The time of the latest takeover that another computer has announced, in milliseconds.
const ANNOUNCED_KEY: &str = "successor-took-over";
/// Where the firm's main computers were reached, newest first.
const ADDRESSES_KEY: &str = "main-addresses";
const MAX_ADDRESSES: usize = 12;

/// The result of the last [`check`], so that signing waits for a network drive at most once.
#[derive(Default)]
struct IsReplaced(Mutex<Option<bool>>);

fn origins_in(folder: Option<&Path>) -> Vec<Origin> {
    let backups = folder.map(subfolders).unwrap_or_default();
    backups.iter().filter_map(|path| Origin::read(path)).collect()
}

/// Whether this computer makes all blocks of its ledger, so that no other can tell it of a takeover or give back
/// what a restore loses.
pub fn is_only_validator(workspace: &Workspace) -> Result<bool> {
    Ok(!workspace.node.is_light()? && workspace.node.validators_of(u64::MAX)?.validators().len() == 1)
}

/// When a person last said that the firm goes on with this computer, in milliseconds.
pub fn took_over(workspace: &Workspace) -> Result<Option<i64>> {
    preference(&workspace.local_store, NAMESPACE, TOOK_OVER_KEY)
}

/// The time of an announced takeover that is later than our own. It is stored, since the successor may be off next time.
fn later_takeover(workspace: &Workspace) -> Result<Option<i64>> {
    let store = &workspace.local_store;
    let own = took_over(workspace)?;
    let stored: Option<i64> = preference(store, NAMESPACE, ANNOUNCED_KEY)?;
    let latest = workspace
        .network()
        .and_then(node::Network::announced_takeover)
        .max(stored);
    if latest <= own {
        return Ok(None);
    }
    if latest != stored {
        store.put(NAMESPACE, ANNOUNCED_KEY, &json!(latest))?;
        workspace.listeners.emit_session_changed();
    }
    Ok(latest)
}

fn known_addresses(workspace: &Workspace) -> Result<Vec<Address>> {
    Ok(preference(&workspace.local_store, NAMESPACE, ADDRESSES_KEY)?.unwrap_or_default())
}

/// Keeps this computer's addresses for a successor, which finds them in the backup.
pub fn note_addresses(workspace: &Workspace, addresses: &[Address]) -> Result<()> {
    let earlier = known_addresses(workspace)?
        .into_iter()
        .filter(|one| !addresses.contains(one));
    let all: Vec<Address> = addresses.iter().cloned().chain(earlier).take(MAX_ADDRESSES).collect();
    Ok(workspace.local_store.put(NAMESPACE, ADDRESSES_KEY, &json!(all))?)
}

/// Tells the former computer of our takeover, in case it is running again, and stores what we were told ourselves.
pub(super) fn announce(workspace: &Workspace) -> Result<()> {
    let is_replaced = later_takeover(workspace)?.is_some();
    if let Some((network, time)) = workspace.network().zip(took_over(workspace)?)
        && !is_replaced
        && is_only_validator(workspace)?
    {
        network.announce_takeover(time, known_addresses(workspace)?)?;
    }
    Ok(())
}

fn shows_successor(workspace: &Workspace, folder: Option<&Path>) -> Result<bool> {
    if !is_only_validator(workspace)? {
        return Ok(false);
    }
    let Some(own) = Origin::of(workspace)? else {
        return Ok(false);
    };
    Ok(later_takeover(workspace)?.is_some() || origins_in(folder).iter().any(|other| own.is_replaced_by(other)))
}

/// Whether a computer that has taken over from this one has said so, or has a backup in the folder.
pub(super) fn check(workspace: &Workspace, folder: Option<&Path>) -> Result<bool> {
    let is_replaced = shows_successor(workspace, folder)?;
    *workspace.extension::<IsReplaced>().0.lock() = Some(is_replaced);
    Ok(is_replaced)
}

/// Makes this computer the successor of all that it knows of, whatever their clocks said.
pub(super) fn take_over(workspace: &Workspace, folder: Option<&Path>) -> Result<()> {
    let last = origins_in(folder).iter().filter_map(|origin| origin.took_over).max();
    let earliest = last
        .max(later_takeover(workspace)?)
        .map_or(0, |time| time.saturating_add(1));
    let time = workspace.clock.now().millis().max(earliest);
    workspace.local_store.put(NAMESPACE, TOOK_OVER_KEY, &json!(time))?;
    *workspace.extension::<IsReplaced>().0.lock() = Some(false);
    if let Some(invitation) = Invitation::load(&workspace.path)?
        && let [former] = invitation.seats.as_slice()
    {
        note_addresses(workspace, &former.addresses)?;
    }
    announce(workspace)
}

/// Refuses entries that would reach nobody.
pub(crate) fn require_none(workspace: &Workspace) -> Result<()> {
    let checked = *workspace.extension::<IsReplaced>().0.lock();
    let was_replaced = match checked {
        Some(is_replaced) => is_replaced,
        // A command signs before anything has looked at the backups.
        None => match daily::load(&workspace.local_store).folder {
            Some(folder) => check(workspace, Some(Path::new(&folder)))?,
            None => false,
        },
    };
    if was_replaced || (later_takeover(workspace)?.is_some() && is_only_validator(workspace)?) {
        return Err(ErrorCode::BackupSuccessor.into());
    }
    Ok(())
}
