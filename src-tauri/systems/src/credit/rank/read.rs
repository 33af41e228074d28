//! Parses ratings from CSV: `source,target,rating,time` without a header, the format of the Bitcoin OTC data set.

use super::Rating;

/// A line that is not a valid rating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: not of the form source,target,rating,time with a rating from -10 to 10")]
pub struct BadLine {
    /// Its number, from 1.
    pub line: usize,
}

/// Parses all ratings, skipping empty lines.
///
/// # Errors
/// The first invalid line.
pub fn parse_ratings(text: &str) -> Result<Vec<Rating<'_>>, BadLine> {
    let lines = text.trim_start_matches('\u{feff}').lines().enumerate();
    let filled = lines.filter(|(_, line)| !line.trim().is_empty());
    filled
        .map(|(before, line)| parse_rating(line).ok_or(BadLine { line: before + 1 }))
        .collect()
}

fn parse_rating(line: &str) -> Option<Rating<'_>> {
    let mut fields = line.split(',').map(|field| field.trim().trim_matches('"'));
    let source = fields.next()?;
    let target = fields.next()?;
    let rating = parse_millionths(fields.next()?)?;
    let time = parse_millionths(fields.next()?)?;
    let whole = fields.next().is_none() && !source.is_empty() && !target.is_empty();
    (whole && rating.abs() <= 10_000_000).then_some(Rating {
        source,
        target,
        rating,
        time,
    })
}

/// Parses a decimal number into millionths, truncating after six decimals.
fn parse_millionths(text: &str) -> Option<i64> {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
    let plain = |digits: &str| digits.bytes().all(|digit| digit.is_ascii_digit());
    if whole.is_empty() || !plain(whole) || !plain(part) {
        return None;
    }
    let part: String = part.chars().chain("000000".chars()).take(6).collect();
    let amount = whole.parse::<i64>().ok()?.checked_mul(1_000_000)?;
    let amount = amount.checked_add(part.parse().ok()?)?;
    Some(if negative { -amount } else { amount })
}
