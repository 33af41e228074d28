//! Validates an EPCIS event against the standard's schema.
//!
//! Source: the event types of EPCIS 2.0 and the EPCIS 2.0 JSON schema; stricter in one place: members without namespace that
//! the standard does not know are refused everywhere except inside extensions.

use super::error::{EpcisError, Expected, truncate_value};
use super::event::EventType;
use super::json::Json;
use super::normalise::{Instant, canonical_decimal, zone_minutes};
use super::vocabulary::Vocabulary;

/// The constraint on a member's value.
#[derive(Clone, Copy)]
enum Rule {
    Any,
    Uri,
    /// A URI or a list of them.
    UriOrUris,
    Uris,
    Time,
    Zone,
    Action,
    Term(Vocabulary, Expected),
    /// A vocabulary term or a list of them.
    Terms(Vocabulary, Expected),
    Number,
    Bool,
    Hex,
    Text,
    Unit,
    /// An object: its members, those it must have (`a|b`: one of them), and whether extensions may be added.
    Object(&'static [(&'static str, Rule)], &'static [&'static str], bool),
    /// A list of such objects.
    Objects(&'static [(&'static str, Rule)], &'static [&'static str], bool),
    /// An object of extensions only.
    Ilmd,
}

const DISPOSITION: Rule = Rule::Term(Vocabulary::Disposition, Expected::Disposition);
const DISPOSITIONS: Rule = Rule::Terms(Vocabulary::Disposition, Expected::Disposition);
const PARTY_TYPE: Rule = Rule::Term(Vocabulary::SourceDestination, Expected::SourceDestinationType);
const TRANSACTION_TYPE: Rule = Rule::Term(Vocabulary::BizTransaction, Expected::BizTransactionType);
const PLACE: Rule = Rule::Object(&[("id", Rule::Uri)], &["id"], true);
const QUANTITIES: Rule = Rule::Objects(
    &[("epcClass", Rule::Uri), ("quantity", Rule::Number), ("uom", Rule::Unit)],
    &["epcClass"],
    false,
);

const ERROR_DECLARATION: Rule = Rule::Object(
    &[
        ("declarationTime", Rule::Time),
        ("reason", Rule::Term(Vocabulary::ErrorReason, Expected::ErrorReason)),
        ("correctiveEventIDs", Rule::Uris),
    ],
    &["declarationTime"],
    true,
);

const SENSOR_METADATA: Rule = Rule::Object(
    &[
        ("time", Rule::Time),
        ("startTime", Rule::Time),
        ("endTime", Rule::Time),
        ("deviceID", Rule::Uri),
        ("deviceMetadata", Rule::Uri),
        ("rawData", Rule::Uri),
        ("dataProcessingMethod", Rule::Uri),
        ("bizRules", Rule::Uri),
    ],
    &[],
    true,
);

/// `bizRules` belongs to the metadata, but published documents carry it in reports, too.
const SENSOR_REPORTS: Rule = Rule::Objects(
    &[
        ("type", Rule::Term(Vocabulary::Measurement, Expected::MeasurementType)),
        ("exception", Rule::Term(Vocabulary::Alert, Expected::AlertType)),
        ("deviceID", Rule::Uri),
        ("deviceMetadata", Rule::Uri),
        ("rawData", Rule::Uri),
        ("dataProcessingMethod", Rule::Uri),
        ("bizRules", Rule::Uri),
        ("time", Rule::Time),
        ("microorganism", Rule::Uri),
        ("chemicalSubstance", Rule::Uri),
        ("coordinateReferenceSystem", Rule::Uri),
        ("value", Rule::Number),
        ("component", Rule::Term(Vocabulary::Component, Expected::Component)),
        ("stringValue", Rule::Text),
        ("booleanValue", Rule::Bool),
        ("hexBinaryValue", Rule::Hex),
        ("uriValue", Rule::Uri),
        ("minValue", Rule::Number),
        ("maxValue", Rule::Number),
        ("meanValue", Rule::Number),
        ("sDev", Rule::Number),
        ("percRank", Rule::Number),
        ("percValue", Rule::Number),
        ("uom", Rule::Text),
    ],
    &["type|exception"],
    true,
);

/// Members of every event.
const COMMON_MEMBERS: [(&str, Rule); 17] = [
    ("@context", Rule::Any),
    ("type", Rule::Text),
    ("eventTime", Rule::Time),
    ("recordTime", Rule::Time),
    ("eventTimeZoneOffset", Rule::Zone),
    ("eventID", Rule::Uri),
    ("certificationInfo", Rule::UriOrUris),
    ("errorDeclaration", ERROR_DECLARATION),
    ("bizStep", Rule::Term(Vocabulary::BizStep, Expected::BizStep)),
    ("disposition", DISPOSITION),
    (
        "persistentDisposition",
        Rule::Object(&[("set", DISPOSITIONS), ("unset", DISPOSITIONS)], &[], false),
    ),
    ("readPoint", PLACE),
    ("bizLocation", PLACE),
    (
        "bizTransactionList",
        Rule::Objects(
            &[("type", TRANSACTION_TYPE), ("bizTransaction", Rule::Uri)],
            &["bizTransaction"],
            false,
        ),
    ),
    (
        "sourceList",
        Rule::Objects(
            &[("type", PARTY_TYPE), ("source", Rule::Uri)],
            &["type", "source"],
            false,
        ),
    ),
    (
        "destinationList",
        Rule::Objects(
            &[("type", PARTY_TYPE), ("destination", Rule::Uri)],
            &["type", "destination"],
            false,
        ),
    ),
    (
        "sensorElementList",
        Rule::Objects(
            &[("sensorMetadata", SENSOR_METADATA), ("sensorReport", SENSOR_REPORTS)],
            &["sensorReport"],
            true,
        ),
    ),
];

const OBJECT_MEMBERS: [(&str, Rule); 4] = [
    ("action", Rule::Action),
    ("epcList", Rule::Uris),
    ("quantityList", QUANTITIES),
    ("ilmd", Rule::Ilmd),
];

/// Members of an aggregation and of an association.
const AGGREGATION_MEMBERS: [(&str, Rule); 4] = [
    ("action", Rule::Action),
    ("parentID", Rule::Uri),
    ("childEPCs", Rule::Uris),
    ("childQuantityList", QUANTITIES),
];

const TRANSACTION_MEMBERS: [(&str, Rule); 4] = [
    ("action", Rule::Action),
    ("parentID", Rule::Uri),
    ("epcList", Rule::Uris),
    ("quantityList", QUANTITIES),
];

const TRANSFORMATION_MEMBERS: [(&str, Rule); 6] = [
    ("inputEPCList", Rule::Uris),
    ("inputQuantityList", QUANTITIES),
    ("outputEPCList", Rule::Uris),
    ("outputQuantityList", QUANTITIES),
    ("transformationID", Rule::Uri),
    ("ilmd", Rule::Ilmd),
];

/// Validates one event and returns its type.
pub(super) fn validate_event(json: &Json, index: Option<usize>) -> Result<EventType, Vec<EpcisError>> {
    let mut check = EventValidator {
        index,
        path: String::new(),
        errors: Vec::new(),
    };
    if !matches!(json, Json::Object(_)) {
        check.reject(json, Expected::Object);
        return Err(check.errors);
    }
    let Some(event_type) = json.get("type").and_then(Json::text).and_then(EventType::from_name) else {
        check.reject_member(json, "type", Expected::EventType);
        return Err(check.errors);
    };
    let own: &[(&str, Rule)] = match event_type {
        EventType::Object => &OBJECT_MEMBERS,
        EventType::Aggregation | EventType::Association => &AGGREGATION_MEMBERS,
        EventType::Transaction => &TRANSACTION_MEMBERS,
        EventType::Transformation => &TRANSFORMATION_MEMBERS,
    };
    let required: &[&str] = match event_type {
        EventType::Object | EventType::Aggregation => &["eventTime", "eventTimeZoneOffset", "action"],
        EventType::Association => &["eventTime", "eventTimeZoneOffset", "action", "parentID"],
        EventType::Transaction => &["eventTime", "eventTimeZoneOffset", "action", "bizTransactionList"],
        EventType::Transformation => &["eventTime", "eventTimeZoneOffset"],
    };
    check.check_members(json, &[&COMMON_MEMBERS, own], required, true);
    check.check_goods(json, event_type);
    if check.errors.is_empty() {
        Ok(event_type)
    } else {
        Err(check.errors)
    }
}

/// Whether a text has the form of a URI (RFC 3986: a scheme, a colon, no blanks) or of a compact one.
pub(super) fn is_uri(text: &str) -> bool {
    let Some((scheme, rest)) = text.split_once(':') else {
        return false;
    };
    scheme.starts_with(|c: char| c.is_ascii_alphabetic())
        && scheme.chars().all(|c| c.is_ascii_alphanumeric() || "+-._".contains(c))
        && !rest.is_empty()
        && !rest
            .chars()
            .any(|c| c.is_whitespace() || c.is_control() || "<>\"{}|\\^`".contains(c))
}

/// Whether a member name carries a namespace.
pub(super) fn is_extension(name: &str) -> bool {
    name.split_once(':')
        .is_some_and(|(prefix, local)| !prefix.is_empty() && !local.is_empty())
}

struct EventValidator {
    index: Option<usize>,
    path: String,
    errors: Vec<EpcisError>,
}

impl EventValidator {
    fn reject(&mut self, value: &Json, expected: Expected) {
        let mut text = String::new();
        match value {
            Json::String(given) => text.clone_from(given),
            Json::Array(_) => text.push_str("[…]"),
            Json::Object(_) => text.push_str("{…}"),
            other => other.write(&mut text),
        }
        let event_index = self.index;
        let path = self.path.clone();
        self.errors.push(EpcisError {
            event_index,
            path,
            value: truncate_value(&text),
            expected,
        });
    }

    /// Reports a member as invalid or missing.
    fn reject_member(&mut self, object: &Json, name: &str, expected: Expected) {
        self.with_path_segment(name, |check| match object.get(name) {
            Some(value) => check.reject(value, expected),
            None => check.report_missing(expected),
        });
    }

    fn report_missing(&mut self, expected: Expected) {
        let event_index = self.index;
        let path = self.path.clone();
        self.errors.push(EpcisError {
            event_index,
            path,
            value: String::new(),
            expected,
        });
    }

    fn with_path_segment(&mut self, name: &str, check: impl FnOnce(&mut Self)) {
        let length = self.path.len();
        self.path.push('/');
        // As in a JSON pointer (RFC 6901): names may hold addresses.
        self.path.push_str(&name.replace('~', "~0").replace('/', "~1"));
        check(self);
        self.path.truncate(length);
    }

    fn check_members(&mut self, object: &Json, rules: &[&[(&'static str, Rule)]], required: &[&str], open: bool) {
        for names in required {
            let first = names.split('|').next().unwrap_or(names);
            if !names.split('|').any(|name| object.get(name).is_some()) {
                self.reject_member(object, first, Expected::Member);
            }
        }
        for (name, value) in object.members() {
            let rule = rules
                .iter()
                .flat_map(|list| list.iter())
                .find(|(known, _)| known == name);
            self.with_path_segment(name, |check| match rule {
                Some((_, rule)) => check.check_value(value, *rule),
                None if open && is_extension(name) => {}
                None => check.reject(value, Expected::KnownMember),
            });
        }
    }

    fn check_value(&mut self, value: &Json, rule: Rule) {
        match rule {
            Rule::Any => {}
            Rule::Uri => self.check_text(value, Expected::Uri, is_uri),
            Rule::UriOrUris if matches!(value, Json::Array(_)) => self.check_list(value, Rule::Uri),
            Rule::UriOrUris => self.check_value(value, Rule::Uri),
            Rule::Uris => self.check_list(value, Rule::Uri),
            Rule::Time => self.check_text(value, Expected::DateTime, |text| Instant::parse(text).is_some()),
            Rule::Zone => self.check_text(value, Expected::ZoneOffset, |text| zone_minutes(text).is_some()),
            Rule::Action => self.check_text(value, Expected::Action, |text| {
                matches!(text, "ADD" | "OBSERVE" | "DELETE")
            }),
            Rule::Term(vocabulary, expected) => {
                self.check_text(value, expected, |text| vocabulary.contains(text) || is_uri(text));
            }
            Rule::Terms(vocabulary, expected) if matches!(value, Json::Array(_)) => {
                self.check_list(value, Rule::Term(vocabulary, expected));
            }
            Rule::Terms(vocabulary, expected) => self.check_value(value, Rule::Term(vocabulary, expected)),
            Rule::Number => {
                if !matches!(value, Json::Number(text) if canonical_decimal(text).is_some()) {
                    self.reject(value, Expected::Number);
                }
            }
            Rule::Bool => {
                if !matches!(value, Json::Bool(_)) {
                    self.reject(value, Expected::Boolean);
                }
            }
            Rule::Hex => self.check_text(value, Expected::HexBinary, |text| {
                !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_hexdigit())
            }),
            Rule::Text => self.check_text(value, Expected::Text, |_| true),
            Rule::Unit => self.check_text(value, Expected::UnitCode, |text| {
                (2..=3).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_uppercase() || b.is_ascii_digit())
            }),
            Rule::Object(members, required, open) => match value {
                Json::Object(_) => self.check_members(value, &[members], required, open),
                other => self.reject(other, Expected::Object),
            },
            Rule::Objects(members, required, open) => self.check_list(value, Rule::Object(members, required, open)),
            Rule::Ilmd => match value {
                Json::Object(_) => self.check_members(value, &[], &[], true),
                other => self.reject(other, Expected::Object),
            },
        }
    }

    fn check_text(&mut self, value: &Json, expected: Expected, allowed: impl Fn(&str) -> bool) {
        if !value.text().is_some_and(allowed) {
            self.reject(value, expected);
        }
    }

    fn check_list(&mut self, value: &Json, rule: Rule) {
        let Json::Array(elements) = value else {
            self.reject(value, Expected::Array);
            return;
        };
        for (place, element) in elements.iter().enumerate() {
            self.with_path_segment(&place.to_string(), |check| check.check_value(element, rule));
        }
    }

    /// Checks the goods that each event type must name, and where `ilmd` is allowed (EPCIS 2.0, sections 7.4.2 to
    /// 7.4.7).
    fn check_goods(&mut self, json: &Json, event_type: EventType) {
        let filled = |name: &str| json.get(name).is_some_and(|list| !list.elements().is_empty());
        let action = json.get("action").and_then(Json::text);
        let deleting = action == Some("DELETE");
        let (named, place) = match event_type {
            EventType::Object => {
                let sensed = filled("sensorElementList") && json.get("readPoint").is_some();
                (
                    json.get("epcList").is_some() || filled("quantityList") || sensed,
                    "epcList",
                )
            }
            EventType::Transaction => (
                json.get("epcList").is_some() || filled("quantityList") || deleting,
                "epcList",
            ),
            EventType::Aggregation | EventType::Association => (
                filled("childEPCs") || filled("childQuantityList") || deleting,
                "childEPCs",
            ),
            EventType::Transformation => {
                let input = filled("inputEPCList") || filled("inputQuantityList");
                let output = filled("outputEPCList") || filled("outputQuantityList");
                let open = json.get("transformationID").is_some();
                let named = if open { input || output } else { input && output };
                (named, if input { "outputEPCList" } else { "inputEPCList" })
            }
        };
        if !named {
            self.reject_member(json, place, Expected::Goods);
        }
        if event_type == EventType::Transaction
            && json.get("bizTransactionList").is_some()
            && !filled("bizTransactionList")
        {
            self.reject_member(json, "bizTransactionList", Expected::FilledArray);
        }
        if event_type == EventType::Object && json.get("ilmd").is_some() && action.is_some_and(|a| a != "ADD") {
            self.reject_member(json, "ilmd", Expected::NoIlmd);
        }
    }
}
