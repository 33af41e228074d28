//! Turns the rows of a status sheet into drafts of events. A row may hold several in its status text, and one in each
//! milestone column. A *milestone* column dates the event that its header names, such as `Arrived`. A *qualifier* such
//! as "estimated" or "empty" changes an event's kind. A *phrase* is a parsed text, with one *statement* for each event
//! in it.

use super::columns::{Columns, MilestoneColumn, StatedQualifier, TimeHeader, further_status};
use super::freight_texts::decide;
use super::parcel_rows::ParcelRow;
use super::sheet::Source;
use crate::files::report::notes::REMARKS_DROPPED;
use crate::files::report::remark::Remark;
use crate::files::shipments::container;
use crate::files::source::milestones::{split_time, time_qualifier};
use base::error::Result;
use chrono::Datelike as _;
use formats::answers::{Answers, Question};
use formats::dates;
use formats::spelling::spelling_key;
use formats::status_layout::NUMBER_FIELDS;
use formats::status_words::{self, Context, Phrase, Qualifier, Statement, StatusKind};
use formats::table::{Cell, Row};
use formats::vocabulary::{self, is_placeholder};
use shipping::journey::origin::UsedReading;
use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;
use systems::shared::goods::Mode;

/// Words outside the lexicon were taken for names.
pub(in crate::files) const NAMES_ASSUMED: &str = "import.status-names";

/// An event whose numbers, place and time are still cells.
#[derive(Clone, Default)]
pub(in crate::files) struct Draft {
    pub(in crate::files) row: u32,
    /// In the order of [`NUMBER_FIELDS`]: the container first, then the bill of lading.
    pub(in crate::files) numbers: [Cell; 6],
    pub(in crate::files) text: Cell,
    pub(in crate::files) place: Cell,
    pub(in crate::files) time: Cell,
    /// The time of the row, if the words give a date of their own.
    pub(in crate::files) reported: Cell,
    pub(in crate::files) header: TimeHeader,
    pub(in crate::files) statement: Statement,
    pub(in crate::files) conveyance: Option<String>,
    pub(in crate::files) voyage: Option<String>,
    pub(in crate::files) mode: Option<Mode>,
    pub(in crate::files) packages: Option<u32>,
    pub(in crate::files) is_milestone: bool,
    /// Without a place it concerns an end of the route.
    pub(in crate::files) is_end: bool,
    pub(in crate::files) warning: Option<Remark>,
    /// The reading that gave the text its meaning.
    pub(in crate::files) reading: Option<UsedReading>,
    /// Set if it is about a consumer's parcel, and not about freight.
    pub(in crate::files) parcel: Option<ParcelRow>,
    /// The parcel's order, with a tracking or last-mile number that it does not have.
    pub(in crate::files) new_numbers: Option<(ledger::Subject, [String; 2])>,
}

pub(in crate::files) struct Drafter<'a> {
    source: &'a Source<'a>,
    answers: &'a Answers,
    columns: Columns,
    /// In a sheet without a column of numbers, the containers that a title or an earlier row named last.
    heading_containers: Option<BTreeSet<String>>,
    /// Sheets repeat a few texts. By text, place, conveyance and code.
    phrases: HashMap<[String; 4], Rc<Phrase>>,
    routes: HashMap<Vec<String>, Vec<String>>,
    remarks: HashMap<String, Option<Qualifier>>,
    pub(in crate::files) drafts: Vec<Draft>,
    /// See [`Phrase::assumed`].
    assumed: BTreeSet<String>,
    /// See [`REMARKS_DROPPED`].
    dropped_remarks: BTreeSet<String>,
}

impl<'a> Drafter<'a> {
    pub(in crate::files) fn new(source: &'a Source<'a>, answers: &'a Answers, parcel_columns: &[usize]) -> Self {
        let has_numbers = NUMBER_FIELDS
            .iter()
            .any(|field| source.column(field).is_some() || source.mapping.defaults.contains_key(*field));
        let titles = source.table.source.titles.iter().chain(&source.table.source.sheet);
        Self {
            source,
            answers,
            columns: Columns::find(source, answers, parcel_columns),
            heading_containers: (!has_numbers).then(|| titles.flat_map(|title| container::numbers_in(title)).collect()),
            phrases: HashMap::new(),
            routes: HashMap::new(),
            remarks: HashMap::new(),
            drafts: Vec::new(),
            assumed: BTreeSet::new(),
            dropped_remarks: BTreeSet::new(),
        }
    }

    /// The words of the rows that became no part of an event.
    pub(in crate::files) fn notes(&self) -> Vec<Remark> {
        let names = self
            .assumed
            .iter()
            .map(|name| Remark::new("event", name, NAMES_ASSUMED));
        let remarks = self
            .dropped_remarks
            .iter()
            .map(|text| Remark::new("hold_reason", text, REMARKS_DROPPED));
        names.chain(remarks).collect()
    }

    /// The milestones for which a row has a date.
    pub(in crate::files) fn count_milestones(&self, cells: &Row) -> usize {
        let milestones = self.columns.milestones.iter();
        milestones
            .filter(|column| cells.text(column.index).contains(char::is_numeric))
            .count()
    }

    pub(in crate::files) fn add_row(&mut self, row: &(u32, Row)) -> Result<()> {
        let first = self.drafts.len();
        self.add_events(row)?;
        let remark = self.source.cell(row, "hold_reason").text;
        let is_used = self.drafts[first..]
            .iter()
            .any(|draft| draft.text.text.contains(&remark));
        if !is_used && !is_placeholder(&remark) && self.qualifier(&remark).is_none() {
            self.dropped_remarks.insert(remark);
        }
        Ok(())
    }

    /// Adds the row's own event, if the sheet has such, and one for each milestone column with a date.
    fn add_events(&mut self, row: &(u32, Row)) -> Result<()> {
        let source = self.source;
        let Some(shared) = self.row_draft(row) else {
            return Ok(());
        };
        let has_time = source.column("time").or(source.column("planned_time")).is_some();
        let has_own_event = has_time || self.columns.milestones.is_empty();
        if has_own_event {
            self.add_own_event(row, shared.clone())?;
        }
        for position in 0..self.columns.milestones.len() {
            self.add_milestone(row, position, &shared, has_own_event);
        }
        Ok(())
    }

    /// Adds the event of the milestone column at `position`, if the row dates it.
    fn add_milestone(&mut self, row: &(u32, Row), position: usize, shared: &Draft, has_own_event: bool) {
        let source = self.source;
        let (_, cells) = row;
        let MilestoneColumn { index, phrase, header } = &self.columns.milestones[position];
        let Some(time) = cells.get(*index).filter(|cell| cell.text.contains(char::is_numeric)) else {
            return;
        };
        let mut draft = Draft {
            text: Cell::from_text(&header.text),
            time,
            header: header.clone(),
            is_milestone: true,
            ..shared.clone()
        };
        let statement = decide(self.answers, phrase, None, &header.text, &mut draft)
            .into_iter()
            .next()
            .unwrap_or_default();
        // In `Station, Arrival, Departure` the milestones are those of the row's place.
        let is_timetable = || {
            self.columns
                .milestones
                .iter()
                .any(|other| other.phrase.kind() == Some(StatusKind::Etd))
        };
        let is_of_row = !has_own_event
            && source.column("place").is_some()
            && statement.role.is_none()
            && (statement.kind != StatusKind::Eta || is_timetable());
        if is_of_row && statement.place.is_none() {
            draft.place = source.cell(row, "place");
        }
        draft.is_end = !is_of_row;
        // A qualifier column applies to the milestone on its left. If it is alone and the row has no event of
        // its own, it applies to every milestone that is not marked as actual.
        let is_only = self.columns.qualifiers.len() == 1 && !has_own_event && !statement.is_actual;
        let columns = self.columns.qualifiers.iter().filter(|column| {
            let is_adjacent = column.index == index + 1;
            if column.is_of_milestone {
                is_adjacent
            } else {
                is_only || (!has_own_event && is_adjacent)
            }
        });
        // Whether the box is empty today says nothing of its earlier milestones.
        let qualifiers = columns
            .filter_map(|column| column.read(row, self.answers))
            .filter(|found| is_of_row || found.qualifier != Qualifier::Empty)
            .collect();
        self.assumed.extend(phrase.assumed.iter().cloned());
        self.push(row, Draft { statement, ..draft }, qualifiers);
    }

    /// Adds the draft of a parcel's row, with the qualifiers in its `statuses` columns and its qualifier columns.
    pub(in crate::files) fn add_parcel(&mut self, row: &(u32, Row), mut draft: Draft, statuses: &[usize]) {
        let (_, cells) = row;
        let texts = statuses.iter().map(|column| cells.text(*column));
        let mut qualifiers = Vec::from_iter(texts.filter_map(|text| self.stated_qualifier(text.to_owned())));
        for column in &self.columns.qualifiers {
            match column.read(row, self.answers) {
                Some(found) => qualifiers.push(found),
                None => draft.parcel = column.open_question(row).map(ParcelRow::Refused).or(draft.parcel),
            }
        }
        draft.header.is_estimate |= !is_filled(&draft.time) && is_filled(&self.source.cell(row, "planned_time"));
        self.push(row, draft, qualifiers);
    }

    /// What all events of a row share; none for a row that only names the container of the rows below.
    fn row_draft(&mut self, row: &(u32, Row)) -> Option<Draft> {
        let source = self.source;
        let (line, cells) = row;
        let mut numbers = NUMBER_FIELDS.map(|field| source.cell(row, field));
        if let Some(heading) = &mut self.heading_containers
            && numbers.iter().all(|cell| cell.text.is_empty())
        {
            let own: BTreeSet<String> = cells.texts().flat_map(container::numbers_in).collect();
            if !own.is_empty() {
                *heading = own;
                if !cells.cells().iter().any(|cell| split_time(cell).is_some()) {
                    return None;
                }
            }
            let question = Question {
                topic: "status-number",
                value: "rows",
                row: Some(*line),
                accepts_text: true,
                ..Question::default()
            };
            let number = match heading.first() {
                Some(only) if heading.len() == 1 => only.clone(),
                _ => self.answers.require(question).unwrap_or_default(),
            };
            let [container_cell, bill_cell, ..] = &mut numbers;
            let cell = if container::numbers_in(&number).is_empty() {
                bill_cell
            } else {
                container_cell
            };
            *cell = Cell::from_text(&number);
        }
        let given = |field| {
            Some(source.cell(row, field))
                .filter(|cell| !cell.broken && !is_placeholder(&cell.text))
                .map(|cell| cell.text)
        };
        let vessel = given("conveyance");
        let voyage = given("voyage");
        // Carriers write `Truck` or `EMPTY` where there is no vessel.
        let is_word = |text: &&str| text.chars().all(char::is_alphabetic);
        let mode = vessel.as_deref().filter(is_word).and_then(vocabulary::parse_mode);
        let vessel = vessel.filter(|text| mode.is_none() && self.qualifier(text).is_none());
        let conveyance = match (vessel, &voyage) {
            (Some(vessel), Some(voyage)) if !vessel.contains(voyage) => Some(format!("{vessel} {voyage}")),
            (vessel, _) => vessel,
        };
        let mode = given("mode").and_then(|text| vocabulary::parse_mode(&text)).or(mode);
        // Also `3/5` and `3 pcs`.
        let count = |column: usize| cells.text(column).split(['/', ' ']).next()?.parse::<u32>().ok();
        Some(Draft {
            row: *line,
            packages: self.columns.packages.and_then(count).filter(|packages| *packages > 0),
            numbers,
            conveyance,
            voyage,
            mode,
            ..Draft::default()
        })
    }

    fn qualifier(&mut self, text: &str) -> Option<Qualifier> {
        *self
            .remarks
            .entry(text.to_owned())
            .or_insert_with(|| Qualifier::parse(text))
    }

    fn stated_qualifier(&mut self, words: String) -> Option<StatedQualifier> {
        let qualifier = self.qualifier(&words)?;
        Some(StatedQualifier { qualifier, words })
    }

    fn add_own_event(&mut self, row: &(u32, Row), mut draft: Draft) -> Result<()> {
        let (_, cells) = row;
        let source = self.source;
        self.set_place_and_time(row, &mut draft);
        let columns = self
            .columns
            .qualifiers
            .iter()
            .filter(|column| !column.is_of_milestone || self.columns.milestones.is_empty());
        let mut qualifiers: Vec<_> = columns.filter_map(|column| column.read(row, self.answers)).collect();
        let reason = source.cell(row, "hold_reason");
        let code = self
            .columns
            .codes
            .iter()
            .map(|column| cells.text(*column))
            .find(|code| !code.is_empty())
            .unwrap_or_default();
        let event = self.status_text(row, code, &draft, &mut qualifiers);
        // The row has only milestones.
        if !self.columns.milestones.is_empty() && !is_filled(&event) && !is_filled(&draft.place) && code.is_empty() {
            return Ok(());
        }
        let further = self
            .columns
            .further
            .iter()
            .filter_map(|column| further_status(&source.table.headers[*column], cells.text(*column)));
        let further: Vec<_> = further.map(|text| (Cell::from_text(&text), "")).collect();
        let own = if is_filled(&event) {
            (event, code)
        } else {
            (Cell::from_text(code), "")
        };
        for (text, code) in [own].into_iter().chain(further) {
            let mut draft = Draft { text, ..draft.clone() };
            let statements = self.statements(&mut draft, code, &qualifiers)?;
            for (position, statement) in statements.into_iter().enumerate() {
                let mut draft = Draft {
                    statement,
                    reading: draft.reading.clone().map(|reading| UsedReading {
                        is_further: position > 0,
                        ..reading
                    }),
                    ..draft.clone()
                };
                if matches!(draft.statement.kind, StatusKind::Held | StatusKind::CarrierHeld) && is_filled(&reason) {
                    draft.text.text = format!("{}: {}", draft.text.text, reason.text);
                }
                draft.apply_date_in_text(position > 0, source.column("place").is_some());
                self.push(row, draft, qualifiers.clone());
            }
        }
        Ok(())
    }

    fn set_place_and_time(&self, row: &(u32, Row), draft: &mut Draft) {
        let source = self.source;
        draft.place = ["place", "location"]
            .map(|field| source.cell(row, field))
            .into_iter()
            .find(is_filled)
            .unwrap_or_default();
        let actual = source.time(row, "time");
        let planned = source.time(row, "planned_time");
        if !is_filled(&actual) && is_filled(&planned) {
            draft.time = planned;
            draft.header = self.columns.planned_time.clone();
        } else {
            draft.time = actual;
            draft.header = self.columns.time.clone();
        }
    }

    /// The status text of a row. Adds the qualifiers that stand in its columns of text.
    fn status_text(
        &mut self,
        row: &(u32, Row),
        code: &str,
        draft: &Draft,
        qualifiers: &mut Vec<StatedQualifier>,
    ) -> Cell {
        let [mut event, details, reason, vessel] =
            ["event", "details", "hold_reason", "conveyance"].map(|field| self.source.cell(row, field));
        // The column `Status` or `Event type` may only classify what another one says.
        let is_class = ["", "equipment", "transport", "shipment"].contains(&spelling_key(&event.text).as_str());
        let is_qualifier =
            self.qualifier(&event.text).is_some() && !self.phrase(&event.text, "", draft).mentions_event();
        let beside = [reason.text, vessel.text, details.text.clone()];
        if (is_class || is_qualifier) && (is_filled(&details) || !code.is_empty()) {
            let class = std::mem::replace(&mut event, details).text;
            qualifiers.extend(self.stated_qualifier(class));
        } else if is_filled(&details) {
            let short = self.phrase(&event.text, code, draft);
            let long = self.phrase(&details.text, "", draft);
            // The details tell of another event than the status, so both are read together.
            if long.mentions_event() && long.kind().is_some() && long.kind() != short.kind() {
                event.text = format!("{}; {}", event.text, details.text);
            }
        }
        // "Pending" in a remark is about something other than the event, and beside a hold a remark gives its reason.
        let kind = self.phrase(&event.text, code, draft).kind();
        let is_hold = matches!(
            kind,
            Some(StatusKind::Held | StatusKind::CarrierHeld | StatusKind::Rolled)
        );
        let found = beside.into_iter().filter_map(|text| self.stated_qualifier(text));
        qualifiers.extend(found.filter(|found| found.qualifier != Qualifier::Pending && !is_hold));
        event
    }

    fn read(&self, text: &str, code: &str, draft: &Draft, stops: &[String], trusts_names: bool) -> Phrase {
        let places = stops.iter().chain([&draft.place.text]).filter(|name| !name.is_empty());
        let context = Context {
            places: &places.map(String::as_str).collect::<Vec<_>>(),
            conveyance: draft.conveyance.as_deref().unwrap_or_default(),
            code,
            code_list: self.columns.code_list,
            trusts_names,
            is_parcel: false,
        };
        status_words::read(text, &context)
    }

    fn phrase(&mut self, text: &str, code: &str, draft: &Draft) -> Rc<Phrase> {
        let key = [
            text,
            &draft.place.text,
            draft.conveyance.as_deref().unwrap_or_default(),
            code,
        ]
        .map(str::to_owned);
        if let Some(known) = self.phrases.get(&key) {
            return Rc::clone(known);
        }
        let phrase = Rc::new(self.read(text, code, draft, &[], false));
        self.phrases.insert(key, Rc::clone(&phrase));
        phrase
    }

    /// What a status text states. An unclear text is read again with the stops of the shipment's route, and an unclear
    /// offload as an air cargo's if the shipment flies from that place.
    fn statements(&mut self, draft: &mut Draft, code: &str, qualifiers: &[StatedQualifier]) -> Result<Vec<Statement>> {
        let is_empty = qualifiers.iter().any(|found| found.qualifier == Qualifier::Empty);
        let text = draft.text.text.clone();
        if text.is_empty() || draft.text.broken {
            return Ok(vec![Statement::default()]);
        }
        // "Empty" changes the event itself: a gate-in of an empty container is its return.
        let as_empty = is_empty.then(|| self.phrase(&format!("{text} empty"), code, draft));
        let mut phrase = as_empty
            .filter(|phrase| phrase.kind().is_some())
            .unwrap_or_else(|| self.phrase(&text, code, draft));
        let with_place = phrase
            .kind()
            .is_none()
            .then(|| self.read(&text, code, draft, &[], true));
        let mut with_place = with_place.filter(|phrase| phrase.kind().is_some());
        if with_place.is_some() || phrase.is_unclear_offload() {
            let [container_cell, other_cells @ ..] = &draft.numbers;
            let mut numbers = container::numbers_in(&container_cell.text);
            numbers.extend(
                other_cells
                    .iter()
                    .map(|cell| cell.text.clone())
                    .filter(|text| !text.is_empty()),
            );
            if !self.routes.contains_key(&numbers) {
                self.routes.insert(numbers.clone(), self.source.stops(&numbers)?);
            }
            let on_route = self.read(&text, code, draft, &self.routes[&numbers], false);
            if on_route.kind().is_some() {
                with_place = None;
                phrase = Rc::new(on_route);
            } else if phrase.is_unclear_offload() && self.source.flies_from(&numbers, &draft.place.text)? {
                let of_flight = self.phrase(&format!("{text} flight"), code, draft);
                if of_flight.kind().is_some() {
                    phrase = of_flight;
                }
            }
        }
        // A bare `Arrival` may be planned or actual. Unless the sheet can tell which, the text is asked about.
        let tells_plans_apart = qualifiers.iter().any(|found| found.qualifier != Qualifier::Laden)
            || !code.is_empty()
            || self.source.column("planned_time").is_some()
            || Qualifier::parse(&draft.header.text).is_some();
        if phrase.is_time_label() && !tells_plans_apart {
            Rc::make_mut(&mut phrase).statements.clear();
        }
        self.assumed
            .extend(phrase.assumed.iter().filter(|_| phrase.kind().is_some()).cloned());
        Ok(decide(
            self.answers,
            &phrase,
            with_place,
            self.source.header("event"),
            draft,
        ))
    }

    /// Adds a draft with the zone and the qualifiers of its row, header and time.
    fn push(&mut self, row: &(u32, Row), mut draft: Draft, mut qualifiers: Vec<StatedQualifier>) {
        let (_, cells) = row;
        let zone = self
            .columns
            .zone
            .map(|column| cells.text(column))
            .filter(|zone| !is_placeholder(zone));
        // Beside `Time (UTC)` a zone is that of the place, and beside an event it is not that of the ETA.
        if draft.header.zone.is_none() && !(draft.is_milestone && self.source.column("time").is_some()) {
            draft.header.zone = zone.map(str::to_owned);
        }
        if let Some((time, word)) = split_time(&draft.time.clone()).filter(|(_, word)| !word.is_empty()) {
            draft.time = time;
            match time_qualifier(word) {
                Some(qualifier) => qualifiers.push(StatedQualifier {
                    qualifier,
                    words: word.to_owned(),
                }),
                None => draft.header.zone = Some(word.to_owned()),
            }
        }
        if draft.header.is_estimate {
            qualifiers.push(StatedQualifier {
                qualifier: Qualifier::Estimated,
                words: draft.header.text.clone(),
            });
        }
        qualifiers.sort();
        qualifiers.dedup_by_key(|found| found.qualifier);
        // The qualifiers that sort before `Empty` only confirm the event.
        for StatedQualifier { qualifier, words } in qualifiers
            .into_iter()
            .filter(|found| found.qualifier >= Qualifier::Empty)
        {
            let is_hold = matches!(draft.statement.kind, StatusKind::Held | StatusKind::CarrierHeld);
            if let Some(reading) = &mut draft.reading {
                reading.qualifiers.push(qualifier);
            }
            if let Some(parcel) = &mut draft.parcel {
                parcel.qualify(qualifier);
                continue;
            }
            // A pending hold is an open one.
            if !(is_hold && qualifier == Qualifier::Pending) {
                draft.statement.kind = qualifier.apply(draft.statement.kind);
                draft.text.text = format!("{} ({words})", draft.text.text);
            }
        }
        self.drafts.push(draft);
    }
}

fn is_filled(cell: &Cell) -> bool {
    !is_placeholder(&cell.text) || cell.broken
}

impl Draft {
    /// A year of twelve months of 31 days, in which dates without a year can be compared.
    const YEAR_DAYS: u32 = 12 * 31;

    /// A parcel's number stands in the cell of the bill of lading.
    pub(in crate::files) fn parcel_number(&self) -> &str {
        let [_, bill_of_lading, ..] = &self.numbers;
        &bill_of_lading.text
    }

    /// Prefers a date in the status text to the row's time, unless that is the same day and more exact.
    fn apply_date_in_text(&mut self, is_further: bool, is_event_place: bool) {
        let in_text = self.statement.date.as_deref().map(Cell::from_text);
        let days = |cell: &Cell| -> BTreeSet<u32> {
            let days = dates::parse_cell(cell).into_iter().flat_map(|date| date.days);
            days.map(|(_, day)| day.month0() * 31 + day.day0()).collect()
        };
        // `Arrival 20 Dec`, reported on the 15th, is an estimate.
        let is_ahead = |in_text: u32| {
            days(&self.time)
                .iter()
                .any(|row| (1..180).contains(&((in_text + Self::YEAR_DAYS - row) % Self::YEAR_DAYS)))
        };
        let stated = in_text.as_ref().map(days).unwrap_or_default();
        if !self.statement.is_past && stated.is_disjoint(&days(&self.time)) && stated.into_iter().any(is_ahead) {
            self.statement.kind = Qualifier::Estimated.apply(self.statement.kind);
        }
        let is_forecast = self.statement.kind.is_forecast();
        let is_other_day = in_text
            .as_ref()
            .is_some_and(|in_text| days(in_text).is_disjoint(&days(&self.time)));
        // The row says where the cargo is, not where it is expected.
        let has_own_place = self.statement.place.is_some() && (is_forecast || is_other_day || !is_event_place);
        if has_own_place || (self.statement.kind == StatusKind::Eta && (is_further || is_other_day || !is_event_place))
        {
            self.place = Cell::default();
        }
        // A time of day in the text completes the row's date. A date replaces it, and the row's is kept for its year.
        let is_clock = |in_text: &Cell| days(in_text).is_empty();
        match in_text {
            Some(in_text) if is_clock(&in_text) && !self.time.text.contains(':') => {
                self.time = Cell::from_text(&format!("{} {}", self.time.text, in_text.text))
            }
            Some(in_text) if is_clock(&in_text) && self.time.text.contains(&in_text.text) => {}
            Some(in_text) if is_other_day || is_forecast || in_text.text.contains(':') => {
                self.reported = std::mem::replace(&mut self.time, in_text);
                self.header = TimeHeader::default();
            }
            _ => {}
        }
    }
}
