//! Injects the faults of each scenario: message loss, partitions, crashes and clock skew.

use super::event_queue::SimEvent;
use super::machine::{CRASH_POINTS, CrashPoint};
use super::plan::Scenario;
use super::world::{SimAbort, World};

/// One hour in milliseconds, the maximum clock skew.
const HOUR_MILLIS: i64 = 3_600_000;

impl World {
    /// Injects the scenario's next fault, or heals the network once the fault phase is over.
    pub(super) fn inject_fault(&mut self) -> Result<(), SimAbort> {
        if self.now >= self.plan.faulty_millis {
            return self.heal();
        }
        let next = self.now + self.rng.between(300, 1_500);
        self.queue.schedule(next, SimEvent::Fault);
        match self.plan.scenario {
            Scenario::Lossy => self.degrade_network(),
            Scenario::Partitions => self.partition(),
            Scenario::Crashes => self.schedule_crash(),
            Scenario::Clocks => self.skew_clocks(),
            Scenario::DoubleVoter | Scenario::Liar => self.queue.max_latency = self.rng.between(20, 300),
            Scenario::Governance => match self.rng.below(3) {
                0 => self.degrade_network(),
                1 => self.schedule_crash(),
                _ => self.queue.heal(),
            },
            Scenario::Storm => match self.rng.below(5) {
                0 => self.degrade_network(),
                1 => self.partition(),
                2 => self.schedule_crash(),
                3 => self.inject_light_fault(),
                _ => self.queue.heal(),
            },
            Scenario::Light => match self.rng.below(6) {
                0 => self.degrade_network(),
                1 => self.partition(),
                2 => self.queue.heal(),
                _ => (0..3).for_each(|_| self.inject_light_fault()),
            },
        }
        Ok(())
    }

    /// Ends the fault phase; only permanently faulty validators remain faulty.
    fn heal(&mut self) -> Result<(), SimAbort> {
        self.trace_event(b"heals", &[], &[]);
        self.queue.heal();
        self.healed = true;
        self.workload.release_held_tracks();
        self.heal_light_nodes();
        self.machines
            .iter_mut()
            .for_each(|machine| machine.planned_crash = None);
        let faulty: Vec<usize> = self.faulty.iter().copied().collect();
        let too_many = self.plan.too_many;
        match self.plan.scenario {
            Scenario::Lossy | Scenario::Partitions if too_many => {
                faulty.iter().for_each(|at| self.queue.partitions[*at] = 1);
            }
            Scenario::Crashes | Scenario::Governance | Scenario::Storm => {
                let stay_away = too_many || (self.plan.scenario == Scenario::Crashes && self.rng.one_in(2));
                for at in faulty.into_iter().filter(|_| stay_away) {
                    if self.machines[at].driver.is_some() {
                        self.crash_machine(at, CrashPoint::AfterSend)?;
                    }
                    self.offline.insert(at);
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Makes the network drop, duplicate and delay messages.
    fn degrade_network(&mut self) {
        self.increment_counter("troubles");
        let pick = |world: &mut Self, from: [usize; 4]| from[world.rng.below(4)];
        self.queue.loss = pick(self, [0, 4, 10, 30]);
        self.queue.duplication = pick(self, [0, 3, 10, 30]);
        self.queue.max_latency = [20, 100, 600, 2_500][self.rng.below(4)];
        self.queue.reorders = self.rng.one_in(2);
    }

    /// Partitions the network in two, or reconnects it.
    fn partition(&mut self) {
        let count = self.machines.len();
        self.queue.partitions.fill(0);
        let split_size = match self.rng.below(4) {
            0 => return,
            1 => 1,
            2 => count / 2,
            _ => self.rng.below(count),
        };
        self.increment_counter("cuts");
        let first = self.rng.below(count);
        for at in 0..split_size {
            self.queue.partitions[(first + at) % count] = 1;
        }
        for at in count..self.queue.partitions.len() {
            self.queue.partitions[at] = u8::from(self.rng.one_in(2));
        }
    }

    /// Schedules a crash for a machine's next step.
    fn schedule_crash(&mut self) {
        let at = self.rng.below(self.machines.len());
        self.machines[at].planned_crash = Some(CRASH_POINTS[self.rng.below(CRASH_POINTS.len())]);
    }

    /// Skews the clocks: faulty ones by up to an hour, the others within the tolerance.
    fn skew_clocks(&mut self) {
        self.increment_counter("skews");
        for at in 0..self.machines.len() {
            let wrong = match self.rng.below(4) {
                0 => HOUR_MILLIS,
                1 => -HOUR_MILLIS,
                2 => i64::try_from(self.rng.between(0, 7_200_000)).unwrap_or(0) - HOUR_MILLIS,
                // A clock that is occasionally right would let the others make progress.
                _ if self.plan.too_many => HOUR_MILLIS,
                _ => 0,
            };
            let max_skew = if self.faulty.contains(&at) { HOUR_MILLIS } else { 2_000 };
            self.machines[at].clock.set_skew(wrong.clamp(-max_skew, max_skew));
        }
    }
}
