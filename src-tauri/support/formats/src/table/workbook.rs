//! Opens a workbook of any supported format and chooses the sheet to read.

use super::lines::RawSheet;
use super::sheet_names::{Naming, naming};
use super::{FileNote, ReadOptions, Table, Worksheet, layout, ods, xls, xlsx};
use crate::fields::SheetKind;
use crate::shop_layouts::SHOP_ORDERS;
use crate::status_layout;
use base::error::{ErrorCode, Result, UserError};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Magic bytes of a ZIP archive (XLSX, ODS).
const ZIP_MAGIC: &[u8] = b"PK\x03\x04";
/// Magic bytes of a compound file (XLS).
const COMPOUND_MAGIC: &[u8] = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";
/// Maximum sheets probed for the table; later ones are read only when chosen.
const MAX_PROBED_SHEETS: usize = 32;
/// The known columns with which a sheet that is named for the wanted kind wins, even if it lacks a needed one.
const MIN_KNOWN_COLUMNS: usize = 3;
/// Rows read when probing a sheet.
const PROBE_ROWS: usize = 40;

/// An open workbook.
pub(super) trait Workbook {
    /// Its worksheets in their order.
    fn sheets(&self) -> Vec<Worksheet>;
    /// Reads a sheet; it may stop once it has more than `rows` rows.
    fn read(&mut self, name: &str, rows: usize) -> Result<RawSheet>;
}

/// Whether the bytes start as an XLSX, ODS or XLS file does.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP_MAGIC) || bytes.starts_with(COMPOUND_MAGIC)
}

pub(super) fn damaged_error(what: impl ToString) -> UserError {
    ErrorCode::ImportDamaged.with("what", what)
}

/// Reads the chosen sheet, or else the one that [`choose`] finds.
///
/// # Errors
/// The file is damaged, protected, empty or too large, or has no such sheet.
pub(super) fn read(bytes: &[u8], choices: &ReadOptions<'_>) -> Result<Table> {
    with_open(bytes, usize::MAX, |book| read_table(book, choices))
}

/// Opens a workbook of any format and passes it to `read_book`, which stops after `rows` rows of a sheet.
pub(super) fn with_open<T>(
    bytes: &[u8],
    rows: usize,
    read_book: impl FnOnce(&mut dyn Workbook) -> Result<T>,
) -> Result<T> {
    let read = || {
        if bytes.starts_with(COMPOUND_MAGIC) {
            return read_book(&mut xls::open(bytes)?);
        }
        let found = xlsx::inspect_archive(bytes, rows)?;
        match ods::open(bytes)? {
            Some(mut book) => read_book(&mut book),
            None => read_book(&mut xlsx::open(bytes, found)?),
        }
    };
    // The input is untrusted and the parsers are third-party libraries, so a panic is reported as a damaged file.
    catch_unwind(AssertUnwindSafe(read)).unwrap_or_else(|_| Err(damaged_error("XLSX, XLS, ODS")))
}

/// A visible sheet that holds a table.
struct Candidate<'a> {
    sheet: &'a Worksheet,
    headers: Vec<String>,
    /// It has the needed columns.
    fits: bool,
}

/// The sheet that is named for the wanted kind, else the first that has the needed columns, else the first. If no kind
/// is given, that of the first fitting sheet is wanted.
fn choose<'a>(candidates: &[Candidate<'a>], choices: &ReadOptions<'_>) -> Option<&'a Worksheet> {
    let first = candidates.iter().find(|one| one.fits).or(candidates.first())?;
    let kind = match choices.kind {
        Some(SHOP_ORDERS) => SheetKind::Orders,
        None if status_layout::is_status_sheet(&first.headers, SheetKind::guess(&first.headers)) => SheetKind::Events,
        kind => kind
            .and_then(SheetKind::from_name)
            .unwrap_or_else(|| SheetKind::guess(&first.headers)),
    };
    let is_mapped = choices.mapping.is_some_and(|mapping| !mapping.columns.is_empty());
    let rank = |one: &Candidate<'_>| -> Option<(Naming, bool)> {
        let is_known = || kind.guess_mapping(&one.headers).columns.len() >= MIN_KNOWN_COLUMNS;
        let is_of_kind = match choices.kind {
            Some(_) => one.fits || (!is_mapped && is_known()),
            None => one.fits && SheetKind::guess(&one.headers) == kind,
        };
        is_of_kind.then_some((naming(&one.sheet.name, kind.name())?, one.fits))
    };
    // Of equals, `max_by_key` takes the last.
    let named = candidates.iter().rev().filter_map(|one| Some((rank(one)?, one)));
    Some(named.max_by_key(|(rank, _)| *rank).map_or(first, |(_, one)| one).sheet)
}

fn read_table(book: &mut dyn Workbook, choices: &ReadOptions<'_>) -> Result<Table> {
    let all = book.sheets();
    let mut sheets = Vec::new();
    let mut candidates = Vec::new();
    for (i, sheet) in all.iter().enumerate() {
        let probe = (all.len() > 1 && i < MAX_PROBED_SHEETS).then(|| book.read(&sheet.name, PROBE_ROWS));
        if let Some(Ok(lines)) = probe {
            if lines.rows.is_empty() {
                continue;
            }
            if !sheet.hidden
                && let Ok(Table { headers, .. }) = layout::locate_table(lines, choices)
            {
                let fits = choices.accepts_headers(&headers);
                candidates.push(Candidate { sheet, headers, fits });
            }
        }
        sheets.push(sheet.clone());
    }
    let sheet = match choices.sheet {
        Some(name) => all.iter().find(|sheet| sheet.name == name).ok_or_else(|| {
            let error = ErrorCode::ImportNoSuchSheet.at("sheet").with("value", name);
            error.with("expected", sheet_names(sheets.iter()))
        })?,
        None => choose(&candidates, choices)
            .or_else(|| sheets.iter().min_by_key(|sheet| sheet.hidden))
            .ok_or(ErrorCode::ImportEmpty)?,
    };
    let name = sheet.name.clone();
    let mut table = layout::locate_table(book.read(&name, usize::MAX)?, choices)?;
    for (hidden, code) in [(false, "import.sheets-unread"), (true, "import.sheets-hidden")] {
        let unread = sheet_names(
            sheets
                .iter()
                .filter(|sheet| sheet.hidden == hidden && sheet.name != name),
        );
        if !unread.is_empty() {
            table.source.notes.push(FileNote { code, value: unread });
        }
    }
    let is_similar = |one: &&Candidate<'_>| {
        one.sheet.name != name && ((one.fits && choices.kind.is_some()) || one.headers == table.headers)
    };
    let similar = candidates
        .iter()
        .filter(is_similar)
        .map(|one| one.sheet.name.clone())
        .collect();
    table.source.similar_sheets = similar;
    table.source.sheet = Some(name);
    table.source.sheets = sheets;
    Ok(table)
}

fn sheet_names<'a>(sheets: impl Iterator<Item = &'a Worksheet>) -> String {
    super::join_names(sheets.map(|sheet| sheet.name.clone()))
}

/// The worksheets of an Excel workbook, without charts and macros.
pub(super) fn excel_sheets(sheets: &[calamine::Sheet]) -> Vec<Worksheet> {
    let worksheets = sheets
        .iter()
        .filter(|sheet| sheet.typ == calamine::SheetType::WorkSheet);
    worksheets
        .map(|sheet| Worksheet {
            name: sheet.name.clone(),
            hidden: sheet.visible != calamine::SheetVisible::Visible,
        })
        .collect()
}
