//! Checks and writes the files of a declaration whose details are complete. This needs neither the form nor the
//! ledger, so it runs on all cores.

use super::boxes::ParcelBox;
use super::import::{Header, Joined};
use super::sheet;
use super::types::ParcelBorder;
use base::error::{Result, UserError};
use base::i18n::Language;
use customs::data_sets::types::AnsweredMessage;
use customs::filings::CheckedXml;
use customs::messages::ceb::{self, Message, Part, Particulars};
use customs::messages::eu::Element;
use customs::packs::Packs;
use customs::trade_documents::{DeclarationDocument, TradeDocuments};
use formats::day::Day;
use formats::list_file::Cell;
use std::sync::Arc;

/// The three messages of a 9610 export, in the order of [`Written::parts`].
pub(super) const ALL_MESSAGES: [AnsweredMessage; 3] = [
    AnsweredMessage::Order,
    AnsweredMessage::Waybill,
    AnsweredMessage::Declaration,
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// Makes every check, and keeps no file.
    Preview,
    /// With the day on which the parcels leave China, which the 9610 lists need.
    Files(Option<Day>),
}

/// One box's declaration at one border.
pub(super) struct Draft<'a> {
    pub(super) packed: &'a ParcelBox,
    pub(super) border: ParcelBorder,
    pub(super) checksum: String,
    pub(super) is_change: bool,
    pub(super) content: Content,
}

pub(super) enum Content {
    Export(Box<Export>),
    Import(Box<Import>),
}

pub(super) struct Export {
    pub(super) documents: TradeDocuments,
    pub(super) particulars: Particulars,
    /// The messages to send. The others are only checked.
    pub(super) messages: Vec<AnsweredMessage>,
}

pub(super) struct Import {
    pub(super) header: Arc<Header>,
    pub(super) document: DeclarationDocument,
    pub(super) joined: Joined,
    /// The header's elements that are this parcel's own.
    pub(super) own: Vec<Element>,
    pub(super) file_name: String,
}

/// The result of writing a draft.
#[derive(Default)]
pub(super) struct Written {
    /// Why the draft cannot be written. If there are any, the other fields are empty.
    pub(super) faults: Vec<String>,
    /// Order, waybill and list.
    pub(super) parts: Vec<Option<Part>>,
    pub(super) file: Option<(String, Vec<u8>)>,
    pub(super) rows: Vec<Vec<Cell>>,
}

impl Draft<'_> {
    pub(super) fn write(&self, packs: &Packs, language: Language, purpose: Purpose) -> Result<Written> {
        let mut written = Written::default();
        match &self.content {
            // These messages are checked by writing them.
            Content::Export(export) => match export.parts(self.is_change, language) {
                Ok(_) if purpose == Purpose::Preview => {}
                Ok(parts) => written.parts = parts,
                Err(faults) => written.faults = faults,
            },
            Content::Import(import) => {
                let header = &import.header;
                let declaration = header.complete(&import.document, &import.joined, import.own.clone())?;
                match CheckedXml::new(&declaration, header.format, packs, language) {
                    Ok(_) if purpose == Purpose::Preview => {}
                    Ok(xml) => {
                        written.file = Some((import.file_name.clone(), xml.write()));
                        written.rows.extend(sheet::rows(&self.packed.lead, &import.document));
                    }
                    Err(error) => written.faults.push(error.message(language)),
                }
            }
        }
        Ok(written)
    }
}

impl Export {
    fn parts(&self, is_change: bool, language: Language) -> Result<Vec<Option<Part>>, Vec<String>> {
        let messages = [Message::Order, Message::Waybill, Message::Declaration];
        let mut parts = Vec::new();
        for (message, kind) in messages.into_iter().zip(ALL_MESSAGES) {
            let part = ceb::write_part(message, &self.documents, &self.particulars, is_change).map_err(|errors| {
                Vec::from_iter(
                    errors
                        .iter()
                        .map(|error| format!("{}: {}", error.field, UserError::from(error.clone()).message(language))),
                )
            })?;
            parts.push(self.messages.contains(&kind).then_some(part));
        }
        Ok(parts)
    }
}
