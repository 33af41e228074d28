//! Carries out requests to erase a person: saves each, destroys its fields on this device, passes it on and signs a
//! receipt. The ledger holds only the hash of a private field, so destroying its *opening*, the value with its salt,
//! erases it. Another firm's request does not reach our business documents: those are *retained*.

use super::mentions::PersonalValues;
use super::statements::{Receipt, Request, Signed};
use super::types::FieldId;
use super::{backups, erased_texts, receipts, set_aside, sharing, texts};
use crate::mailbox::messages;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::{Hash, Opening, Party, Subject};
use node::{Network, PrivateValue};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use systems::parties::sealed::{CONTACT_PREFIX, PROFILE_FIELD, profile_of};
use systems::sealed_texts::{TEXTS_FIELD, is_token};
use systems::{HasSubjectType, SubjectType};
use workspace::backup::daily;
use workspace::firm_data;
use workspace::open_ledger::Workspace;
use workspace::reads::malformed_keys;
use workspace::records::private::find_record;
use workspace::records::profiles;

/// The topic of mail with a request.
const TOPIC: &str = "erasure";
/// Local store namespace of all requests, by id.
pub(super) const REQUESTS_NAMESPACE: &str = "erasures";
/// Local store namespace of the requests that are not carried out yet, by id.
const UNFINISHED_NAMESPACE: &str = "erasures-unfinished";
/// The fields of an order by which a consumer is found in local data. A name would find namesakes too.
const CONSUMER_MEMBERS: [&str; 4] = ["email", "phone", "tracking", "last_mile_tracking"];

/// Private fields, each with the author of its record.
pub(super) type OwnedFields = BTreeSet<(Party, FieldId)>;

/// A request with what was known before anything was destroyed.
#[derive(Serialize, Deserialize)]
struct Unfinished {
    request: Signed<Request>,
    /// The firms to which this device sent the values.
    holders: BTreeSet<Party>,
    /// Whether the request was made on this device, so that our other devices need it too.
    is_new: bool,
}

/// All requests with their ids, newest first.
pub(super) fn requests(workspace: &Workspace) -> Result<Vec<(Hash, Signed<Request>)>> {
    let stored = workspace
        .local_store
        .list_as::<Signed<Request>>(REQUESTS_NAMESPACE)?
        .into_iter();
    Ok(stored
        .filter_map(|(id, request, _)| Some((id.parse().ok()?, request)))
        .collect())
}

/// The fields that have been erased, each with the firm that asked for it.
pub(super) fn erased_fields(workspace: &Workspace) -> Result<OwnedFields> {
    let mut erased = BTreeSet::new();
    for (_, request) in requests(workspace)? {
        let Request { fields, party, .. } = request.statement;
        erased.extend(fields.into_iter().map(|field| (party, field)));
    }
    Ok(erased)
}

/// The opening of a private field or document that is held here.
pub(super) fn held_opening(workspace: &Workspace, field: &FieldId) -> Result<Option<Opening>> {
    let mut openings = workspace.private.stored_openings(&field.record)?;
    openings.extend(profiles::copies(workspace, &field.record)?);
    let documents = workspace.attached_to(&field.record)?.into_iter();
    openings.extend(documents.map(|document| document.opening));
    Ok(openings.into_iter().find(|opening| opening.name == field.name))
}

/// Whether a private field is plain text, such as a note.
pub(super) fn is_text(opening: &Opening) -> bool {
    PrivateValue::from_opening(opening).is_some_and(|private| private.value.is_string())
}

/// The other firms that were sent these fields from here: as a profile, texts or a message, or as readers of our
/// record.
pub(super) fn holders(workspace: &Workspace, fields: &[FieldId]) -> Result<BTreeSet<Party>> {
    let us = workspace.party();
    let mut holders = BTreeSet::new();
    for field in fields {
        if field.name == TEXTS_FIELD {
            holders.extend(texts::recipients(workspace, &field.record)?);
        } else if field.name == messages::FIELD {
            holders.extend(messages::recipients(workspace, &field.record)?);
        }
        let Some(record) = find_record(workspace, &field.record)? else {
            continue;
        };
        if let Some(subject) = profiles::sealed_subject(&record) {
            holders.extend(sharing::recipients(workspace, subject, &field.name)?);
        } else if let Some(opening) = held_opening(workspace, field)?.filter(|_| *record.party() == us) {
            holders.extend(Vec::<Party>::deserialize(&opening.value["readers"]).unwrap_or_default());
        }
    }
    holders.remove(&us);
    Ok(holders)
}

/// The names, addresses and numbers of a person that these fields hold. The person is a contact of `subject` if
/// `is_contact`, and otherwise the partner itself.
pub(super) fn personal_values(
    workspace: &Workspace,
    subject: &Subject,
    is_contact: bool,
    fields: &[FieldId],
) -> Result<PersonalValues> {
    let mut values = PersonalValues::default();
    for field in fields {
        if field.name == PROFILE_FIELD || field.name.starts_with(CONTACT_PREFIX) {
            let opening = held_opening(workspace, field)?;
            for value in profiles::field_values(&opening).values() {
                values.add(value);
            }
        } else if subject.is_a(SubjectType::Order) {
            let held = held_opening(workspace, field)?;
            if let Some(private) = held.as_ref().and_then(PrivateValue::from_opening) {
                for name in CONSUMER_MEMBERS {
                    values.add(&private.value[name]);
                }
                values.add_consumer_name(private.value["name"].as_str().unwrap_or_default());
            }
        }
    }
    // A listed partner's details are in its records, and not in private fields.
    if !is_contact {
        for (_, payload) in profiles::confirmed_versions(&workspace.node, subject)? {
            values.add(&json!(profile_of(&payload)));
        }
    }
    Ok(values)
}

/// Saves a verified request, unless it is known; [`resume`] carries it out.
pub(super) fn save_request(workspace: &Workspace, request: Signed<Request>, is_new: bool) -> Result<()> {
    let id = request.id(workspace.node.network()).to_string();
    if workspace.local_store.get(REQUESTS_NAMESPACE, &id)?.is_some() {
        return Ok(());
    }
    save_unfinished(workspace, &id, request, is_new)
}

fn save_unfinished(workspace: &Workspace, id: &str, request: Signed<Request>, is_new: bool) -> Result<()> {
    let mut holders = holders(workspace, &request.statement.fields)?;
    holders.remove(&request.statement.party);
    let unfinished = Unfinished {
        request,
        holders,
        is_new,
    };
    Ok(workspace
        .local_store
        .put(UNFINISHED_NAMESPACE, id, &json!(unfinished))?)
}

/// Saves and carries out the requests in new mail.
pub(super) fn receive_requests(workspace: &Workspace, network: &Network, handled: &mut BTreeSet<Hash>) -> Result<()> {
    let mut inbox = network.inbox(TOPIC)?;
    inbox.retain(|mail| !handled.contains(&mail.id));
    for mail in inbox {
        if let Ok(request) = Signed::<Request>::deserialize(&mail.body) {
            match request.verify(workspace)? {
                // The firm's keys have not arrived, so the mail is examined again later.
                None => continue,
                Some(true) => save_request(workspace, request, false)?,
                Some(false) => {
                    tracing::warn!(from = %mail.from, "ignored a request to erase that its firm has not signed")
                }
            }
        }
        handled.insert(mail.id);
    }
    resume(workspace)
}

/// Carries out the saved requests. Every step can be repeated, so a crash loses nothing but time.
pub(super) fn resume(workspace: &Workspace) -> Result<()> {
    if workspace.is_locked() {
        return Ok(());
    }
    let store = &workspace.local_store;
    let mut done = Vec::new();
    for (id, stored) in store.list_with_damaged::<Unfinished>(UNFINISHED_NAMESPACE)? {
        // Home reports a damaged one, which must not hold up the others.
        let Some(unfinished) = stored else {
            continue;
        };
        if done.is_empty() {
            // What colleagues have sent must be searched too.
            warn_on_error("take in the firm's data", firm_data::catch_up(workspace));
        }
        store.put(REQUESTS_NAMESPACE, &id, &json!(unfinished.request))?;
        let request = &unfinished.request.statement;
        let (tokens, retained) = erased_texts::granted(workspace, request)?;
        destroy_copies(workspace, request, &tokens)?;
        erased_texts::destroy(workspace, &tokens)?;
        done.push((id, unfinished, retained));
    }
    if done.is_empty() {
        return Ok(());
    }
    // After all texts, because one request may name a text and the next one its opening.
    for (_, unfinished, retained) in &mut done {
        *retained += destroy_fields(workspace, &unfinished.request.statement)?;
    }
    warn_on_error("withdraw the mail of redacted values", firm_data::catch_up(workspace));
    warn_on_error("note erasures for the backups", backups::note_requests(workspace));
    // A receipt says that the values are gone, so their traces are removed before it is signed.
    store.scrub()?;
    workspace::read_model::remove_erased(workspace)?;
    warn_on_error("replace the copies of erased data", daily::forget_erased(workspace));
    for (id, unfinished, retained) in done {
        acknowledge(workspace, unfinished, retained)?;
        store.delete(UNFINISHED_NAMESPACE, &id)?;
    }
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// The ids of the saved requests that cannot be carried out, because they cannot be read.
pub fn damaged_erasures(workspace: &Workspace) -> Result<Vec<String>> {
    malformed_keys::<Unfinished>(&workspace.local_store, UNFINISHED_NAMESPACE)
}

/// Drops the unreadable requests. A request that was begun has a second copy, from which it is carried out again.
pub fn discard_damaged_erasures(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    for id in damaged_erasures(workspace)? {
        match store.get_as::<Signed<Request>>(REQUESTS_NAMESPACE, &id)? {
            Some(request) => {
                let is_ours = request.statement.party == workspace.party();
                save_unfinished(workspace, &id, request, is_ours)?;
            }
            None => store.delete(UNFINISHED_NAMESPACE, &id)?,
        }
    }
    super::resume_erasures(workspace)
}

/// Destroys what is found by the person's values, and so must go before the fields that hold those.
fn destroy_copies(workspace: &Workspace, request: &Request, tokens: &BTreeSet<String>) -> Result<()> {
    let is_ours = request.party == workspace.party();
    // Another firm must not decide what is searched for here, except by its own fields.
    let mut fields = Vec::new();
    for field in &request.fields {
        if tokens.contains(&field.name) || matches!(fate(workspace, request, field)?, Fate::Erased) {
            fields.push(field.clone());
        }
    }
    if !is_ours && fields.is_empty() {
        return Ok(());
    }
    let values = personal_values(workspace, &request.subject, request.contact, &fields)?;
    for copy in set_aside::holding(workspace, &values, &fields)? {
        copy.delete_private_data()?;
    }
    if is_ours {
        if !request.contact {
            for system in workspace.systems.storage {
                system.forget_partner(workspace, &request.subject)?;
            }
        }
        values.redact_local_entries(workspace)?;
    }
    Ok(())
}

/// What a request does to one of its fields on this device.
enum Fate {
    Erased,
    /// It is held here, as a business document.
    Retained,
    /// It is not held here, or is not the requesting firm's to erase.
    Untouched,
}

fn fate(workspace: &Workspace, request: &Request, field: &FieldId) -> Result<Fate> {
    if request.party == workspace.party() {
        return Ok(Fate::Erased);
    }
    let record = find_record(workspace, &field.record)?;
    // A firm can have only the fields of its own records erased. The opening of texts goes with an erased text.
    let Some(record) = record.filter(|record| *record.party() == request.party && field.name != TEXTS_FIELD) else {
        return Ok(Fate::Untouched);
    };
    let held = held_opening(workspace, field)?;
    // It can take back a person or a note, but not its own name or the terms of a trade.
    let may_erase = match profiles::sealed_subject(&record) {
        Some(subject) => field.name != PROFILE_FIELD || *subject != Subject::party(&request.party),
        None => held.as_ref().is_some_and(is_text),
    };
    Ok(match held {
        _ if may_erase => Fate::Erased,
        Some(_) => Fate::Retained,
        None => Fate::Untouched,
    })
}

/// Destroys private fields and documents, each given by its record and name, and refuses them from now on.
pub(super) fn erase_openings(workspace: &Workspace, fields: &[(Hash, &str)]) -> Result<()> {
    if let Some(network) = workspace.network() {
        for (record, name) in fields {
            network.erase(record, name)?;
        }
        return Ok(());
    }
    workspace.private.erase_all(fields)?;
    if let Some(attachments) = workspace.attachments() {
        for (record, name) in fields {
            attachments.erase(record, name)?;
        }
    }
    Ok(())
}

/// Destroys the fields and messages of a request, and returns how many of them are retained.
fn destroy_fields(workspace: &Workspace, request: &Request) -> Result<u32> {
    let mut retained = 0;
    let mut erased = Vec::new();
    let mut in_mail = BTreeSet::new();
    let mut message_ids = BTreeSet::new();
    // A consumer's order has no profile whose name could be shown.
    let mut named = BTreeSet::from_iter(Some(request.subject.clone()).filter(|one| !one.is_a(SubjectType::Order)));
    for field in request.fields.iter().filter(|field| !is_token(&field.name)) {
        let record = find_record(workspace, &field.record)?;
        if record.is_none() && field.name == messages::FIELD {
            message_ids.insert(field.record);
        }
        in_mail.insert((request.party, field.clone()));
        match fate(workspace, request, field)? {
            Fate::Erased => {
                profiles::set_copy(workspace, &field.record, &field.name, None)?;
                erased.push((field.record, field.name.as_str()));
                named.extend(record.as_ref().and_then(profiles::sealed_subject).cloned());
            }
            Fate::Retained => retained += 1,
            Fate::Untouched => {}
        }
    }
    erase_openings(workspace, &erased)?;
    if let Some(network) = workspace.network() {
        sharing::erase_mail(network, &in_mail)?;
        messages::erase(workspace, network, &request.party, &message_ids)?;
    }
    // A row that is being written may still show the name.
    workspace.node.wait_for_views();
    profiles::refresh_names(workspace, &named, &[])?;
    Ok(retained)
}

/// Passes a request on to those who were sent the values from here, and signs the receipt.
fn acknowledge(workspace: &Workspace, unfinished: Unfinished, retained: u32) -> Result<()> {
    let Unfinished {
        request,
        holders,
        is_new,
    } = unfinished;
    let us = workspace.party();
    // Mail to our own firm reaches our other devices.
    let to: Vec<Party> = holders.iter().copied().chain(is_new.then_some(us)).collect();
    if let Some(network) = workspace.network().filter(|_| !to.is_empty()) {
        network.send_mail(&to, TOPIC, json!(request))?;
        for field in request
            .statement
            .fields
            .iter()
            .filter(|field| field.name == TEXTS_FIELD)
        {
            texts::send_remainder(workspace, network, &field.record)?;
        }
    }
    let receipt = Receipt {
        erasure: request.id(workspace.node.network()),
        forwarded: holders.into_iter().collect(),
        height: workspace.height() + 1,
        party: us,
        retained,
        time: workspace.clock.now(),
    };
    receipts::issue(workspace, request.statement.party, receipt)
}
