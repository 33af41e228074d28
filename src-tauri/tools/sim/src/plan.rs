//! The parameters of a simulation: network size, fault scenario and duration.

use clap::ValueEnum;
use serde::Serialize;

/// The faults to inject. Row numbers refer to `docs/faults.md`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub enum Scenario {
    /// Messages are dropped, duplicated, delayed and reordered (row 9).
    Lossy,
    /// The network repeatedly splits in two and heals (row 8).
    Partitions,
    /// Validators crash at any point, including between a save and what depends on it, and restart (rows 10 and 14).
    Crashes,
    /// Clocks are wrong by up to an hour, and jump (row 11).
    Clocks,
    /// The tolerated number of faulty validators sign two proposals and two votes (row 13).
    DoubleVoter,
    /// The tolerated number of faulty validators send altered blocks, forged certificates, replays and garbage (rows 13
    /// and 16).
    Liar,
    /// The validator set changes by vote while records come in: one joins, one leaves, one has a new key (row 28).
    Governance,
    /// All network faults at once, plus crashes and validator set changes (rows 8, 9, 14, 27 and 28).
    Storm,
    /// Light nodes receive false responses, at times from every validator they can reach; they crash, their clocks are
    /// skewed, and the set changes (rows 15, 16 and 21).
    Light,
}

impl Scenario {
    /// All scenarios, in the order in which seeds cycle through them.
    pub const ALL: [Self; 9] = [
        Self::Lossy,
        Self::Partitions,
        Self::Crashes,
        Self::Clocks,
        Self::DoubleVoter,
        Self::Liar,
        Self::Governance,
        Self::Storm,
        Self::Light,
    ];
}

/// A safeguard that is disabled to confirm that the checks detect it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub enum Mutant {
    /// A crashed validator loses what it saved for the current height.
    VotesForgotten,
    /// Record signatures are not verified.
    SignaturesUnchecked,
}

/// The parameters of one simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Seed of all random choices.
    pub seed: u64,
    /// Number of validators at genesis.
    pub validators: usize,
    /// Number of light nodes.
    pub lights: usize,
    /// The faults to inject.
    pub scenario: Scenario,
    /// Use one more faulty validator than is tolerated: a violation must be found.
    pub too_many: bool,
    /// The safeguard to disable.
    pub mutant: Option<Mutant>,
    /// Shipments to confirm, of twelve records each.
    pub shipments: usize,
    /// Length of the fault phase, in simulated milliseconds.
    pub faulty_millis: u64,
    /// Deadline after the fault phase for confirming all valid records, in simulated milliseconds.
    pub liveness_millis: u64,
    /// Maximum sync interval of an idle light node, in simulated milliseconds.
    pub sync_interval_millis: u64,
    /// Whether to end with an idle phase in which the validators must go quiet.
    pub has_idle_phase: bool,
}

impl Plan {
    /// The default plan of a seed: scenarios in rotation, with four validators, seven every fourth cycle, and
    /// occasionally six.
    #[must_use]
    pub fn from_seed(seed: u64) -> Self {
        let count = Scenario::ALL.len();
        let turn = usize::try_from(seed % count as u64).unwrap_or(0);
        let round = seed / count as u64;
        let validators = match (round % 4, Scenario::ALL[turn]) {
            (3, _) => 7,
            // Four of six is exactly two thirds, which is not a quorum.
            (1, Scenario::Light) => 6,
            _ => 4,
        };
        Self {
            seed,
            validators,
            lights: Self::default_light_count(Scenario::ALL[turn], validators),
            scenario: Scenario::ALL[turn],
            too_many: false,
            mutant: None,
            shipments: 2,
            faulty_millis: 12_000,
            liveness_millis: 150_000,
            sync_interval_millis: 3_000,
            has_idle_phase: false,
        }
    }

    /// The default number of light nodes for a scenario and validator count.
    #[must_use]
    pub const fn default_light_count(scenario: Scenario, validators: usize) -> usize {
        match scenario {
            Scenario::Light if validators >= 7 => 20,
            Scenario::Light => 10,
            Scenario::Storm => 4,
            _ => 0,
        }
    }

    /// This plan with another scenario.
    #[must_use]
    pub const fn with_scenario(mut self, scenario: Scenario) -> Self {
        self.scenario = scenario;
        self.lights = Self::default_light_count(scenario, self.validators);
        self
    }

    /// The number of faulty validators tolerated: less than a third.
    #[must_use]
    pub const fn tolerated_faulty(&self) -> usize {
        (self.validators - 1) / 3
    }

    /// The number of faulty validators in this run. Light nodes tolerate one less than a quorum, as long as the faulty
    /// ones decide no block.
    #[must_use]
    pub fn faulty_count(&self) -> usize {
        match (self.too_many, self.scenario) {
            (false, _) => self.tolerated_faulty(),
            (true, Scenario::Light) => self.validators - self.tolerated_faulty(),
            (true, _) => self.tolerated_faulty() + 1,
        }
    }

    /// Whether the validator set is to change.
    #[must_use]
    pub const fn changes_validator_set(&self) -> bool {
        matches!(self.scenario, Scenario::Governance | Scenario::Storm | Scenario::Light)
    }

    /// The command that reproduces this plan.
    #[must_use]
    pub fn replay_command(&self) -> String {
        let usual = Self::from_seed(self.seed);
        let mut command = format!("sealroad sim --seed {}", self.seed);
        let name = |value: Option<clap::builder::PossibleValue>| value.map(|one| one.get_name().to_owned());
        if usual.scenario != self.scenario {
            command += &format!(
                " --scenario {}",
                name(self.scenario.to_possible_value()).unwrap_or_default()
            );
        }
        if usual.validators != self.validators {
            command += &format!(" --validators {}", self.validators);
        }
        if Self::default_light_count(self.scenario, self.validators) != self.lights {
            command += &format!(" --lights {}", self.lights);
        }
        if usual.shipments != self.shipments {
            command += &format!(" --shipments {}", self.shipments);
        }
        if self.faulty_millis == 0 {
            command += " --calm";
        }
        if self.too_many {
            command += " --one-too-many";
        }
        if let Some(mutant) = self.mutant {
            command += &format!(" --mutant {}", name(mutant.to_possible_value()).unwrap_or_default());
        }
        command
    }
}
