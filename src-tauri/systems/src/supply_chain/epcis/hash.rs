//! Computes the CBV 2.0 event hash, which identifies an event regardless of its document and encoding.
//!
//! Source: GS1 CBV 2.0 (June 2022), section 8.9; RFC 6920 for the `ni` address. Where the wording and the published
//! vectors (RalphTro/epcis-event-hash-generator) differ, the vectors decide: the type of a business transaction, source
//! or destination precedes the value, and those lists, `ilmd` and the extensions follow the sensor elements in lexical
//! order. Where no vector decides, the wording does, and the reference implementation 1.9.3 differs: it puts `parentID`
//! before `epcList`, leaves prefixes of the EPCIS context unexpanded when the document does not repeat them, writes
//! `True` for `true`, passes long numbers through binary floating point, and moves extensions whose namespace does not
//! end in `/` out of their element.

use sha2::{Digest, Sha256};

use super::context::Context;
use super::event::Event;
use super::json::Json;
use super::normalise::{Instant, canonical_decimal};
use super::vocabulary::{Vocabulary, urn_to_url};
use crate::shared::codes;

/// How a member takes part in the hash.
#[derive(Clone, Copy)]
enum MemberEncoding {
    Text,
    Time,
    Term(Vocabulary),
    /// A list of texts under the given name.
    Names(&'static str),
    Quantities,
    Persistent,
    /// An object with an `id` and extensions.
    Place,
    Sensors,
}

/// The members before the sorted rest, in canonical order.
const EVENT_MEMBERS: [(&str, MemberEncoding); 20] = [
    ("eventTime", MemberEncoding::Time),
    ("eventTimeZoneOffset", MemberEncoding::Text),
    ("certificationInfo", MemberEncoding::Text),
    ("epcList", MemberEncoding::Names("epc")),
    ("parentID", MemberEncoding::Text),
    ("inputEPCList", MemberEncoding::Names("epc")),
    ("childEPCs", MemberEncoding::Names("epc")),
    ("quantityList", MemberEncoding::Quantities),
    ("childQuantityList", MemberEncoding::Quantities),
    ("inputQuantityList", MemberEncoding::Quantities),
    ("outputEPCList", MemberEncoding::Names("epc")),
    ("outputQuantityList", MemberEncoding::Quantities),
    ("action", MemberEncoding::Text),
    ("transformationID", MemberEncoding::Text),
    ("bizStep", MemberEncoding::Term(Vocabulary::BizStep)),
    ("disposition", MemberEncoding::Term(Vocabulary::Disposition)),
    ("persistentDisposition", MemberEncoding::Persistent),
    ("readPoint", MemberEncoding::Place),
    ("bizLocation", MemberEncoding::Place),
    ("sensorElementList", MemberEncoding::Sensors),
];

/// Lists of typed values: the list name, the value member and the vocabulary of the type.
const TYPED_LISTS: [(&str, &str, Vocabulary); 3] = [
    ("bizTransactionList", "bizTransaction", Vocabulary::BizTransaction),
    ("sourceList", "source", Vocabulary::SourceDestination),
    ("destinationList", "destination", Vocabulary::SourceDestination),
];

/// Members excluded from the hash: they describe the recording, not the event.
const EXCLUDED_MEMBERS: [&str; 6] = [
    "type",
    "recordTime",
    "eventID",
    "errorDeclaration",
    "@context",
    "comment",
];

const QUANTITY_MEMBERS: [(&str, MemberEncoding); 3] = [
    ("epcClass", MemberEncoding::Text),
    ("quantity", MemberEncoding::Text),
    ("uom", MemberEncoding::Text),
];

const DISPOSITION_MEMBERS: [(&str, MemberEncoding); 2] = [
    ("set", MemberEncoding::Term(Vocabulary::Disposition)),
    ("unset", MemberEncoding::Term(Vocabulary::Disposition)),
];

const METADATA_MEMBERS: [(&str, MemberEncoding); 8] = [
    ("time", MemberEncoding::Time),
    ("startTime", MemberEncoding::Time),
    ("endTime", MemberEncoding::Time),
    ("deviceID", MemberEncoding::Text),
    ("deviceMetadata", MemberEncoding::Text),
    ("rawData", MemberEncoding::Text),
    ("dataProcessingMethod", MemberEncoding::Text),
    ("bizRules", MemberEncoding::Text),
];

const REPORT_MEMBERS: [(&str, MemberEncoding); 23] = [
    ("type", MemberEncoding::Term(Vocabulary::Measurement)),
    ("exception", MemberEncoding::Term(Vocabulary::Alert)),
    ("deviceID", MemberEncoding::Text),
    ("deviceMetadata", MemberEncoding::Text),
    ("rawData", MemberEncoding::Text),
    ("dataProcessingMethod", MemberEncoding::Text),
    ("time", MemberEncoding::Time),
    ("microorganism", MemberEncoding::Text),
    ("chemicalSubstance", MemberEncoding::Text),
    ("value", MemberEncoding::Text),
    ("component", MemberEncoding::Term(Vocabulary::Component)),
    ("stringValue", MemberEncoding::Text),
    ("booleanValue", MemberEncoding::Text),
    ("hexBinaryValue", MemberEncoding::Text),
    ("uriValue", MemberEncoding::Text),
    ("minValue", MemberEncoding::Text),
    ("maxValue", MemberEncoding::Text),
    ("meanValue", MemberEncoding::Text),
    ("sDev", MemberEncoding::Text),
    ("percRank", MemberEncoding::Text),
    ("percValue", MemberEncoding::Text),
    ("uom", MemberEncoding::Text),
    ("coordinateReferenceSystem", MemberEncoding::Text),
];

/// The event hash as `ni:///sha-256;…?ver=CBV2.0`.
///
/// `context` is the context of the document; the event's own `@context` is added to it.
pub fn event_hash(event: &Event, context: &Context) -> String {
    let digest = Sha256::digest(prehash(event, context).as_bytes());
    let hex: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    format!("ni:///sha-256;{hex}?ver=CBV2.0")
}

/// The canonical text the hash is taken of.
pub fn prehash(event: &Event, context: &Context) -> String {
    let context = context.extended_by(event.json());
    let canon = Canonicaliser { context: &context };
    let mut out = format!("eventType={}", event.event_type().name());
    out.push_str(&canon.encode_ordered(event.json(), &EVENT_MEMBERS));
    let mut rest: Vec<String> = TYPED_LISTS
        .iter()
        .filter_map(|(list, member, vocabulary)| canon.encode_typed_list(event.json(), list, member, *vocabulary))
        .collect();
    if let Some(ilmd) = event.json().get("ilmd") {
        rest.push(format!("ilmd{}", canon.encode_extensions(ilmd, &[]).concat()));
    }
    let known = |name: &str| {
        name == "ilmd"
            || EVENT_MEMBERS.iter().any(|(n, _)| *n == name)
            || TYPED_LISTS.iter().any(|(n, _, _)| *n == name)
    };
    let others = event
        .json()
        .members()
        .iter()
        .filter(|(name, _)| !known(name) && !EXCLUDED_MEMBERS.contains(&name.as_str()));
    rest.extend(others.flat_map(|(name, value)| canon.encode_extension(name, value)));
    rest.sort();
    out.push_str(&rest.concat());
    out
}

struct Canonicaliser<'a> {
    context: &'a Context,
}

impl Canonicaliser<'_> {
    /// The members of `object` in the given order.
    fn encode_ordered(&self, object: &Json, order: &[(&str, MemberEncoding)]) -> String {
        order
            .iter()
            .filter_map(|(name, part)| object.get(name).map(|value| self.encode_member(name, value, *part)))
            .collect()
    }

    fn encode_member(&self, name: &str, value: &Json, part: MemberEncoding) -> String {
        match part {
            MemberEncoding::Text => self.encode_sorted(name, value, |text| self.encode_scalar(text)),
            MemberEncoding::Time => self.encode_sorted(name, value, |text| {
                let text = self.encode_scalar(text);
                Instant::parse(&text).map_or(text, Instant::text)
            }),
            MemberEncoding::Term(vocabulary) => {
                self.encode_sorted(name, value, |text| self.encode_term(text, vocabulary))
            }
            MemberEncoding::Names(child) => {
                with_prefix(name, self.encode_sorted(child, value, |text| self.encode_scalar(text)))
            }
            MemberEncoding::Quantities => {
                with_prefix(name, self.encode_objects("quantityElement", value, &QUANTITY_MEMBERS))
            }
            MemberEncoding::Persistent => with_prefix(name, self.encode_ordered(value, &DISPOSITION_MEMBERS)),
            MemberEncoding::Place => with_prefix(name, self.encode_object(value, &[("id", MemberEncoding::Text)])),
            MemberEncoding::Sensors => {
                let mut elements: Vec<String> = value
                    .elements()
                    .iter()
                    .map(|element| self.encode_sensor(element))
                    .collect();
                elements.sort();
                with_prefix(name, elements.concat())
            }
        }
    }

    /// `name=value` for a value or for each value of a list, in lexical order.
    fn encode_sorted(&self, name: &str, value: &Json, canonical: impl Fn(&Json) -> String) -> String {
        let values = if let Json::Array(elements) = value {
            elements.as_slice()
        } else {
            std::slice::from_ref(value)
        };
        let texts = values.iter().map(canonical).filter(|text| !text.is_empty());
        let mut pairs: Vec<String> = texts.map(|text| format!("{name}={text}")).collect();
        pairs.sort();
        pairs.concat()
    }

    /// The ordered members of an object, then its extensions.
    fn encode_object(&self, object: &Json, order: &[(&str, MemberEncoding)]) -> String {
        let known: Vec<&str> = order.iter().map(|(name, _)| *name).collect();
        self.encode_ordered(object, order) + &self.encode_extensions(object, &known).concat()
    }

    /// Each object of a list under `name`, in lexical order.
    fn encode_objects(&self, name: &str, list: &Json, order: &[(&str, MemberEncoding)]) -> String {
        let mut texts: Vec<String> = list
            .elements()
            .iter()
            .map(|object| with_prefix(name, self.encode_object(object, order)))
            .collect();
        texts.sort();
        texts.concat()
    }

    fn encode_sensor(&self, element: &Json) -> String {
        let metadata = element
            .get("sensorMetadata")
            .map(|data| with_prefix("sensorMetadata", self.encode_object(data, &METADATA_MEMBERS)));
        let reports = element
            .get("sensorReport")
            .map(|list| self.encode_objects("sensorReport", list, &REPORT_MEMBERS));
        let extensions = self
            .encode_extensions(element, &["sensorMetadata", "sensorReport"])
            .concat();
        with_prefix(
            "sensorElement",
            metadata.unwrap_or_default() + &reports.unwrap_or_default() + &extensions,
        )
    }

    fn encode_typed_list(&self, event: &Json, list: &str, member: &str, vocabulary: Vocabulary) -> Option<String> {
        let mut texts: Vec<String> = event
            .get(list)?
            .elements()
            .iter()
            .map(|entry| {
                self.encode_ordered(
                    entry,
                    &[
                        ("type", MemberEncoding::Term(vocabulary)),
                        (member, MemberEncoding::Text),
                    ],
                )
            })
            .collect();
        texts.sort();
        Some(with_prefix(list, texts.concat()))
    }

    /// The extensions of an object, sorted; members named in `known` are left out.
    fn encode_extensions(&self, object: &Json, known: &[&str]) -> Vec<String> {
        let members = object
            .members()
            .iter()
            .filter(|(name, _)| !known.contains(&name.as_str()));
        let mut texts: Vec<String> = members
            .flat_map(|(name, value)| self.encode_extension(name, value))
            .collect();
        texts.sort();
        texts
    }

    /// One extension: `{namespace}name=value`, an object's members after its name, a list as one extension per element.
    fn encode_extension(&self, name: &str, value: &Json) -> Vec<String> {
        let expanded = self.context.expand_name(name);
        let comment = "{http://www.w3.org/2000/01/rdf-schema#}comment";
        if matches!(name, "comment" | "@context") || expanded == comment || self.context.ignores(&expanded) {
            return Vec::new();
        }
        match value {
            Json::Array(elements) => elements
                .iter()
                .flat_map(|element| self.encode_extension(name, element))
                .collect(),
            Json::Object(_) => vec![expanded + &self.encode_extensions(value, &[]).concat()],
            scalar => match self.encode_scalar(scalar) {
                text if text.is_empty() => vec![expanded],
                text => vec![format!("{expanded}={text}")],
            },
        }
    }

    fn encode_term(&self, value: &Json, vocabulary: Vocabulary) -> String {
        value
            .text()
            .and_then(|text| vocabulary.term_url(text.trim()))
            .unwrap_or_else(|| self.encode_scalar(value))
    }

    /// A value in its canonical form: trimmed, compact and old names expanded, numbers shortened, GS1 keys as links.
    fn encode_scalar(&self, value: &Json) -> String {
        let text = match value {
            Json::String(text) => text.trim(),
            Json::Number(text) => text,
            Json::Bool(value) => return value.to_string(),
            Json::Null | Json::Array(_) | Json::Object(_) => return String::new(),
        };
        if let Some(number) = canonical_decimal(text) {
            return number;
        }
        let expanded = self.context.expand(text);
        let expanded = urn_to_url(&expanded).unwrap_or(expanded);
        codes::normalise(&expanded).unwrap_or(expanded)
    }
}

/// Prefixes `text` with `name`, unless it is empty.
fn with_prefix(name: &str, text: String) -> String {
    if text.is_empty() { text } else { format!("{name}{text}") }
}
