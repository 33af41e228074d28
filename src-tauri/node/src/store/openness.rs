//! Reads whether the network is open, and who counts as its member then.

use super::Store;
use crate::error::Result;
use ledger::{Party, Subject};
use systems::State;
use systems::alliance::stamp_policy;
use systems::alliance::state::MemberStatus;

impl Store {
    /// The difficulty of stamps; `None` unless the network is open.
    pub(crate) fn difficulty(&self) -> Result<Option<u32>> {
        let row = self.subject(&Subject::validators())?;
        Ok(row.and_then(|row| stamp_policy(&row.entry.state).map(|policy| policy.difficulty)))
    }

    /// Whether the network is open and has not suspended the party.
    pub(crate) fn is_open_to(&self, party: &Party) -> Result<bool> {
        if self.difficulty()?.is_none() {
            return Ok(false);
        }
        let member = self.subject(&Subject::member(party))?;
        let state = member.as_ref().map(|row| &*row.entry.state);
        Ok(!matches!(state, Some(State::Member(member)) if member.standing == MemberStatus::Suspended))
    }

    /// Whether the party is a member by registering, which has cost it a stamp. A mere key costs nothing.
    pub(crate) fn has_joined_openly(&self, party: &Party) -> Result<bool> {
        Ok(self.is_open_to(party)? && self.subject(&Subject::party(party))?.is_some())
    }
}
