//! A shipment's progress container by container, from its signed movements and its sealed log.
//!
//! The ledger knows one journey for a shipment: it moves with its first container, and arrives at its destination and
//! is delivered with its last.

pub mod calls;
pub(crate) mod eta_slips;
pub mod events;
mod laden_returns;
pub mod replaced;
pub mod types;
pub(crate) mod walk;

use crate::journey::Journey;
use crate::journey::log::is_same_conveyance;
use crate::journey::route::port_of_discharge;
use base::error::Result;
use formats::gazetteer::is_same_place;
use formats::incoterms::names_origin;
use formats::status_words::StatusKind;
use ledger::Subject;
use systems::marketplace::records::Delivery;
use systems::shared::order_terms::Incoterm;
use types::{CargoStatus, ContainerProgress, ShipmentProgress};
use workspace::query::pending::PendingView;
use workspace::records::details::DetailsReader;

/// None for a cancelled shipment. It reads neither the clock nor the read model, so a derivation may call it.
pub fn progress(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<ShipmentProgress>> {
    Ok(load(pending, shipment)?.as_ref().map(summarise))
}

fn load(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Journey>> {
    let reader = DetailsReader::sharing(pending)?;
    let journey = Journey::load(pending, &reader, shipment)?;
    journey.map(|journey| journey.with_loss(pending)).transpose()
}

impl ShipmentProgress {
    /// Takes the status and place of the container that is furthest behind.
    fn with_overall_status(mut self) -> Self {
        let last = self.containers.iter().min_by_key(|container| container.status);
        self.status = last.map(|container| container.status).unwrap_or_default();
        self.place = last.and_then(|container| container.place.clone());
        self.is_mixed = self.conveyances.len() > 1 || self.containers.iter().any(|other| other.status != self.status);
        self
    }

    /// Shows a container that was returned empty with that status and place. Its cargo's status moves to
    /// `cargo_status`.
    fn of_boxes(mut self) -> Self {
        for container in self
            .containers
            .iter_mut()
            .filter(|cargo| cargo.empty_returned.is_some())
        {
            let mut events = container.history.iter();
            let event = events.rfind(|event| event.kind == StatusKind::EmptyReturned);
            container.place = event.and_then(|event| event.place.clone());
            container.at.clone_from(&container.empty_returned);
            container.cargo_status = Some(container.status);
            container.status = container.box_status();
        }
        self.with_overall_status()
    }

    /// Whether some containers have reached an order's place of delivery, and others have not.
    pub(crate) fn is_part_delivered(&self, delivery: &Delivery) -> bool {
        let is_at_port = self
            .port_of_discharge
            .as_ref()
            .is_some_and(|port| is_same_place(port, &delivery.place));
        let is_there = |cargo: &ContainerProgress| match delivery.incoterm {
            // Under FOB the seller delivers by loading the vessel.
            Incoterm::FOB => cargo.departed.is_some() || cargo.status >= CargoStatus::OnBoard,
            // The seller has handed a container over before it can be rolled.
            incoterm if names_origin(incoterm) => true,
            _ => cargo.is_at_end || (is_at_port && cargo.status >= CargoStatus::Arrived),
        };
        self.containers.iter().any(is_there) && !self.containers.iter().all(is_there)
    }
}

pub(crate) fn summarise(journey: &Journey) -> ShipmentProgress {
    let mut containers = walk::all(journey);
    for cargo in &mut containers {
        cargo.eta_slip = journey.of_container(cargo.container.as_ref()).eta_slip(cargo);
    }
    let mut conveyances: Vec<String> = Vec::new();
    for name in containers.iter().filter_map(|container| container.conveyance.as_ref()) {
        if !conveyances.iter().any(|known| is_same_conveyance(known, name)) {
            conveyances.push(name.clone());
        }
    }
    let latest = |eta: fn(&ContainerProgress) -> Option<systems::shared::goods::EventTime>| {
        containers.iter().filter_map(eta).max_by_key(|at| at.time)
    };
    let progress = ShipmentProgress {
        conveyances,
        eta: latest(|container| container.eta.clone()),
        final_eta: latest(|container| container.final_eta.clone()),
        mistaken_etas: Some(journey.log.mistaken_etas.clone()).filter(|days| !days.is_empty()),
        port_of_discharge: port_of_discharge(journey.legs()).cloned(),
        booked_port: journey.booked_port().cloned(),
        split_into: journey
            .log
            .split_into
            .iter()
            .map(|split| split.number.clone())
            .collect(),
        split_from: journey.log.split_from.clone(),
        containers,
        ..ShipmentProgress::default()
    };
    progress.with_overall_status()
}
