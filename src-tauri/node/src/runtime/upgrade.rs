//! Rule set upgrades: reports the current rule set to the node's operator and records approval of a new one.

use crate::chain::RuleStatus;
use crate::error::{Halt, NodeError, Result};
use crate::runtime::driver::{Driver, Mode};
use crate::runtime::node::Node;
use systems::RuleSet;

impl Driver {
    /// The rule set that records are validated under now, and the one this node has approved.
    #[must_use]
    pub fn rule_status(&self) -> RuleStatus {
        RuleStatus {
            current: self.chain.next_rules(),
            ..self.chain.rule_status()
        }
    }

    /// Saves the operator's approval of a rule set. It is irrevocable, because others may have counted it.
    pub fn approve_rules(&mut self, set: RuleSet) -> Result<()> {
        match (&self.mode, self.halt) {
            (Mode::Light(_), _) => Err(NodeError::Halted(Halt::NoVoteKey)),
            (_, Some(Halt::Damaged)) => Err(NodeError::Halted(Halt::Damaged)),
            _ => self.chain.approve(set),
        }
    }
}

impl Node {
    /// See [`Driver::rule_status`].
    #[must_use]
    pub fn rule_status(&self) -> RuleStatus {
        *self.shared.rules.read()
    }

    /// See [`Driver::approve_rules`].
    ///
    /// # Errors
    /// Storage failed, or this is a light node, which cannot vote.
    pub fn approve_rules(&self, set: RuleSet) -> Result<()> {
        self.with_driver(move |driver| driver.approve_rules(set))
    }

    /// The weight of the validators known to have approved a rule set; `None` unless the node runs BFT consensus.
    ///
    /// # Errors
    /// The node was stopped.
    pub fn approving_weight(&self, set: RuleSet) -> Result<Option<u64>> {
        self.with_driver(move |driver| {
            let agreement = driver.bft();
            Ok(agreement.map(|agreement| agreement.approvals.approving_weight(&driver.chain, set)))
        })
    }

    /// The rule set of the block at a height; the current one if that block is not stored.
    pub fn rule_set_at(&self, height: u64) -> Result<RuleSet> {
        let stored = self.read(|store| store.rule_set_at(height))?;
        Ok(stored.unwrap_or_else(|| self.rule_status().current))
    }
}
