//! Batches and verifies the openings of private fields that desktops disclose to each other, both attachments and plain
//! values (`docs/protocol.md`, sections 17 and 19).

use crate::error::{NodeError, Result};
use crate::exchange::{MAX_OPENINGS, OpeningVerdict};
use crate::runtime::Node;
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use ledger::{Hash, Opening, Party, Record};

/// Storage quota per firm, for attachments and for values each: 2 GiB.
pub const MAX_BYTES_PER_PARTY: u64 = 2 << 30;
/// Maximum bytes of openings per message, unless a single one is longer.
const MAX_BATCH_BYTES: usize = 64 * 1024;

/// Namespace of the fields that were erased here, by record and name.
pub const ERASED_SPACE: &str = "openings-erased";
/// Namespace of the openings of profiles that other firms sent us, by record.
pub const PROFILE_COPIES_SPACE: &str = "profile-copies";

/// Whether an opening is accepted, or the code of the rule it violates.
pub type OpeningCheck = Result<(), &'static str>;

/// The openings collected for one message.
#[derive(Default)]
pub struct OpeningBatch {
    bytes: usize,
    pub openings: Vec<Opening>,
}

impl OpeningBatch {
    /// Adds an opening. Returns false if the batch is full.
    pub fn add(&mut self, opening: Opening) -> bool {
        self.bytes += serde_json::to_vec(&opening).map_or(MAX_BATCH_BYTES, |text| text.len());
        let fits = self.openings.len() < MAX_OPENINGS && self.bytes <= MAX_BATCH_BYTES;
        if fits || self.openings.is_empty() {
            self.openings.push(opening);
            return true;
        }
        false
    }
}

/// Whether a record is confirmed or pending here.
pub fn is_known_record(node: &Node, id: &Hash) -> Result<bool> {
    node.read_with_archive(|store| store.has_record(id))
}

/// Whether a field was erased here, and so must not be stored again.
pub fn is_erased(store: &LocalStore, opening: &Opening) -> Result<bool> {
    let key = format!("{} {}", opening.record, opening.name);
    Ok(store.get(ERASED_SPACE, &key)?.is_some())
}

/// Finds a confirmed or pending record.
pub fn find_record(node: &Node, id: &Hash) -> Result<Option<Record>> {
    node.read_pinned(|store| match store.cached_record(id)? {
        None => store.known_record(id),
        cached => Ok(cached),
    })
}

/// Whether a record commits to an opening.
pub fn is_committed(record: &Record, opening: &Opening) -> bool {
    opening.record == record.id() && record.commits().iter().any(|commitment| opening.opens(commitment))
}

/// Compares stored openings with their record's commitments.
///
/// # Errors
/// [`NodeError::Damaged`] if one is not what was signed.
pub fn check_openings(record: &Record, openings: &[Opening]) -> Result<()> {
    let changed = openings.iter().find(|opening| !is_committed(record, opening));
    changed.map_or(Ok(()), |opening| {
        let what = format!("{} of record {} is not what was signed", opening.name, record.id());
        Err(NodeError::damaged(LOCAL_STORE_FILE, what))
    })
}

impl Node {
    /// A confirmed or pending record.
    pub fn known_record(&self, id: &Hash) -> Result<Option<Record>> {
        match self.planned().record(id) {
            Some(planned) => Ok(Some(planned.clone())),
            None => find_record(self, id),
        }
    }

    /// [`check_openings`] for a confirmed, pending or rejected record. Openings are stored just before their record,
    /// so those of an unknown one pass.
    ///
    /// # Errors
    /// As [`check_openings`], and on storage errors.
    pub fn check_openings(&self, id: &Hash, openings: &[Opening]) -> Result<()> {
        let record = match self.known_record(id)? {
            None => self.read(|store| store.rejected_by_id(id))?,
            known => known,
        };
        record.map_or(Ok(()), |record| check_openings(&record, openings))
    }
}

/// Verifies openings of records by `authors` against their commitments and passes the valid ones to `store`. An opening
/// whose record has not arrived gets no verdict, so it is sent again.
pub fn verify_openings(
    node: &Node,
    authors: &[Party],
    openings: Vec<Opening>,
    mut store: impl FnMut(&Party, Opening) -> Result<OpeningCheck>,
) -> Result<Vec<OpeningVerdict>> {
    let mut verdicts = Vec::new();
    for opening in openings {
        let Some(record) = find_record(node, &opening.record)? else {
            continue;
        };
        let id = opening.record;
        let name = opening.name.clone();
        let check = if !authors.contains(record.party()) {
            Err("documents.not-theirs")
        } else if !is_committed(&record, &opening) {
            Err("documents.not-committed")
        } else {
            store(record.party(), opening)?
        };
        verdicts.push(OpeningVerdict {
            name,
            record: id,
            rule: check.err().map(str::to_owned),
        });
    }
    Ok(verdicts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn batch_holds_one_long_or_several_short_openings() {
        let opening = |length: usize| Opening {
            name: "note".to_owned(),
            record: Hash([1; 32]),
            salt: Hash([2; 32]),
            value: json!("x".repeat(length)),
        };
        let taken = |lengths: &[usize]| {
            let mut batch = OpeningBatch::default();
            lengths.iter().take_while(|length| batch.add(opening(**length))).count()
        };
        assert_eq!(taken(&[MAX_BATCH_BYTES, 1]), 1);
        assert_eq!(taken(&[1, MAX_BATCH_BYTES, 1]), 1);
        assert_eq!(taken(&[MAX_BATCH_BYTES / 4; 8]), 3);
        assert_eq!(taken(&[1; 100]), MAX_OPENINGS);
    }
}
