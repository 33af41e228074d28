//! Merges edits that two computers have made at the same time to an order's sale, consumer or tracking numbers.
//!
//! Each version is a whole copy that also holds the former values of what it changes. Versions are merged whenever they
//! are read: a stored conflict notice (decision 0083) would keep an address that erasing the consumer does not reach.

use super::types::ParcelConflict;
use base::error::{Result, UserError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use workspace::records::merge::{Merger, rows};
use workspace::records::shape::{Shape, Sides};

/// The member with the former values.
const BEFORE: &str = "before";
/// The member of a version whose author has seen the conflicts so far.
const SETTLES: &str = "settles";
/// The part with a parcel's numbers and carriers.
pub(super) const TRACKING: &str = "tracking";

/// Refunds never conflict, and have rules of their own. A rule gets `[before, edit, current]`, each as the list of the
/// part's values. Any other part conflicts if both sides have changed it differently.
const PARTS: Shape = Shape::Group(&[
    ("refunded_in_shop", Shape::Computed(greater_refund)),
    ("refunds", Shape::Computed(later_refunds)),
]);

/// Keeps the later edit's list of refunds. Nothing is lost, because net sales read the lists of all versions.
fn later_refunds([_, ours, _]: Sides<'_>) -> Value {
    ours.clone()
}

/// The newer of two exports has refunded more.
fn greater_refund([_, ours, theirs]: Sides<'_>) -> Value {
    json!([ours[0].as_i64().max(theirs[0].as_i64())])
}

/// The part that a member belongs to: its name and all its members. A part is merged as a whole, because the street of
/// one address with the town of another would reach nobody.
fn part_of(member: &str) -> (&str, Vec<&str>) {
    let parts = [
        ("address", vec!["street", "postcode", "town", "region"]),
        ("goods", vec!["lines", "amounts", "currency"]),
        (
            TRACKING,
            vec!["tracking", "carrier", "last_mile_tracking", "last_mile_carrier"],
        ),
    ];
    parts
        .into_iter()
        .find(|(_, members)| members.contains(&member))
        .unwrap_or_else(|| (member, vec![member]))
}

/// The stored form of an edit: the new value, with the former values of the changed parts under `before`. `settles`
/// says that its author has checked all conflicts so far.
pub(super) fn version<T: Serialize>(old: &T, new: &T, settles: bool) -> Value {
    let old = json!(old);
    let mut new = json!(new);
    let members = [&old, &new]
        .into_iter()
        .filter_map(Value::as_object)
        .flat_map(Map::keys);
    let changed = members
        .filter(|member| old[*member] != new[*member])
        .flat_map(|member| part_of(member).1);
    let before: Value = changed.map(|member| (member, old[member].clone())).collect();
    new[BEFORE] = before;
    new[SETTLES] = settles.into();
    new
}

/// Words a dropped value for the user: an address in one line, an order line as `2 × SKU`, a list with commas.
fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        address if address["street"].is_array() => text(&json!(
            ["name", "street", "postcode", "town", "country"].map(|member| &address[member])
        )),
        line if line["product"].is_string() => {
            let name = if line["sku"] == "" { "title" } else { "sku" };
            format!("{} × {}", line["quantity"], text(&line[name]))
        }
        _ => Vec::from_iter(rows(value).iter().map(text).filter(|text| !text.is_empty())).join(", "),
    }
}

/// The values of each part's members.
fn by_part(value: &Value, parts: &BTreeMap<&str, Vec<&str>>) -> Value {
    let values = |members: &[&str]| Value::from_iter(members.iter().map(|member| value[*member].clone()));
    parts.iter().map(|(part, members)| (*part, values(members))).collect()
}

/// Merges an edit into the current value. In a conflict the current value stays, because others may have acted on it.
fn apply(current: &mut Value, edit: &Value, conflicts: &mut Vec<ParcelConflict>) {
    if edit[SETTLES] == true {
        conflicts.clear();
    }
    let changed = edit[BEFORE].as_object().into_iter().flat_map(Map::keys);
    let parts: BTreeMap<&str, Vec<&str>> = changed.map(|member| part_of(member)).collect();
    let base = by_part(&edit[BEFORE], &parts);
    let ours = by_part(edit, &parts);
    let theirs = by_part(current, &parts);
    let mut merger = Merger::new(PARTS);
    let merged = merger.merge(&base, &ours, &theirs);
    for (part, members) in parts.iter().filter(|(part, _)| merged[**part] != theirs[**part]) {
        for (member, value) in members.iter().zip(rows(&merged[*part])) {
            current[*member] = value.clone();
        }
    }
    for conflict in merger.conflicts {
        // Of dropped goods the user is shown the lines, without the sums.
        let shown = if conflict.name == "goods" {
            &edit["lines"]
        } else {
            &conflict.dropped
        };
        conflicts.push(ParcelConflict {
            dropped: text(shown),
            part: conflict.name,
        });
    }
}

/// The value after these versions, of which the newest is first; `None` if that is erased. Adds the open conflicts.
pub(super) fn merged<T: DeserializeOwned>(
    versions: impl Iterator<Item = Result<Option<Value>>>,
    conflicts: &mut Vec<ParcelConflict>,
) -> Result<Option<T>> {
    let mut edits = Vec::new();
    let mut open = Vec::new();
    for version in versions.map_while(Result::transpose) {
        let version = version?;
        // A version without former values is no edit, and replaces all older ones.
        let is_original = version[BEFORE].is_null();
        edits.push(version);
        if is_original {
            break;
        }
    }
    let Some(mut current) = edits.pop() else {
        return Ok(None);
    };
    if current.is_object() {
        edits.iter().rev().for_each(|edit| apply(&mut current, edit, &mut open));
    }
    conflicts.append(&mut open);
    base::json::from_value(current).map(Some).map_err(UserError::bad_reply)
}
