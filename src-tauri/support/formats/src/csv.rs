//! Writes CSV (RFC 4180). What becomes of a text that looks like a formula depends on who reads the file, so the caller
//! decides that.

use base::error::{ErrorCode, Result, UserError};
use csv::{QuoteStyle, Terminator, WriterBuilder};

/// Which fields are put in quotes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quoting {
    /// Those that the caller has quoted, since only it can tell a text of digits from a number.
    ByCaller,
    /// Those that would break the row, also in a program that takes a semicolon for the separator.
    Necessary,
}

/// The text of these rows, each ended by CRLF.
///
/// # Errors
/// The separator is not ASCII.
pub fn write<Row, Field>(rows: impl IntoIterator<Item = Row>, separator: char, quoting: Quoting) -> Result<String>
where
    Row: IntoIterator<Item = Field>,
    Field: AsRef<[u8]>,
{
    let style = match quoting {
        Quoting::ByCaller => QuoteStyle::Never,
        Quoting::Necessary => QuoteStyle::Necessary,
    };
    let mut writer = WriterBuilder::new()
        .delimiter(separator_byte(separator)?)
        .terminator(Terminator::CRLF)
        .quote_style(style)
        // The library quotes a field that holds the comment character.
        .comment(Some(b';'))
        .flexible(true)
        .from_writer(Vec::new());
    for row in rows {
        writer.write_record(row).map_err(UserError::bad_reply)?;
    }
    let bytes = writer.into_inner().map_err(UserError::bad_reply)?;
    String::from_utf8(bytes).map_err(UserError::bad_reply)
}

pub(crate) fn separator_byte(separator: char) -> Result<u8> {
    let byte = u8::try_from(separator).ok().filter(u8::is_ascii);
    byte.ok_or_else(|| ErrorCode::ImportSeparator.at("separator").with("value", separator))
}

/// Whether a spreadsheet may run the text as a formula. East Asian versions also accept the full-width signs.
pub(crate) fn looks_like_formula(text: &str) -> bool {
    text.trim_start()
        .starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_only_what_would_break_the_row() {
        let cells = ["", "1,5", "a;b", "12\" pipe", "two\nlines"];
        let file = write([cells], ';', Quoting::Necessary).unwrap();
        assert_eq!(file, ";1,5;\"a;b\";\"12\"\" pipe\";\"two\nlines\"\r\n");
        let file = write([["a;b", "c"]], ',', Quoting::Necessary).unwrap();
        assert_eq!(file, "\"a;b\",c\r\n");
    }
}
