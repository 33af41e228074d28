//! Tracks callers that wait for the receipts of records submitted to BFT consensus.

use crate::chain::execute::Candidate;
use crate::error::Result;
use crate::runtime::receipt::{Receipt, SubmitResult};
use crate::types::Outcome;
use ledger::Hash;
use std::collections::HashMap;
use std::sync::mpsc::Sender;

/// After this long without a decision the receipt is *Signed*: the records are stored and stay pending.
const RECEIPT_TIMEOUT_MILLIS: u64 = 10_000;

/// A caller waiting for one batch of submitted records.
struct Waiter {
    ids: Vec<Hash>,
    receipts: HashMap<Hash, Receipt>,
    reply: Sender<SubmitResult>,
    deadline: u64,
}

/// All waiting callers, indexed by record id.
#[derive(Default)]
pub struct ReceiptWaiters {
    waiters: HashMap<u64, Waiter>,
    waiters_by_record: HashMap<Hash, Vec<u64>>,
    next: u64,
    refused: Vec<Hash>,
}

/// The receipt of a record whose outcome is already known.
pub fn known_receipt(outcomes: &Result<HashMap<Hash, Outcome>>, candidate: &Candidate) -> Option<Receipt> {
    let id = candidate.record.id();
    let outcome = outcomes.as_ref().ok()?.get(&id)?.clone();
    Some(Receipt { id, outcome })
}

impl ReceiptWaiters {
    /// Registers a caller waiting for these records, some of which may already have a receipt.
    pub fn register(&mut self, records: Vec<(Hash, Option<Receipt>)>, reply: Sender<SubmitResult>, now: u64) {
        let number = self.next;
        self.next += 1;
        let ids: Vec<Hash> = records.iter().map(|(id, _)| *id).collect();
        let known = records.into_iter().filter_map(|(id, receipt)| Some((id, receipt?)));
        let waiter = Waiter {
            receipts: known.collect(),
            ids,
            reply,
            deadline: now + RECEIPT_TIMEOUT_MILLIS,
        };
        for id in waiter.ids.iter().filter(|id| !waiter.receipts.contains_key(*id)) {
            self.waiters_by_record.entry(*id).or_default().push(number);
        }
        self.waiters.insert(number, waiter);
        self.reply_if_complete(number);
    }

    fn reply_if_complete(&mut self, number: u64) {
        let known = |waiter: &Waiter| waiter.ids.iter().all(|id| waiter.receipts.contains_key(id));
        if self.waiters.get(&number).is_some_and(known) {
            self.reply(number);
        }
    }

    fn reply(&mut self, number: u64) {
        let Some(mut waiter) = self.waiters.remove(&number) else {
            return;
        };
        let mut receipts = Vec::with_capacity(waiter.ids.len());
        for id in waiter.ids {
            if let Some(waiting) = self.waiters_by_record.get_mut(&id) {
                waiting.retain(|other| *other != number);
                if waiting.is_empty() {
                    self.waiters_by_record.remove(&id);
                }
            }
            let outcome = waiter
                .receipts
                .remove(&id)
                .map_or(Outcome::Signed, |receipt| receipt.outcome);
            receipts.push(Receipt { id, outcome });
        }
        let refused = receipts.iter().filter(|one| matches!(one.outcome, Outcome::Refused(_)));
        let refused: Vec<Hash> = refused.map(|one| one.id).collect();
        // The caller may have hung up; the records are unaffected.
        if waiter.reply.send(Ok(receipts)).is_ok() {
            self.refused.extend(refused);
        }
    }

    /// Records these outcomes and replies to callers whose batch is complete.
    pub fn record_outcomes(&mut self, outcomes: &[(Hash, Outcome)]) {
        if self.waiters_by_record.is_empty() {
            return;
        }
        for (id, outcome) in outcomes {
            for number in self.waiters_by_record.remove(id).unwrap_or_default() {
                if let Some(waiter) = self.waiters.get_mut(&number) {
                    let outcome = outcome.clone();
                    waiter.receipts.insert(*id, Receipt { id: *id, outcome });
                }
                self.reply_if_complete(number);
            }
        }
    }

    /// Whether this record's receipt is held for a caller that still waits for other records.
    pub fn holds_receipt(&self, id: &Hash) -> bool {
        self.waiters.values().any(|waiter| waiter.receipts.contains_key(id))
    }

    /// Takes the ids of records whose refusal was delivered to a caller since the last call.
    pub fn take_refused(&mut self) -> Vec<Hash> {
        std::mem::take(&mut self.refused)
    }

    /// Replies to callers whose deadline has passed.
    pub fn expire(&mut self, now: u64) {
        let late = self.waiters.iter().filter(|(_, waiter)| waiter.deadline <= now);
        let late: Vec<u64> = late.map(|(number, _)| *number).collect();
        for number in late {
            self.reply(number);
        }
    }

    /// The earliest deadline.
    pub fn next_deadline(&self) -> u64 {
        self.waiters
            .values()
            .map(|waiter| waiter.deadline)
            .min()
            .unwrap_or(u64::MAX)
    }
}
