//! What the readers and the writer need to know about the standard's members, and helpers that build JSON.

use systems::supply_chain::epcis::{Json, Vocabulary};

/// Each list, with the name that XML gives its elements.
const LISTS: [(&str, &str); 13] = [
    ("epcList", "epc"),
    ("childEPCs", "epc"),
    ("inputEPCList", "epc"),
    ("outputEPCList", "epc"),
    ("quantityList", "quantityElement"),
    ("childQuantityList", "quantityElement"),
    ("inputQuantityList", "quantityElement"),
    ("outputQuantityList", "quantityElement"),
    ("bizTransactionList", "bizTransaction"),
    ("sourceList", "source"),
    ("destinationList", "destination"),
    ("sensorElementList", "sensorElement"),
    ("correctiveEventIDs", "correctiveEventID"),
];

/// The name of a list's elements; `None` for a member that is no list.
pub(super) fn element_of(list: &str) -> Option<&'static str> {
    LISTS.iter().find(|(name, _)| *name == list).map(|(_, one)| *one)
}

/// Whether an element of a list is a value with a `type`.
pub(super) fn is_typed(element: &str) -> bool {
    matches!(element, "bizTransaction" | "source" | "destination")
}

/// The vocabulary of a member of the element `parent`.
pub(super) fn vocabulary_of(parent: &str, member: &str) -> Option<Vocabulary> {
    Some(match (parent, member) {
        (_, "bizStep") => Vocabulary::BizStep,
        (_, "disposition" | "set" | "unset") => Vocabulary::Disposition,
        (_, "reason") => Vocabulary::ErrorReason,
        (_, "component") => Vocabulary::Component,
        (_, "exception") => Vocabulary::Alert,
        ("bizTransaction", "type") => Vocabulary::BizTransaction,
        ("source" | "destination", "type") => Vocabulary::SourceDestination,
        ("sensorReport", "type") => Vocabulary::Measurement,
        _ => return None,
    })
}

/// A JSON string.
pub fn text(value: &str) -> Json {
    Json::String(value.to_owned())
}

/// A JSON object.
pub fn object<'a>(members: impl IntoIterator<Item = (&'a str, Json)>) -> Json {
    let members = members.into_iter();
    Json::Object(members.map(|(name, value)| (name.to_owned(), value)).collect())
}

/// JSON text without white space.
pub fn to_text(json: &Json) -> String {
    let mut out = String::new();
    json.write(&mut out);
    out
}

/// The elements of a list, or any other value as the only one.
pub fn values(json: &Json) -> &[Json] {
    match json {
        Json::Array(elements) => elements,
        one => std::slice::from_ref(one),
    }
}
