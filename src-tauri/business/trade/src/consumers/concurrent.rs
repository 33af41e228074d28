//! Merges the versions of an order's sale, person or tracking numbers that were made from the same state.
//!
//! A version is a whole copy that also holds the former values of what it changes. They are merged on reading, because
//! the notices of decision 0083 would keep an address where erasing the consumer does not reach it.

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

const PARTS: Shape = Shape::Group(&[
    ("refunded_in_shop", Shape::Computed(greater_refund)),
    ("refunds", Shape::Computed(later_refunds)),
]);

/// Net sales read the lists of all versions, so none is lost.
fn later_refunds([_, ours, _]: Sides<'_>) -> Value {
    ours.clone()
}

/// The newer of two exports has refunded more.
fn greater_refund([_, ours, theirs]: Sides<'_>) -> Value {
    json!([ours[0].as_i64().max(theirs[0].as_i64())])
}

/// The name and the members of the value that a member belongs to. A mixture of two addresses would be nobody's.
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

/// The stored form of an edit.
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

fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        address if address["street"].is_array() => text(&json!(
            ["name", "street", "postcode", "town", "country"].map(|member| &address[member])
        )),
        line if line["product"].is_string() => {
            format!(
                "{} × {}",
                line["quantity"],
                text(&line[if line["sku"] == "" { "title" } else { "sku" }])
            )
        }
        _ => Vec::from_iter(rows(value).iter().map(text).filter(|text| !text.is_empty())).join(", "),
    }
}

/// The values of each part's members.
fn by_part(value: &Value, parts: &BTreeMap<&str, Vec<&str>>) -> Value {
    let values = |members: &[&str]| Value::from_iter(members.iter().map(|member| value[*member].clone()));
    parts.iter().map(|(part, members)| (*part, values(members))).collect()
}

/// In a conflict the first value stays, because others may have acted on it.
fn apply(current: &mut Value, edit: &Value, conflicts: &mut Vec<ParcelConflict>) {
    if edit[SETTLES] == true {
        conflicts.clear();
    }
    let changed = edit[BEFORE].as_object().into_iter().flat_map(Map::keys);
    let parts: BTreeMap<&str, Vec<&str>> = changed.map(|member| part_of(member)).collect();
    let [base, ours, theirs] = [&edit[BEFORE], edit, &*current].map(|side| by_part(side, &parts));
    let mut merger = Merger::new(PARTS);
    let merged = merger.merge(&base, &ours, &theirs);
    for (part, members) in parts.iter().filter(|(part, _)| merged[**part] != theirs[**part]) {
        for (member, value) in members.iter().zip(rows(&merged[*part])) {
            current[*member] = value.clone();
        }
    }
    for conflict in merger.conflicts {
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
        edits.push(version?);
        if edits.last().is_some_and(|edit| edit[BEFORE].is_null()) {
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
