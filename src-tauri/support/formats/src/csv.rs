//! Writes CSV (RFC 4180). What becomes of a text that looks like a formula depends on who reads the file, so the caller
//! decides that.

/// A field in quotes.
pub fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

/// A field, in quotes only if it needs them.
pub fn field(text: &str, separator: char) -> String {
    if text.contains([separator, '"', '\n', '\r']) {
        quoted(text)
    } else {
        text.to_owned()
    }
}

/// Appends a row of fields that are already quoted as needed.
pub fn push_row(file: &mut String, fields: impl IntoIterator<Item = String>, separator: char) {
    for (index, text) in fields.into_iter().enumerate() {
        if index > 0 {
            file.push(separator);
        }
        file.push_str(&text);
    }
    file.push_str("\r\n");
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
        let mut file = String::new();
        push_row(&mut file, cells.map(|cell| field(cell, ';')), ';');
        assert_eq!(file, ";1,5;\"a;b\";\"12\"\" pipe\";\"two\nlines\"\r\n");
    }
}
