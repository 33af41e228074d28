//! Simulates authors who submit records, and the idle phase after they stop.

use super::event_queue::SimEvent;
use super::invariants::invariant_violation;
use super::machine::CrashPoint;
use super::world::{SimAbort, World};
use ledger::Record;
use node::sans_io::BftEvent;
use std::sync::Arc;
use std::sync::atomic::Ordering;

impl World {
    /// Submits unconfirmed records to one or two machines, occasionally with confirmed or invalid ones.
    pub(super) fn submit_records(&mut self) -> Result<(), SimAbort> {
        /// Maximum records per submission.
        const MAX_RECORDS: usize = 96;
        let again = self.now + self.rng.between(200, 1_200);
        if !self.quiet {
            self.queue.schedule(again, SimEvent::SubmitRecords);
        }
        for at in self.workload.advance() {
            // Restart the machine with its new vote key.
            self.machines[at].vote = Arc::clone(&self.machines[at].next_vote);
            self.cache_vote_keys();
            if self.machines[at].driver.is_some() {
                self.crash_machine(at, CrashPoint::AfterSend)?;
                self.queue.schedule(self.now + 50, SimEvent::StartValidator(at));
            }
        }
        let mut records: Vec<Record> = self.workload.pending().take(MAX_RECORDS).cloned().collect();
        if self.rng.one_in(3) {
            let old: Vec<&Record> = self.workload.confirmed_records().collect();
            let some = old.get(self.rng.below(old.len())..).unwrap_or_default();
            records.extend(some.iter().take(5).map(|record| (*record).clone()));
        }
        if !self.healed && self.rng.one_in(5) {
            records.extend(self.workload.invalid_records.iter().cloned());
        }
        let (candidates, _) = self.verify_signatures(&records);
        for _ in 0..1 + usize::from(self.rng.one_in(3)) {
            let at = self.rng.below(self.machines.len());
            if self.machines[at].driver.is_none() || candidates.is_empty() {
                continue;
            }
            self.trace_event(b"brings", &[at], &[]);
            let candidates = candidates.clone();
            self.handle(at, BftEvent::Records { from: None, candidates })?;
        }
        self.sign_on_light_node()?;
        self.submit_double_signed()
    }

    /// Submits each double-signed record, alternating the two valid signatures between machines.
    fn submit_double_signed(&mut self) -> Result<(), SimAbort> {
        for at in 0..self.machines.len() {
            let versions = self
                .double_signed
                .iter()
                .map(|(one, other)| if at % 2 == 0 { one } else { other });
            let records: Vec<Record> = versions.cloned().collect();
            if self.machines[at].driver.is_some() && !records.is_empty() {
                let (candidates, _) = self.verify_signatures(&records);
                self.handle(at, BftEvent::Records { from: None, candidates })?;
            }
        }
        Ok(())
    }

    /// Stops all submissions and checks that idle validators sleep and produce at most the one block that shows nothing
    /// is withheld.
    pub(super) fn run_idle_phase(&mut self) -> Result<(), SimAbort> {
        /// Length of the idle phase in simulated milliseconds.
        const IDLE_MILLIS: u64 = 20_000;
        /// Time allowed first for work in flight to finish.
        const SETTLING_MILLIS: u64 = 60_000;
        /// Maximum wake-ups of one machine per second.
        const MAX_WAKES_PER_S: u64 = 100;
        let from = self.now + SETTLING_MILLIS;
        let end = self.now + SETTLING_MILLIS + IDLE_MILLIS;
        let mut height = None;
        self.quiet = true;
        while self.now < end {
            let Some((now, event)) = self.queue.pop() else {
                break;
            };
            self.now = now;
            self.time.store(now, Ordering::Relaxed);
            if now >= from && height.is_none() {
                height = Some(self.invariants.height());
                self.machines.iter_mut().for_each(|machine| machine.busiest = 0);
            }
            self.dispatch(event)?;
        }
        let new_blocks = self.invariants.height() - height.unwrap_or(0);
        let busiest = self.machines.iter().map(|machine| machine.busiest).max().unwrap_or(0);
        if new_blocks <= 1 && busiest <= MAX_WAKES_PER_S {
            Ok(())
        } else {
            Err(invariant_violation(
                "restless",
                format!("with nothing to do {new_blocks} blocks and {busiest} wakes in a second"),
            )
            .into())
        }
    }
}
