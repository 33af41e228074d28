//! Applies a bulk departure or arrival to one shipment: finds the containers that it moves, and records it on the
//! ledger, in the shipment's log, or in both. A container is *rolled* if it has missed its vessel or train.

use super::shipment::Shipment;
use super::types::BulkMovement;
use super::{Step, movements, reports};
use crate::containers::types::{CargoStatus, ContainerLeg, ContainerProgress};
use crate::journey::Journey;
use crate::journey::log::{Report, is_same_conveyance};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind::{self, Arrived, Departed, Discharged};
use std::cmp::Ordering;
use systems::logistics::view::Stage;
use systems::shared::goods::Place;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of_event;

/// Whether a container's departure from a place, or its arrival there, is known.
fn is_recorded(cargo: &ContainerProgress, kind: StatusKind, place: &Place) -> bool {
    let is_there = |other: &Option<Place>| other.as_ref().is_some_and(|other| is_same_place(other, place));
    let is_on_leg = |leg: &ContainerLeg| match kind {
        Departed => leg.departed.is_some() && is_there(&leg.from),
        _ => leg.arrived.is_some() && is_there(&leg.to),
    };
    let mut events = cargo.history.iter().filter(|event| is_there(&event.place));
    let is_in_history = events.any(|event| event.kind == kind || (kind, event.kind) == (Arrived, Discharged));
    // A rollover undoes a departure, which stays in the history.
    cargo.legs.iter().any(is_on_leg) || (is_in_history && cargo.status != CargoStatus::Rolled)
}

/// One departure or arrival of one shipment.
struct Move<'a> {
    shipment: &'a Shipment,
    journey: &'a Journey,
    kind: StatusKind,
    given: &'a BulkMovement,
}

impl<'a> Move<'a> {
    fn names_conveyance(&self, conveyance: Option<&String>) -> bool {
        let both = self.given.conveyance.as_ref().zip(conveyance);
        both.is_some_and(|(named, other)| is_same_conveyance(named, other))
    }

    /// Whether the user passes on a carrier's report, which is accepted even out of sequence.
    fn is_reported(&self) -> bool {
        self.given.reported == Some(true)
    }

    /// Whether the movement carries a rolled container, which can go on only with another train or vessel than the one
    /// that it has missed.
    fn carries_rolled(&self, cargo: &ContainerProgress) -> bool {
        let missed = cargo.rolled.as_ref().and_then(|rolled| rolled.from.as_ref());
        match (&cargo.conveyance, &self.given.conveyance) {
            (Some(own), Some(_)) => self.names_conveyance(Some(own)),
            // Its next vessel is known and the action names none: a departure can only be on that vessel.
            (Some(_), None) => self.kind == Departed,
            // Its next vessel is unknown, so any but the missed one will do.
            (None, Some(_)) => !self.names_conveyance(missed.or(self.shipment.conveyance())),
            (None, None) => false,
        }
    }

    /// The containers that the action addresses, the one furthest behind first. If it names a vessel onto which single
    /// containers were rolled, it addresses those; otherwise, the containers that travel together.
    fn addressed(&self) -> Result<Vec<&'a ContainerProgress>> {
        let shipment = self.shipment;
        let all = || shipment.containers.iter();
        let is_named = |cargo: &ContainerProgress| self.names_conveyance(cargo.conveyance.as_ref());
        let is_for_rolled = all().any(|cargo| shipment.is_apart(cargo) && is_named(cargo));
        let mut addressed = Vec::from_iter(all().filter(|cargo| match cargo.status {
            // In a port of transshipment, a container still names the vessel that brought it.
            CargoStatus::AtTransshipment if !shipment.is_apart(cargo) && self.kind == Departed => true,
            _ if is_for_rolled => is_named(cargo),
            CargoStatus::Rolled if !self.carries_rolled(cargo) => false,
            _ => !shipment.is_apart(cargo),
        }));
        addressed.order_by_key(|cargo| cargo.status);
        let code = match addressed.first() {
            None => ErrorCode::BulkCargoRolled,
            // After `Delivered` come the statuses of cargo that is gone, such as returned and lost.
            Some(last) if last.status > CargoStatus::Delivered => ErrorCode::BulkCargoGone,
            Some(_) => return Ok(addressed),
        };
        let numbers = all().map(|cargo| cargo.container.as_deref().unwrap_or(&shipment.view.number));
        Err(code.with("value", Vec::from_iter(numbers).join(", ")))
    }

    /// The given place. Without one, a container departs from where it is and arrives at its next stop.
    fn place(&self, cargo: &ContainerProgress) -> Place {
        let shipment = self.shipment;
        let stops = Vec::from_iter(shipment.view.legs.iter().map(|leg| &leg.to));
        let is_reached = |stop: &&Place| is_recorded(cargo, Arrived, stop) || is_recorded(cargo, Departed, stop);
        let usual = if self.kind == Departed {
            shipment.place_of(cargo)
        } else {
            let next = stops.iter().rposition(is_reached).map_or(0, |last| last + 1);
            stops.get(next).copied().unwrap_or(&shipment.destination)
        };
        movements::place_or(shipment, self.given.place.as_ref(), &shipment.own_spelling(usual))
    }

    /// Whether this is the movement that the ledger expects next. Any other must be signed as `reported`.
    fn continues_ledger(&self, place: &Place) -> bool {
        match self.shipment.view.stage {
            Stage::UnderWay => self.kind == Arrived,
            _ => self.kind == Departed && is_same_place(self.shipment.place(), place),
        }
    }

    /// Fails unless the report is the container's next movement, or fills a gap in its history.
    fn require_next(&self, cargo: &ContainerProgress, report: &Report, has_any_left: bool) -> Result<()> {
        let place = self.shipment.place_of(cargo);
        let is_there = report.is_at(Some(place)) || report.is_at(cargo.place.as_ref());
        let is_history = cargo.at.as_ref().is_some_and(|at| at.time >= report.time());
        match (self.kind, cargo.status) {
            (_, status) if status >= CargoStatus::Arrived && is_history => return Ok(()),
            // It departs from where it is, or its arrival in the port of transshipment is entered afterwards.
            (Departed, _) | (_, CargoStatus::AtTransshipment) if is_there => {}
            (Departed, CargoStatus::InTransit) => return Err(ErrorCode::BulkUnderWay.into()),
            (Departed, _) => return Err(ErrorCode::BulkElsewhere.with("place", &place.name)),
            // It has left the port and is on its way to the destination.
            (_, CargoStatus::PickedUp) if !cargo.is_at_end => {}
            // Carriers often report only one container of a shipment.
            (_, status) if has_any_left && (CargoStatus::Booked..=CargoStatus::InTransit).contains(&status) => {}
            _ => return Err(ErrorCode::BulkNotDeparted.into()),
        }
        let departures = cargo.legs.iter().filter_map(|leg| leg.departed.as_ref());
        let day = day_of_event(&report.status.at);
        match departures.map(day_of_event).max().filter(|known| *known > day) {
            Some(known) => Err(ErrorCode::StatusSequence.with("value", day).with("known", known)),
            None => Ok(()),
        }
    }

    /// The addressed containers that have yet to make this movement and are able to.
    fn moved(
        &self,
        addressed: &[&'a ContainerProgress],
        report: &Report,
        place: &Place,
    ) -> Result<Vec<&'a ContainerProgress>> {
        let mut moved = addressed.to_vec();
        moved.retain(|cargo| !is_recorded(cargo, self.kind, place));
        // The ledger awaits this movement and nothing was rolled, so it is signed even if the log has it already.
        let is_undisputed = self.continues_ledger(place)
            && !self.is_signed(report)
            && self.shipment.containers.iter().all(|cargo| cargo.rolled.is_none());
        let Some(last) = moved.first().copied() else {
            return if is_undisputed {
                Ok(addressed.to_vec())
            } else {
                Err(ErrorCode::BulkRecorded.into())
            };
        };
        if !is_undisputed && !self.is_reported() {
            let has_any_left = addressed.iter().any(|cargo| cargo.status >= CargoStatus::InTransit);
            // If the container furthest behind cannot move, the user is told why. Others that cannot are left out.
            self.require_next(last, report, has_any_left)?;
            moved.retain(|cargo| self.require_next(cargo, report, has_any_left).is_ok());
        }
        Ok(moved)
    }

    /// Cargo under a customs hold cannot depart, unless the carrier reports that it has.
    fn require_not_held(&self, moved: &[&ContainerProgress]) -> Result<()> {
        let mut holds = moved.iter().flat_map(|cargo| &cargo.holds);
        let is_held = holds.any(|hold| hold.kind == StatusKind::Held)
            || self.shipment.view.filings.iter().any(|filing| filing.held.is_some());
        if is_held && self.kind == Departed && !self.is_reported() {
            return Err(ErrorCode::BulkHeld.into());
        }
        Ok(())
    }

    fn is_signed(&self, report: &Report) -> bool {
        self.journey.movements.iter().any(|step| report.is_like(&step.status))
    }

    /// Whether another container has taken the ledger beyond this place by then.
    fn is_overtaken(&self, report: &Report) -> bool {
        let mode = self.journey.main_mode();
        let mut earlier = self
            .journey
            .movements
            .iter()
            .filter(|step| step.status.at.time < report.time());
        earlier.any(|step| self.journey.order(&report.status, mode, step) == Some(Ordering::Less))
    }
}

pub(super) fn move_cargo(
    workspace: &Workspace,
    shipment: &Shipment,
    kind: StatusKind,
    given: &BulkMovement,
) -> Result<Step> {
    if shipment.view.stage == Stage::Planned {
        return Err(ErrorCode::BulkNoCargo.into());
    }
    let journey = shipment.journey()?;
    let movement = Move {
        shipment,
        journey,
        kind,
        given,
    };
    let addressed = movement.addressed()?;
    let last = addressed[0];
    let place = movement.place(last);
    // Cargo at its destination departs again only from a place that the user names.
    if kind == Departed && given.place.is_none() && last.is_at_end && journey.is_destination(Some(&place)) {
        return Err(ErrorCode::BulkAtDestination.into());
    }
    let next_vessel = last.conveyance.as_ref().filter(|_| last.status == CargoStatus::Rolled);
    let report = Report {
        conveyance: given.conveyance.as_ref().or(next_vessel).cloned(),
        mode: given.mode,
        ..reports::newest_report(journey, kind, &place, given.at.clone())
    };
    let moved = movement.moved(&addressed, &report, &place)?;
    movement.require_not_held(&moved)?;
    let moves_all = moved.len() == shipment.containers.len();
    // The ledger moves with the first container, and reaches the destination with the last.
    let is_for_ledger = !movement.is_signed(&report)
        && (moves_all || !(journey.is_shared_end(&report) || movement.is_overtaken(&report)));
    let mut step = Step::default();
    if is_for_ledger {
        let skips_stage = movement.is_reported() || !movement.continues_ledger(&place);
        step = movements::record(shipment, &report, &place, skips_stage)?;
    }
    // A signed movement counts for all containers that travel together, so those need no entries in the log, unless the
    // log already attributes the movement to single containers.
    let is_in_log = journey
        .logged()
        .any(|known| known.is_like(&report.status) && known.is_then(&report.status));
    if is_for_ledger && moves_all && !is_in_log && !moved.iter().any(|cargo| shipment.is_apart(cargo)) {
        return Ok(step);
    }
    let own = Vec::from_iter(moved.iter().map(|cargo| Report {
        container: cargo.container.clone(),
        ..report.clone()
    }));
    for (field, value) in reports::describe(&own) {
        if step.changes.iter().all(|change| change.field != field) {
            step.show(field, None, Some(value));
        }
    }
    reports::take_in(workspace, journey, own, &mut step)?;
    Ok(step)
}
