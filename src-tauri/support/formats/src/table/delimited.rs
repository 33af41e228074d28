//! Parses CSV: detects the separator and reads the cells with their line numbers.

use super::cell;
use super::lines::RawSheet;
use base::error::{ErrorCode, Result};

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
    let (separator, text) = match declared.and_then(|(_, rest)| rest.chars().next()) {
        Some(separator) => (separator, &text[first.len()..]),
        None => (detect_separator(text), text),
    };
    let mut parser = CsvParser {
        rest: text.chars().peekable(),
        line: 1,
        lines: RawSheet::default(),
    };
    while parser.rest.peek().is_some() {
        parser.read_record(separator)?;
    }
    parser.lines.separator = Some(separator);
    Ok(parser.lines)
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

struct CsvParser<'a> {
    rest: std::iter::Peekable<std::str::Chars<'a>>,
    /// The current line, from 1.
    line: u32,
    lines: RawSheet,
}

impl CsvParser<'_> {
    /// Consumes the next character, normalising CR, LF and CRLF to one newline.
    fn next_char(&mut self) -> Option<char> {
        let c = self.rest.next()?;
        if c == '\r' {
            self.rest.next_if_eq(&'\n');
        }
        if matches!(c, '\r' | '\n') {
            self.line = self.line.saturating_add(1);
            return Some('\n');
        }
        Some(c)
    }

    /// Reads one record, numbered by the line it starts on.
    fn read_record(&mut self, separator: char) -> Result<()> {
        let row = self.line;
        let mut column = 0;
        let mut text = String::with_capacity(128);
        loop {
            text.clear();
            if self.rest.next_if_eq(&'"').is_some() {
                self.read_quoted(separator, &mut text)?;
            }
            let end = loop {
                match self.next_char() {
                    Some(c) if c != '\n' && c != separator => text.push(c),
                    end => break end,
                }
            };
            self.lines.put(row, column, cell::text_cell(&text))?;
            if end != Some(separator) {
                return Ok(());
            }
            column += 1;
        }
    }

    /// Reads a quoted field up to its closing quote.
    fn read_quoted(&mut self, separator: char, text: &mut String) -> Result<()> {
        let opened = self.line;
        let open = || ErrorCode::ImportQuoteOpen.with("value", opened);
        loop {
            match self.next_char() {
                None => return Err(open()),
                Some('"') if self.rest.next_if_eq(&'"').is_some() => text.push('"'),
                Some('"') => break,
                Some(c) => text.push(c),
            }
        }
        // A quote on a later line that is directly followed by text opens another cell, so this one was never closed.
        let ends = |c: &char| *c == separator || c.is_whitespace();
        if self.line > opened && !self.rest.peek().is_none_or(ends) {
            return Err(open());
        }
        Ok(())
    }
}
