//! Builds the movements, delays and corrections of a bulk action. Each function returns one shipment's `Step`: the
//! records to sign, and the changes that the preview shows.

use super::route::resolve;
use super::shipment::Shipment;
use super::types::{BulkDelay, BulkValue};
use super::{Step, reports, time_at};
use crate::corrections::first_eta;
use crate::freight::delivery::require_deliverable;
use crate::journey::log::Report;
use base::convert::parse_time;
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{DAY_MILLIS, Time};
use systems::logistics::records::{
    Arrived, Corrected, CorrectionReason, Delivered, Departed, ExceptionCode, ExceptionRaised, ExceptionResolved,
};
use systems::logistics::view::MovementKind;
use systems::logistics::view::Stage;
use systems::shared::goods::{EventTime, Place};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

fn one_place(place: &Place) -> Option<BulkValue> {
    Some(BulkValue::Places(vec![place.clone()]))
}

fn movement_step(event: &str, place: &Place, at: Time, payload: Payload) -> Step {
    let mut step = Step::of(payload);
    step.show(event, None, one_place(place));
    step.show("at", None, Some(time_at(at, place)));
    step
}

/// The given place as the shipment names it, or else `usual`.
pub(super) fn place_or(shipment: &Shipment, given: Option<&Place>, usual: &Place) -> Place {
    given.map_or_else(|| usual.clone(), |given| shipment.own_spelling(&resolve(given)))
}

/// The ledger's record of a departure or an arrival. `reported` lets it skip a stage.
pub(super) fn record(shipment: &Shipment, report: &Report, place: &Place, reported: bool) -> Result<Step> {
    let at = report.status.at.clone();
    let reported = reported.then_some(true);
    let departs = report.kind() == StatusKind::Departed;
    let mut legs = shipment.journey()?.legs().iter();
    let leg = legs.find(|leg| is_same_place(if departs { &leg.from } else { &leg.to }, place));
    let planned_mode = leg.unwrap_or(&shipment.leg).mode;
    if !departs {
        let under_way = shipment
            .last_departure()
            .filter(|_| shipment.view.stage == Stage::UnderWay);
        let mode = report.mode.or(under_way.and_then(|departure| departure.mode));
        let arrived = Arrived {
            shipment: shipment.subject.clone(),
            place: place.clone(),
            at,
            mode: mode.unwrap_or(planned_mode),
            reported,
        };
        return Ok(movement_step(
            "arrived",
            place,
            report.time(),
            Payload::Arrived(arrived),
        ));
    }
    let own = shipment.conveyance();
    let conveyance = report.conveyance.as_ref().or(own).cloned();
    let departed = Departed {
        shipment: shipment.subject.clone(),
        place: place.clone(),
        at,
        mode: report.mode.unwrap_or(planned_mode),
        conveyance: conveyance.clone(),
        // Validators read a departure, so the seals stay in the sealed details.
        seals: Vec::new(),
        reported,
    };
    let mut step = movement_step("departed", place, report.time(), Payload::Departed(departed));
    let own = own.filter(|own| Some(*own) != conveyance.as_ref());
    step.show(
        "conveyance",
        own.cloned().map(BulkValue::Text),
        conveyance.map(BulkValue::Text),
    );
    Ok(step)
}

/// Enters a delivery as a report, for cargo whose arrival is not on the ledger. The arrival gets the delivery's time.
fn report_delivery(workspace: &Workspace, shipment: &Shipment, at: &EventTime) -> Result<Step> {
    let journey = shipment.journey()?;
    let is_there = shipment.containers.iter().all(|cargo| cargo.is_at_end);
    // Reports wait in the log until the shipment has cargo, so the user is told to add that.
    if shipment.view.stage == Stage::Planned && journey.log.entries.iter().any(|report| report.awaits_cargo) {
        return Err(ErrorCode::StatusNoCargo.into());
    }
    if shipment.view.stage == Stage::Planned || !is_there {
        return Err(ErrorCode::BulkNotArrived.into());
    }
    let place = &shipment.destination;
    let report = reports::newest_report(journey, StatusKind::Delivered, place, at.clone());
    let mut step = Step::default();
    step.show("delivered", None, one_place(place));
    step.show("at", None, Some(time_at(at.time, place)));
    reports::take_in(workspace, journey, vec![report], &mut step)?;
    Ok(step)
}

pub(super) fn deliver(pending: &PendingView<'_>, shipment: &Shipment, at: &EventTime) -> Result<Step> {
    let view = &shipment.view;
    require_deliverable(pending, &shipment.subject, at)?;
    // A shortage needs a person to state how many packages were delivered.
    if view.exceptions.iter().any(|open| open.code == ExceptionCode::Shortage) {
        return Err(ErrorCode::BulkShort.into());
    }
    // The rules take any place for the destination if either lacks a code.
    let may_end_here = shipment.is_at_destination() || view.holder == view.consignee;
    let (State::Shipment(state), Stage::AtPlace, true) = (&*shipment.entry.state, view.stage, may_end_here) else {
        return report_delivery(pending.workspace, shipment, at);
    };
    // The first link of custody comes from the plan, and is no count of packages.
    let counted = view.custody.iter().skip(1).next_back();
    let packages = counted.map_or(state.packages, |link| link.packages.min(state.packages));
    let delivered = Delivered {
        shipment: shipment.subject.clone(),
        place: shipment.place().clone(),
        at: at.clone(),
        packages,
    };
    let mut step = movement_step("delivered", shipment.place(), at.time, Payload::Delivered(delivered));
    step.show("packages", None, Some(BulkValue::Text(packages.to_string())));
    Ok(step)
}

/// Raises a delay, and moves the ETA by its days unless the shipment is at its destination.
pub(super) fn delay(shipment: &Shipment, delay: &BulkDelay) -> Result<Step> {
    let view = &shipment.view;
    let stated = view.expected.as_ref().or(view.due.as_ref());
    let stated = stated.map(|time| parse_time(time, "eta")).transpose()?;
    let before = stated.or_else(|| view.legs.last()?.arrives);
    let moved = before.zip(delay.days).filter(|_| !shipment.is_at_destination());
    let expected = moved.map(|(eta, days)| eta.plus_millis(i64::from(days) * DAY_MILLIS));
    let mut step = Step::of(Payload::ExceptionRaised(ExceptionRaised {
        shipment: shipment.subject.clone(),
        code: ExceptionCode::Delay,
        packages: Vec::new(),
        place: place_or(shipment, delay.place.as_ref(), shipment.present_place()),
        at: delay.at.clone(),
        note: delay.note.clone(),
        expected,
    }));
    step.eta = expected;
    step.show("delay", None, Some(BulkValue::Text(delay.note.clone())));
    let shown = |eta: Time| time_at(eta, &shipment.destination);
    step.show("eta", before.map(shown), expected.or(before).map(shown));
    Ok(step)
}

pub(super) fn end_delay(shipment: &Shipment, note: &str) -> Step {
    let mut step = Step::default();
    let delays = shipment.view.exceptions.iter();
    for open in delays.filter(|open| open.code == ExceptionCode::Delay) {
        let Ok(exception) = open.record.parse() else { continue };
        step.payloads.push(Payload::ExceptionResolved(ExceptionResolved {
            shipment: shipment.subject.clone(),
            exception,
            note: note.to_owned(),
        }));
        step.show("delay", Some(BulkValue::Text(open.note.clone())), None);
    }
    step
}

/// Corrects the latest signed movement as not having occurred. A first ETA that was entered with it goes too.
pub(super) fn undo(workspace: &Workspace, shipment: &Shipment, note: &str) -> Result<Step> {
    // A packing is no movement to undo. An empty step changes nothing.
    let last = shipment
        .view
        .movements
        .last()
        .filter(|last| last.event != MovementKind::Packed);
    let Some((last, Ok(record))) = last.map(|last| (last, last.record.parse())) else {
        return Ok(Step::default());
    };
    let mut step = Step::of(Payload::ShipmentCorrected(Corrected {
        shipment: shipment.subject.clone(),
        record,
        reason: CorrectionReason::DidNotOccur,
        place: None,
        at: None,
        note: note.to_owned(),
        cites: None,
    }));
    step.show(last.event.name(), one_place(&last.place), None);
    step.show("at", Some(time_at(last.at.time, &last.place)), None);
    let journey = shipment.journey()?;
    if let Some(undone) = journey.movements.iter().find(|moved| moved.record == record)
        && let Some((amendment, log)) = first_eta::withdrawal(workspace, journey, undone.noted)?
    {
        step.payloads.push(amendment);
        step.log = Some(log);
        step.show(
            "eta",
            journey.plan.eta.map(|eta| time_at(eta, &shipment.destination)),
            None,
        );
    }
    Ok(step)
}
