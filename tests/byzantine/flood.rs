//! Tests the defences against oversized responses, slow responses and floods of connections or requests.

use crate::byzantine_peer::ByzantinePeer;
use crate::testnet::{Testnet, wait};
use bytes::Bytes;
use node::transport::{Limits, Path, Reply};
use sealroad_tests::peer_client::PeerClient;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use test_support::TempFolder;

/// Size in MiB of the oversized response.
const RESPONSE_MIB: usize = 512;
/// Bound on the MiB sent before the client aborts: a response may have four, and the OS buffers some more.
const MAX_SENT_MIB: usize = 64;

/// The process's resident memory in KiB.
pub fn resident_kib() -> u64 {
    memory_stats::memory_stats().unwrap().physical_mem as u64 / 1024
}

fn assert_oversized_refused(path: Path, name: &str) {
    let testnet = Testnet::shared();
    let peak_sent = Arc::new(AtomicUsize::new(0));
    let sent = Arc::clone(&peak_sent);
    let tamper = move |ask: &node::transport::PeerRequest, _: &Bytes| {
        let sent = Arc::clone(&sent);
        // Generated lazily, so that the counter shows how much the client consumed.
        let parts = std::iter::repeat_n(Bytes::from(vec![b' '; 1 << 20]), RESPONSE_MIB).enumerate();
        let parts = parts.map(move |(before, part)| {
            sent.fetch_max(before + 1, Ordering::SeqCst);
            part
        });
        (ask.path == path).then(|| Reply::streamed(parts))
    };
    let byzantine = ByzantinePeer::start(&testnet, Box::new(tamper));
    let folder = TempFolder::new(name);
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    let stats = light.wait_for_code(&byzantine.descriptor, "net.too-large");
    assert!(
        stats.points > 0 || stats.status != node::transport::BanStatus::Allowed,
        "{stats:?}"
    );
    let sent = peak_sent.load(Ordering::SeqCst);
    assert!(
        (1..MAX_SENT_MIB).contains(&sent),
        "{sent} of {RESPONSE_MIB} MiB were taken"
    );
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

#[test]
fn refuses_oversized_headers() {
    assert_oversized_refused(Path::Light, "large-headers");
}

#[test]
fn refuses_oversized_page() {
    assert_oversized_refused(Path::Follow, "large-page");
}

/// The body arrives one byte at a time.
#[test]
fn penalises_slow_response_body() {
    let testnet = Testnet::shared();
    let drip = |ask: &node::transport::PeerRequest, _: &Bytes| {
        let parts = std::iter::repeat_with(|| {
            std::thread::park_timeout(Duration::from_millis(50));
            Bytes::from_static(b" ")
        });
        (ask.path == Path::Light).then(|| Reply::streamed(parts.take(10_000)))
    };
    let byzantine = ByzantinePeer::start(&testnet, Box::new(drip));
    let folder = TempFolder::new("slow");
    let limits = Limits {
        grace: Duration::from_millis(500),
        ..Limits::default()
    };
    let descriptors = vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()];
    let light = testnet.start_light_with(&folder, descriptors, limits);
    let stats = light.wait_for_code(&byzantine.descriptor, "net.slow-peer");
    assert!(stats.points > 0, "{stats:?}");
    testnet.assert_converges(&light);
    light.stop();
}

/// Returns the truncated start of a TLS handshake.
fn truncated_handshake() -> Vec<u8> {
    let mut bytes = vec![0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00, 0x01, 0xfc, 0x03, 0x03];
    bytes.extend([7; 32]);
    bytes
}

/// Over two thousand connections from one address: a third silent, a third with half a handshake, a third with garbage.
#[test]
fn serves_light_node_during_connection_flood() {
    use tokio::io::AsyncWriteExt as _;
    const FLOOD_SIZE: usize = 2_400;
    let testnet = Testnet::create("flood");
    let address: std::net::SocketAddr = testnet.descriptors[1].addresses[0].to_string().parse().unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let before = resident_kib();
    let mut held = Vec::new();
    runtime.block_on(async {
        for number in 0..FLOOD_SIZE {
            let socket = tokio::net::TcpSocket::new_v4().unwrap();
            socket.bind("127.0.0.9:0".parse().unwrap()).unwrap();
            let connected = tokio::time::timeout(Duration::from_secs(5), socket.connect(address)).await;
            let Ok(Ok(mut stream)) = connected else { continue };
            // Writes fail on connections that were rejected at once.
            let _sent = match number % 3 {
                0 => Ok(()),
                1 => stream.write_all(&truncated_handshake()).await,
                _ => stream.write_all(b"GET / HTTP/1.1\r\n\r\n").await,
            };
            held.push(stream);
        }
    });
    assert!(held.len() > 2_000, "{} connected", held.len());
    // During the flood, a light node syncs from this validator alone.
    let folder = TempFolder::new("flood-light");
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    testnet.recall_lot("in the midst of it");
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    testnet.assert_converges(&light);
    let crowd = testnet.validator(1).network.status().slots;
    assert!(crowd.connections <= Limits::default().connections, "{crowd:?}");
    assert!(crowd.refused + crowd.evicted > 1_000, "{crowd:?}");
    let grown = resident_kib().saturating_sub(before);
    assert!(grown < 256 * 1024, "{grown} KiB more are held");
    light.stop();
    drop(held);
}

/// Many keys from one address send valid requests without pause: each is rate-limited as configured.
#[test]
fn rate_limits_each_of_many_clients() {
    let testnet = Testnet::shared();
    let limits = Limits::default();
    let row = limits.route(Path::Evidence);
    let clients: Vec<PeerClient> = (0..20).map(|_| testnet.buyer_client(2)).collect();
    let mut refused = BTreeMap::<String, u64>::new();
    for client in &clients {
        let started = Instant::now();
        let mut answered = 0;
        for _ in 0..3 * row.burst {
            match client.request(Path::Evidence, &format!("subject={}", testnet.lot), Bytes::new()) {
                Ok(_) => answered += 1,
                Err(error) => *refused.entry(error.code().to_owned()).or_default() += 1,
            }
        }
        let earned = started.elapsed().as_millis() * u128::from(row.per_minute) / 60_000;
        assert!(answered <= u128::from(row.burst) + earned + 1, "{answered} answers");
    }
    let folder = TempFolder::new("askers");
    let light = testnet.start_light(&folder, vec![testnet.descriptors[2].clone()]);
    testnet.assert_converges(&light);
    assert!(refused.contains_key("net.rate"), "{refused:?}");
    assert!(refused.keys().all(|code| code.starts_with("net.")), "{refused:?}");
    light.stop();
}

#[test]
fn wait_panics_on_timeout() {
    let failed =
        std::panic::catch_unwind(|| crate::testnet::wait_within(Duration::ZERO, || false, || "nothing".to_owned()));
    assert!(failed.is_err());
    wait(|| true, String::new);
}
