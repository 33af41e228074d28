//! How two edits of a shipment's packing details merge. Ranges of cartons and containers merge row by row where the
//! rows of both edits correspond, and pallets field by field. The result must still be a consistent packing.

use super::details::PackingDetails;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use serde::Deserialize as _;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, MergeRules, parse_merged};
use workspace::records::merge::rows;
use workspace::records::shape::{Matching, Rows, Shape};

const CARTONS: Rows = Rows {
    label: Some(carton_range),
    matching: Matching::If(have_no_overlap),
    ..Rows::by(&["from", "to"])
};

const CONTAINERS: Rows = Rows {
    matching: Matching::If(are_same_containers),
    ..Rows::by(&["position"])
};

pub(super) const RULES: MergeRules = MergeRules {
    to_fields,
    to_value,
    is_consistent: |_, _, value| Ok(PackingDetails::deserialize(value).is_ok_and(|packing| packing.is_consistent())),
    changes: Some(changes),
    ..MergeRules::of(Shape::Group(&[
        ("cartons", Shape::Rows(&CARTONS)),
        ("containers", Shape::Rows(&CONTAINERS)),
        ("pallets", Shape::FLAT),
    ]))
};

/// Names a row in a conflict, such as `1–20`.
fn carton_range(row: &Value) -> Value {
    if row["from"] == row["to"] {
        row["from"].clone()
    } else {
        format!("{}–{}", row["from"], row["to"]).into()
    }
}

/// Whether any two ranges of cartons in the two edits are either the same or disjoint, so that they merge row by row.
fn have_no_overlap(ours: &[Value], theirs: &[Value]) -> bool {
    let range = |row: &Value| (row["from"].as_u64(), row["to"].as_u64());
    let ranges: BTreeSet<_> = ours.iter().chain(theirs).map(range).collect();
    ranges
        .iter()
        .zip(ranges.iter().skip(1))
        .all(|(range, next)| range.1 < next.0)
}

/// Whether positions mean the same containers in both edits. A missing number fits any, as one side may have added it.
fn are_same_containers(ours: &[Value], theirs: &[Value]) -> bool {
    let mut numbers = ours
        .iter()
        .zip(theirs)
        .map(|(our, their)| (&our["number"], &their["number"]));
    ours.len() == theirs.len() && numbers.all(|(our, their)| our == their || our.is_null() || their.is_null())
}

fn rows_mut<'a>(value: &'a mut Value, list: &str) -> impl Iterator<Item = &'a mut Value> {
    let rows = value.get_mut(list).and_then(Value::as_array_mut);
    rows.into_iter().flatten().filter(|row| row.is_object())
}

/// The positions and numbers of the containers that have a number.
fn container_numbers(packing: &Value) -> Vec<(u32, Value)> {
    let numbers = rows(&packing["containers"])
        .iter()
        .map(|container| container["number"].clone());
    (1..).zip(numbers).filter(|(_, number)| !number.is_null()).collect()
}

/// Prepares an edit for merging. Cartons name their container by its number, since its position changes when a
/// colleague removes or moves a container.
fn to_fields(mut value: Value) -> Value {
    let numbers = container_numbers(&value);
    for carton in rows_mut(&mut value, "cartons") {
        if let Some((_, number)) = numbers.iter().find(|(position, _)| carton["container"] == *position) {
            carton["container"] = number.clone();
        }
    }
    for (position, container) in (1_u32..).zip(rows_mut(&mut value, "containers")) {
        container["position"] = position.into();
    }
    value
}

/// Reverses [`to_fields`]: cartons name their container by its position again.
fn to_value(mut fields: Value) -> Value {
    let numbers = container_numbers(&fields);
    for carton in rows_mut(&mut fields, "cartons") {
        if let Some((position, _)) = numbers.iter().find(|(_, number)| carton["container"] == *number) {
            carton["container"] = json!(position);
        }
    }
    fields
}

fn changes(workspace: &Workspace, shipment: &Subject, merged: &Value) -> Result<Vec<Change>> {
    let mut packing: PackingDetails = parse_merged(merged)?;
    packing.cartons.order_by_key(|carton| carton.from);
    Ok(vec![details::change(workspace, shipment, &packing)?])
}
