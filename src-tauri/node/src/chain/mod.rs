//! The stored chain and its current state: builds blocks, validates those of other nodes and commits decided ones. It
//! is independent of how blocks are decided.

mod cache_sizes;
#[cfg(test)]
mod cache_tests;
mod creations;
mod dry_run;
pub mod evidence;
pub mod execute;
mod hashing;
mod invalidation;
mod light_import;
mod members;
mod pending_state;
mod rule_sets;
mod snapshot;
mod state_cache;
mod validation;
mod voted;

pub use creations::awaiting_creation;
pub use invalidation::InvalidatedRecords;
pub use pending_state::{AwaitedConfirmation, PeerRecordVerdict, encode_violation};
pub use rule_sets::{RuleStatus, begin_with_newest};
pub use snapshot::Snapshot;

use crate::error::{NodeError, Result};
use crate::failpoint::{Failpoint, SavePoint};
use crate::store::{AppendLimits, HashedSubject, LEDGER_FILE, ParsedBlock, Store, Touch, TreeCache};
use crate::types::{Head, Outcome};
use execute::{BlockChanges, Candidate, ChangedSubject, Overlay, Transitions, renumber_created};
use hashing::hash_changed;
use ledger::index::UpdateBatch;
use ledger::{CommitCertificate, Genesis, Hash, Header, Record, Subject, Time, ValidatorSet, merkle};
use std::borrow::Borrow;
use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use systems::{Alliance, BlockContext, RuleSet};
use tracing::{debug, info};

/// Maximum records per block.
pub const MAX_BLOCK_RECORDS: usize = ledger::limits::BLOCK_RECORDS;
/// Maximum total size of a block's records, in bytes.
pub const MAX_BLOCK_BYTES: usize = ledger::limits::BLOCK_BYTES;

/// Number of blocks whose changes are buffered; a consumer further behind reads the ledger.
const MAX_RECENT_BLOCKS: usize = 8;

/// A built or validated block with its state changes, not yet written to disk.
pub struct PreparedBlock {
    pub header: Header,
    /// Its records, in order.
    pub records: Arc<Vec<Record>>,
    /// Sorted.
    touches: Vec<Touch>,
    /// Sorted by number.
    changed: Vec<(Subject, ChangedSubject)>,
    hashed: Vec<HashedSubject>,
    batch: UpdateBatch,
}

/// Why another node's block is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidBlock(pub String);

fn invalid_block(reason: impl Into<String>) -> InvalidBlock {
    InvalidBlock(reason.into())
}

/// The ledger and its state after the newest block.
pub struct Chain {
    pub store: Store,
    pub tree: TreeCache,
    pub genesis: Genesis,
    pub head: Option<Head>,
    /// Changes of the newest blocks, buffered until they are consumed.
    pub recent_changes: Vec<BlockChanges>,
    network: Hash,
    rules: RuleStatus,
    overlay: Overlay,
    /// The block time at which the cache of states is next halved.
    shrink_cache_at: Time,
    append_limits: AppendLimits,
    newest_subject: u64,
    next_record: u64,
    /// The validator set of the next block.
    validators: ValidatorSet,
    /// The validator set of the block after the next.
    next_validators: ValidatorSet,
    failpoint: Option<Failpoint>,
}

impl Chain {
    /// Opens a folder's ledger and rebuilds any derived state that a crash left behind.
    pub fn open(folder: &Path, failpoint: Option<Failpoint>) -> Result<Self> {
        let store = Store::open(folder)?;
        let genesis = store
            .genesis()?
            .ok_or_else(|| NodeError::NoLedger(PathBuf::from(folder)))?;
        let newest = store.newest_block(false)?;
        let newest_subject = store.newest_subject_number()?;
        let next = newest.map_or(0, |block| block.height) + 1;
        let validators = store
            .validators_at(next)?
            .unwrap_or_else(|| genesis.validators().clone());
        let mut chain = Self {
            tree: TreeCache::new(),
            network: genesis.network(),
            rules: RuleStatus::load(&store, next - 1)?,
            overlay: Overlay::new(newest_subject),
            shrink_cache_at: Time::MIN,
            append_limits: AppendLimits::default(),
            newest_subject,
            next_record: newest.map_or(0, |block| block.first + block.count),
            head: newest.map(|block| Head {
                height: block.height,
                block: block.id,
                time: block.time,
            }),
            recent_changes: Vec::new(),
            next_validators: validators.clone(),
            validators,
            genesis,
            store,
            failpoint,
        };
        if chain.store.light {
            chain.next_record = chain.store.next_record_number()?;
        } else {
            chain.recover_tree()?;
        }
        chain.next_validators = chain.load_next_validators()?;
        chain.limit_state_cache();
        Ok(chain)
    }

    /// The network id.
    pub const fn network(&self) -> &Hash {
        &self.network
    }

    /// The validator set of the next block.
    pub const fn validators(&self) -> &ValidatorSet {
        &self.validators
    }

    /// The validator set of the block after the next.
    pub const fn next_validators(&self) -> &ValidatorSet {
        &self.next_validators
    }

    /// The profile, validators and rule set that govern the next block.
    fn alliance(&self, rules: RuleSet) -> Alliance {
        Alliance {
            profile: self.genesis.profile(),
            validators: self.validators.clone(),
            rules,
        }
    }

    /// Whether a validator set change is pending.
    pub fn is_set_change_pending(&self) -> bool {
        self.next_validators != self.validators
    }

    /// The validator set at `height`, which is at most the next height.
    pub fn validators_of(&self, height: u64) -> Result<ValidatorSet> {
        let found = self.store.validators_at(height)?;
        Ok(found.unwrap_or_else(|| self.genesis.validators().clone()))
    }

    /// Height of the newest block, 0 before the first.
    pub fn height(&self) -> u64 {
        self.head.map_or(0, |head| head.height)
    }

    /// The number of stored records.
    pub const fn record_count(&self) -> u64 {
        self.next_record
    }

    /// Replays committed blocks that are not yet in the stored subject index.
    fn recover_tree(&mut self) -> Result<()> {
        let Some(head) = self.head else { return Ok(()) };
        let mut subjects = BTreeSet::new();
        for height in self.store.tree_height()? + 1..=head.height {
            let block = self.store.read_block_row(height)?;
            let block = block.ok_or_else(|| NodeError::damaged(LEDGER_FILE, format!("block {height} is missing")))?;
            for record in self.store.block_records(&block)? {
                subjects.extend(record.subjects().iter().cloned());
            }
        }
        let changes = subjects
            .iter()
            .map(|subject| self.stored_leaf(subject))
            .collect::<Result<Vec<_>, _>>()?;
        let batch = self.tree.compute_update(&self.store, &changes)?;
        self.tree.apply(batch, 0);
        let stored = self.store.block(head.height)?.map(|block| block.header.index_root);
        if stored != Some(self.tree.root(&self.store)?) {
            return Err(NodeError::damaged(
                LEDGER_FILE,
                "the subject index does not have the root of the newest block",
            ));
        }
        Ok(())
    }

    fn stored_leaf(&self, subject: &Subject) -> Result<(Hash, Hash)> {
        let missing = || NodeError::damaged(LEDGER_FILE, format!("subject {subject} is missing"));
        let row = self.store.subject(subject)?.ok_or_else(missing)?;
        let state = self.store.state_bytes(subject)?.ok_or_else(missing)?;
        Ok((subject.index_key(), row.index_value(Hash::of(&state)).hash()))
    }

    /// The validator set decided by the records up to the newest block.
    fn load_next_validators(&mut self) -> Result<ValidatorSet> {
        let entry = self.overlay.committed_entry(&self.store, &Subject::validators())?;
        let decided = entry.and_then(|entry| systems::alliance::decided_validator_set(&entry.state));
        Ok(decided.unwrap_or_else(|| self.validators.clone()))
    }

    /// The time of a block built now: later than the newest block's.
    pub fn next_block_time(&self, now: Time) -> Time {
        self.head.map_or(now, |head| now.max(head.time.plus_millis(1)))
    }

    /// Builds a block from all the candidates that the rules allow; none if they allow none and `empty` is false.
    /// Nothing is stored.
    pub fn build<C: Borrow<Candidate>>(
        &mut self,
        rules: RuleSet,
        time: Time,
        candidates: &[C],
        empty: bool,
    ) -> Result<(Vec<Outcome>, Option<PreparedBlock>)> {
        // Use one transaction; otherwise each read would lock and unlock the file.
        let owns_transaction = !self.store.in_transaction();
        if owns_transaction {
            self.store.begin()?;
        }
        self.overlay.transitions = Transitions::InPlace;
        let mut built = self.execute(rules, time, candidates, empty);
        if self.overlay.transitions == Transitions::Interrupted {
            // The second pass copies, so that many such records cost no more than one.
            self.overlay.discard(self.newest_subject);
            built = self.execute(rules, time, candidates, empty);
        }
        self.overlay.discard(self.newest_subject);
        if owns_transaction {
            self.store.roll_back()?;
        }
        built
    }

    fn execute<C: Borrow<Candidate>>(
        &mut self,
        rules: RuleSet,
        time: Time,
        candidates: &[C],
        empty: bool,
    ) -> Result<(Vec<Outcome>, Option<PreparedBlock>)> {
        let alliance = self.alliance(rules);
        let at = BlockContext {
            height: self.height() + 1,
            time,
            alliance: &alliance,
        };
        let mut outcomes = Vec::with_capacity(candidates.len());
        let mut records = Vec::with_capacity(candidates.len());
        let mut touches = Vec::new();
        let mut places = HashMap::with_capacity_and_hasher(candidates.len(), lru::DefaultHasher::default());
        let ids = candidates.iter().map(|candidate| candidate.borrow().record.id());
        let known = self.store.record_numbers_by_id(ids)?;
        for candidate in candidates.iter().map(Borrow::borrow) {
            let id = candidate.record.id();
            if let Some(index) = places.get(&id) {
                outcomes.push(Outcome::Confirmed {
                    height: at.height,
                    index: *index,
                });
                continue;
            }
            if let Some(number) = known.get(&id) {
                outcomes.push(self.confirmed_outcome(*number)?);
                continue;
            }
            match self.overlay.apply_record(&self.store, &self.network, &at, candidate)? {
                Ok(touched) => {
                    let index = u32::try_from(records.len()).unwrap_or(u32::MAX);
                    places.insert(id, index);
                    let record = self.next_record + u64::from(index);
                    let touch = |(subject, place)| Touch { subject, place, record };
                    touches.extend(touched.into_iter().map(touch));
                    records.push(candidate.record.clone());
                    outcomes.push(Outcome::Confirmed {
                        height: at.height,
                        index,
                    });
                }
                Err(_) if self.overlay.transitions == Transitions::Interrupted => return Ok((outcomes, None)),
                Err(violation) => outcomes.push(Outcome::Refused(violation)),
            }
        }
        if records.is_empty() && !empty {
            return Ok((outcomes, None));
        }
        let prepared = self.prepare(&at, records, touches)?;
        Ok((outcomes, Some(prepared)))
    }

    fn prepare(
        &mut self,
        at: &BlockContext<'_>,
        records: Vec<Record>,
        mut touches: Vec<Touch>,
    ) -> Result<PreparedBlock> {
        let mut changed = self.overlay.take_changed(self.newest_subject);
        renumber_created(self.newest_subject, &mut changed, &mut touches);
        touches.sort_unstable();
        let hashed = hash_changed(&mut changed);
        let changes: Vec<(Hash, Hash)> = hashed.iter().map(|hashed| (hashed.key, hashed.value)).collect();
        let batch = self.tree.compute_update(&self.store, &changes)?;
        let leaves: Vec<Hash> = records.iter().map(Record::leaf).collect();
        let header = Header {
            height: at.height,
            history_root: self.store.history_root(at.height - 1)?,
            index_root: batch.root,
            network: self.network,
            next_validators: self.next_validators.hash(),
            previous: self.head.map_or(self.network, |head| head.block),
            records_count: u64::try_from(records.len()).unwrap_or(u64::MAX),
            records_root: merkle::root(&leaves),
            rules: at.alliance.rules.hash(),
            time: at.time,
            validators: at.alliance.validators.hash(),
        };
        Ok(PreparedBlock {
            header,
            records: Arc::new(records),
            touches,
            changed,
            hashed,
            batch,
        })
    }

    /// Stores a block, in one transaction with its certificate if there is one.
    pub fn commit(&mut self, prepared: PreparedBlock, certificate: Option<&CommitCertificate>) -> Result<()> {
        if !self.store.in_transaction() {
            self.store.begin()?;
        }
        self.shrink_state_cache(prepared.header.time);
        let written = self.write_block(&prepared, certificate);
        let PreparedBlock {
            header,
            records,
            changed,
            batch,
            ..
        } = prepared;
        self.tree.apply(batch, header.records_count);
        let outcome = written.and_then(|()| {
            let due = self.tree.is_flush_due();
            if due {
                self.tree.flush(&self.store, header.height)?;
            }
            self.hit_failpoint(SavePoint::BeforeBlock);
            self.store.commit()?;
            Ok(due)
        });
        match outcome {
            // On failure, an empty cache reloads the last good tree and recovery replays the rest.
            Err(error) => {
                self.tree = TreeCache::new();
                self.store.roll_back()?;
                self.recover_tree()?;
                return Err(error);
            }
            Ok(true) => self.tree.mark_flushed(),
            Ok(false) => {}
        }
        self.hit_failpoint(SavePoint::AfterBlock);
        self.apply_committed(&header, records, changed)
    }

    fn write_block(&self, prepared: &PreparedBlock, certificate: Option<&CommitCertificate>) -> Result<()> {
        let header = &prepared.header;
        self.store
            .insert_decided(&header.id(), self.next_record, &prepared.records)?;
        let changed = prepared.changed.iter().zip(&prepared.hashed);
        let changed = Vec::from_iter(changed.map(|((subject, changed), hashed)| (subject, &changed.next.row, hashed)));
        self.store
            .save_changes(self.newest_subject, &changed, &prepared.touches, self.append_limits)?;
        self.store.insert_block(header, self.next_record, certificate)?;
        self.store.append_history(header.height, &header.id())?;
        if header.next_validators != header.validators {
            self.store.save_validators(header.height + 1, &self.next_validators)?;
        }
        self.rule_switch_in(header)
            .map_or(Ok(()), |set| self.save_switch(set))?;
        self.store.clear_committed(prepared.records.iter().map(Record::id))
    }

    /// Updates the in-memory state after the block is on disk, and buffers its changes for consumers.
    fn apply_committed(
        &mut self,
        header: &Header,
        records: Arc<Vec<Record>>,
        changed: Vec<(Subject, ChangedSubject)>,
    ) -> Result<()> {
        if self.recent_changes.len() >= MAX_RECENT_BLOCKS {
            self.recent_changes.clear();
        }
        let highest_subject = changed.iter().map(|(_, changed)| changed.next.row.number).max();
        self.newest_subject = self.newest_subject.max(highest_subject.unwrap_or(0));
        let validators_changed = changed.iter().any(|(subject, _)| *subject == Subject::validators());
        self.recent_changes.push(BlockChanges {
            height: header.height,
            time: header.time,
            touched: self.overlay.commit(changed, self.newest_subject),
            parsed: ParsedBlock {
                first: self.next_record,
                records,
            },
        });
        debug!(
            height = header.height,
            records = header.records_count,
            "committed block"
        );
        self.next_record += header.records_count;
        let switched = self.rule_switch_in(header).is_some();
        self.head = Some(Head {
            height: header.height,
            block: header.id(),
            time: header.time,
        });
        if header.next_validators != header.validators {
            self.validators = self.next_validators.clone();
            self.limit_state_cache();
            info!(
                from_height = header.height + 1,
                validators = self.validators.validators().len(),
                "validator set changed"
            );
        }
        if switched {
            self.reload_rules()?;
            info!(height = header.height, rules = %header.rules, "rule set in force");
        }
        if validators_changed {
            self.next_validators = self.load_next_validators()?;
        }
        Ok(())
    }

    /// The outcome, with height and index, of the confirmed record with this number.
    pub fn confirmed_outcome(&self, number: u64) -> Result<Outcome> {
        let (block, index) = self.store.position_of(number)?;
        Ok(Outcome::Confirmed {
            height: block.height,
            index,
        })
    }

    /// Flushes the cached subject index and merges the appended changes; called when idle and before shutdown.
    pub fn flush(&mut self) -> Result<()> {
        let has_work = self.tree.is_dirty() || self.store.count_changes()? > 0;
        let Some(head) = self.head.filter(|_| has_work) else {
            return Ok(());
        };
        let transaction = self.store.connection.unchecked_transaction()?;
        self.tree.flush(&self.store, head.height)?;
        self.store.merge_changes()?;
        transaction.commit()?;
        self.tree.mark_flushed();
        Ok(())
    }

    /// Calls the failpoint hook, if any.
    pub fn hit_failpoint(&self, point: SavePoint) {
        if let Some(failpoint) = &self.failpoint {
            failpoint(point);
        }
    }
}
