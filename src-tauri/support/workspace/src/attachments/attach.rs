//! Attaches files to a record before it is signed. A file is encrypted to us while the form is open, re-encrypted to
//! all readers at review, and referenced from a private field of the record.

use super::types::{AttachedFile, DocumentLine, ReviewDocument};
use crate::local::contacts;
use crate::local::drafts::{self, StoredDraft};
use crate::open_ledger::Workspace;
use crate::query::names;
use crate::reads::{Lookups, discard_if_damaged};
use crate::records::compose::{PrivateValues, SaltedFields, commit_private_fields, record_openings};
use crate::records::documents::{attachment_index, decrypt, decryption_key};
use base::convert::{decode_base64, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::replies::Done;
use ledger::sealing::SealError;
use ledger::{Hash, Party, Record, RecordDraft, Subject};
use node::transport::MAX_DOCUMENT_BYTES;
use node::{
    ATTACHMENT_PREFIX, AttachmentIndex, DocumentMetadata, LocalStore, normalize_media_type, sanitize_file_name,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::goods::PartyRef;

/// Local store namespace of form attachments, keyed by id.
const ATTACHMENTS_NAMESPACE: &str = "attached";
/// Local store namespace of documents encrypted for a review that is not signed yet, keyed by hash.
const REVIEW_NAMESPACE: &str = "sealed-for-review";
/// Maximum documents per record.
pub const MAX_ATTACHMENTS: usize = 8;
/// Maximum file size: 47 MiB is 63 MiB as base64, and an encrypted document may have at most 64.
const MAX_FILE_BYTES: usize = 47 << 20;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredAttachment {
    hash: Hash,
    media_type: String,
    name: String,
    size: u64,
}

/// The attachments of a record under review.
#[derive(Clone)]
pub(crate) struct ReviewAttachments {
    attached: Vec<String>,
    documents: Vec<DocumentMetadata>,
    salted: SaltedFields,
}

fn encrypt(content: &[u8], keys: &[[u8; 32]]) -> Result<Vec<u8>> {
    node::seal(content, keys)?.map_err(|error| match error {
        SealError::Key | SealError::Recipients => UserError::new(ErrorCode::DocumentsBadReadingKey),
        other => ErrorCode::ProgramFault.with("what", other),
    })
}

/// Stores a file for a form, encrypted to us only.
pub fn attach(workspace: &Workspace, name: &str, media_type: &str, file: &str) -> Result<AttachedFile> {
    let name = sanitize_file_name(name);
    let content = decode_base64(file, "file")?;
    if content.is_empty() {
        return Err(ErrorCode::DocumentsEmpty.with("value", name));
    }
    if content.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::DocumentsTooLarge
            .with("value", name)
            .with("expected", format!("{} MiB", MAX_FILE_BYTES >> 20)));
    }
    let document = encrypt(&content, &[decryption_key(workspace)?.public()])?;
    let stored = StoredAttachment {
        hash: attachment_index(workspace)?.documents().put(&document)?,
        media_type: normalize_media_type(media_type),
        name,
        size: content.len() as u64,
    };
    let id = hex::encode(node::random::<8>()?);
    workspace.local_store.put(ATTACHMENTS_NAMESPACE, &id, &json!(stored))?;
    Ok(AttachedFile {
        id,
        name: stored.name,
        media_type: stored.media_type,
        size: saturating_u32(stored.size),
    })
}

/// The content of a form's file.
pub fn content_of(workspace: &Workspace, id: &str) -> Result<Vec<u8>> {
    let stored = find_attachment(workspace, id)?;
    Ok(crate::records::documents::decrypt(workspace, &stored.hash, &stored.name)?.to_vec())
}

/// The ids of the forms' files whose names match.
pub fn ids_by_name(workspace: &Workspace, matches: impl Fn(&str) -> bool) -> Result<Vec<String>> {
    let store = &workspace.local_store;
    let all = store
        .list_with_damaged::<StoredAttachment>(ATTACHMENTS_NAMESPACE)?
        .into_iter();
    let named = all.filter(|(_, stored)| stored.as_ref().is_some_and(|stored| matches(&stored.name)));
    Ok(named.map(|(id, _)| id).collect())
}

/// Deletes an attachment of a form.
pub fn detach(workspace: &Workspace, id: &str) -> Result<Done> {
    delete_attachment(&workspace.local_store, attachment_index(workspace)?, id)?;
    Ok(Done {})
}

fn delete_attachment(local_store: &LocalStore, attachments: &AttachmentIndex, id: &str) -> Result<()> {
    discard_if_damaged::<StoredAttachment>(local_store, ATTACHMENTS_NAMESPACE, id)?;
    if let Some(stored) = load_attachment(local_store, id)? {
        local_store.delete(ATTACHMENTS_NAMESPACE, id)?;
        attachments.documents().delete(&stored.hash)?;
    }
    Ok(())
}

fn load_attachment(local_store: &LocalStore, id: &str) -> Result<Option<StoredAttachment>> {
    Ok(local_store.get_as(ATTACHMENTS_NAMESPACE, id)?)
}

/// The id under which a document of one record is attached to another.
pub fn forwarding_id(document: &DocumentLine) -> String {
    format!("{}/{}", document.record, document.place)
}

/// The file of a form, or the document that a [`forwarding_id`] names.
fn find_attachment(workspace: &Workspace, id: &str) -> Result<StoredAttachment> {
    let Some((record, place)) = id.split_once('/') else {
        return Ok(load_attachment(&workspace.local_store, id)?.ok_or(ErrorCode::DocumentsGone)?);
    };
    let document = super::checked_document(workspace, record, place)?;
    Ok(StoredAttachment {
        hash: document.hash,
        media_type: document.media_type,
        name: document.name,
        size: document.size,
    })
}

/// The attachment ids in a draft's form.
fn attachment_ids(form: &Value) -> Vec<String> {
    let listed = form.get("attached").and_then(Value::as_array).into_iter().flatten();
    listed
        .filter_map(|one| Some(one.get("id")?.as_str()?.to_owned()))
        .collect()
}

/// Deletes the attachments of a discarded draft.
fn delete_for_draft(workspace: &Workspace, form: &Value) -> Result<()> {
    let Some(attachments) = workspace.attachments() else {
        return Ok(());
    };
    for id in attachment_ids(form) {
        delete_attachment(&workspace.local_store, attachments, &id)?;
    }
    Ok(())
}

/// Deletes the documents encrypted for unsigned reviews, for one attachment or for all.
fn delete_review_copies(local_store: &LocalStore, attachments: &AttachmentIndex, attached: Option<&str>) -> Result<()> {
    let sealed = local_store.list(REVIEW_NAMESPACE)?;
    // A damaged entry may name any of them.
    if sealed.is_empty() || !attachments.damaged_records().is_empty() {
        return Ok(());
    }
    let named: BTreeSet<Hash> = attachments.all().into_iter().map(|one| one.document.hash).collect();
    for (hash, of, _) in sealed {
        if attached.is_some_and(|id| of.as_str() != Some(id)) {
            continue;
        }
        if let Ok(document) = hash.parse::<Hash>()
            && !named.contains(&document)
        {
            attachments.documents().delete(&document)?;
        }
        local_store.delete(REVIEW_NAMESPACE, &hash)?;
    }
    Ok(())
}

/// Deletes, at startup, the files that only open reviews and unsaved forms needed.
pub fn delete_orphans(local_store: &LocalStore, attachments: &AttachmentIndex) -> Result<()> {
    delete_review_copies(local_store, attachments, None)?;
    let mut referenced = BTreeSet::new();
    for (_, stored) in local_store.list_with_damaged::<StoredDraft>(drafts::NAMESPACE)? {
        // A draft that cannot be read may refer to any file.
        let Some(stored) = stored else { return Ok(()) };
        referenced.extend(attachment_ids(&stored.draft.form));
    }
    for id in local_store.newest_keys(ATTACHMENTS_NAMESPACE, u32::MAX)? {
        if !referenced.contains(&id) {
            delete_attachment(local_store, attachments, &id)?;
        }
    }
    Ok(())
}

/// The counterparty of a bilateral record.
fn counterparty(workspace: &Workspace, us: &Party, payload: &Payload) -> Result<Option<Party>> {
    let offer = match payload {
        Payload::HandoverOffered(offer) => return Ok(as_party(&offer.to)),
        Payload::HandoverAccepted(accepted) => accepted.offer,
        Payload::HandoverEnded(ended) => ended.offer,
        Payload::DocumentSupplied(answer) => {
            let filing = workspace.node.entry(&answer.filing)?;
            return Ok(filing.and_then(|filing| filing.state.filing()?.authority));
        }
        _ => return Ok(None),
    };
    let waiting = workspace.node.outbox()?.into_iter().find(|record| record.id() == offer);
    let record = match waiting {
        Some(record) => Some(record),
        None => workspace.node.record(&offer)?.map(|stored| stored.record),
    };
    let Some(record) = record else { return Ok(None) };
    if record.party() != us {
        return Ok(Some(*record.party()));
    }
    match Payload::parse(record.kind(), record.body_json())? {
        Payload::HandoverOffered(offer) => Ok(as_party(&offer.to)),
        _ => Ok(None),
    }
}

fn as_party(who: &PartyRef) -> Option<Party> {
    match who {
        PartyRef::Party(party) => Some(*party),
        PartyRef::Partner(_) => None,
    }
}

/// The readers of a record's attachments and their keys: ours and those of all the counterparty's contact cards. Other
/// devices get the content key through the mailbox.
fn attachment_readers(workspace: &Workspace, us: &Party, payload: &Payload) -> Result<(Vec<Party>, Vec<[u8; 32]>)> {
    let is_of_dispute = matches!(
        payload,
        Payload::ClaimReferred(_)
            | Payload::EntryContested(_)
            | Payload::DisputeStatement(_)
            | Payload::DisputeAnswered(_)
    );
    let is_declaration = matches!(payload, Payload::FilingMade(_) | Payload::FilingAmended(_));
    if is_of_dispute || is_declaration || payload.annotation().is_some() {
        let parties = Lookups::run(|lookups| {
            payload.readers(us, &|subject: &Subject| {
                lookups.value(workspace.pending().state(subject))
            })
        })?;
        let cards = contacts::contact_cards(workspace)?.into_iter();
        let theirs = cards
            .filter(|card| parties.contains(&card.party))
            .filter_map(|card| card.reading);
        let keys: BTreeSet<[u8; 32]> = theirs
            .map(|key| key.0)
            .chain([decryption_key(workspace)?.public()])
            .collect();
        return Ok((parties.into_iter().collect(), keys.into_iter().collect()));
    }
    let other = counterparty(workspace, us, payload)?.ok_or(ErrorCode::DocumentsOneSided)?;
    let cards = contacts::contact_cards(workspace)?;
    let theirs = cards.iter().filter(|card| card.party == other);
    let mut keys: BTreeSet<[u8; 32]> = theirs.filter_map(|card| card.reading).map(|key| key.0).collect();
    keys.insert(decryption_key(workspace)?.public());
    let parties: BTreeSet<Party> = [*us, other].into();
    Ok((parties.into_iter().collect(), keys.into_iter().collect()))
}

/// Encrypts the attachments to their readers and commits the last draft to them.
pub(crate) fn prepare_for_review(
    workspace: &Workspace,
    payloads: &[Payload],
    drafts: &mut [RecordDraft],
    attached: Vec<String>,
) -> Result<Option<ReviewAttachments>> {
    if attached.is_empty() {
        return Ok(None);
    }
    let carrier = payloads
        .last()
        .filter(|last| payloads.len() == 1 || last.annotation().is_some());
    let (Some(payload), Some(draft)) = (carrier, drafts.last_mut()) else {
        return Err(ErrorCode::DocumentsOneSided.into());
    };
    if attached.len() > MAX_ATTACHMENTS {
        return Err(ErrorCode::DocumentsTooMany.with("expected", MAX_ATTACHMENTS));
    }
    let (parties, keys) = attachment_readers(workspace, &draft.party, payload)?;
    let attachments = attachment_index(workspace)?;
    let mut documents = Vec::with_capacity(attached.len());
    for id in &attached {
        let stored = find_attachment(workspace, id)?;
        delete_review_copies(&workspace.local_store, attachments, Some(id))?;
        let content = decrypt(workspace, &stored.hash, &stored.name)?;
        let document = encrypt(&content, &keys)?;
        let hash = Hash::of(&document);
        // Recorded first, so that a file orphaned by a crash is found at the next start.
        workspace
            .local_store
            .put(REVIEW_NAMESPACE, &hash.to_string(), &json!(id))?;
        attachments.documents().put(&document)?;
        let named = DocumentMetadata {
            bytes: document.len() as u64,
            hash,
            media_type: stored.media_type,
            name: stored.name,
            readers: parties.clone(),
            size: stored.size,
        };
        if named.bytes > MAX_DOCUMENT_BYTES || !named.is_valid() {
            return Err(ErrorCode::DocumentsBadName.with("value", named.name));
        }
        documents.push(named);
    }
    let numbered = documents.iter().enumerate();
    let fields: PrivateValues = numbered
        .map(|(at, named)| (format!("{ATTACHMENT_PREFIX}{}", at + 1), json!(named)))
        .collect();
    let salted = commit_private_fields(draft, fields)?;
    Ok(Some(ReviewAttachments {
        attached,
        documents,
        salted,
    }))
}

impl ReviewAttachments {
    /// The attachments as the review lists them.
    pub(crate) fn summaries(&self, workspace: &Workspace, us: &Party) -> Result<Vec<ReviewDocument>> {
        let cards = contacts::contact_cards(workspace)?;
        let mut summaries = Vec::with_capacity(self.documents.len());
        for named in &self.documents {
            let others = named.readers.iter().filter(|party| *party != us);
            summaries.push(ReviewDocument {
                name: named.name.clone(),
                media_type: named.media_type.clone(),
                size: saturating_u32(named.size),
                readers: others
                    .map(|party| names::contact_name(workspace, &cards, party))
                    .collect::<Result<_, _>>()?,
            });
        }
        Ok(summaries)
    }

    /// Stores the openings before the record is submitted, so that the record never exists without them.
    pub(crate) fn persist(self, workspace: &Workspace, record: &Record) -> Result<SubmittedAttachments> {
        let attachments = attachment_index(workspace)?;
        // A newer review of the same form may have replaced this one.
        if self
            .documents
            .iter()
            .any(|named| attachments.documents().size(&named.hash).is_none())
        {
            return Err(ErrorCode::ReviewGone.into());
        }
        attachments.attach(record_openings(record.id(), self.salted))?;
        Ok(SubmittedAttachments {
            record: record.id(),
            attached: self.attached,
            sealed: self.documents.into_iter().map(|named| named.hash).collect(),
        })
    }
}

/// The attachments of a record that is being submitted.
pub(crate) struct SubmittedAttachments {
    record: Hash,
    attached: Vec<String>,
    sealed: Vec<Hash>,
}

impl SubmittedAttachments {
    /// The record was accepted: deletes the form's temporary copies.
    pub(crate) fn on_accepted(&self, workspace: &Workspace) -> Result<()> {
        for hash in &self.sealed {
            workspace.local_store.delete(REVIEW_NAMESPACE, &hash.to_string())?;
        }
        for id in &self.attached {
            delete_attachment(&workspace.local_store, attachment_index(workspace)?, id)?;
        }
        Ok(())
    }

    /// The record was refused: withdraws its attachments.
    pub(crate) fn on_refused(self, workspace: &Workspace) -> Result<()> {
        Ok(attachment_index(workspace)?.withdraw(&self.record)?)
    }
}

/// Deletes the drafts that have outlived their signing.
pub fn discard_signed_drafts(workspace: &Workspace) -> Result<()> {
    for draft in drafts::signed(workspace)? {
        discard_draft(workspace, &draft.id)?;
    }
    Ok(())
}

/// Deletes a draft and its attachments.
pub(crate) fn discard_draft(workspace: &Workspace, id: &str) -> Result<Done> {
    discard_if_damaged::<StoredDraft>(&workspace.local_store, drafts::NAMESPACE, id)?;
    if let Some(draft) = workspace.local_store.get(drafts::NAMESPACE, id)? {
        delete_for_draft(workspace, draft.get("form").unwrap_or(&Value::Null))?;
    }
    workspace.local_store.delete(drafts::NAMESPACE, id)?;
    workspace.listeners.emit_session_changed();
    Ok(Done {})
}
