//! The node's worker threads: signature verifier, ledger writer and WAL checkpointer.

use crate::bft::message::{DecidedBlock, PeerMessage};
use crate::bft::{BftAction, BftEvent, BftNode, Now, Recipient};
use crate::chain::MAX_BLOCK_RECORDS;
use crate::chain::execute::{Candidate, node_violation};
use crate::error::{Halt, NodeError, Result, warn_on_error};
use crate::runtime::driver::{Driver, Mode};
use crate::runtime::hold::{SubmissionGate, held_records};
use crate::runtime::receipt::{Receipt, SubmitResult};
use crate::runtime::retry::RetryQueue;
use crate::runtime::waiters::{ReceiptWaiters, known_receipt};
use crate::stamp::StampTerms;
use crate::store::LEDGER_FILE;
use crate::types::{Head, Outcome};
use crate::views::Views;
use ledger::{CommitCertificate, DoubleVote, Hash, Header, PublicKey, Record};
use parking_lot::RwLock;
use rand::rngs::StdRng;
use rusqlite::config::DbConfig;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, SyncSender};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};
use tracing::{debug, error, info, warn};

/// Incoming records, before signature verification.
pub struct Submission {
    pub records: Vec<Record>,
    pub origin: Origin,
}

impl Submission {
    /// The records of a decided block.
    pub fn of_block(from: PublicKey, block: DecidedBlock, in_progress: Option<Sender<()>>) -> Self {
        Self {
            records: block.records,
            origin: Origin::Decided {
                from,
                header: Box::new(block.header),
                certificate: Box::new(block.certificate),
                in_progress,
            },
        }
    }
}

/// The source of submitted records.
pub enum Origin {
    /// A local caller, which waits for the receipts.
    Local(Sender<SubmitResult>),
    /// Their author, over the network, who polls for the result later.
    Remote,
    /// Relayed by another validator.
    Relayed(PublicKey),
    /// The records of a decided block.
    Decided {
        from: PublicKey,
        header: Box<Header>,
        certificate: Box<CommitCertificate>,
        /// Dropped once the block is committed or refused.
        in_progress: Option<Sender<()>>,
    },
}

/// Records after signature verification.
pub struct VerifiedBatch {
    /// In submission order; a bad signature becomes a refusal receipt.
    candidates: Vec<Result<Arc<Candidate>, Receipt>>,
    origin: Origin,
}

impl VerifiedBatch {
    fn byte_len(&self) -> usize {
        let candidates = self.candidates.iter().flatten();
        candidates.map(|candidate| candidate.record.bytes().len()).sum()
    }
}

/// A reply to send once the driver's new state is published.
pub type DeferredReply = Box<dyn FnOnce() + Send>;

/// A work item for the writer thread.
pub enum WorkItem {
    Batches(Vec<VerifiedBatch>),
    Message(PublicKey, PeerMessage),
    Call(Box<dyn FnOnce(&mut Driver) -> DeferredReply + Send>),
    Stop,
}

/// The sink for messages to other nodes; never blocks.
pub trait Broadcast: Send + Sync {
    /// Sends a message to all other validators or to one node.
    fn send(&self, to: Recipient, message: PeerMessage);
    /// Penalises a node for misbehaviour.
    fn penalise(&self, peer: PublicKey, what: &'static str);
    /// Reports that a validator voted twice.
    fn report_offence(&self, proof: DoubleVote);
    /// The number of other validators that are online.
    fn connected_peers(&self) -> usize;
}

/// The source of a light node's proofs.
pub trait ProofProvider: Send + Sync {
    /// Evidence about a subject, proved to be of our network.
    ///
    /// # Errors
    /// [`NodeError::Unknown`] if the peer does not supply it; [`NodeError::Unreachable`] if no peer responds in time.
    fn evidence(&self, subject: &ledger::Subject, openings: Vec<ledger::Opening>) -> Result<Vec<u8>>;

    /// A proof of a subject's state, without its records.
    ///
    /// # Errors
    /// As [`Self::evidence`].
    fn state_proof(&self, subject: &ledger::Subject) -> Result<Vec<u8>>;
}

/// Sends requests for attestations.
pub trait Attester: Send + Sync {
    /// Asks the validator with this vote key, and waits for its response.
    ///
    /// # Errors
    /// If it refuses or cannot be reached.
    fn ask(&self, vote: &PublicKey, request: Vec<u8>) -> Result<Vec<u8>, transport::RequestError>;
}

/// The vote keys that may have whole blocks.
pub type SeatedKeys = Arc<RwLock<std::collections::BTreeSet<PublicKey>>>;

/// The driver state that is shared with other threads.
#[derive(Default)]
pub struct SharedState {
    /// The archived deals to submit.
    pub wanted_deals: parking_lot::Mutex<std::collections::BTreeSet<u32>>,
    /// Set once, when a light node can reach its peers.
    pub proof_provider: OnceLock<Arc<dyn ProofProvider>>,
    /// Set once, when validators can be reached.
    pub attester: OnceLock<Arc<dyn Attester>>,
    pub head: RwLock<Option<Head>>,
    pub halt: RwLock<Option<Halt>>,
    pub rules: RwLock<crate::RuleStatus>,
    pub gauges: RwLock<Gauges>,
    pub seated: SeatedKeys,
    /// Each open snapshot holds a read lock.
    pub snapshots: RwLock<()>,
    /// What a full node of an open network demands of stamps; here, because checking one must not wait for the disk.
    pub stamp_terms: Arc<RwLock<Option<StampTerms>>>,
    /// The records that were queued for signature verification since the start.
    pub queued_records: AtomicU64,
    /// See [`BftNode::is_catching_up`].
    pub is_catching_up: AtomicBool,
    /// Set once, when other nodes can be reached.
    pub broadcast: OnceLock<Arc<dyn Broadcast>>,
    /// Set once, on a node that sends private fields through the mailbox.
    pub gate: OnceLock<Arc<dyn SubmissionGate>>,
}

impl SharedState {
    /// The gate, if records wait for it: under rule set 1 the validators may have no mailbox.
    pub fn active_gate(&self) -> Option<&dyn SubmissionGate> {
        let is_active = self.rules.read().current >= systems::RuleSet::Two;
        self.gate.get().filter(|_| is_active).map(Arc::as_ref)
    }
}

/// The consensus figures that are published for monitoring.
#[derive(Clone, Copy, Default)]
pub struct Gauges {
    pub mempool_len: usize,
    pub round: Option<u32>,
    pub validators: usize,
    pub withheld_weight: u64,
}

fn publish_gauges(driver: &Driver, shared: &SharedState) {
    let gauges = Gauges {
        mempool_len: driver.bft().map_or(0, BftNode::mempool_len),
        round: driver.active_round().map(|(_, round)| round),
        validators: driver.validators().validators().len(),
        withheld_weight: driver.bft().map_or(0, |bft| bft.withheld_weight(&driver.chain)),
    };
    let before = std::mem::replace(&mut *shared.gauges.write(), gauges);
    if let Some(round) = gauges.round.filter(|round| *round > 0 && before.round != Some(*round)) {
        debug!(height = driver.height() + 1, round, "consensus round changed");
    }
}

/// After a read error the earlier terms stay until the next block.
fn publish_stamp_terms(driver: &Driver, shared: &SharedState) {
    let chain = &driver.chain;
    let is_new = *shared.head.read() != chain.head;
    if let Some(head) = chain.head.filter(|_| is_new)
        && let Ok(Some(difficulty)) = chain.store.difficulty()
    {
        *shared.stamp_terms.write() = Some(StampTerms {
            network: *chain.network(),
            difficulty,
            time: head.time,
        });
    }
}

/// Publishes the driver's head, halt reason, rule status and gauges.
pub fn publish_status(driver: &Driver, shared: &SharedState) {
    publish_gauges(driver, shared);
    publish_stamp_terms(driver, shared);
    *shared.seated.write() = driver.seated_keys();
    *shared.head.write() = driver.chain.head;
    let before = std::mem::replace(&mut *shared.halt.write(), driver.halt);
    match driver.halt {
        halt if halt == before => {}
        // The normal state of a ledger whose keys are locked.
        Some(halt @ Halt::NoVoteKey) => info!(code = halt.code(), "not confirming records"),
        Some(halt) => error!(code = halt.code(), "node halted"),
        None => info!("node resumed"),
    }
    *shared.rules.write() = driver.rule_status();
}

/// Signatures per verification batch. Each distinct key costs a batch about as much as a signature and a half.
const VERIFY_BATCH: usize = MAX_BLOCK_RECORDS;

/// Verifies queued signatures in batches while the writer processes the previous ones.
pub fn verify_loop(
    mut random: StdRng,
    submissions: &Receiver<Submission>,
    work: &SyncSender<WorkItem>,
    backlog: &AtomicUsize,
) {
    let mut next = None;
    while let Some(first) = next.take().or_else(|| submissions.recv().ok()) {
        let mut count = first.records.len();
        let mut group = vec![first];
        // Fill up to one block, since a block costs the same disk writes however small it is; the rest waits.
        while let Ok(submission) = submissions.try_recv() {
            count += submission.records.len();
            if count > MAX_BLOCK_RECORDS {
                next = Some(submission);
                break;
            }
            group.push(submission);
        }
        let records: Vec<Record> = group
            .iter()
            .flat_map(|submission| submission.records.iter().cloned())
            .collect();
        backlog.fetch_sub(records.len(), Ordering::Relaxed);
        let mut good = records
            .chunks(VERIFY_BATCH)
            .flat_map(|batch| ledger::record::verify_batch(batch, &mut random))
            .collect::<Vec<_>>()
            .into_iter();
        let checked = group.into_iter().map(|submission| VerifiedBatch {
            candidates: submission
                .records
                .into_iter()
                .map(|record| to_candidate(record, good.next() == Some(true)))
                .collect(),
            origin: submission.origin,
        });
        if work.send(WorkItem::Batches(checked.collect())).is_err() {
            return;
        }
    }
    // The writer may have exited already.
    let _gone = work.send(WorkItem::Stop);
}

fn to_candidate(record: Record, good: bool) -> Result<Arc<Candidate>, Receipt> {
    if good {
        return Ok(Arc::new(Candidate::parse(record)));
    }
    let outcome = Outcome::Refused(node_violation(
        "node.bad-signature",
        "proof.proofValue",
        &record.id().to_string(),
    ));
    Err(Receipt {
        id: record.id(),
        outcome,
    })
}

/// Idle time after which the writer flushes its caches.
const IDLE_FLUSH_DELAY: Duration = Duration::from_secs(2);

/// Publishes the driver's state and passes the newest blocks' changes to the views.
fn publish_changes(driver: &mut Driver, shared: &SharedState, views: Option<&Views>) {
    publish_status(driver, shared);
    let fresh = driver.chain.recent_changes.drain(..);
    if let Some(views) = views {
        let height = match &driver.mode {
            Mode::Light(light) => light.response_sequence(),
            Mode::Solo(_) | Mode::Bft(_) => driver.chain.head.map_or(0, |head| head.height),
        };
        views.notify_height(height, fresh);
    }
}

/// Checkpoints the write-ahead log into ledger.db on request, off the writer thread.
///
/// Failures are only logged: the writer's own checkpoint, which starts once the log has grown further, retries or reports
/// them.
pub fn checkpoint_loop(folder: &Path, requests: &Receiver<()>, snapshots: &RwLock<()>) {
    let opened = crate::open_connection(folder.join(LEDGER_FILE));
    let Ok(connection) = opened.inspect_err(|error| warn!(%error, "background checkpoints are off")) else {
        return;
    };
    // Checkpoint only on request, not on close.
    let _ignored = connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true);
    if let Err(error) = crate::store::flush_drive_cache(&connection) {
        warn!(%error, "background checkpoints are off");
        return;
    }
    let checkpoint = || {
        warn_on_error(
            "checkpoint the ledger",
            connection.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |_| Ok(())),
        );
    };
    while requests.recv().is_ok() {
        let is_held_back = snapshots.is_locked();
        checkpoint();
        if is_held_back {
            // Snapshots that overlap without a gap would let the log grow for ever, so new ones wait for the open ones.
            let _closed = snapshots.write();
            checkpoint();
        }
    }
}

/// Bytes of records between checkpoints, so that a page changed by many blocks is written once.
const CHECKPOINT_INTERVAL_BYTES: usize = 24 << 20;

/// The writer thread's state.
pub struct Writer<'a> {
    pub driver: Driver,
    pub shared: &'a SharedState,
    /// `None` on a headless validator.
    pub views: Option<&'a Views>,
    pub checkpoint: &'a SyncSender<()>,
    pub waiters: ReceiptWaiters,
    pub started: Instant,
    pub retries: RetryQueue,
}

impl Writer<'_> {
    /// Processes work until it receives a stop.
    pub fn run(mut self, work: &Receiver<WorkItem>) {
        let mut written = 0;
        loop {
            publish_gauges(&self.driver, self.shared);
            let is_catching_up = self.driver.bft().is_some_and(|bft| bft.is_catching_up(self.now()));
            self.shared.is_catching_up.store(is_catching_up, Ordering::Relaxed);
            let timeout = self.wait_timeout();
            let got = work.recv_timeout(timeout);
            match got {
                Ok(WorkItem::Batches(group)) => {
                    written += group.iter().map(VerifiedBatch::byte_len).sum::<usize>();
                    self.handle_batches(group);
                    // If a checkpoint is still running, retry after the next batch.
                    if written >= CHECKPOINT_INTERVAL_BYTES && self.checkpoint.try_send(()).is_ok() {
                        written = 0;
                    }
                }
                Ok(WorkItem::Message(from, message)) => self.handle_event(BftEvent::Message { from, message }),
                Ok(WorkItem::Call(ask)) => {
                    let answer = ask(&mut self.driver);
                    self.waiters.record_outcomes(&std::mem::take(&mut self.driver.settled));
                    self.after_change();
                    answer();
                }
                Ok(WorkItem::Stop) | Err(RecvTimeoutError::Disconnected) => break,
                Err(RecvTimeoutError::Timeout) if self.driver.bft().is_some() => self.handle_event(BftEvent::Tick),
                Err(RecvTimeoutError::Timeout) => {
                    self.waiters.expire(self.now().millis);
                    self.flush();
                }
            }
        }
        // Unflushed data is rebuilt at the next start.
        warn_on_error("flush the subject index", self.driver.flush());
        if self.driver.halt != Some(Halt::Damaged) {
            // A failed checkpoint is repeated at the next start.
            warn_on_error("checkpoint the ledger", self.driver.chain.store.checkpoint_wal());
        }
        info!(height = self.driver.height(), "node stopped");
    }

    fn now(&self) -> Now {
        self.driver.now(self.started.elapsed())
    }

    fn wait_timeout(&self) -> Duration {
        let now = self.now();
        let Some(bft) = self.driver.bft() else {
            let until_deadline = Duration::from_millis(self.waiters.next_deadline().saturating_sub(now.millis));
            return IDLE_FLUSH_DELAY.min(until_deadline);
        };
        let wake = bft.next_wake(&self.driver.chain, now).min(self.waiters.next_deadline());
        Duration::from_millis(wake.saturating_sub(now.millis).min(1_000))
    }

    fn flush(&mut self) {
        match self.driver.resume_after_full_disk().and_then(|()| self.driver.flush()) {
            // A full disk damages nothing; the next pause tries again.
            Ok(()) | Err(NodeError::DiskFull) => {}
            Err(error) => {
                error!(%error, "failed to finish pending writes");
                self.driver.halt = Some(Halt::Damaged);
            }
        }
        if *self.shared.halt.read() != self.driver.halt {
            publish_status(&self.driver, self.shared);
        }
    }

    /// Updates the mode and publishes the state after anything that may have changed the ledger.
    fn after_change(&mut self) {
        if let Err(error) = self.driver.update_mode(self.now()) {
            error!(%error, "failed to switch mode");
            self.driver.halt = Some(Halt::Damaged);
        }
        publish_changes(&mut self.driver, self.shared, self.views);
    }

    fn handle_event(&mut self, event: BftEvent) {
        let now = self.now();
        let height = self.driver.chain.height();
        let halt = self.driver.halt;
        let actions = self.driver.handle(now, event);
        if self.driver.chain.height() != height {
            // A failed read is repeated at the next block.
            warn_on_error("reject lapsed records", self.driver.reject_lapsed());
            self.after_change();
        } else if self.driver.halt != halt {
            publish_status(&self.driver, self.shared);
        }
        for action in actions {
            self.execute_action(action);
        }
        self.waiters.record_outcomes(&std::mem::take(&mut self.driver.settled));
        self.waiters.expire(now.millis);
        let refused = self.waiters.take_refused();
        if !refused.is_empty() {
            // A caller that got a refusal signs a corrected record, so the old one must not be confirmed later. A
            // failed removal is retried.
            warn_on_error(
                "remove refused records from the outbox",
                self.driver.chain.store.remove_pending(refused.into_iter()),
            );
        }
        self.retries.reject_refused(&mut self.driver, &self.waiters, now.millis);
        let candidates = self.retries.due_records(&self.driver, &self.waiters, now.millis);
        let candidates = self.without_held(candidates);
        if !candidates.is_empty() {
            self.handle_event(BftEvent::Records { from: None, candidates });
        }
    }

    /// Leaves out the outbox records that wait for their private fields.
    fn without_held(&self, mut candidates: Vec<Arc<Candidate>>) -> Vec<Arc<Candidate>> {
        let has_mempool = self.driver.bft().is_some();
        if let Some(gate) = self
            .shared
            .active_gate()
            .filter(|_| has_mempool && !candidates.is_empty())
        {
            // After a read error all wait for the next scan of the outbox.
            let held = self
                .driver
                .chain
                .store
                .pending_records()
                .map(|outbox| held_records(gate, &outbox, &std::collections::BTreeSet::new()));
            candidates.retain(|one| held.as_ref().is_ok_and(|held| !held.contains(&one.record.id())));
        }
        candidates
    }

    fn execute_action(&mut self, action: BftAction) {
        let broadcast = self.shared.broadcast.get();
        match action {
            BftAction::Settled(outcomes) => {
                self.waiters.record_outcomes(&outcomes);
                self.retries.on_outcomes(&self.driver, &outcomes, self.now().millis);
            }
            BftAction::Send(to, message) => {
                if let Some(broadcast) = broadcast {
                    broadcast.send(to, message);
                }
            }
            BftAction::Offence(proof) => {
                if let Some(broadcast) = broadcast {
                    broadcast.report_offence(proof);
                }
            }
            BftAction::Blame(peer, what) => {
                if let Some(broadcast) = broadcast {
                    broadcast.penalise(peer, what);
                }
            }
        }
    }

    fn handle_batches(&mut self, group: Vec<VerifiedBatch>) {
        match self.driver.mode {
            Mode::Solo(_) => {
                let answers = confirm_solo(&mut self.driver, group);
                self.after_change();
                answers.into_iter().for_each(|answer| answer());
            }
            Mode::Bft(_) | Mode::Light(_) => group.into_iter().for_each(|checked| self.route_batch(checked)),
        }
    }

    /// Routes verified records to the mempool, to the outbox, or to block import.
    fn route_batch(&mut self, checked: VerifiedBatch) {
        let good = checked.candidates.iter().all(Result::is_ok);
        let candidates: Vec<Arc<Candidate>> = checked.candidates.iter().flatten().cloned().collect();
        match checked.origin {
            Origin::Local(answer) => {
                let has_gate = self.shared.active_gate().is_some();
                let mut all = self.retries.dependencies_of(&self.driver, &candidates, has_gate);
                let stored = self.driver.persist_candidates(&candidates);
                let receipts = checked.candidates.iter().map(|one| match one {
                    Ok(candidate) => known_receipt(&stored, candidate),
                    Err(receipt) => Some(receipt.clone()),
                });
                let ids = checked.candidates.iter().map(|one| match one {
                    Ok(candidate) => candidate.record.id(),
                    Err(receipt) => receipt.id,
                });
                let pairs: Vec<(Hash, Option<Receipt>)> = ids.zip(receipts).collect();
                match stored {
                    Ok(_) => self.waiters.register(pairs, answer, self.now().millis),
                    Err(error) => {
                        // The caller may have hung up.
                        let _gone = answer.send(Err(error));
                        return;
                    }
                }
                all.extend(candidates);
                let all = self.without_held(all);
                self.handle_event(BftEvent::Records {
                    from: None,
                    candidates: all,
                });
            }
            Origin::Remote => self.handle_event(BftEvent::Records { from: None, candidates }),
            Origin::Relayed(from) => self.handle_event(BftEvent::Records {
                from: Some(from),
                candidates,
            }),
            Origin::Decided {
                from,
                header,
                certificate,
                in_progress,
            } => {
                self.handle_event(BftEvent::Block {
                    from,
                    header,
                    certificate: *certificate,
                    candidates,
                    signatures_valid: good,
                });
                drop(in_progress);
            }
        }
    }
}

/// Turns a peer message with records into a submission for signature verification; returns other messages unchanged.
pub fn into_submission(from: PublicKey, message: PeerMessage) -> Result<Submission, Box<PeerMessage>> {
    match message {
        PeerMessage::Records(records) => Ok(Submission {
            records,
            origin: Origin::Relayed(from),
        }),
        PeerMessage::Block(decided) => Ok(Submission::of_block(from, *decided, None)),
        other => Err(Box::new(other)),
    }
}

/// Confirms a batch in solo mode; returns the replies to send once the new head is published.
fn confirm_solo(driver: &mut Driver, group: Vec<VerifiedBatch>) -> Vec<Box<dyn FnOnce()>> {
    let mut candidates = Vec::with_capacity(group.iter().map(|checked| checked.candidates.len()).sum());
    let mut callers = Vec::with_capacity(group.len());
    for checked in group {
        let receipts: Vec<Result<Hash, Receipt>> = checked
            .candidates
            .into_iter()
            .map(|one| {
                one.map(|candidate| {
                    let id = candidate.record.id();
                    candidates.push(candidate);
                    id
                })
            })
            .collect();
        callers.push((receipts, checked.origin));
    }
    let mut outcomes = driver.submit(&candidates).map(Vec::into_iter);
    let mut answers: Vec<Box<dyn FnOnce()>> = Vec::with_capacity(callers.len());
    for (receipts, origin) in callers {
        let answer = match &mut outcomes {
            Ok(outcomes) => Ok(receipts.into_iter().map(|one| resolve_receipt(one, outcomes)).collect()),
            Err(error) => Err(clone_error(error)),
        };
        if let Origin::Local(caller) = origin {
            answers.push(Box::new(move || {
                // The caller may have hung up; the record is unaffected.
                let _gone = caller.send(answer);
            }));
        }
    }
    answers
}

fn resolve_receipt(one: Result<Hash, Receipt>, outcomes: &mut impl Iterator<Item = Outcome>) -> Receipt {
    one.map_or_else(
        |receipt| receipt,
        |id| Receipt {
            id,
            outcome: outcomes.next().unwrap_or(Outcome::Signed),
        },
    )
}

/// Copies an error for each of several callers.
fn clone_error(error: &NodeError) -> NodeError {
    match error {
        NodeError::DiskFull => NodeError::DiskFull,
        NodeError::Damaged { file, what } => NodeError::Damaged {
            file,
            what: what.clone(),
        },
        NodeError::ClockJump { now, last } => NodeError::ClockJump { now: *now, last: *last },
        NodeError::Halted(halt) => NodeError::Halted(*halt),
        NodeError::Io { what, source } => NodeError::Io {
            what: what.clone(),
            source: source.kind().into(),
        },
        NodeError::Database(rusqlite::Error::SqliteFailure(code, text)) => {
            NodeError::Database(rusqlite::Error::SqliteFailure(*code, text.clone()))
        }
        other => NodeError::Unknown(other.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct HoldAll;

    impl SubmissionGate for HoldAll {
        fn holds(&self, _record: &Record) -> Result<bool> {
            Ok(true)
        }
    }

    #[test]
    fn nothing_waits_under_rule_set_1() {
        let shared = SharedState::default();
        assert!(shared.gate.set(Arc::new(HoldAll)).is_ok());
        for (set, waits) in [(systems::RuleSet::One, false), (systems::RuleSet::Two, true)] {
            shared.rules.write().current = set;
            assert_eq!(shared.active_gate().is_some(), waits);
        }
    }
}
