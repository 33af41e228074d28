//! EPCIS files as other systems write and read them: JSON or XML, with harmless deviations.
//!
//! The rules of the ledger accept strict EPCIS 2.0 JSON only, so everything is converted to that first.

mod lenient;
pub mod members;
mod parts;
pub mod whole;
mod xml_read;
pub mod xml_write;

pub use members::to_text;
pub use parts::has_too_many_values;
pub use whole::WholeEvent;
pub use xml_write::{Schema, write as write_xml};

use crate::xml_tree;
use std::borrow::Cow;
use std::collections::BTreeSet;
use systems::supply_chain::epcis::{EpcisDocument, EpcisError, Expected, Json, LenientParse, parse_lenient};
use unicode_normalization::UnicodeNormalization as _;

/// The JSON-LD context of the standard.
pub const STANDARD_CONTEXT: &str = "https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld";
/// Largest document: 64 MiB.
pub const MAX_DOCUMENT_BYTES: usize = 64 * 1024 * 1024;
/// Each event gets a copy of its document's context, so together they can be far larger than the file.
const MAX_EVENTS_BYTES: usize = 4 * MAX_DOCUMENT_BYTES;
/// The errors that are listed, and the deviations. One more finding says that there are others.
const MAX_FINDINGS: usize = 50_000;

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

    /// An error in a part of a document, which follows `earlier` events.
    fn from_error(error: &EpcisError, earlier: u32) -> Self {
        let event = error.event_index.map_or(0, |index| earlier + event_number(index));
        Self::new(event, &error.path, &error.value, message_code(error.expected))
    }
}

/// What a file holds. `E` is what its reader keeps of an event.
#[derive(Debug)]
pub struct Document<E = WholeEvent> {
    /// Number of events, including invalid ones.
    pub count: usize,
    /// The valid events with their numbers, from 1. An error outside the events leaves none, nor do too many errors.
    pub events: Vec<(u32, E)>,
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
    read_as(bytes, Ok)
}

/// Like [`read`], but holds only what `keep` makes of each valid event. Its error refuses the whole document.
pub fn read_as<E>(bytes: &[u8], mut keep: impl FnMut(WholeEvent) -> Result<E, Finding>) -> Document<E> {
    let mut document = Document {
        count: 0,
        events: Vec::new(),
        errors: Vec::new(),
        deviations: Vec::new(),
        header: None,
    };
    let mut size = 0;
    let mut keep_within_size = |event: WholeEvent| {
        size += event.text.len();
        if size > MAX_EVENTS_BYTES {
            return Err(Finding::new(0, "", &size.to_string(), "import.epcis.size"));
        }
        keep(event)
    };
    if let Err(errors) = read_parts(bytes, &mut keep_within_size, &mut document) {
        document.events = Vec::new();
        document.errors = errors;
    }
    shorten(&mut document.errors, "import.epcis.more-errors");
    let numbers = document.errors.iter().map(|error| error.event);
    let invalid: BTreeSet<u32> = numbers.filter(|number| *number > 0).collect();
    document.count = (document.events.len() + invalid.len()).max(usize::from(!document.errors.is_empty()));
    document
}

/// Fails with the errors that leave no event.
fn read_parts<E>(
    bytes: &[u8],
    keep: &mut impl FnMut(WholeEvent) -> Result<E, Finding>,
    into: &mut Document<E>,
) -> Result<(), Vec<Finding>> {
    let mut text = decode(bytes).map_err(|error| vec![error])?;
    let is_xml = text.trim_start().starts_with('<');
    if is_xml {
        let converted = xml_read::to_json(&text, &mut into.deviations);
        text = Cow::Owned(converted.map_err(|error| vec![error])?);
    }
    for part in parts::split(&text) {
        let earlier = part.earlier;
        let mut json = part.parse().map_err(|error| vec![error])?;
        for mut deviation in lenient::normalise(&mut json) {
            // XML has neither numbers nor lists of its own.
            let is_inherent = is_xml && [lenient::QUOTED, lenient::EMPTY].contains(&deviation.code);
            // Each part repeats the envelope.
            let is_repeated = deviation.event == 0 && earlier > 0;
            if !is_inherent && !is_repeated {
                deviation.event += earlier;
                into.deviations.push(deviation);
            }
        }
        let strict = to_text(&json);
        drop(json);
        let parsed = parse_lenient(strict.as_bytes(), usize::MAX).map_err(|errors| to_findings(&errors, earlier))?;
        if earlier == 0 {
            into.header = header_of(&parsed.document);
        }
        into.errors.extend(to_findings(&parsed.errors, earlier));
        collect_events(&parsed, earlier, keep, into).map_err(|error| vec![error])?;
        shorten(&mut into.deviations, "import.epcis.more-deviations");
        if into.errors.len() > MAX_FINDINGS {
            return Err(std::mem::take(&mut into.errors));
        }
    }
    Ok(())
}

fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, Finding> {
    if bytes.len() > MAX_DOCUMENT_BYTES {
        return Err(Finding::new(0, "", &bytes.len().to_string(), "import.epcis.size"));
    }
    let encoding = xml_tree::encoding_of(bytes);
    let (decoded, _, is_damaged) = encoding.decode(bytes);
    if !is_damaged {
        return Ok(decoded);
    }
    let at = decoded.find(char::REPLACEMENT_CHARACTER).unwrap_or_default();
    let place = xml_tree::Position::of(&decoded, at).to_string();
    Err(if decoded.trim_start().starts_with('<') {
        Finding::new(0, &place, encoding.name(), "import.epcis.encoding")
    } else {
        Finding::new(0, &place, "", "import.epcis.json")
    })
}

fn header_of(document: &EpcisDocument) -> Option<Json> {
    // Its names become those of products, and a record takes only composed characters.
    let composed: String = to_text(document.member("epcisHeader")?).nfc().collect();
    Json::parse(composed.as_bytes()).ok()
}

/// Adds the valid events of a part that follows `earlier` events.
fn collect_events<E>(
    parsed: &LenientParse,
    earlier: u32,
    keep: &mut impl FnMut(WholeEvent) -> Result<E, Finding>,
    into: &mut Document<E>,
) -> Result<(), Finding> {
    let document = &parsed.document;
    for (index, event) in parsed.indices.iter().zip(document.events()) {
        let number = earlier + event_number(*index);
        let mut json = whole::with_context(event.json(), document.member("@context"));
        let context = document.context().extended_by(event.json());
        if let Some(name) = lenient::remove_ignored(&mut json, &context) {
            let deviation = Finding::new(number, &format!("/{name}"), "", "import.epcis.ignored");
            into.deviations.push(deviation);
        }
        match WholeEvent::new(json) {
            Some(event) => into.events.push((number, keep(event)?)),
            None => into.errors.push(Finding::new(number, "", "", "import.event-not-kept")),
        }
    }
    Ok(())
}

fn to_findings(errors: &[EpcisError], earlier: u32) -> Vec<Finding> {
    let listed = errors.iter().take(MAX_FINDINGS + 1);
    listed.map(|error| Finding::from_error(error, earlier)).collect()
}

/// Replaces the findings beyond [`MAX_FINDINGS`] by one with this code.
fn shorten(findings: &mut Vec<Finding>, code: &'static str) {
    findings.truncate(MAX_FINDINGS + 1);
    if let Some(unlisted) = findings.get_mut(MAX_FINDINGS) {
        *unlisted = Finding::new(unlisted.event, "", "", code);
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
