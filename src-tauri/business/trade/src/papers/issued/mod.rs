//! Freezes a trade document when it is first made, and numbers its revisions.
//!
//! Each firm freezes what it prints itself. A buyer does not take the seller's stored content: no rule has checked it,
//! so it could name another account or amount than the signed records.

mod corrections;
mod differences;
mod document;
mod form;
mod printing;
mod store;

pub use corrections::{IssuedPapers, affected_subjects, shipments_of_lot};
pub use printing::{Printing, Wanted, print};

use super::build::Builder;
use super::types::{IssuedPaper, PaperChoice, PaperRevision, PdfKind};
use crate::billing;
use base::error::Result;
use document::{Document, Revision, next_number, revisions_of};
use ledger::Subject;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// Whether we have printed an invoice, or its credit note of this number.
pub fn is_issued(workspace: &Workspace, invoice: &Subject, credit_note: Option<&str>) -> Result<bool> {
    let choice = PaperChoice {
        paper: credit_note.map_or(PdfKind::Invoice, |_| PdfKind::CreditNote),
        number: credit_note.map(str::to_owned),
    };
    Ok(!revisions_of(store::read(&workspace.pending(), invoice)?, &choice).is_empty())
}

/// The documents that are stored under a subject.
fn documents_of(builder: &Builder<'_>, subject: &Subject) -> Result<Vec<Document>> {
    let mut choices = Vec::new();
    for stored in store::read(&builder.pending, subject)? {
        let Some(head) = stored.head else { continue };
        let choice = PaperChoice {
            paper: stored.paper,
            number: (stored.paper == PdfKind::CreditNote).then_some(head.number),
        };
        if !choices.contains(&choice) {
            choices.push(choice);
        }
    }
    choices
        .iter()
        .map(|choice| Document::read(builder, choice, subject))
        .collect()
}

/// The issued documents of a page; a shipment's include those of its invoices.
pub(super) fn list(workspace: &Workspace, subject: &Subject) -> Result<Vec<IssuedPaper>> {
    let builder = Builder::new(workspace);
    let mut found = Vec::new();
    let invoices = match subject.subject_type() {
        SubjectType::Shipment => billing::query::invoices_of_shipment(workspace, subject)?,
        _ => Vec::new(),
    };
    let listed = |revision: &Revision| PaperRevision {
        revision: revision.label(),
        at: revision.stored.head.as_ref().map(|head| head.at.to_string()),
    };
    for home in invoices.iter().chain([subject]) {
        for document in documents_of(&builder, home)? {
            found.push(IssuedPaper {
                paper: document.paper,
                subject: home.to_string(),
                number: document.number(),
                revisions: document.revisions.iter().map(listed).collect(),
                next: next_number(&document.revisions),
                cancelled: document.is_cancelled(),
                outdated: document.reason_to_revise(&builder)?,
            });
        }
    }
    Ok(found)
}
