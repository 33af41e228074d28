//! The request and response of `POST /v1/attest`.

use crate::runtime::credit_reports::CreditQuestion;
use ledger::attestation::Domain;
use ledger::commit::CommitSignature;
use ledger::credit_proof::{self, Blinding, ScoreRole};
use ledger::disclosure::Audience;
use ledger::light::Certified;
use ledger::{Hash, Party, Subject, Validator, ValidatorSet};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// Subjects in one [`Question::Hashes`].
pub const MAX_HASHED_SUBJECTS: usize = 64;

/// What validators are asked to compute and sign.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Question {
    /// The statement of evidence for an audience.
    Disclosure {
        /// The subject.
        about: Subject,
        /// Whom it is for.
        audience: Audience,
    },
    /// The hashes of several such statements.
    Hashes {
        /// Whom they are for.
        audience: Audience,
        /// At most 64.
        subjects: Vec<Subject>,
    },
    /// A credit report.
    Credit(CreditQuestion),
    /// The opinions of a party or a listing, or the totals of a group order.
    Market(Subject),
    /// A commitment to a credit score.
    Score(ScoreQuestion),
}

/// What a firm sends to have its score committed to. It shows neither the verifier nor the threshold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScoreQuestion {
    /// The salted hash of verifier, purpose and challenge.
    pub binding: Hash,
    /// The commitment's blinding factor.
    pub blinding: Blinding,
    pub firm: Party,
    /// Which of its scores.
    pub role: ScoreRole,
}

impl Question {
    /// Whether signers of this weight settle it.
    pub(super) fn is_settled_by(&self, weight: u64, set: &ValidatorSet) -> bool {
        match self {
            Self::Disclosure { .. } => set.is_quorum(weight),
            Self::Hashes { .. } | Self::Credit(_) | Self::Market(_) | Self::Score(_) => set.includes_honest(weight),
        }
    }

    /// Whether a validator's signature helps to settle it. A firm's own validators are used for its score only if the
    /// others could never suffice; the proof is then self-attested.
    pub(super) fn counts(&self, signer: &Validator, set: &ValidatorSet) -> bool {
        match self {
            Self::Score(ScoreQuestion { firm, .. }) if signer.party == *firm => {
                !set.includes_honest(credit_proof::independent_weight(set, firm))
            }
            _ => true,
        }
    }

    /// The domain in which the answer is signed.
    pub(super) const fn domain(&self) -> Domain {
        match self {
            Self::Score(_) => credit_proof::DOMAIN,
            _ => Domain::EVIDENCE,
        }
    }
}

/// A question about the ledger at a block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AttestRequest {
    /// Height of the block that the signature is to name.
    pub height: u64,
    pub question: Question,
}

impl AttestRequest {
    /// Parses a request; `None` if it is malformed or too long.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let request: Self = serde_json::from_slice(bytes).ok()?;
        let is_long =
            matches!(&request.question, Question::Hashes { subjects, .. } if subjects.len() > MAX_HASHED_SUBJECTS);
        (!is_long).then_some(request)
    }
}

/// A validator's answer.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum AttestResponse {
    /// Its statement.
    Signed {
        /// For [`Question::Disclosure`], the file with only this signature; for [`Question::Score`], the proved block.
        file: Option<Box<RawValue>>,
        /// Its signature at the requested block.
        signature: CommitSignature,
        /// The statement's canonical bytes.
        statement: Box<RawValue>,
    },
    /// It cannot sign at the requested block; this is its newest.
    Moved(Box<Certified>),
}

impl AttestResponse {
    /// Parses a response without verifying it.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        serde_json::from_slice(bytes).ok()
    }
}

/// The statement that answers [`Question::Hashes`].
#[derive(Serialize, Deserialize)]
pub(super) struct HashesStatement {
    pub(super) audience: Audience,
    pub(super) form: String,
    pub(super) hashes: Vec<Option<Hash>>,
    pub(super) subjects: Vec<Subject>,
}
