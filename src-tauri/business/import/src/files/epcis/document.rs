//! Imports EPCIS documents: validates each event and stores every valid one verbatim as its own record.
//!
//! The record holds the event's text with its document's JSON-LD context, so exporting it gives an event with the same
//! hash. Products and lots are made from the events in `event_goods`.

use crate::event_goods;
use crate::event_goods::steps::GoodsPlan;
use crate::files::check::ALREADY_EXISTS;
use crate::files::report::remark::{Remark, row_problem};
use crate::files::rows::parsed::ValidRow;
use crate::files::source::ImportFile;
use crate::files::types::ImportReport;
use base::error::Result;
use base::i18n::Language;
use formats::epcis::whole::WholeEvent;
use formats::epcis::{self, Finding};
use std::collections::BTreeMap;
use systems::Payload;
use systems::supply_chain::captured;
use systems::supply_chain::epcis::Json;
use workspace::open_ledger::Workspace;
use workspace::records;
use workspace::records::subjects::created_subjects;

/// The result of parsing a document.
pub(in crate::files) struct ParsedDocument {
    /// Number of events in the document, including invalid ones.
    pub(in crate::files) events: usize,
    /// The valid events.
    pub(in crate::files) valid: Vec<ValidRow>,
    /// Errors: event number (from 1; 0 for the document), event id and the problem.
    pub(in crate::files) errors: Vec<(u32, String, Remark)>,
    /// The valid events by number; the record of a large one holds only an excerpt.
    pub(in crate::files) whole: Vec<(u32, WholeEvent)>,
    /// The document's `epcisHeader`, with its master data.
    pub(in crate::files) header: Option<Json>,
}

/// Parses a document into valid events and errors. An error outside the events leaves no events.
pub(in crate::files) fn read(bytes: &[u8]) -> ParsedDocument {
    let document = epcis::read(bytes);
    let errors = document.errors.iter();
    let mut parsed = ParsedDocument {
        events: document.count,
        valid: Vec::new(),
        errors: errors.map(|one| (one.event, String::new(), to_remark(one))).collect(),
        whole: Vec::new(),
        header: document.header,
    };
    let mut warnings: BTreeMap<u32, Vec<Remark>> = BTreeMap::new();
    for deviation in &document.deviations {
        // Those of the document itself are shown with its first event.
        let row = deviation.event.max(1);
        warnings.entry(row).or_default().push(to_remark(deviation));
    }
    for (row, event) in document.events {
        let id = event.summary.event_id.as_ref().unwrap_or(&event.hash).clone();
        match records::captured::change(&event) {
            Ok((record, private)) => {
                parsed.valid.push(ValidRow {
                    row,
                    id,
                    payload: Payload::EventCaptured(record),
                    private,
                    partners: vec![],
                    clues: Vec::new(),
                    progress: Default::default(),
                    warnings: warnings.remove(&row).unwrap_or_default(),
                });
                parsed.whole.push((row, event));
            }
            Err(code) => parsed.errors.push((row, id, Remark::new("/", &event.hash, code))),
        }
    }
    parsed
}

/// Plans the products and lots that a document describes; none if it has errors or the user wants its events alone.
pub(in crate::files) fn plan_goods(
    workspace: &Workspace,
    document: &ParsedDocument,
    file: &ImportFile,
    language: Language,
) -> Result<Option<GoodsPlan>> {
    if file.options.events_only == Some(true) || !document.errors.is_empty() {
        return Ok(None);
    }
    let us = workspace.party();
    let events = document.valid.iter().zip(&document.whole);
    let events =
        events.filter_map(|(row, (_, whole))| Some((created_subjects(&row.payload, &us).pop()?, &whole.summary)));
    let header = document.header.as_ref();
    let choices = file.options.defaults.clone().unwrap_or_default();
    event_goods::plan(workspace, events.collect(), header, choices, language).map(Some)
}

/// Marks error declarations that retract an event which is stored or comes earlier in the document. A declaration has
/// the same hash as the event it retracts.
pub(in crate::files) fn mark_retractions(workspace: &Workspace, mut events: Vec<ValidRow>) -> Result<Vec<ValidRow>> {
    let party = workspace.party();
    let pending = workspace.pending();
    let is_declaration =
        |payload: &Payload| matches!(payload, Payload::EventCaptured(event) if captured::declares_error(event));
    // Whether each event seen so far is still unretracted.
    let mut is_active = BTreeMap::new();
    for row in &mut events {
        let Some(subject) = created_subjects(&row.payload, &party).pop() else {
            continue;
        };
        if !is_declaration(&row.payload) {
            is_active.entry(subject).or_insert(true);
            continue;
        }
        let stored = pending.find(&subject)?.filter(|found| !found.entry.state.is_vacant());
        let is_active_on_ledger =
            stored.map(|found| !found.records.iter().any(|record| is_declaration(&record.payload)));
        let is_active_in_file = is_active.insert(subject, false);
        // An event is retracted only once. The ledger says whether it is still active, or this document if the ledger
        // lacks it (`None`); an earlier declaration in this document has retracted it in either case.
        let retracts = is_active_on_ledger.or(is_active_in_file) == Some(true) && is_active_in_file != Some(false);
        if let Payload::EventCaptured(event) = &mut row.payload {
            event.retracts = retracts.then_some(true);
        }
    }
    Ok(events)
}

/// Rejects the whole document in the report if an event violates a ledger rule, and returns whether it did. An existing
/// event is not an error: documents may repeat events.
pub(in crate::files) fn reject_whole_document(report: &mut ImportReport, language: Language) -> bool {
    let has_only_repeats = report.refused.iter().all(|problem| problem.code == ALREADY_EXISTS);
    if report.accepted == 0 || has_only_repeats {
        return false;
    }
    let accepted = std::mem::take(&mut report.accepted).to_string();
    let remark = Remark::new("/", &accepted, "import.epcis.whole");
    report.refused.insert(0, row_problem(0, "", &remark, language));
    true
}

fn to_remark(finding: &Finding) -> Remark {
    let shown = |text: &str, or: &str| if text.is_empty() { or } else { text }.to_owned();
    // The pointer to the whole document is empty (RFC 6901); show a slash instead.
    Remark::new(&shown(&finding.path, "/"), &shown(&finding.value, "—"), finding.code)
}
