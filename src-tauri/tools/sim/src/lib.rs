//! `sealroad sim`: a deterministic, single-threaded simulation of a whole network. Each machine is a real node driver
//! on a real folder ([`node::sans_io`]); the network, clocks and crashes are simulated. The [`invariants`] are checked
//! after every step. A seed gives the same steps and trace on every machine.

mod authors;
mod byzantine;
mod byzantine_light;
mod event_queue;
mod faults;
pub mod invariants;
mod light_invariants;
mod light_node;
mod light_sync;
mod machine;
mod messaging;
mod plan;
mod rng;
pub mod traffic;
mod workload;
mod world;

use base::error::UserError;
use clap::Args;
use invariants::InvariantViolation;
use ledger::{Hash, Record};
use serde::Serialize;
use std::collections::BTreeMap;
use world::{SimAbort, World};

pub use plan::{Mutant, Plan, Scenario};
pub use world::build_genesis;

/// The result of a simulation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SimReport {
    /// The plan's seed.
    pub seed: u64,
    /// The plan's scenario.
    pub scenario: Scenario,
    /// Number of validators at genesis.
    pub validators: usize,
    /// Number of light nodes.
    pub lights: usize,
    /// Number of events processed.
    pub steps: u64,
    /// Simulated milliseconds.
    pub millis: u64,
    /// Greatest height that a validator stored.
    pub heights: u64,
    /// Average time from a block's first proposal until a validator stored it, in simulated milliseconds.
    pub deciding_millis: u64,
    /// Number of committed records.
    pub records: usize,
    /// Most wake-ups of one validator within a simulated second; an idle validator sleeps.
    pub busiest: u64,
    /// Number of injected faults by kind.
    pub faults: BTreeMap<&'static str, u64>,
    /// Message count and bytes by message type.
    pub traffic: BTreeMap<&'static str, (u64, u64)>,
    /// Hash over all events: runs with the same trace were identical.
    pub trace: Hash,
    /// No invariant was violated.
    pub ok: bool,
    /// The violated invariant, if any.
    pub broken: Option<InvariantViolation>,
    /// The command that reproduces this run.
    pub command: String,
}

/// Runs a simulation plan.
///
/// # Errors
/// The temporary folder cannot be written. An invariant violation is reported, not returned as an error.
pub fn run(plan: &Plan) -> Result<SimReport, UserError> {
    run_with(plan, &[])
}

/// Like [`run`], with an author that signed each of these records twice and sends each version to half of the
/// validators.
///
/// # Errors
/// See [`run`].
pub fn run_with(plan: &Plan, double_signed: &[(Record, Record)]) -> Result<SimReport, UserError> {
    let mut world = World::create(plan, double_signed)?;
    let mut outcome = world.run();
    if outcome.is_ok() && plan.has_idle_phase {
        outcome = world.run_idle_phase();
    }
    if outcome.is_ok() && plan.seed % 8 == plan.seed / 8 % 8 {
        outcome = world.fsck();
    }
    let violation = match outcome {
        Ok(()) => None,
        Err(SimAbort::Violation(violation)) => Some(violation),
        Err(SimAbort::Failed(error)) => return Err(error),
    };
    let mut faults = world.counts.clone();
    let others = [
        ("lost", world.queue.lost),
        ("doubled", world.queue.duplicated),
        ("lies", world.adversary.false_messages),
        ("twins", world.adversary.equivocations),
        ("light_lies", world.light_adversary.forged_responses),
        ("followed", world.followed_at_the_end as u64),
    ];
    faults.extend(others.into_iter().filter(|(_, count)| *count > 0));
    Ok(SimReport {
        seed: plan.seed,
        scenario: plan.scenario,
        validators: plan.validators,
        lights: plan.lights,
        steps: world.steps,
        millis: world.now,
        heights: world.invariants.height(),
        deciding_millis: world.decision_time.0 / world.decision_time.1.max(1),
        records: world.invariants.record_count(),
        busiest: world.machines.iter().map(|machine| machine.busiest).max().unwrap_or(0),
        faults,
        traffic: world.traffic.clone(),
        trace: world.trace,
        ok: violation.is_none(),
        broken: violation,
        command: plan.replay_command(),
    })
}

/// Arguments of `sealroad sim`.
#[derive(Debug, Args)]
pub struct SimArgs {
    /// Seed of all random choices.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The fault scenario; by default derived from the seed.
    #[arg(long, value_enum)]
    scenario: Option<Scenario>,
    /// Number of validators; by default derived from the seed.
    #[arg(long, value_parser = clap::value_parser!(u8).range(4..=14))]
    validators: Option<u8>,
    /// Number of light nodes; defaults to the scenario's usual number.
    #[arg(long, value_parser = clap::value_parser!(u8).range(0..=100))]
    lights: Option<u8>,
    /// Shipments to confirm, of twelve records each.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=100))]
    shipments: Option<u8>,
    /// Inject no faults.
    #[arg(long)]
    calm: bool,
    /// Use one more faulty validator than is tolerated: a violation must be found.
    #[arg(long)]
    one_too_many: bool,
    /// Disable a safeguard, to confirm that the checks detect it.
    #[arg(long, value_enum)]
    mutant: Option<Mutant>,
    /// Print JSON on one line.
    #[arg(long)]
    pub json: bool,
}

impl SimArgs {
    /// The plan that these arguments describe.
    #[must_use]
    pub fn plan(&self) -> Plan {
        let mut plan = Plan::from_seed(self.seed);
        plan = self
            .scenario
            .map_or(plan.clone(), |scenario| plan.with_scenario(scenario));
        plan.shipments = self.shipments.map_or(plan.shipments, usize::from);
        plan.faulty_millis = if self.calm { 0 } else { plan.faulty_millis };
        plan.validators = self.validators.map_or(plan.validators, usize::from);
        let usual = Plan::default_light_count(plan.scenario, plan.validators);
        plan.lights = self.lights.map_or(usual, usize::from);
        plan.too_many = self.one_too_many;
        plan.mutant = self.mutant;
        plan
    }
}
