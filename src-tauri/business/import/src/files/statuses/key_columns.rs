//! Asks which columns hold the statuses and the places of a sheet whose headers do not say so.

use crate::files::source::milestones::split_time;
use formats::answers::{Answers, Question};
use formats::fields::SheetKind;
use formats::table::{Cell, Mapping, Table};
use formats::{gazetteer, status_layout};
use std::collections::BTreeSet;

fn has(mapping: &Mapping, fields: &[&str]) -> bool {
    let mut known = mapping.columns.values().chain(mapping.defaults.keys());
    known.any(|field| fields.contains(&field.as_str()))
}

pub(super) fn complete_mapping(table: &Table, mapping: &Mapping, answers: &Answers) -> Mapping {
    let mut completed = mapping.clone();
    add_status_column(table, &mut completed, answers);
    add_place_column(table, &mut completed, answers);
    completed
}

/// Asks which of these headers holds a field, and maps the answer.
fn ask_for_column(
    topic: &'static str,
    field: &'static str,
    headers: &[&str],
    mapping: &mut Mapping,
    answers: &Answers,
) {
    if headers.is_empty() {
        return;
    }
    let answer = answers.require(Question {
        topic,
        value: &headers.join(", "),
        choices: &[headers, &["none"]].concat(),
        is_remembered: true,
        ..Question::default()
    });
    if let Some(header) = answer.filter(|answer| answer != "none") {
        answers.read_as(&header, field);
        mapping.columns.insert(header, field.to_owned());
    }
}

/// Without a column of statuses each row would be signed as a mere position.
fn add_status_column(table: &Table, mapping: &mut Mapping, answers: &Answers) {
    if !status_layout::lacks_statuses(mapping) {
        return;
    }
    // A column with another meaning, here or in a job sheet, is offered only if its cells read as statuses.
    let of_job = SheetKind::Shipments.guess_mapping(&table.headers).columns;
    let is_text = |cell: Cell| cell.text.contains(char::is_alphabetic) && split_time(&cell).is_none();
    let columns = table.headers.iter().enumerate().filter(|(index, header)| {
        let is_free = !mapping.columns.contains_key(*header) && !of_job.contains_key(*header);
        let has_text = table
            .rows
            .iter()
            .filter_map(|(_, cells)| cells.get(*index))
            .any(is_text);
        has_text && (is_free || status_layout::holds_statuses(table, *index))
    });
    let headers: Vec<&str> = columns.map(|(_, header)| header.as_str()).collect();
    ask_for_column("event-column", "event", &headers, mapping, answers);
}

/// If no place is mapped but some columns hold places, the user decides. Cells alone cannot tell the place of an event
/// from a destination.
fn add_place_column(table: &Table, mapping: &mut Mapping, answers: &Answers) {
    if has(mapping, &["place", "location"]) || !has(mapping, &["event", "code"]) {
        return;
    }
    // Columns of the job, such as the port of loading, are not where an event happened.
    let of_route = SheetKind::Shipments.guess_mapping(&table.headers).columns;
    let holds_places = |index: usize| {
        let values: BTreeSet<&str> = table.rows.iter().map(|(_, cells)| cells.text(index)).collect();
        values
            .iter()
            .any(|text| text.len() > 3 && !gazetteer::trade_places_named(text).is_empty())
    };
    let columns = table.headers.iter().enumerate().filter(|(index, header)| {
        !mapping.columns.contains_key(*header) && !of_route.contains_key(*header) && holds_places(*index)
    });
    let headers: Vec<&str> = columns.map(|(_, header)| header.as_str()).collect();
    ask_for_column("place-column", "place", &headers, mapping, answers);
}
