//! Lengthens the timeouts while proposals take long, so that slow validators do not fail a round at every height.
//!
//! Only a valid proposal is measured, in time or late. A proposer that is offline is no sign of overload.

use consensus::{Step, Timer, ValidationRequest};
use ledger::{PublicKey, ValidatorSet};
use std::collections::BTreeMap;

/// A timeout allows this many times the recent wait.
const MARGIN: u64 = 2;

/// How long recent proposals took, from the start of their round until they were validated here.
pub struct ProposalWaits {
    max_timeout_millis: u64,
    /// When each round of the current height began.
    round_starts: BTreeMap<u32, u64>,
    /// Each proposer's longest wait, which loses a third with each of its proposals.
    waits: BTreeMap<PublicKey, u64>,
}

impl ProposalWaits {
    pub const fn new(max_timeout_millis: u64) -> Self {
        Self {
            max_timeout_millis,
            round_starts: BTreeMap::new(),
            waits: BTreeMap::new(),
        }
    }

    /// Notes that a timer starts, and returns when it expires. `delay` is its usual length.
    pub fn start_timer(&mut self, timer: Timer, delay: u64, validators: &ValidatorSet, millis: u64) -> u64 {
        if timer.step == Step::Propose {
            self.round_starts.insert(timer.round, millis);
        }
        let delay = match timer.step {
            Step::Propose | Step::Prevote => delay.max(self.timeout_millis(validators)),
            // Every failed round waits for the precommit timer, also that of a proposer that is offline.
            Step::Precommit | Step::Again => delay,
        };
        millis.saturating_add(delay)
    }

    /// Goes by a wait that a third of the validators have needed, so that faulty ones alone cannot raise it.
    fn timeout_millis(&self, validators: &ValidatorSet) -> u64 {
        let all = validators.validators();
        let mut waits: Vec<u64> = all.iter().filter_map(|one| self.waits.get(&one.key)).copied().collect();
        waits.sort_unstable();
        let tolerated = all.len().saturating_sub(1) / 3;
        waits.iter().nth_back(tolerated).map_or(0, |wait| MARGIN * wait)
    }

    pub fn note_valid(&mut self, proposal: &ValidationRequest, millis: u64) {
        if let Some(start) = self.round_starts.remove(&proposal.round) {
            let waited = millis.saturating_sub(start).min(self.max_timeout_millis / MARGIN);
            let wait = self.waits.entry(proposal.proposer).or_default();
            *wait = waited.max(*wait * 2 / 3);
        }
    }

    pub fn on_committed(&mut self) {
        self.round_starts.clear();
    }
}
