//! Parses free-form numbers and codes from spreadsheet cells.

use crate::table::Cell;
use std::borrow::Cow;

/// A decimal number: `digits × 10^(−scale)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decimal {
    /// The digits without the point, at most 2^53 − 1.
    pub digits: i64,
    /// The number of decimal places, 0–6.
    pub scale: u8,
}

impl Decimal {
    /// As text with a point.
    pub fn to_text(self) -> String {
        let digits = format!("{:0>width$}", self.digits, width = usize::from(self.scale) + 1);
        let (whole, part) = digits.split_at(digits.len() - usize::from(self.scale));
        if part.is_empty() {
            whole.to_owned()
        } else {
            format!("{whole}.{part}")
        }
    }

    /// Micrograms as kilograms, to the milligram.
    pub fn kilograms_from_micrograms(micrograms: i128) -> Option<Self> {
        let milligrams = (micrograms + 500) / 1_000;
        parse_decimal(
            &format!("{}.{:06}", milligrams / 1_000_000, milligrams % 1_000_000),
            DecimalMark::Dot,
        )
    }
}

/// Largest integer of the protocol (section 1): 2^53 − 1.
const MAX_INTEGER: i64 = 9_007_199_254_740_991;

/// The decimal separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DecimalMark {
    /// 1,234.5
    Dot,
    /// 1.234,5
    Comma,
}

/// The decimal mark of a number that can be read in one way only.
pub fn decimal_mark_of(text: &str) -> Option<DecimalMark> {
    match (
        parse_decimal(text, DecimalMark::Dot),
        parse_decimal(text, DecimalMark::Comma),
    ) {
        (Some(_), None) => Some(DecimalMark::Dot),
        (None, Some(_)) => Some(DecimalMark::Comma),
        _ => None,
    }
}

/// Full-width digits, letters and marks, as Chinese input methods type them, in their ASCII forms.
pub fn to_half_width(text: &str) -> String {
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        '\u{3000}' => ' ',
        _ => c,
    };
    text.chars().map(narrow).collect()
}

/// A number as programs print it, `1.25E+00` or `0,07000000000000001`: its one mark can only be the decimal mark.
pub fn parse_machine_number(text: &str) -> Option<Decimal> {
    let text = text.replace(',', ".");
    let is_long = text.split_once('.').is_some_and(|(_, decimals)| decimals.len() > 6);
    (is_long || text.contains(['E', 'e']))
        .then(|| stored_decimal(&text))
        .flatten()
}

/// The digits of a numeric code that a program wrote as a number, `940521.0` or `9.40521E+05`, if none of them is lost.
pub fn whole_digits(text: &str) -> Option<String> {
    let text = text.replace(',', ".");
    let digits = match text.split_once(['E', 'e']) {
        Some((mantissa, exponent)) => {
            let (first, rest) = mantissa.split_once('.')?;
            (exponent.parse() == Ok(rest.len())).then(|| format!("{first}{rest}"))?
        }
        None => text.strip_suffix(".0").filter(|digits| digits.len() > 4)?.to_owned(),
    };
    digits.bytes().all(|byte| byte.is_ascii_digit()).then_some(digits)
}

/// Packages are integers, so `1,200` is 1200; `1,000` remains ambiguous.
pub fn package_count(field: &str, text: &str) -> Option<Decimal> {
    match (
        parse_decimal(text, DecimalMark::Dot)?,
        parse_decimal(text, DecimalMark::Comma)?,
    ) {
        (a, b) if field == "packages" && a.scale != b.scale => Some(if a.scale == 0 { a } else { b }),
        _ => None,
    }
}

/// `1,500 kg` is `1,500` and `kg`.
pub fn split_unit(text: &str) -> (&str, &str) {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    (number.trim(), unit)
}

/// Parses a number that has only digits, one decimal mark and correctly placed thousands separators.
pub fn parse_decimal(text: &str, decimal_mark: DecimalMark) -> Option<Decimal> {
    let (mark, group) = if decimal_mark == DecimalMark::Dot {
        ('.', ',')
    } else {
        (',', '.')
    };
    let (whole, part) = text.trim().split_once(mark).unwrap_or((text.trim(), ""));
    let whole = ungroup(
        if whole.is_empty() && !part.is_empty() {
            "0"
        } else {
            whole
        },
        group,
    )?;
    let part = part.trim_end_matches('0');
    let good = |digits: &str| digits.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !good(&whole) || !good(part) || part.len() > 6 {
        return None;
    }
    let append = |sum: i64, digit: u8| sum.checked_mul(10)?.checked_add(i64::from(digit - b'0'));
    let digits = whole.bytes().chain(part.bytes()).try_fold(0, append)?;
    (digits <= MAX_INTEGER).then(|| Decimal {
        digits,
        scale: u8::try_from(part.len()).unwrap_or(6),
    })
}

/// Removes thousands separators if they are correctly placed.
fn ungroup(whole: &str, group: char) -> Option<Cow<'_, str>> {
    if whole.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(whole.into());
    }
    let is_mark = |c: char| c == group || matches!(c, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’');
    let mut parts = whole.split(is_mark);
    let first = parts.next()?;
    let rest: Vec<&str> = parts.collect();
    let leads = (1..=3).contains(&first.len()) && !first.starts_with('0');
    let placed = rest.is_empty() || (leads && rest.iter().all(|part| part.len() == 3));
    placed.then(|| format!("{first}{}", rest.concat()).into())
}

/// Parses a number as a spreadsheet stores it, rounding to six decimals.
pub fn stored_decimal(text: &str) -> Option<Decimal> {
    parse_decimal(text, DecimalMark::Dot).or_else(|| {
        let value: f64 = text.parse().ok()?;
        (value.is_finite() && value >= 0.0)
            .then(|| parse_decimal(&format!("{value:.6}"), DecimalMark::Dot))
            .flatten()
    })
}

/// How a spreadsheet may have corrupted a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeWarning {
    /// Written as `1.23E+12`: digits are lost.
    Scientific,
    /// Stored as a number: leading zeros may be lost.
    Number,
}

/// A code as text, and whether a spreadsheet may have corrupted it.
pub fn parse_code(cell: &Cell) -> (String, Option<CodeWarning>) {
    let text = cell.text.clone();
    let scientific = text.split_once(['E', 'e']).is_some_and(|(mantissa, exponent)| {
        let digits = |text: &str| {
            !text.is_empty()
                && text
                    .bytes()
                    .all(|byte| byte.is_ascii_digit() || byte == b'.' || byte == b',')
        };
        // A spreadsheet that rounds writes a point or a plus; `12E5` is an ordinary code.
        let rounded = cell.is_numeric || mantissa.contains(['.', ',']) || exponent.starts_with('+');
        rounded && digits(mantissa) && digits(exponent.trim_start_matches('+'))
    });
    let precise = !cell.is_numeric || text.len() <= 15;
    if scientific || !precise {
        return (text, Some(CodeWarning::Scientific));
    }
    (text, cell.is_numeric.then_some(CodeWarning::Number))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text_cell(text: &str) -> Cell {
        Cell::from_text(text)
    }

    #[test]
    fn parses_numbers_with_either_decimal_mark_only() {
        let read = |text, decimal_mark| parse_decimal(text, decimal_mark).map(Decimal::to_text);
        for (text, decimal_mark, expected) in [
            ("13", DecimalMark::Dot, Some("13")),
            ("1,234.50", DecimalMark::Dot, Some("1234.5")),
            ("1.234,50", DecimalMark::Comma, Some("1234.5")),
            ("0.005", DecimalMark::Dot, Some("0.005")),
            ("1 234", DecimalMark::Dot, Some("1234")),
            ("12,34", DecimalMark::Dot, None),
            ("See ASN-93 (ID#:1281)", DecimalMark::Dot, None),
            ("-3", DecimalMark::Dot, None),
            ("", DecimalMark::Dot, None),
            ("1.2345678", DecimalMark::Dot, None),
            ("9007199254740992", DecimalMark::Dot, None),
        ] {
            assert_eq!(read(text, decimal_mark).as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn infers_decimal_mark_from_unambiguous_number() {
        for text in ["12,5", "0,200", "1.234,5", "1.234.567"] {
            assert_eq!(decimal_mark_of(text), Some(DecimalMark::Comma), "{text}");
        }
        for text in ["1,234", "1.234", "12", "see note 1,2"] {
            assert_eq!(decimal_mark_of(text), None, "{text}");
        }
    }

    #[test]
    fn codes_stay_text_and_corruption_is_detected() {
        assert_eq!(parse_code(&text_cell("0012345")), ("0012345".to_owned(), None));
        assert_eq!(parse_code(&text_cell("6.9E+12")).1, Some(CodeWarning::Scientific));
        assert_eq!(
            parse_code(&Cell {
                is_numeric: true,
                ..text_cell("12345")
            })
            .1,
            Some(CodeWarning::Number)
        );
        for whole in ["1E5A", "12E5", "12e05"] {
            assert_eq!(parse_code(&text_cell(whole)), (whole.to_owned(), None));
        }
        assert_eq!(parse_code(&text_cell("12E+5")).1, Some(CodeWarning::Scientific));
    }
}
