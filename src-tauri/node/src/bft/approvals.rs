//! Gossips which rule set each validator's operator has approved (protocol section 20).
//!
//! Approvals are advisory: only a certified header switches the rule set. They avoid proposals that could not get a
//! quorum.

use super::message::PeerMessage;
use crate::chain::Chain;
use ledger::{Hash, PublicKey, SecretKey};
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::RuleSet;

/// An approval is sent as a block body at this height, which versions without rule sets ignore.
pub const APPROVAL_HEIGHT: u64 = 0;

/// The approvals that this validator knows of.
pub struct Approvals {
    key: Arc<SecretKey>,
    received: BTreeMap<PublicKey, RuleSet>,
}

fn signed_bytes(network: &Hash, rules: &Hash) -> Vec<u8> {
    let approval = json!({ "domain": "sealroad-approval.1", "network": network, "rules": rules });
    // Two hashes and a constant always have canonical bytes.
    ledger::canonical::to_bytes(&approval).unwrap_or_default()
}

impl Approvals {
    /// Creates an empty collection; `key` is this validator's vote key.
    pub const fn new(key: Arc<SecretKey>) -> Self {
        Self {
            key,
            received: BTreeMap::new(),
        }
    }

    /// The message announcing our own approval, while the approved set is not in force.
    pub fn announcement(&self, chain: &Chain) -> Option<PeerMessage> {
        let status = chain.rule_status();
        let key = self.key.public();
        if status.approved == status.current || chain.validators().get(&key).is_none() {
            return None;
        }
        let rules = status.approved.hash();
        let signature = self.key.sign(&signed_bytes(chain.network(), &rules));
        let parts = [key.as_bytes()].into_iter().chain(signature.as_chunks::<32>().0);
        Some(PeerMessage::Body {
            height: APPROVAL_HEIGHT,
            block: rules,
            leaves: parts.map(|part| Hash(*part)).collect(),
        })
    }

    /// Stores another validator's announcement if its vote key signed it.
    pub fn receive(&mut self, chain: &Chain, rules: &Hash, parts: &[Hash]) {
        let (Some(set), [key, first, second]) = (RuleSet::from_hash(rules), parts) else {
            return;
        };
        let mut keys = chain.validators().validators().iter().map(|validator| validator.key);
        let Some(key) = keys.find(|known| *known.as_bytes() == key.0) else {
            return;
        };
        let mut signature = [0; 64];
        signature[..32].copy_from_slice(&first.0);
        signature[32..].copy_from_slice(&second.0);
        let is_newer = self.received.get(&key).is_none_or(|known| *known < set);
        if is_newer && ledger::keys::verify_zip215(&key, &signed_bytes(chain.network(), rules), &signature) {
            self.received.insert(key, set);
        }
    }

    /// The weight of the validators that have approved a set, this one included.
    pub fn approving_weight(&self, chain: &Chain, set: RuleSet) -> u64 {
        let approved = |key: &PublicKey| {
            if *key == self.key.public() {
                Some(chain.rule_status().approved)
            } else {
                self.received.get(key).copied()
            }
        };
        let validators = chain.validators().validators().iter();
        let approving = validators.filter(|validator| approved(&validator.key) >= Some(set));
        approving.map(|validator| validator.weight).sum()
    }

    /// The set to switch to: approved here and by a quorum, and not in force.
    pub fn ready_rule_set(&self, chain: &Chain) -> Option<RuleSet> {
        let status = chain.rule_status();
        let ready =
            |set: &RuleSet| *set > status.current && chain.validators().is_quorum(self.approving_weight(chain, *set));
        Some(status.approved).filter(ready)
    }
}
