//! Writes our letters, and keeps each until the partner's receipt for it has come. A letter holds the present state of
//! one *topic* (a document, a recall or a note), and replaces the earlier letter of that topic.

use super::channel::{self, Channel, Stage};
use super::documents::{self, News};
use super::mailbag::{self, COPY_PREFIX, FULL_BYTES, Letter, MAX_LETTER_BYTES, MAX_LETTERS};
use super::notes::NoteTopic;
use super::transfers::Transfer;
use super::types::DeliveryState;
use super::{entries_of, key_of, notes, reclaim, sheets, status};
use crate::describe::Outgoing;
use crate::sending;
use base::convert::{any_language, encode_base64, saturating_u32};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::signing::review::sign_changes;

/// Local store namespace of the newest [`Sent`] of each topic. It outlasts a connection, so that the next one knows what
/// the partner has.
pub(super) const SENT_NAMESPACE: &str = "letters-sent";
/// Local store namespace of the letters that the partner has not yet acknowledged.
const UNSENT_NAMESPACE: &str = "letters-unsent";
/// After this long, other partners get their turn.
const WRITING_TIME: Duration = Duration::from_secs(5);

#[derive(Serialize, Deserialize)]
pub(super) struct Sent {
    pub id: String,
    /// The hash of what the letter says. `None` marks it as lost, so that it is written again.
    version: Option<Hash>,
    pub state: DeliveryState,
    pub written: Time,
}

pub(super) fn sent(workspace: &Workspace, partner: &Subject, topic: &str) -> Result<Option<Sent>> {
    Ok(workspace.local_store.get_as(SENT_NAMESPACE, &key_of(partner, topic))?)
}

/// The ids of our newest letters.
pub(super) fn sent_ids(workspace: &Workspace, partner: &Subject) -> Result<BTreeSet<String>> {
    let all = entries_of::<Sent>(workspace, SENT_NAMESPACE, partner)?;
    Ok(all.into_iter().map(|(_, sent)| sent.id).collect())
}

/// The version and letter of a shipment's data sheets, unless the last one says the same.
fn sheets_letter(workspace: &Workspace, channel: &Channel, shipment: &str) -> Result<Option<(Hash, Letter)>> {
    let content = sheets::content(workspace, channel, shipment)?;
    let Some(content) = content.filter(|_| !channel.writers.is_partner_outdated()) else {
        return Ok(None);
    };
    let version = Hash::of(&content);
    let letter = sheets::letter(shipment, &content);
    let is_known = sent(workspace, &channel.partner, &letter.topic)?.is_some_and(|last| last.version == Some(version));
    Ok((!is_known).then_some((version, letter)))
}

/// The version and letter of a note, or of a file of one, that the partner lacks.
fn note_letter(
    workspace: &Workspace,
    channel: &mut Channel,
    topic: &str,
    named: &NoteTopic<'_>,
) -> Result<Option<(Hash, Letter)>> {
    if sent(workspace, &channel.partner, topic)?.is_some_and(|last| last.version.is_some()) {
        return Ok(None);
    }
    let Some(letter) = notes::letter(workspace, topic, &channel.partner)? else {
        return Ok(None);
    };
    if !named.is_file() {
        channel.outgoing.due.extend(named.files(workspace)?);
        channel.save(workspace)?;
    } else if !channel.writers.is_partner_current() {
        // Its program would acknowledge the letter and never fetch the file.
        return Err(ErrorCode::ConnectionsPartnerOutdated.into());
    }
    Ok(Some((Hash::of(topic.as_bytes()), letter)))
}

/// The version and letter of a document or recall, unless the last one says the same.
fn file_letter(workspace: &Workspace, channel: &mut Channel, topic: &str) -> Result<Option<(Hash, Letter)>> {
    let document = topic.parse::<Subject>().ok().filter(|_| !mailbag::is_recall(topic));
    let document = document
        .map(|subject| documents::topic_of(workspace, &channel.partner, &subject))
        .transpose()?;
    let topic = document.as_ref().map_or(topic, Subject::as_str).to_owned();
    let last = sent(workspace, &channel.partner, &topic)?;
    let (version, outgoing) = match documents::news_of(workspace, channel, &topic, last.is_some())? {
        News::Advice(mut outgoing) => {
            sheets::add_or_set_apart(workspace, channel, &mut outgoing.advice)?;
            (documents::version(&outgoing.advice), Some(outgoing))
        }
        // The partner has a document that is not for it any more. A letter without a file withdraws it.
        News::NotAddressed if last.is_some() => (Hash::of(b"withdrawn"), None),
        News::NotAddressed | News::Nothing => return Ok(None),
    };
    let document = document.filter(|_| outgoing.is_some());
    if let Some(document) = &document {
        channel
            .outgoing
            .due
            .extend(notes::topics(workspace, document, &channel.partner)?);
    }
    if last.is_some_and(|last| last.version == Some(version)) {
        if document.is_some() && reclaim::is_copy_outdated(workspace, channel, &topic)? {
            return reclaim::copy_letter(workspace, channel, &topic);
        }
        return Ok(None);
    }
    let file = outgoing
        .map(|outgoing| sending::sign(workspace, *outgoing))
        .transpose()?;
    let letter = Letter {
        file: file.as_deref().map(encode_base64),
        carbon_copy: reclaim::carbon_copy(workspace, channel, &topic)?,
        ..Letter::empty(topic)
    };
    Ok(Some((version, letter)))
}

fn write(workspace: &Workspace, channel: &mut Channel, topic: &str) -> Result<()> {
    let written = match (notes::named_by(topic), mailbag::shipment_of_sheets(topic)) {
        (Some(named), _) => note_letter(workspace, channel, topic, &named)?,
        (None, Some(shipment)) => sheets_letter(workspace, channel, shipment)?,
        (None, None) => match topic.strip_prefix(COPY_PREFIX) {
            Some(document) => reclaim::copy_letter(workspace, channel, document)?,
            None => file_letter(workspace, channel, topic)?,
        },
    };
    let Some((version, letter)) = written else {
        return Ok(());
    };
    if letter.size() > MAX_LETTER_BYTES {
        // The limit is shown in megabytes of the files, which base64 enlarges by a third.
        return Err(ErrorCode::ConnectionsTooLarge.with("expected", MAX_LETTER_BYTES / 4 * 3 / (1 << 20)));
    }
    let now = workspace.clock.now();
    let noted = Sent {
        id: letter.id(),
        version: Some(version),
        state: DeliveryState::UnderWay,
        written: now,
    };
    channel.active = now;
    let transfer = Transfer::of(&letter).map(|transfer| (letter.id(), transfer));
    if channel.outgoing.posted.take().is_some() || transfer.is_some() {
        channel.outgoing.transfers.extend(transfer);
        channel.save(workspace)?;
    }
    let key = key_of(&channel.partner, &letter.topic);
    workspace.local_store.put(UNSENT_NAMESPACE, &key, &json!(letter))?;
    Ok(workspace.local_store.put(SENT_NAMESPACE, &key, &json!(noted))?)
}

/// The due topics that may be written now, the most urgent first.
pub(super) fn writable(workspace: &Workspace, channel: &Channel) -> Result<Vec<String>> {
    let mut due = Vec::from_iter(channel.outgoing.due.iter().cloned());
    if !due.is_empty() && reclaim::holds_letters(workspace, channel)? {
        due.retain(|topic| mailbag::is_recall(topic));
    }
    due.order_by_key(|topic| mailbag::priority(topic));
    Ok(due)
}

/// Writes the letters of the channel's `due` topics for up to [`WRITING_TIME`]. A topic that fails holds up no other.
/// Returns whether that time was too short.
pub(super) fn write_due(workspace: &Workspace, channel: &mut Channel, is_stopped: &dyn Fn() -> bool) -> Result<bool> {
    let started = Instant::now();
    let last_active = channel.active;
    let due = writable(workspace, channel)?;
    let has_due = !due.is_empty();
    let mut outcome = Ok(false);
    for topic in due {
        if started.elapsed() > WRITING_TIME || is_stopped() {
            outcome = Ok(true);
            break;
        }
        match write(workspace, channel, &topic) {
            // These failures are not the topic's fault, so it stays due.
            Err(error) if error.is_storage_failure() || error.retry || error.code == ErrorCode::ExportUnreachable => {
                outcome = Err(error);
                break;
            }
            Err(error) => channel.outgoing.failed.insert(topic.clone(), error),
            Ok(()) => channel.outgoing.failed.remove(&topic),
        };
        channel.outgoing.due.remove(&topic);
    }
    if channel.active != last_active {
        count_waiting(channel, &entries_of(workspace, SENT_NAMESPACE, &channel.partner)?);
    }
    if has_due {
        channel.save(workspace)?;
        workspace.listeners.emit_session_changed();
    }
    outcome
}

/// Updates the channel's summary of unacknowledged and ignored letters, which Home shows.
fn count_waiting(channel: &mut Channel, all: &[(String, Sent)]) {
    let waiting = all
        .iter()
        .filter(|(topic, _)| !topic.starts_with(COPY_PREFIX))
        .filter(|(_, sent)| sent.state == DeliveryState::UnderWay && sent.version.is_some());
    let ignored = all.iter().filter(|(_, sent)| sent.state == DeliveryState::Ignored);
    channel.outgoing.ignored = ignored.map(|(topic, _)| topic.clone()).collect();
    let recalls = waiting.clone().filter(|(topic, _)| mailbag::is_recall(topic));
    channel.outgoing.recall_since = recalls.map(|(_, sent)| sent.written).min();
    channel.outgoing.waiting_since = waiting.clone().map(|(_, sent)| sent.written).min();
    channel.outgoing.waiting = saturating_u32(waiting.count() as u64);
}

/// Drops the letters that have arrived. One that had arrived and has no receipt now was lost in a restore, and is due
/// again.
pub(super) fn note_receipts(
    workspace: &Workspace,
    channel: &mut Channel,
    receipts: &BTreeMap<String, DeliveryState>,
) -> Result<()> {
    let mut all = entries_of::<Sent>(workspace, SENT_NAMESPACE, &channel.partner)?;
    let mut changed = Vec::new();
    for (topic, sent) in &mut all {
        let state = receipts.get(&sent.id).copied().unwrap_or(DeliveryState::UnderWay);
        // No receipt, although the letter had one or is marked as lost: it must be written again.
        if state == DeliveryState::UnderWay && (sent.state != state || sent.version.is_none()) {
            sent.version = None;
            channel.outgoing.due.insert(topic.clone());
        }
        let before = sent.state;
        sent.state = state;
        if before != state {
            changed.push((key_of(&channel.partner, topic), json!(sent)));
            if before == DeliveryState::UnderWay {
                channel.outgoing.posted = None;
            }
        }
    }
    count_waiting(channel, &all);
    if !changed.is_empty() {
        channel.active = workspace.clock.now();
        let keys = Vec::from_iter(changed.iter().map(|(key, _)| key.clone()));
        workspace.local_store.put_all(SENT_NAMESPACE, changed.into_iter())?;
        workspace.local_store.delete_all(UNSENT_NAMESPACE, keys.into_iter())?;
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

fn under_way(workspace: &Workspace, partner: &Subject) -> Result<Vec<(String, Sent)>> {
    let mut all = entries_of::<Sent>(workspace, SENT_NAMESPACE, partner)?;
    all.retain(|(_, sent)| sent.state == DeliveryState::UnderWay);
    Ok(all)
}

/// The unacknowledged letters that fit into one mailbag.
pub(super) fn unsent(workspace: &Workspace, partner: &Subject) -> Result<Vec<Letter>> {
    let mut waiting = under_way(workspace, partner)?;
    waiting.order_by_key(|(topic, _)| mailbag::priority(topic));
    let mut letters = Vec::new();
    let mut size = 0;
    for (topic, _) in waiting {
        if size >= FULL_BYTES || letters.len() == MAX_LETTERS {
            break;
        }
        if let Some(letter) = workspace
            .local_store
            .get_as::<Letter>(UNSENT_NAMESPACE, &key_of(partner, &topic))?
        {
            size += letter.size();
            letters.push(letter);
        }
    }
    Ok(letters)
}

/// Takes a letter out of our mailbag, and has its topic looked at again.
pub(super) fn write_again(workspace: &Workspace, channel: &mut Channel, topic: &str) -> Result<()> {
    let key = key_of(&channel.partner, topic);
    channel.outgoing.due.insert(topic.to_owned());
    channel.save(workspace)?;
    workspace.local_store.delete(UNSENT_NAMESPACE, &key)?;
    workspace.local_store.delete(SENT_NAMESPACE, &key)?;
    count_waiting(channel, &entries_of(workspace, SENT_NAMESPACE, &channel.partner)?);
    Ok(())
}

/// Deletes the letters without a receipt. A later connection writes them anew.
pub(super) fn discard_unsent(workspace: &Workspace, partner: &Subject) -> Result<()> {
    let waiting = under_way(workspace, partner)?;
    let keys = Vec::from_iter(waiting.iter().map(|(topic, _)| key_of(partner, topic)));
    let lost = waiting
        .into_iter()
        .map(|(_, sent)| json!(Sent { version: None, ..sent }));
    let store = &workspace.local_store;
    store.put_all(SENT_NAMESPACE, keys.iter().cloned().zip(lost))?;
    Ok(store.delete_all(UNSENT_NAMESPACE, keys.into_iter())?)
}

/// Addresses a document to a connected partner, as saving its file would. Any of the firm's computers can do that.
pub(super) fn share(workspace: &Workspace, about: &Subject, partner: &Subject) -> Result<()> {
    let firm = PartyRef::Partner(partner.clone());
    let Some(partner) = status::connected_as(workspace, &firm)? else {
        let name = names::display_name(workspace, &firm)?;
        return Err(ErrorCode::ConnectionsNone.with("name", any_language(&name)));
    };
    let mut outgoing = Outgoing::by_person(workspace, &partner)?;
    sending::describe_without_sheets(workspace, &mut outgoing, about)?;
    if !outgoing.changes.is_empty() {
        sign_changes(workspace, outgoing.changes)?;
    }
    // Marking the letter as lost gets it written even if the order or shipment is finished.
    let topic = documents::topic_of(workspace, &partner, about)?.to_string();
    let lost = Sent {
        id: String::new(),
        version: None,
        state: DeliveryState::UnderWay,
        written: workspace.clock.now(),
    };
    let turn = channel::turn_of(workspace, &partner);
    let mut next_poll = turn.lock();
    let key = key_of(&partner, &topic);
    workspace.local_store.put(SENT_NAMESPACE, &key, &json!(lost))?;
    if let Some(mut channel) = Channel::load(workspace, &partner)?
        && matches!(channel.stage, Stage::Connected)
    {
        channel.outgoing.due.insert(topic);
        channel.save(workspace)?;
        *next_poll = None;
    }
    Ok(())
}
