//! Reads a logger's table: a header with time and temperature columns, below any lines about the device.

use super::{LoggerClock, LoggerData, MAX_READINGS, Scale, parse_temperature};
use base::error::{ErrorCode, Result};
use chrono::{NaiveDateTime, TimeDelta};
use formats::dates::{self, DateOrder, ParsedDate};
use formats::table::{Cell, raw};
use formats::values::to_half_width;
use formats::zones;

const TIME_WORDS: &str = "time|date|zeit|datum|时间|日期";
const TEMPERATURE_WORDS: &str = "temp|温度|°c|ºc|℃|°f|℉|celsius|fahrenheit";
/// Columns in degrees that are not measurements of the cargo.
const OTHER_WORDS: &str = "limit|alarm|setpoint|set point|dew|grenz|soll|taupunkt|上限|下限|报警|设定|露点";
const FAHRENHEIT_WORDS: &str = "°f|ºf|℉|fahrenheit|(f)|[f]";
const CELSIUS_WORDS: &str = "°c|ºc|℃|celsius|(c)|[c]";
/// Rows searched for the header.
const MAX_PREAMBLE_ROWS: usize = 200;

fn mentions(cell: &Cell, words: &str) -> bool {
    let text = to_half_width(&cell.text).to_lowercase();
    words.split('|').any(|word| text.contains(word))
}

struct Columns {
    times: Vec<usize>,
    temperatures: Vec<usize>,
}

impl Columns {
    fn from_header(header: &[Cell]) -> Option<Self> {
        let find = |wanted: &dyn Fn(&Cell) -> bool| -> Vec<usize> {
            (0..header.len()).filter(|column| wanted(&header[*column])).collect()
        };
        let is_temperature = |cell: &Cell| mentions(cell, TEMPERATURE_WORDS) && !mentions(cell, "zeitstempel");
        let columns = Self {
            times: find(&|cell| mentions(cell, TIME_WORDS) && !is_temperature(cell)),
            temperatures: find(&|cell| is_temperature(cell) && !mentions(cell, OTHER_WORDS)),
        };
        (!columns.times.is_empty() && !columns.temperatures.is_empty()).then_some(columns)
    }

    /// A row's time, from one column, or from one for the day and one for the time of day.
    fn time_of(&self, row: &[Cell]) -> Option<ParsedDate> {
        let texts = self.times.iter().filter_map(|column| row.get(*column));
        let texts: Vec<&str> = texts.map(|cell| cell.text.as_str()).collect();
        let parse = |text: &str| dates::parse_cell(&Cell::from_text(text)).filter(|date| date.has_year);
        let whole = texts
            .iter()
            .filter(|text| text.contains(':'))
            .find_map(|text| parse(text));
        whole.or_else(|| match texts[..] {
            // A spreadsheet gives a time of day the date on which its calendar begins.
            [day, time, ..] if time.starts_with("1899-") => parse(&format!("{day}{}", time.get(10..)?)),
            [day, time, ..] if time.contains(':') => parse(&format!("{day} {time}")),
            [day] => parse(day),
            _ => None,
        })
    }
}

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

/// The times as written. A log is continuous, so where day and month are ambiguous the shortest reading is right; of
/// equally short ones, the nearest to today.
fn local_times(dates: &[Option<ParsedDate>], now: i64) -> Vec<Option<NaiveDateTime>> {
    let readings = [DateOrder::Dmy, DateOrder::Mdy, DateOrder::Ymd].map(|order| {
        let local = |date: &ParsedDate| Some(date.day(&[order])?.and_time(date.time.unwrap_or_default()));
        dates.iter().map(|date| local(date.as_ref()?)).collect::<Vec<_>>()
    });
    let best = readings.into_iter().min_by_key(|times| {
        let seconds = || times.iter().flatten().map(|time| time.and_utc().timestamp());
        let (first, last) = (seconds().min().unwrap_or(0), seconds().max().unwrap_or(0));
        (times.len() - seconds().count(), last - first, (now - last).abs())
    });
    best.unwrap_or_default()
}

fn read_table(rows: &[Vec<Cell>], header: usize, columns: &Columns, clock: LoggerClock<'_>) -> Result<LoggerData> {
    let (top, body) = rows.split_at(header + 1);
    if body.len() > MAX_READINGS {
        return Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS));
    }
    let dates: Vec<Option<ParsedDate>> = body.iter().map(|row| columns.time_of(row)).collect();
    let times = local_times(&dates, clock.now);
    // The header is nearest to the data, so it is asked first.
    let above = || top.iter().rev().flatten();
    let stated = match clock.zone {
        Some(zone) => {
            let unknown = || ErrorCode::TemperatureZone.at("zone").with("value", zone);
            let offset = stated_offset(&format!("UTC{zone}")).filter(|_| zone.starts_with(['+', '-']));
            Some(offset.ok_or_else(unknown)?)
        }
        None => above().find_map(|cell| stated_offset(&cell.text)),
    };
    // A logger's clock does not follow summer time or the journey.
    let at_origin = |first: &NaiveDateTime| *first - zones::to_utc(*first, clock.origin).0;
    let offset = stated.or_else(|| times.iter().flatten().min().map(at_origin));
    let (offset, mut data) = (offset.unwrap_or_default(), LoggerData::new());
    if dates.iter().flatten().any(|date| date.offset.is_none()) {
        data.report.zone = Some(zones::offset_text(offset));
        data.report.zone_assumed = stated.is_none();
    }
    for column in &columns.temperatures {
        let title = &top[header][*column];
        let mut cells = std::iter::once(title).chain(above());
        let scale = match cells.find(|cell| mentions(cell, FAHRENHEIT_WORDS) || mentions(cell, CELSIUS_WORDS)) {
            Some(cell) if mentions(cell, FAHRENHEIT_WORDS) => Scale::Fahrenheit,
            _ => Scale::Celsius,
        };
        let name = if columns.temperatures.len() > 1 {
            title.text.as_str()
        } else {
            ""
        };
        for ((row, date), time) in body.iter().zip(&dates).zip(&times) {
            let offset = date.as_ref().and_then(|date| date.offset).unwrap_or(offset);
            data.add(
                name,
                time.map(|time| time.and_utc().timestamp() - offset.num_seconds()),
                row.get(*column).and_then(|cell| parse_temperature(&cell.text, scale)),
            );
        }
    }
    Ok(data)
}

/// Reads the first sheet that has a header with readings right below it.
pub(super) fn read(bytes: &[u8], clock: LoggerClock<'_>) -> Result<LoggerData> {
    for rows in raw::read_sheets(bytes, 4 * MAX_READINGS)? {
        // A summary above the table may name a time and a temperature too, so the last header counts.
        let mut candidates = rows.iter().enumerate().take(MAX_PREAMBLE_ROWS).rev();
        let found = candidates.find_map(|(header, row)| {
            let columns = Columns::from_header(row)?;
            let mut below = rows.iter().skip(header + 1).take(3);
            below
                .any(|row| columns.time_of(row).is_some())
                .then_some((header, columns))
        });
        if let Some((header, columns)) = found {
            return read_table(&rows, header, &columns, clock);
        }
    }
    Ok(LoggerData::new())
}
