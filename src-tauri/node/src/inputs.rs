//! Records what a calculation reads, so that the read model repeats it only when one of those inputs has changed.

use ledger::{Hash, Subject};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The short hash of something that can be read. A collision only repeats a calculation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Input(pub(crate) i32);

impl Input {
    /// Stands for a read that any record may affect, such as a query of the tables.
    pub(crate) const ANY_SUBJECT: Self = Self(0);
    /// Stands for the names of all firms, on which the rows of unconfirmed records depend.
    pub const ANY_NAME: Self = Self(1);

    /// A subject's state, records and row.
    pub(crate) fn subject(subject: &Subject) -> Self {
        Self::hashed(&subject.index_key())
    }

    /// A subject until its derivation reports a later revision.
    pub(crate) fn revision(subject: &Subject, revision: usize) -> Self {
        Self::local_value(subject.as_str(), &revision.to_string())
    }

    /// One value of the local store.
    pub(crate) fn local_value(space: &str, key: &str) -> Self {
        Self::hashed(&Hash::of_parts(&[space.as_bytes(), b"\0", key.as_bytes()]))
    }

    /// All values of a namespace of the local store.
    #[must_use]
    pub fn namespace(space: &str) -> Self {
        Self::hashed(&Hash::of(space.as_bytes()))
    }

    pub(crate) const fn hashed(hash: &Hash) -> Self {
        let [a, b, c, d, ..] = hash.0;
        Self(i32::from_le_bytes([a, b, c, d]))
    }
}

thread_local! {
    static RECORDED: RefCell<Option<BTreeSet<Input>>> = const { RefCell::new(None) };
}

/// Notes a read, if this thread is recording.
pub(crate) fn note(input: impl FnOnce() -> Input) {
    RECORDED.with_borrow_mut(|recorded| recorded.as_mut().map(|inputs| inputs.insert(input())));
}

/// Whether this thread notes what it reads.
#[must_use]
pub fn is_recording_inputs() -> bool {
    RECORDED.with_borrow(Option::is_some)
}

/// Runs a calculation, and returns what it has read on this thread.
pub fn record_inputs(calculate: impl FnOnce()) -> BTreeSet<Input> {
    with_inputs(calculate).1
}

/// Like [`record_inputs`], with the result. A calculation around this one has read the same.
pub fn with_inputs<T>(calculate: impl FnOnce() -> T) -> (T, BTreeSet<Input>) {
    let outer = RECORDED.replace(Some(BTreeSet::new()));
    let result = calculate();
    let inputs = RECORDED.replace(outer).unwrap_or_default();
    note_inputs(&inputs);
    (result, inputs)
}

/// Notes the reads behind a result that is used again.
pub fn note_inputs(inputs: &BTreeSet<Input>) {
    for input in inputs {
        note(|| *input);
    }
}

/// Runs a calculation that returns the revisions of some subjects, and depends on those instead of on all their records.
/// Its result is current only once these subjects have been derived.
pub fn with_revisions<T>(calculate: impl FnOnce() -> (T, BTreeMap<Subject, usize>)) -> T {
    let outer = RECORDED.replace(Some(BTreeSet::new()));
    let (result, revisions) = calculate();
    let mut inputs = RECORDED.replace(outer).unwrap_or_default();
    for (subject, revision) in &revisions {
        inputs.remove(&Input::subject(subject));
        inputs.insert(Input::revision(subject, *revision));
    }
    note_inputs(&inputs);
    result
}
