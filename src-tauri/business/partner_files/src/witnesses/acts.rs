//! What can we vouch for in another firm's product passport?
//!
//! Only what we have done and recorded ourselves: making, inspecting, carrying or receiving goods, or releasing them
//! through customs. What we have copied from a partner's file or entered for another firm does not count. Each such act
//! becomes a signed *witness statement*. Its *stops* give only the day and the UN/LOCODE of the place.

use crate::links::{Links, is_among};
use base::error::Result;
use formats::status_words::StatusKind;
use goods::passport::witnesses::statement::{Act, Stop};
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::receiving::receipts;
use ledger::Subject;
use node::calendar::day_of_event;
use serde::Serialize;
use shipping::containers::events::event_time;
use shipping::journey::types::StatusEvent;
use shipping::receiving::outcome::own_receipt;
use systems::customs::records::Decision;
use systems::logistics::view::{MovementKind, MovementView, ShipmentView};
use systems::shared::goods::{EventTime, Outcome, PartyRef, Place};
use systems::view::Stage;
use systems::{KindId, Payload, State};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{corrected, names, timeline};

/// Something that we did.
#[derive(Serialize)]
pub(crate) struct Witnessed {
    pub act: Act,
    /// The lot, if we have seen which it was.
    pub lot: Option<Subject>,
    pub stops: Vec<Stop>,
}

fn stop(at: &EventTime, place: Option<&Place>) -> Stop {
    Stop {
        day: day_of_event(at).to_string(),
        locode: place.and_then(|place| place.locode.clone()),
        what: None,
    }
}

fn single(act: Act, lot: Option<&Subject>, stop: Stop) -> Witnessed {
    Witnessed {
        act,
        lot: lot.cloned(),
        stops: vec![stop],
    }
}

/// The movements that we have recorded, without those that we have copied from a partner's file.
fn own_movements<'a>(
    pending: &PendingView<'_>,
    shipment: &Subject,
    view: &'a ShipmentView,
) -> Result<Vec<&'a MovementView>> {
    let workspace = pending.workspace;
    let links = Links::read(workspace, shipment)?;
    let us = workspace.party().to_string();
    // Statuses from a file are recorded under our name too, so a copy is recognised by its kind and time.
    let is_copied = |movement: &MovementView| {
        let kinds: &[StatusKind] = match movement.event {
            MovementKind::Departed => &[StatusKind::Departed, StatusKind::Loaded],
            MovementKind::Arrived => &[StatusKind::Arrived, StatusKind::Discharged],
            _ => &[StatusKind::Delivered, StatusKind::GateOut],
        };
        kinds.iter().any(|&kind| {
            let status = StatusEvent {
                kind,
                time: event_time(&movement.at),
                ..StatusEvent::default()
            };
            links.by.values().any(|link| is_among(&link.events, &status))
        })
    };
    let own = view.movements.iter().filter(|movement| movement.author == us);
    Ok(own.filter(|movement| !is_copied(movement)).collect())
}

/// As forwarder or carrier we vouch for our first departure and last arrival. The delivery is left out, because its
/// place would reveal the customer.
fn carried(movements: &[&MovementView]) -> Option<Witnessed> {
    let departure = movements
        .iter()
        .find(|movement| movement.event == MovementKind::Departed);
    let arrival = movements
        .iter()
        .rfind(|movement| movement.event == MovementKind::Arrived);
    let ends = departure.into_iter().chain(arrival);
    let stops = Vec::from_iter(ends.map(|movement| Stop {
        what: Some(movement.event.name().to_owned()),
        ..stop(&movement.at, Some(&movement.place))
    }));
    if stops.is_empty() {
        return None;
    }
    Some(Witnessed {
        act: Act::Carried,
        lot: None,
        stops,
    })
}

/// As consignee we vouch for each lot that a goods receipt has accepted, wholly or in part. Without a goods receipt,
/// our carton count or else our record of delivery proves the arrival, but of no particular lot.
fn received(pending: &PendingView<'_>, shipment: &Subject, movements: &[&MovementView]) -> Result<Vec<Witnessed>> {
    let receipts = receipts::read(pending, shipment)?;
    let mut found: Vec<Witnessed> = Vec::new();
    for receipt in &receipts {
        for line in &receipt.lines {
            let unit = line.received.unit;
            let is_accepted = line.received.millionths_in(unit) > line.rejected.millionths_in(unit);
            if is_accepted && found.iter().all(|known| known.lot.as_ref() != Some(&line.lot)) {
                found.push(single(Act::Received, Some(&line.lot), stop(&receipt.at, None)));
            }
        }
    }
    if receipts.is_empty() {
        let count = own_receipt(pending.workspace, shipment)?.filter(|count| count.counted > 0);
        let delivery = movements
            .iter()
            .find(|movement| movement.event == MovementKind::Delivered);
        let at = count
            .as_ref()
            .map(|count| &count.at)
            .or(delivery.map(|movement| &movement.at));
        found.extend(at.map(|at| single(Act::Received, None, stop(at, None))));
    }
    Ok(found)
}

/// What we did with a shipment as consignee or carrier. A cancelled shipment, or one that we consigned, yields nothing.
pub(crate) fn of_shipment(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<Witnessed>> {
    let workspace = pending.workspace;
    let Some(View::Shipment(view)) = pending.view(shipment)? else {
        return Ok(Vec::new());
    };
    let is_us = |firm| names::resolve(workspace, firm).map(|firm| firm == PartyRef::Party(workspace.party()));
    if view.stage == Stage::Cancelled || is_us(&view.consignor)? {
        return Ok(Vec::new());
    }
    let movements = own_movements(pending, shipment, &view)?;
    if is_us(&view.consignee)? {
        received(pending, shipment, &movements)
    } else {
        Ok(Vec::from_iter(carried(&movements)))
    }
}

/// A lot that we have made ourselves on a known day.
pub(crate) fn made(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Witnessed>> {
    let Some(records) = LotRecords::read(pending, lot)? else {
        return Ok(None);
    };
    let making = &records.making;
    // A lot names a maker only if a supplier made it.
    if records.maker.is_some() || !making.is_dated {
        return Ok(None);
    }
    let stop = stop(&making.booked, making.place.as_ref());
    Ok(Some(single(Act::Made, Some(lot), stop)))
}

/// Our latest inspection of a lot, if the lot passed. Inspections that we entered on another firm's behalf are ignored.
pub(crate) fn inspected(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Witnessed>> {
    let workspace = pending.workspace;
    let mut records = timeline::history_of_kinds(workspace, lot, &[KindId::Inspected])?;
    records.retain(|decoded| *decoded.stored.record.party() == workspace.party());
    let mut own = Vec::new();
    for decoded in corrected::apply(workspace, records)? {
        let is_for_others = !names::represented_parties(&workspace.party(), &decoded.payload).is_empty();
        match decoded.payload {
            Payload::Inspected(inspection) if inspection.about == *lot && !is_for_others => own.push(inspection),
            _ => {}
        }
    }
    let last = own.into_iter().max_by_key(|inspection| inspection.at.time);
    let passed = last.filter(|inspection| inspection.outcome == Outcome::Passed);
    Ok(passed.map(|passed| single(Act::Inspected, Some(lot), stop(&passed.at, passed.place.as_ref()))))
}

/// Our release of a declaration, while it is in force.
pub(crate) fn released(pending: &PendingView<'_>, filing: &Subject) -> Result<Option<Witnessed>> {
    let state = pending.state(filing)?;
    let Some(State::Filing(state)) = state.as_deref() else {
        return Ok(None);
    };
    let in_force = state
        .decision_in_force()
        .filter(|entry| entry.decision == Decision::Release);
    for decoded in pending.history(filing)? {
        let record = &decoded.stored.record;
        if let Payload::CustomsDecided(decided) = &decoded.payload
            && in_force.is_some_and(|entry| entry.record == record.id())
            && *record.party() == pending.workspace.party()
        {
            let stop = stop(&decided.at, decided.place.as_ref());
            return Ok(Some(single(Act::Released, None, stop)));
        }
    }
    Ok(None)
}
