//! Keeps files matching our records after either firm has moved to another ledger under a new party (decision 0094).
//! A subject contains its owner's party, so a move renames every subject. A *pinned* sender is one that we have
//! confirmed.

use super::file::{PartnerFile, unreadable};
use super::links::Link;
use super::senders::Pin;
use base::error::Result;
use goods::supply_chain::foreign_keys::first_party;
use ledger::{Hash, Subject};
use serde_json::{Map, Value, json};
use workspace::alias::{as_before, as_now};
use workspace::open_ledger::Workspace;

/// Rewrites the subjects in a file: ours to our present party, the sender's to the party under which we first knew it.
pub(super) fn resolve(workspace: &Workspace, mut file: PartnerFile) -> Result<PartnerFile> {
    // A former party that the file merely claims counts only if we have pinned that party as a sender.
    file.advice.head.former = match (first_party(workspace, &file.party)?, file.advice.head.former) {
        (None, Some(claimed)) => Pin::read(workspace, &claimed.to_string())?.map(|_| claimed),
        (known, _) => known,
    };
    let stated = json!(file.advice).to_string();
    let mut text = as_now(workspace, &stated)?;
    if let Some(former) = file.advice.head.former {
        text = text.replace(&file.party.to_string(), &former.to_string());
    }
    if text != stated {
        file.advice = serde_json::from_str(&text).map_err(unreadable)?;
    }
    Ok(file)
}

/// The id that all ledgers share for a shipment that we created: the hash of its subject under our first party.
pub(super) fn thread(workspace: &Workspace, shipment: &Subject) -> Result<Hash> {
    Ok(Hash::of(as_before(workspace, shipment.as_str())?.as_bytes()))
}

/// Keeps the values that differ from what the partner last stated. They are compared under our first party, so that our
/// move does not look like a change.
pub(super) fn restate(
    workspace: &Workspace,
    link: &mut Link,
    mut values: Map<String, Value>,
) -> Result<Map<String, Value>> {
    let before = as_before(workspace, &json!(values).to_string())?;
    let changed = link.restate(serde_json::from_str(&before).map_err(unreadable)?);
    values.retain(|name, _| changed.contains_key(name));
    Ok(values)
}
