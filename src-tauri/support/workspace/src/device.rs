//! Issues the certificate with which this device identifies itself to validators.

use crate::keys::{self, DECRYPTION_KEY, ROOT_KEY_NAME};
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{DeviceCertificate, Party, PublicKey, Subject, Time};
use node::{Keystore, Node};
use systems::State;

/// A certificate signed by the key that signs our records; `None` if the keystore lacks that key or the reading key.
pub fn issue_certificate(
    node: &Node,
    keystore: &Keystore,
    party: Party,
    node_key: PublicKey,
    now: Time,
) -> Result<Option<DeviceCertificate>> {
    let entry = node.entry(&Subject::party(&party))?;
    let mandated = match entry.as_ref().map(|entry| &*entry.state) {
        Some(State::Party(state)) => keys::signing_key_name(state, &keys::signing_keys(keystore), now),
        // A firm that moves applies with its current root key, whatever its name.
        _ => keys::signing_keys(keystore)
            .into_iter()
            .find_map(|(name, key)| (key == *party.root_key()).then_some(name)),
    };
    let key = keystore.get(mandated.as_deref().unwrap_or(ROOT_KEY_NAME));
    let reading = keystore.recipient_secret(DECRYPTION_KEY);
    Ok(key
        .zip(reading)
        .map(|(key, reading)| DeviceCertificate::issue(node.network(), party, node_key, reading.public(), key)))
}

/// Presents a new certificate after the signing key has changed.
pub fn renew_certificate(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let party = workspace.party();
    let now = workspace.clock.now();
    let issued = match workspace.keys().as_ref() {
        Some(keystore) => issue_certificate(&workspace.node, keystore, party, *network.key(), now)?,
        None => None,
    };
    if let Some(certificate) = issued {
        network.present(certificate);
    }
    Ok(())
}

/// Whether this device's mandate lets it read a scope of private fields and mail. True if that is not known, as while
/// the keys are locked.
pub fn may_read(workspace: &Workspace, scope: &str) -> Result<bool> {
    let identity = workspace.identity();
    let (Some(key), Some(state)) = (
        workspace.public_key(&identity.key),
        keys::party_state(workspace, &identity.party)?,
    ) else {
        return Ok(true);
    };
    let newest = state.keys.iter().rfind(|mandate| mandate.key == key);
    Ok(newest.is_none_or(|mandate| systems::shared::entitlement::may_read(&mandate.kinds, scope)))
}
