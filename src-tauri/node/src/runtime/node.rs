//! [`Node`], the public interface to a ledger: start, stop, submit and read.

use super::readers::PinnedReader;
use crate::bft::message::{DecidedBlock, PeerMessage};
use crate::clock::Clock;
use crate::error::{Halt, NodeError, Result};
use crate::failpoint::Failpoint;
use crate::folder::DataFolder;
use crate::light::evidence_cache::EvidenceCache;
use crate::planned::PlannedRecords;
use crate::reading::ReaderIndex;
use crate::runtime::clock_check::ClockCheck;
use crate::runtime::credit_reports::CreditCache;
use crate::runtime::driver::{Driver, DriverConfig};
use crate::runtime::offline_evidence::reload_proved_states;
use crate::runtime::receipt::{BatchTicket, SubmitResult, Ticket};
use crate::runtime::retry::RetryQueue;
use crate::runtime::waiters::ReceiptWaiters;
use crate::runtime::workers::{
    Broadcast, DeferredReply, Origin, ProofProvider, SharedState, Submission, WorkItem, Writer, checkpoint_loop,
    into_submission, publish_status, verify_loop,
};
use crate::store::{SharedHashes, Store};
use crate::types::{CommitEvent, Head};
use crate::views::{RowPage, RowQuery, Views};
use consensus::Timeouts;
use ledger::{Anchor, Genesis, Hash, PublicKey, Record, SecretKey, Subject};
use parking_lot::Mutex;
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel, sync_channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use systems::view::Row;
use tracing::info;

/// The options for opening a node.
pub struct Options {
    /// The validator's key, if there is one here.
    pub vote_key: Option<SecretKey>,
    /// The source of wall-clock time.
    pub clock: Arc<dyn Clock>,
    /// Hook called before and after each save.
    pub failpoint: Option<Failpoint>,
    /// Whether to maintain the views and search index; a headless validator does not need them.
    pub views: bool,
    /// The consensus step timeouts.
    pub timeouts: Timeouts,
    /// Follow even a sole validator, because it runs on another machine.
    pub follow_only: bool,
}

impl Options {
    /// The default options, with views enabled.
    #[must_use]
    pub fn new(vote: Option<SecretKey>, clock: Arc<dyn Clock>) -> Self {
        Self {
            vote_key: vote,
            clock,
            failpoint: None,
            views: true,
            timeouts: Timeouts::default(),
            follow_only: false,
        }
    }

    fn into_driver_config(self, folder: PathBuf) -> DriverConfig {
        DriverConfig {
            folder,
            vote_key: self.vote_key.map(Arc::new),
            clock: self.clock,
            failpoint: self.failpoint,
            timeouts: self.timeouts,
            follow_only: self.follow_only,
        }
    }
}

/// Maximum records awaiting signature verification; further remote ones are refused.
const MAX_BACKLOG: usize = 32_768;

/// A handle onto an open ledger. It can be shared between threads; closing it waits for work in progress.
pub struct Node {
    pub(super) running: Arc<RunningNode>,
    pub(super) planned: PlannedRecords,
    pub(super) pinned: Option<Arc<PinnedReader>>,
}

impl Deref for Node {
    type Target = RunningNode;

    fn deref(&self) -> &RunningNode {
        &self.running
    }
}

/// What all handles of a [`Node`] share: the ledger's stores and worker threads.
pub struct RunningNode {
    pub(crate) folder: PathBuf,
    genesis: Genesis,
    /// The hash of the genesis, which every new record needs.
    network: Hash,
    submissions: Mutex<Option<Sender<Submission>>>,
    work: SyncSender<WorkItem>,
    pub(crate) shared: Arc<SharedState>,
    pub(super) readers: Mutex<Vec<Store>>,
    pub(super) reader_hashes: SharedHashes,
    pub(crate) views: Arc<Views>,
    pub(super) credit: CreditCache,
    has_views: bool,
    evidence_cache: EvidenceCache,
    pub(crate) reader_index: Arc<ReaderIndex>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(super) clock_check: Arc<ClockCheck>,
    backlog: Arc<AtomicUsize>,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

impl Node {
    /// Creates a ledger in a folder that has none, and opens it.
    ///
    /// # Errors
    /// [`NodeError::LedgerExists`], or it cannot be written.
    pub fn create(folder: &DataFolder, genesis: &Genesis, vote: SecretKey, clock: Arc<dyn Clock>) -> Result<Self> {
        Driver::create(folder.path(), genesis)?;
        Self::open(folder, Some(vote), clock)
    }

    /// Opens a folder's ledger. Without a vote key it only reads, and stores submitted records in the outbox.
    ///
    /// # Errors
    /// [`NodeError::NoLedger`], [`NodeError::Damaged`], [`NodeError::TooNew`].
    pub fn open(folder: &DataFolder, vote: Option<SecretKey>, clock: Arc<dyn Clock>) -> Result<Self> {
        Self::open_with(folder, Options::new(vote, clock))
    }

    /// As [`Node::open`], with all options.
    ///
    /// # Errors
    /// See [`Node::open`].
    pub fn open_with(folder: &DataFolder, options: Options) -> Result<Self> {
        let path = folder.path().to_path_buf();
        let has_views = options.views;
        let mut driver = Driver::open(options.into_driver_config(path.clone()))?;
        driver.confirm_pending()?;
        let evidence_cache = EvidenceCache::for_folder(&path);
        if driver.light().is_some() {
            reload_proved_states(&mut driver, &evidence_cache)?;
        }
        let genesis = driver.chain.genesis.clone();
        let clock_check = Arc::clone(&driver.clock_check);
        let reader_index = Arc::clone(&driver.reader_index);
        let clock = Arc::clone(&driver.config.clock);
        info!(folder = %path.display(), network = %genesis.network(), height = driver.height(), mode = driver.mode.name(), "node started");
        let shared = Arc::new(SharedState::default());
        publish_status(&driver, &shared);
        let views = Arc::new(Views::open(&path)?);
        let backlog = Arc::new(AtomicUsize::new(0));
        let random = StdRng::from_seed(crate::random()?);
        let (work, work_in) = sync_channel(16);
        let (submissions, submissions_in) = channel();
        let (checkpoint, checkpoint_requests) = sync_channel(1);
        let mut threads = vec![
            spawn_named("verifier", {
                let (work, backlog) = (work.clone(), Arc::clone(&backlog));
                move || verify_loop(random, &submissions_in, &work, &backlog)
            })?,
            spawn_named("writer", {
                let (shared, views) = (Arc::clone(&shared), has_views.then(|| Arc::clone(&views)));
                let started = Instant::now();
                move || {
                    let writer = Writer {
                        driver,
                        shared: &shared,
                        views: views.as_deref(),
                        checkpoint: &checkpoint,
                        waiters: ReceiptWaiters::default(),
                        started,
                        retries: RetryQueue::default(),
                    };
                    writer.run(&work_in);
                }
            })?,
            spawn_named("checkpointer", {
                let (folder, shared) = (path.clone(), Arc::clone(&shared));
                move || checkpoint_loop(&folder, &checkpoint_requests, &shared.snapshots)
            })?,
        ];
        if has_views {
            let views = Arc::clone(&views);
            threads.push(spawn_named("views", move || views.run_indexer())?);
        }
        Ok(Self::from(RunningNode {
            folder: path,
            network: genesis.network(),
            genesis,
            submissions: Mutex::new(Some(submissions)),
            work,
            shared,
            readers: Mutex::new(Vec::new()),
            reader_hashes: SharedHashes::default(),
            views,
            credit: CreditCache::default(),
            has_views,
            evidence_cache,
            reader_index,
            clock,
            clock_check,
            backlog,
            threads: Mutex::new(threads),
        }))
    }

    /// Another handle, to whose queries these records are the end of the outbox.
    #[must_use]
    pub fn with_planned(&self, planned: PlannedRecords) -> Self {
        Self {
            running: Arc::clone(&self.running),
            planned,
            pinned: self.pinned.clone(),
        }
    }

    /// The records that this handle plans.
    #[must_use]
    pub const fn planned(&self) -> &PlannedRecords {
        &self.planned
    }

    /// The height and round being decided; `None` when idle or in solo mode.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn active_round(&self) -> Result<Option<(u64, u32)>> {
        self.with_driver(|driver| Ok(driver.active_round()))
    }

    /// The heights that other validators report; `None` in solo mode.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn peer_heights(&self) -> Result<Option<crate::PeerHeights>> {
        self.with_driver(|driver| Ok(driver.peer_heights()))
    }

    /// Sets the sink for consensus messages and resubmits the outbox. Call it once.
    ///
    /// # Errors
    /// If the outbox cannot be read or the node has stopped.
    pub fn set_broadcast(&self, broadcast: Arc<dyn Broadcast>) -> Result<()> {
        // A ledger has only one network, so the first sink stays.
        let _set_already = self.shared.broadcast.set(broadcast);
        self.enqueue(Submission {
            records: self.submittable()?,
            origin: Origin::Remote,
        })
    }

    /// Sets a light node's source of proofs. Call it once.
    pub(crate) fn set_proof_provider(&self, provider: Arc<dyn ProofProvider>) {
        // A ledger has only one network, so the first provider stays.
        let _set_already = self.shared.proof_provider.set(provider);
    }

    /// A light node's source of proofs; `None` on a full node or without a network.
    pub(crate) fn proof_provider(&self) -> Option<&Arc<dyn ProofProvider>> {
        self.shared.proof_provider.get()
    }

    /// The cache of evidence for offline use.
    pub(crate) fn evidence_cache(&self) -> &EvidenceCache {
        &self.evidence_cache
    }

    /// Queues a consensus message from a peer.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn receive_message(&self, from: PublicKey, message: PeerMessage) -> Result<()> {
        match into_submission(from, message) {
            Ok(submission) => self.enqueue(submission),
            Err(message) => self
                .work
                .send(WorkItem::Message(from, *message))
                .map_err(|_| NodeError::Stopped),
        }
    }

    /// Queues a fetched block, and drops `in_progress` once it is committed or refused.
    pub(crate) fn receive_block(&self, from: PublicKey, block: DecidedBlock, in_progress: Sender<()>) -> Result<()> {
        self.enqueue(Submission::of_block(from, block, Some(in_progress)))
    }

    /// Queues records that their authors submitted over the network for the mempool. The submitter polls for their
    /// status later.
    ///
    /// # Errors
    /// [`NodeError::Busy`] if the verification backlog is full, or if the node has stopped.
    pub fn submit_remote(&self, records: Vec<Record>) -> Result<()> {
        if self.backlog.load(Ordering::Relaxed) + records.len() > MAX_BACKLOG {
            return Err(NodeError::Busy);
        }
        self.enqueue(Submission {
            records,
            origin: Origin::Remote,
        })
    }

    fn enqueue(&self, submission: Submission) -> Result<()> {
        let submissions = self.submissions.lock();
        let sender = submissions.as_ref().ok_or(NodeError::Stopped)?;
        let count = submission.records.len();
        self.backlog.fetch_add(count, Ordering::Relaxed);
        self.shared.queued_records.fetch_add(count as u64, Ordering::Relaxed);
        sender.send(submission).map_err(|_| NodeError::Stopped)
    }

    /// Submits records as one ordered batch and waits until each is durable or refused.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub fn submit(&self, records: Vec<Record>) -> SubmitResult {
        self.submit_batch(records)?.wait()
    }

    /// Submits records as one ordered batch without waiting.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn submit_batch(&self, records: Vec<Record>) -> Result<BatchTicket> {
        Ok(BatchTicket(self.send(records)?))
    }

    /// Submits a record without waiting.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn submit_later(&self, record: Record) -> Result<Ticket> {
        Ok(Ticket(self.send(vec![record])?))
    }

    fn send(&self, records: Vec<Record>) -> Result<Receiver<SubmitResult>> {
        let (answer, receiver) = channel();
        self.enqueue(Submission {
            records,
            origin: Origin::Local(answer),
        })?;
        Ok(receiver)
    }

    /// Runs a closure on the writer thread, which holds state that readers cannot see: the votes, the mempool and the
    /// outbox's states. No block is written meanwhile, so long reads use [`Node::with_snapshot`].
    pub(crate) fn with_driver<T: Send + 'static>(
        &self,
        operation: impl FnOnce(&mut Driver) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let (answer, receiver) = channel();
        let ask = Box::new(move |driver: &mut Driver| -> DeferredReply {
            let answered = operation(driver);
            // The caller may have hung up.
            Box::new(move || drop(answer.send(answered)))
        });
        self.work.send(WorkItem::Call(ask)).map_err(|_| NodeError::Stopped)?;
        receiver.recv().map_err(|_| NodeError::Stopped)?
    }

    /// The newest block with a certificate; none before the first.
    #[must_use]
    pub fn head(&self) -> Option<Head> {
        *self.shared.head.read()
    }

    /// Why no new records are confirmed; `None` in normal operation.
    #[must_use]
    pub fn halt_reason(&self) -> Option<Halt> {
        *self.shared.halt.read()
    }

    /// Records the operator's confirmation that this validator's key signed no later blocks elsewhere, and restarts
    /// voting.
    ///
    /// # Errors
    /// If the votes are not missing or the write fails.
    pub fn confirm_votes_lost(&self) -> Result<()> {
        self.with_driver(|driver| {
            driver.confirm_votes_lost()?;
            driver.confirm_pending()
        })
    }

    /// The genesis document.
    #[must_use]
    pub fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    /// The network's id.
    #[must_use]
    pub fn network(&self) -> Hash {
        self.network
    }

    /// The anchor by which others can trust this network.
    #[must_use]
    pub fn anchor(&self) -> Anchor {
        Anchor::of(self.genesis.clone())
    }

    /// Registers a listener that is called for each new block once the views show it.
    pub fn on_commit(&self, listener: Box<dyn Fn(&CommitEvent) + Send + Sync>) {
        self.views.add_listener(listener);
    }

    /// A page of a table.
    pub fn rows(&self, query: &RowQuery) -> Result<RowPage> {
        self.views.rows(query)
    }

    /// Rows that match a text or a code, best first.
    pub fn search(&self, text: &str, limit: u32) -> Result<Vec<Row>> {
        self.views.search(text, limit)
    }

    /// The row of a subject.
    pub fn row(&self, subject: &Subject) -> Result<Option<Row>> {
        self.views.row(subject)
    }

    /// The saved snapshot of a fold over a subject's records, if the same `code` produced it.
    pub fn snapshot(&self, subject: &Subject, code: &str) -> Result<Option<Vec<u8>>> {
        self.views.snapshot(subject, code)
    }

    /// Saves a snapshot of a fold over a subject's records. Like all derived data, it may be discarded at any time.
    ///
    /// # Errors
    /// On storage errors, or if the views are being written; it does not wait for them.
    pub fn save_snapshot(&self, subject: &Subject, code: &str, body: &[u8]) -> Result<()> {
        self.views.save_snapshot(subject, code, body)
    }

    /// The position that the views should reach: the head height, or a light node's latest sync step.
    fn views_target(&self) -> u64 {
        // After a read error, fall back to the head height.
        let step = self.read(|store| store.light.then(|| store.response_sequence()).transpose());
        let head = || self.head().map_or(0, |head| head.height);
        step.ok().flatten().unwrap_or_else(head)
    }

    /// The views' current position and their target.
    #[must_use]
    pub fn views_progress(&self) -> (u64, u64) {
        (self.views.height(), self.views_target())
    }

    /// Whether indexing has failed and not caught up since. Queries then fail with [`NodeError::NotIndexed`].
    #[must_use]
    pub fn are_views_stale(&self) -> bool {
        self.views.is_stale()
    }

    /// Waits until the views show the newest block of this moment.
    pub fn wait_for_views(&self) {
        if self.has_views {
            // A node that has stopped or cannot be read says so in the caller's query.
            let _unavailable = self.wait_for_head();
            self.views.wait_for(self.views_target());
        }
    }

    /// Waits for the views for at most `timeout`, and returns whether blocks are still being indexed.
    #[must_use]
    pub fn is_indexing_after(&self, timeout: Duration) -> bool {
        self.has_views && self.views.is_busy_after(self.views_target(), timeout)
    }

    /// Waits until the head is the newest saved block. Saving takes a block's records out of the outbox before the head
    /// is published, and a reader in between would find them in neither the outbox nor the views.
    fn wait_for_head(&self) -> Result<()> {
        let saved = self.read(|store| {
            if store.light {
                Ok(None)
            } else {
                store.newest_block(false)
            }
        })?;
        if saved.map(|block| block.height) > self.head().map(|head| head.height) {
            // The writer publishes its state before it answers.
            self.with_driver(|_| Ok(()))?;
        }
        Ok(())
    }

    /// Waits while the views are more than `blocks` behind. Bulk work calls it, or its blocks would pile up in memory.
    pub fn limit_views_lag(&self, blocks: u64) {
        let height = self.views_target().saturating_sub(blocks);
        if self.has_views && self.views.height() < height {
            self.views.wait_for(height);
        }
    }

    /// Stops the node after finishing and saving work in progress.
    pub fn stop(self) {
        drop(self);
    }
}

impl RunningNode {
    /// As [`Node::stop`], for a shared node: reads still work, and all other calls return [`NodeError::Stopped`]. The
    /// ledger can then be reopened.
    pub fn close(&self) {
        let was_open = self.submissions.lock().take().is_some();
        self.views.stop();
        // A listener may hold the last reference to the node, and its thread cannot join itself.
        let other = |thread: &JoinHandle<()>| thread.thread().id() != std::thread::current().id();
        for thread in self.threads.lock().drain(..).filter(other) {
            // The verifier exits when its channel closes and stops the writer. A panicked thread has already reported
            // its panic.
            let _ended = thread.join();
        }
        if was_open && self.has_views {
            // The indexer does the same when it next writes.
            let _ignored = self.views.truncate_log();
        }
    }
}

impl From<RunningNode> for Node {
    fn from(running: RunningNode) -> Self {
        Self {
            running: Arc::new(running),
            planned: PlannedRecords::default(),
            pinned: None,
        }
    }
}

impl Drop for RunningNode {
    fn drop(&mut self) {
        self.close();
    }
}

fn spawn_named(name: &str, run: impl FnOnce() + Send + 'static) -> Result<JoinHandle<()>> {
    std::thread::Builder::new()
        .name(name.to_owned())
        .spawn(run)
        .map_err(NodeError::io(format!("start the thread {name}")))
}
