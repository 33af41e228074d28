//! The owner's signature of a passport's data (protocol section 37). It covers what the evidence cannot prove, above all
//! the address to which the page sends its reader for later recalls.

use super::notices::is_owners_key;
use ledger::PublicKey;
use ledger::disclosure::Disclosure;
use serde::{Deserialize, Serialize};
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;

const DOMAIN: &str = "sealroad passport data 1\n";

#[derive(Serialize, Deserialize)]
pub(super) struct PageSignature {
    key: PublicKey,
    /// In hex.
    signature: String,
}

fn signed_bytes(data: &str) -> Vec<u8> {
    [DOMAIN, data].concat().into_bytes()
}

impl PageSignature {
    /// `None` if the workspace is locked, or a reader could not tell from the evidence that our key is the owner's.
    pub(super) fn new(workspace: &Workspace, evidence: &Disclosure, data: &str) -> Option<Self> {
        let identity = workspace.identity();
        let signer = Signer::new(workspace, &identity);
        let key = signer.key().ok()?;
        is_owners_key(evidence, &key.public()).then(|| Self {
            key: key.public(),
            signature: hex::encode(key.sign(&signed_bytes(data))),
        })
    }

    /// Whether the owner of the goods has signed this data.
    pub(super) fn is_valid(&self, evidence: &Disclosure, data: &str) -> bool {
        let mut signature = [0; 64];
        hex::decode_to_slice(&self.signature, &mut signature).is_ok()
            && hex::encode(signature) == self.signature
            && is_owners_key(evidence, &self.key)
            && ledger::verify_zip215(&self.key, &signed_bytes(data), &signature)
    }
}
