//! The state and event loop of a simulated network.

use super::byzantine::Adversary;
use super::byzantine_light::LightAdversary;
use super::event_queue::{EventQueue, SimEvent};
use super::invariants::{InvariantViolation, Invariants, invariant_violation};
use super::light_node::SimLightNode;
use super::machine::{CrashPoint, Machine, SimTime as Time, derive_key};
use super::plan::{Mutant, Plan, Scenario};
use super::rng::SimRng;
use super::workload::SimWorkload;
use crate::traffic::Traffic;
use base::error::{ErrorCode, UserError};
use base::files::TempFolder;
use ledger::{Clock, Genesis, Hash, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::Halt;
use node::sans_io::{BftAction, BftEvent, Candidate, PeerMessage};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Genesis time of simulated networks: 2026-09-21T14:13:20Z.
const GENESIS_MILLIS: i64 = 1_790_000_000_000;
/// More steps than any simulation needs; exceeding it indicates a livelock.
const MAX_STEPS: u64 = 400_000;

/// The reason a simulation ends early.
pub enum SimAbort {
    /// An invariant was violated.
    Violation(InvariantViolation),
    /// The host could not run the simulation.
    Failed(UserError),
}

impl From<InvariantViolation> for SimAbort {
    fn from(violation: InvariantViolation) -> Self {
        Self::Violation(violation)
    }
}

impl From<UserError> for SimAbort {
    fn from(error: UserError) -> Self {
        Self::Failed(error)
    }
}

/// A simulated network.
pub struct World {
    pub(super) plan: Plan,
    pub(super) rng: SimRng,
    pub(super) now: u64,
    pub(super) steps: u64,
    pub(super) machines: Vec<Machine>,
    /// The light nodes.
    pub(super) light_nodes: Vec<SimLightNode>,
    pub(super) queue: EventQueue,
    pub(super) invariants: Invariants,
    pub(super) adversary: Adversary,
    pub(super) light_adversary: LightAdversary,
    /// The keys with which validators sign now.
    pub(super) vote_keys: Vec<Arc<SecretKey>>,
    /// The validators whose keys are used to deceive light nodes: one less than a quorum.
    pub(super) forgers: Vec<usize>,
    /// Total subjects that light nodes followed when they were fully synced.
    pub(super) followed_at_the_end: usize,
    /// Machines that may be faulty to the end.
    pub(super) faulty: BTreeSet<usize>,
    /// Machines that stopped for good.
    pub(super) offline: BTreeSet<usize>,
    /// Number of injected faults by kind.
    pub(super) counts: BTreeMap<&'static str, u64>,
    /// Message count and bytes by message type.
    pub(super) traffic: BTreeMap<&'static str, (u64, u64)>,
    /// When each height not decided yet was first proposed.
    pub(super) proposed: BTreeMap<u64, u64>,
    /// Total milliseconds from proposal to decision, and the number of blocks.
    pub(super) decision_time: (u64, u64),
    pub(super) trace: Hash,
    pub(super) healed: bool,
    pub(super) quiet: bool,
    pub(super) double_signed: Vec<(Record, Record)>,
    pub(super) workload: SimWorkload,
    pub(super) network: Hash,
    pub(super) genesis: Genesis,
    pub(super) time: Time,
    /// Cache of parsed records and whether their signature is valid.
    verified: BTreeMap<Hash, (Arc<Candidate>, bool)>,
    pub(super) folder: TempFolder,
}

/// The genesis of a simulated network, whose validators the first firms of [`Traffic`] with seed 1 operate.
///
/// # Errors
/// More validators than there are firms.
pub fn build_genesis(validators: usize) -> Result<Genesis, UserError> {
    let wrong = |what: String| UserError::new(ErrorCode::BadRecord).with("what", what);
    let start = ledger::Time::from_millis(GENESIS_MILLIS).map_err(|error| wrong(error.to_string()))?;
    // Parties do not depend on the network id, so they can be derived before the genesis.
    let parties = Traffic::new(Hash::of(b""), start, 1)?.operators(validators);
    let set = parties.into_iter().enumerate().map(|(at, party)| Validator {
        key: derive_key("vote", at).public(),
        party,
        weight: 1,
    });
    let set = ValidatorSet::new(set.collect()).map_err(|error| wrong(error.to_string()))?;
    Genesis::new("Simulated", Profile::Alliance, Clock::Simulated, start, [3; 16], set)
        .map_err(|error| wrong(error.to_string()))
}

/// Moves the temporary folder to a RAM disk if there is one, since syncing to disk is a hundred times slower.
fn prefer_ram_disk(folder: TempFolder) -> TempFolder {
    let memory = std::path::Path::new("/dev/shm");
    match folder.0.file_name().filter(|_| memory.is_dir()) {
        Some(name) => TempFolder(memory.join(name)),
        None => folder,
    }
}

impl World {
    /// Creates the network of a plan and schedules its machines to start.
    pub fn create(plan: &Plan, double_signed: &[(Record, Record)]) -> Result<Self, UserError> {
        let genesis = build_genesis(plan.validators)?;
        let mut rng = SimRng::new(plan.seed);
        let folder = prefer_ram_disk(TempFolder::create()?);
        let time = Time::default();
        let count = plan.validators + usize::from(plan.changes_validator_set());
        let machines = (0..count).map(|at| Machine::create(at, &folder.0, &genesis, &time, plan.mutant));
        let mut machines = machines.collect::<Result<Vec<_>, _>>()?;
        let mut faulty = BTreeSet::new();
        while faulty.len() < plan.faulty_count() {
            faulty.insert(rng.below(plan.validators));
        }
        if matches!(plan.scenario, Scenario::DoubleVoter | Scenario::Liar) {
            faulty.iter().for_each(|at| machines[*at].honest = false);
        }
        let byzantine = machines
            .iter()
            .filter(|machine| !machine.honest)
            .map(|machine| machine.vote.public());
        let keys = plan
            .changes_validator_set()
            .then(|| (machines[plan.validators].vote.public(), machines[2].next_vote.public()));
        let mut world = Self {
            invariants: Invariants::new(genesis.network(), byzantine.collect()),
            workload: SimWorkload::new(&genesis, plan.shipments, keys)?,
            network: genesis.network(),
            queue: EventQueue::new(count + plan.lights),
            light_nodes: Vec::new(),
            vote_keys: Vec::new(),
            light_adversary: LightAdversary::default(),
            forgers: Vec::new(),
            followed_at_the_end: 0,
            traffic: BTreeMap::new(),
            proposed: BTreeMap::new(),
            decision_time: (0, 0),
            plan: plan.clone(),
            machines,
            rng,
            now: 0,
            steps: 0,
            adversary: Adversary::default(),
            faulty,
            offline: BTreeSet::new(),
            counts: BTreeMap::new(),
            trace: Hash::of(b""),
            healed: false,
            quiet: false,
            double_signed: double_signed.to_vec(),
            time,
            verified: BTreeMap::new(),
            genesis,
            folder,
        };
        world.cache_vote_keys();
        world.create_light_nodes()?;
        for at in 0..count {
            let soon = world.rng.between(0, 50);
            world.queue.schedule(soon, SimEvent::StartValidator(at));
        }
        world.queue.schedule(60, SimEvent::SubmitRecords);
        world.queue.schedule(100, SimEvent::Fault);
        Ok(world)
    }

    /// Runs until all valid records are confirmed everywhere or an invariant is violated.
    pub fn run(&mut self) -> Result<(), SimAbort> {
        while !self.is_over() {
            let Some((now, event)) = self.queue.pop() else {
                return Err(invariant_violation("liveness", "nothing lies ahead").into());
            };
            self.now = now;
            self.time.store(now, Ordering::Relaxed);
            self.steps += 1;
            if now > self.plan.faulty_millis + self.plan.liveness_millis || self.steps > MAX_STEPS {
                return Err(invariant_violation("liveness", self.describe_stall()).into());
            }
            self.dispatch(event)?;
        }
        Ok(())
    }

    /// Whether all valid records are confirmed and every running honest node has them.
    fn is_over(&self) -> bool {
        self.healed
            && self.workload.is_done()
            && self.machines.iter().enumerate().all(|(at, machine)| {
                self.offline.contains(&at) || !machine.honest || machine.audited >= self.invariants.height()
            })
            && self.light_nodes_are_synced()
    }

    fn describe_stall(&self) -> String {
        let heights: Vec<u64> = self.machines.iter().map(Machine::height).collect();
        let waiting = self.workload.pending().count();
        format!(
            "after {} ms and {} steps {waiting} good records wait, heights {heights:?}, faulty {:?}; light nodes: {}",
            self.now,
            self.steps,
            self.faulty,
            self.describe_unsynced()
        )
    }

    pub(super) fn dispatch(&mut self, event: SimEvent) -> Result<(), SimAbort> {
        match event {
            SimEvent::Deliver { from, to, bytes } => {
                self.trace_event(b"arrives", &[from, to], &bytes);
                self.deliver(from, to, &bytes)
            }
            SimEvent::Wake(at) => {
                if self.machines[at].wake != self.now || self.machines[at].driver.is_none() {
                    return Ok(());
                }
                self.trace_event(b"wakes", &[at], &[]);
                self.machines[at].count_wake(self.now);
                self.handle(at, BftEvent::Tick)
            }
            SimEvent::StartValidator(at) => self.start_machine(at),
            SimEvent::StartLightNode(at) => self.start_light_node(at),
            SimEvent::SyncLightNode(at) => self.sync_light_node(at),
            SimEvent::SubmitRecords => self.submit_records(),
            SimEvent::Fault => self.inject_fault(),
        }
    }

    /// Hashes an event into the trace; runs with the same trace were identical.
    pub(super) fn trace_event(&mut self, what: &[u8], who: &[usize], bytes: &[u8]) {
        let who: Vec<u8> = who.iter().flat_map(|at| at.to_be_bytes()).collect();
        let now = self.now.to_be_bytes();
        self.trace = Hash::of_parts(&[self.trace.as_bytes(), &now, what, &who, bytes]);
    }

    pub(super) fn increment_counter(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    fn deliver(&mut self, from: usize, to: usize, bytes: &[u8]) -> Result<(), SimAbort> {
        let ends = [from, to];
        if ends.iter().any(|end| *end >= self.machines.len()) {
            if self.queue.partitions[from] != self.queue.partitions[to] {
                self.queue.lost += 1;
                return Ok(());
            }
            return self.deliver_light_frame(from, to, bytes);
        }
        if self.machines[to].driver.is_none() || self.queue.partitions[from] != self.queue.partitions[to] {
            self.queue.lost += 1;
            return Ok(());
        }
        let Ok(message) = PeerMessage::parse(bytes) else {
            self.increment_counter("unreadable");
            return Ok(());
        };
        if self.plan.scenario == Scenario::Liar {
            self.adversary.observe(&mut self.rng, bytes);
            if !self.machines[to].honest && self.machines[from].honest {
                let sent = self.with_adversary(to, |adversary, byzantine, rng| {
                    adversary.front_run(byzantine, rng, &message)
                });
                self.send_raw(to, sent);
            }
        }
        let name = self.machines[from].name;
        let event = match message {
            PeerMessage::Records(records) => {
                let (candidates, _) = self.verify_signatures(&records);
                BftEvent::Records {
                    from: Some(name),
                    candidates,
                }
            }
            PeerMessage::Block(decided) => {
                let (candidates, good) = self.verify_signatures(&decided.records);
                BftEvent::Block {
                    from: name,
                    header: Box::new(decided.header),
                    certificate: decided.certificate,
                    candidates,
                    signatures_valid: good,
                }
            }
            message => BftEvent::Message { from: name, message },
        };
        self.handle(to, event)
    }

    /// Verifies signatures like the verifier thread, but one by one. Returns the valid records and whether all were
    /// valid.
    pub(super) fn verify_signatures(&mut self, records: &[Record]) -> (Vec<Arc<Candidate>>, bool) {
        let unchecked = self.plan.mutant == Some(Mutant::SignaturesUnchecked);
        let mut good = Vec::with_capacity(records.len());
        let mut all = true;
        for record in records {
            let (candidate, is_good) = self.verified.entry(record.leaf()).or_insert_with(|| {
                let is_good = unchecked || record.verify_signature().is_ok();
                (Arc::new(Candidate::parse(record.clone())), is_good)
            });
            if *is_good {
                good.push(Arc::clone(candidate));
            } else {
                all = false;
            }
        }
        (good, all)
    }

    /// Handles one event at one machine, with its immediate effects.
    pub(super) fn handle(&mut self, at: usize, event: BftEvent) -> Result<(), SimAbort> {
        let (mut actions, stop) = self.machines[at].handle(self.now, event)?;
        match stop {
            None => {
                self.audit_new_blocks(at)?;
                self.perform_actions(at, actions)?;
                self.schedule_wake(at);
            }
            Some(stop) => {
                let sent_count = match stop {
                    CrashPoint::AfterSend => actions.len(),
                    CrashPoint::MidSend => self.rng.below(actions.len()),
                    _ => 0,
                };
                actions.truncate(sent_count);
                self.perform_actions(at, actions)?;
                self.crash_machine(at, stop)?;
                let back = self.now + self.rng.between(100, 4_000);
                self.queue.schedule(back, SimEvent::StartValidator(at));
            }
        }
        let halt = self.machines[at]
            .driver
            .as_ref()
            .and_then(|driver| driver.halt.as_ref());
        match halt.filter(|_| self.machines[at].honest) {
            // It is waiting for the other validators or for a user's confirmation.
            None | Some(Halt::VotesMissing) => Ok(()),
            Some(halt) => Err(invariant_violation("stopped", format!("validator {at}: {halt:?}")).into()),
        }
    }

    fn schedule_wake(&mut self, at: usize) {
        let wake = self.machines[at].next_wake(self.now);
        self.machines[at].wake = wake;
        self.queue.schedule(wake, SimEvent::Wake(at));
    }

    /// Crashes a machine.
    pub(super) fn crash_machine(&mut self, at: usize, stop: CrashPoint) -> Result<(), SimAbort> {
        self.trace_event(b"stops", &[at], &[]);
        self.increment_counter("stops");
        let torn = self.rng.next_u64();
        if self.machines[at].crash(stop, torn)? {
            self.increment_counter("torn");
        }
        let loses = self.plan.scenario == Scenario::Crashes && self.plan.mutant.is_none();
        if loses && self.faulty.contains(&at) && self.rng.one_in(3) {
            self.increment_counter("votes_lost");
            self.machines[at].lose_votes()?;
        }
        Ok(())
    }

    fn start_machine(&mut self, at: usize) -> Result<(), SimAbort> {
        if self.machines[at].driver.is_some() || self.offline.contains(&at) {
            return Ok(());
        }
        self.trace_event(b"starts", &[at], &[]);
        let machine = &mut self.machines[at];
        machine.start(self.now)?;
        let found = machine.newest_block()?;
        let durable = machine.durable_head();
        let lost = durable.is_some_and(|(height, block)| match found {
            Some((now, newest)) => now < height || (now == height && newest != block),
            None => true,
        });
        if lost {
            return Err(invariant_violation(
                "backwards",
                format!("validator {at} had {durable:?} and came back with {found:?}"),
            )
            .into());
        }
        self.audit_new_blocks(at)?;
        self.schedule_wake(at);
        Ok(())
    }

    /// Checks the blocks that a machine has stored since the last audit.
    fn audit_new_blocks(&mut self, at: usize) -> Result<(), SimAbort> {
        while self.machines[at].honest && self.machines[at].audited < self.machines[at].height() {
            let height = self.machines[at].audited + 1;
            let Some(decided) = self.machines[at].block(height)? else {
                return Err(invariant_violation(
                    "block",
                    format!("validator {at} has block {height} without a certificate"),
                )
                .into());
            };
            // True time, plus the most that a faulty proposer may be ahead of a clock with the maximum tolerated skew.
            let passed = i64::try_from(self.now).unwrap_or(0);
            let latest = self.genesis.created().plus_millis(passed + 13_000);
            let ids = self.invariants.check_block(&decided, &self.workload.sets, latest)?;
            ids.into_iter().for_each(|id| self.workload.confirm(id));
            if let Some(proposed_at) = self.proposed.remove(&height) {
                self.decision_time.0 += self.now - proposed_at;
                self.decision_time.1 += 1;
            }
            self.machines[at].audited = height;
        }
        Ok(())
    }

    fn perform_actions(&mut self, at: usize, actions: Vec<BftAction>) -> Result<(), SimAbort> {
        for action in actions {
            match action {
                BftAction::Send(to, message) => self.send_message(at, to, &message)?,
                BftAction::Offence(proof) if self.machines[at].honest => {
                    self.increment_counter("offences");
                    self.invariants.check_offence(&proof)?;
                }
                BftAction::Blame(who, what) if self.machines[at].honest => {
                    self.increment_counter("blamed");
                    let blamed = self.machines.iter().find(|machine| machine.name == who);
                    if blamed.is_some_and(|machine| machine.honest) {
                        return Err(invariant_violation(
                            "blame",
                            format!("validator {at} blames an honest one: {what}"),
                        )
                        .into());
                    }
                }
                BftAction::Offence(_) | BftAction::Blame(..) | BftAction::Settled(_) => {}
            }
        }
        Ok(())
    }

    /// Runs `sealroad fsck` on the files of every honest machine that was not stopped permanently.
    pub(super) fn fsck(&mut self) -> Result<(), SimAbort> {
        for at in 0..self.machines.len() {
            if !self.machines[at].honest || self.offline.contains(&at) {
                continue;
            }
            self.machines[at].driver = None;
            let report = node::fsck(self.machines[at].folder()).map_err(UserError::from)?;
            if !report.clean {
                return Err(invariant_violation("fsck", format!("validator {at}: {:?}", report.faults)).into());
            }
        }
        self.fsck_light_nodes()
    }
}
