//! Derives what a completed trip teaches, and what Home has to watch on a shipment that is on its way.
//!
//! A warning cannot be a stored task, because every arrival may change the estimates of all other shipments. So a
//! shipment is listed under its situation, ranked by the time that the estimate is compared with.

use super::contracts::deadlines;
use super::dwell::Stay;
use super::history::{OBSERVED, observations, trip_rank};
use super::journey::Journey;
use crate::tracking::positions::Positions;
use base::error::Result;
use serde_json::json;
use systems::shared::goods::PartyRef;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::{Row, ShipmentView};
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{Derivation, Role};

/// By crossing, its name and run, ranked by the arrival there.
pub(super) const AT_BORDER: Role = Role::new("at-border", &["shipment"]);
/// Those that nobody has announced as late, by situation and run, ranked by the agreed date.
pub(super) const DUE_AHEAD: Role = Role::new("due-ahead", &["shipment"]);
/// By situation, ranked by the last arrival that meets an order's deadline. The data is the deadline's subject, number,
/// party and time.
pub(super) const DEADLINE_AHEAD: Role = Role::new("deadline-ahead", &["shipment"]);

/// A train or voyage, and the day that tells its runs apart.
pub(super) type Run = (String, String);

fn run_of(row: &Row) -> Option<Run> {
    let transport = row.transport.as_ref()?;
    Some((transport.conveyance.clone()?, transport.run.clone().unwrap_or_default()))
}

/// A full node of an alliance also holds the shipments of strangers, and so does the sample.
fn is_our_trip(derivation: &Derivation<'_>, view: &ShipmentView) -> Result<bool> {
    let workspace = derivation.workspace;
    Ok(derivation.is_ours()
        || [&view.consignor, &view.consignee].contains(&&PartyRef::Party(workspace.party()))
        || (!workspace.is_sample() && (!workspace.is_alliance() || workspace.node.is_light()?)))
}

pub(crate) fn derive(
    derivation: &Derivation<'_>,
    view: &ShipmentView,
    records: &[DecodedRecord],
    is_awaited: bool,
) -> Result<()> {
    let Some(journey) = Journey::new(view, records) else {
        return Ok(());
    };
    match journey.arrived {
        Some(arrived) if is_our_trip(derivation, view)? => {
            let rank = trip_rank(&journey, arrived);
            for (series, observation) in observations(&journey, arrived) {
                derivation.relate_ranked(OBSERVED, &series, rank, Some(json!(observation).to_string()));
            }
            Ok(())
        }
        None if derivation.is_open() && (is_awaited || journey.due.is_none()) => watch(derivation, &journey),
        _ => Ok(()),
    }
}

fn watch(derivation: &Derivation<'_>, journey: &Journey) -> Result<()> {
    let Derivation { pending, subject, .. } = *derivation;
    let situation = journey.situation();
    let run = run_of(derivation.row);
    if let Some(due) = journey.due
        && journey.latest_eta.is_none_or(|stated| stated <= due)
        && !derivation.is_past(due)
    {
        derivation.relate_ranked(DUE_AHEAD, &json!([situation, run]).to_string(), due.millis(), None);
    }
    // A deadline that has passed is listed with its order or contract.
    for deadline in deadlines(pending, subject, |by| !derivation.is_past(by))? {
        let data = json!([deadline.subject, deadline.number, deadline.party, deadline.by]).to_string();
        derivation.relate_ranked(
            DEADLINE_AHEAD,
            &json!(situation).to_string(),
            deadline.last_arrival_millis(),
            Some(data),
        );
    }
    if journey.milestones.is_empty() {
        return Ok(());
    }
    let present = journey.at_position(Positions::new(pending)?.of(subject)?);
    if let Some(stay) = Stay::of(&present, |leaves| derivation.is_past(leaves)) {
        let target = json!([
            stay.crossing,
            localised_name(&StoredPlace::from_place(&stay.place)),
            run
        ]);
        derivation.relate_ranked(AT_BORDER, &target.to_string(), stay.since.millis(), None);
    }
    Ok(())
}
