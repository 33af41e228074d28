//! Sends and collects the receipts of erasures, and lists who has returned one and who has not. A *receipt* is a
//! device's signed statement that it has carried out a request to erase a person, and to whom it has passed that on.

use super::destroy;
use super::statements::{Receipt, Signed};
use super::types::{CopyHolder, ErasureLine, ErasureReceipt};
use base::convert::saturating_u32;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Hash, Party};
use node::Network;
use serde::Deserialize as _;
use serde_json::json;
use std::collections::BTreeSet;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The topic of mail with a receipt.
const TOPIC: &str = "erasure-receipt";
/// Local store namespace of the receipts for our erasures, by erasure and signing key.
const NAMESPACE: &str = "erasure-receipts";

/// Stores a receipt; false if its device has returned one before.
fn store(workspace: &Workspace, receipt: &Signed<Receipt>) -> Result<bool> {
    let key = format!("{} {}", receipt.statement.erasure, receipt.key);
    let is_new = workspace.local_store.get(NAMESPACE, &key)?.is_none();
    if is_new {
        workspace.local_store.put(NAMESPACE, &key, &json!(receipt))?;
    }
    Ok(is_new)
}

/// Signs a receipt and sends it to the firm that asked for the erasure.
pub(super) fn issue(workspace: &Workspace, to: Party, receipt: Receipt) -> Result<()> {
    let receipt = Signed::new(workspace, receipt)?;
    if to == workspace.party() {
        store(workspace, &receipt)?;
    }
    if let Some(network) = workspace.network() {
        network.send_mail(&[to], TOPIC, json!(receipt))?;
    }
    Ok(())
}

/// Stores the receipts in new mail. A receipt stays unhandled until its request and its signer's keys have arrived.
pub(super) fn receive(workspace: &Workspace, network: &Network, handled: &mut BTreeSet<Hash>) -> Result<()> {
    let mut inbox = network.inbox(TOPIC)?;
    inbox.retain(|mail| !handled.contains(&mail.id));
    if inbox.is_empty() {
        return Ok(());
    }
    let known: BTreeSet<Hash> = destroy::requests(workspace)?.into_iter().map(|(id, _)| id).collect();
    for mail in inbox {
        if let Ok(receipt) = Signed::<Receipt>::deserialize(&mail.body) {
            let is_known = known.contains(&receipt.statement.erasure);
            let Some(is_valid) = is_known.then(|| receipt.verify(workspace)).transpose()?.flatten() else {
                continue;
            };
            if is_valid && store(workspace, &receipt)? {
                workspace.listeners.emit_session_changed();
            }
        }
        handled.insert(mail.id);
    }
    Ok(())
}

/// A firm's name, or its id if we do not hold it.
pub(super) fn firm_name(workspace: &Workspace, party: &Party) -> Result<LocalText> {
    names::display_name(workspace, &PartyRef::Party(*party))
}

/// Every firm known to have held a copy. Starts with ours, and follows the firms to which each receipt says that the
/// request was forwarded.
fn copy_holders(workspace: &Workspace, receipts: &[&Signed<Receipt>]) -> Result<Vec<CopyHolder>> {
    let mut parties = vec![workspace.party()];
    let mut holders = Vec::new();
    while let Some(party) = parties.get(holders.len()).copied() {
        let own: Vec<_> = receipts.iter().filter(|one| one.statement.party == party).collect();
        for further in own.iter().flat_map(|one| &one.statement.forwarded) {
            if !parties.contains(further) {
                parties.push(*further);
            }
        }
        let lines = own.into_iter().map(|one| ErasureReceipt {
            time: one.statement.time.to_string(),
            retained: one.statement.retained,
            signed: json!(one),
        });
        holders.push(CopyHolder {
            party: party.to_string(),
            name: firm_name(workspace, &party)?,
            receipts: lines.collect(),
        });
    }
    Ok(holders)
}

/// All erasures, newest first.
pub(crate) fn erasure_lines(workspace: &Workspace) -> Result<Vec<ErasureLine>> {
    let stored = workspace.local_store.list_as::<Signed<Receipt>>(NAMESPACE)?.into_iter();
    let receipts: Vec<_> = stored.map(|(_, receipt, _)| receipt).collect();
    let mut lines = Vec::new();
    for (id, request) in destroy::requests(workspace)? {
        let request = request.statement;
        let own: Vec<_> = receipts.iter().filter(|one| one.statement.erasure == id).collect();
        lines.push(ErasureLine {
            id: id.to_string(),
            row: names::row(workspace, &request.subject)?,
            contact: request.contact,
            by: firm_name(workspace, &request.party)?,
            time: request.time.to_string(),
            fields: saturating_u32(request.fields.len() as u64),
            holders: if request.party == workspace.party() {
                copy_holders(workspace, &own)?
            } else {
                Vec::new()
            },
        });
    }
    lines.order_by(|one, other| other.time.cmp(&one.time));
    Ok(lines)
}
