//! Reads XLSX files cell by cell, after checking their uncompressed size and cell references.

use super::lines::RawSheet;
use super::workbook::{Workbook, damaged_error, excel_sheets};
use super::xlsx_size::SheetSize;
use super::{MAX_ROWS, Worksheet, cell, xlsx_hidden};
use base::error::{ErrorCode, Result};
use calamine::{Data, DataRef, Reader as _, Xlsx};
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use std::io::{BufReader, Cursor, Read};
use zip::ZipArchive;

/// Maximum uncompressed size of a file: 256 MiB.
const MAX_UNPACKED_BYTES: u64 = 256 * 1024 * 1024;
/// Maximum uncompressed size of one part: 192 MiB.
const MAX_PART_BYTES: u64 = 192 * 1024 * 1024;
/// Maximum rows and columns of a sheet (ECMA-376, as implemented by Excel).
const MAX_DIMENSIONS: (u64, u64) = (1_048_576, 16_384);
/// Maximum shared strings.
const MAX_SHARED_STRINGS: u64 = 4_000_000;
/// Maximum formats, sheets and relationships; Excel itself allows 65,490 formats.
const MAX_FORMATS: u64 = 300_000;
const SHARED_STRINGS_PART: &str = "xl/sharedStrings.xml";

/// An open XLSX file.
pub(super) struct XlsxWorkbook<'a> {
    book: Xlsx<Cursor<&'a [u8]>>,
    summary: ArchiveSummary,
    bytes: &'a [u8],
}

/// Opens an archive that was inspected.
///
/// # Errors
/// The file is damaged.
pub(super) fn open(bytes: &[u8], summary: ArchiveSummary) -> Result<XlsxWorkbook<'_>> {
    let book = Xlsx::new(Cursor::new(bytes)).map_err(damaged_error)?;
    Ok(XlsxWorkbook { book, summary, bytes })
}

impl Workbook for XlsxWorkbook<'_> {
    fn sheets(&self) -> Vec<Worksheet> {
        excel_sheets(self.book.sheets_metadata())
    }

    fn read(&mut self, name: &str, rows: usize) -> Result<RawSheet> {
        let mut lines = RawSheet::default();
        let mut reader = self.book.worksheet_cells_reader(name).map_err(damaged_error)?;
        while let Some((cell, style)) = reader.next_cell_with_style_id().map_err(damaged_error)? {
            let (row, column) = cell.get_position();
            let format = reader
                .styles()
                .get(style)
                .and_then(|style| style.number_format.as_ref());
            let data = Data::from(cell.get_value().clone());
            let cell = cell::from_excel(&data, format.map(|format| format.format_code.as_str()));
            let font = reader.styles().get(style).and_then(|style| style.font.as_ref());
            if font.is_some_and(|font| font.strikethrough) && !cell.text.is_empty() {
                lines.struck.push((row.saturating_add(1), column as usize));
            }
            lines.put(row.saturating_add(1), column as usize, cell)?;
            if lines.rows.len() > rows {
                return Ok(lines);
            }
        }
        drop(reader);
        // Each of these is another pass over the sheet.
        if self.summary.formulas {
            let mut reader = self.book.worksheet_cells_reader(name).map_err(damaged_error)?;
            while let Some(cell) = reader.next_cell_with_formula_metadata().map_err(damaged_error)? {
                if cell.formula.is_some() && cell.value == DataRef::Empty {
                    lines
                        .uncalculated
                        .push((cell.pos.0.saturating_add(1), cell.pos.1 as usize));
                }
            }
        }
        if self.summary.hidden {
            xlsx_hidden::mark_hidden(self.bytes, name, &mut lines)?;
        }
        if self.summary.merges {
            for area in self.book.merge_cells_by_sheet_name(name).map_err(damaged_error)? {
                lines.merge(area.into())?;
            }
        }
        Ok(lines)
    }
}

/// Checks a ZIP archive against the limits, for a caller that stops after `rows` rows of a sheet.
///
/// # Errors
/// It is damaged or unpacks to too much.
pub(super) fn inspect_archive(bytes: &[u8], rows: usize) -> Result<ArchiveSummary> {
    inspect_with_limits(bytes, rows, MAX_UNPACKED_BYTES, MAX_PART_BYTES)
}

/// Decompresses and discards every part, looking for anything that would make the parser allocate excessively.
fn inspect_with_limits(bytes: &[u8], rows: usize, limit: u64, part_limit: u64) -> Result<ArchiveSummary> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged_error)?;
    check_declared_sizes(&mut zip, limit, part_limit)?;
    let measured = if rows > MAX_ROWS {
        measured_parts(&zip)
    } else {
        Vec::new()
    };
    let others = (0..zip.len()).filter(|i| !measured.contains(i));
    let mut size = SheetSize::default();
    let mut remaining = limit;
    let mut summary = ArchiveSummary::default();
    for i in measured.iter().copied().chain(others) {
        let part = zip.by_index(i).map_err(damaged_error)?;
        let allowed = remaining.min(part_limit);
        let mut part = LimitedReader {
            part,
            remaining: allowed,
        };
        summary.scan(&mut part, measured.contains(&i).then_some(&mut size))?;
        // Parts that are not XML count too.
        let drained = std::io::copy(&mut part, &mut std::io::sink());
        if part.remaining == 0 {
            let limit = if remaining > part_limit { part_limit } else { limit };
            return Err(ErrorCode::ImportUnpacks.with("expected", limit));
        }
        drained.map_err(damaged_error)?;
        remaining -= allowed - part.remaining;
    }
    Ok(summary)
}

/// The shared strings and then the only sheet. Of several sheets, a large one need not be the one that is read.
fn measured_parts(zip: &ZipArchive<Cursor<&[u8]>>) -> Vec<usize> {
    let mut parts = Vec::new();
    let mut sheets = Vec::new();
    for (i, name) in zip.file_names_raw().enumerate() {
        if name == SHARED_STRINGS_PART.as_bytes() {
            parts.push(i);
        } else if name.starts_with(b"xl/worksheets/") && name.ends_with(b".xml") {
            sheets.push(i);
        }
    }
    if sheets.len() == 1 {
        [parts, sheets].concat()
    } else {
        Vec::new()
    }
}

/// Refuses without decompressing what the archive itself declares as too large. It may declare too little.
fn check_declared_sizes(zip: &mut ZipArchive<Cursor<&[u8]>>, limit: u64, part_limit: u64) -> Result<()> {
    let mut remaining = limit;
    for i in 0..zip.len() {
        let size = zip.by_index(i).map_err(damaged_error)?.size();
        if size >= remaining.min(part_limit) {
            let exceeded = if remaining > part_limit { part_limit } else { limit };
            return Err(ErrorCode::ImportUnpacks.with("expected", exceeded));
        }
        remaining -= size;
    }
    Ok(())
}

/// A reader that ends after a byte limit.
struct LimitedReader<R> {
    part: R,
    remaining: u64,
}

impl<R: Read> Read for LimitedReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        let capacity = usize::try_from(self.remaining).unwrap_or(usize::MAX).min(buffer.len());
        let count = self.part.read(buffer.get_mut(..capacity).unwrap_or_default())?;
        self.remaining = self.remaining.saturating_sub(count as u64);
        Ok(count)
    }
}

/// The features and counts found while inspecting an archive.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ArchiveSummary {
    formulas: bool,
    merges: bool,
    hidden: bool,
    shared_strings: u64,
    formats: u64,
}

impl ArchiveSummary {
    /// Scans a part as the real parser will, stopping where it would stop.
    fn scan(&mut self, part: impl Read, mut size: Option<&mut SheetSize>) -> Result<()> {
        let mut xml = Reader::from_reader(BufReader::new(part));
        let config = xml.config_mut();
        config.check_end_names = false;
        config.expand_empty_elements = true;
        let mut buffer = Vec::new();
        loop {
            buffer.clear();
            match xml.read_event_into(&mut buffer) {
                Ok(Event::Start(element)) => {
                    self.scan_element(&element)?;
                    if let Some(size) = &mut size {
                        size.start_element(&element);
                    }
                }
                Ok(Event::Text(text)) => {
                    if let Some(size) = &mut size {
                        size.add_text(&text.xml10_content())?;
                    }
                }
                Ok(Event::Eof) | Err(_) => return Ok(()),
                Ok(_) => {}
            }
        }
    }

    fn scan_element(&mut self, element: &BytesStart<'_>) -> Result<()> {
        let attribute = |name: &'static str| {
            let mut all = element.attributes();
            all.with_checks(false);
            all.flatten()
                .filter(move |one| one.key.as_ref() == name)
                .map(|one| one.value)
        };
        let name = element.local_name();
        let name: &str = name.as_ref();
        self.formulas |= name == "f";
        self.merges |= name == "mergeCell";
        self.hidden |= matches!(name, "row" | "col") && attribute("hidden").any(|flag| flag == "1" || flag == "true");
        match name {
            "row" | "c" => attribute("r").try_for_each(|text| check_reference(&text)),
            "dimension" | "mergeCell" => {
                attribute("ref").try_for_each(|text| text.split(':').try_for_each(check_reference))
            }
            "sst" => {
                let declared = attribute("uniqueCount");
                let limit = declared.filter_map(|text| text.parse().ok()).max().unwrap_or(0);
                check_limit(limit, MAX_SHARED_STRINGS)
            }
            "si" => {
                self.shared_strings += 1;
                check_limit(self.shared_strings, MAX_SHARED_STRINGS)
            }
            "xf" | "font" | "fill" | "border" | "numFmt" | "dxf" | "sheet" | "Relationship" => {
                self.formats += 1;
                check_limit(self.formats, MAX_FORMATS)
            }
            _ => Ok(()),
        }
    }
}

fn check_limit(count: u64, limit: u64) -> Result<()> {
    if count > limit {
        Err(ErrorCode::ImportTooManyCells.with("expected", limit))
    } else {
        Ok(())
    }
}

/// Checks that a reference, `B7` or a row's `7`, is within a sheet's bounds. A malformed one is left to the parser.
fn check_reference(reference: &str) -> Result<()> {
    let at = reference.bytes().take_while(u8::is_ascii_alphabetic).count();
    let (letters, digits) = reference.split_at(at);
    let digits_only = digits.bytes().take_while(u8::is_ascii_digit).count();
    let row = digits.get(..digits_only).unwrap_or_default();
    let column = letters.bytes().try_fold(0_u64, |column, letter| {
        let digit = u64::from(letter.to_ascii_uppercase() - b'A') + 1;
        column.checked_mul(26)?.checked_add(digit)
    });
    let row = if row.is_empty() { Some(0) } else { row.parse().ok() };
    if row.is_some_and(|row: u64| row <= MAX_DIMENSIONS.0) && column.is_some_and(|column| column <= MAX_DIMENSIONS.1) {
        return Ok(());
    }
    let shown: String = reference.chars().take(40).collect();
    Err(ErrorCode::ImportNoSuchCell.with("value", shown))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejects_oversized_part_or_archive() {
        let mut book = rust_xlsxwriter::Workbook::new();
        let sheet = book.add_worksheet();
        for row in 0..200 {
            sheet.write_string(row, 0, "x").unwrap();
        }
        let bytes = book.save_to_buffer().unwrap();
        inspect_with_limits(&bytes, usize::MAX, MAX_UNPACKED_BYTES, MAX_PART_BYTES).unwrap();
        for (limit, part, expected) in [(2_000, MAX_PART_BYTES, "2000"), (MAX_UNPACKED_BYTES, 1_500, "1500")] {
            let error = inspect_with_limits(&bytes, usize::MAX, limit, part).unwrap_err();
            assert_eq!(
                (error.code.as_str(), error.values["expected"].as_str()),
                ("import.unpacks", expected)
            );
        }
    }

    #[test]
    fn the_scan_refuses_only_filled_cells_that_would_be_read() {
        let with_far_cell = |text: &str, other_sheets: usize| {
            let mut book = rust_xlsxwriter::Workbook::new();
            let sheet = book.add_worksheet();
            sheet.write_column(0, 0, ["Name", "Cup", "Pan"]).unwrap();
            sheet.write_string(9, 299, text).unwrap();
            for _ in 0..other_sheets {
                book.add_worksheet();
            }
            book.save_to_buffer().unwrap()
        };
        let error = inspect_archive(&with_far_cell("杯", 0), usize::MAX).unwrap_err();
        assert_eq!(error.code, "import.too-wide");
        assert_eq!(error.values["value"], "300");
        inspect_archive(&with_far_cell("杯", 0), 2).unwrap();
        inspect_archive(&with_far_cell("杯", 1), usize::MAX).unwrap();
        for blank in [" ", "\r", "\u{200b}"] {
            inspect_archive(&with_far_cell(blank, 0), usize::MAX).unwrap();
        }
    }

    #[test]
    fn references_must_be_within_sheet_bounds() {
        for good in ["A1", "XFD1048576", "7", "b2"] {
            assert!(check_reference(good).is_ok(), "{good}");
        }
        for bad in [
            "XFE1",
            "A1048577",
            "4294967295",
            "ZZZZZZZZZZZZZZZZZZZZ1",
            "A99999999999999999999999",
        ] {
            assert_eq!(check_reference(bad).unwrap_err().code, "import.no-such-cell", "{bad}");
        }
    }
}
