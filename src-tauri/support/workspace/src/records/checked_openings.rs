//! Keeps the private fields that a call has checked against their records. One page or derivation needs each several
//! times.
//!
//! They are dropped with any write to the local store and at the end of the call, so an erasure need not reach them.

use crate::open_ledger::Workspace;
use crate::read_model::SharedReads;
use base::error::Result;
use ledger::{Hash, Opening, Party};
use std::cell::RefCell;
use std::rc::Rc;

/// The records whose fields are kept at a time: those of an order with many invoices.
const MAX_RECORDS: usize = 128;

#[derive(Default)]
struct CheckedOpenings {
    /// The address of the workspace, its firm, and the writes to its local store when these were read.
    source: Option<(usize, Party, u64)>,
    reads: Rc<SharedReads>,
}

thread_local! {
    static KEPT: RefCell<Option<CheckedOpenings>> = const { RefCell::new(None) };
}

/// Drops what was kept.
pub struct KeptOpenings {
    is_outermost: bool,
}

impl Drop for KeptOpenings {
    fn drop(&mut self) {
        if self.is_outermost {
            KEPT.take();
        }
    }
}

/// Has this thread keep what it checks, until the guard is dropped.
#[must_use]
pub fn keep() -> KeptOpenings {
    KEPT.with_borrow_mut(|kept| {
        let is_outermost = kept.is_none();
        kept.get_or_insert_default();
        KeptOpenings { is_outermost }
    })
}

/// What `read` gave for this record before, or gives now.
pub(super) fn once(
    workspace: &Workspace,
    record: &Hash,
    read: impl FnOnce() -> Result<Vec<Opening>>,
) -> Result<Rc<Vec<Opening>>> {
    let reads = KEPT.with_borrow_mut(|kept| {
        // The fields of a planned record are in no store, and end with the plan.
        let kept = kept.as_mut().filter(|_| workspace.node.planned().is_empty())?;
        let writes = workspace.local_store.write_count();
        let source = Some((workspace.address(), workspace.party(), writes));
        if kept.source != source || kept.reads.count() >= MAX_RECORDS {
            (kept.source, kept.reads) = (source, Rc::default());
        }
        Some(Rc::clone(&kept.reads))
    });
    match reads {
        Some(reads) => reads.get(&record.to_string(), read),
        None => read().map(Rc::new),
    }
}
