//! Converts between serial numbers and ranges of them. A *run* is the first of consecutive numbers, and how many.

use base::sort::IndirectSort;
use systems::supply_chain::records::{MAX_RANGE_DIGITS, SerialRange};

/// The range that begins with a serial number; `None` unless that ends in a digit.
pub fn range_from(first: &str) -> Option<SerialRange> {
    let digits = first
        .bytes()
        .rev()
        .take_while(u8::is_ascii_digit)
        .take(MAX_RANGE_DIGITS.into());
    let (prefix, number) = first.split_at_checked(first.len() - digits.count())?;
    Some(SerialRange {
        prefix: prefix.to_owned(),
        first: number.parse().ok()?,
        digits: u8::try_from(number.len()).ok()?,
    })
}

/// The range that consists of these serial numbers, in any order, if there is one. They must be distinct.
pub fn range_of(serials: &[String]) -> Option<SerialRange> {
    let range = range_from(serials.iter().min_by_key(|serial| (serial.len(), *serial))?)?;
    let count = u32::try_from(serials.len()).ok()?;
    let is_whole = serials.iter().all(|serial| range.position(serial, count).is_some());
    is_whole.then_some(range)
}

/// The serial numbers of a run.
pub fn expand((first, count): &(String, u32)) -> Vec<String> {
    match range_from(first) {
        Some(range) => (0..*count).map(|position| range.serial(position)).collect(),
        None => vec![first.clone()],
    }
}

/// Distinct serial numbers as runs.
pub fn runs_of(mut serials: Vec<String>) -> Vec<(String, u32)> {
    serials.order_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
    let runs = serials.chunk_by(|one, next| range_of(&[one.clone(), next.clone()]).is_some());
    runs.map(|run| (run[0].clone(), run.len() as u32)).collect()
}

/// A run as text: its only serial number, or its first and last around a separator.
pub fn run_text((first, count): &(String, u32), separator: &str) -> String {
    match range_from(first).filter(|_| *count > 1) {
        Some(range) => format!("{first}{separator}{}", range.serial(count - 1)),
        None => first.clone(),
    }
}

/// Whether a run has a serial number.
pub fn run_contains((first, count): &(String, u32), serial: &str) -> bool {
    first == serial || range_from(first).is_some_and(|range| range.position(serial, *count).is_some())
}
