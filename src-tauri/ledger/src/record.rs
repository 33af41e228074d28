//! Parses and verifies records (section 3 of `docs/protocol.md`). A record is one signed statement: a JSON object
//! secured by a W3C Data Integrity proof, cryptosuite `eddsa-jcs-2022` (W3C Recommendation of 15 May 2025).

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use rand_core::CryptoRng;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use crate::base58;
use crate::canonical::{self, CanonicalError};
use crate::commitment::Commitment;
use crate::hash::Hash;
use crate::ids::{Kind, Party, Subject, Time};
use crate::keys::{MAX_CACHED_KEYS, PublicKey, verify_zip215};
use crate::limits;
use crate::text::is_strictly_ascending;

mod draft;
mod fast_parse;
pub use draft::RecordDraft;

/// Why bytes are not a well-formed, validly signed record.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// More than 65,536 bytes.
    #[error("record has {0} bytes, more than {max}", max = limits::RECORD_BYTES)]
    TooLong(usize),
    /// Not canonical JSON.
    #[error("record is not canonical: {0}")]
    Canonical(#[from] CanonicalError),
    /// A member is missing, unknown, or not of its type.
    #[error("record has not the form of section 3: {0}")]
    Structure(String),
    /// The named list is too short, too long, not sorted or has duplicates.
    #[error("`{0}` is too short, too long, not sorted or has repeats")]
    List(&'static str),
    /// A subject is both written and read.
    #[error("a subject is in `subjects` and in `reads`")]
    ReadsWritten,
    /// `seen` names a subject that is not among `subjects`.
    #[error("`seen` names a subject that is not written")]
    SeenUnwritten,
    /// `until` is not after `claimed`, or more than 30 days after it.
    #[error("`until` is not within 30 days after `claimed`")]
    Until,
    /// The proof lacks the fixed members, or `verificationMethod` is not `KEY#KEY`.
    #[error("proof has not the form of section 3")]
    Proof,
    /// The signature does not verify under the key.
    #[error("signature does not verify")]
    Signature,
}

/// A parsed, well-formed record. Immutable and cheap to clone.
#[derive(Clone)]
pub struct Record(Arc<RecordData>);

struct RecordData {
    text: Box<str>,
    body: Range<usize>,
    id: Hash,
    /// The record of a dry run enters no block, and has none.
    leaf: Option<Hash>,
    network: Hash,
    kind: Kind,
    party: Party,
    key: PublicKey,
    subjects: Vec<Subject>,
    reads: Vec<Subject>,
    seen: BTreeMap<Subject, u64>,
    refers: Vec<Hash>,
    commits: Vec<Commitment>,
    claimed: Time,
    until: Time,
    nonce: [u8; 16],
    signed: [u8; 64],
    signature: [u8; 64],
}

#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
struct WireRecord<'a> {
    #[serde(borrow, deserialize_with = "raw")]
    body: &'a str,
    claimed: Time,
    #[serde(default, deserialize_with = "present")]
    commits: Option<Vec<Commitment>>,
    kind: Kind,
    network: Hash,
    #[serde(with = "crate::text::hex_bytes")]
    nonce: [u8; 16],
    party: Party,
    #[serde(borrow, deserialize_with = "raw")]
    proof: &'a str,
    reads: Vec<Subject>,
    refers: Vec<Hash>,
    seen: BTreeMap<Subject, u64>,
    subjects: Vec<Subject>,
    until: Time,
}

#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct WireProof<'a> {
    cryptosuite: &'a str,
    proof_purpose: &'a str,
    proof_value: &'a str,
    #[serde(rename = "type")]
    kind: &'a str,
    verification_method: &'a str,
}

/// Deserialises an optional member that must not be `null`.
fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

/// Borrows a value's raw JSON text.
fn raw<'de: 'a, 'a, D: Deserializer<'de>>(deserializer: D) -> Result<&'a str, D::Error> {
    <&'de RawValue>::deserialize(deserializer).map(RawValue::get)
}

fn structure_error(error: serde_json::Error) -> RecordError {
    RecordError::Structure(error.to_string())
}

impl Record {
    /// Parses a record, checking canonical form and the structure of section 3. The signature is not checked; see
    /// [`Record::verify_signature`].
    ///
    /// # Errors
    /// If the bytes are not a well-formed record.
    pub fn parse(bytes: &[u8]) -> Result<Self, RecordError> {
        Self::parse_with(bytes, None, true)
    }

    /// Like [`Record::parse`], without the hashes that the record's author has already or does not need.
    fn parse_with(bytes: &[u8], id: Option<Hash>, needs_leaf: bool) -> Result<Self, RecordError> {
        if bytes.len() > limits::RECORD_BYTES {
            return Err(RecordError::TooLong(bytes.len()));
        }
        let (text, wire, proof_members) = parse_members(bytes)?;
        check_lists(&wire)?;
        if wire.until <= wire.claimed || wire.until.millis() - wire.claimed.millis() > limits::UNTIL_MILLIS {
            return Err(RecordError::Until);
        }
        let body = subslice_range(text, wire.body).ok_or(RecordError::Proof)?;
        let proof = subslice_range(text, wire.proof).ok_or(RecordError::Proof)?;
        let (before, after) = split_around_key(text, PROOF_KEY, &proof).ok_or(RecordError::Proof)?;
        let hash = || Hash::of_parts(&[before.as_bytes(), after.as_bytes()]);
        debug_assert!(id.is_none_or(|id| id == hash()));
        let id = id.unwrap_or_else(hash);
        let (key, signature, options) = parse_proof(wire.proof, proof_members)?;
        let mut signed = [0; 64];
        signed[..32].copy_from_slice(options.as_bytes());
        signed[32..].copy_from_slice(id.as_bytes());
        Ok(Self(Arc::new(RecordData {
            body,
            id,
            leaf: needs_leaf.then(|| crate::merkle::leaf(bytes)),
            network: wire.network,
            kind: wire.kind,
            party: wire.party,
            key,
            subjects: wire.subjects,
            reads: wire.reads,
            seen: wire.seen,
            refers: wire.refers,
            commits: wire.commits.unwrap_or_default(),
            claimed: wire.claimed,
            until: wire.until,
            nonce: wire.nonce,
            signed,
            signature,
            text: text.into(),
        })))
    }

    /// Verifies the signature under the key in the proof (ZIP-215).
    ///
    /// # Errors
    /// [`RecordError::Signature`].
    pub fn verify_signature(&self) -> Result<(), RecordError> {
        if verify_zip215(&self.0.key, &self.0.signed, &self.0.signature) {
            Ok(())
        } else {
            Err(RecordError::Signature)
        }
    }

    /// RecordId: SHA-256 of the record without its proof.
    #[must_use]
    pub fn id(&self) -> Hash {
        self.0.id
    }

    /// The canonical bytes, proof included.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        self.0.text.as_bytes()
    }

    /// The canonical text, proof included.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.0.text
    }

    /// The leaf in its block's tree (section 4).
    #[must_use]
    pub fn leaf(&self) -> Hash {
        self.0.leaf.unwrap_or_else(|| crate::merkle::leaf(self.bytes()))
    }

    /// The network it was signed for.
    #[must_use]
    pub fn network(&self) -> Hash {
        self.0.network
    }

    /// System, kind and form number.
    #[must_use]
    pub fn kind(&self) -> &Kind {
        &self.0.kind
    }

    /// The author.
    #[must_use]
    pub fn party(&self) -> &Party {
        &self.0.party
    }

    /// The signing key; whether it may sign for the party depends on its mandate.
    #[must_use]
    pub fn key(&self) -> &PublicKey {
        &self.0.key
    }

    /// The subjects that it writes, sorted.
    #[must_use]
    pub fn subjects(&self) -> &[Subject] {
        &self.0.subjects
    }

    /// The subjects that it reads without changing them, sorted.
    #[must_use]
    pub fn reads(&self) -> &[Subject] {
        &self.0.reads
    }

    /// For exclusive subjects the `turn` the author saw.
    #[must_use]
    pub fn seen(&self) -> &BTreeMap<Subject, u64> {
        &self.0.seen
    }

    /// RecordIds it answers, accepts or corrects, sorted.
    #[must_use]
    pub fn refers(&self) -> &[Hash] {
        &self.0.refers
    }

    /// Commitments to private fields, sorted by name; empty if there are none.
    #[must_use]
    pub fn commits(&self) -> &[Commitment] {
        &self.0.commits
    }

    /// The claimed time, from the author's clock.
    #[must_use]
    pub fn claimed(&self) -> Time {
        self.0.claimed
    }

    /// After this witnessed time it can never enter a block.
    #[must_use]
    pub fn until(&self) -> Time {
        self.0.until
    }

    /// 16 random bytes.
    #[must_use]
    pub fn nonce(&self) -> &[u8; 16] {
        &self.0.nonce
    }

    /// The body as canonical JSON text.
    #[must_use]
    pub fn body_json(&self) -> &str {
        self.0.text.get(self.0.body.clone()).unwrap_or_default()
    }

    /// The signature's 64 bytes.
    #[must_use]
    pub fn signature(&self) -> &[u8; 64] {
        &self.0.signature
    }

    /// The 64 bytes that were signed: `H(P) ‖ H(D)`.
    #[must_use]
    pub fn signed_bytes(&self) -> &[u8; 64] {
        &self.0.signed
    }
}

/// Two records are equal if their bytes are, proof included.
impl PartialEq for Record {
    fn eq(&self, other: &Self) -> bool {
        self.0.text == other.0.text
    }
}

impl Eq for Record {}

impl fmt::Debug for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Record({} {})", self.0.kind, self.0.id)
    }
}

/// Checks the canonical form. Returns the text, its members, and those of the proof if they were read on the way.
fn parse_members(bytes: &[u8]) -> Result<(&str, WireRecord<'_>, Option<WireProof<'_>>), RecordError> {
    if let Ok(text) = std::str::from_utf8(bytes)
        && let Some((wire, proof)) = fast_parse::parse_wire(text)
    {
        return Ok((text, wire, Some(proof)));
    }
    let text = canonical::check_to_str(bytes, limits::DEPTH)?;
    let wire = serde_json::from_str(text).map_err(structure_error)?;
    Ok((text, wire, None))
}

fn check_lists(wire: &WireRecord<'_>) -> Result<(), RecordError> {
    let list = |good: bool, name| if good { Ok(()) } else { Err(RecordError::List(name)) };
    list(
        (1..=limits::SUBJECTS).contains(&wire.subjects.len()) && is_strictly_ascending(&wire.subjects),
        "subjects",
    )?;
    list(
        wire.reads.len() <= limits::READS && is_strictly_ascending(&wire.reads),
        "reads",
    )?;
    list(
        wire.refers.len() <= limits::REFERS && is_strictly_ascending(&wire.refers),
        "refers",
    )?;
    if let Some(commits) = &wire.commits {
        let named =
            commits.iter().all(Commitment::name_is_good) && is_strictly_ascending(commits.iter().map(|c| &c.name));
        list((1..=limits::COMMITS).contains(&commits.len()) && named, "commits")?;
    }
    let written = |subject: &Subject| wire.subjects.binary_search(subject).is_ok();
    if wire.reads.iter().any(written) {
        return Err(RecordError::ReadsWritten);
    }
    if !wire.seen.keys().all(written) {
        return Err(RecordError::SeenUnwritten);
    }
    if !wire.body.starts_with('{') {
        return Err(RecordError::Structure("`body` is not an object".into()));
    }
    Ok(())
}

/// Member keys as canonical text writes them; escapes are not allowed in them, so there is no other spelling.
const PROOF_KEY: &str = r#""proof":"#;
const PROOF_VALUE_KEY: &str = r#""proofValue":"#;

/// Returns the range in `text` of `part`, a slice borrowed from it.
fn subslice_range(text: &str, part: &str) -> Option<Range<usize>> {
    let start = part.as_ptr().addr().checked_sub(text.as_ptr().addr())?;
    let range = start..start + part.len();
    (text.get(range.clone()) == Some(part)).then_some(range)
}

/// Returns the two slices of `text` around the member with this `key` and `value` range.
fn split_around_key<'a>(text: &'a str, key: &str, value: &Range<usize>) -> Option<(&'a str, &'a str)> {
    let start = value.start.checked_sub(key.len())?;
    let good = text.get(start..value.start) == Some(key);
    good.then(|| canonical::split_around_member(text, &(start..value.end)))
}

/// Returns the key, the signature and `H(P)` of a proof.
fn parse_proof<'a>(text: &'a str, members: Option<WireProof<'a>>) -> Result<(PublicKey, [u8; 64], Hash), RecordError> {
    let proof = match members {
        Some(proof) => proof,
        None => serde_json::from_str(text).map_err(structure_error)?,
    };
    let fixed = proof.kind == "DataIntegrityProof"
        && proof.cryptosuite == "eddsa-jcs-2022"
        && proof.proof_purpose == "assertionMethod";
    let (did, fragment) = proof.verification_method.split_once('#').ok_or(RecordError::Proof)?;
    if !fixed || did.strip_prefix("did:key:") != Some(fragment) {
        return Err(RecordError::Proof);
    }
    let key = did.parse().map_err(|_| RecordError::Proof)?;
    let coded = proof.proof_value.strip_prefix('z').ok_or(RecordError::Proof)?;
    let signature = base58::decode(coded).ok_or(RecordError::Proof)?;
    let value = subslice_range(text, proof.proof_value).ok_or(RecordError::Proof)?;
    // Widen the range to include the quotes.
    let value = value.start - 1..value.end + 1;
    let (before, after) = split_around_key(text, PROOF_VALUE_KEY, &value).ok_or(RecordError::Proof)?;
    let options = OPTIONS_HASHES.with_borrow_mut(|hashes| {
        if hashes.len() >= MAX_CACHED_KEYS {
            hashes.clear();
        }
        *hashes
            .entry(key)
            .or_insert_with(|| Hash::of_parts(&[before.as_bytes(), after.as_bytes()]))
    });
    Ok((key, signature, options))
}

thread_local! {
    /// Cache of `H(P)`. Apart from the signature, a well-formed proof's text depends only on its key.
    static OPTIONS_HASHES: RefCell<BTreeMap<PublicKey, Hash>> = const { RefCell::new(BTreeMap::new()) };
}

/// A failed batch is bisected down to this size, then verified one by one.
const MIN_BATCH_SIZE: usize = 64;

/// Verifies all signatures, with the same result per record as [`Record::verify_signature`]: under ZIP-215 batch and
/// single verification agree. A failed batch is bisected. `rng` MUST be unpredictable to the authors, or they could
/// make two bad signatures cancel out.
#[must_use]
pub fn verify_batch(records: &[Record], rng: &mut impl CryptoRng) -> Vec<bool> {
    let mut batch = ed25519_zebra::batch::Verifier::new();
    for record in records {
        let key = ed25519_zebra::VerificationKeyBytes::from(*record.0.key.as_bytes());
        let signature = ed25519_zebra::Signature::from_bytes(&record.0.signature);
        batch.queue((key, signature, &record.0.signed[..]));
    }
    match batch.verify(&mut *rng) {
        Ok(()) => vec![true; records.len()],
        Err(_) if records.len() <= MIN_BATCH_SIZE => {
            let verdicts = records.iter().map(|record| record.verify_signature().is_ok());
            verdicts.collect()
        }
        Err(_) => {
            let (one, other) = records.split_at(records.len() / 2);
            let mut verdicts = verify_batch(one, rng);
            verdicts.extend(verify_batch(other, rng));
            verdicts
        }
    }
}
