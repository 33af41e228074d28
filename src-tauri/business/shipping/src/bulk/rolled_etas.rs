//! Gives a new ETA or a delay to the containers that were rolled onto its vessel, or else to the whole shipment. A
//! container is *rolled* if it has missed its vessel. Its ETA then goes into the shipment's log of reports, since the
//! one ETA on the ledger belongs to the containers that sailed as booked.

use super::reports::{log, newest_report};
use super::shipment::Shipment;
use super::types::{BulkDelay, BulkEdit, BulkValue};
use super::{Step, movements, plan, time_at};
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::journey::log::{Report, is_same_conveyance};
use crate::journey::route::{Section, port_of_discharge};
use crate::journey::{Journey, times};
use base::error::{ErrorCode, Result};
use formats::status_words::StatusKind;
use ledger::{DAY_MILLIS, Time};
use workspace::open_ledger::Workspace;

/// The containers that missed the vessel of the rest of their shipment, and have yet to arrive.
pub(super) fn rolled_apart(shipment: &Shipment) -> impl Iterator<Item = &ContainerProgress> {
    let containers = shipment.containers.iter();
    containers.filter(|cargo| shipment.is_apart(cargo) && cargo.status < CargoStatus::Arrived)
}

/// The containers of a shipment that travel apart on one vessel.
struct Rolled<'a> {
    journey: &'a Journey,
    containers: Vec<&'a ContainerProgress>,
}

impl<'a> Rolled<'a> {
    /// None if the action is for the whole shipment. Fails if the shipment has nothing on the named vessel.
    fn find(shipment: &'a Shipment, vessel: Option<&String>) -> Result<Option<Self>> {
        let Some(vessel) = vessel else { return Ok(None) };
        let is_aboard = |own: Option<&String>| own.is_some_and(|own| is_same_conveyance(own, vessel));
        let journey = shipment.journey()?;
        let containers = Vec::from_iter(rolled_apart(shipment).filter(|cargo| is_aboard(cargo.conveyance.as_ref())));
        if !containers.is_empty() {
            return Ok(Some(Self { journey, containers }));
        }
        if is_aboard(shipment.conveyance()) {
            return Ok(None);
        }
        Err(ErrorCode::BulkUnchanged.into())
    }

    /// Logs new ETAs for the containers. `new_eta` maps a present ETA to the new one, and is asked for the port of
    /// discharge and for the destination beyond it.
    fn log_etas(
        &self,
        workspace: &Workspace,
        shipment: &Shipment,
        step: &mut Step,
        new_eta: impl Fn(Section, Option<Time>) -> Option<Time>,
    ) -> Result<()> {
        let port = port_of_discharge(&self.journey.plan.legs).unwrap_or(&shipment.destination);
        let mut reports = Vec::new();
        for cargo in &self.containers {
            for (section, place, present) in [
                (Section::Discharge, port, &cargo.eta),
                (Section::Beyond, &shipment.destination, &cargo.final_eta),
            ] {
                let before = present.as_ref().map(|eta| eta.time);
                let Some(eta) = new_eta(section, before).filter(|eta| Some(*eta) != before) else {
                    continue;
                };
                let mut departures = cargo.legs.iter().filter_map(|leg| leg.departed.as_ref());
                // An ETA cannot precede a departure. A day is allowed, since either may be a date without a time.
                if departures.any(|departed| eta.plus_millis(DAY_MILLIS) < departed.time) {
                    return Err(ErrorCode::BulkEtaEarly.into());
                }
                step.show("container", None, cargo.container.clone().map(BulkValue::Text));
                step.show(
                    "eta",
                    before.map(|time| time_at(time, place)),
                    Some(time_at(eta, place)),
                );
                reports.push(Report {
                    container: cargo.container.clone(),
                    ..newest_report(self.journey, StatusKind::Eta, place, times::at_place(eta, place))
                });
            }
        }
        if !reports.is_empty() {
            step.log = Some(log(workspace, self.journey, reports)?);
        }
        Ok(())
    }
}

pub(super) fn edit(workspace: &Workspace, shipment: &Shipment, edit: &BulkEdit) -> Result<Step> {
    let us = workspace.party();
    let Some(rolled) = Rolled::find(shipment, edit.rolled_onto.as_ref())? else {
        return plan::edit(shipment, &us, edit);
    };
    let mut rest = edit.clone();
    let eta = rest.eta.take();
    let mut step = plan::edit(shipment, &us, &rest)?;
    // The ETA goes into the log, so an amendment that changes nothing else is not signed.
    if step.changes.is_empty() && edit.freight.is_none() {
        step.payloads.clear();
    }
    let meant = rolled.journey.eta_section();
    rolled.log_etas(workspace, shipment, &mut step, |section, _| {
        eta.filter(|_| section == meant)
    })?;
    Ok(step)
}

pub(super) fn delay(workspace: &Workspace, shipment: &Shipment, delay: &BulkDelay) -> Result<Step> {
    let Some(rolled) = Rolled::find(shipment, delay.rolled_onto.as_ref())? else {
        return movements::delay(shipment, delay);
    };
    // The delay is raised without its days, so that the shipment's own ETA stays.
    let mut rest = delay.clone();
    let days = i64::from(rest.days.take().unwrap_or(0));
    let mut step = movements::delay(shipment, &rest)?;
    rolled.log_etas(workspace, shipment, &mut step, |_, before| {
        before.map(|eta| eta.plus_millis(days * DAY_MILLIS))
    })?;
    Ok(step)
}

/// Makes the containers that travel together follow the shipment's new ETA. A date that is new supersedes their own
/// ETAs by itself. A date that was stated before does not, so it is logged for each container.
pub(super) fn align_etas(workspace: &Workspace, shipment: &Shipment, eta: Time, step: &mut Step) -> Result<()> {
    let journey = shipment.journey()?;
    let is_final = journey.eta_section() == Section::Beyond;
    let together = shipment.containers.iter().filter(|cargo| !shipment.is_apart(cargo));
    let mut etas = together
        .clone()
        .filter_map(|cargo| if is_final { &cargo.final_eta } else { &cargo.eta }.as_ref());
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
    let report = newest_report(journey, StatusKind::Eta, place, times::at_place(eta, place));
    let reports = together.map(|cargo| Report {
        container: cargo.container.clone(),
        ..report.clone()
    });
    step.log = Some(log(workspace, journey, reports)?);
    if step.changes.is_empty() {
        step.payloads.clear();
        step.show("eta", Some(time_at(other.time, place)), Some(time_at(eta, place)));
    }
    Ok(())
}
