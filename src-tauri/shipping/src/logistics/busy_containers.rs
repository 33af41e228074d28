//! Warns of a container that is under way with another shipment, which is most often a mistyped number.

use crate::tracking::log::is_same_conveyance;
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Time;
use node::NumberKind;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use systems::view::Row;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// A warning for each such container that a plan newly names.
pub(super) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let (workspace, mut warnings) = (signing.workspace, Vec::new());
    let Some(plan) = plan_of(signing.payload) else {
        return Ok(warnings);
    };
    for container in plan.containers() {
        // Reading the outbox for each container would make the review of a train slow.
        let mut found = workspace
            .node
            .with_confirmed(|tables| tables.shipments_numbered(container, signing.us))?;
        found.retain(|(kind, _)| *kind == NumberKind::Container);
        if found.iter().any(|(_, row)| row.number == plan.number) {
            continue;
        }
        if let Some((_, other)) = found
            .iter()
            .find(|(_, row)| is_elsewhere(row, plan, workspace.clock.now()))
        {
            let warning = effect_message("consequence.container-elsewhere", []);
            warnings.push(
                warning
                    .with_value("container", container)
                    .with_value("number", &other.number),
            );
        }
    }
    Ok(warnings)
}

/// Whether a shipment is still under way when the plan starts, and neither shares its journey nor connects with it.
fn is_elsewhere(row: &Row, plan: &ShipmentPlanned, now: Time) -> bool {
    let (Some(other), Some(first), Some(last)) = (&row.transport, plan.legs.first(), plan.legs.last()) else {
        return false;
    };
    let start = first.departs.unwrap_or(now).to_string();
    let is_under_way = other.departed.is_some()
        && !other.at_destination
        && !matches!(&*row.status, "delivered" | "cancelled")
        && row.expected.as_deref().is_none_or(|eta| start.as_str() < eta);
    let conveyances = plan.conveyance.as_deref().zip(other.conveyance.as_deref());
    let is_shared = conveyances.is_some_and(|(ours, theirs)| is_same_conveyance(ours, theirs))
        || plan.legs.iter().any(|leg| {
            leg.mode == other.mode
                && (is_same_place(&leg.from, &other.origin) || is_same_place(&leg.to, &other.destination))
        });
    let connects = is_same_place(&first.from, &other.destination) || is_same_place(&last.to, &other.origin);
    is_under_way && !is_shared && !connects
}
