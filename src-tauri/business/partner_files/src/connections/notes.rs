//! Carries the shared notes of an order or shipment, with their files, to the connected partner that is a side of it.

use super::mailbag::{NOTE_PREFIX, NoteFile, SharedNote};
use base::convert::{any_language, encode_base64, parse_subject};
use base::error::Result;
use ledger::{Hash, Subject};
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::attachments::{self, attach};
use workspace::notes::{self, MAX_TEXT_CHARS};
use workspace::open_ledger::Workspace;
use workspace::query::names;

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

/// The note and the document that a topic names, if it is a note's.
pub(super) fn named_by(topic: &str) -> Option<(Hash, &str)> {
    let (note, document) = topic.strip_prefix(NOTE_PREFIX)?.split_once(':')?;
    Some((note.parse().ok()?, document))
}

/// The note that a topic names, or `None` if it is no longer shared with this partner.
pub(super) fn read(workspace: &Workspace, topic: &str, partner: &Subject) -> Result<Option<SharedNote>> {
    let Some((note, document)) = named_by(topic) else {
        return Ok(None);
    };
    if !topics(workspace, &parse_subject(document)?, partner)?
        .iter()
        .any(|one| one == topic)
    {
        return Ok(None);
    }
    let files = attachments::contents(workspace, &note)?
        .into_iter()
        .map(|(file, content)| NoteFile {
            name: file.name,
            media_type: file.media_type,
            content: encode_base64(&content),
        });
    Ok(Some(SharedNote {
        text: notes::read_text(workspace, &note)?.unwrap_or_default(),
        files: files.collect(),
    }))
}

/// Keeps a partner's note on our copy, under its name. It is internal here, so that it travels no further.
pub(super) fn enter(workspace: &Workspace, partner: &Subject, ours: &Subject, note: &SharedNote) -> Result<()> {
    let author = names::display_name(workspace, &PartyRef::Partner(partner.clone()))?;
    let text = format!("{}:\n{}", any_language(&author), note.text);
    let text: String = text.chars().take(MAX_TEXT_CHARS).collect();
    let mut attached = Vec::new();
    for file in note.files.iter().take(attach::MAX_ATTACHMENTS) {
        attached.push(attach::attach(workspace, &file.name, &file.media_type, &file.content)?.id);
    }
    notes::sign_with_files(
        workspace,
        vec![notes::note_change(workspace, ours, &text, false)?],
        attached,
    )
    .map(drop)
}
