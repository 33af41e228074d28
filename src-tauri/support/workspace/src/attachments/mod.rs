//! Documents attached to records: encrypted to their readers, fetched from peers and saved as files
//! (docs/decisions/0013-documents-between-desktops.md).

pub mod attach;
pub mod calls;
pub mod types;

use crate::destination;
use crate::local::contacts::{self, ContactCard};
use crate::open_ledger::Workspace;
use crate::query::names;
use crate::records::documents::{attachment_index, decrypt, decryption_key};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::files::write_new_file;
use base::platform;
use base::replies::GeneratedFile;
use ledger::{Hash, Party};
use node::{Attachment, AttachmentIndex};
use std::path::PathBuf;
use systems::shared::goods::LocalText;
use types::{DocumentLine, DocumentsPage, DownloadStatus};

/// The public key that peers encrypt documents to; `None` while the keystore is locked.
pub fn encryption_key(workspace: &Workspace) -> Option<Hash> {
    decryption_key(workspace).ok().map(|secret| Hash(secret.public()))
}

/// All documents, newest first.
pub(crate) fn documents_page(workspace: &Workspace) -> Result<DocumentsPage> {
    Ok(DocumentsPage {
        documents: lines_of(workspace, &all(workspace))?,
    })
}

/// All attachments, newest first.
pub fn all(workspace: &Workspace) -> Vec<Attachment> {
    workspace.attachments().map_or_else(Vec::new, |index| index.all())
}

/// How these attachments are listed.
pub fn lines_of(workspace: &Workspace, listed: &[Attachment]) -> Result<Vec<DocumentLine>> {
    let Some(attachments) = workspace.attachments() else {
        return Ok(Vec::new());
    };
    document_lines(workspace, attachments, listed.iter().cloned())
}

/// The documents attached to a record, as far as they are disclosed to us.
pub fn for_record(workspace: &Workspace, record: &Hash) -> Result<Vec<DocumentLine>> {
    let Some(attachments) = workspace.attachments() else {
        return Ok(Vec::new());
    };
    document_lines(
        workspace,
        attachments,
        attachments.checked_for_record(record)?.into_iter(),
    )
}

fn document_lines(
    workspace: &Workspace,
    attachments: &AttachmentIndex,
    all: impl Iterator<Item = Attachment>,
) -> Result<Vec<DocumentLine>> {
    let mut all = all.peekable();
    if all.peek().is_none() {
        return Ok(Vec::new());
    }
    let us = workspace.party();
    let cards = contacts::contact_cards(workspace)?;
    all.map(|attachment| document_line(workspace, attachments, (&us, &cards), &attachment))
        .collect()
}

fn document_line(
    workspace: &Workspace,
    attachments: &AttachmentIndex,
    (us, cards): (&Party, &[ContactCard]),
    attachment: &Attachment,
) -> Result<DocumentLine> {
    let document = &attachment.document;
    let received = attachments.documents().partial_size(&document.hash).min(document.bytes);
    let (status, have) = match attachments.documents().size(&document.hash) {
        Some(_) => (DownloadStatus::Here, document.bytes),
        None if received > 0 => (DownloadStatus::Coming, received),
        None => (DownloadStatus::Awaited, 0),
    };
    let names = |parties: Vec<Party>| -> Result<Vec<LocalText>> {
        parties
            .iter()
            .map(|party| names::contact_name(workspace, cards, party))
            .collect()
    };
    let parties_with_status = |fetched: bool| -> Vec<Party> {
        let mut parties: Vec<Party> = Vec::new();
        for card in cards {
            let known = attachment
                .deliveries
                .get(&card.node)
                .filter(|parties_with_status| parties_with_status.rule.is_none());
            if known.is_some_and(|parties_with_status| parties_with_status.fetched == fetched)
                && !parties.contains(&card.party)
            {
                parties.push(card.party);
            }
        }
        parties
    };
    let refused = attachment
        .deliveries
        .values()
        .find_map(|parties_with_status| parties_with_status.rule.as_deref());
    let failed = attachments
        .download_error(&document.hash)
        .filter(|_| status != DownloadStatus::Here);
    Ok(DocumentLine {
        record: attachment.opening.record.to_string(),
        place: attachment.opening.name.clone(),
        name: document.name.clone(),
        media_type: document.media_type.clone(),
        size: saturating_u32(document.size),
        author: names::contact_name(workspace, cards, &attachment.author)?,
        mine: attachment.author == *us,
        at: attachment.at.to_string(),
        readers: names(document.readers.iter().filter(|party| *party != us).copied().collect())?,
        standing: status,
        have: saturating_u32(have),
        of: saturating_u32(document.bytes),
        failed: failed.map(|code| UserError::relayed(&code)),
        stored: (attachment.author == *us)
            .then(|| node::is_file_stored(&workspace.local_store, document.hash))
            .transpose()?,
        shown_to: names(parties_with_status(false))?,
        fetched_by: names(parties_with_status(true))?,
        refused: refused.map(UserError::relayed),
    })
}

/// A document of a record, checked against the record's commitment.
fn checked_document(workspace: &Workspace, record: &str, place: &str) -> Result<node::DocumentMetadata> {
    let unknown = || ErrorCode::DocumentsUnknown.with("value", place);
    let id: Hash = record.parse().map_err(|_| unknown())?;
    let attachments = attachment_index(workspace)?.checked_for_record(&id)?;
    let attachment = attachments
        .into_iter()
        .find(|attachment| attachment.opening.name == place);
    let attachment = attachment.ok_or_else(unknown)?;
    workspace
        .node
        .check_openings(&id, std::slice::from_ref(&attachment.opening))?;
    Ok(attachment.document)
}

/// Decrypts a document and saves it as a file.
pub(crate) fn save(workspace: &Workspace, record: &str, place: &str, to: Option<&str>) -> Result<GeneratedFile> {
    let document = checked_document(workspace, record, place)?;
    let content = decrypt(workspace, &document.hash, &document.name)?;
    if content.len() as u64 != document.size {
        return Err(ErrorCode::DocumentsDamaged.with("value", &document.name));
    }
    let path = output_path(workspace, to, &document.name)?;
    write_new_file(&path, &content)?;
    // A record of ours may carry a partner's file too, so every document is marked.
    if let Err(error) = node::fs::mark_as_downloaded(&path) {
        tracing::warn!(kind = ?error.kind(), "a saved document could not be marked as downloaded");
    }
    Ok(GeneratedFile::saved(&path, document.size))
}

/// The documents attached to a record, decrypted.
pub fn contents(workspace: &Workspace, record: &Hash) -> Result<Vec<(node::DocumentMetadata, Vec<u8>)>> {
    let attached = workspace.attached_to(record)?.into_iter();
    let open = |Attachment { document, opening, .. }| {
        workspace.node.check_openings(record, &[opening])?;
        let content = decrypt(workspace, &document.hash, &document.name)?.to_vec();
        Ok((document, content))
    };
    attached.map(open).collect()
}

/// The output path: an unused name in the given folder or in the downloads, or the given file path itself.
fn output_path(workspace: &Workspace, to: Option<&str>, name: &str) -> Result<PathBuf> {
    let place = destination::resolve_destination(workspace, to)?;
    if !place.is_dir() {
        return Ok(place);
    }
    Ok(platform::unused_path(&place, name))
}
