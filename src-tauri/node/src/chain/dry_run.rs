//! Finds out whether a block built now would hold any record, without building it.

use super::Chain;
use super::execute::Candidate;
use crate::error::Result;
use crate::types::Outcome;
use ledger::Time;
use std::sync::Arc;
use systems::BlockContext;

impl Chain {
    /// The outcome of each candidate if all are refused or already in a block; `None` as soon as one is allowed.
    pub fn outcomes_if_all_excluded(
        &mut self,
        now: Time,
        candidates: &[Arc<Candidate>],
    ) -> Result<Option<Vec<Outcome>>> {
        let alliance = self.alliance(self.next_rules());
        let at = BlockContext {
            height: self.height() + 1,
            time: self.next_block_time(now),
            alliance: &alliance,
        };
        let outcomes = candidates.iter().map(|one| self.outcome_if_excluded(&at, one));
        let outcomes = outcomes.map(Result::transpose).collect::<Option<Result<Vec<_>>>>();
        self.overlay.discard(self.newest_subject);
        outcomes.transpose()
    }

    fn outcome_if_excluded(&mut self, at: &BlockContext<'_>, candidate: &Candidate) -> Result<Option<Outcome>> {
        if let Some(number) = self.store.record_number(&candidate.record.id())? {
            return self.confirmed_outcome(number).map(Some);
        }
        let applied = self.overlay.apply_record(&self.store, &self.network, at, candidate)?;
        Ok(applied.err().map(Outcome::Refused))
    }
}
