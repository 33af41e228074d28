//! Home's entries about the firm's keys. A *mandate* lets a key sign for the firm, and may expire. The *recovery kit*
//! is a printed secret that replaces a lost root key: it must exist and be tested, and its file must be deleted.

use super::types::KeyAuthority;
use super::{invited, kit, mandates};
use base::error::Result;
use ledger::{DAY_MILLIS, Time};
use systems::parties::state::Mandate;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::keys;
use workspace::open_ledger::Workspace;

/// A firm's state has room for only so many mandates. Home warns once no more than this number can be granted.
const FEW_GRANTS: usize = 10;

/// Warns of mandates that expire soon or just expired. This is no lockout, since the grantor can renew them.
pub fn add_expiring_keys(workspace: &Workspace, now: Time, home: &mut Home) -> Result<()> {
    let Some(state) = keys::party_state(workspace, &workspace.party())? else {
        return Ok(());
    };
    let warning_millis = i64::from(mandates::EXPIRY_WARNING_DAYS) * DAY_MILLIS;
    // It ran out within the warning period, and nobody has dealt with it by revoking or renewing it.
    let has_just_expired = |mandate: &&Mandate| {
        let ended = mandate
            .until
            .is_some_and(|until| until < now && now.plus_millis(-warning_millis) <= until);
        let renews = |other: &Mandate| other.key == mandate.key && other.is_active(now);
        ended && mandate.revoked.is_none() && !state.keys.iter().any(renews)
    };
    let ending = state
        .expiring_mandates(now, mandates::EXPIRY_WARNING_DAYS)
        .into_iter()
        .map(|mandate| ("key-expiring", mandate));
    let ended = state
        .keys
        .iter()
        .filter(has_just_expired)
        .map(|mandate| ("key-expired", mandate));
    for (code, mandate) in ending.chain(ended) {
        let values = [("label", mandate.label.clone()), ("key", mandate.key.to_string())];
        let until = mandate.until.map(|until| until.to_string());
        home.watch.push(home_entry(code, None, until, &values));
    }
    Ok(())
}

/// Warns if the local key has no mandate, and reminds the root key's holder of open recovery kit tasks and of the
/// limit of grants.
pub fn add_recovery_tasks(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let identity = workspace.identity();
    if let Some(own) = mandates::own_key(workspace)?
        && !workspace.is_sample()
    {
        match own.standing {
            KeyAuthority::Waiting => home.now.push(home_entry("key-waiting", None, None, &[])),
            KeyAuthority::Ended => home.now.push(home_entry("key-ended", None, None, &[])),
            KeyAuthority::Root | KeyAuthority::Granted => {}
        }
    }
    let Some(state) = keys::party_state(workspace, &identity.party)?.filter(|_| !workspace.is_sample()) else {
        return Ok(());
    };
    if state.root_key() != workspace.public_key(&identity.key).as_ref() {
        return Ok(());
    }
    let kits = kit::load_all(workspace)?;
    if kit::sheet_is_on_disk(&state, &kits) {
        home.now.push(home_entry("kit-file", None, None, &[]));
    }
    match state.kit_key() {
        None => home.watch.push(home_entry("kit-missing", None, None, &[])),
        Some(key) if !kit::is_tested(&kits, key) => home.watch.push(home_entry("kit-untried", None, None, &[])),
        Some(_) => {}
    }
    add_few_grants(workspace, home)
}

fn add_few_grants(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let rules = workspace.node.rule_status().current;
    let left = invited::left(workspace, rules)?;
    if left <= FEW_GRANTS {
        home.watch
            .push(home_entry("key-grants-few", None, None, &[("left", left.to_string())]));
    }
    Ok(())
}
