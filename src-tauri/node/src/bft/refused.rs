//! Remembers the records that this validator evicted because a rule refused them, so that their authors can learn it.

use ledger::{Party, Record};
use std::collections::VecDeque;
use systems::Violation;

/// Maximum records remembered. An author resubmits a record that was forgotten, and it is refused again.
const CAPACITY: usize = 512;

/// A record that a rule refused.
#[derive(Clone, Debug)]
pub struct RefusedByRule {
    pub record: Record,
    pub violation: Violation,
    /// The height of the states that it was judged on.
    pub height: u64,
}

/// The newest refusals, oldest first.
#[derive(Default)]
pub struct RecentRefusals(VecDeque<RefusedByRule>);

impl RecentRefusals {
    pub fn add(&mut self, refused: RefusedByRule) {
        self.0.retain(|known| known.record.id() != refused.record.id());
        if self.0.len() >= CAPACITY {
            self.0.pop_front();
        }
        self.0.push_back(refused);
    }

    /// The refusals of a party's records.
    pub fn of(&self, party: &Party) -> Vec<RefusedByRule> {
        let own = self.0.iter().filter(|refused| refused.record.party() == party);
        own.cloned().collect()
    }
}
