//! Parses a file without a ledger, for fuzzing.

use super::detect::{self, DetectedFile};
use super::epcis::document;
use super::pass::column_values;
use super::plan::{sections, survey};
use super::products::catalog::Catalog;
use super::rows::reader::{self, Importer};
use super::shops;
use super::statuses::status;
use super::types::ImportOptions;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::answers::Answers;
use formats::fields::SheetKind;
use formats::shop_layouts::ShopLayout;
use formats::table::{MAX_FILE_BYTES, ReadOptions};
use ledger::Party;
use systems::Payload;

/// The result of parsing an import file.
#[derive(Clone, Debug)]
pub struct ParsedImport {
    /// Rows of a sheet, events of a document.
    pub lines: usize,
    /// Payloads of the valid rows or events.
    pub valid: Vec<Payload>,
    /// Number of errors in the other rows or events, or in the document as a whole.
    pub errors: usize,
}

/// Parses a file with a detected type and mapping, without validating it against a ledger. Rows that mean nothing
/// without one, such as the lines of an order, count as errors.
///
/// # Errors
/// It cannot be imported.
pub fn parse_standalone(bytes: &[u8], party: Party) -> Result<ParsedImport> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::ImportTooLarge.with("expected", MAX_FILE_BYTES));
    }
    let (sheet, table) = match detect::detect("", bytes, &ReadOptions::default())? {
        DetectedFile::Table(sheet, table) => (sheet, *table),
        DetectedFile::Events(events) => {
            return Ok(ParsedImport {
                lines: events.len(),
                valid: Vec::new(),
                errors: events.len(),
            });
        }
        DetectedFile::Epcis => {
            let read = document::read(bytes, &party, None);
            let records = read.valid.into_iter().map(|valid| valid.record);
            return Ok(ParsedImport {
                lines: read.events,
                valid: records.map(Payload::EventCaptured).collect(),
                errors: read.errors.len(),
            });
        }
    };
    if let Some(layout) = ShopLayout::recognize(&table.headers).or_else(ShopLayout::custom) {
        shops::read_standalone(layout, &table);
    }
    // Without a ledger there is no clock, and the result must depend on the bytes alone.
    let importer = Importer {
        party,
        today: NaiveDate::default(),
        answers: Answers::default(),
    };
    let mapping = column_values::standalone_mapping(sheet, &table);
    let options = ImportOptions::default();
    if sheet == SheetKind::Events {
        status::read_standalone(&table, &mapping, &importer)?;
    }
    let reader = reader::SheetReader::new(sheet, &table, &mapping, &[], &options, &importer);
    let survey = survey::Survey::of(&reader);
    let mut parsed = ParsedImport {
        lines: table.rows.len(),
        valid: Vec::new(),
        errors: 0,
    };
    for section in &survey.sections {
        let read = sections::read(&reader, &survey, section, &importer, &Catalog::default());
        parsed.valid.extend(read.valid.into_iter().map(|valid| valid.payload));
        parsed.errors += read.invalid.len();
    }
    Ok(parsed)
}
