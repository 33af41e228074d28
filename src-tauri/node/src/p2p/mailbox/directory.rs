//! The devices to which we seal: every certificate that any validator has shown us, checked against the ledger.

use crate::blob_store::seal;
use crate::error::Result;
use crate::runtime::Node;
use crate::store::local_store::LocalStore;
use crate::store::mailbox::MAX_DEVICES_PER_KEY;
use ledger::{DeviceCertificate, Hash, Party, PublicKey, Subject};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::State;
use systems::parties::records::Holder;
use systems::parties::state::Mandate;
use systems::shared::entitlement::may_read;

/// Namespace of the certificates, by party.
const DEVICES_SPACE: &str = "mail-devices";

/// A device whose mandate is in force.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    pub node: PublicKey,
    pub reading: Hash,
    pub kinds: Vec<String>,
}

impl Recipient {
    pub fn may_read(&self, scope: &str) -> bool {
        may_read(&self.kinds, scope)
    }
}

/// The certificates that we know.
pub struct Directory {
    own_party: Party,
    store: Arc<LocalStore>,
    known: Mutex<BTreeMap<Party, Vec<DeviceCertificate>>>,
}

impl Directory {
    pub fn open(own_party: Party, store: Arc<LocalStore>) -> Result<Self> {
        let stored = store.list(DEVICES_SPACE)?.into_iter();
        let known =
            stored.filter_map(|(party, list, _)| Some((party.parse().ok()?, serde_json::from_value(list).ok()?)));
        Ok(Self {
            own_party,
            known: Mutex::new(known.collect()),
            store,
        })
    }

    /// The past and present mandates of a certificate's key; none if our ledger does not know the key, or not yet.
    pub fn mandates(&self, node: &Node, certificate: &DeviceCertificate) -> Result<Vec<Mandate>> {
        let party = certificate.party;
        let key = certificate.key;
        let entry = node.entry(&Subject::party(&party))?;
        if let Some(State::Party(state)) = entry.as_ref().map(|entry| &*entry.state) {
            let is_of_key = |mandate: &&Mandate| mandate.key == key && mandate.holder != Some(Holder::Kit);
            return Ok(state.keys.iter().filter(is_of_key).cloned().collect());
        }
        // Another party's first key may have been replaced without our knowing.
        let is_registering = party == self.own_party && key == *party.root_key();
        let root = Mandate::for_root_key(key, 0);
        Ok(is_registering.then_some(root).into_iter().collect())
    }

    /// Adds a certificate if it is genuine. Returns false if our ledger is too far behind to tell.
    pub fn learn(&self, node: &Node, certificate: DeviceCertificate) -> Result<bool> {
        let mut known = self.known.lock();
        let party = certificate.party;
        let mut list = known.get(&party).cloned().unwrap_or_default();
        // An unusable reading key would keep us from sealing to the party's other devices.
        if list.contains(&certificate)
            || !certificate.is_signed_for(&node.network())
            || seal(&[], &[certificate.reading])?.is_err()
        {
            return Ok(true);
        }
        if self.mandates(node, &certificate)?.is_empty() {
            return Ok(false);
        }
        let of_key: Vec<usize> = (0..list.len()).filter(|at| list[*at].key == certificate.key).collect();
        if of_key.len() >= MAX_DEVICES_PER_KEY {
            list.remove(of_key[0]);
        }
        list.push(certificate);
        self.store.put(DEVICES_SPACE, &party.to_string(), &json!(list))?;
        known.insert(party, list);
        Ok(true)
    }

    /// The number of certificates.
    pub fn count(&self) -> usize {
        self.known.lock().values().map(Vec::len).sum()
    }

    /// Whether a party has ever certified this node key.
    pub fn has_node(&self, party: &Party, node: &PublicKey) -> bool {
        let known = self.known.lock();
        known
            .get(party)
            .is_some_and(|list| list.iter().any(|one| one.node == *node))
    }

    /// A party's devices whose mandates are in force at our newest block.
    pub fn recipients(&self, node: &Node, party: &Party) -> Result<Vec<Recipient>> {
        let certificates = self.known.lock().get(party).cloned().unwrap_or_default();
        let now = node.head().map_or_else(|| node.genesis().created(), |head| head.time);
        let mut recipients = Vec::new();
        for certificate in certificates {
            let mut mandates = self.mandates(node, &certificate)?.into_iter();
            recipients.extend(
                mandates
                    .find(|mandate| mandate.is_active(now))
                    .map(|mandate| Recipient {
                        node: certificate.node,
                        reading: Hash(certificate.reading),
                        kinds: mandate.kinds,
                    }),
            );
        }
        Ok(recipients)
    }
}

/// Makes a light node fetch the mandates of parties that it does not hold.
pub fn follow_parties<'a>(node: &Node, parties: impl IntoIterator<Item = &'a Party>) -> Result<()> {
    let mut missing = Vec::new();
    for subject in parties.into_iter().map(Subject::party) {
        if node.entry(&subject)?.is_none() {
            missing.push(subject);
        }
    }
    if !missing.is_empty() && node.is_light()? {
        node.follow(missing)
    } else {
        Ok(())
    }
}
