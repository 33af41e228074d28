//! Defines the consensus messages between validators and the write-ahead log entries, with conversions to and from
//! Malachite's types.

use crate::context::{Address, Block, Height, Proposal, Tendermint, Vote};
use ledger::limits::VALIDATORS;
use ledger::vote::{SignedProposal, SignedVote, VoteKind};
use ledger::{Hash, Header, PublicKey};
use malachite::{Input as EngineInput, ProposedValue};
use malachite_types::{
    self as engine, NilOrVal, PolkaCertificate, PolkaSignature, Round, RoundCertificate, RoundCertificateType,
    RoundSignature, Timeout, TimeoutKind, Validity, ValueOrigin, VoteType,
};
use serde::{Deserialize, Serialize};

/// A message between validators. All signatures in it are by vote keys (section 6 of `docs/protocol.md`); certificates
/// are collections of such votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Message {
    /// A header is proposed.
    Proposal(Box<ProposedHeader>),
    Vote(SignedVote),
    /// Two thirds of the prevotes for a block, which justify proposing it again later.
    Polka(Polka),
    /// Votes that move a lagging validator to a later round.
    Round(RoundVotes),
}

/// A proposal with the header it names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProposedHeader {
    pub header: Header,
    /// The signed proposal; its block is the header's id.
    pub proposal: SignedProposal,
}

/// Two thirds of the prevotes for a block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Polka {
    pub height: u64,
    /// Round of the prevotes.
    pub round: u32,
    /// BlockId.
    pub block: Hash,
    /// At most one for each validator.
    pub signatures: Vec<PolkaVote>,
}

/// A prevote within a [`Polka`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PolkaVote {
    pub key: PublicKey,
    /// Ed25519 over the prevote.
    #[serde(with = "signature")]
    pub signature: [u8; 64],
}

/// Votes of one round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoundVotes {
    pub height: u64,
    pub round: u32,
    /// If set, more than a third of votes of any kind; otherwise more than two thirds of precommits.
    pub skip: bool,
    pub votes: Vec<SignedVote>,
}

/// A write-ahead log entry. It must be on disk before anything that depends on it leaves the process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum WalEntry {
    /// A vote, ours or another's.
    Vote(SignedVote),
    /// A proposal, ours or another's.
    Proposal(Box<ProposedHeader>),
    Polka(Polka),
    /// The result of validating a block.
    #[serde(rename = "judged")]
    Validated {
        header: Box<Header>,
        /// Round of its proposal.
        round: u32,
        /// Round of the prevotes that the proposal claimed.
        proof_round: Option<u32>,
        /// The proposer's vote key.
        proposer: PublicKey,
        /// Whether the block is valid.
        good: bool,
    },
    /// A step timed out.
    Elapsed {
        step: Step,
        round: u32,
    },
}

/// The consensus step that a timer belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    /// Waiting for the proposal.
    Propose,
    /// Waiting for prevotes.
    Prevote,
    /// Waiting for precommits.
    Precommit,
    /// Waiting to rebroadcast our votes.
    Again,
}

impl Step {
    pub(crate) fn from_timeout_kind(kind: TimeoutKind) -> Option<Self> {
        match kind {
            TimeoutKind::Propose => Some(Self::Propose),
            TimeoutKind::Prevote => Some(Self::Prevote),
            TimeoutKind::Precommit => Some(Self::Precommit),
            TimeoutKind::Rebroadcast => Some(Self::Again),
            // We set no target time for a height.
            TimeoutKind::FinalizeHeight(_) => None,
        }
    }

    pub(crate) const fn to_timeout(self, round: u32) -> Timeout {
        let kind = match self {
            Self::Propose => TimeoutKind::Propose,
            Self::Prevote => TimeoutKind::Prevote,
            Self::Precommit => TimeoutKind::Precommit,
            Self::Again => TimeoutKind::Rebroadcast,
        };
        Timeout::new(Round::new(round), kind)
    }
}

impl Message {
    /// The height that the message belongs to.
    #[must_use]
    pub const fn height(&self) -> u64 {
        match self {
            Self::Proposal(proposed) => proposed.proposal.height,
            Self::Vote(vote) => vote.height,
            Self::Polka(polka) => polka.height,
            Self::Round(votes) => votes.height,
        }
    }

    /// Returns whether its parts are consistent and it holds no more votes than there can be validators. The engine
    /// verifies signatures.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        match self {
            Self::Proposal(proposed) => {
                proposed.proposal.block == proposed.header.id() && proposed.proposal.height == proposed.header.height
            }
            Self::Vote(_) => true,
            Self::Polka(polka) => polka.signatures.len() <= VALIDATORS,
            // A validator may have a prevote and a precommit in it.
            Self::Round(round) => {
                round.votes.len() <= 2 * VALIDATORS
                    && round
                        .votes
                        .iter()
                        .all(|vote| vote.height == round.height && vote.round == round.round)
            }
        }
    }

    pub(crate) fn into_input(self) -> EngineInput<Tendermint> {
        match self {
            Self::Proposal(proposed) => EngineInput::Proposal(proposal_to_engine(*proposed)),
            Self::Vote(vote) => EngineInput::Vote(vote_to_engine(&vote)),
            Self::Polka(polka) => EngineInput::PolkaCertificate(polka_to_engine(polka)),
            Self::Round(votes) => EngineInput::RoundCertificate(round_to_engine(&votes)),
        }
    }
}

impl WalEntry {
    /// Converts an engine input to a log entry; `None` for inputs that the engine never logs.
    pub(crate) fn from_input(input: &EngineInput<Tendermint>) -> Option<Self> {
        match input {
            EngineInput::Vote(vote) => Some(Self::Vote(vote_from_engine(vote))),
            EngineInput::Proposal(proposal) => Some(Self::Proposal(Box::new(proposal_from_engine(proposal)))),
            EngineInput::PolkaCertificate(polka) => Some(Self::Polka(polka_from_engine(polka))),
            EngineInput::ProposedValue(value, _) => Some(Self::Validated {
                header: Box::new(value.value.header.clone()),
                round: value.round.as_u32().unwrap_or(0),
                proof_round: value.valid_round.as_u32(),
                proposer: value.proposer.0,
                good: value.validity.is_valid(),
            }),
            EngineInput::TimeoutElapsed(timeout) => Some(Self::Elapsed {
                step: Step::from_timeout_kind(timeout.kind)?,
                round: timeout.round.as_u32().unwrap_or(0),
            }),
            _ => None,
        }
    }

    pub(crate) fn into_input(self) -> EngineInput<Tendermint> {
        match self {
            Self::Vote(vote) => EngineInput::Vote(vote_to_engine(&vote)),
            Self::Proposal(proposed) => EngineInput::Proposal(proposal_to_engine(*proposed)),
            Self::Polka(polka) => EngineInput::PolkaCertificate(polka_to_engine(polka)),
            Self::Validated {
                header,
                round,
                proof_round,
                proposer,
                good,
            } => EngineInput::ProposedValue(
                validated_value(*header, round, proof_round, proposer, good),
                ValueOrigin::Consensus,
            ),
            Self::Elapsed { step, round } => EngineInput::TimeoutElapsed(step.to_timeout(round)),
        }
    }
}

/// Serialises a signature as 128 hex digits.
mod signature {
    use serde::de::Error as _;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(bytes: &[u8; 64], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&hex::encode(bytes))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<[u8; 64], D::Error> {
        let mut bytes = [0; 64];
        hex::decode_to_slice(String::deserialize(deserializer)?, &mut bytes).map_err(D::Error::custom)?;
        Ok(bytes)
    }
}

pub(crate) fn validated_value(
    header: Header,
    round: u32,
    proof_round: Option<u32>,
    proposer: PublicKey,
    good: bool,
) -> ProposedValue<Tendermint> {
    ProposedValue {
        height: Height(header.height),
        round: Round::new(round),
        valid_round: Round::from(proof_round),
        proposer: Address(proposer),
        value: Block::new(header),
        validity: Validity::from_bool(good),
    }
}

pub(crate) const fn kind_to_engine(kind: VoteKind) -> VoteType {
    match kind {
        VoteKind::Prevote => VoteType::Prevote,
        VoteKind::Precommit => VoteType::Precommit,
    }
}

pub(crate) const fn kind_from_engine(kind: VoteType) -> VoteKind {
    match kind {
        VoteType::Prevote => VoteKind::Prevote,
        VoteType::Precommit => VoteKind::Precommit,
    }
}

pub(crate) const fn block_from_engine(block: &NilOrVal<Hash>) -> Option<Hash> {
    match block {
        NilOrVal::Nil => None,
        NilOrVal::Val(id) => Some(*id),
    }
}

pub(crate) fn block_to_engine(block: Option<Hash>) -> NilOrVal<Hash> {
    block.map_or(NilOrVal::Nil, NilOrVal::Val)
}

fn vote_to_engine(vote: &SignedVote) -> engine::SignedVote<Tendermint> {
    let unsigned = Vote {
        kind: kind_to_engine(vote.kind),
        height: Height(vote.height),
        round: Round::new(vote.round),
        block: block_to_engine(vote.block),
        address: Address(vote.key),
    };
    engine::SignedVote::new(unsigned, vote.signature)
}

pub(crate) fn vote_from_engine(vote: &engine::SignedVote<Tendermint>) -> SignedVote {
    let unsigned = &vote.message;
    SignedVote {
        kind: kind_from_engine(unsigned.kind),
        height: unsigned.height.0,
        round: unsigned.round.as_u32().unwrap_or(0),
        block: block_from_engine(&unsigned.block),
        key: unsigned.address.0,
        signature: vote.signature,
    }
}

fn proposal_to_engine(proposed: ProposedHeader) -> engine::SignedProposal<Tendermint> {
    let signed = proposed.proposal;
    let proposal = Proposal {
        height: Height(signed.height),
        round: Round::new(signed.round),
        block: Block::new(proposed.header),
        proof_round: Round::from(signed.proof_round),
        address: Address(signed.key),
    };
    engine::SignedProposal::new(proposal, signed.signature)
}

pub(crate) fn proposal_from_engine(proposal: &engine::SignedProposal<Tendermint>) -> ProposedHeader {
    let unsigned = &proposal.message;
    ProposedHeader {
        header: unsigned.block.header.clone(),
        proposal: SignedProposal {
            block: engine::Value::id(&unsigned.block),
            height: unsigned.height.0,
            key: unsigned.address.0,
            proof_round: unsigned.proof_round.as_u32(),
            round: unsigned.round.as_u32().unwrap_or(0),
            signature: proposal.signature,
        },
    }
}

fn polka_to_engine(polka: Polka) -> PolkaCertificate<Tendermint> {
    let signatures = polka.signatures.into_iter();
    PolkaCertificate {
        height: Height(polka.height),
        round: Round::new(polka.round),
        value_id: polka.block,
        polka_signatures: signatures
            .map(|one| PolkaSignature::new(Address(one.key), one.signature))
            .collect(),
    }
}

pub(crate) fn polka_from_engine(polka: &PolkaCertificate<Tendermint>) -> Polka {
    let signatures = polka.polka_signatures.iter().map(|one| PolkaVote {
        key: one.address.0,
        signature: one.signature,
    });
    Polka {
        height: polka.height.0,
        round: polka.round.as_u32().unwrap_or(0),
        block: polka.value_id,
        signatures: signatures.collect(),
    }
}

fn round_to_engine(round: &RoundVotes) -> RoundCertificate<Tendermint> {
    let signatures = round.votes.iter().map(|vote| {
        RoundSignature::new(
            kind_to_engine(vote.kind),
            block_to_engine(vote.block),
            Address(vote.key),
            vote.signature,
        )
    });
    RoundCertificate {
        height: Height(round.height),
        round: Round::new(round.round),
        cert_type: if round.skip {
            RoundCertificateType::Skip
        } else {
            RoundCertificateType::Precommit
        },
        round_signatures: signatures.collect(),
    }
}

pub(crate) fn round_from_engine(certificate: &RoundCertificate<Tendermint>) -> RoundVotes {
    let height = certificate.height.0;
    let round = certificate.round.as_u32().unwrap_or(0);
    let votes = certificate.round_signatures.iter().map(|one| SignedVote {
        kind: kind_from_engine(one.vote_type),
        height,
        round,
        block: block_from_engine(&one.value_id),
        key: one.address.0,
        signature: one.signature,
    });
    RoundVotes {
        height,
        round,
        skip: certificate.cert_type == RoundCertificateType::Skip,
        votes: votes.collect(),
    }
}
