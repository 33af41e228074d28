//! Tests of the peer book: address order, back-off, penalties and peer exchange.

use super::*;
use ledger::SecretKey;

fn key(number: u16) -> PublicKey {
    let mut seed = [0; 32];
    seed[..2].copy_from_slice(&number.to_be_bytes());
    SecretKey::from_seed(&seed).public()
}

fn address(text: &str) -> Address {
    text.parse().unwrap()
}

fn failure(code: &str) -> RequestFailure<'_> {
    RequestFailure {
        code,
        points: 0,
        retry_after: Duration::ZERO,
        unreachable: true,
        jitter: 0,
    }
}

fn sample_book(now: Instant) -> PeerBook {
    let book = PeerBook::new(key(0));
    book.invite(key(1), &[address("one.example:1"), address("192.0.2.1:1")], now)
        .unwrap();
    book
}

#[test]
fn responding_address_is_tried_first() {
    let now = Instant::now();
    let book = sample_book(now);
    book.on_success(&key(1), &address("192.0.2.1:1"), now);
    assert_eq!(
        book.addresses(&key(1)),
        vec![address("192.0.2.1:1"), address("one.example:1")]
    );
    book.invite(key(1), &[address("new.example:1")], now).unwrap();
    assert_eq!(book.addresses(&key(1))[0], address("new.example:1"));
    book.invite(key(0), &[address("me.example:1")], now).unwrap();
    assert_eq!(book.view(now).len(), 1, "our own key is not a peer");
}

#[test]
fn late_failure_does_not_list_a_forgotten_peer_again() {
    let now = Instant::now();
    let book = sample_book(now);
    book.forget(&key(1));
    let wait = book.on_failure(key(1), &failure("net.unreachable"), now);
    assert_eq!(book.view(now), []);
    assert_eq!(book.backoff_remaining(&key(1), now), wait);
}

#[test]
fn backoff_doubles_with_jitter_and_resets_on_success_or_wake() {
    assert_eq!(back_off(0, 0), Duration::from_millis(125));
    assert_eq!(back_off(0, 125), Duration::from_millis(250));
    assert_eq!(back_off(3, 0), Duration::from_secs(1));
    for failures in [7, 20, u32::MAX] {
        assert_eq!(back_off(failures, 0), Duration::from_secs(15));
        assert!(
            (0..100_000)
                .step_by(777)
                .all(|draw| back_off(failures, draw) <= MAX_BACKOFF)
        );
    }
    let now = Instant::now();
    let book = sample_book(now);
    let first = book.on_failure(key(1), &failure("net.unreachable"), now);
    assert_eq!(book.backoff_remaining(&key(1), now), first);
    assert_eq!(book.backoff_remaining(&key(1), now + first), Duration::ZERO);
    assert!(book.on_failure(key(1), &failure("net.unreachable"), now) > first);
    let with_retry_after = RequestFailure {
        retry_after: Duration::from_secs(99),
        ..failure("net.rate")
    };
    assert_eq!(
        book.on_failure(key(1), &with_retry_after, now),
        with_retry_after.retry_after
    );
    let mut woken = book.subscribe_wakeups();
    assert!(!woken.has_changed().unwrap());
    book.wake();
    assert!(woken.has_changed().unwrap());
    woken.mark_unchanged();
    assert_eq!(book.backoff_remaining(&key(1), now), Duration::ZERO);
    assert_eq!(book.on_failure(key(1), &failure("net.unreachable"), now), first);
    book.on_success(&key(1), &address("one.example:1"), now);
    let view = &book.view(now)[0];
    assert_eq!(
        (view.failures, view.wait, view.seen),
        (0, Duration::ZERO, Some(Duration::ZERO))
    );
    assert_eq!(view.refused_by_peer.get("net.unreachable"), Some(&3));
}

#[test]
fn inbound_request_shortens_backoff_of_unreachable_peer() {
    let now = Instant::now();
    let book = sample_book(now);
    let mut woken = book.subscribe_wakeups();
    let mut wait_after_inbound = |away| {
        let failure = RequestFailure {
            retry_after: MAX_BACKOFF,
            unreachable: away,
            ..failure("net.unreachable")
        };
        book.on_failure(key(1), &failure, now);
        woken.mark_unchanged();
        book.on_inbound_request(&key(1));
        (book.backoff_remaining(&key(1), now), woken.has_changed().unwrap())
    };
    assert_eq!(
        wait_after_inbound(false),
        (MAX_BACKOFF, false),
        "it refused, so it is not unreachable"
    );
    assert_eq!(wait_after_inbound(true), (BACKOFF_AFTER_INBOUND, true));
    woken.mark_unchanged();
    book.on_inbound_request(&key(1));
    assert!(!woken.has_changed().unwrap(), "once for each failure");
}

#[test]
fn presence_follows_failures_and_successes() {
    let now = Instant::now();
    let later = |seconds| now + Duration::from_secs(seconds);
    let book = sample_book(now);
    let presence = || book.presence(&key(1), later(9));
    assert_eq!(presence(), Presence::Untried);
    for failed in [1, 2] {
        book.on_failure(key(1), &failure("net.unreachable"), later(failed));
        assert_eq!(
            presence(),
            Presence::Offline(Duration::from_secs(8)),
            "since the first time"
        );
    }
    book.on_success(&key(1), &address("one.example:1"), later(3));
    assert_eq!(presence(), Presence::Online);
    book.on_failure(key(1), &failure("net.unreachable"), later(4));
    assert_eq!(presence(), Presence::Offline(Duration::from_secs(5)));
    book.mark_seen(&key(1), later(5));
    assert_eq!(presence(), Presence::Online);
}

#[test]
fn misbehaving_peer_is_throttled_then_banned_then_forgiven() {
    let now = Instant::now();
    let book = sample_book(now);
    let refuse = |times: u32, refusal, now| (0..times).for_each(|_| book.on_refused_request(key(1), refusal, now));
    refuse(4, Refusal::TooLarge, now);
    assert_eq!(book.ban_status(&key(1), now), BanStatus::Allowed);
    refuse(100, Refusal::Busy, now);
    assert_eq!(
        book.ban_status(&key(1), now),
        BanStatus::Allowed,
        "our own fault costs nothing"
    );
    refuse(1, Refusal::TooLarge, now);
    assert_eq!(book.ban_status(&key(1), now), BanStatus::Throttled(THROTTLE_DURATION));
    assert_eq!(book.ban_status(&key(1), now + THROTTLE_DURATION), BanStatus::Allowed);
    refuse(15, Refusal::TooLarge, now);
    assert_eq!(book.ban_status(&key(1), now), BanStatus::Banned(BAN_DURATION));
    assert!(
        serde_json::from_slice::<Vec<serde_json::Value>>(&book.peers_response(now))
            .unwrap()
            .is_empty()
    );
    let later = now + BAN_DURATION;
    assert_eq!(book.ban_status(&key(1), later), BanStatus::Allowed);
    refuse(4, Refusal::TooLarge, later);
    assert_eq!(book.view(later + Duration::from_secs(30))[0].points, 10);
    let counts = &book.view(later)[0].refused_by_us;
    assert_eq!((counts["net.too-large"], counts["net.busy"]), (24, 100));
}

#[test]
fn peer_exchange_is_bounded() {
    let now = Instant::now();
    let sender = sample_book(now);
    for number in 3..2000 {
        sender.invite(key(number), &[address("x.example:2")], now).ok();
    }
    assert_eq!(sender.view(now).len(), MAX_PEERS);
    assert_eq!(
        serde_json::from_slice::<Vec<serde_json::Value>>(&sender.peers_response(now))
            .unwrap()
            .len(),
        MAX_SHARED_PEERS
    );
}

#[test]
fn unknown_peers_cannot_fill_the_book() {
    let now = Instant::now();
    let book = sample_book(now);
    for number in 2..3000 {
        let later = now + Duration::from_millis(u64::from(number));
        book.on_refused_request(key(number), Refusal::Rate, later);
        assert!(book.view(later).len() <= MAX_PEERS);
    }
    assert!(!book.addresses(&key(1)).is_empty(), "the invited stays");
    for number in 0..500_u32 {
        book.on_failure(key(1), &failure(&format!("their.code-{number}")), now);
    }
    let view = book.view(now).into_iter().find(|peer| peer.key == key(1)).unwrap();
    assert!(view.refused_by_peer.len() <= MAX_CODES + 1);
    assert_eq!(view.refused_by_peer.values().sum::<u64>(), 500);
}
