//! Block production with a single validator: it builds a block from submitted records, votes for it and certifies it at
//! once.
//!
//! Safety depends on the write order: the block is durable before its vote is signed, the vote before the certificate,
//! and the certificate before a record is called confirmed. [`Driver::open`] recovers from a crash between any two
//! steps.

use crate::chain::execute::{Candidate, node_violation};
use crate::chain::{Chain, MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS};
use crate::error::{Halt, NodeError, Result};
use crate::failpoint::SavePoint;
use crate::runtime::driver::{Driver, Mode};
use crate::store::{Vote, VoteStore};
use crate::types::Outcome;
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::{CommitCertificate, Header, SecretKey};
use std::sync::Arc;
use tracing::{error, info};

/// The sole validator's vote key and vote log.
pub struct SoloVoter {
    key: Arc<SecretKey>,
    pub(super) votes: VoteStore,
}

impl SoloVoter {
    /// Votes for a stored block and stores its certificate.
    fn certify(&self, chain: &Chain, header: &Header) -> Result<()> {
        let vote = self.vote(chain, header)?;
        chain.hit_failpoint(SavePoint::AfterVote);
        let signatures = vec![CommitSignature {
            key: self.key.public(),
            signature: vote.signature,
        }];
        let certificate = CommitCertificate {
            block: vote.block,
            height: vote.height,
            round: vote.round,
            signatures,
        };
        let validators = chain.validators_of(header.height)?;
        certificate.verify(header, &validators).map_err(|error| {
            NodeError::damaged("votes.db", format!("the vote for block {}: {error}", header.height))
        })?;
        chain.store.set_certificate(&certificate)?;
        chain.hit_failpoint(SavePoint::AfterCertificate);
        Ok(())
    }

    /// Returns the vote for this height, signing it only if none is stored.
    fn vote(&self, chain: &Chain, header: &Header) -> Result<Vote> {
        if let Some(vote) = self.votes.vote_at(header.height)? {
            return Ok(vote);
        }
        let block = header.id();
        let signature = self
            .key
            .sign(&precommit_bytes(chain.network(), header.height, 0, &block));
        let vote = Vote {
            height: header.height,
            round: 0,
            block,
            signature,
        };
        self.votes.save(&vote)?;
        Ok(vote)
    }
}

/// Splits candidates into chunks within the block limits; an oversized block could never be sent to validators added
/// later.
fn block_sized_chunks(mut rest: &[Arc<Candidate>]) -> impl Iterator<Item = &[Arc<Candidate>]> {
    std::iter::from_fn(move || {
        let mut bytes = 0;
        let fits = |candidate: &&Arc<Candidate>| {
            bytes += candidate.record.bytes().len();
            bytes <= MAX_BLOCK_BYTES
        };
        let count = rest.iter().take(MAX_BLOCK_RECORDS).take_while(fits).count();
        let (block, later) = rest.split_at(count);
        rest = later;
        (count > 0).then_some(block)
    })
}

fn uncertified(outcome: Outcome) -> Outcome {
    match outcome {
        Outcome::Confirmed { .. } => Outcome::Signed,
        other => other,
    }
}

impl Driver {
    /// Switches to solo mode if this node may vote, and certifies the newest block if a crash left it uncertified.
    pub(crate) fn enter_solo_mode(&mut self) -> Result<()> {
        self.mode = Mode::Solo(None);
        self.halt = self.open_votes()?;
        info!("entered solo mode");
        Ok(())
    }

    fn open_votes(&mut self) -> Result<Option<Halt>> {
        let Some(key) = self.config.vote_key.clone() else {
            return Ok(Some(Halt::NoVoteKey));
        };
        let height = self.chain.height();
        if !VoteStore::exists(&self.config.folder) {
            return Ok(Some(Halt::VotesMissing));
        }
        let votes = VoteStore::open(&self.config.folder, self.chain.network())?;
        let highest = votes.highest_height()?;
        let conflicting = match (self.chain.head, votes.vote_at(height)?) {
            (Some(head), Some(vote)) => vote.block != head.block,
            _ => false,
        };
        self.mode = Mode::Solo(Some(SoloVoter { key, votes }));
        if highest > height || conflicting {
            return Ok(Some(Halt::RestoredBackup));
        }
        self.certify_newest()?;
        Ok(None)
    }

    /// Records the operator's confirmation that no later blocks were signed elsewhere; voting restarts above the newest
    /// block.
    pub fn confirm_votes_lost(&mut self) -> Result<()> {
        if let Mode::Bft(agreement) = &mut self.mode {
            agreement.confirm_nothing_signed_later()?;
            self.halt = self.halt.filter(|halt| *halt != Halt::VotesMissing);
            return Ok(());
        }
        let (Some(Halt::VotesMissing), Some(key)) = (self.halt, self.config.vote_key.clone()) else {
            return Err(self.halt.map_or(
                NodeError::Unknown("votes are not missing".to_owned()),
                NodeError::Halted,
            ));
        };
        let certified = self.chain.store.newest_block(true)?.map_or(0, |block| block.height);
        let floor = certified.min(self.chain.height());
        let votes = VoteStore::create(&self.config.folder, self.chain.network(), floor)?;
        self.mode = Mode::Solo(Some(SoloVoter { key, votes }));
        self.halt = None;
        self.certify_newest()
    }

    /// Confirms records, or stores them in the outbox if this node is halted.
    ///
    /// # Errors
    /// On storage errors. [`NodeError::DiskFull`] means that none of the records is stored; if some are, the others are
    /// refused with its code.
    pub fn submit(&mut self, candidates: &[Arc<Candidate>]) -> Result<Vec<Outcome>> {
        self.require_plausible_clock(candidates)?;
        let mut outcomes = Vec::with_capacity(candidates.len());
        for chunk in block_sized_chunks(candidates) {
            let stored = match self.halt {
                None | Some(Halt::DiskFull) => self.produce_block(chunk),
                Some(_) => self.save_to_outbox(chunk),
            };
            match stored {
                Ok(stored) => outcomes.extend(stored),
                Err(NodeError::DiskFull) => return self.outcomes_on_full_disk(candidates, outcomes),
                Err(error) => return Err(error),
            }
        }
        Ok(outcomes)
    }

    /// Completes the `outcomes` of the first candidates. A later one may be stored from an earlier attempt.
    fn outcomes_on_full_disk(&self, candidates: &[Arc<Candidate>], mut outcomes: Vec<Outcome>) -> Result<Vec<Outcome>> {
        for candidate in candidates.iter().skip(outcomes.len()) {
            outcomes.push(match self.chain.store.record_number(&candidate.record.id())? {
                Some(_) => Outcome::Signed,
                None => Outcome::Refused(node_violation(NodeError::DiskFull.code(), "", "")),
            });
        }
        if outcomes.iter().all(|outcome| matches!(outcome, Outcome::Refused(_))) {
            Err(NodeError::DiskFull)
        } else {
            Ok(outcomes)
        }
    }

    /// In solo mode, confirms the outbox after start-up or after a halt ends. In BFT mode the outbox is resubmitted
    /// once the other validators are reachable.
    pub fn confirm_pending(&mut self) -> Result<()> {
        if self.halt.is_some() || !matches!(self.mode, Mode::Solo(_)) {
            return Ok(());
        }
        let pending = self.chain.store.pending_records()?;
        let candidates: Vec<Arc<Candidate>> = pending.into_iter().map(|one| Arc::new(Candidate::parse(one))).collect();
        for chunk in block_sized_chunks(&candidates) {
            match self.require_plausible_clock(chunk) {
                // They wait until the clock is confirmed, or for the next start.
                Err(NodeError::ClockJump { .. }) => break,
                checked => checked?,
            }
            self.produce_block(chunk)?;
        }
        Ok(())
    }

    /// Produces one block from all the candidates that the rules allow.
    fn produce_block(&mut self, candidates: &[Arc<Candidate>]) -> Result<Vec<Outcome>> {
        self.resume_after_full_disk()?;
        let time = self.chain.next_block_time(self.config.clock.now());
        // One transaction covers the reads too; otherwise each would lock and unlock the file.
        self.chain.store.begin()?;
        match self.build_and_commit(time, candidates) {
            Ok((outcomes, None)) => Ok(outcomes),
            Ok((outcomes, Some(header))) => match self.certify_or_halt(&header) {
                Ok(()) => Ok(outcomes),
                // The block is stored and will be certified. An error would make the user enter its records again.
                Err(NodeError::DiskFull) => Ok(outcomes.into_iter().map(uncertified).collect()),
                Err(error) => Err(error),
            },
            Err(error) => {
                error!(%error, "failed to store a block");
                // Nothing of this block was stored. The OS may have discarded pages it failed to write, including those
                // of an earlier certificate, so the state on disk is unknown until restart.
                self.halt = match error {
                    NodeError::DiskFull => Some(Halt::DiskFull),
                    _ => Some(Halt::Damaged),
                };
                if self.halt == Some(Halt::Damaged) {
                    self.chain.store.disable_checkpoints()?;
                }
                self.chain.store.roll_back()?;
                Err(error)
            }
        }
    }

    /// Builds and stores a block within the caller's transaction; no header if no record is valid.
    fn build_and_commit(
        &mut self,
        time: ledger::Time,
        candidates: &[Arc<Candidate>],
    ) -> Result<(Vec<Outcome>, Option<Header>)> {
        let (outcomes, prepared) = self.chain.build(self.chain.next_rules(), time, candidates, false)?;
        // In solo mode a refusal is final.
        let settled = candidates.iter().map(|candidate| candidate.record.id());
        self.chain.store.remove_pending(settled)?;
        let Some(prepared) = prepared else {
            self.chain.store.commit()?;
            return Ok((outcomes, None));
        };
        let header = prepared.header.clone();
        self.chain.commit(prepared, None)?;
        Ok((outcomes, Some(header)))
    }

    fn certify_or_halt(&mut self, header: &Header) -> Result<()> {
        let outcome = match &self.mode {
            Mode::Solo(Some(voter)) => voter.certify(&self.chain, header),
            Mode::Solo(None) | Mode::Bft(_) | Mode::Light(_) => Err(NodeError::Halted(Halt::NoVoteKey)),
        };
        // A disk that stays full is logged once.
        if let (Err(error), None) = (&outcome, self.halt) {
            error!(%error, height = header.height, "failed to certify a block");
        }
        self.halt = match &outcome {
            Ok(()) => None,
            // Whether or not the vote was saved, the same block gets it once there is disk space again.
            Err(NodeError::DiskFull) => Some(Halt::DiskFull),
            // The vote log may be incomplete: stop voting until restart.
            Err(_) => Some(Halt::Damaged),
        };
        outcome
    }

    /// Certifies the newest block if a full disk left it without a certificate.
    pub(super) fn resume_after_full_disk(&mut self) -> Result<()> {
        match (&self.mode, self.halt) {
            (Mode::Solo(Some(_)), Some(Halt::DiskFull)) => self.certify_newest(),
            _ => Ok(()),
        }
    }

    /// Certifies the newest block if it has no certificate.
    fn certify_newest(&mut self) -> Result<()> {
        let newest = self.chain.store.block(self.chain.height())?;
        let waiting = newest.filter(|block| block.certificate.is_none());
        waiting.map_or(Ok(()), |block| self.certify_or_halt(&block.header))
    }
}
