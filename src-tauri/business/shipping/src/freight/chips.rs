//! Lists a shipment under the board's filter chips: where its cargo is, and whether it is late, recalled or has an
//! exception.

use super::facts::Freight;
use crate::containers::types::CargoStatus;
use crate::working_status::BACK_IN_TERMINAL;
use systems::logistics::view::MovementKind;
use systems::shared::goods::{Mode, PartyRef};
use systems::view::{RowTransport, ShipmentView, Stage};
use workspace::query::shipments::{ARRIVING, DEPARTING, EXCEPTION, FLAGGED, IN_HOUSE, IN_TRANSIT, LATE, RECALLED};
use workspace::read_model::Derivation;

/// The chips of containers that need attention. The board counts one only while a shipment has it.
pub const ALERT_CHIPS: [&str; 7] = [
    "eta-slipped",
    "demurrage",
    "last-free-day",
    "rolled",
    "carrier-held",
    BACK_IN_TERMINAL,
    "empty-to-return",
];

fn list_if(derivation: &Derivation<'_>, chip: &str, belongs: bool) {
    if belongs {
        derivation.relate_ranked(FLAGGED, chip, 0, None);
    }
}

/// Whoever enters a shipment holds it on the ledger. It is in their house only once it was handed over to them after
/// its last departure, or a truck has brought it.
fn is_in_house(derivation: &Derivation<'_>, view: &ShipmentView) -> bool {
    let departure = view
        .movements
        .iter()
        .rfind(|movement| movement.event == MovementKind::Departed);
    let handover = view.custody.last().filter(|link| link.from.is_some());
    let is_taken_over = handover.is_some_and(|link| departure.is_none_or(|moved| link.at.time >= moved.at.time));
    let is_trucked = view.legs.last().is_some_and(|leg| leg.mode == Mode::Truck);
    is_taken_over || (is_trucked && view.consignee == PartyRef::Party(derivation.workspace.party()))
}

fn is_due_soon(derivation: &Derivation<'_>) -> bool {
    let since = node::arriving_after(derivation.row).and_then(|time| time.parse().ok());
    since.is_some_and(|since| derivation.is_past(since))
}

/// Lists an open shipment as departing, in transit, arriving or in house. It is both in transit and arriving while only
/// some of its containers have reached the destination.
fn list_positions(derivation: &Derivation<'_>, transport: &RowTransport, known: Option<(&ShipmentView, &Freight)>) {
    let us = Some(derivation.workspace.party().to_string());
    let containers = known.map_or(&[][..], |(_, freight)| freight.progress.containers.as_slice());
    let has_moved = derivation.row.has_status(Stage::UnderWay) || derivation.row.has_status(Stage::AtPlace);
    let has_left = has_moved || containers.iter().any(|cargo| cargo.status >= CargoStatus::InTransit);
    let is_any_there = containers.iter().any(|cargo| cargo.is_at_end);
    let is_in_transit = if is_any_there {
        containers.iter().any(|cargo| !cargo.is_at_end)
    } else {
        has_left && !transport.at_destination
    };
    // The keeper has custody of goods that stand at their destination, or where it took them over.
    let is_kept = transport.keeper == us;
    let is_in_house = is_kept && known.is_none_or(|(view, _)| is_in_house(derivation, view));
    // Reports may show every container delivered, returned or lost before the ledger does.
    let is_unpacked = !containers.is_empty() && containers.iter().all(|cargo| cargo.status >= CargoStatus::Delivered);
    // Arriving is what waits at the destination, is offered to us for handover, or is due soon and not with us.
    let is_waiting = (transport.at_destination || is_any_there) && !is_in_house;
    let is_expected = transport.recipient == us || (!is_kept && is_due_soon(derivation));
    list_if(derivation, DEPARTING, !has_left);
    list_if(derivation, IN_TRANSIT, is_in_transit && !is_unpacked);
    list_if(derivation, ARRIVING, (is_waiting || is_expected) && !is_unpacked);
    list_if(derivation, IN_HOUSE, is_in_house);
}

/// Also has the shipment derived again when a date passes that may make it late.
fn is_late(derivation: &Derivation<'_>, freight: &Freight) -> bool {
    derivation.expire_after_each(derivation.row.due.iter().chain(&derivation.row.expected));
    for eta in freight.facts.lines.iter().filter_map(|line| line.eta.as_ref()) {
        derivation.expire_after(eta.time);
    }
    freight.lateness().is_some()
}

/// It needs only the row, so a shipment that cannot be read is listed too.
pub(crate) fn derive_recalled(derivation: &Derivation<'_>) {
    list_if(derivation, RECALLED, derivation.row.recalled);
}

/// `known` is none for a parcel and for a shipment that cannot be read. These go by the ledger's stage and dates.
pub(crate) fn derive(derivation: &Derivation<'_>, known: Option<(&ShipmentView, &Freight)>) {
    let row = derivation.row;
    let Some(transport) = &row.transport else { return };
    let exceptions = known.and_then(|(_, freight)| freight.exceptions());
    list_if(
        derivation,
        EXCEPTION,
        exceptions.map_or(row.exceptions, |exceptions| exceptions.open) > 0,
    );
    if row.has_status(Stage::Delivered) || row.has_status(Stage::Cancelled) {
        return;
    }
    if !known.is_some_and(|(_, freight)| freight.is_called_off()) {
        list_positions(derivation, transport, known);
    }
    let is_late = known.map_or_else(
        || derivation.is_late_by_row(),
        |(_, freight)| is_late(derivation, freight),
    );
    list_if(derivation, LATE, is_late);
}
