//! Tests document transfer against a mock peer that serves the seller's document fully, partly or corrupted, and logs
//! the requests.

use super::{
    attach, card_without, is_downloaded, offer_payload, saved_content, sign_with_attachments, test_content,
    wait_for_document,
};
use crate::membership::direct_exchange::{self, LaneFixture, open_unlocked, profile};
use crate::testing::{self, POLL_INTERVAL, TestFolder, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{Opening, PublicKey, SecretKey};
use node::transport::{Limits, Path, PeerRequest, PeerService, Reply, RequestError, Role, Transport, TransportConfig};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::time::Instant;

const MIB: u64 = 1 << 20;
/// The seed of its node key.
const NODE_KEY_SEED: [u8; 32] = [78; 32];

/// How the mock peer serves chunks.
#[derive(Clone, Copy, Default)]
enum ServeMode {
    #[default]
    Whole,
    /// Serves only chunks that start below this offset.
    Until(u64),
    /// Corrupts the last byte of every chunk.
    Corrupted,
    /// Serves one byte less than requested.
    Short,
}

#[derive(Default)]
struct MockState {
    records: Vec<Value>,
    openings: Vec<Opening>,
    document: Vec<u8>,
    mode: ServeMode,
    /// Offset and length of every chunk served.
    served: Vec<(u64, u64)>,
    /// The replies to its openings: field name and violated rule.
    opening_replies: Vec<(String, Option<String>)>,
}

struct MockSource(Arc<Mutex<MockState>>);

impl PeerService for MockSource {
    fn role(&self, _peer: &PublicKey) -> Role {
        Role::Member
    }

    fn handle(&self, _from: PublicKey, ask: PeerRequest) -> Reply {
        let mut state = self.0.lock().unwrap();
        if ask.path == Path::Exchange {
            let request: Value = serde_json::from_slice(&ask.body).unwrap();
            for opened in request["opened"].as_array().into_iter().flatten() {
                let rule = opened["rule"].as_str().map(str::to_owned);
                state
                    .opening_replies
                    .push((opened["name"].as_str().unwrap().to_owned(), rule));
            }
            let message = json!({ "evidence": [], "form": "sealroad-exchange.1", "have": [], "not_kept": [],
                "openings": state.openings, "records": state.records, "wanted": [] });
            return Reply::whole(message.to_string());
        }
        let number = |name: &str| -> u64 {
            let mut pairs = ask.query.split('&').filter_map(|pair| pair.split_once('='));
            pairs.find(|(known, _)| *known == name).unwrap().1.parse().unwrap()
        };
        let offset = number("offset");
        let length = number("length");
        if matches!(state.mode, ServeMode::Until(end) if offset >= end) {
            return Reply::refused(503, "net.stopped", "");
        }
        state.served.push((offset, length));
        let end = usize::try_from(offset + length).unwrap().min(state.document.len());
        let mut piece = state.document[usize::try_from(offset).unwrap()..end].to_vec();
        match state.mode {
            ServeMode::Corrupted => *piece.last_mut().unwrap() ^= 1,
            ServeMode::Short => drop(piece.pop()),
            ServeMode::Whole | ServeMode::Until(_) => {}
        }
        Reply::whole(piece)
    }
}

/// Fixture: the seller has offered a shipment with a document of about three and a half chunks, and a mock peer poses
/// as the seller's desktop.
struct TransferFixture {
    lane: LaneFixture,
    state: Arc<Mutex<MockState>>,
    net: Transport,
    bytes: Vec<u8>,
    card: String,
}

impl TransferFixture {
    fn new(number: &str) -> Self {
        let mut lane = LaneFixture::new();
        // Its mailbox would be a second source.
        lane.stop_validator();
        let page = call_ok(&lane.carrier, json!({ "call": "desks" }));
        call_ok(&lane.seller, json!({ "call": "desk-meet", "card": page["card"] }));
        let shipment = lane.create_shipment(number);
        let bytes = test_content(2_800_000);
        let attached = attach(&lane.seller, "big.pdf", &bytes);
        let offer = sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&attached]);
        let firm = lane.seller.workspace().unwrap();
        let attachments = firm.attachments().unwrap();
        let attachment = attachments.for_record(&offer.parse().unwrap()).remove(0);
        let document = attachments.documents().get(&attachment.document.hash).unwrap().unwrap();
        assert!((3 * MIB..4 * MIB).contains(&(document.len() as u64)));
        let state = Arc::new(Mutex::new(MockState {
            records: (firm.node.outbox().unwrap().iter())
                .map(|record| serde_json::from_slice(record.bytes()).unwrap())
                .collect(),
            openings: vec![attachment.opening],
            document,
            ..MockState::default()
        }));
        let config = TransportConfig {
            key: Arc::new(SecretKey::from_seed(&NODE_KEY_SEED)),
            network: firm.node.network(),
            listen: Some(SocketAddr::from((Ipv4Addr::LOCALHOST, 0))),
            workers: 1,
            limits: Limits::default(),
        };
        let net = Transport::start(config, Arc::new(MockSource(Arc::clone(&state)))).unwrap();
        let address = format!("127.0.0.1:{}", net.address().unwrap().port());
        let card = json!({ "addresses": [address], "form": "sealroad-desk.1", "name": { "en": "Jilin Textiles" },
            "network": firm.node.network(), "node": SecretKey::from_seed(&NODE_KEY_SEED).public(), "party": LaneFixture::party(&lane.seller) });
        let card = format!("sealroad-desk:{}", URL_SAFE_NO_PAD.encode(card.to_string()));
        drop(firm);
        Self {
            lane,
            state,
            net,
            bytes,
            card,
        }
    }

    fn set_mode(&self, mode: ServeMode) {
        self.state.lock().unwrap().mode = mode;
    }

    fn add_contact(&self) {
        call_ok(&self.lane.carrier, json!({ "call": "desk-meet", "card": self.card }));
    }

    fn restart(&mut self) {
        let [_, folder] = &self.lane.folders;
        drop(std::mem::replace(&mut self.lane.carrier, TestFolder::new().open()));
        self.lane.carrier = open_unlocked(folder);
    }

    fn wait_for_failure(&self, code: &str) -> Value {
        wait_for_document(&self.lane.carrier, "big.pdf", code, |line| {
            line["failed"]["code"] == code
        })
    }

    /// How often the carrier refused this peer with `code`, according to its network page.
    fn refusal_count(&self, code: &str) -> u64 {
        let firm = self.lane.carrier.workspace().unwrap();
        let view = firm.network().unwrap().status();
        let peers = view
            .peers
            .iter()
            .filter(|peer| peer.key == SecretKey::from_seed(&NODE_KEY_SEED).public());
        peers.filter_map(|peer| peer.refused_by_us.get(code).copied()).sum()
    }
}

#[test]
fn interrupted_transfer_resumes_after_restart() {
    let mut fixture = TransferFixture::new("D-6");
    fixture.set_mode(ServeMode::Until(2 * MIB));
    fixture.add_contact();
    let half = fixture.wait_for_failure("net.stopped");
    assert_eq!((&half["standing"], &half["have"]), (&json!("coming"), &json!(2 * MIB)));
    let save = json!({ "call": "document-save", "record": half["record"], "place": half["place"], "to": null });
    assert_eq!(
        testing::call_error_code(&fixture.lane.carrier, save),
        "documents.not-here",
        "half a document is none"
    );
    fixture.restart();
    let half = wait_for_document(&fixture.lane.carrier, "big.pdf", "half of it is still here", |_| true);
    assert_eq!(half["have"], json!(2 * MIB));
    fixture.set_mode(ServeMode::Whole);
    let whole = wait_for_document(&fixture.lane.carrier, "big.pdf", "the rest comes", is_downloaded);
    assert_eq!(saved_content(&fixture.lane.carrier, &whole), fixture.bytes);
    let served = fixture.state.lock().unwrap().served.clone();
    let total: u64 = served.iter().map(|(_, length)| length).sum();
    assert_eq!(
        total,
        whole["of"].as_u64().unwrap(),
        "no byte was fetched twice: {served:?}"
    );
    let offsets: BTreeSet<u64> = served.iter().map(|(offset, _)| *offset).collect();
    assert_eq!(offsets.len(), served.len());
    assert!(served.iter().all(|(_, length)| *length <= MIB), "{served:?}");
    assert_eq!(fixture.refusal_count("documents.wrong-hash"), 0);
}

#[test]
fn transfer_resumes_from_partial_chunk() {
    let mut fixture = TransferFixture::new("D-13");
    fixture.set_mode(ServeMode::Until(2 * MIB));
    fixture.add_contact();
    fixture.wait_for_failure("net.stopped");
    let [_, carrier] = &fixture.lane.folders;
    drop(std::mem::replace(&mut fixture.lane.carrier, TestFolder::new().open()));
    let coming = carrier.0.join("documents").join("coming");
    let part = std::fs::read_dir(coming).unwrap().next().unwrap().unwrap().path();
    let left = MIB + 12_345;
    let file = std::fs::OpenOptions::new().write(true).open(&part).unwrap();
    file.set_len(left).unwrap();
    drop(file);
    fixture.state.lock().unwrap().served.clear();
    fixture.set_mode(ServeMode::Whole);
    fixture.lane.carrier = open_unlocked(carrier);
    let whole = wait_for_document(&fixture.lane.carrier, "big.pdf", "the rest comes", is_downloaded);
    assert_eq!(saved_content(&fixture.lane.carrier, &whole), fixture.bytes);
    let served = fixture.state.lock().unwrap().served.clone();
    let total: u64 = served.iter().map(|(_, length)| length).sum();
    assert_eq!(
        (served[0].0, left + total),
        (left, whole["of"].as_u64().unwrap()),
        "{served:?}"
    );
    assert!(!part.exists(), "nothing is left over");
}

#[test]
fn corrupted_chunk_is_refused_and_discarded() {
    let mut fixture = TransferFixture::new("D-7");
    fixture.set_mode(ServeMode::Corrupted);
    fixture.add_contact();
    let refused = fixture.wait_for_failure("documents.wrong-hash");
    assert_eq!((&refused["standing"], &refused["have"]), (&json!("awaited"), &json!(0)));
    assert_eq!(fixture.refusal_count("documents.wrong-hash"), 1);
    // It is not retried at once. After a restart it is, and the correct bytes are accepted.
    fixture.set_mode(ServeMode::Whole);
    fixture.restart();
    let whole = wait_for_document(&fixture.lane.carrier, "big.pdf", "it comes", is_downloaded);
    assert_eq!(saved_content(&fixture.lane.carrier, &whole), fixture.bytes);
}

#[test]
fn chunk_of_wrong_length_is_refused() {
    let fixture = TransferFixture::new("D-8");
    fixture.set_mode(ServeMode::Short);
    fixture.add_contact();
    let refused = fixture.wait_for_failure("documents.wrong-length");
    assert_eq!((&refused["standing"], &refused["have"]), (&json!("awaited"), &json!(0)));
    assert_eq!(fixture.refusal_count("documents.wrong-length"), 1);
    assert_eq!(fixture.state.lock().unwrap().served.len(), 1, "it is left alone then");
}

#[test]
fn local_corruption_is_not_blamed_on_peer() {
    let mut fixture = TransferFixture::new("D-9");
    fixture.set_mode(ServeMode::Until(MIB));
    fixture.add_contact();
    fixture.wait_for_failure("net.stopped");
    let folder = fixture.lane.folders[1].0.join("documents").join("coming");
    let [_, carrier] = &fixture.lane.folders;
    drop(std::mem::replace(&mut fixture.lane.carrier, TestFolder::new().open()));
    let part = std::fs::read_dir(folder).unwrap().next().unwrap().unwrap().path();
    let mut bytes = std::fs::read(&part).unwrap();
    bytes[1000] ^= 1;
    std::fs::write(&part, &bytes).unwrap();
    fixture.set_mode(ServeMode::Whole);
    fixture.lane.carrier = open_unlocked(carrier);
    let whole = wait_for_document(
        &fixture.lane.carrier,
        "big.pdf",
        "it comes again from its beginning",
        is_downloaded,
    );
    assert_eq!(saved_content(&fixture.lane.carrier, &whole), fixture.bytes);
    assert_eq!(fixture.refusal_count("documents.wrong-hash"), 0);
}

#[test]
fn opening_that_mismatches_commitment_is_refused() {
    let fixture = TransferFixture::new("D-10");
    let good = fixture.state.lock().unwrap().openings[0].clone();
    let changed = |change: &dyn Fn(&mut Opening)| {
        let mut opening = good.clone();
        change(&mut opening);
        opening
    };
    let firm = fixture.lane.carrier.workspace().unwrap();
    let registered = firm
        .node
        .history(&ledger::Subject::party(&firm.identity().party), 0, 1)
        .unwrap();
    let ours = registered[0].record.id();
    fixture.state.lock().unwrap().openings = vec![
        changed(&|opening| opening.value["hash"] = json!("00".repeat(32))),
        changed(&|opening| opening.name = "document.2".to_owned()),
        changed(&|opening| opening.salt = ledger::Hash([1; 32])),
        changed(&|opening| (opening.record, opening.name) = (ours, "document.3".to_owned())),
        // An opening for an unknown record gets no reply.
        changed(&|opening| (opening.record, opening.name) = (ledger::Hash([2; 32]), "document.4".to_owned())),
    ];
    fixture.add_contact();
    let started = Instant::now();
    while fixture.state.lock().unwrap().opening_replies.len() < 4 {
        assert!(started.elapsed() < test_support::TIMEOUT, "every opening gets a reply");
        std::thread::park_timeout(POLL_INTERVAL);
    }
    let replies = fixture.state.lock().unwrap().opening_replies.clone();
    let not = Some("documents.not-committed".to_owned());
    let expected = [
        ("document.1", not.clone()),
        ("document.2", not.clone()),
        ("document.1", not),
        ("document.3", Some("documents.not-theirs".to_owned())),
    ];
    assert_eq!(replies[..4], expected.map(|(name, rule)| (name.to_owned(), rule)));
    assert!(fixture.refusal_count("net.bad-opening") > 0);
    let page = call_ok(&fixture.lane.carrier, json!({ "call": "documents" }));
    assert_eq!(page["documents"], json!([]));
    assert_eq!(fixture.state.lock().unwrap().served, [], "nothing is fetched");
}

/// Requests a chunk from the seller's desktop as the mock peer.
fn request_chunk(fixture: &TransferFixture, query: &str) -> Result<usize, String> {
    let firm = fixture.lane.seller.workspace().unwrap();
    let network = firm.network().unwrap();
    let address = format!("127.0.0.1:{}", network.address().unwrap().port())
        .parse()
        .unwrap();
    fixture
        .net
        .book()
        .invite(*network.key(), &[address], Instant::now())
        .unwrap();
    let asked = fixture
        .net
        .request_blocking(*network.key(), Path::Documents, query, bytes::Bytes::new());
    asked
        .map(|piece| piece.len())
        .map_err(|error: RequestError| error.code().to_owned())
}

/// Registers the mock peer with the seller as a desktop of the firm of `app`.
fn register_mock_peer(fixture: &TransferFixture, app: &App) {
    let own = call_ok(app, json!({ "call": "desks" }))["card"].clone();
    let coded = card_without(&own, "reading");
    let mut card: Value = serde_json::from_slice(
        &URL_SAFE_NO_PAD
            .decode(coded.strip_prefix("sealroad-desk:").unwrap())
            .unwrap(),
    )
    .unwrap();
    card["node"] = json!(SecretKey::from_seed(&NODE_KEY_SEED).public());
    card["addresses"] = json!([]);
    let card = format!("sealroad-desk:{}", URL_SAFE_NO_PAD.encode(card.to_string()));
    call_ok(&fixture.lane.seller, json!({ "call": "desk-meet", "card": card }));
}

#[test]
fn only_readers_receive_chunks() {
    let mut fixture = TransferFixture::new("D-11");
    call_ok(&fixture.lane.seller, json!({ "call": "desk-listen", "port": 0 }));
    let value = fixture.state.lock().unwrap().openings[0].value.clone();
    let hash = value["hash"].as_str().unwrap().to_owned();
    let bytes = value["bytes"].as_u64().unwrap();
    let query = |offset: u64, length: u64| format!("hash={hash}&offset={offset}&length={length}");
    let refused = |code: &str| Err(code.to_owned());
    assert_eq!(
        request_chunk(&fixture, &query(0, 1000)),
        refused("net.not-allowed"),
        "an unknown peer"
    );
    // A contact that is not a reader gets the same error as for a missing document.
    let invitation = fixture.lane.seller.workspace().unwrap();
    let invitation = node::Invitation::load(&invitation.path).unwrap().unwrap();
    let folder = TestFolder::new();
    let third = direct_exchange::join_as_member(&folder, &invitation, profile("Third", "DE", "forwarder"));
    register_mock_peer(&fixture, &third);
    let none = format!("hash={}&offset=0&length=1000", "00".repeat(32));
    assert_eq!(
        request_chunk(&fixture, &query(0, 1000)),
        refused("documents.not-a-reader")
    );
    assert_eq!(request_chunk(&fixture, &none), refused("documents.not-a-reader"));
    drop(third);
    // A reader gets every chunk, and nothing out of range.
    register_mock_peer(&fixture, &fixture.lane.carrier);
    assert_eq!(request_chunk(&fixture, &none), refused("documents.not-a-reader"));
    assert_eq!(request_chunk(&fixture, &query(0, MIB)), Ok(1 << 20));
    assert_eq!(request_chunk(&fixture, &query(bytes - 10, MIB)), Ok(10));
    assert_eq!(
        request_chunk(&fixture, &query(bytes, 1)),
        refused("documents.out-of-range")
    );
    assert_eq!(
        request_chunk(&fixture, &query(u64::MAX, 1)),
        refused("documents.out-of-range")
    );
    for unreadable in ["hash=1&offset=0&length=1", &query(0, MIB + 1)] {
        assert_eq!(
            request_chunk(&fixture, unreadable),
            refused("net.unreadable"),
            "{unreadable}"
        );
    }
    // A file corrupted on disk is not served.
    let firm = fixture.lane.seller.workspace().unwrap();
    let path = firm.path.join("documents").join(&hash[..2]).join(&hash);
    drop(firm);
    let mut bytes = std::fs::read(&path).unwrap();
    bytes[5000] ^= 1;
    std::fs::write(&path, bytes).unwrap();
    let [folder, _] = &fixture.lane.folders;
    drop(std::mem::replace(&mut fixture.lane.seller, TestFolder::new().open()));
    fixture.lane.seller = open_unlocked(folder);
    assert_eq!(request_chunk(&fixture, &query(0, MIB)), refused("documents.not-here"));
}
