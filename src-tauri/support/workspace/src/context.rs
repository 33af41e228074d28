//! What a thread knows about the call that it works for.
//!
//! Any use case can need these values, so they are not parameters. The module that a field names is the only one that
//! changes it, and undoes the change when its scope ends.

use crate::local::import_history::Recording;
use crate::query::outbox::OutboxSnapshot;
use crate::signing::consent::MissingConsents;
use crate::signing::correction::Correction;
use crate::signing::late_entry::Question;
use node::PlannedRecords;
use std::cell::{Cell, RefCell};
use std::sync::Arc;

/// Each field has its own cell, because code that holds one may call code that uses another.
#[derive(Default)]
pub(crate) struct CallContext {
    /// Whether the caller has asked for the checks that scripts may do without; see [`guarding`].
    is_guarded: Cell<bool>,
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
    /// `refresh`: whether the read model was just made current for this page.
    pub is_model_collected: Cell<bool>,
}

thread_local! {
    pub(crate) static CONTEXT: CallContext = CallContext::default();
}

/// Runs a call with or without the checks that the window asks for with `guarded`.
pub fn guarding<T>(is_guarded: bool, call: impl FnOnce() -> T) -> T {
    struct Restore(bool);
    impl Drop for Restore {
        fn drop(&mut self) {
            CONTEXT.with(|context| context.is_guarded.set(self.0));
        }
    }
    let _restore = Restore(CONTEXT.with(|context| context.is_guarded.replace(is_guarded)));
    call()
}

/// Whether the running call has asked for those checks.
#[must_use]
pub fn is_guarded() -> bool {
    CONTEXT.with(|context| context.is_guarded.get())
}

/// Wraps work that another thread does for this call. That thread inherits the guard. Its other fields start empty,
/// since they collect the results of one thread's work.
pub fn hand_over<T>(work: impl FnOnce() -> T + Send) -> impl FnOnce() -> T + Send {
    let is_guarded = is_guarded();
    move || guarding(is_guarded, work)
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
    fn a_worker_inherits_the_guard_but_has_no_caller_to_ask() {
        for is_asked_for in [false, true] {
            let start = || Ok(std::thread::spawn(hand_over(|| (is_guarded(), late_entry::can_ask()))));
            let worker = guarding(is_asked_for, || late_entry::answering(None, start)).unwrap();
            assert_eq!(worker.join().unwrap(), (is_asked_for, false));
            assert!(!is_guarded());
        }
    }
}
