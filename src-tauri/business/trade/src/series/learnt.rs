//! Learns a series from the numbers that the firm has typed or imported. After `RE-2027-0041` it finds the pattern
//! `RE-{YYYY}-{####}`, and whether the counter restarts each year. A *letter* in a number keeps the series of one
//! computer, or of a restored backup, apart from the others; it is no part of the pattern.

use super::derive::EXAMPLE;
use super::infer::{Example, infer};
use super::pattern::{Part, Pattern};
use super::types::{CounterRestart, SeriesKind};
use super::{MAX_COUNTER, Series, UsedNumbers};
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use chrono::{Datelike as _, Months, NaiveDate};
use std::ops::Range;
use systems::SubjectType;
use workspace::backup::restores;
use workspace::query::numbering;

/// How many of the newest and of the oldest numbers are compared to choose a pattern.
const EXAMPLES: u32 = 25;

/// Finds the letters that may mark a computer's or a restore's series: the `B` in `INV-2027-B-0001`.
pub(super) fn letter_span(number: &str) -> Option<Range<usize>> {
    number.rmatch_indices('-').find_map(|(end, _)| {
        let before = number[..end].trim_end_matches(|letter: char| letter.is_ascii_uppercase());
        let letters = &number[before.len()..end];
        let is_letter = ((1..=2).contains(&letters.len()) || restores::has_form_of_letters(letters))
            && before.ends_with(|last: char| !last.is_alphanumeric())
            && number[end + 1..].starts_with(|first: char| first.is_ascii_digit());
        is_letter.then_some(before.len()..end)
    })
}

/// Removes the letter only if it is one of `letters`, since any other may be part of the firm's pattern.
pub(super) fn without_letter(example: &Example, letters: &[String]) -> Example {
    let mut plain = example.clone();
    if let Some(span) = letter_span(&example.number)
        && letters.iter().any(|letter| *letter == example.number[span.clone()])
    {
        plain.number.replace_range(span.start..=span.end, "");
    }
    plain
}

/// The numbers to learn from, the newest first. Those of other computers count only if this computer has none, since
/// another computer may have begun before it knew the firm's series.
fn examples(used: &UsedNumbers<'_>, other_letters: &[String]) -> Result<Vec<Example>> {
    let prefix = format!("{} ", used.kind.name());
    let mut targets = used.model.targets(EXAMPLE.name, &prefix)?;
    let is_own = |target: &str| other_letters.iter().all(|letter| target != format!("{prefix}{letter}"));
    if targets.iter().any(|(target, _)| is_own(target)) {
        targets.retain(|(target, _)| is_own(target));
    }
    let mut rows = Vec::new();
    for (target, total) in targets {
        // The newest page and the oldest, which never overlap.
        for offset in [0, total.saturating_sub(EXAMPLES).max(EXAMPLES)] {
            rows.extend(used.model.related(EXAMPLE.name, &target, offset, EXAMPLES)?.rows);
        }
    }
    // An invoice that is on no record may still have been sent, so its number shows the series.
    if rows.is_empty() && used.kind == SeriesKind::Invoice {
        return Ok(used.unrecorded.clone());
    }
    rows.order_by_key(|row| row.rank);
    let parse = |data: &str| -> Result<Example> {
        let (day, number) = data.split_once(' ').unwrap_or_default();
        Ok(Example {
            number: number.to_owned(),
            day: day.parse::<NaiveDate>().map_err(UserError::bad_reply)?,
        })
    };
    rows.iter()
        .map(|row| parse(row.data.as_deref().unwrap_or_default()))
        .collect()
}

/// Whether a pattern is the firm's own. Orders and shipments often carry a partner's number, so their pattern must have
/// a date, or two consecutive numbers.
fn is_own_series(kind: SeriesKind, pattern: &Pattern, last: &Example, all: &[Example]) -> bool {
    let affixes = pattern.on_any_day();
    let mut counters = all.iter().filter_map(|other| affixes.counter(&other.number));
    kind.subject_type() == SubjectType::Invoice
        || pattern.date_digits() > 0
        || counters.any(|counter| Some(counter + 1) == affixes.counter(&last.number))
}

/// Finds out whether the counter ran on when the year or the month last changed.
fn restart_of(used: &UsedNumbers<'_>, pattern: &Pattern, day: NaiveDate) -> Result<CounterRestart> {
    // Whether the period of `day` began with the counter after the last one of `months` earlier.
    let runs_on = |day: NaiveDate, months: u32, restart: CounterRestart| -> Result<bool> {
        let earlier = day.checked_sub_months(Months::new(months)).unwrap_or(day);
        let Some(last) = used.highest(&pattern.sharing_counter(earlier, "", restart), 1..=MAX_COUNTER)? else {
            return Ok(false);
        };
        Ok(used.lowest(&pattern.sharing_counter(day, "", restart), 1..=MAX_COUNTER)? == Some(last + 1))
    };
    if pattern.date_digits() > 0 && runs_on(day, 12, CounterRestart::Year)? {
        return Ok(CounterRestart::Never);
    }
    // January begins at 1 either way.
    let december = day.checked_sub_months(Months::new(1)).filter(|_| day.month() == 1);
    if pattern.has(Part::Month) && runs_on(december.unwrap_or(day), 1, CounterRestart::Period)? {
        return Ok(CounterRestart::Year);
    }
    Ok(CounterRestart::Period)
}

/// The series of the newest number that shows a pattern of the firm's own, or else the default series.
pub(super) fn series(used: &UsedNumbers<'_>) -> Result<Series> {
    let mut letters = numbering::other_letters(used.workspace)?;
    letters.extend(restores::all_letters(used.workspace)?);
    let written = examples(used, &letters)?;
    letters.extend(numbering::own_letter(used.workspace)?);
    letters.extend(used.letter.clone());
    let plain = Vec::from_iter(written.iter().map(|example| without_letter(example, &letters)));
    let default = used.kind.default_pattern()?;
    let usual = default.on_any_day();
    for (last, as_written) in plain.iter().zip(&written) {
        // Older releases put the year of entry into default numbers, so the document's date cannot be relied on.
        let is_default = usual
            .digits(&last.number)
            .is_some_and(|digits| digits.len() == usual.width)
            && last.number.split('-').nth(1).is_some_and(|year| year.starts_with("20"));
        let found = if is_default {
            Some(default.clone())
        } else {
            infer(last, &plain)
        };
        let Some(pattern) = found.filter(|pattern| is_own_series(used.kind, pattern, last, &plain)) else {
            continue;
        };
        let own = pattern.with_letter(used.letter.as_deref());
        return Ok(Series {
            restart: restart_of(used, &own, last.day_in(&pattern).unwrap_or(last.day))?,
            learnt_from: Some(as_written.number.clone()),
            ..Series::new(pattern)
        });
    }
    Ok(Series::new(default))
}
