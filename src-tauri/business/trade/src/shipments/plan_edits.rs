//! Keeps the seals and container types of a shipment's plan and of its packing alike: the later entry counts. Both
//! state them, the plan as lists with one entry for each container, in which `NO_VALUE` fills a gap.

use super::types::Container;
use base::error::Result;
use ledger::{Subject, Time};
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::{NO_VALUE, PlanFields};
use workspace::records::compose::PrivateValues;

const SEAL: &str = "seal";
const CONTAINER_TYPE: &str = "container_type";

/// A plan's value of a field for each of `count` containers; empty if it has not one for each. A single container type
/// holds for all.
fn values_of(fields: &PlanFields, name: &str, count: usize) -> Vec<String> {
    let values = fields.list(name);
    if name == CONTAINER_TYPE && values.len() == 1 {
        return vec![values[0].clone(); count];
    }
    if values.len() == count { values } else { Vec::new() }
}

/// Updates the seals and types of a packing's containers that were changed in the plan after the time `packed`.
pub(super) fn apply(
    workspace: &Workspace,
    shipment: &Subject,
    packed: Time,
    containers: &mut [Container],
) -> Result<()> {
    let records = workspace.pending().history(shipment)?;
    let first_edit = records
        .iter()
        .position(|record| plan_of(&record.payload).is_some() && record.stored.record.claimed() > packed);
    let plan = records.iter().rev().find_map(|record| plan_of(&record.payload));
    let Some((first_edit, plan)) = first_edit.zip(plan) else {
        return Ok(());
    };
    let before = PlanFields::read(workspace, &records[..first_edit])?;
    let after = PlanFields::read(workspace, &records)?;
    let count = plan.containers().count().max(containers.len());
    for (index, container) in containers.iter_mut().enumerate() {
        let listed = plan
            .containers()
            .position(|number| container.number.as_ref() == Some(number));
        // A container whose number the plan does not list is matched by its position.
        let position = listed.unwrap_or(index);
        for (name, value) in [(SEAL, &mut container.seal), (CONTAINER_TYPE, &mut container.kind)] {
            let old = values_of(&before, name, count).into_iter().nth(position);
            let new = values_of(&after, name, count).into_iter().nth(position);
            // Only a value that the packing states is replaced, and only by a real change: a gap erases nothing.
            if value.is_some() && new != old && new.as_deref().is_some_and(|new| new != NO_VALUE) {
                *value = new;
            }
        }
    }
    Ok(())
}

/// The fields of the plan that these containers of a packing contradict, with their new values.
pub(crate) fn replaced_by(
    workspace: &Workspace,
    shipment: &Subject,
    containers: &[Container],
) -> Result<PrivateValues> {
    let records = workspace.pending().history(shipment)?;
    let fields = PlanFields::read(workspace, &records)?;
    let plan = records.iter().rev().find_map(|record| plan_of(&record.payload));
    let numbers = Vec::from_iter(plan.into_iter().flat_map(ShipmentPlanned::containers));
    let count = if numbers.is_empty() {
        containers.len()
    } else {
        numbers.len()
    };
    let mut replaced = PrivateValues::new();
    for name in [SEAL, CONTAINER_TYPE] {
        let planned = values_of(&fields, name, count);
        let mut merged = Vec::new();
        for (index, container) in containers.iter().enumerate() {
            // The plan takes the packing's order of containers.
            let listed = numbers
                .iter()
                .position(|number| container.number.as_ref() == Some(*number));
            let old = listed
                .or((count == containers.len()).then_some(index))
                .and_then(|position| planned.get(position));
            let packed = if name == SEAL { &container.seal } else { &container.kind };
            merged.push(packed.as_ref().or(old).map_or(NO_VALUE, String::as_str));
        }
        // A plan that is silent on the field contradicts nothing.
        if !planned.is_empty() && planned != merged {
            replaced.insert(name.to_owned(), merged.join(", ").into());
        }
    }
    Ok(replaced)
}
