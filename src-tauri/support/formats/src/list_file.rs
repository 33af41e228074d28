//! Writes a list as a workbook or as CSV. Users' text never becomes a formula.

use crate::csv::{self, Quoting, looks_like_formula};
use crate::spelling::is_han;
use base::i18n::Language;
use chrono::{Datelike as _, NaiveDate};
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, Worksheet, XlsxError};

/// Characters in the widest column.
const MAX_WIDTH: u8 = 50;
/// Characters in a cell of a workbook.
const MAX_CELL_CHARS: usize = 32_767;

/// A typed cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    Empty,
    Text(String),
    /// Digits with a decimal point.
    Number(String),
    Day(NaiveDate),
}

impl Cell {
    pub fn text(&self) -> String {
        match self {
            Self::Empty => String::new(),
            Self::Text(text) | Self::Number(text) => text.clone(),
            Self::Day(day) => day.to_string(),
        }
    }
}

/// A list to be written.
pub struct Sheet {
    pub title: String,
    pub headers: Vec<String>,
    pub rows: Vec<Vec<Cell>>,
}

/// A workbook with a frozen header and a filter.
pub fn xlsx(sheet: &Sheet) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    let worksheet = book.add_worksheet();
    let name: String = sheet.title.chars().take(31).collect();
    worksheet.set_name(name)?.set_freeze_panes(1, 1)?;
    let bold = Format::new().set_bold().set_background_color(0x00ee_eeee);
    let width = |text: &str| text.chars().map(|c| 1 + usize::from(is_han(c))).sum::<usize>();
    for (column, header) in (0_u16..).zip(&sheet.headers) {
        worksheet.write_string_with_format(0, column, header, &bold)?;
        let mut widest = width(header);
        for (row, cells) in (1_u32..).zip(&sheet.rows) {
            if let Some(cell) = cells.get(usize::from(column)) {
                write_cell(worksheet, row, column, cell)?;
                widest = widest.max(width(&cell.text()));
            }
        }
        // Room for the filter's button and for thousands separators.
        worksheet.set_column_width(column, u8::try_from(widest + 4).unwrap_or(MAX_WIDTH).min(MAX_WIDTH))?;
    }
    let last_row = u32::try_from(sheet.rows.len()).unwrap_or_default();
    let last_column = u16::try_from(sheet.headers.len().saturating_sub(1)).unwrap_or_default();
    worksheet.autofilter(0, 0, last_row, last_column)?;
    book.save_to_buffer()
}

fn write_cell(worksheet: &mut Worksheet, row: u32, column: u16, cell: &Cell) -> Result<(), XlsxError> {
    let format = |code: &str| Format::new().set_num_format(code);
    match cell {
        Cell::Empty => {}
        // As text, the cell stays text when it is edited.
        Cell::Text(text) => {
            let text: String = text.chars().take(MAX_CELL_CHARS).collect();
            worksheet.write_string_with_format(row, column, text, &format("@"))?;
        }
        Cell::Number(digits) => {
            let code = match digits.split_once('.') {
                Some((_, decimals)) => format!("#,##0.{}", "0".repeat(decimals.len())),
                None => "#,##0".to_owned(),
            };
            // The format has no other numbers than floats; they hold 15 digits exactly.
            let number: f64 = digits.parse().unwrap_or_default();
            worksheet.write_number_with_format(row, column, number, &format(&code))?;
        }
        Cell::Day(day) => {
            let [month, date] = [day.month(), day.day()].map(|part| u8::try_from(part).unwrap_or_default());
            match ExcelDateTime::from_ymd(u16::try_from(day.year()).unwrap_or_default(), month, date) {
                Ok(day) => worksheet.write_datetime_with_format(row, column, day, &format("yyyy-mm-dd"))?,
                Err(_) => worksheet.write_string(row, column, day.to_string())?,
            };
        }
    }
    Ok(())
}

/// CSV as Excel opens it in this language: UTF-8 with a byte order mark, and in German semicolons and decimal commas.
/// Text that would start a formula gets an apostrophe, which the import removes.
pub fn csv(sheet: &Sheet, language: Language) -> base::error::Result<Vec<u8>> {
    let (separator, mark) = if language == Language::De {
        (';', ",")
    } else {
        (',', ".")
    };
    let quoted = |text: &str| format!("\"{}\"", text.replace('"', "\"\""));
    let field = |cell: &Cell| match cell {
        Cell::Text(text) if looks_like_formula(text) => quoted(&format!("'{text}")),
        Cell::Text(text) => quoted(text),
        Cell::Number(digits) => digits.replace('.', mark),
        other => other.text(),
    };
    let headers: Vec<Cell> = sheet.headers.iter().cloned().map(Cell::Text).collect();
    let rows = std::iter::once(&headers).chain(&sheet.rows);
    let text = csv::write(rows.map(|cells| cells.iter().map(field)), separator, Quoting::ByCaller)?;
    Ok(format!("\u{feff}{text}").into_bytes())
}
