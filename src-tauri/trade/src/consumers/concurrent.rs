//! Merges the versions of an order's sale, person or tracking numbers that were made from the same state.
//!
//! A version is a whole copy that also holds the former values of what it changes. They are merged on reading, because
//! the notices of decision 0083 would keep an address where erasing the consumer does not reach it.

use super::types::ParcelConflict;
use base::error::{Result, UserError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use workspace::records::merge::rows;

/// The member with the former values.
const BEFORE: &str = "before";
/// The member of a version whose author has seen the conflicts so far.
const SETTLES: &str = "settles";
/// The part with a parcel's numbers and carriers.
pub(super) const TRACKING: &str = "tracking";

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
    let (old, mut new) = (json!(old), json!(new));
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

/// In a conflict the first value stays, because others may have acted on it.
fn apply(current: &mut Value, edit: &Value, conflicts: &mut Vec<ParcelConflict>) {
    if edit[SETTLES] == true {
        conflicts.clear();
    }
    let changed = edit[BEFORE].as_object().into_iter().flat_map(Map::keys);
    for (part, members) in BTreeSet::from_iter(changed.map(|member| part_of(member))) {
        let [now, old, new] = [&*current, &edit[BEFORE], edit]
            .map(|side| Value::from_iter(members.iter().map(|member| side[*member].clone())));
        match part {
            _ if now == old || now == new => {
                for member in members {
                    current[member] = edit[member].clone();
                }
            }
            // The newer of two exports has refunded more.
            "refunded_in_shop" => current[part] = json!(now[0].as_i64().max(new[0].as_i64())),
            _ => conflicts.push(ParcelConflict {
                part: part.to_owned(),
                dropped: text(if part == "goods" { &edit["lines"] } else { &new }),
            }),
        }
    }
}

/// The value after these versions, of which the newest is first; `None` if that is erased. Adds the open conflicts.
pub(super) fn merged<T: DeserializeOwned>(
    versions: impl Iterator<Item = Result<Option<Value>>>,
    conflicts: &mut Vec<ParcelConflict>,
) -> Result<Option<T>> {
    let (mut edits, mut open) = (Vec::new(), Vec::new());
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
    serde_json::from_value(current).map(Some).map_err(UserError::bad_reply)
}
