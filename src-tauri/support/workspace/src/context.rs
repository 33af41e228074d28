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
    /// The checks that the caller has asked for; see [`with_strictness`].
    strictness: Cell<Strictness>,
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

/// Which of the checks that could stop a released script a caller has asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Strictness {
    /// None. What must be assumed is signed, with a warning.
    #[default]
    Lenient,
    /// Those of the member `guarded`, which gets no new ones.
    Guarded,
    /// All, as in the window. What would have to be assumed is asked.
    Strict,
}

/// Runs a call with these checks.
pub fn with_strictness<T>(strictness: Strictness, call: impl FnOnce() -> T) -> T {
    struct Restore(Strictness);
    impl Drop for Restore {
        fn drop(&mut self) {
            CONTEXT.with(|context| context.strictness.set(self.0));
        }
    }
    let _restore = Restore(CONTEXT.with(|context| context.strictness.replace(strictness)));
    call()
}

/// That of the running call.
#[must_use]
pub fn strictness() -> Strictness {
    CONTEXT.with(|context| context.strictness.get())
}

/// Whether the running call has asked for the checks of `guarded`, or for all.
#[must_use]
pub fn is_guarded() -> bool {
    strictness() >= Strictness::Guarded
}

/// Whether the running call has asked for all checks. Every new check that can stop a script depends on this.
#[must_use]
pub fn is_strict() -> bool {
    strictness() == Strictness::Strict
}

/// Whether a check applies that a released member asks for singly.
#[must_use]
pub fn is_opted_in(member: Option<bool>) -> bool {
    member == Some(true) || is_strict()
}

/// Wraps work that another thread does for this call. That thread inherits the strictness. Its other fields start empty,
/// since they collect the results of one thread's work.
pub fn hand_over<T>(work: impl FnOnce() -> T + Send) -> impl FnOnce() -> T + Send {
    let strictness = strictness();
    move || {
        let _kept = checked_openings::keep();
        with_strictness(strictness, work)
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
    fn a_worker_inherits_the_strictness_but_has_no_caller_to_ask() {
        for asked_for in [Strictness::Lenient, Strictness::Guarded, Strictness::Strict] {
            let start = || Ok(std::thread::spawn(hand_over(|| (strictness(), late_entry::can_ask()))));
            let worker = with_strictness(asked_for, || late_entry::answering(None, start)).unwrap();
            assert_eq!(worker.join().unwrap(), (asked_for, false));
            assert!(!is_guarded());
        }
    }
}
