//! Builds a signed record from an unsigned draft.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::{Record, RecordError};
use crate::canonical;
use crate::commitment::Commitment;
use crate::hash::Hash;
use crate::ids::{Kind, Party, Subject, Time};
use crate::keys::{PublicKey, SecretKey};

/// Its scalar is above the group order, and no signature has a longer text.
const NO_SIGNATURE: [u8; 64] = [u8::MAX; 64];
const BODY_START: &[u8] = br#"{"body":"#;
const READS_KEY: &[u8] = br#""reads":["#;
/// The canonical text of a proof before its value.
const PROOF_START: &str = r#"{"cryptosuite":"eddsa-jcs-2022","proofPurpose":"assertionMethod","#;

/// The content of a record before signing. Lists need not be sorted; [`RecordDraft::sign`] sorts them.
#[derive(Clone, Debug)]
pub struct RecordDraft {
    /// The network it is for.
    pub network: Hash,
    /// System, kind and form number.
    pub kind: Kind,
    /// The author.
    pub party: Party,
    /// The subjects that it writes: 1–64.
    pub subjects: Vec<Subject>,
    /// The subjects that it reads without changing them: 0–64, none of `subjects`.
    pub reads: Vec<Subject>,
    /// For exclusive subjects among `subjects` the turn its author saw.
    pub seen: BTreeMap<Subject, u64>,
    /// RecordIds it answers, accepts or corrects: 0–64.
    pub refers: Vec<Hash>,
    /// The claimed time, from the author's clock.
    pub claimed: Time,
    /// Last witnessed time at which it may enter a block; at most 30 days after `claimed`.
    pub until: Time,
    /// 16 random bytes, drawn by the caller.
    pub nonce: [u8; 16],
    /// The kind's own fields: an object.
    pub body: Value,
    /// Commitments to private fields: 0–32; the member is left out when there are none.
    pub commits: Vec<Commitment>,
}

/// A record without its proof.
#[derive(Serialize)]
struct Unsigned<'a> {
    body: &'a Value,
    claimed: Time,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    commits: &'a [Commitment],
    kind: &'a Kind,
    network: Hash,
    nonce: String,
    party: Party,
    reads: &'a [Subject],
    refers: &'a [Hash],
    seen: &'a BTreeMap<Subject, u64>,
    subjects: &'a [Subject],
    until: Time,
}

impl RecordDraft {
    /// Signs the draft and parses the result, so that every verifier accepts the returned record.
    ///
    /// # Errors
    /// If the draft breaks a rule of section 1 or 3.
    pub fn sign(self, key: &SecretKey) -> Result<Record, RecordError> {
        self.with_proof(key.public(), None, Some(key))
    }

    /// Like [`RecordDraft::sign`], with a body that is canonical text already. The member `body` is ignored.
    ///
    /// # Errors
    /// As [`RecordDraft::sign`].
    pub fn sign_with_body(mut self, body: &str, key: &SecretKey) -> Result<Record, RecordError> {
        self.body = Value::Null;
        self.with_proof(key.public(), Some(body), Some(key))
    }

    /// The record that `key` would sign, with a signature that never verifies. It serves to ask the rules in advance.
    ///
    /// # Errors
    /// As [`RecordDraft::sign`].
    pub fn for_dry_run(self, key: PublicKey) -> Result<Record, RecordError> {
        self.with_proof(key, None, None)
    }

    fn with_proof(
        mut self,
        key: PublicKey,
        body: Option<&str>,
        secret: Option<&SecretKey>,
    ) -> Result<Record, RecordError> {
        self.subjects.sort();
        self.reads.sort();
        self.refers.sort();
        self.commits.sort_by(|a, b| a.name.cmp(&b.name));
        let mut record = canonical::to_bytes(&Unsigned {
            body: &self.body,
            claimed: self.claimed,
            commits: &self.commits,
            kind: &self.kind,
            network: self.network,
            nonce: hex::encode(self.nonce),
            party: self.party,
            reads: &self.reads,
            refers: &self.refers,
            seen: &self.seen,
            subjects: &self.subjects,
            until: self.until,
        })?;
        if let Some(body) = body {
            record = [BODY_START, body.as_bytes(), &record[BODY_START.len() + "null".len()..]].concat();
        }
        let name = key.multibase();
        let end = format!(r#""type":"DataIntegrityProof","verificationMethod":"did:key:{name}#{name}"}}"#);
        let id = Hash::of(&record);
        let signature = secret.map_or(NO_SIGNATURE, |secret| {
            let options = Hash::of_parts(&[PROOF_START.as_bytes(), end.as_bytes()]);
            secret.sign([options.0, id.0].as_flattened())
        });
        let mut member = [super::PROOF_KEY, PROOF_START, super::PROOF_VALUE_KEY, "\"z"].concat();
        crate::base58::encode(&signature, &mut member);
        member.extend(["\",", &end, ","]);
        // The proof goes before `reads`. Only ids, numbers and a time follow that member, so its key is the last match.
        let next = record.windows(READS_KEY.len()).rposition(|text| text == READS_KEY);
        let next = next.ok_or(RecordError::Proof)?;
        record.splice(next..next, member.into_bytes());
        Record::parse_with(&record, Some(id), secret.is_some())
    }
}
