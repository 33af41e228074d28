//! Carries the shared notes of an order or shipment, with their files, to the connected partner that is a side of it.

use super::mailbag::{Attachment, COPY_PREFIX, Letter, NOTE_PREFIX, SharedNote, shipment_of_sheets};
use super::{key_of, transfers};
use crate::links::Target;
use base::convert::{any_language, encode_base64, parse_subject, saturating_u32};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::foreign_key;
use ledger::{Hash, Subject};
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::attachments::types::DocumentLine;
use workspace::attachments::{self, attach};
use workspace::notes::{self, MAX_TEXT_CHARS};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details;

/// Our shared notes on a document that are not taken back.
pub(super) fn shared_on(workspace: &Workspace, document: &Subject) -> Result<Vec<Hash>> {
    let records = notes::notes_of(&workspace.pending(), &workspace.party(), document, true)?;
    Ok(records.iter().map(ledger::Record::id).collect())
}

/// The topics of a document's shared notes for a partner. Only buyer and seller, or consignor and consignee, get notes.
/// A forwarder gets none, because an attached file may show prices.
pub(super) fn topics(workspace: &Workspace, document: &Subject, partner: &Subject) -> Result<Vec<String>> {
    let sides = match workspace.pending().state(document)?.as_deref() {
        Some(State::Order(order)) => [order.buyer.clone(), order.seller.clone()],
        Some(State::Shipment(shipment)) => [shipment.consignor.clone(), shipment.consignee.clone()],
        _ => return Ok(Vec::new()),
    };
    let partner = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
    for side in &sides {
        if names::survivor(workspace, side)? == partner {
            let notes = shared_on(workspace, document)?.into_iter();
            return Ok(notes.map(|note| format!("{NOTE_PREFIX}{note}:{document}")).collect());
        }
    }
    Ok(Vec::new())
}

/// What a topic names: a note, or one of its files.
pub(super) struct NoteTopic<'a> {
    note: Hash,
    /// The private field of the note that refers to the file.
    field: Option<&'a str>,
    pub document: &'a str,
}

impl NoteTopic<'_> {
    pub const fn is_file(&self) -> bool {
        self.field.is_some()
    }

    fn is_shared_with(&self, workspace: &Workspace, partner: &Subject) -> Result<bool> {
        let shared = topics(workspace, &parse_subject(self.document)?, partner)?;
        Ok(shared.contains(&format!("{NOTE_PREFIX}{}:{}", self.note, self.document)))
    }

    /// The topics of the note's files.
    pub fn files(&self, workspace: &Workspace) -> Result<Vec<String>> {
        let files = attachments::for_record(workspace, &self.note)?;
        let topic = |file: &DocumentLine| format!("{NOTE_PREFIX}{}/{}:{}", self.note, file.place, self.document);
        Ok(files.iter().map(topic).collect())
    }

    fn file(&self, workspace: &Workspace) -> Result<(DocumentLine, Vec<u8>)> {
        let mut files = attachments::for_record(workspace, &self.note)?.into_iter();
        let file = files.find(|file| Some(file.place.as_str()) == self.field);
        let file = file.ok_or(ErrorCode::DocumentsGone)?;
        let content = attach::content_of(workspace, &attach::forwarding_id(&file))?;
        Ok((file, content))
    }
}

pub(super) fn named_by(topic: &str) -> Option<NoteTopic<'_>> {
    let (id, document) = topic.strip_prefix(NOTE_PREFIX)?.split_once(':')?;
    let (note, field) = id
        .split_once('/')
        .map_or((id, None), |(note, field)| (note, Some(field)));
    Some(NoteTopic {
        note: note.parse().ok()?,
        field,
        document,
    })
}

/// The document that a topic is about: its own, or that of its note, data sheets or carbon copy.
pub(super) fn document_of(topic: &str) -> &str {
    let of_note = named_by(topic).map(|named| named.document);
    of_note
        .or(shipment_of_sheets(topic))
        .or(topic.strip_prefix(COPY_PREFIX))
        .unwrap_or(topic)
}

/// The letter of a note or of one of its files, or `None` if the note is no longer shared with this partner.
pub(super) fn letter(workspace: &Workspace, topic: &str, partner: &Subject) -> Result<Option<Letter>> {
    let Some(named) = named_by(topic) else { return Ok(None) };
    if !named.is_shared_with(workspace, partner)? {
        return Ok(None);
    }
    let mut letter = Letter::empty(topic.to_owned());
    if named.is_file() {
        let (file, content) = named.file(workspace)?;
        letter.attachment = Some(Attachment {
            name: file.name,
            media_type: file.media_type,
            size: saturating_u32(content.len() as u64),
            hash: None,
        });
    } else {
        letter.note = Some(SharedNote {
            text: notes::read_text(workspace, &named.note)?.unwrap_or_default(),
            files: Vec::new(),
        });
    }
    Ok(Some(letter))
}

/// The content of the file that a topic names, or `None` if its note is no longer shared with this partner.
pub(super) fn content(workspace: &Workspace, topic: &str, partner: &Subject) -> Result<Option<Vec<u8>>> {
    match named_by(topic) {
        Some(named) if named.is_shared_with(workspace, partner)? => Ok(Some(named.file(workspace)?.1)),
        _ => Ok(None),
    }
}

/// The note that a letter brings. An attachment becomes a note without a text, since its own may be long entered.
fn brought_by(workspace: &Workspace, partner: &Subject, letter: &Letter) -> Result<(String, Vec<String>)> {
    let mut attached = Vec::new();
    if let Some(file) = &letter.attachment {
        let content = encode_base64(&transfers::assemble(workspace, partner, &letter.id(), file)?);
        attached.push(attach::attach(workspace, &file.name, &file.media_type, &content)?.id);
    }
    for file in letter
        .note
        .iter()
        .flat_map(|note| &note.files)
        .take(attach::MAX_ATTACHMENTS)
    {
        attached.push(attach::attach(workspace, &file.name, &file.media_type, &file.content)?.id);
    }
    let text = letter.note.as_ref().map(|note| note.text.clone());
    Ok((text.unwrap_or_default(), attached))
}

/// Keeps a partner's note on our copy, under its name. It is internal here, so that it travels no further.
pub(super) fn enter(workspace: &Workspace, partner: &Subject, ours: &Subject, letter: &Letter) -> Result<()> {
    // The mark is signed with the note, so that a kill before its receipt does not enter it twice.
    let mark = foreign_key(workspace, &key_of(partner, &letter.topic))?;
    if details::read::<Target>(workspace, &mark)?.is_some() {
        return Ok(());
    }
    let (text, attached) = brought_by(workspace, partner, letter)?;
    if text.is_empty() && attached.is_empty() {
        return Ok(());
    }
    let author = names::display_name(workspace, &PartyRef::Partner(partner.clone()))?;
    let heading = format!("{}:", any_language(&author));
    let whole = format!(
        "{heading}
{text}"
    );
    let texts = if whole.chars().count() <= MAX_TEXT_CHARS {
        vec![whole]
    } else {
        vec![heading, text]
    };
    let mut changes = vec![details::change(workspace, &mark, &Target(ours.clone()))?];
    for text in texts {
        changes.push(notes::note_change(workspace, ours, &text, false)?);
    }
    notes::sign_with_files(workspace, changes, attached).map(drop)
}
