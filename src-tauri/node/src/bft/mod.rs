//! Runs one validator's side of BFT consensus: executes the engine's effects in order and persists before sending.
//!
//! Sans-IO, with no sockets, threads or clock: time is passed in and outgoing messages are returned as [`BftAction`]s.
//! The simulation drives the same code.

mod approvals;
mod block_limit;
mod block_sync;
mod blocks;
mod bodies;
mod committed;
mod double_sign_guard;
pub mod message;
mod pacing;
mod preproposal;
mod proposal_waits;
mod refused;

use crate::chain::Chain;
use crate::chain::execute::Candidate;
use crate::error::{NodeError, Result};
use crate::reading::FactBatch;
use crate::store::VoteStore;
use crate::types::Outcome;
use approvals::{APPROVAL_HEIGHT, Approvals};
use block_limit::BlockLimit;
use bodies::BodyCache;
use committed::CommittedLeaves;
use consensus::{Effect, Engine, Input, Mempool, MempoolLimits, Message, Timeouts, Timer, ValidationRequest, WalEntry};
use ledger::{CommitCertificate, DoubleVote, Hash, Header, Party, PublicKey, Record, SecretKey, Time};
use message::PeerMessage;
use pacing::DryRuns;
use preproposal::Preproposals;
use proposal_waits::ProposalWaits;
use refused::RecentRefusals;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

pub use block_sync::{BlockSync, PeerHeights, encode_decided_blocks};
pub use refused::RefusedByRule;

/// Maximum skew between a proposer's clock and ours, in milliseconds; beyond it a fresh proposal gets no vote.
const MAX_CLOCK_SKEW_MILLIS: i64 = 10_000;
/// A record refused by this many block builds or dry runs is dropped from the mempool; its author still has it and may
/// resubmit it.
const MAX_BUILD_ATTEMPTS: u8 = 5;

/// The current time: the wall clock, which goes into headers, and a monotonic clock in milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    /// The wall clock.
    pub time: Time,
    /// The monotonic clock.
    pub millis: u64,
}

/// An input to a validator.
pub enum BftEvent {
    /// A message from another node. Messages with records arrive instead as [`BftEvent::Records`] and
    /// [`BftEvent::Block`], after signature verification.
    Message {
        /// Its node key.
        from: PublicKey,
        message: PeerMessage,
    },
    /// Records with verified signatures.
    Records {
        /// The validator that relayed them; `None` if their authors submitted them here.
        from: Option<PublicKey>,
        /// The records, in arrival order.
        candidates: Vec<Arc<Candidate>>,
    },
    /// A decided block with its records.
    Block {
        /// The sender's node key.
        from: PublicKey,
        header: Box<Header>,
        certificate: CommitCertificate,
        /// Its records, in order.
        candidates: Vec<Arc<Candidate>>,
        /// Whether all record signatures are valid.
        signatures_valid: bool,
    },
    /// Time has passed.
    Tick,
}

/// The recipient of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recipient {
    /// All other validators.
    All,
    /// One node.
    One(PublicKey),
}

/// An output that the caller must execute.
#[derive(Debug)]
pub enum BftAction {
    /// Send a message.
    Send(Recipient, PeerMessage),
    /// These records are in the newest block, or were finally refused by a rule.
    Settled(Vec<(Hash, Outcome)>),
    /// A validator voted twice; the proof is to be recorded.
    Offence(DoubleVote),
    /// A peer sent something that no honest node sends.
    Blame(PublicKey, &'static str),
}

/// Why a validator has stopped voting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HaltReason {
    /// The engine violated one of its invariants.
    EngineFault(String),
    /// Votes could not be persisted before sending.
    PersistFailed,
}

/// A record in the mempool.
struct MempoolEntry {
    candidate: Arc<Candidate>,
    /// The number of block builds and dry runs that refused it.
    attempts: u8,
}

/// A validator's consensus state: engine, mempool, write-ahead log and block sync.
pub struct BftNode {
    key: PublicKey,
    engine: Engine,
    pub(crate) votes: VoteStore,
    mempool: Mempool<MempoolEntry>,
    block_limit: BlockLimit,
    bodies: BodyCache,
    committed: CommittedLeaves,
    preproposals: Preproposals,
    proposal_waits: ProposalWaits,
    /// The proposal of the current height that was last found valid.
    last_valid: Option<ValidationRequest>,
    timers: BTreeMap<Timer, u64>,
    unsaved: Vec<WalEntry>,
    unsaved_bodies: Vec<(Hash, Arc<Vec<Record>>)>,
    /// The highest height in the vote log.
    saved_height: u64,
    pub block_sync: BlockSync,
    /// When the newest block was committed here.
    last_commit_millis: u64,
    dry_runs: DryRuns,
    /// The highest height that another validator is known to have started.
    peer_started_height: u64,
    /// Nothing is signed at or below this height: it is below the vote floor, or was voted on before a shutdown, ahead
    /// of the ledger.
    signing_floor: u64,
    /// The vote log was lost: nothing is signed until two heights beyond what the others had certified.
    recovering: bool,
    /// The operator has confirmed that this validator signed nothing later than what the others know.
    operator_confirmed: bool,
    /// The round whose proposal is deferred until the clock passes the newest block's time.
    deferred_round: Option<u32>,
    pub halted: Option<HaltReason>,
    actions: Vec<BftAction>,
    /// Reasons why recent blocks from peers were invalid, newest last.
    pub invalid_block_reasons: VecDeque<String>,
    pub approvals: Approvals,
    pub refused: RecentRefusals,
    /// For the index of readers: the facts of committed blocks, until they are taken.
    pub new_facts: Vec<FactBatch>,
    /// A quorum has certified the next block under a rule set that this program lacks.
    pub outdated: bool,
    /// The clock of this sole validator has jumped, so it proposes nothing.
    pub waits_for_clock: bool,
}

fn saturating_millis(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

impl BftNode {
    /// Creates an idle validator; the first [`BftEvent::Tick`] starts it.
    ///
    /// With a key outside the validator set it only follows: it stores decided blocks and signs nothing.
    pub fn new(chain: &Chain, key: Arc<SecretKey>, votes: VoteStore, timeouts: Timeouts, now: Now) -> Result<Self> {
        let saved = votes.highest_height()?;
        let floor = votes.signing_floor()?;
        let recovering = floor >= VoteStore::FLOOR_CONFIRMED || saved < chain.height();
        let signing_floor = floor.max(saved.saturating_sub(1));
        Ok(Self {
            key: key.public(),
            approvals: Approvals::new(Arc::clone(&key)),
            refused: RecentRefusals::default(),
            new_facts: Vec::new(),
            outdated: false,
            waits_for_clock: false,
            signing_floor,
            recovering,
            operator_confirmed: floor == VoteStore::FLOOR_CONFIRMED,
            engine: Engine::new(*chain.network(), key, chain.validators().clone(), timeouts),
            votes,
            mempool: Mempool::new(MempoolLimits::default()),
            block_limit: BlockLimit::new(),
            bodies: BodyCache::default(),
            committed: CommittedLeaves::default(),
            preproposals: Preproposals::default(),
            proposal_waits: ProposalWaits::new(saturating_millis(timeouts.max_adapted)),
            last_valid: None,
            timers: BTreeMap::new(),
            unsaved: Vec::new(),
            unsaved_bodies: Vec::new(),
            saved_height: saved,
            block_sync: BlockSync::default(),
            last_commit_millis: now.millis,
            dry_runs: DryRuns::default(),
            peer_started_height: 0,
            deferred_round: None,
            halted: None,
            actions: Vec::new(),
            invalid_block_reasons: VecDeque::new(),
        })
    }

    /// Handles an event and returns the actions to execute.
    ///
    /// # Errors
    /// On storage errors. If votes could not be persisted, nothing more is sent until restart.
    pub fn handle(&mut self, chain: &mut Chain, now: Now, event: BftEvent) -> Result<Vec<BftAction>> {
        let result = self.dispatch(chain, now, event);
        if result.is_err() && !self.unsaved.is_empty() {
            self.halted.get_or_insert(HaltReason::PersistFailed);
        }
        result?;
        Ok(std::mem::take(&mut self.actions))
    }

    fn dispatch(&mut self, chain: &mut Chain, now: Now, event: BftEvent) -> Result<()> {
        let height_before = chain.height();
        self.build_announced(chain, now)?;
        match event {
            BftEvent::Message { from, message } => self.on_message(chain, now, from, message)?,
            BftEvent::Records { from, candidates } => self.on_records(chain, now, from, candidates)?,
            BftEvent::Block {
                from,
                header,
                certificate,
                candidates,
                signatures_valid: good,
            } => {
                if good {
                    self.import_block(chain, now, from, &header, &certificate, &candidates)?;
                } else {
                    self.actions.push(BftAction::Blame(from, "block.bad-signature"));
                }
            }
            BftEvent::Tick => {}
        }
        self.tick(chain, now, height_before)
    }

    fn on_message(&mut self, chain: &mut Chain, now: Now, from: PublicKey, peer_message: PeerMessage) -> Result<()> {
        match peer_message {
            PeerMessage::Engine(engine_message) => {
                let height = engine_message.height();
                if height <= chain.height() {
                    // The sender is behind: report our height.
                    self.queue_message(Recipient::One(from), PeerMessage::Height(chain.height()));
                    return Ok(());
                }
                self.block_sync.note_height(from, height - 1);
                self.step(chain, now, Input::Received(engine_message))
            }
            PeerMessage::Body { height, block, leaves } => {
                if height == APPROVAL_HEIGHT {
                    self.approvals.receive(chain, &block, &leaves);
                } else if height == chain.height() + 1 {
                    self.bodies.add_announcement(block, leaves, from);
                    self.validate_waiting(chain, now)?;
                }
                Ok(())
            }
            PeerMessage::Preproposal(plan) => {
                self.on_preproposal(chain, from, plan);
                Ok(())
            }
            PeerMessage::GetRecords(leaves) => {
                self.serve_records(from, &leaves);
                Ok(())
            }
            PeerMessage::GetBlocks(height) => self.serve_blocks(chain, from, height),
            PeerMessage::Height(height) => {
                self.block_sync.note_height(from, height);
                Ok(())
            }
            // These arrive as separate events, after signature verification.
            PeerMessage::Records(_) | PeerMessage::Block(_) => Ok(()),
        }
    }

    fn on_records(
        &mut self,
        chain: &mut Chain,
        now: Now,
        from: Option<PublicKey>,
        candidates: Vec<Arc<Candidate>>,
    ) -> Result<()> {
        let mut fresh = Vec::new();
        let mut shares = BTreeMap::new();
        for candidate in candidates {
            let record = &candidate.record;
            if from.is_some() && self.committed.contains(&record.leaf()) {
                // A proposal that repeats it must still be found invalid.
                self.bodies.store_overflow(candidate);
                continue;
            }
            let party = match shares.get(record.party()) {
                Some(share) => *share,
                None => *shares
                    .entry(*record.party())
                    .or_insert(self.quota_owner(chain, record.party())?),
            };
            let leaf = record.leaf();
            let bytes = record.bytes().len();
            let entry = MempoolEntry {
                candidate: Arc::clone(&candidate),
                attempts: 0,
            };
            match self.mempool.add(leaf, party, bytes, entry) {
                Ok(true) => {
                    self.dry_runs.note_change();
                    fresh.extend(from.is_none().then(|| record.clone()));
                }
                Ok(false) => {}
                // A full mempool refuses the record and its author retries. Records requested from a validator are
                // needed for a block, so they are stored anyway.
                Err(_) if from.is_some() => self.bodies.store_overflow(candidate),
                Err(_) => {}
            }
        }
        for group in message::into_batches(fresh) {
            self.queue_message(Recipient::All, PeerMessage::Records(group));
        }
        self.validate_waiting(chain, now)
    }

    /// The mempool quota that a party's records count against: its own, or one shared by all non-members, however many
    /// identities they use.
    fn quota_owner(&self, chain: &mut Chain, party: &Party) -> Result<Party> {
        Ok(if chain.is_member(party)? {
            *party
        } else {
            Party::of(self.key)
        })
    }

    /// Whether the record is in the mempool.
    pub fn is_in_mempool(&self, record: &Record) -> bool {
        self.mempool.get(&record.leaf()).is_some()
    }

    /// The number of records in the mempool.
    pub fn mempool_len(&self) -> usize {
        self.mempool.len()
    }

    fn queue_message(&mut self, to: Recipient, message: PeerMessage) {
        self.actions.push(BftAction::Send(to, message));
    }

    /// Runs time-driven work: fires expired timers, starts the next height and requests blocks from peers that are
    /// ahead.
    fn tick(&mut self, chain: &mut Chain, now: Now, height_before: u64) -> Result<()> {
        while let Some(timer) = self.expired_timer(now) {
            self.timers.remove(&timer);
            self.step(chain, now, Input::Elapsed(timer))?;
        }
        if let Some(round) = self
            .deferred_round
            .filter(|_| chain.head.is_none_or(|head| now.time > head.time))
        {
            self.deferred_round = None;
            self.propose(chain, now, round)?;
        }
        // After a commit `now` is out of date, and the time spent writing would count against the next proposer.
        if chain.height() == height_before {
            self.start_height_if_due(chain, now)?;
        }
        self.pre_execute(chain)?;
        self.poll_block_sync(chain, now);
        Ok(())
    }

    fn expired_timer(&self, now: Now) -> Option<Timer> {
        let due = self.timers.iter().find(|(_, at)| **at <= now.millis);
        due.map(|(timer, _)| *timer)
    }

    /// Feeds an input to the engine and executes effects until none remain.
    fn step(&mut self, chain: &mut Chain, now: Now, input: Input) -> Result<()> {
        let mut effects: VecDeque<Effect> = self.feed_engine(now, input).into();
        while let Some(effect) = effects.pop_front() {
            if let Some(answer) = self.execute_effect(chain, now, effect)? {
                effects.extend(self.feed_engine(now, answer));
            }
        }
        Ok(())
    }

    fn feed_engine(&mut self, now: Now, input: Input) -> Vec<Effect> {
        if let Input::Validated { check, valid: true } = &input {
            self.proposal_waits.note_valid(check, now.millis);
            self.last_valid = Some(check.clone());
        }
        self.engine.step(input)
    }

    /// Executes one effect; returns the input to feed back to the engine, if any.
    fn execute_effect(&mut self, chain: &mut Chain, now: Now, effect: Effect) -> Result<Option<Input>> {
        match effect {
            Effect::Save(logged) => self.unsaved.push(logged),
            Effect::Send(message) => {
                self.save(chain)?;
                self.broadcast(message);
            }
            Effect::Schedule(timer, delay) => {
                let delay = saturating_millis(delay);
                let validators = chain.validators();
                let expiry = self.proposal_waits.start_timer(timer, delay, validators, now.millis);
                self.timers.insert(timer, expiry);
            }
            Effect::Cancel(timer) => drop(self.timers.remove(&timer)),
            Effect::CancelAll => self.timers.clear(),
            Effect::Build { round, .. } => return self.build_proposal(chain, now, round),
            Effect::Validate(check) => return self.validate_proposal(chain, now, check),
            Effect::RestreamRecords(block) => self.broadcast_body(&block),
            Effect::Commit { header, certificate } => self.commit(chain, now, &header, &certificate)?,
            Effect::Offence(proof) => self.actions.push(BftAction::Offence(proof)),
            Effect::PeerAhead(height) => {
                // A single signature for a height that no validator has reached must not disable pacing.
                let others = chain.validators().validators().len().saturating_sub(1);
                let reached = self.block_sync.honest_height((others / 3).max(1)).max(chain.height());
                self.peer_started_height = height.min(reached.saturating_add(1)).max(self.peer_started_height);
            }
            Effect::Halted(reason) => self.halted = Some(HaltReason::EngineFault(reason)),
        }
        Ok(None)
    }

    /// Persists pending votes and block bodies; must precede sending.
    pub(super) fn save(&mut self, chain: &Chain) -> Result<()> {
        if self.halted.is_some() {
            return Err(NodeError::Stopped);
        }
        if self.unsaved.is_empty() && self.unsaved_bodies.is_empty() {
            return Ok(());
        }
        let mut log_bodies = Vec::new();
        for (block, records) in &self.unsaved_bodies {
            if !chain.stage_records(block, records)? {
                log_bodies.push((*block, Arc::clone(records)));
            }
        }
        self.votes.save_log(chain.height() + 1, &self.unsaved, &log_bodies)?;
        if !self.unsaved.is_empty() {
            self.saved_height = chain.height() + 1;
        }
        self.unsaved.clear();
        self.unsaved_bodies.clear();
        Ok(())
    }

    fn broadcast(&mut self, message: Message) {
        if let Message::Proposal(proposal) = &message {
            self.broadcast_body(&proposal.header.id());
        }
        self.queue_message(Recipient::All, PeerMessage::Engine(message));
    }

    fn broadcast_body(&mut self, block: &Hash) {
        if let Some((height, leaves)) = self.bodies.leaves(block) {
            self.queue_message(
                Recipient::All,
                PeerMessage::Body {
                    height,
                    block: *block,
                    leaves,
                },
            );
        }
    }
}
