//! Finds the tables in a logger's file, and what each of their columns holds.

use super::words::{OTHER_MEASURES, Reading, TEMPERATURE, Tokens, UNIT};
use formats::dates::{self, ParsedDate};
use formats::table::Cell;

// Keywords of column titles in English, German and Chinese, separated by `|`.
const TIME: &str = "time|date|zeit|datum|utc|gmt|时间|時間|日期|时刻";
pub(super) const ZONE: &str = "timezone|zeitzone|时区|時區|tz|offset";
pub(super) const DEVICE: &str = "logger|device|sensor|serial|sn|probe|channel|ch|gerät|serien|fühler|kanal|messstelle|设备|记录仪|仪器|传感器|探头|通道|序列号|测点";
/// Columns that may be in degrees, but are not measurements of the cargo.
const SETTINGS: &str = "limit|alarm|set|setpoint|threshold|mkt|status|grenz|soll|上限|下限|报警|设定|状态";
const COUNTERS: &str = "no|nr|id|index|number|nummer|序号|编号|lat|lon|lng|latitude|longitude|经度|纬度";
const VALUE: &str = "value|reading|wert|数值|读数|测量值|值|t|supply|return|ambient|zuluft|rückluft|送风|回风";
/// The times of a summary or of a list of alarms.
const SUMMARY: &str = "start|stop|end|first|last|beginn|ende|开始|结束";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Time,
    Zone,
    Temperature,
    Unit,
    Device,
    /// Numbers under a title that may name a temperature: `Value`, `Probe 2`.
    Value,
    /// Numbers under an unknown title.
    Numbers,
    /// Anything that may tell series apart.
    Label,
    Other,
}

/// A header with the rows below it.
pub(super) struct Table<'a> {
    /// The lines above it since the last table.
    pub(super) preamble: Vec<String>,
    pub(super) titles: Vec<String>,
    roles: Vec<Role>,
    pub(super) rows: &'a [Vec<Cell>],
}

pub(super) fn text_at(row: &[Cell], column: usize) -> &str {
    row.get(column).map_or("", |cell| cell.text.as_str())
}

pub(super) fn line(row: &[Cell]) -> String {
    Vec::from_iter(row.iter().map(|cell| cell.text.as_str()))
        .join(" ")
        .trim()
        .to_owned()
}

/// Whether a row has a date, and so is no header. A date has at least four digits and a separator.
fn is_dated(row: &[Cell]) -> bool {
    let may_be_date = |text: &str| (4..text.len()).contains(&text.bytes().filter(u8::is_ascii_digit).count());
    let mut cells = row.iter().filter(|cell| may_be_date(&cell.text));
    cells.any(|cell| dates::parse_cell(cell).is_some_and(|date| date.has_year))
}

/// Guesses what a column holds from its title and its first cells. The first rule in `roles` that applies wins.
fn role(title: &str, cells: &[&str]) -> Role {
    let tokens = Tokens::of(
        &title
            .to_lowercase()
            .replace("stempel", "")
            .replace("time zone", "timezone"),
    );
    let readings = Vec::from_iter(cells.iter().filter_map(|text| Reading::parse(text)));
    let has_numbers = readings.len() * 2 > cells.len();
    let has_fractions = has_numbers && cells.iter().any(|text| text.contains(['.', ',']));
    let has_unit = !Tokens::of(title).units("(|[").is_empty()
        || readings.iter().any(|reading| reading.unit.is_some() && has_fractions);
    let is_unit = |text: &&str| text.len() > 1 && Tokens::of(text).as_unit().is_some();
    // A title such as `Probe 2` or `Sensor A` names one channel of values, and not a column of device names.
    let is_numbered = tokens.0.last().is_some_and(|last| last.len() == 1) && !tokens.has("/");
    let is_measured = tokens.has(TEMPERATURE) || has_unit;
    let roles = [
        (
            Role::Zone,
            tokens.has(ZONE) && !is_measured && !cells.iter().any(|text| is_dated(&[Cell::from_text(text)])),
        ),
        (
            Role::Unit,
            cells.iter().any(is_unit) || (tokens.has(UNIT) && !tokens.has(COUNTERS) && !has_numbers),
        ),
        (Role::Time, tokens.has(TIME) && !is_measured),
        (
            Role::Other,
            tokens.has(SETTINGS) || tokens.has("dew|dewpoint|taupunkt|露点"),
        ),
        (
            Role::Device,
            tokens.has(DEVICE)
                && !has_unit
                && !has_fractions
                && (tokens.has(COUNTERS) || (!has_numbers && !is_numbered)),
        ),
        (Role::Temperature, is_measured),
        (Role::Other, tokens.has(OTHER_MEASURES)),
        (Role::Label, tokens.has(COUNTERS) || tokens.0.is_empty() || !has_numbers),
        (
            Role::Value,
            tokens.has(VALUE) || (tokens.has(DEVICE) && (is_numbered || has_fractions)),
        ),
        (Role::Device, tokens.has(DEVICE)),
    ];
    roles
        .iter()
        .find(|(_, applies)| *applies)
        .map_or(Role::Numbers, |(role, _)| *role)
}

impl<'a> Table<'a> {
    /// The table that begins with the first of these rows, and runs to their end. None unless that row names a time,
    /// some column holds numbers, and one of the first three rows below has a time.
    fn at(rows: &'a [Vec<Cell>]) -> Option<Self> {
        let (header, mut rows) = rows.split_first()?;
        let names_time = |cell: &Cell| {
            !cell.text.starts_with(|c: char| c.is_ascii_digit() || c == '-') && Tokens::of(&cell.text).has(TIME)
        };
        if header.len() < 2 || !header.iter().any(names_time) || is_dated(header) {
            return None;
        }
        let mut titles = Vec::from_iter(header.iter().map(|cell| cell.text.clone()));
        let (below, rest) = rows.split_first()?;
        // A second header row may hold the units.
        if !is_dated(below) && below.iter().any(|cell| Tokens::of(&cell.text).as_unit().is_some()) {
            let units = titles.iter_mut().zip(below).filter(|(_, cell)| !cell.text.is_empty());
            units.for_each(|(title, cell)| *title = format!("{title} ({})", cell.text));
            rows = rest;
        }
        let role_of = |(column, title): (usize, &String)| {
            let cells = rows
                .iter()
                .take(30)
                .filter(|row| is_dated(row))
                .map(|row| text_at(row, column));
            role(title, &Vec::from_iter(cells.filter(|text| !text.is_empty())))
        };
        let roles: Vec<Role> = titles.iter().enumerate().map(role_of).collect();
        let has_values = [Role::Temperature, Role::Value, Role::Numbers]
            .iter()
            .any(|role| roles.contains(role));
        let table = Self {
            preamble: Vec::new(),
            titles,
            roles,
            rows,
        };
        (has_values && rows.iter().take(3).any(|row| table.time_of(row).is_some())).then_some(table)
    }

    pub(super) fn columns(&self, role: Role) -> impl Iterator<Item = usize> + '_ {
        (0..self.roles.len()).filter(move |column| self.roles[*column] == role)
    }

    /// A row's time and its column: one for both, or one for the day and one for the time of day.
    pub(super) fn time_of(&self, row: &[Cell]) -> Option<(ParsedDate, usize)> {
        let texts = Vec::from_iter(self.columns(Role::Time).map(|column| (text_at(row, column), column)));
        let parse = |text: &str, column: usize| {
            let date = dates::parse_cell(&Cell::from_text(text)).filter(|date| date.has_year)?;
            Some((date, column))
        };
        let mut with_time = texts
            .iter()
            .filter(|(text, _)| text.contains(':') && !text.starts_with("1899-"));
        with_time
            .find_map(|(text, column)| parse(text, *column))
            .or_else(|| match texts[..] {
                // A spreadsheet gives a time of day the date on which its calendar begins.
                [(day, _), (time, column), ..] if time.starts_with("1899-") => {
                    parse(&format!("{day}{}", time.get(10..)?), column)
                }
                [(day, _), (time, column), ..] | [(time, column), (day, _), ..] if time.contains(':') => {
                    parse(&format!("{day} {time}"), column)
                }
                [(day, column)] => parse(day, column),
                _ => None,
            })
    }

    pub(super) fn is_summary(&self) -> bool {
        self.columns(Role::Time)
            .any(|column| Tokens::of(&self.titles[column]).has(SUMMARY))
    }
}

/// The tables of all sheets. A file has several if it holds several loggers, or repeats its header on each page.
pub(super) fn tables(sheets: &[Vec<Vec<Cell>>]) -> Vec<Table<'_>> {
    const MAX_PREAMBLE_ROWS: usize = 200;
    let mut tables = Vec::new();
    let mut carried_over = Vec::new();
    for rows in sheets {
        // From the end, so that a line just above a header is not taken for one.
        let mut found = Vec::<Table<'_>>::new();
        let mut end = rows.len();
        let lines = |rows: &[Vec<Cell>]| Vec::from_iter(rows.iter().take(MAX_PREAMBLE_ROWS).map(|row| line(row)));
        for at in (0..rows.len()).rev() {
            let Some(mut table) = Table::at(&rows[at..end]) else {
                continue;
            };
            if let Some(next) = found.last_mut() {
                let last = table.rows.iter().rposition(|row| table.time_of(row).is_some());
                let (own, between) = table.rows.split_at(last.map_or(0, |last| last + 1));
                (table.rows, next.preamble) = (own, lines(between));
            }
            found.push(table);
            end = at;
        }
        // A sheet without a table may describe the device.
        carried_over.extend(lines(&rows[..end]));
        if let Some(first) = found.last_mut() {
            first.preamble = std::mem::take(&mut carried_over);
        }
        tables.extend(found.into_iter().rev());
    }
    if let Some(first) = tables.first_mut() {
        first.preamble = [carried_over, std::mem::take(&mut first.preamble)].concat();
    }
    tables
}
