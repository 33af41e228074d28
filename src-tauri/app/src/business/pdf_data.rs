//! The content that a system builds for a PDF, and the parts that all PDFs share.

use crate::api::View;
use crate::core::convert::parse_subject;
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::pdf::{Letterhead, PdfContent};
use crate::query::names;
use ledger::{Hash, Time};
use systems::shared::goods::PartyRef;
use systems::view::PartyView;

/// Record ids, each with the private fields that the PDF shows.
pub(crate) type ShownFields = Vec<(Hash, Vec<&'static str>)>;

/// The content that a system builds for a PDF, with its source records.
pub(crate) struct PdfData {
    /// The content to render.
    pub(crate) content: PdfContent,
    /// The record that the PDF shows, if it shows exactly one.
    pub(crate) record: Option<Hash>,
    /// The records that the content is based on.
    pub(crate) source_records: ShownFields,
}

/// A firm's current letterhead.
pub(crate) fn letterhead(workspace: &Workspace, who: &PartyRef) -> Result<Letterhead> {
    letterhead_at(workspace, who, None)
}

/// A firm's letterhead as of the time a document was issued.
pub(crate) fn letterhead_at(workspace: &Workspace, who: &PartyRef, issued: Option<Time>) -> Result<Letterhead> {
    let known = crate::query::amendment::view_at(workspace, &names::subject_of(who), issued)?;
    let Some(View::Party(PartyView { profile, .. }) | View::Partner(PartyView { profile, .. })) = known else {
        return Ok(Letterhead {
            name: names::display_name(workspace, who)?,
            address: None,
            country: String::new(),
            identifiers: Vec::new(),
        });
    };
    Ok(Letterhead {
        name: profile.name,
        address: profile.address,
        country: profile.country,
        identifiers: profile.identifiers,
    })
}

/// The owner-assigned number of a subject.
pub(crate) fn subject_number(subject: &str) -> Result<String> {
    Ok(systems::view::Row::from_subject(&parse_subject(subject)?).number)
}
