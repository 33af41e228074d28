//! Lets a later edit of the shipment replace the seals and container types of its packing.

use crate::packing::types::Container;
use base::error::Result;
use ledger::{Subject, Time};
use systems::logistics::plan::plan_of;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::{NO_VALUE, PlanFields};

/// The value that a plan states for each of its containers, if it states one for each. One type holds for all.
fn values_of(fields: &PlanFields, name: &str, count: usize) -> Vec<String> {
    let values = fields.list(name);
    if name == "container_type" && values.len() == 1 {
        return vec![values[0].clone(); count];
    }
    if values.len() == count { values } else { Vec::new() }
}

pub(super) fn apply(
    workspace: &Workspace,
    shipment: &Subject,
    packed: Time,
    containers: &mut [Container],
) -> Result<()> {
    let records = PendingView::new(workspace).history(shipment)?;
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
        let position = listed.unwrap_or(index);
        for (name, value) in [("seal", &mut container.seal), ("container_type", &mut container.kind)] {
            let [old, new] = [&before, &after].map(|fields| values_of(fields, name, count).into_iter().nth(position));
            if value.is_some() && new != old && new.as_deref().is_some_and(|new| new != NO_VALUE) {
                *value = new;
            }
        }
    }
    Ok(())
}
