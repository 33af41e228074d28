//! Request rate limiting: one token bucket per client and path.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::time::{Duration, Instant};

use ledger::PublicKey;

use super::wire::{Path, Role, Route};

/// Maximum clients tracked. Clients with full buckets can be forgotten.
const MAX_CLIENTS: usize = 4096;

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

/// One client's buckets: for each path, when the bucket will be full again.
type Buckets = BTreeMap<Path, Instant>;

/// The buckets of all clients.
#[derive(Debug, Default)]
pub struct RateLimiter(BTreeMap<RateKey, Buckets>);

impl RateLimiter {
    /// Takes one token from the bucket.
    ///
    /// # Errors
    /// If the bucket is empty: the time until the next token.
    pub fn try_acquire(&mut self, client: RateKey, route: &Route, now: Instant) -> Result<(), Duration> {
        if self.0.len() >= MAX_CLIENTS && !self.0.contains_key(&client) {
            self.evict(now);
        }
        let each = Duration::from_secs(60) / route.per_minute.max(1);
        let full = self.0.entry(client).or_default().entry(route.path).or_insert(now);
        let after = (*full).max(now) + each;
        let burst_window = each.saturating_mul(route.burst);
        match after.duration_since(now).checked_sub(burst_window) {
            Some(wait) if !wait.is_zero() => Err(wait),
            _ => {
                *full = after;
                Ok(())
            }
        }
    }

    /// Forgets idle clients; if all are active, the least active quarter.
    fn evict(&mut self, now: Instant) {
        self.0.retain(|_, buckets| buckets.values().any(|full| *full > now));
        if self.0.len() < MAX_CLIENTS {
            return;
        }
        let mut by_activity: Vec<(Instant, RateKey)> = self
            .0
            .iter()
            .map(|(client, buckets)| (buckets.values().copied().max().unwrap_or(now), *client))
            .collect();
        by_activity.sort_unstable();
        for (_, client) in by_activity.into_iter().take(MAX_CLIENTS / 4) {
            self.0.remove(&client);
        }
    }
}

#[cfg(test)]
#[path = "rate_tests.rs"]
mod tests;
