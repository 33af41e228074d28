//! Tells a shipment's events from those of its container's other voyages.
//!
//! A carrier that is asked about a container lists all its events, also from before and after it carried our goods. A
//! *voyage* is one use of the container, usually from the pick-up of the empty box to its return. A shipment's `start`
//! is its departure, if known, and `entered` is when it was entered in the ledger.

use base::sort::IndirectSort;
use chrono::DateTime;
use formats::status_words::StatusKind::{
    self, Arrived, Departed, Discharged, EmptyPickedUp, EmptyReturned, Eta, GateIn, Loaded,
};
use formats::status_words::is_nearby;
use ledger::{DAY_MILLIS, Time};
use shipping::journey::types::StatusEvent;
use shipping::tracking::carried::CarriedShipment;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use systems::shared::goods::Place;

/// Events from this long before a shipment's start are its own, wherever they happened.
pub(super) const LEAD_MILLIS: i64 = 7 * DAY_MILLIS;
/// How far two times of one event may differ. No container makes a round trip between China and Europe in this time.
pub(super) const SAME_VOYAGE_MILLIS: i64 = 21 * DAY_MILLIS;
/// A voyage without news for this long is over, although no return was reported.
const SILENCE_MILLIS: i64 = 60 * DAY_MILLIS;

/// Whether an event belongs to the shipment or to another voyage of its container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attribution {
    Own,
    /// A person must decide.
    Doubtful,
    Other,
}

pub(super) fn millis_of(event: &StatusEvent) -> Option<i64> {
    Some(DateTime::parse_from_rfc3339(&event.time).ok()?.timestamp_millis())
}

pub(super) fn is_at(event: &StatusEvent, places: &[Place]) -> bool {
    event
        .place
        .as_ref()
        .is_some_and(|here| places.iter().any(|place| is_nearby(here, place)))
}

/// The events of one use of a container, in the order of time.
struct Voyage<'a> {
    first: i64,
    last: i64,
    events: Vec<&'a StatusEvent>,
}

impl Voyage<'_> {
    fn has(&self, kinds: &[StatusKind]) -> bool {
        self.events.iter().any(|event| kinds.contains(&event.kind))
    }

    /// When an event of these kinds last happened at one of the places.
    fn time_at(&self, kinds: &[StatusKind], places: &[Place]) -> Option<i64> {
        let found = self
            .events
            .iter()
            .rfind(|event| kinds.contains(&event.kind) && is_at(event, places));
        millis_of(found?)
    }

    /// Not every carrier reports the return, so a new start ends a voyage too.
    fn ends_before(&self, next: &StatusEvent, shipment: &CarriedShipment) -> bool {
        let sets_out = matches!(next.kind, GateIn | Loaded | Departed) && is_at(next, &shipment.origins);
        let has_been_away = self
            .events
            .iter()
            .any(|event| matches!(event.kind, Arrived | Discharged | Departed) && !is_at(event, &shipment.origins));
        self.has(&[EmptyReturned]) || next.kind == EmptyPickedUp || (sets_out && has_been_away)
    }

    fn leaves_origin(&self, shipment: &CarriedShipment) -> bool {
        self.time_at(&[Loaded, Departed], &shipment.origins).is_some()
    }

    fn is_under_other_document(&self, shipment: &CarriedShipment) -> bool {
        self.events.iter().any(|event| shipment.is_contradicted_by(event))
    }

    /// Whether it was under way on the shipment's route at that time.
    fn includes(&self, time: i64, shipment: &CarriedShipment) -> bool {
        let has_arrived = self.has(&[Arrived, Discharged, EmptyReturned]);
        // A voyage without an arrival goes on after its last event.
        let until = if has_arrived {
            self.last
        } else {
            self.last + SAME_VOYAGE_MILLIS
        };
        (self.first..=until).contains(&time) && self.leaves_origin(shipment) && !self.is_under_other_document(shipment)
    }

    /// Judges a voyage that began before a shipment without a known departure was entered.
    fn judge(&self, shipment: &CarriedShipment, entered: i64, is_latest: bool) -> Attribution {
        let arrival = self.time_at(&[Arrived, Discharged, Eta], &shipment.destinations);
        let is_on_route = arrival.is_some() || self.leaves_origin(shipment);
        let brings_container = self.time_at(&[Arrived, Discharged, Eta], &shipment.origins).is_some();
        // Off our route, it is another's if it only brought the container to our origin, or never carried it at all.
        if !is_on_route && (brings_container || !self.has(&[Loaded, Departed, Arrived, Discharged])) {
            return Attribution::Other;
        }
        let eta = shipment.eta.map(Time::millis);
        let meets_eta = eta
            .zip(arrival)
            .map(|(eta, arrival)| (eta - arrival).abs() <= SAME_VOYAGE_MILLIS);
        let is_recent = is_latest && entered - self.last <= SILENCE_MILLIS;
        // It was not over yet when the shipment was entered.
        let is_running = self.last >= entered || (is_recent && !self.has(&[EmptyReturned]));
        let ended_elsewhere = arrival.is_none() && self.has(&[StatusKind::GateOut, StatusKind::Delivered]);
        // On our route, the ETA decides if there is an arrival to compare it with; otherwise the voyage must be
        // running.
        let fits = is_on_route && !ended_elsewhere && meets_eta.unwrap_or(is_running);
        // The container's latest voyage stays a candidate if it ended not long before the ETA, or without one,
        // recently.
        let may_fit = eta.map_or(is_recent, |eta| is_latest && eta - self.last <= SAME_VOYAGE_MILLIS);
        if fits && !self.is_under_other_document(shipment) {
            Attribution::Own
        } else if fits || is_running || may_fit {
            Attribution::Doubtful
        } else {
            Attribution::Other
        }
    }
}

/// Splits a container's events into voyages. Withdrawn, unclassified and undated events are ignored.
fn voyages<'a>(events: &[&'a StatusEvent], shipment: &CarriedShipment) -> Vec<Voyage<'a>> {
    let standing = events
        .iter()
        .filter(|event| !event.withdrawn && event.kind != StatusKind::Other);
    let mut timed = Vec::from_iter(standing.filter_map(|event| Some((millis_of(event)?, *event))));
    timed.order_by_key(|(time, _)| *time);
    let mut voyages: Vec<Voyage<'a>> = Vec::new();
    for (time, event) in timed {
        match voyages.last_mut().filter(|voyage| !voyage.ends_before(event, shipment)) {
            Some(voyage) => {
                voyage.last = time;
                voyage.events.push(event);
            }
            None => voyages.push(Voyage {
                first: time,
                last: time,
                events: vec![event],
            }),
        }
    }
    voyages
}

/// The time in which a container's events belong to a shipment. It begins after the last empty return before `start`,
/// but at most a week before `start`, and ends with the first empty return after the container was carried.
fn period(events: &[&StatusEvent], start: i64) -> RangeInclusive<i64> {
    let times = |kinds: &[StatusKind]| -> BTreeSet<i64> {
        let found = events
            .iter()
            .filter(|event| kinds.contains(&event.kind) && !event.withdrawn);
        found.filter_map(|event| millis_of(event)).collect()
    };
    let returns = times(&[EmptyReturned]);
    let after_return = returns.range(..start).next_back().map_or(0, |before| before + 1);
    let from = after_return.max(start - LEAD_MILLIS);
    let carried = times(&[Loaded, Departed, Arrived, Discharged])
        .range(from..)
        .next()
        .copied();
    let until = carried.and_then(|carried| returns.range(carried..).next().copied());
    from..=until.unwrap_or(i64::MAX)
}

/// Attributes each event of a container: by the document if the carrier names ours, and otherwise by time and route.
pub(super) fn attribute(events: &[&StatusEvent], shipment: &CarriedShipment) -> Vec<Attribution> {
    let named = Vec::from_iter(events.iter().filter(|event| shipment.is_named_by(event) == Some(true)));
    let moves = named.iter().filter(|event| event.place.is_some());
    // The earliest time that is certainly ours: the departure, or an event with a place that names our document.
    let known_start = moves
        .filter_map(|event| millis_of(event))
        .chain(shipment.start.map(Time::millis))
        .min();
    let entered = shipment.entered.map_or(0, Time::millis);
    let voyages = voyages(events, shipment);
    // The latest voyage with this verdict. Only those that began before the lead time need one: `period` covers the
    // rest.
    let judged = |wanted: Attribution| {
        let mut earlier = voyages
            .iter()
            .enumerate()
            .filter(|(_, voyage)| voyage.first < entered - LEAD_MILLIS);
        let found =
            earlier.rfind(|(index, voyage)| voyage.judge(shipment, entered, index + 1 == voyages.len()) == wanted);
        found.map(|(_, voyage)| voyage)
    };
    let own_voyage = match known_start {
        Some(start) => voyages.iter().find(|voyage| voyage.includes(start, shipment)),
        None => judged(Attribution::Own),
    };
    let is_undecided = known_start.is_none() && own_voyage.is_none();
    let doubtful = judged(Attribution::Doubtful).filter(|_| is_undecided);
    let mut start = known_start.unwrap_or(entered);
    // Move the start back so that the period covers the whole of our voyage.
    if let Some(voyage) = own_voyage {
        start = start.min(voyage.last).min(voyage.first + LEAD_MILLIS);
    }
    let own = period(events, start);
    let of_event = |event: &&StatusEvent| {
        // Documents decide only if the carrier names ours in at least one event.
        let by_document = shipment.is_named_by(event).filter(|_| !named.is_empty());
        match (by_document, millis_of(event)) {
            (None, Some(time)) if doubtful.is_some_and(|voyage| (voyage.first..=voyage.last).contains(&time)) => {
                Attribution::Doubtful
            }
            (None, Some(time)) if !own.contains(&time) => Attribution::Other,
            // It names another document.
            (Some(false), _) => Attribution::Other,
            _ => Attribution::Own,
        }
    };
    events.iter().map(of_event).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// So many days after the shipment was entered.
    fn day(days: i64) -> Time {
        "2027-03-01T00:00:00.000Z"
            .parse::<Time>()
            .unwrap()
            .plus_millis(days * DAY_MILLIS)
    }

    fn place(code: &str) -> Place {
        formats::places::parse(code, true).0
    }

    /// From its kind, place, day and perhaps B/L.
    fn event(text: &str) -> StatusEvent {
        let words = Vec::from_iter(text.split(' '));
        StatusEvent {
            kind: serde_json::from_value(json!(words[0])).unwrap(),
            place: Some(place(words[1])),
            time: day(words[2].parse().unwrap()).to_string(),
            bill_of_lading: words.get(3).map(ToString::to_string),
            ..StatusEvent::default()
        }
    }

    #[test]
    fn a_voyage_is_judged_by_its_route_dates_and_document() {
        use Attribution::{Doubtful, Other, Own};
        for (start, eta, events, expected) in [
            (None, Some(15), "departed CNNGB -20", Own),
            (
                None,
                Some(-30),
                "departed CNNGB -60, arrived DEHAM -28, empty-returned DEHAM -20",
                Own,
            ),
            (
                None,
                Some(40),
                "departed CNNGB -90, arrived DEHAM -58, empty-returned DEHAM -50",
                Other,
            ),
            (None, Some(40), "departed CNNGB -60, arrived DEHAM -28", Doubtful),
            (None, None, "departed DEHAM -50, discharged CNNGB -15", Other),
            (None, Some(15), "departed CNTAO -20", Doubtful),
            (None, Some(15), "departed CNNGB -20 255000099", Doubtful),
            (None, Some(15), "departed CNTAO -20 255000004", Own),
            (Some(-5), None, "gate-in CNNGB -22, departed CNNGB -20", Own),
            (Some(-2), None, "departed CNNGB -35, arrived DEHAM -2", Own),
            (Some(5), None, "departed CNNGB -80, arrived DEHAM -48", Other),
        ] {
            let shipment = CarriedShipment {
                bill_of_lading: Some("MAEU255000004".to_owned()),
                start: start.map(day),
                entered: Some(day(0)),
                eta: eta.map(day),
                origins: vec![place("CNNGB")],
                destinations: vec![place("DEHAM")],
                ..CarriedShipment::default()
            };
            let read = Vec::from_iter(events.split(", ").map(event));
            assert_eq!(
                attribute(&Vec::from_iter(&read), &shipment),
                vec![expected; read.len()],
                "{events}"
            );
        }
    }
}
