//! Finds the containers that stand against the delivery of a whole shipment. A delivery is signed for all containers at
//! once, so it is wrong while one is lost, returned, held, still under way, back in the terminal, or *rolled*: left
//! behind by its vessel.

use super::facts::Freight;
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::working_status::AT_PLACE;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::goods::EventTime;
use systems::shared::working_status::WorkingStatus;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::days::day_of_event;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

/// Why a container cannot be delivered, the gravest reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Obstacle {
    Gone,
    Rolled,
    UnderWay,
    Held,
    BackInTerminal,
}

fn obstacle(freight: &Freight, cargo: &ContainerProgress, status: &WorkingStatus) -> Option<Obstacle> {
    let is_behind = !cargo.is_at_end && freight.progress.containers.iter().any(|other| other.is_at_end);
    // A consignee may take over a train or truck at any stop, but not cargo in a port of transshipment.
    let is_transshipped = cargo.status == CargoStatus::AtTransshipment && status.code != AT_PLACE;
    match cargo.status {
        CargoStatus::Delivered => None,
        CargoStatus::Returned | CargoStatus::Lost => Some(Obstacle::Gone),
        CargoStatus::Rolled => Some(Obstacle::Rolled),
        _ if cargo.back_in_terminal.is_some() => Some(Obstacle::BackInTerminal),
        _ if is_behind || is_transshipped => Some(Obstacle::UnderWay),
        _ => (status.is_held || status.is_held_by_carrier).then_some(Obstacle::Held),
    }
}

/// Each obstacle with its containers. Cargo without one goes by the number of its shipment.
fn obstacles(freight: &Freight, shipment: &Subject) -> BTreeMap<Obstacle, Vec<String>> {
    let mut found = BTreeMap::<Obstacle, Vec<String>>::new();
    for line in &freight.facts.lines {
        let cargo = freight.cargo_of(line);
        if let Some(obstacle) = cargo.and_then(|cargo| obstacle(freight, cargo, &line.working)) {
            let numbers = found.entry(obstacle).or_default();
            numbers.extend(line.containers.iter().cloned());
            numbers.extend(line.containers.is_empty().then(|| names::number_of(shipment)));
        }
    }
    found
}

/// The containers that are rolled, at sea or held while others of their shipment have come.
pub fn containers_behind(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<String>> {
    let freight = if_on_this_device(Freight::read(pending, shipment))?.unwrap_or_default();
    let mut found = obstacles(&freight, shipment);
    found.retain(|obstacle, _| matches!(obstacle, Obstacle::Rolled | Obstacle::UnderWay | Obstacle::Held));
    let behind = Vec::from_iter(found.into_values().flatten());
    // If all containers seem to be behind, the reports are outdated, since the caller is counting some of the cargo.
    Ok(if behind.len() < freight.progress.containers.len() {
        behind
    } else {
        Vec::new()
    })
}

/// Refuses a delivery dated before a container's last report. Only days are compared, since sources mix time zones.
fn require_after_reports(freight: &Freight, at: &EventTime) -> Result<()> {
    let open = freight
        .progress
        .containers
        .iter()
        .filter(|cargo| cargo.status < CargoStatus::Delivered);
    let later = open
        .filter_map(|cargo| cargo.at.as_ref())
        .filter(|reported| reported.time > at.time);
    let day = day_of_event(at);
    match later.map(day_of_event).max() {
        Some(known) if known > day => Err(ErrorCode::StatusSequence.with("value", day).with("known", known)),
        _ => Ok(()),
    }
}

/// Refuses a delivery in a bulk action if an obstacle stands against it.
pub(crate) fn require_deliverable(pending: &PendingView<'_>, shipment: &Subject, at: &EventTime) -> Result<()> {
    let freight = Freight::read(pending, shipment)?;
    if freight.is_log_missing {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    let Some((obstacle, containers)) = obstacles(&freight, shipment).pop_first() else {
        return require_after_reports(&freight, at);
    };
    let code = match obstacle {
        Obstacle::Gone => ErrorCode::BulkCargoGone,
        Obstacle::Rolled => ErrorCode::BulkCargoRolled,
        Obstacle::UnderWay => ErrorCode::BulkCargoUnderWay,
        Obstacle::Held => ErrorCode::BulkCargoHeld,
        Obstacle::BackInTerminal => ErrorCode::BulkCargoBack,
    };
    Err(code.with("value", containers.join(", ")))
}

/// The review of a single delivery only warns, since a person may know more than the reports.
pub(crate) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let Payload::Delivered(delivered) = signing.payload else {
        return Ok(Vec::new());
    };
    let freight = if_on_this_device(Freight::read(&signing.workspace.pending(), &delivered.shipment))?;
    let found = obstacles(&freight.unwrap_or_default(), &delivered.shipment);
    let warnings = found.into_iter().map(|(obstacle, containers)| {
        let code = match obstacle {
            Obstacle::Gone => "consequence.delivers-gone",
            Obstacle::Rolled => "consequence.delivers-rolled",
            Obstacle::UnderWay => "consequence.delivers-under-way",
            Obstacle::Held => "consequence.delivers-held",
            Obstacle::BackInTerminal => "consequence.delivers-back",
        };
        effect_message(code, []).with_value("containers", containers.join(", "))
    });
    Ok(warnings.collect())
}
