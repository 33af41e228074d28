//! Keeps our firm's logo, stamp, signature and standard texts, as sealed details about its party.

use super::letterhead_copy;
use super::render::Stationery;
use super::types::LetterheadSettings;
use base::convert::decode_base64;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use print::picture::Picture;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

impl Details for LetterheadSettings {
    const NAME: &'static str = "letterhead";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    /// Each field merges by itself, so one computer's new logo and another's new terms are both kept.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

/// Our letterhead; empty if we have none.
pub(crate) fn read(workspace: &Workspace) -> Result<LetterheadSettings> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default())
}

/// Checks and signs a new letterhead.
pub(crate) fn save(workspace: &Workspace, letterhead: &LetterheadSettings) -> Result<SignResult> {
    let pictures = [
        ("logo", &letterhead.logo),
        ("stamp", &letterhead.stamp),
        ("signature", &letterhead.signature),
    ];
    for (field, content) in pictures {
        if !content.is_empty() && !picture(content).is_some_and(|picture| picture.is_printable()) {
            let error = ErrorCode::LetterheadPicture.at(field);
            return Err(error
                .with("size", Picture::MAX_BYTES / 1024)
                .with("side", Picture::MAX_SIDE_PIXELS));
        }
    }
    // Each text with its most characters. It must also be encodable in a signed record.
    let texts = [
        ("signatory", std::slice::from_ref(&letterhead.signatory), 100),
        ("contact", letterhead.contact.as_slice(), 300),
        ("contract_terms", letterhead.contract_terms.as_slice(), 10_000),
    ];
    for (field, lines, most) in texts {
        if let Some(error) = lines.iter().find_map(|line| ledger::canonical::to_bytes(line).err()) {
            return Err(ErrorCode::BadText.at(field).with("what", error));
        }
        let length = lines.join(" ").chars().count();
        if length > most {
            let error = ErrorCode::LetterheadText.at(field);
            return Err(error.with("value", length).with("expected", most));
        }
    }
    let change = details::change(workspace, &Subject::party(&workspace.party()), letterhead)?;
    sign_changes(workspace, vec![change])
}

fn picture(content: &str) -> Option<Picture> {
    Picture::parse(decode_base64(content, "").ok()?)
}

/// The record of our present letterhead.
pub(super) fn newest(workspace: &Workspace) -> Result<Option<Hash>> {
    DetailsReader::new(workspace)?.newest::<LetterheadSettings>(&Subject::party(&workspace.party()))
}

/// Our letterhead for printing. A device that may not read it, such as a warehouse's, gets only logo and contact lines.
pub fn stationery(workspace: &Workspace) -> Result<Stationery> {
    let Some(record) = newest(workspace)? else {
        return Ok(Stationery::default());
    };
    match stationery_of(workspace, &record)? {
        Some(whole) => Ok(whole),
        None => letterhead_copy::stationery(workspace, Some(record)),
    }
}

/// Copies the logo and contact lines for the firm's devices that may not read the letterhead.
pub fn share(workspace: &Workspace) -> Result<()> {
    if letterhead_copy::is_needed(workspace)?
        && let Some(record) = newest(workspace)?
    {
        letterhead_copy::write(workspace, &record)?;
    }
    Ok(())
}

/// The version of our letterhead in a record: blank if it was erased, and `None` if it has not reached this device.
pub(super) fn stationery_of(workspace: &Workspace, record: &Hash) -> Result<Option<Stationery>> {
    let Some(letterhead) = read_private_field::<LetterheadSettings>(workspace, record, LetterheadSettings::NAME)?
    else {
        return Ok(workspace
            .private
            .is_erased(record, LetterheadSettings::NAME)?
            .then(Stationery::default));
    };
    Ok(Some(Stationery {
        logo: picture(&letterhead.logo),
        stamp: picture(&letterhead.stamp),
        signature: picture(&letterhead.signature),
        signatory: letterhead.signatory.trim().to_owned(),
        contact: letterhead.contact.join("\n").trim().to_owned(),
        contract_terms: letterhead.contract_terms.join("\n"),
    }))
}
