//! What a thread knows about the call that it works for.
//!
//! Any use case can need these values, so they are not parameters. The module that a field names is the only one that
//! changes it, and undoes the change when its scope ends.

use crate::local::import_history::Recording;
use crate::query::outbox::OutboxSnapshot;
use crate::records::checked_openings::{self, CheckedOpenings};
use crate::signing::consent::MissingConsents;
use crate::signing::correction::Correction;
use crate::signing::late_entry::Question;
use node::PlannedRecords;
use std::cell::{Cell, RefCell};
use std::sync::Arc;

/// Each field has its own cell, because code that holds one may call code that uses another.
#[derive(Default)]
pub(crate) struct CallContext {
    /// `late_entry`: the later stock counts to ask the caller about, or the caller's answer.
    pub count_question: RefCell<Option<Question>>,
    /// `submit`: how many records this thread has had stored.
    pub stored_records: Cell<usize>,
    /// `import_history`: the import to which submitted records belong.
    pub import: RefCell<Option<Recording>>,
    /// `correction`: the correction whose replacement the next review is.
    pub awaiting_replacement: RefCell<Option<Correction>>,
    /// `consent`: the missing consents, while a correction is planned as if every firm agreed.
    pub assumed_consents: RefCell<Option<MissingConsents>>,
    /// `outbox`: the snapshot that all parts of a derivation read.
    pub pinned_outbox: RefCell<Option<Arc<OutboxSnapshot>>>,
    /// `checked_openings`: the private fields that this call has read since the local store was last written.
    pub checked_openings: RefCell<Option<CheckedOpenings>>,
    /// `refresh`: whether the read model was just made current for this page.
    pub is_model_collected: Cell<bool>,
    /// `updating`: whether the caller would rather ask again than wait for the read model.
    pub is_polling: Cell<bool>,
    /// `updating`: the backlog for which such a caller was refused.
    pub refused_backlog: Cell<Option<u64>>,
}

thread_local! {
    pub(crate) static CONTEXT: CallContext = CallContext::default();
}

/// Wraps work that another thread does for this call. That thread's fields start empty, since they collect the results
/// of one thread's work.
pub fn hand_over<T>(work: impl FnOnce() -> T + Send) -> impl FnOnce() -> T + Send {
    move || {
        let _kept = checked_openings::keep();
        work()
    }
}

/// Whether another thread would read differently: a derivation records only the reads of its own thread, and only that
/// thread sees a planned correction.
pub(crate) fn is_bound_to_thread() -> bool {
    OutboxSnapshot::pinned().is_some() || PlannedRecords::any(|_| true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::signing::late_entry;

    #[test]
    fn a_worker_has_no_caller_to_ask() {
        let start = || Ok(std::thread::spawn(hand_over(late_entry::can_ask)));
        let worker = late_entry::answering(None, start).unwrap();
        assert!(!worker.join().unwrap());
    }
}
