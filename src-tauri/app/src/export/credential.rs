//! W3C Verifiable Credentials (VC Data Model 2.0) secured with `eddsa-jcs-2022`, as `docs/protocol.md` describes them.
//!
//! A `did:key` document holds one key and never changes, so the issuer is the key that signs. The credential's `evidence` proves
//! for which firm that key acts.

use base::convert::encode_base64;
use base::error::{ErrorCode, Result, UserError};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::disclosure::Disclosure;
use ledger::{Hash, Party, PublicKey, Subject, canonical};
use serde_json::{Value, json};
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::query::{evidence, views};
use workspace::records::compose::Signer;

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
    let view = views::confirmed_view(workspace, subject)?.ok_or_else(unknown)?;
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
    issue(workspace, claims, Some(bytes))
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
        "witnessed": stored.witnessed,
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

/// The key that signs for us, with the `evidence` entries for it and for an enclosed disclosure.
pub(super) fn issuer(workspace: &Workspace, disclosure: Option<&[u8]>) -> Result<(PublicKey, Vec<Value>)> {
    let identity = workspace.identity();
    let key = Signer::new(workspace, &identity).key()?.public();
    let mut evidence = vec![mandate_evidence(workspace, &identity.party, &key)?];
    evidence.extend(disclosure.map(|bytes| json!({ "id": data_url(bytes), "type": "DisclosureEvidence" })));
    Ok((key, evidence))
}

/// The present time in whole seconds.
pub(super) fn now(workspace: &Workspace) -> String {
    let now = workspace.clock.now().to_string();
    format!("{}Z", now.get(..19).unwrap_or(&now))
}

/// The canonical bytes of a credential or a part of it.
pub(super) fn to_bytes(value: &Value) -> Result<Vec<u8>> {
    canonical::to_bytes_within(value, MAX_DEPTH).map_err(|error| ErrorCode::BadText.with("what", error))
}

fn issue(workspace: &Workspace, claims: Value, disclosure: Option<&[u8]>) -> Result<Vec<u8>> {
    let (key, evidence) = issuer(workspace, disclosure)?;
    let mut document = json!({
        "@context": JSON_LD_CONTEXT,
        "type": ["VerifiableCredential"],
        "issuer": key,
        "validFrom": now(workspace),
        "evidence": evidence,
    });
    document["credentialSubject"] = claims;
    with_proof(workspace, document)
}

/// Adds an `eddsa-jcs-2022` proof to a credential.
pub(super) fn with_proof(workspace: &Workspace, mut document: Value) -> Result<Vec<u8>> {
    let signer = Signer::new(workspace, &workspace.identity());
    let key = signer.key()?.public();
    // The proof repeats the context: VC-DI-EDDSA 1.0, section 3.3.1.
    let mut proof = json!({
        "@context": document["@context"],
        "type": "DataIntegrityProof",
        "cryptosuite": "eddsa-jcs-2022",
        "created": document["validFrom"],
        "proofPurpose": "assertionMethod",
        "verificationMethod": key_id(&key),
    });
    let signed = [
        *Hash::of(&to_bytes(&proof)?).as_bytes(),
        *Hash::of(&to_bytes(&document)?).as_bytes(),
    ];
    let signature = signer.key()?.sign(&signed.concat());
    proof["proofValue"] = json!(format!("z{}", bs58::encode(signature).into_string()));
    document["proof"] = proof;
    to_bytes(&document)
}

/// The one verification method of a `did:key`.
pub(super) fn key_id(key: &PublicKey) -> String {
    format!("{key}#{}", key.multibase())
}

/// Envelops a credential in a JSON Web Signature (Securing Verifiable Credentials using JOSE and COSE, section 3.1.1).
pub(super) fn enveloped(workspace: &Workspace, document: &Value, key_id: &str) -> Result<Vec<u8>> {
    let header = json!({ "alg": "EdDSA", "cty": "vc", "kid": key_id, "typ": "vc+jwt" });
    let [header, payload] = [to_bytes(&header)?, to_bytes(document)?].map(|part| URL_SAFE_NO_PAD.encode(part));
    let signed = format!("{header}.{payload}");
    let signature = Signer::new(workspace, &workspace.identity())
        .key()?
        .sign(signed.as_bytes());
    to_bytes(&json!({
        "@context": [JSON_LD_CONTEXT[0]],
        "id": format!("data:application/vc+jwt,{signed}.{}", URL_SAFE_NO_PAD.encode(signature)),
        "type": "EnvelopedVerifiableCredential",
    }))
}
