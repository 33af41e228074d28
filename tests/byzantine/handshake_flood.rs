//! Tests floods of completed TLS handshakes. Each connection proves a key, sends no request, and comes from the same
//! address as the honest light nodes and the other validators.

use crate::byzantine_peer::{ByzantinePeer, Tamper, certify_header, fake_successor, tamper_headers, tamper_pages};
use crate::direct_sync::raw_client::RawClient;
use crate::flood::resident_kib;
use crate::testnet::{LightNode, Testnet, VALIDATORS, wait};
use bytes::Bytes;
use ledger::Header;
use ledger::light::page::HeadersResponse;
use node::transport::{Limits, Path, PeerRequest, Reply};
use node::{Clock as _, SystemClock};
use serde_json::json;
use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use test_support::TempFolder;

/// Connections held open per validator: more than any allows for one address.
const HELD_CONNECTIONS: usize = 300;
/// The flood stops after this many connections; no test needs them all.
const MAX_CONNECTIONS: usize = 60_000;
/// Maximum growth of resident memory during a flood, in KiB.
const MAX_GROWTH_KIB: u64 = 256 * 1024;

/// Threads that continuously open connections to some validators.
struct Flood {
    ended: Arc<AtomicBool>,
    opened: Arc<AtomicUsize>,
    threads: Vec<JoinHandle<()>>,
}

impl Flood {
    /// Starts the flood; `client` selects the client for each connection number.
    fn start(
        testnet: &Testnet,
        at: &[usize],
        client: impl Fn(usize) -> Arc<RawClient> + Send + Sync + 'static,
    ) -> Self {
        let ended = Arc::new(AtomicBool::new(false));
        let opened = Arc::new(AtomicUsize::new(0));
        let client = Arc::new(client);
        let to = |at: &usize| {
            let address: SocketAddr = testnet.descriptors[*at].addresses[0].to_string().parse().unwrap();
            let ended = Arc::clone(&ended);
            let opened = Arc::clone(&opened);
            let client = Arc::clone(&client);
            std::thread::spawn(move || {
                let mut held = VecDeque::new();
                while !ended.load(Ordering::SeqCst) && opened.fetch_add(1, Ordering::SeqCst) < MAX_CONNECTIONS {
                    let mut connection = client(opened.load(Ordering::SeqCst)).connect(address);
                    // The handshake either completed or was rejected.
                    if connection.send(b"") {
                        held.push_back(connection);
                    }
                    if held.len() > HELD_CONNECTIONS {
                        held.pop_front();
                    }
                }
            })
        };
        let threads = at.iter().map(to).collect();
        let flood = Self { ended, opened, threads };
        let crowded = || at.iter().all(|at| dropped_connections(testnet, *at) > 0);
        wait(crowded, || format!("{} opened", flood.opened()));
        flood
    }

    fn opened(&self) -> usize {
        self.opened.load(Ordering::SeqCst)
    }
}

impl Drop for Flood {
    fn drop(&mut self) {
        self.ended.store(true, Ordering::SeqCst);
        for thread in self.threads.drain(..) {
            assert!(thread.join().is_ok() || std::thread::panicking(), "the flood broke off");
        }
    }
}

/// Counts the connections that a validator evicted or rejected for lack of slots.
fn dropped_connections(testnet: &Testnet, at: usize) -> u64 {
    let crowd = testnet.validator(at).network.status().slots;
    crowd.refused + crowd.evicted
}

/// Submits a record through the light node and waits until it is confirmed and the node has converged.
fn submit_and_confirm(testnet: &Testnet, light: &LightNode, why: &str) {
    let text = json!({"en": why, "zh": "召回", "de": "Rückruf"});
    let body = json!({"about": [testnet.lot], "hazard": "serious", "reason": text, "instruction": text});
    let record = testnet.sign(0, "supply-chain.recalled.1", &body);
    let id = record.id();
    drop(light.node.submit_later(record).unwrap());
    let confirmed = || {
        light.network.notify_outbox();
        testnet.validator(1).record_ids(&testnet.lot).contains(&id)
    };
    wait(confirmed, || {
        format!("what it signed is not there: {}", light.describe_peers())
    });
    testnet.assert_converges(light);
}

/// Floods all validators and asserts that they, and a light node at the same address that uses one of them, make
/// progress.
fn assert_survives_flood(name: &str, client: impl Fn(usize) -> Arc<RawClient> + Send + Sync + 'static) {
    let testnet = Testnet::create(name);
    let before = resident_kib();
    let all: Vec<usize> = (0..VALIDATORS).collect();
    let flood = Flood::start(&testnet, &all, client);
    let folder = TempFolder::new(&format!("{name}-light"));
    let started = Instant::now();
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    let shut_out = started.elapsed();
    // It must get in before the idle connections time out.
    assert!(
        shut_out < Limits::default().header_timeout / 2,
        "it was shut out for {shut_out:?}"
    );
    // Continue until as many connections were dropped as the address has slots.
    let slots = Limits::default().connections_per_address;
    let mut longest = Duration::ZERO;
    while dropped_connections(&testnet, 1) < slots as u64 {
        let started = Instant::now();
        submit_and_confirm(&testnet, &light, "dyes");
        longest = longest.max(started.elapsed());
    }
    assert!(
        longest < Limits::default().header_timeout / 2,
        "confirmed after {longest:?}"
    );
    testnet.wait_for_equal_heights(light.height());
    assert!(flood.opened() < MAX_CONNECTIONS, "the flood ended before");
    let grown = resident_kib().saturating_sub(before);
    let crowd = testnet.validator(1).network.status().slots;
    println!(
        "{name}: head after {shut_out:?}, confirmed after {longest:?} at most; {} opened, {crowd:?}, {grown} KiB",
        flood.opened()
    );
    assert!(grown < MAX_GROWTH_KIB, "{grown} KiB more are held");
    assert!(crowd.connections <= slots, "{crowd:?}");
    light.stop();
}

/// Each connection uses a fresh key.
#[test]
fn survives_flood_with_fresh_keys() {
    assert_survives_flood("new-keys", |_| Arc::new(RawClient::new()));
}

/// The keys of a dozen desktops, each with as many connections as it can get.
#[test]
fn survives_flood_with_reused_keys() {
    let clients: Vec<Arc<RawClient>> = (0..12).map(|_| Arc::new(RawClient::new())).collect();
    assert_survives_flood("members", move |number| Arc::clone(&clients[number % clients.len()]));
}

/// Serves a fresh header far ahead of the chain, without a quorum.
fn forged_head(testnet: &Testnet) -> Tamper {
    let honest = testnet.validator(1);
    let newest = honest.node.block(honest.height()).unwrap().unwrap().header;
    tamper_headers(move |_, response| {
        let ahead = Header {
            height: newest.height + 1_000,
            time: SystemClock.now(),
            ..fake_successor(&newest)
        };
        response.head = Some(certify_header(ahead, &[0, 1]));
    })
}

/// Always serves its first headers, and pages without the recall.
fn stale_and_withholding() -> Tamper {
    let old: Mutex<Option<HeadersResponse>> = Mutex::default();
    let stale = tamper_headers(move |_, response| {
        *response = old.lock().unwrap().get_or_insert_with(|| response.clone()).clone()
    });
    let drops = tamper_pages(|page| {
        let lot = page
            .subjects
            .iter_mut()
            .find(|shown| shown.subject.as_str().starts_with("lot:"));
        lot.and_then(|shown| shown.records.pop()).is_some()
    });
    Box::new(move |ask, honest| stale(ask, honest).or_else(|| drops(ask, honest)))
}

/// Serves responses one byte at a time.
fn slow_responses() -> Tamper {
    Box::new(|ask: &PeerRequest, _: &Bytes| {
        let parts = std::iter::repeat_with(|| {
            std::thread::park_timeout(Duration::from_millis(50));
            Bytes::from_static(b" ")
        });
        (ask.path == Path::Light).then(|| Reply::streamed(parts.take(10_000)))
    })
}

/// Three of a light node's four peers are Byzantine in different ways, and the fourth is flooded.
#[test]
fn survives_flood_and_three_byzantine_peers() {
    let testnet = Testnet::create("at-once");
    let before = resident_kib();
    let byzantine = |at: usize, tamper: Tamper| {
        let upstream = testnet.buyer_client(at);
        ByzantinePeer::as_validator(&testnet, at, upstream, tamper)
    };
    let byzantine_peers = [
        (byzantine(0, forged_head(&testnet)), "light.bad-certificate"),
        (byzantine(2, stale_and_withholding()), "light.withheld"),
        (byzantine(3, slow_responses()), "net.slow-peer"),
    ];
    let flood = Flood::start(&testnet, &[1], |_| Arc::new(RawClient::new()));
    let folder = TempFolder::new("at-once-light");
    let mut descriptors: Vec<_> = byzantine_peers
        .iter()
        .map(|(byzantine, _)| byzantine.descriptor.clone())
        .collect();
    descriptors.push(testnet.descriptors[1].clone());
    let limits = Limits {
        grace: Duration::from_millis(500),
        ..Limits::default()
    };
    let light = testnet.start_light_with(&folder, descriptors, limits);
    testnet.assert_converges(&light);
    submit_and_confirm(&testnet, &light, "dyes");
    for (byzantine, code) in &byzantine_peers {
        light
            .node
            .follow(vec![testnet.lot.clone(), testnet.shipment.clone()])
            .unwrap();
        light.wait_for_code(&byzantine.descriptor, code);
    }
    submit_and_confirm(&testnet, &light, "seams");
    testnet.assert_consistent(&light);
    let honest = light.peer_stats(&testnet.descriptors[1]);
    assert!(honest.refused.is_empty(), "the honest one is blamed: {honest:?}");
    assert!(flood.opened() < MAX_CONNECTIONS, "the flood ended before");
    let grown = resident_kib().saturating_sub(before);
    println!("{grown} KiB more; {}", light.describe_peers());
    assert!(grown < MAX_GROWTH_KIB, "{grown} KiB more are held");
    light.stop();
}
