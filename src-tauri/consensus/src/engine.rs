//! The sans-I/O consensus engine: each input yields effects, in the order in which they must be executed.
//!
//! The algorithm is Tendermint as implemented by Malachite's core (Apache-2.0, pinned). Its requests that need no I/O
//! (signing, signature verification) are handled here; the rest become an [`Effect`].

use crate::context::{Address, Height, Members, Tendermint, Timeouts};
use crate::effect_interpreter::EffectInterpreter;
use crate::message::{Message, ProposedHeader, Step, WalEntry, validated_value};
use crate::validation_queue::ValidationQueue;
use ledger::vote::DoubleVote;
use ledger::{CommitCertificate, Hash, Header, PublicKey, SecretKey, ValidatorSet};
use malachite::{
    Input as EngineInput, LocallyProposedValue, MAX_FUTURE_ROUND_LOOKAHEAD, Params, State, ValuePayload, process,
};
use malachite_types::{Context as _, Round, ThresholdParams, Validator as _, ValueOrigin, VoteExtensionPolicy};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::time::Duration;

/// An event fed to the engine.
#[derive(Clone, Debug)]
pub enum Input {
    /// Starts the next height after the previous one is settled. `log` is this height's write-ahead log from before a
    /// restart.
    Start {
        /// Height to decide.
        height: u64,
        /// The validator set of that height.
        validators: ValidatorSet,
        /// In the order saved; empty unless the process was stopped at this height.
        log: Vec<WalEntry>,
    },
    /// A message arrived from a validator.
    Received(Message),
    /// The answer to [`Effect::Build`].
    Built {
        /// The round of that effect.
        round: u32,
        /// The header of the block that was built.
        header: Header,
    },
    /// The answer to [`Effect::Validate`].
    Validated {
        /// The request being answered.
        check: ValidationRequest,
        /// Whether the block is valid.
        valid: bool,
    },
    /// The answer to [`Effect::Schedule`].
    Elapsed(Timer),
}

/// An action for the caller to execute, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Append to the write-ahead log. Must be on disk before any later [`Effect::Send`] or [`Effect::Commit`] is
    /// executed.
    Save(WalEntry),
    /// Broadcast to all other validators.
    Send(Message),
    /// Start a timer.
    Schedule(Timer, Duration),
    /// Cancel a timer.
    Cancel(Timer),
    /// Cancel all timers.
    CancelAll,
    /// This validator is the proposer: build a block for this round.
    Build { height: u64, round: u32 },
    /// Fetch the block's records and validate it.
    Validate(ValidationRequest),
    /// Send the records of this re-proposed block to all validators.
    RestreamRecords(Hash),
    /// The block is decided; the engine is idle until [`Input::Start`] of the next height.
    Commit {
        header: Header,
        /// A quorum of precommits.
        certificate: CommitCertificate,
    },
    /// Publicly verifiable proof that a validator voted twice.
    Offence(DoubleVote),
    /// A validator sent a message for a height, at or above ours, that we have not started.
    PeerAhead(u64),
    /// The engine violated an invariant and has halted; an operator must investigate.
    Halted(String),
}

/// A request to validate a proposed block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValidationRequest {
    pub header: Header,
    /// Round of its proposal.
    pub round: u32,
    /// Round of the prevotes that the proposal claims.
    pub proof_round: Option<u32>,
    /// Whether more than two thirds have prevoted it; if not, its time must be compared with the local clock.
    pub has_polka: bool,
    /// The proposer's vote key.
    pub proposer: PublicKey,
}

/// Identifies the timeout of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Timer {
    pub height: u64,
    pub round: u32,
    /// The step that times out.
    pub step: Step,
}

/// Maximum buffered messages for heights not yet started; each validator sends about eight per round.
const MAX_FUTURE_MESSAGES: usize = 1_024;
/// Messages are buffered for this many heights above ours; a validator further ahead can serve us blocks instead.
const MAX_FUTURE_HEIGHTS: u64 = 2;

/// One validator's consensus state machine.
pub struct Engine {
    state: State<Tendermint>,
    interpreter: EffectInterpreter,
    validation_queue: ValidationQueue,
    timeouts: Timeouts,
    started: bool,
    halted: bool,
    future_messages: Vec<Message>,
}

impl Engine {
    /// Creates an idle engine; [`Input::Start`] starts it.
    #[must_use]
    pub fn new(network: Hash, key: Arc<SecretKey>, validators: ValidatorSet, timeouts: Timeouts) -> Self {
        let params = Params {
            address: Address(key.public()),
            threshold_params: ThresholdParams::default(),
            // In proposal-only mode the engine would treat every value as valid without asking.
            value_payload: ValuePayload::ProposalAndParts,
            enabled: true,
        };
        // Messages for later heights are buffered here, not in Malachite, because we must see their proposals to
        // validate them.
        let state = State::new(Tendermint, Height(0), Members::from(&validators), params, 1, 1);
        Self {
            state,
            interpreter: EffectInterpreter::new(network, key, validators),
            validation_queue: ValidationQueue::default(),
            timeouts,
            started: false,
            halted: false,
            future_messages: Vec::new(),
        }
    }

    /// The height being decided; 0 before the first [`Input::Start`].
    #[must_use]
    pub fn height(&self) -> u64 {
        self.state.height().0
    }

    /// The round of that height.
    #[must_use]
    pub fn round(&self) -> u32 {
        self.state.round().as_u32().unwrap_or(0)
    }

    /// Whether a height is being decided.
    #[must_use]
    pub const fn is_deciding(&self) -> bool {
        self.started
    }

    /// Returns the vote key of the proposer at a height and round.
    #[must_use]
    pub fn proposer(set: &ValidatorSet, height: u64, round: u32) -> PublicKey {
        let members = Members::from(set);
        *Tendermint
            .select_proposer(&members, Height(height), Round::new(round))
            .public_key()
    }

    /// Processes an input and returns the effects to execute.
    pub fn step(&mut self, input: Input) -> Vec<Effect> {
        if self.halted {
            return Vec::new();
        }
        // Malachite asserts its invariants; a panic halts the engine, not the process.
        match catch_unwind(AssertUnwindSafe(|| self.process_input(input))) {
            Ok(Ok(effects)) => effects,
            Ok(Err(reason)) => self.halt(reason),
            Err(_) => self.halt("the engine contradicted itself".to_owned()),
        }
    }

    fn halt(&mut self, reason: String) -> Vec<Effect> {
        self.halted = true;
        vec![Effect::Halted(reason)]
    }

    fn process_input(&mut self, input: Input) -> Result<Vec<Effect>, String> {
        let mut effects = self.dispatch(input)?;
        if self.started {
            let ready = self.validation_queue.take_ready(|check| has_polka(&self.state, check));
            effects.extend(ready.into_iter().map(Effect::Validate));
        }
        Ok(effects)
    }

    fn dispatch(&mut self, input: Input) -> Result<Vec<Effect>, String> {
        match input {
            Input::Start {
                height,
                validators,
                log,
            } => self.start(height, validators, log),
            Input::Received(message) => self.on_message(message),
            Input::Built { round, header } => self.on_built(round, header),
            Input::Validated { check, valid } => self.on_validated(check, valid),
            Input::Elapsed(timer) if self.started && timer.height == self.height() => {
                self.run(EngineInput::TimeoutElapsed(timer.step.to_timeout(timer.round)))
            }
            Input::Elapsed(_) => Ok(Vec::new()),
        }
    }

    fn start(&mut self, height: u64, validators: ValidatorSet, log: Vec<WalEntry>) -> Result<Vec<Effect>, String> {
        let members = Members::from(&validators);
        self.interpreter.start_height(validators);
        self.validation_queue = ValidationQueue::default();
        self.started = true;
        let entries: Vec<EngineInput<Tendermint>> = log.into_iter().map(WalEntry::into_input).collect();
        let replaying = !entries.is_empty();
        self.interpreter.replaying = replaying;
        let policy = VoteExtensionPolicy::Disabled;
        let mut effects = self.run(EngineInput::StartHeight(
            Height(height),
            members,
            replaying,
            None,
            policy,
        ))?;
        if replaying {
            self.state.index_wal_entries(entries.iter());
            for entry in entries {
                effects.extend(self.run(entry)?);
            }
            self.state.reset_entries_index();
            self.interpreter.replaying = false;
            effects.extend(self.deferred_build());
        }
        for message in self.take_future_messages(height) {
            effects.extend(self.on_message(message)?);
        }
        Ok(effects)
    }

    /// Requests the block that was deferred during log replay, unless the log turned out to contain our proposal.
    fn deferred_build(&mut self) -> Option<Effect> {
        let (height, round) = self.interpreter.deferred_build.take()?;
        let is_this_round = |proposed_round: &u32| *proposed_round == round;
        let current = height == self.height() && round == self.round();
        let proposed = self.interpreter.proposed_rounds.iter().any(is_this_round);
        (current && !proposed).then_some(Effect::Build { height, round })
    }

    fn take_future_messages(&mut self, height: u64) -> Vec<Message> {
        let (now, later) = std::mem::take(&mut self.future_messages)
            .into_iter()
            .filter(|message| message.height() >= height)
            .partition(|message| message.height() == height);
        self.future_messages = later;
        now
    }

    fn on_message(&mut self, message: Message) -> Result<Vec<Effect>, String> {
        let height = message.height();
        let own_height = self.height();
        // The last decided height is over; before the first start nothing was decided.
        let over = height < own_height || (!self.started && height == own_height);
        if !message.is_well_formed() || over {
            return Ok(Vec::new());
        }
        if height > own_height || !self.started {
            // Any peer can claim any height; only a validator's signature shows that a later one has started.
            let from_validator = self.is_from_validator(&message);
            if from_validator
                && height <= own_height.saturating_add(MAX_FUTURE_HEIGHTS)
                && self.future_messages.len() < MAX_FUTURE_MESSAGES
            {
                self.future_messages.push(message);
            }
            return Ok(if from_validator {
                vec![Effect::PeerAhead(height)]
            } else {
                Vec::new()
            });
        }
        let mut effects = Vec::new();
        if let Message::Proposal(proposed) = &message {
            if !self.is_admissible(proposed) {
                return Ok(effects);
            }
            self.interpreter.store_header(&proposed.header);
            let check = ValidationRequest {
                header: proposed.header.clone(),
                round: proposed.proposal.round,
                proof_round: proposed.proposal.proof_round,
                has_polka: false,
                proposer: proposed.proposal.key,
            };
            let check = self.validation_queue.add(check, |check| has_polka(&self.state, check));
            effects.extend(check.map(Effect::Validate));
        }
        effects.extend(self.run(message.into_input())?);
        Ok(effects)
    }

    /// Returns whether the engine will store a proposal: it is signed by the round's proposer, for a round not too far
    /// ahead, and within the per-round cap.
    fn is_admissible(&self, proposed: &ProposedHeader) -> bool {
        let proposal = &proposed.proposal;
        let round = Round::new(proposed.proposal.round);
        let height = proposed.header.height;
        proposal.round <= self.round().saturating_add(MAX_FUTURE_ROUND_LOOKAHEAD)
            && proposal.key == Self::proposer(self.interpreter.validators(), height, proposal.round)
            && self.interpreter.verify_proposal(proposal)
            && !self.state.exceeds_per_round_cap(Height(height), round, &proposal.block)
    }

    /// Returns whether a validator of the current set signed the message. Later sets are not known yet.
    fn is_from_validator(&self, message: &Message) -> bool {
        let known = |key: &PublicKey| self.interpreter.validators().get(key).is_some();
        match message {
            Message::Proposal(proposed) => {
                known(&proposed.proposal.key) && self.interpreter.verify_proposal(&proposed.proposal)
            }
            Message::Vote(vote) => known(&vote.key) && self.interpreter.verify_vote(vote),
            // Only the votes inside count, and those are also sent individually.
            Message::Polka(_) | Message::Round(_) => false,
        }
    }

    fn on_built(&mut self, round: u32, header: Header) -> Result<Vec<Effect>, String> {
        if !self.started || header.height != self.height() {
            return Ok(Vec::new());
        }
        self.interpreter.store_header(&header);
        self.run(EngineInput::Propose(LocallyProposedValue::new(
            Height(header.height),
            Round::new(round),
            crate::context::Block::new(header),
        )))
    }

    fn on_validated(&mut self, check: ValidationRequest, valid: bool) -> Result<Vec<Effect>, String> {
        if !self.started || check.header.height != self.height() {
            return Ok(Vec::new());
        }
        let value = validated_value(check.header, check.round, check.proof_round, check.proposer, valid);
        self.run(EngineInput::ProposedValue(value, ValueOrigin::Consensus))
    }

    fn run(&mut self, input: EngineInput<Tendermint>) -> Result<Vec<Effect>, String> {
        let interpreter = &mut self.interpreter;
        let timeouts = &self.timeouts;
        let outcome: Result<(), malachite::Error<Tendermint>> = process!(
            input: input,
            state: &mut self.state,
            metrics: &(),
            with: effect => interpreter.handle(effect, timeouts)
        );
        let effects = self.interpreter.take_effects();
        if effects.iter().any(|effect| matches!(effect, Effect::Commit { .. })) {
            self.started = false;
        }
        match outcome {
            Ok(()) => Ok(effects),
            // Effects queued before the error are dropped too: they may be part of it.
            Err(error) => Err(error.to_string()),
        }
    }
}

/// Returns whether more than two thirds have prevoted a block, in its round or in the round that it claims.
fn has_polka(state: &State<Tendermint>, check: &ValidationRequest) -> bool {
    let block = check.header.id();
    let mut rounds = check.proof_round.into_iter().chain([check.round]);
    rounds.any(|round| state.polka_certificate(Round::new(round), &block).is_some())
}

/// Headers of the height being decided, by BlockId.
pub(crate) type HeadersById = BTreeMap<Hash, Header>;

#[cfg(test)]
#[path = "engine_tests.rs"]
mod tests;
