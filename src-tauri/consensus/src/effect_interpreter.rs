//! Handles the effects of Malachite's core: signs and verifies in place, and collects the rest as [`Effect`]s for the
//! caller.

use crate::context::{Proposal, Tendermint, Timeouts, Vote};
use crate::engine::{Effect, HeadersById, Timer};
use crate::message::{
    Message, Step, WalEntry, block_from_engine, kind_from_engine, polka_from_engine, proposal_from_engine,
    round_from_engine, vote_from_engine,
};
use ledger::commit::CommitSignature;
use ledger::vote::{DoubleVote, SignedProposal, SignedVote, VoteKind, proposal_bytes, vote_bytes};
use ledger::{CommitCertificate, Hash, Header, PublicKey, SecretKey, ValidatorSet, verify_zip215};
use malachite::{
    ConsensusMsg, Effect as EngineEffect, LivenessMsg, MisbehaviorEvidence, Resumable, Resume, SignedConsensusMsg,
};
use malachite_types::{
    self as engine, CertificateError, PolkaCertificate, RoundCertificate, RoundCertificateType, SignedMessage, Timeout,
    Value as _,
};
use std::collections::BTreeSet;
use std::convert::Infallible;
use std::sync::Arc;

/// Holds the signing key, network id and validator set, and collects outgoing effects.
pub(crate) struct EffectInterpreter {
    network: Hash,
    key: Arc<SecretKey>,
    validators: ValidatorSet,
    height: u64,
    headers: HeadersById,
    effects: Vec<Effect>,
    /// Set while the write-ahead log is replayed; no block is built then.
    pub(crate) replaying: bool,
    /// Height and round of a block requested during replay.
    pub(crate) deferred_build: Option<(u64, u32)>,
    /// Rounds in which we have proposed at this height.
    pub(crate) proposed_rounds: BTreeSet<u32>,
}

impl EffectInterpreter {
    pub(crate) fn new(network: Hash, key: Arc<SecretKey>, validators: ValidatorSet) -> Self {
        Self {
            network,
            key,
            validators,
            height: 0,
            headers: HeadersById::new(),
            effects: Vec::new(),
            replaying: false,
            deferred_build: None,
            proposed_rounds: BTreeSet::new(),
        }
    }

    pub(crate) fn start_height(&mut self, validators: ValidatorSet) {
        self.validators = validators;
        self.headers.clear();
        self.effects.clear();
        self.deferred_build = None;
        self.proposed_rounds.clear();
    }

    pub(crate) const fn validators(&self) -> &ValidatorSet {
        &self.validators
    }

    pub(crate) fn store_header(&mut self, header: &Header) {
        self.headers.entry(header.id()).or_insert_with(|| header.clone());
    }

    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    pub(crate) fn verify_proposal(&self, proposal: &SignedProposal) -> bool {
        proposal.verify(&self.network)
    }

    pub(crate) fn verify_vote(&self, vote: &SignedVote) -> bool {
        vote.verify(&self.network)
    }

    /// Handles one effect. A failed verification yields `false`, never an error, which would leave the engine between
    /// two states.
    pub(crate) fn handle(
        &mut self,
        effect: EngineEffect<Tendermint>,
        timeouts: &Timeouts,
    ) -> Result<Resume<Tendermint>, Infallible> {
        Ok(match effect {
            EngineEffect::SignVote(vote, r) => r.resume_with(self.sign_vote(vote)),
            EngineEffect::SignProposal(proposal, r) => r.resume_with(self.sign_proposal(proposal)),
            EngineEffect::VerifySignature(signed, key, r) => r.resume_with(self.verify(&signed, &key)),
            EngineEffect::VerifyCommitCertificate(certificate, _, _, r) => {
                r.resume_with(certificate_result(self.verify_commit(&certificate)))
            }
            // The engine never receives blocks that it did not decide itself; `ledger` verifies synced blocks.
            EngineEffect::VerifyExtendedCommitCertificate(_, _, _, _, r) => r.resume_with(certificate_result(false)),
            EngineEffect::VerifyPolkaCertificate(polka, _, _, r) => {
                r.resume_with(certificate_result(self.verify_polka(&polka)))
            }
            EngineEffect::VerifyRoundCertificate(round, _, _, r) => {
                r.resume_with(certificate_result(self.verify_round(&round)))
            }
            EngineEffect::ExtendVote(.., r) => r.resume_with(None),
            EngineEffect::VerifyVoteExtension(.., r) => r.resume_with(Ok(())),
            other => self.queue_effect(other, timeouts),
        })
    }

    /// Queues the effects that need I/O, in order.
    fn queue_effect(&mut self, effect: EngineEffect<Tendermint>, timeouts: &Timeouts) -> Resume<Tendermint> {
        match effect {
            EngineEffect::CancelAllTimeouts(_) => self.effects.push(Effect::CancelAll),
            EngineEffect::CancelTimeout(timeout, _) => {
                let timer = self.timer_for(timeout);
                self.effects.extend(timer.map(Effect::Cancel));
            }
            EngineEffect::ScheduleTimeout(timeout, _) => {
                let duration = timeouts.for_step(timeout.kind, timeout.round.as_u32().unwrap_or(0));
                let timer = self.timer_for(timeout);
                self.effects
                    .extend(timer.map(|timer| Effect::Schedule(timer, duration)));
            }
            EngineEffect::StartRound(height, ..) => self.height = height.0,
            EngineEffect::PublishConsensusMsg(SignedConsensusMsg::Vote(vote), _)
            | EngineEffect::PublishLivenessMsg(LivenessMsg::Vote(vote), _)
            | EngineEffect::RepublishVote(vote, _) => {
                self.effects.push(Effect::Send(Message::Vote(vote_from_engine(&vote))))
            }
            EngineEffect::PublishConsensusMsg(SignedConsensusMsg::Proposal(proposal), _) => {
                self.effects
                    .push(Effect::Send(Message::Proposal(Box::new(proposal_from_engine(
                        &proposal,
                    )))));
            }
            EngineEffect::PublishLivenessMsg(LivenessMsg::PolkaCertificate(polka), _) => {
                self.effects
                    .push(Effect::Send(Message::Polka(polka_from_engine(&polka))));
            }
            EngineEffect::PublishLivenessMsg(LivenessMsg::SkipRoundCertificate(round), _)
            | EngineEffect::RepublishRoundCertificate(round, _) => {
                self.effects
                    .push(Effect::Send(Message::Round(round_from_engine(&round))));
            }
            EngineEffect::GetValue(height, round, _, _) => {
                let round = round.as_u32().unwrap_or(0);
                if self.replaying {
                    self.deferred_build = Some((height.0, round));
                } else {
                    self.effects.push(Effect::Build {
                        height: height.0,
                        round,
                    });
                }
            }
            EngineEffect::RestreamProposal(_, _, _, _, block, _) => self.effects.push(Effect::RestreamRecords(block)),
            EngineEffect::Finalize(certificate, _, evidence, _) => self.on_decided(&certificate, evidence),
            // Replayed entries are already on disk.
            EngineEffect::WalAppend(_, input, _) => {
                if let Some(entry) = WalEntry::from_input(&input) {
                    self.track_log_entry(&entry);
                    if !self.replaying {
                        self.effects.push(Effect::Save(entry));
                    }
                }
            }
            // The commit comes with `Finalize`, which follows at once because no target time is set. Synced values are
            // not used.
            _ => {}
        }
        Resume::Continue
    }

    fn timer_for(&self, timeout: Timeout) -> Option<Timer> {
        Some(Timer {
            height: self.height,
            round: timeout.round.as_u32()?,
            step: Step::from_timeout_kind(timeout.kind)?,
        })
    }

    /// Tracks the headers and proposals of a log entry, whether replayed or our own.
    fn track_log_entry(&mut self, entry: &WalEntry) {
        match entry {
            WalEntry::Proposal(proposed) => {
                self.store_header(&proposed.header);
                if proposed.proposal.key == self.key.public() {
                    self.proposed_rounds.insert(proposed.proposal.round);
                }
            }
            WalEntry::Validated { header, .. } => self.store_header(header),
            _ => {}
        }
    }

    fn on_decided(
        &mut self,
        certificate: &engine::CommitCertificate<Tendermint>,
        evidence: MisbehaviorEvidence<Tendermint>,
    ) {
        let offences = double_vote_proofs(evidence);
        self.effects.extend(offences.into_iter().map(Effect::Offence));
        let mut signatures: Vec<CommitSignature> = certificate
            .commit_signatures
            .iter()
            .map(|one| CommitSignature {
                key: one.address.0,
                signature: one.signature,
            })
            .collect();
        signatures.sort_by_key(|one| one.key);
        let Some(header) = self.headers.get(&certificate.value_id) else {
            // A block is decided only after its proposal, and every proposal's header is stored.
            self.effects
                .push(Effect::Halted("a block was decided without a proposal".to_owned()));
            return;
        };
        self.effects.push(Effect::Commit {
            header: header.clone(),
            certificate: CommitCertificate {
                block: certificate.value_id,
                height: certificate.height.0,
                round: certificate.round.as_u32().unwrap_or(0),
                signatures,
            },
        });
    }

    fn sign_vote(&self, vote: Vote) -> engine::SignedVote<Tendermint> {
        let round = vote.round.as_u32().unwrap_or(0);
        let bytes = vote_bytes(
            kind_from_engine(vote.kind),
            &self.network,
            vote.height.0,
            round,
            block_from_engine(&vote.block).as_ref(),
        );
        let signature = self.key.sign(&bytes);
        engine::SignedVote::new(vote, signature)
    }

    fn sign_proposal(&self, proposal: Proposal) -> engine::SignedProposal<Tendermint> {
        let bytes = proposal_bytes(
            &self.network,
            proposal.height.0,
            proposal.round.as_u32().unwrap_or(0),
            &proposal.block.id(),
            proposal.proof_round.as_u32(),
        );
        let signature = self.key.sign(&bytes);
        engine::SignedProposal::new(proposal, signature)
    }

    fn verify(&self, signed: &SignedMessage<Tendermint, ConsensusMsg<Tendermint>>, key: &PublicKey) -> bool {
        let signature = signed.signature;
        match &signed.message {
            ConsensusMsg::Vote(vote) => {
                let vote = vote_from_engine(&engine::SignedVote::new(vote.clone(), signature));
                vote.key == *key && vote.verify(&self.network)
            }
            ConsensusMsg::Proposal(proposal) => {
                let proposed = proposal_from_engine(&engine::SignedProposal::new(proposal.clone(), signature));
                proposed.proposal.key == *key && proposed.proposal.verify(&self.network)
            }
        }
    }

    /// Returns the total weight of the votes, or `None` if a validator is unknown or repeated or a signature is
    /// invalid.
    fn verified_weight<'a>(&self, votes: impl Iterator<Item = (&'a PublicKey, &'a [u8], &'a [u8; 64])>) -> Option<u64> {
        let mut seen = BTreeSet::new();
        let mut weight = 0;
        for (key, bytes, signature) in votes {
            let validator = self.validators.get(key)?;
            if !seen.insert(*key) || !verify_zip215(key, bytes, signature) {
                return None;
            }
            weight += validator.weight;
        }
        Some(weight)
    }

    fn is_quorum<'a>(&self, votes: impl Iterator<Item = (&'a PublicKey, &'a [u8], &'a [u8; 64])>) -> bool {
        self.verified_weight(votes)
            .is_some_and(|weight| self.validators.is_quorum(weight))
    }

    fn verify_commit(&self, certificate: &engine::CommitCertificate<Tendermint>) -> bool {
        let round = certificate.round.as_u32().unwrap_or(0);
        let block = Some(&certificate.value_id);
        let bytes = vote_bytes(VoteKind::Precommit, &self.network, certificate.height.0, round, block);
        let votes = certificate.commit_signatures.iter();
        self.is_quorum(votes.map(|one| (&one.address.0, bytes.as_slice(), &one.signature)))
    }

    fn verify_polka(&self, polka: &PolkaCertificate<Tendermint>) -> bool {
        let round = polka.round.as_u32().unwrap_or(0);
        let block = Some(&polka.value_id);
        let bytes = vote_bytes(VoteKind::Prevote, &self.network, polka.height.0, round, block);
        let votes = polka.polka_signatures.iter();
        self.is_quorum(votes.map(|one| (&one.address.0, bytes.as_slice(), &one.signature)))
    }

    /// Skipping to a round needs more than a third of the weight in it, so that at least one voter is honest.
    fn verify_round(&self, certificate: &RoundCertificate<Tendermint>) -> bool {
        let votes: Vec<SignedVote> = round_from_engine(certificate).votes;
        let signed: Vec<Vec<u8>> = votes.iter().map(|vote| vote.signed_bytes(&self.network)).collect();
        let votes_signed = votes.iter().zip(&signed);
        let weighed = votes_signed.map(|(vote, bytes)| (&vote.key, bytes.as_slice(), &vote.signature));
        if certificate.cert_type == RoundCertificateType::Precommit {
            return votes.iter().all(|vote| vote.kind == VoteKind::Precommit) && self.is_quorum(weighed);
        }
        let weight = self.verified_weight(weighed);
        weight.is_some_and(|weight| 3 * weight > self.validators.weight())
    }
}

/// Converts a boolean to the engine's result type; the error's reason is never read.
#[expect(clippy::result_large_err, reason = "the error is the engine's own type")]
fn certificate_result(valid: bool) -> Result<(), CertificateError<Tendermint>> {
    if valid {
        Ok(())
    } else {
        Err(CertificateError::VerificationError(None))
    }
}

/// Converts conflicting votes and proposals to double-vote proofs. One pair per offender and kind is enough.
fn double_vote_proofs(evidence: MisbehaviorEvidence<Tendermint>) -> Vec<DoubleVote> {
    let votes = evidence.votes.into_iter().flat_map(|(_, pairs)| pairs);
    let votes = votes.map(|(one, other)| DoubleVote::of_votes(vote_from_engine(&one), vote_from_engine(&other)));
    let proposals = evidence.proposals.into_iter().flat_map(|(_, pairs)| pairs);
    let proposals = proposals.map(|(one, other)| {
        DoubleVote::of_proposals(
            proposal_from_engine(&one).proposal,
            proposal_from_engine(&other).proposal,
        )
    });
    votes.chain(proposals).collect()
}
