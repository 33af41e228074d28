//! Reads temperature series from a data logger's export or from the sensor reports of an EPCIS document.

mod epcis;
mod sheet;

use super::types::LoggerFileReport;
use base::error::{ErrorCode, Result};
use formats::table::raw;
use formats::values::to_half_width;
use std::collections::BTreeMap;
use systems::shared::goods::Place;

/// Maximum readings of a file, and of one firm for one shipment.
pub(crate) const MAX_READINGS: usize = 50_000;
/// Believable temperatures in hundredths of a degree Celsius; loggers write 999.9 or −999 for a fault.
pub(crate) const BELIEVABLE: std::ops::RangeInclusive<i32> = -27_315..=50_000;

/// What decides the times that a file leaves open.
#[derive(Clone, Copy, Default)]
pub struct LoggerClock<'a> {
    /// The offset that the user chose.
    pub zone: Option<&'a str>,
    /// Where the logger was presumably set up.
    pub origin: Option<&'a Place>,
    /// Seconds since 1970.
    pub now: i64,
}

/// The content of a file.
pub struct LoggerData {
    /// Seconds since 1970 and hundredths of a degree Celsius, by device or column; the name may be empty.
    pub series: BTreeMap<String, Vec<(i64, i32)>>,
    /// How it was read.
    pub report: LoggerFileReport,
}

impl LoggerData {
    fn new() -> Self {
        let report = LoggerFileReport {
            zone: None,
            zone_assumed: false,
            skipped: 0,
        };
        Self {
            series: BTreeMap::new(),
            report,
        }
    }

    fn add(&mut self, name: &str, time: Option<i64>, value: Option<i32>) {
        let is_valid = |time: &i64| ledger::Time::from_millis(time.saturating_mul(1000)).is_ok();
        match time.filter(is_valid).zip(value) {
            Some(reading) => self.series.entry(series_name(name)).or_default().push(reading),
            None => self.report.skipped = self.report.skipped.saturating_add(1),
        }
    }
}

#[derive(Clone, Copy)]
enum Scale {
    Celsius,
    Fahrenheit,
    Kelvin,
}

/// `4,5`, `−18.0` or `39.2 °F`, in hundredths of a degree Celsius.
fn parse_temperature(text: &str, scale: Scale) -> Option<i32> {
    let text = to_half_width(text).replace(',', ".").replace('−', "-");
    let number = text.trim_end_matches(['°', 'º', '℃', '℉', 'C', 'F', ' ']);
    let scale = match text[number.len()..].chars().last() {
        Some('F' | '℉') => Scale::Fahrenheit,
        Some('C' | '℃') => Scale::Celsius,
        _ => scale,
    };
    let value = number.trim().parse::<f64>().ok().filter(|value| value.is_finite())?;
    let celsius = match scale {
        Scale::Celsius => value,
        Scale::Fahrenheit => (value - 32.0) / 1.8,
        Scale::Kelvin => value - 273.15,
    };
    Some((celsius * 100.0).round() as i32).filter(|value| BELIEVABLE.contains(value))
}

/// A name as a record may hold it.
pub(crate) fn series_name(text: &str) -> String {
    let short: String = text.chars().take(100).collect();
    raw::clean_cell(&short).text
}

/// Reads a file; each series is sorted by time and not empty.
///
/// # Errors
/// The file is unreadable, or has no readings or too many.
pub fn read(bytes: &[u8], clock: LoggerClock<'_>) -> Result<LoggerData> {
    let mut data = match epcis::read(bytes)? {
        Some(data) => data,
        None => sheet::read(bytes, clock)?,
    };
    for readings in data.series.values_mut() {
        readings.sort_unstable();
        readings.dedup();
    }
    match data.series.values().map(Vec::len).sum::<usize>() {
        0 => Err(ErrorCode::TemperatureNoReadings.at("file")),
        1..=MAX_READINGS => Ok(data),
        _ => Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS)),
    }
}
