//! The read-only queries of [`Node`], which run concurrently with writes.

use crate::chain::AwaitedConfirmation;
use crate::chain::evidence::EvidenceDraft;
use crate::error::{NodeError, Result, warn_on_error};
use crate::inputs::{self, Input};
use crate::model::ReadModel;
use crate::runtime::node::Node;
use crate::stamp::StampTerms;
use crate::store::{Store, StoredBlock, StoredRecord};
use crate::views::{RowPage, RowQuery, Tables};
use ledger::{CommitCertificate, Hash, Header, InclusionProof, Opening, Record, Subject, Time, ValidatorSet};
use std::collections::BTreeMap;
use systems::{Entry, Violation};

impl Node {
    /// What a stamp must satisfy; `None` unless the network is known to be open.
    pub fn stamp_terms(&self) -> Result<Option<StampTerms>> {
        let known = self.read(Store::difficulty)?.zip(self.head());
        Ok(known.map(|(difficulty, head)| StampTerms {
            network: self.network(),
            difficulty,
            time: head.time,
        }))
    }

    /// Validates records in order as in the next block; nothing is stored.
    pub fn check(&self, records: &[Record]) -> Result<Vec<Result<(), Violation>>> {
        let candidates = self.planned().candidates(records);
        let outcomes = self.with_driver(move |driver| driver.check(&candidates))?;
        let outcomes = outcomes.into_iter().skip(self.planned().records().len()).zip(records);
        outcomes
            .map(|(outcome, record)| Ok(outcome.and(self.check_deals(record)?)))
            .collect()
    }

    /// A subject's confirmed state.
    pub fn entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        self.read(|store| store.cached_entry(subject))
    }

    /// The confirmed states of several subjects, in their order and far faster than one by one.
    pub fn entries(&self, subjects: &[Subject]) -> Result<Vec<Option<Entry>>> {
        self.read_pinned(|store| {
            let entry = |subject| Ok(store.subject(subject)?.map(|row| row.entry));
            subjects.iter().map(entry).collect()
        })
    }

    /// Whether a subject has a newer state that this program cannot read, so that [`Node::entry`] is out of date.
    pub fn needs_newer_version(&self, subject: &Subject) -> Result<bool> {
        self.read(|store| store.needs_newer_version(subject))
    }

    /// A subject's state once the outbox is confirmed.
    pub fn pending_entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        if !self.planned().is_empty() {
            let changed = self.planned_entries()?.get(subject).cloned();
            return Ok(self
                .entry(subject)?
                .into_iter()
                .chain(changed)
                .max_by_key(|entry| entry.count));
        }
        if self.read(Store::pending_count)? == 0 {
            return self.entry(subject);
        }
        inputs::note(|| Input::subject(subject));
        let subject = subject.clone();
        self.with_driver(move |driver| driver.pending_entry(&subject))
    }

    /// As [`Node::pending_entry`], for all subjects that the outbox writes, plus those proved by evidence. Empty if the
    /// outbox is.
    pub fn pending_entries(&self) -> Result<BTreeMap<Subject, Entry>> {
        if !self.planned().is_empty() {
            return self.planned_entries().cloned();
        }
        if self.read(Store::pending_count)? == 0 {
            return Ok(BTreeMap::new());
        }
        self.with_driver(|driver| {
            let now = driver.wall_time();
            driver.chain.pending_entries(now)
        })
    }

    /// Whether a record of the outbox writes a subject.
    pub fn outbox_writes(&self, subject: &Subject) -> Result<bool> {
        let stored = self.read(Store::pending_records)?;
        let mut records = stored.iter().chain(self.planned().records());
        Ok(records.any(|record| record.subjects().contains(subject)))
    }

    /// A subject's state as evidence has proved it for the records of the outbox. `None` if the outbox is empty.
    pub fn proved_entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        if self.read(Store::pending_count)? == 0 {
            return Ok(None);
        }
        let subject = subject.clone();
        self.with_driver(move |driver| driver.chain.proved_entry(&subject))
    }

    fn planned_entries(&self) -> Result<&BTreeMap<Subject, Entry>> {
        self.planned().entries(|candidates| {
            self.with_driver(move |driver| {
                let now = driver.wall_time();
                driver.chain.planned_entries(now, &candidates)
            })
        })
    }

    /// Queries the views as they will be once the outbox is confirmed; the rows that it changes are marked `pending`.
    pub fn with_outbox<T>(&self, query: impl FnOnce(&Tables<'_>) -> Result<T>) -> Result<T> {
        let outbox = self.outbox()?;
        let after = self.shown_pending_entries()?;
        self.read_with_archive(|ledger| self.views.with_outbox(ledger, &outbox, &after, query))
    }

    /// Like [`Self::with_outbox`], with the rows that have left the outbox and are still being indexed. It waits for
    /// them, so neither a commit listener nor another query may call it.
    pub fn with_current_outbox<T>(&self, query: impl FnOnce(&Tables<'_>) -> Result<T>) -> Result<T> {
        let outbox = self.outbox()?;
        let after = self.shown_pending_entries()?;
        let wait = || self.wait_for_views();
        self.read_with_archive(|ledger| self.views.with_current_outbox(ledger, &outbox, &after, wait, query))
    }

    fn shown_pending_entries(&self) -> Result<BTreeMap<Subject, Entry>> {
        match self.pending_entries() {
            // A node that has stopped validates nothing, and still shows what is confirmed.
            Err(_) if self.halt_reason().is_some() => Ok(BTreeMap::new()),
            entries => entries,
        }
    }

    /// Queries the views without the outbox.
    pub fn with_confirmed<T>(&self, query: impl FnOnce(&Tables<'_>) -> Result<T>) -> Result<T> {
        self.views.with_confirmed(query)
    }

    /// A page of a table with the outbox applied, in a time that does not grow with the table.
    pub fn page(&self, query: &RowQuery) -> Result<RowPage> {
        // On a full disk the page is only slower.
        warn_on_error("index a sort order", self.views.index_order(query));
        self.with_outbox(|tables| tables.rows(query))
    }

    /// Like [`Self::page`], through [`Self::with_current_outbox`].
    pub fn current_page(&self, query: &RowQuery) -> Result<RowPage> {
        warn_on_error("index a sort order", self.views.index_order(query));
        self.with_current_outbox(|tables| tables.rows(query))
    }

    /// The read model, which may be out of date; `workspace::read_model` keeps it current.
    #[must_use]
    pub fn read_model(&self) -> ReadModel<'_> {
        ReadModel(&self.views)
    }

    /// Outbox records made on behalf of a party that can confirm them and has not yet.
    pub fn awaited_confirmations(&self) -> Result<BTreeMap<Hash, AwaitedConfirmation>> {
        if self.read(Store::pending_count)? == 0 {
            return Ok(BTreeMap::new());
        }
        self.with_driver(|driver| {
            let now = driver.wall_time();
            driver.chain.awaited_confirmations(now)
        })
    }

    /// A confirmed record.
    pub fn record(&self, id: &Hash) -> Result<Option<StoredRecord>> {
        self.read_with_archive(|store| {
            let number = store.record_number(id)?;
            if number.is_none() {
                inputs::note(|| Input::ANY_SUBJECT);
            }
            number.map(|number| store.stored_record(number)).transpose()
        })
    }

    /// The record that follows one in its block. Only for a node that holds whole blocks.
    pub fn next_in_block(&self, record: &StoredRecord) -> Result<Option<StoredRecord>> {
        self.read(|store| {
            let next = u64::from(record.index) + 1;
            let block = store.read_block_row(record.height)?.filter(|block| next < block.count);
            block.map(|block| store.stored_record(block.first + next)).transpose()
        })
    }

    /// The height and block index of a confirmed record.
    pub fn record_position(&self, id: &Hash) -> Result<Option<(u64, u32)>> {
        self.read_with_archive(|store| {
            let Some(number) = store.record_number(id)? else {
                return Ok(None);
            };
            if store.shown_archive().is_some() {
                return store
                    .stored_record(number)
                    .map(|stored| Some((stored.height, stored.index)));
            }
            let (block, index) = store.position_of(number)?;
            Ok(Some((block.height, index)))
        })
    }

    /// A subject's records, starting at position `from` (0 is the oldest).
    pub fn history(&self, subject: &Subject, from: u64, limit: u32) -> Result<Vec<StoredRecord>> {
        self.read(|store| store.cached_history(subject, from, limit))
    }

    /// The confirmed record that created a subject: its first, unless that is void and the number was used again.
    pub fn creation(&self, subject: &Subject) -> Result<Option<StoredRecord>> {
        let Some(first) = self.history(subject, 0, 1)?.pop() else {
            return Ok(None);
        };
        match systems::shared::void::void_subject(first.record.party(), &first.record.id()) {
            Ok(void) if self.entry(&void)?.is_some() => {
                let mut all = self.history(subject, 1, u32::MAX)?.into_iter();
                let again = all.rfind(|stored| systems::shared::corrections::creates(&stored.record, subject));
                Ok(again.or(Some(first)))
            }
            _ => Ok(Some(first)),
        }
    }

    /// All of a subject's records of these kinds, oldest first. The others are not parsed.
    pub fn history_of_kinds(&self, subject: &Subject, kinds: &[systems::KindId]) -> Result<Vec<StoredRecord>> {
        self.history_of_kinds_from(subject, kinds, 0)
    }

    /// Like [`Node::history_of_kinds`], without the first `start` records of the history.
    pub fn history_of_kinds_from(
        &self,
        subject: &Subject,
        kinds: &[systems::KindId],
        start: u64,
    ) -> Result<Vec<StoredRecord>> {
        self.read_pinned(|store| store.history_of_kinds(subject, kinds, start))
    }

    /// The confirmed entries of several subjects, each with its records, oldest first. Records that were signed together
    /// are stored together, so this reads far less than [`Node::history`] for each.
    pub fn histories(&self, subjects: &[Subject]) -> Result<BTreeMap<Subject, (Entry, Vec<StoredRecord>)>> {
        self.read_pinned(|store| {
            let mut found = Vec::new();
            let mut all = Vec::new();
            for subject in subjects {
                let Some(row) = store.subject(subject)? else { continue };
                let count = u32::try_from(row.entry.count).unwrap_or(u32::MAX);
                let numbers = store.record_numbers(row.number, 0, count)?;
                all.extend_from_slice(&numbers);
                found.push((subject, row.entry, numbers));
            }
            all.sort_unstable();
            all.dedup();
            let records = store.stored_records(&all)?;
            let record = |number: &u64| records.get(all.binary_search(number).ok()?).cloned();
            let histories = found.into_iter().map(|(subject, entry, numbers)| {
                let history: Vec<StoredRecord> = numbers.iter().filter_map(record).collect();
                (subject.clone(), (entry, history))
            });
            Ok(histories.collect())
        })
    }

    /// The block at a height, without its records.
    pub fn block(&self, height: u64) -> Result<Option<StoredBlock>> {
        self.read(|store| store.block(height))
    }

    /// Blocks below a height, newest first.
    pub fn blocks(&self, below: Option<u64>, limit: u32) -> Result<Vec<StoredBlock>> {
        self.read(|store| store.blocks(below, limit))
    }

    /// Records witnessed in `[from, to)`, or in one block, newest first, with their total count.
    pub fn records_between(
        &self,
        from: Option<Time>,
        to: Option<Time>,
        height: Option<u64>,
        offset: u64,
        limit: u32,
    ) -> Result<(Vec<StoredRecord>, u64)> {
        self.read(|store| {
            if store.light {
                let (numbers, total) = store.positioned_between(from, to, height, offset, limit)?;
                return Ok((store.stored_records(&numbers)?, total));
            }
            let (first, end) = store.numbers_between(from, to, height)?;
            let total = end.saturating_sub(first);
            let top = end.saturating_sub(offset.min(total));
            let bottom = top.saturating_sub(u64::from(limit)).max(first);
            let mut found = store.stored_records(&(bottom..top).collect::<Vec<_>>())?;
            found.reverse();
            Ok((found, total))
        })
    }

    /// Calls `each` with the records that are confirmed now, oldest first. Only a page of them is in memory.
    ///
    /// # Errors
    /// On storage errors, or the first error of `each`.
    pub fn for_each_record<E: From<NodeError>>(
        &self,
        mut each: impl FnMut(StoredRecord) -> Result<(), E>,
    ) -> Result<(), E> {
        const PAGE_RECORDS: usize = 500;
        let numbers: Vec<u64> = self.read(|store| {
            if store.light {
                let (newest_first, _) = store.positioned_between(None, None, None, 0, u32::MAX)?;
                return Ok(newest_first.into_iter().rev().collect());
            }
            let (first, end) = store.numbers_between(None, None, None)?;
            Ok((first..end).collect())
        })?;
        for page in numbers.chunks(PAGE_RECORDS) {
            for stored in self.read(|store| store.stored_records(page))? {
                each(stored)?;
            }
        }
        Ok(())
    }

    /// The validator set at a height, according to the stored blocks.
    pub fn validators_of(&self, height: u64) -> Result<ValidatorSet> {
        let found = self.read(|store| store.validators_at(height))?;
        Ok(found.unwrap_or_else(|| self.genesis().validators().clone()))
    }

    /// Up to `limit` of the stored subjects of the scheme `alliance`; it needs no views.
    pub fn governance_subjects(&self, limit: u32) -> Result<Vec<Subject>> {
        self.read(|store| store.governance_subjects(limit))
    }

    /// The pending records, oldest first, and then those that this handle [plans](Self::with_planned).
    pub fn outbox(&self) -> Result<Vec<Record>> {
        let mut records = self.read(Store::pending_records)?;
        records.extend_from_slice(self.planned().records());
        Ok(records)
    }

    /// The pending records that do not wait for private fields to be stored, oldest first.
    pub(crate) fn submittable(&self) -> Result<Vec<Record>> {
        Ok(self.without_held(self.read(Store::pending_records)?))
    }

    /// Leaves out those records of the outbox that wait for private fields to be stored, for a subject's creation, or for
    /// archived deals.
    pub(crate) fn without_held(&self, mut outbox: Vec<Record>) -> Vec<Record> {
        if let Some(gate) = self.shared.active_gate() {
            // After a read error all wait for the next round.
            let uncreated = self.read(|store| crate::chain::awaiting_creation(store, &outbox));
            let (Ok(mut waiting), Ok(unbrought)) = (uncreated, self.awaiting_deals(&outbox)) else {
                return Vec::new();
            };
            waiting.extend(unbrought);
            let held = crate::runtime::hold::held_records(gate, &outbox, &waiting);
            outbox.retain(|record| !held.contains(&record.id()));
        }
        outbox
    }

    /// The evidence about a subject, as canonical bytes; for an unknown subject, a proof of absence.
    ///
    /// # Errors
    /// On storage errors, or if nothing has been confirmed yet.
    pub fn evidence(&self, subject: &Subject, openings: Vec<Opening>) -> Result<Vec<u8>> {
        if self.is_light()? {
            self.bring_for_evidence(subject)?;
            // Only full nodes have proofs against the newest header; offline, use cached evidence, which shows its own
            // age.
            return match self
                .proof_provider()
                .map(|provider| provider.evidence(subject, openings.clone()))
            {
                None | Some(Err(NodeError::Unreachable | NodeError::Unknown(_))) => {
                    self.current_cached_evidence(subject, openings)
                }
                Some(answered) => answered,
            };
        }
        let draft = self.with_snapshot(
            |driver| driver.halt,
            |snapshot, halt| EvidenceDraft::of_history(snapshot, halt, subject),
        )?;
        self.read(|store| draft.finish(store, self.genesis(), openings))
    }

    /// A record's inclusion proof, with its block's header and certificate.
    pub fn inclusion_proof(&self, id: &Hash) -> Result<Option<(InclusionProof, Header, CommitCertificate)>> {
        self.read(|store| {
            let Some(number) = store.record_number(id)? else {
                return Ok(None);
            };
            let (block, index) = store.position_of(number)?;
            let stored = store.block(block.height)?;
            let proof = match store.record_position(number)? {
                Some(place) => stored.as_ref().map(|stored| InclusionProof {
                    index: place.index,
                    count: stored.header.records_count,
                    path: place.path,
                }),
                None => {
                    let leaves = store.leaves(block.first, block.count)?;
                    ledger::merkle::prove(&leaves, usize::try_from(index).unwrap_or(usize::MAX))
                }
            };
            Ok(proof
                .zip(stored)
                .and_then(|(proof, stored)| Some((proof, stored.header, stored.certificate?))))
        })
    }

    /// Brings the days in the views into the firm's time zone.
    pub fn follow_firm_zone(&self) -> Result<()> {
        self.read_with_archive(|ledger| self.views.follow_firm_zone(ledger))
    }
}
