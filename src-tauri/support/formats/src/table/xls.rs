//! Reads XLS files (Excel 97 to 2003, \[MS-XLS\]) with calamine. A prior pass over the records checks the sizes that
//! calamine would allocate unchecked, and extracts the number formats, which it does not expose.

use super::lines::RawSheet;
use super::workbook::{Workbook, damaged_error, excel_sheets};
use super::{MAX_CELLS, Worksheet, cell};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use calamine::{Reader as _, Xls};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read as _};
use std::ops::Range;

const FORMULA: u16 = 0x0006;
const EOF: u16 = 0x000a;
const FILE_PASS: u16 = 0x002f;
const COL_INFO: u16 = 0x007d;
const BOUND_SHEET: u16 = 0x0085;
const MUL_RK: u16 = 0x00bd;
const RICH_STRING: u16 = 0x00d6;
const XF: u16 = 0x00e0;
const LABEL_SST: u16 = 0x00fd;
const DIMENSIONS: u16 = 0x0200;
const NUMBER: u16 = 0x0203;
const LABEL: u16 = 0x0204;
const BOOL_ERR: u16 = 0x0205;
const ROW: u16 = 0x0208;
const RK: u16 = 0x027e;
const FORMAT: u16 = 0x041e;
const BOF: u16 = 0x0809;
/// Maximum cells of all sheets together, including empty ones in between: one full sheet of this format.
const MAX_AREA: usize = 65_536 * 256;
/// Maximum number of sheets.
const MAX_SHEETS: usize = 1_024;

/// Row and column of a cell, from 0 → its entry among the cell formats.
type CellStyles = BTreeMap<(usize, usize), usize>;

/// An open XLS file.
pub(super) struct XlsWorkbook<'a> {
    book: Xls<Cursor<&'a [u8]>>,
    /// The code of the number format of each cell format, where it is a custom one.
    formats: Vec<Option<String>>,
    /// By sheet, the cells with a custom number format.
    styles: Vec<CellStyles>,
    /// By sheet, the hidden rows.
    hidden: Vec<BTreeSet<u32>>,
    hidden_columns: Vec<Vec<Range<usize>>>,
}

/// Opens a compound file as a workbook.
///
/// # Errors
/// It is not a workbook, or is damaged, password-protected or too large.
pub(super) fn open(bytes: &[u8]) -> Result<XlsWorkbook<'_>> {
    let mut file = cfb::CompoundFile::open(Cursor::new(bytes)).map_err(damaged_error)?;
    if file.exists("EncryptedPackage") {
        return Err(UserError::new(ErrorCode::ImportPassword));
    }
    let name = if file.exists("Workbook") { "Workbook" } else { "Book" };
    let mut stream = Vec::new();
    let mut part = file.open_stream(name).map_err(damaged_error)?.take(bytes.len() as u64);
    part.read_to_end(&mut stream).map_err(damaged_error)?;
    let mut codes = BTreeMap::new();
    let mut formats = Vec::new();
    let mut starts = Vec::new();
    // The built-in formats of percentages.
    codes.extend([(9, "0%"), (10, "0.00%")].map(|(id, code)| (id, code.to_owned())));
    for (kind, data) in stream_records(&stream) {
        match kind {
            FILE_PASS => return Err(UserError::new(ErrorCode::ImportPassword)),
            FORMAT => codes.extend(format_code(data).map(|code| (read_u16(data, 0), code))),
            XF => formats.push(codes.get(&read_u16(data, 2)).cloned()),
            BOUND_SHEET => starts.push(read_u32(data, 0)),
            _ => {}
        }
    }
    if starts.len() > MAX_SHEETS {
        return Err(ErrorCode::ImportTooManyCells.with("expected", MAX_CELLS));
    }
    let mut styles = Vec::new();
    let mut hidden = Vec::new();
    let mut columns = Vec::new();
    let mut area = 0;
    for start in starts {
        let sheet = stream.get(start..).unwrap_or_default();
        styles.push(scan_sheet(sheet, &formats, &mut area)?);
        hidden.push(hidden_rows(sheet));
        columns.push(hidden_columns(sheet));
    }
    let book = Xls::new(Cursor::new(bytes)).map_err(damaged_error)?;
    Ok(XlsWorkbook {
        book,
        formats,
        styles,
        hidden,
        hidden_columns: columns,
    })
}

impl Workbook for XlsWorkbook<'_> {
    fn sheets(&self) -> Vec<Worksheet> {
        excel_sheets(self.book.sheets_metadata())
    }

    fn read(&mut self, name: &str, rows: usize) -> Result<RawSheet> {
        let range = self.book.worksheet_range(name).map_err(damaged_error)?;
        let place = self.book.sheets_metadata().iter().position(|sheet| sheet.name == name);
        let styles = place.and_then(|place| self.styles.get(place));
        let (top, left) = range.start().unwrap_or_default();
        let mut lines = RawSheet::default();
        lines
            .hidden
            .extend(place.and_then(|place| self.hidden.get(place)).into_iter().flatten());
        for columns in place
            .and_then(|place| self.hidden_columns.get(place))
            .into_iter()
            .flatten()
        {
            lines.hide_columns(columns.clone());
        }
        for (row, column, data) in range.used_cells() {
            let at = (row + top as usize, column + left as usize);
            let format = styles.and_then(|styles| self.formats.get(*styles.get(&at)?)?.as_deref());
            lines.put(saturating_u32(at.0 as u64 + 1), at.1, cell::from_excel(data, format))?;
            if lines.rows.len() > rows {
                break;
            }
        }
        for area in self.book.merge_cells_by_sheet_name(name).map_err(damaged_error)? {
            lines.merge(area.into())?;
        }
        Ok(lines)
    }
}

/// The records of a substream, with those of the charts inside it.
fn stream_records(mut rest: &[u8]) -> impl Iterator<Item = (u16, &[u8])> {
    let mut depth = 0_usize;
    std::iter::from_fn(move || {
        let (head, tail) = rest.split_first_chunk::<4>()?;
        let (data, tail) = tail.split_at_checked(read_u16(head, 2))?;
        rest = tail;
        let kind = u16::from_le_bytes([head[0], head[1]]);
        match kind {
            BOF => depth += 1,
            EOF if depth <= 1 => return None,
            EOF => depth -= 1,
            _ => {}
        }
        Some((kind, data))
    })
}

/// The rows, from 1, whose Row record has the flag `fDyZero`.
fn hidden_rows(stream: &[u8]) -> BTreeSet<u32> {
    let hidden = stream_records(stream).filter(|(kind, data)| *kind == ROW && read_u16(data, 12) & 0x20 != 0);
    hidden
        .map(|(_, data)| saturating_u32(read_u16(data, 0) as u64 + 1))
        .collect()
}

/// The columns, from 0, whose `ColInfo` record has the flag `fHidden`.
fn hidden_columns(stream: &[u8]) -> Vec<Range<usize>> {
    let hidden = stream_records(stream).filter(|(kind, data)| *kind == COL_INFO && read_u16(data, 8) & 1 != 0);
    let ranges = hidden.map(|(_, data)| read_u16(data, 0)..read_u16(data, 2) + 1);
    ranges.take(super::MAX_COLUMNS).collect()
}

fn read_u16(data: &[u8], at: usize) -> usize {
    let byte = |at: usize| usize::from(data.get(at).copied().unwrap_or(0));
    byte(at) | byte(at + 1) << 8
}

fn read_u32(data: &[u8], at: usize) -> usize {
    read_u16(data, at) | read_u16(data, at + 2) << 16
}

/// The text of a Format record: Latin-1 or UTF-16, depending on its flag.
fn format_code(data: &[u8]) -> Option<String> {
    let (flags, text) = data.get(4..)?.split_first()?;
    let code = if flags & 1 == 0 {
        encoding_rs::mem::decode_latin1(text)
    } else {
        encoding_rs::UTF_16LE.decode_without_bom_handling(text).0
    };
    (code.chars().count() == read_u16(data, 2)).then(|| code.into_owned())
}

/// Goes through the records of a sheet and adds the cells it spans to `area`.
fn scan_sheet(stream: &[u8], formats: &[Option<String>], area: &mut usize) -> Result<CellStyles> {
    let mut styles = CellStyles::new();
    let mut rows = 0_usize;
    let mut columns = 0_usize;
    for (kind, data) in stream_records(stream) {
        let count = match kind {
            DIMENSIONS => {
                let (first, last, width) = if data.len() == 10 {
                    (read_u16(data, 0), read_u16(data, 2), read_u16(data, 6))
                } else {
                    (read_u32(data, 0), read_u32(data, 4), read_u16(data, 10))
                };
                if first > last || last > 65_536 || width > 257 {
                    return Err(damaged_error("XLS"));
                }
                0
            }
            MUL_RK => data.len().saturating_sub(6) / 6,
            FORMULA | RICH_STRING | LABEL_SST | NUMBER | LABEL | BOOL_ERR | RK => 1,
            _ => 0,
        };
        for i in 0..count {
            let row = read_u16(data, 0);
            let column = read_u16(data, 2) + i;
            let style = read_u16(data, 4 + 6 * i);
            (rows, columns) = (rows.max(row + 1), columns.max(column + 1));
            if formats.get(style).is_some_and(Option::is_some) {
                styles.insert((row, column), style);
            }
        }
    }
    *area = area.saturating_add(rows * columns);
    if *area > MAX_AREA {
        return Err(ErrorCode::ImportTooManyCells.with("expected", MAX_AREA));
    }
    Ok(styles)
}
