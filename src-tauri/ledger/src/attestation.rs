//! The attestation, with which validators vouch for a statement that they computed from states which its reader may not
//! see (section 25 of `docs/protocol.md`).

use serde::{Deserialize, Serialize};

use crate::block::Header;
use crate::commit::{CommitError, CommitSignature};
use crate::hash::Hash;
use crate::keys::{SecretKey, verify_zip215};
use crate::text::is_strictly_ascending;
use crate::validators::ValidatorSet;

/// Validators' signatures on a statement. Each says that the statement was true at the named block or a later one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Attestation {
    /// BlockId.
    pub block: Hash,
    /// At least one, sorted by key.
    #[serde(deserialize_with = "crate::commit::signatures")]
    pub signatures: Vec<CommitSignature>,
}

/// The signing domain of an attestation. A signature in one is worthless in another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Domain(pub(crate) &'static str);

impl Domain {
    /// That of evidence and credit reports.
    pub const EVIDENCE: Self = Self("sealroad-attestation.1");

    pub(crate) fn message(self, network: &Hash, block: &Hash, statement: &Hash) -> Vec<u8> {
        let domain = self.0;
        format!(r#"{{"block":"{block}","domain":"{domain}","network":"{network}","statement":"{statement}"}}"#)
            .into_bytes()
    }

    /// One validator's signature on a statement.
    #[must_use]
    pub fn sign(self, vote_key: &SecretKey, header: &Header, statement: &Hash) -> CommitSignature {
        CommitSignature {
            key: vote_key.public(),
            signature: vote_key.sign(&self.message(&header.network, &header.id(), statement)),
        }
    }
}

/// The bytes that a validator signs to attest the statement with this hash, in [`Domain::EVIDENCE`].
#[must_use]
pub fn attestation_bytes(network: &Hash, block: &Hash, statement: &Hash) -> Vec<u8> {
    Domain::EVIDENCE.message(network, block, statement)
}

/// One validator's signature on a statement, in [`Domain::EVIDENCE`].
#[must_use]
pub fn attest(vote_key: &SecretKey, header: &Header, statement: &Hash) -> CommitSignature {
    Domain::EVIDENCE.sign(vote_key, header, statement)
}

impl Attestation {
    /// Verifies every signature under the set of `header` and returns the signers' weight. The kind of statement
    /// determines how much is enough.
    ///
    /// # Errors
    /// The first failed check.
    pub fn weight(&self, header: &Header, set: &ValidatorSet, statement: &Hash) -> Result<u64, CommitError> {
        self.weight_in(Domain::EVIDENCE, header, set, statement)
    }

    /// As [`Attestation::weight`], for signatures in any domain.
    ///
    /// # Errors
    /// The first failed check.
    pub fn weight_in(
        &self,
        domain: Domain,
        header: &Header,
        set: &ValidatorSet,
        statement: &Hash,
    ) -> Result<u64, CommitError> {
        let ensure = |good: bool, error| if good { Ok(()) } else { Err(error) };
        ensure(self.block == header.id(), CommitError::WrongBlock)?;
        ensure(set.hash() == header.validators, CommitError::WrongSet)?;
        let keys = self.signatures.iter().map(|one| one.key);
        ensure(is_strictly_ascending(keys), CommitError::SignerTwice)?;
        let message = domain.message(&header.network, &self.block, statement);
        let mut weight = 0;
        for one in &self.signatures {
            weight += set.get(&one.key).ok_or(CommitError::UnknownKey)?.weight;
            let is_signed = verify_zip215(&one.key, &message, &one.signature);
            ensure(is_signed, CommitError::BadSignature)?;
        }
        Ok(weight)
    }
}
