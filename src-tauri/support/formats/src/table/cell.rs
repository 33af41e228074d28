//! Converts spreadsheet cells to their displayed text, restricted to the characters that a record allows.

use super::{Cell, REPLACEMENT_CHAR, number_format};
use calamine::Data;
use unicode_normalization::UnicodeNormalization as _;

/// Spreadsheets keep 15 significant digits.
const MAX_EXACT: f64 = 1e15;

/// A text cell: on one line, without invisible characters or the markers that force a spreadsheet to treat it as text.
/// A character that records forbid marks the cell as unreadable now, instead of failing the import later.
pub(super) fn text_cell(raw: &str) -> Cell {
    // Records allow all of these, and normalisation leaves them as they are.
    if raw
        .chars()
        .all(|c| matches!(c, ' '..='~' | '\u{c0}'..='\u{17f}' | '\u{4e00}'..='\u{9fff}'))
    {
        return Cell::from_text(strip_text_marker(raw.trim()));
    }
    let visible = raw.chars().filter(|c| !is_invisible(*c));
    let visible: String = visible.map(|c| if c == '\u{a0}' { ' ' } else { c }).nfc().collect();
    let breaks = |c: char| matches!(c, '\t'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}');
    let lines = visible.split(breaks).map(str::trim).filter(|line| !line.is_empty());
    let mut line = lines.collect::<Vec<_>>().join(" ");
    if ledger::canonical::to_bytes(&line).is_err() {
        let is_kept = |c: char| is_new_emoji(c) || ledger::canonical::to_bytes(&c).is_ok();
        let allowed = |c: char| if is_kept(c) { c } else { REPLACEMENT_CHAR };
        line = line.chars().map(allowed).collect();
    }
    Cell::from_text(strip_text_marker(&line))
}

/// An emoji that is newer than the Unicode version of records.
pub(super) fn is_new_emoji(c: char) -> bool {
    matches!(c, '\u{1f000}'..='\u{1faff}') && ledger::canonical::to_bytes(&c).is_err()
}

/// Soft hyphen, zero-width space, direction marks, word joiners, byte order mark.
fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}'
    )
}

/// `'000417` and `="000417"` are the code `000417`, and `'=A` is the text `=A`; `'90s jeans` is a name.
fn strip_text_marker(text: &str) -> &str {
    let is_code = |rest: &&str| {
        rest.contains(|c: char| c.is_ascii_digit())
            && rest
                .chars()
                .all(|c| c.is_ascii_digit() || c.is_ascii_uppercase() || "-+./_".contains(c))
    };
    let formula = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    formula
        .filter(|rest| !rest.contains('"'))
        .or_else(|| text.strip_prefix('\'').filter(is_code))
        .or_else(|| {
            text.strip_prefix('\'')
                .filter(|rest| crate::csv::looks_like_formula(rest))
        })
        .unwrap_or(text)
}

/// A number, without the binary noise that a formula leaves beyond the fifteenth digit.
pub(super) fn number_cell(value: f64) -> Cell {
    let rounded = format!("{value:.14e}").parse().ok().filter(|_| value.abs() < MAX_EXACT);
    Cell {
        text: rounded.unwrap_or(value).to_string(),
        is_numeric: true,
        ..Cell::default()
    }
}

/// A date given in ISO 8601, with its time of day only if it has one.
pub(super) fn date_cell(iso: &str) -> Cell {
    text_cell(&iso.strip_suffix("T00:00:00").unwrap_or(iso).replacen('T', " ", 1))
}

/// A cell that shows an error.
pub(super) fn error_cell(text: String) -> Cell {
    Cell {
        text,
        is_numeric: false,
        broken: true,
        symbol: None,
    }
}

/// A cell of an Excel workbook with the code of its number format.
pub(super) fn from_excel(data: &Data, format: Option<&str>) -> Cell {
    let format = format.filter(|format| !matches!(*format, "General" | "@"));
    let formatted = |value: f64, plain: Cell| {
        let Some(format) = format else { return plain };
        match apply_code_format(&plain.text, format) {
            Some(code) => text_cell(&code),
            None => number_format::by_code(value, format),
        }
    };
    match data {
        Data::Empty => Cell::default(),
        Data::Error(kind) => error_cell(kind.to_string()),
        Data::String(raw) | Data::DurationIso(raw) => {
            let shown = format.and_then(|format| number_format::around_text(raw, format));
            text_cell(shown.as_deref().unwrap_or(raw))
        }
        Data::DateTimeIso(raw) => date_cell(raw),
        Data::Int(value) => {
            let plain = Cell {
                is_numeric: true,
                ..Cell::from_text(&value.to_string())
            };
            formatted(plain.text.parse().unwrap_or_default(), plain)
        }
        Data::Float(value) => formatted(*value, number_cell(*value)),
        Data::Bool(value) => Cell::from_text(&value.to_string()),
        Data::DateTime(value) => match value.as_datetime() {
            Some(time) => date_cell(&time.format("%Y-%m-%dT%H:%M:%S").to_string()),
            None => number_cell(value.as_f64()),
        },
    }
}

/// Formats an integer with a code format: `000000`, `00-000`, `"DV-"0000` (ECMA-376 part 1, 18.8.31).
fn apply_code_format(digits: &str, format: &str) -> Option<String> {
    if digits.len() > 15 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    // `None` is a digit position.
    let mut places: Vec<Option<char>> = Vec::new();
    let mut chars = format.split(';').next()?.chars();
    while let Some(c) = chars.next() {
        match c {
            '0' => places.push(None),
            '-' | ' ' => places.push(Some(c)),
            '\\' => places.push(Some(chars.next()?)),
            '"' => places.extend(chars.by_ref().take_while(|c| *c != '"').map(Some)),
            _ => return None,
        }
    }
    let width = places.iter().filter(|place| place.is_none()).count();
    if !(2..=64).contains(&width) || places.last()?.is_some() {
        return None;
    }
    let digits = format!("{digits:0>width$}");
    let (mut surplus, rest) = digits.split_at(digits.len() - width);
    let mut shown = String::new();
    let mut rest = rest.chars();
    for place in places {
        if place.is_none() {
            shown.push_str(std::mem::take(&mut surplus));
        }
        shown.extend(place.or_else(|| rest.next()));
    }
    Some(shown)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_one_visible_line() {
        for (raw, expected) in [
            ("100% cotton \r\n135 x 200", "100% cotton 135 x 200"),
            ("\u{202d}9521\u{200b}000\u{202c}\t", "9521000"),
            ("Gro\u{308}ße\u{a0}M", "Größe M"),
            ("'000417", "000417"),
            ("=\"000417\"", "000417"),
            ("'90s jeans", "'90s jeans"),
            ("'s-Hertogenbosch", "'s-Hertogenbosch"),
        ] {
            assert_eq!(text_cell(raw), Cell::from_text(expected), "{raw:?}");
        }
        assert!(text_cell("Ã\u{96}l").broken);
        assert!(text_cell("private \u{e000}").broken);
    }

    #[test]
    fn a_number_is_read_with_the_code_or_unit_that_its_format_shows() {
        for (value, format, expected) in [
            (417.0, "000000", "000417"),
            (417.0, "\"DV-\"0000", "DV-0417"),
            (123_456.0, "00\\-000", "123-456"),
            (1250.0, "#,##0.00", "1250"),
            (5.0, "00\" kg\"", "05 kg"),
            (70.5, "0.00\"KGS\"_);[Red]\\(0.00\"KGS\"\\)", "70.5KGS"),
            (-5.0, "0.0\"°C\"", "-5°C"),
            (0.07, "0.0%", "7%"),
            (1500.0, "#,##0.0,", "1.5"),
            (1500.0, "\"$\"0.0,\"K\"", "1500"),
            (15000.0, "0\\.0,\"万元\"", "15000"),
            (2.0, "0\"千克\"", "2千克"),
            (1.5, "# ?/8\" in\"", "1.5 in"),
            (1500.0, "0.00E+00", "1500"),
            (-5.0, "0.00\" Dr\";0.00\" Cr\"", "-5"),
            (2.0, "[=1]\"pcs\";[=2]\"kg\";General", "kg"),
            (20_260_301.0, "0000\"年\"00\"月\"00\"日\"", "20260301"),
            (1.25, "000", "1.25"),
            (0.1 + 0.2, "General", "0.3"),
        ] {
            assert_eq!(from_excel(&Data::Float(value), Some(format)).text, expected, "{format}");
        }
    }

    #[test]
    fn a_currency_in_a_format_stays_out_of_the_text() {
        let formats = ["_-* #,##0.00\\ [$€-407]_-;0", "\"HK$\"0.00", "0.00\\ _€", "[$-409]0"];
        let cells = formats.map(|format| from_excel(&Data::Float(5.0), Some(format)));
        assert!(cells.iter().all(|cell| cell.text == "5"));
        let shown = cells.map(|cell| Some(cell.symbol?.currency()?.likeliest()));
        assert_eq!(shown, [Some("EUR"), Some("HKD"), None, None]);
    }
}
