//! Encodes the content of a product label as the dark modules of a barcode.

use base::error::{ErrorCode, Result};
use datamatrix::{DataMatrix, SymbolList};
use print::code128::{Barcode, QUIET_ZONE};
use print::writer::internal_error;
use qrcode::{Color, EcLevel, QrCode};

// GS1 application identifiers.
pub(crate) const AI_GTIN: &str = "01";
pub(crate) const AI_LOT: &str = "10";
pub(crate) const AI_SERIAL: &str = "21";

/// The blank margins around the square symbols, in modules.
const QR_QUIET_ZONE: u32 = 4;
const DATA_MATRIX_QUIET_ZONE: u32 = 2;

/// Application identifiers and their values; only the GTIN has a fixed length.
pub(crate) type Elements = Vec<(&'static str, String)>;

/// A barcode with its content.
#[derive(Clone, Debug)]
pub(crate) enum Code {
    Qr(String),
    DataMatrix(String),
    Gs1DataMatrix(Elements),
    Gs1128(Elements),
    Code128(String),
}

/// A barcode in modules, without its quiet zone.
pub(super) struct Symbol {
    /// Column, row and length of each dark run.
    pub(super) runs: Vec<[u32; 3]>,
    pub(super) width: u32,
    pub(super) quiet_zone: u32,
    /// Whether it is one row of bars rather than a square.
    pub(super) is_linear: bool,
}

/// The element string, with ASCII 29 after each value of variable length but the last.
pub(crate) fn element_string(elements: &Elements) -> String {
    let element = |(ai, value): &(&str, String)| format!("{ai}{value}{}", if *ai == AI_GTIN { "" } else { "\u{1d}" });
    let text: String = elements.iter().map(element).collect();
    text.trim_end_matches('\u{1d}').to_owned()
}

impl Code {
    /// The content as people read it.
    pub(crate) fn readable(&self) -> String {
        match self {
            Self::Qr(text) | Self::DataMatrix(text) | Self::Code128(text) => text.clone(),
            Self::Gs1DataMatrix(elements) | Self::Gs1128(elements) => {
                let parts: Vec<String> = elements.iter().map(|(ai, value)| format!("({ai}){value}")).collect();
                parts.concat()
            }
        }
    }

    pub(super) fn encode(&self) -> Result<Symbol> {
        let squares = || SymbolList::default().enforce_square();
        let matrix = match self {
            Self::Qr(url) => {
                let code = QrCode::with_error_correction_level(url, EcLevel::M).map_err(internal_error)?;
                let dark: Vec<bool> = code.to_colors().into_iter().map(|one| one == Color::Dark).collect();
                return Ok(square(&dark, code.width(), QR_QUIET_ZONE));
            }
            Self::Gs1128(elements) => return self.linear(Barcode::gs1(&element_string(elements))),
            Self::Code128(text) => return self.linear(Barcode::text(text)),
            Self::DataMatrix(url) => DataMatrix::encode(url.as_bytes(), squares()),
            Self::Gs1DataMatrix(elements) => DataMatrix::encode_gs1(element_string(elements).as_bytes(), squares()),
        };
        let bitmap = matrix.map_err(|error| internal_error(format!("{error:?}")))?.bitmap();
        Ok(square(bitmap.bits(), bitmap.width(), DATA_MATRIX_QUIET_ZONE))
    }

    fn linear(&self, barcode: Option<Barcode>) -> Result<Symbol> {
        let barcode = barcode.ok_or_else(|| ErrorCode::LabelsNotLatin.at("symbol").with("value", self.readable()))?;
        Ok(Symbol {
            runs: barcode.bars.iter().map(|[first, width]| [*first, 0, *width]).collect(),
            width: barcode.modules,
            quiet_zone: QUIET_ZONE,
            is_linear: true,
        })
    }
}

fn square(dark: &[bool], width: usize, quiet_zone: u32) -> Symbol {
    let mut runs = Vec::new();
    for (y, row) in (0..).zip(dark.chunks(width)) {
        let mut x = 0;
        for run in row.chunk_by(|one, next| one == next) {
            if run[0] {
                runs.push([x, y, run.len() as u32]);
            }
            x += run.len() as u32;
        }
    }
    Symbol {
        runs,
        width: width as u32,
        quiet_zone,
        is_linear: false,
    }
}
