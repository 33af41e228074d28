//! Keeps the keys that a restore needs within reach of the recovery kit, and says when they are not (decision 0091).

use super::daily;
use crate::keys::{DECRYPTION_KEY, NODE_KEY, VOTE_KEY};
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Hash, PublicKey};
use node::{BlobStore, KIT_SLOTS_SPACE, KeySeed, LocalStore};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;

/// The namespace of what is known of each kit, by its did:key. It holds no secrets.
pub const KITS_NAMESPACE: &str = "recovery-kits";
/// The namespace of the [`SealedKeys`], by the kit's did:key.
const NAMESPACE: &str = "recovery-keys";

/// A key that cannot be made anew. The root key is none of them: a replaced kit with an old backup could then sign.
struct EscrowedKey {
    name: &'static str,
    /// Where earlier releases kept it, encrypted under a secret from the kit's words.
    former_namespace: &'static str,
    former_domain: &'static [u8],
}

/// It opens files, lists of serial numbers and saved passwords.
const READING: EscrowedKey = EscrowedKey {
    name: DECRYPTION_KEY,
    former_namespace: "recovery-reading",
    former_domain: b"sealroad-kit-reading.1",
};
/// Without the vote key a ledger with no other validator could never be written again, and by the node key its peers
/// know it.
const KEYS: [EscrowedKey; 3] = [
    EscrowedKey {
        name: VOTE_KEY,
        former_namespace: "recovery-votes",
        former_domain: b"sealroad-kit-vote.1",
    },
    EscrowedKey {
        name: NODE_KEY,
        former_namespace: "recovery-nodes",
        former_domain: b"sealroad-kit-node.1",
    },
    READING,
];

#[derive(Serialize, Deserialize)]
struct SealedKey {
    /// Tells without the kit whether it is still the key in use.
    public: PublicKey,
    sealed: String,
}

/// By their names in the key file.
type SealedKeys = BTreeMap<String, SealedKey>;

/// A damaged entry is empty, and so is sealed anew.
fn sealed_keys(store: &LocalStore, kit: &str) -> Result<SealedKeys> {
    let mut entries = store.list_with_damaged::<SealedKeys>(NAMESPACE)?.into_iter();
    let entry = entries.find(|(key, _)| key == kit);
    Ok(entry.and_then(|(_, keys)| keys).unwrap_or_default())
}

/// Seals our keys to a kit, if they are unlocked. Returns whether it now opens a key that it did not before.
pub fn seal_to(workspace: &Workspace, kit: &PublicKey) -> Result<bool> {
    let store = &workspace.local_store;
    let kit_name = kit.to_string();
    let guard = workspace.keys();
    let Some(keys) = guard.as_ref().filter(|_| !workspace.is_sample()) else {
        return Ok(false);
    };
    let mut escrow = sealed_keys(store, &kit_name)?;
    let (mut has_changed, mut opens_more) = (false, false);
    for key in &KEYS {
        // A desktop's peers can be given a new node key.
        let is_needed = key.name != NODE_KEY || keys.has(VOTE_KEY);
        let known = escrow.get(key.name).map(|known| known.public);
        if let Some(public) = keys.public_key(key.name)
            && is_needed
            && known != Some(public)
            && let Some(sealed) = keys.seal_to_kit(key.name, kit)?
        {
            escrow.insert(key.name.to_owned(), SealedKey { public, sealed });
            has_changed = true;
            opens_more |= known.is_some() || store.get(key.former_namespace, &kit_name)?.is_none();
        }
    }
    if has_changed {
        store.put(NAMESPACE, &kit_name, &json!(escrow))?;
    }
    Ok(opens_more)
}

/// Whether the words of the firm's kit were entered on this computer. Whoever steals the root key can name a kit on the
/// ledger, but not test it here.
fn is_tested(store: &LocalStore, kit: &str) -> Result<bool> {
    let mut is_tested = store
        .get(KITS_NAMESPACE, kit)?
        .is_some_and(|info| !info["tried"].is_null());
    // Earlier releases forgot the test whenever a key was added.
    for key in &KEYS {
        is_tested |= store.get(key.former_namespace, kit)?.is_some();
    }
    Ok(is_tested)
}

/// Gives the firm's current kit the keys that it lacks, and then asks for a new backup.
pub(crate) fn update(workspace: &Workspace, kit: &PublicKey) -> Result<()> {
    if is_tested(&workspace.local_store, &kit.to_string())? && seal_to(workspace, kit)? {
        daily::ask_for_backup(workspace)?;
    }
    Ok(())
}

/// Deletes what is sealed to the kits for which `is_obsolete` holds.
pub fn prune(store: &LocalStore, is_obsolete: impl Fn(&str) -> bool) -> Result<()> {
    let former = KEYS.iter().map(|key| key.former_namespace);
    for namespace in former.chain([NAMESPACE]) {
        for kit in store.newest_keys(namespace, u32::MAX)? {
            if is_obsolete(&kit) {
                store.delete(namespace, &kit)?;
            }
        }
    }
    let admitted = store.newest_keys(KIT_SLOTS_SPACE, u32::MAX)?;
    let mut obsolete = admitted.iter().filter(|kit| is_obsolete(kit));
    Ok(obsolete.try_for_each(|kit| store.dismiss_kit(kit))?)
}

/// The keys that the kit with this seed opens, with their names.
pub fn open(store: &LocalStore, kit: &PublicKey, seed: &[u8; 32]) -> Result<Vec<(&'static str, KeySeed)>> {
    let escrow = sealed_keys(store, &kit.to_string())?;
    let mut opened = Vec::new();
    for key in &KEYS {
        let former = store.get(key.former_namespace, &kit.to_string())?;
        let secret = Hash::of_parts(&[key.former_domain, seed]);
        let found = escrow
            .get(key.name)
            .and_then(|known| KeySeed::open_with_kit(&known.sealed, seed))
            .or_else(|| KeySeed::open_with_secret(key.name, former.as_ref()?.as_str()?, secret.as_bytes()));
        opened.extend(found.map(|found| (key.name, found)));
    }
    Ok(opened)
}

/// Whether a folder has had a kit, and holds files or secrets that no kit opens.
pub(super) fn has_gap(folder: &Path, store: &LocalStore) -> Result<bool> {
    if store.count(KITS_NAMESPACE)? == 0 {
        return Ok(false);
    }
    let lacks_storage_key = store.is_protected() && store.count(KIT_SLOTS_SPACE)? == 0;
    let mut escrows = store.list_with_damaged::<SealedKeys>(NAMESPACE)?.into_iter();
    let has_reading_key = store.count(READING.former_namespace)? > 0
        || escrows.any(|(_, keys)| keys.is_some_and(|keys| keys.contains_key(READING.name)));
    Ok(lacks_storage_key || (!has_reading_key && !BlobStore::in_folder(folder).list()?.is_empty()))
}
