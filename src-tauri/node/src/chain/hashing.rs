//! Encodes and hashes the subject states that a block changed, for storage and for the index.

use crate::chain::execute::ChangedSubject;
use crate::store::HashedSubject;
use ledger::{Hash, Subject};

impl HashedSubject {
    fn new(subject: &Subject, changed: &mut ChangedSubject) -> Self {
        let state = changed.row.entry.state.to_canonical();
        changed.state_len = state.len();
        Self {
            key: subject.index_key(),
            value: changed.row.index_value(Hash::of(&state)).hash(),
            state,
        }
    }
}

/// Below this many subjects, hashing finishes before a new thread would be scheduled.
const PARALLEL_THRESHOLD: usize = 1024;

/// Hashes the changed subjects, on two threads if there are many.
pub fn hash_changed(changed: &mut [(Subject, ChangedSubject)]) -> Vec<HashedSubject> {
    let hash = |chunk: &mut [(Subject, ChangedSubject)]| -> Vec<HashedSubject> {
        chunk
            .iter_mut()
            .map(|(subject, changed)| HashedSubject::new(subject, changed))
            .collect()
    };
    if changed.len() < PARALLEL_THRESHOLD {
        return hash(changed);
    }
    let (one, other) = changed.split_at_mut(changed.len() / 2);
    std::thread::scope(|scope| {
        let worker = scope.spawn(|| hash(other));
        let mut hashed = hash(one);
        hashed.extend(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        hashed
    })
}
