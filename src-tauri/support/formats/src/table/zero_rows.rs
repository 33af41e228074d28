//! Recognises the unused rows of a template, whose formulas show zeros.

use super::Cell;
use crate::currencies::{self, Currency};
use crate::spelling::tokenize;
use crate::units::Measure;
use crate::values;

/// The words of the header of a column that numbers the rows.
const NUMBERING_WORDS: [&str; 10] = ["no", "nr", "pos", "position", "lfd", "line", "sl", "sr", "s", "n"];

/// Zero as a number, an amount, a measure, a range of cartons or a date.
fn is_zero(text: &str) -> bool {
    if text.contains(|c| matches!(c, '1'..='9')) {
        return text.starts_with("1899-12-3");
    }
    let is_zero_amount = || {
        let (digits, unit) = values::split_unit(currencies::split_signed(currencies::split_per(text).0).2);
        digits.chars().all(|c| "0.,-%*× ".contains(c)) && (unit.is_empty() || Measure::parse(unit).is_some())
    };
    text.contains('0') && is_zero_amount()
}

/// Whether a row has zeros, and else only what a template prints beside them. Its first cell may be an article such as
/// `SET` whose count is zero.
pub fn is_unused(cells: &[Cell]) -> bool {
    let says_nothing = |(column, cell): (usize, &Cell)| {
        let text = cell.text.as_str();
        matches!(text, "" | "-" | "–" | "/")
            || (cell.broken && text.starts_with('#'))
            || is_zero(text)
            || (column > 0 && (Measure::parse(text).is_some() || Currency::parse(text).is_some()))
    };
    cells.iter().enumerate().all(says_nothing) && cells.iter().any(|cell| is_zero(&cell.text))
}

/// Follows the rows of a table from the top, since a template may number its unused rows too.
pub(super) struct ZeroRows {
    /// The number that the next row has in the first column, if that numbers the rows.
    next_number: Option<u32>,
}

impl ZeroRows {
    pub(super) fn under(headers: &[String]) -> Self {
        let words = tokenize(headers.first().map_or("", String::as_str));
        let numbers_rows = words.iter().all(|word| NUMBERING_WORDS.contains(&word.as_str()))
            || words.iter().any(|word| word == "序号" || word == "项号");
        Self {
            next_number: numbers_rows.then_some(1),
        }
    }

    pub(super) fn is_next_unused(&mut self, cells: &[Cell]) -> bool {
        match (cells, &mut self.next_number) {
            ([first, rest @ ..], Some(next)) if first.text.parse::<u32>() == Ok(*next) => {
                *next += 1;
                // With a single figure, the number may be that of an article whose count is zero.
                is_unused(rest) && rest.iter().filter(|cell| !cell.text.is_empty()).count() > 1
            }
            _ => is_unused(cells),
        }
    }
}
