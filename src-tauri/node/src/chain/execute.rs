//! Executes records in order against the systems' rules, each on the state left by the previous ones, and tracks the
//! changes.

use super::state_cache::{CachedSubject, StateCache};
use crate::error::Result;
use crate::store::{ParsedBlock, Store, SubjectRow, Touch};
use ledger::history::{self, Frontier};
use ledger::{Hash, Record, Subject, Time};
use lru::LruCache;
use std::collections::{BTreeMap, HashMap};
use std::num::NonZeroUsize;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use systems::shared::dating;
use systems::{BlockContext, Context, Entry, State, ValidatedPayload, Violation, Withheld};

/// Authority subjects that are remembered as absent.
const ABSENT_CAPACITY: NonZeroUsize = match NonZeroUsize::new(8_192) {
    Some(capacity) => capacity,
    None => NonZeroUsize::MIN,
};

/// Maximum subject states adopted from evidence.
const MAX_PROVED_STATES: usize = 65_536;

/// A record with a valid form and signature and its parsed body; whether it is allowed depends on the ledger state.
#[derive(Clone, Debug)]
pub struct Candidate {
    pub record: Record,
    /// Its validated body, or why the body is malformed.
    pub payload: Result<ValidatedPayload, Violation>,
    /// States that a dry run [assumes](crate::PlannedRecords::assume); empty for a record that is submitted.
    pub assumed: Vec<(Subject, Entry)>,
}

impl Candidate {
    /// Parses the body. Signatures are verified elsewhere, in batches.
    pub fn parse(record: Record) -> Self {
        // Rules are total; should one panic anyway, its record is refused and leaves no trace.
        let payload =
            catch_unwind(|| ValidatedPayload::parse(&record)).unwrap_or_else(|_| Err(panic_violation(&record)));
        Self {
            record,
            payload,
            assumed: Vec::new(),
        }
    }

    /// The records that must precede it on the ledger: a void's original, and the step before it in a correction.
    pub fn required_records(&self) -> &[Hash] {
        self.payload
            .as_ref()
            .map_or(&[], |payload| payload.records_to_read(&self.record))
    }
}

/// Subject states: a cache of committed ones, overlaid with the changes of the block being built.
#[derive(Debug)]
pub struct Overlay {
    pub(super) cache: StateCache,
    /// Negative cache. Every record looks up three authority subjects, two of which never exist in a solo ledger.
    absent: LruCache<Subject, ()>,
    /// States proved by evidence that the local ledger lacks or has only in older versions; used to validate pending
    /// records.
    proved: BTreeMap<Subject, SubjectRow>,
    changed: HashMap<Subject, ChangedSubject, lru::DefaultHasher>,
    /// The records of the block being built.
    applied: Vec<Record>,
    newest_number: u64,
    pub(super) transitions: Transitions,
    /// Called after a record's transitions, so that a test can panic there.
    pub(super) failpoint: Option<fn(&Record)>,
}

/// How a record changes a state that the block being built has already changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transitions {
    /// On a copy, so that a record that panics leaves no trace.
    Copying,
    /// In place, for a caller that can start again.
    InPlace,
    /// A record panicked and may have left a state half changed. The changes must be discarded.
    Interrupted,
}

/// A subject that the block being built has changed.
#[derive(Clone, Debug)]
pub struct ChangedSubject {
    /// What the cache will hold after the block.
    pub next: CachedSubject,
    /// The newest record that wrote it.
    pub last_record: Record,
}

impl Overlay {
    /// Creates an empty overlay; `newest_number` is the highest stored subject number.
    pub fn new(newest_number: u64) -> Self {
        Self {
            cache: StateCache::new(),
            absent: LruCache::new(ABSENT_CAPACITY),
            proved: BTreeMap::new(),
            changed: HashMap::default(),
            applied: Vec::new(),
            newest_number,
            transitions: Transitions::Copying,
            failpoint: None,
        }
    }

    /// The subject's committed state.
    fn committed_row(&mut self, store: &Store, subject: &Subject) -> Result<Option<&SubjectRow>> {
        Ok(self.committed(store, subject)?.map(|cached| &cached.row))
    }

    fn committed(&mut self, store: &Store, subject: &Subject) -> Result<Option<&CachedSubject>> {
        self.cache.get_or_load(subject, || {
            let here = store.with_archive(|| store.subject_with_state_len(subject))?;
            let known = here.as_ref().map_or(0, |(row, _)| row.entry.count);
            let proved = self.proved.get(subject).filter(|row| row.entry.count > known);
            let newest = proved.map(|row| (row.clone(), None)).or(here);
            Ok(newest.map(|(row, stored_len)| {
                let state_len = stored_len.unwrap_or_else(|| row.entry.state.to_canonical().len());
                CachedSubject::new(row, state_len)
            }))
        })
    }

    /// Adopts a state proved by evidence, unless a newer one was proved before. Not for nodes that build blocks.
    pub fn add_proved_state(&mut self, subject: Subject, entry: Entry) {
        let before = self.proved.get(&subject);
        if before.is_some_and(|before| before.entry.count > entry.count) {
            return;
        }
        self.evict(&subject);
        if self.proved.len() >= MAX_PROVED_STATES {
            // States that are still needed are adopted again on demand.
            std::mem::take(&mut self.proved)
                .keys()
                .for_each(|proved| self.evict(proved));
        }
        let row = SubjectRow {
            number: 0,
            entry,
            frontier: Frontier::default(),
        };
        self.proved.insert(subject, row);
    }

    /// The subject's state in the block being built.
    pub fn entry(&mut self, store: &Store, subject: &Subject) -> Result<Option<Entry>> {
        if let Some(changed) = self.changed.get(subject) {
            return Ok(Some(changed.next.row.entry.clone()));
        }
        Ok(self.committed_row(store, subject)?.map(|row| row.entry.clone()))
    }

    /// Applies a record to the block being built if the rules allow it. Returns each written subject's number and the
    /// record's position in its history.
    ///
    /// # Errors
    /// Outer error: storage. Inner error: the violated rule.
    pub fn apply_record(
        &mut self,
        store: &Store,
        network: &Hash,
        at: &BlockContext<'_>,
        candidate: &Candidate,
    ) -> Result<Result<Vec<(u64, u64)>, Violation>> {
        let record = &candidate.record;
        let payload = match &candidate.payload {
            Ok(payload) => payload,
            Err(violation) => return Ok(Err(violation.clone())),
        };
        let dates_itself = dating::is_self_dated(record, at.time)
            && dating::allows_self_dating(at.alliance, self.entry(store, &Subject::validators())?.is_some());
        let is_brought = systems::brought::applies(record, at.alliance.rules);
        let time = if dates_itself || is_brought {
            record.claimed()
        } else {
            at.time
        };
        if let Some(violation) = envelope_violation(record, network, time) {
            return Ok(Err(violation));
        }
        let mut entries = self.entries_for_rules(store, candidate)?;
        let withheld = take_withheld(store, record, payload, &mut entries)?;
        let records = self.records_for_rules(store, record, payload)?;
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            systems::check_except(
                record,
                payload,
                &Context {
                    height: at.height,
                    time: at.time,
                    alliance: at.alliance,
                    entries: &entries,
                    records: &records,
                    has_all_records: !store.light,
                },
                &withheld,
            )?;
            Ok(self.new_states(record, payload, entries, &withheld, at))
        }));
        let states = match outcome {
            Ok(Ok(states)) => states,
            Ok(Err(violation)) => return Ok(Err(violation)),
            Err(_) => {
                if self.transitions == Transitions::InPlace {
                    self.transitions = Transitions::Interrupted;
                }
                return Ok(Err(panic_violation(record)));
            }
        };
        self.applied.push(record.clone());
        let written = states.into_iter().map(|new| self.write(store, record, at, new));
        written.collect::<Result<_, _>>().map(Ok)
    }

    /// The [`Context::entries`] of a record.
    fn entries_for_rules(&mut self, store: &Store, candidate: &Candidate) -> Result<BTreeMap<Subject, Entry>> {
        let record = &candidate.record;
        let mut entries = BTreeMap::from_iter(candidate.assumed.iter().cloned());
        for subject in record.subjects().iter().chain(record.reads()) {
            if let Some(entry) = self.entry(store, subject)? {
                entries.insert(subject.clone(), entry);
            }
        }
        for subject in systems::authority_subjects(record.party()) {
            let known_absent = self.absent.get(&subject).is_some() && !self.changed.contains_key(&subject);
            if known_absent || entries.contains_key(&subject) {
                continue;
            }
            match self.entry(store, &subject)? {
                Some(entry) => drop(entries.insert(subject, entry)),
                None => drop(self.absent.put(subject, ())),
            }
        }
        Ok(entries)
    }

    /// The states after a record that passed the rules on these `entries`.
    fn new_states<'a>(
        &mut self,
        record: &'a Record,
        payload: &ValidatedPayload,
        mut entries: BTreeMap<Subject, Entry>,
        withheld: &Withheld,
        at: &BlockContext<'_>,
    ) -> Vec<NewState<'a>> {
        let history_leaf = history::leaf_hash(&record.id());
        let advance = |state: &mut Arc<State>, subject: &Subject| {
            systems::advance(state, subject, record, payload.payload(), at);
        };
        let mut states = Vec::with_capacity(record.subjects().len());
        let written = record.subjects().iter().zip(payload.advances_turns());
        for (subject, moves_turn) in written.filter(|(subject, _)| !withheld.contains_key(*subject)) {
            let before = entries.remove(subject).map(|entry| entry.state);
            let creates = before.is_none();
            // A state that still has its hash is the committed one.
            let state = if self.transitions == Transitions::InPlace
                && let Some(changed) = self.changed.get_mut(subject)
                && changed.next.state_hash.is_none()
            {
                drop(before);
                advance(&mut changed.next.row.entry.state, subject);
                Arc::clone(&changed.next.row.entry.state)
            } else if let Some(mut state) = before {
                advance(&mut state, subject);
                state
            } else {
                Arc::new(systems::apply(None, subject, record, payload.payload(), at))
            };
            states.push(NewState {
                subject,
                state,
                creates,
                moves_turn,
                history_leaf,
            });
        }
        if let Some(failpoint) = self.failpoint {
            failpoint(record);
        }
        states
    }

    /// The [`Context::records`] of a record.
    fn records_for_rules(&mut self, store: &Store, record: &Record, payload: &ValidatedPayload) -> Result<Vec<Record>> {
        let mut records = self.earlier_records(store, payload.records_to_read(record))?;
        for subject in systems::brought::continued_subjects(record).filter(|_| !store.light) {
            if let Some(changed) = self.changed.get(subject) {
                records.push(changed.last_record.clone());
            } else if let Some(row) = self.committed_row(store, subject)? {
                let newest = store.record_numbers(row.number, row.entry.count.saturating_sub(1), 1)?;
                records.extend(store.stored_records(&newest)?.into_iter().map(|stored| stored.record));
            }
        }
        Ok(records)
    }

    /// Those of these records that are in the block being built or an earlier one.
    pub fn earlier_records(&self, store: &Store, ids: &[Hash]) -> Result<Vec<Record>> {
        let mut found = Vec::new();
        for id in ids {
            match store.with_archive(|| store.find_record(&[], id))? {
                Some(record) => found.push(record),
                None => found.extend(self.applied.iter().rfind(|record| record.id() == *id).cloned()),
            }
        }
        Ok(found)
    }

    fn write(
        &mut self,
        store: &Store,
        record: &Record,
        at: &BlockContext<'_>,
        new: NewState<'_>,
    ) -> Result<(u64, u64)> {
        let last_record = record.clone();
        if let Some(changed) = self.changed.get_mut(new.subject) {
            changed.last_record = last_record;
            return Ok(new.append_to(&mut changed.next, at.height));
        }
        let committed = if new.creates {
            None
        } else {
            self.committed(store, new.subject)?.cloned()
        };
        let mut next = committed.unwrap_or_else(|| {
            self.newest_number += 1;
            CachedSubject::new(SubjectRow::new(self.newest_number, Arc::clone(&new.state)), 0)
        });
        let subject = new.subject.clone();
        let placed = new.append_to(&mut next, at.height);
        self.changed.insert(subject, ChangedSubject { next, last_record });
        Ok(placed)
    }

    /// The subject's committed entry.
    pub fn committed_entry(&mut self, store: &Store, subject: &Subject) -> Result<Option<Entry>> {
        Ok(self.committed_row(store, subject)?.map(|row| row.entry.clone()))
    }

    /// All states that differ from the local ledger: those proved by evidence and those changed in the block being
    /// built.
    pub fn uncommitted_entries(&self) -> BTreeMap<Subject, Entry> {
        let changed = self
            .changed
            .iter()
            .map(|(subject, changed)| (subject, &changed.next.row));
        let all = self.proved.iter().chain(changed);
        all.map(|(subject, row)| (subject.clone(), row.entry.clone())).collect()
    }

    /// Drains the changes of the block being built, in the order of their rows: stored subjects by number, then those
    /// above `newest` by type and creation.
    pub fn take_changed(&mut self, newest: u64) -> Vec<(Subject, ChangedSubject)> {
        self.applied.clear();
        let mut changed: Vec<_> = self.changed.drain().collect();
        changed.sort_by_cached_key(|(subject, changed)| {
            let number = changed.next.row.number;
            let new_type = (number > newest).then(|| subject.type_name().to_owned());
            (new_type, number)
        });
        changed
    }

    /// Moves a committed block's changes into the cache and returns them for consumers.
    pub fn commit(&mut self, changed: Vec<(Subject, ChangedSubject)>, newest_number: u64) -> Vec<SubjectUpdate> {
        self.newest_number = newest_number;
        changed
            .into_iter()
            .map(|(subject, changed)| {
                let touched = SubjectUpdate {
                    subject: subject.clone(),
                    entry: changed.next.row.entry.clone(),
                    last_record: changed.last_record,
                };
                self.absent.pop(&subject);
                self.cache.insert(subject, changed.next);
                touched
            })
            .collect()
    }

    /// Evicts a subject that was written without this overlay, so that it is reloaded.
    pub fn evict(&mut self, subject: &Subject) {
        self.cache.remove(subject);
        self.absent.pop(subject);
    }

    /// Discards the uncommitted changes.
    pub fn discard(&mut self, newest_number: u64) {
        self.transitions = Transitions::Copying;
        self.changed.clear();
        self.applied.clear();
        self.newest_number = newest_number;
    }
}

/// Renumbers the subjects that a block creates, those above `newest`, in the given order. Orders then share database
/// pages with orders, so rewriting one does not rewrite products and lots, which seldom change.
pub fn renumber_created(newest: u64, changed: &mut [(Subject, ChangedSubject)], touches: &mut [Touch]) {
    let numbers = changed.iter_mut().map(|(_, changed)| &mut changed.next.row.number);
    let created = numbers.filter(|number| **number > newest).zip(newest + 1..);
    let renumbered: HashMap<u64, u64, lru::DefaultHasher> = created
        .map(|(number, next)| (std::mem::replace(number, next), next))
        .collect();
    for touch in touches.iter_mut().filter(|touch| touch.subject > newest) {
        touch.subject = renumbered.get(&touch.subject).copied().unwrap_or(touch.subject);
    }
}

/// A block's changes, which the views consume instead of rereading the block.
#[derive(Debug)]
pub struct BlockChanges {
    pub height: u64,
    pub time: Time,
    pub touched: Vec<SubjectUpdate>,
    pub parsed: ParsedBlock,
}

/// A subject that a block changed, with its resulting state.
#[derive(Clone, Debug)]
pub struct SubjectUpdate {
    pub subject: Subject,
    pub entry: Entry,
    /// The newest record that wrote it.
    pub last_record: Record,
}

struct NewState<'a> {
    subject: &'a Subject,
    state: Arc<State>,
    creates: bool,
    moves_turn: bool,
    /// The record as a leaf of the subject's history.
    history_leaf: Hash,
}

impl NewState<'_> {
    /// Returns the subject's number and the record's position in its history.
    fn append_to(self, subject: &mut CachedSubject, height: u64) -> (u64, u64) {
        if !Arc::ptr_eq(&self.state, &subject.row.entry.state) {
            subject.state_hash = None;
        }
        let row = &mut subject.row;
        let place = row.entry.count;
        row.entry = Entry {
            state: self.state,
            count: place.saturating_add(1),
            turn: row.entry.turn.saturating_add(u64::from(self.moves_turn)),
            changed: height,
        };
        row.frontier.push_leaf(self.history_leaf);
        (row.number, place)
    }
}

/// On a light node, the record's subjects that are withheld and that it can do without. Any outdated state of theirs is
/// removed from `entries`.
fn take_withheld(
    store: &Store,
    record: &Record,
    payload: &ValidatedPayload,
    entries: &mut BTreeMap<Subject, Entry>,
) -> Result<Withheld> {
    let mut withheld = Withheld::new();
    for subject in record.subjects().iter().chain(record.reads()).filter(|_| store.light) {
        if let Some(mark) = store.withheld_mark(subject)?
            && mark.applies(entries.contains_key(subject))
            && payload.can_do_without(record, subject, mark.subscribers.is_some())
        {
            entries.remove(subject);
            withheld.insert(subject.clone(), mark.subscribers.unwrap_or_default());
        }
    }
    Ok(withheld)
}

/// Checks the envelope: the record must be for this network and not expired.
fn envelope_violation(record: &Record, network: &Hash, now: Time) -> Option<Violation> {
    if record.network() != *network {
        return Some(node_violation(
            "node.wrong-network",
            "network",
            &record.network().to_string(),
        ));
    }
    if record.until() < now {
        return Some(node_violation("node.too-late", "until", &record.until().to_string()));
    }
    None
}

fn panic_violation(record: &Record) -> Violation {
    node_violation("node.rule-panicked", "kind", record.kind().as_str())
}

/// Builds a violation that comes from the node rather than from a system.
pub fn node_violation(rule: &'static str, field: &str, value: &str) -> Violation {
    Violation {
        rule,
        field: field.to_owned(),
        values: BTreeMap::from([("value".to_owned(), value.to_owned())]),
    }
}

/// Whether the violation may be due only to a missing dependency.
pub fn is_missing_dependency(violation: &Violation) -> bool {
    matches!(
        violation.rule,
        "shared.no-such-subject" | "shared.no-such-record" | "shared.stale"
    )
}

#[cfg(test)]
#[path = "execute_tests.rs"]
mod tests;
