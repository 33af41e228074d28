//! Reads the status events of a table. A row may hold one event in its mapped columns, and one in each milestone column.

use super::rows::{Importer, Remark, RowParser, SheetReader};
use super::types::{CorrectedCell, ImportOptions, ImportQuestion};
use super::{container, notes};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use chrono::{FixedOffset, NaiveTime};
use formats::fields::{self, SheetKind};
use formats::status_layout::{self, NUMBER_FIELDS};
use formats::status_words::{self, Phrase, StatusKind};
use formats::table::row::Row;
use formats::table::{Cell, Mapping, Table};
use formats::{dates, places, vocabulary};
use shipping::tracking::MAX_EVENTS;
use shipping::tracking::types::StatusEvent;

/// The columns of the table that has one event in each row.
const EVENT_COLUMNS: [&str; 9] = [
    "container",
    "bill_of_lading",
    "number",
    "reference",
    "conveyance",
    "mode",
    "event",
    "place",
    "time",
];
/// How many of them, from the first, all events of a row share.
const SHARED_COLUMNS: usize = 6;
/// Containers read from one cell; as many as a shipment has.
const MAX_CONTAINERS: usize = 20;

/// The events of a table.
#[derive(Default)]
pub(super) struct SheetEvents {
    pub(super) events: Vec<StatusEvent>,
    /// Events that lack something, each with its first error.
    pub(super) unread: Vec<(StatusEvent, Remark)>,
    /// Remarks on cells that the report gives once.
    pub(super) notes: Vec<Remark>,
    pub(super) questions: Vec<ImportQuestion>,
}

/// A table with the user's choices.
pub(super) struct Source<'a> {
    pub(super) table: &'a Table,
    pub(super) mapping: &'a Mapping,
    pub(super) corrections: &'a [CorrectedCell],
    pub(super) options: &'a ImportOptions,
}

/// The milestone columns, without those that hold something else than dates, such as a `Release code`.
pub(super) fn milestone_columns(table: &Table, mapping: &Mapping) -> Vec<(usize, Phrase)> {
    let mut columns = status_layout::milestones(&table.headers, mapping);
    columns.retain(|(column, _)| {
        let cells = || table.rows.iter().filter_map(|(_, cells)| cells.get(*column));
        cells().all(|cell| cell.text.is_empty()) || cells().any(|cell| dates::parse_cell(&cell).is_some())
    });
    columns
}

impl Source<'_> {
    fn column(&self, field: &str) -> Option<usize> {
        let is_mapped = |header: &String| self.mapping.columns.get(header).is_some_and(|mapped| mapped == field);
        self.table.headers.iter().position(is_mapped)
    }

    fn cell(&self, (row, cells): &(u32, Row), field: &str) -> Cell {
        let corrected = self
            .corrections
            .iter()
            .find(|cell| cell.row == *row && cell.field == field);
        let own = self.column(field).and_then(|column| cells.get(column));
        let own = own.filter(|cell| !cell.text.is_empty());
        let default = || self.mapping.defaults.get(field).map(|text| Cell::from_text(text));
        corrected
            .map(|cell| Cell::from_text(&cell.value))
            .or(own)
            .or_else(default)
            .unwrap_or_default()
    }

    /// The date of a row, joined with a time of day that has its own column.
    fn time(&self, row: &(u32, Row)) -> Cell {
        let (date, clock) = (self.cell(row, "time"), self.cell(row, "clock"));
        // A spreadsheet gives a time of day the date of its epoch.
        let text = clock
            .text
            .split_once(' ')
            .filter(|(day, _)| day.starts_with("1899-") || day.starts_with("1900-"));
        let text = text.map_or(clock.text.as_str(), |(_, time)| time);
        let text = dates::with_colon(text, clock.is_numeric).unwrap_or_else(|| text.to_owned());
        match dates::parse_cell(&clock) {
            Some(full) if full.has_year => clock.clone(),
            _ if text.contains(':') && !date.text.contains(':') => Cell::from_text(&format!("{} {text}", date.text)),
            _ => date,
        }
    }

    /// A table with one event in each row, and for each row its meaning and the column of its time.
    fn unpivot(&self) -> Result<(Table, Vec<(Phrase, String)>)> {
        let milestones = milestone_columns(self.table, self.mapping);
        let has_own_event = self.column("time").is_some() || milestones.is_empty();
        let (mut rows, mut meanings) = (Vec::new(), Vec::new());
        let is_shown =
            |row: &&(u32, Row)| self.options.hidden_rows == Some(true) || !self.table.source.hidden.contains(&row.0);
        for row in self.table.rows.iter().filter(is_shown) {
            let shared: Vec<Cell> = EVENT_COLUMNS[..SHARED_COLUMNS]
                .iter()
                .map(|field| self.cell(row, field))
                .collect();
            let mut add = |own: [Cell; 3], phrase: Phrase, column: &str| {
                rows.push((row.0, shared.iter().cloned().chain(own).collect::<Row>()));
                meanings.push((phrase, column.to_owned()));
            };
            let (event, place, time) = (self.cell(row, "event"), self.cell(row, "place"), self.time(row));
            let here = if place.text.is_empty() {
                self.cell(row, "location")
            } else {
                place.clone()
            };
            if has_own_event && (milestones.is_empty() || !event.text.is_empty() || !here.text.is_empty()) {
                let phrase = status_words::read(&event.text);
                let reason = self.cell(row, "hold_reason");
                let event = match phrase.kind == StatusKind::Held && !vocabulary::is_placeholder(&reason.text) {
                    true => Cell::from_text(&format!("{}: {}", event.text, reason.text)),
                    false => event,
                };
                add([event, here, time], phrase, "time");
            }
            for (column, phrase) in &milestones {
                let Some(time) = row.1.get(*column).filter(|cell| cell.text.contains(char::is_numeric)) else {
                    continue;
                };
                // In `Station, Arrival, Departure` the milestones are those of the row's place.
                let is_of_row = !has_own_event && phrase.kind != StatusKind::Eta && self.column("place").is_some();
                let place = match &phrase.rest {
                    rest if !rest.is_empty() => Cell::from_text(rest),
                    _ if is_of_row => place.clone(),
                    _ => Cell::default(),
                };
                let phrase = Phrase {
                    is_end: !is_of_row,
                    ..phrase.clone()
                };
                let header = &self.table.headers[*column];
                add([Cell::from_text(header), place, time], phrase, header.as_str());
            }
            if rows.len() > MAX_EVENTS {
                return Err(ErrorCode::StatusTooMany.with("most", MAX_EVENTS));
            }
        }
        // The language of the headers helps to read `21.12.26`, so only the time's has one.
        let is_german = fields::detect_language(SheetKind::Events, &self.table.headers) == Language::De;
        let mut headers: Vec<String> = (1..EVENT_COLUMNS.len()).map(|column| column.to_string()).collect();
        headers.push(if is_german { "Datum" } else { "time" }.to_owned());
        let source = self.table.source.clone();
        Ok((Table { headers, rows, source }, meanings))
    }

    pub(super) fn read(&self, importer: &Importer) -> Result<SheetEvents> {
        let (table, meanings) = self.unpivot()?;
        let columns = table
            .headers
            .iter()
            .cloned()
            .zip(EVENT_COLUMNS.map(str::to_owned))
            .collect();
        let mapping = Mapping {
            columns,
            ..Mapping::default()
        };
        let mut reader = SheetReader::new(SheetKind::Events, &table, &mapping, &[], self.options, importer);
        let mut read = SheetEvents {
            questions: std::mem::take(&mut reader.conventions.questions),
            ..SheetEvents::default()
        };
        for ((row, cells), (phrase, column)) in table.rows.iter().zip(&meanings) {
            let mut parser = reader.row(*row, cells);
            let containers = container::numbers_in(&parser.text("container").unwrap_or_default());
            let event = parser.parse_event(phrase);
            let [errors, warnings, notes] = parser.into_remarks();
            read.notes.extend(notes);
            if let Some(mut error) = errors.into_iter().chain(warnings).next() {
                if error.field == "time" {
                    error.field.clone_from(column);
                }
                read.unread.push((event, error));
            } else if containers.is_empty() {
                read.events.push(event);
            } else {
                let each = containers.into_iter().take(MAX_CONTAINERS);
                read.events.extend(each.map(|number| StatusEvent {
                    container: Some(number),
                    ..event.clone()
                }));
            }
        }
        if let Some(question) = read.questions.first_mut() {
            let header = self.column("time").map(|column| &self.table.headers[column]);
            question.column = header
                .or(meanings.first().map(|(_, column)| column))
                .cloned()
                .unwrap_or_default();
        }
        Ok(read)
    }
}

impl RowParser<'_> {
    fn parse_event(&mut self, phrase: &Phrase) -> StatusEvent {
        self.remove_unreadable();
        let numbers = NUMBER_FIELDS.map(|field| self.given_code(field));
        if numbers.iter().all(Option::is_none) {
            self.add_error("container", "", "import.status-no-number");
        }
        let place = match self.given_text("place") {
            Some(text) => {
                let (place, warning) = places::parse(&text, self.conventions.locode_fields.contains("place"));
                if place.locode.is_none() && place.point.is_none() && warning.is_none() {
                    self.add_note("place", &place.name, notes::PLACE_UNKNOWN);
                }
                Some(place)
            }
            None => status_layout::known_place(&phrase.rest),
        };
        if place.is_none() && !phrase.is_end && matches!(phrase.kind, StatusKind::Departed | StatusKind::Arrived) {
            self.add_error("place", "", "import.missing");
        }
        let text = self.given_text("event");
        if place.is_none() && text.is_none() {
            self.add_error("event", "", "import.missing");
        }
        let [container, bill_of_lading, number, reference] = numbers;
        StatusEvent {
            row: self.line,
            container,
            bill_of_lading,
            number,
            reference,
            kind: phrase.kind,
            place,
            time: self
                .parse_event_time()
                .or_else(|| self.text("time"))
                .unwrap_or_default(),
            mode: self.text("mode").and_then(|text| vocabulary::parse_mode(&text)),
            conveyance: self.given_text("conveyance"),
            text,
            ..StatusEvent::default()
        }
    }

    /// The time as a [`StatusEvent`] states it. The zone may depend on the shipment, so it is not applied here.
    fn parse_event_time(&mut self) -> Option<String> {
        self.require("time")?;
        let (day, written) = self.parse_written_day("time")?;
        let time = written.time.unwrap_or(NaiveTime::MIN);
        let offset = written
            .offset
            .and_then(|offset| FixedOffset::east_opt(offset.num_seconds().try_into().ok()?));
        Some(match offset {
            Some(offset) => format!("{day}T{time}{offset}"),
            // Spreadsheets store a day as its midnight.
            None if time == NaiveTime::MIN => day.to_string(),
            None => format!("{day}T{time}"),
        })
    }
}
