//! Collects the events of a file or of all pages of a response, and settles what only the whole can tell: which
//! estimate counts, and whose a vessel's call is.

use super::read::{self, code};
use super::version_2;
use crate::journey::types::StatusEvent;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::{DateTime, FixedOffset};
use formats::status_words::StatusKind;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Mode;

/// Maximum events of a message, or of all pages of a response, counted for each container.
const MAX_EVENTS: usize = 50_000;

/// The events of one or more messages, each in its newest version.
#[derive(Default)]
pub struct Message {
    /// By originator and `eventID`.
    versions: BTreeMap<String, Version<Option<StatusEvent>>>,
    count: usize,
}

/// One version of an event.
#[derive(Clone)]
struct Version<Event = StatusEvent> {
    origin: Origin,
    /// None if it says nothing about the progress of goods.
    event: Event,
}

#[derive(Clone)]
struct Origin {
    id: String,
    updated: Option<DateTime<FixedOffset>>,
    is_plan: bool,
    is_version_2: bool,
}

fn too_many() -> base::error::UserError {
    ErrorCode::FeedsTooMany.with("expected", MAX_EVENTS)
}

impl Message {
    /// Adds the events of a request, a response or a further page.
    pub fn add(&mut self, message: &Value) -> Result<()> {
        let events: &[Value] = match message.get("events").unwrap_or(message) {
            Value::Array(events) => events,
            single if version_2::is_flat(single) => std::slice::from_ref(single),
            other if other.get("feedbackElements").is_some() => &[],
            _ => return Err(ErrorCode::FeedsNotDcsa.into()),
        };
        for source in events {
            let is_flat = version_2::is_flat(source);
            if !source.is_object() || (is_flat && source.get("eventType").or(source.get("eventDateTime")).is_none()) {
                return Err(ErrorCode::FeedsNotDcsa.into());
            }
            self.count += 1;
            if is_flat {
                self.add_event(&version_2::nested(source), true);
            } else {
                self.add_event(source, false);
            }
            if self.count.max(self.versions.len()) > MAX_EVENTS {
                return Err(too_many());
            }
        }
        Ok(())
    }

    fn add_event(&mut self, source: &Value, is_version_2: bool) {
        let origin = Origin {
            id: identity(source),
            updated: DateTime::parse_from_rfc3339(code(source, "/eventUpdatedDateTime")).ok(),
            is_plan: code(source, "/eventClassification/eventClassifierCode") == "PLN",
            is_version_2,
        };
        // Carriers on 2.2 give their current schedule as a plan. In 3.0 a plan is what was agreed at first.
        let event = read::status_event(source, saturating_u32(self.count as u64));
        let event = event.filter(|_| is_version_2 || !origin.is_plan);
        let containers = read::containers(source);
        // One event for each container. In 3.0 the first keeps the plain id, by which a retraction finds it.
        for at in 0..containers.len().clamp(1, MAX_EVENTS + 1) {
            let mut origin = origin.clone();
            let container = containers.get(at).cloned();
            origin
                .id
                .extend(container.as_deref().filter(|_| is_version_2 || at > 0));
            let event = event.clone().map(|event| StatusEvent { container, ..event });
            self.keep_newer(Version { origin, event });
        }
    }

    fn keep_newer(&mut self, version: Version<Option<StatusEvent>>) {
        let updated = version.origin.updated;
        let (mut newer, older) = match self.versions.remove(&version.origin.id) {
            Some(known) if known.origin.updated > updated && updated.is_some() => (known, Some(version)),
            known => (version, known),
        };
        // A retraction need not repeat what it takes back.
        let is_retraction = newer.event.as_ref().is_some_and(|event| event.withdrawn);
        if let Some(older) = older.filter(|_| is_retraction) {
            newer.event = older.event.map(|event| StatusEvent {
                withdrawn: true,
                ..event
            });
        }
        self.versions.insert(newer.origin.id.clone(), newer);
    }

    /// The events with their identities, in the order of their last update. In an answer (`is_answer`) an event
    /// without a container is about the number that was asked for.
    pub fn into_events(self, is_answer: bool) -> Result<Vec<(String, StatusEvent)>> {
        let versions = self.versions.into_values();
        let versions = versions.filter_map(|Version { origin, event }| Some(Version { origin, event: event? }));
        let mut versions = with_containers(&Vec::from_iter(versions), is_answer)?;
        versions.order_by_key(|version| (version.origin.updated, version.event.row));
        mark_haulage_in_ports(&mut versions);
        let outdated = outdated_estimates(&versions);
        let current = versions
            .into_iter()
            .zip(outdated)
            .filter(|(_, is_outdated)| !is_outdated);
        Ok(current.map(|(version, _)| (version.origin.id, version.event)).collect())
    }
}

/// A hash of the event's originator and id, or of its whole content if it has no id.
fn identity(source: &Value) -> String {
    let originator = code(source, "/eventRouting/originatingParty/partyCode");
    let identity = match code(source, "/eventID") {
        "" => source.to_string(),
        id => format!("{originator}\n{id}"),
    };
    format!("{:.20}", ledger::Hash::of(identity.as_bytes()).to_string())
}

fn vessel(event: &StatusEvent) -> Option<&str> {
    let whole = event.conveyance.as_deref()?;
    let voyage = event.voyage.as_deref().unwrap_or_default();
    Some(whole.strip_suffix(voyage).unwrap_or(whole).trim())
}

fn documents(event: &StatusEvent) -> impl Iterator<Item = &str> {
    event.bill_of_lading.iter().chain(&event.booking).map(String::as_str)
}

/// Assigns containers to the transport and shipment events of version 2.2, which name none. Such an event concerns the
/// containers of its B/L or booking, or all in a message with one document, except those on other vessels.
fn with_containers(versions: &[Version], is_answer: bool) -> Result<Vec<Version>> {
    // The empty key lists all containers.
    let mut by_document = BTreeMap::<&str, BTreeSet<&str>>::new();
    let mut vessels = BTreeMap::<&str, BTreeSet<&str>>::new();
    let mut bills = BTreeSet::new();
    let mut bookings = BTreeSet::new();
    for Version { event, .. } in versions {
        let Some(container) = event.container.as_deref() else {
            continue;
        };
        let is_aboard = matches!(event.kind, StatusKind::Loaded | StatusKind::Discharged);
        vessels
            .entry(container)
            .or_default()
            .extend(vessel(event).filter(|_| is_aboard));
        bills.extend(event.bill_of_lading.as_deref());
        bookings.extend(event.booking.as_deref());
        for document in documents(event).chain([""]) {
            by_document.entry(document).or_default().insert(container);
        }
    }
    let named = bills.len().max(bookings.len());
    let mut assigned = Vec::new();
    for version in versions {
        let event = &version.event;
        let is_unnamed = documents(event).next().is_none();
        // It concerns all containers if we asked for them, or if the message leaves no choice: it has one document or
        // one container, and the event names no other document.
        let is_of_all = is_answer || (is_unnamed && named == 1) || (vessels.len() == 1 && (is_unnamed || named == 0));
        let own = documents(event)
            .chain(is_of_all.then_some(""))
            .find_map(|document| by_document.get(document));
        let own = own.filter(|_| version.origin.is_version_2 && event.container.is_none());
        let mut containers = Vec::from_iter(own.into_iter().flatten().copied());
        let is_on_it = |container: &&str| vessel(event).is_some_and(|name| vessels[container].contains(name));
        if containers.iter().any(is_on_it) {
            containers.retain(|container| is_on_it(container) || vessels[container].is_empty());
        }
        // In an answer, an event of all containers stays one event about the number that was asked for.
        if containers.is_empty() || (is_answer && containers.len() == vessels.len()) {
            assigned.push(version.clone());
            continue;
        }
        for container in containers {
            let mut copy = version.clone();
            copy.origin.id.push_str(container);
            copy.event.container = Some(container.to_owned());
            assigned.push(copy);
        }
        if assigned.len() > MAX_EVENTS {
            return Err(too_many());
        }
    }
    Ok(assigned)
}

/// The container, document and place of an event, which identify one stop of one cargo.
fn stop(event: &StatusEvent) -> [Option<String>; 3] {
    let document = documents(event)
        .next()
        .or(event.number.as_deref())
        .or(event.reference.as_deref());
    let place = event.place.as_ref().map(|place| place.name.clone());
    [event.container.clone(), document.map(str::to_owned), place]
}

/// A truck's trip within a port's town is not the arrival at that port, nor the departure from it.
fn mark_haulage_in_ports(versions: &mut [Version]) {
    use StatusKind::{Arrived, Departed, Eta, Etd};
    let by_vessel = versions
        .iter()
        .filter(|version| version.event.mode == Some(Mode::Vessel));
    let ports: BTreeSet<_> = by_vessel.map(|version| stop(&version.event)).collect();
    for Version { event, .. } in versions {
        if event.mode == Some(Mode::Truck)
            && matches!(event.kind, Arrived | Departed | Eta | Etd)
            && ports.contains(&stop(event))
        {
            event.kind = StatusKind::Other;
            // A confirmed reading of its codes would make it a movement again.
            event.codes = None;
        }
    }
}

/// Marks each estimate that the actual event or a newer estimate has overtaken, and each plan whose call has an
/// estimate. `versions` are sorted by their last update.
fn outdated_estimates(versions: &[Version]) -> Vec<bool> {
    // An actual event of months ago is of the container's previous trip.
    const SAME_TRIP_DAYS: i64 = 30;
    let time = |event: &StatusEvent| DateTime::parse_from_rfc3339(&event.time).ok();
    let call = |event: &StatusEvent| (matches!(event.kind, StatusKind::Arrived | StatusKind::Eta), stop(event));
    let mut actual = BTreeMap::new();
    let mut estimated = BTreeSet::new();
    let mut newer = BTreeSet::new();
    for Version { event, origin } in versions.iter().filter(|version| !version.event.withdrawn) {
        if matches!(event.kind, StatusKind::Arrived | StatusKind::Departed) {
            let latest = actual.entry(call(event)).or_insert(None);
            *latest = time(event).max(*latest);
        } else if event.kind.is_forecast() && !origin.is_plan {
            estimated.insert((call(event), vessel(event)));
        }
    }
    let mut outdated = vec![false; versions.len()];
    for (at, Version { event, origin }) in versions.iter().enumerate().rev() {
        if event.kind.is_forecast() && !event.withdrawn {
            let times = actual.get(&call(event)).copied().flatten().zip(time(event));
            outdated[at] = times.is_some_and(|(actual, expected)| (expected - actual).num_days() < SAME_TRIP_DAYS)
                || (origin.is_plan && estimated.contains(&(call(event), vessel(event))))
                || !newer.insert(call(event));
        }
    }
    outdated
}

/// The events of a file; none if it is not DCSA.
pub fn read_document(bytes: &[u8]) -> Option<Result<Vec<StatusEvent>>> {
    let bytes = formats::text::without_bom(bytes).trim_ascii_start();
    let has = |word: &[u8]| bytes.windows(word.len()).any(|window| window == word);
    let is_json = matches!(bytes.first(), Some(b'{' | b'['));
    if !is_json || has(b"\"epcisBody\"") || !(has(b"\"events\"") || has(b"\"eventClassifierCode\"")) {
        return None;
    }
    if formats::text::is_too_large_for_tree(bytes) {
        return Some(Err(too_many()));
    }
    let read = || -> Result<Vec<StatusEvent>> {
        let mut message = Message::default();
        message.add(&serde_json::from_slice(bytes).map_err(|_| ErrorCode::FeedsNotDcsa)?)?;
        let events = message.into_events(false)?;
        Ok(events.into_iter().map(|(_, event)| event).collect())
    };
    Some(read())
}
