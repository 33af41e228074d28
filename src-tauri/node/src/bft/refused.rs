//! Remembers the records that this validator evicted because a rule refused them, so that their authors can learn it.

use ledger::{Hash, Party, Record};
use std::collections::BTreeSet;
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

/// The newest refusals. Later ones come first, so that those which an author has dealt with never crowd them out of a
/// page; those of one build keep their order, because an author accepts a refusal only after those it depends on.
#[derive(Default)]
pub struct RecentRefusals(Vec<RefusedByRule>);

impl RecentRefusals {
    /// Adds the refusals of one build.
    pub fn add(&mut self, mut refused: Vec<RefusedByRule>) {
        let ids: BTreeSet<Hash> = refused.iter().map(|one| one.record.id()).collect();
        refused.extend(self.0.drain(..).filter(|known| !ids.contains(&known.record.id())));
        refused.truncate(CAPACITY);
        self.0 = refused;
    }

    /// The refusals of a party's records.
    pub fn of(&self, party: &Party) -> Vec<RefusedByRule> {
        let own = self.0.iter().filter(|refused| refused.record.party() == party);
        own.cloned().collect()
    }
}
