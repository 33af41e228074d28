//! Stores the time zone in which the firm's days count (decision 0023).

use super::namespaces::TIME_ZONE;
use crate::keys;
use crate::open_ledger::Workspace;
use crate::reads::preference;
use crate::roles::ColleagueRole;
use base::error::{ErrorCode, Result};
use node::LocalStore;
use node::time_zone::{Tz, computer_zone, firm_zone, set_firm_zone};
use parking_lot::Mutex;
use serde_json::json;

/// A namespace and key of the local store.
type Slot = (&'static str, &'static str);

/// What a person has chosen, on any of the firm's computers.
const CHOSEN: Slot = (TIME_ZONE, "chosen");
/// The main computer's [`FIRST_SEEN`]. It has its own key, so that it never replaces a choice.
const OF_MAIN_COMPUTER: Slot = (TIME_ZONE, "main");
/// This computer's zone when it first opened the firm. It is not shared, or a new colleague would move everybody's days.
const FIRST_SEEN: Slot = ("settings", "time-zone");

/// Keeps a thread that has read the earlier zone from applying it after a change.
static LOADING: Mutex<()> = Mutex::new(());

fn read(store: &LocalStore, (space, key): Slot) -> Result<Option<Tz>> {
    let name: Option<String> = preference(store, space, key)?;
    Ok(name.and_then(|name| name.parse().ok()))
}

fn write(store: &LocalStore, (space, key): Slot, zone: Tz) -> Result<()> {
    Ok(store.put(space, key, &json!(zone.name()))?)
}

fn stored(store: &LocalStore) -> Result<Option<Tz>> {
    for slot in [CHOSEN, OF_MAIN_COMPUTER, FIRST_SEEN] {
        if let Some(zone) = read(store, slot)? {
            return Ok(Some(zone));
        }
    }
    Ok(None)
}

/// Makes days count in the stored zone. Call it before a ledger is opened, whose views count days at once.
pub fn load(store: &LocalStore) -> Result<()> {
    let _loading = LOADING.lock();
    set_firm_zone(stored(store)?.unwrap_or_else(computer_zone));
    Ok(())
}

/// Makes an open ledger follow the stored zone. A firm without one keeps the computer's.
pub fn apply(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let before = firm_zone();
    load(store)?;
    if stored(store)?.is_none() {
        write(store, FIRST_SEEN, firm_zone())?;
    }
    workspace.node.follow_firm_zone()?;
    if firm_zone() != before {
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

/// Whether this computer has the root key or the role that covers everything.
pub fn may_choose(workspace: &Workspace) -> Result<bool> {
    if !workspace.is_alliance() {
        return Ok(true);
    }
    let identity = workspace.identity();
    let key = workspace.public_key(&identity.key).ok_or(ErrorCode::Locked)?;
    let Some(firm) = keys::party_state(workspace, &identity.party)? else {
        return Ok(*identity.party.root_key() == key);
    };
    let newest = firm.keys.iter().rfind(|mandate| mandate.key == key);
    let role = newest.and_then(|mandate| ColleagueRole::with_kinds(&mandate.kinds));
    Ok(firm.root_key() == Some(&key) || role == Some(ColleagueRole::All))
}

/// Changes the zone for all of the firm's computers.
pub fn choose(workspace: &Workspace, name: &str) -> Result<()> {
    if !may_choose(workspace)? {
        return Err(ErrorCode::TimeZoneRole.into());
    }
    let unknown = |_| ErrorCode::UnknownTimeZone.at("zone").with("value", name);
    let zone = name.trim().parse::<Tz>().map_err(unknown)?;
    write(&workspace.local_store, CHOSEN, zone)?;
    apply(workspace)
}

/// On the main computer, offers its zone to the others.
pub(super) fn share(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    if read(store, OF_MAIN_COMPUTER)?.is_some() {
        return Ok(());
    }
    let state = keys::party_state(workspace, &workspace.party())?;
    let root_key = state.and_then(|state| state.root_key().copied());
    if keys::local_keys(workspace)
        .into_values()
        .any(|key| Some(key) == root_key)
    {
        write(store, OF_MAIN_COMPUTER, firm_zone())?;
    }
    Ok(())
}
