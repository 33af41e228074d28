//! Limits how often a client may ask. Addresses are held in memory only, until their allowance has recovered.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::time::{Duration, Instant};

/// Clients counted singly; further ones share one allowance.
const MAX_CLIENTS: usize = 10_000;
const SWEEP_INTERVAL: Duration = Duration::from_secs(10);

/// Allows each client `burst` requests at once, and one more after each `interval`.
pub(super) struct RateLimit {
    burst: u32,
    interval: Duration,
    /// When each client's allowance is whole again.
    recovered: BTreeMap<Option<IpAddr>, Instant>,
    swept: Instant,
}

impl RateLimit {
    pub(super) fn new(burst: u32, interval: Duration) -> Self {
        Self {
            burst,
            interval,
            recovered: BTreeMap::new(),
            swept: Instant::now(),
        }
    }

    /// Counts a request of a client, or with `None` of anybody. The error is the time to wait.
    pub(super) fn admit(&mut self, client: Option<IpAddr>, now: Instant) -> Result<(), Duration> {
        if now.duration_since(self.swept) >= SWEEP_INTERVAL {
            self.recovered.retain(|_, at| *at > now);
            self.swept = now;
        }
        let client = client.map(network_of);
        let client = client.filter(|_| self.recovered.len() < MAX_CLIENTS || self.recovered.contains_key(&client));
        let recovered = self.recovered.entry(client).or_insert(now);
        let debt = recovered.duration_since(now) + self.interval;
        match debt.checked_sub(self.interval * self.burst) {
            Some(wait) if !wait.is_zero() => Err(wait),
            _ => {
                *recovered = now + debt;
                Ok(())
            }
        }
    }
}

/// One IPv6 subscriber has a whole /64.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() & (u128::MAX << 64)).into(),
        address => address,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allowance_is_per_subscriber_and_recovers() {
        let (second, mut limit) = (Duration::from_secs(1), RateLimit::new(2, Duration::from_secs(1)));
        let now = Instant::now();
        let mut ask = |address: &str, at| limit.admit(address.parse().ok(), at);
        assert_eq!((ask("2001:db8::1", now), ask("2001:db8::2", now)), (Ok(()), Ok(())));
        assert_eq!(ask("2001:db8::3", now), Err(second));
        assert_eq!(ask("2001:db8:1::3", now), Ok(()));
        assert_eq!(ask("2001:db8::3", now + second), Ok(()));
        assert_eq!(ask("2001:db8::3", now + second), Err(second));
    }
}
