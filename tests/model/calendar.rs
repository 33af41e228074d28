//! Dates around the start of last year, so that a seed takes the same steps on every day.

use chrono::{Datelike, Local, NaiveDate, TimeDelta};
use std::sync::LazyLock;

/// Days after 1 January of last year.
pub type Day = i64;

/// Fixed, so that dates stay what they are when a run passes midnight.
static TODAY: LazyLock<NaiveDate> = LazyLock::new(|| Local::now().date_naive());

pub fn date(day: Day) -> String {
    let new_year = NaiveDate::from_ymd_opt(TODAY.year() - 1, 1, 1).unwrap();
    (new_year + TimeDelta::days(day)).to_string()
}

/// A due date well within a column of the ageing: not due, 1–30, 31–60, 61–90 or more days late.
pub fn due_date(age: usize) -> String {
    let days_late: [i64; 5] = [-20, 15, 45, 75, 105];
    (*TODAY - TimeDelta::days(days_late[age])).to_string()
}
