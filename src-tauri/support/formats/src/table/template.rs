//! Reads the top of another program's upload template, and writes rows below it in the same kind of file.

use super::delimited;
use super::lines::RawSheet;
use super::workbook::{self, Workbook};
use crate::csv::{self, Quoting};
use crate::list_file::Cell;
use base::error::{ErrorCode, Result, UserError};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use node::folding::plain_letters;
use rust_xlsxwriter::{Format, XlsxError};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Rows that may stand above the data.
pub const MAX_HEAD_ROWS: usize = 20;
const MAX_SHEETS: usize = 8;
const COLUMN_WIDTH: u8 = 18;

/// The kind of file that a template is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum TemplateFormat {
    Xlsx {
        sheet: String,
    },
    Csv {
        separator: char,
        encoding: String,
        has_bom: bool,
        has_decimal_comma: bool,
    },
}

/// The first rows of a sheet. Empty rows and columns keep their places.
pub struct TemplateSheet {
    pub format: TemplateFormat,
    pub rows: Vec<Vec<String>>,
}

fn top_rows(sheet: &RawSheet) -> Vec<Vec<String>> {
    let texts = |number: u32| -> Vec<String> {
        let cells = sheet.rows.get(&number).map(super::Row::cells).unwrap_or_default();
        cells.into_iter().map(|cell| cell.text).collect()
    };
    (1..).take(MAX_HEAD_ROWS).map(texts).collect()
}

fn read_workbook(book: &mut dyn Workbook) -> Result<Vec<TemplateSheet>> {
    let mut sheets = Vec::new();
    for sheet in book.sheets().into_iter().filter(|sheet| !sheet.hidden).take(MAX_SHEETS) {
        let rows = top_rows(&book.read(&sheet.name, MAX_HEAD_ROWS)?);
        let format = TemplateFormat::Xlsx { sheet: sheet.name };
        sheets.push(TemplateSheet { format, rows });
    }
    Ok(sheets)
}

/// The visible sheets of a workbook, or the one of a CSV file.
pub fn read(bytes: &[u8]) -> Result<Vec<TemplateSheet>> {
    if workbook::is_workbook(bytes) {
        return workbook::with_open(bytes, MAX_HEAD_ROWS, read_workbook);
    }
    if crate::text::is_binary(bytes) || bytes.starts_with(b"%PDF") {
        return Err(ErrorCode::BookingNoHeader.into());
    }
    let decoded = crate::text::decode(bytes, None, crate::text::IfUnsure::Detect)?;
    let sheet = delimited::read(&decoded.text)?;
    let separator = sheet.separator.unwrap_or(',');
    let format = TemplateFormat::Csv {
        separator,
        encoding: decoded.encoding.name().to_owned(),
        has_bom: Encoding::for_bom(bytes).is_some(),
        has_decimal_comma: separator == ';',
    };
    let rows = top_rows(&sheet);
    Ok(vec![TemplateSheet { format, rows }])
}

fn encode(text: &str, label: &str, has_bom: bool) -> Result<Vec<u8>> {
    let encoding = crate::text::encoding_named(label)?;
    let is_marked = has_bom && encoding.output_encoding() == UTF_8;
    let text = format!("{}{text}", if is_marked { "\u{feff}" } else { "" });
    if encoding == UTF_16LE {
        return Ok(text.encode_utf16().flat_map(u16::to_le_bytes).collect());
    }
    if encoding == UTF_16BE {
        return Ok(text.encode_utf16().flat_map(u16::to_be_bytes).collect());
    }
    let (bytes, _, is_lossy) = encoding.encode(&text);
    if is_lossy {
        return Err(ErrorCode::BookingEncoding.with("value", label));
    }
    Ok(bytes.into_owned())
}

/// A field for a program to read. Text never becomes a formula, and a telephone number keeps its bare plus.
fn csv_field(text: &str) -> String {
    let mut text = text.replace(char::is_control, " ");
    let is_phone = text.chars().all(|c| c.is_ascii_digit() || "+-()/. ".contains(c));
    if !is_phone && text.trim_start().starts_with(['=', '+', '-', '@']) {
        text.insert(0, '\'');
    }
    text
}

fn write_workbook(name: &str, rows: &[Vec<Cell>]) -> std::result::Result<Vec<u8>, XlsxError> {
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet().set_name(name)?;
    let as_text = Format::new().set_num_format("@");
    let width = rows.iter().map(Vec::len).max().unwrap_or_default();
    for column in (0_u16..).take(width) {
        sheet.set_column_width(column, COLUMN_WIDTH)?;
    }
    for (row, cells) in (0_u32..).zip(rows) {
        for (column, cell) in (0_u16..).zip(cells) {
            let text = cell.text();
            // Without a number format, since an upload may read what the cell shows.
            if let (Cell::Number(_), Ok(number)) = (cell, text.parse::<f64>()) {
                sheet.write_number(row, column, number)?;
            } else if !text.is_empty() {
                sheet.write_string_with_format(row, column, text, &as_text)?;
            }
        }
    }
    book.save_to_buffer()
}

impl TemplateFormat {
    pub const fn extension(&self) -> &'static str {
        match self {
            Self::Xlsx { .. } => "xlsx",
            Self::Csv { separator: '\t', .. } => "txt",
            Self::Csv { .. } => "csv",
        }
    }

    /// Spells in plain letters what the encoding lacks, and returns whether anything has changed.
    pub fn respell(&self, rows: &mut [Vec<Cell>]) -> bool {
        let Self::Csv { encoding, .. } = self else {
            return false;
        };
        let lacks = |text: &str| !text.is_ascii() && encode(text, encoding, false).is_err();
        let spell = |letter: char| {
            let own = letter.to_string();
            plain_letters(letter).filter(|_| lacks(&own)).unwrap_or(own)
        };
        let mut has_changed = false;
        for cell in rows.iter_mut().flatten() {
            if let Cell::Text(text) = cell
                && lacks(text.as_str())
            {
                *text = text.chars().map(spell).collect();
                has_changed = true;
            }
        }
        has_changed
    }

    /// Fails if the encoding lacks a character of these rows.
    pub fn check(&self, rows: &[Vec<Cell>]) -> Result<()> {
        match self {
            Self::Xlsx { .. } => Ok(()),
            Self::Csv { .. } => self.write(rows).map(drop),
        }
    }

    pub fn write(&self, rows: &[Vec<Cell>]) -> Result<Vec<u8>> {
        match self {
            Self::Xlsx { sheet } => write_workbook(sheet, rows).map_err(UserError::bad_reply),
            Self::Csv {
                separator,
                encoding,
                has_bom,
                has_decimal_comma,
            } => {
                let field = |cell: &Cell| match cell {
                    Cell::Number(digits) if *has_decimal_comma => csv_field(&digits.replace('.', ",")),
                    other => csv_field(&other.text()),
                };
                let fields = rows.iter().map(|row| row.iter().map(field));
                let text = csv::write(fields, *separator, Quoting::Necessary)?;
                encode(&text, encoding, *has_bom)
            }
        }
    }
}
