//! Infers a pattern from a number and its document's date: `RE-2027-014` of 2027 gives `RE-{YYYY}-{###}`. Where several
//! patterns fit, the firm's other numbers decide.

use super::pattern::Part::{self, Counter, Day, Month, ShortYear, Year};
use super::pattern::{MAX_DIGITS, Pattern, literal};
use chrono::{Datelike as _, NaiveDate, TimeDelta};

/// Only the last groups of digits may be a date or the counter, which bounds the search.
const MAX_GROUPS: usize = 4;
/// The dates that a group of digits may be or begin with, the likeliest last.
const DATES: [&[Part]; 10] = [
    &[Day],
    &[Month],
    &[Month, ShortYear],
    &[Month, Year],
    &[ShortYear],
    &[ShortYear, Month],
    &[ShortYear, Month, Day],
    &[Year],
    &[Year, Month],
    &[Year, Month, Day],
];

/// A number with the date of its document.
#[derive(Clone, Debug)]
pub struct Example {
    pub number: String,
    pub day: NaiveDate,
}

impl Example {
    /// A day near the document's for which the pattern gives this number. Nearby days count because people go on using
    /// the last year or month for a while.
    pub fn day_in(&self, pattern: &Pattern) -> Option<NaiveDate> {
        // Days from the document's date, tried in order. The coarser the pattern's date, the further they reach.
        let offsets: &[i64] = if pattern.has(Day) {
            &[0, -1, 1, -2, -3]
        } else if pattern.has(Month) {
            &[0, -15, 15]
        } else {
            &[0, -60, 31]
        };
        // 27000 follows 26999, and is no number of 2027.
        let least = u32::from(pattern.date_digits() > 0);
        offsets
            .iter()
            .filter_map(|days| self.day.checked_add_signed(TimeDelta::days(*days)))
            .find(|day| pattern.on(*day, "").counter(&self.number) >= Some(least))
    }

    /// Whether it names a financial year such as 26-27, whose first day is unknown.
    fn spans_two_years(&self) -> bool {
        let groups = Vec::from_iter(
            self.number
                .split(|c: char| !c.is_ascii_digit())
                .filter(|group| !group.is_empty()),
        );
        let is_year = |group: &str, year: i32| group == year.to_string() || group == (year % 100).to_string();
        let begins_in = |year: i32| {
            groups
                .windows(2)
                .any(|pair| is_year(pair[0], year) && is_year(pair[1], year + 1))
        };
        groups.len() > 2 && (begins_in(self.day.year()) || begins_in(self.day.year() - 1))
    }
}

/// What a group of digits may stand for: fixed text, the counter (if `may_count`), a date, or a date and the counter.
fn readings(digits: &str, may_count: bool) -> Vec<Vec<Part>> {
    let mut all = vec![literal(digits)];
    if may_count {
        let (fixed, counter) = digits.split_at(digits.len().saturating_sub(MAX_DIGITS));
        all.push([literal(fixed), vec![Counter(counter.len())]].concat());
    }
    for date in DATES {
        let length: usize = date.iter().map(|part| part.date_digits()).sum();
        // A date of few digits is easily matched by chance, so it needs a longer counter after it to count as one.
        let shortest_counter = if date.contains(&Day) || matches!(date, [Year]) {
            2
        } else {
            3
        };
        let may_precede_counter = matches!(date, [Year | ShortYear, ..] | [Month]);
        match digits.len().checked_sub(length) {
            Some(0) => all.push(date.to_vec()),
            Some(rest) if may_precede_counter && (shortest_counter..=MAX_DIGITS).contains(&rest) => {
                all.push([date.to_vec(), vec![Counter(rest)]].concat());
            }
            _ => {}
        }
    }
    all
}

/// All patterns of the number's shape, whatever its date.
fn candidates(number: &str) -> Vec<Pattern> {
    let characters = Vec::from_iter(number.chars());
    let groups = characters.chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
    let groups: Vec<String> = groups.map(|group| group.iter().collect()).collect();
    let is_digits = |group: &str| group.starts_with(|first: char| first.is_ascii_digit());
    let mut left = groups.iter().filter(|group| is_digits(group)).count();
    let mut all: Vec<Vec<Part>> = vec![Vec::new()];
    let mut follows_letter = false;
    for group in &groups {
        let options = if is_digits(group) && left <= MAX_GROUPS {
            // The 4 of `S4-2027-01` is part of a name.
            readings(group, left == 1 || group.len() > 1 || !follows_letter)
        } else {
            vec![literal(group)]
        };
        left -= usize::from(is_digits(group));
        follows_letter = group.ends_with(char::is_alphabetic);
        all = all
            .iter()
            .flat_map(|start| {
                options
                    .iter()
                    .map(move |option| [start.as_slice(), option.as_slice()].concat())
            })
            .filter(|parts| parts.iter().filter(|part| part.is_counter()).count() <= 1)
            .collect();
    }
    all.into_iter().filter_map(|parts| Pattern::new(parts).ok()).collect()
}

/// Whether a number can belong to a series. `17a` is slipped in after `17`.
pub(super) fn is_countable(number: &str) -> bool {
    let is_digit = |character: char| character.is_ascii_digit();
    let before_letter = number.strip_suffix(|last: char| last.is_ascii_alphabetic());
    number.contains(is_digit)
        && number == number.trim()
        && !before_letter.is_some_and(|rest| rest.ends_with(is_digit))
        && !number.contains(|character: char| character.is_control() || "{}".contains(character))
}

/// How well a pattern fits the firm's numbers. The fields are compared in order, and the greatest wins.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// The other numbers that it explains, weighted.
    explained: usize,
    /// It reads no date into a number that names a financial year.
    is_plausible: bool,
    date_digits: usize,
    /// Counts only beside a financial year, so that the counter wins over a two-digit year.
    counter_width: usize,
    /// A longer prefix means that the counter is a later group of digits.
    prefix_length: usize,
}

fn fit(pattern: &Pattern, others: &[Example], spans_two_years: bool) -> Fit {
    let explained = others.iter().filter(|other| other.day_in(pattern).is_some());
    let date_digits = pattern.date_digits();
    let is_plausible = !spans_two_years || date_digits == 0;
    let affixes = pattern.on_any_day();
    // A few misdated documents must not hide an evident year.
    // So each match weighs 3 instead of 2, unless two digits directly before the counter may be a part of it.
    let is_year_in_doubt = pattern
        .parts
        .windows(2)
        .any(|pair| matches!(pair, [ShortYear, Counter(_)]));
    let has_evident_date = is_plausible && date_digits > 0 && !is_year_in_doubt;
    Fit {
        explained: explained.count() * if has_evident_date { 3 } else { 2 },
        is_plausible,
        date_digits,
        counter_width: if spans_two_years { affixes.width.min(3) } else { 0 },
        prefix_length: affixes.prefix.len(),
    }
}

/// The pattern of `last` that explains most of `others`; of those, the one with most of the date.
pub fn infer(last: &Example, others: &[Example]) -> Option<Pattern> {
    if !is_countable(&last.number) {
        return None;
    }
    let spans_two_years = last.spans_two_years();
    let mut fitting = candidates(&last.number);
    fitting.retain(|pattern| last.day_in(pattern).is_some());
    let mut best = fitting
        .into_iter()
        .max_by_key(|pattern| fit(pattern, others, spans_two_years))?;
    // 80 does not show whether the series begins with 1 or with 01.
    let affixes = best.on_any_day();
    if !affixes.digits(&last.number)?.starts_with('0') {
        let widths = others.iter().filter_map(|other| affixes.digits(&other.number));
        let width = widths.map(str::len).fold(affixes.width, usize::min);
        *best.parts.iter_mut().find(|part| part.is_counter())? = Counter(width);
    }
    Some(best)
}
