//! The durable queue of everything that this device sends to the mailboxes.
//!
//! Items are appended to logs, one for each recipient party. A cursor for each validator and device says how much of a
//! log it has, so a new device or an empty mailbox simply starts at zero. New items are also *unsent* until enough
//! validators have them.

use super::damage;
use crate::error::Result;
use crate::runtime::Node;
use crate::runtime::hold::SubmissionGate;
use crate::store::local_store::{Change, LocalStore};
use crate::store::mailbox::Withdrawal;
use ledger::{Hash, Party, Record};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::RuleSet;
use systems::sealed_texts::TEXTS_FIELD;

/// Namespace of the keys of all items that were ever queued.
pub(super) const QUEUED_SPACE: &str = "mail-queued";
/// Namespace of the unsent items, by key.
const UNSENT_SPACE: &str = "mail-unsent";
/// Namespace of each log's length.
const LOGS_SPACE: &str = "mail-logs";
/// Private fields without which another firm's record is never submitted from here.
const BINDING_FIELDS: [&str; 2] = ["amount", "prices"];

/// Something to send. Its content is read when it is sent, so that the queue holds nothing private.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Item {
    Field { record: Hash, name: String },
    Mail { topic: String, tag: Hash },
    File { hash: Hash, public: bool },
    Withdrawal(Withdrawal),
}

pub fn field_key(record: &Hash, name: &str) -> String {
    format!("{record} {name}")
}

pub fn mail_key(tag: &Hash) -> String {
    format!("mail {tag}")
}

impl Item {
    pub fn key(&self) -> String {
        match self {
            Self::Field { record, name } => field_key(record, name),
            Self::Mail { tag, .. } => mail_key(tag),
            Self::File { hash, .. } => format!("file {hash}"),
            Self::Withdrawal(withdrawal) => format!("withdrawal {}", withdrawal.tag),
        }
    }
}

/// An item, with the scope that a device must be entitled to.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    pub item: Item,
    pub scope: String,
}

/// An entry that too few validators have, with the parties that must get it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Unsent {
    pub entry: Entry,
    pub parties: Vec<Party>,
}

/// A sequence of entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Log {
    /// Our firm's letters for a party, which may be our own.
    Party(Party),
    /// Other firms' letters, for our own devices.
    Copies,
    Files,
    Withdrawals,
}

impl Log {
    pub fn name(&self) -> String {
        json!(self).to_string()
    }

    fn space(&self) -> String {
        format!("mail-log {}", self.name())
    }
}

/// An entry to be queued.
pub struct NewEntry {
    pub entry: Entry,
    pub logs: Vec<Log>,
    /// If it counts as unsent: the parties that must get it.
    pub unsent: Option<Vec<Party>>,
    /// Saved with it, unless it was queued before.
    pub content: Option<Change>,
}

#[derive(Default)]
struct QueueState {
    lengths: BTreeMap<Log, u64>,
    unsent: BTreeMap<String, Unsent>,
}

/// The logs and the unsent items.
pub struct Queue {
    store: Arc<LocalStore>,
    state: Mutex<QueueState>,
}

fn entry_key(number: u64) -> String {
    format!("{number:016x}")
}

/// Up to `limit` entries of a log after the first `after`. Damaged ones are noted and passed over.
fn read_log(store: &LocalStore, log: &Log, after: u64, limit: u32) -> Result<Vec<(u64, Entry)>> {
    let space = log.space();
    let mut last = entry_key(after);
    let mut entries = Vec::new();
    while entries.is_empty() {
        let page = store.page_with_damaged::<Entry>(&space, &last, limit)?;
        if page.is_empty() {
            break;
        }
        for (key, entry) in page {
            match u64::from_str_radix(&key, 16).ok().zip(entry) {
                Some(numbered) => entries.push(numbered),
                None => damage::note(store, &space, &key)?,
            }
            last = key;
        }
    }
    Ok(entries)
}

/// A damaged length is taken from the log, which would otherwise be overwritten from its start.
fn load_lengths(store: &LocalStore) -> Result<BTreeMap<Log, u64>> {
    let mut lengths = BTreeMap::new();
    for (name, mut length) in store.list_with_damaged::<u64>(LOGS_SPACE)? {
        let Ok(log) = serde_json::from_str::<Log>(&name) else {
            damage::note(store, LOGS_SPACE, &name)?;
            continue;
        };
        if length.is_none() {
            let keys = store.newest_keys(&log.space(), u32::MAX)?;
            length = keys.iter().filter_map(|key| u64::from_str_radix(key, 16).ok()).max();
        }
        lengths.extend(length.map(|length| (log, length)));
    }
    Ok(lengths)
}

/// Damaged items are rebuilt from the logs, since their records would otherwise be held back for ever.
fn load_unsent(store: &LocalStore, lengths: &BTreeMap<Log, u64>) -> Result<BTreeMap<String, Unsent>> {
    let mut unsent = BTreeMap::new();
    let mut damaged = BTreeSet::new();
    for (key, item) in store.list_with_damaged::<Unsent>(UNSENT_SPACE)? {
        match item {
            Some(item) => unsent.extend([(key, item)]),
            None => damaged.extend([key]),
        }
    }
    if damaged.is_empty() {
        return Ok(unsent);
    }
    // The log of copies does not say who reads them.
    for log in lengths.keys().filter(|log| **log != Log::Copies) {
        for (_, entry) in read_log(store, log, 0, u32::MAX)? {
            let key = entry.item.key();
            if damaged.contains(&key) {
                let item = unsent.entry(key).or_insert(Unsent {
                    entry,
                    parties: Vec::new(),
                });
                if let Log::Party(party) = log {
                    item.parties.push(*party);
                }
            }
        }
    }
    for key in damaged {
        match unsent.get(&key) {
            Some(item) => store.put(UNSENT_SPACE, &key, &json!(item))?,
            None => damage::note(store, UNSENT_SPACE, &key)?,
        }
    }
    Ok(unsent)
}

impl Queue {
    pub fn open(store: Arc<LocalStore>) -> Result<Self> {
        let lengths = load_lengths(&store)?;
        let state = QueueState {
            unsent: load_unsent(&store, &lengths)?,
            lengths,
        };
        Ok(Self {
            store,
            state: Mutex::new(state),
        })
    }

    /// Queues, in one transaction, the entries that were never queued before. Returns whether there were any.
    pub fn add(&self, entries: Vec<NewEntry>) -> Result<bool> {
        let mut state = self.state.lock();
        let mut changes = Vec::new();
        let mut added = QueueState::default();
        let mut seen = BTreeSet::new();
        for new in entries {
            let key = new.entry.item.key();
            if self.contains(&key)? || !seen.insert(key.clone()) {
                continue;
            }
            changes.push(Change::put(QUEUED_SPACE, &key, Value::Null));
            changes.extend(new.content);
            for log in new.logs {
                let before = state.lengths.get(&log).copied().unwrap_or(0);
                let length = added.lengths.entry(log).or_insert(before);
                *length += 1;
                changes.push(Change::put(&log.space(), &entry_key(*length), json!(new.entry)));
            }
            if let Some(parties) = new.unsent {
                let entry = new.entry;
                let unsent = Unsent { entry, parties };
                changes.push(Change::put(UNSENT_SPACE, &key, json!(unsent)));
                added.unsent.insert(key, unsent);
            }
        }
        for (log, length) in &added.lengths {
            changes.push(Change::put(LOGS_SPACE, &log.name(), json!(length)));
        }
        self.store.apply(&changes)?;
        state.lengths.extend(added.lengths);
        state.unsent.extend(added.unsent);
        Ok(!changes.is_empty())
    }

    /// Whether an item was ever queued.
    pub fn contains(&self, key: &str) -> Result<bool> {
        Ok(self.store.get(QUEUED_SPACE, key)?.is_some())
    }

    /// The length of each log.
    pub fn lengths(&self) -> BTreeMap<Log, u64> {
        self.state.lock().lengths.clone()
    }

    /// Up to `limit` entries of a log after the first `after`, with their numbers.
    pub fn page(&self, log: &Log, after: u64, limit: u32) -> Result<Vec<(u64, Entry)>> {
        read_log(&self.store, log, after, limit)
    }

    /// Up to `limit` unsent items that `select` accepts, given each with its key.
    pub fn unsent(&self, limit: usize, select: impl Fn(&str, &Unsent) -> bool) -> Vec<Unsent> {
        let state = self.state.lock();
        let selected = state.unsent.iter().filter(|(key, unsent)| select(key, unsent));
        selected.take(limit).map(|(_, unsent)| unsent.clone()).collect()
    }

    /// The parties that anything was queued for.
    pub fn recipients(&self) -> BTreeSet<Party> {
        let state = self.state.lock();
        let logged = state.lengths.keys().filter_map(|log| match log {
            Log::Party(party) => Some(*party),
            Log::Copies | Log::Files | Log::Withdrawals => None,
        });
        let unsent = state.unsent.values().flat_map(|unsent| unsent.parties.iter().copied());
        logged.chain(unsent).collect()
    }

    pub fn is_unsent(&self, key: &str) -> bool {
        self.state.lock().unsent.contains_key(key)
    }

    /// Records that enough validators have these items.
    pub fn mark_stored(&self, keys: &[String]) -> Result<()> {
        let mut state = self.state.lock();
        self.store.delete_all(UNSENT_SPACE, keys.iter().cloned())?;
        for key in keys {
            state.unsent.remove(key);
        }
        Ok(())
    }
}

/// Whether too few validators have this item.
pub fn is_unsent(store: &LocalStore, key: &str) -> Result<bool> {
    Ok(store.get(UNSENT_SPACE, key)?.is_some())
}

/// Whether a document or picture of our firm was queued, and enough validators have it.
///
/// # Errors
/// If the local store cannot be read.
pub fn is_file_stored(store: &LocalStore, hash: Hash) -> Result<bool> {
    let key = Item::File { hash, public: false }.key();
    Ok(store.get(QUEUED_SPACE, &key)?.is_some() && !is_unsent(store, &key)?)
}

/// Holds back records with unsent fields.
struct UnsentFields {
    party: Party,
    store: Arc<LocalStore>,
}

impl SubmissionGate for UnsentFields {
    fn holds(&self, record: &Record) -> Result<bool> {
        // A key must be revoked or replaced at once, also by a device that the mailbox does not know yet.
        let is_about_keys = record.kind().system() == "parties";
        let awaited = record.commits().iter();
        for commitment in awaited.filter(|field| !(is_about_keys && field.name == TEXTS_FIELD)) {
            let key = field_key(&record.id(), &commitment.name);
            // A contact's record: unless we can store its price ourselves, its author submits it.
            let must_hold = *record.party() != self.party && BINDING_FIELDS.contains(&commitment.name.as_str());
            if (must_hold && self.store.get(QUEUED_SPACE, &key)?.is_none()) || is_unsent(&self.store, &key)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl Node {
    /// From rule set 2 on, submits a record only once its private fields are stored. Call it before the network starts.
    pub fn hold_until_stored(&self, party: Party, store: Arc<LocalStore>) {
        // A second call would pass the same store.
        let _set_already = self.shared.gate.set(Arc::new(UnsentFields { party, store }));
    }

    /// The number of records in the outbox and, from rule set 2 on, of other mail and files that are not stored yet.
    pub fn unsent_count(&self, store: &LocalStore) -> Result<usize> {
        let mut records: BTreeSet<Hash> = self.outbox()?.iter().map(Record::id).collect();
        let mut others = 0;
        if self.rule_status().current >= RuleSet::Two {
            for (_, unsent) in store.list_with_damaged::<Unsent>(UNSENT_SPACE)? {
                match unsent.map(|unsent| unsent.entry.item) {
                    Some(Item::Field { record, .. }) => records.extend([record]),
                    _ => others += 1,
                }
            }
        }
        Ok(records.len() + others)
    }
}
