//! Decides when consensus starts the next height.

use super::{BftNode, Now};
use crate::chain::{Chain, MAX_BLOCK_RECORDS};
use crate::error::Result;
use consensus::Input;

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

impl BftNode {
    /// The monotonic time of the next timer-driven work.
    pub fn next_wake(&self, chain: &Chain, now: Now) -> u64 {
        let timers = self.timers.values().copied().min();
        let next = chain.height() + 1;
        let votes = chain.validators().get(&self.key).is_some()
            && !self.recovering
            && self.halted.is_none()
            && next > self.signing_floor;
        let idle = (votes && !self.is_deciding(next)).then(|| self.next_height_at(chain, now));
        let sync_at = self.block_sync.next_poll_at();
        let soon = match self.preproposals.is_building() {
            true => Some(now.millis),
            false => self.deferred_round.map(|_| now.millis + 5),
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
        // A decided validator set change needs the next two blocks to take effect.
        if self.peer_started_height > chain.height()
            || self.mempool.len() >= FULL_BATCH_RECORDS
            || chain.is_set_change_pending()
        {
            now.millis
        } else if self.mempool.is_empty() && self.approvals.ready_rule_set(chain).is_some() {
            self.last_commit_millis + RULE_SWITCH_DELAY_MILLIS
        } else if self.mempool.is_empty() {
            self.last_commit_millis + HEARTBEAT_MILLIS
        } else {
            self.last_commit_millis + BATCH_DELAY_MILLIS
        }
    }

    /// Starts the next height when there are records to confirm, another validator has started it, or the heartbeat is
    /// due.
    pub(super) fn start_height_if_due(&mut self, chain: &mut Chain, now: Now) -> Result<()> {
        let height = chain.height() + 1;
        if self.is_deciding(height)
            || self.halted.is_some()
            || self.next_height_at(chain, now) > now.millis
            || !self.may_vote(chain, height)?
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
