//! Puts events in the order of their times and replays them, so that the order of their arrival does not matter.
//!
//! The replay yields what is in which container, and where goods were shipped. A "retracted" event was withdrawn by its
//! sender or replaced by a newer export: it stays in the log, but moves nothing.

use super::captured::{self, StoredEvent};
use super::event::{Event, Goods, LotName, Retraction};
use super::replay::Replay;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::supply_chain::epcis::EventType;
use workspace::open_ledger::Workspace;

/// Events, oldest first, and the state after them.
pub struct EventLog {
    pub events: Vec<Event>,
    pub replay: Replay,
}

/// The log that was built last, with the events that it was built from.
#[derive(Default)]
struct Cache(Mutex<Option<CachedLog>>);

type CachedLog = (Vec<Arc<StoredEvent>>, Arc<EventLog>);

impl EventLog {
    /// The log of the events that our firm has captured.
    pub fn stored(workspace: &Workspace) -> Result<Arc<Self>> {
        let stored = captured::all(workspace)?;
        let cache = workspace.extension::<Cache>();
        let mut cache = cache.0.lock();
        if let Some((known, log)) = &*cache
            && known.iter().map(Arc::as_ptr).eq(stored.iter().map(Arc::as_ptr))
        {
            return Ok(Arc::clone(log));
        }
        // Or both logs would be in memory at once.
        *cache = None;
        let events = read_all(workspace, &stored)?;
        let mut replay = Replay::default();
        for (index, event) in events.iter().enumerate() {
            replay.apply(index, event);
        }
        let log = Arc::new(Self { events, replay });
        *cache = Some((stored, Arc::clone(&log)));
        Ok(log)
    }

    /// The log of these events; `None` if those in `counted` mention goods more often than `limit`. An event also
    /// mentions all that is in its containers, so a short file can have any number of mentions.
    pub fn within(mut events: Vec<Event>, counted: &BTreeSet<Subject>, mut limit: usize) -> Option<Self> {
        arrange(&mut events);
        let mut replay = Replay::default();
        for (index, event) in events.iter().enumerate() {
            let mentions = replay.apply(index, event);
            if counted.contains(&event.subject) {
                limit = limit.checked_sub(mentions)?;
            }
        }
        Some(Self { events, replay })
    }
}

/// The events of [`EventLog::stored`], without the memory that their replay takes.
pub fn stored_events(workspace: &Workspace) -> Result<Vec<Event>> {
    read_all(workspace, &captured::all(workspace)?)
}

fn read_all(workspace: &Workspace, stored: &[Arc<StoredEvent>]) -> Result<Vec<Event>> {
    let mut events = Vec::with_capacity(stored.len());
    for one in stored {
        // A declaration repeats its event.
        let summary = &one.declaration.as_ref().unwrap_or(one).event.summary;
        if let Some(event) = Event::read(one.subject.clone(), summary, events.len())
            && !is_echo(workspace, &event)?
        {
            events.push(event);
        }
    }
    arrange(&mut events);
    Ok(events)
}

/// Sorts events by their times, and completes each with what the others say.
fn arrange(events: &mut [Event]) {
    events.order_by(|a, b| (a.at.time, rank(a), &a.subject).cmp(&(b.at.time, rank(b), &b.subject)));
    retract_older_exports(events);
    share_lots(events);
}

/// Whether an event was exported from a record of this ledger, which would then count twice.
pub fn is_echo(workspace: &Workspace, event: &Event) -> Result<bool> {
    Ok(match &event.exported_from {
        Some(record) => workspace.node.record_position(record)?.is_some(),
        None => false,
    })
}

/// Orders events of the same moment: goods are made, unpacked, packed, shipped, then seen.
fn rank(event: &Event) -> u8 {
    match (event.kind, event.action.as_str()) {
        (EventType::Object, "ADD") => 0,
        (EventType::Transformation, _) => 1,
        (_, "DELETE") if event.is_containment() => 2,
        (_, "ADD") if event.is_containment() => 3,
        _ if event.step == "shipping" => 4,
        _ => 5,
    }
}

/// A record that is exported again after a correction gives another event. Only the export that arrived last counts.
fn retract_older_exports(events: &mut [Event]) {
    let mut exported: Vec<&mut Event> = events.iter_mut().filter(|one| one.exported_from.is_some()).collect();
    exported.order_by_key(|event| event.arrival);
    let mut seen = BTreeSet::new();
    for event in exported.into_iter().rev() {
        // One record may give an event for each package, or for each part of a series.
        let first = event
            .parent
            .iter()
            .chain(event.goods.first().filter(|one| one.is_instance));
        let first: Vec<String> = first.map(|goods| goods.id.clone()).collect();
        if !seen.insert((event.exported_from, first)) {
            event.retraction = event.retraction.or(Some(Retraction::Incorrect));
        }
    }
}

/// Spreads knowledge between events: a unit gets its lot wherever it is mentioned, and a lot gets the article, origin
/// and product name that any event states.
fn share_lots(events: &mut [Event]) {
    let mut lots = BTreeMap::<String, LotName>::new();
    let mut units = BTreeMap::new();
    // What a retracted event states counts last.
    let (active, retracted): (Vec<&Event>, Vec<&Event>) = events.iter().partition(|one| one.retraction.is_none());
    for goods in active.into_iter().chain(retracted).flat_map(Event::all_goods) {
        let Some(lot) = &goods.lot else { continue };
        if goods.is_instance {
            units.entry(goods.id.clone()).or_insert_with(|| lot.id.clone());
        }
        let known = lots.entry(lot.id.clone()).or_insert_with(|| LotName::clone(lot));
        // A name with an article comes from a Sealroad export, which describes the lot most fully.
        if known.article.is_none() && lot.article.is_some() {
            *known = LotName::clone(lot);
        }
        known.origin = known.origin.take().or_else(|| lot.origin.clone());
        known.product_name = known.product_name.take().or_else(|| lot.product_name.clone());
    }
    let lots: BTreeMap<String, Arc<LotName>> = lots.into_iter().map(|(id, lot)| (id, Arc::new(lot))).collect();
    let share = |goods: &mut Goods| goods.lot = lots.get(units.get(&goods.id).unwrap_or(&goods.id)).cloned();
    for event in events {
        let all = event.parent.iter_mut().chain(&mut event.goods).chain(&mut event.inputs);
        all.map(Arc::make_mut).for_each(&share);
    }
}
