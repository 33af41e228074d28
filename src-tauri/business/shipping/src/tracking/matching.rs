//! Finds the shipments of status events by their numbers.
//!
//! An event may name a container, a bill of lading (B/L), a booking or our own number, and none is unique. Containers
//! are used again. In groupage, several shipments (*jobs*), each with a *house* bill, share a container and the
//! carrier's *master* bill. A shipment that was split (the *whole*) shares its numbers with its *parts*.

use super::documents::Documents;
use super::types::StatusLine;
use crate::journey::log::is_same_conveyance;
use crate::journey::route::port_of_loading;
use crate::journey::types::StatusEvent;
use crate::journey::{Journey, times};
use base::error::{ErrorCode, Result, UserError};
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{DAY_MILLIS, Subject, Time};
use node::NumberKind;
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::PlanFields;
use workspace::query::shipments;
use workspace::records::details::DetailsReader;

/// A container belongs to a shipment from this long before its start until this long after its arrival: two weeks.
const MARGIN_MILLIS: i64 = 14 * DAY_MILLIS;
/// How long a voyage by sea may take. Overland it is half as long.
const VOYAGE_MILLIS: i64 = 60 * DAY_MILLIS;

/// Lines, each with the position of its event in the source.
pub(super) type Lines = Vec<(usize, StatusLine)>;

/// A shipment with its lines.
pub(super) struct Matched {
    pub journey: Journey,
    pub lines: Lines,
    /// Some of its events are those of other shipments too.
    pub is_consolidated: bool,
}

/// The shipments that have each number of the events.
struct Index {
    by_number: BTreeMap<String, Vec<(NumberKind, Subject)>>,
    journeys: BTreeMap<Subject, Journey>,
    /// Read only if an event has a B/L or booking that no shipment has.
    documents: BTreeMap<Subject, Documents>,
}

/// Each shipment with its lines, and the lines without a shipment.
pub(super) fn match_events(workspace: &Workspace, events: &[StatusEvent]) -> Result<(Vec<Matched>, Lines)> {
    let mut index = Index::load(workspace, events)?;
    let now = workspace.clock.now();
    let mut matched = BTreeMap::<Subject, Lines>::new();
    let mut unmatched = Lines::new();
    let mut consolidated = BTreeSet::new();
    for (position, event) in events.iter().enumerate() {
        let mut line = StatusLine::unmatched(event);
        match index.shipments_of(event) {
            Ok(journeys) => {
                if journeys.len() > 1 {
                    consolidated.extend(journeys.iter().map(|journey| journey.subject.clone()));
                }
                for journey in journeys {
                    let mut line = line.clone();
                    line.shipment = Some((journey.subject.clone(), journey.plan.number.clone()));
                    line.reported = journey.complete(event, now);
                    matched
                        .entry(journey.subject.clone())
                        .or_default()
                        .push((position, line));
                }
            }
            Err(reason) => {
                line.reason = Some(reason);
                unmatched.push((position, line));
            }
        }
    }
    let matched = matched.into_iter();
    let matched = matched.filter_map(|(subject, lines)| {
        Some(Matched {
            journey: index.journeys.remove(&subject)?,
            lines,
            is_consolidated: consolidated.contains(&subject),
        })
    });
    Ok((matched.collect(), unmatched))
}

/// Every number by which an event may name a shipment.
fn numbers(event: &StatusEvent) -> impl Iterator<Item = &String> {
    [
        &event.container,
        &event.bill_of_lading,
        &event.house_bill,
        &event.booking,
        &event.number,
        &event.reference,
    ]
    .into_iter()
    .flatten()
}

impl Index {
    fn load(workspace: &Workspace, events: &[StatusEvent]) -> Result<Self> {
        let texts: BTreeSet<&String> = events.iter().flat_map(numbers).collect();
        let texts: Vec<String> = texts.into_iter().cloned().collect();
        workspace.node.wait_for_views();
        let rows = shipments::numbered(workspace, &texts)?;
        let pending = workspace.pending();
        let reader = DetailsReader::new(workspace)?;
        let mut by_number = BTreeMap::new();
        let mut journeys = BTreeMap::new();
        for (text, rows) in texts.into_iter().zip(rows) {
            // Two customers may use one number, so Sealroad's own events name the whole subject.
            let as_subject = text
                .parse::<Subject>()
                .ok()
                .map(|subject| (NumberKind::Number, subject));
            let mut named = Vec::from_iter(as_subject.filter(|(_, subject)| subject.is_a(SubjectType::Shipment)));
            for (kind, row) in rows {
                named.push((kind, row.subject));
            }
            let mut subjects = Vec::new();
            for (kind, subject) in named {
                if !journeys.contains_key(&subject) {
                    journeys
                        .extend(Journey::load(&pending, &reader, &subject)?.map(|journey| (subject.clone(), journey)));
                }
                subjects.push((kind, subject));
            }
            subjects.retain(|(_, subject)| journeys.contains_key(subject));
            by_number.insert(text, subjects);
        }
        let mut named = events
            .iter()
            .flat_map(|event| [&event.bill_of_lading, &event.house_bill, &event.booking])
            .flatten();
        let has_unknown_document = named.any(|text| by_number.get(text).is_none_or(Vec::is_empty));
        let mut documents = BTreeMap::new();
        if has_unknown_document {
            for (subject, journey) in &journeys {
                if let Some(stored) = pending.find(subject)? {
                    let fields = PlanFields::read(workspace, &stored.records)?;
                    documents.insert(subject.clone(), Documents::of(&journey.plan, &fields));
                }
            }
        }
        Ok(Self {
            by_number,
            journeys,
            documents,
        })
    }

    /// Leaves out the shipments that travel under another B/L or booking. Fails if none is left.
    fn drop_contradicted(&self, journeys: &mut Vec<&Journey>, event: &StatusEvent) -> Result<()> {
        let mut reason = None;
        journeys.retain(|journey| {
            // A carrier gives a part that was split off numbers of its own.
            let vessels = journey.plan.conveyance.as_ref().zip(event.conveyance.as_ref());
            let is_part =
                journey.log.split_from.is_some() && vessels.is_some_and(|(own, named)| is_same_conveyance(own, named));
            let documents = self.documents.get(&journey.subject).filter(|_| !is_part);
            let Some((named, own)) = documents.and_then(|documents| documents.contradiction(event)) else {
                return true;
            };
            reason = Some(
                ErrorCode::StatusOtherDocument
                    .with("value", named)
                    .with("known", own)
                    .with("number", &journey.plan.number),
            );
            false
        });
        match reason {
            Some(reason) if journeys.is_empty() => Err(reason),
            _ => Ok(()),
        }
    }

    /// Sources head their columns loosely, so a number counts as any kind if no shipment has it as the stated one.
    fn with_number(&self, text: Option<&String>, kinds: &[NumberKind]) -> BTreeSet<&Subject> {
        let all = || text.and_then(|text| self.by_number.get(text)).into_iter().flatten();
        let is_stated = all().any(|(kind, _)| kinds.contains(kind));
        let wanted = all().filter(|(kind, _)| !is_stated || kinds.contains(kind));
        let mut subjects = Vec::from_iter(wanted.map(|(_, subject)| subject));
        // A source goes on naming a job by the number that it had before a split.
        let splits = subjects
            .iter()
            .filter(|_| kinds == [NumberKind::Number])
            .filter_map(|subject| self.journeys.get(*subject));
        let parts = Vec::from_iter(splits.flat_map(|whole| {
            whole
                .log
                .split_into
                .iter()
                .filter_map(|split| whole.sibling(&split.number))
        }));
        subjects.extend(parts.iter().filter_map(|part| Some(&self.journeys.get(part)?.subject)));
        subjects.into_iter().collect()
    }

    /// The shipments that all known numbers of the event agree on.
    fn shipments_of(&self, event: &StatusEvent) -> Result<Vec<&Journey>> {
        if let Some(error) = &event.error {
            return Err(error.clone());
        }
        let at = times::resolve(&event.time, &Vec::from_iter(&event.place));
        let at = at.ok_or_else(|| ErrorCode::StatusTime.with("value", &event.time))?;
        let bills = [NumberKind::BillOfLading, NumberKind::MasterBill];
        let mut by_container = self.with_number(event.container.as_ref(), &[NumberKind::Container]);
        let mut by_bill = self.with_number(event.bill_of_lading.as_ref(), &bills);
        let mut by_house = self.with_number(event.house_bill.as_ref(), &bills);
        let mut by_booking = self.with_number(event.booking.as_ref(), &[NumberKind::Booking]);
        let by_number = self.with_number(event.number.as_ref(), &[NumberKind::Number]);
        let by_reference = self.with_number(event.reference.as_ref(), &[NumberKind::Reference]);
        let journeys_of =
            |set: &BTreeSet<&Subject>| Vec::from_iter(set.iter().filter_map(|subject| self.journeys.get(*subject)));
        // These numbers belong to one trip, unlike a container or a reference.
        let has_document = [&by_bill, &by_house, &by_booking, &by_number]
            .iter()
            .any(|set| !set.is_empty());
        // A container that was split off may still be reported under the numbers of the whole.
        for part in journeys_of(&by_container) {
            let whole = part.log.split_from.as_ref().and_then(|number| part.sibling(number));
            for set in [&mut by_bill, &mut by_house, &mut by_booking] {
                if set.iter().any(|subject| Some(*subject) == whole.as_ref()) {
                    set.insert(&part.subject);
                }
            }
        }
        // A container of a finished job may come again under a booking that does not list it yet.
        let is_free = |journey: &&Journey| journey.end().is_some_and(|end| end.at.time < at.time);
        if has_document
            && [&by_bill, &by_house, &by_booking, &by_number]
                .iter()
                .all(|set| set.is_disjoint(&by_container))
            && journeys_of(&by_container).iter().all(is_free)
        {
            by_container.clear();
        }
        let sets = [
            &by_container,
            &by_bill,
            &by_house,
            &by_booking,
            &by_number,
            &by_reference,
        ];
        let known = || sets.into_iter().filter(|set| !set.is_empty());
        let mut journeys = journeys_of(known().next().ok_or(ErrorCode::StatusUnknown)?);
        journeys.retain(|journey| known().all(|set| set.contains(&journey.subject)));
        let mut journeys = without_other_parts(journeys, event, at.time);
        if event.container_number().is_some() && by_container.is_empty() && (journeys.len() > 1 || !has_document) {
            // Another container under the same master may be elsewhere.
            journeys.retain(|journey| journey.plan.container.is_none());
        }
        if journeys.is_empty() {
            return Err(UserError::new(ErrorCode::StatusDisagree));
        }
        // An unknown house bill under a known master is a shipment that we lack, not one of the master's other
        // shipments.
        let mut masters = event
            .bill_of_lading
            .iter()
            .filter_map(|text| self.by_number.get(text))
            .flatten();
        let has_houses = journeys.len() > 1 || masters.any(|(kind, _)| *kind == NumberKind::MasterBill);
        if event.house_bill.is_some() && by_house.is_empty() && by_number.is_empty() && has_houses {
            return Err(ErrorCode::StatusUnknown.into());
        }
        // A match by container or reference alone must fit the event's documents and, below, its time.
        if !has_document {
            self.drop_contradicted(&mut journeys, event)?;
        }
        if has_document || (journeys.len() == 1 && !by_reference.is_empty()) {
            return Ok(journeys);
        }
        under_way_at(journeys, event, at.time)
    }
}

/// The parts of a split shipment share their numbers. An event belongs to the part on its vessel; otherwise to the
/// original shipment, until that is delivered.
fn without_other_parts<'a>(journeys: Vec<&'a Journey>, event: &StatusEvent, at: Time) -> Vec<&'a Journey> {
    let is_aboard = |journey: &Journey| {
        let names = journey
            .conveyances
            .iter()
            .filter_map(|planned| planned.name.as_ref().zip(event.conveyance.as_ref()));
        names.into_iter().any(|(own, named)| is_same_conveyance(own, named))
    };
    let mut others = BTreeSet::new();
    for part in journeys.iter().filter(|part| part.log.split_from.is_some()) {
        if let Some(whole) = journeys
            .iter()
            .find(|whole| part.log.split_from.as_ref() == Some(&whole.plan.number))
        {
            let is_over = whole
                .delivery()
                .is_some_and(|step| step.status.at.time.plus_millis(DAY_MILLIS) < at);
            // An event that names the original's own number always stays with it.
            let is_of_part = event.number.as_ref() != Some(&whole.plan.number)
                && (is_over || (is_aboard(part) && !is_aboard(whole)));
            others.insert(if is_of_part { &whole.subject } else { &part.subject });
        }
    }
    journeys
        .iter()
        .copied()
        .filter(|journey| !others.contains(&journey.subject))
        .collect()
}

/// Whether an event at the origin leads up to the arrival of a shipment that has neither an ETD nor a departure.
fn is_missing_start(journey: &Journey, event: &StatusEvent, at: Time) -> bool {
    let legs = &journey.plan.legs;
    let longest = if journey.is_overland() {
        VOYAGE_MILLIS / 2
    } else {
        VOYAGE_MILLIS
    };
    let ports = event.place.as_ref().zip(port_of_loading(legs));
    legs.iter().all(|leg| leg.departs.is_none())
        && ports.is_some_and(|(here, port)| is_same_place(here, port))
        && journey.movements.first().is_some_and(|first| {
            first.status.kind == StatusKind::Arrived && first.status.at.time <= at.plus_millis(longest)
        })
}

/// Keeps the shipments that were under way at the event's time, since containers are used again. Several may remain
/// only if they travel together, as in groupage.
fn under_way_at<'a>(mut journeys: Vec<&'a Journey>, event: &StatusEvent, at: Time) -> Result<Vec<&'a Journey>> {
    use StatusKind::{Booked, Departed, EmptyPickedUp, EmptyReturned, Etd, GateIn, Loaded, Packed, Rolled};
    let begins_trip = matches!(
        event.kind,
        Booked | EmptyPickedUp | Packed | GateIn | Loaded | Departed | Rolled | Etd
    );
    // Bookings and empties come weeks before the vessel.
    let lead = if matches!(event.kind, Booked | EmptyPickedUp) {
        2 * MARGIN_MILLIS
    } else {
        MARGIN_MILLIS
    };
    journeys.retain(|journey| {
        journey.start().is_none_or(|start| start.plus_millis(-lead) <= at)
            || (begins_trip && is_missing_start(journey, event, at))
    });
    journeys.retain(|journey| !is_on_next_trip(journey, event, at, begins_trip));
    // An event from the end of a trip belongs to the trip that has ended, not to one that is only planned.
    let has_begun = |journey: &&Journey| journey.start().is_none_or(|start| start <= at);
    if !begins_trip
        && journeys
            .iter()
            .any(|journey| has_begun(journey) && journey.end().is_some())
    {
        journeys.retain(|journey| {
            has_begun(journey)
                || event
                    .place
                    .iter()
                    .zip(journey.stops())
                    .any(|(here, origin)| is_same_place(here, origin))
        });
    }
    let is_running = |journey: &&Journey| match journey.end() {
        None => true,
        Some(end) if end.kind == StatusKind::Delivered => at <= end.at.time,
        Some(arrival) => at <= arrival.at.time.plus_millis(MARGIN_MILLIS),
    };
    // Prefer a trip that is still running, except for an empty's return, which follows the end of its trip.
    if event.kind != EmptyReturned && journeys.iter().any(is_running) {
        journeys.retain(is_running);
    }
    // A job that nobody has closed is over once its container has set out again.
    let latest = journeys
        .iter()
        .filter(|journey| begins_trip || has_begun(journey))
        .filter_map(|journey| journey.start())
        .max();
    journeys.retain(|journey| {
        journey
            .start()
            .zip(latest)
            .is_none_or(|(start, latest)| (latest.millis() - start.millis()).abs() < 2 * MARGIN_MILLIS)
    });
    require_travelling_together(journeys)
}

/// Shipments travel together if they start from one port at about the same time.
fn require_travelling_together(journeys: Vec<&Journey>) -> Result<Vec<&Journey>> {
    let first = *journeys.first().ok_or(ErrorCode::StatusOtherJourney)?;
    let travels_with_first = |other: &&Journey| {
        let starts = first.start().zip(other.start());
        let ports = port_of_loading(&first.plan.legs).zip(port_of_loading(&other.plan.legs));
        starts.is_none_or(|(a, b)| (a.millis() - b.millis()).abs() < MARGIN_MILLIS)
            && ports.is_some_and(|(a, b)| is_same_place(a, b))
    };
    if journeys.iter().all(travels_with_first) {
        return Ok(journeys);
    }
    let numbers: Vec<&str> = journeys
        .iter()
        .take(5)
        .map(|journey| journey.plan.number.as_str())
        .collect();
    Err(ErrorCode::StatusAmbiguous.with("value", numbers.join(", ")))
}

/// Looks up bare numbers of any kind.
fn index_of(workspace: &Workspace, numbers: &[String]) -> Result<Index> {
    let event = |number: &String| StatusEvent {
        number: Some(number.clone()),
        ..StatusEvent::default()
    };
    Index::load(workspace, &numbers.iter().map(event).collect::<Vec<_>>())
}

/// Whether a shipment with any of these numbers is to fly from this place.
pub fn flies_from(workspace: &Workspace, numbers: &[String], place: &str) -> Result<bool> {
    let index = index_of(workspace, numbers)?;
    let place = formats::places::parse(place, true).0;
    let mut legs = index.journeys.values().flat_map(|journey| &journey.plan.legs);
    Ok(legs.any(|leg| {
        leg.mode == systems::shared::goods::Mode::Air && formats::status_words::is_nearby(&leg.from, &place)
    }))
}

/// The names of the stops of the shipments that have any of these numbers.
pub fn stop_names(workspace: &Workspace, numbers: &[String]) -> Result<Vec<String>> {
    Ok(index_of(workspace, numbers)?
        .journeys
        .values()
        .flat_map(Journey::stops)
        .map(|stop| stop.name.clone())
        .collect())
}

/// Whether a container was emptied before an event, or was delivered before one that begins a trip.
fn is_on_next_trip(journey: &Journey, event: &StatusEvent, at: Time, begins_trip: bool) -> bool {
    let container = event.container_number();
    let is_over = |time: Time| time.plus_millis(DAY_MILLIS) < at;
    let mut returns = journey
        .logged()
        .filter(|known| known.kind() == StatusKind::EmptyReturned && known.concerns(container.as_ref()));
    let is_returned = returns.any(|known| is_over(known.time()) && journey.start() < Some(known.time()));
    // A gate-in after the delivery may be the empty's return, so it does not prove a new trip.
    (is_returned && !event.kind.is_forecast())
        || (begins_trip
            && event.kind != StatusKind::GateIn
            && journey.delivery().is_some_and(|step| is_over(step.status.at.time)))
}
