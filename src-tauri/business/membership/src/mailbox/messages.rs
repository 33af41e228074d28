//! Conversations about an order or a shipment: sealed mail between two of its parties, which is not on the ledger.

use super::types::{Conversation, Correspondent, MessageLine};
use base::error::{ErrorCode, Result};
use base::replies::Done;
use ledger::{Hash, Party, Subject};
use node::{Mail, Network};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::shared::entitlement::scope_of;
use systems::shared::goods::PartyRef;
use workspace::device;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn;
use workspace::hooks::traits::DerivationHooks;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;

/// The topics, whose first part decides which devices read them.
const ORDER_TOPIC: &str = "marketplace.message";
const SHIPMENT_TOPIC: &str = "logistics.message";
/// What a request to erase has in place of a field's name, beside the id of a message.
pub(crate) const FIELD: &str = "message";
/// Local store namespace of the messages that were shown here, by id.
const READ_NAMESPACE: &str = "messages-read";
/// Maximum code points of a message.
const MAX_TEXT_CHARS: usize = 4_000;

#[derive(Deserialize)]
struct Body {
    subject: Subject,
    text: String,
}

struct Message {
    mail: Mail,
    text: String,
    other: Party,
    unread: bool,
}

/// The topic of a subject's messages, and the other firms that take part in it. `None` unless our firm does.
fn participants(workspace: &Workspace, view: &View) -> Result<Option<(&'static str, BTreeSet<Party>)>> {
    let (topic, named, owner) = match view {
        View::Order(order) => (ORDER_TOPIC, vec![&order.buyer, &order.seller], None),
        View::Shipment(shipment) => {
            // Its two ends, its forwarder, and whoever holds, has held or is offered the goods.
            let mut named = vec![&shipment.consignor, &shipment.consignee, &shipment.holder];
            named.extend(shipment.plan.iter().flat_map(|plan| &plan.forwarder));
            named.extend(shipment.offer.iter().map(|offer| &offer.to));
            named.extend(shipment.custody.iter().map(|custody| &custody.to));
            (SHIPMENT_TOPIC, named, shipment.owner.parse::<Party>().ok())
        }
        _ => return Ok(None),
    };
    let mut parties = BTreeSet::from_iter(owner);
    for who in named {
        // Only members have mailboxes, so a partner that is not linked to one is left out.
        if let PartyRef::Party(party) = names::resolve(workspace, who)? {
            parties.insert(party);
        }
    }
    Ok(parties.remove(&workspace.party()).then_some((topic, parties)))
}

/// A message that an erasure has found.
pub(crate) struct FoundMessage {
    pub(crate) id: Hash,
    pub(crate) subject: Subject,
    pub(crate) text: String,
    /// Its sender and its recipient.
    pub(crate) parties: [Party; 2],
}

fn all_mail(workspace: &Workspace) -> Result<Vec<Mail>> {
    let mut all = node::read_mail(&workspace.local_store, ORDER_TOPIC)?;
    all.extend(node::read_mail(&workspace.local_store, SHIPMENT_TOPIC)?);
    Ok(all)
}

/// The messages, sent or received, whose id and text match.
pub(crate) fn matching(workspace: &Workspace, matches: impl Fn(&Hash, &str) -> bool) -> Result<Vec<FoundMessage>> {
    let found = all_mail(workspace)?.into_iter().filter_map(|mail| {
        let Body { subject, text } = Body::deserialize(&mail.body).ok()?;
        matches(&mail.id, &text).then_some(FoundMessage {
            id: mail.id,
            subject,
            text,
            parties: [mail.from, mail.to],
        })
    });
    Ok(found.collect())
}

/// The firms to which we have sent a message.
pub(crate) fn recipients(workspace: &Workspace, id: &Hash) -> Result<Vec<Party>> {
    let all = all_mail(workspace)?.into_iter();
    let ours = all.filter(|mail| mail.id == *id && mail.from == workspace.party());
    Ok(ours.map(|mail| mail.to).collect())
}

/// Destroys these messages at a firm's request. Another firm can take back only its own.
pub(crate) fn erase(workspace: &Workspace, network: &Network, by: &Party, ids: &BTreeSet<Hash>) -> Result<()> {
    if ids.is_empty() {
        return Ok(());
    }
    for topic in [ORDER_TOPIC, SHIPMENT_TOPIC] {
        network.erase_mail(topic, |mail| {
            ids.contains(&mail.id) && (*by == workspace.party() || *by == mail.from)
        })?;
    }
    Ok(())
}

/// A topic's messages by subject, oldest first.
fn load(workspace: &Workspace, topic: &str) -> Result<BTreeMap<Subject, Vec<Message>>> {
    let us = workspace.party();
    let store = &workspace.local_store;
    let mut conversations: BTreeMap<Subject, Vec<Message>> = BTreeMap::new();
    let read: BTreeSet<String> = store.list(READ_NAMESPACE)?.into_iter().map(|(id, ..)| id).collect();
    for mail in node::read_mail(store, topic)? {
        let Ok(Body { subject, text }) = Body::deserialize(&mail.body) else {
            continue;
        };
        let messages = conversations.entry(subject).or_default();
        let is_ours = mail.from == us;
        if is_ours {
            // What a colleague has answered needs no attention here.
            for answered in messages.iter_mut().filter(|earlier| earlier.other == mail.to) {
                answered.unread = false;
            }
        }
        messages.push(Message {
            other: if is_ours { mail.to } else { mail.from },
            unread: !is_ours && !read.contains(&mail.id.to_string()),
            text: text.chars().take(MAX_TEXT_CHARS).collect(),
            mail,
        });
    }
    Ok(conversations)
}

fn correspondent(workspace: &Workspace, party: &Party) -> Result<Correspondent> {
    Ok(Correspondent {
        party: party.to_string(),
        name: names::contact_name(workspace, &[], party)?,
    })
}

/// The conversation on a subject's page; `None` if this device has nobody to write to there and nothing to show.
pub fn conversation(workspace: &Workspace, subject: &Subject, view: &View) -> Result<Option<Conversation>> {
    let Some((topic, parties)) = participants(workspace, view)?.filter(|_| workspace.is_alliance()) else {
        return Ok(None);
    };
    let us = workspace.party();
    let mut messages = load(workspace, topic)?.remove(subject).unwrap_or_default();
    // Any member can send mail that names a subject, so only participants and firms that we wrote to are shown.
    let mut known = parties.clone();
    known.extend(messages.iter().filter(|one| one.mail.from == us).map(|one| one.other));
    messages.retain(|message| known.contains(&message.other));
    // A colleague's mandate decides which topics its computer reads.
    if known.is_empty() || !device::may_read(workspace, scope_of(topic))? {
        return Ok(None);
    }
    let line = |message: Message| -> Result<MessageLine> {
        Ok(MessageLine {
            id: message.mail.id.to_string(),
            other: correspondent(workspace, &message.other)?,
            mine: message.mail.from == us,
            sent: message.mail.sent.to_string(),
            unsent: node::is_mail_unsent(&workspace.local_store, &message.mail)?,
            text: message.text,
            unread: message.unread,
        })
    };
    Ok(Some(Conversation {
        parties: (parties.iter().map(|party| correspondent(workspace, party))).collect::<Result<_>>()?,
        messages: messages.into_iter().map(line).collect::<Result<_>>()?,
    }))
}

/// Saves a message to another party of a subject, and sends it as soon as validators can be reached.
pub(crate) fn send(workspace: &Workspace, subject: &Subject, to: &str, text: &str) -> Result<Done> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    let length = text.trim().chars().count();
    if !(1..=MAX_TEXT_CHARS).contains(&length) {
        return Err(ErrorCode::MessageLength
            .at("text")
            .with("value", length)
            .with("expected", MAX_TEXT_CHARS));
    }
    let view = workspace.pending().view(subject)?;
    let bad_recipient = || ErrorCode::MessageRecipient.at("to").with("value", to);
    let view = view.ok_or_else(bad_recipient)?;
    let (topic, parties) = participants(workspace, &view)?.ok_or_else(bad_recipient)?;
    let party: Party = to.parse().map_err(|_| bad_recipient())?;
    if !parties.contains(&party) {
        return Err(bad_recipient());
    }
    if !device::may_read(workspace, scope_of(topic))? {
        return Err(ErrorCode::MessageMandate.into());
    }
    network.send_mail(&[party], topic, json!({ "subject": subject, "text": text.trim() }))?;
    Ok(Done {})
}

/// Records that messages were shown on this computer.
pub(crate) fn mark_read(workspace: &Workspace, ids: &[String]) -> Result<Done> {
    if let Some(bad) = ids.iter().find(|id| id.parse::<Hash>().is_err()) {
        return Err(ErrorCode::BadCall.at("ids").with("what", bad));
    }
    workspace
        .local_store
        .put_all(READ_NAMESPACE, ids.iter().map(|id| (id.clone(), Value::Null)))?;
    workspace.listeners.emit_session_changed();
    Ok(Done {})
}

/// Puts unread messages on Home. Mail is stored by topic, so they are tasks of our own party: as tasks of each order,
/// all orders would be derived again with every message.
pub struct UnreadMessages;

impl DerivationHooks for UnreadMessages {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Party]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        if !derivation.is_ours() {
            return Ok(());
        }
        for topic in [ORDER_TOPIC, SHIPMENT_TOPIC] {
            for (subject, mut messages) in load(derivation.workspace, topic)? {
                messages.retain(|message| message.unread);
                if !messages.is_empty() && derivation.workspace.confirmed_state(&subject)?.is_some() {
                    derivation.or_mark_unreadable(add_tasks(derivation, &subject, &messages))?;
                }
            }
        }
        Ok(())
    }
}

/// Adds a task for each party of a subject that has sent any of these messages.
fn add_tasks(derivation: &Derivation<'_>, subject: &Subject, messages: &[Message]) -> Result<()> {
    let workspace = derivation.workspace;
    let view = derivation.pending.view(subject)?;
    if let Some(view) = view
        && let Some((topic, parties)) = participants(workspace, &view)?
    {
        for party in parties {
            let is_from_party = |message: &&Message| message.other == party && message.mail.topic == topic;
            let from_party: Vec<&Message> = messages.iter().filter(is_from_party).collect();
            let Some(newest) = from_party.last() else { continue };
            let row = names::row(workspace, subject)?;
            let name = correspondent(workspace, &party)?.name;
            let mut entry = entry_with_party("message-unread", &row, Some(newest.mail.sent.to_string()), name);
            entry.values.insert("count".to_owned(), from_party.len().to_string());
            derivation.add_news(HomeColumn::Now, entry);
        }
    }
    Ok(())
}
