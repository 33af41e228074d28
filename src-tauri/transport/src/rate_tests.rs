//! Tests of the request rate limiter.

use super::*;
use crate::wire::{Limits, Path};
use ledger::SecretKey;
use std::net::Ipv4Addr;

fn address(number: u32) -> RateKey {
    RateKey::Address(IpAddr::V4(Ipv4Addr::from_bits(number)))
}

#[test]
fn allows_burst_then_steady_rate() {
    let limits = Limits::default();
    let row = limits.route(Path::Head);
    let quota = Quota::of(row);
    let mut rates = RateLimiter::new(MAX_CLIENTS, Overflow::Evict);
    let start = Instant::now();
    for _ in 0..row.burst {
        assert_eq!(rates.try_acquire(address(1), row.path, quota, start), Ok(()));
    }
    let each = Duration::from_secs(60) / row.per_minute;
    assert_eq!(rates.try_acquire(address(1), row.path, quota, start), Err(each));
    assert_eq!(
        rates.try_acquire(address(1), row.path, quota, start + each / 2),
        Err(each / 2)
    );
    assert_eq!(rates.try_acquire(address(1), row.path, quota, start + each), Ok(()));
    assert!(rates.try_acquire(address(1), row.path, quota, start + each).is_err());
    assert_eq!(
        rates.try_acquire(address(2), row.path, quota, start),
        Ok(()),
        "another client has its own bucket"
    );
    assert_eq!(
        rates.try_acquire(address(1), Path::Light, quota, start),
        Ok(()),
        "and so has another path"
    );
}

#[test]
fn client_flood_is_bounded_and_busiest_stay_limited() {
    let limits = Limits::default();
    let row = limits.route(Path::Peers);
    let quota = Quota::of(row);
    let mut rates = RateLimiter::new(MAX_CLIENTS, Overflow::Evict);
    let now = Instant::now();
    for _ in 0..row.burst {
        assert!(rates.try_acquire(address(u32::MAX), row.path, quota, now).is_ok());
    }
    for number in 0..20_000 {
        assert!(rates.try_acquire(address(number), row.path, quota, now).is_ok());
        assert!(rates.clients.len() <= MAX_CLIENTS);
    }
    assert!(
        rates.try_acquire(address(u32::MAX), row.path, quota, now).is_err(),
        "the busiest client is still limited"
    );
}

#[test]
fn further_clients_share_a_bucket_until_idle_ones_are_forgotten() {
    let second = Duration::from_secs(1);
    let quota = Quota::new(1, second);
    let mut rates = RateLimiter::new(1, Overflow::CountAs(0_u8));
    let now = Instant::now();
    assert_eq!(rates.try_acquire(1, (), quota, now), Ok(()));
    assert_eq!(rates.try_acquire(2, (), quota, now), Ok(()));
    assert_eq!(rates.try_acquire(3, (), quota, now), Err(second));
    assert_eq!(rates.try_acquire(3, (), quota, now + SWEEP_INTERVAL), Ok(()));
    assert_eq!(Vec::from_iter(rates.clients.into_keys()), [3]);
}

#[test]
fn unknown_peers_share_subnet_bucket_but_members_do_not() {
    let key = SecretKey::from_seed(&[1; 32]).public();
    let six = |text: &str| text.parse::<IpAddr>().unwrap();
    let a = six("2001:db8:1:2::1");
    let b = six("2001:db8:1:2:ffff::9");
    assert_eq!(
        RateKey::for_peer(key, Role::Unknown, a),
        RateKey::for_peer(key, Role::Unknown, b)
    );
    assert_ne!(
        RateKey::for_peer(key, Role::Unknown, a),
        RateKey::for_peer(key, Role::Unknown, six("2001:db8:1:3::1"))
    );
    assert_eq!(subnet(six("::ffff:192.0.2.1")), six("192.0.2.1"));
    assert_eq!(RateKey::for_peer(key, Role::Member, a), RateKey::Key(key));
}
