//! Reads what a job sheet says has happened: its actual dates and its status column. The dates go through
//! `shipping::tracking` like a carrier's, once their shipments are signed. A status alone has no time, so it stays text
//! unless the user lets the planned date stand in.

use crate::files::report::remark::Remark;
use crate::files::rows::order_status::reports_cancellation;
use crate::files::rows::parsed::{JobProgress, ValidRow};
use crate::files::rows::parser::RowParser;
use base::error::Result;
use chrono::{NaiveDate, NaiveTime};
use formats::answers::{Question, question_id};
use formats::status_words::{self, StatusKind};
use formats::{freight_words, zones};
use shipping::journey::route::{main_carriage, port_of_discharge, port_of_loading};
use shipping::journey::types::StatusEvent;
use shipping::tracking;
use shipping::tracking::types::StatusOutcome;
use systems::logistics::records::ShipmentPlanned;
use workspace::open_ledger::Workspace;

/// The columns of actual dates, in the order of a journey.
const MILESTONES: [(&str, StatusKind); 6] = [
    ("departed", StatusKind::Departed),
    ("arrived", StatusKind::Arrived),
    ("discharged", StatusKind::Discharged),
    ("picked_up", StatusKind::GateOut),
    ("delivered", StatusKind::Delivered),
    ("empty_returned", StatusKind::EmptyReturned),
];
const STATUS_CHOICES: [&str; 5] = ["text", "departed", "arrived", "delivered", "cancelled"];

/// The column that an event was read from. The last free day is the only event that is no milestone.
pub(in crate::files) fn field_of(event: &StatusEvent) -> &'static str {
    let found = MILESTONES.iter().find(|(_, kind)| *kind == event.kind);
    found.map_or("last_free_day", |(field, _)| *field)
}

impl RowParser<'_> {
    /// The time of a cell as a status event states it.
    fn past_time(&mut self, field: &'static str, today: NaiveDate) -> Option<String> {
        let text = self.given_text(field)?;
        let (day, written) = self.parse_written_day(field)?;
        // It may be tomorrow already where it happened.
        if (day - today).num_days() > 1 {
            self.discard_cell(field, &text, "import.actual-ahead");
            return None;
        }
        let zone = written.offset.map(zones::offset_text).unwrap_or_default();
        let time = written.time.filter(|time| *time != NaiveTime::MIN);
        Some(time.map_or_else(|| day.to_string(), |time| format!("{day}T{time}{zone}")))
    }

    /// What a status cell means, as one of [`STATUS_CHOICES`]. A status that the row's actual dates do not confirm is
    /// asked about.
    fn ask_about_status(&mut self, text: &str) -> Option<String> {
        let last_dated = MILESTONES
            .iter()
            .rposition(|(field, _)| self.given_text(field).is_some());
        let phrase = status_words::read(text, &status_words::Context::default());
        let kind = match formats::spelling::spelling_key(text).as_str() {
            "intransit" | "onwater" | "onthewater" | "unterwegs" | "schwimmend" | "在途" | "运输中" => {
                StatusKind::Departed
            }
            _ => phrase.kind().unwrap_or_default(),
        };
        // Cargo that has departed was loaded.
        let kind = if kind == StatusKind::Loaded {
            StatusKind::Departed
        } else {
            kind
        };
        let stated = MILESTONES.iter().position(|(_, listed)| *listed == kind);
        // The status adds nothing if an actual date shows that step or a later one.
        let is_borne_out = (stated.is_some() && stated <= last_dated) || self.given_text("delivered").is_some();
        // Released versions remembered answers under the whole text.
        let is_answered = self.answers.has_answer(&question_id("job-status", text));
        let question = Question {
            topic: "job-status",
            value: if is_answered { text } else { phrase.pattern.as_str() },
            column: self.column("job_status"),
            row: Some(self.line),
            choices: &STATUS_CHOICES,
            accepts_text: false,
            is_remembered: true,
        };
        // These statuses are understood, so their meaning is proposed. Any other is asked about.
        let is_cancelled = freight_words::is_cancelled(text);
        if is_cancelled || is_borne_out || freight_words::is_before_departure(text) {
            let proposal = if is_cancelled { "cancelled" } else { "text" };
            let meaning = self
                .answers
                .propose(question, proposal)
                .unwrap_or_else(|| proposal.to_owned());
            // No planned date stands in for a step that the actual dates have passed.
            let meant = MILESTONES.iter().position(|(field, _)| *field == meaning);
            return (meant.is_none() || meant > last_dated).then_some(meaning);
        }
        let answer = self.answers.ask(question);
        if answer.is_none() {
            self.warn("job_status", text, "import.status-as-text");
        }
        answer
    }

    /// A remark may speak of the job or of something else, such as an inspection, so the user decides.
    fn is_cancelled_by_remark(&mut self) -> bool {
        let Some(text) = self.text("remarks").filter(|text| reports_cancellation(text)) else {
            return false;
        };
        let answer = self.answers.ask(Question {
            topic: "job-remark",
            value: &text,
            column: self.column("remarks"),
            row: Some(self.line),
            choices: &["cancelled", "text"],
            accepts_text: false,
            is_remembered: true,
        });
        if answer.is_none() {
            self.warn("remarks", &text, "import.remark-as-text");
        }
        answer.as_deref() == Some("cancelled")
    }

    /// Reads whether the job is cancelled, and else an event for each milestone that has a date. If the status names a
    /// milestone without an actual date, the first filled one of its stand-in columns supplies the date.
    pub(in crate::files) fn parse_progress(&mut self, plan: &ShipmentPlanned, today: NaiveDate) -> JobProgress {
        let status = self.given_text("job_status").unwrap_or_default();
        let meaning = match status.as_str() {
            "" => None,
            text => self.ask_about_status(text),
        };
        let mut progress = JobProgress {
            is_cancelled: meaning.as_deref() == Some("cancelled") || self.is_cancelled_by_remark(),
            states_each_mode: !self.modes_by_leg().is_empty(),
            ..JobProgress::default()
        };
        if progress.is_cancelled {
            return progress;
        }
        for (field, kind) in MILESTONES {
            let (place, stand_ins): (_, &[&'static str]) = match kind {
                StatusKind::Departed => (port_of_loading(&plan.legs), &["departs"]),
                StatusKind::Delivered => (
                    plan.legs.last().map(|leg| &leg.to),
                    &["picked_up", "discharged", "arrived", "final_eta", "eta", "due"],
                ),
                StatusKind::EmptyReturned => (None, &[]),
                _ => (port_of_discharge(&plan.legs), &["eta"]),
            };
            let is_meant = meaning.as_deref() == Some(field);
            let mut sources = [field]
                .into_iter()
                .chain(stand_ins.iter().copied().filter(|_| is_meant));
            let source = sources.find(|source| self.given_text(source).is_some());
            match source.and_then(|source| self.past_time(source, today)) {
                Some(time) => progress.events.push(StatusEvent {
                    row: self.line,
                    number: Some(plan.number.clone()),
                    kind,
                    place: place.cloned(),
                    time,
                    mode: (main_carriage(&plan.legs).first().map(|leg| leg.mode)).filter(|_| field == "departed"),
                    ..StatusEvent::default()
                }),
                None if is_meant => self.warn("job_status", &status, "import.status-as-text"),
                None => {}
            }
        }
        progress
    }
}

/// Takes the events that are signed already out of the rows of stored shipments, and warns of those that contradict them.
pub(in crate::files) fn drop_known(workspace: &Workspace, rows: Vec<&mut ValidRow>) -> Result<()> {
    let events = Vec::from_iter(rows.iter().flat_map(|row| row.progress.events.iter().cloned()));
    if events.is_empty() {
        return Ok(());
    }
    let lines = tracking::preview(workspace, &events, false)?.lines;
    for row in rows {
        for event in std::mem::take(&mut row.progress.events) {
            let is_same = |other: &StatusEvent| other.row == event.row && other.kind == event.kind;
            let line = lines.iter().find(|line| is_same(&line.event));
            match line.map(|line| (line.outcome, line.signed.is_some())) {
                // A repeat is dropped silently. An event that contradicts a signed one is dropped with a warning.
                Some((StatusOutcome::Repeat, _)) => {}
                Some((StatusOutcome::Conflict, true)) => {
                    row.warnings
                        .push(Remark::new(field_of(&event), &event.time, "import.actual-differs"));
                }
                _ => row.progress.events.push(event),
            }
        }
    }
    Ok(())
}
