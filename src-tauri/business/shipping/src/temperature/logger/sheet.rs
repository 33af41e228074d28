//! Reads a logger's tables into series, one for each device and channel, and accounts for every row. A *channel* is a
//! column of temperatures, and the *preamble* is the text above a table, which may state unit, time zone and device.

use super::layout::{self, DEVICE, Role, Table, line, text_at};
use super::words::{OTHER_MEASURES, Reading, TEMPERATURE, Tokens, UNIT, hundredths};
use super::{LoggerData, LoggerSetting, MAX_READINGS, clock, series_name};
use crate::temperature::types::TemperatureUnit;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::table::{Cell, raw};
use std::collections::{BTreeMap, BTreeSet};

/// The lines of a summary below a table.
const STATISTICS: &str = "min|max|minim|maxim|avg|average|mean|mkt|total|mittel|durchschnitt|最高|最低|最大|最小|平均";
/// What a logger notes beside a value that it has not measured.
const FAULTS: &str = "err|error|fault|invalid|bad|fehler|ungültig|defekt|故障|无效";
/// The readings are counted after this many, so that the rest of an oversized table is not interpreted.
const COUNT_INTERVAL: usize = MAX_READINGS + 1;

/// A unit as a text states it.
#[derive(Clone)]
enum Stated {
    Unit(TemperatureUnit),
    Unclear(String),
}

impl Stated {
    fn agreed(units: &[TemperatureUnit], text: &str) -> Option<Self> {
        let first = *units.first()?;
        let agree = units.iter().all(|unit| *unit == first);
        Some(if agree {
            Self::Unit(first)
        } else {
            Self::Unclear(text.to_owned())
        })
    }
}

/// What the lines above a table say. It holds for later tables until they say otherwise.
#[derive(Default)]
struct Preamble {
    unit: Option<Stated>,
    zone: String,
    device: String,
}

impl Preamble {
    fn update(&mut self, lines: &[String]) {
        let read = Vec::from_iter(lines.iter().map(|line| (Tokens::of(line), line.as_str())));
        let in_lines = |topic: Option<&str>, after: &str| {
            let lines = read
                .iter()
                .filter(|(tokens, _)| topic.is_none_or(|topic| tokens.has(topic)));
            let lines = lines.map(|(tokens, line)| (tokens.units(after), *line));
            let (units, lines): (Vec<_>, Vec<_>) = lines.filter(|(units, _)| !units.is_empty()).unzip();
            Stated::agreed(&units.concat(), &lines.join("; "))
        };
        // A line about the unit goes first, then a unit anywhere, then that of a temperature or an alarm limit.
        let unit = in_lines(Some(UNIT), &format!("{UNIT}|(|["))
            .or_else(|| in_lines(None, ""))
            .or_else(|| {
                in_lines(
                    Some("temperatur|温度|alarm|limit|grenz|max|min"),
                    &format!("{TEMPERATURE}|in|(|[|0"),
                )
            });
        self.unit = unit.or(self.unit.take());
        if let Some(zone) = clock::zone_line(lines) {
            self.zone.clone_from(zone);
        }
        let devices = Vec::from_iter(
            read.iter()
                .filter(|(tokens, _)| tokens.has(DEVICE))
                .map(|(_, line)| *line),
        );
        if !devices.is_empty() {
            self.device = devices.join(", ");
        }
    }
}

/// A column of temperatures.
struct Channel {
    column: usize,
    unit_column: Option<usize>,
    /// By its title, or else by the lines above.
    unit: Option<Stated>,
    /// What the values are divided by: 10 if they are tenths of a degree.
    steps: f64,
}

impl Channel {
    fn new(table: &Table<'_>, column: usize, preamble: &Preamble) -> Self {
        let title = &table.titles[column];
        let cells = |column: usize| table.rows.iter().map(move |row| text_at(row, column));
        let tokens = Tokens::of(title);
        // Among `Probe A` and `Probe B`, the C of `Probe C` is no unit, so a unit counts only in brackets.
        let are_lettered = table.titles.iter().any(|title| title.ends_with(" B"));
        let after = if are_lettered {
            "(|[".to_owned()
        } else {
            format!("{TEMPERATURE}|{UNIT}|value|wert|t|in|(|[|/|0")
        };
        let own = Stated::agreed(&tokens.units(&after), title);
        let own = own.or_else(|| tokens.has_foreign_unit().then(|| Stated::Unclear(title.clone())));
        let is_its_unit = |tokens: Tokens| {
            tokens.as_unit().is_some() || (own.is_none() && !tokens.0.is_empty() && !tokens.has(OTHER_MEASURES))
        };
        let units = table
            .columns(Role::Unit)
            .filter(|unit| cells(*unit).map(Tokens::of).any(is_its_unit));
        Self {
            column,
            unit_column: units.min_by_key(|unit| (unit.abs_diff(column), *unit < column)),
            unit: own.or_else(|| preamble.unit.clone()),
            // With fractions in its cells, the title states a resolution.
            steps: Some(tokens.steps())
                .filter(|steps| *steps > 1.0 && !cells(column).any(|text| text.contains(['.', ','])))
                .unwrap_or(1.0),
        }
    }

    fn reading(&self, row: &[Cell], width: usize) -> Option<Reading> {
        // A decimal comma without quotes makes one cell more than the header has.
        match (text_at(row, self.column), text_at(row, width)) {
            (whole, part) if self.column + 1 == width && part.parse::<u32>().is_ok() && !whole.contains('.') => {
                Reading::parse(&format!("{whole}.{part}"))
            }
            (text, _) => Reading::parse(text),
        }
    }
}

/// The columns of temperatures. Other columns of numbers that may be such are named in the report.
fn channels(table: &Table<'_>, preamble: &Preamble, data: &mut LoggerData) -> Vec<Channel> {
    let of = |role| table.columns(role).map(|column| Channel::new(table, column, preamble));
    let mut channels = Vec::from_iter(of(Role::Temperature));
    let number = |row: &Vec<Cell>, column| text_at(row, column).parse::<usize>().ok();
    let counts_rows = |column| {
        (1..)
            .zip(table.rows)
            .take(5)
            .all(|(at, row)| number(row, column) == Some(at))
    };
    // Less certain columns are read only if no surer one exists, and never one that numbers the rows.
    for role in [Role::Value, Role::Numbers] {
        let is_needed = channels.is_empty();
        for channel in of(role).filter(|channel| !counts_rows(channel.column)) {
            let has_other_unit = channel.unit_column.is_none() && table.columns(Role::Unit).next().is_some();
            let is_likely = channel.unit.is_some() || channel.unit_column.is_some() || role == Role::Value;
            if is_needed && is_likely && !has_other_unit {
                channels.push(channel);
            } else {
                data.note_column(&table.titles[channel.column]);
            }
        }
    }
    channels
}

/// Each row's device. A column names devices if its title says so, or if a few values take turns in it: a status or
/// a place changes seldom, and must not cut an excursion into pieces.
fn devices(table: &Table<'_>, times: &[Option<i64>]) -> Vec<String> {
    let mut order = Vec::from_iter((0..times.len()).filter(|at| times[*at].is_some()));
    order.order_by_key(|at| times[*at]);
    let has_ties = order.windows(2).any(|pair| times[pair[0]] == times[pair[1]]);
    let mut names = vec![String::new(); times.len()];
    let mut count = 1;
    let distinct = |names: &[String]| BTreeSet::from_iter(order.iter().map(|at| &names[*at])).len();
    for role in [Role::Device, Role::Label] {
        for column in table.columns(role) {
            // A name may stand only in the first of its rows.
            let mut last = "";
            let longer = Vec::from_iter(table.rows.iter().zip(&names).map(|(row, name)| {
                last = Some(text_at(row, column))
                    .filter(|text| !text.is_empty())
                    .unwrap_or(last);
                format!("{name} {last}").trim().to_owned()
            }));
            let mut previous = BTreeMap::new();
            let mut turns = 0;
            for at in &order {
                let before = previous.insert(&names[*at], &longer[*at]);
                if before.is_some_and(|before| *before != longer[*at]) {
                    turns += 1;
                }
            }
            let found = distinct(&longer);
            // Devices that log at the same moments are plain to see, so fewer changes of name suffice.
            let needed = if has_ties { order.len() / 4 } else { order.len() * 2 / 3 };
            let takes_turns = found * 2 <= order.len() && turns > needed.max(found);
            // Under a device's title, a column with another small number in each row only counts the rows.
            let names_devices = role == Role::Device && (found < order.len() || last.parse::<u16>().is_err());
            if found > count && (takes_turns || names_devices) {
                names = longer;
                count = found;
            }
        }
    }
    names
}

/// What a row's other cells say about its value.
fn remarks(table: &Table<'_>, row: &[Cell]) -> Tokens {
    let columns = [Role::Label, Role::Other, Role::Device]
        .into_iter()
        .flat_map(|role| table.columns(role));
    let texts = columns
        .map(|column| text_at(row, column))
        .filter(|text| text.starts_with(char::is_alphabetic));
    let affirmed = texts.map(Tokens::of).filter(|tokens| !tokens.has("no|kein|无故障"));
    Tokens(affirmed.flat_map(|tokens| tokens.0).collect())
}

/// Adds each row of each channel as a reading, or notes it as skipped.
fn read_table(table: &Table<'_>, preamble: &Preamble, setting: LoggerSetting<'_>, data: &mut LoggerData) -> Result<()> {
    let times = clock::times(table, &preamble.zone, setting, &mut data.report)?;
    let channels = channels(table, preamble, data);
    let devices = devices(table, &times);
    let holds_any_measure = table.columns(Role::Temperature).next().is_none();
    let mut added = 0_usize;
    for channel in &channels {
        let title = &table.titles[channel.column];
        // The title tells channels apart, with the column's number if several have the same.
        let namesakes = channels.iter().filter(|other| table.titles[other.column] == *title);
        let title = match namesakes.count() {
            _ if channels.len() == 1 => String::new(),
            1 => title.clone(),
            _ => format!("{title} {}", channel.column + 1),
        };
        let mut stated = channel.unit.clone();
        for ((row, time), device) in table.rows.iter().zip(&times).zip(&devices) {
            let name = format!("{device} {title}");
            let remarks = remarks(table, row);
            let unit_text = channel
                .unit_column
                .map(|column| text_at(row, column))
                .filter(|text| !text.is_empty());
            // Whether the row holds another measure, such as humidity. A unit in a row holds for the rows below too.
            let is_other = match unit_text.map(|text| (Tokens::of(text), text)) {
                Some((tokens, _)) if tokens.has(OTHER_MEASURES) => true,
                Some((tokens, text)) => {
                    stated = Some(
                        tokens
                            .as_unit()
                            .map_or_else(|| Stated::Unclear(text.to_owned()), Stated::Unit),
                    );
                    false
                }
                None => holds_any_measure && remarks.has(OTHER_MEASURES) && !remarks.has(TEMPERATURE),
            };
            let is_empty = text_at(row, channel.column).is_empty() && !remarks.has(FAULTS);
            if is_other || is_empty || (time.is_none() && Tokens::of(&line(row)).has(STATISTICS)) {
                data.note_skipped(&line(row));
                continue;
            }
            let Some(reading) = channel.reading(row, table.titles.len()).filter(|_| time.is_some()) else {
                data.add(&name, None, || line(row));
                continue;
            };
            // The cell's unit goes first, then the file's, then the user's. Celsius is assumed only if the file is
            // silent.
            let unit = match (reading.unit, &stated, setting.unit) {
                (Some(unit), ..) | (None, &Some(Stated::Unit(unit)), _) => unit,
                (None, Some(Stated::Unclear(text)), None) => {
                    return Err(ErrorCode::TemperatureUnit.at("unit").with("value", series_name(text)));
                }
                (None, _, chosen) => *data.report.unit.insert(chosen.unwrap_or(TemperatureUnit::Celsius)),
            };
            stated = stated.or(reading.unit.map(Stated::Unit));
            let value = hundredths(reading.number / channel.steps, unit);
            let series = data.add(&name, time.zip(value), || line(row));
            series.unclear += u32::from(value.is_some() && (reading.is_off_scale || remarks.has(FAULTS)));
            added += 1;
            if added.is_multiple_of(COUNT_INTERVAL) {
                data.count_within_limit()?;
            }
        }
    }
    Ok(())
}

pub(super) fn read(bytes: &[u8], setting: LoggerSetting<'_>) -> Result<LoggerData> {
    let sheets = raw::read_sheets(bytes, 4 * MAX_READINGS)?;
    if sheets.iter().map(Vec::len).sum::<usize>() >= 4 * MAX_READINGS {
        return Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS));
    }
    let tables = layout::tables(&sheets);
    let has_log = tables.iter().any(|table| !table.is_summary());
    let mut data = LoggerData::default();
    let mut preamble = Preamble::default();
    let mut parts = Vec::new();
    for table in &tables {
        preamble.update(&table.preamble);
        // A summary only repeats values of the log, but may state its unit or zone.
        if has_log && table.is_summary() {
            preamble.update(&table.titles);
            table.rows.iter().for_each(|row| data.note_skipped(&line(row)));
            continue;
        }
        read_table(table, &preamble, setting, &mut data)?;
        parts.push((preamble.device.clone(), std::mem::take(&mut data.series)));
    }
    let has_devices = parts.windows(2).any(|pair| pair[0].0 != pair[1].0);
    for (number, (device, series)) in (1..).zip(parts) {
        for (name, part) in series {
            let mut name = if has_devices { format!("{name} {device}") } else { name };
            // A table that goes on where another ends is its next page; one of the same hours is another logger.
            let known = data.series.get(&series_name(&name));
            let spans = known.and_then(|known| known.span()).zip(part.span());
            if spans.is_some_and(|((known_from, known_to), (from, to))| known_from < to && from < known_to) {
                name = format!("#{number} {name}");
            }
            let whole = data.series.entry(series_name(&name)).or_default();
            whole.readings.extend(part.readings);
            whole.unclear += part.unclear;
        }
    }
    Ok(data)
}
