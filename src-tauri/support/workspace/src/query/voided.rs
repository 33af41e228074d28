//! Leaves void records out of a history.

use super::timeline::DecodedRecord;
use crate::open_ledger::Workspace;
use crate::query::searches;
use base::error::Result;
use ledger::{Hash, Record, Subject};
use node::StoredRecord;
use systems::shared::corrections::void_pairs;
use systems::shared::void::{VOID_KINDS, is_void, void_subject};
use systems::{KindId, State};

/// Removes each void and its original from a subject's records, as [`void_pairs`] says.
pub fn remove(subject: &Subject, records: &mut Vec<DecodedRecord>) {
    let pairs = void_pairs(subject, records.iter().map(|decoded| &decoded.stored.record));
    records.retain(|decoded| !pairs.contains(&decoded.stored.record.id()));
}

/// A subject's confirmed records of these kinds that no confirmed void has taken back, oldest first.
pub fn standing_of_kinds(workspace: &Workspace, subject: &Subject, kinds: &[KindId]) -> Result<Vec<StoredRecord>> {
    let mut found = searches::of_kinds(workspace, subject, &with_voids(kinds))?;
    let pairs = void_pairs(subject, found.iter().map(|stored| &stored.record));
    found.retain(|stored| !is_void(&stored.record) && !pairs.contains(&stored.record.id()));
    Ok(found)
}

/// These kinds and the voids of their systems.
pub fn with_voids(kinds: &[KindId]) -> Vec<KindId> {
    let system = |kind: &KindId| kind.text().split('.').next();
    let voids = VOID_KINDS
        .iter()
        .filter(|void| kinds.iter().any(|kind| system(kind) == system(void)));
    kinds.iter().chain(voids).copied().collect()
}

/// The confirmed, pending or planned void of one of our own records.
pub fn void_of(workspace: &Workspace, record: &Record) -> Result<Option<Hash>> {
    let state = workspace
        .pending()
        .state(&void_subject(record.party(), &record.id())?)?;
    Ok(match state.as_deref() {
        Some(State::Void(void)) => Some(void.by),
        _ => None,
    })
}
