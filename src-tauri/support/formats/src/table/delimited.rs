//! Parses CSV: detects the separator and reads the cells with their line numbers.

use super::cell;
use super::lines::RawSheet;
use crate::csv::separator_byte;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use csv::{Position, ReaderBuilder, StringRecord};

/// Candidate separators; on a tie the later one wins.
const SEPARATORS: [char; 4] = ['|', '\t', ';', ','];
/// Leading records sampled to detect the separator.
const SAMPLE_RECORDS: usize = 40;

/// Reads a CSV file (RFC 4180). The separator may be a comma, semicolon, tab or bar, or be declared in a first line
/// `sep=;` as in Excel. Lines may end with CR, LF or both.
///
/// # Errors
/// A quotation mark is not closed, the sheet is too large.
pub(super) fn read(text: &str) -> Result<RawSheet> {
    let first = text.split(['\r', '\n']).next().unwrap_or_default();
    let declared = first.trim_start_matches('"').split_at_checked(4);
    let declared = declared.filter(|(word, _)| word.eq_ignore_ascii_case("sep="));
    match declared.and_then(|(_, rest)| rest.chars().next()) {
        Some(separator) => split(&text[first.len()..], separator),
        None => split(text, detect_separator(text)),
    }
}

/// Reads a text with this separator. Each record is numbered by the line on which it starts.
pub(super) fn split(text: &str, separator: char) -> Result<RawSheet> {
    // The library counts only line feeds. The last one ends up inside a quote that is still open.
    let mut text = text.replace("\r\n", "\n").replace('\r', "\n");
    text.push('\n');
    let mut reader = ReaderBuilder::new()
        .delimiter(separator_byte(separator)?)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut sheet = RawSheet::default();
    sheet.separator = Some(separator);
    let mut record = StringRecord::new();
    let mut start = Position::new();
    let offset = |position: &Position| usize::try_from(position.byte()).unwrap_or(usize::MAX);
    while reader.read_record(&mut record).map_err(UserError::bad_reply)? {
        let source = text.get(offset(&start)..offset(reader.position())).unwrap_or_default();
        let empty_lines = source.bytes().take_while(|byte| *byte == b'\n').count();
        let row = saturating_u32(start.line() + empty_lines as u64);
        check_quotes(&record, source, row)?;
        for (column, field) in record.iter().enumerate() {
            sheet.put(row, column, cell::text_cell(field))?;
        }
        start = reader.position().clone();
    }
    Ok(sheet)
}

/// The library lets a quote that is never closed swallow the following rows. So a field of several lines must stand in
/// the source between two quotes of its own.
fn check_quotes(record: &StringRecord, mut source: &str, row: u32) -> Result<()> {
    let mut line = row as usize;
    for field in record.iter().filter(|field| field.contains('\n')) {
        let opened = format!("\"{}", field.trim_end_matches([' ', '\t']).replace('"', "\"\""));
        let rest = source.split_once(&opened).map(|(_, rest)| rest);
        let rest = rest.and_then(|rest| rest.trim_start_matches([' ', '\t']).strip_prefix('"'));
        source = rest.ok_or_else(|| ErrorCode::ImportQuoteOpen.with("value", line))?;
        line += field.matches('\n').count();
    }
    Ok(())
}

/// The character that separates cells: the one that is in every record; under title lines, the one that
/// makes the largest block of equally wide records.
fn detect_separator(text: &str) -> char {
    let mut records = vec![[0_usize; SEPARATORS.len()]];
    let mut quoted = false;
    let mut previous = '\n';
    for c in text.trim_start_matches([' ', '\r', '\n']).chars() {
        let place = SEPARATORS.iter().position(|mark| *mark == c);
        match (c, place, records.last_mut()) {
            // An inch mark inside a cell does not open a quote.
            ('"', ..) if quoted || "\"\r\n".contains(previous) || SEPARATORS.contains(&previous) => quoted = !quoted,
            _ if quoted => {}
            ('\n' | '\r', ..) if !matches!(previous, '\n' | '\r') => records.push([0; SEPARATORS.len()]),
            (_, Some(place), Some(counts)) => counts[place] += 1,
            _ => {}
        }
        previous = c;
        if records.len() > SAMPLE_RECORDS {
            break;
        }
    }
    let rank = |place: &usize| {
        let counts: Vec<usize> = records.iter().map(|counts| counts[*place]).collect();
        let like = |count: &usize| counts.iter().filter(|other| *other == count).count();
        let block = counts.iter().map(|count| count * (like(count) - 1)).max();
        let everywhere = counts.iter().rev().skip(1).all(|count| *count > 0);
        (everywhere, block, counts.first().copied())
    };
    (0..SEPARATORS.len())
        .max_by_key(rank)
        .map_or(',', |place| SEPARATORS[place])
}
