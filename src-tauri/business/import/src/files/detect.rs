//! Detects a file's type from its content: a table, an EPCIS document, or a Sealroad file that cannot be imported.

use super::statuses::{parcel_rows, status};
use base::error::{ErrorCode, Result, UserError};
use formats::fields::SheetKind;
use formats::shop_layouts::SHOP_ORDERS;
use formats::table::{self, ReadOptions, Table};
use formats::{epcis, status_layout};
use serde::Deserialize;
use shipping::journey::types::StatusEvent;

/// The detected file type; a table is already parsed.
pub(super) enum DetectedFile {
    /// JSON or XML that may be an EPCIS document.
    Epcis,
    /// A carrier's document of status events.
    Events(Vec<StatusEvent>),
    /// A table and its sheet type.
    Table(SheetKind, Box<Table>),
}

/// The member that identifies the format of a Sealroad file.
#[derive(Deserialize)]
struct FormTag {
    form: String,
}

/// Detects the file type, and checks it against the user's choice if there is one.
///
/// # Errors
/// The file is not of the chosen type, is a Sealroad file meant for verification, or cannot be read.
pub(super) fn detect(name: &str, bytes: &[u8], choices: &ReadOptions<'_>) -> Result<DetectedFile> {
    let requested = choices.kind.map(|kind| {
        // A shop's export is a sheet of orders in that shop's layout.
        if kind == SHOP_ORDERS {
            SheetKind::Orders.name()
        } else {
            kind
        }
    });
    let wanted = match requested {
        None | Some("epcis") => None,
        Some(kind) => {
            Some(SheetKind::from_name(kind).ok_or_else(|| ErrorCode::ImportKind.at("as").with("value", kind))?)
        }
    };
    if matches!(first_content_byte(bytes), Some(b'{' | b'[')) || epcis::is_document(bytes) {
        reject_sealroad_file(bytes)?;
        if requested.is_none_or(|kind| kind == SheetKind::Events.name())
            && let Some(events) = status::read_document(bytes)
        {
            return events.map(DetectedFile::Events);
        }
        return if wanted.is_some() {
            Err(ErrorCode::ImportIsEvents.at("as"))
        } else {
            Ok(DetectedFile::Epcis)
        };
    }
    let is_other_binary = formats::text::is_binary(bytes) && !table::is_workbook(bytes);
    if is_other_binary || bytes.starts_with(b"%PDF") {
        return Err(ErrorCode::ImportKind.with("value", name));
    }
    if requested == Some("epcis") {
        return Err(match first_content_byte(bytes) {
            None => UserError::new(ErrorCode::ImportBlank),
            Some(b'<') => ErrorCode::ImportIsXml.at("as"),
            Some(_) if table::read(bytes, &ReadOptions::default()).is_ok() => ErrorCode::ImportIsTable.at("as"),
            Some(_) => ErrorCode::ImportNotEpcis.at("as"),
        });
    }
    let table = table::read(bytes, choices)?;
    let sheet = wanted.unwrap_or_else(|| guess_sheet_kind(&table, choices));
    Ok(DetectedFile::Table(sheet, Box::new(table)))
}

fn guess_sheet_kind(table: &Table, choices: &ReadOptions<'_>) -> SheetKind {
    let headers = &table.headers;
    if choices.shop_layout(headers).is_some() {
        return SheetKind::Orders;
    }
    let guess = SheetKind::guess(headers);
    // Parcel rows or status words decide only if the sheet lacks what the guessed type requires.
    let holds_statuses = status_layout::is_status_sheet(headers, guess)
        || (!guess.has_required_fields(headers)
            && (parcel_rows::fits(headers) || status_layout::fits_by_values(table)));
    if holds_statuses { SheetKind::Events } else { guess }
}

/// Rejects a table that is clearly of the other sheet type.
///
/// # Errors
/// Its headers cover the required fields of the other type but not those of the chosen one.
pub(super) fn check_sheet_kind(sheet: SheetKind, headers: &[String]) -> Result<()> {
    let (other, code) = match sheet {
        SheetKind::Shipments => (SheetKind::Products, ErrorCode::ImportIsProducts),
        SheetKind::Products => (SheetKind::Shipments, ErrorCode::ImportIsShipments),
        _ => return Ok(()),
    };
    if other.has_required_fields(headers) && !sheet.has_required_fields(headers) {
        return Err(UserError::new(code).at("as"));
    }
    Ok(())
}

/// The first byte after a byte order mark of UTF-8 and white space.
fn first_content_byte(bytes: &[u8]) -> Option<u8> {
    let text = formats::text::without_bom(bytes);
    text.trim_ascii_start().first().copied()
}

/// Rejects evidence and anchors (protocol, sections 9 and 10), recognised by their `form`.
fn reject_sealroad_file(bytes: &[u8]) -> Result<()> {
    let form = serde_json::from_slice::<FormTag>(bytes)
        .map(|tag| tag.form)
        .unwrap_or_default();
    if form.starts_with("sealroad-evidence.") {
        return Err(ErrorCode::ImportIsEvidence.at("as"));
    }
    if form.starts_with("sealroad-anchor.") {
        return Err(ErrorCode::ImportIsAnchor.at("as"));
    }
    Ok(())
}
