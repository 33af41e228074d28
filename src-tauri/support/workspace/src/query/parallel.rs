//! Spreads independent reads over the processor's cores.

use crate::context::{hand_over, is_bound_to_thread};
use base::error::{ErrorCode, Result};
use std::thread;

/// As many as the node keeps connections open for.
const MAX_THREADS: usize = 4;
/// Fewer reads are not worth a thread.
const MIN_SHARE: usize = 4;

/// Reads something for each item, and returns the results in the items' order.
pub fn read_each<I: Sync, T: Send>(items: &[I], read: impl Fn(&I) -> Result<T> + Sync) -> Result<Vec<T>> {
    read_in_shares(items, |share| share.iter().map(&read).collect())
}

/// Like [`read_each`], for a reader that takes all neighbouring items of one thread together.
pub fn read_in_shares<I: Sync, T: Send>(
    items: &[I],
    read_share: impl Fn(&[I]) -> Result<Vec<T>> + Sync,
) -> Result<Vec<T>> {
    let read_share = &read_share;
    if is_bound_to_thread() || items.len() < 2 * MIN_SHARE {
        return read_share(items);
    }
    let threads = thread::available_parallelism().map_or(1, |cores| cores.get().min(MAX_THREADS));
    let mut shares = items.chunks(items.len().div_ceil(threads).max(MIN_SHARE));
    let own_share = shares.next().unwrap_or_default();
    thread::scope(|scope| {
        let mut readers = Vec::new();
        for share in shares {
            let reader = thread::Builder::new().spawn_scoped(scope, hand_over(move || read_share(share)));
            readers.push(reader.map_err(|error| ErrorCode::NoThread.with("what", error))?);
        }
        let mut results = read_share(own_share)?;
        for reader in readers {
            results.extend(reader.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
        }
        Ok(results)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::query::outbox::OutboxSnapshot;

    #[test]
    fn results_keep_their_order_and_any_failure_fails_the_whole() {
        let numbers = Vec::from_iter(0..101);
        assert_eq!(read_each(&numbers, |number| Ok(*number)).unwrap(), numbers);
        let fail_last = |number: &i32| (*number < 100).then_some(()).ok_or(ErrorCode::DetailsNotHere.into());
        assert_eq!(read_each(&numbers, fail_last), Err(ErrorCode::DetailsNotHere.into()));
    }

    #[test]
    fn a_derivation_reads_on_its_own_thread() {
        let _pinned = std::sync::Arc::new(OutboxSnapshot::default()).pin();
        let threads = read_each(&[(); 20], |()| Ok(thread::current().id())).unwrap();
        assert_eq!(threads, [thread::current().id(); 20]);
    }
}
