//! Keeps the private fields that running calls have checked against their records. One page or derivation needs each
//! several times.
//!
//! They are dropped with any write to the local store and at the end of each call, so an erasure need not reach them.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Hash, Opening, Party};
use node::Input;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The records whose fields are kept at a time: those of an order with many invoices, for each of four threads.
const MAX_RECORDS: usize = 512;

#[derive(Default)]
pub(crate) struct CheckedOpenings(Mutex<Kept>);

#[derive(Default)]
struct Kept {
    /// The guards that exist. Without one, nothing is kept.
    guards: usize,
    /// The firm, and the number of writes to the local store, for which `by_record` was read.
    source: Option<(Party, u64)>,
    by_record: BTreeMap<Hash, Checked>,
}

struct Checked {
    openings: Arc<Vec<Opening>>,
    /// What was read for them. A derivation that takes them depends on it.
    inputs: BTreeSet<Input>,
}

/// Drops what was kept.
pub struct KeptOpenings<'a>(&'a CheckedOpenings);

impl Drop for KeptOpenings<'_> {
    fn drop(&mut self) {
        let mut kept = self.0.0.lock();
        kept.guards -= 1;
        kept.by_record.clear();
    }
}

/// Has the workspace keep what is checked, until the guard is dropped.
#[must_use]
pub fn keep(workspace: &Workspace) -> KeptOpenings<'_> {
    let cache = workspace.checked_openings();
    cache.0.lock().guards += 1;
    KeptOpenings(cache)
}

/// What `read` gave for this record before, or gives now.
pub(super) fn once(
    workspace: &Workspace,
    record: &Hash,
    read: impl FnOnce() -> Result<Vec<Opening>>,
) -> Result<Arc<Vec<Opening>>> {
    // The fields of a planned record are in no store, and end with the plan.
    if !workspace.node.planned().is_empty() {
        return read().map(Arc::new);
    }
    let cache = &workspace.checked_openings().0;
    let source = Some((workspace.party(), workspace.local_store.write_count()));
    {
        let kept = cache.lock();
        if kept.source == source
            && let Some(checked) = kept.by_record.get(record)
        {
            node::note_inputs(&checked.inputs);
            return Ok(Arc::clone(&checked.openings));
        }
    }
    let (openings, inputs) = node::with_inputs(read);
    let openings = Arc::new(openings?);
    let mut kept = cache.lock();
    if kept.source != source || kept.by_record.len() >= MAX_RECORDS {
        kept.source = source;
        kept.by_record.clear();
    }
    if kept.guards > 0 {
        let openings = Arc::clone(&openings);
        kept.by_record.insert(*record, Checked { openings, inputs });
    }
    Ok(openings)
}
