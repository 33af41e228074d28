//! Messages of China's unified cross-border e-commerce system (CEB), edition 202205.
//!
//! | | exports | imports |
//! |---|---|---|
//! | order | 303 | 311 |
//! | payment | 403 | 411 |
//! | waybill | 505 | 511 |
//! | declaration list | 603 | 621 |
//!
//! These are read as trade documents; all others (customs replies, withdrawals, returns, summaries) are only checked
//! against the schema. The schema is a table, `202205.txt`, used by both reader and writer. A second table,
//! `mapping.rs`, maps elements to document fields.
//!
//! The customs client, which has the key card, signs messages with SM2. We write them unsigned and ignore signatures
//! when reading: a file is data to compare, not evidence.
//!
//! Source: 海关跨境电子商务统一版系统企业对接报文规范 (202205) with its XML schemas, General Administration of Customs of China.

mod codes;
mod mapping;
mod schema;
mod units;
mod write;

pub use units::{KnownUnit, StatutoryUnit, StatutoryUnits, known_units};
pub use write::{BondedZone, Document, Message, Part, Particulars, bundle, write, write_part};

use super::consignments::CollectedDocuments;
use super::error::{FormatError, excerpt};
use super::xml;

const NAMESPACE: &str = "http://www.chinaport.gov.cn/ceb";

/// China's three-digit code for a country (ISO 3166-1 alpha-2), if it is known.
#[must_use]
pub fn country_code(country: &str) -> Option<&str> {
    codes::to_chinese(codes::COUNTRIES, country)
}

/// Whether China's code for a currency (ISO 4217) is known.
#[must_use]
pub fn knows_currency(currency: &str) -> bool {
    codes::to_chinese(codes::CURRENCIES, currency).is_some()
}

/// The element of the declaration list for a field of the declaration or of one of its lines.
pub(super) fn element_name(is_line: bool, name: &str) -> Option<&'static str> {
    let rows = if is_line {
        mapping::DECLARED_LINE_FIELDS
    } else {
        mapping::DECLARATION_FIELDS
    };
    let (element, ..) = rows.iter().find(|(_, field, _)| *field == name)?;
    Some(*element)
}

/// Collects the documents of a message; returns its deviations from the schema.
pub(super) fn read(text: &str, collected: &mut CollectedDocuments) -> Result<Vec<FormatError>, FormatError> {
    let message = xml::parse(text)?;
    let mut deviations = schema::find_deviations(&message);
    if !mapping::collect_documents(&message, collected) {
        deviations.push(FormatError::new("format.reply", "").with("message", excerpt(&message.name)));
    }
    Ok(deviations)
}
