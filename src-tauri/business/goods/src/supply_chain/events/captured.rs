//! Reads the EPCIS events that our firm has captured, each whole, and keeps them in memory for the next reader.
//!
//! To "capture" an event is to import it as a record. The record of a large event holds only an excerpt. An event is
//! never deleted: its sender withdraws it by repeating it with an "error declaration".

use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::epcis::whole::WholeEvent;
use ledger::{Hash, Party, Record, Subject, Time};
use node::RowQuery;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::ShownStatus;
use systems::shared::corrections::void_pairs;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::captured;
use workspace::records::subjects::parse_payload;

/// Subjects whose records are read at once.
const PAGE_SIZE: usize = 500;

/// A captured event.
#[derive(Clone, Debug)]
pub struct StoredEvent {
    /// `event:…`.
    pub subject: Subject,
    /// When its record was confirmed, or signed if it is unconfirmed.
    pub recorded: Time,
    /// Only an excerpt, if the event is large and its full text has not reached this device yet.
    pub event: WholeEvent,
    /// The error declaration that was captured later.
    pub declaration: Option<Arc<StoredEvent>>,
    /// Height and index of the record; unconfirmed ones come last.
    position: (u64, usize),
    /// False for such an excerpt, which must be read again later.
    is_final: bool,
}

impl StoredEvent {
    /// Whether it is declared erroneous.
    pub fn is_retracted(&self) -> bool {
        self.declaration.is_some() || self.event.summary.declares_error
    }
}

/// Changes with every captured event: the party, its events by status, and its unconfirmed records.
type Version = (Party, BTreeMap<String, u32>, Vec<Hash>);

#[derive(Default)]
struct Cache {
    /// `None` if some event must be read again.
    version: Option<Version>,
    events: Vec<Arc<StoredEvent>>,
    /// The status of each subject, and an event for each of its confirmed records.
    subjects: BTreeMap<Subject, (ShownStatus, Vec<Arc<StoredEvent>>)>,
}

/// Our events in the order of their capture, unconfirmed ones included.
pub fn all(workspace: &Workspace) -> Result<Vec<Arc<StoredEvent>>> {
    let party = workspace.party();
    // The outbox first, or a record that is confirmed in between would be in neither.
    let mut outbox = workspace.node.outbox()?;
    let ours = format!("event:{party}:");
    outbox.retain(|record| record.subjects().iter().any(|one| one.as_str().starts_with(&ours)));
    workspace.node.wait_for_views();
    let query = |limit| RowQuery {
        type_filter: vec![SubjectType::Event],
        by: party.to_string(),
        limit,
        ..RowQuery::default()
    };
    let counts = workspace.node.rows(&query(0))?.chips;
    let version = Some((party, counts, outbox.iter().map(Record::id).collect()));
    let cache = workspace.extension::<Mutex<Cache>>();
    let mut cache = cache.lock();
    if cache.version != version {
        let rows = workspace.node.rows(&query(u32::MAX))?.rows.into_iter();
        let statuses = rows.map(|row| (row.subject, row.status));
        cache.read_confirmed(workspace, &statuses.collect())?;
        let confirmed = cache.subjects.values().flat_map(|(_, events)| events);
        let mut events: Vec<Arc<StoredEvent>> = confirmed.cloned().collect();
        for (index, record) in outbox.iter().enumerate() {
            events.extend(read(workspace, record, record.claimed(), (u64::MAX, index))?);
        }
        cache.version = version.filter(|_| events.iter().all(|event| event.is_final));
        cache.events = merge(events);
    }
    Ok(cache.events.clone())
}

impl Cache {
    /// Reads the subjects that are new or have another status.
    fn read_confirmed(&mut self, workspace: &Workspace, statuses: &BTreeMap<Subject, ShownStatus>) -> Result<()> {
        self.subjects.retain(|subject, (status, events)| {
            statuses.get(subject) == Some(&*status) && events.iter().all(|event| event.is_final)
        });
        let missing = statuses.keys().filter(|subject| !self.subjects.contains_key(*subject));
        let missing: Vec<Subject> = missing.cloned().collect();
        for page in missing.chunks(PAGE_SIZE) {
            for (subject, (entry, records)) in workspace.node.histories(page)? {
                let mut events = Vec::new();
                let void = void_pairs(&subject, records.iter().map(|stored| &stored.record));
                for stored in &records {
                    // A voided capture counts as never made, and the void itself is no event.
                    if entry.state.is_vacant() || void.contains(&stored.record.id()) {
                        continue;
                    }
                    let position = (stored.height, stored.index as usize);
                    events.extend(read(workspace, &stored.record, stored.time, position)?);
                }
                let status = statuses.get(&subject).cloned().unwrap_or_default();
                self.subjects.insert(subject, (status, events));
            }
        }
        Ok(())
    }
}

fn read(
    workspace: &Workspace,
    record: &Record,
    recorded: Time,
    position: (u64, usize),
) -> Result<Option<Arc<StoredEvent>>> {
    let (Some(Payload::EventCaptured(body)), Some(subject)) = (parse_payload(record), record.subjects().first()) else {
        return Ok(None);
    };
    let (event, is_final) = match captured::whole(workspace, &record.id(), &body) {
        Err(error) if error.code == ErrorCode::DetailsNotHere.as_str() => (captured::plain(&body)?, false),
        whole => (whole?, true),
    };
    Ok(Some(Arc::new(StoredEvent {
        subject: subject.clone(),
        recorded,
        event,
        declaration: None,
        position,
        is_final,
    })))
}

/// Keeps the first record of each event hash, in the order of capture, and attaches a later error declaration to it. An
/// event near the size limit of a record may have been stored both whole and as an excerpt.
fn merge(mut records: Vec<Arc<StoredEvent>>) -> Vec<Arc<StoredEvent>> {
    records.order_by_key(|record| record.position);
    let mut places = BTreeMap::new();
    let mut events = Vec::<Arc<StoredEvent>>::new();
    for record in records {
        let place = *places.entry(record.event.hash.clone()).or_insert(events.len());
        if place == events.len() {
            events.push(record);
        } else if record.event.summary.declares_error && !events[place].is_retracted() {
            Arc::make_mut(&mut events[place]).declaration = Some(record);
        }
    }
    events
}
