//! Reads which operators vouch for a member as of a block.

use super::node::Node;
use crate::error::{NodeError, Result};
use crate::store::LEDGER_FILE;
use ledger::{Party, Profile, Subject};
use std::sync::Arc;
use systems::alliance::stamp_policy;
use systems::alliance::vouching::{VouchedRole, counting_vouchers};
use systems::{Alliance, BlockContext, Payload, State};

impl Node {
    /// The operators whose word for a member counts at a height, sorted. A light node must follow the member's subject.
    pub fn vouchers(&self, party: &Party, role: VouchedRole, height: u64) -> Result<Vec<Party>> {
        let state = self.member_state_at(party, height)?;
        match state.as_deref() {
            Some(State::Member(member)) if !member.vouchers.is_empty() => {
                let set = self.validators_of(height)?;
                Ok(counting_vouchers(
                    party,
                    member,
                    role,
                    &set,
                    self.admits_anybody(height)?,
                ))
            }
            _ => Ok(Vec::new()),
        }
    }

    /// A report as of an earlier block must not change, so a state that has changed since is replayed.
    fn member_state_at(&self, party: &Party, height: u64) -> Result<Option<Arc<State>>> {
        let subject = Subject::member(party);
        let entry = self.entry(&subject)?;
        if entry.as_ref().is_none_or(|entry| entry.changed <= height) {
            return Ok(entry.map(|entry| entry.state));
        }
        let mut state: Option<State> = None;
        let history = self.history(&subject, 0, u32::MAX)?;
        for stored in history.iter().take_while(|stored| stored.height <= height) {
            let payload = Payload::parse(stored.record.kind(), stored.record.body_json())
                .map_err(|violation| NodeError::damaged(LEDGER_FILE, violation))?;
            let alliance = Alliance {
                profile: self.genesis().profile(),
                validators: self.validators_of(stored.height)?,
                rules: self.rule_set_at(stored.height)?,
            };
            let at = BlockContext {
                height: stored.height,
                time: stored.time,
                alliance: &alliance,
            };
            state = Some(systems::apply(state.as_ref(), &subject, &stored.record, &payload, &at));
        }
        Ok(state.map(Arc::new))
    }

    /// Whether the network is open, or was still one firm's own ledger at a height.
    fn admits_anybody(&self, height: u64) -> Result<bool> {
        if self.genesis().profile() != Profile::Solo {
            return Ok(false);
        }
        let subject = Subject::validators();
        let is_open = self
            .entry(&subject)?
            .is_some_and(|entry| stamp_policy(&entry.state).is_some());
        let first_vote = self.history(&subject, 0, 1)?.pop();
        Ok(is_open || first_vote.is_none_or(|vote| vote.height > height))
    }
}
