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
    /// Their node.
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

/// The verdict for a record that can be decided without the rules; `None` if they must run.
fn precheck(
    store: &Store,
    from: &RecordSender,
    record: &Record,
    peer_count: usize,
) -> Result<Option<Result<(), Violation>>> {
    if store.has_record(&record.id())? {
        return Ok(Some(Ok(())));
    }
    let refused = |rule, field, value: String| Ok(Some(Err(node_violation(rule, field, &value))));
    if *record.party() != from.party {
        return refused("exchange.not-theirs", "party", record.party().to_string());
    }
    if peer_count >= MAX_PEER_RECORDS {
        return refused("exchange.full", "", MAX_PEER_RECORDS.to_string());
    }
    Ok(None)
}

/// Validates records with verified signatures on top of the outbox and stores the valid ones.
///
/// # Errors
/// On storage errors; none of the records is then stored.
pub fn import_records(driver: &mut Driver, from: &RecordSender, records: Vec<Candidate>) -> Result<ImportResult> {
    let now = driver.wall_time();
    let mut result = ImportResult::default();
    let mut unknown = Vec::new();
    let from_peer = |record: &&Record| *record.party() == from.party;
    let mut count = driver.chain.store.pending_records()?.iter().filter(from_peer).count();
    let mut seen = BTreeSet::new();
    // Deduplicate within the message.
    for candidate in records.into_iter().filter(|one| seen.insert(one.record.id())) {
        match precheck(&driver.chain.store, from, &candidate.record, count)? {
            Some(Ok(())) => result.have.push(candidate.record.id()),
            Some(Err(why)) => result.refusal.push(peer_refusal(&candidate.record, Vec::new(), why)),
            None => {
                count += 1;
                unknown.push(candidate);
            }
        }
    }
    if unknown.is_empty() {
        return Ok(result);
    }
    driver.chain.store.begin()?;
    let conflicts = driver.chain.store.conflicting_records();
    let validated = conflicts.and_then(|conflicts| {
        let from_peer = conflicts.iter().filter(|conflict| conflict.node == from.node);
        let mut known: BTreeSet<Hash> = from_peer.map(|conflict| conflict.record.id()).collect();
        driver
            .chain
            .validate_peer_records(now, &unknown, |store, candidate, validated| {
                let record = &candidate.record;
                match validated {
                    PeerRecordVerdict::Valid => {
                        store.save_pending(record)?;
                        store.delete_conflict(&record.id())?;
                        result.have.push(record.id());
                        result.changed = true;
                    }
                    PeerRecordVerdict::Premature(missing) => result.wanted.extend(missing),
                    PeerRecordVerdict::Invalid {
                        conflicts: against,
                        violation,
                    } => {
                        if let Some(first) = against.first()
                            && known.len() < MAX_CONFLICTS
                            && known.insert(record.id())
                        {
                            store.save_conflict(record, &from.node, first, now)?;
                            result.changed = true;
                        }
                        result.refusal.push(peer_refusal(record, against, violation));
                    }
                }
                Ok(())
            })
    });
    match validated {
        Ok(()) => driver.chain.store.commit()?,
        Err(error) => {
            driver.chain.store.roll_back()?;
            return Err(error);
        }
    }
    Ok(result)
}

/// Records that a peer has stored these outbox records; returns whether that is new.
///
/// # Errors
/// On storage errors.
pub fn note_peer_copies(driver: &Driver, node: &PublicKey, have: &[Hash], now: Time) -> Result<bool> {
    let store = &driver.chain.store;
    let held = store.peer_copies()?;
    let mut changed = false;
    store.begin()?;
    for id in have {
        let new = store.is_pending(id)? && !held.iter().any(|(known, by, _)| known == id && by == node);
        if new {
            store.save_peer_copy(id, node, now)?;
            changed = true;
        }
    }
    store.commit()?;
    Ok(changed)
}
