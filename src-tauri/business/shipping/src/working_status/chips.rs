//! Corrects the board's chips where the tables, which know only the ledger's one journey, differ from the containers.
//!
//! Only the differences are stored, so that counting the chips reads few relations.

use crate::containers::types::CargoStatus;
use crate::freight::facts::Freight;
use ledger::Time;
use systems::shared::goods::{Mode, PartyRef};
use systems::view::{ShipmentView, Stage};
use workspace::query::shipments::{FLAGGED, NEVER_LATE};
use workspace::read_model::Derivation;

fn correct(derivation: &Derivation<'_>, chip: &str, in_tables: bool, in_fact: bool) {
    if in_tables != in_fact {
        let sign = if in_fact { '+' } else { '-' };
        derivation.relate(FLAGGED, &format!("{sign}{chip}"));
    }
}

/// Whoever enters a shipment holds it on the ledger. It is in their house only once it was handed over to them after
/// its last departure, or a truck has brought it.
fn is_in_house(derivation: &Derivation<'_>, view: &ShipmentView) -> bool {
    let departure = view.movements.iter().rfind(|movement| movement.event == "departed");
    let handover = view.custody.last().filter(|link| link.from.is_some());
    let is_taken_over = handover.is_some_and(|link| departure.is_none_or(|moved| link.at.time >= moved.at.time));
    let is_trucked = view.legs.last().is_some_and(|leg| leg.mode == Mode::Truck);
    is_taken_over || (is_trucked && view.consignee == PartyRef::Party(derivation.workspace.party()))
}

fn correct_positions(derivation: &Derivation<'_>, view: &ShipmentView, freight: &Freight) {
    let Some(transport) = &derivation.row.transport else {
        return;
    };
    let containers = &freight.progress.containers;
    let has_moved = matches!(view.stage, Stage::UnderWay | Stage::AtPlace);
    let has_left = has_moved || containers.iter().any(|cargo| cargo.status >= CargoStatus::InTransit);
    let is_any_there = containers.iter().any(|cargo| cargo.is_at_end);
    let is_in_transit = if is_any_there {
        containers.iter().any(|cargo| !cargo.is_at_end)
    } else {
        has_left && !transport.at_destination
    };
    let is_kept = transport.keeper == Some(derivation.workspace.party().to_string());
    let is_in_house = is_kept && is_in_house(derivation, view);
    let is_unpacked = containers.iter().all(|cargo| cargo.status >= CargoStatus::Delivered);
    let is_waiting = (transport.at_destination || is_any_there) && !is_in_house && !is_unpacked;
    correct(derivation, "working-departing", !has_moved, !has_left);
    correct(
        derivation,
        "working-in-transit",
        has_moved && !transport.at_destination,
        is_in_transit,
    );
    correct(derivation, "working-in-house", is_kept, is_in_house);
    correct(
        derivation,
        "working-arriving",
        transport.at_destination && !is_kept,
        is_waiting,
    );
}

fn correct_lateness(derivation: &Derivation<'_>, freight: &Freight) {
    let time = |text: &Option<String>| text.as_ref()?.parse::<Time>().ok();
    let expected = time(&derivation.row.expected);
    let deadline = time(&derivation.row.due).or(expected);
    let in_tables = deadline.is_some_and(|deadline| derivation.is_past(deadline) || expected > Some(deadline));
    for eta in freight.facts.lines.iter().filter_map(|line| line.eta.as_ref()) {
        derivation.expire_after(eta.time);
    }
    match freight.lateness() {
        None if in_tables => derivation.relate(FLAGGED, NEVER_LATE),
        lateness => correct(derivation, "late", in_tables, lateness.is_some()),
    }
}

pub(crate) fn derive(derivation: &Derivation<'_>, view: &ShipmentView, freight: &Freight) {
    if !matches!(view.stage, Stage::Delivered | Stage::Cancelled) {
        correct_positions(derivation, view, freight);
        correct_lateness(derivation, freight);
    }
}
