//! Reads which serial numbers went into a shipment. They are known only if somebody has entered them.

use super::shipped::are_packed;
use base::error::Result;
use formats::serial_ranges::{expand, run_text};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::view::Stage;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge, MergeRules, parse_merged};
use workspace::records::merge::rows;
use workspace::records::shape::{Rows, Shape};

/// For each lot, runs of consecutive serial numbers: the first and how many.
#[derive(Default, Serialize, Deserialize)]
pub struct ShippedSerials {
    pub lots: Vec<(Subject, Vec<(String, u32)>)>,
}

impl Details for ShippedSerials {
    const NAME: &'static str = "serials";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    // Colleagues' concurrent entries are united lot by lot, provided that no lot gets more serials than packed units.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields,
        to_value,
        is_consistent: |workspace, shipment, value| are_packed(workspace, shipment, &parse_merged(value)?),
        readable,
        ..MergeRules::of(Shape::Group(&[("lots", Shape::Rows(&LOTS))]))
    });
}

const LOTS: Rows = Rows {
    row: Shape::Group(&[("runs", Shape::SerialRuns)]),
    ..Rows::by(&["lot"])
};

/// Turns the stored `[lot, runs]` pairs into objects, so that colleagues' edits merge lot by lot. [`to_value`] reverses
/// it.
fn to_fields(value: Value) -> Value {
    let lots = rows(&value["lots"])
        .iter()
        .map(|lot| json!({ "lot": lot[0], "runs": lot[1] }));
    json!({ "lots": Value::from_iter(lots) })
}

fn to_value(fields: Value) -> Value {
    let lots = rows(&fields["lots"])
        .iter()
        .filter(|lot| !rows(&lot["runs"]).is_empty());
    json!({ "lots": Value::from_iter(lots.map(|lot| json!([lot["lot"], lot["runs"]]))) })
}

/// Shows the runs of a conflicting field as texts such as `SN001..SN050`.
fn readable(field: &str, value: &Value) -> Value {
    let runs = if field == "lots" { &value["runs"] } else { value };
    let text =
        |run: &Value| <(String, u32)>::deserialize(run).map_or_else(|_| run.clone(), |run| run_text(&run, "..").into());
    rows(runs).iter().map(text).collect()
}

/// The serial numbers that we have entered for a shipment, by lot.
pub fn shipped(workspace: &Workspace, shipment: &Subject) -> Result<BTreeMap<Subject, Vec<String>>> {
    let entered: ShippedSerials = details::read(workspace, shipment)?.unwrap_or_default();
    let lots = entered.lots.into_iter();
    Ok(lots
        .map(|(lot, runs)| (lot, runs.iter().flat_map(expand).collect()))
        .collect())
}

/// The shipments for which we have entered a unit.
pub(crate) fn shipments_of(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for shipment in workspace.node.derived_from(lot)? {
        if shipment.is_a(SubjectType::Shipment)
            && (shipped(workspace, &shipment)?.get(lot)).is_some_and(|all| all.iter().any(|one| one == serial))
        {
            found.push(shipment);
        }
    }
    Ok(found)
}

/// Other shipments of a lot that also list some of these serial numbers: each shipment's number, with the first serial
/// number that it repeats. Cancelled shipments do not count.
pub(super) fn repeated_elsewhere(
    workspace: &Workspace,
    shipment: &Subject,
    lot: &Subject,
    serials: &BTreeSet<String>,
) -> Result<Vec<(String, String)>> {
    let mut found = Vec::new();
    if serials.is_empty() {
        return Ok(found);
    }
    workspace.node.wait_for_views();
    for other in workspace.node.derived_from(lot)? {
        if other.is_a(SubjectType::Shipment) && other != *shipment {
            let entered = if_on_this_device(shipped(workspace, &other))?.and_then(|mut by_lot| by_lot.remove(lot));
            let repeated = entered.into_iter().flatten().find(|serial| serials.contains(serial));
            if let Some(serial) = repeated
                && !names::row(workspace, &other)?.has_status(Stage::Cancelled)
            {
                found.push((number_of(&other), serial));
            }
        }
    }
    Ok(found)
}
