//! Reads and writes a consignment's trade documents in the official customs formats of China and the EU.
//!
//! ```text
//! files ──► recognise ──► read ──► documents of each consignment ──► checks
//! documents and filing particulars ──► ceb::write ──► messages for the customs client, unsigned
//! documents ──► eu::write ──► data elements, each with the record it comes from
//! ```
//!
//! Reading is lenient: it extracts what it can and reports deviations from the format. Writing is strict: it emits
//! nothing that customs would reject as malformed. Both report the location of each problem.
//!
//! Files are untrusted input: external references are rejected, and size, depth and number of elements are limited.

pub mod ceb;
mod consignments;
pub mod error;
pub mod eu;
mod field_paths;
#[cfg(test)]
mod tests;
pub mod xml;

use crate::trade_documents::TradeDocuments;
use consignments::CollectedDocuments;
use error::FormatError;
use systems::customs::records::Regime;

/// The maximum file size, in bytes.
pub const MAX_FILE_BYTES: usize = 32 << 20;

/// A supported file format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A message of China's unified cross-border e-commerce system (CEB, edition 202205).
    Ceb,
    /// Data elements of an EU declaration, H7 or H1, as docs/customs.md describes them.
    Eu,
}

/// The official name of a declaration field: `lines.2.tariff` is data element `18 09` in the EU and `gcode` in China.
#[must_use]
pub fn element_name(regime: Regime, cell: &str) -> Option<&'static str> {
    let inside = cell.strip_prefix("lines.").and_then(|rest| rest.split_once('.'));
    let (is_line, name) = inside.map_or((false, cell), |(_, name)| (true, name));
    match regime {
        Regime::EuH7 | Regime::EuH1 => eu::element_number(regime, is_line, name),
        Regime::Cn9610 | Regime::Cn9710 | Regime::Cn9810 | Regime::Cn1210 => ceb::element_name(is_line, name),
        // General trade is not declared by CEB messages.
        Regime::Cn0110 => None,
    }
}

/// The result of parsing a set of files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedFiles {
    /// The documents of each consignment.
    pub consignments: Vec<TradeDocuments>,
    /// Deviations from the format, for which customs would reject the files.
    pub deviations: Vec<FormatError>,
}

/// Detects a file's format from its first bytes.
#[must_use]
pub fn detect_format(bytes: &[u8]) -> Option<Format> {
    let bytes = formats::text::without_bom(bytes).trim_ascii_start();
    let start = bytes.get(..4096).unwrap_or(bytes);
    let has = |name: &[u8]| start.windows(name.len()).any(|part| part == name);
    match start.first()? {
        b'<' if has(b"CEB") => Some(Format::Ceb),
        b'{' if has(b"\"data_set\"") => Some(Format::Eu),
        _ => None,
    }
}

/// Reads files, each with its name: one consignment or many.
///
/// # Errors
/// For the first file that cannot be read at all.
pub fn read(files: &[(&str, &[u8])]) -> Result<ParsedFiles, FormatError> {
    let mut collected = CollectedDocuments::default();
    let mut deviations = Vec::new();
    for (name, bytes) in files {
        let named = |error: FormatError| error.with("file", name);
        let text = decode_text(bytes).map_err(named)?;
        let found = match detect_format(bytes) {
            Some(Format::Ceb) => ceb::read(text, &mut collected),
            Some(Format::Eu) => eu::read(text, &mut collected),
            None => Err(FormatError::new("format.unknown", "")),
        };
        deviations.extend(found.map_err(named)?.into_iter().map(named));
    }
    Ok(ParsedFiles {
        consignments: collected.into_consignments(),
        deviations,
    })
}

fn decode_text(bytes: &[u8]) -> Result<&str, FormatError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(FormatError::new("format.large", ""));
    }
    let text = std::str::from_utf8(bytes).map_err(|_| FormatError::new("format.encoding", ""))?;
    Ok(text.trim_start_matches('\u{feff}'))
}
