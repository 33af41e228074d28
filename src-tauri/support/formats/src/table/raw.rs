//! Reads the rows of a file as they stand, for callers that find header and lines themselves.

use super::lines::RawSheet;
use super::workbook::{self, Workbook};
use super::{Cell, MAX_TEXT_BYTES, cell, delimited, html};
use base::error::{ErrorCode, Result};

/// Sheets of a workbook that are read.
const MAX_SHEETS: usize = 8;
/// The same where none may be left out.
const MAX_ALL_SHEETS: usize = 64;

/// The rows that are not empty of each visible sheet; reading may stop after `rows` rows.
pub fn read_sheets(bytes: &[u8], rows: usize) -> Result<Vec<Vec<Vec<Cell>>>> {
    if workbook::is_workbook(bytes) {
        return workbook::with_open(bytes, rows, |book: &mut dyn Workbook| {
            let sheets = book.sheets().into_iter().filter(|sheet| !sheet.hidden).take(MAX_SHEETS);
            sheets.map(|sheet| book.read(&sheet.name, rows).map(rows_of)).collect()
        });
    }
    let text = crate::text::decode(bytes, None, None)?.text;
    let sheet = if text.trim_start().starts_with('<') {
        html::read(&text)?
    } else {
        delimited::read(&text)?
    };
    Ok(vec![rows_of(sheet)])
}

/// Like [`read_sheets`], but a workbook that cannot be read whole is refused.
pub fn read_all_sheets(bytes: &[u8]) -> Result<Vec<Vec<Vec<Cell>>>> {
    if !workbook::is_workbook(bytes) {
        return read_sheets(bytes, usize::MAX);
    }
    workbook::with_open(bytes, usize::MAX, |book: &mut dyn Workbook| {
        let mut sheets = Vec::new();
        let mut memory = 0;
        for sheet in book.sheets().into_iter().filter(|sheet| !sheet.hidden) {
            let most = if memory > MAX_TEXT_BYTES {
                MAX_SHEETS
            } else {
                MAX_ALL_SHEETS
            };
            if sheets.len() >= most {
                return Err(ErrorCode::ImportTooManySheets.with("expected", sheets.len()));
            }
            let rows = rows_of(book.read(&sheet.name, usize::MAX)?);
            memory += rows
                .iter()
                .flatten()
                .map(|one| size_of::<Cell>() + one.text.len())
                .sum::<usize>();
            sheets.push(rows);
        }
        Ok(sheets)
    })
}

/// The rows of a text whose cells this character separates.
pub fn split_text(text: &str, separator: char) -> Result<Vec<Vec<Cell>>> {
    delimited::split(text, separator).map(rows_of)
}

/// A cell of pasted text, without what a record may not hold.
pub fn clean_cell(text: &str) -> Cell {
    cell::text_cell(text)
}

fn rows_of(mut sheet: RawSheet) -> Vec<Vec<Cell>> {
    sheet.trim_margin();
    sheet.rows.into_values().map(|row| row.cells()).collect()
}
