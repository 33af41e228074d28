//! The pattern of a series, such as `RE-{YYYY}-{####}`: parses it, writes numbers and reads them. On a day of 2027,
//! that pattern has the *affixes* `RE-2027-` and an empty suffix, and writes counter 7 as `RE-2027-0007`.

use super::types::CounterRestart;
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, NaiveDate};
use node::model::ANY_DIGIT;
use std::fmt;

pub(super) const MAX_DIGITS: usize = 9;
/// Code points of a number, leaving room for a computer's letter and a revision.
const MAX_LENGTH: usize = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Literal(char),
    Year,
    ShortYear,
    Month,
    Day,
    /// The number of the invoice that is credited.
    Invoice,
    /// With the width to which it is padded.
    Counter(usize),
}

impl Part {
    fn named(name: &str) -> Option<Self> {
        match name.to_ascii_uppercase().as_str() {
            // German users write J for Jahr and T for Tag.
            "YYYY" | "JJJJ" => Some(Self::Year),
            "YY" | "JJ" => Some(Self::ShortYear),
            "MM" => Some(Self::Month),
            "DD" | "TT" => Some(Self::Day),
            "INVOICE" => Some(Self::Invoice),
            _ => {
                let is_counter = name.bytes().all(|byte| byte == b'#') && (1..=MAX_DIGITS).contains(&name.len());
                is_counter.then_some(Self::Counter(name.len()))
            }
        }
    }

    pub(super) const fn date_digits(self) -> usize {
        match self {
            Self::Year => 4,
            Self::ShortYear | Self::Month | Self::Day => 2,
            _ => 0,
        }
    }

    pub(super) const fn is_counter(self) -> bool {
        matches!(self, Self::Counter(_))
    }

    const fn is_year(self) -> bool {
        matches!(self, Self::Year | Self::ShortYear)
    }

    fn text(self, day: NaiveDate, invoice: &str) -> String {
        match self {
            Self::Literal(character) => character.to_string(),
            Self::Year => format!("{:04}", day.year()),
            Self::ShortYear => format!("{:02}", day.year() % 100),
            Self::Month => format!("{:02}", day.month()),
            Self::Day => format!("{:02}", day.day()),
            Self::Invoice => invoice.to_owned(),
            Self::Counter(_) => String::new(),
        }
    }
}

/// Texts and parts of a date around exactly one counter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub(super) parts: Vec<Part>,
}

impl Pattern {
    pub fn parse(text: &str) -> Result<Self> {
        let unknown = |value: &str| ErrorCode::SeriesPlaceholder.at("pattern").with("value", value);
        let mut parts = Vec::new();
        let mut rest = text.trim();
        while let Some(first) = rest.chars().next() {
            if first == '{' {
                let end = rest.find('}').ok_or_else(|| unknown(rest))?;
                parts.push(Part::named(&rest[1..end]).ok_or_else(|| unknown(&rest[..=end]))?);
                rest = &rest[end + 1..];
            } else if first == '}' || first.is_control() {
                return Err(unknown(&first.escape_default().to_string()));
            } else {
                parts.push(Part::Literal(first));
                rest = &rest[first.len_utf8()..];
            }
        }
        Self::new(parts).map_err(|code| code.at("pattern").with("value", text).with("most", MAX_LENGTH))
    }

    /// Requires one counter, and a date without gaps: a day needs a month, and a month a year.
    pub(super) fn new(parts: Vec<Part>) -> std::result::Result<Self, ErrorCode> {
        let count = |is_meant: fn(Part) -> bool| parts.iter().filter(|part| is_meant(**part)).count();
        if count(Part::is_counter) != 1 {
            return Err(ErrorCode::SeriesCounter);
        }
        let years = count(Part::is_year);
        let months = count(|part| part == Part::Month);
        if years > 1 || months > years || count(|part| part == Part::Day) > months {
            return Err(ErrorCode::SeriesDate);
        }
        let pattern = Self { parts };
        if pattern.on(NaiveDate::default(), "").number(1).chars().count() > MAX_LENGTH {
            return Err(ErrorCode::SeriesLength);
        }
        Ok(pattern)
    }

    pub(super) fn has(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    pub(super) fn date_digits(&self) -> usize {
        self.parts.iter().map(|part| part.date_digits()).sum()
    }

    /// The text around the counter on a day. `invoice` is the number of a credited invoice, and otherwise empty.
    pub fn on(&self, day: NaiveDate, invoice: &str) -> Affixes {
        self.sharing_counter(day, invoice, CounterRestart::Period)
    }

    /// Matches the numbers that share their counter with a day's. A part of the date at whose change the counter runs
    /// on becomes a wildcard.
    pub(super) fn sharing_counter(&self, day: NaiveDate, invoice: &str, restart: CounterRestart) -> Affixes {
        let mut affixes = Affixes::default();
        for part in self.parts.iter().copied() {
            let restarts = restart == CounterRestart::Period || (restart == CounterRestart::Year && part.is_year());
            let text = if restarts || part.date_digits() == 0 {
                part.text(day, invoice)
            } else {
                ANY_DIGIT.to_string().repeat(part.date_digits())
            };
            match part {
                Part::Counter(width) => affixes.width = width,
                // The width is zero until the counter is reached.
                _ if affixes.width == 0 => affixes.prefix.push_str(&text),
                _ => affixes.suffix.push_str(&text),
            }
        }
        affixes
    }

    /// The numbers of all days.
    pub(super) fn on_any_day(&self) -> Affixes {
        self.sharing_counter(NaiveDate::default(), "", CounterRestart::Never)
    }

    /// Puts a computer's letter before the counter, as `numbering::own_stem` does.
    pub(super) fn with_letter(&self, letter: Option<&str>) -> Self {
        let Some(letter) = letter else { return self.clone() };
        let at = self.parts.iter().position(|part| part.is_counter()).unwrap_or_default();
        let (before, rest) = self.parts.split_at(at);
        // `learnt::letter_span` finds the letter again only between a separator and a hyphen.
        let inserted = match before.last() {
            None => format!("N-{letter}-"),
            Some(Part::Literal(last)) if !last.is_alphanumeric() => format!("{letter}-"),
            Some(_) => format!("-{letter}-"),
        };
        let parts = [before, literal(&inserted).as_slice(), rest].concat();
        Self { parts }
    }
}

pub(super) fn literal(text: &str) -> Vec<Part> {
    text.chars().map(Part::Literal).collect()
}

impl fmt::Display for Pattern {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.parts.iter().try_for_each(|part| match part {
            Part::Literal(character) => write!(out, "{character}"),
            Part::Year => out.write_str("{YYYY}"),
            Part::ShortYear => out.write_str("{YY}"),
            Part::Month => out.write_str("{MM}"),
            Part::Day => out.write_str("{DD}"),
            Part::Invoice => out.write_str("{INVOICE}"),
            Part::Counter(width) => write!(out, "{{{}}}", "#".repeat(*width)),
        })
    }
}

/// The text before and after a counter, and the counter's padded width. The text may hold the wildcard [`ANY_DIGIT`].
#[derive(Clone, Debug, Default)]
pub struct Affixes {
    pub(super) prefix: String,
    pub(super) suffix: String,
    pub(super) width: usize,
}

impl Affixes {
    pub fn number(&self, counter: u32) -> String {
        format!("{}{counter:0width$}{}", self.prefix, self.suffix, width = self.width)
    }

    /// The counter of a number as it is written, however it is padded.
    pub(super) fn digits<'a>(&self, number: &'a str) -> Option<&'a str> {
        let end = number.len().checked_sub(self.suffix.len())?;
        let digits = number.get(self.prefix.len()..end)?;
        let agrees = |affix: &str, text: &str| {
            let mut pairs = affix.chars().zip(text.chars());
            pairs.all(|(wanted, found)| wanted == found || (wanted == ANY_DIGIT && found.is_ascii_digit()))
        };
        let is_counter = (1..=MAX_DIGITS).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
        (is_counter && agrees(&self.prefix, number) && agrees(&self.suffix, &number[end..])).then_some(digits)
    }

    pub fn counter(&self, number: &str) -> Option<u32> {
        self.digits(number)?.parse().ok()
    }
}
