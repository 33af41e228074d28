//! Proposes the next number of a series of documents, such as `SO-2026-0007`.

use crate::local::drafts;
use crate::open_ledger::Workspace;
use crate::records::subjects::{created_subjects, parse_payload};
use base::error::Result;
use ledger::Subject;
use systems::view::Row;

/// The next number `PREFIX-YEAR-NNNN` that neither a subject of ours of this type, a rejected record nor a draft has.
pub fn next_number(workspace: &Workspace, subject_type: &str, prefix: &str) -> Result<String> {
    let now = workspace.clock.now().to_string();
    let first = format!("{prefix}-{}-0000", now.get(..4).unwrap_or_default());
    next_after(workspace, subject_type, &first)
}

/// Like [`next_number`], in the series of `last`, whose final digits count up.
pub fn next_after(workspace: &Workspace, subject_type: &str, last: &str) -> Result<String> {
    let (stem, digits) = split_counter(last);
    let us = workspace.party();
    let highest = workspace
        .node
        .with_confirmed(|tables| tables.highest_numbers(subject_type, &us, stem))?;
    let drafts = drafts::unsigned(workspace)?;
    let drafted = drafts
        .iter()
        .filter_map(|draft| draft.form["values"]["number"].as_str());
    let unconfirmed = unconfirmed_numbers(workspace, subject_type)?;
    let numbers = highest.iter().map(String::as_str).chain(drafted).chain([last]);
    let numbers = numbers.chain(unconfirmed.iter().map(String::as_str));
    let in_series = numbers.map(split_counter).filter(|(other, _)| *other == stem);
    let counters = in_series.filter_map(|(_, counter)| counter.parse::<u64>().ok());
    let mut counter = counters.max().unwrap_or_default();
    // The tables may lag behind the ledger.
    loop {
        counter += 1;
        let number = format!("{stem}{counter:0width$}", width = digits.len());
        match Subject::owned(subject_type, &us, &number) {
            Ok(subject) if workspace.pending_state(&subject)?.is_some() => {}
            _ => return Ok(number),
        }
    }
}

/// The numbers that our rejected and pending records give to subjects of this type. They may be on printed documents.
pub fn unconfirmed_numbers(workspace: &Workspace, subject_type: &str) -> Result<Vec<String>> {
    // The outbox first, or a record that is rejected in between would be in neither.
    let (us, outbox) = (workspace.party(), workspace.node.outbox()?);
    let rejected = workspace.node.rejected_records()?;
    let is_of_type = |subject: &Subject| subject.type_name() == subject_type;
    let records = rejected.iter().map(|rejected| &rejected.record).chain(&outbox);
    let ours = records.filter(|record| *record.party() == us && record.subjects().iter().any(is_of_type));
    let created = ours
        .filter_map(parse_payload)
        .flat_map(|payload| created_subjects(&payload, &us));
    Ok(created
        .filter(is_of_type)
        .map(|subject| Row::from_subject(&subject).number)
        .collect())
}

/// Splits a number into its stem and at most nine final digits.
pub fn split_counter(number: &str) -> (&str, &str) {
    let digits = number.bytes().rev().take(9).take_while(u8::is_ascii_digit).count();
    number.split_at(number.len() - digits)
}
