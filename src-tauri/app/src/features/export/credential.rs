//! W3C Verifiable Credentials (VC Data Model 2.0) secured with `eddsa-jcs-2022`, as `docs/protocol.md` describes them.
//!
//! A `did:key` document holds one key and never changes, so the issuer is the key that signs. The credential's `evidence` proves
//! for which firm that key acts.

use crate::core::convert::encode_base64;
use crate::core::keys;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result, UserError};
use crate::query::timeline::{self, DecodedRecord};
use crate::query::{evidence, views};
use crate::records::compose::Signer;
use ledger::disclosure::Disclosure;
use ledger::{Hash, Party, PublicKey, Subject, canonical};
use serde_json::{Value, json};

/// Prefix of the evidence `id`; the evidence file follows in base64.
pub(super) const EVIDENCE_URL_PREFIX: &str = "data:application/json;base64,";
/// URLs only: verifiers compare the proof's context with the document's entry by entry, and some fail on objects.
const JSON_LD_CONTEXT: [&str; 2] = [
    "https://www.w3.org/ns/credentials/v2",
    "https://www.w3.org/ns/credentials/undefined-terms/v2",
];
/// Maximum JSON nesting: the deepest record plus the credential's own levels.
const MAX_DEPTH: usize = 24;

/// Issues a credential on a subject's state in our ledger.
pub(super) fn for_subject(workspace: &Workspace, subject: &Subject) -> Result<Vec<u8>> {
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", subject);
    let view = views::load_view(workspace, subject)?.ok_or_else(unknown)?;
    let head = workspace.node.head().ok_or_else(unknown)?;
    let history = timeline::history(workspace, subject)?;
    let records: Vec<Hash> = history.iter().map(|decoded| decoded.stored.record.id()).collect();
    let claims = json!({
        "id": format!("urn:sealroad:{subject}"),
        "network": workspace.node.network(),
        "height": head.height,
        "block": head.block,
        "records": records,
        "view": view,
    });
    issue(workspace, claims, None)
}

/// Issues a credential on the facts of evidence for an audience, which it encloses.
pub(super) fn for_disclosure(workspace: &Workspace, bytes: &[u8]) -> Result<Vec<u8>> {
    let Disclosure { head, statement, .. } = Disclosure::parse(bytes).map_err(UserError::bad_reply)?;
    let mut facts = statement.facts;
    // In JSON-LD an `id` must be a URL.
    let firms = facts.get_mut("firms").and_then(Value::as_array_mut);
    for firm in firms.into_iter().flatten().filter_map(Value::as_object_mut) {
        let id = firm.remove("id").unwrap_or_default();
        firm.insert("firm".to_owned(), id);
    }
    let claims = json!({
        "id": format!("urn:sealroad:{}", statement.about),
        "network": head.network,
        "height": head.height,
        "block": head.id(),
        "audience": statement.audience,
        "facts": facts,
    });
    let enclosed = json!({ "id": data_url(bytes), "type": "DisclosureEvidence" });
    issue(workspace, claims, Some(enclosed))
}

fn data_url(evidence: &[u8]) -> String {
    format!("{EVIDENCE_URL_PREFIX}{}", encode_base64(evidence))
}

/// Issues a credential that a record is in our ledger. The record retains its author's signature.
pub(super) fn for_record(workspace: &Workspace, decoded: &DecodedRecord) -> Result<Vec<u8>> {
    let stored = &decoded.stored;
    let record: Value = serde_json::from_str(stored.record.text()).map_err(|_| UserError::new(ErrorCode::BadRecord))?;
    let claims = json!({
        "id": format!("urn:sealroad:record:{}", stored.record.id()),
        "network": workspace.node.network(),
        "height": stored.height,
        "witnessed": stored.time,
        "record": record,
    });
    issue(workspace, claims, None)
}

/// Evidence of the firm's keys, among which `key` must have a valid mandate.
fn mandate_evidence(workspace: &Workspace, party: &Party, key: &PublicKey) -> Result<Value> {
    let now = workspace.clock.now();
    let mut mandates = keys::party_state(workspace, party)?
        .into_iter()
        .flat_map(|state| state.keys);
    if !mandates.any(|one| one.key == *key && one.is_active(now)) {
        return Err(UserError::new(ErrorCode::ExportNoMandate));
    }
    let file = evidence::build_named(workspace, &Subject::party(party), Vec::new())?;
    Ok(json!({
        "id": data_url(&file),
        "type": "MandateEvidence",
        "party": party,
    }))
}

fn issue(workspace: &Workspace, claims: Value, enclosed: Option<Value>) -> Result<Vec<u8>> {
    let identity = workspace.identity();
    let issuer = Signer::new(workspace, &identity).key()?.public();
    let now = workspace.clock.now().to_string();
    let seconds = format!("{}Z", now.get(..19).unwrap_or(&now));
    let mandate = mandate_evidence(workspace, &identity.party, &issuer)?;
    let mut document = json!({
        "@context": JSON_LD_CONTEXT,
        "type": ["VerifiableCredential"],
        "issuer": issuer,
        "validFrom": seconds,
        "evidence": Vec::from_iter(std::iter::once(mandate).chain(enclosed)),
    });
    document["credentialSubject"] = claims;
    // The proof repeats the context: VC-DI-EDDSA 1.0, section 3.3.1.
    let mut proof = json!({
        "@context": JSON_LD_CONTEXT,
        "type": "DataIntegrityProof",
        "cryptosuite": "eddsa-jcs-2022",
        "created": seconds,
        "proofPurpose": "assertionMethod",
        "verificationMethod": format!("{issuer}#{}", issuer.multibase()),
    });
    let bytes = |value: &Value| {
        canonical::to_bytes_within(value, MAX_DEPTH).map_err(|error| ErrorCode::BadText.with("what", error))
    };
    let signed = [
        *Hash::of(&bytes(&proof)?).as_bytes(),
        *Hash::of(&bytes(&document)?).as_bytes(),
    ];
    let signature = Signer::new(workspace, &identity).key()?.sign(&signed.concat());
    proof["proofValue"] = json!(format!("z{}", bs58::encode(signature).into_string()));
    document["proof"] = proof;
    bytes(&document)
}
