//! Injects the soak's faults one after another: kills of validators and desktops, and cut links. The seed decides
//! victims and durations, but not what a process is doing at that moment.

use super::alliance::Alliance;
use super::process::Process;
use app::UserError;
use ledger::Hash;
use serde::Serialize;
use std::time::{Duration, Instant};

/// The longest fault, and the longest pause between two. A short soak has shorter ones, so that it sees every kind.
const MAX_STEP: Duration = Duration::from_secs(20);
const MIN_STEPS: u32 = 12;

/// What was injected.
#[derive(Default, Serialize)]
pub struct Faults {
    validator_kills: usize,
    /// How often all validators but the first were killed together.
    quorum_losses: usize,
    desktop_kills: usize,
    links_cut: usize,
    /// The processor time of the killed processes, in milliseconds.
    #[serde(skip)]
    pub cpu_ms: f64,
}

struct Dice {
    state: Hash,
}

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.state = Hash::of(self.state.as_bytes());
        usize::from(u16::from_be_bytes([self.state.0[0], self.state.0[1]])) % limit
    }

    /// Sleeps for a random part of `most`.
    fn sleep(&mut self, most: Duration) {
        std::thread::sleep(most.mul_f64(self.below(1_000) as f64 / 1_000.0));
    }
}

/// Injects faults for `duration`, after which everything runs and is connected again.
pub fn inject(alliance: &Alliance, seed: u64, duration: Duration) -> Result<Faults, UserError> {
    let started = Instant::now();
    let step = MAX_STEP.min(duration / MIN_STEPS);
    let state = Hash::of(&seed.to_be_bytes());
    let mut dice = Dice { state };
    let mut faults = Faults::default();
    let mut round = 0;
    let validators = &alliance.validators[1..];
    let firms = &alliance.firms;
    while started.elapsed() + 2 * step < duration {
        dice.sleep(step);
        round += 1;
        let mut cut = None;
        let mut victims: Vec<&Process> = Vec::new();
        if round % 5 == 0 {
            victims.extend(validators);
            faults.quorum_losses += 1;
        } else if round % 4 != 3 {
            victims.push(&validators[dice.below(validators.len())]);
        }
        faults.validator_kills += victims.len();
        if round % 2 == 1 {
            cut = Some(&firms[dice.below(firms.len())].link);
            faults.links_cut += 1;
        }
        if round % 3 == 0 {
            victims.push(&firms[1 + dice.below(firms.len() - 1)].desktop);
            faults.desktop_kills += 1;
        }
        cut.inspect(|link| link.set_cut(true));
        faults.cpu_ms += victims.iter().map(|victim| victim.kill()).sum::<f64>();
        dice.sleep(step);
        cut.inspect(|link| link.set_cut(false));
        victims.into_iter().try_for_each(Process::start)?;
    }
    std::thread::sleep(duration.saturating_sub(started.elapsed()));
    Ok(faults)
}
