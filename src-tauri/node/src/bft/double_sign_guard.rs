//! Prevents a validator from signing at heights where it may have signed before.
//!
//! After losing its vote log, a validator learns the others' heights and signs nothing until two heights beyond. If
//! they cannot get there without it, the operator confirms that it signed nothing later, and it votes from the next
//! height on.

use super::pacing::HEARTBEAT_MILLIS;
use super::{BftNode, Now};
use crate::chain::Chain;
use crate::error::Result;
use crate::store::VoteStore;
use ledger::{CommitCertificate, Header};

/// How many heights beyond the last certified one a validator may have voted.
const VOTE_LOOKAHEAD: u64 = 2;

impl BftNode {
    /// Whether this validator may sign at `height`: it must be in the set and the height above the signing floor.
    pub(super) fn may_vote(&mut self, chain: &Chain, height: u64) -> Result<bool> {
        if chain.validators().get(&self.key).is_none() || (self.recovering && !self.try_set_floor(chain)?) {
            return Ok(false);
        }
        Ok(height > self.signing_floor)
    }

    /// Sets the height above which voting resumes, once enough peers have reported their height, we have caught up, and
    /// no operator confirmation is outstanding.
    fn try_set_floor(&mut self, chain: &Chain) -> Result<bool> {
        let others = other_validator_count(chain);
        let own_count = usize::from(self.operator_confirmed);
        // Requires more than two thirds of the others; with the operator's confirmation, enough to form a quorum with
        // us.
        let enough_reports = (self.block_sync.reporting_peers() + own_count) * 3 > (others + own_count) * 2;
        if !enough_reports
            || !self.is_caught_up(chain)
            || (self.is_needed_for_quorum(chain) && !self.operator_confirmed)
        {
            return Ok(false);
        }
        let floor = chain.height() + if self.operator_confirmed { 0 } else { VOTE_LOOKAHEAD };
        self.votes.set_floor(floor)?;
        chain.store.end_refetching()?;
        self.saved_height = self.votes.highest_height()?;
        self.signing_floor = floor.max(self.saved_height.saturating_sub(1));
        (self.recovering, self.operator_confirmed) = (false, false);
        Ok(true)
    }

    /// Whether we have caught up with the peers that reported a height.
    ///
    /// A refetched ledger starts with the genesis validator set, so being its only validator does not mean being the
    /// only one now.
    fn is_caught_up(&self, chain: &Chain) -> bool {
        let others = other_validator_count(chain);
        match others {
            0 => !chain.store.is_refetching().unwrap_or(true),
            _ => {
                self.block_sync.reporting_peers() > 0
                    && chain.height() >= self.block_sync.highest_honest_height(others / 3)
            }
        }
    }

    /// Whether there is no quorum without this validator.
    fn is_needed_for_quorum(&self, chain: &Chain) -> bool {
        let set = chain.validators();
        let own_weight = set.get(&self.key).map_or(0, |validator| validator.weight);
        !set.is_quorum(set.weight().saturating_sub(own_weight))
    }

    /// Our weight while we may not sign the next height and the operator has confirmed nothing; otherwise 0.
    pub fn withheld_weight(&self, chain: &Chain) -> u64 {
        let blocked = self.recovering || chain.height() < self.signing_floor;
        if !blocked || self.operator_confirmed {
            return 0;
        }
        chain
            .validators()
            .get(&self.key)
            .map_or(0, |validator| validator.weight)
    }

    /// Whether consensus is blocked until the operator confirms that this validator, whose vote log is lost, signed
    /// nothing later.
    pub fn needs_operator_confirmation(&self, chain: &Chain, now: Now) -> bool {
        if self.withheld_weight(chain) == 0 {
            return false;
        }
        let stalled = now.millis.saturating_sub(self.last_commit_millis) > 2 * HEARTBEAT_MILLIS;
        ((self.recovering && self.is_needed_for_quorum(chain)) || stalled) && self.is_caught_up(chain)
    }

    /// Records the operator's confirmation that nothing later was signed.
    pub fn confirm_nothing_signed_later(&mut self) -> Result<()> {
        self.votes.set_floor(VoteStore::FLOOR_CONFIRMED)?;
        (self.recovering, self.operator_confirmed) = (true, true);
        Ok(())
    }

    /// Enters recovery if a decided block has our signature but the vote log does not, which means that the log is a
    /// stale copy.
    pub(super) fn detect_stale_vote_log(&mut self, header: &Header, certificate: &CommitCertificate) {
        let signed_by_us = certificate.signatures.iter().any(|one| one.key == self.key);
        self.recovering |= signed_by_us && header.height > self.saved_height;
    }
}

fn other_validator_count(chain: &Chain) -> usize {
    chain.validators().validators().len().saturating_sub(1)
}
