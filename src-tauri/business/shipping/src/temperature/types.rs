//! Types of a shipment's temperature series, limits and excursions. Temperatures are in hundredths of a degree Celsius.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// The range in which goods must stay.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct TemperatureLimits {
    /// The lowest temperature allowed.
    pub min: Option<i32>,
    /// The highest temperature allowed.
    pub max: Option<i32>,
    /// Excursions shorter than this are not listed.
    pub tolerance_minutes: u32,
}

/// A change to our temperature data of a shipment.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct TemperatureInput {
    /// The shipment.
    pub subject: Subject,
    /// A logger's export or an EPCIS document to add.
    pub file: Option<LoggerFile>,
    /// New limits.
    pub limits: Option<TemperatureLimits>,
    /// Ids of our series, or of the file's, to leave out.
    pub remove: Option<Vec<String>>,
}

/// A file with temperature readings.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LoggerFile {
    /// Its name, which names a series without a device.
    pub name: String,
    /// Its content, base64.
    pub content: String,
    /// The offset of the logger's clock, such as `+08:00`; needed for saving if the file states none.
    pub zone: Option<String>,
    /// The unit of readings for which the file states none, or none that is understood.
    pub unit: Option<TemperatureUnit>,
}

/// The unit of a file's readings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum TemperatureUnit {
    /// °C.
    Celsius,
    /// °F.
    Fahrenheit,
    /// K.
    Kelvin,
}

/// The temperature data of a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TemperaturePage {
    /// Ours, or else another party's.
    pub limits: Option<TemperatureLimits>,
    /// Ours, then the other parties'.
    pub series: Vec<TemperatureSeries>,
    /// Whether another party's data has not reached this device.
    pub incomplete: bool,
    /// The firms with a key that read what we save.
    pub readers: Vec<LocalText>,
    /// In a preview, how the file was read.
    pub file: Option<LoggerFileReport>,
}

/// How a logger's file was read.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct LoggerFileReport {
    /// The offset applied to times that state none; null if all do.
    pub zone: Option<String>,
    /// Whether that offset is only the origin's.
    pub zone_assumed: bool,
    /// Readings without a usable time or value.
    pub skipped: u32,
    /// The first five of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub skipped_lines: Option<Vec<String>>,
    /// Up to five columns of numbers that were not taken for temperatures.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unread_columns: Option<Vec<String>>,
    /// The unit applied to readings that state none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unit: Option<TemperatureUnit>,
}

/// The readings of one sensor.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TemperatureSeries {
    /// Identifies it among its author's.
    pub id: String,
    /// The device, or the file and column.
    pub name: String,
    /// The firm that added it; null for ours.
    pub author: Option<LocalText>,
    /// Seconds since 1970 and temperature, oldest first.
    #[ts(type = "Array<[number, number]>")]
    pub readings: Vec<(i64, i32)>,
    /// Oldest first.
    pub excursions: Vec<TemperatureExcursion>,
    /// How many values may hide a further excursion: unreadable or off-scale ones, and periods partly beyond a limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unclear: Option<u32>,
}

/// Consecutive readings beyond one limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct TemperatureExcursion {
    /// The first of them, in seconds since 1970.
    #[ts(type = "number")]
    pub from: i64,
    /// The reading after them, or the last of the series.
    #[ts(type = "number")]
    pub to: i64,
    /// The farthest from the limit.
    pub peak: i32,
    /// Above the upper limit; otherwise below the lower.
    pub too_warm: bool,
}
