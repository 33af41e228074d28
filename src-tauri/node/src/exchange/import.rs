//! Validates a peer's records and adds them to the outbox, refuses them, defers them until dependencies arrive, or
//! stores them as conflicts for the user.

use super::message::PeerRefusal;
use crate::chain::PeerRecordVerdict;
use crate::driver::Driver;
use crate::error::NodeError;
use crate::execute::{Candidate, violation};
use crate::store::Store;
use ledger::{Hash, Party, PublicKey, Record, Subject, Time};
use std::collections::BTreeSet;
use systems::{Entry, Violation};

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

fn refusal(record: &Record, against: Vec<Hash>, why: Violation) -> PeerRefusal {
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
) -> Result<Option<Result<(), Violation>>, NodeError> {
    if store.has_record(&record.id())? {
        return Ok(Some(Ok(())));
    }
    let refused = |rule, field, value: String| Ok(Some(Err(violation(rule, field, &value))));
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
pub fn import_records(
    driver: &mut Driver,
    from: &RecordSender,
    records: Vec<Candidate>,
) -> Result<ImportResult, NodeError> {
    let now = driver.time();
    let mut result = ImportResult::default();
    let mut unknown = Vec::new();
    let from_peer = |record: &&Record| *record.party() == from.party;
    let mut count = driver.chain.store.pending()?.iter().filter(from_peer).count();
    let mut seen = BTreeSet::new();
    // Deduplicate within the message.
    for candidate in records.into_iter().filter(|one| seen.insert(one.record.id())) {
        match precheck(&driver.chain.store, from, &candidate.record, count)? {
            Some(Ok(())) => result.have.push(candidate.record.id()),
            Some(Err(why)) => result.refusal.push(refusal(&candidate.record, Vec::new(), why)),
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
                        result.refusal.push(refusal(record, against, violation));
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
pub fn note_peer_copies(driver: &Driver, node: &PublicKey, have: &[Hash], now: Time) -> Result<bool, NodeError> {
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

/// On a light node, adopts subject states proved by evidence where the local ledger is behind. A full node relies only
/// on its own blocks.
///
/// # Errors
/// If a state's form is newer than this program.
pub fn adopt_proved_states(driver: &mut Driver, evidence: &[ledger::Evidence]) -> Result<(), NodeError> {
    if driver.light().is_none() {
        return Ok(());
    }
    for file in evidence {
        for shown in &file.subjects {
            let Some((value, state)) = &shown.present else { continue };
            let entry = Entry {
                state: std::sync::Arc::new(crate::light::read_state(&shown.subject, state.bytes())?),
                count: value.count,
                turn: value.turn,
                changed: value.changed,
            };
            driver.chain.add_proved_state(shown.subject.clone(), entry);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::SystemClock;
    use crate::driver::DriverConfig;
    use ledger::{Anchor, Evidence, Trusted};
    use std::path::PathBuf;
    use std::sync::Arc;

    struct TempFolder(PathBuf);

    impl Drop for TempFolder {
        fn drop(&mut self) {
            std::fs::remove_dir_all(&self.0).unwrap();
        }
    }

    /// A full node validates blocks against its own states: with an adopted state it could not commit the block that
    /// creates that subject.
    #[test]
    fn only_light_node_adopts_proved_states() {
        let file = include_bytes!("../../../../docs/vectors/evidence-sets-good.json");
        let evidence = Evidence::parse(file.trim_ascii_end()).unwrap();
        for light in [false, true] {
            let name = format!("sealroad-lend-{light}-{}", std::process::id());
            let folder = TempFolder(std::env::temp_dir().join(name));
            std::fs::create_dir_all(&folder.0).unwrap();
            let genesis = evidence.genesis.clone();
            match light {
                true => Driver::create_light(&folder.0, &Trusted::from_anchor(&Anchor::of(genesis))).unwrap(),
                false => Driver::create(&folder.0, &genesis).unwrap(),
            }
            let mut driver = Driver::open(DriverConfig {
                folder: folder.0.clone(),
                vote_key: None,
                clock: Arc::new(SystemClock),
                failpoint: None,
                timeouts: consensus::Timeouts::default(),
                follow_only: true,
            })
            .unwrap();
            // The vector's states belong to no system, so reading them fails.
            let result = adopt_proved_states(&mut driver, std::slice::from_ref(&evidence));
            assert_eq!(result.is_err(), light, "{result:?}");
        }
    }
}
