//! An ordered one-way message stream to a peer. Queued messages are batched into one request; on overflow the oldest
//! are dropped, as consensus resends what still matters.
//!
//! Delivery is at least once: a message is resent if the reply is lost, and receivers deduplicate.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use ledger::PublicKey;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::{Notify, watch};
use tokio::task::AbortHandle;

use super::client::PeerClient;
use super::frames::{self, FrameError};
use super::peers::PeerBook;
use super::wire::Path;

/// Minimum delay after a failure, regardless of the peer book.
const MIN_RETRY_DELAY: Duration = Duration::from_millis(50);

/// A link's counters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkCounts {
    /// Queued messages.
    pub waiting: usize,
    /// Messages the peer accepted.
    pub sent: u64,
    /// Successful requests.
    pub requests: u64,
    /// Messages dropped on overflow.
    pub dropped: u64,
    /// Messages the peer refused permanently.
    pub refused: u64,
    /// Requests that failed.
    pub failures: u64,
}

#[derive(Default)]
struct Queue {
    /// Messages and their numbers, ascending.
    messages: VecDeque<(u64, Bytes)>,
    bytes: usize,
    next: u64,
    counts: LinkCounts,
}

impl Queue {
    fn pop(&mut self) -> bool {
        let Some((_, removed)) = self.messages.pop_front() else {
            return false;
        };
        self.bytes -= removed.len();
        true
    }

    /// Removes the messages up to and including number `last`, and returns how many; some may have been dropped
    /// meanwhile.
    fn remove_through(&mut self, last: u64) -> u64 {
        let mut count = 0;
        while self.messages.front().is_some_and(|(number, _)| *number <= last) && self.pop() {
            count += 1;
        }
        count
    }
}

struct SharedQueue {
    queue: Mutex<Queue>,
    not_empty: Notify,
}

impl SharedQueue {
    fn queue(&self) -> MutexGuard<'_, Queue> {
        self.queue.lock()
    }
}

/// A one-way stream to a peer. It ends when this is dropped.
pub struct Link {
    shared: Arc<SharedQueue>,
    max_message_bytes: usize,
    max_messages: usize,
    max_queued_bytes: usize,
    task: AbortHandle,
}

impl Link {
    pub(super) fn start(
        client: Arc<PeerClient>,
        peer: PublicKey,
        path: Path,
        threads: &tokio::runtime::Handle,
    ) -> Self {
        let shared = Arc::new(SharedQueue {
            queue: Mutex::default(),
            not_empty: Notify::new(),
        });
        let max_bytes = client
            .limits()
            .route(path)
            .max_request
            .saturating_sub(frames::PREFIX_BYTES);
        let max_messages = client.limits().link_messages.max(1);
        let max_queued_bytes = client.limits().link_bytes;
        let task = threads
            .spawn(run(client, peer, path, Arc::clone(&shared)))
            .abort_handle();
        Self {
            shared,
            max_message_bytes: max_bytes,
            max_messages,
            max_queued_bytes: max_queued_bytes.max(max_bytes),
            task,
        }
    }

    /// Queues a message; never blocks.
    ///
    /// # Errors
    /// If it is empty or exceeds the request size limit.
    pub fn send(&self, message: Bytes) -> Result<(), FrameError> {
        if message.is_empty() {
            return Err(FrameError::Empty);
        }
        if message.len() > self.max_message_bytes {
            return Err(FrameError::TooLarge(message.len()));
        }
        let mut queue = self.shared.queue();
        while queue.messages.len() >= self.max_messages || queue.bytes + message.len() > self.max_queued_bytes {
            if !queue.pop() {
                break;
            }
            queue.counts.dropped += 1;
        }
        let number = queue.next;
        queue.next += 1;
        queue.bytes += message.len();
        queue.messages.push_back((number, message));
        drop(queue);
        self.shared.not_empty.notify_one();
        Ok(())
    }

    /// The link's counters.
    #[must_use]
    pub fn counts(&self) -> LinkCounts {
        let queue = self.shared.queue();
        LinkCounts {
            waiting: queue.messages.len(),
            ..queue.counts
        }
    }
}

impl Drop for Link {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// Frames as many of the oldest messages as fit in one request, with the last one's number; `None` if the queue is
/// empty.
fn next_batch(queue: &Queue, max_bytes: usize) -> Option<(u64, Bytes)> {
    let mut bytes = 0;
    let mut count = 0_usize;
    for (_, message) in queue.messages.iter().take(frames::MAX_MESSAGES) {
        bytes += frames::PREFIX_BYTES + message.len();
        if bytes > max_bytes {
            break;
        }
        count += 1;
    }
    let (last, _) = queue.messages.get(count.checked_sub(1)?)?;
    let body = frames::encode(queue.messages.iter().take(count).map(|(_, message)| message));
    Some((*last, body))
}

/// Waits out the peer's back-off, and at least `min_delay`.
async fn wait_for_backoff(book: &PeerBook, peer: &PublicKey, min_delay: Duration, woken: &mut watch::Receiver<u64>) {
    let due = || {
        let now = Instant::now();
        now + book.backoff_remaining(peer, now).max(min_delay)
    };
    let mut until = due();
    while until > Instant::now() {
        tokio::select! {
            () = tokio::time::sleep_until(until.into()) => {}
            // The book outlives its links. Never extend the wait, or other callers' failures could postpone it for
            // ever.
            _ = woken.changed() => until = until.min(due()),
        }
    }
}

/// The send loop; one request at a time preserves the order.
async fn run(client: Arc<PeerClient>, peer: PublicKey, path: Path, shared: Arc<SharedQueue>) {
    let max_bytes = client.limits().route(path).max_request;
    let mut woken = client.book().subscribe_wakeups();
    let mut min_delay = Duration::ZERO;
    loop {
        wait_for_backoff(client.book(), &peer, min_delay, &mut woken).await;
        min_delay = Duration::ZERO;
        let next = next_batch(&shared.queue(), max_bytes);
        let Some((last, body)) = next else {
            shared.not_empty.notified().await;
            continue;
        };
        let sent = client.request(peer, path, "", body).await;
        let mut queue = shared.queue();
        match sent {
            Ok(_) => {
                queue.counts.requests += 1;
                queue.counts.sent += queue.remove_through(last);
            }
            Err(error) => {
                queue.counts.failures += 1;
                min_delay = MIN_RETRY_DELAY;
                if !error.is_transient() {
                    queue.counts.refused += queue.remove_through(last);
                }
            }
        }
    }
}
