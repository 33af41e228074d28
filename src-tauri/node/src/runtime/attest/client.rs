//! The requester's side of an attestation: asks all validators and waits until enough have signed the same statement.

use super::message::{AttestRequest, AttestResponse, Question};
use super::server::{Asker, Declined};
use crate::error::{Halt, NodeError, Result};
use crate::runtime::node::Node;
use crate::store::Store;
use ledger::commit::CommitSignature;
use ledger::light::Certified;
use ledger::{Attestation, Hash, Header, PublicKey, ValidatorSet};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use transport::RequestError;

/// How often all validators are asked before giving up.
const ROUNDS: u32 = 5;
/// The pause before asking again at the same block; it doubles with each round.
const PAUSE: Duration = Duration::from_millis(100);
/// How long the last third of the validators is awaited if asking again may help; it doubles with each round.
const PATIENCE: Duration = Duration::from_secs(2);

/// A statement that enough validators have signed.
#[derive(Clone, Debug)]
pub struct Attested {
    /// Its canonical bytes.
    pub statement: Vec<u8>,
    /// The signatures.
    pub attestation: Attestation,
    /// The header of the block that they name.
    pub header: Header,
    /// The files that the signers sent with it, not verified; at least one is an honest validator's.
    pub(super) files: Vec<Vec<u8>>,
}

/// The result of asking one validator.
enum ValidatorReply {
    Answer(AttestResponse),
    Declined(Declined),
    /// It is overloaded or restarting.
    Busy,
    /// It responded with something else, as an older program does.
    Unusable,
    Unreachable,
}

impl ValidatorReply {
    fn from_reply(reply: Result<Vec<u8>, RequestError>) -> Self {
        match reply {
            Ok(bytes) => AttestResponse::parse(&bytes).map_or(Self::Unusable, Self::Answer),
            Err(RequestError::Refused { status, code, .. }) if status != 0 => {
                let declined = Declined::ALL.into_iter().find(|declined| declined.refusal().1 == code);
                let other = if matches!(status, 429 | 503) {
                    Self::Busy
                } else {
                    Self::Unusable
                };
                declined.map_or(other, Self::Declined)
            }
            Err(_) => Self::Unreachable,
        }
    }
}

/// The signers of one statement.
#[derive(Default)]
struct Signers {
    weight: u64,
    signatures: Vec<CommitSignature>,
    files: Vec<Vec<u8>>,
}

/// The responses to one question at one block.
struct Round<'a> {
    question: &'a Question,
    head: &'a Certified,
    set: &'a ValidatorSet,
    signed: BTreeMap<Hash, Signers>,
    /// The weight of those that have responded or failed to, that refused, and that found it too large.
    reply: u64,
    refused: u64,
    too_large: u64,
    /// The newest block that a validator has moved to.
    moved: Option<Certified>,
    /// Whether a validator may answer differently if asked again.
    may_improve: bool,
    any_response: bool,
}

impl Round<'_> {
    /// Counts the response of the validator with this vote key, and returns the outcome if it settles the question.
    fn count(&mut self, vote: &PublicKey, reply: ValidatorReply) -> Option<Result<Attested>> {
        let weight = self.set.get(vote).map_or(0, |validator| validator.weight);
        self.reply += weight;
        self.any_response |= !matches!(reply, ValidatorReply::Unreachable);
        match reply {
            // A validator could relay what another one signed for a different question.
            ValidatorReply::Answer(AttestResponse::Signed {
                file,
                signature,
                statement,
            }) if signature.key == *vote => {
                let file = file.map(|file| file.get().as_bytes().to_vec());
                return self
                    .count_signature(signature, statement.get().as_bytes(), file)
                    .map(Ok);
            }
            ValidatorReply::Answer(AttestResponse::Moved(newest)) => self.count_move(*newest),
            ValidatorReply::Declined(Declined::Refused) => self.refused += weight,
            ValidatorReply::Declined(Declined::TooLarge) => self.too_large += weight,
            ValidatorReply::Declined(Declined::Behind) | ValidatorReply::Busy => self.may_improve = true,
            ValidatorReply::Answer(_) | ValidatorReply::Unusable | ValidatorReply::Unreachable => {}
        }
        if self.set.includes_honest(self.refused) {
            return Some(Err(NodeError::AttestationRefused));
        }
        self.set
            .includes_honest(self.too_large)
            .then_some(Err(NodeError::StatementTooLarge))
    }

    fn count_signature(
        &mut self,
        signature: CommitSignature,
        statement: &[u8],
        file: Option<Vec<u8>>,
    ) -> Option<Attested> {
        if !self.question.counts(self.set.get(&signature.key)?, self.set) {
            return None;
        }
        let header = &self.head.header;
        let hash = Hash::of(statement);
        let mut attestation = Attestation {
            block: header.id(),
            signatures: vec![signature],
        };
        let weight = attestation
            .weight_in(self.question.domain(), header, self.set, &hash)
            .ok()?;
        self.may_improve |= self.signed.keys().any(|other| *other != hash);
        let signers = self.signed.entry(hash).or_default();
        signers.weight += weight;
        signers.signatures.append(&mut attestation.signatures);
        signers.files.extend(file);
        if !self.question.is_settled_by(signers.weight, self.set) {
            return None;
        }
        attestation.signatures = std::mem::take(&mut signers.signatures);
        attestation.signatures.sort_by_key(|signature| signature.key);
        Some(Attested {
            statement: statement.to_vec(),
            attestation,
            header: header.clone(),
            files: std::mem::take(&mut signers.files),
        })
    }

    /// A block that other validators certify is not followed here; the node learns of those by its usual means.
    fn count_move(&mut self, newest: Certified) {
        self.may_improve = true;
        let known = self.moved.as_ref().unwrap_or(self.head);
        let is_later = newest.header.network == known.header.network && newest.header.height > known.header.height;
        if is_later && newest.commit.verify(&newest.header, self.set).is_ok() {
            self.moved = Some(newest);
        }
    }

    /// Counts responses as they arrive. A validator that never responds delays only a round that cannot succeed.
    fn collect(
        &mut self,
        responses: &Receiver<(PublicKey, ValidatorReply)>,
        patience: Duration,
    ) -> Option<Result<Attested>> {
        loop {
            let best = self.signed.values().map(|signers| signers.weight).max().unwrap_or(0);
            let possible = best + self.set.weight().saturating_sub(self.reply);
            if self.moved.is_some() && !self.question.is_settled_by(possible, self.set) {
                return None;
            }
            let (vote, reply) = if self.may_improve && self.set.is_quorum(self.reply) {
                responses.recv_timeout(patience).ok()?
            } else {
                responses.recv().ok()?
            };
            if let Some(outcome) = self.count(&vote, reply) {
                return Some(outcome);
            }
        }
    }
}

impl Node {
    /// Has validators compute and sign the answer to a question, at the newest block known here or a later one. On a
    /// validator, its own signature counts.
    ///
    /// # Errors
    /// [`NodeError::AttestationRefused`], [`NodeError::StatementTooLarge`], [`NodeError::Unreachable`] if no validator
    /// responds, [`NodeError::NotAttested`] if too few agree, or [`NodeError::NoAttestingKey`] on a locked solo ledger.
    pub fn attest(&self, question: &Question) -> Result<Attested> {
        let own = self.attesting_key()?.map(|key| key.public());
        let mut moved = None;
        for attempt in 0..ROUNDS {
            let newest = self.read(Store::newest_certified)?.into_iter().chain(moved.take());
            let head = newest
                .max_by_key(|head| head.header.height)
                .ok_or(NodeError::Unreachable)?;
            let set = self.validators_of(head.header.height)?;
            let mut round = Round {
                question,
                head: &head,
                set: &set,
                signed: BTreeMap::new(),
                reply: 0,
                refused: 0,
                too_large: 0,
                moved: None,
                may_improve: false,
                any_response: false,
            };
            if let Some(outcome) = self.run_round(&mut round, own, PATIENCE * (1_u32 << attempt))? {
                return outcome;
            }
            if !round.may_improve {
                return Err(if round.any_response {
                    NodeError::NotAttested
                } else {
                    self.silence(&set)
                });
            }
            if round.moved.is_none() {
                std::thread::park_timeout(PAUSE * (1_u32 << attempt));
            }
            moved = round.moved.or_else(|| Some(head.clone()));
        }
        Err(NodeError::NotAttested)
    }

    /// Why no validator responded: on a solo ledger, this node is the validator and lacks its key.
    fn silence(&self, set: &ValidatorSet) -> NodeError {
        let is_solo = set.validators().len() == 1 && self.halt_reason() == Some(Halt::NoVoteKey);
        if is_solo {
            NodeError::NoAttestingKey
        } else {
            NodeError::Unreachable
        }
    }

    fn run_round(
        &self,
        round: &mut Round<'_>,
        own: Option<PublicKey>,
        patience: Duration,
    ) -> Result<Option<Result<Attested>>> {
        let request = AttestRequest {
            height: round.head.header.height,
            question: round.question.clone(),
        };
        let body = serde_json::to_vec(&request).map_err(|error| NodeError::Unknown(error.to_string()))?;
        let (sender, responses) = channel();
        let votes = round.set.validators().iter().map(|validator| validator.key);
        for vote in votes.filter(|vote| Some(*vote) != own) {
            let Some(client) = self.shared.attester.get().map(Arc::clone) else {
                break;
            };
            let sender = sender.clone();
            let body = body.clone();
            // The round may be over when it responds.
            let ask = move || drop(sender.send((vote, ValidatorReply::from_reply(client.ask(&vote, body)))));
            let spawned = std::thread::Builder::new().name("attest".to_owned()).spawn(ask);
            spawned.map_err(NodeError::io("start the thread attest"))?;
        }
        drop(sender);
        if let Some(vote) = own.filter(|vote| round.set.get(vote).is_some()) {
            let answer = self.answer_attestation(Asker::Validator, &request)?;
            if let Some(outcome) = round.count(
                &vote,
                answer.map_or_else(ValidatorReply::Declined, ValidatorReply::Answer),
            ) {
                return Ok(Some(outcome));
            }
        }
        Ok(round.collect(&responses, patience))
    }
}
