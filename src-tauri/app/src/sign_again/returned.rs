//! The one review of the documents that partners have returned after a restore.

use super::entered_again::AMOUNT_FIELD;
use super::types::{ReturnedDocument, ReturnedDocuments, ReturnedEntry, SignedAgainLine};
use super::{Options, original};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::recall_cases::CaseDetails;
use ledger::{Record, Subject};
use partner_files::carbon_copies::returned;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use systems::{HasSubjectType, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::Details;
use workspace::records::private::{read_private_field, values_of};
use workspace::records::subjects::parse_payload;
use workspace::records::submit::POLL_INTERVAL;

/// How long the answer waits until the lists have the documents.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(20);

/// The subject that a person knows a record by, with its number. Sealed details and the parts of large documents have
/// none, but a recall's case is a detail.
fn shown_as(workspace: &Workspace, record: &Record, subject: &Subject) -> Result<Option<String>> {
    if subject.is_a(SubjectType::Recalls) {
        let case = read_private_field::<CaseDetails>(workspace, &record.id(), CaseDetails::NAME)?;
        return Ok(case.map(|case| case.number));
    }
    let payload = parse_payload(record);
    let is_detail = payload.is_none_or(|payload| payload.voided().unwrap_or(&payload).annotation().is_some());
    let is_part = subject.is_a(SubjectType::Part) || subject.is_a(SubjectType::Reservation);
    Ok((!is_detail && !is_part).then(|| names::number_of(subject)))
}

/// Groups records by their documents, in the order of the first.
fn documents(workspace: &Workspace, records: &[Record], lines: Vec<SignedAgainLine>) -> Result<Vec<ReturnedDocument>> {
    let by_id = BTreeMap::from_iter(records.iter().map(|record| (record.id().to_string(), record)));
    let mut documents = Vec::<ReturnedDocument>::new();
    let mut positions = BTreeMap::new();
    let mut causes = BTreeMap::new();
    for mut line in lines {
        let Some(record) = by_id.get(&line.id) else { continue };
        let subject = line.subject.subject.clone();
        if let Some(cause) = line
            .problem
            .as_ref()
            .filter(|one| one.code != ErrorCode::RejectedDepends)
        {
            causes.entry(subject.clone()).or_insert_with(|| cause.clone());
        }
        let Some(number) = shown_as(workspace, record, &subject)? else {
            continue;
        };
        let at = *positions
            .entry((subject.clone(), number.clone()))
            .or_insert(documents.len());
        if at == documents.len() {
            let is_recall = subject.is_a(SubjectType::Recalls);
            if is_recall {
                line.subject.number = number;
            }
            documents.push(ReturnedDocument {
                subject: line.subject,
                is_new: is_recall || workspace.confirmed_state(&subject)?.is_none(),
                entries: Vec::new(),
                problem: None,
            });
        }
        let fields = values_of(&workspace.private.openings(&record.id())?, |_| None);
        let document = &mut documents[at];
        document.problem = document.problem.take().or(line.problem);
        document.entries.push(ReturnedEntry {
            kind: line.kind,
            signed: record.claimed().to_string(),
            amount: fields
                .get(AMOUNT_FIELD)
                .and_then(|amount| base::json::from_value(amount.clone()).ok()),
        });
    }
    // The cause may be in a sealed detail, which has no entry.
    for document in documents.iter_mut().filter(|document| document.problem.is_some()) {
        let cause = causes.remove(&document.subject.subject);
        document.problem = cause.or(document.problem.take());
    }
    Ok(documents)
}

fn unreviewed(workspace: &Workspace) -> Result<(Vec<Record>, Vec<String>)> {
    let records = Vec::from_iter(returned::unreviewed(workspace)?.into_iter().map(|one| one.record));
    let ids = records.iter().map(|record| record.id().to_string()).collect();
    Ok((records, ids))
}

/// The letters that have waited for the review go at once.
fn end_review(workspace: &Workspace, ids: &[String]) -> Result<()> {
    returned::note_reviewed(workspace, ids)?;
    partner_files::connections::poll_soon(workspace)
}

/// What accepting would enter.
pub(super) fn review(workspace: &Workspace) -> Result<ReturnedDocuments> {
    let (records, ids) = unreviewed(workspace)?;
    let dry_run = Options {
        dry_run: true,
        ..Options::default()
    };
    let lines = super::sign(workspace, Some(ids), dry_run)?.records;
    let documents = documents(workspace, &records, lines)?;
    Ok(ReturnedDocuments { documents })
}

/// Signs all again, and returns the documents that stay rejected in whole or in part.
pub(super) fn accept(workspace: &Workspace) -> Result<ReturnedDocuments> {
    let (records, ids) = unreviewed(workspace)?;
    let mut lines = super::sign(workspace, Some(ids.clone()), Options::default())?.records;
    let started = Instant::now();
    while !workspace.node.outbox()?.is_empty() && started.elapsed() < CONFIRMATION_TIMEOUT {
        std::thread::sleep(POLL_INTERVAL);
    }
    workspace.node.wait_for_views();
    end_review(workspace, &ids)?;
    lines.retain(|line| line.problem.is_some());
    let documents = documents(workspace, &records, lines)?;
    Ok(ReturnedDocuments { documents })
}

pub(super) fn discard(workspace: &Workspace) -> Result<ReturnedDocuments> {
    let (_, ids) = unreviewed(workspace)?;
    let chosen = std::collections::BTreeSet::from_iter(&ids);
    for one in original::load_all(workspace)?.iter().rev() {
        if chosen.contains(&one.id().to_string()) {
            one.discard(workspace)?;
        }
    }
    end_review(workspace, &ids)?;
    Ok(ReturnedDocuments { documents: Vec::new() })
}

/// Adds the task of the review, and returns how many of the rejected records it covers.
pub(crate) fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<usize> {
    let waiting = returned::unreviewed(workspace)?;
    if let Some(since) = waiting.iter().map(|one| one.at).min() {
        let values = [("records", waiting.len().to_string())];
        (home.now).push(home_entry(
            "connection-returned",
            None,
            Some(since.to_string()),
            &values,
        ));
    }
    Ok(waiting.len())
}
