//! Reads the rows of a file as they stand, for callers that find header and lines themselves.

use super::lines::RawSheet;
use super::workbook::{self, Workbook};
use super::{Cell, cell, delimited, encoding, html};
use base::error::Result;

/// Sheets of a workbook that are read.
const MAX_SHEETS: usize = 8;

/// The rows that are not empty of each visible sheet; reading may stop after `rows` rows.
pub fn read_sheets(bytes: &[u8], rows: usize) -> Result<Vec<Vec<Vec<Cell>>>> {
    if workbook::is_workbook(bytes) {
        return workbook::with_open(bytes, rows, |book: &mut dyn Workbook| {
            let sheets = book.sheets().into_iter().filter(|sheet| !sheet.hidden).take(MAX_SHEETS);
            sheets.map(|sheet| book.read(&sheet.name, rows).map(rows_of)).collect()
        });
    }
    let text = encoding::decode(bytes, None)?.text;
    let sheet = if text.trim_start().starts_with('<') {
        html::read(&text)?
    } else {
        delimited::read(&text)?
    };
    Ok(vec![rows_of(sheet)])
}

/// The rows of a text whose cells this character separates.
pub fn split_text(text: &str, separator: char) -> Result<Vec<Vec<Cell>>> {
    delimited::read(&format!("sep={separator}\n{text}")).map(rows_of)
}

/// A cell of pasted text, without what a record may not hold.
pub fn clean_cell(text: &str) -> Cell {
    cell::text_cell(text)
}

fn rows_of(mut sheet: RawSheet) -> Vec<Vec<Cell>> {
    sheet.trim_margin();
    sheet.rows.into_values().map(|row| row.cells()).collect()
}
