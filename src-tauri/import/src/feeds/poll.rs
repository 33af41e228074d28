//! Polls an endpoint about our open shipments, and hands the events that it has not sent before to the status pipeline.

use super::endpoints::{self, Endpoint, Progress, events_namespace, progress_key};
use super::request::{Failure, Producer};
use super::types::{FeedKey, FeedRun, FeedSetting};
use super::{NAMESPACE, apply, load, new_run, store};
use base::error::Result;
use chrono::DateTime;
use ledger::Time;
use serde_json::json;
use shipping::tracking::carried;
use shipping::tracking::types::StatusEvent;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;

/// Maximum numbers asked for in one poll; the next goes on from there.
const MAX_NUMBERS: usize = 500;
/// A container's events from longer than this before a shipment begins are of its previous trip: a week.
const LEAD_MILLIS: i64 = 7 * 86_400_000;

/// A shipment that travels under a number.
struct Wanted {
    number: String,
    /// Earlier events are not its own.
    since: Option<Time>,
}

/// What an endpoint has sent about a number, by the identity of the event.
type Sent = BTreeMap<String, StatusEvent>;

/// Polls if the interval has passed, or `now`; but never before the time that the endpoint asked for.
pub(super) fn run_if_due(
    workspace: &Workspace,
    endpoint: &Endpoint,
    now: bool,
    is_cancelled: &dyn Fn() -> bool,
) -> Result<()> {
    let (key, time) = (progress_key(&endpoint.setting.name), workspace.clock.now());
    let mut progress: Progress = load(workspace, NAMESPACE, &key)?;
    let last = progress.last.as_ref().and_then(|run| run.at.parse::<Time>().ok());
    let interval = i64::from(endpoint.setting.minutes) * 60_000;
    let is_due = now || last.is_none_or(|last| (time.millis() - last.millis()).abs() >= interval);
    if !is_due || progress.not_before.is_some_and(|until| time < until) {
        return Ok(());
    }
    // The user may remove or change the endpoint meanwhile.
    let is_over = || is_cancelled() || !endpoints::saved(workspace).is_ok_and(|saved| saved.contains(endpoint));
    let mut run = new_run(workspace);
    (progress.asked, progress.not_before) = (0, None);
    if let Err(error) = poll(workspace, endpoint, &mut progress, &mut run, &is_over) {
        run.failed = Some(error);
    }
    if is_over() {
        return Ok(());
    }
    progress.last = Some(run);
    store(workspace, &key, &progress)
}

fn poll(
    workspace: &Workspace,
    endpoint: &Endpoint,
    progress: &mut Progress,
    run: &mut FeedRun,
    is_over: &dyn Fn() -> bool,
) -> Result<()> {
    let (name, wanted) = (&endpoint.setting.name, wanted(workspace, &endpoint.setting)?);
    let namespace = events_namespace(name);
    let closed = workspace.local_store.newest_keys(&namespace, u32::MAX)?.into_iter();
    (workspace.local_store).delete_all(&namespace, closed.filter(|number| !wanted.contains_key(number)))?;
    if wanted.is_empty() {
        return Ok(());
    }
    let producer = Producer::connect(workspace, endpoint)?;
    let mut numbers: Vec<&String> = wanted.keys().collect();
    let done = numbers.partition_point(|number| **number <= progress.resume_after);
    numbers.rotate_left(done);
    for number in numbers.into_iter().take(MAX_NUMBERS) {
        progress.asked += 1;
        let answer = producer.events(number, is_over);
        // A number that always fails must not stand in the way of the others.
        progress.resume_after.clone_from(number);
        let (message, warning) = match answer {
            Ok(answer) => answer,
            Err(Failure::OfNumber(error)) => {
                run.failed.get_or_insert(error);
                continue;
            }
            Err(Failure::OfEndpoint(error, seconds)) => {
                progress.not_before = (seconds > 0).then(|| workspace.clock.now().plus_millis(seconds * 1_000));
                return Err(error);
            }
        };
        run.failed = run.failed.take().or(warning);
        let mut sent: Sent = load(workspace, &namespace, number)?;
        let mut events = Vec::new();
        let mut is_changed = false;
        for (id, event) in message.into_events() {
            match news(&mut sent, id, event) {
                Some(event) => {
                    is_changed = true;
                    let shipments = wanted[number].iter();
                    events.extend(shipments.filter_map(|one| addressed(&event, one, number, endpoint.setting.key)));
                }
                None => run.repeats += 1,
            }
        }
        apply(workspace, name, &events, run)?;
        // Only now, so that a crash loses no event.
        if is_changed {
            workspace.local_store.put(&namespace, number, &json!(sent))?;
        }
    }
    Ok(())
}

/// The event, unless it was sent before: an old ETA must not replace one that a person has entered since.
fn news(sent: &mut Sent, id: String, event: StatusEvent) -> Option<StatusEvent> {
    let event = match (event.withdrawn, sent.get(&id)) {
        (true, Some(earlier)) => StatusEvent {
            withdrawn: true,
            ..earlier.clone()
        },
        (true, None) if event.error.is_some() => return None,
        _ => StatusEvent { row: 0, ..event },
    };
    (sent.insert(id, event.clone()).as_ref() != Some(&event)).then_some(event)
}

/// The event as one of this shipment. It need not repeat the number that was asked for, and the carrier's other
/// references may not be ours.
fn addressed(event: &StatusEvent, shipment: &Wanted, asked: &str, key: FeedKey) -> Option<StatusEvent> {
    let time = DateTime::parse_from_rfc3339(&event.time).ok();
    let is_earlier = (time.zip(shipment.since)).is_some_and(|(time, since)| time.timestamp_millis() < since.millis());
    let by_container = key == FeedKey::Container;
    let is_foreign = by_container && event.container.as_ref().is_some_and(|other| other != asked);
    (!is_earlier && !is_foreign).then(|| StatusEvent {
        number: Some(shipment.number.clone()),
        container: if by_container {
            Some(asked.to_owned())
        } else {
            event.container.clone()
        },
        bill_of_lading: (!by_container).then(|| asked.to_owned()),
        reference: None,
        ..event.clone()
    })
}

/// Our open shipments with this carrier, by the numbers to ask for.
fn wanted(workspace: &Workspace, setting: &FeedSetting) -> Result<BTreeMap<String, Vec<Wanted>>> {
    let mut wanted: BTreeMap<String, Vec<Wanted>> = BTreeMap::new();
    for shipment in carried::by_carrier(workspace, &setting.carrier)? {
        let (numbers, since) = match setting.key {
            FeedKey::Container => (shipment.containers, shipment.start),
            FeedKey::BillOfLading => (Vec::from_iter(shipment.bill_of_lading), None),
        };
        for number in numbers {
            wanted.entry(number).or_default().push(Wanted {
                number: shipment.number.clone(),
                since: since.map(|start| start.plus_millis(-LEAD_MILLIS)),
            });
        }
    }
    Ok(wanted)
}
