//! The invariants checked after every response to a light node: all it trusts must match the canonical chain, and it
//! holds nothing that its party may not read.

use super::invariants::invariant_violation;
use super::world::{SimAbort, World};
use base::error::UserError;
use ledger::light::page::PageRequest;
use ledger::{Hash, Subject};
use node::Halt;

/// Record positions: height, index and record id.
type Positions = Vec<(u64, u32, Hash)>;

impl World {
    /// Checks that a light node's head is on the chain, never goes back, and does not move during an eclipse.
    pub(super) fn check_light_head(&mut self, at: usize) -> Result<(), SimAbort> {
        let light_node = &mut self.light_nodes[at];
        let before = light_node.checked_head;
        let now = light_node.head();
        if now.0 < before.0 || (now.0 == before.0 && now.1 != before.1) {
            return Err(invariant_violation(
                "light-backwards",
                format!("light node {at} had {before:?} and has {now:?}"),
            )
            .into());
        }
        light_node.checked_head = now;
        if light_node.eclipsed_at.is_some_and(|height| height != now.0) {
            return Err(invariant_violation(
                "light-moved",
                format!("light node {at}, given only false answers, advanced to {now:?}"),
            )
            .into());
        }
        match light_node.driver.as_ref().and_then(|driver| driver.halt) {
            // Clock skew is injected on purpose.
            None | Some(Halt::ClockBehind) => {}
            Some(Halt::Fork) => {
                return Err(invariant_violation("light-fork", format!("light node {at} saw a fork")).into());
            }
            Some(halt) => {
                return Err(invariant_violation("light-stopped", format!("light node {at}: {halt:?}")).into());
            }
        }
        match now {
            (height, Some(block)) => Ok(self.invariants.check_light_head(height, block)?),
            (_, None) => Ok(()),
        }
    }

    /// Checks that a light node's records of the requested subjects, or of all, match the chain up to its synced
    /// height.
    pub(super) fn check_light_records(&mut self, at: usize, request: Option<&PageRequest>) -> Result<(), SimAbort> {
        let Some(driver) = &self.light_nodes[at].driver else {
            return Ok(());
        };
        let party = &self.light_nodes[at].party;
        let mut followed = driver.followed_subjects().map_err(UserError::from)?;
        if let Some(request) = request {
            followed.retain(|(subject, _)| request.subjects.iter().any(|known| known.subject == *subject));
        }
        for (subject, seen) in followed {
            let held = driver.record_positions(&subject).map_err(UserError::from)?;
            if !held.is_empty() && self.workload.may_read(party, &subject) == Some(false) {
                return Err(invariant_violation("light-leak", format!("light node {at} holds {subject}")).into());
            }
            // Heights that no honest validator has stored yet are checked later.
            let known = seen.min(self.invariants.height());
            let upto = |positions: &[(u64, u32, Hash)]| -> Positions {
                let upto = positions.iter().filter(|(height, ..)| *height <= known);
                upto.copied().collect()
            };
            let held = upto(&held);
            let chain = upto(self.invariants.positions(&subject));
            if held != chain {
                let what = format!("light node {at} has of {subject} at {seen}: {held:?}, the chain: {chain:?}");
                return Err(invariant_violation("light-records", what).into());
            }
        }
        Ok(())
    }

    /// Marks a light node as synced if it has all its records. Applies once faults have ended and everything is
    /// confirmed.
    pub(super) fn check_light_synced(&mut self, at: usize) -> Result<(), SimAbort> {
        if !self.healed || !self.workload.is_done() {
            return Ok(());
        }
        let records = self.invariants.record_count();
        let light_node = &self.light_nodes[at];
        let Some(driver) = &light_node.driver else {
            return Ok(());
        };
        if light_node.synced_records == Some(records)
            || light_node.head().0 < self.invariants.last_nonempty_height()
            || !light_node.outbox()?.is_empty()
        {
            return Ok(());
        }
        let followed = driver.followed_subjects().map_err(UserError::from)?;
        if followed.iter().any(|(subject, _)| self.lacks(at, subject)) {
            return Ok(());
        }
        self.check_light_records(at, None)?;
        self.followed_at_the_end += followed.len();
        self.light_nodes[at].synced_records = Some(records);
        Ok(())
    }

    /// Whether a light node lacks records of a subject that its party may read, or of which it holds some.
    fn lacks(&self, at: usize, subject: &Subject) -> bool {
        let light_node = &self.light_nodes[at];
        let driver = light_node.driver.as_ref();
        let Some(held) = driver.and_then(|driver| driver.record_positions(subject).ok()) else {
            return true;
        };
        let is_due = !held.is_empty() || self.workload.may_read(&light_node.party, subject) == Some(true);
        is_due && held != self.invariants.positions(subject)
    }

    /// Describes what each unsynced light node is missing, for diagnostics.
    pub(super) fn describe_unsynced(&self) -> String {
        let mut lacking = Vec::new();
        for (at, light_node) in self.light_nodes.iter().enumerate() {
            if light_node.synced_records == Some(self.invariants.record_count()) {
                continue;
            }
            let followed = light_node.driver.as_ref().map(|driver| driver.followed_subjects());
            let followed = followed.and_then(Result::ok).unwrap_or_default();
            let subjects: Vec<&Subject> = followed
                .iter()
                .map(|(subject, _)| subject)
                .filter(|one| self.lacks(at, one))
                .collect();
            lacking.push(format!("{at} at {} lacks {subjects:?}", light_node.head().0));
        }
        lacking.join("; ")
    }
}
