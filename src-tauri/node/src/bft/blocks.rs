//! Builds our proposals, validates those of other validators and commits decided blocks.

use super::bodies::BodyLookup;
use super::message::PeerMessage;
use super::{BftAction, BftNode, MAX_BUILD_ATTEMPTS, MAX_CLOCK_SKEW_MILLIS, Now, Recipient, RefusedByRule};
use crate::chain::execute::Candidate;
use crate::chain::{Chain, MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS, PreparedBlock};
use crate::error::Result;
use crate::reading::FactBatch;
use crate::types::Outcome;
use consensus::{Input, ValidationRequest};
use ledger::{CommitCertificate, Header, Record, Time};
use std::sync::Arc;
use systems::RuleSet;

impl BftNode {
    pub(super) fn propose(&mut self, chain: &mut Chain, now: Now, round: u32) -> Result<()> {
        match self.build_proposal(chain, now, round)? {
            Some(input) => self.step(chain, now, input),
            None => Ok(()),
        }
    }

    /// Builds a proposal from the mempool when this validator is the proposer.
    pub(super) fn build_proposal(&mut self, chain: &mut Chain, now: Now, round: u32) -> Result<Option<Input>> {
        // Wait until our clock is plausible and past the last block, whose proposer's clock may have been ahead.
        if self.waits_for_clock || chain.head.is_some_and(|head| now.time <= head.time) {
            self.deferred_round = Some(round);
            return Ok(None);
        }
        // Only in round 0: if some approvers are offline, the next round continues under the old rule set.
        if let Some(set) = self.approvals.ready_rule_set(chain).filter(|_| round == 0) {
            let header = self.build_block(chain, set, now.time, &[])?;
            return Ok(header.map(|header| Input::Built { round, header }));
        }
        if let Some(header) = self.block_to_repeat(chain, now, round) {
            return Ok(Some(Input::Built { round, header }));
        }
        let waiting = self.mempool.select(MAX_BLOCK_RECORDS, MAX_BLOCK_BYTES);
        let mut candidates: Vec<Arc<Candidate>> = waiting.iter().map(|one| Arc::clone(&one.candidate)).collect();
        self.block_limit.truncate(chain.height() + 1, round, &mut candidates);
        if !candidates.is_empty() {
            self.send_preproposal(chain, now, round, candidates);
            return Ok(None);
        }
        let header = self.build_block(chain, chain.next_rules(), now.time, &candidates)?;
        Ok(header.map(|header| Input::Built { round, header }))
    }

    /// The valid block of the round that has just failed. It was probably only late, and the others have executed it by
    /// now. Every second round builds anew, in case they cannot accept it.
    fn block_to_repeat(&self, chain: &Chain, now: Now, round: u32) -> Option<Header> {
        let last = self.last_valid.as_ref()?;
        let header = &last.header;
        let is_worth_repeating = !round.is_multiple_of(2)
            && last.round == round - 1
            && header.records_count > 0
            && header.rules == chain.next_rules().hash()
            && (header.time.millis() - now.time.millis()).abs() < MAX_CLOCK_SKEW_MILLIS
            && self.bodies.leaves(&header.id()).is_some();
        is_worth_repeating.then(|| header.clone())
    }

    /// Builds a block from the candidates that the rules allow.
    pub(super) fn build_block(
        &mut self,
        chain: &mut Chain,
        rules: RuleSet,
        time: Time,
        candidates: &[Arc<Candidate>],
    ) -> Result<Option<Header>> {
        let (outcomes, prepared) = chain.build(rules, time, candidates, true)?;
        self.evict_unincluded(chain, candidates, outcomes);
        let Some(prepared) = prepared else { return Ok(None) };
        let header = prepared.header.clone();
        self.mark_valid(prepared);
        Ok(Some(header))
    }

    /// Marks a block as valid; its records are persisted before the vote is sent.
    fn mark_valid(&mut self, prepared: PreparedBlock) {
        let block = prepared.header.id();
        self.preproposals.on_executed(prepared.header.height);
        self.unsaved_bodies.push((block, Arc::clone(&prepared.records)));
        self.bodies.insert_valid(prepared);
    }

    /// Evicts candidates that are already in a block or were refused too often. A refused record is retried because its
    /// dependencies may still arrive.
    pub(super) fn evict_unincluded(&mut self, chain: &Chain, candidates: &[Arc<Candidate>], outcomes: Vec<Outcome>) {
        let mut settled = Vec::new();
        let mut refused = Vec::new();
        for (candidate, outcome) in candidates.iter().zip(outcomes) {
            let id = candidate.record.id();
            let leaf = candidate.record.leaf();
            let done = match &outcome {
                Outcome::Confirmed { height, .. } => *height <= chain.height(),
                Outcome::Refused(_) => match self.mempool.get_mut(&leaf) {
                    Some(waiting) => {
                        waiting.attempts += 1;
                        waiting.attempts >= MAX_BUILD_ATTEMPTS
                    }
                    None => false,
                },
                Outcome::Signed => false,
            };
            if done {
                self.mempool.remove(&leaf);
                if let Outcome::Refused(violation) = &outcome {
                    refused.push(RefusedByRule {
                        record: candidate.record.clone(),
                        violation: violation.clone(),
                        height: chain.height(),
                    });
                }
                settled.push((id, outcome));
            }
        }
        if !settled.is_empty() {
            self.refused.add(refused);
            self.actions.push(BftAction::Settled(settled));
        }
    }

    /// Validates a proposed block as soon as its records are available.
    pub(super) fn validate_proposal(
        &mut self,
        chain: &mut Chain,
        now: Now,
        check: ValidationRequest,
    ) -> Result<Option<Input>> {
        let block = check.header.id();
        if let Some(good) = self.bodies.verdict(&block) {
            return Ok(Some(Input::Validated { check, valid: good }));
        }
        if !check.has_polka && (check.header.time.millis() - now.time.millis()).abs() > MAX_CLOCK_SKEW_MILLIS {
            self.log_invalid_block("its time is not ours".to_owned());
            return Ok(Some(Input::Validated { check, valid: false }));
        }
        // Not cached as a verdict: the operator may approve, or a quorum may vote for it without us.
        if !check.has_polka && RuleSet::from_hash(&check.header.rules) > Some(chain.rule_status().approved) {
            self.log_invalid_block("a rule set that is not approved here".to_owned());
            return Ok(Some(Input::Validated { check, valid: false }));
        }
        if let Some(prepared) = self.preproposals.take(&block) {
            self.mark_valid(prepared);
            return Ok(Some(Input::Validated { check, valid: true }));
        }
        let candidates = match self.bodies.collect_records(&check.header, &self.mempool) {
            BodyLookup::Unknown => {
                self.bodies.defer_check(check);
                return Ok(None);
            }
            BodyLookup::Missing(from, leaves) => {
                self.bodies.defer_check(check);
                for from in from {
                    if self.bodies.begin_request(from, block, now.millis) {
                        self.queue_message(Recipient::One(from), PeerMessage::GetRecords(leaves.clone()));
                    }
                }
                return Ok(None);
            }
            BodyLookup::Complete(candidates) => candidates,
        };
        let good = match chain.validate_block(&check.header, &candidates)? {
            Ok(prepared) => {
                self.mark_valid(prepared);
                true
            }
            Err(invalid) => {
                self.bodies.mark_invalid(block);
                self.log_invalid_block(invalid.0);
                false
            }
        };
        Ok(Some(Input::Validated { check, valid: good }))
    }

    pub(super) fn log_invalid_block(&mut self, reason: String) {
        const MAX_REASONS: usize = 16;
        if self.invalid_block_reasons.len() >= MAX_REASONS {
            self.invalid_block_reasons.pop_front();
        }
        self.invalid_block_reasons.push_back(reason);
    }

    pub(super) fn validate_waiting(&mut self, chain: &mut Chain, now: Now) -> Result<()> {
        for check in self.bodies.take_waiting() {
            if let Some(input) = self.validate_proposal(chain, now, check)? {
                self.step(chain, now, input)?;
            }
        }
        Ok(())
    }

    pub(super) fn commit(
        &mut self,
        chain: &mut Chain,
        now: Now,
        header: &Header,
        certificate: &CommitCertificate,
    ) -> Result<()> {
        let block = header.id();
        let prepared = match self.bodies.take_prepared(&block) {
            Some(prepared) => prepared,
            None => {
                // Decided without us, or before a restart: block sync supplies the records.
                self.block_sync.note_decided(header.height);
                return Ok(());
            }
        };
        if chain.validators().validators().len() == 1 {
            // Our vote was never sent, so it is not persisted yet; without it we would not vote after a restart.
            self.save(chain)?;
        }
        self.note_seen(header.height)?;
        let records = Arc::clone(&prepared.records);
        chain.commit(prepared, Some(certificate))?;
        self.block_limit.on_decided(header.height, certificate.round);
        self.on_committed(chain, now, &records, None);
        Ok(())
    }

    /// Resets per-height state after the block with these records was committed, and reports them as confirmed.
    /// `imported`: the same records, if they came with the block rather than from the mempool.
    pub(super) fn on_committed(
        &mut self,
        chain: &Chain,
        now: Now,
        records: &[Record],
        imported: Option<&[Arc<Candidate>]>,
    ) {
        let height = chain.height();
        self.unsaved.clear();
        self.unsaved_bodies.clear();
        self.timers.clear();
        self.bodies.clear();
        self.committed.push(records.iter().map(Record::leaf));
        self.preproposals.on_committed(height);
        self.proposal_waits.on_committed();
        self.last_valid = None;
        self.deferred_round = None;
        self.last_commit_millis = now.millis;
        self.dry_runs.note_change();
        let mut settled = Vec::with_capacity(records.len());
        let mut candidates = Vec::with_capacity(records.len());
        for (index, record) in (0..).zip(records) {
            candidates.extend(self.mempool.remove(&record.leaf()).map(|entry| entry.candidate));
            settled.push((record.id(), Outcome::Confirmed { height, index }));
        }
        let candidates = imported.unwrap_or(&candidates);
        if candidates.len() == records.len() && !records.is_empty() && chain.rule_status().current >= RuleSet::Two {
            let first = chain.record_count() - records.len() as u64;
            self.new_facts.push(FactBatch::of_block(height, first, candidates));
        }
        self.actions.push(BftAction::Settled(settled));
    }
}
