//! Loads the shipments of a bulk action and says where their cargo is, unconfirmed records included. `view` tells what
//! the ledger knows of the whole shipment; `containers` also follow the carriers' reports.

use crate::containers::types::{CargoStatus, ContainerEvent, ContainerProgress};
use crate::containers::walk;
use crate::journey::Journey;
use crate::journey::route::port_of_loading;
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::plan::plan_of;
use systems::logistics::records::Leg;
use systems::logistics::view::MovementKind;
use systems::logistics::view::{MovementView, ShipmentView, Stage, shipment_view};
use systems::shared::goods::Place;
use systems::{Entry, Payload};
use workspace::query::parallel::read_each;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::DecodedRecord;
use workspace::records::details::DetailsReader;

/// A shipment as it will be once the outbox is confirmed.
pub(super) struct Shipment {
    pub(super) subject: Subject,
    pub(super) entry: Entry,
    pub(super) records: Vec<DecodedRecord>,
    pub(super) view: ShipmentView,
    /// The leg that it is on or takes next; the last one at the destination.
    pub(super) leg: Leg,
    /// How many legs it has completed.
    pub(super) legs_done: usize,
    pub(super) destination: Place,
    /// None if it is cancelled.
    journey: Option<Journey>,
    pub(super) containers: Vec<ContainerProgress>,
}

impl Shipment {
    /// Leaves out shipments that are unknown or lack their plan.
    pub(super) fn load_all(pending: &PendingView<'_>, subjects: &[Subject]) -> Result<BTreeMap<Subject, Self>> {
        let all = Vec::from_iter(pending.find_shipments(subjects)?);
        let journeys = read_each(&all, |(subject, found)| {
            let journey = Journey::of(pending, &DetailsReader::sharing(pending)?, subject, found)?;
            let journey = journey.map(|journey| journey.with_loss(pending)).transpose()?;
            let containers = journey.as_ref().map(walk::all).unwrap_or_default();
            Ok((journey, containers))
        })?;
        let shipments = all
            .into_iter()
            .zip(journeys)
            .filter_map(|((subject, found), (journey, containers))| {
                let shipment = Self::new(&subject, found, journey, containers)?;
                Some((subject, shipment))
            });
        Ok(shipments.collect())
    }

    fn new(
        subject: &Subject,
        found: PendingSubject,
        journey: Option<Journey>,
        containers: Vec<ContainerProgress>,
    ) -> Option<Self> {
        let committed: Vec<_> = found.records.iter().map(DecodedRecord::as_committed).collect();
        let view = shipment_view(subject, &found.entry, &committed)?;
        let moved = || {
            view.movements
                .iter()
                .filter(|movement| movement.event != MovementKind::Packed)
        };
        let is_done = |leg: &Leg| moved().any(|movement| is_same_place(&movement.place, &leg.to));
        let legs_done = view.legs.iter().rposition(is_done).map_or(0, |last| last + 1);
        let last = view.legs.last()?;
        Some(Self {
            subject: subject.clone(),
            leg: view.legs.get(legs_done).unwrap_or(last).clone(),
            legs_done,
            journey,
            containers,
            destination: last.to.clone(),
            view,
            entry: found.entry,
            records: found.records,
        })
    }

    pub(super) fn require_open(&self) -> Result<()> {
        match self.view.stage {
            Stage::Delivered => Err(ErrorCode::BulkDelivered.into()),
            Stage::Cancelled => Err(ErrorCode::BulkCancelled.into()),
            _ => Ok(()),
        }
    }

    /// The place of its latest movement, or else its origin.
    pub(super) fn place(&self) -> &Place {
        self.view.movements.last().map_or(&self.leg.from, |last| &last.place)
    }

    pub(super) fn journey(&self) -> Result<&Journey> {
        match &self.journey {
            None => Err(ErrorCode::BulkCancelled.into()),
            Some(journey) if journey.is_log_missing => Err(ErrorCode::DetailsNotHere.into()),
            Some(journey) => Ok(journey),
        }
    }

    /// Whether a container travels apart: it has missed its vessel, and others of the shipment have not.
    pub(super) fn is_apart(&self, cargo: &ContainerProgress) -> bool {
        self.journey.as_ref().is_some_and(|journey| cargo.is_apart(journey))
    }

    /// Where a container was last reported with its cargo.
    pub(super) fn place_of<'a>(&'a self, cargo: &'a ContainerProgress) -> &'a Place {
        use StatusKind::{Booked, EmptyPickedUp, EmptyReturned, Other};
        // Holds and the like tell the place without changing the status. Forecasts and moves of the empty box do not.
        let is_later = |event: &&ContainerEvent| {
            event.place.is_some()
                && !event.kind.is_forecast()
                && !matches!(event.kind, Booked | EmptyPickedUp | EmptyReturned | Other)
                && Some(event.at.time) > cargo.at.as_ref().map(|at| at.time)
        };
        let reported = match (self.view.stage, cargo.status) {
            // Until the first movement is signed, the ledger's place counts.
            (Stage::Planned | Stage::Packed, _) => None,
            // The shipment has moved without a report of this container, so it is taken to be in the port of loading.
            (_, CargoStatus::Booked | CargoStatus::EmptyPickedUp) => port_of_loading(&self.view.legs),
            _ => cargo
                .history
                .iter()
                .rfind(is_later)
                .map_or(&cargo.place, |event| &event.place)
                .as_ref(),
        };
        reported.unwrap_or_else(|| self.place())
    }

    /// The place of the container that is furthest behind, among those that travel together.
    pub(super) fn present_place(&self) -> &Place {
        let together = self.containers.iter().filter(|cargo| !self.is_apart(cargo));
        let last = together.min_by_key(|cargo| cargo.status);
        last.map_or_else(|| self.place(), |cargo| self.place_of(cargo))
    }

    pub(super) fn last_departure(&self) -> Option<&MovementView> {
        self.view
            .movements
            .iter()
            .rfind(|movement| movement.event == MovementKind::Departed)
    }

    /// The train or vessel that the board shows: the one named last, by a change of the plan or by a departure that has
    /// not been taken back.
    pub(super) fn conveyance(&self) -> Option<&String> {
        let mut planned = None;
        let mut current = None;
        for record in &self.records {
            if let Some(plan) = plan_of(&record.payload).filter(|plan| plan.conveyance.as_ref() != planned) {
                planned = plan.conveyance.as_ref();
                current = planned;
            } else if let Payload::Departed(departed) = &record.payload {
                let id = record.stored.record.id().to_string();
                let stands = self.view.movements.iter().any(|movement| movement.record == id);
                current = departed.conveyance.as_ref().filter(|_| stands).or(current);
            }
        }
        current
    }

    pub(super) fn is_at_destination(&self) -> bool {
        self.view.stage == Stage::AtPlace && is_same_place(self.place(), &self.destination)
    }

    /// The stops before the destination that it has yet to reach.
    pub(super) fn stops_ahead(&self) -> impl Iterator<Item = &Place> {
        self.view.legs.iter().skip(self.legs_done + 1).map(|leg| &leg.from)
    }

    /// A place as this shipment names it, since a town may have several codes and the rules compare them.
    pub(super) fn own_spelling(&self, place: &Place) -> Place {
        let stops = self.view.legs.iter().flat_map(|leg| [&leg.from, &leg.to]);
        let mut known = [self.place()].into_iter().chain(stops);
        known.find(|own| is_same_place(own, place)).unwrap_or(place).clone()
    }
}
