//! Infers the year of dates that are written without one.

use super::parser::RowParser;
use chrono::{Datelike as _, NaiveDate, TimeDelta};
use formats::dates::{self, ParsedDate};
use std::collections::BTreeMap;

/// Typical transit time. An arrival is sought from two months before its departure, so that a typo is reported and not
/// moved to the next year, to ten months after.
const TYPICAL_TRANSIT: TimeDelta = TimeDelta::days(120);

/// The dates of a file that have a year.
pub(in crate::files) struct YearInference {
    by_row: BTreeMap<u32, NaiveDate>,
    today: NaiveDate,
}

impl YearInference {
    pub(in crate::files) const fn new(today: NaiveDate) -> Self {
        Self {
            by_row: BTreeMap::new(),
            today,
        }
    }

    /// Records a date of a row; only the first one counts.
    pub(in crate::files) fn record(&mut self, row: u32, day: NaiveDate) {
        self.by_row.entry(row).or_insert(day);
    }

    /// The date of the closest row that has one, since a list may span years; else today.
    fn reference_date(&self, row: u32) -> NaiveDate {
        let neighbours = [self.by_row.range(..=row).next_back(), self.by_row.range(row..).next()];
        let closest = neighbours
            .into_iter()
            .flatten()
            .min_by_key(|(other, _)| other.abs_diff(row));
        closest.map_or(self.today, |(_, day)| *day)
    }

    /// Fills in the year of each interpretation of a row's date.
    pub(super) fn fill_in_year(&self, row: u32, date: &ParsedDate) -> ParsedDate {
        let mut complete = date.clone();
        if !date.has_year {
            for (_, day) in &mut complete.days {
                *day = in_nearest_year(*day, self.reference_date(row)).unwrap_or(*day);
            }
        }
        complete
    }
}

/// This month and day within half a year of `anchor`; none for 29 February far from a leap year.
fn in_nearest_year(day: NaiveDate, anchor: NaiveDate) -> Option<NaiveDate> {
    let mut days = (-1..=1).filter_map(|shift| day.with_year(anchor.year() + shift));
    days.find(|day| (*day - anchor).num_days().abs() <= 183)
}

impl RowParser<'_> {
    /// Gives a day the year that the row's departure or arrival suggests, else the year of the nearest dated row.
    pub(super) fn with_year(&self, field: &str, day: NaiveDate) -> Option<NaiveDate> {
        let dated = |field| {
            let (day, has_year) = self.parsed_day(field)?;
            has_year.then_some(day)
        };
        let departure = || match self.parsed_day("departs")? {
            (day, true) => Some(day),
            (day, false) => self.with_year("departs", day),
        };
        // The anchor is when the date is expected: arrivals a transit after the departure, other dates one before.
        let anchor = match field {
            "departs" => dated("eta")
                .or_else(|| dated("due"))
                .map(|arrival| arrival - TYPICAL_TRANSIT),
            "eta" | "due" => departure().map(|departure| departure + TYPICAL_TRANSIT),
            _ => departure().map(|departure| departure - TYPICAL_TRANSIT),
        };
        in_nearest_year(
            day,
            anchor.unwrap_or_else(|| self.conventions.years.reference_date(self.line)),
        )
    }

    /// The day in a field, and whether its year is written.
    fn parsed_day(&self, field: &'static str) -> Option<(NaiveDate, bool)> {
        let date = dates::parse_cell(self.cell(field)?)?;
        Some((self.conventions.resolve_day(field, &date)?, date.has_year))
    }
}
