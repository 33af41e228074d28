//! Tests of the eviction policy for inbound connections.

use super::*;
use ledger::SecretKey;
use std::net::Ipv4Addr;

fn address(last: u8) -> IpAddr {
    IpAddr::V4(Ipv4Addr::new(192, 0, 2, last))
}

fn key(seed: u8) -> PublicKey {
    SecretKey::from_seed(&[seed; 32]).public()
}

fn small_limits() -> Limits {
    Limits {
        connections: 4,
        connections_per_address: 4,
        connections_per_key: 2,
        ..Limits::default()
    }
}

/// Opens and authenticates a connection for each (address, key, role).
fn connect_all(slots: &Arc<ConnectionSlots>, all: &[(u8, u8, Role)]) -> Vec<ConnectionSlot> {
    let one = |&(last, seed, role): &(u8, u8, Role)| {
        let slot = slots.acquire(address(last), &small_limits()).unwrap();
        assert!(slot.authenticate(key(seed), role, &small_limits()));
        slot
    };
    all.iter().map(one).collect()
}

fn is_connected(slot: &ConnectionSlot) -> bool {
    slot.slots.inner().entries.contains_key(&slot.id)
}

/// The order in which these connections are evicted as validators, which are never evicted, connect.
fn eviction_order(slots: &Arc<ConnectionSlots>, held: &[ConnectionSlot], limits: &Limits) -> Vec<usize> {
    let mut evicted = Vec::new();
    let mut newcomers = Vec::new();
    while let Some(slot) = slots.acquire(address(200), limits) {
        evicted.extend(
            (0..held.len())
                .filter(|at| !is_connected(&held[*at]) && !evicted.contains(at))
                .collect::<Vec<_>>(),
        );
        slot.authenticate(
            key(200 + u8::try_from(newcomers.len()).unwrap()),
            Role::Validator,
            limits,
        );
        newcomers.push(slot);
    }
    evicted
}

#[test]
fn evicts_unknown_peers_before_members_and_never_validators() {
    let slots = Arc::default();
    let roles = [Role::Validator, Role::Member, Role::Unknown, Role::Member];
    let all: Vec<_> = (1..).zip(roles).map(|(at, role)| (at, at, role)).collect();
    let held = connect_all(&slots, &all);
    held[2].set_busy(true);
    assert_eq!(eviction_order(&slots, &held, &small_limits()), [2, 1, 3]);
    assert!(is_connected(&held[0]));
    let crowd = slots.stats();
    assert_eq!((crowd.refused, crowd.evicted), (1, 3));
}

#[test]
fn evicts_longest_idle_before_busy() {
    let slots = Arc::default();
    let all: Vec<_> = (1..=4).map(|at| (at, at, Role::Member)).collect();
    let held = connect_all(&slots, &all);
    held[0].set_busy(true);
    held[1].set_busy(true);
    held[1].set_busy(false);
    assert_eq!(eviction_order(&slots, &held, &small_limits()), [2, 3, 1, 0]);
}

#[test]
fn evicts_from_heaviest_user_first() {
    let slots = Arc::default();
    // One address with two keys and two other addresses: evict from the address with most connections, then from the
    // key with most.
    let all = [(1, 1), (2, 2), (3, 3), (3, 4)].map(|(last, seed)| (last, seed, Role::Member));
    let by_address = connect_all(&slots, &all);
    assert_eq!(eviction_order(&slots, &by_address, &small_limits()), [2, 0, 1, 3]);
    let slots = Arc::default();
    let all = [(1, 1), (1, 2), (1, 3), (1, 3)].map(|(last, seed)| (last, seed, Role::Member));
    let by_key = connect_all(&slots, &all);
    assert_eq!(eviction_order(&slots, &by_key, &small_limits()), [2, 0, 1, 3]);
}

#[test]
fn evicts_unauthenticated_only_when_they_hold_half() {
    let slots = Arc::default();
    let limits = small_limits();
    let named = connect_all(
        &slots,
        &[(1, 1, Role::Member), (2, 2, Role::Member), (3, 3, Role::Member)],
    );
    let first = slots.acquire(address(4), &limits).unwrap();
    // A quarter is unauthenticated: it may finish its handshake, and so may the next.
    let second = slots.acquire(address(5), &limits).unwrap();
    assert!(!is_connected(&named[0]) && is_connected(&first));
    // Half are: the oldest is evicted, and they displace only each other.
    let more: Vec<ConnectionSlot> = (6..100)
        .map(|last| slots.acquire(address(last), &limits).unwrap())
        .collect();
    assert!(!is_connected(&first) && !is_connected(&second));
    assert!(is_connected(&named[1]) && is_connected(&named[2]));
    assert_eq!(more.iter().filter(|slot| is_connected(slot)).count(), 2);
}

#[test]
fn key_flood_does_not_lock_out_same_address() {
    let slots = Arc::new(ConnectionSlots::default());
    let limits = small_limits();
    let mut flood = Vec::new();
    for seed in 0..100 {
        flood.push(slots.acquire(address(1), &limits).unwrap());
        flood[usize::from(seed)].authenticate(key(seed), Role::Member, &limits);
    }
    let honest = slots.acquire(address(1), &limits).unwrap();
    for seed in 100..200 {
        flood.push(slots.acquire(address(1), &limits).unwrap());
        if seed == 100 {
            assert!(honest.authenticate(key(250), Role::Member, &limits));
            honest.set_busy(true);
        }
        flood[usize::from(seed)].authenticate(key(seed), Role::Member, &limits);
    }
    assert!(is_connected(&honest), "a busy connection was evicted");
    assert_eq!(slots.stats().refused, 0);
}

#[test]
fn address_flood_evicts_only_its_own_connections() {
    let slots = Arc::new(ConnectionSlots::default());
    let limits = Limits {
        connections_per_address: 2,
        ..small_limits()
    };
    let other = slots.acquire(address(9), &limits).unwrap();
    let flood: Vec<ConnectionSlot> = (0..100).map(|_| slots.acquire(address(1), &limits).unwrap()).collect();
    assert_eq!(slots.stats().connections, 3);
    assert!(is_connected(&other));
    drop(flood);
    assert_eq!(slots.stats().connections, 1);
}

#[test]
fn per_key_limit_evicts_idle_connections_first() {
    let slots = Arc::new(ConnectionSlots::default());
    let limits = small_limits();
    let held = connect_all(&slots, &[(1, 1, Role::Validator), (2, 1, Role::Validator)]);
    held[0].set_busy(true);
    let three = slots.acquire(address(3), &limits).unwrap();
    assert!(three.authenticate(key(1), Role::Validator, &limits));
    assert!(is_connected(&held[0]) && !is_connected(&held[1]));
    three.set_busy(true);
    // A surplus connection is evicted even if it is a validator's.
    let more: Vec<ConnectionSlot> = (4..50)
        .map(|last| slots.acquire(address(last), &limits).unwrap())
        .collect();
    let surplus = more.last().unwrap();
    assert!(!surplus.authenticate(key(1), Role::Validator, &limits));
    let next = [60, 61].map(|last| slots.acquire(address(last), &limits).unwrap());
    assert!(!is_connected(surplus) && is_connected(&next[1]));
}
