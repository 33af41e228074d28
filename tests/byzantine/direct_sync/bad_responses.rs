//! Tests Byzantine responses from a contact that listens, and that the desktop therefore polls every few seconds.

use super::exchange_client::ExchangeResponse;
use super::{BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, MAX_MEMORY_GROWTH_KIB, OWN_FIRM, RecordSigner};
use crate::flood::resident_kib;
use crate::testnet::wait;
use bytes::Bytes;
use ledger::{Hash, Record, SecretKey};
use node::transport::{Address, Limits, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

pub type Responder = Box<dyn Fn(&PeerRequest) -> Reply + Send + Sync>;

struct MockHandler {
    respond: Responder,
    request_count: AtomicU64,
}

impl PeerService for MockHandler {
    fn role(&self, _: &ledger::PublicKey) -> Role {
        Role::Validator
    }

    fn handle(&self, _: ledger::PublicKey, request: PeerRequest) -> Reply {
        self.request_count.fetch_add(1, Ordering::SeqCst);
        (self.respond)(&request)
    }
}

/// A listening peer with scripted responses.
pub struct MockPeer {
    net: Transport,
    handler: Arc<MockHandler>,
    pub key: ledger::PublicKey,
}

impl MockPeer {
    pub fn start(desktop: &Desktop, firm: usize, respond: Responder) -> Self {
        let secret = SecretKey::from_seed(&node::random().unwrap());
        let key = secret.public();
        let mut limits = Limits::default();
        for row in &mut limits.routes {
            row.max_reply = 64 << 20;
            row.per_minute = 100_000;
            row.burst = 10_000;
            row.timeout = Duration::from_secs(300);
        }
        let handler = Arc::new(MockHandler {
            respond,
            request_count: AtomicU64::new(0),
        });
        let config = TransportConfig {
            key: Arc::new(secret),
            network: desktop.world.genesis.network(),
            listen: Some((Ipv4Addr::LOCALHOST, 0).into()),
            workers: 1,
            limits,
        };
        let net = Transport::start(config, Arc::clone(&handler) as Arc<dyn PeerService>).unwrap();
        desktop.add_contact(key, firm, vec![Address::from(net.address().unwrap())]);
        Self { net, handler, key }
    }

    pub fn request_count(&self) -> u64 {
        self.handler.request_count.load(Ordering::SeqCst)
    }
}

impl Drop for MockPeer {
    fn drop(&mut self) {
        self.net.stop();
    }
}

/// Starts an honest listening peer that acknowledges and collects the records it receives.
pub fn start_honest_peer(desktop: &Desktop) -> (MockPeer, Arc<Mutex<Vec<Hash>>>) {
    let taken: Arc<Mutex<Vec<Hash>>> = Arc::default();
    let collected = Arc::clone(&taken);
    let respond = move |request: &PeerRequest| {
        let message: ExchangeResponse = serde_json::from_slice(&request.body).unwrap();
        let ids = message.record_ids();
        collected.lock().unwrap().extend(&ids);
        let have = ExchangeRequest {
            have: ids,
            ..ExchangeRequest::default()
        };
        Reply::whole(have.to_json().into_bytes())
    };
    (MockPeer::start(desktop, HONEST_FIRM, Box::new(respond)), taken)
}

/// Starts an honest peer and waits until it receives an offer signed for it.
pub fn sync_offer_to_honest_peer(desktop: &Desktop) -> (MockPeer, Vec<Record>) {
    let (honest, taken) = start_honest_peer(desktop);
    let ours = RecordSigner::new(&desktop.world).pack_and_offer(OWN_FIRM, HONEST_FIRM, "1");
    desktop.submit(&ours);
    desktop.running().network.notify_outbox();
    let was_handed = |record: &Record| taken.lock().unwrap().contains(&record.id());
    let describe = || format!("{} were handed over", taken.lock().unwrap().len());
    wait(|| ours[1..].iter().all(was_handed), describe);
    assert!(!was_handed(&ours[0]), "the consignee is sent the record of our lot");
    (honest, ours)
}

/// Asserts that the Byzantine responses are counted under one of the error codes, and that an honest peer still
/// receives an offer.
fn assert_syncs_despite(name: &str, codes: &[&str], respond: Responder) {
    let desktop = Desktop::new(name);
    let memory = resident_kib();
    let byzantine = MockPeer::start(&desktop, BYZANTINE_FIRM, respond);
    let failed = || {
        let view = desktop.running().network.status();
        let peer = view.peers.iter().find(|peer| peer.key == byzantine.key).cloned();
        peer.is_some_and(|peer| {
            let known =
                |counts: &std::collections::BTreeMap<String, u64>| codes.iter().any(|name| counts.contains_key(*name));
            known(&peer.refused_by_us) || known(&peer.refused_by_peer)
        })
    };
    wait(
        || {
            desktop.running().network.notify_outbox();
            byzantine.request_count() > 0 && failed()
        },
        || desktop.describe_peer(&byzantine.key),
    );
    let (_honest, ours) = sync_offer_to_honest_peer(&desktop);
    let grown = resident_kib().saturating_sub(memory);
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{name}: {grown} KiB more are held");
    assert_eq!(
        desktop.snapshot().outbox,
        ours.iter().map(Record::id).collect::<Vec<_>>()
    );
}

#[test]
fn tolerates_malformed_responses() {
    assert_syncs_despite(
        "desk-answer-none",
        &["net.unreadable"],
        Box::new(|_| Reply::whole("{}")),
    );
}

#[test]
fn tolerates_oversized_responses() {
    let large = |_: &PeerRequest| Reply::streamed(std::iter::repeat_n(Bytes::from(vec![b' '; 1 << 20]), 60));
    assert_syncs_despite("desk-answer-large", &["net.too-large"], Box::new(large));
}

#[test]
fn tolerates_error_responses() {
    let broken = |_: &PeerRequest| Reply::refused(500, &"x".repeat(5_000), "broken");
    assert_syncs_despite("desk-answer-broken", &["net.refused"], Box::new(broken));
}

/// The response trickles in byte by byte; other peers do not wait for it.
#[test]
fn tolerates_slow_responses() {
    let drip = |_: &PeerRequest| {
        let parts = std::iter::repeat_with(|| {
            std::thread::park_timeout(Duration::from_millis(50));
            Bytes::from_static(b" ")
        });
        Reply::streamed(parts.take(10_000))
    };
    assert_syncs_despite("desk-answer-drip", &["net.slow-peer"], Box::new(drip));
}

/// The peer endlessly requests new subjects and reports refusals. A sync session must still end and not restart in a
/// tight loop.
#[test]
fn endless_requests_do_not_starve_other_peers() {
    let desktop = Desktop::new("desk-answer-asks");
    let ours = RecordSigner::new(&desktop.world).pack_and_offer(OWN_FIRM, BYZANTINE_FIRM, "1");
    desktop.submit(&ours);
    let count = Arc::new(AtomicU64::new(0));
    let party = desktop.world.parties[OWN_FIRM];
    let respond = move |_: &PeerRequest| {
        let turn = count.fetch_add(1, Ordering::SeqCst);
        let wanted = (0..1_000)
            .map(|number| format!("lot:{party}:L-{turn}-{number}"))
            .collect();
        let id = Hash::of(&turn.to_be_bytes());
        let not_kept = vec![serde_json::json!({"against": [], "field": "", "id": id, "rule": "r", "values": {}})];
        let message = ExchangeRequest {
            rejected: not_kept,
            wanted,
            ..ExchangeRequest::default()
        };
        Reply::whole(message.to_json().into_bytes())
    };
    let byzantine = MockPeer::start(&desktop, BYZANTINE_FIRM, Box::new(respond));
    wait(
        || byzantine.request_count() > 0,
        || desktop.describe_peer(&byzantine.key),
    );
    let (_honest, taken) = start_honest_peer(&desktop);
    let mut author = RecordSigner::new(&desktop.world);
    let theirs = author.pack_and_offer(OWN_FIRM, HONEST_FIRM, "2");
    desktop.submit(&theirs);
    desktop.running().network.notify_outbox();
    wait(
        || taken.lock().unwrap().contains(&theirs[3].id()),
        || format!("{} were handed over", taken.lock().unwrap().len()),
    );
    println!("asked {} times", byzantine.request_count());
    let session = desktop
        .running()
        .network
        .contact_statuses()
        .remove(&byzantine.key)
        .unwrap();
    assert!(
        session.refused.is_empty(),
        "{} complaints are kept",
        session.refused.len()
    );
}

/// Records in a response are validated like those in a request: forged ones and those of other firms are refused.
#[test]
fn refuses_forged_records_in_responses() {
    let desktop = Desktop::new("desk-answer-forged");
    let mut author = RecordSigner::new(&desktop.world);
    let own = author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    let others = author.pack_and_offer(HONEST_FIRM, OWN_FIRM, "1");
    let mut message = ExchangeRequest::from_records(&[own.clone(), others].concat());
    for record in &mut message.records[..4] {
        *record = record.replace("+08:00", "+07:00").replace("DEDUI", "DEHAM");
    }
    let received = Arc::new(Mutex::new(Vec::<ExchangeResponse>::new()));
    let received_by_peer = Arc::clone(&received);
    let respond = move |request: &PeerRequest| {
        received_by_peer
            .lock()
            .unwrap()
            .push(serde_json::from_slice(&request.body).unwrap());
        Reply::whole(message.to_json().into_bytes())
    };
    let before = desktop.snapshot();
    let byzantine = MockPeer::start(&desktop, BYZANTINE_FIRM, Box::new(respond));
    let refused = |rule: &str| {
        received
            .lock()
            .unwrap()
            .iter()
            .any(|answer| answer.rejection_rules().contains(&rule))
    };
    let both = || {
        desktop.running().network.notify_outbox();
        refused("node.bad-signature") && refused("exchange.not-theirs")
    };
    wait(both, || format!("{:?}", received.lock().unwrap()));
    assert_eq!(desktop.snapshot(), before);
    assert!(
        desktop.refusal_count(&byzantine.key, "exchange.forged") > 0,
        "{}",
        desktop.describe_peer(&byzantine.key)
    );
    desktop.assert_still_syncs();
}
