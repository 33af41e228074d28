//! Reads status events from sheets and documents for `shipping::tracking`, and reports on them as an import.

use super::key_columns::complete_mapping;
use super::rows::NAMES_ASSUMED;
use super::sheet::{SheetEvents, Source};
use super::{dcsa_codes, sums};
use crate::files::pass;
use crate::files::report::remark::{Remark, row_problem};
use crate::files::report::tally::{self, Outcomes};
use crate::files::report::{notes, questions};
use crate::files::rows::reader::{Importer, current_importer};
use crate::files::source::milestones::milestone_headers;
use crate::files::source::{ImportContent, ImportFile};
use crate::files::types::{CorrectedCell, ImportNote, ImportOptions, ImportQuestion, ImportReport, RowProblem};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use formats::table::{Mapping, Table};
use shipping::journey::types::{ShipmentStatus, StatusEvent};
use shipping::tracking::types::{StatusLine, StatusOutcome};
use shipping::tracking::{self, dcsa};
use workspace::open_ledger::Workspace;

/// Lines of each outcome in a preview.
const MAX_PREVIEWED: usize = 500;

/// The events of a document in a carrier's format; none if the bytes are something else.
pub(in crate::files) fn read_document(bytes: &[u8]) -> Option<Result<Vec<StatusEvent>>> {
    dcsa::read_document(bytes)
}

pub(in crate::files) fn read(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
) -> Result<SheetEvents> {
    match &file.content {
        ImportContent::Sheet(_, table) => {
            let mapping = &complete_mapping(table, &file.mapping, &file.answers);
            let options = &file.options;
            Source {
                table,
                mapping,
                corrections,
                options,
                workspace: Some(workspace),
            }
            .read(&current_importer(workspace, file)?)
        }
        ImportContent::Events(events) => Ok(dcsa_codes::read_document(&file.answers, events)),
        ImportContent::Epcis(_) => Ok(SheetEvents::default()),
    }
}

/// Reads a table without a ledger, for fuzzing.
pub(in crate::files) fn read_standalone(table: &Table, mapping: &Mapping, importer: &Importer) -> Result<()> {
    let options = &ImportOptions::default();
    Source {
        table,
        mapping,
        corrections: &[],
        options,
        workspace: None,
    }
    .read(importer)
    .map(drop)
}

/// Previews the events of a file, or signs them if `signs` is set. Returns the report, and the questions on formats.
pub(in crate::files) fn run(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
    signs: bool,
) -> Result<(ImportReport, Vec<ImportQuestion>)> {
    let (read, pass) = pass::run(file, corrections, language, |file| read(workspace, file, corrections))?;
    let overwrite = file.options.overwrite_all == Some(true);
    let file = &pass.file;
    let mut status = if signs {
        tracking::apply(workspace, &file.name, &read.events, overwrite)?
    } else {
        tracking::preview(workspace, &read.events, overwrite)?
    };
    // A changed answer may have settled problems that an earlier import of this sheet stored.
    if signs && matches!(file.content, ImportContent::Sheet(..)) {
        tracking::problems::forget_reread(workspace, &file.name, &status.lines)?;
    }
    let intake = read.parcels.take_in(workspace, &file.name, signs, &mut status)?;
    let totals = sums::of_statuses(&status.lines, &intake, language);
    let rows = match &file.content {
        ImportContent::Sheet(_, table) => table.rows.len(),
        _ => read.events.len() + read.unread.len(),
    };
    let mut report = ImportReport {
        rows: saturating_u32(rows as u64),
        accepted: status.new,
        ..ImportReport::default()
    };
    let unread = |(event, remark): &(StatusEvent, Remark)| {
        // The usual messages say that the field was left out.
        let code = if remark.code == "import.not-a-date" {
            "import.bad-date"
        } else {
            remark.code
        };
        row_problem(
            event.row,
            number_of(event),
            &Remark { code, ..remark.clone() },
            language,
        )
    };
    report.refused.extend(read.unread.iter().map(unread));
    report.doubtful.extend(read.doubtful.iter().map(unread));
    report.notes.extend(reading_notes(file, &read, language));
    let mut outcomes = outcomes(file, &read.events, &status.lines);
    outcomes.extend(read.parcels.report(intake, language, &mut report));
    questions::explain_warnings(&read.questions, language, &mut report.refused);
    let problems = status.lines.iter().filter(|line| line.is_problem());
    report.refused.extend(problems.map(|line| line_problem(line, language)));
    report.refused.order_by_key(|problem| problem.row);
    notes::add_file_notes(file, corrections, language, &mut report);
    report
        .notes
        .extend(notes::from_cell_remarks(&read.notes, &file.mapping, language));
    add_inferred_notes(&status.lines, language, &mut report);
    pass.complete(outcomes, totals, language, &mut report);
    // One count for each `StatusOutcome`.
    let mut listed = [0; 4];
    status.lines.retain(|line| {
        listed[line.outcome as usize] += 1;
        listed[line.outcome as usize] <= MAX_PREVIEWED
    });
    report.status = Some(Box::new(status));
    Ok((report, read.questions))
}

/// A row is imported if any of its events is new. One without events has no date in any milestone column.
fn outcomes(file: &ImportFile, events: &[StatusEvent], lines: &[StatusLine]) -> Outcomes {
    let mut outcomes = Outcomes::new();
    if let ImportContent::Sheet(_, table) = &file.content {
        outcomes.extend(table.rows.iter().map(|(row, _)| (*row, "no-data")));
    }
    outcomes.extend(events.iter().map(|event| (event.row, tally::UNCHANGED)));
    let new = lines.iter().filter(|line| line.outcome == StatusOutcome::New);
    outcomes.extend(new.map(|line| (line.event.row, tally::IMPORTED)));
    outcomes
}

/// Notes the shipments with an inferred event, and those whose movements are not signed for lack of packages.
fn add_inferred_notes(lines: &[StatusLine], language: Language, report: &mut ImportReport) {
    let mut add = |code: &str, is_meant: fn(&StatusLine) -> bool| {
        let shipments = lines
            .iter()
            .filter(|line| is_meant(line))
            .filter_map(|line| line.shipment.as_ref());
        let numbers = std::collections::BTreeSet::from_iter(shipments.map(|(_, number)| number.clone()));
        let numbers = formats::table::join_names(numbers.into_iter());
        if !numbers.is_empty() {
            report.notes.push(notes::import_note(code, &numbers, language));
        }
    };
    add("tracking.notes.inferred", |line| line.inferred.is_some());
    add("tracking.notes.no-cargo", |line| {
        line.outcome == StatusOutcome::New
            && line
                .reason
                .as_ref()
                .is_some_and(|reason| reason.code == ErrorCode::StatusNoCargo)
    });
}

/// The words that were taken for names, rows without a status, and statuses that cannot be read for lack of a time.
fn reading_notes(file: &ImportFile, read: &SheetEvents, language: Language) -> Vec<ImportNote> {
    let names = read.notes.iter().filter(|note| note.code == NAMES_ASSUMED);
    let names = formats::table::join_names(names.map(|note| note.value.clone()));
    let header = |field: &str| file.mapping.columns.iter().find(|(_, mapped)| *mapped == field);
    let timeless = header("event")
        .filter(|_| header("time").or(header("planned_time")).is_none() && !milestone_headers(file).is_empty());
    let wordless = read
        .events
        .iter()
        .filter(|event| event.kind == StatusKind::Other && event.text.is_none());
    let wordless = wordless.count().to_string();
    let found = [
        ("import.status-none", wordless.as_str()),
        (NAMES_ASSUMED, names.as_str()),
        (
            "import.status-no-time",
            timeless.map_or("", |(header, _)| header.as_str()),
        ),
    ];
    let found = found.into_iter().filter(|(_, value)| !matches!(*value, "" | "0"));
    found
        .map(|(code, value)| notes::import_note(code, value, language))
        .collect()
}

fn number_of(event: &StatusEvent) -> &str {
    let numbers = event.identifiers();
    numbers.into_iter().flatten().next().map_or("", String::as_str)
}

/// A conflict or an unmatched line as the terminal prints it.
fn line_problem(line: &StatusLine, language: Language) -> RowProblem {
    let describe = |status: &ShipmentStatus| {
        let kind = serde_json::json!(status.kind);
        let kind = i18n::translate(
            language,
            &format!("tracking.kinds.{}", kind.as_str().unwrap_or_default()),
            &[],
        );
        let place = status.place.as_ref().map_or("", |place| place.name.as_str());
        format!("{kind} {place} {}", status.at.time)
    };
    let event = &line.event;
    let mut reason = line
        .reason
        .as_ref()
        .map(|reason: &UserError| reason.message(language))
        .unwrap_or_default();
    if let Some(signed) = &line.signed {
        reason = format!("{reason} ({})", describe(signed));
    }
    let as_written = || format!("{} {}", event.text.as_deref().unwrap_or_default(), event.time);
    let code = if line.outcome == StatusOutcome::Conflict {
        "status.conflict"
    } else {
        "status.unmatched"
    };
    RowProblem {
        row: event.row,
        id: number_of(event).to_owned(),
        field: String::new(),
        value: line.reported.as_ref().map_or_else(as_written, describe),
        code: code.to_owned(),
        reason,
    }
}
