//! Limits how often a client may ask. Addresses are held in memory only, until their allowance has recovered.

use node::transport::{Overflow, Quota, RateLimiter, subnet};
use std::net::{IpAddr, Ipv4Addr};
use std::time::{Duration, Instant};

/// Clients counted singly; further ones share one allowance.
const MAX_CLIENTS: usize = 10_000;
const ANYBODY: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

const PAGES: Quota = Quota::new(60, Duration::from_millis(500));
const CODES: Quota = Quota::new(10, Duration::from_secs(60));
const TOTAL: Quota = Quota::new(400, Duration::from_millis(5));

pub(super) struct Limits {
    pages: RateLimiter<IpAddr>,
    codes: RateLimiter<IpAddr>,
    total: RateLimiter<IpAddr>,
}

impl Limits {
    pub(super) fn new() -> Self {
        let limiter = || RateLimiter::new(MAX_CLIENTS, Overflow::CountAs(ANYBODY));
        Self {
            pages: limiter(),
            codes: limiter(),
            total: limiter(),
        }
    }

    /// Counts a request. The error is the time to wait.
    pub(super) fn admit(&mut self, address: IpAddr, is_code: bool, now: Instant) -> Result<(), Duration> {
        let client = subnet(address);
        self.pages.try_acquire(client, (), PAGES, now)?;
        if is_code {
            self.codes.try_acquire(client, (), CODES, now)?;
        }
        self.total.try_acquire(ANYBODY, (), TOTAL, now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allowance_is_per_subscriber_and_recovers() {
        let minute = Duration::from_secs(60);
        let mut limits = Limits::new();
        let now = Instant::now();
        let mut ask = |address: &str, at| limits.admit(address.parse().unwrap(), true, at);
        for _ in 0..10 {
            assert_eq!(ask("2001:db8::1", now), Ok(()));
        }
        assert_eq!(ask("2001:db8::3", now), Err(minute));
        assert_eq!(ask("2001:db8:1::3", now), Ok(()));
        assert_eq!(ask("2001:db8::3", now + minute), Ok(()));
        assert_eq!(ask("2001:db8::3", now + minute), Err(minute));
    }
}
