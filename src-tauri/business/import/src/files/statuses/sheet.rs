//! Reads the status events of a table: parses the numbers, places and times of the drafts that `rows` makes. A *draft*
//! is one event whose values are still cells. Drafts are laid out as a new table, so that the ordinary row parser can
//! read them.

use super::cross_checks::check_ports;
use super::parcel_rows::ParcelRows;
use super::parcel_status::SheetParcels;
use super::rows::{Draft, Drafter};
use crate::files::report::notes;
use crate::files::report::remark::Remark;
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::{Importer, SheetReader};
use crate::files::shipments::container;
use crate::files::source::mappings::column_of;
use crate::files::types::{CorrectedCell, ImportOptions, ImportQuestion};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use chrono::NaiveTime;
use formats::answers::{Answers, Question};
use formats::fields::{self, SheetKind};
use formats::status_layout::NUMBER_FIELDS;
use formats::status_words::{self, StatusKind};
use formats::table::{Cell, Mapping, Row, Table};
use formats::vocabulary::is_placeholder;
use formats::zones::{self, Zone};
use formats::{dates, gazetteer};
use shipping::journey::types::StatusEvent;
use shipping::tracking::{self, MAX_EVENTS};
use std::collections::BTreeMap;
use systems::shared::goods::{Mode, Place};
use workspace::open_ledger::Workspace;

/// The events of a table.
#[derive(Default)]
pub(in crate::files) struct SheetEvents {
    pub(in crate::files) events: Vec<StatusEvent>,
    pub(in crate::files) parcels: SheetParcels,
    /// Events that lack something, each with its first error.
    pub(in crate::files) unread: Vec<(StatusEvent, Remark)>,
    /// Events whose words are not understood.
    pub(in crate::files) doubtful: Vec<(StatusEvent, Remark)>,
    /// Remarks on cells that the report gives once.
    pub(in crate::files) notes: Vec<Remark>,
    pub(in crate::files) questions: Vec<ImportQuestion>,
}

/// A table with the user's choices.
pub(in crate::files) struct Source<'a> {
    pub(in crate::files) table: &'a Table,
    pub(in crate::files) mapping: &'a Mapping,
    pub(in crate::files) corrections: &'a [CorrectedCell],
    pub(in crate::files) options: &'a ImportOptions,
    /// For the routes of the shipments; none when fuzzing.
    pub(in crate::files) workspace: Option<&'a Workspace>,
}

impl Source<'_> {
    pub(in crate::files) fn stops(&self, numbers: &[String]) -> Result<Vec<String>> {
        self.workspace
            .map_or(Ok(Vec::new()), |workspace| tracking::stop_names(workspace, numbers))
    }

    pub(in crate::files) fn flies_from(&self, numbers: &[String], place: &str) -> Result<bool> {
        self.workspace
            .map_or(Ok(false), |workspace| tracking::flies_from(workspace, numbers, place))
    }

    pub(in crate::files) fn header(&self, field: &str) -> &str {
        self.column(field).map_or("", |column| &self.table.headers[column])
    }

    pub(in crate::files) fn column(&self, field: &str) -> Option<usize> {
        column_of(self.table, self.mapping, field)
    }

    /// A field's cell: the user's correction, else the sheet's value, else the default for all rows.
    pub(in crate::files) fn cell(&self, (row, cells): &(u32, Row), field: &str) -> Cell {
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
    pub(in crate::files) fn time(&self, row: &(u32, Row), field: &str) -> Cell {
        let date = self.cell(row, field);
        let clock = self.cell(row, "clock");
        // A spreadsheet gives a time of day the date of its epoch.
        let text = clock
            .text
            .split_once(' ')
            .filter(|(day, _)| day.starts_with("1899-") || day.starts_with("1900-"));
        let text = text.map_or(clock.text.as_str(), |(_, time)| time);
        let text = dates::with_colon(text, clock.is_numeric).unwrap_or_else(|| text.to_owned());
        match dates::parse_cell(&clock) {
            // The column for the time of day holds a whole date.
            Some(full) if full.has_year => clock.clone(),
            _ if text.contains(':') && !date.text.is_empty() && !date.text.contains(':') => {
                Cell::from_text(&format!("{} {text}", date.text))
            }
            _ => date,
        }
    }

    /// A table with one event in each row, so that all times share one order of day and month.
    fn unpivot(&self, drafts: &[Draft]) -> (Table, Mapping) {
        let cells = |draft: &Draft| {
            let stated = || {
                let date = dates::parse_cell(&draft.time).filter(|date| date.has_year && date.separator.is_some())?;
                let day = date.day(&[draft.header.order?])?;
                let time = date.time.unwrap_or_default();
                let offset = date.offset.map(zones::offset_text).unwrap_or_default();
                date.fits_weekday(day)
                    .then(|| Cell::from_text(&format!("{day} {time}{offset}")))
            };
            let own = [
                draft.text.clone(),
                draft.place.clone(),
                stated().unwrap_or_else(|| draft.time.clone()),
            ];
            (draft.row, draft.numbers.iter().cloned().chain(own).collect::<Row>())
        };
        let fields = NUMBER_FIELDS.into_iter().chain(["event", "place", "time"]);
        // The language of the headers helps to read `21.12.26`. The time's header keeps it, and the others are numbers.
        let is_german = fields::detect_language(SheetKind::Events, &self.table.headers) == Language::De;
        let mut headers: Vec<String> = (1..fields.clone().count()).map(|column| column.to_string()).collect();
        headers.push(if is_german { "Datum" } else { "time" }.to_owned());
        let mapping = Mapping {
            columns: headers.iter().cloned().zip(fields.map(str::to_owned)).collect(),
            ..Mapping::default()
        };
        let rows = drafts.iter().map(cells).collect();
        let source = self.table.source.clone();
        (Table { headers, rows, source }, mapping)
    }

    fn shown_rows(&self) -> impl Iterator<Item = &(u32, Row)> {
        let is_shown = |(line, _): &&(u32, Row)| {
            self.options.hidden_rows == Some(true) || !self.table.source.hidden.contains(line)
        };
        self.table.rows.iter().filter(is_shown)
    }

    /// The rows with a time and a status or place. Each is at least one event, whatever its words mean.
    fn count_dated_rows(&self) -> usize {
        let Some(time) = self.column("time") else { return 0 };
        let stating = ["event", "place"].map(|field| self.column(field));
        let is_event = |cells: &Row| {
            cells.text(time).contains(char::is_numeric)
                && stating
                    .iter()
                    .flatten()
                    .any(|column| !is_placeholder(cells.text(*column)))
        };
        self.shown_rows().filter(|(_, cells)| is_event(cells)).count()
    }

    fn drafted<'a>(&'a self, answers: &'a Answers) -> Result<Drafter<'a>> {
        // Too many events are refused before any is matched or interpreted.
        check_event_count(self.count_dated_rows())?;
        let mut parcels = ParcelRows::new(self, answers)?;
        let parcel_columns = parcels
            .as_ref()
            .map(|parcels| parcels.statuses.clone())
            .unwrap_or_default();
        let mut drafter = Drafter::new(self, answers, &parcel_columns);
        if parcels.is_none() {
            check_event_count(
                self.shown_rows()
                    .map(|(_, cells)| drafter.count_milestones(cells))
                    .sum(),
            )?;
        }
        for row in self.shown_rows() {
            match parcels.as_mut().and_then(|parcels| parcels.draft(row)) {
                Some(draft) => drafter.add_parcel(row, draft, &parcel_columns),
                None => drafter.add_row(row)?,
            }
            check_event_count(drafter.drafts.len())?;
        }
        Ok(drafter)
    }

    /// Reads the whole sheet. Each draft becomes a parcel's report, an event for each of its containers, or an error.
    pub(in crate::files) fn read(&self, importer: &Importer) -> Result<SheetEvents> {
        let drafter = self.drafted(&importer.answers)?;
        let (table, mapping) = self.unpivot(&drafter.drafts);
        let mut reader = SheetReader::new(SheetKind::Events, &table, &mapping, &[], self.options, importer);
        record_years(&mut reader, &drafter.drafts);
        let mut read = SheetEvents {
            questions: std::mem::take(&mut reader.conventions.questions),
            notes: drafter.notes(),
            ..SheetEvents::default()
        };
        let mut ranks = Vec::new();
        for ((row, cells), draft) in table.rows.iter().zip(&drafter.drafts) {
            let mut parser = reader.row(*row, cells);
            if let Some(parcel) = &draft.parcel {
                read.parcels.add(parcel, draft, parser);
                continue;
            }
            let containers = parser.parse_event_containers();
            let event = parser.parse_event(draft, self.header("place"));
            let [errors, warnings, notes] = parser.into_remarks();
            read.notes.extend(notes);
            if let Some(mut error) = errors.into_iter().chain(warnings).next() {
                if error.field == "time" && draft.is_milestone {
                    error.field.clone_from(&draft.header.text);
                } else if error.field == "time" && draft.header.is_estimate && self.column("planned_time").is_some() {
                    "planned_time".clone_into(&mut error.field);
                }
                read.unread.push((event, error));
                continue;
            }
            read.doubtful
                .extend(draft.warning.clone().map(|warning| (event.clone(), warning)));
            let rank = MovementRank::of(draft, &event);
            if containers.is_empty() {
                read.events.push(event);
            } else {
                read.events.extend(containers.into_iter().map(|number| StatusEvent {
                    container: Some(number),
                    ..event.clone()
                }));
            }
            ranks.resize(read.events.len(), rank);
            check_event_count(read.events.len())?;
        }
        read.parcels.hold_deliveries();
        keep_main_movements(&mut read.events, &ranks);
        if let Some(workspace) = self.workspace {
            read.parcels.hold_conflicts(workspace, &importer.answers)?;
            check_ports(workspace, &importer.answers, &mut read)?;
        }
        if let (Some(question), Some(draft)) = (read.questions.first_mut(), drafter.drafts.first()) {
            question.column.clone_from(&draft.header.text);
        }
        Ok(read)
    }
}

fn check_event_count(count: usize) -> Result<()> {
    if count > MAX_EVENTS {
        Err(ErrorCode::StatusTooMany.with("most", MAX_EVENTS))
    } else {
        Ok(())
    }
}

/// A date in the words takes its year from the time of its row.
fn record_years(reader: &mut SheetReader<'_>, drafts: &[Draft]) {
    for draft in drafts {
        let date = dates::parse_cell(&draft.reported).filter(|date| date.has_year);
        if let Some(day) = date.and_then(|date| reader.conventions.resolve_day("time", &date)) {
            reader.conventions.years.record(draft.row, day);
        }
    }
}

/// How directly a departure, arrival or ETA is about the main carriage.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MovementRank {
    /// A truck's move, or a step such as berthing.
    Minor,
    Ordinary,
    Vessel,
}

impl MovementRank {
    fn of(draft: &Draft, event: &StatusEvent) -> Self {
        if draft.statement.is_minor || event.mode == Some(Mode::Truck) {
            Self::Minor
        } else if draft.statement.mode == Some(Mode::Vessel) {
            Self::Vessel
        } else {
            Self::Ordinary
        }
    }
}

/// A carrier may report several arrivals at one port: of the truck, of the vessel and at the berth. Only those of the
/// highest rank count as the movement, and the others are kept as text. The same goes for departures and ETAs.
fn keep_main_movements(events: &mut [StatusEvent], ranks: &[MovementRank]) {
    let key = |event: &StatusEvent| {
        if !matches!(event.kind, StatusKind::Departed | StatusKind::Arrived | StatusKind::Eta) {
            return None;
        }
        let place = event.place.as_ref()?;
        let numbers = event.identifiers();
        Some((
            numbers.map(Clone::clone),
            event.kind,
            gazetteer::main_code(place).unwrap_or(&place.name).to_owned(),
        ))
    };
    let keys = events.iter().map(key).collect::<Vec<_>>();
    let mut highest = BTreeMap::new();
    for (key, rank) in keys.iter().zip(ranks).filter(|(key, _)| key.is_some()) {
        let known = highest.entry(key).or_insert(rank);
        *known = rank.max(*known);
    }
    for ((event, key), rank) in events.iter_mut().zip(&keys).zip(ranks) {
        if highest.get(key).is_some_and(|highest| *highest > rank) {
            event.kind = StatusKind::Other;
        }
    }
}

impl RowParser<'_> {
    /// The containers of a cell. A mistyped number beside valid ones is an error, since it would silently be lost.
    fn parse_event_containers(&mut self) -> Vec<String> {
        let text = self.text("container").unwrap_or_default().to_ascii_uppercase();
        let numbers = container::numbers_in(&text);
        let words = text.split(|mark: char| !mark.is_ascii_alphanumeric());
        let lookalikes =
            // A container number is four letters, the last a `U`, and then digits.
            words.filter(|word| word.len() > 8 && word.find(char::is_numeric) == Some(4) && &word[3..4] == "U");
        if !numbers.is_empty() && lookalikes.count() > numbers.len() {
            self.add_error("container", &text, "import.container-form");
        }
        numbers
    }

    fn parse_event(&mut self, draft: &Draft, place_column: &str) -> StatusEvent {
        self.remove_unreadable();
        let numbers = NUMBER_FIELDS.map(|field| self.given_code(field));
        if numbers.iter().all(Option::is_none) {
            self.add_error("container", "", "import.status-no-number");
        }
        let statement = &draft.statement;
        let mut place = self.parse_event_place(draft, place_column);
        let mut kind = statement.kind;
        let is_movement = matches!(kind, StatusKind::Departed | StatusKind::Arrived);
        let lacks_place = place.is_none() && !draft.is_end && statement.role.is_none();
        let other = statement
            .other_place
            .as_ref()
            .map(|name| self.conventions.place_by_name(name));
        // `Departed for Hamburg` does not say from where, also if the row's place is Hamburg.
        let names_only_other_end = match (&place, &other) {
            (_, None) => false,
            (None, Some(_)) => lacks_place,
            (Some(place), Some(other)) => gazetteer::is_same_place(place, other),
        };
        // A departure or arrival needs its place. Without one, a minor step is kept as text, and any other is an error
        // unless its words mark it as actual.
        if is_movement && names_only_other_end {
            kind = StatusKind::Other;
            place = None;
        } else if is_movement && lacks_place && statement.is_minor {
            kind = StatusKind::Other;
        } else if is_movement && lacks_place && !statement.is_actual {
            self.add_error("place", "", "import.missing");
        }
        let text = self.given_text("event");
        if place.is_none() && text.is_none() {
            self.add_error("event", "", "import.missing");
        }
        let in_text = statement.conveyance.clone();
        let in_column = draft.conveyance.clone();
        // After a rollover or transloading, the text names the new vessel while the column may still have the old one.
        let is_new_vessel = matches!(kind, StatusKind::Rolled | StatusKind::Transloaded)
            && in_text
                .as_ref()
                .is_some_and(|in_text| in_column.as_ref().is_none_or(|in_column| !in_column.contains(in_text)));
        // A mode in the words counts for rail loading and for movements, but not for a vessel's step such as berthing.
        let is_of_carriage = |mode: &Mode| match kind {
            StatusKind::Loaded | StatusKind::Discharged => *mode == Mode::Rail,
            _ => is_movement && (*mode != Mode::Vessel || !statement.is_minor),
        };
        let [container, bill_of_lading, house_bill, booking, number, reference] = numbers;
        StatusEvent {
            row: self.line,
            container,
            bill_of_lading,
            house_bill,
            booking,
            number,
            reference,
            kind,
            place,
            role: statement.role,
            time: self
                .parse_event_time(draft)
                .or_else(|| self.text("time"))
                .unwrap_or_default(),
            mode: draft.mode.or(statement.mode.filter(is_of_carriage)),
            conveyance: if is_new_vessel { in_text } else { in_column.or(in_text) },
            voyage: draft.voyage.clone().filter(|_| !is_new_vessel),
            text,
            packages: draft.packages.filter(|_| kind == StatusKind::Delivered),
            reading: draft.reading.clone(),
            ..StatusEvent::default()
        }
    }

    /// The place in the row's column or in its status text. If the two lie far apart, the user says which counts.
    fn parse_event_place(&mut self, draft: &Draft, column: &str) -> Option<Place> {
        let has_codes = self.conventions.locode_fields.contains("place");
        let in_column = self
            .given_text("place")
            .map(|text| self.conventions.place(&text, has_codes));
        let in_text = draft
            .statement
            .place
            .as_ref()
            .map(|name| self.conventions.place(name, false));
        // The column wins, unless it conflicts with the words or only their place has known coordinates (`point`).
        let (place, warning) = match (in_column, in_text) {
            (Some((in_column, column_warning)), Some((in_text, text_warning)))
                if draft.statement.kind != StatusKind::Other
                    && in_column.point.is_some()
                    && !in_column.name.to_lowercase().contains(&in_text.name.to_lowercase())
                    && !status_words::is_nearby(&in_column, &in_text) =>
            {
                let question = Question {
                    topic: "status-place",
                    value: column,
                    column,
                    choices: &["words", "column"],
                    ..Question::default()
                };
                if self.ask_with("place", question)? == "words" {
                    (in_text, text_warning)
                } else {
                    (in_column, column_warning)
                }
            }
            (Some((in_column, _)), Some((in_text, text_warning)))
                if in_column.point.is_none()
                    && in_text.point.is_some()
                    && draft.statement.kind != StatusKind::Other =>
            {
                (in_text, text_warning)
            }
            (in_column, in_text) => in_column.or(in_text)?,
        };
        if place.locode.is_none() && place.point.is_none() && warning.is_none() {
            self.add_note("place", &place.name, notes::PLACE_UNKNOWN);
        }
        Some(place)
    }

    /// The time as a [`StatusEvent`] states it. The zone of its place may depend on the shipment, and is not applied here.
    pub(in crate::files) fn parse_event_time(&mut self, draft: &Draft) -> Option<String> {
        self.require("time")?;
        let (day, written) = self.parse_written_day("time")?;
        let time = written.time.unwrap_or(NaiveTime::MIN);
        let offset = match (written.offset, &draft.header.zone) {
            // Spreadsheets store a day as its midnight.
            (None, zone) if time == NaiveTime::MIN && zone.as_ref().is_none_or(|zone| Zone::parse(zone).is_some()) => {
                return Some(day.to_string());
            }
            (None, Some(zone)) => self.parse_zone(zone, &draft.header.text)?.offset_at(day.and_time(time)),
            (offset, _) => offset,
        };
        Some(match written.time {
            Some(_) => format!("{day}T{time}{}", offset.map(zones::offset_text).unwrap_or_default()),
            None => day.to_string(),
        })
    }

    fn parse_zone(&mut self, text: &str, column: &str) -> Option<Zone> {
        let question = Question {
            topic: "status-zone",
            value: text,
            column,
            choices: &["local", "UTC", "UTC+8", "CET"],
            accepts_text: true,
            is_remembered: true,
            row: None,
        };
        if let Some(zone) = Zone::parse(text) {
            return Some(zone);
        }
        if let Some(zone) = Zone::parse(&self.ask_with("time", question)?) {
            return Some(zone);
        }
        // The answer is no zone, so the question is opened again.
        self.answers.reject(question.topic, text);
        Zone::parse(&self.ask_with("time", question)?)
    }
}
