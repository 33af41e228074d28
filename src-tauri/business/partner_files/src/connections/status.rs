//! Publishes the state of each connection in the local store, so that all of the firm's computers can show it. Only the
//! main computer has the [`Channel`] with its keys. A *survivor* is the partner that remains after duplicates are
//! merged.

use super::channel::{Channel, Stage};
use super::mailbag::RECALL_PREFIX;
use super::storage::VALIDITY_MILLIS;
use super::types::{ConnectionStage, DeliveryState, LetterDelivery, PartnerConnection, PartnerConnections};
use super::{documents, inbox, outbox};
use base::error::{ErrorCode, Result};
use goods::passport::storage::letters::LetterStorage;
use ledger::{Subject, Time};
use membership::parties::mandates::require_root;
use serde_json::json;
use systems::shared::goods::{LocalText, PartyRef};
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::read_invoice;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Local store namespace of each channel's [`PartnerConnection`], without name and link.
pub(super) const NAMESPACE: &str = "connections";
/// Local store namespace that maps each connected partner to the partner of its channel; the two differ after a merge.
/// The read model depends on it, so it holds nothing that changes often.
pub(super) const CONNECTED_NAMESPACE: &str = "connected-partners";

/// The partner of the channel, if a firm is connected.
pub(super) fn connected_as(workspace: &Workspace, firm: &PartyRef) -> Result<Option<Subject>> {
    let survivor = names::id_of(&names::survivor(workspace, firm)?);
    Ok(workspace.local_store.get_as(CONNECTED_NAMESPACE, &survivor)?)
}

pub(super) fn has_connected(workspace: &Workspace) -> Result<bool> {
    Ok(workspace.local_store.count(CONNECTED_NAMESPACE)? > 0)
}

/// `None` once we have disconnected.
fn connection_of(channel: &Channel) -> Result<Option<PartnerConnection>> {
    let text = |time: Option<Time>| time.map(|time| time.to_string());
    let (stage, acceptance) = match &channel.stage {
        Stage::Invited { .. } => (ConnectionStage::Invited, None),
        Stage::Expired => (ConnectionStage::Expired, None),
        Stage::ToConfirm { name, conflict, .. } => (ConnectionStage::ToConfirm, Some((name, conflict))),
        Stage::Accepted { .. } => (ConnectionStage::Accepted, None),
        Stage::Connected => (ConnectionStage::Connected, None),
        Stage::Ended => (ConnectionStage::Ended, None),
        Stage::Leaving => return Ok(None),
    };
    let failure = channel.problem.as_ref().map(|(error, _)| error.clone());
    let doubling = (channel.writers.problem()).filter(|_| stage == ConnectionStage::Connected);
    Ok(Some(PartnerConnection {
        partner: channel.partner.clone(),
        name: LocalText::default(),
        stage,
        link: None,
        until: text((stage == ConnectionStage::Invited).then(|| channel.since.plus_millis(VALIDITY_MILLIS))),
        code: channel.peer.map(|_| channel.code()).transpose()?,
        accepted_by: acceptance.map(|(name, _)| name.clone()),
        conflict: acceptance.and_then(|(_, conflict)| conflict.clone()),
        heard: text(channel.incoming.written),
        waiting: channel.outgoing.waiting,
        waiting_since: text(channel.outgoing.waiting_since),
        recall_since: text(channel.outgoing.recall_since),
        problem: failure.or(doubling),
        problem_since: text(channel.problem.as_ref().map(|(_, since)| *since)),
    }))
}

fn forget_connected(workspace: &Workspace, partner: &Subject) -> Result<()> {
    let all = workspace
        .local_store
        .list_as::<Subject>(CONNECTED_NAMESPACE)?
        .into_iter();
    let keys = all.filter(|(_, holder, _)| holder == partner).map(|(key, ..)| key);
    Ok(workspace.local_store.delete_all(CONNECTED_NAMESPACE, keys)?)
}

pub(super) fn publish(workspace: &Workspace, channel: &Channel) -> Result<()> {
    let store = &workspace.local_store;
    let partner = &channel.partner;
    let Some(connection) = connection_of(channel)? else {
        return withdraw(workspace, partner);
    };
    let firm = PartyRef::Partner(partner.clone());
    let is_noted = connected_as(workspace, &firm)?;
    match connection.stage {
        ConnectionStage::Connected if is_noted.is_none() => {
            let survivor = names::id_of(&names::survivor(workspace, &firm)?);
            store.put(CONNECTED_NAMESPACE, &survivor, &json!(partner))?;
        }
        ConnectionStage::Connected => {}
        _ if is_noted.is_some() => forget_connected(workspace, partner)?,
        _ => {}
    }
    if store.get_as(NAMESPACE, partner.as_str())?.as_ref() != Some(&connection) {
        store.put(NAMESPACE, partner.as_str(), &json!(connection))?;
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

pub(super) fn withdraw(workspace: &Workspace, partner: &Subject) -> Result<()> {
    if workspace.local_store.get(NAMESPACE, partner.as_str())?.is_some() {
        forget_connected(workspace, partner)?;
        workspace.local_store.delete(NAMESPACE, partner.as_str())?;
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

/// Like [`withdraw`], for a connection whose channel was on a former main computer.
pub(super) fn withdraw_lost(workspace: &Workspace, partner: &Subject, name: &str) -> Result<()> {
    let holder = connected_as(workspace, &PartyRef::Partner(partner.clone()))?.unwrap_or_else(|| partner.clone());
    match workspace.local_store.get(NAMESPACE, holder.as_str())? {
        Some(_) => withdraw(workspace, &holder),
        None => Err(ErrorCode::ConnectionsNone.with("name", name)),
    }
}

/// Adds what is not stored: our present name for the partner, and what only the main computer knows.
fn complete(workspace: &Workspace, mut connection: PartnerConnection, is_main: bool) -> Result<PartnerConnection> {
    if is_main {
        match Channel::load(workspace, &connection.partner)? {
            Some(channel) if connection.stage == ConnectionStage::Invited => {
                connection.link = Some(channel.link.to_string())
            }
            Some(_) => {}
            None => connection.problem = Some(ErrorCode::ConnectionsLost.into()),
        }
    }
    let firm = names::survivor(workspace, &PartyRef::Partner(connection.partner))?;
    connection.name = names::display_name(workspace, &firm)?;
    connection.partner = names::subject_of(&firm);
    Ok(connection)
}

pub(super) fn one(workspace: &Workspace, partner: &Subject) -> Result<PartnerConnection> {
    let stored = workspace.local_store.get_as(NAMESPACE, partner.as_str())?;
    complete(
        workspace,
        stored.ok_or_else(|| ErrorCode::ConnectionsNone.with("name", partner))?,
        true,
    )
}

pub(super) fn all(workspace: &Workspace) -> Result<Vec<PartnerConnection>> {
    let stored = workspace
        .local_store
        .page_as::<PartnerConnection>(NAMESPACE, "", u32::MAX)?;
    let is_main = !stored.is_empty() && require_root(workspace).is_ok();
    stored
        .into_iter()
        .map(|(_, one)| complete(workspace, one, is_main))
        .collect()
}

pub(super) fn list(workspace: &Workspace) -> Result<PartnerConnections> {
    Ok(PartnerConnections {
        connections: all(workspace)?,
        is_main: require_root(workspace).is_ok(),
        has_storage: LetterStorage::exists(workspace)?,
        storage: LetterStorage::own_setting(workspace)?,
    })
}

/// The topics whose letters state a document or recall. An invoice is in the letter of each of its orders.
fn topics(workspace: &Workspace, partner: &Subject, about: &str) -> Result<Vec<String>> {
    Ok(match about.parse::<Subject>() {
        Ok(invoice) if invoice.is_a(SubjectType::Invoice) => {
            let sheet = read_invoice(&workspace.pending(), &invoice)?;
            sheet.orders().map(Subject::to_string).collect()
        }
        Ok(subject) => {
            let topic = documents::topic_of(workspace, partner, &subject)?.to_string();
            vec![super::sheets::topic_of(&topic), topic]
        }
        Err(_) => vec![format!("{RECALL_PREFIX}{about}")],
    })
}

fn delivery(workspace: &Workspace, partner: &Subject, firm: &PartyRef, topic: &str) -> Result<Option<LetterDelivery>> {
    let Some(sent) = outbox::sent(workspace, partner, topic)? else {
        return Ok(None);
    };
    let is_outdated = match Channel::load(workspace, partner)? {
        Some(channel) => documents::may_have_changed(workspace, &channel, topic)?,
        None => false,
    };
    Ok(Some(LetterDelivery {
        partner: names::subject_of(firm),
        name: names::display_name(workspace, firm)?,
        state: if is_outdated {
            DeliveryState::UnderWay
        } else {
            sent.state
        },
        differs: inbox::has_other_version(workspace, partner, topic)?,
        written: sent.written.to_string(),
    }))
}

/// How far the letter about a document or recall has got with each connected partner. `about` is a subject or a recall
/// id. Of several letters, the one that most needs attention counts.
pub(super) fn deliveries(workspace: &Workspace, about: &str) -> Result<Vec<LetterDelivery>> {
    let urgency = |delivery: &LetterDelivery| match delivery.state {
        DeliveryState::Entered => 0,
        DeliveryState::UnderWay => 1,
        DeliveryState::Waiting => 2,
        DeliveryState::Ignored => 3,
    };
    let mut deliveries = Vec::new();
    for (survivor, partner) in workspace
        .local_store
        .page_as::<Subject>(CONNECTED_NAMESPACE, "", u32::MAX)?
    {
        let firm = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
        // After a merge a channel may be listed under its former partner too, and must show only once.
        if names::id_of(&firm) != survivor {
            continue;
        }
        let mut letters = Vec::new();
        for topic in topics(workspace, &partner, about)? {
            letters.extend(delivery(workspace, &partner, &firm, &topic)?);
        }
        deliveries.extend(letters.into_iter().max_by_key(urgency));
    }
    Ok(deliveries)
}
