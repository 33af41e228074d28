//! Logs a bulk action for the containers that a record of their whole shipment would not reach.

use super::shipment::Shipment;
use super::types::{BulkMovement, BulkValue};
use super::{Step, route, time_at};
use crate::containers::route::Section;
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::containers::{by_hand, walk};
use crate::freight::{port_of_discharge, port_of_loading};
use crate::tracking::intake::CLOCK_SLACK_MILLIS;
use crate::tracking::journey::Journey;
use crate::tracking::log::{Report, is_same_conveyance};
use crate::tracking::times;
use crate::tracking::types::ShipmentStatus;
use base::error::{ErrorCode, Result, UserError};
use formats::status_words::StatusKind;
use ledger::Time;
use systems::shared::goods::{EventTime, Place};
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of_event;
use workspace::reads::if_here;
use workspace::records::details::{self, Change};

/// None for a shipment with at most one container.
pub(super) fn load(workspace: &Workspace, shipment: &Shipment) -> Result<Option<Journey>> {
    let has_several = shipment
        .view
        .plan
        .as_ref()
        .is_some_and(|plan| plan.more_containers.is_some());
    has_several
        .then(|| by_hand::load(workspace, &shipment.subject))
        .transpose()
}

/// A report that is as new as the newest so far. The present time would differ between preview and signing.
pub(super) fn newest_report(journey: &Journey, kind: StatusKind, place: &Place, at: EventTime) -> Report {
    let logged = journey.logged().filter_map(|report| report.noted);
    let status = ShipmentStatus {
        kind,
        place: Some(place.clone()),
        at,
        text: None,
    };
    Report {
        noted: logged.chain(journey.eta_changes.iter().map(|(_, noted)| *noted)).max(),
        by_hand: true,
        ..Report::of(status)
    }
}

pub(super) fn log(
    workspace: &Workspace,
    journey: &Journey,
    reports: impl IntoIterator<Item = Report>,
) -> Result<Change> {
    let mut log = journey.log.clone();
    log.entries.extend(reports);
    details::change(workspace, &journey.subject, &log.stored())
}

/// Whether a movement is the next one of a container.
fn is_next(journey: &Journey, cargo: &ContainerProgress, movement: &Report) -> bool {
    let is_there = movement.is_at(cargo.place.as_ref());
    let has_left = cargo
        .legs
        .iter()
        .any(|leg| leg.departed.is_some() || leg.arrived.is_some());
    let has_passed = cargo
        .legs
        .iter()
        .any(|leg| movement.is_at(leg.from.as_ref()) && leg.departed.is_some());
    match (movement.kind(), cargo.status) {
        (StatusKind::Arrived, status) if (CargoStatus::Booked..=CargoStatus::InTransit).contains(&status) => {
            !is_there && !has_passed
        }
        (StatusKind::Departed, CargoStatus::OnBoard | CargoStatus::AtTransshipment) => is_there,
        (StatusKind::Departed, status) if status < CargoStatus::OnBoard => {
            is_there || (!has_left && journey.section_of(movement) == Some(Section::Loading))
        }
        _ => false,
    }
}

fn movement_report(journey: &Journey, kind: StatusKind, movement: &BulkMovement, usual: &Place) -> Report {
    let place = movement.place.as_ref().map_or_else(|| usual.clone(), route::resolve);
    Report {
        conveyance: movement.conveyance.clone(),
        mode: movement.mode,
        ..newest_report(journey, kind, &place, movement.at.clone())
    }
}

/// Moves only the containers that were rolled onto the vessel which the movement names. None if there are none, or if
/// the rest of the shipment moves with them.
pub(super) fn move_rolled(
    workspace: &Workspace,
    shipment: &Shipment,
    kind: StatusKind,
    movement: &BulkMovement,
) -> Result<Option<Step>> {
    let Some(vessel) = &movement.conveyance else {
        return Ok(None);
    };
    let Some(journey) = if_here(load(workspace, shipment))?.flatten() else {
        return Ok(None);
    };
    let is_aboard = |cargo: &ContainerProgress| {
        cargo
            .conveyance
            .as_ref()
            .is_some_and(|own| is_same_conveyance(own, vessel))
    };
    let (mut rolled, rest): (Vec<_>, Vec<_>) = walk::all(&journey)
        .into_iter()
        .partition(|cargo| cargo.is_apart(&journey));
    rolled.retain(is_aboard);
    let Some(last) = rolled.iter().min_by_key(|cargo| cargo.status) else {
        return Ok(None);
    };
    let departs = kind == StatusKind::Departed;
    let leg = last.legs.iter().find(|leg| leg.arrived.is_none());
    let usual = leg.and_then(|leg| if departs { leg.from.as_ref() } else { leg.to.as_ref() });
    let report = movement_report(&journey, kind, movement, usual.unwrap_or(&shipment.destination));
    // In a port of transshipment, a container still names the vessel that brought it.
    let may_join = |cargo: &ContainerProgress| is_aboard(cargo) || cargo.status == CargoStatus::AtTransshipment;
    if rest
        .iter()
        .any(|cargo| may_join(cargo) && is_next(&journey, cargo, &report))
    {
        return Ok(None);
    }
    let refusal: UserError = match &last.place {
        Some(place) if report.is_at(Some(place)) => ErrorCode::BulkRecorded.into(),
        Some(place) if departs => ErrorCode::BulkElsewhere.with("place", &place.name),
        _ => ErrorCode::BulkNotDeparted.into(),
    };
    rolled.retain(|cargo| is_next(&journey, cargo, &report));
    if rolled.is_empty() {
        return Err(refusal);
    }
    log_movement(workspace, shipment, &journey, &rolled, &report, movement).map(Some)
}

/// The ledger refuses a movement that it has from another container already. The rest get it in the log; if none
/// lacks it, the refusal stands.
pub(super) fn catch_up(
    workspace: &Workspace,
    shipment: &Shipment,
    kind: StatusKind,
    movement: &BulkMovement,
    refusal: UserError,
) -> Result<Step> {
    let Some(journey) = load(workspace, shipment)? else {
        return Err(refusal);
    };
    let departs = kind == StatusKind::Departed;
    let usual = port_of_loading(&journey.plan.legs)
        .filter(|_| departs)
        .unwrap_or(&shipment.leg.to);
    let report = movement_report(&journey, kind, movement, usual);
    let is_ledger_ahead = journey.movements.iter().any(|step| {
        report.is_like(&step.status) || (departs && journey.section_of(&step.report()) > Some(Section::Loading))
    });
    let mut behind = walk::all(&journey);
    behind.retain(|cargo| !cargo.is_apart(&journey) && is_next(&journey, cargo, &report));
    if !is_ledger_ahead || behind.is_empty() {
        return Err(refusal);
    }
    log_movement(workspace, shipment, &journey, &behind, &report, movement)
}

fn log_movement(
    workspace: &Workspace,
    shipment: &Shipment,
    journey: &Journey,
    moved: &[ContainerProgress],
    report: &Report,
    movement: &BulkMovement,
) -> Result<Step> {
    let departs = report.kind() == StatusKind::Departed;
    let mut holds = moved.iter().flat_map(|cargo| &cargo.holds);
    let is_held = holds.any(|hold| hold.kind == StatusKind::Held)
        || shipment.view.filings.iter().any(|filing| filing.held.is_some());
    if departs && is_held && movement.reported != Some(true) {
        return Err(ErrorCode::BulkHeld.into());
    }
    if report.time() > workspace.clock.now().plus_millis(CLOCK_SLACK_MILLIS) {
        return Err(ErrorCode::StatusFuture.into());
    }
    let legs = moved.iter().flat_map(|cargo| &cargo.legs);
    let last_departure = legs.filter_map(|leg| leg.departed.as_ref()).map(day_of_event).max();
    let day = day_of_event(&movement.at);
    if let Some(known) = last_departure.filter(|known| *known > day) {
        return Err(ErrorCode::StatusSequence.with("value", day).with("known", known));
    }
    let mut reports = Vec::from_iter(moved.iter().map(|cargo| Report {
        container: cargo.container.clone(),
        ..report.clone()
    }));
    let mut step = Step::default();
    for (field, value) in describe(&reports) {
        step.show(field, None, Some(value));
    }
    // A movement that was signed for the others at the same time must not be taken for that of these containers.
    let simultaneous = journey.movements.iter().filter(|signed| signed.is_told_by(report));
    for signed in simultaneous.filter(|signed| !journey.is_logged(signed)) {
        reports.push(signed.report());
    }
    step.log = Some(log(workspace, journey, reports)?);
    Ok(step)
}

/// What the preview shows of one movement of several containers.
fn describe(reports: &[Report]) -> Vec<(&'static str, BulkValue)> {
    let Some((first, place)) = reports.first().and_then(|first| Some((first, first.place()?))) else {
        return Vec::new();
    };
    let event = match first.kind() {
        StatusKind::Departed => "departed",
        _ => "arrived",
    };
    let numbers = Vec::from_iter(reports.iter().filter_map(|report| report.container.as_deref()));
    vec![
        (event, BulkValue::Places(vec![place.clone()])),
        ("at", time_at(first.time(), place)),
        ("container", BulkValue::Text(numbers.join(", "))),
    ]
}

/// Takes back the latest movement if a person has entered it for some containers, and the ledger has an earlier one.
pub(super) fn undo(workspace: &Workspace, shipment: &Shipment) -> Result<Option<Step>> {
    let Some(journey) = load(workspace, shipment)? else {
        return Ok(None);
    };
    let signed = journey.movements.last().map(|step| step.status.at.time);
    let is_later = |report: &Report| {
        report.by_hand
            && report.container.is_some()
            && matches!(report.kind(), StatusKind::Departed | StatusKind::Arrived)
            && Some(report.time()) > signed
            && !journey.is_taken_back(report)
    };
    let later = journey.log.entries.iter().filter(|report| is_later(report));
    let Some(latest) = later.max_by_key(|report| report.time()) else {
        return Ok(None);
    };
    let (undone, kept): (Vec<Report>, Vec<Report>) = journey
        .log
        .entries
        .iter()
        .cloned()
        .partition(|report| is_later(report) && report.status == latest.status);
    let mut log = journey.log.clone();
    log.entries = kept;
    let mut step = Step {
        log: Some(details::change(workspace, &journey.subject, &log.stored())?),
        ..Step::default()
    };
    for (field, value) in describe(&undone) {
        step.show(field, Some(value), None);
    }
    Ok(Some(step))
}

/// The vessels of a shipment's containers that were rolled on their own and have yet to arrive.
pub(super) fn rollover_vessels(workspace: &Workspace, shipment: &Shipment) -> Result<Vec<String>> {
    let Some(journey) = if_here(load(workspace, shipment))?.flatten() else {
        return Ok(Vec::new());
    };
    let mut rolled = walk::all(&journey);
    rolled.retain(|cargo| cargo.is_apart(&journey) && cargo.status < CargoStatus::Arrived);
    Ok(rolled.into_iter().filter_map(|cargo| cargo.conveyance).collect())
}

/// A new ETA of the shipment outdates those of its containers only if it is new to them all. Otherwise it is logged.
pub(super) fn align_etas(workspace: &Workspace, shipment: &Shipment, eta: Time, step: &mut Step) -> Result<()> {
    let Some(journey) = load(workspace, shipment)? else {
        return Ok(());
    };
    let is_final = journey.eta_section() == Section::Beyond;
    let together = walk::all(&journey)
        .into_iter()
        .filter(|cargo| !cargo.is_apart(&journey));
    let mut etas = together.filter_map(|cargo| if is_final { cargo.final_eta } else { cargo.eta });
    let is_known = journey.etas.last() == Some(&Some(eta))
        || journey
            .logged()
            .any(|report| report.kind() == StatusKind::Eta && report.time() == eta);
    let Some(other) = etas.find(|own| is_known && own.time != eta) else {
        return Ok(());
    };
    let place = port_of_discharge(&journey.plan.legs)
        .filter(|_| !is_final)
        .unwrap_or(&shipment.destination);
    let report = newest_report(&journey, StatusKind::Eta, place, times::at_place(eta, place));
    step.log = Some(log(workspace, &journey, [report])?);
    if step.changes.is_empty() {
        step.payloads.clear();
        step.show("eta", Some(time_at(other.time, place)), Some(time_at(eta, place)));
    }
    Ok(())
}
