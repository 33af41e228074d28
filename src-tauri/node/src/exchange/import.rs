//! Validates a peer's records and adds them to the outbox, refuses them, defers them until dependencies arrive, or
//! stores them as conflicts for the user.

use super::message::PeerRefusal;
use crate::chain::PeerRecordVerdict;
use crate::chain::execute::{Candidate, node_violation};
use crate::error::Result;
use crate::runtime::Driver;
use crate::store::Store;
use ledger::{Hash, Party, PublicKey, Record, Subject, Time};
use std::collections::BTreeSet;
use systems::Violation;

/// Maximum pending records per peer firm; more are accepted once those are confirmed.
const MAX_PEER_RECORDS: usize = 1_024;
/// Maximum conflicting records per node, so that one node cannot crowd out the others.
const MAX_CONFLICTS: usize = 64;

/// The result of importing a message's records.
#[derive(Debug, Default)]
pub struct ImportResult {
    /// Records that are stored or confirmed here.
    pub have: Vec<Hash>,
    /// Records that were refused.
    pub refusal: Vec<PeerRefusal>,
    /// Subjects needed before the remaining records can be validated.
    pub wanted: BTreeSet<Subject>,
    /// Whether anything changed.
    pub changed: bool,
}

/// The peer that sent the records.
pub struct RecordSender {
    /// Their firm.
    pub party: Party,
    pub node: PublicKey,
}

fn peer_refusal(record: &Record, against: Vec<Hash>, why: Violation) -> PeerRefusal {
    PeerRefusal {
        against,
        field: why.field,
        id: record.id(),
        rule: why.rule.to_owned(),
        values: why.values,
    }
}

/// Answers for the records that are known or refused without the rules, and returns the others, each once.
fn precheck(
    store: &Store,
    from: &RecordSender,
    records: Vec<Candidate>,
    result: &mut ImportResult,
) -> Result<Vec<Candidate>> {
    let is_theirs = |record: &Record| *record.party() == from.party;
    let already_pending = store
        .pending_records()?
        .iter()
        .filter(|record| is_theirs(record))
        .count();
    let mut seen = BTreeSet::new();
    let mut unknown: Vec<Candidate> = Vec::new();
    for candidate in records.into_iter().filter(|one| seen.insert(one.record.id())) {
        let record = &candidate.record;
        if store.has_record(&record.id())? {
            result.have.push(record.id());
        } else if !is_theirs(record) {
            let why = node_violation("exchange.not-theirs", "party", &record.party().to_string());
            result.refusal.push(peer_refusal(record, Vec::new(), why));
        } else if already_pending + unknown.len() >= MAX_PEER_RECORDS {
            let why = node_violation("exchange.full", "", &MAX_PEER_RECORDS.to_string());
            result.refusal.push(peer_refusal(record, Vec::new(), why));
        } else {
            unknown.push(candidate);
        }
    }
    Ok(unknown)
}

/// Runs the rules on each record and acts on the verdict, within the caller's transaction.
fn validate_and_store(
    driver: &mut Driver,
    from: &RecordSender,
    records: &[Candidate],
    result: &mut ImportResult,
) -> Result<()> {
    let now = driver.wall_time();
    let chain = &mut driver.chain;
    let stored = chain.store.conflicting_records()?;
    let from_node = stored.iter().filter(|conflict| conflict.node == from.node);
    let mut their_conflicts: BTreeSet<Hash> = from_node.map(|conflict| conflict.record.id()).collect();
    chain.validate_peer_records(now, records, |store, candidate, verdict| {
        let record = &candidate.record;
        match verdict {
            PeerRecordVerdict::Valid => {
                store.save_pending(record)?;
                store.delete_conflict(&record.id())?;
                result.have.push(record.id());
                result.changed = true;
            }
            PeerRecordVerdict::Premature(missing) => result.wanted.extend(missing),
            PeerRecordVerdict::Invalid { conflicts, violation } => {
                // A record that conflicts with another pending one is kept for the user to decide.
                if let Some(first) = conflicts.first()
                    && their_conflicts.len() < MAX_CONFLICTS
                    && their_conflicts.insert(record.id())
                {
                    store.save_conflict(record, &from.node, first, now)?;
                    result.changed = true;
                }
                result.refusal.push(peer_refusal(record, conflicts, violation));
            }
        }
        Ok(())
    })
}

/// Commits the open transaction if its work has succeeded, and rolls it back otherwise.
fn end_transaction(store: &Store, outcome: Result<()>) -> Result<()> {
    if outcome.is_ok() {
        return store.commit();
    }
    store.roll_back()?;
    outcome
}

/// Validates records with verified signatures on top of the outbox and stores the valid ones.
///
/// # Errors
/// On storage errors; none of the records is then stored.
pub fn import_records(driver: &mut Driver, from: &RecordSender, records: Vec<Candidate>) -> Result<ImportResult> {
    let mut result = ImportResult::default();
    let unknown = precheck(&driver.chain.store, from, records, &mut result)?;
    if unknown.is_empty() {
        return Ok(result);
    }
    driver.chain.store.begin()?;
    let outcome = validate_and_store(driver, from, &unknown, &mut result);
    end_transaction(&driver.chain.store, outcome)?;
    Ok(result)
}

/// Records that a peer has stored these outbox records; returns whether that is new.
pub fn note_peer_copies(driver: &Driver, node: &PublicKey, have: &[Hash], now: Time) -> Result<bool> {
    let store = &driver.chain.store;
    let held = store.peer_copies()?;
    let mut changed = false;
    store.begin()?;
    let outcome = have.iter().try_for_each(|id| -> Result<()> {
        let is_new = store.is_pending(id)? && !held.iter().any(|(known, by, _)| known == id && by == node);
        if is_new {
            store.save_peer_copy(id, node, now)?;
            changed = true;
        }
        Ok(())
    });
    end_transaction(store, outcome)?;
    Ok(changed)
}
