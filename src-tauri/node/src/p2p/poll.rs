//! The polling thread for nodes that receive no pushes: it asks validators for their head and resubmits the outbox
//! until it is confirmed.

use super::send_window::SendWindows;
use super::stamped_batch::{BatchProgress, STAMPED_REQUEST_BYTES, StampBacklog, StampedBatch};
use super::validators::ValidatorDirectory;
use crate::bft::message::{PeerMessage, encode_records};
use crate::clock::{Clock as _, SystemClock};
use crate::error::{NodeError, Result, warn_on_error};
use crate::runtime::Node;
use crate::runtime::hold::without_overtaking;
use crate::runtime::light::sync::SyncRound;
use crate::stamp::StampTerms;
use bytes::Bytes;
use ledger::{CommitCertificate, Hash, Header, Party, PublicKey, Record, Time};
use parking_lot::{Condvar, Mutex, MutexGuard};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant, SystemTime};
use transport::{Limits, Path, Transport};

/// The polling interval while our outbox is non-empty.
const BUSY_INTERVAL: Duration = Duration::from_millis(50);
/// The idle polling interval: a light load that still shows changes within two seconds.
const IDLE_INTERVAL: Duration = Duration::from_secs(2);
/// Minimum interval between head requests; a node allows ten per second and bans peers that persistently exceed that.
const MIN_HEAD_INTERVAL: Duration = Duration::from_millis(250);
/// An unconfirmed record is resubmitted to other validators after this time.
const RESUBMIT_DELAY: Duration = Duration::from_secs(5);
/// Records go to this many validators, so that one cannot censor them.
const SUBMIT_FANOUT: usize = 2;
/// Maximum records per request.
const MAX_RECORDS_PER_REQUEST: usize = 1_024;
/// A light node that has not synced for this long syncs before it submits anything.
const OFFLINE_THRESHOLD: Duration = Duration::from_secs(10);
/// A head older than this, in milliseconds, is probably stale, since an idle network makes a block every minute.
const STALE_HEAD_MILLIS: i64 = 120_000;

#[derive(Default)]
struct SignalState {
    new_work: bool,
    task_done: bool,
    stopped: bool,
}

/// Why a waiting thread woke up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WakeReason {
    /// There is new work.
    NewWork,
    /// One of its tasks finished, or the wait timed out.
    Continue,
    /// The thread must stop.
    Stopped,
}

/// Wakes or stops a background thread.
#[derive(Default)]
pub struct WakeSignal {
    state: Mutex<SignalState>,
    changed: Condvar,
}

impl WakeSignal {
    fn lock_state(&self) -> MutexGuard<'_, SignalState> {
        self.state.lock()
    }

    /// Signals new work.
    pub fn notify(&self) {
        self.lock_state().new_work = true;
        self.changed.notify_all();
    }

    /// Signals that a task has finished, without new work.
    pub fn notify_task_done(&self) {
        self.lock_state().task_done = true;
        self.changed.notify_all();
    }

    /// Signals the thread to stop.
    pub fn stop(&self) {
        self.lock_state().stopped = true;
        self.changed.notify_all();
    }

    /// Whether the thread must stop.
    pub fn is_stopped(&self) -> bool {
        self.lock_state().stopped
    }

    /// Waits for a signal or the timeout. Returns false if the thread must stop.
    pub fn wait(&self, timeout: Duration) -> bool {
        self.wait_for_reason(timeout) != WakeReason::Stopped
    }

    /// Waits for a signal or the timeout and returns the reason.
    pub fn wait_for_reason(&self, timeout: Duration) -> WakeReason {
        let waiting = |state: &mut SignalState| !state.new_work && !state.task_done && !state.stopped;
        let mut state = self.lock_state();
        self.changed.wait_while_for(&mut state, waiting, timeout);
        state.task_done = false;
        let new_work = std::mem::take(&mut state.new_work);
        match (state.stopped, new_work) {
            (true, _) => WakeReason::Stopped,
            (false, true) => WakeReason::NewWork,
            (false, false) => WakeReason::Continue,
        }
    }
}

#[derive(Deserialize)]
struct HeadResponse {
    commit: CommitCertificate,
    header: Header,
}

/// The state of the polling thread.
pub struct Poller {
    node: Weak<Node>,
    pub transport: Arc<Transport>,
    pub validators: Arc<ValidatorDirectory>,
    /// The light-node sync state.
    pub sync: SyncRound,
    pub party: Option<Party>,
    /// Whether the only validator is another computer of our firm.
    pub follows_main: bool,
    /// When our chain was last compared with the main computer's.
    pub compared_at: Option<Instant>,
    /// The origin of monotonic time.
    pub started: Instant,
    /// When a light node last completed a sync with an up-to-date validator; wall-clock time, which advances during
    /// sleep.
    last_synced: Option<SystemTime>,
    /// The record bytes to send to each validator in one request.
    send_windows: SendWindows,
    /// The page size to request from each validator.
    pub page_windows: SendWindows,
    /// When each record was last submitted.
    submitted_at: BTreeMap<Hash, Instant>,
    /// In an open network, the records that are being stamped.
    stamping: Option<StampedBatch>,
    /// The time of the newest block when stamped records were last submitted.
    stamped_at: Option<Time>,
    stamp_backlog: Arc<Mutex<StampBacklog>>,
    /// When a head was last requested.
    last_head_request: Option<Instant>,
    /// Separate rotations for requests and submissions; with a shared one, each could always hit the same validators.
    request_rotation: RoundRobin,
    submit_rotation: RoundRobin,
}

/// A round-robin cursor.
#[derive(Default)]
struct RoundRobin(usize);

impl RoundRobin {
    fn advance(&mut self, validators: &[PublicKey]) -> Option<PublicKey> {
        self.0 = self.0.wrapping_add(1);
        validators.get(self.0.checked_rem(validators.len())?).copied()
    }
}

/// Starts the polling thread.
pub fn start(
    node: Weak<Node>,
    net: Arc<Transport>,
    validators: Arc<ValidatorDirectory>,
    party: Option<Party>,
    signal: Arc<WakeSignal>,
    stamp_backlog: Arc<Mutex<StampBacklog>>,
) -> Result<JoinHandle<()>> {
    let mut poll = Poller {
        node,
        transport: net,
        sync: SyncRound::new(party, validators.node_keys()),
        party,
        follows_main: false,
        compared_at: None,
        started: Instant::now(),
        validators,
        last_synced: None,
        send_windows: SendWindows::default(),
        page_windows: SendWindows::default(),
        submitted_at: BTreeMap::new(),
        stamping: None,
        stamped_at: None,
        stamp_backlog,
        last_head_request: None,
        request_rotation: RoundRobin::default(),
        submit_rotation: RoundRobin::default(),
    };
    std::thread::Builder::new()
        .name("poll".to_owned())
        .spawn(move || {
            let mut delay = Duration::ZERO;
            while signal.wait(delay) {
                match poll.run_round() {
                    Some(next) => delay = next,
                    None => return,
                }
            }
        })
        .map_err(NodeError::io("start the thread poll"))
}

/// The maximum size of a records request, in bytes.
fn max_request_bytes() -> usize {
    Limits::default().route(Path::Records).max_request
}

/// Selects the next records to submit, within `max_bytes` but at least one, in signing order. New records take priority
/// over resubmissions.
fn next_batch(waiting: &[Record], submitted_at: &BTreeMap<Hash, Instant>, max_bytes: usize) -> Vec<Record> {
    let before = |record: &Record| submitted_at.get(&record.id());
    let due = |(_, record): &(usize, &Record)| before(record).is_none_or(|at| at.elapsed() >= RESUBMIT_DELAY);
    let mut next: Vec<(usize, &Record)> = waiting.iter().enumerate().filter(due).collect();
    next.sort_by_key(|(_, record)| before(record).is_some());
    let mut bytes = 0;
    let fits = |(_, record): &&(usize, &Record)| {
        let is_first = bytes == 0;
        // Plus the line feed.
        bytes += record.bytes().len() + 1;
        is_first || bytes <= max_bytes
    };
    let together = next.iter().take(MAX_RECORDS_PER_REQUEST).take_while(fits).count();
    next.truncate(together);
    next.sort_unstable_by_key(|(place, _)| *place);
    next.into_iter().map(|(_, record)| record.clone()).collect()
}

impl Poller {
    /// Runs one polling round; returns the time to wait, or `None` if the node was dropped.
    fn run_round(&mut self) -> Option<Duration> {
        let node = self.node.upgrade()?;
        let light = node.is_light().ok()?;
        if !light && self.validators.includes_self() {
            warn_on_error("index the readers", node.update_reader_index_in_background());
        }
        if !light && (self.validators.other_node_keys().is_empty() || self.validators.is_reachable()) {
            // The validators push to us, but a single one could be hiding the others, so poll the head anyway.
            *self.stamp_backlog.lock() = StampBacklog::default();
            self.poll_head(&node);
            return Some(IDLE_INTERVAL);
        }
        if light && !self.is_main_computer_current(&node) {
            return Some(IDLE_INTERVAL);
        }
        // A failed read is repeated in the next round.
        let mut waiting = node.outbox().unwrap_or_default();
        if light && !waiting.is_empty() && self.was_offline() {
            // Reject superseded records locally first; at the validators they could be applied to a state that their
            // author never saw.
            self.catch_up(&node);
            waiting = node.outbox().unwrap_or_default();
        }
        let mut ready = node.without_held(waiting.clone());
        if self.follows_main {
            ready = without_overtaking(&waiting, &ready);
        }
        warn_on_error(
            "read the archive",
            node.copies_to_submit().map(|copies| ready.extend(copies)),
        );
        let ready_ids: BTreeSet<Hash> = ready.iter().map(Record::id).collect();
        self.submitted_at.retain(|id, _| ready_ids.contains(id));
        match node.stamp_terms() {
            Ok(Some(terms)) => warn_on_error("stamp records", self.submit_stamped(terms, &ready)),
            Ok(None) | Err(_) => self.submit_outbox(&ready),
        }
        if !light {
            self.poll_head(&node);
        } else if self.sync_once(&node, !waiting.is_empty()) && waiting.is_empty() {
            // Refresh one cached file per round, and only while online, because a failed fetch is not retried for a
            // while.
            warn_on_error("refresh the evidence cache", node.refresh_evidence_cache());
        }
        Some(if ready.is_empty() { IDLE_INTERVAL } else { BUSY_INTERVAL })
    }

    fn was_offline(&self) -> bool {
        // A clock that was set back counts as offline.
        let recent = |at: SystemTime| at.elapsed().is_ok_and(|since| since < OFFLINE_THRESHOLD);
        !self.last_synced.is_some_and(recent)
    }

    /// Syncs with the next validator. Returns false if the round did not complete.
    fn sync_once(&mut self, node: &Node, waiting: bool) -> bool {
        let synced = self.sync_round(node, waiting);
        let now = SystemClock.now();
        if synced
            && node
                .head()
                .is_some_and(|head| now < head.time.plus_millis(STALE_HEAD_MILLIS))
        {
            self.last_synced = Some(SystemTime::now());
        }
        synced
    }

    /// Syncs with one validator after another until one is up to date. If all that respond seem stale, there is nothing
    /// newer or our clock is wrong.
    fn catch_up(&mut self, node: &Node) {
        let mut synced = false;
        for _ in self.validators.other_node_keys() {
            synced |= self.sync_once(node, true);
            if !self.was_offline() {
                return;
            }
        }
        if synced {
            self.last_synced = Some(SystemTime::now());
        }
    }

    /// The next validator to query.
    pub fn next_validator(&mut self) -> Option<PublicKey> {
        self.request_rotation.advance(&self.validators.other_node_keys())
    }

    /// Works on the stamp of the next records, and submits them once it is found.
    fn submit_stamped(&mut self, terms: StampTerms, waiting: &[Record]) -> Result<()> {
        let is_new = |record: &&Record| !self.submitted_at.contains_key(&record.id());
        let new: Vec<Record> = waiting.iter().filter(is_new).cloned().collect();
        *self.stamp_backlog.lock() = StampBacklog {
            records: new.len(),
            bytes: new.iter().map(|record| record.bytes().len()).sum(),
        };
        let mut batch = match self.stamping.take().filter(|batch| batch.is_current(&terms, waiting)) {
            Some(batch) => batch,
            None => {
                // A resubmission costs another stamp, and is of no use while the network makes no blocks.
                let due = if self.stamped_at == Some(terms.time) {
                    new.as_slice()
                } else {
                    waiting
                };
                let records = next_batch(due, &self.submitted_at, STAMPED_REQUEST_BYTES);
                if records.is_empty() {
                    return Ok(());
                }
                StampedBatch::new(terms, records)?
            }
        };
        let validators = self.validators.other_node_keys();
        let rotation = &mut self.submit_rotation;
        let in_turn = validators.iter().filter_map(|_| rotation.advance(&validators));
        match batch.advance(&self.transport, in_turn, SUBMIT_FANOUT) {
            BatchProgress::Waiting => self.stamping = Some(batch),
            BatchProgress::Void => {}
            BatchProgress::Submitted => {
                let now = Instant::now();
                self.submitted_at
                    .extend(batch.records.iter().map(|record| (record.id(), now)));
                self.stamped_at = Some(terms.time);
            }
        }
        Ok(())
    }

    fn submit_outbox(&mut self, waiting: &[Record]) {
        let mut accepted = Vec::new();
        let validators = self.validators.other_node_keys();
        for _ in &validators {
            let Some(to) = self.submit_rotation.advance(&validators) else {
                break;
            };
            let records = next_batch(
                waiting,
                &self.submitted_at,
                self.send_windows.size_for(&to, max_request_bytes()),
            );
            if records.is_empty() {
                break;
            }
            let body = Bytes::from(encode_records(&records));
            match self.transport.request_blocking(to, Path::Records, "", body) {
                Ok(_) => {
                    self.send_windows.grow(&to);
                    accepted.push(records);
                }
                Err(error) if error.is_slow() => {
                    self.send_windows.shrink(to, max_request_bytes());
                    // The timeout used up this round, and the fault may be our link's.
                    break;
                }
                // The peer book has recorded the failure; try the next validator.
                Err(_) => {}
            }
            if accepted.len() >= SUBMIT_FANOUT {
                break;
            }
        }
        let now = Instant::now();
        let accepted = accepted.iter().flatten().map(|record| (record.id(), now));
        self.submitted_at.extend(accepted);
    }

    /// Requests one validator's head. The height is only a hint until its blocks are verified.
    fn poll_head(&mut self, node: &Node) {
        if self
            .last_head_request
            .is_some_and(|at| at.elapsed() < MIN_HEAD_INTERVAL)
        {
            return;
        }
        self.last_head_request = Some(Instant::now());
        let Some(peer) = self.next_validator() else { return };
        let Ok(body) = self.transport.request_blocking(peer, Path::Head, "", Bytes::new()) else {
            return;
        };
        let Ok(newest) = serde_json::from_slice::<HeadResponse>(&body) else {
            self.transport
                .book()
                .penalise(peer, "net.unreadable", 20, Instant::now());
            return;
        };
        let height = newest.header.height;
        if newest.commit.height == height {
            // A validator whose consensus has failed still serves its head, so announcements are the better sign of life.
            if !self.validators.is_reachable() {
                let own_height = node.head().map_or(0, |head| head.height);
                self.validators.note_height(peer, height, own_height);
            }
            // This fails only if the node is stopping.
            let _stopping = node.receive_message(peer, PeerMessage::Height(height));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{RecordDraft, SecretKey, Subject, Time};

    fn sized_record(nonce: u8, length: usize) -> Record {
        let key = SecretKey::from_seed(&[7; 32]);
        let party = Party::of(key.public());
        let draft = RecordDraft {
            network: Hash::of(b"network"),
            kind: "test.sample.1".parse().unwrap(),
            party,
            subjects: vec![Subject::party(&party)],
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: Time::MIN,
            until: Time::MIN.plus_millis(1_000),
            nonce: [nonce; 16],
            body: serde_json::json!({ "text": "x".repeat(length) }),
            commits: Vec::new(),
        };
        draft.sign(&key).unwrap()
    }

    #[test]
    fn batch_fits_in_one_request() {
        let waiting = vec![sized_record(0, 60_000); MAX_RECORDS_PER_REQUEST];
        let together = next_batch(&waiting, &BTreeMap::new(), max_request_bytes());
        assert!(encode_records(&together).len() <= max_request_bytes());
        assert!(
            encode_records(&waiting[..=together.len()]).len() > max_request_bytes(),
            "more would have fitted"
        );
        assert_eq!(
            next_batch(&waiting, &BTreeMap::new(), 1).len(),
            1,
            "at least one record is always sent"
        );
    }

    #[test]
    fn new_records_take_priority_over_resubmissions() {
        let waiting = [1, 2, 3].map(|nonce| sized_record(nonce, 10));
        let long_ago = Instant::now().checked_sub(RESUBMIT_DELAY).unwrap();
        let submitted_at = BTreeMap::from([(waiting[0].id(), long_ago)]);
        let two = waiting[1..].iter().map(|record| record.bytes().len() + 1).sum();
        assert_eq!(next_batch(&waiting, &submitted_at, two), waiting[1..]);
        assert_eq!(
            next_batch(&waiting, &submitted_at, 2 * two),
            waiting,
            "in the order of signing"
        );
    }
}
