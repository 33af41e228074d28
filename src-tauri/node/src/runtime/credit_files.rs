//! Caches credit files, folded incrementally and snapshotted with the views, so that a credit page opens quickly
//! however long the file is.

use super::node::Node;
use crate::error::{NodeError, Result, warn_on_error};
use crate::store::{LEDGER_FILE, StoredRecord};
use crate::types::CommitEvent;
use ledger::{Hash, Party, Record, Subject};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;
use systems::alliance::vouching::VouchedRole;
use systems::credit::records::credit_file;
use systems::credit::score::{MissingRecord, Model, Profile, code_hash};
use systems::{CommittedRecord, HasSubjectType, Payload, RuleSet, SubjectType};

/// Records read per page.
const PAGE_SIZE: u32 = 500;
/// Minimum new records for writing a snapshot; fewer are replayed at the next start.
const SNAPSHOT_INTERVAL: u64 = 100;
/// Maximum files prefetched into memory, as many as a light node follows. A validator sees every firm's file.
const MAX_PREFETCHED: usize = 64;
/// Maximum files held in memory; the shortest, which is the quickest to fold again, makes room.
const MAX_CACHED: usize = 1_024;
/// Maximum records that these files have folded together, since a file keeps something of every deal.
const MAX_CACHED_RECORDS: u64 = 250_000;

/// The credit files loaded since the ledger was opened.
#[derive(Default)]
pub(super) struct CreditFileCache(Mutex<BTreeMap<Party, Arc<CreditFile>>>);

impl Node {
    /// Updates long credit files on every commit from now on, so that the first access is as fast as later ones.
    pub fn prefetch_credit_files(self: &Arc<Self>) {
        let weak = Arc::downgrade(self);
        self.on_commit(Box::new(move |committed: &CommitEvent| {
            let Some(node) = weak.upgrade() else { return };
            for subject in committed.subjects.iter().filter(|one| systems::is_sink(one)) {
                // On failure the file is read, or the error reported, on first access.
                warn_on_error("prefetch a credit file", node.credit.files.prefetch(&node, subject));
            }
        }));
    }
}

fn folded_records(files: &BTreeMap<Party, Arc<CreditFile>>) -> u64 {
    files.values().map(|file| file.count).sum()
}

impl CreditFileCache {
    fn prefetch(&self, node: &Node, subject: &Subject) -> Result<()> {
        let (Some(party), Some(head)) = (subject.owner(), node.head()) else {
            return Ok(());
        };
        let has_capacity = {
            let files = self.0.lock();
            // Half, or files would be prefetched only to displace each other.
            let has_room = files.len() < MAX_PREFETCHED && folded_records(&files) < MAX_CACHED_RECORDS / 2;
            has_room || files.contains_key(&party)
        };
        if has_capacity
            && node
                .entry(subject)?
                .is_some_and(|entry| entry.count >= SNAPSHOT_INTERVAL)
        {
            self.read(node, &party, head.height, &Cell::new(u64::MAX))?;
        }
        Ok(())
    }

    /// A party's file, read at least up to a height.
    fn read(&self, node: &Node, party: &Party, height: u64, budget: &Cell<u64>) -> Result<Arc<CreditFile>> {
        let mut files = self.0.lock();
        while files.len() >= MAX_CACHED || folded_records(&files) > MAX_CACHED_RECORDS {
            let others = files.iter().filter(|(other, _)| *other != party);
            let Some((&shortest, _)) = others.min_by_key(|(_, file)| file.count) else {
                break;
            };
            files.remove(&shortest);
        }
        let cached = match files.entry(*party) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(Arc::new(CreditFile::open(node, *party)?)),
        };
        if cached.is_outdated(node)? {
            *cached = Arc::new(CreditFile::new(*party));
        }
        if cached.height <= height {
            let file = Arc::make_mut(cached);
            file.catch_up(node, height, budget)?;
            file.save_snapshot(node, &credit_file(party));
        }
        Ok(Arc::clone(cached))
    }
}

/// A credit file folded up to some record.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct CreditFile {
    pub(super) profile: Profile,
    /// The number of records folded.
    count: u64,
    /// The height of the last folded record.
    height: u64,
    /// Referenced records that are not held locally, each with the subject that has it. Without them some deals are
    /// omitted.
    missing: BTreeMap<Hash, Subject>,
    /// The number of records in the stored snapshot.
    #[serde(skip)]
    kept: u64,
}

impl CreditFile {
    const fn new(party: Party) -> Self {
        Self {
            profile: Profile::new(party),
            count: 0,
            height: 0,
            missing: BTreeMap::new(),
            kept: 0,
        }
    }

    /// Loads the snapshot, or starts empty if there is none or it belongs to another ledger.
    fn open(node: &Node, party: Party) -> Result<Self> {
        let subject = credit_file(&party);
        let cached = node.snapshot(&subject, &code_hash()).unwrap_or_default();
        let Some(mut cached) = cached.and_then(|body| serde_json::from_str::<Self>(str::from_utf8(&body).ok()?).ok())
        else {
            return Ok(Self::new(party));
        };
        let last = node.history(&subject, cached.count.saturating_sub(1), 1)?;
        cached.kept = cached.count;
        let fits = last.first().is_some_and(|last| last.height == cached.height);
        Ok(if fits { cached } else { Self::new(party) })
    }

    /// Stores a snapshot if enough records are new. If that fails, they are replayed at the next start.
    fn save_snapshot(&mut self, node: &Node, subject: &Subject) {
        if self.count >= self.kept + SNAPSHOT_INTERVAL
            && let Ok(body) = serde_json::to_vec(self)
            && node.save_snapshot(subject, &code_hash(), &body).is_ok()
        {
            self.kept = self.count;
        }
    }

    /// Folds the remaining records up to a height, and fails with [`NodeError::Busy`] once `budget` records are folded.
    fn catch_up(&mut self, node: &Node, height: u64, budget: &Cell<u64>) -> Result<()> {
        let subject = credit_file(self.profile.party());
        loop {
            let page = node.history(&subject, self.count, PAGE_SIZE)?;
            let last = page.len() < PAGE_SIZE as usize;
            for stored in page {
                if stored.height > height {
                    return Ok(());
                }
                budget.set(budget.get().checked_sub(1).ok_or(NodeError::Busy)?);
                self.add(node, &stored)?;
            }
            if last {
                return Ok(());
            }
        }
    }

    fn add(&mut self, node: &Node, stored: &StoredRecord) -> Result<()> {
        let parse = |record: &Record| Payload::parse(record.kind(), record.body_json());
        let payload = parse(&stored.record).map_err(|violation| NodeError::damaged(LEDGER_FILE, violation))?;
        let committed = CommittedRecord {
            record: &stored.record,
            payload: &payload,
            height: stored.height,
            time: stored.time,
        };
        let lookup = |id: &Hash| parse(&node.record(id).ok().flatten()?.record).ok();
        let rules = if Profile::depends_on_rule_set(&payload) {
            node.rule_set_at(stored.height)?
        } else {
            RuleSet::NEWEST
        };
        if let Err(MissingRecord(id)) = self.profile.add_under(rules, &committed, lookup) {
            self.missing
                .extend(holding_subject(&committed).map(|holder| (id, holder)));
        }
        self.count += 1;
        self.height = stored.height;
        Ok(())
    }

    /// Whether a missing record has arrived since.
    fn is_outdated(&self, node: &Node) -> Result<bool> {
        for id in self.missing.keys() {
            if node.record(id)?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// The subject that has the record this one refers to: the contract, or the credit file of the order's creator.
fn holding_subject(committed: &CommittedRecord<'_>) -> Option<Subject> {
    let mut subjects = committed.record.subjects().iter();
    match committed.payload {
        Payload::SettlementAccepted(_) => subjects.find(|subject| subject.is_a(SubjectType::Contract)).cloned(),
        _ => {
            let order = subjects.find(|subject| subject.is_a(SubjectType::Order))?;
            Some(credit_file(&order.owner()?))
        }
    }
}

/// For each party; they are needed for the seller's score and again for the buyer's.
type Links = RefCell<BTreeMap<Party, Vec<Party>>>;

/// A view of all credit files at a block height.
pub(super) struct FilesAtHeight<'a> {
    node: &'a Node,
    height: u64,
    /// The scoring model of that block.
    pub(super) model: Model,
    /// The firm whose file is complete even on a light node.
    us: Party,
    /// How many more records may be folded.
    budget: Cell<u64>,
    /// On a light node only the files that concern our firm are held.
    light: bool,
    /// Subjects that were needed and are not held, each with the order in which it was needed.
    missing: RefCell<BTreeMap<Subject, usize>>,
    partners: Links,
    vouchers: Links,
    /// A read error from a callback that could not return it.
    error: RefCell<Option<NodeError>>,
}

impl<'a> FilesAtHeight<'a> {
    pub(super) fn new(node: &'a Node, height: u64, us: &Party, budget: u64) -> Result<Self> {
        Ok(Self {
            node,
            height,
            model: Model::under(node.rule_set_at(height)?),
            us: *us,
            budget: Cell::new(budget),
            light: node.is_light()?,
            missing: RefCell::default(),
            partners: Links::default(),
            vouchers: Links::default(),
            error: RefCell::default(),
        })
    }

    /// A party's file; an empty one if it has none.
    pub(super) fn file(&self, party: &Party) -> Result<Arc<CreditFile>> {
        let cache = &self.node.credit.files;
        let file = match cache.read(self.node, party, self.height, &self.budget)? {
            // The cached file is past this height and cannot be rewound, but its snapshot may be old enough.
            further if further.height > self.height => {
                let mut earlier = CreditFile::open(self.node, *party)?;
                if earlier.height > self.height || !earlier.missing.is_empty() {
                    earlier = CreditFile::new(*party);
                }
                earlier.catch_up(self.node, self.height, &self.budget)?;
                Arc::new(earlier)
            }
            file => file,
        };
        file.missing
            .values()
            .cloned()
            .for_each(|holder| self.mark_missing(holder));
        if self.light && file.count == 0 && *party != self.us {
            self.mark_missing(credit_file(party));
        }
        Ok(file)
    }

    fn mark_missing(&self, subject: Subject) {
        let mut missing = self.missing.borrow_mut();
        let next = missing.len();
        missing.entry(subject).or_insert(next);
    }

    /// The parties with which a party has settled trades.
    pub(super) fn partners(&self, party: &Party) -> Vec<Party> {
        self.links(&self.partners, party, || self.cached_partners(party))
    }

    /// The operators that vouch for a party as a trader.
    pub(super) fn vouchers(&self, party: &Party) -> Vec<Party> {
        if self.model == Model::One {
            return Vec::new();
        }
        let read = || self.node.vouchers(party, VouchedRole::Trader, self.height);
        self.links(&self.vouchers, party, read)
    }

    /// Reads a party's links once, and keeps an error for later.
    fn links(&self, known: &Links, party: &Party, read: impl FnOnce() -> Result<Vec<Party>>) -> Vec<Party> {
        if let Some(links) = known.borrow().get(party) {
            return links.clone();
        }
        if self.error.borrow().is_some() {
            return Vec::new();
        }
        let links = read().unwrap_or_else(|error| {
            self.error.borrow_mut().get_or_insert(error);
            Vec::new()
        });
        known.borrow_mut().insert(*party, links.clone());
        links
    }

    /// A score needs only the partners of other firms, so they are cached separately under the party; a long file is
    /// reopened only when it has grown.
    fn cached_partners(&self, party: &Party) -> Result<Vec<Party>> {
        let node = self.node;
        let key = Subject::party(party);
        let entry = node.entry(&credit_file(party))?;
        let Some(entry) = entry.filter(|entry| entry.count >= SNAPSHOT_INTERVAL && entry.changed <= self.height) else {
            return Ok(self.file(party)?.profile.partners());
        };
        let code = format!("{} {} {}", code_hash(), entry.count, entry.changed);
        let cached = node.snapshot(&key, &code).unwrap_or_default();
        if let Some(partners) = cached.and_then(|body| serde_json::from_slice(&body).ok()) {
            return Ok(partners);
        }
        let file = self.file(party)?;
        let partners = file.profile.partners();
        if file.missing.is_empty() && file.count == entry.count {
            // If storing fails, it is recomputed.
            warn_on_error(
                "save a credit snapshot",
                node.save_snapshot(&key, &code, json!(partners).to_string().as_bytes()),
            );
        }
        Ok(partners)
    }

    /// The missing subjects, in the order in which they were needed.
    pub(super) fn into_missing_subjects(self) -> Result<Vec<Subject>> {
        if let Some(error) = self.error.into_inner() {
            return Err(error);
        }
        let mut missing: Vec<(Subject, usize)> = self.missing.into_inner().into_iter().collect();
        missing.sort_unstable_by_key(|(_, place)| *place);
        Ok(missing.into_iter().map(|(subject, _)| subject).collect())
    }
}
