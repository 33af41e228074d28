//! Signed votes and proposals, and proofs of double voting (section 6 of `docs/protocol.md`).

use serde::{Deserialize, Deserializer, Serialize};

use crate::block::{DocumentError, parse_document};
use crate::commit::{precommit_bytes, round};
use crate::hash::Hash;
use crate::keys::{PublicKey, verify_zip215};
use crate::text::positive;

/// The two votes of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum VoteKind {
    /// The block is valid; a nil prevote means that no valid block arrived in time.
    Prevote,
    /// A quorum of prevotes was seen.
    Precommit,
}

/// The bytes a validator signs to vote for a block, or for nil.
#[must_use]
pub fn vote_bytes(kind: VoteKind, network: &Hash, height: u64, round: u32, block: Option<&Hash>) -> Vec<u8> {
    if let (VoteKind::Precommit, Some(block)) = (kind, block) {
        return precommit_bytes(network, height, round, block);
    }
    let domain = match kind {
        VoteKind::Prevote => "sealroad-prevote.1",
        VoteKind::Precommit => "sealroad-precommit.1",
    };
    let block = block.map_or_else(|| "null".to_owned(), |block| format!("\"{block}\""));
    format!(r#"{{"block":{block},"domain":"{domain}","height":{height},"network":"{network}","round":{round}}}"#)
        .into_bytes()
}

/// The bytes a validator signs to propose a block. `proof_round` is the round of the prevotes that justify it, if any.
#[must_use]
pub fn proposal_bytes(network: &Hash, height: u64, round: u32, block: &Hash, proof_round: Option<u32>) -> Vec<u8> {
    let proof_round = proof_round.map_or_else(|| "null".to_owned(), |round| round.to_string());
    format!(
        concat!(
            r#"{{"block":"{}","domain":"sealroad-proposal.1","height":{},"#,
            r#""network":"{}","proof_round":{},"round":{}}}"#
        ),
        block, height, network, proof_round, round
    )
    .into_bytes()
}

/// A prevote or precommit with its signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignedVote {
    /// BlockId, or `None` for a nil vote.
    #[serde(deserialize_with = "Option::deserialize")]
    pub block: Option<Hash>,
    /// Block height, from 1.
    #[serde(deserialize_with = "positive")]
    pub height: u64,
    /// Vote key.
    pub key: PublicKey,
    /// Prevote or precommit.
    pub kind: VoteKind,
    /// Consensus round, 0–1,000,000.
    #[serde(deserialize_with = "round")]
    pub round: u32,
    /// Ed25519 over [`vote_bytes`].
    #[serde(with = "crate::text::hex_bytes")]
    pub signature: [u8; 64],
}

impl SignedVote {
    /// Parses a vote.
    ///
    /// # Errors
    /// If the bytes are not canonical or a member is malformed.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes, written directly because the members are fixed, ASCII and ordered.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let block = self
            .block
            .map_or_else(|| "null".to_owned(), |block| format!("\"{block}\""));
        let kind = match self.kind {
            VoteKind::Prevote => "prevote",
            VoteKind::Precommit => "precommit",
        };
        format!(
            r#"{{"block":{block},"height":{},"key":"{}","kind":"{kind}","round":{},"signature":"{}"}}"#,
            self.height,
            self.key,
            self.round,
            hex::encode(self.signature)
        )
        .into_bytes()
    }

    /// The bytes that the signature covers in this network.
    #[must_use]
    pub fn signed_bytes(&self, network: &Hash) -> Vec<u8> {
        vote_bytes(self.kind, network, self.height, self.round, self.block.as_ref())
    }

    /// Whether the signature is valid in this network (ZIP-215).
    #[must_use]
    pub fn verify(&self, network: &Hash) -> bool {
        verify_zip215(&self.key, &self.signed_bytes(network), &self.signature)
    }
}

/// A proposal with its signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "WireProposal")]
pub struct SignedProposal {
    /// BlockId.
    pub block: Hash,
    /// Block height, from 1.
    pub height: u64,
    /// Vote key of the proposer.
    pub key: PublicKey,
    /// Round of the prevotes that justify the proposal, if any; below `round`.
    pub proof_round: Option<u32>,
    /// Consensus round, 0–1,000,000.
    pub round: u32,
    /// Ed25519 over [`proposal_bytes`].
    #[serde(with = "crate::text::hex_bytes")]
    pub signature: [u8; 64],
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WireProposal {
    block: Hash,
    #[serde(deserialize_with = "positive")]
    height: u64,
    key: PublicKey,
    #[serde(deserialize_with = "Option::deserialize")]
    proof_round: Option<u32>,
    #[serde(deserialize_with = "round")]
    round: u32,
    #[serde(with = "crate::text::hex_bytes")]
    signature: [u8; 64],
}

impl TryFrom<WireProposal> for SignedProposal {
    type Error = &'static str;

    fn try_from(wire: WireProposal) -> Result<Self, Self::Error> {
        if wire.proof_round.is_some_and(|proof| proof >= wire.round) {
            return Err("a proof round that is not below the round");
        }
        Ok(Self {
            block: wire.block,
            height: wire.height,
            key: wire.key,
            proof_round: wire.proof_round,
            round: wire.round,
            signature: wire.signature,
        })
    }
}

impl SignedProposal {
    /// Parses a proposal.
    ///
    /// # Errors
    /// If the bytes are not canonical or a member is malformed.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes, written directly because the members are fixed, ASCII and ordered.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let proof_round = self
            .proof_round
            .map_or_else(|| "null".to_owned(), |round| round.to_string());
        format!(
            r#"{{"block":"{}","height":{},"key":"{}","proof_round":{proof_round},"round":{},"signature":"{}"}}"#,
            self.block,
            self.height,
            self.key,
            self.round,
            hex::encode(self.signature)
        )
        .into_bytes()
    }

    /// The bytes that the signature covers in this network.
    #[must_use]
    pub fn signed_bytes(&self, network: &Hash) -> Vec<u8> {
        proposal_bytes(network, self.height, self.round, &self.block, self.proof_round)
    }

    /// Whether the signature is valid in this network (ZIP-215).
    #[must_use]
    pub fn verify(&self, network: &Hash) -> bool {
        verify_zip215(&self.key, &self.signed_bytes(network), &self.signature)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-double-vote.1")]
    One,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WirePair<T> {
    first: T,
    form: FormatTag,
    second: T,
}

/// Proof of equivocation: two conflicting messages signed by one key for the same height and round. `first` has the
/// smaller signed bytes, so that each double vote has exactly one document:
/// `{"first":…,"form":"sealroad-double-vote.1","second":…}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DoubleVote {
    /// Two prevotes or two precommits.
    Votes {
        /// The vote with the smaller signed bytes.
        first: SignedVote,
        /// The conflicting vote.
        second: SignedVote,
    },
    /// Two proposals.
    Proposals {
        /// The proposal with the smaller signed bytes.
        first: SignedProposal,
        /// The conflicting proposal.
        second: SignedProposal,
    },
}

/// Why two signed messages do not prove a double vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DoubleVoteError {
    /// The keys differ.
    #[error("they are of two keys")]
    TwoKeys,
    /// The heights differ.
    #[error("they are of two heights")]
    TwoHeights,
    /// The rounds differ.
    #[error("they are of two rounds")]
    TwoRounds,
    /// One is a prevote, the other a precommit.
    #[error("one is a prevote, the other a precommit")]
    TwoKinds,
    /// The signed bytes are identical.
    #[error("both say the same")]
    SameBytes,
    /// The first message does not have the smaller signed bytes.
    #[error("the first is not the lesser")]
    Order,
    /// A signature does not verify in this network.
    #[error("a signature does not verify")]
    BadSignature,
}

/// The parts of a vote or proposal that a double-vote check compares.
struct SignedParts {
    key: PublicKey,
    height: u64,
    round: u32,
    kind: Option<VoteKind>,
    signed: Vec<u8>,
    signature_valid: bool,
}

impl SignedParts {
    fn from_vote(vote: &SignedVote, network: &Hash) -> Self {
        Self {
            key: vote.key,
            height: vote.height,
            round: vote.round,
            kind: Some(vote.kind),
            signed: vote.signed_bytes(network),
            signature_valid: vote.verify(network),
        }
    }

    fn from_proposal(proposal: &SignedProposal, network: &Hash) -> Self {
        Self {
            key: proposal.key,
            height: proposal.height,
            round: proposal.round,
            kind: None,
            signed: proposal.signed_bytes(network),
            signature_valid: proposal.verify(network),
        }
    }
}

impl DoubleVote {
    /// Orders two votes into a proof, without checking it; see [`DoubleVote::verify`].
    #[must_use]
    pub fn of_votes(one: SignedVote, other: SignedVote) -> Self {
        // The order does not depend on the network id, which is the same in both, so any id will do.
        let none = Hash([0; 32]);
        if one.signed_bytes(&none) <= other.signed_bytes(&none) {
            Self::Votes {
                first: one,
                second: other,
            }
        } else {
            Self::Votes {
                first: other,
                second: one,
            }
        }
    }

    /// Orders two proposals into a proof, without checking it; see [`DoubleVote::verify`].
    #[must_use]
    pub fn of_proposals(one: SignedProposal, other: SignedProposal) -> Self {
        let none = Hash([0; 32]);
        if one.signed_bytes(&none) <= other.signed_bytes(&none) {
            Self::Proposals {
                first: one,
                second: other,
            }
        } else {
            Self::Proposals {
                first: other,
                second: one,
            }
        }
    }

    /// Parses the proof.
    ///
    /// # Errors
    /// If the bytes are not canonical or a member is malformed.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let (first, second) = match self {
            Self::Votes { first, second } => (first.to_bytes(), second.to_bytes()),
            Self::Proposals { first, second } => (first.to_bytes(), second.to_bytes()),
        };
        let middle: &[u8] = br#","form":"sealroad-double-vote.1","second":"#;
        [&br#"{"first":"#[..], &first, middle, &second, b"}"].concat()
    }

    /// The key that equivocated.
    #[must_use]
    pub const fn key(&self) -> &PublicKey {
        match self {
            Self::Votes { first, .. } => &first.key,
            Self::Proposals { first, .. } => &first.key,
        }
    }

    /// The height of the equivocation.
    #[must_use]
    pub const fn height(&self) -> u64 {
        match self {
            Self::Votes { first, .. } => first.height,
            Self::Proposals { first, .. } => first.height,
        }
    }

    /// The round of the equivocation.
    #[must_use]
    pub const fn round(&self) -> u32 {
        match self {
            Self::Votes { first, .. } => first.round,
            Self::Proposals { first, .. } => first.round,
        }
    }

    /// Verifies that the key's holder equivocated in this network.
    ///
    /// # Errors
    /// The first check that fails.
    pub fn verify(&self, network: &Hash) -> Result<(), DoubleVoteError> {
        let (first, second) = match self {
            Self::Votes { first, second } => (
                SignedParts::from_vote(first, network),
                SignedParts::from_vote(second, network),
            ),
            Self::Proposals { first, second } => (
                SignedParts::from_proposal(first, network),
                SignedParts::from_proposal(second, network),
            ),
        };
        let ensure = |good: bool, error| if good { Ok(()) } else { Err(error) };
        ensure(first.key == second.key, DoubleVoteError::TwoKeys)?;
        ensure(first.height == second.height, DoubleVoteError::TwoHeights)?;
        ensure(first.round == second.round, DoubleVoteError::TwoRounds)?;
        ensure(first.kind == second.kind, DoubleVoteError::TwoKinds)?;
        ensure(first.signed != second.signed, DoubleVoteError::SameBytes)?;
        ensure(first.signed < second.signed, DoubleVoteError::Order)?;
        ensure(
            first.signature_valid && second.signature_valid,
            DoubleVoteError::BadSignature,
        )
    }
}

impl Serialize for DoubleVote {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let form = FormatTag::One;
        match self {
            Self::Votes { first, second } => WirePair { first, form, second }.serialize(serializer),
            Self::Proposals { first, second } => WirePair { first, form, second }.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for DoubleVote {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        /// Distinguished by their members: only a vote has `kind`, only a proposal `proof_round`.
        #[derive(Deserialize)]
        #[serde(untagged)]
        enum WireDoubleVote {
            Votes(WirePair<SignedVote>),
            Proposals(WirePair<SignedProposal>),
        }
        Ok(match WireDoubleVote::deserialize(deserializer)? {
            WireDoubleVote::Votes(WirePair { first, second, .. }) => Self::Votes { first, second },
            WireDoubleVote::Proposals(WirePair { first, second, .. }) => Self::Proposals { first, second },
        })
    }
}
