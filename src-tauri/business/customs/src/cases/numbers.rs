//! Checks MRN and EORI numbers, and keeps the MRN of a filing as details that its declarant and authority share.
//!
//! The MRN (Master Reference Number) identifies an accepted declaration, and the EORI number a trader in the EU.

use super::filings::find_filing;
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::customs::view::FilingView;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::places::country_name;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::shape::Shape;

/// The number under which customs accepted a declaration.
#[derive(Serialize, Deserialize)]
pub(crate) struct Acceptance {
    pub(crate) mrn: String,
}

impl Details for Acceptance {
    const NAME: &'static str = "customs_acceptance";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    /// Concurrent edits merge field by field, and the MRN is the only field.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
    const IS_SHARED: bool = true;
}

fn compact(text: &str) -> String {
    let kept = text.chars().filter(|c| !c.is_whitespace() && *c != '-');
    kept.collect::<String>().to_ascii_uppercase()
}

/// Northern Ireland has a code of its own in customs.
fn is_country(code: &str) -> bool {
    code == "XI" || country_name(code).is_some()
}

/// Whether it is an EORI number, however it is spaced.
pub fn is_eori(text: &str) -> bool {
    systems::shared::codes::is_eori(&compact(text))
}

/// Reads an MRN: year, country, 13 letters or digits, and a check digit as in ISO 6346. China's number of a declaration
/// has 18 digits and no check digit.
pub fn parse_mrn(text: &str) -> Result<String> {
    let code = compact(text);
    let bytes = code.as_bytes();
    let is_plain = bytes.len() == 18 && bytes.iter().all(u8::is_ascii_alphanumeric);
    if is_plain && bytes.iter().all(u8::is_ascii_digit) {
        return Ok(code);
    }
    if !is_plain || !bytes[..2].iter().all(u8::is_ascii_digit) || !is_country(&code[2..4]) {
        return Err(ErrorCode::MrnForm.at("mrn").with("value", text));
    }
    // Letters count from 10 and skip the multiples of 11.
    let value = |byte: u8| match char::from(byte).to_digit(36).unwrap_or(0) {
        digit @ 0..=10 => digit,
        letter => letter + (letter - 1) / 10,
    };
    let sum: u32 = bytes[..17]
        .iter()
        .zip(0_u32..)
        .map(|(byte, place)| value(*byte) << place)
        .sum();
    if value(bytes[17]) != sum % 11 % 10 {
        return Err(ErrorCode::MrnCheckDigit.at("mrn").with("value", text));
    }
    Ok(code)
}

/// Reads an MRN that a user typed. An empty text gives `None`, which takes back a number noted by mistake.
pub(crate) fn entered_mrn(text: &str) -> Result<Option<String>> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    parse_mrn(text).map(Some)
}

/// The MRN that the authority recorded, or else the one that the declarant did.
pub(crate) fn recorded_mrn(pending: &PendingView<'_>, view: &FilingView) -> Result<Option<String>> {
    let declarant = view.owner.parse::<Party>().ok();
    for author in view.declaration.authority.into_iter().chain(declarant) {
        // Creating a `DetailsReader` loads the whole outbox, so skip authors who have noted nothing.
        let notes = notes_subject(&author, &view.subject, Acceptance::IS_SHARED);
        if pending.state(&notes)?.is_none() {
            continue;
        }
        match DetailsReader::new(pending.workspace)?.read_of::<Acceptance>(&author, &view.subject) {
            Ok(Some(accepted)) if !accepted.mrn.is_empty() => return Ok(Some(accepted.mrn)),
            Err(error) if error.code != ErrorCode::DetailsNotHere => return Err(error),
            // This author has no number, took it back, or its details are not on this computer.
            _ => {}
        }
    }
    Ok(None)
}

/// The MRN of a filing.
pub fn filing_mrn(workspace: &Workspace, filing: &Subject) -> Result<Option<String>> {
    let view = find_filing(workspace, filing)?;
    recorded_mrn(&workspace.pending(), &view)
}
