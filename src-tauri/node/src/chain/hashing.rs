//! Encodes and hashes the subject states that a block changed, for storage and for the index.

use crate::chain::execute::ChangedSubject;
use crate::chain::state_cache::CachedSubject;
use crate::store::HashedSubject;
use ledger::{Hash, Subject};

impl HashedSubject {
    /// Most records that reach a subscriber extend only its history; its state then keeps its bytes and their hash.
    fn new(subject: &Subject, next: &mut CachedSubject) -> Self {
        let (state, state_hash) = match next.state_hash {
            Some(unchanged) => (None, unchanged),
            None => {
                let bytes = next.row.entry.state.to_canonical();
                let hash = Hash::of(&bytes);
                next.state_len = bytes.len();
                next.state_hash = Some(hash);
                (Some(bytes), hash)
            }
        };
        Self {
            key: *next.key.get_or_insert_with(|| subject.index_key()),
            value: next.row.index_value(state_hash).hash(),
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
            .map(|(subject, changed)| HashedSubject::new(subject, &mut changed.next))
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
