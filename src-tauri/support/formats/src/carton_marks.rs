//! Reads the numbers that are written on cartons: `7`, `No. 1-20`, `A01~A10`, `2-1 to 2-8`.

use crate::spelling::spelling_key;

/// Characters of a mark.
pub const MAX_MARK: usize = 30;
const RANGE_SIGNS: [&str; 11] = ["~", "〜", "–", "—", "至", "到", " to ", " bis ", "..", "--", "-"];
/// Words around a number that only say what it is, as keys.
const LABELS: &str =
    "no nos nr cno ctn ctns ctnno carton cartons cartonno box boxno karton kartonnr up 第 箱 号 号箱 箱号";

/// A number that counts up, with the text around it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CartonMark {
    prefix: String,
    pub number: u32,
    width: usize,
    suffix: String,
}

impl CartonMark {
    /// Splits a text at its last number.
    pub fn parse(text: &str) -> Option<Self> {
        let text = Some(text.trim()).filter(|text| text.chars().count() <= MAX_MARK)?;
        let (head, suffix) = text.split_at(text.rfind(|c: char| c.is_ascii_digit())? + 1);
        let (prefix, digits) = head.split_at(head.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        let without_label = |text: &str| match spelling_key(text) {
            key if key.is_empty() || LABELS.split(' ').any(|label| label == key) => String::new(),
            _ => text.to_owned(),
        };
        Some(Self {
            prefix: without_label(prefix),
            number: digits.parse().ok()?,
            width: digits.len(),
            suffix: without_label(suffix),
        })
    }

    /// What all marks of its series share; empty for a plain number.
    pub fn series(&self) -> String {
        spelling_key(&self.prefix) + &spelling_key(&self.suffix)
    }

    /// The mark of the carton that comes `offset` after this one.
    pub fn after(&self, offset: u32) -> String {
        let number = self.number.saturating_add(offset);
        let width = self.width;
        format!("{}{number:0width$}{}", self.prefix, self.suffix)
    }

    /// Whether a range can run from this mark to the other: `A1-A10` or `A1-10`.
    pub fn leads_to(&self, last: &Self) -> bool {
        self.series() == last.series() || (last.series().is_empty() && self.has_one_number())
    }

    fn has_one_number(&self) -> bool {
        !self.prefix.contains(|c: char| c.is_ascii_digit())
    }
}

/// The first mark of a cell, and the last number if it is a range. None for a list, and for `1/20`, which may be a
/// range or the first of twenty.
pub fn parse_range(text: &str) -> Option<(CartonMark, Option<u32>)> {
    let lower = Some(text.to_ascii_lowercase()).filter(|text| text.len() <= 4 * MAX_MARK)?;
    let mut splits = RANGE_SIGNS.into_iter().flat_map(|sign| lower.match_indices(sign));
    let range = splits.find_map(|(at, sign)| {
        let first = CartonMark::parse(&text[..at])?;
        let last = CartonMark::parse(&text[at + sign.len()..])?;
        first.leads_to(&last).then_some((first, Some(last.number)))
    });
    range.or_else(|| {
        let out_of = [" of ", " von "].into_iter().find_map(|word| lower.split_once(word));
        match out_of.filter(|(_, total)| total.trim().parse::<u32>().is_ok()) {
            Some((before, _)) => parse_range(&text[..before.len()]),
            None => Some((CartonMark::parse(text).filter(CartonMark::has_one_number)?, None)),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_keep_their_series_and_lists_are_no_ranges() {
        for (text, first, last) in [
            ("C/No. 1 - 20", "1", Some(20)),
            ("第3至5箱", "3", Some(5)),
            ("A-01-A-10", "A-01", Some(10)),
            ("B1 bis 4", "B1", Some(4)),
            ("2-1~2-8", "2-1", Some(8)),
            ("1A-4A", "1A", Some(4)),
            ("3 of 20", "3", None),
        ] {
            let (mark, end) = parse_range(text).unwrap();
            assert_eq!((mark.after(0).as_str(), end), (first, last), "{text}");
        }
        for text in [
            "1/20",
            "1 & 5",
            "1、5",
            "1-3, 7",
            "A1-B10",
            "2027-01-10",
            "1.5",
            "1-10 except",
        ] {
            assert_eq!(parse_range(text), None, "{text}");
        }
    }
}
