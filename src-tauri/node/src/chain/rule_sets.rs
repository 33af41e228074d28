//! Tracks the ledger's rule set and the one its operator has approved (protocol section 20).

use super::{Chain, InvalidBlock, invalid_block};
use crate::error::Result;
use crate::store::Store;
use ledger::Header;
use systems::RuleSet;
use tracing::info;

/// In `meta`: the set under which this node proposes the first block. Ledgers of the first release have none.
const INITIAL_RULES_KEY: &str = "initial-rules";
/// In `meta`: the latest set that the operator has approved.
const APPROVED_RULES_KEY: &str = "approved-rules";

/// The rule sets of a ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleStatus {
    /// The set under which records are validated now.
    pub current: RuleSet,
    /// The latest set that this node votes for; never before `current`.
    pub approved: RuleSet,
}

impl Default for RuleStatus {
    fn default() -> Self {
        Self {
            current: RuleSet::One,
            approved: RuleSet::One,
        }
    }
}

impl RuleStatus {
    /// Loads the status of a ledger whose newest block has this height.
    pub(super) fn load(store: &Store, height: u64) -> Result<Self> {
        let stored = |key: &str| -> Result<RuleSet> {
            let hash = store.meta(key)?.unwrap_or_default();
            let found = RuleSet::ALL.into_iter().find(|set| set.hash().0[..] == hash[..]);
            Ok(found.unwrap_or(RuleSet::One))
        };
        let current = match store.rule_set_at(height)? {
            Some(set) => set,
            None => stored(INITIAL_RULES_KEY)?,
        };
        let approved = stored(APPROVED_RULES_KEY)?.max(current);
        Ok(Self { current, approved })
    }
}

/// Starts a new ledger under the newest rule set, within the caller's transaction.
pub fn begin_with_newest(store: &Store) -> Result<()> {
    store.set_meta(INITIAL_RULES_KEY, &RuleSet::NEWEST.hash().0)
}

impl Chain {
    /// The set in force and the one approved here.
    pub const fn rule_status(&self) -> RuleStatus {
        self.rules
    }

    /// Saves the operator's approval of a set.
    pub fn approve(&mut self, set: RuleSet) -> Result<()> {
        if set > self.rules.approved {
            self.store.set_meta(APPROVED_RULES_KEY, &set.hash().0)?;
            self.rules.approved = set;
            info!(rules = %set.hash(), "rule set approved");
        }
        Ok(())
    }

    /// The set under which the next block is built here. A sole validator's approval is a quorum, so its next block is the switch.
    pub fn next_rules(&self) -> RuleSet {
        match self.validators().validators().len() {
            1 => self.rules.approved,
            _ => self.rules.current,
        }
    }

    /// The set that the next header names, if the ledger may continue under it.
    pub(super) fn rules_named_by(&self, header: &Header) -> Result<RuleSet, InvalidBlock> {
        match RuleSet::from_hash(&header.rules) {
            None => Err(invalid_block("other rules: one of us must be updated")),
            // Without a block no set is in force yet: the network may have started under an older one.
            Some(set) if self.head.is_some() && set < self.rules.current => Err(invalid_block("an earlier rule set")),
            Some(set) => Ok(set),
        }
    }

    /// The set that the next header brings into force, if it does.
    pub(super) fn rule_switch_in(&self, header: &Header) -> Option<RuleSet> {
        RuleSet::from_hash(&header.rules).filter(|set| self.head.is_none() || *set != self.rules.current)
    }

    /// Records a switch within the transaction of the set's first block; the headers then supersede `meta`.
    pub(super) fn save_switch(&self, set: RuleSet) -> Result<()> {
        self.store.delete_meta(INITIAL_RULES_KEY)?;
        if set >= self.rules.approved {
            self.store.delete_meta(APPROVED_RULES_KEY)?;
        }
        self.store.require_rule_set(set)
    }

    /// Reloads the status after the head has changed.
    pub(super) fn reload_rules(&mut self) -> Result<()> {
        self.rules = RuleStatus::load(&self.store, self.height())?;
        Ok(())
    }
}
