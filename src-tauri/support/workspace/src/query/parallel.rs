//! Spreads independent reads over the processor's cores.

use base::error::{ErrorCode, Result};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::{iter, thread};

/// As many as the node keeps connections open for.
const MAX_THREADS: usize = 4;
/// The items that a thread takes at a time. Fewer are not worth one.
const SHARE: usize = 4;

/// Reads something for each item, and returns the results in the items' order.
pub fn read_each<I: Sync, T: Send>(items: &[I], read: impl Fn(&I) -> Result<T> + Sync) -> Result<Vec<T>> {
    read_each_with(items, || (), |(), item| read(item))
}

/// Like [`read_each`], for a reader with state of its own on each thread.
///
/// Each thread takes a few neighbouring items whenever it is free, since the costly ones often lie together.
pub fn read_each_with<I: Sync, State, T: Send>(
    items: &[I],
    start: impl Fn() -> State + Sync,
    read: impl Fn(&State, &I) -> Result<T> + Sync,
) -> Result<Vec<T>> {
    let shares = Mutex::new(items.chunks(SHARE).enumerate());
    let next_share = || shares.lock().next();
    let read_shares = || {
        let state = start();
        let read_share = |(position, share): (usize, &[I])| {
            let results = share.iter().map(|item| read(&state, item));
            Ok((position, results.collect::<Result<Vec<T>>>()?))
        };
        iter::from_fn(next_share)
            .map(read_share)
            .collect::<Result<BTreeMap<usize, Vec<T>>>>()
    };
    // A derivation records only the reads of its own thread.
    let threads = if node::is_recording_inputs() || items.len() < 2 * SHARE {
        1
    } else {
        thread::available_parallelism().map_or(1, |cores| cores.get().min(MAX_THREADS))
    };
    thread::scope(|scope| {
        let mut readers = Vec::new();
        for _ in 1..threads {
            let reader = thread::Builder::new().spawn_scoped(scope, read_shares);
            readers.push(reader.map_err(|error| ErrorCode::NoThread.with("what", error))?);
        }
        let mut results = read_shares()?;
        for reader in readers {
            results.extend(join(reader)?);
        }
        Ok(results.into_values().flatten().collect())
    })
}

/// Waits for a thread's result, and passes its panic on.
pub(crate) fn join<T>(thread: thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_keep_their_order_and_any_failure_fails_the_whole() {
        let numbers = Vec::from_iter(0..101);
        assert_eq!(read_each(&numbers, |number| Ok(*number)).unwrap(), numbers);
        let fail_last = |number: &i32| (*number < 100).then_some(()).ok_or(ErrorCode::DetailsNotHere.into());
        assert_eq!(read_each(&numbers, fail_last), Err(ErrorCode::DetailsNotHere.into()));
    }

    #[test]
    fn a_derivation_reads_on_its_own_thread() {
        let (threads, _) = node::with_inputs(|| read_each(&[(); 20], |()| Ok(thread::current().id())).unwrap());
        assert_eq!(threads, [thread::current().id(); 20]);
    }
}
