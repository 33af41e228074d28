//! Keeps the revisions of documents as annotations, or on this device while it cannot sign one.
//! A *revision* is a document, such as an invoice's PDF, as it was issued. It has three private fields: the head
//! numbers it, the body holds its content, and the persons are kept apart so that they can be erased by themselves.

use super::form::{self, Body, Persons};
use crate::papers::build::Content;
use crate::papers::types::PdfKind;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::{Hash, Opening, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::Payload;
use systems::shared::annotation::notes_subject;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change};
use workspace::records::private::readable_fields;
use workspace::signing::review::sign_changes;

/// Local store namespace of the revisions that are not signed yet, by firm and subject.
pub(super) const NAMESPACE: &str = "issued-papers";
/// The head's field ends in the type of document, so a device that lacks the values knows which one was issued.
const HEAD_PREFIX: &str = "issued_";
const BODY_FIELD: &str = "paper_body";
const PERSONS_FIELD: &str = "paper_persons";

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Head {
    /// The document's number.
    pub(super) number: String,
    /// From 1.
    pub(super) revision: u32,
    pub(super) at: Time,
    /// The record that created the document's subject. If that record is rejected or void, another order or invoice may
    /// take its number, and must not inherit the document.
    pub(super) of: Option<Hash>,
}

/// One revision, with the parts that this device has.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Stored {
    pub(super) paper: PdfKind,
    pub(super) head: Option<Head>,
    pub(super) body: Option<Body>,
    pub(super) persons: Option<Persons>,
    #[serde(skip)]
    pub(super) is_signed: bool,
}

/// Where revisions have been stored.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Storage {
    Ledger,
    Device,
    Nowhere,
}

impl Stored {
    pub(super) fn content(&self) -> Option<Content> {
        form::read(self.body.as_ref()?, self.persons.as_ref()?)
    }

    /// Whether both are the same revision with the same content.
    pub(super) fn repeats(&self, other: &Self) -> bool {
        let revision = |stored: &Self| stored.head.as_ref().map(|head| head.revision);
        self.body.is_some()
            && (revision(self), &self.body, &self.persons) == (revision(other), &other.body, &other.persons)
    }

    /// A document without prices is an annotation of logistics, which a warehouse's device reads.
    pub(super) const fn is_logistics(&self) -> bool {
        matches!(
            self.paper,
            PdfKind::PackingList | PdfKind::ShippingInstruction | PdfKind::OriginStatement
        )
    }

    fn to_change(&self, workspace: &Workspace, about: &Subject) -> Result<Change> {
        let kind = if self.is_logistics() {
            Payload::LogisticsAnnotated
        } else {
            Payload::MarketplaceAnnotated
        };
        let fields = [
            (head_field(self.paper), json!(self.head)),
            (BODY_FIELD.to_owned(), json!(self.body)),
            (PERSONS_FIELD.to_owned(), json!(self.persons)),
        ];
        Ok((kind(details::annotation(workspace, about, false)?), fields.into()))
    }
}

fn head_field(paper: PdfKind) -> String {
    format!("{HEAD_PREFIX}{}", paper.code().replace('-', "_"))
}

/// The type of the document that a record issues, if it does.
pub(super) fn paper_of(record: &Record) -> Option<PdfKind> {
    let code = record
        .commits()
        .iter()
        .find_map(|field| field.name.strip_prefix(HEAD_PREFIX))?;
    PdfKind::deserialize(json!(code.replace('_', "-"))).ok()
}

fn local_key(workspace: &Workspace, about: &Subject) -> String {
    format!("{} {about}", workspace.party())
}

fn unsigned(workspace: &Workspace, about: &Subject) -> Result<Vec<Stored>> {
    Ok(workspace
        .local_store
        .get_as(NAMESPACE, &local_key(workspace, about))?
        .unwrap_or_default())
}

/// The id of the record that created a subject, even if that still waits in the outbox.
pub(super) fn creation(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Hash>> {
    let waiting = pending.outbox_of(subject)?.first().map(Record::id);
    Ok(pending
        .workspace
        .node
        .creation(subject)?
        .map(|stored| stored.record.id())
        .or(waiting))
}

/// All that our firm has issued about a subject: in the ledger's order, and then what only this device has.
pub(super) fn read(pending: &PendingView<'_>, about: &Subject) -> Result<Vec<Stored>> {
    let workspace = pending.workspace;
    let mut found = Vec::new();
    for decoded in pending.history(&notes_subject(&workspace.party(), about, false))? {
        let record = &decoded.stored.record;
        let Some(paper) = paper_of(record) else { continue };
        let mut fields = readable_fields(workspace, &record.id())?;
        let mut field = |name: &str| fields.remove(name).unwrap_or_default();
        // A revision whose persons were erased is still printed, without them.
        let erased = workspace
            .private
            .is_erased(&record.id(), PERSONS_FIELD)?
            .then(Persons::default);
        found.push(Stored {
            paper,
            head: Head::deserialize(field(&head_field(paper))).ok(),
            body: Body::deserialize(field(BODY_FIELD)).ok(),
            persons: Persons::deserialize(field(PERSONS_FIELD)).ok().or(erased),
            is_signed: true,
        });
    }
    found.extend(unsigned(workspace, about)?);
    if !found.is_empty() {
        let created = creation(pending, about)?;
        // Drops the documents of an earlier subject with this number. Without its head, a revision cannot be told
        // apart.
        found.retain(|stored| stored.head.as_ref().is_none_or(|head| head.of == created));
    }
    Ok(found)
}

/// Signs revisions. A device that is locked or may not sign still prints, and keeps them until it can.
pub(super) fn save(workspace: &Workspace, revisions: &[(&Subject, &Stored)]) -> Storage {
    let changes = revisions
        .iter()
        .map(|(about, stored)| stored.to_change(workspace, about));
    let signed = changes
        .collect::<Result<Vec<Change>>>()
        .and_then(|changes| sign_changes(workspace, changes));
    let is_signed = signed.is_ok();
    warn_on_error("sign an issued document", signed);
    let kept = revisions
        .iter()
        .try_for_each(|(about, stored)| set_unsigned(workspace, about, stored, !is_signed));
    match (is_signed, kept) {
        (true, _) => Storage::Ledger,
        (false, Ok(())) => Storage::Device,
        (false, Err(_)) => Storage::Nowhere,
    }
}

/// Adds a revision to those kept on this device, or removes it once it is signed.
fn set_unsigned(workspace: &Workspace, about: &Subject, stored: &Stored, is_unsigned: bool) -> Result<()> {
    let mut all = unsigned(workspace, about)?;
    let key = local_key(workspace, about);
    match (all.iter().any(|known| known.repeats(stored)), is_unsigned) {
        (false, true) => all.push(stored.clone()),
        (true, false) => all.retain(|known| !known.repeats(stored)),
        _ => return Ok(()),
    }
    if all.is_empty() {
        Ok(workspace.local_store.delete(NAMESPACE, &key)?)
    } else {
        Ok(workspace.local_store.put(NAMESPACE, &key, &json!(all))?)
    }
}

/// The fields of all revisions that name a partner, or a duplicate that was merged into it.
pub(super) fn fields_naming(workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
    let firms_of = |opening: &Opening| {
        let persons = opening.value.get("value").filter(|_| opening.name == PERSONS_FIELD)?;
        Some((opening.record, Persons::deserialize(persons).ok()?.firms))
    };
    let mut fields = Vec::new();
    for (record, firms) in workspace.private.find_own(&workspace.party(), firms_of)? {
        for firm in firms.iter().filter_map(|firm| firm.parse::<Subject>().ok()) {
            if firm == *partner || names::subject_of(&names::survivor(workspace, &PartyRef::Partner(firm))?) == *partner
            {
                fields.push((record, PERSONS_FIELD));
            }
        }
    }
    fields.dedup();
    Ok(fields)
}
