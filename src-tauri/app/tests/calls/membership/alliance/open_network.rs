//! Tests an open network on loopback: joining without admission, stamps, their difficulty, and a flood without them.

use crate::testing::network::{Machine, PASSPHRASE, profile};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload};
use base::convert::decode_base64;
use ledger::{DeviceCertificate, Party, PublicKey, RecordDraft, SecretKey, Subject};
use node::fuzzing::{MailboxAction, MailboxRequest};
use node::transport::{Limits, Path, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use node::{Clock as _, Invitation, Node, StampSearch, StampTerms, SystemClock};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant};
use test_support::ports;

const VOTE: &str = "alliance.difficulty-voted.1";

fn first_run(call: Value) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(&app, call);
    Machine::new(app, folder)
}

fn found_call(difficulty: u32) -> Value {
    json!({ "call": "found-network", "passphrase": PASSPHRASE, "profile": profile("Bern", "CH", "forwarder"),
        "address": ports::reserve_address().to_string(), "open": true, "difficulty": difficulty })
}

/// Joins with the founder's invitation; `more` are further members of the call.
fn join(founder: &Machine, profile: Value, more: &[(&str, String)]) -> Machine {
    let invitation = founder.call(json!({ "call": "invite" }))["file"]["content"].clone();
    let mut call = json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": invitation });
    for (member, value) in more {
        call[*member] = json!(value);
    }
    let machine = first_run(call);
    machine.wait_until_sent();
    machine
}

fn node_of(machine: &Machine) -> Arc<Node> {
    Arc::clone(&machine.app().workspace().unwrap().node)
}

fn define_product(machine: &Machine, number: &str) {
    let body = product_payload(number)["body"].clone();
    machine.sign("supply-chain.product-defined.1", body, json!({}));
}

#[track_caller]
fn wait_for_difficulty(machine: &Machine, difficulty: u32) {
    machine.wait_until(&json!({ "call": "network" }), "the difficulty", |page| {
        page["stamps"]["difficulty"] == difficulty
    });
}

struct ServesNothing;

impl PeerService for ServesNothing {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _: PublicKey, _: PeerRequest) -> Reply {
        Reply::refused(404, "net.not-served", "")
    }
}

/// A client of the founder's validator with new keys.
struct Stranger {
    transport: Transport,
    validator: PublicKey,
    party: Party,
    /// Its valid registration.
    registration: Vec<u8>,
}

impl Stranger {
    fn new(invitation: &Invitation) -> Self {
        let [key, node_key] = [(); 2].map(|()| SecretKey::from_seed(&node::random().unwrap()));
        let network = invitation.genesis.network();
        let party = Party::of(key.public());
        let now = SystemClock.now();
        let certificate = DeviceCertificate::issue(network, party, node_key.public(), [9; 32], &key);
        let config = TransportConfig {
            key: Arc::new(node_key),
            network,
            listen: None,
            workers: 1,
            limits: Limits::default(),
        };
        let transport = Transport::start(config, Arc::new(ServesNothing)).unwrap();
        let seat = &invitation.seats[0];
        transport
            .book()
            .invite(seat.node, &seat.addresses, Instant::now())
            .unwrap();
        transport.set_credentials(&certificate.to_bytes());
        let draft = RecordDraft {
            network,
            kind: "parties.registered.1".parse().unwrap(),
            party,
            subjects: vec![Subject::party(&party)],
            reads: Vec::new(),
            seen: std::collections::BTreeMap::new(),
            refers: Vec::new(),
            claimed: now,
            until: now.plus_millis(600_000),
            nonce: [0; 16],
            body: json!({ "profile": profile("Stranger", "DE", "buyer") }),
            commits: Vec::new(),
        };
        Self {
            transport,
            validator: seat.node,
            party,
            registration: draft.sign(&key).unwrap().bytes().to_vec(),
        }
    }

    /// The code of the refusal; empty if the request is served.
    fn send(&self, path: Path, query: &str, body: &[u8]) -> String {
        let answer = self
            .transport
            .request_blocking(self.validator, path, query, body.to_vec().into());
        answer.map_or_else(|error| error.code().to_owned(), |_| String::new())
    }
}

fn stamp(terms: &StampTerms, body: &[u8]) -> String {
    StampSearch::new(terms, body)
        .unwrap()
        .run(Duration::MAX)
        .unwrap()
        .to_query()
}

/// Valid records without a stamp that counts, from new keys.
fn flood(invitation: &Invitation, terms: &StampTerms) -> Vec<Party> {
    let flood_once = |_| {
        let stranger = Stranger::new(invitation);
        let body = &stranger.registration;
        let stale = StampTerms {
            time: terms.time.plus_millis(-7_200_000),
            ..*terms
        };
        let mut queries = vec![String::new(); 10];
        queries.extend([
            "stamp=1".to_owned(),
            stamp(&stale, body),
            stamp(terms, &vec![b' '; body.len()]),
        ]);
        for query in &queries {
            assert_eq!(stranger.send(Path::Records, query, body), "net.stamp", "{query}");
        }
        stranger.party
    };
    (0..8).map(flood_once).collect()
}

#[test]
fn unstamped_records_reach_no_signature_check_while_stamped_ones_commit() {
    let founder = first_run(found_call(10));
    let desktop = join(&founder, profile("Wien", "AT", "buyer"), &[]);
    let file = founder.call(json!({ "call": "invite" }))["file"]["content"].clone();
    let invitation = Invitation::parse(&decode_base64(file.as_str().unwrap(), "file").unwrap()).unwrap();
    assert!(invitation.open);
    let node = node_of(&founder);
    let terms = node.stamp_terms().unwrap().unwrap();
    let before = node.metrics().checked_records;
    let mut flooders = flood(&invitation, &terms);
    assert_eq!(
        (node.metrics().checked_records, node.metrics().mempool_len),
        (before, 0)
    );

    std::thread::scope(|scope| {
        let flooding = scope.spawn(|| flood(&invitation, &terms));
        define_product(&desktop, "P-1");
        desktop.wait_until_sent();
        flooders.extend(flooding.join().unwrap());
    });
    let exists = |subject: &Subject| node.entry(subject).unwrap().is_some();
    assert!(exists(&desktop.subject("product", "P-1").parse().unwrap()));
    assert!(!flooders.iter().any(|party| exists(&Subject::party(party))));

    // The same requests are served with a stamp, once.
    let stranger = Stranger::new(&invitation);
    let action = MailboxAction::Collect { after: 0, most: 1_024 };
    let collect = MailboxRequest { action, since: None }.to_bytes(&[]);
    assert_eq!(stranger.send(Path::Mailbox, "", &collect), "mailbox.not-a-member");
    assert_eq!(stranger.send(Path::Mailbox, &stamp(&terms, &collect), &collect), "");
    let body = &stranger.registration;
    let query = stamp(&terms, &stranger.registration);
    assert_eq!(stranger.send(Path::Records, &query, body), "");
    assert_eq!(stranger.send(Path::Records, &query, body), "net.stamp");
    founder.wait_until(&json!({ "call": "session" }), "it registers", |_| {
        exists(&Subject::party(&stranger.party))
    });
    assert_eq!(stranger.send(Path::Mailbox, "", &collect), "");
}

#[test]
fn firms_join_without_admission_and_operators_govern_the_difficulty() {
    let mut bern = first_run(found_call(8));
    // An unlisted name is a private field, which must be in the mailbox before the firm registers.
    let mut unlisted = profile("Wien", "AT", "buyer");
    unlisted["visibility"] = json!("unlisted");
    let mut wien = join(&bern, unlisted, &[]);
    let page = wien.call(json!({ "call": "network" }));
    assert_eq!(
        (&page["profile"], &page["stamps"]["difficulty"]),
        (&json!("open"), &json!(8))
    );
    assert!(
        page["following"].is_object() && page["members"] == json!([]),
        "{page:#}"
    );
    assert_eq!(wien.call(json!({ "call": "applications" }))["own"], Value::Null);
    let check = json!({ "call": "check", "payload": { "kind": VOTE, "body": { "difficulty": 9 } } });
    assert_eq!(wien.call(check)["problems"][0]["code"], "alliance.operator-only");

    // What was stamped for the old difficulty is stamped again.
    bern.stop();
    define_product(&wien, "P-1");
    wien.wait_until(&json!({ "call": "session" }), "progress", |session| {
        session["stamping"]["records"] == 1
    });
    wien.stop();
    bern.start();
    bern.sign(VOTE, json!({ "difficulty": 14 }), json!({}));
    wait_for_difficulty(&bern, 14);
    wien.start();
    wien.wait_until_sent();
    assert!(
        node_of(&bern)
            .entry(&wien.subject("product", "P-1").parse().unwrap())
            .unwrap()
            .is_some()
    );

    // A validator still needs the operators' votes.
    let address = ports::reserve_address().to_string();
    let graz = join(&bern, profile("Graz", "AT", "forwarder"), &[("validator", address)]);
    graz.wait_until(&json!({ "call": "network" }), "it listens", |page| {
        page["listen"].is_string()
    });
    let page = bern.wait_until(&json!({ "call": "applications" }), "the offer", |page| {
        page["pending"][0]["kind"] == "validator"
    });
    bern.call(json!({ "call": "decide", "ids": [page["pending"][0]["id"]], "answer": "yes" }));
    graz.wait_until(&json!({ "call": "network" }), "it validates", |page| {
        page["seated"] == true && page["following"].is_null()
    });
    bern.sign(VOTE, json!({ "difficulty": 10 }), json!({}));
    graz.wait_until(&json!({ "call": "home" }), "it is asked", |home| {
        home["now"]
            .as_array()
            .unwrap()
            .iter()
            .any(|entry| entry["code"] == "decide-difficulty")
    });
    graz.sign(VOTE, json!({ "difficulty": 12 }), json!({}));
    wait_for_difficulty(&wien, 12);

    for operator in [&bern, &graz] {
        let vote = json!({ "party": wien.party, "standing": "suspended", "reason": "spam" });
        operator.sign("alliance.member-voted.1", vote, json!({}));
    }
    let check = json!({ "call": "check", "payload": product_payload("P-2") });
    wien.wait_until(&check, "it is suspended", |checked| {
        checked["problems"][0]["code"] == "alliance.suspended"
    });
}

#[test]
fn only_founding_opens_a_network() {
    let folder = TestFolder::new();
    assert_eq!(call_error_code(&folder.open(), found_call(40)), "shared.range");
    let app = app_with_firm(&folder);
    let review = json!({ "call": "review", "payloads": [{ "kind": VOTE, "body": { "difficulty": 18 } }] });
    assert_eq!(call_error_code(&app, review), "alliance.not-open");
}
