//! Imports EPCIS documents: validates each event and stores every valid one verbatim as its own record.
//!
//! A foreign event uses its own identifiers and is not mapped to our record kinds. The record holds the event's text
//! with its document's JSON-LD context, so exporting it gives an event with the same hash.

use super::rows::{Remark, ValidRow};
use crate::api::ImportReport;
use crate::core::convert::saturating_u32;
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::i18n::Language;
use crate::query::pending::PendingView;
use crate::records::compose::PrivateValues;
use crate::records::subjects::created_subjects;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::supply_chain::captured;
use systems::supply_chain::formats::epcis::{
    Context, EpcisError, Event, Expected, Json, event_hash, parse_lenient, summarise,
};

/// Largest document: 64 MiB.
const MAX_DOCUMENT_BYTES: usize = 64 * 1024 * 1024;

/// The result of parsing a document.
pub(super) struct ParsedDocument {
    /// Number of events in the document, including invalid ones.
    pub(super) events: usize,
    /// The valid events.
    pub(super) valid: Vec<ValidRow>,
    /// Errors: event number (from 1; 0 for the document), event id and the problem.
    pub(super) errors: Vec<(u32, String, Remark)>,
}

/// Parses a document into valid events and errors. An error outside the events leaves no events.
pub(super) fn read(bytes: &[u8]) -> ParsedDocument {
    match parse_lenient(bytes, MAX_DOCUMENT_BYTES) {
        Ok(sifted) => {
            let document = &sifted.document;
            let document_context = document.member("@context").cloned();
            let mut parsed = ParsedDocument {
                events: document.events().len() + invalid_indexes(&sifted.errors).len(),
                valid: Vec::new(),
                errors: sifted.errors.iter().map(to_error_entry).collect(),
            };
            for (index, event) in sifted.indices.iter().zip(document.events()) {
                add_event(
                    event_number(*index),
                    event,
                    document.context(),
                    document_context.as_ref(),
                    &mut parsed,
                );
            }
            parsed
        }
        Err(errors) => ParsedDocument {
            events: invalid_indexes(&errors).len().max(1),
            valid: Vec::new(),
            errors: errors.iter().map(to_error_entry).collect(),
        },
    }
}

/// Marks error declarations that retract an event which is stored or comes earlier in the document. A declaration has
/// the same hash as the event it retracts.
pub(super) fn mark_retractions(workspace: &Workspace, mut events: Vec<ValidRow>) -> Result<Vec<ValidRow>> {
    let (party, pending) = (workspace.party(), PendingView::new(workspace));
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
        let stored = pending.find_with_outbox(&subject)?;
        let stored = stored.map(|found| !found.records.iter().any(|record| is_declaration(&record.payload)));
        let earlier = is_active.insert(subject, false);
        if let Payload::EventCaptured(event) = &mut row.payload {
            event.retracts = (stored.or(earlier) == Some(true) && earlier != Some(false)).then_some(true);
        }
    }
    Ok(events)
}

/// Rejects the whole document in the report if an event violates a ledger rule, and returns whether it did. An existing
/// event is not an error: documents may repeat events.
pub(super) fn reject_whole_document(report: &mut ImportReport, language: Language) -> bool {
    if report.accepted == 0
        || report
            .refused
            .iter()
            .all(|problem| problem.code == "shared.already-exists")
    {
        return false;
    }
    let accepted = std::mem::take(&mut report.accepted).to_string();
    let remark = Remark::new("/", &accepted, "import.epcis.whole");
    report.refused.insert(0, super::row_problem(0, "", &remark, language));
    true
}

/// Converts a zero-based event index to its number.
fn event_number(index: usize) -> u32 {
    saturating_u32(index as u64 + 1)
}

/// The indexes of the invalid events.
fn invalid_indexes(errors: &[EpcisError]) -> BTreeSet<usize> {
    errors.iter().filter_map(|error| error.event_index).collect()
}

fn to_error_entry(error: &EpcisError) -> (u32, String, Remark) {
    let shown = |text: &str, or: &str| if text.is_empty() { or } else { text }.to_owned();
    // The pointer to the whole document is empty (RFC 6901); show a slash instead.
    let remark = Remark {
        field: shown(&error.path, "/"),
        value: shown(&error.value, "—"),
        code: message_code(error.expected),
    };
    (error.event_index.map_or(0, event_number), String::new(), remark)
}

/// The message code that describes the expected value.
fn message_code(expected: Expected) -> &'static str {
    match expected {
        Expected::Json => "import.epcis.json",
        Expected::Depth => "import.epcis.depth",
        Expected::UniqueName => "import.epcis.unique-name",
        Expected::Size => "import.epcis.size",
        Expected::DocumentType => "import.epcis.document-type",
        Expected::EventType => "import.epcis.event-type",
        Expected::Member => "import.epcis.member",
        Expected::KnownMember => "import.epcis.known-member",
        Expected::Object => "import.epcis.object",
        Expected::Array => "import.epcis.array",
        Expected::FilledArray => "import.epcis.filled-array",
        Expected::Text => "import.epcis.text",
        Expected::Number => "import.epcis.number",
        Expected::Boolean => "import.epcis.boolean",
        Expected::Uri => "import.epcis.uri",
        Expected::DateTime => "import.epcis.date-time",
        Expected::ZoneOffset => "import.epcis.zone-offset",
        Expected::Action => "import.epcis.action",
        Expected::BizStep => "import.epcis.biz-step",
        Expected::Disposition => "import.epcis.disposition",
        Expected::BizTransactionType => "import.epcis.biz-transaction-type",
        Expected::SourceDestinationType => "import.epcis.source-destination-type",
        Expected::ErrorReason => "import.epcis.error-reason",
        Expected::Component => "import.epcis.component",
        Expected::MeasurementType => "import.epcis.measurement-type",
        Expected::AlertType => "import.epcis.alert-type",
        Expected::UnitCode => "import.epcis.unit-code",
        Expected::HexBinary => "import.epcis.hex-binary",
        Expected::Version => "import.epcis.version",
        Expected::Goods => "import.epcis.goods",
        Expected::NoIlmd => "import.epcis.no-ilmd",
        // These apply to queries, which are not imported.
        Expected::QueryParameter | Expected::Direction | Expected::Count => "import.epcis",
    }
}

fn add_event(row: u32, event: &Event, context: &Context, document_context: Option<&Json>, parsed: &mut ParsedDocument) {
    let hash = event_hash(event, context);
    let id = summarise(event, context).event_id.unwrap_or_else(|| hash.clone());
    // The standalone event must have the same hash as in its document.
    match captured::record_from_text(&standalone_text(event, document_context))
        .filter(|record| record.event_hash == hash)
    {
        Some(record) => {
            parsed.valid.push(ValidRow {
                row,
                id,
                payload: Payload::EventCaptured(record),
                private: PrivateValues::new(),
                partners: vec![],
                warnings: vec![],
            });
        }
        None => {
            let remark = Remark::new("", &hash, "import.event-not-kept");
            parsed.errors.push((row, id, remark));
        }
    }
}

/// The event's text, with its document's `@context` prepended to its own.
fn standalone_text(event: &Event, document_context: Option<&Json>) -> String {
    let mut text = String::new();
    match (event.json(), document_context) {
        (Json::Object(members), Some(document_context)) => {
            let context = match event.json().get("@context") {
                Some(own) => Json::Array([context_entries(document_context), context_entries(own)].concat()),
                None => document_context.clone(),
            };
            let mut with = vec![("@context".to_owned(), context)];
            with.extend(members.iter().filter(|(name, _)| name != "@context").cloned());
            Json::Object(with).write(&mut text);
        }
        (json, _) => json.write(&mut text),
    }
    text
}

fn context_entries(context: &Json) -> Vec<Json> {
    match context {
        Json::Array(elements) => elements.clone(),
        other => vec![other.clone()],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};
    use systems::supply_chain::formats::epcis::parse;

    /// Every event of the valid documents has the same hash after being moved to another document.
    #[test]
    #[ignore = "needs SEALROAD_CORPUS"]
    fn standalone_event_has_same_hash_in_another_document() {
        let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
        let (mut events, mut differs) = (0, Vec::new());
        for folder in ["Capture/Documents", "Capture/Events"] {
            for entry in std::fs::read_dir(std::path::Path::new(&corpus).join("epcis/openepcis").join(folder)).unwrap()
            {
                let path = entry.unwrap().path();
                let Ok(document) = parse(&std::fs::read(&path).unwrap(), MAX_DOCUMENT_BYTES) else {
                    continue;
                };
                let document_context = document.member("@context").cloned();
                for event in document.events() {
                    let text = standalone_text(event, document_context.as_ref());
                    let other = json!({
                        "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld", { "other": "urn:other:" }],
                        "type": "EPCISDocument", "schemaVersion": "2.0", "creationDate": "2026-01-01T00:00:00.000Z",
                        "epcisBody": { "eventList": [serde_json::from_str::<Value>(&text).unwrap()] },
                    });
                    events += 1;
                    let same = parse(other.to_string().as_bytes(), MAX_DOCUMENT_BYTES).is_ok_and(|again| {
                        event_hash(&again.events()[0], again.context()) == event_hash(event, document.context())
                    });
                    if !same {
                        differs.push(path.file_name().unwrap().to_string_lossy().into_owned());
                    }
                }
            }
        }
        println!("{events} events");
        assert!(
            events > 40 && differs.is_empty(),
            "{events} events, these differ: {differs:?}"
        );
    }
}
