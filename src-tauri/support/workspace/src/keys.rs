//! The names of our keys in the keystore, and the choice of the key that signs.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Party, PublicKey, Subject, Time};
use node::{Keystore, StoredRecord};
use std::collections::BTreeMap;
use systems::State;
use systems::parties::records::Holder;
use systems::parties::state::{Mandate, PartyState};

/// Name of our own root key in the key file.
pub const ROOT_KEY_NAME: &str = "root";

/// Keystore name of the validator key, which signs votes and never records.
pub const VOTE_KEY: &str = "vote";

/// Keystore name of the node key. It identifies this node to peers and signs neither votes nor records.
pub const NODE_KEY: &str = "node";

/// Keystore name of the key that decrypts documents; it is never used for signing.
pub const DECRYPTION_KEY: &str = "reading";

/// A party's state with its keys; `None` until it is registered and synced.
pub fn party_state(workspace: &Workspace, party: &Party) -> Result<Option<PartyState>> {
    Ok(match workspace.confirmed_state(&Subject::party(party))?.as_deref() {
        Some(State::Party(state)) => Some(state.clone()),
        _ => None,
    })
}

/// This installation's record-signing keys, by keystore name.
pub fn local_keys(workspace: &Workspace) -> BTreeMap<String, PublicKey> {
    workspace.keys().as_ref().map(signing_keys).unwrap_or_default()
}

/// A keystore's record-signing keys, by name.
pub(crate) fn signing_keys(keys: &Keystore) -> BTreeMap<String, PublicKey> {
    let signing = keys
        .names()
        .into_iter()
        .filter(|name| ![VOTE_KEY, NODE_KEY, DECRYPTION_KEY].contains(&name.as_str()));
    signing
        .filter_map(|name| Some((name.clone(), keys.get(&name)?.public())))
        .collect()
}

/// The name of the local key to sign with: the root key, or else the most recently granted one that is valid at `time`.
pub(crate) fn signing_key_name(state: &PartyState, local: &BTreeMap<String, PublicKey>, time: Time) -> Option<String> {
    let name = |key: &PublicKey| local.iter().find(|(_, own)| *own == key).map(|(name, _)| name.clone());
    let granted = |mandate: &&Mandate| is_granted(mandate) && mandate.is_active(time);
    let mut granted = state.keys.iter().rev().filter(granted);
    state
        .root_key()
        .and_then(name)
        .or_else(|| granted.find_map(|mandate| name(&mandate.key)))
}

/// Whether a mandate is a clerk's or a device's.
pub fn is_granted(mandate: &Mandate) -> bool {
    matches!(mandate.holder, Some(Holder::Clerk | Holder::Device))
}

/// In place of a mandate's position in a brought record: a former root key signed the original after it was stolen.
pub const SUSPECT_FORMER_ROOT: u8 = u8::MAX;

/// Whether a record, or the original of a brought one, was signed with a key that had been stolen by then.
pub fn is_suspect(author: &PartyState, stored: &StoredRecord) -> bool {
    let was_stolen = |at: usize| {
        let since = author.keys.get(at).and_then(|mandate| mandate.suspected_since);
        at == usize::from(SUSPECT_FORMER_ROOT) || since.is_some_and(|since| since <= stored.time)
    };
    author.is_suspect(stored.record.key(), stored.height, stored.time)
        || systems::brought::original_mandate(&stored.record).is_some_and(was_stolen)
}
