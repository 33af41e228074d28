//! The `did:web` document with which a firm's domain vouches for its party, network and keys.

use super::website::firm_name;
use crate::supply_chain::former_labels::FormerNames;
use base::error::Result;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{PublicKey, Subject};
use serde_json::{Value, json};
use systems::KindId;
use workspace::open_ledger::Workspace;
use workspace::records::details;

/// The local store's namespace for the names of the alliances to which goods were migrated, by [`firm_name`] there.
pub(crate) const SUCCESSORS: &str = "moved-to";

/// The DID of a checked base URL: `https://lamps.example/p` is `did:web:lamps.example:p`.
pub fn did_web(base_url: &str) -> String {
    let rest = base_url.split_once("://").map_or(base_url, |(_, rest)| rest);
    format!("did:web:{}", rest.replace(':', "%3A").replace('/', ":"))
}

/// The id of a key as a `Multikey`, for Data Integrity proofs.
pub(crate) fn key_id(did: &str, key: &PublicKey) -> String {
    format!("{did}#{}", key.multibase())
}

/// The id of the same key as a `JsonWebKey`: the `kid` of a JOSE header.
pub fn jose_key_id(did: &str, key: &PublicKey) -> String {
    format!("{}-jwk", key_id(did, key))
}

/// The document of [`did_web`]. It lists the keys that may now publish details of our goods, and the firm's names on
/// former and later ledgers, since printed labels outlast a ledger.
pub fn did_document(workspace: &Workspace, base_url: &str) -> Result<Value> {
    let did = did_web(base_url);
    let party = workspace.party();
    let mut methods = Vec::new();
    for key in super::notices::keys_for(workspace, KindId::Published)? {
        let jwk = json!({ "kty": "OKP", "crv": "Ed25519", "x": URL_SAFE_NO_PAD.encode(key.as_bytes()) });
        methods.extend([
            json!({ "id": key_id(&did, &key), "type": "Multikey", "controller": did,
                "publicKeyMultibase": key.multibase() }),
            json!({ "id": jose_key_id(&did, &key), "type": "JsonWebKey", "controller": did, "publicKeyJwk": jwk }),
        ]);
    }
    let ids: Vec<&Value> = methods.iter().map(|method| &method["id"]).collect();
    let former: FormerNames = details::read(workspace, &Subject::party(&party))?.unwrap_or_default();
    let successors = workspace.local_store.list(SUCCESSORS)?;
    let names: Vec<String> = [party.to_string(), firm_name(workspace)]
        .into_iter()
        .chain(former.0)
        .chain(successors.into_iter().map(|(name, ..)| name))
        .collect();
    Ok(json!({
        "@context": [
            "https://www.w3.org/ns/did/v1",
            "https://w3id.org/security/multikey/v1",
            "https://w3id.org/security/jwk/v1",
        ],
        "id": did,
        "alsoKnownAs": names,
        "verificationMethod": methods,
        "assertionMethod": ids,
    }))
}
