//! The signed request to erase private fields, and the signed receipt (`docs/protocol.md`, section 27).

use super::types::FieldId;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, PublicKey, Subject, Time, canonical};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::KindId;
use systems::parties::records::Holder;
use systems::parties::state::{Mandate, PartyState};
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;

/// Private fields per request; a larger erasure takes several.
pub(super) const MAX_FIELDS: usize = 400;

/// Something that a firm signs outside the ledger.
pub trait Statement: Serialize {
    /// Keeps its signature from counting for anything else.
    const DOMAIN: &'static str;

    /// The firm that states it.
    fn party(&self) -> Party;

    /// Whether a key of that firm may sign it.
    fn allows(&self, state: &PartyState, key: &PublicKey) -> bool;
}

/// A firm's request to erase private fields of its own records.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Request {
    /// Whether the person is a contact of `subject`, and not the partner itself.
    pub(super) contact: bool,
    pub(super) fields: Vec<FieldId>,
    /// The height of the next block, at which the signing key's mandate is judged.
    pub(super) height: u64,
    pub party: Party,
    pub subject: Subject,
    pub(super) time: Time,
}

impl Statement for Request {
    const DOMAIN: &'static str = "sealroad-erasure.1";

    fn party(&self) -> Party {
        self.party
    }

    /// A key may erase from a profile if it may edit that profile.
    fn allows(&self, state: &PartyState, key: &PublicKey) -> bool {
        let edits = if self.subject == Subject::party(&self.party) {
            KindId::Updated
        } else {
            KindId::PartnerAmended
        };
        let may_sign = |kind| state.may_sign(&self.party, key, &kind, self.height, self.time);
        self.subject.owner() == Some(self.party)
            && self.fields.len() <= MAX_FIELDS
            && edits.text().parse().is_ok_and(may_sign)
            && !state.is_suspect(key, self.height, self.time)
    }
}

/// A device's statement that it has carried out a request.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Receipt {
    /// The id of the request.
    pub(super) erasure: Hash,
    /// The firms to which the device had sent the values, and has now sent the request.
    pub(super) forwarded: Vec<Party>,
    /// As in the request.
    pub(super) height: u64,
    pub party: Party,
    /// The number of fields that it retains as business documents.
    pub(super) retained: u32,
    pub(super) time: Time,
}

impl Statement for Receipt {
    const DOMAIN: &'static str = "sealroad-erasure-receipt.1";

    fn party(&self) -> Party {
        self.party
    }

    fn allows(&self, state: &PartyState, key: &PublicKey) -> bool {
        // Any key of the firm may sign until it is revoked, except the recovery kit, which is no device.
        let holds = |mandate: &Mandate| mandate.revoked.is_none_or(|revoked| self.height <= revoked);
        let mut mandates = state.keys.iter().filter(|mandate| mandate.holder != Some(Holder::Kit));
        mandates.any(|mandate| mandate.key == *key && holds(mandate))
    }
}

/// A statement with its signature.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Signed<T> {
    pub(super) key: PublicKey,
    signature: String,
    pub(super) statement: T,
}

fn signed_bytes<T: Statement>(statement: &T, network: Hash) -> Option<Vec<u8>> {
    canonical::to_bytes(&json!({ "domain": T::DOMAIN, "network": network, "statement": statement })).ok()
}

impl<T: Statement> Signed<T> {
    /// Signs with the key that signs our records.
    pub fn new(workspace: &Workspace, statement: T) -> Result<Self> {
        let bytes = signed_bytes(&statement, workspace.node.network()).ok_or(ErrorCode::BadRecord)?;
        let identity = workspace.identity();
        let signer = Signer::new(workspace, &identity);
        Ok(Self {
            key: signer.key()?.public(),
            signature: hex::encode(signer.key()?.sign(&bytes)),
            statement,
        })
    }

    /// The hash of what is signed.
    pub(super) fn id(&self, network: Hash) -> Hash {
        Hash::of(&signed_bytes(&self.statement, network).unwrap_or_default())
    }

    /// Whether the signature verifies, whoever the key belongs to.
    pub fn is_signed_for(&self, network: Hash) -> bool {
        let signature = hex::decode(&self.signature).ok();
        let signature = signature.and_then(|bytes| <[u8; 64]>::try_from(bytes).ok());
        let signed = signed_bytes(&self.statement, network).zip(signature);
        signed.is_some_and(|(bytes, signature)| ledger::verify_zip215(&self.key, &bytes, &signature))
    }

    /// Whether its firm has signed it; `None` while we lack that firm's keys, which are then requested.
    pub(super) fn verify(&self, workspace: &Workspace) -> Result<Option<bool>> {
        if !self.is_signed_for(workspace.node.network()) {
            return Ok(Some(false));
        }
        let party = self.statement.party();
        let state = keys::party_state(workspace, &party)?;
        let Some(state) = state.filter(|state| state.keys.iter().any(|mandate| mandate.key == self.key)) else {
            workspace.request_subjects(vec![Subject::party(&party)])?;
            return Ok(None);
        };
        Ok(Some(self.statement.allows(&state, &self.key)))
    }
}
