//! Turns the times of a logger's table into UTC.

use super::LoggerSetting;
use super::layout::{Role, Table, ZONE, text_at};
use super::words::Tokens;
use crate::temperature::types::LoggerFileReport;
use base::error::{ErrorCode, Result};
use chrono::{NaiveDateTime, TimeDelta};
use formats::dates::{self, DateOrder, ParsedDate};
use formats::table::Cell;
use formats::values::to_half_width;
use formats::zones;

/// The offset in `UTC+8`, `(GMT-05:00)` or plain `UTC`.
fn stated_offset(text: &str) -> Option<TimeDelta> {
    let text = to_half_width(text).to_ascii_uppercase();
    let (before, rest) = text.split_once("UTC").or_else(|| text.split_once("GMT"))?;
    if before.ends_with(|c: char| c.is_ascii_alphabetic()) {
        return None;
    }
    let shift: String = rest.chars().take_while(|c| "+-: 0123456789".contains(*c)).collect();
    dates::parse_cell(&Cell::from_text(&format!("2000-01-01 00:00 UTC{shift}")))?.offset
}

/// The times as written. A log is continuous, so of the possible orders of day and month the best reads the most
/// dates, then spans the shortest time, then ends nearest to today.
fn local_times(dates: &[Option<ParsedDate>], now: i64) -> Vec<Option<NaiveDateTime>> {
    let readings = [DateOrder::Dmy, DateOrder::Mdy, DateOrder::Ymd].map(|order| {
        let local = |date: &ParsedDate| Some(date.day(&[order])?.and_time(date.time.unwrap_or_default()));
        dates.iter().map(|date| local(date.as_ref()?)).collect::<Vec<_>>()
    });
    let best = readings.into_iter().min_by_key(|times| {
        let seconds = || times.iter().flatten().map(|time| time.and_utc().timestamp());
        let first = seconds().min().unwrap_or(0);
        let last = seconds().max().unwrap_or(0);
        (times.len() - seconds().count(), last - first, (now - last).abs())
    });
    best.unwrap_or_default()
}

/// The offset of a zone among other words, such as `MEZ`, `北京时间` or `Europe/Berlin`.
fn offset_in(text: &str, local: NaiveDateTime) -> Option<TimeDelta> {
    stated_offset(text).or_else(|| {
        let text = to_half_width(text);
        let after_label = text.split_once(':').map(|(_, rest)| rest);
        let mut parts = text
            .split(['(', ')', '[', ']', ','])
            .chain(after_label)
            .chain(text.split(' '));
        parts.find_map(|part| zones::Zone::parse(part)?.offset_at(local))
    })
}

/// The zone that these lines state, the last first.
pub(super) fn zone_line(lines: &[String]) -> Option<&String> {
    let is_labelled = |line: &&String| Tokens::of(&line.replace(' ', "")).has(ZONE.trim_end_matches("|offset"));
    let mut lines = lines.iter().rev();
    lines
        .clone()
        .find(is_labelled)
        .or_else(|| lines.find(|line| stated_offset(line).is_some()))
}

/// Each row's time in seconds since 1970. The nearest statement of a zone counts: cell, row, title, line above.
pub(super) fn times(
    table: &Table<'_>,
    zone_line: &str,
    setting: LoggerSetting<'_>,
    report: &mut LoggerFileReport,
) -> Result<Vec<Option<i64>>> {
    let (dates, columns): (Vec<_>, Vec<_>) = table.rows.iter().map(|row| table.time_of(row).unzip()).unzip();
    let locals = local_times(&dates, setting.now);
    let first = locals.iter().flatten().min().copied().unwrap_or_default();
    let chosen = setting.zone.map(|zone| {
        let offset = stated_offset(&format!("UTC{zone}")).filter(|_| zone.starts_with(['+', '-']));
        offset.ok_or_else(|| ErrorCode::TemperatureZone.at("zone").with("value", zone))
    });
    // Only the titles up to the time column in use count, since a further column of times may be in another zone.
    let used = columns.iter().flatten().min().copied().unwrap_or_default();
    let titles = table.columns(Role::Time).filter(|column| *column <= used);
    let mut texts = titles.map(|column| table.titles[column].as_str()).chain([zone_line]);
    let stated = chosen
        .transpose()?
        .or_else(|| texts.find_map(|text| offset_in(text, first)));
    // A logger's clock does not follow summer time or the journey. Without a stated zone, the offset at the shipment's
    // origin at the first reading holds for all rows.
    let common = stated.unwrap_or_else(|| first - zones::to_utc(first, setting.origin).0);
    let zone_column = table.columns(Role::Zone).next();
    let time = |((row, date), local): ((&Vec<Cell>, Option<ParsedDate>), Option<NaiveDateTime>)| {
        let local = local?;
        let zone = zone_column.map_or("", |column| text_at(row, column));
        let own = date?
            .offset
            .or_else(|| zone_column.and_then(|_| offset_in(zone, local)));
        if own.is_none() {
            report.zone.get_or_insert_with(|| zones::offset_text(common));
            // The zone is a guess if the file states none, or if the row names one that was not understood.
            report.zone_assumed |= setting.zone.is_none() && (stated.is_none() || !zone.is_empty());
        }
        Some(local.and_utc().timestamp() - own.unwrap_or(common).num_seconds())
    };
    Ok(table.rows.iter().zip(dates).zip(locals).map(time).collect())
}
