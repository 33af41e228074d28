//! Reads the rows of a file as they stand, for callers that find header and lines themselves.

use super::layout::column_label;
use super::lines::RawSheet;
use super::workbook::{self, Workbook};
use super::{Cell, MAX_TEXT_BYTES, cell, delimited, html};
use crate::text::{self, IfUnsure};
use base::error::{ErrorCode, Result};
use serde::Serialize;
use ts_rs::TS;

/// Sheets of a workbook that are read.
const MAX_SHEETS: usize = 64;
/// The same once they take more memory than the text of a file may.
const MAX_LARGE_SHEETS: usize = 8;

/// What a file holds besides the rows that were read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct LeftOut {
    /// The other visible sheets that are not empty.
    pub sheets: Vec<String>,
    /// Hidden or filtered rows, by their numbers.
    pub hidden_rows: Vec<u32>,
    /// Hidden columns, each by its letter and first text.
    pub hidden_columns: Vec<String>,
}

/// A sheet as a person sees it.
#[derive(Default)]
pub struct ShownSheet {
    /// Empty for a text file.
    pub name: String,
    pub rows: Vec<Vec<Cell>>,
    /// What is left out if only this sheet is taken.
    pub left_out: LeftOut,
}

/// Each visible sheet with its name. A workbook that has too many is refused, so that none is left out.
fn read_raw(
    bytes: &[u8],
    rows: usize,
    encoding: Option<&str>,
    if_unsure: IfUnsure<'_>,
) -> Result<Vec<(String, RawSheet)>> {
    if !workbook::is_workbook(bytes) {
        let text = text::decode(bytes, encoding, if_unsure)?.text;
        let sheet = if text.trim_start().starts_with('<') {
            html::read(&text)?
        } else {
            delimited::read(&text)?
        };
        return Ok(vec![(String::new(), sheet)]);
    }
    workbook::with_open(bytes, rows, |book: &mut dyn Workbook| {
        let mut sheets = Vec::new();
        let mut memory = 0;
        for sheet in book.sheets().into_iter().filter(|sheet| !sheet.hidden) {
            let most = if memory > MAX_TEXT_BYTES {
                MAX_LARGE_SHEETS
            } else {
                MAX_SHEETS
            };
            if sheets.len() >= most {
                return Err(ErrorCode::ImportTooManySheets.with("expected", sheets.len()));
            }
            let lines = book.read(&sheet.name, rows)?;
            let sizes = lines
                .rows
                .values()
                .map(|row| row.width() * size_of::<Cell>() + row.text_bytes());
            memory += sizes.sum::<usize>();
            sheets.push((sheet.name, lines));
        }
        Ok(sheets)
    })
}

/// The visible columns of each visible sheet; reading may stop after `rows` rows. Hidden rows are read, since a filter
/// must not make a reading or a rate disappear.
pub fn read_sheets(bytes: &[u8], rows: usize) -> Result<Vec<Vec<Vec<Cell>>>> {
    let mut sheets = read_raw(bytes, rows, None, IfUnsure::Detect)?;
    // A sheet that was cut short keeps its length, by which the caller refuses it.
    let whole = sheets.iter_mut().filter(|(_, sheet)| sheet.rows.len() < rows);
    whole.for_each(|(_, sheet)| sheet.clear_hidden_columns());
    Ok(sheets.into_iter().map(|(_, sheet)| rows_of(sheet)).collect())
}

/// Every cell of each visible sheet, for a list in which no name may be missed or garbled.
pub fn read_all_cells(bytes: &[u8]) -> Result<Vec<Vec<Vec<Cell>>>> {
    let sheets = read_raw(bytes, usize::MAX, None, IfUnsure::Ask { last_answer: None })?;
    Ok(sheets.into_iter().map(|(_, sheet)| rows_of(sheet)).collect())
}

/// A row of a sheet that may be hidden or filtered out.
pub struct SheetRow {
    pub cells: Vec<Cell>,
    pub is_hidden: bool,
}

/// Like [`read_sheets`], for a caller that says which rows it leaves out.
pub fn read_marking_hidden(bytes: &[u8]) -> Result<Vec<Vec<SheetRow>>> {
    let marked = |(_, mut sheet): (String, RawSheet)| {
        sheet.clear_hidden_columns();
        sheet.trim_margin();
        let rows = sheet.rows.iter().map(|(number, row)| SheetRow {
            cells: row.cells(),
            is_hidden: sheet.hidden.contains(number),
        });
        rows.collect()
    };
    let sheets = read_raw(bytes, usize::MAX, None, IfUnsure::Detect)?;
    Ok(sheets.into_iter().map(marked).collect())
}

/// The visible sheets that are not empty, without their hidden rows and columns. A sheet of more than `rows` rows is
/// cut short, but keeps more than that.
pub fn read_shown(
    bytes: &[u8],
    rows: usize,
    encoding: Option<&str>,
    if_unsure: IfUnsure<'_>,
) -> Result<Vec<ShownSheet>> {
    let mut sheets = read_raw(bytes, rows, encoding, if_unsure)?;
    sheets.retain(|(_, sheet)| !sheet.rows.is_empty());
    let names = Vec::from_iter(sheets.iter().map(|(name, _)| name.clone()));
    let shown = |(name, mut sheet): (String, RawSheet)| {
        let label = |column: &usize| Some(column_label(*column, sheet.first_text(*column)?));
        let mut left_out = LeftOut {
            sheets: names.iter().filter(|other| **other != name).cloned().collect(),
            hidden_rows: Vec::new(),
            hidden_columns: sheet.hidden_columns.iter().filter_map(label).collect(),
        };
        if sheet.rows.len() <= rows {
            left_out
                .hidden_rows
                .extend(sheet.hidden.iter().filter(|row| sheet.rows.remove(*row).is_some()));
            sheet.clear_hidden_columns();
        }
        ShownSheet {
            name,
            rows: rows_of(sheet),
            left_out,
        }
    };
    Ok(sheets.into_iter().map(shown).collect())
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
