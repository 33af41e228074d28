//! Reads temperature series from a data logger's export or from the sensor reports of an EPCIS document.

mod clock;
mod epcis;
mod layout;
mod sheet;
mod words;

use super::types::{LoggerFileReport, TemperatureUnit};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use formats::table::raw;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::goods::Place;

/// Maximum readings of a file, and of one firm for one shipment.
pub(crate) const MAX_READINGS: usize = 50_000;
/// Believable temperatures in hundredths of a degree Celsius; loggers write 999.9 or −999 for a fault.
pub(crate) const BELIEVABLE: std::ops::RangeInclusive<i32> = -27_315..=50_000;
/// Lines and columns that a report quotes.
const MAX_QUOTED: usize = 5;
/// Readings of one moment that differ by more than two degrees are of two sensors.
const SAME_SENSOR: i32 = 200;

/// What decides the times and the unit that a file leaves open.
#[derive(Clone, Copy, Default)]
pub struct LoggerSetting<'a> {
    /// The offset that the user chose.
    pub zone: Option<&'a str>,
    /// The unit that the user chose.
    pub unit: Option<TemperatureUnit>,
    /// Where the logger was presumably set up.
    pub origin: Option<&'a Place>,
    /// Seconds since 1970.
    pub now: i64,
}

/// A span of time of which only the extremes are known. The series also has them as readings at its two ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Period {
    pub(super) from: i64,
    pub(super) to: i64,
    pub(super) min: i32,
    pub(super) max: i32,
}

/// What one sensor has measured.
#[derive(Default)]
pub struct Series {
    /// Seconds since 1970 and hundredths of a degree Celsius.
    pub readings: Vec<(i64, i32)>,
    pub(super) periods: Vec<Period>,
    /// How many of its values may hide an excursion.
    pub(super) unclear: u32,
}

impl Series {
    fn span(&self) -> Option<(i64, i64)> {
        Some((self.readings.iter().min()?.0, self.readings.iter().max()?.0))
    }
}

/// The content of a file.
#[derive(Default)]
pub struct LoggerData {
    /// By device or column; the name may be empty.
    pub series: BTreeMap<String, Series>,
    /// How it was read.
    pub report: LoggerFileReport,
}

fn quote(list: &mut Option<Vec<String>>, text: &str) {
    let list = list.get_or_insert_default();
    let text = series_name(text);
    if list.len() < MAX_QUOTED && !list.contains(&text) {
        list.push(text);
    }
}

impl LoggerData {
    /// Adds a reading, or notes that its source was not understood.
    fn add(&mut self, name: &str, reading: Option<(i64, i32)>, source: impl FnOnce() -> String) -> &mut Series {
        let reading = reading.filter(|(time, _)| ledger::Time::from_millis(time.saturating_mul(1000)).is_ok());
        if reading.is_none() {
            self.note_skipped(&source());
        }
        let name = Some(name.trim()).filter(|name| !name.is_empty()).map(series_name);
        let series = self.series.entry(name.unwrap_or_default()).or_default();
        series.readings.extend(reading);
        series.unclear += u32::from(reading.is_none());
        series
    }

    /// Sorts the readings, drops repeated ones, and counts the rest.
    fn count_within_limit(&mut self) -> Result<usize> {
        let mut count = 0;
        for series in self.series.values_mut() {
            series.readings.sort_unstable();
            series.readings.dedup();
            count += series.readings.len();
        }
        if count > MAX_READINGS {
            return Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS));
        }
        Ok(count)
    }

    fn note_skipped(&mut self, source: &str) {
        self.report.skipped = self.report.skipped.saturating_add(1);
        quote(&mut self.report.skipped_lines, source);
    }

    fn note_column(&mut self, title: &str) {
        quote(&mut self.report.unread_columns, title);
    }
}

/// A name as a record may hold it.
pub(crate) fn series_name(text: &str) -> String {
    let short: String = text.trim().chars().take(100).collect();
    raw::clean_cell(&short).text
}

/// Reads a file; each series is sorted by time and not empty.
///
/// # Errors
/// The file is unreadable, or has no readings or too many.
pub fn read(bytes: &[u8], setting: LoggerSetting<'_>) -> Result<LoggerData> {
    let (mut data, is_epcis) = match epcis::read(bytes)? {
        Some(data) => (data, true),
        None => (sheet::read(bytes, setting)?, false),
    };
    // A sensor without any readable value gets no series, so its unclear values are counted in every other series.
    let silent = data.series.values().filter(|series| series.readings.is_empty());
    let lost: u32 = silent.map(|series| series.unclear).sum();
    data.series.retain(|_, series| !series.readings.is_empty());
    if data.count_within_limit()? == 0 {
        return Err(ErrorCode::TemperatureNoReadings.at("file"));
    }
    for series in data.series.values_mut() {
        series.periods.sort_unstable();
        series.periods.dedup();
        series.unclear += lost;
        // EPCIS names its sensors, but a table may mix two in one column.
        if !is_epcis {
            let neighbours = series.readings.iter().zip(series.readings.iter().skip(1));
            let of_two_sensors =
                neighbours.filter(|((time, value), (next_time, next))| time == next_time && next - value > SAME_SENSOR);
            series.unclear += saturating_u32(of_two_sensors.count() as u64);
        }
    }
    Ok(data)
}
