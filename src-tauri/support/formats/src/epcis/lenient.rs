//! Corrects the deviations of real EPCIS documents that have only one possible meaning, and reports each.

use super::Finding;
use super::members::{element_of, is_typed, object, to_text};
use std::collections::BTreeSet;
use systems::supply_chain::epcis::{Context, EventType, Json, canonical_decimal};

/// A number or a truth value in quotes.
pub(super) const QUOTED: &str = "import.epcis.quoted";
/// A member without a value.
pub(super) const EMPTY: &str = "import.epcis.empty";
const COMMENT: &str = "import.epcis.comment";
const FORM: &str = "import.epcis.form";
const UNKNOWN: &str = "import.epcis.unknown";

const ENVELOPE: &str =
    "@context id type schemaVersion creationDate epcisHeader epcisBody sender receiver instanceIdentifier";
const NUMBERS: [&str; 8] = [
    "quantity",
    "value",
    "minValue",
    "maxValue",
    "meanValue",
    "sDev",
    "percRank",
    "percValue",
];

/// Corrects a document in place. The values of extensions are left as they are.
pub(super) fn normalise(document: &mut Json) -> Vec<Finding> {
    let kind = document.get("type").and_then(Json::text);
    let mut walk = Walk {
        event: u32::from(kind.and_then(EventType::from_name).is_some()),
        ..Walk::default()
    };
    walk.members(document, "", "");
    walk.found
}

#[derive(Default)]
struct Walk {
    /// The number of the current event; 0 outside the events.
    event: u32,
    reported: BTreeSet<(u32, &'static str)>,
    found: Vec<Finding>,
}

impl Walk {
    fn report(&mut self, path: &str, value: &Json, code: &'static str) {
        if self.reported.insert((self.event, code)) {
            let value = value.text().map_or_else(|| to_text(value), str::to_owned);
            self.found.push(Finding::new(self.event, path, &value, code));
        }
    }

    /// Whether a member is its writer's own: marked as such, or unknown outside the events. Any other in an event may
    /// be a misspelt part of it, and events in the wrong place must not be lost.
    fn is_foreign(&self, parent: &str, name: &str, value: &Json) -> bool {
        let is_unknown = match parent {
            _ if self.event > 0 => false,
            "" => !ENVELOPE.split(' ').any(|known| known == name),
            "epcisBody" => !matches!(name, "eventList" | "event" | "queryResults"),
            _ => false,
        };
        let is_marked = name.starts_with(['_', '$', '#', '/']);
        !name.contains(':') && (is_marked || (is_unknown && !to_text(value).contains("\"eventTime\":")))
    }

    /// Corrects the members of an object that is the value of the member `parent`.
    fn members(&mut self, json: &mut Json, parent: &str, path: &str) {
        let Json::Object(members) = json else { return };
        let allows_extensions = parent != "persistentDisposition"
            && !element_of(parent).is_some_and(|element| is_typed(element) || element == "quantityElement");
        members.retain_mut(|(name, value)| {
            let path = format!("{path}/{name}");
            if name.trim_start_matches(['_', '$']).eq_ignore_ascii_case("comment")
                || (name == "rdfs:comment" && !allows_extensions)
            {
                self.report(&path, value, COMMENT);
                return false;
            }
            if self.is_foreign(parent, name, value) {
                self.report(&path, value, UNKNOWN);
                return false;
            }
            if name.contains(':') || matches!(name.as_str(), "@context" | "epcisHeader" | "stringValue") {
                return true;
            }
            if *value == Json::Null || value.text().is_some_and(|text| text.trim().is_empty()) {
                self.report(&path, value, EMPTY);
                return false;
            }
            if let Some((corrected, code)) = corrected(name, value) {
                self.report(&path, value, code);
                *value = corrected;
            }
            self.descend(name, value, &path);
            true
        });
    }

    fn descend(&mut self, name: &str, value: &mut Json, path: &str) {
        let holds_events = self.event == 0 && matches!(name, "eventList" | "event");
        let elements = match value {
            Json::Array(elements) => elements.as_mut_slice(),
            one if holds_events => std::slice::from_mut(one),
            one => return self.members(one, name, path),
        };
        for (index, element) in elements.iter_mut().enumerate() {
            if holds_events {
                self.event = super::event_number(index);
                self.members(element, name, "");
                self.event = 0;
            } else if let Some(trimmed) = trimmed(element) {
                self.report(&format!("{path}/{index}"), element, FORM);
                *element = trimmed;
            } else if matches!(element, Json::Object(_)) {
                self.members(element, name, &format!("{path}/{index}"));
            }
        }
    }
}

/// The value that a member was meant to have, if it has another.
fn corrected(name: &str, value: &Json) -> Option<(Json, &'static str)> {
    let is_list = element_of(name).is_some() || name == "sensorReport";
    Some(match (name, value) {
        (_, Json::String(text)) if NUMBERS.contains(&name) => (number(text.trim())?, QUOTED),
        ("booleanValue", Json::String(text)) => match text.trim() {
            "true" | "1" => (Json::Bool(true), QUOTED),
            "false" | "0" => (Json::Bool(false), QUOTED),
            _ => return None,
        },
        ("schemaVersion", Json::Number(text)) => (Json::String(text.clone()), FORM),
        ("readPoint" | "bizLocation", Json::String(_)) => (object([("id", value.clone())]), FORM),
        (_, Json::String(_) | Json::Object(_)) if is_list => (Json::Array(vec![value.clone()]), FORM),
        _ => (trimmed(value)?, FORM),
    })
}

fn trimmed(value: &Json) -> Option<Json> {
    let text = value.text().filter(|text| text.trim().len() < text.len())?;
    Some(Json::String(text.trim().to_owned()))
}

/// A decimal number with its digits as written, unless JSON does not allow them (`+5`, `.5`, `007`).
fn number(text: &str) -> Option<Json> {
    let canonical = canonical_decimal(text)?;
    Some(Json::parse(text.as_bytes()).unwrap_or(Json::Number(canonical)))
}

/// Removes the members that the document declares to be its repository's additions, and returns the name of one. They
/// are no part of the event's hash, which they would become once the event stands alone.
pub(super) fn remove_ignored(json: &mut Json, context: &Context) -> Option<String> {
    let mut removed = None;
    match json {
        Json::Object(members) => members.retain_mut(|(name, value)| {
            let is_ignored = name.contains(':') && context.ignores(&context.expand_name(name));
            let found = if is_ignored {
                Some(name.clone())
            } else {
                remove_ignored(value, context)
            };
            removed = removed.take().or(found);
            !is_ignored
        }),
        Json::Array(elements) => {
            for element in elements {
                removed = removed.or(remove_ignored(element, context));
            }
        }
        _ => {}
    }
    removed
}
