//! Downloads missed blocks, one response after the other, while the verifier and the writer work on the earlier ones.

use super::validators::{VALIDATORS_ONLY, ValidatorDirectory};
use crate::bft::message::{MAX_MESSAGE_BYTES, PeerMessage};
use crate::runtime::Node;
use bytes::Bytes;
use ledger::PublicKey;
use std::collections::VecDeque;
use std::sync::Weak;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};
use tracing::debug;
use transport::{Path, RequestError, Transport, decode_frames};

/// Penalty for a forged or altered block; enough to ban the peer at once.
pub const FORGERY_PENALTY: u32 = 1_000;
/// Responses that may wait for the verifier and the writer while the next is downloaded.
const MAX_QUEUED_RESPONSES: usize = 2;
/// Keeps the requests within the rate that peers allow on this route.
const REQUEST_INTERVAL: Duration = Duration::from_millis(50);

/// The steps of catching up.
trait BlockPipeline {
    /// The height of our newest block.
    fn height(&self) -> u64;
    /// Downloads blocks from this height on and queues them. Returns the height of the last; `None` if none came.
    fn fetch(&mut self, from: u64) -> Option<u64>;
    /// Waits until the blocks of the oldest queued response are committed or refused.
    fn await_oldest(&mut self);
}

/// Fetches until a peer has no more blocks or one is refused. Leaves nothing queued, so no block is fetched twice.
fn catch_up(pipeline: &mut impl BlockPipeline) {
    let mut queued_ends = VecDeque::<u64>::new();
    loop {
        let reached = queued_ends.back().copied().unwrap_or(0).max(pipeline.height());
        let Some(last) = pipeline.fetch(reached.saturating_add(1)) else {
            break;
        };
        queued_ends.push_back(last);
        if last <= reached {
            break;
        }
        if queued_ends.len() > MAX_QUEUED_RESPONSES {
            pipeline.await_oldest();
            if queued_ends.pop_front() > Some(pipeline.height()) {
                break;
            }
        }
    }
    for _ in queued_ends {
        pipeline.await_oldest();
    }
}

/// The pipeline from the other validators to our writer.
struct Fetcher<'a> {
    node: &'a Weak<Node>,
    net: &'a Transport,
    validators: &'a ValidatorDirectory,
    /// Block sync names another peer every second, so that a slow one cannot hold us back.
    next_peers: &'a Receiver<PublicKey>,
    peer: PublicKey,
    next_request: Instant,
    /// For each queued response, a channel that closes once the writer has handled it.
    queued: VecDeque<Receiver<()>>,
}

impl Fetcher<'_> {
    fn download(&mut self, from: u64) -> Option<Vec<Bytes>> {
        std::thread::sleep(self.next_request.saturating_duration_since(Instant::now()));
        self.next_request = Instant::now() + REQUEST_INTERVAL;
        self.peer = self.next_peers.try_iter().last().unwrap_or(self.peer);
        debug!(peer = %self.peer, from, "requesting blocks");
        let query = format!("from={from}");
        let answer = self.net.request_blocking(self.peer, Path::Blocks, &query, Bytes::new());
        let is_refused = matches!(&answer, Err(RequestError::Refused { code, .. }) if code == VALIDATORS_ONLY);
        self.validators.note_refusal(self.peer, is_refused);
        // An empty body means that the peer has no such block yet.
        let body = answer.ok().filter(|body| !body.is_empty())?;
        decode_frames(&body, MAX_MESSAGE_BYTES)
            .inspect_err(|_| self.blame())
            .ok()
    }

    fn blame(&self) {
        let book = self.net.book();
        book.penalise(self.peer, "block.unreadable", FORGERY_PENALTY, Instant::now());
    }
}

impl BlockPipeline for Fetcher<'_> {
    fn height(&self) -> u64 {
        let head = self.node.upgrade().and_then(|node| node.head());
        head.map_or(0, |head| head.height)
    }

    fn fetch(&mut self, from: u64) -> Option<u64> {
        let frames = self.download(from)?;
        let node = self.node.upgrade()?;
        let (in_progress, handled) = channel();
        let mut last = None;
        for frame in frames {
            let Ok(PeerMessage::Block(block)) = PeerMessage::parse(&frame) else {
                self.blame();
                break;
            };
            last = Some(block.header.height);
            // Consensus may have committed it meanwhile.
            if block.header.height > self.height() {
                node.receive_block(self.peer, *block, in_progress.clone()).ok()?;
            }
        }
        if last.is_some() {
            self.queued.push_back(handled);
        }
        last
    }

    fn await_oldest(&mut self) {
        if let Some(handled) = self.queued.pop_front() {
            let _closed = handled.recv();
        }
    }
}

/// Catches up whenever block sync names a peer that is ahead, until the channel closes.
pub fn fetch_loop(
    node: &Weak<Node>,
    net: &Transport,
    validators: &ValidatorDirectory,
    next_peers: &Receiver<PublicKey>,
) {
    let mut next_request = Instant::now();
    while let Ok(peer) = next_peers.recv() {
        let mut fetcher = Fetcher {
            node,
            net,
            validators,
            next_peers,
            peer,
            next_request,
            queued: VecDeque::new(),
        };
        catch_up(&mut fetcher);
        next_request = fetcher.next_request;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A peer, and a writer that commits only while it is awaited.
    struct Model {
        answer: fn(u64) -> Option<u64>,
        last_valid: u64,
        height: u64,
        queued: VecDeque<u64>,
        /// Each requested height, with our own at that moment.
        requests: Vec<(u64, u64)>,
    }

    impl BlockPipeline for Model {
        fn height(&self) -> u64 {
            self.height
        }

        fn fetch(&mut self, from: u64) -> Option<u64> {
            self.requests.push((from, self.height));
            let last = (self.answer)(from)?;
            self.queued.push_back(last);
            Some(last)
        }

        fn await_oldest(&mut self) {
            self.height = self.queued.pop_front().unwrap().min(self.last_valid);
        }
    }

    fn run(answer: fn(u64) -> Option<u64>, last_valid: u64) -> Model {
        let mut model = Model {
            answer,
            last_valid,
            height: 0,
            queued: VecDeque::new(),
            requests: Vec::new(),
        };
        catch_up(&mut model);
        assert!(model.queued.is_empty());
        model
    }

    #[test]
    fn short_responses_are_fetched_two_ahead_of_the_writer() {
        let model = run(|from| (from <= 8).then_some(from + 1), 8);
        assert_eq!(model.requests, [(1, 0), (3, 0), (5, 0), (7, 2), (9, 4)]);
        assert_eq!(model.height, 8);
    }

    #[test]
    fn refused_or_repeated_blocks_end_the_download() {
        assert_eq!(run(Some, 1).requests.len(), 4);
        assert_eq!(run(|_| Some(1), 1).requests.len(), 2);
        assert_eq!(run(|_| Some(u64::MAX), 0).requests.len(), 2);
    }
}
