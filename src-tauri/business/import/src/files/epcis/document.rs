//! Imports EPCIS documents: validates each event and stores every valid one verbatim as its own record.
//!
//! The record holds the event's text with its document's JSON-LD context, so exporting it gives an event with the same
//! hash. Products and lots are made from the events in `event_goods`.

use crate::event_goods::FileEvents;
use crate::files::check::{ALREADY_EXISTS, CheckedRows, Checker};
use crate::files::report::remark::{Remark, row_problem};
use crate::files::rows::parsed::ValidRow;
use crate::files::types::ImportReport;
use base::error::Result;
use base::i18n::Language;
use formats::epcis::{self, Finding, WholeEvent};
use ledger::{Party, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::supply_chain::captured;
use systems::supply_chain::epcis::Json;
use systems::supply_chain::records::EventCaptured;
use workspace::open_ledger::Workspace;
use workspace::records;
use workspace::records::compose::PrivateValues;
use workspace::records::subjects::created_subjects;

/// The error of a document whose goods cannot be planned in memory.
pub(in crate::files) const TOO_MANY_GOODS: &str = "import.epcis.too-many-goods";
/// Events that are checked together. That takes ten times the memory of their records.
const SECTION_EVENTS: usize = 1_000;

/// The result of parsing a document.
pub(in crate::files) struct ParsedDocument {
    /// Number of events in the document, including invalid ones.
    pub(in crate::files) events: usize,
    pub(in crate::files) valid: Vec<ValidEvent>,
    /// Errors: event number (from 1; 0 for the document), event id and the problem.
    pub(in crate::files) errors: Vec<(u32, String, Remark)>,
    /// The document's `epcisHeader`, with its master data.
    pub(in crate::files) header: Option<Json>,
}

/// A valid event as it will be recorded.
pub(in crate::files) struct ValidEvent {
    row: u32,
    id: String,
    /// `None` if the rules refuse the form of its record.
    subject: Option<Subject>,
    pub(in crate::files) record: EventCaptured,
    private: PrivateValues,
    warnings: Vec<Remark>,
}

impl ValidEvent {
    /// Without its row and warnings. Fails with the event's id and why it can have no record.
    fn new(event: &WholeEvent, party: &Party) -> Result<Self, Box<(String, Remark)>> {
        let id = event.summary.event_id.as_ref().unwrap_or(&event.hash).clone();
        match records::captured::change(event) {
            Ok((record, private)) => Ok(Self {
                row: 0,
                id,
                subject: created_subjects(&Payload::EventCaptured(record.clone()), party).pop(),
                record,
                private,
                warnings: Vec::new(),
            }),
            Err(code) => Err(Box::new((id, Remark::new("/", &event.hash, code)))),
        }
    }

    fn to_row(&self) -> ValidRow {
        ValidRow {
            row: self.row,
            id: self.id.clone(),
            payload: Payload::EventCaptured(self.record.clone()),
            private: self.private.clone(),
            partners: Vec::new(),
            clues: Vec::new(),
            progress: Default::default(),
            warnings: self.warnings.clone(),
        }
    }
}

/// Parses a document that `party` captures into valid events and errors, and adds the events to `goods`. An error
/// outside the events leaves no events.
pub(in crate::files) fn read(bytes: &[u8], party: &Party, mut goods: Option<&mut FileEvents>) -> ParsedDocument {
    let document = epcis::read_as(bytes, |event| {
        let valid = ValidEvent::new(&event, party);
        let subject = valid.as_ref().ok().and_then(|valid| valid.subject.clone());
        if let Some((goods, subject)) = goods.as_mut().zip(subject) {
            goods.add(subject, &event.summary);
            if goods.name_too_many_goods() {
                return Err(Finding::new(0, "", "", TOO_MANY_GOODS));
            }
        }
        Ok(valid)
    });
    let errors = document.errors.iter();
    let mut parsed = ParsedDocument {
        events: document.count,
        valid: Vec::with_capacity(document.events.len()),
        errors: errors.map(|one| (one.event, String::new(), to_remark(one))).collect(),
        header: document.header,
    };
    let mut warnings: BTreeMap<u32, Vec<Remark>> = BTreeMap::new();
    for deviation in &document.deviations {
        // Those of the document itself are shown with its first event.
        let row = deviation.event.max(1);
        warnings.entry(row).or_default().push(to_remark(deviation));
    }
    for (row, event) in document.events {
        match event.map_err(|error| *error) {
            Ok(event) => parsed.valid.push(ValidEvent {
                row,
                warnings: warnings.remove(&row).unwrap_or_default(),
                ..event
            }),
            Err((id, remark)) => parsed.errors.push((row, id, remark)),
        }
    }
    parsed
}

/// Checks the events against the rules in sections, and keeps of the ready ones only their drafts.
///
/// Only events with the same subject bear on each other. A section is therefore checked after those ready events of
/// earlier sections that it repeats or retracts.
pub(in crate::files) fn check(
    workspace: &Workspace,
    mut events: Vec<ValidEvent>,
    language: Language,
) -> Result<CheckedRows> {
    mark_retractions(workspace, &mut events)?;
    let checker = Checker::new(workspace, language)?;
    let mut all = CheckedRows::default();
    let mut ready = BTreeMap::<&Subject, Vec<&ValidEvent>>::new();
    for section in events.chunks(SECTION_EVENTS) {
        let subjects: BTreeSet<&Subject> = section.iter().filter_map(|event| event.subject.as_ref()).collect();
        let earlier = subjects.into_iter().filter_map(|subject| ready.get(subject)).flatten();
        let rows = earlier.copied().chain(section).map(ValidEvent::to_row);
        let checked = checker.check(rows.collect())?;
        let first = section.first().map_or(0, |event| event.row);
        let passed: BTreeSet<u32> = checked.ready.iter().map(|one| one.row).collect();
        for event in section.iter().filter(|event| passed.contains(&event.row)) {
            if let Some(subject) = &event.subject {
                ready.entry(subject).or_default().push(event);
            }
        }
        all.packed
            .append(checked.packed.without_first(passed.range(..first).count())?);
        all.refused
            .extend(checked.refused.into_iter().filter(|one| one.row >= first));
        all.doubtful
            .extend(checked.doubtful.into_iter().filter(|one| one.row >= first));
    }
    Ok(all)
}

/// Marks error declarations that retract an event which is stored or comes earlier in the document. A declaration has
/// the same hash as the event it retracts.
fn mark_retractions(workspace: &Workspace, events: &mut [ValidEvent]) -> Result<()> {
    let pending = workspace.pending();
    let is_declaration =
        |payload: &Payload| matches!(payload, Payload::EventCaptured(event) if captured::declares_error(event));
    // Whether each event seen so far is still unretracted.
    let mut is_active = BTreeMap::new();
    for event in events {
        let Some(subject) = event.subject.clone() else {
            continue;
        };
        if !captured::declares_error(&event.record) {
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
        event.record.retracts = retracts.then_some(true);
    }
    Ok(())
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
