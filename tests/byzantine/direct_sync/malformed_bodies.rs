//! Tests request bodies that are malformed, oversized, truncated, slow or of the wrong declared length.

use super::raw_client::{RawClient, request_head};
use super::{BYZANTINE_FIRM, Desktop, ExchangeClient, ExchangeRequest, MAX_MEMORY_GROWTH_KIB, OWN_FIRM, RecordSigner};
use crate::flood::resident_kib;
use crate::proxy::{LinkMode, Proxy};
use crate::testnet::wait;
use ledger::{Hash, Record};
use node::transport::{Address, RequestError};

fn error_code(answer: Result<bytes::Bytes, RequestError>) -> String {
    answer.map_or_else(|error| error.code().to_owned(), |_| "answered".to_owned())
}

/// Asserts that each body is refused as `net.unreadable` and counted, and that an honest peer is still served.
fn assert_unreadable(name: &str, bodies: Vec<Vec<u8>>) {
    let desktop = Desktop::new(name);
    let before = desktop.snapshot();
    let memory = resident_kib();
    for body in bodies {
        let prefix = String::from_utf8_lossy(&body[..body.len().min(80)]).into_owned();
        // Use a new node key for each body, since repeated offences get a peer ignored.
        let byzantine = desktop.new_contact(BYZANTINE_FIRM);
        assert_eq!(
            error_code(byzantine.send_bytes(body)),
            "net.unreadable",
            "{name}: {prefix}"
        );
        assert_eq!(
            desktop.refusal_count(&byzantine.key, "net.unreadable"),
            1,
            "{name}: {prefix}"
        );
        assert_eq!(desktop.snapshot(), before, "{name}: {prefix}");
        desktop.remove_contact(&byzantine.key);
    }
    let grown = resident_kib().saturating_sub(memory);
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{name}: {grown} KiB more are held");
    desktop.assert_still_syncs();
}

fn valid_message() -> String {
    ExchangeRequest::default().to_json()
}

#[test]
fn refuses_malformed_messages() {
    let good = valid_message();
    let one = r#""form":"sealroad-exchange.1""#;
    let texts = [
        String::new(),
        "null".to_owned(),
        "[]".to_owned(),
        "{}".to_owned(),
        "\u{feff}".to_owned() + &good,
        format!("{good}{good}"),
        format!("{good} x"),
        good.replace(one, r#""form":"sealroad-exchange.2""#),
        good.replace(one, r#""form":"SEALROAD-EXCHANGE.1""#),
        good.replace(one, r#""form":1"#),
        good.replace(one, r#""form":null"#),
        good.replace(&format!("{one},"), ""),
        good.replace(one, &format!("{one},{one}")),
        good.replace(r#""have":[]"#, r#""have":[],"have":[]"#),
        good.replace(r#""have":[]"#, r#""have":null"#),
        good.replace(r#""have":[]"#, r#""have":["00"]"#),
        good.replace(r#""have":[]"#, r#""have":[1e400]"#),
        good.replace(r#""have":[]"#, &format!(r#""have":["{}"]"#, "A".repeat(64))),
        good.replace(r#""wanted":[]"#, r#""wanted":["no subject"]"#),
        good.replace(r#""wanted":[]"#, r#""wanted":["\ud800"]"#),
        good.replace(r#""records":[]"#, r#""records":[{}]"#),
        good.replace(r#""records":[]"#, r#""records":[null]"#),
        good.replace(r#""not_kept":[]"#, r#""not_kept":[{"id":"x"}]"#),
        good.replace(r#"{"evidence""#, r#"{"and":1,"evidence""#),
    ];
    let mut bodies: Vec<Vec<u8>> = texts.into_iter().map(String::into_bytes).collect();
    bodies.push(vec![0xff; 1_000]);
    bodies.push([good.as_bytes(), &[0xff]].concat());
    bodies.push(good.as_bytes()[..good.len() - 1].to_vec());
    assert_unreadable("desk-form", bodies);
}

#[test]
fn refuses_malformed_records() {
    let world = crate::testnet::Testnet::shared();
    let record = RecordSigner::new(&world)
        .pack_shipment(BYZANTINE_FIRM, OWN_FIRM, "1")
        .remove(0);
    let deep = |open: &str, close: &str, times: usize| format!("{}1{}", open.repeat(times), close.repeat(times));
    let with = |record: String| {
        ExchangeRequest {
            records: vec![record],
            ..ExchangeRequest::default()
        }
        .to_json()
        .into_bytes()
    };
    assert_unreadable(
        "desk-no-records",
        vec![
            with(record.text().replace("\"kind\"", " \"kind\"")),
            with(record.text().replacen('{', "{\"a\":1,", 1)),
            with(record.text().replace("\"value\":480", "\"value\":480.0")),
            with(record.text().replace("\"value\":480", "\"value\":9007199254740993")),
            with(
                record
                    .text()
                    .replace("\"value\":480", &format!("\"value\":{}", deep("[", "]", 40))),
            ),
            with(
                record
                    .text()
                    .replace("\"value\":480", &format!("\"value\":{}", deep("{\"a\":", "}", 100_000))),
            ),
            with(record.text().replace("DUVET", "DU\\u0056ET")),
            with(
                record
                    .text()
                    .replace("\"origin\":\"CN\"", &format!("\"origin\":\"{}\"", "x".repeat(70_000))),
            ),
        ],
    );
}

/// Extreme nesting in members that are flat.
#[test]
fn refuses_deeply_nested_json() {
    let good = valid_message();
    let deep = |name: &str, open: &str, close: &str| {
        let times = 400_000;
        let nested = format!("{}{}", open.repeat(times), close.repeat(times));
        good.replace(&format!("\"{name}\":[]"), &format!("\"{name}\":{nested}"))
            .into_bytes()
    };
    assert_unreadable(
        "desk-nested",
        vec![
            deep("have", "[", "]"),
            deep("not_kept", "[", "]"),
            deep("wanted", "[", "]"),
            vec![b'['; 4_000_000],
            "{\"evidence\":".repeat(300_000).into_bytes(),
            good.replace(
                "\"not_kept\":[]",
                &format!("\"not_kept\":[{{\"values\":{}", "{\"a\":".repeat(200_000)),
            )
            .into_bytes(),
        ],
    );
}

/// Each list exceeds its limit per message.
#[test]
fn refuses_oversized_lists() {
    let ids: Vec<Hash> = (0..60_000_u32).map(|number| Hash::of(&number.to_be_bytes())).collect();
    let world = crate::testnet::Testnet::shared();
    let record = RecordSigner::new(&world)
        .pack_shipment(BYZANTINE_FIRM, OWN_FIRM, "1")
        .remove(0);
    let complaint = |id: &Hash| serde_json::json!({"against": [], "field": "", "id": id, "rule": "", "values": {}});
    let subject = world.lot.to_string();
    let messages = [
        ExchangeRequest {
            have: ids[..1_025].to_vec(),
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            have: ids.clone(),
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            rejected: ids[..1_025].iter().map(complaint).collect(),
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            wanted: vec![subject.clone(); 1_025],
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            wanted: vec![subject; 40_000],
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            evidence: vec!["{}".to_owned(); 9],
            ..ExchangeRequest::default()
        },
        ExchangeRequest {
            evidence: vec!["{}".to_owned(); 1_000_000],
            ..ExchangeRequest::default()
        },
        ExchangeRequest::from_records(&vec![record.clone(); 257]),
        ExchangeRequest::from_records(&vec![record; 3_000]),
    ];
    let bodies = messages.iter().map(|message| message.to_json().into_bytes());
    assert_unreadable("desk-counts", bodies.collect());
}

/// The body exceeds the size limit, either by its declared length or while streaming.
#[test]
fn refuses_oversized_body() {
    const MAX_MESSAGE_BYTES: usize = 4_259_840;
    let desktop = Desktop::new("desk-oversized");
    let before = (desktop.snapshot(), resident_kib());
    let address = desktop.running().network.address().unwrap();
    let raw_client = RawClient::new();
    desktop.add_contact(raw_client.key, BYZANTINE_FIRM, Vec::new());
    for length in [MAX_MESSAGE_BYTES as u64 + 1, 1 << 40, u64::MAX - 1] {
        let mut connection = raw_client.connect(address);
        connection.send(request_head(&desktop, &format!("content-length: {length}\r\n\r\n")).as_bytes());
        let response = connection.read_response();
        // An invalid length already fails header parsing.
        assert!(response.starts_with("HTTP/1.1 4"), "{length}: {response}");
        assert_eq!(
            response.contains("net.too-large"),
            length < u64::MAX - 1,
            "{length}: {response}"
        );
    }
    let mut connection = raw_client.connect(address);
    connection.send(request_head(&desktop, "transfer-encoding: chunked\r\n\r\n").as_bytes());
    let chunk = format!("100000\r\n{}\r\n", "x".repeat(1 << 20));
    // Sixty times the size limit, if all of it were read.
    let taken = (0..240).take_while(|_| connection.send(chunk.as_bytes())).count();
    assert!(taken < 240, "all of it is taken");
    wait(
        || desktop.refusal_count(&raw_client.key, "net.too-large") == 3,
        || desktop.describe_peer(&raw_client.key),
    );
    assert_eq!(desktop.snapshot(), before.0);
    let grown = resident_kib().saturating_sub(before.1);
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{grown} KiB more are held");
    desktop.assert_still_syncs();
}

/// The declared length differs from the body's: missing bytes are not invented, and a cut body is not a message.
#[test]
fn refuses_wrong_content_length() {
    let desktop = Desktop::new("desk-length");
    let records = RecordSigner::new(&desktop.world).pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    let body = ExchangeRequest::from_records(&records).to_json();
    let before = desktop.snapshot();
    let address = desktop.running().network.address().unwrap();
    let send = |headers: &str, body: &str| {
        let raw_client = RawClient::new();
        desktop.add_contact(raw_client.key, BYZANTINE_FIRM, Vec::new());
        let mut connection = raw_client.connect(address);
        connection.send(format!("{}{body}", request_head(&desktop, headers)).as_bytes());
        (raw_client.key, connection.read_response())
    };
    let (key, _) = send(&format!("content-length: {}\r\n\r\n", body.len() + 100), &body);
    wait(
        || desktop.refusal_count(&key, "net.broken-off") == 1,
        || desktop.describe_peer(&key),
    );
    assert_eq!(desktop.snapshot(), before);
    let (key, response) = send(&format!("content-length: {}\r\n\r\n", body.len() - 100), &body);
    assert!(
        response.starts_with("HTTP/1.1 400") && response.contains("net.unreadable"),
        "{response}"
    );
    assert_eq!(desktop.refusal_count(&key, "net.unreadable"), 1);
    assert_eq!(desktop.snapshot(), before);
    // Ambiguous lengths are refused rather than guessed.
    let length = format!("content-length: {}\r\n", body.len());
    let other = format!("content-length: {}\r\n", body.len() - 1);
    for headers in [
        format!("{length}{other}\r\n"),
        "content-length: -1\r\n\r\n".to_owned(),
        "content-length: 1 1\r\n\r\n".to_owned(),
    ] {
        let (_, response) = send(&headers, &body);
        assert!(!response.starts_with("HTTP/1.1 2"), "{headers}: {response}");
        assert_eq!(desktop.snapshot(), before);
    }
    // Request smuggling: a message hidden behind another is validated on its own.
    let hidden = format!("{}{body}", request_head(&desktop, &format!("{length}\r\n")));
    let (key, response) = send(
        "content-length: 2\r\ntransfer-encoding: chunked\r\n\r\n",
        &format!("0\r\n\r\n{hidden}"),
    );
    println!("{response}; {}", desktop.describe_peer(&key));
    desktop.assert_still_syncs();
}

/// A message is cut at several offsets: nothing is stored, and a complete resend stores everything.
#[test]
fn truncated_message_stores_nothing() {
    let desktop = Desktop::new("desk-half");
    let mut author = RecordSigner::new(&desktop.world);
    let records: Vec<Record> = (0..12)
        .flat_map(|number| author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, &format!("half-{number}")))
        .collect();
    let message = ExchangeRequest::from_records(&records);
    let before = desktop.snapshot();
    let proxy = Proxy::start(desktop.running().network.address().unwrap());
    let mut broken = 0;
    for place in [0, 1, 100, 1_500, 4_000, 9_000, 20_000, 40_000] {
        proxy.set_modes(LinkMode::CutAfter(place), LinkMode::Pass);
        let peer = ExchangeClient::via(&desktop, Address::from(proxy.address));
        desktop.add_contact(peer.key, BYZANTINE_FIRM, Vec::new());
        let result = peer.send_bytes(message.to_json().into_bytes());
        assert!(result.is_err(), "{place}: {result:?}");
        assert_eq!(desktop.snapshot(), before, "{place}");
        broken += desktop.refusal_count(&peer.key, "net.broken-off");
        desktop.remove_contact(&peer.key);
    }
    println!("{broken} of them broke off in the body");
    // The reply is cut: the records are stored, but the sender does not know and resends them.
    proxy.set_modes(LinkMode::Pass, LinkMode::CutAfter(2_200));
    let peer = ExchangeClient::via(&desktop, Address::from(proxy.address));
    desktop.add_contact(peer.key, BYZANTINE_FIRM, Vec::new());
    let result = peer.send_bytes(message.to_json().into_bytes());
    assert!(result.is_err(), "{result:?}");
    let ids: Vec<Hash> = records.iter().map(Record::id).collect();
    wait(
        || desktop.snapshot().outbox == ids,
        || format!("{:?}", desktop.snapshot()),
    );
    proxy.set_modes(LinkMode::Pass, LinkMode::Pass);
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    assert_eq!(byzantine.send(&message).unwrap().have, ids);
    assert_eq!(desktop.snapshot().outbox, ids);
    desktop.assert_still_syncs();
}

/// Bodies that trickle in are cut off as `net.too-slow`, while honest peers are served.
#[test]
fn cuts_off_slow_bodies() {
    let desktop = Desktop::new("desk-slow");
    let mut author = RecordSigner::new(&desktop.world);
    // More than TLS decrypts at once.
    let records: Vec<Record> = (0..40)
        .flat_map(|number| author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, &format!("slow-{number}")))
        .collect();
    let before = desktop.snapshot();
    let proxy = Proxy::start(desktop.running().network.address().unwrap());
    proxy.set_modes(LinkMode::DripAfter(60_000), LinkMode::Pass);
    let body = ExchangeRequest::from_records(&records).to_json().into_bytes();
    let slow: Vec<ExchangeClient> = (0..8)
        .map(|_| ExchangeClient::via(&desktop, Address::from(proxy.address)))
        .collect();
    for peer in &slow {
        desktop.add_contact(peer.key, BYZANTINE_FIRM, Vec::new());
    }
    std::thread::scope(|scope| {
        let senders: Vec<_> = slow
            .iter()
            .map(|peer| scope.spawn(|| peer.send_bytes(body.clone())))
            .collect();
        desktop.assert_still_syncs();
        for one in senders {
            assert!(one.join().unwrap().is_err());
        }
    });
    let cut = || {
        slow.iter()
            .filter(|one| desktop.refusal_count(&one.key, "net.too-slow") == 1)
            .count()
    };
    wait(
        || cut() == slow.len(),
        || format!("{} are cut; {}", cut(), desktop.describe_peer(&slow[0].key)),
    );
    let outbox = desktop.snapshot().outbox;
    assert!(records.iter().all(|record| !outbox.contains(&record.id())));
    assert_ne!(before.outbox, outbox, "the honest were served");
    desktop.assert_still_syncs();
}
