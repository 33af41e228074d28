//! Chooses the numbers to ask for, and finds what an answer says anew about each shipment under a number.
//!
//! A number is that of a container, a booking or a bill of lading, and the answer is the carrier's list of events for
//! it. Several shipments may share a number, so each event is attributed to those that it concerns.

use super::sent::{Identified, Sent};
use super::spellings;
use super::types::FeedKey;
use super::voyages::{self, Attribution};
use base::error::ErrorCode;
use shipping::journey::types::StatusEvent;
use shipping::tracking::carried::{CarriedShipment, document_numbers};
use std::collections::{BTreeMap, BTreeSet};

/// The shipments that travel under a number.
pub(super) struct Wanted<'a> {
    number: String,
    key: FeedKey,
    pub(super) shipments: Vec<&'a CarriedShipment>,
    /// The containers of all shipments under the number, however they spell it.
    containers: BTreeSet<&'a String>,
}

fn numbers_of(shipment: &CarriedShipment, key: FeedKey) -> Vec<String> {
    match key {
        FeedKey::Container | FeedKey::Any => shipment.containers.clone(),
        FeedKey::Booking => document_numbers(shipment.booking.as_ref()),
        FeedKey::BillOfLading => document_numbers(shipment.bill_of_lading.as_ref()),
    }
}

/// Groups shipments by the numbers to ask for. `FeedKey::Any` takes a shipment's containers, or else its booking, or
/// else its bill of lading.
pub(super) fn wanted(shipments: &[CarriedShipment], key: FeedKey) -> BTreeMap<String, Wanted<'_>> {
    let mut wanted = BTreeMap::new();
    let mut containers: BTreeMap<String, BTreeSet<&String>> = BTreeMap::new();
    for shipment in shipments {
        let is_usable = |own: &FeedKey| (key == *own || key == FeedKey::Any) && !numbers_of(shipment, *own).is_empty();
        let Some(key) = [FeedKey::Container, FeedKey::Booking, FeedKey::BillOfLading]
            .into_iter()
            .find(is_usable)
        else {
            continue;
        };
        for number in BTreeSet::from_iter(numbers_of(shipment, key)) {
            let shared = containers.entry(spellings::bare(&number)).or_default();
            shared.extend(shipment.containers.iter().chain(&shipment.returned));
            let entry = wanted.entry(number.clone()).or_insert(Wanted {
                number,
                key,
                shipments: Vec::new(),
                containers: BTreeSet::new(),
            });
            entry.shipments.push(shipment);
        }
    }
    for entry in wanted.values_mut() {
        entry
            .containers
            .clone_from(&containers[&spellings::bare(&entry.number)]);
    }
    wanted
}

fn containers_in(events: &[Identified]) -> BTreeSet<&String> {
    events
        .iter()
        .filter_map(|(_, event)| event.container.as_ref())
        .collect()
}

impl Wanted<'_> {
    /// Other ways in which the carrier may write a document's number. A container number has only one.
    pub(super) fn alternative_spellings(&self, carrier: &str) -> Vec<String> {
        match self.key {
            FeedKey::Container | FeedKey::Any => Vec::new(),
            FeedKey::BillOfLading | FeedKey::Booking => spellings::alternatives(&self.number, carrier),
        }
    }

    /// Whether an answer names one of our containers or, if none can be compared, a place of our routes. Another
    /// spelling may be the number of a stranger's goods.
    pub(super) fn recognises(&self, answer: &[Identified]) -> bool {
        let named = containers_in(answer);
        if !named.is_empty() && !self.containers.is_empty() {
            return named.iter().any(|container| self.containers.contains(*container));
        }
        let mut ends = self
            .shipments
            .iter()
            .flat_map(|shipment| [&shipment.origins, &shipment.destinations]);
        ends.any(|places| answer.iter().any(|(_, event)| voyages::is_at(event, places)))
    }

    /// The query parameter of DCSA Track & Trace for this kind of number.
    pub(super) const fn parameter(&self) -> &'static str {
        match self.key {
            FeedKey::Container | FeedKey::Any => "equipmentReference",
            FeedKey::BillOfLading => "transportDocumentReference",
            FeedKey::Booking => "carrierBookingReference",
        }
    }

    /// The events that a shipment has yet to use, and how many of the answer were used before.
    pub(super) fn news(&self, mut answer: Vec<Identified>, sent: &mut Sent) -> (Vec<Identified>, usize) {
        if self.key == FeedKey::Container {
            answer.retain(|(_, event)| event.container.as_ref().is_none_or(|own| *own == self.number));
        }
        let listed = Vec::from_iter(answer.iter().map(|(id, _)| id.clone()));
        let known = sent.merge(answer);
        let events = Vec::from_iter(known.iter().map(|(_, event)| event));
        let mut news = Vec::new();
        let named = containers_in(&known);
        for shipment in &self.shipments {
            let has_other_numbers = numbers_of(shipment, self.key).len() > 1;
            for ((id, event), attribution) in known.iter().zip(self.attribute(&events, shipment)) {
                if attribution == Attribution::Other || sent.is_used(id, shipment) {
                    continue;
                }
                let mut event = self.addressed(event, shipment);
                if attribution == Attribution::Doubtful && event.error.is_none() {
                    event.error = Some(ErrorCode::StatusWhichVoyage.with("number", &shipment.number));
                }
                if event.container.is_none() && has_other_numbers && !named.is_empty() {
                    // The containers under its other documents may be on another vessel.
                    for container in shipment.containers.iter().filter(|own| named.contains(*own)) {
                        event.container = Some(container.clone());
                        news.push((id.clone(), event.clone()));
                    }
                } else {
                    news.push((id.clone(), event));
                }
            }
        }
        let is_repeat = |id: &&String| self.shipments.iter().any(|shipment| sent.is_used(id, shipment));
        (news, listed.iter().filter(is_repeat).count())
    }

    /// For each event, whether it is this shipment's. A container is used again, so its events are sorted by voyage;
    /// those of a document are sorted by container.
    fn attribute(&self, events: &[&StatusEvent], shipment: &CarriedShipment) -> Vec<Attribution> {
        if self.key == FeedKey::Container {
            return voyages::attribute(events, shipment);
        }
        let of_event = |event: &&StatusEvent| {
            if self.has_container(shipment, event) {
                Attribution::Own
            } else {
                Attribution::Other
            }
        };
        events.iter().map(of_event).collect()
    }

    /// Whether an event's container concerns this shipment. Shipments under one master bill each have their own
    /// containers; a container that none of them lists concerns them all.
    fn has_container(&self, shipment: &CarriedShipment, event: &StatusEvent) -> bool {
        let Some(container) = &event.container else { return true };
        shipment.containers.contains(container)
            || shipment.returned.contains(container)
            || !self.containers.contains(container)
    }

    /// Gives an event this shipment's references. A carrier need not repeat the number that was asked for, and its
    /// other references may not be ours.
    fn addressed(&self, event: &StatusEvent, shipment: &CarriedShipment) -> StatusEvent {
        let asked = (self.key == FeedKey::Container).then(|| self.number.clone());
        StatusEvent {
            number: Some(shipment.number.clone()),
            container: asked.or_else(|| event.container.clone()),
            bill_of_lading: shipment
                .bill_of_lading
                .clone()
                .filter(|_| self.key == FeedKey::BillOfLading),
            booking: shipment.booking.clone().filter(|_| self.key == FeedKey::Booking),
            reference: None,
            ..event.clone()
        }
    }
}
