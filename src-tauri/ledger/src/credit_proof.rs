//! The credit proof, with which a firm shows one verifier that its score is at least a threshold without showing the
//! score: its types, parser and writer (section 38 of `docs/protocol.md`).

use std::collections::BTreeMap;

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::attestation::{Attestation, Domain};
use crate::block::{DocumentError, Header};
use crate::canonical::{self, CanonicalError};
use crate::commit::CommitCertificate;
use crate::hash::Hash;
use crate::ids::{Party, Time};
use crate::limits::{CREDIT_PROOF_BYTES, CREDIT_PROOF_MILLIS, CREDIT_PROOF_TEXT, DEPTH, MAX_SCORE};
use crate::set_change::SetChange;
use crate::text::is_strictly_ascending;
use crate::validators::{Genesis, ValidatorSet};

mod check;
mod range;
pub use check::{Expectation, Refusal};
pub use range::{Blinding, ScoreCommitment};

/// The domain in which validators sign a [`ScoreStatement`].
pub const DOMAIN: Domain = Domain("sealroad-credit-proof.1");

/// Which of a firm's scores is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ScoreRole {
    /// That of the role with faults, else the better one. The proof does not show which role that is.
    Overall,
    /// As a seller.
    Seller,
    /// As a buyer.
    Buyer,
}

/// For whom and for what a proof is made. Validators see only its hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Binding {
    /// A text that the verifier chose for this occasion; may be empty.
    pub challenge: String,
    /// What the proof is for.
    pub purpose: String,
    /// Random, so that the other members cannot be guessed from the hash.
    pub salt: Hash,
    /// The verifier's did:key, or a name that both sides use for it.
    pub verifier: String,
}

impl Binding {
    /// The hash that validators sign.
    ///
    /// # Errors
    /// If a text has no canonical form.
    pub fn hash(&self) -> Result<Hash, CanonicalError> {
        Ok(Hash::of_parts(&[
            b"sealroad-credit-binding.1\0",
            &canonical::to_bytes(self)?,
        ]))
    }

    fn is_within_limits(&self) -> bool {
        let fits = |text: &String, least: usize| (least..=CREDIT_PROOF_TEXT).contains(&text.chars().count());
        fits(&self.challenge, 0) && fits(&self.purpose, 1) && fits(&self.verifier, 1)
    }
}

/// What validators sign: that a commitment hides a firm's score as of the block that their signatures name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScoreStatement {
    /// The hash of the [`Binding`].
    pub binding: Hash,
    /// The commitment to the score.
    pub commitment: ScoreCommitment,
    /// The firm.
    pub firm: Party,
    /// The name of the scoring model.
    pub model: String,
    /// The firm's public name by language, which it chose itself; empty if it is unlisted.
    pub name: BTreeMap<String, String>,
    /// Which score.
    pub role: ScoreRole,
}

/// A block with all that proves it from the genesis.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProvedBlock {
    /// The commit certificate of `head`.
    pub commit: CommitCertificate,
    /// The genesis document.
    pub genesis: Genesis,
    /// The header.
    pub head: Header,
    /// Every change of the validator set below it, sorted by height.
    pub sets: Vec<SetChange>,
}

impl ProvedBlock {
    /// The validators of a height, according to `sets`.
    #[must_use]
    pub fn validators(&self, height: u64) -> &ValidatorSet {
        let change = self.sets.iter().rfind(|change| change.header.height < height);
        change.map_or(self.genesis.validators(), |change| &change.validators)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-credit-proof.1")]
    One,
}

/// The contents of a credit proof file. Only [`CreditProof::check`] establishes that it holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreditProof {
    /// The threshold.
    pub at_least: u16,
    /// The validators' signatures on `statement`, in [`DOMAIN`].
    pub attestation: Attestation,
    /// For whom and for what it is.
    pub binding: Binding,
    /// The block as of which the score was computed.
    pub block: ProvedBlock,
    form: FormatTag,
    /// The range proof, whose length does not depend on the score.
    #[serde(with = "crate::text::hex_bytes")]
    pub range: [u8; range::PROOF_BYTES],
    /// What the validators signed.
    pub statement: ScoreStatement,
}

/// What a firm has from the validators before it proves a threshold.
#[derive(Clone, Debug)]
pub struct AttestedScore {
    /// Their signatures.
    pub attestation: Attestation,
    /// The block that the signatures name.
    pub block: ProvedBlock,
    /// What they signed.
    pub statement: ScoreStatement,
}

/// Why no proof can be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProveError {
    /// The score is lower than the threshold.
    #[error("the score is below the threshold")]
    BelowThreshold {
        /// The committed score.
        score: u16,
    },
    /// The statement was not made for this binding and blinding factor.
    #[error("the statement is not the requested one")]
    OtherStatement,
}

impl CreditProof {
    /// Proves that the attested score is at least `at_least`. `rng` MUST be unpredictable.
    ///
    /// # Errors
    /// See [`ProveError`].
    pub fn prove(
        attested: AttestedScore,
        binding: Binding,
        blinding: &Blinding,
        at_least: u16,
        rng: &mut impl CryptoRng,
    ) -> Result<Self, ProveError> {
        let is_bound = binding.hash() == Ok(attested.statement.binding);
        let score = attested.statement.commitment.open(blinding).filter(|_| is_bound);
        let score = score.ok_or(ProveError::OtherStatement)?;
        if score < at_least {
            return Err(ProveError::BelowThreshold { score });
        }
        let mut proof = Self {
            at_least,
            attestation: attested.attestation,
            binding,
            block: attested.block,
            form: FormatTag::One,
            range: [0; range::PROOF_BYTES],
            statement: attested.statement,
        };
        let range = proof.claim().and_then(|claim| claim.prove(score, blinding, rng));
        proof.range = range.ok_or(ProveError::OtherStatement)?;
        Ok(proof)
    }

    /// Parses a file without verifying it.
    ///
    /// # Errors
    /// If the bytes are above 4 MiB, not canonical or not of the form of section 38.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        if bytes.len() > CREDIT_PROOF_BYTES {
            return Err(DocumentError::TooLong(bytes.len()));
        }
        let proof: Self = crate::block::parse_document(bytes)?;
        let sets = &proof.block.sets;
        let is_well_formed = proof.at_least <= MAX_SCORE
            && proof.binding.is_within_limits()
            && is_strictly_ascending(sets.iter().map(|change| change.header.height))
            && sets.iter().all(SetChange::changes)
            // Serde accepts some alternative encodings that other implementations reject.
            && proof.to_bytes()? == bytes;
        let malformed = || DocumentError::Structure("a member is not of its form".to_owned());
        is_well_formed.then_some(proof).ok_or_else(malformed)
    }

    /// The canonical bytes of the file.
    ///
    /// # Errors
    /// If a text has no canonical form.
    pub fn to_bytes(&self) -> Result<Vec<u8>, CanonicalError> {
        canonical::to_bytes_within(self, DEPTH)
    }

    /// The last moment at which it holds.
    #[must_use]
    pub const fn valid_until(&self) -> Time {
        self.block.head.time.plus_millis(CREDIT_PROOF_MILLIS)
    }

    fn statement_hash(&self) -> Option<Hash> {
        Some(Hash::of(&canonical::to_bytes(&self.statement).ok()?))
    }

    /// What the range proof is about. The signed message covers network, block and statement, and so the binding.
    fn claim(&self) -> Option<range::Claim> {
        let head = &self.block.head;
        Some(range::Claim {
            at_least: self.at_least,
            commitment: self.statement.commitment,
            context: DOMAIN.message(&head.network, &head.id(), &self.statement_hash()?),
        })
    }
}

/// The weight of the validators of `set` that `firm` does not operate.
#[must_use]
pub fn independent_weight(set: &ValidatorSet, firm: &Party) -> u64 {
    let others = set.validators().iter().filter(|validator| validator.party != *firm);
    others.map(|validator| validator.weight).sum()
}
