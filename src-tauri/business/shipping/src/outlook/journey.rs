//! Reduces a shipment that has not arrived to where it stands and when it is to arrive.

use base::error::Result;
use formats::gazetteer;
use formats::spelling::spelling_key;
use ledger::{Subject, Time};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::view::MovementKind;
use systems::logistics::view::MovementView;
use systems::shared::goods::{Mode, Place};
use systems::view::{ShipmentView, Stage};
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::views;

/// The plan and the progress of one shipment.
pub(super) struct Journey {
    /// Whether it goes by rail, and neither by sea nor by air.
    pub(super) is_by_rail: bool,
    pub(super) has_moved: bool,
    /// Where it stands, if its last movement is no departure.
    pub(super) stop: Option<Stop>,
    /// The latest ETA, or without one the agreed delivery date.
    pub(super) planned_arrival: Option<Time>,
}

/// A place that a shipment has reached and not left.
#[derive(Clone)]
pub(super) struct Stop {
    pub(super) place: Place,
    pub(super) since: Time,
    pub(super) planned_departure: Option<Time>,
}

impl Journey {
    /// None for a shipment that is cancelled or delivered, or has reached its destination.
    pub(super) fn unfinished(view: &ShipmentView, records: &[DecodedRecord]) -> Option<Self> {
        let destination = place_key(&view.legs.last()?.to);
        let moves: Vec<&MovementView> = view
            .movements
            .iter()
            .filter(|moved| moved.event != MovementKind::Packed)
            .collect();
        let has_arrived = moves.iter().any(|moved| {
            moved.event == MovementKind::Delivered
                || (moved.event == MovementKind::Arrived && place_key(&moved.place) == destination)
        });
        if has_arrived || view.stage == Stage::Cancelled {
            return None;
        }
        let uses = |mode: Mode| view.legs.iter().any(|leg| leg.mode == mode);
        let stop = match moves.last() {
            Some(last) if last.event != MovementKind::Departed => Some(stop_after(view, last)),
            _ => None,
        };
        let latest_eta = records.iter().rev().find_map(stated_eta);
        let due = view.due.as_deref().and_then(|due| due.parse().ok());
        Some(Self {
            is_by_rail: uses(Mode::Rail) && !uses(Mode::Vessel) && !uses(Mode::Air),
            has_moved: !moves.is_empty(),
            stop,
            planned_arrival: latest_eta.or(due),
        })
    }
}

fn stop_after(view: &ShipmentView, arrival: &MovementView) -> Stop {
    let here = place_key(&arrival.place);
    let next_leg = view.legs.iter().find(|leg| place_key(&leg.from) == here);
    Stop {
        place: arrival.place.clone(),
        since: arrival.at.time,
        planned_departure: next_leg.and_then(|leg| leg.departs),
    }
}

/// The ETA that a record states: that of a reported delay, or of a version of the plan.
fn stated_eta(record: &DecodedRecord) -> Option<Time> {
    match &record.payload {
        Payload::ExceptionRaised(exception) => exception.expected,
        other => plan_of(other).and_then(|plan| plan.eta.or_else(|| plan.legs.last()?.arrives)),
    }
}

/// A text that is equal for all spellings and codes of a place.
pub(super) fn place_key(place: &Place) -> String {
    let code = gazetteer::main_code(place).or(place.locode.as_deref());
    code.map_or_else(|| spelling_key(&place.name), str::to_owned)
}

/// A shipment with its records, unconfirmed ones included.
pub(super) fn load(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<(ShipmentView, Vec<DecodedRecord>)>> {
    let Some(found) = pending.find(subject)? else {
        return Ok(None);
    };
    Ok(
        match views::build_view(pending, subject, &found.entry, &found.records)? {
            Some(View::Shipment(view)) => Some((view, found.records)),
            _ => None,
        },
    )
}
