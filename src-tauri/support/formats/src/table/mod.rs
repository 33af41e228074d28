//! Reads XLSX, XLS, ODS, CSV and HTML files into headers and text cells; each cell records whether it was numeric.

mod cell;
mod delimited;
mod footer;
mod html;
mod layout;
mod lines;
mod number_format;
pub mod ods;
pub mod raw;
pub mod row;
pub mod sheet_names;
pub mod template;
mod total_rows;
mod workbook;
mod xls;
mod xlsx;
mod xlsx_hidden;
mod xlsx_size;
pub mod zero_rows;

pub use row::Row;
pub use total_rows::TOTAL_LABELS;
pub use workbook::is_workbook;

use crate::currencies::Currency;
use crate::fields::SheetKind;
use crate::shop_layouts::{SHOP_ORDERS, ShopLayout};
use crate::status_layout;
use crate::text::IfUnsure;
use base::error::{ErrorCode, Result};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use ts_rs::TS;

/// Maps column headers to field names, with optional defaults per field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Mapping {
    /// Column header → field.
    pub columns: BTreeMap<String, String>,
    /// Field → value for every row.
    #[serde(default)]
    pub defaults: BTreeMap<String, String>,
}

/// A sheet of a workbook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct Worksheet {
    /// Its name.
    pub name: String,
    /// It is hidden, and read only when chosen.
    pub hidden: bool,
}

/// Largest file: 64 MiB.
pub const MAX_FILE_BYTES: usize = 64 * 1024 * 1024;

/// Maximum rows per file.
const MAX_ROWS: usize = 200_000;
/// Maximum columns per file.
const MAX_COLUMNS: usize = 256;
/// Maximum cells per file, including empty ones before a filled one.
const MAX_CELLS: usize = 4_000_000;
/// Maximum text per file: 128 MiB.
const MAX_TEXT_BYTES: usize = 128 * 1024 * 1024;
/// Maximum names listed in one note.
const MAX_LISTED: usize = 40;
/// The replacement character for undecodable bytes.
const REPLACEMENT_CHAR: char = '\u{fffd}';

/// A parsed table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// Headers, made unique: a second `Name` is `Name (2)`.
    pub headers: Vec<String>,
    /// Rows that are not empty, with their number in the sheet: the row of a spreadsheet, the line of a text.
    pub rows: Vec<(u32, Row)>,
    /// How it was located in its file.
    pub source: TableSource,
}

/// How a table was located and decoded in its file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TableSource {
    /// The sheets of a workbook that are not empty.
    pub sheets: Vec<Worksheet>,
    /// The one that was read.
    pub sheet: Option<String>,
    /// The other visible ones that hold the same kind of table.
    pub similar_sheets: Vec<String>,
    /// The encoding of a text file.
    pub encoding: Option<&'static str>,
    /// The row on which the header starts.
    pub header_row: u32,
    /// The rows below the header that are no data, each with the reason.
    pub skipped: BTreeMap<u32, &'static str>,
    /// Those of them that state totals.
    pub totals: Vec<(u32, Row)>,
    /// Row and column of the cells that are struck through.
    pub struck: Vec<(u32, usize)>,
    /// The filled cells above the header.
    pub titles: Vec<String>,
    /// The separator of a CSV file.
    pub separator: Option<char>,
    /// Rows of the table that are hidden or filtered out.
    pub hidden: BTreeSet<u32>,
    /// The hidden columns that are not empty, each by its letter and header.
    pub hidden_columns: Vec<String>,
    /// Notes on what was guessed or skipped.
    pub notes: Vec<FileNote>,
    /// The first row of each cell that is merged over several, by its column and each of these rows.
    pub merged: BTreeMap<(usize, u32), u32>,
    /// Formulas that were saved without a value: row, place among the headers, name of the cell.
    pub uncalculated: Vec<(u32, usize, String)>,
}

/// A note on the file as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileNote {
    /// Its message code.
    pub code: &'static str,
    /// The sheets, rows or cells it names.
    pub value: String,
}

/// The user's overrides; everything else is detected.
#[derive(Clone, Copy, Debug, Default)]
pub struct ReadOptions<'a> {
    /// `epcis`, or the name of a type of sheet.
    pub kind: Option<&'a str>,
    /// The mapping from columns to fields.
    pub mapping: Option<&'a Mapping>,
    /// Name of a sheet of the workbook.
    pub sheet: Option<&'a str>,
    /// Label of the encoding of a text file.
    pub encoding: Option<&'a str>,
    /// Whether the user can be asked for it.
    pub if_unsure: IfUnsure<'a>,
    /// Hidden columns are taken to be empty.
    pub skips_hidden_columns: bool,
    /// The row on which the header starts, from 1.
    pub header_row: Option<u32>,
}

impl ReadOptions<'_> {
    /// Whether there is a mapping, and these headers have all its columns.
    fn mapping_applies(&self, headers: &[String]) -> bool {
        let columns = self.mapping.map(|mapping| &mapping.columns);
        columns.is_some_and(|columns| !columns.is_empty() && columns.keys().all(|column| headers.contains(column)))
    }

    /// The shop's export that has these headers, unless another type or a mapping was chosen.
    pub fn shop_layout(&self, headers: &[String]) -> Option<&'static ShopLayout> {
        let is_open = self
            .kind
            .is_none_or(|kind| kind == SheetKind::Orders.name() || kind == SHOP_ORDERS)
            && self.mapping.is_none_or(|mapping| mapping.columns.is_empty());
        is_open.then(|| ShopLayout::recognize(headers)).flatten()
    }

    /// Whether these are the headers of the table that is wanted.
    fn accepts_headers(&self, headers: &[String]) -> bool {
        if self.mapping.is_some_and(|mapping| !mapping.columns.is_empty()) {
            return self.mapping_applies(headers);
        }
        if self.kind.is_none_or(|kind| kind == SheetKind::Events.name()) && status_layout::fits(headers) {
            return true;
        }
        if self.kind == Some(SHOP_ORDERS) {
            let columns = crate::shop_headers::propose(headers);
            if columns.contains_key("number") && columns.contains_key("recipient") {
                return true;
            }
        }
        // Almost any row with a name would pass for the header of a list of partners.
        let wanted = |sheet: &SheetKind| {
            self.kind
                .map_or(*sheet != SheetKind::Partners, |kind| kind == sheet.name())
        };
        let mut sheets = SheetKind::ALL.into_iter().filter(wanted);
        self.shop_layout(headers).is_some() || sheets.any(|sheet| sheet.has_required_fields(headers))
    }
}

/// A cell as text without white space around it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    pub text: String,
    /// The sheet stores it as a number, so leading zeros of a code are lost, and a point is the decimal mark. The text
    /// includes a unit or percent sign that its format shows.
    pub is_numeric: bool,
    /// The cell is unusable: it shows an error such as `#N/A`, or has undecodable characters (U+FFFD).
    pub broken: bool,
    /// What the format of a number shows beside it.
    pub symbol: Option<Symbol>,
}

/// What a number format shows beside a figure, and the text of its cell lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Currency(Currency),
    /// A multiple such as `万` or `TEUR`. The text has the whole figure, to which no multiple in a header applies.
    Multiple(Option<Currency>),
}

impl Symbol {
    pub const fn currency(self) -> Option<Currency> {
        match self {
            Self::Currency(currency) => Some(currency),
            Self::Multiple(currency) => currency,
        }
    }
}

impl Cell {
    /// A cell of text.
    pub fn from_text(text: &str) -> Self {
        Self {
            text: text.trim().to_owned(),
            is_numeric: false,
            broken: text.contains(REPLACEMENT_CHAR),
            symbol: None,
        }
    }
}

/// Reads a sheet of a workbook, a CSV file or the tables of an HTML file.
///
/// # Errors
/// The file is damaged, empty, too large or in an unknown encoding, or an override does not fit it.
pub fn read(bytes: &[u8], choices: &ReadOptions<'_>) -> Result<Table> {
    let mut table = if is_workbook(bytes) {
        workbook::read(bytes, choices)?
    } else {
        read_text(bytes, choices)?
    };
    drop_new_emoji(&mut table);
    Ok(table)
}

/// Consumers decorate their names, and a paid order must not be refused for that.
fn drop_new_emoji(table: &mut Table) {
    let mut changed = Vec::new();
    for (number, row) in &mut table.rows {
        if row.texts().any(|text| text.contains(cell::is_new_emoji)) {
            let without = |mut cell: Cell| {
                let text = cell.text.replace(cell::is_new_emoji, "");
                cell.text = Vec::from_iter(text.split_whitespace()).join(" ");
                cell
            };
            *row = row.cells().into_iter().map(without).collect();
            changed.push(number.to_string());
        }
    }
    changed.truncate(MAX_LISTED);
    table.source.notes.extend((!changed.is_empty()).then(|| FileNote {
        code: "import.emoji-dropped",
        value: changed.join(", "),
    }));
}

fn read_text(bytes: &[u8], choices: &ReadOptions<'_>) -> Result<Table> {
    if let Some(sheet) = choices.sheet {
        return Err(ErrorCode::ImportNoSheets.at("sheet").with("value", sheet));
    }
    let decoded = crate::text::decode(bytes, choices.encoding, choices.if_unsure)?;
    // Excel's "single file web page" wraps its HTML in a mail.
    if decoded.text.starts_with("MIME-Version:") {
        return Err(ErrorCode::ImportIsXml.at("as"));
    }
    let lines = if decoded.text.trim_start().starts_with('<') {
        html::read(&decoded.text)?
    } else {
        delimited::read(&decoded.text)?
    };
    let mut table = layout::locate_table(lines, choices)?;
    table.source.encoding = Some(decoded.encoding.name());
    if decoded.is_detected {
        let mut texts = table.rows.iter().flat_map(|(_, cells)| cells.texts());
        let example = texts.find(|text| !text.is_ascii());
        let example = example.map(|text| format!(" (“{}”)", text.chars().take(60).collect::<String>()));
        table.source.notes.push(FileNote {
            code: "import.encoding-guessed",
            value: format!("{}{}", decoded.encoding.name(), example.unwrap_or_default()),
        });
    }
    Ok(table)
}

/// The mapping with its columns named as headers are read, so that it may quote a header with its line break.
pub fn normalize_mapping(mut mapping: Mapping) -> Mapping {
    let columns = mapping.columns.into_iter();
    mapping.columns = columns
        .map(|(column, field)| (cell::text_cell(&column).text, field))
        .collect();
    mapping
}

/// Joins names for a note, truncating a long list.
pub fn join_names(mut names: impl Iterator<Item = String>) -> String {
    let mut shown: Vec<String> = names.by_ref().take(MAX_LISTED).collect();
    shown.extend(names.next().map(|_| "…".to_owned()));
    shown.join(", ")
}

/// The placeholder name of a column without a header, by zero-based index.
pub fn placeholder_header(index: usize) -> String {
    format!("({})", index + 1)
}

fn deduplicate(headers: Vec<String>) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let mut copies: BTreeMap<String, usize> = BTreeMap::new();
    let mut out: Vec<String> = Vec::with_capacity(headers.len());
    for (i, header) in headers.into_iter().enumerate() {
        let header = if header.is_empty() {
            placeholder_header(i)
        } else {
            header
        };
        let mut name = header.clone();
        if taken.contains(&name) {
            // Continue from the last suffix used for this name.
            let copy = copies.entry(header.clone()).or_insert(1);
            while taken.contains(&name) {
                *copy += 1;
                name = format!("{header} ({copy})");
            }
        }
        taken.insert(name.clone());
        out.push(name);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use base::error::UserError;

    fn read(bytes: &[u8]) -> Result<Table, UserError> {
        super::read(bytes, &ReadOptions::default())
    }

    fn cell_texts(table: &Table) -> Vec<Vec<&str>> {
        table.rows.iter().map(|(_, cells)| cells.texts().collect()).collect()
    }

    #[test]
    fn detects_delimiter_and_respects_quotes() {
        for text in ["a,b\n007,\"x;y,z\"\n", "a;b\n007;\"x;y,z\"\n", "a\tb\n007\t\"x;y,z\"\n"] {
            let table = read(text.as_bytes()).unwrap();
            assert_eq!(table.headers, ["a", "b"], "{text}");
            assert_eq!(cell_texts(&table), [["007", "x;y,z"]], "{text}");
        }
    }

    #[test]
    fn a_byte_order_mark_is_no_part_of_the_header() {
        assert_eq!(read("\u{feff}a,b\n1,2\n".as_bytes()).unwrap().headers, ["a", "b"]);
    }

    #[test]
    fn duplicate_headers_are_fast_and_columns_are_limited() {
        let wide = |count: usize| format!("{}\n{}\n", vec!["n"; count].join(","), vec!["1"; count].join(","));
        assert_eq!(read(wide(MAX_COLUMNS).as_bytes()).unwrap().headers[255], "n (256)");
        assert_eq!(read(wide(4_000).as_bytes()).unwrap_err().code, "import.too-wide");
        assert_eq!(deduplicate(vec!["n".to_owned(); 20_000]).len(), 20_000);
    }

    #[test]
    fn empty_rows_preserve_numbering_and_headers_are_unique() {
        let table = read(b"a,a,\n,,\n1,2,3\n").unwrap();
        assert_eq!(table.headers, ["a", "a (2)", "(3)"]);
        assert_eq!(table.rows[0].0, 3);
        assert_eq!(read(b"a,b\n\n").unwrap_err().code, "import.empty");
    }
}
