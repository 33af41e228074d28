//! Reads a list of serial numbers from pasted text or a file.

use crate::table::Cell;
use crate::table::raw::{read_shown, split_text};
use crate::text::IfUnsure;
use crate::values::{CodeWarning, parse_code};
use base::error::{ErrorCode, Result};
use systems::supply_chain::records::MAX_SERIALS;

/// Rows of a table. A plain list may be longer.
const MAX_TABLE_ROWS: usize = 200_000;
/// Leading rows searched for the header.
const HEADER_SEARCH_ROWS: usize = 20;
/// Headings of the column, in lower case and without spaces or punctuation.
const HEADINGS: &str = "sn sn码 sn号 serial serials serialno serialnr serialnumber serialnumbers seriennr seriennummer \
    seriennummern 序列号 产品序列号 串号 机身号 机身码 出厂编号";

fn is_heading(text: &str) -> bool {
    let plain: String = text.chars().filter(|one| one.is_alphanumeric()).collect();
    let plain = plain.to_lowercase();
    HEADINGS.split_whitespace().any(|heading| heading == plain)
}

/// The serial numbers of a text: one on each line, all on one line, or a column under a heading.
pub fn from_text(text: &str) -> Result<Vec<String>> {
    let text = text.trim_start_matches('\u{feff}');
    if let Some(separator) = ['\t', ';', ',', '，', '、'].into_iter().find(|one| text.contains(*one)) {
        return from_rows(&split_text(text, separator)?);
    }
    let lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
    let mut serials: Vec<&str> = lines.take(MAX_SERIALS as usize + 2).collect();
    if serials.first().is_some_and(|first| is_heading(first)) {
        serials.remove(0);
    }
    serials
        .into_iter()
        .map(|serial| exact(&Cell::from_text(serial)))
        .collect()
}

/// Like [`from_text`], for a text file in any encoding or a workbook.
pub fn from_file(bytes: &[u8]) -> Result<Vec<String>> {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains(['"', '<', '\0']) => from_text(text),
        _ => match read_shown(bytes, MAX_TABLE_ROWS + 1, None, IfUnsure::Detect)?.as_slice() {
            [] => Ok(Vec::new()),
            [only] => from_rows(&only.rows),
            // A further sheet may continue the list, or be that of another lot.
            several => {
                let names = crate::table::join_names(several.iter().map(|sheet| sheet.name.clone()));
                Err(ErrorCode::ImportSeveralSheets.at("list").with("value", names))
            }
        },
    }
}

fn from_rows(rows: &[Vec<Cell>]) -> Result<Vec<String>> {
    if rows.len() > MAX_TABLE_ROWS {
        return Err(ErrorCode::SerialsCount.at("list").with("most", MAX_TABLE_ROWS));
    }
    let is_filled = |cell: &&Cell| !cell.text.trim().is_empty();
    let mut top = rows.iter().take(HEADER_SEARCH_ROWS).enumerate();
    let header = top.find_map(|(at, row)| Some((at, row.iter().position(|cell| is_heading(&cell.text))?)));
    let cells: Vec<&Cell> = match header {
        Some((at, column)) => rows.iter().skip(at + 1).filter_map(|row| row.get(column)).collect(),
        None if rows.len() == 1 || rows.iter().all(|row| row.iter().filter(is_filled).count() < 2) => {
            rows.iter().flatten().collect()
        }
        None => return Err(ErrorCode::SerialsColumn.at("list")),
    };
    cells.into_iter().filter(is_filled).map(exact).collect()
}

/// A cell's text, unless a spreadsheet has rounded it.
fn exact(cell: &Cell) -> Result<String> {
    match parse_code(cell) {
        (text, Some(CodeWarning::Scientific)) => Err(ErrorCode::SerialsRounded.at("list").with("value", text)),
        (text, _) => Ok(text.trim().to_owned()),
    }
}
