//! Tests that a validator never contradicts a vote or proposal that it sent before a power loss.

use crate::disk::{self, Files, IgnoredSyncs, PowerCut, SeededRng, Survival};
use crate::log::{ExternalEvent, Step};
use crate::{SURVIVAL_MODES, choose_seed, is_long_run, record_task, run_parallel, scratch_dir};
use ledger::{Hash, PublicKey, Record, VoteKind};
use node::sans_io::{Message, PeerMessage};
use sealroad_tests::sim_alliance::{self, Alliance, SimEvent, VALIDATOR_COUNT, vote_key};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use test_support::TempFolder;

/// Cut points in the normal run.
const CUT_POINTS: usize = 24;
/// Simulated restart time in milliseconds since the founding, later than the end of the recorded run.
const RESTART_MILLIS: u64 = 60_000;
/// How long a validator runs alone, in simulated milliseconds: enough for several rounds.
const ISOLATED_RUN_MILLIS: u64 = 20_000;

/// A key may sign one message per slot: key, height, round and vote kind, or `None` for the proposal.
type SigningSlot = (PublicKey, u64, u32, Option<VoteKind>);

/// Tracks all signed messages to detect equivocation.
struct SignedMessages {
    network: Hash,
    known: BTreeMap<SigningSlot, Vec<u8>>,
    /// Slots with two different signed messages.
    equivocations: Vec<SigningSlot>,
}

impl SignedMessages {
    fn observe(&mut self, by: usize, message: &PeerMessage) {
        let own = vote_key(by).public();
        let (slot, bytes) = match message {
            PeerMessage::Engine(Message::Vote(vote)) if vote.key == own => {
                let slot = (own, vote.height, vote.round, Some(vote.kind));
                (slot, vote.signed_bytes(&self.network))
            }
            PeerMessage::Engine(Message::Proposal(message)) if message.proposal.key == own => {
                let proposal = &message.proposal;
                (
                    (own, proposal.height, proposal.round, None),
                    proposal.signed_bytes(&self.network),
                )
            }
            _ => return,
        };
        let known = self.known.entry(slot).or_insert_with(|| bytes.clone());
        if *known != bytes {
            self.equivocations.push(slot);
        }
    }
}

/// A recording of an alliance, with the records submitted to it.
struct Recording {
    steps: Vec<Step>,
    network: Hash,
    batches: Vec<Vec<Record>>,
    extra_batch: Vec<Record>,
}

impl Recording {
    fn new() -> Self {
        let network = sim_alliance::alliance_genesis().network();
        let mut traffic = sim_alliance::traffic_generator(network);
        let mut batches = traffic.alliance_setup_records(VALIDATOR_COUNT).unwrap();
        batches.extend((0..4).map(|number| traffic.shipment_records(number).unwrap()));
        Self {
            steps: record_task(&["alliance"]),
            network,
            batches,
            extra_batch: traffic.shipment_records(4).unwrap(),
        }
    }

    fn first_step_after_founding(&self) -> usize {
        let founded = |step: &Step| *step == Step::External(ExternalEvent::Founded);
        self.steps.iter().position(founded).unwrap() + 1
    }

    /// Returns the messages signed, and each validator's newest block, before the power loss.
    fn state_before(&self, end: usize) -> (SignedMessages, BTreeMap<usize, (u64, Hash)>) {
        let mut signed = SignedMessages {
            network: self.network,
            known: BTreeMap::new(),
            equivocations: Vec::new(),
        };
        let mut newest_blocks = BTreeMap::new();
        for step in &self.steps[..end] {
            match step {
                Step::External(ExternalEvent::MessageSent { by, bytes }) => {
                    signed.observe(*by, &PeerMessage::parse(bytes).unwrap())
                }
                Step::External(ExternalEvent::BlockStored { by, height, block }) => {
                    newest_blocks.insert(*by, (*height, *block));
                }
                _ => {}
            }
        }
        assert!(signed.equivocations.is_empty());
        (signed, newest_blocks)
    }

    /// Returns each validator's files: after a power loss for the victim, or for all, and after a process exit for the
    /// others.
    fn files_after(&self, loss: &PowerLoss) -> [Files; VALIDATOR_COUNT] {
        std::array::from_fn(|at| {
            let cut = PowerCut::new(&self.steps, loss.end, loss.ignored_syncs);
            let rng = &mut SeededRng::new(loss.seed + at as u64, loss.end, loss.survival);
            if loss.victim.is_none_or(|victim| victim == at) {
                cut.after_power_loss(&sim_alliance::validator_folder(at), loss.survival, rng)
            } else {
                cut.after_process_exit(&sim_alliance::validator_folder(at))
            }
        })
    }
}

/// One power-loss case.
#[derive(Clone, Copy, Debug)]
struct PowerLoss {
    end: usize,
    survival: Survival,
    /// `None` if all four lose power at once.
    victim: Option<usize>,
    ignored_syncs: Option<IgnoredSyncs>,
    seed: u64,
}

fn restore_folders(recording: &Recording, loss: &PowerLoss) -> TempFolder {
    let scratch = scratch_dir("validators");
    for (at, files) in recording.files_after(loss).iter().enumerate() {
        disk::write_files(files, &scratch.join(&sim_alliance::validator_folder(at)));
    }
    scratch
}

/// Starts the victim alone, then all validators, and returns the slots that were signed twice.
fn restart_and_run(recording: &Recording, loss: &PowerLoss, is_honest: bool) -> Vec<SigningSlot> {
    let scratch = restore_folders(recording, loss);
    let (signed, newest_blocks) = recording.state_before(loss.end);
    let chain: BTreeMap<u64, Hash> = newest_blocks.values().copied().collect();
    let signed = RefCell::new(signed);
    let newest = Cell::new(0);
    let chain = RefCell::new(chain);
    let mut alliance = Alliance::new(scratch.path(), RESTART_MILLIS, |event| match event {
        SimEvent::MessageSent(by, message) => signed.borrow_mut().observe(by, message),
        SimEvent::BlockStored { by, height, block } => {
            newest.set(newest.get().max(height));
            let one = *chain.borrow_mut().entry(height).or_insert(block);
            assert_eq!(one, block, "{loss:?}: validator {by} stores another block {height}");
        }
    });
    // Provoke equivocation: no peer repeats its old votes, time has passed, and there are records to propose.
    let first = loss.victim.unwrap_or(loss.end % VALIDATOR_COUNT);
    alliance.start(first);
    alliance.submit(first, &recording.batches.concat());
    while alliance.millis() < RESTART_MILLIS + ISOLATED_RUN_MILLIS {
        alliance.step();
    }
    if !is_honest {
        return std::mem::take(&mut signed.borrow_mut().equivocations);
    }
    (0..VALIDATOR_COUNT)
        .filter(|at| *at != first)
        .for_each(|at| alliance.start(at));
    for at in 0..VALIDATOR_COUNT {
        let driver = alliance.driver(at);
        newest.set(newest.get().max(driver.height()));
        if let Some((height, block)) = newest_blocks.get(&at) {
            let found = driver.block(*height).unwrap().map(|found| found.header.id());
            assert_eq!(
                found,
                Some(*block),
                "{loss:?}: validator {at} no longer has block {height}"
            );
        }
    }
    // All earlier batches and a new one are confirmed by every validator.
    for (number, batch) in recording.batches.iter().chain([&recording.extra_batch]).enumerate() {
        let last = batch.last().unwrap();
        if !(0..VALIDATOR_COUNT).any(|at| alliance.has_record(at, last)) {
            alliance.submit(number % VALIDATOR_COUNT, batch);
        }
        alliance.run_until("the batch is committed everywhere", |all| {
            (0..VALIDATOR_COUNT).all(|at| all.driver(at).height() >= newest.get())
                && (0..VALIDATOR_COUNT).all(|at| all.has_record(at, last))
        });
    }
    alliance.stop_all();
    drop(alliance);
    let reports =
        (0..VALIDATOR_COUNT).map(|at| node::fsck(&scratch.join(&sim_alliance::validator_folder(at))).unwrap());
    for (at, report) in reports.enumerate() {
        assert!(report.clean, "{loss:?}: validator {at}: {:?}", report.faults);
    }
    signed.into_inner().equivocations
}

fn power_losses(recording: &Recording, seed: u64, ignored_syncs: Option<IgnoredSyncs>) -> Vec<PowerLoss> {
    let first = recording.first_step_after_founding();
    let rng = &mut SeededRng::new(seed, 0, Survival::Nothing);
    let steps = &recording.steps;
    let ends: Vec<usize> = if is_long_run() && ignored_syncs.is_none() {
        (first..=steps.len()).collect()
    } else {
        // Cut right after a message was sent, when it must already be on disk.
        let send_steps =
            (first..steps.len()).filter(|at| matches!(steps[*at], Step::External(ExternalEvent::MessageSent { .. })));
        let send_steps: Vec<usize> = send_steps.collect();
        (0..CUT_POINTS)
            .map(|_| send_steps[rng.below(send_steps.len())] + 1)
            .collect()
    };
    let loss = |end: usize| PowerLoss {
        end,
        survival: SURVIVAL_MODES[rng.below(SURVIVAL_MODES.len())],
        victim: match rng.below(VALIDATOR_COUNT + 1) {
            VALIDATOR_COUNT => None,
            one => Some(one),
        },
        ignored_syncs,
        seed,
    };
    ends.into_iter().map(loss).collect()
}

#[test]
fn validator_never_equivocates_after_power_loss() {
    let seed = choose_seed("validators");
    let recording = Recording::new();
    let losses = power_losses(&recording, seed, None);
    run_parallel(&losses, |loss| {
        let equivocations = restart_and_run(&recording, loss, true);
        assert!(equivocations.is_empty(), "{loss:?}: signed twice: {equivocations:?}");
    });
    println!(
        "{} steps, power lost at {} of them",
        recording.steps.len(),
        losses.len()
    );
}

/// Control: if the disk ignores syncs, validators must equivocate, or this test proves nothing.
#[test]
fn disk_ignoring_syncs_causes_equivocation() {
    let seed = choose_seed("lying votes");
    let recording = Recording::new();
    let from = recording.first_step_after_founding();
    let ignored_syncs = IgnoredSyncs { from, file: ".db" };
    let losses: Vec<PowerLoss> = power_losses(&recording, seed, Some(ignored_syncs))
        .into_iter()
        .map(|loss| PowerLoss {
            survival: Survival::Nothing,
            ..loss
        })
        .collect();
    let found = AtomicUsize::new(0);
    run_parallel(&losses, |loss| {
        found.fetch_add(
            usize::from(!restart_and_run(&recording, loss, false).is_empty()),
            Ordering::Relaxed,
        );
    });
    let found = found.into_inner();
    assert!(
        found > 0,
        "no validator contradicted itself, though nothing it signed was on its disk"
    );
    println!("power lost {} times, {found} validators signed twice", losses.len());
}
