//! Checks alliance membership as of the newest block.

use super::Chain;
use crate::error::Result;
use ledger::{Party, Profile, Subject};
use systems::State;
use systems::alliance::state::is_operator;

impl Chain {
    /// Whether a party's records may be included in blocks. In a solo network whose validators were never voted on, any
    /// party's may. In an open network a party counts once it has registered.
    pub fn is_member(&mut self, party: &Party) -> Result<bool> {
        let voted_on = || self.store.subject(&Subject::validators()).map(|set| set.is_some());
        if is_operator(party, self.validators()) || (self.genesis.profile() == Profile::Solo && !voted_on()?) {
            return Ok(true);
        }
        let member = self.overlay.committed_entry(&self.store, &Subject::member(party))?;
        let state = member.as_ref().map(|entry| &*entry.state);
        let is_admitted = matches!(state, Some(State::Member(member)) if member.standing.may_submit());
        Ok(is_admitted || self.store.has_joined_openly(party)?)
    }
}
