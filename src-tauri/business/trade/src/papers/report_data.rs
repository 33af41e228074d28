//! The content that a system builds for a PDF, and the parts that all PDFs share.

use super::render::consignment::ShownFields;
use crate::orders::letterhead;
use base::error::Result;
use ledger::Hash;
use print::letterhead::Letterhead;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;

/// The content that a system builds for a PDF, with its source records.
pub struct PdfData<Content> {
    /// The content to render.
    pub content: Content,
    /// The record that the PDF shows, if it shows exactly one.
    pub record: Option<Hash>,
    /// The records that the content is based on.
    pub source_records: ShownFields,
}

impl<Content> PdfData<Content> {
    /// The same data with its content converted.
    pub fn map<To>(self, convert: impl FnOnce(Content) -> To) -> PdfData<To> {
        PdfData {
            content: convert(self.content),
            record: self.record,
            source_records: self.source_records,
        }
    }
}

/// A firm's current letterhead.
pub fn letterhead(workspace: &Workspace, who: &PartyRef) -> Result<Letterhead> {
    letterhead::letterhead(workspace, who, None)
}
