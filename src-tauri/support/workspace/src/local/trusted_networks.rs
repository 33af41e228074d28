//! The networks whose evidence Verify trusts: those that the user pinned, and the open ledger's.

use base::convert::{decode_base64, parse_anchor};
use base::error::{ErrorCode, Result};
use ledger::Anchor;
use node::LocalStore;
use serde::Serialize;
use serde_json::Value;
use ts_rs::TS;

/// A network that Verify trusts.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PinnedNetwork {
    /// Its name.
    pub name: String,
    /// Its id, hex.
    pub network: String,
    /// It is our own ledger's.
    pub own: bool,
}

const PINNED_NAMESPACE: &str = "pinned-networks";

/// The sources of trusted anchors.
pub struct TrustStore<'a> {
    /// Holds the pinned anchors.
    pub local_store: &'a LocalStore,
    /// The anchor of the open ledger.
    pub own: Option<Anchor>,
}

/// The anchors Verify trusts: those pinned and, when a ledger is open, its own.
pub fn trusted_anchors(store: &TrustStore<'_>) -> Result<Vec<(Anchor, bool)>> {
    let mut anchors = Vec::from_iter(store.own.clone().map(|anchor| (anchor, true)));
    for (_, value, _) in store.local_store.list(PINNED_NAMESPACE)? {
        if let Some(anchor) = value.as_str().and_then(|text| Anchor::parse(text.as_bytes()).ok()) {
            anchors.push((anchor, false));
        }
    }
    Ok(anchors)
}

/// The list of trusted networks.
pub(crate) fn list(store: &TrustStore<'_>) -> Result<Vec<PinnedNetwork>> {
    let mut list: Vec<PinnedNetwork> = Vec::new();
    for (anchor, own) in trusted_anchors(store)? {
        let network = anchor.network().to_string();
        if list.iter().all(|pinned| pinned.network != network) {
            list.push(PinnedNetwork {
                name: anchor.genesis().name().to_owned(),
                network,
                own,
            });
        }
    }
    Ok(list)
}

/// Pins the network of an anchor file.
pub(crate) fn pin(store: &TrustStore<'_>, anchor: &str) -> Result<Vec<PinnedNetwork>> {
    let bytes = decode_base64(anchor, "anchor")?;
    let anchor = parse_anchor(&bytes)?;
    let text = String::from_utf8(bytes).map_err(|_| ErrorCode::NotAnAnchor.at("anchor"))?;
    store
        .local_store
        .put(PINNED_NAMESPACE, &anchor.network().to_string(), &Value::String(text))?;
    list(store)
}

/// Removes a network from the trusted list.
pub(crate) fn unpin(store: &TrustStore<'_>, network: &str) -> Result<Vec<PinnedNetwork>> {
    store.local_store.delete(PINNED_NAMESPACE, network)?;
    list(store)
}
