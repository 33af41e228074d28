//! EPCIS files as other systems write and read them: JSON or XML, with harmless deviations.
//!
//! The rules of the ledger accept strict EPCIS 2.0 JSON only, so everything is converted to that first.

mod lenient;
pub mod members;
pub mod whole;
mod xml_read;
pub mod xml_write;

pub use members::to_text;
pub use whole::WholeEvent;
pub use xml_write::{Schema, write as write_xml};

use crate::xml_tree;
use std::collections::BTreeSet;
use systems::supply_chain::epcis::{EpcisError, Expected, Json, LenientParse, parse_lenient};
use unicode_normalization::UnicodeNormalization as _;

/// The JSON-LD context of the standard.
pub const STANDARD_CONTEXT: &str = "https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld";
/// Largest document: 64 MiB.
pub const MAX_DOCUMENT_BYTES: usize = 64 * 1024 * 1024;
/// Each event gets a copy of its document's context, so together they can be far larger than the file.
const MAX_EVENTS_BYTES: usize = 4 * MAX_DOCUMENT_BYTES;

/// An error or a deviation at a place in a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The event's number, from 1; 0 for the document.
    pub event: u32,
    /// A JSON pointer from the event or the document, or `line:column`.
    pub path: String,
    /// The value found, if any.
    pub value: String,
    /// Message code.
    pub code: &'static str,
}

impl Finding {
    pub fn new(event: u32, path: &str, value: &str, code: &'static str) -> Self {
        Self {
            event,
            path: path.chars().take(200).collect(),
            value: value.chars().take(120).collect(),
            code,
        }
    }

    fn from_error(error: &EpcisError) -> Self {
        let event = error.event_index.map_or(0, event_number);
        Self::new(event, &error.path, &error.value, message_code(error.expected))
    }
}

/// What a file holds.
#[derive(Debug, Default)]
pub struct Document {
    /// Number of events, including invalid ones.
    pub count: usize,
    /// The valid events with their numbers, from 1. An error outside the events leaves none.
    pub events: Vec<(u32, WholeEvent)>,
    /// What is wrong.
    pub errors: Vec<Finding>,
    /// What was accepted although the standard does not allow it; the first of each kind in an event.
    pub deviations: Vec<Finding>,
    /// `epcisHeader`, with the master data.
    pub header: Option<Json>,
}

/// Whether a file that is not JSON in UTF-8 is meant as EPCIS: XML with its root element, or JSON in UTF-16.
pub fn is_document(bytes: &[u8]) -> bool {
    let start = bytes.get(..16 * 1024).unwrap_or(bytes);
    let (start, ..) = xml_tree::encoding_of(start).decode(start);
    let start = start.trim_start();
    start.starts_with('{') || xml_tree::root_name(start).is_some_and(|name| xml_read::ROOTS.contains(&name.as_str()))
}

/// Reads a capture document, a query result or a single event.
pub fn read(bytes: &[u8]) -> Document {
    let mut document = Document::default();
    match parse(bytes, &mut document.deviations) {
        Ok(parsed) => collect_events(&parsed, &mut document),
        Err(errors) => document.errors = errors,
    }
    let numbers = document.errors.iter().map(|error| error.event);
    let invalid: BTreeSet<u32> = numbers.filter(|number| *number > 0).collect();
    document.count = (document.events.len() + invalid.len()).max(usize::from(!document.errors.is_empty()));
    document
}

fn parse(bytes: &[u8], deviations: &mut Vec<Finding>) -> Result<LenientParse, Vec<Finding>> {
    let strictly = |bytes: &[u8], limit: usize| {
        parse_lenient(bytes, limit).map_err(|errors| errors.iter().map(Finding::from_error).collect::<Vec<_>>())
    };
    if bytes.len() > MAX_DOCUMENT_BYTES {
        return strictly(bytes, MAX_DOCUMENT_BYTES);
    }
    let encoding = xml_tree::encoding_of(bytes);
    let (decoded, _, is_damaged) = encoding.decode(bytes);
    let is_xml = decoded.trim_start().starts_with('<');
    let mut json = match (is_xml, is_damaged) {
        (true, true) => {
            let at = decoded.find(char::REPLACEMENT_CHARACTER).unwrap_or_default();
            let place = xml_tree::Position::of(&decoded, at).to_string();
            return Err(vec![Finding::new(0, &place, encoding.name(), "import.epcis.encoding")]);
        }
        (true, false) => xml_read::to_json(&decoded, deviations).map_err(|error| vec![error])?,
        (false, true) => return strictly(bytes, MAX_DOCUMENT_BYTES),
        (false, false) => match Json::parse(decoded.as_bytes()) {
            Ok(json) => json,
            Err(_) => return strictly(decoded.as_bytes(), usize::MAX),
        },
    };
    let found = lenient::normalise(&mut json).into_iter();
    // XML has neither numbers nor lists of its own.
    deviations.extend(found.filter(|one| !is_xml || ![lenient::QUOTED, lenient::EMPTY].contains(&one.code)));
    strictly(to_text(&json).as_bytes(), usize::MAX)
}

fn collect_events(parsed: &LenientParse, into: &mut Document) {
    let document = &parsed.document;
    into.errors = parsed.errors.iter().map(Finding::from_error).collect();
    into.header = document.member("epcisHeader").and_then(|header| {
        // Its names become those of products, and a record takes only composed characters.
        let composed: String = to_text(header).nfc().collect();
        Json::parse(composed.as_bytes()).ok()
    });
    let mut bytes = 0;
    for (index, event) in parsed.indices.iter().zip(document.events()) {
        let number = event_number(*index);
        let mut json = whole::with_context(event.json(), document.member("@context"));
        let context = document.context().extended_by(event.json());
        if let Some(name) = lenient::remove_ignored(&mut json, &context) {
            let deviation = Finding::new(number, &format!("/{name}"), "", "import.epcis.ignored");
            into.deviations.push(deviation);
        }
        match WholeEvent::new(json) {
            Some(event) => {
                bytes += event.text.len();
                into.events.push((number, event));
            }
            None => into.errors.push(Finding::new(number, "", "", "import.event-not-kept")),
        }
        if bytes > MAX_EVENTS_BYTES {
            into.events.clear();
            into.errors = vec![Finding::new(0, "", &bytes.to_string(), "import.epcis.size")];
            return;
        }
    }
}

fn event_number(index: usize) -> u32 {
    u32::try_from(index + 1).unwrap_or(u32::MAX)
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
    }
}
