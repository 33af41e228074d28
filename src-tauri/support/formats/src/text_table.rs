//! Reads any table as text, for callers that give its columns their own meaning.

use crate::currencies::Currency;
use crate::table::row::Row;
use crate::table::{self, Cell, ReadOptions};
use crate::values::{DecimalMark, decimal_mark_of, parse_decimal, parse_machine_number, stored_decimal, to_half_width};
use crate::{currencies, dates, vocabulary};
use base::error::{ErrorCode, Result};

/// Cells of a column that decide its decimal mark.
const SAMPLED_CELLS: usize = 2_000;

/// A table whose rows are as wide as its header.
pub struct TextTable {
    pub headers: Vec<String>,
    /// Each with its number in the sheet.
    pub rows: Vec<(u32, Vec<String>)>,
    /// For each column, the currency that its header or its amounts name.
    pub currencies: Vec<Option<&'static str>>,
}

/// Reads a table. Numbers are rewritten with a decimal point and no grouping, except under headers that `is_code`.
pub fn read(bytes: &[u8], is_code: impl Fn(&str) -> bool) -> Result<TextTable> {
    if crate::text::is_binary(bytes) && !table::is_workbook(bytes) {
        return Err(ErrorCode::RiskNoTable.at("file"));
    }
    let visible_columns = ReadOptions {
        skips_hidden_columns: true,
        ..ReadOptions::default()
    };
    let table = table::read(bytes, &visible_columns)?;
    if !table.source.similar_sheets.is_empty() {
        let names = table.source.sheet.into_iter().chain(table.source.similar_sheets);
        return Err(ErrorCode::ImportSeveralSheets
            .at("file")
            .with("value", table::join_names(names)));
    }
    let width = table.headers.len();
    let all_cells = |row: &Row| (0..width).map(|column| row.get(column).unwrap_or_default()).collect();
    let rows = table.rows.into_iter().map(|(number, row)| (number, all_cells(&row)));
    let mut rows: Vec<(u32, Vec<Cell>)> = rows.collect();
    let usual = match table.source.separator {
        Some(';') => DecimalMark::Comma,
        _ => DecimalMark::Dot,
    };
    let mut named = Vec::new();
    for (column, header) in table.headers.iter().enumerate() {
        let sample = rows.iter().take(SAMPLED_CELLS).map(|(_, cells)| &cells[column]);
        let sample = sample.filter(|cell| !cell.is_numeric);
        let sample: Vec<_> = sample.map(|cell| currencies::split(&cell.text)).collect();
        let sign = sample.first().and_then(|(sign, _)| *sign);
        let sign = sign.filter(|_| sample.iter().all(|(other, text)| *other == sign || text.is_empty()));
        named.push(Currency::in_header(header).map(Currency::likeliest).or(sign));
        if is_code(header) {
            continue;
        }
        let mark = sample.iter().find_map(|(_, text)| decimal_mark_of(text));
        for (_, cells) in &mut rows {
            if let Some(number) = plain_number(&cells[column], mark.unwrap_or(usual), sign.is_some()) {
                cells[column].text = number;
            }
        }
    }
    let texts = |cells: Vec<Cell>| cells.into_iter().map(|cell| cell.text).collect::<Vec<_>>();
    Ok(TextTable {
        headers: table.headers,
        rows: rows.into_iter().map(|(row, cells)| (row, texts(cells))).collect(),
        currencies: named,
    })
}

/// None for digits alone, which may be a code with leading zeros, and for anything that is no number.
fn plain_number(cell: &Cell, mark: DecimalMark, has_sign: bool) -> Option<String> {
    let text = if has_sign {
        currencies::split(&cell.text).1
    } else {
        cell.text.as_str()
    };
    if !text.starts_with(char::is_numeric) || cell.text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let text = to_half_width(text);
    let number = if cell.is_numeric {
        stored_decimal(&text)
    } else {
        parse_decimal(&text, mark).or_else(|| parse_machine_number(&text).filter(|_| text.contains(['.', ','])))
    };
    Some(number?.to_text())
}

/// The ISO 4217 code in a cell that holds only a currency.
pub fn currency(text: &str) -> Option<String> {
    currencies::parse(to_half_width(text).trim_end_matches('.'))
}

/// The day in a cell as `2026-03-01`, or the text itself if it may mean several days; none if it is no date.
pub fn day(text: &str) -> Option<String> {
    let date = dates::parse_cell(&Cell::from_text(text))?;
    let day = date.day(&[]).filter(|_| date.has_year);
    Some(day.map_or_else(|| text.to_owned(), |day| day.to_string()))
}

/// Whether a cell is empty or a placeholder such as `n/a`. A spreadsheet's `#N/A` is an error instead, and `NA` is Namibia.
pub fn says_nothing(text: &str) -> bool {
    !text.starts_with('#') && text != "NA" && vocabulary::is_placeholder(text)
}
