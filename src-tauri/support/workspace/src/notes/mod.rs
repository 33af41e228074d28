//! Notes and files on any subject, each internal or shared (protocol section 29).

pub mod calls;
pub mod types;

use crate::attachments::{self, attach};
use crate::open_ledger::Workspace;
use crate::query::names;
use crate::query::pending::PendingView;
use crate::query::searches;
use crate::query::view_types::View;
use crate::records::compose::PrivateValues;
use crate::records::details::{self, Change};
use crate::records::private::read_private_field;
use crate::signing::review;
use crate::signing::types::SignResult;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Hash, Party, Record, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use types::{NoteLine, NotesPage};

/// The private field that makes an annotation a note.
/// The private field that makes a record a note.
pub const TEXT_FIELD: &str = "text";
/// The private field with the id of a note that its author takes back.
const REMOVES_FIELD: &str = "removes";
/// Maximum code points of a note.
pub const MAX_TEXT_CHARS: usize = 4_000;

/// An annotation in the system of its subject, so that the clerks who work on the subject read it.
fn annotate(workspace: &Workspace, about: &Subject, is_shared: bool, fields: PrivateValues) -> Result<Change> {
    let kind = match about.subject_type() {
        SubjectType::Party | SubjectType::Partner => Payload::PartiesAnnotated,
        SubjectType::Product | SubjectType::Lot | SubjectType::Item | SubjectType::Event | SubjectType::Certificate => {
            Payload::SupplyChainAnnotated
        }
        SubjectType::Shipment => Payload::LogisticsAnnotated,
        SubjectType::Filing => Payload::CustomsAnnotated,
        _ => Payload::MarketplaceAnnotated,
    };
    Ok((kind(details::annotation(workspace, about, is_shared)?), fields))
}

/// The record of a note. Files are attached to it if it is the last of a review.
pub fn note_change(workspace: &Workspace, about: &Subject, text: &str, is_shared: bool) -> Result<Change> {
    if text.chars().count() > MAX_TEXT_CHARS {
        return Err(ErrorCode::NoteTooLong.at("text").with("most", MAX_TEXT_CHARS));
    }
    // Signed text has no control characters, so a note is a list of lines.
    let text: Vec<String> = text.trim().lines().map(|line| line.replace('\t', " ")).collect();
    annotate(
        workspace,
        about,
        is_shared,
        [(TEXT_FIELD.to_owned(), json!(text))].into(),
    )
}

/// Follows a new certificate with a note for its holder, which carries the files. Unlike the certificate's own record,
/// a note is read by the holder's customs clerks too, and can be taken back.
pub(crate) fn add_certificate_note(
    workspace: &Workspace,
    payloads: &mut Vec<Payload>,
    private: &mut Vec<PrivateValues>,
) -> Result<()> {
    let [Payload::Certified(certified)] = payloads.as_slice() else {
        return Ok(());
    };
    // The rules report a bad number.
    let Ok(about) = SubjectType::Certificate.subject(&workspace.party(), &certified.number) else {
        return Ok(());
    };
    let (_, fields) = note_change(workspace, &about, "", false)?;
    let shared_with = Some(vec![certified.holder]);
    payloads.push(Payload::SupplyChainAnnotated(Annotation { about, shared_with }));
    private.resize_with(1, PrivateValues::new);
    private.push(fields);
    Ok(())
}

/// The text of a note, if it has reached this device.
pub fn read_text(workspace: &Workspace, note: &Hash) -> Result<Option<String>> {
    let lines: Option<Vec<String>> = read_private_field(workspace, note, TEXT_FIELD)?;
    Ok(lines.map(|lines| lines.join("\n")))
}

/// The record that takes back one of our notes.
pub fn removal(workspace: &Workspace, about: &Subject, note: &Hash, is_shared: bool) -> Result<Change> {
    annotate(
        workspace,
        about,
        is_shared,
        [(REMOVES_FIELD.to_owned(), json!(note))].into(),
    )
}

/// Signs records in one step, with files attached to the last.
pub fn sign_with_files(workspace: &Workspace, changes: Vec<Change>, attached: Vec<String>) -> Result<SignResult> {
    let (payloads, private): (Vec<_>, Vec<_>) = changes.into_iter().unzip();
    let prepared = review::review(workspace, &payloads, attached, &private)?;
    review::sign(workspace, &prepared.review, None)
}

/// Signs a note with the files of `attached`.
pub(crate) fn add(
    workspace: &Workspace,
    about: &Subject,
    text: &str,
    attached: Vec<String>,
    is_shared: bool,
) -> Result<SignResult> {
    if workspace.pending().state(about)?.is_none() {
        return Err(ErrorCode::UnknownSubject.with("value", about));
    }
    if text.trim().is_empty() && attached.is_empty() {
        return Err(ErrorCode::NoteEmpty.at("text"));
    }
    sign_with_files(
        workspace,
        vec![note_change(workspace, about, text, is_shared)?],
        attached,
    )
}

/// One author's notes that it has not taken back, oldest first.
pub fn notes_of(pending: &PendingView<'_>, author: &Party, about: &Subject, is_shared: bool) -> Result<Vec<Record>> {
    let workspace = pending.workspace;
    let subject = notes_subject(author, about, is_shared);
    let mut notes = Vec::<Record>::new();
    for decoded in pending.history(&subject)? {
        let record = decoded.stored.record;
        let has_field = |name: &str| record.commits().iter().any(|commitment| commitment.name == name);
        let readers = decoded.payload.annotation().and_then(|body| body.shared_with.as_ref());
        let is_for_us = *author == workspace.party() || readers.is_some_and(|all| all.contains(&workspace.party()));
        if has_field(REMOVES_FIELD) {
            let removed: Option<Hash> = read_private_field(workspace, &record.id(), REMOVES_FIELD)?;
            notes.retain(|note| Some(note.id()) != removed);
        } else if has_field(TEXT_FIELD) && is_for_us {
            notes.push(record);
        }
    }
    Ok(notes)
}

/// The firms that have certified or inspected our goods. They are no parties to them, but send reports.
fn inspectors(workspace: &Workspace, about: &Subject) -> Result<Vec<Party>> {
    if about.owner() != Some(workspace.party())
        || !matches!(about.subject_type(), SubjectType::Product | SubjectType::Lot)
    {
        return Ok(Vec::new());
    }
    let records = searches::of_kinds(workspace, about, &[KindId::Certified, KindId::Inspected])?;
    Ok(records.iter().map(|stored| *stored.record.party()).collect())
}

/// Those of `parties` that one of our shared notes was not sealed for.
pub fn unreached(workspace: &Workspace, note: &Record, parties: &[Party]) -> Result<Vec<Party>> {
    let payload = Payload::parse(note.kind(), note.body_json())?;
    let readers = payload.annotation().and_then(|body| body.shared_with.as_ref());
    let Some(readers) = readers.filter(|_| *note.party() == workspace.party()) else {
        return Ok(Vec::new());
    };
    Ok(parties
        .iter()
        .copied()
        .filter(|party| !readers.contains(party))
        .collect())
}

/// Our notes on a subject, and those that its other parties have shared with us.
pub fn page(workspace: &Workspace, about: &Subject) -> Result<NotesPage> {
    let us = workspace.party();
    let pending = workspace.pending();
    let others = details::other_parties(workspace, about)?;
    let mut authors = BTreeSet::from([us]);
    authors.extend(others.iter().copied());
    authors.extend(inspectors(workspace, about)?);
    let shared = authors.iter().map(|author| (author, true));
    let mut notes = Vec::new();
    for (author, is_shared) in std::iter::once((&us, false)).chain(shared) {
        for record in notes_of(&pending, author, about, is_shared)? {
            let left_out = unreached(workspace, &record, &others)?;
            let left_out = left_out.iter().map(|party| names::party_name(workspace, party));
            notes.push(NoteLine {
                id: record.id().to_string(),
                author: names::party_name(workspace, author)?,
                mine: *author == us,
                clerk: crate::query::clerks::signer(workspace, &record)?,
                at: record.claimed().to_string(),
                text: read_text(workspace, &record.id())?,
                shared: is_shared,
                unreached: left_out.collect::<Result<_>>()?,
                documents: attachments::for_record(workspace, &record.id())?,
            });
        }
    }
    notes.order_by(|one, other| one.at.cmp(&other.at));
    let readers = others.iter().map(|party| names::party_name(workspace, party));
    Ok(NotesPage {
        notes,
        readers: readers.collect::<Result<_>>()?,
    })
}

/// One of our notes on a subject, and whether it is shared.
fn own_note(workspace: &Workspace, about: &Subject, note: &str) -> Result<(Hash, bool)> {
    let pending = workspace.pending();
    for is_shared in [false, true] {
        let notes = notes_of(&pending, &workspace.party(), about, is_shared)?;
        if let Some(id) = notes.iter().map(Record::id).find(|id| id.to_string() == note) {
            return Ok((id, is_shared));
        }
    }
    Err(ErrorCode::NoteGone.into())
}

/// Takes one of our notes off its subject. Those who have read it keep it.
pub(crate) fn remove(workspace: &Workspace, about: &Subject, note: &str) -> Result<SignResult> {
    let (id, is_shared) = own_note(workspace, about, note)?;
    review::sign_changes(workspace, vec![removal(workspace, about, &id, is_shared)?])
}

/// Replaces one of our notes by a copy for the subject's present parties, since readers cannot be added to a record.
pub(crate) fn share(workspace: &Workspace, about: &Subject, note: &str) -> Result<SignResult> {
    let (id, is_shared) = own_note(workspace, about, note)?;
    let text = read_text(workspace, &id)?.ok_or(ErrorCode::DetailsNotHere)?;
    let documents = attachments::for_record(workspace, &id)?;
    let attached = documents.iter().map(attach::forwarding_id).collect();
    let changes = vec![
        removal(workspace, about, &id, is_shared)?,
        note_change(workspace, about, &text, true)?,
    ];
    sign_with_files(workspace, changes, attached)
}

/// The names and contents of our shared files on a shipment, its orders, its lots and their products.
pub fn shared_files(workspace: &Workspace, shipment: &Subject) -> Result<Vec<(String, Vec<u8>)>> {
    let pending = workspace.pending();
    let mut subjects = BTreeSet::from([shipment.clone()]);
    if let Some(View::Shipment(view)) = pending.view(shipment)? {
        subjects.extend(view.plan.iter().flat_map(|plan| plan.orders.iter().flatten()).cloned());
        let contents = view.packages.iter().flat_map(|package| &package.contents);
        for goods in contents.map(|content| &content.subject).collect::<BTreeSet<_>>() {
            let links = pending.state(goods)?.map(|state| state.links()).unwrap_or_default();
            subjects.extend(links.into_iter().filter(|link| link.is_a(SubjectType::Product)));
            subjects.insert(goods.clone());
        }
    }
    if let Some(state) = pending.state(shipment)? {
        subjects.extend(
            state
                .subscribers()
                .iter()
                .filter(|one| one.is_a(SubjectType::Order))
                .cloned(),
        );
    }
    let mut files = Vec::new();
    for subject in &subjects {
        for note in notes_of(&pending, &workspace.party(), subject, true)? {
            let contents = attachments::contents(workspace, &note.id())?;
            files.extend(contents.into_iter().map(|(file, content)| (file.name, content)));
        }
    }
    Ok(files)
}
