//! The peer book: peers' addresses, penalty scores and retry back-off.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bytes::Bytes;
use ledger::PublicKey;
use parking_lot::{Mutex, MutexGuard};
use serde::Serialize;
use tokio::sync::watch;
use tracing::{debug, info, warn};

use super::address::Address;
use super::wire::Refusal;

/// Maximum peers in the book.
pub const MAX_PEERS: usize = 1024;
/// Maximum addresses per peer.
pub const MAX_ADDRESSES: usize = 4;
/// Maximum peers shared in one response.
pub const MAX_SHARED_PEERS: usize = 64;
/// Maximum distinct refusal codes counted per peer, since the peer chooses them.
const MAX_CODES: usize = 32;

/// Penalty points at which a peer is throttled.
pub const THROTTLE_THRESHOLD: u32 = 50;
/// How long a peer is throttled.
pub const THROTTLE_DURATION: Duration = Duration::from_secs(10);
/// Penalty points at which a peer is banned.
pub const BAN_THRESHOLD: u32 = 200;
/// How long a peer is banned.
pub const BAN_DURATION: Duration = Duration::from_secs(600);
/// One penalty point decays per this interval.
const PENALTY_DECAY_INTERVAL: Duration = Duration::from_secs(1);

/// The initial back-off, doubled after each failure.
const INITIAL_BACKOFF: Duration = Duration::from_millis(250);
/// The maximum back-off.
const MAX_BACKOFF: Duration = Duration::from_secs(30);
/// The maximum back-off for an unreachable peer that sends us a request. It is not zero, because some peers can connect
/// to us but never be reached.
const BACKOFF_AFTER_INBOUND: Duration = Duration::from_secs(1);

/// How a peer entered the book. Later variants outrank earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PeerSource {
    /// It sent us a request.
    #[serde(rename = "asked")]
    Inbound,
    /// It came from an invitation or from the user.
    Invited,
}

/// Whether a peer's requests are served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BanStatus {
    /// They are served.
    Allowed,
    /// They are refused for this long.
    Throttled(Duration),
    /// They are refused for this long, because it violated limits again after being throttled.
    Banned(Duration),
}

/// Whether a peer is online, as far as is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It has not been contacted yet.
    Untried,
    /// It was seen, and no request has failed since.
    Online,
    /// All requests to it have failed for this long.
    Offline(Duration),
}

#[derive(Debug)]
struct PeerEntry {
    source: PeerSource,
    addresses: Vec<Address>,
    points: u32,
    scored_at: Instant,
    throttled_until: Option<Instant>,
    banned_until: Option<Instant>,
    seen: Option<Instant>,
    touched: Instant,
    failures: u32,
    offline_since: Option<Instant>,
    /// Whether it was reachable at our last attempt; only changes are logged.
    reachable: bool,
    retry_at: Option<Instant>,
    /// The shorter end of the back-off that applies if it sends us a request.
    retry_at_if_inbound: Option<Instant>,
    refused_by_us: BTreeMap<String, u64>,
    refused_by_peer: BTreeMap<String, u64>,
}

/// A peer's status, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerView {
    /// Its node key.
    pub key: PublicKey,
    /// How it entered the book.
    pub source: PeerSource,
    /// Its addresses, best first.
    pub addresses: Vec<Address>,
    /// Its penalty points.
    pub points: u32,
    /// Whether it is throttled or banned.
    pub ban_status: BanStatus,
    /// The time since it was last seen.
    pub seen: Option<Duration>,
    /// Consecutive failures.
    pub failures: u32,
    /// The remaining back-off.
    pub wait: Duration,
    /// Counts of its requests that we refused, by code.
    pub refused_by_us: BTreeMap<String, u64>,
    /// Counts of our requests that it refused or that failed, by code.
    pub refused_by_peer: BTreeMap<String, u64>,
}

/// An entry of the peer-exchange response.
#[derive(Debug, Serialize)]
struct SharedPeer {
    key: PublicKey,
    addresses: Vec<Address>,
}

/// A failed request to a peer.
#[derive(Clone, Copy, Debug)]
pub struct RequestFailure<'a> {
    /// The error code.
    pub code: &'a str,
    /// The penalty points.
    pub points: u32,
    /// The delay that the peer asked for.
    pub retry_after: Duration,
    /// Whether no node with its key could be reached.
    pub unreachable: bool,
    /// A random number for the jitter.
    pub jitter: u64,
}

/// The peer book. The time is always passed in, so that tests need no clock.
pub struct PeerBook {
    own: PublicKey,
    entries: Mutex<BTreeMap<PublicKey, PeerEntry>>,
    woken: watch::Sender<u64>,
}

/// The book is full of invited peers, or a peer has the maximum number of addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the peer book is full")]
pub struct PeerBookFull;

fn count_code(counts: &mut BTreeMap<String, u64>, code: &str) {
    let known = counts.contains_key(code) || counts.len() < MAX_CODES;
    let code = if known { code } else { "net.other" };
    *counts.entry(code.to_owned()).or_default() += 1;
}

fn time_until(until: Option<Instant>, now: Instant) -> Duration {
    until.map_or(Duration::ZERO, |until| until.saturating_duration_since(now))
}

impl PeerEntry {
    fn new(source: PeerSource, now: Instant) -> Self {
        Self {
            source,
            addresses: Vec::new(),
            points: 0,
            scored_at: now,
            throttled_until: None,
            banned_until: None,
            seen: None,
            touched: now,
            failures: 0,
            offline_since: None,
            reachable: false,
            retry_at: None,
            retry_at_if_inbound: None,
            refused_by_us: BTreeMap::new(),
            refused_by_peer: BTreeMap::new(),
        }
    }

    fn points(&self, now: Instant) -> u32 {
        let forgiven = now.saturating_duration_since(self.scored_at).as_secs() / PENALTY_DECAY_INTERVAL.as_secs();
        self.points.saturating_sub(u32::try_from(forgiven).unwrap_or(u32::MAX))
    }

    /// Whether it only holds the back-off of a request that failed after its peer was forgotten.
    fn is_leftover(&self) -> bool {
        self.source == PeerSource::Inbound && self.addresses.is_empty() && self.refused_by_us.is_empty()
    }

    fn ban_status(&self, now: Instant) -> BanStatus {
        let slowed = time_until(self.throttled_until, now);
        let dropped = time_until(self.banned_until, now);
        if !dropped.is_zero() {
            BanStatus::Banned(dropped)
        } else if !slowed.is_zero() {
            BanStatus::Throttled(slowed)
        } else {
            BanStatus::Allowed
        }
    }

    fn penalise(&mut self, peer: PublicKey, code: &str, points: u32, now: Instant) {
        if points == 0 {
            return;
        }
        self.points = self.points(now).saturating_add(points);
        self.scored_at = now;
        if self.points >= BAN_THRESHOLD {
            // Anyone can make new keys and have them banned, so only known peers are worth a warning.
            if self.source == PeerSource::Invited && time_until(self.banned_until, now).is_zero() {
                warn!(%peer, code, "banned peer");
            } else {
                debug!(%peer, code, "banned peer");
            }
            self.banned_until = Some(now + BAN_DURATION);
            // Reset the score, so that a minor fault after the ban does not trigger another.
            self.points = 0;
        } else if self.points >= THROTTLE_THRESHOLD && time_until(self.throttled_until, now).is_zero() {
            self.throttled_until = Some(now + THROTTLE_DURATION);
        }
    }
}

impl PeerBook {
    /// An empty book for the node with this key.
    #[must_use]
    pub fn new(own: PublicKey) -> Self {
        Self {
            own,
            entries: Mutex::default(),
            woken: watch::Sender::new(0),
        }
    }

    fn entries(&self) -> MutexGuard<'_, BTreeMap<PublicKey, PeerEntry>> {
        self.entries.lock()
    }

    /// Runs `act` on a peer's entry, creating it if needed. A full book evicts the least recently used peer that
    /// was not invited.
    fn with_entry<T>(
        &self,
        key: PublicKey,
        source: PeerSource,
        now: Instant,
        act: impl FnOnce(&mut PeerEntry) -> T,
    ) -> Result<T, PeerBookFull> {
        let mut entries = self.entries();
        if !entries.contains_key(&key) && entries.len() >= MAX_PEERS {
            let lesser = entries.iter().filter(|(_, entry)| entry.source < PeerSource::Invited);
            let oldest = lesser.min_by_key(|(_, entry)| entry.touched).map(|(key, _)| *key);
            entries.remove(&oldest.ok_or(PeerBookFull)?);
        }
        let entry = entries.entry(key).or_insert_with(|| PeerEntry::new(source, now));
        entry.source = entry.source.max(source);
        entry.touched = now;
        Ok(act(entry))
    }

    /// Adds a peer from an invitation or from the user. These addresses take priority over earlier ones.
    ///
    /// # Errors
    /// If the book is full of invited peers.
    pub fn invite(&self, key: PublicKey, addresses: &[Address], now: Instant) -> Result<(), PeerBookFull> {
        if key == self.own {
            return Ok(());
        }
        self.with_entry(key, PeerSource::Invited, now, |entry| {
            let mut all = addresses.to_vec();
            all.extend(entry.addresses.drain(..).filter(|known| !addresses.contains(known)));
            all.truncate(MAX_ADDRESSES);
            entry.addresses = all;
        })
    }

    /// Forgets a peer.
    pub fn forget(&self, key: &PublicKey) {
        self.entries().remove(key);
    }

    /// The body of a `Peers` response: the peers with an address, most recently seen first.
    #[must_use]
    pub fn peers_response(&self, now: Instant) -> Bytes {
        let entries = self.entries();
        let mut shareable: Vec<_> = entries
            .iter()
            .filter(|(_, entry)| !entry.addresses.is_empty() && time_until(entry.banned_until, now).is_zero())
            .collect();
        shareable.sort_by_key(|(key, entry)| (std::cmp::Reverse(entry.seen), **key));
        let shared: Vec<SharedPeer> = shareable
            .into_iter()
            .take(MAX_SHARED_PEERS)
            .map(|(key, entry)| SharedPeer {
                key: *key,
                addresses: entry.addresses.clone(),
            })
            .collect();
        serde_json::to_vec(&shared).unwrap_or_default().into()
    }

    /// A peer's addresses, best first.
    #[must_use]
    pub fn addresses(&self, key: &PublicKey) -> Vec<Address> {
        self.entries()
            .get(key)
            .map(|entry| entry.addresses.clone())
            .unwrap_or_default()
    }

    /// Whether a peer is throttled or banned.
    #[must_use]
    pub fn ban_status(&self, key: &PublicKey, now: Instant) -> BanStatus {
        self.entries()
            .get(key)
            .map_or(BanStatus::Allowed, |entry| entry.ban_status(now))
    }

    /// Penalises a peer for something it sent.
    pub fn penalise(&self, key: PublicKey, code: &str, points: u32, now: Instant) {
        debug!(peer = %key, code, points, "refused peer");
        // In a full book an unknown peer evicts another; it goes unrecorded only if all are invited.
        let _full = self.with_entry(key, PeerSource::Inbound, now, |entry| {
            count_code(&mut entry.refused_by_us, code);
            entry.penalise(key, code, points, now);
        });
    }

    /// Records that we refused a peer's request.
    pub fn on_refused_request(&self, key: PublicKey, refusal: Refusal, now: Instant) {
        self.penalise(key, refusal.code(), refusal.penalty(), now);
    }

    /// Marks a known peer as seen, after a valid request or a transient refusal from it.
    pub fn mark_seen(&self, key: &PublicKey, now: Instant) {
        if let Some(entry) = self.entries().get_mut(key) {
            (entry.seen, entry.touched) = (Some(now), now);
            entry.offline_since = None;
        }
    }

    /// Shortens an unreachable peer's back-off, because its request shows that it is online.
    pub fn on_inbound_request(&self, key: &PublicKey) {
        let sooner = self.entries().get_mut(key).is_some_and(|entry| {
            let sooner = entry
                .retry_at_if_inbound
                .take()
                .filter(|until| entry.retry_at > Some(*until));
            entry.retry_at = sooner.or(entry.retry_at);
            sooner.is_some()
        });
        if sooner {
            self.woken.send_modify(|times| *times += 1);
        }
    }

    /// Records a response from this address: it is tried first from now on, and the back-off is reset.
    pub fn on_success(&self, key: &PublicKey, address: &Address, now: Instant) {
        if let Some(entry) = self.entries().get_mut(key) {
            (entry.seen, entry.touched) = (Some(now), now);
            (entry.failures, entry.offline_since, entry.retry_at) = (0, None, None);
            if !std::mem::replace(&mut entry.reachable, true) {
                info!(peer = %key, %address, "connected to peer");
            }
            if let Some(place) = entry.addresses.iter().position(|one| one == address) {
                entry.addresses[..=place].rotate_right(1);
            }
        }
    }

    /// Records a refused or failed request and starts a back-off, whose length it returns.
    pub fn on_failure(&self, key: PublicKey, failure: &RequestFailure<'_>, now: Instant) -> Duration {
        let noted = self.with_entry(key, PeerSource::Inbound, now, |entry| {
            count_code(&mut entry.refused_by_peer, failure.code);
            if failure.unreachable && std::mem::take(&mut entry.reachable) {
                info!(peer = %key, code = failure.code, "lost connection to peer");
            } else {
                debug!(peer = %key, code = failure.code, "request to peer failed");
            }
            entry.penalise(key, failure.code, failure.points, now);
            let wait = back_off(entry.failures, failure.jitter).max(failure.retry_after.min(BAN_DURATION));
            entry.failures = entry.failures.saturating_add(1);
            entry.offline_since.get_or_insert(now);
            entry.retry_at = Some(now + wait);
            entry.retry_at_if_inbound = failure.unreachable.then_some(now + BACKOFF_AFTER_INBOUND);
            wait
        });
        noted.unwrap_or(MAX_BACKOFF)
    }

    /// Whether a peer is online.
    #[must_use]
    pub fn presence(&self, key: &PublicKey, now: Instant) -> Presence {
        let times = self.entries().get(key).map(|entry| (entry.offline_since, entry.seen));
        match times.unwrap_or_default() {
            (Some(since), _) => Presence::Offline(now.saturating_duration_since(since)),
            (None, Some(_)) => Presence::Online,
            (None, None) => Presence::Untried,
        }
    }

    /// A peer's remaining back-off.
    #[must_use]
    pub fn backoff_remaining(&self, key: &PublicKey, now: Instant) -> Duration {
        self.entries()
            .get(key)
            .map_or(Duration::ZERO, |entry| time_until(entry.retry_at, now))
    }

    /// Resets all back-offs after the machine slept or the network came back, and wakes waiting senders.
    pub fn wake(&self) {
        for entry in self.entries().values_mut() {
            (entry.failures, entry.offline_since, entry.retry_at) = (0, None, None);
        }
        self.woken.send_modify(|times| *times += 1);
    }

    /// Changes whenever waiting senders should recheck their back-off.
    pub(super) fn subscribe_wakeups(&self) -> watch::Receiver<u64> {
        self.woken.subscribe()
    }

    /// All peers, by key.
    #[must_use]
    pub fn view(&self, now: Instant) -> Vec<PeerView> {
        let view = |(key, entry): (&PublicKey, &PeerEntry)| PeerView {
            key: *key,
            source: entry.source,
            addresses: entry.addresses.clone(),
            points: entry.points(now),
            ban_status: entry.ban_status(now),
            seen: entry.seen.map(|seen| now.saturating_duration_since(seen)),
            failures: entry.failures,
            wait: time_until(entry.retry_at, now),
            refused_by_us: entry.refused_by_us.clone(),
            refused_by_peer: entry.refused_by_peer.clone(),
        };
        let entries = self.entries();
        let known = entries.iter().filter(|(_, entry)| !entry.is_leftover());
        known.map(view).collect()
    }
}

/// The delay after `failures` earlier failures: exponential, with jitter between half and all of it by `draw`, so that
/// nodes that lost a peer together do not retry together.
#[must_use]
pub fn back_off(failures: u32, draw: u64) -> Duration {
    let full = INITIAL_BACKOFF.saturating_mul(1 << failures.min(16)).min(MAX_BACKOFF);
    let half = full / 2;
    half + Duration::from_millis(draw % (u64::try_from(half.as_millis()).unwrap_or(0) + 1))
}

#[cfg(test)]
#[path = "peers_tests.rs"]
mod tests;
