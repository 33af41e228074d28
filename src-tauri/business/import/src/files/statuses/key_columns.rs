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
    with_place_column(table, &with_status_column(table, mapping, answers), answers)
}

/// Without a column of statuses each row would be signed as a mere position.
fn with_status_column(table: &Table, mapping: &Mapping, answers: &Answers) -> Mapping {
    let mut completed = mapping.clone();
    if !status_layout::lacks_statuses(mapping) {
        return completed;
    }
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
    if headers.is_empty() {
        return completed;
    }
    let answer = answers.require(Question {
        topic: "event-column",
        value: &headers.join(", "),
        choices: &[headers.as_slice(), &["none"]].concat(),
        is_remembered: true,
        ..Question::default()
    });
    if let Some(header) = answer.filter(|answer| answer != "none") {
        answers.read_as(&header, "event");
        completed.columns.insert(header, "event".to_owned());
    }
    completed
}

/// The mapping with the column that the user names as the place of the events, if none is mapped and some hold places.
/// Cells alone cannot tell that place from a destination.
fn with_place_column(table: &Table, mapping: &Mapping, answers: &Answers) -> Mapping {
    let mut completed = mapping.clone();
    if has(mapping, &["place", "location"]) || !has(mapping, &["event", "code"]) {
        return completed;
    }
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
    if headers.is_empty() {
        return completed;
    }
    let answer = answers.require(Question {
        topic: "place-column",
        value: &headers.join(", "),
        choices: &[headers.as_slice(), &["none"]].concat(),
        is_remembered: true,
        ..Question::default()
    });
    if let Some(header) = answer.filter(|answer| answer != "none") {
        answers.read_as(&header, "place");
        completed.columns.insert(header, "place".to_owned());
    }
    completed
}
