//! Request rate limiting: one token bucket per client and kind of request, for peers and for the passport server.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::time::{Duration, Instant};

use ledger::PublicKey;

use super::wire::{Role, Route};

/// Maximum peers tracked.
pub const MAX_CLIENTS: usize = 4096;
/// How often clients with full buckets are forgotten, so that addresses are not held for longer than needed.
const SWEEP_INTERVAL: Duration = Duration::from_secs(10);

/// The identity that requests are counted against. New keys cost nothing, so unknown peers are counted by address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RateKey {
    /// A member or validator.
    Key(PublicKey),
    /// All unknown peers behind one address.
    Address(IpAddr),
}

impl RateKey {
    /// The rate-limit key of a peer.
    #[must_use]
    pub fn for_peer(key: PublicKey, role: Role, address: IpAddr) -> Self {
        match role {
            Role::Unknown => Self::Address(subnet(address)),
            Role::Member | Role::Validator => Self::Key(key),
        }
    }
}

/// The address block of one subscriber: an IPv4 address, or a 64-bit IPv6 prefix (RFC 6177 gives a site at least one).
#[must_use]
pub fn subnet(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(six) => IpAddr::V6(Ipv6Addr::from_bits(six.to_bits() >> 64 << 64)),
        four @ IpAddr::V4(_) => four,
    }
}

/// The size of a bucket and the speed at which it fills.
#[derive(Clone, Copy, Debug)]
pub struct Quota {
    burst: u32,
    interval: Duration,
}

impl Quota {
    /// Allows `burst` requests at once, and one more after each `interval`.
    #[must_use]
    pub const fn new(burst: u32, interval: Duration) -> Self {
        Self { burst, interval }
    }

    pub(crate) fn of(route: &Route) -> Self {
        Self::new(route.burst, Duration::from_secs(60) / route.per_minute.max(1))
    }
}

/// What becomes of a new client while the limiter tracks as many as it may.
#[derive(Clone, Copy, Debug)]
pub enum Overflow<Client> {
    /// The least active clients are forgotten, so that a flood locks nobody out.
    Evict,
    /// It counts as this client, so that more addresses buy no more requests.
    CountAs(Client),
}

/// The buckets of all clients, one for each kind of request.
#[derive(Debug)]
pub struct RateLimiter<Client, Kind = ()> {
    /// When each bucket will be full again.
    clients: BTreeMap<Client, BTreeMap<Kind, Instant>>,
    max_clients: usize,
    overflow: Overflow<Client>,
    swept: Option<Instant>,
}

impl<Client: Copy + Ord, Kind: Ord> RateLimiter<Client, Kind> {
    /// A limiter in which all buckets are full.
    #[must_use]
    pub fn new(max_clients: usize, overflow: Overflow<Client>) -> Self {
        Self {
            clients: BTreeMap::new(),
            max_clients,
            overflow,
            swept: None,
        }
    }

    /// Takes one token from the bucket.
    ///
    /// # Errors
    /// If the bucket is empty: the time until the next token.
    pub fn try_acquire(&mut self, mut client: Client, kind: Kind, quota: Quota, now: Instant) -> Result<(), Duration> {
        if self
            .swept
            .is_none_or(|swept| now.duration_since(swept) >= SWEEP_INTERVAL)
        {
            self.forget_idle(now);
        }
        if self.clients.len() >= self.max_clients && !self.clients.contains_key(&client) {
            match self.overflow {
                Overflow::Evict => self.evict(now),
                Overflow::CountAs(shared) => client = shared,
            }
        }
        let full = self.clients.entry(client).or_default().entry(kind).or_insert(now);
        let after = (*full).max(now) + quota.interval;
        let burst_window = quota.interval.saturating_mul(quota.burst);
        match after.duration_since(now).checked_sub(burst_window) {
            Some(wait) if !wait.is_zero() => Err(wait),
            _ => {
                *full = after;
                Ok(())
            }
        }
    }

    fn forget_idle(&mut self, now: Instant) {
        self.clients
            .retain(|_, buckets| buckets.values().any(|full| *full > now));
        self.swept = Some(now);
    }

    /// Forgets idle clients; if all are active, the least active quarter.
    fn evict(&mut self, now: Instant) {
        self.forget_idle(now);
        if self.clients.len() < self.max_clients {
            return;
        }
        let mut by_activity: Vec<(Instant, Client)> = self
            .clients
            .iter()
            .map(|(client, buckets)| (buckets.values().copied().max().unwrap_or(now), *client))
            .collect();
        by_activity.sort_unstable();
        for (_, client) in by_activity.into_iter().take(self.max_clients.div_ceil(4)) {
            self.clients.remove(&client);
        }
    }
}

#[cfg(test)]
#[path = "rate_tests.rs"]
mod tests;
