//! Says where on its route a shipment is, unconfirmed records included.

use crate::tracking::positions::Positions;
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use ledger::Subject;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{ExceptionCode, Leg};
use systems::logistics::view::{MovementView, ShipmentView, Stage, shipment_view};
use systems::shared::goods::Place;
use systems::{Entry, Payload};
use workspace::query::pending::PendingSubject;
use workspace::query::timeline::DecodedRecord;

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
    /// Where it was last reported, if that is not where it last moved.
    pub(super) reported_at: Option<Place>,
}

impl Shipment {
    /// None if its plan is missing.
    pub(super) fn new(subject: &Subject, found: PendingSubject, positions: &Positions<'_>) -> Result<Option<Self>> {
        let reported_at = positions.of(subject)?.map(|position| position.place);
        Ok(Self::on_route(subject, found, reported_at))
    }

    fn on_route(subject: &Subject, found: PendingSubject, reported_at: Option<Place>) -> Option<Self> {
        let committed: Vec<_> = found.records.iter().map(DecodedRecord::as_committed).collect();
        let view = shipment_view(subject, &found.entry, &committed)?;
        let moved = || view.movements.iter().filter(|movement| movement.event != "packed");
        let is_done = |leg: &Leg| moved().any(|movement| is_same_place(&movement.place, &leg.to));
        let legs_done = view.legs.iter().rposition(is_done).map_or(0, |last| last + 1);
        let last = view.legs.last()?;
        Some(Self {
            subject: subject.clone(),
            leg: view.legs.get(legs_done).unwrap_or(last).clone(),
            legs_done,
            reported_at,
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

    /// Where it is, as the board shows it.
    pub(super) fn present_place(&self) -> &Place {
        self.reported_at.as_ref().unwrap_or_else(|| self.place())
    }

    pub(super) fn is_held(&self) -> bool {
        self.view.exceptions.iter().any(|open| open.code == ExceptionCode::Held)
            || self.view.filings.iter().any(|filing| filing.held.is_some())
    }

    pub(super) fn last_departure(&self) -> Option<&MovementView> {
        self.view
            .movements
            .iter()
            .rfind(|movement| movement.event == "departed")
    }

    /// Its train or vessel, as on the board: that of the latest departure that names one, unless the plan has named
    /// another since.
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
