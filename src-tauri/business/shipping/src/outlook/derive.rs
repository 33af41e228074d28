//! Derives what Home has to watch on a shipment that is on its way.
//!
//! These are relations instead of tasks, because Home shows one entry for all shipments at a station or of an order.

use super::contracts::deadlines;
use super::dwell::long_stay;
use super::journey::{Journey, place_key};
use base::error::Result;
use ledger::Time;
use serde_json::json;
use systems::SubjectType;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::{Row, ShipmentView};
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{Derivation, Role};

/// Lists shipments that have stood at a border for too long, under the JSON array `[station, its name, run]`. The rank
/// is the time of arrival there.
pub(super) const LONG_STAY: Role = Role::new("long-stay", &[SubjectType::Shipment]);
/// Lists shipments under the order or contract whose deadline they miss, the last to arrive first. The data is the JSON
/// array `[number, party, deadline]`.
pub(super) const MISSES_DEADLINE: Role = Role::new("misses-deadline", &[SubjectType::Shipment]);

/// A train or voyage, and the day that tells its runs apart.
pub(super) type Run = (String, String);

fn run_of(row: &Row) -> Option<Run> {
    let transport = row.transport.as_ref()?;
    Some((transport.conveyance.clone()?, transport.run.clone().unwrap_or_default()))
}

/// `is_awaited` is false once the containers' statuses show that the shipment can no longer be late by its own dates.
pub(crate) fn derive(
    derivation: &Derivation<'_>,
    view: &ShipmentView,
    records: &[DecodedRecord],
    is_awaited: bool,
) -> Result<()> {
    let Some(journey) = Journey::unfinished(view, records) else {
        return Ok(());
    };
    // With an agreed delivery date, cargo is awaited until it is delivered, and then needs no warning. Without one, it
    // stops being awaited at the port, where it may still miss an order's deadline further on.
    if derivation.is_open() && (is_awaited || view.due.is_none()) {
        derive_missed_deadlines(derivation, &journey)?;
        derive_long_stay(derivation, &journey)?;
    }
    Ok(())
}

fn derive_missed_deadlines(derivation: &Derivation<'_>, journey: &Journey) -> Result<()> {
    let arrival = journey.planned_arrival;
    // A deadline that has passed is listed with its order or contract.
    for deadline in deadlines(derivation.pending, derivation.subject, |by| !derivation.is_past(by))? {
        if deadline.is_missed(arrival) {
            // Negated, since the lowest rank is listed first.
            let rank = -arrival.map_or(0, Time::millis);
            let data = json!([deadline.number, deadline.party, deadline.by]).to_string();
            derivation.relate_ranked(MISSES_DEADLINE, deadline.subject.as_str(), rank, Some(data));
        }
    }
    Ok(())
}

fn derive_long_stay(derivation: &Derivation<'_>, journey: &Journey) -> Result<()> {
    // A shipment that starts at a border station is not held up there.
    if !journey.has_moved {
        return Ok(());
    }
    let is_past = |time| derivation.is_past(time);
    if let Some(stay) = long_stay(derivation.pending, derivation.subject, journey, is_past)? {
        let name = localised_name(&StoredPlace::from_place(&stay.place));
        let target = json!([place_key(&stay.place), name, run_of(derivation.row)]);
        derivation.relate_ranked(LONG_STAY, &target.to_string(), stay.since.millis(), None);
    }
    Ok(())
}
