//! Reads and writes JSON documents by dotted field path, so that a file format can be described as a table of names.

use serde_json::Value;

/// The value at a path such as `orders.0.seller.name`.
pub(super) fn field_at<'a>(document: &'a Value, path: &str) -> Option<&'a Value> {
    let inside = |place: &'a Value, name: &str| place.get(name).or_else(|| place.get(name.parse::<usize>().ok()?));
    path.split('.').try_fold(document, inside)
}

/// Sets the value at a path, creating parent objects as needed.
pub(super) fn set_field(document: &mut Value, path: &str, value: Value) {
    let place = path.split('.').fold(document, |place, name| &mut place[name]);
    *place = value;
}
