//! Converts between the times of records and the calendar days of invoices and payments.

pub use node::calendar::{day_of, day_of_event};
pub use node::time_zone::firm_zone;

use super::list_types::ListPeriod;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, NaiveDate, NaiveTime};
use formats::gazetteer::days::last_moment;
use ledger::Time;
use std::ops::RangeInclusive;
use systems::shared::goods::EventTime;

/// Like [`day_of`], for a time in a view.
pub fn day_of_text(time: &str) -> NaiveDate {
    time.parse().map(day_of).unwrap_or_default()
}

/// The date of a document: when its record was signed, which offline can be weeks before its block. No deadline may
/// count from it.
pub fn signed_at(stored: &node::StoredRecord) -> Time {
    stored.record.claimed().min(stored.time)
}

pub fn today(workspace: &Workspace) -> NaiveDate {
    day_of(workspace.clock.now())
}

/// Parses a day of a call.
pub fn parse_day(text: &str, field: &str) -> Result<NaiveDate> {
    let day = text.parse::<NaiveDate>().ok();
    let day = day.filter(|day| (2000..2200).contains(&day.year()));
    day.ok_or_else(|| ErrorCode::BillingDay.at(field).with("value", text))
}

/// The days of a list's period, either end of which may be open.
pub fn of_period(period: &ListPeriod) -> Result<RangeInclusive<NaiveDate>> {
    let day = |text: &Option<String>, field: &str, open: NaiveDate| match text.as_deref() {
        None | Some("") => Ok(open),
        Some(text) => text
            .parse()
            .map_err(|_| ErrorCode::ListDay.at(field).with("value", text)),
    };
    Ok(day(&period.from, "from", NaiveDate::MIN)?..=day(&period.to, "to", NaiveDate::MAX)?)
}

/// The first moment of a day, which is how an event without a time is stored.
pub fn start_of(day: NaiveDate) -> Result<EventTime> {
    at_local(day, NaiveTime::MIN)
}

/// The last moment of a day, which is how a deadline is stored.
pub fn end_of(day: NaiveDate) -> Result<Time> {
    Ok(at_local(day, last_moment())?.time)
}

fn at_local(day: NaiveDate, clock: NaiveTime) -> Result<EventTime> {
    let naive = day.and_time(clock);
    // Where summer time skips midnight, the offset of that day in UTC is near enough.
    let local = naive.and_local_timezone(firm_zone()).earliest();
    let local = local.unwrap_or_else(|| naive.and_utc().with_timezone(&firm_zone()));
    let text = local.to_utc().format("%Y-%m-%dT%H:%M:%S%.3fZ").to_string();
    Ok(EventTime {
        time: text.parse().map_err(|_| ErrorCode::BillingDay.with("value", day))?,
        zone: local.format("%:z").to_string(),
    })
}
