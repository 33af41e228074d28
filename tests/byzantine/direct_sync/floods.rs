//! Tests floods of messages and connections, from contacts and from unknown peers.

use super::raw_client::{RawClient, request_head};
use super::{
    BYZANTINE_FIRM, Desktop, ExchangeClient, ExchangeRequest, HONEST_FIRM, MAX_MEMORY_GROWTH_KIB, OWN_FIRM,
    RecordSigner,
};
use crate::flood::resident_kib;
use node::transport::{BanStatus, Limits, Path};
use std::collections::BTreeMap;

fn peer_status(desktop: &Desktop, sender: &ExchangeClient) -> Option<BanStatus> {
    let view = desktop.running().network.status();
    let peer = view.peers.iter().find(|peer| peer.key == sender.key);
    peer.map(|peer| peer.ban_status)
}

/// Messages above the rate limit are refused as `net.rate` and the peer is throttled, while another peer is served.
#[test]
fn rate_limits_message_flood() {
    let desktop = Desktop::new("desk-messages");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let honest = desktop.new_contact(HONEST_FIRM);
    let before = desktop.snapshot();
    // The client ignores all refusals.
    let codes = std::sync::Mutex::new(BTreeMap::<String, u64>::new());
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| {
                for _ in 0..60 {
                    let code = byzantine
                        .send(&ExchangeRequest::default())
                        .map_or_else(|error| error.code().to_owned(), |_| "answered".to_owned());
                    *codes.lock().unwrap().entry(code).or_default() += 1;
                }
            });
        }
        assert_eq!(honest.send(&ExchangeRequest::default()).unwrap().have, []);
    });
    let codes = codes.into_inner().unwrap();
    println!("{codes:?}; {}", desktop.describe_peer(&byzantine.key));
    assert!(codes.contains_key("net.rate"), "{codes:?}");
    assert!(
        desktop.refusal_count(&byzantine.key, "net.rate") > 0,
        "{}",
        desktop.describe_peer(&byzantine.key)
    );
    assert_eq!(desktop.snapshot(), before);
    desktop.assert_still_syncs_with(&honest);
}

/// A raw client that ignores responses and opens as many connections as it can is dropped.
#[test]
fn limits_connections_of_a_contact() {
    let desktop = Desktop::new("desk-connections");
    let memory = resident_kib();
    let address = desktop.running().network.address().unwrap();
    let raw_client = RawClient::new();
    desktop.add_contact(raw_client.key, BYZANTINE_FIRM, Vec::new());
    let body = ExchangeRequest::default().to_json();
    let whole = format!(
        "{}{body}",
        request_head(&desktop, &format!("content-length: {}\r\n\r\n", body.len()))
    );
    let half = request_head(&desktop, "content-length: 1000\r\n\r\n{");
    let mut connections = Vec::new();
    let mut sent = 0;
    for number in 0..300 {
        let mut connection = raw_client.connect(address);
        let text = if number % 2 == 0 { &whole } else { &half };
        sent += usize::from(connection.send(text.as_bytes()));
        connections.push(connection);
    }
    let crowd = desktop.running().network.status().slots;
    println!(
        "{sent} said something; {crowd:?}; {}",
        desktop.describe_peer(&raw_client.key)
    );
    // Sixteen connections per key, plus a few that are closing.
    assert!(
        crowd.connections <= 2 * Limits::default().connections_per_key,
        "{crowd:?}"
    );
    desktop.assert_still_syncs();
    drop(connections);
    let grown = resident_kib().saturating_sub(memory);
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{grown} KiB more are held");
}

/// Many unknown peers that retry are refused as `net.not-allowed` and use bounded memory, while contacts are served.
#[test]
fn refuses_flood_of_unknown_peers() {
    let desktop = Desktop::new("desk-strangers");
    let memory = resident_kib();
    let before = desktop.snapshot();
    let honest = desktop.new_contact(HONEST_FIRM);
    let records = RecordSigner::new(&desktop.world).pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    let message = ExchangeRequest::from_records(&records);
    let mut codes = BTreeMap::<String, u64>::new();
    let unknown_peers: Vec<ExchangeClient> = (0..40).map(|_| desktop.unknown_peer()).collect();
    for _ in 0..6 {
        for unknown_peer in &unknown_peers {
            let code = unknown_peer
                .send(&message)
                .map_or_else(|error| error.code().to_owned(), |_| "answered".to_owned());
            *codes.entry(code).or_default() += 1;
        }
    }
    println!("{codes:?}; {:?}", peer_status(&desktop, &unknown_peers[0]));
    assert!(codes.contains_key("net.not-allowed"), "{codes:?}");
    assert!(codes.keys().all(|code| code.starts_with("net.")), "{codes:?}");
    assert_eq!(desktop.snapshot(), before);
    assert!(
        desktop.refusal_count(&unknown_peers[0].key, "net.not-allowed") > 0,
        "{}",
        desktop.describe_peer(&unknown_peers[0].key)
    );
    let grown = resident_kib().saturating_sub(memory);
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{grown} KiB more are held");
    desktop.assert_still_syncs_with(&honest);
}

/// A desktop serves no validator endpoint, to unknown peers or to contacts.
#[test]
fn does_not_serve_validator_endpoints() {
    let desktop = Desktop::new("desk-asked");
    let unknown_peer = desktop.unknown_peer();
    let known = desktop.new_contact(BYZANTINE_FIRM);
    for sender in [&unknown_peer, &known] {
        for path in [
            Path::Head,
            Path::Light,
            Path::Evidence,
            Path::Records,
            Path::Blocks,
            Path::Follow,
            Path::RecordStatus,
        ] {
            let response = sender.request(path, "from=1&subject=alliance:validators", "{}".into());
            let code = response.map_or_else(|error| error.code().to_owned(), |_| "answered".to_owned());
            assert!(
                ["net.not-served", "net.not-allowed", "net.too-large", "net.slowed"].contains(&code.as_str()),
                "{path:?}: {code}"
            );
        }
    }
    desktop.assert_still_syncs();
}

/// A removed contact is refused, even on a connection that is already open.
#[test]
fn refuses_removed_contact() {
    let desktop = Desktop::new("desk-forgotten");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let records = RecordSigner::new(&desktop.world).pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    byzantine.send(&ExchangeRequest::default()).unwrap();
    desktop.remove_contact(&byzantine.key);
    let before = desktop.snapshot();
    let error = byzantine.send(&ExchangeRequest::from_records(&records)).unwrap_err();
    assert!(
        ["net.not-allowed", "exchange.stranger"].contains(&error.code()),
        "{error:?}"
    );
    assert_eq!(desktop.snapshot(), before);
    assert!(
        !desktop
            .running()
            .network
            .contact_statuses()
            .contains_key(&byzantine.key),
        "its sync status is still shown"
    );
    desktop.assert_still_syncs();
}
