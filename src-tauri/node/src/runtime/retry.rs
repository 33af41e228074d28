//! Retries, with back-off, a validator's outbox records that no block included: the mempool was full, a rule refused
//! them, or their dependencies had not arrived.

use crate::chain::execute::{Candidate, is_missing_dependency};
use crate::error::warn_on_error;
use crate::runtime::driver::Driver;
use crate::runtime::waiters::ReceiptWaiters;
use crate::types::Outcome;
use ledger::{Hash, Subject};
use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use systems::Violation;
use systems::shared::amendment::amended_subject;

/// Interval between scans of the outbox for records missing from the mempool, in milliseconds.
const SCAN_INTERVAL_MILLIS: u64 = 5_000;
/// Maximum back-off before a record is retried, in milliseconds.
const MAX_BACKOFF_MILLIS: u64 = 600_000;

/// Whether others have already recorded the same offence, as every validator reports the double votes it sees; this
/// needs no user review.
fn is_duplicate_offence(violation: &Violation) -> bool {
    matches!(violation.rule, "alliance.offence-known" | "alliance.offences-full")
}

/// Whether the record may still become valid: a dependency is missing, or it has expired only by our clock, whereas
/// ledger time decides.
fn is_transient(violation: &Violation) -> bool {
    is_missing_dependency(violation) || violation.rule == "node.too-late"
}

/// Whether the record is an amendment whose revision the ledger already has. One that is ahead may still follow.
fn has_lost_revision(driver: &Driver, id: &Hash, violation: &Violation) -> bool {
    // After a read error the record is refused again on its next attempt.
    let is_taken = || -> Option<bool> {
        let store = &driver.chain.store;
        let record = store.known_record(id).ok()??;
        let row = store.subject(amended_subject(&record)?).ok()??;
        let body: serde_json::Value = serde_json::from_str(record.body_json()).ok()?;
        Some(body.get("revision")?.as_u64()? <= u64::from(row.entry.state.version()?.revision))
    };
    violation.rule == "shared.stale" && is_taken() == Some(true)
}

/// When a record is next resubmitted to the mempool.
struct Backoff {
    until: u64,
    millis: u64,
}

/// The back-off timers and final refusals of outbox records.
#[derive(Default)]
pub struct RetryQueue {
    last_scan: u64,
    /// Each attempt costs all validators a few dry runs, so the delay doubles each time. A record thus never waits
    /// longer after its dependency arrives than it had waited before.
    backoffs: HashMap<Hash, Backoff>,
    refused: HashMap<Hash, Violation>,
}

impl RetryQueue {
    /// Processes record outcomes, including those of other nodes' records.
    pub fn on_outcomes(&mut self, driver: &Driver, outcomes: &[(Hash, Outcome)], now: u64) {
        for (id, outcome) in outcomes {
            match outcome {
                // After a read error the record is refused again on its next attempt.
                Outcome::Refused(why) if driver.chain.store.is_pending(id).unwrap_or(false) => {
                    if is_transient(why) && !has_lost_revision(driver, id, why) {
                        self.back_off(*id, now);
                    } else {
                        self.refused.insert(*id, why.clone());
                    }
                }
                _ => drop(self.backoffs.remove(id)),
            }
        }
    }

    fn back_off(&mut self, id: Hash, now: u64) {
        let before = self.backoffs.get(&id);
        if before.is_some_and(|backoff| backoff.until > now) {
            // It was resubmitted early, as a dependency of other records.
            return;
        }
        let millis = before.map_or(SCAN_INTERVAL_MILLIS, |backoff| {
            (backoff.millis * 2).min(MAX_BACKOFF_MILLIS)
        });
        let until = now + millis;
        self.backoffs.insert(id, Backoff { until, millis });
    }

    /// Rejects finally refused records that no caller is waiting for; a waiting caller gets the refusal and corrects
    /// the record itself.
    pub fn reject_refused(&mut self, driver: &mut Driver, waiters: &ReceiptWaiters, now: u64) {
        if self.refused.is_empty() {
            return;
        }
        let mut refused = std::mem::take(&mut self.refused);
        // After a storage error the record is refused again on its next attempt.
        let waiting = driver.chain.store.pending_records().unwrap_or_default();
        let mut pending_subjects: HashSet<&Subject> = HashSet::new();
        let mut lost_amendments: HashMap<&Subject, Violation> = HashMap::new();
        for record in &waiting {
            let id = record.id();
            if let Some(why) = amended_subject(record).and_then(|subject| lost_amendments.get(subject)) {
                // It is a copy of the rejected one, and would overwrite the colleague's version.
                refused.insert(id, why.clone());
                continue;
            }
            let Some(why) = refused.get(&id) else {
                pending_subjects.extend(record.subjects());
                continue;
            };
            let authority = systems::authority_subjects(record.party());
            let named = record.subjects().iter().chain(record.reads()).chain(&authority);
            let mut named = named.filter(|subject| !systems::is_sink(subject));
            if is_duplicate_offence(why) {
                warn_on_error(
                    "remove a duplicate offence from the outbox",
                    driver.chain.store.remove_pending(std::iter::once(id)),
                );
            } else if named.any(|subject| pending_subjects.contains(subject)) {
                // An earlier record it depends on is still pending, because the mempool was full or it is backing off.
                self.back_off(id, now);
                pending_subjects.extend(record.subjects());
            } else if !waiters.holds_receipt(&id) {
                lost_amendments.extend(amended_subject(record).map(|subject| (subject, why.clone())));
                continue;
            }
            refused.remove(&id);
        }
        warn_on_error("reject refused records", driver.reject(&refused));
    }

    /// The outbox records that `new` depends on and that the mempool lacks, which must be submitted first. Otherwise a
    /// correction could be confirmed before the version that it replaces, and lose to it.
    ///
    /// Such a record is backing off, or a gate has held it and it awaits the next scan.
    pub fn dependencies_of(&self, driver: &Driver, new: &[Arc<Candidate>], has_gate: bool) -> Vec<Arc<Candidate>> {
        if self.backoffs.is_empty() && !has_gate {
            return Vec::new();
        }
        let named = |candidate: &Candidate| -> Vec<Subject> {
            let record = &candidate.record;
            let named = record.subjects().iter().chain(record.reads());
            named.filter(|subject| !systems::is_sink(subject)).cloned().collect()
        };
        let mut needed: HashSet<Subject> = new.iter().flat_map(|one| named(one)).collect();
        let mut steps: HashSet<Hash> = new.iter().flat_map(|next| next.required_records()).copied().collect();
        // After a read error the records wait for a scan.
        let mut records = driver.outbox_not_in_mempool().unwrap_or_default();
        records.reverse();
        records.retain(|one| {
            let is_needed = steps.contains(&one.record.id())
                || one.record.subjects().iter().any(|subject| needed.contains(subject));
            if is_needed {
                needed.extend(named(one));
                steps.extend(one.required_records());
            }
            is_needed
        });
        records.reverse();
        records
    }

    /// The records to resubmit to the mempool now.
    pub fn due_records(&mut self, driver: &Driver, waiters: &ReceiptWaiters, now: u64) -> Vec<Arc<Candidate>> {
        if now < self.last_scan + SCAN_INTERVAL_MILLIS {
            return Vec::new();
        }
        self.last_scan = now;
        // Drop old timers: a record still in the outbox has been retried since.
        self.backoffs
            .retain(|_, backoff| backoff.until + MAX_BACKOFF_MILLIS > now);
        // A failed read is repeated at the next scan.
        let mut records = driver.outbox_not_in_mempool().unwrap_or_default();
        records.retain(|candidate| {
            let id = candidate.record.id();
            self.backoffs.get(&id).is_none_or(|backoff| backoff.until <= now) && !waiters.holds_receipt(&id)
        });
        records
    }
}
