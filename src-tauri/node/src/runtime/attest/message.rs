//! The request and response of `POST /v1/attest`.

use crate::runtime::credit_reports::CreditQuestion;
use ledger::commit::CommitSignature;
use ledger::disclosure::Audience;
use ledger::light::Certified;
use ledger::{Hash, Subject, ValidatorSet};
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
}

impl Question {
    /// Whether signers of this weight settle it.
    pub(super) fn is_settled_by(&self, weight: u64, set: &ValidatorSet) -> bool {
        match self {
            Self::Disclosure { .. } => set.is_quorum(weight),
            Self::Market(_) => includes_honest(weight, set),
            Self::Hashes { .. } | Self::Credit(_) => includes_honest(weight, set),
        }
    }
}

/// Whether validators of this weight include an honest one: more than one third.
pub(super) fn includes_honest(weight: u64, set: &ValidatorSet) -> bool {
    3 * weight > set.weight()
}

/// A question about the ledger at a block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AttestRequest {
    /// Height of the block that the signature is to name.
    pub height: u64,
    /// The question.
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
        /// For [`Question::Disclosure`], the file with only this signature.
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
