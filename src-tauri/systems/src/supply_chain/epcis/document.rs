//! Parses and writes EPCIS documents: capture documents, query results and single events.
//!
//! Source: EPCIS 2.0, sections 9 (capture document) and 8.2.7 (query document), with the JSON schema.

use serde::Serialize;

use super::context::Context;
use super::error::{EpcisError, Expected, truncate_value};
use super::event::{Event, EventType};
use super::json::{Json, JsonRule, write_string};
use super::normalise::Instant;
use super::validate::is_extension;

/// The type of an EPCIS document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DocumentKind {
    /// `EPCISDocument`: events to be captured.
    Capture,
    /// `EPCISQueryDocument`: events found by a query.
    Query,
    /// One event by itself.
    SingleEvent,
}

/// A validated document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EpcisDocument {
    kind: DocumentKind,
    context: Context,
    events: Vec<Event>,
    /// The document with its events replaced by `null`.
    envelope: Json,
    /// The member names from the document down to the events.
    events_path: Vec<String>,
}

impl EpcisDocument {
    /// The document's type.
    pub fn kind(&self) -> DocumentKind {
        self.kind
    }

    /// Prefixes and ignored fields of the document.
    pub fn context(&self) -> &Context {
        &self.context
    }

    /// The events in order.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// A member of the document itself, such as `creationDate` or `sender`.
    pub fn member(&self, name: &str) -> Option<&Json> {
        self.envelope.get(name)
    }
}

/// The result of lenient parsing: the valid events, and the errors of the invalid ones.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LenientParse {
    /// The document with only its valid events.
    pub document: EpcisDocument,
    /// The original index of each valid event.
    pub indices: Vec<usize>,
    /// Every error of the invalid events; each names its event.
    pub errors: Vec<EpcisError>,
}

/// Reads a document of at most `max_bytes`.
///
/// # Errors
/// Every error with its path; for invalid JSON, only the first.
pub fn parse(bytes: &[u8], max_bytes: usize) -> Result<EpcisDocument, Vec<EpcisError>> {
    let parsed = parse_lenient(bytes, max_bytes)?;
    if parsed.errors.is_empty() {
        Ok(parsed.document)
    } else {
        Err(parsed.errors)
    }
}

/// Parses a document of at most `max_bytes`, skipping invalid events.
///
/// # Errors
/// If the envelope is invalid: every error with its path; for invalid JSON, only the first.
pub fn parse_lenient(bytes: &[u8], max_bytes: usize) -> Result<LenientParse, Vec<EpcisError>> {
    let mut envelope = read_object(bytes, max_bytes)?;
    let mut errors = Vec::new();
    if !matches!(
        envelope.get("@context"),
        Some(Json::String(_) | Json::Object(_) | Json::Array(_))
    ) {
        errors.push(member_error(&envelope, "@context", Expected::Member));
    }
    let mut context = Context::from_object(&envelope);
    context.note_ignored(&envelope);
    let kind = match envelope.get("type").and_then(Json::text) {
        Some("EPCISDocument") => DocumentKind::Capture,
        Some("EPCISQueryDocument") => DocumentKind::Query,
        Some(name) if EventType::from_name(name).is_some() => DocumentKind::SingleEvent,
        _ => {
            errors.push(member_error(&envelope, "type", Expected::DocumentType));
            return Err(errors);
        }
    };
    if kind == DocumentKind::SingleEvent {
        return parse_single_event(envelope, context, errors);
    }
    check_envelope(&envelope, kind, &mut errors);
    let path = find_events_path(&envelope, kind);
    let Some(list) = take_at_path(&mut envelope, &path) else {
        errors.push(envelope_error(&format!("/{}", path.join("/")), "", Expected::Member));
        return Err(errors);
    };
    if let Some(results) = envelope.get("epcisBody").and_then(|body| body.get("queryResults")) {
        context.note_ignored(results);
    }
    let list = match list {
        Json::Array(list) => list,
        one @ Json::Object(_) if path.last().is_some_and(|name| name == "event") => vec![one],
        _ => {
            errors.push(envelope_error(&format!("/{}", path.join("/")), "", Expected::Array));
            return Err(errors);
        }
    };
    let mut events = Vec::with_capacity(list.len());
    let mut indices = Vec::new();
    let mut faults = Vec::new();
    for (index, json) in list.into_iter().enumerate() {
        match Event::new(json, Some(index)) {
            Ok(event) => {
                events.push(event);
                indices.push(index);
            }
            Err(more) => faults.extend(more),
        }
    }
    if !errors.is_empty() {
        errors.extend(faults);
        return Err(errors);
    }
    let document = EpcisDocument {
        kind,
        context,
        events,
        envelope,
        events_path: path,
    };
    Ok(LenientParse {
        document,
        indices,
        errors: faults,
    })
}

/// Writes a document; reading it again gives the same document.
pub fn write(document: &EpcisDocument) -> String {
    let mut out = String::new();
    write_envelope(&document.envelope, &document.events_path, &document.events, &mut out);
    out
}

/// Reads the JSON object of a document or query.
fn read_object(bytes: &[u8], max_bytes: usize) -> Result<Json, Vec<EpcisError>> {
    if bytes.len() > max_bytes {
        return Err(vec![envelope_error("", &bytes.len().to_string(), Expected::Size)]);
    }
    let envelope = Json::parse(bytes).map_err(|fault| {
        let expected = match fault.rule {
            JsonRule::Syntax | JsonRule::Encoding => Expected::Json,
            JsonRule::Depth => Expected::Depth,
            JsonRule::DuplicateName => Expected::UniqueName,
        };
        vec![envelope_error(
            &format!("{}:{}", fault.line, fault.column),
            "",
            expected,
        )]
    })?;
    if !matches!(envelope, Json::Object(_)) {
        return Err(vec![envelope_error("", "", Expected::Object)]);
    }
    Ok(envelope)
}

fn parse_single_event(
    envelope: Json,
    context: Context,
    mut errors: Vec<EpcisError>,
) -> Result<LenientParse, Vec<EpcisError>> {
    match Event::new(envelope, Some(0)) {
        Ok(event) if errors.is_empty() => Ok(LenientParse {
            document: EpcisDocument {
                kind: DocumentKind::SingleEvent,
                context,
                events: vec![event],
                envelope: Json::Null,
                events_path: Vec::new(),
            },
            indices: vec![0],
            errors: Vec::new(),
        }),
        Ok(_) => Err(errors),
        Err(more) => {
            errors.extend(more);
            Err(errors)
        }
    }
}

fn check_envelope(envelope: &Json, kind: DocumentKind, errors: &mut Vec<EpcisError>) {
    const ENVELOPE_MEMBERS: [&str; 10] = [
        "@context",
        "id",
        "type",
        "schemaVersion",
        "creationDate",
        "epcisHeader",
        "epcisBody",
        "sender",
        "receiver",
        "instanceIdentifier",
    ];
    let required: &[&str] = match kind {
        DocumentKind::Capture => &["schemaVersion", "creationDate", "epcisBody"],
        _ => &["epcisBody"],
    };
    for name in required.iter().filter(|name| envelope.get(name).is_none()) {
        errors.push(member_error(envelope, name, Expected::Member));
    }
    for (name, value) in envelope.members() {
        let version = |text: &str| {
            text.split('.')
                .all(|part| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit()))
        };
        let expected = match name.as_str() {
            "schemaVersion" if !value.text().is_some_and(version) => Expected::Version,
            "creationDate" if value.text().and_then(Instant::parse).is_none() => Expected::DateTime,
            "epcisBody" | "epcisHeader" if !matches!(value, Json::Object(_)) => Expected::Object,
            known if ENVELOPE_MEMBERS.contains(&known) || is_extension(known) => continue,
            _ => Expected::KnownMember,
        };
        errors.push(member_error(envelope, name, expected));
    }
}

/// The path to the events; `event` instead of `eventList` holds a single one.
fn find_events_path(envelope: &Json, kind: DocumentKind) -> Vec<String> {
    let holder: &[&str] = match kind {
        DocumentKind::Query => &["epcisBody", "queryResults", "resultsBody"],
        _ => &["epcisBody"],
    };
    let body = holder.iter().try_fold(envelope, |json, name| json.get(name));
    let list = body.is_some_and(|body| body.get("eventList").is_none() && body.get("event").is_some());
    let last = if list { "event" } else { "eventList" };
    holder.iter().chain([&last]).map(|name| (*name).to_owned()).collect()
}

/// Removes the value at `path`, leaving `null`.
fn take_at_path(json: &mut Json, path: &[String]) -> Option<Json> {
    let Some((first, rest)) = path.split_first() else {
        return Some(std::mem::replace(json, Json::Null));
    };
    let Json::Object(members) = json else { return None };
    let (_, value) = members.iter_mut().find(|(name, _)| name == first)?;
    take_at_path(value, rest)
}

fn write_envelope(json: &Json, path: &[String], events: &[Event], out: &mut String) {
    let Some((first, rest)) = path.split_first() else {
        events.iter().for_each(|event| event.json().write(out));
        return;
    };
    out.push('{');
    for (index, (name, value)) in json.members().iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        write_string(name, out);
        out.push(':');
        match rest {
            [] if name == first && first == "event" => events.iter().for_each(|event| event.json().write(out)),
            [] if name == first => {
                out.push('[');
                for (index, event) in events.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    event.json().write(out);
                }
                out.push(']');
            }
            _ if name == first => write_envelope(value, rest, events, out),
            _ => value.write(out),
        }
    }
    out.push('}');
}

fn envelope_error(path: &str, value: &str, expected: Expected) -> EpcisError {
    EpcisError {
        event_index: None,
        path: path.to_owned(),
        value: truncate_value(value),
        expected,
    }
}

fn member_error(envelope: &Json, name: &str, expected: Expected) -> EpcisError {
    let mut value = String::new();
    match envelope.get(name) {
        Some(Json::String(text)) => value.clone_from(text),
        Some(Json::Array(_) | Json::Object(_)) | None => {}
        Some(other) => other.write(&mut value),
    }
    envelope_error(&format!("/{name}"), &value, expected)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::{event_hash, summarise};
    use super::*;

    const SAMPLE_DOCUMENT: &str = r#"{"@context":["https://x.example",{"e":"https://e.example/"}],"type":"EPCISDocument",
        "schemaVersion":"2.0","creationDate":"2026-03-05T00:00:00Z","epcisBody":{"eventList":[
        {"type":"AggregationEvent","eventTime":"2026-03-04T11:00:30+08:00","eventTimeZoneOffset":"+08:00",
        "action":"ADD","parentID":"urn:epc:id:sscc:4012345.3111111111","childEPCs":
        ["https://id.gs1.org/01/04012345111118/21/9"],"childQuantityList":[{"epcClass":"urn:epc:idpat:itip:4012345.012345.01.02.*",
        "quantity":-1.0e-3}],"e:x":[{"y":[1]},"urn:epc:id:cpi:0614141.1-A%23%2F.1234"],"sensorElementList":[{"sensorReport":
        [{"type":"Temperature","value":1,"time":"2026-03-04T11:00:30.9999Z"}]}]}]}}"#;

    fn error_locations(text: &str) -> Vec<(Option<usize>, String, Expected)> {
        let errors = parse(text.as_bytes(), 10_000).unwrap_err();
        errors
            .into_iter()
            .map(|e| (e.event_index, e.path, e.expected))
            .collect()
    }

    #[test]
    fn reports_envelope_errors() {
        let cases = [
            (
                "\"schemaVersion\":\"2.0\"",
                "\"schemaVersion\":2",
                "/schemaVersion",
                Expected::Version,
            ),
            (
                "2026-03-05T00:00:00Z",
                "2026-03-05",
                "/creationDate",
                Expected::DateTime,
            ),
            (
                "\"eventList\"",
                "\"eventsList\"",
                "/epcisBody/eventList",
                Expected::Member,
            ),
            ("EPCISDocument", "Document", "/type", Expected::DocumentType),
            (
                "\"schemaVersion\"",
                "\"other\":1,\"schemaVersion\"",
                "/other",
                Expected::KnownMember,
            ),
        ];
        for (from, to, path, expected) in cases {
            assert_eq!(
                error_locations(&SAMPLE_DOCUMENT.replace(from, to)),
                [(None, path.to_owned(), expected)],
                "{to}"
            );
        }
        assert_eq!(error_locations("[]")[0].2, Expected::Object);
        assert_eq!(
            error_locations("{\"a\":1,\n\"a\":2}"),
            [(None, "2:4".to_owned(), Expected::UniqueName)]
        );
        assert_eq!(
            parse(SAMPLE_DOCUMENT.as_bytes(), 100).unwrap_err()[0].expected,
            Expected::Size
        );
    }

    #[test]
    fn lenient_parse_keeps_valid_events() {
        let list = SAMPLE_DOCUMENT.find("[\n").unwrap() + 1;
        let end = SAMPLE_DOCUMENT.len() - 3;
        let good = &SAMPLE_DOCUMENT[list..end];
        let bad = good.replace("ADD", "PUT");
        let text = format!(
            "{}{good},{bad},{good}{}",
            &SAMPLE_DOCUMENT[..list],
            &SAMPLE_DOCUMENT[end..]
        );
        let parsed = parse_lenient(text.as_bytes(), 10_000).unwrap();
        assert_eq!((parsed.document.events().len(), parsed.indices), (2, vec![0, 2]));
        let fault = |e: &EpcisError| (e.event_index, e.path.clone(), e.value.clone());
        let faults: Vec<_> = parsed.errors.iter().map(fault).collect();
        assert_eq!(faults, [(Some(1), "/action".to_owned(), "PUT".to_owned())]);
        assert_eq!(parse(text.as_bytes(), 10_000).unwrap_err(), parsed.errors);
    }

    #[test]
    fn reports_event_errors() {
        let cases = [
            ("\"action\":\"ADD\",", "", "/action", Expected::Member),
            ("-1.0e-3", "\"3\"", "/childQuantityList/0/quantity", Expected::Number),
            ("\"parentID\"", "\"epcList\"", "/epcList", Expected::KnownMember),
            ("\"+08:00\"", "\"8\"", "/eventTimeZoneOffset", Expected::ZoneOffset),
            (
                "Temperature",
                "Warmth",
                "/sensorElementList/0/sensorReport/0/type",
                Expected::MeasurementType,
            ),
            (
                "\"value\":1",
                "\"value\":true",
                "/sensorElementList/0/sensorReport/0/value",
                Expected::Number,
            ),
        ];
        for (from, to, path, expected) in cases {
            assert_eq!(
                error_locations(&SAMPLE_DOCUMENT.replace(from, to))[0],
                (Some(0), path.to_owned(), expected),
                "{to}"
            );
        }
    }

    /// Any document that parses can be written, parsed again, summarised and hashed.
    fn assert_round_trip(bytes: &[u8]) {
        let Ok(document) = parse(bytes, 10_000) else { return };
        let again = parse(write(&document).as_bytes(), 20_000).unwrap();
        assert_eq!(again, document);
        for event in document.events() {
            let _ = summarise(event, document.context());
            assert_eq!(
                event_hash(event, again.context()),
                event_hash(event, document.context())
            );
        }
    }

    proptest! {
        #[test]
        fn random_bytes_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
            assert_round_trip(&bytes);
        }

        #[test]
        fn mutated_documents_never_panic(at in 0..SAMPLE_DOCUMENT.len(), cut in 0..6_usize, put in "[\"{}\\[\\]:,0-9a-zé\\\\%.*]{0,4}") {
            let mut bytes = SAMPLE_DOCUMENT.as_bytes().to_vec();
            let end = (at + cut).min(bytes.len());
            bytes.splice(at..end, put.bytes());
            assert_round_trip(&bytes);
        }
    }
}
