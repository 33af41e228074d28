//! Brings archived deals into the alliance when they are needed. The copies go to the validators straight from the
//! archive, and the record that needs them waits in the outbox, so a restart has nothing to resume.

use crate::chain::execute::node_violation;
use crate::error::{NodeError, Result};
use crate::runtime::node::Node;
use crate::store::Store;
use crate::store::archive::{Archive, ArchivedRecord};
use ledger::{Hash, Record, Subject};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use systems::brought::is_of_deal;
use systems::{HasSubjectType, SubjectType, Violation};

/// Copies that are under way at a time.
const BATCH_RECORDS: usize = 200;
/// How long a request for evidence waits for its deal.
const EVIDENCE_PATIENCE: Duration = Duration::from_secs(20);

impl Node {
    /// Like [`Node::read`], with the archive's records and states.
    pub(crate) fn read_with_archive<T>(&self, operation: impl FnOnce(&Store) -> Result<T>) -> Result<T> {
        self.read(|store| store.with_archive(|| operation(store)))
    }

    fn read_archive<T: Default>(&self, operation: impl FnOnce(&Archive, &Store) -> Result<T>) -> Result<T> {
        self.read_with_archive(|store| match store.shown_archive() {
            Some(archive) => store.pinned(|| operation(archive, store)),
            None => Ok(T::default()),
        })
    }

    /// Up to `limit` records of the archive, from position `from`.
    pub fn archived_records(&self, from: u64, limit: u32) -> Result<Vec<ArchivedRecord>> {
        self.read_archive(|archive, _| archive.records(from, limit))
    }

    /// The number of finished deals that the validators do not have.
    pub fn archived_deals(&self) -> Result<usize> {
        self.read_archive(|archive, store| Ok(archive.unbrought_deals(store, None)?.len()))
    }

    /// Whether a subject is part of a finished deal that the validators do not have.
    pub fn is_archived(&self, subject: &Subject) -> Result<bool> {
        self.read_archive(|archive, store| {
            Ok(is_of_deal(subject) && !archive.unbrought_deals(store, Some(subject))?.is_empty())
        })
    }

    /// The number of finished deals that a record would bring to the validators.
    pub fn deals_brought_by(&self, record: &Record) -> Result<usize> {
        self.read_archive(|archive, store| Ok(archive.deals_before(store, record)?.len()))
    }

    /// Starts to submit the deals of a subject, or all. Returns false if the rules no longer take them.
    pub fn bring_deals(&self, subject: Option<&Subject>) -> Result<bool> {
        self.read_archive(|archive, store| {
            let can_bring = archive.can_bring(store)?;
            if can_bring {
                self.shared
                    .wanted_deals
                    .lock()
                    .extend(archive.unbrought_deals(store, subject)?);
            }
            Ok(can_bring)
        })
    }

    /// Only validators can prove a subject.
    pub(crate) fn bring_for_evidence(&self, subject: &Subject) -> Result<()> {
        let started = Instant::now();
        while self.is_archived(subject)? {
            if !self.bring_deals(Some(subject))? {
                return Err(NodeError::NotAttested);
            }
            if self.proof_provider().is_none() || started.elapsed() > EVIDENCE_PATIENCE {
                return Err(NodeError::Unreachable);
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        Ok(())
    }

    /// The outbox records that wait for archived deals, which are wanted from now on.
    pub(crate) fn awaiting_deals(&self, outbox: &[Record]) -> Result<BTreeSet<Hash>> {
        self.read_archive(|archive, store| {
            let mut waiting = BTreeSet::new();
            for record in outbox {
                let deals = archive.deals_before(store, record)?;
                // Another firm's record, from direct exchange, must not make us disclose anything.
                if !deals.is_empty() && archive.firm()? == Some(*record.party()) && archive.can_bring(store)? {
                    waiting.insert(record.id());
                    self.shared.wanted_deals.lock().extend(deals);
                }
            }
            Ok(waiting)
        })
    }

    /// The next copies of the wanted deals.
    pub(crate) fn copies_to_submit(&self) -> Result<Vec<Record>> {
        self.read_archive(|archive, store| {
            let mut wanted = self.shared.wanted_deals.lock();
            let copies = archive.missing_records(store, &wanted, BATCH_RECORDS)?;
            if copies.is_empty() {
                wanted.clear();
            }
            Ok(copies)
        })
    }

    /// A violation if the record builds on a deal that can no longer be brought.
    pub(crate) fn check_deals(&self, record: &Record) -> Result<Result<(), Violation>> {
        if self.read_archive(|archive, store| Ok(!archive.can_bring(store)?))? {
            for subject in record.subjects().iter().chain(record.reads()) {
                if !subject.is_a(SubjectType::Notes) && self.is_archived(subject)? {
                    return Ok(Err(node_violation("move.archive-closed", "", subject.as_str())));
                }
            }
        }
        Ok(Ok(()))
    }
}
