//! Warns of a container that is under way with another shipment, which is most often a mistyped number.

use crate::journey::log::is_same_conveyance;
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::{Party, Time};
use node::{NodeError, Tables};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use systems::view::{Row, Stage};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// The containers that a plan newly names and that are under way elsewhere, each with the other shipment's number.
pub fn named_by(
    tables: &Tables<'_>,
    payload: &Payload,
    us: &Party,
    now: Time,
) -> std::result::Result<Vec<(String, String)>, NodeError> {
    let mut busy = Vec::new();
    let Some(plan) = plan_of(payload) else {
        return Ok(busy);
    };
    for container in plan.containers() {
        let found = tables.shipments_with_container(container, us)?;
        // If this shipment has the container already, the plan does not newly name it.
        if found.iter().all(|row| row.number != plan.number) {
            let other = found.into_iter().find(|row| is_elsewhere(row, plan, now));
            busy.extend(other.map(|other| (container.clone(), other.number)));
        }
    }
    Ok(busy)
}

pub(super) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    if plan_of(signing.payload).is_none_or(|plan| plan.container.is_none()) {
        return Ok(Vec::new());
    }
    let node = &signing.workspace.node;
    let now = signing.workspace.clock.now();
    // Reading the outbox for each container would make the review of a train slow.
    let busy = node.with_confirmed(|tables| named_by(tables, signing.payload, signing.us, now))?;
    let warnings = busy.into_iter().map(|(container, number)| {
        effect_message("consequence.container-elsewhere", [])
            .with_value("container", container)
            .with_value("number", number)
    });
    Ok(warnings.collect())
}

/// Whether a shipment is under way during the plan, and neither shares its journey nor connects with it.
fn is_elsewhere(row: &Row, plan: &ShipmentPlanned, now: Time) -> bool {
    let (Some(other), Some(first), Some(last)) = (&row.transport, plan.legs.first(), plan.legs.last()) else {
        return false;
    };
    let start = first.departs.unwrap_or(now).to_string();
    let end = plan.eta.or(plan.due).map(|end| end.to_string());
    // The other shipment has left before this plan ends, and will not have arrived when it starts. Times are compared
    // as ISO texts.
    let is_under_way = other.departed.is_some()
        && (end.is_none() || other.departed < end)
        && !other.at_destination
        && !row.has_status(Stage::Delivered)
        && !row.has_status(Stage::Cancelled)
        && row.expected.as_deref().is_none_or(|eta| start.as_str() < eta);
    let conveyances = plan.conveyance.as_deref().zip(other.conveyance.as_deref());
    // Groupage: shipments on the same vessel, or on a like leg, may well share a container.
    let is_shared = conveyances.is_some_and(|(ours, theirs)| is_same_conveyance(ours, theirs))
        || plan.legs.iter().any(|leg| {
            leg.mode == other.mode
                && (is_same_place(&leg.from, &other.origin) || is_same_place(&leg.to, &other.destination))
        });
    // One ends where the other begins, so the container may simply travel on.
    let connects = is_same_place(&first.from, &other.destination) || is_same_place(&last.to, &other.origin);
    is_under_way && !is_shared && !connects
}
