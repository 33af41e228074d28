//! Decides when consensus starts the next height.

use super::{BftNode, Now};
use crate::chain::{Chain, MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS};
use crate::error::Result;
use consensus::Input;
use std::sync::Arc;

/// With this many records in the mempool the next block starts at once; with fewer, they are batched for
/// [`BATCH_DELAY_MILLIS`].
const FULL_BATCH_RECORDS: usize = MAX_BLOCK_RECORDS / 8;
/// Time after a block during which records are batched for the next, because a block costs every validator the same
/// disk writes however small it is.
const BATCH_DELAY_MILLIS: u64 = 40;
/// Interval between empty blocks, which show light nodes that nothing was withheld.
pub const HEARTBEAT_MILLIS: u64 = 60_000;
/// Delay before an approved rule-set switch is proposed or retried; it does not wait for the heartbeat.
const RULE_SWITCH_DELAY_MILLIS: u64 = 2_000;
/// Interval between the dry runs that count towards evicting a refused record, whose dependencies may still arrive.
const ATTEMPT_INTERVAL_MILLIS: u64 = 200;

/// Paces the dry runs of a mempool that holds nothing for a block.
#[derive(Default)]
pub struct DryRuns {
    /// When the last one found nothing.
    last_millis: u64,
    /// The earliest time of the next one.
    next_millis: u64,
    /// The earliest time of the next one that counts as an attempt.
    attempt_millis: u64,
}

impl DryRuns {
    /// A new record or block may change the result.
    pub fn note_change(&mut self) {
        self.next_millis = self.next_millis.min(self.last_millis + BATCH_DELAY_MILLIS);
    }

    /// Notes a dry run that found nothing, and returns whether it counts as an attempt.
    fn note_nothing_found(&mut self, millis: u64) -> bool {
        let counts = millis >= self.attempt_millis;
        if counts {
            self.attempt_millis = millis + ATTEMPT_INTERVAL_MILLIS;
        }
        (self.last_millis, self.next_millis) = (millis, self.attempt_millis);
        counts
    }
}

impl BftNode {
    /// The monotonic time of the next timer-driven work.
    pub fn next_wake(&self, chain: &Chain, now: Now) -> u64 {
        let timers = self.timers.values().copied().min();
        let next = chain.height() + 1;
        let votes = chain.validators().get(&self.key).is_some()
            && !self.recovering
            && !self.waits_for_clock
            && self.halted.is_none()
            && next > self.signing_floor;
        let idle = (votes && !self.is_deciding(next)).then(|| self.next_height_at(chain, now));
        let sync_at = self.block_sync.next_poll_at();
        let soon = if self.preproposals.is_building() {
            Some(now.millis)
        } else {
            self.deferred_round.map(|_| now.millis + 5)
        };
        [timers, idle, sync_at, soon]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(now.millis + 1_000)
    }

    /// The height and round being decided.
    pub fn active_round(&self) -> Option<(u64, u32)> {
        let deciding = self.engine.is_deciding();
        deciding.then(|| (self.engine.height(), self.engine.round()))
    }

    fn is_deciding(&self, height: u64) -> bool {
        self.engine.is_deciding() && self.engine.height() == height
    }

    fn next_height_at(&self, chain: &Chain, now: Now) -> u64 {
        let for_records = match self.mempool.len() {
            0 => u64::MAX,
            FULL_BATCH_RECORDS.. => now.millis,
            _ => self.last_commit_millis + BATCH_DELAY_MILLIS,
        };
        for_records
            .max(self.dry_runs.next_millis)
            .min(self.empty_block_at(chain, now))
            .max(self.block_sync.catching_up_until)
    }

    /// When the next height starts even without records.
    fn empty_block_at(&self, chain: &Chain, now: Now) -> u64 {
        // A decided validator set change needs the next two blocks to take effect.
        if self.peer_started_height > chain.height() || chain.is_set_change_pending() {
            now.millis
        } else if self.approvals.ready_rule_set(chain).is_some() {
            self.last_commit_millis + RULE_SWITCH_DELAY_MILLIS
        } else {
            self.last_commit_millis + HEARTBEAT_MILLIS
        }
    }

    /// Whether the next block would hold a record. If not, the records are refused here without a block.
    fn has_includable_record(&mut self, chain: &mut Chain, now: Now) -> Result<bool> {
        // Under load the oldest record answers this, without selecting a whole block.
        let oldest = self.mempool.iter().next().map(|one| Arc::clone(&one.candidate));
        if chain.outcomes_if_all_excluded(now.time, oldest.as_slice())?.is_none() {
            return Ok(true);
        }
        let waiting = self.mempool.select(MAX_BLOCK_RECORDS, MAX_BLOCK_BYTES);
        let candidates: Vec<_> = waiting.iter().map(|one| Arc::clone(&one.candidate)).collect();
        let Some(outcomes) = chain.outcomes_if_all_excluded(now.time, &candidates)? else {
            return Ok(true);
        };
        if self.dry_runs.note_nothing_found(now.millis) {
            self.evict_unincluded(chain, &candidates, outcomes);
        }
        Ok(false)
    }

    /// Starts the next height when there are records to confirm, another validator has started it, or the heartbeat is
    /// due.
    pub(super) fn start_height_if_due(&mut self, chain: &mut Chain, now: Now) -> Result<()> {
        let height = chain.height() + 1;
        if self.is_deciding(height)
            || self.halted.is_some()
            || self.waits_for_clock
            || self.next_height_at(chain, now) > now.millis
            || !self.may_vote(chain, height)?
            || (self.empty_block_at(chain, now) > now.millis && !self.has_includable_record(chain, now)?)
        {
            return Ok(());
        }
        let log = self.votes.load_log(height)?;
        self.restore_bodies(chain, &log)?;
        let validators = chain.validators().clone();
        self.step(
            chain,
            now,
            Input::Start {
                height,
                validators,
                log,
            },
        )
    }
}
