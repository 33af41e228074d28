//! Entry points for fuzzing the parsers of untrusted input; they need no open ledger and store nothing.

use crate::error::UserError;
use crate::features::direct_exchange::ContactCard;
use crate::features::import;
use ledger::Party;
use systems::Payload;

/// Prefix of an encoded contact card.
pub const CARD_PREFIX: &str = crate::features::direct_exchange::CARD_PREFIX;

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

/// Parses a file as an import without a column mapping would, for a firm in China.
///
/// # Errors
/// The file cannot be imported.
pub fn import(bytes: &[u8], party: Party) -> Result<ParsedImport, UserError> {
    import::parse_standalone(bytes, party)
}

/// Reads a scanned GS1 label as pairs of application identifier and value; none if it is other text.
#[must_use]
pub fn label(text: &str) -> Option<Vec<(String, String)>> {
    crate::reference::gs1::Label::parse(text).map(|label| label.elements)
}

/// Parses a contact card and encodes it again.
///
/// # Errors
/// The text is not a contact card.
pub fn card(text: &str) -> Result<String, UserError> {
    ContactCard::parse(text)?.to_text()
}
