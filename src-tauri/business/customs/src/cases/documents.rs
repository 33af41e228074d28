//! The files and answers that declarant and authority have exchanged in a case.

use super::types::FilingDocuments;
use base::error::Result;
use ledger::Record;
use node::ATTACHMENT_PREFIX;
use systems::Payload;
use systems::customs::view::FilingView;
use workspace::open_ledger::Workspace;
use workspace::records::private::read_private_field;
use workspace::{attachments, notes};

/// How many files a record was signed with, whether or not they have arrived.
pub(super) fn committed_files(record: &Record) -> usize {
    let commitments = record.commits().iter();
    commitments
        .filter(|one| one.name.starts_with(ATTACHMENT_PREFIX))
        .count()
}

/// The files and answers of a case. Empty unless we are its declarant or its authority.
pub(super) fn of_filing(workspace: &Workspace, view: &FilingView) -> Result<FilingDocuments> {
    let filing = &view.subject;
    let sides = Vec::from_iter(filing.owner().into_iter().chain(view.declaration.authority));
    let mut found = FilingDocuments::default();
    if !sides.contains(&workspace.party()) {
        return Ok(found);
    }
    let pending = workspace.pending();
    // Files come with the declaration's versions, with answers to requests, and with the notes of either side.
    let mut records = Vec::new();
    for decoded in pending.history(filing)? {
        let record = decoded.stored.record;
        match &decoded.payload {
            // The files of a version that was addressed to no authority are listed only for its author.
            Payload::FilingMade(body) if body.declaration.authority.is_some() => {}
            Payload::FilingAmended(body) if body.declaration.authority.is_some() => {}
            Payload::FilingMade(_) | Payload::FilingAmended(_) if *record.party() == workspace.party() => {}
            Payload::DocumentSupplied(_) => {
                // An answer whose text has not reached this device is listed as `None`.
                if record.commits().iter().any(|commitment| commitment.name == "note") {
                    let note = read_private_field::<String>(workspace, &record.id(), "note")?;
                    found.answers.insert(record.id().to_string(), note);
                }
            }
            _ => continue,
        }
        records.push(record);
    }
    for side in &sides {
        records.extend(notes::notes_of(&pending, side, filing, true)?);
    }
    for record in &records {
        let files = attachments::for_record(workspace, &record.id())?;
        found.awaited += committed_files(record).saturating_sub(files.len());
        found.documents.extend(files);
    }
    Ok(found)
}
