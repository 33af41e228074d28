//! Tests direct exchange with a Byzantine peer that the user added as a firm's desktop.

use super::{LaneFixture, open_unlocked, profile};
use crate::testing::{call_ok, product_payload};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{PublicKey, SecretKey};
use node::transport::{Limits, Path, PeerRequest, PeerService, Reply, RequestError, Role, Transport, TransportConfig};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Instant;
use workspace::signing::sign;

/// The request handler of the Byzantine peer, which serves nothing.
struct NullHandler;

impl PeerService for NullHandler {
    fn role(&self, _peer: &PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _from: PublicKey, _ask: PeerRequest) -> Reply {
        Reply::refused(404, "net.not-served", "")
    }
}

/// The seed of its node key.
const PEER_SEED: [u8; 32] = [77; 32];

/// A peer that sends arbitrary exchange messages to the seller.
pub(super) struct ByzantinePeer {
    net: Transport,
    seller: PublicKey,
}

impl ByzantinePeer {
    pub(super) fn new(lane: &LaneFixture) -> Self {
        let firm = lane.seller.workspace().unwrap();
        let network = firm.network().unwrap();
        let config = TransportConfig {
            key: Arc::new(SecretKey::from_seed(&PEER_SEED)),
            network: firm.node.network(),
            listen: None,
            workers: 1,
            limits: Limits::default(),
        };
        let net = Transport::start(config, Arc::new(NullHandler)).unwrap();
        let port = network.address().unwrap().port();
        let address = format!("127.0.0.1:{port}").parse().unwrap();
        net.book().invite(*network.key(), &[address], Instant::now()).unwrap();
        Self {
            net,
            seller: *network.key(),
        }
    }

    fn send_records(&self, records: &[String], evidence: &[String]) -> Result<Value, RequestError> {
        let body = format!(
            r#"{{"evidence":[{}],"form":"sealroad-exchange.1","have":[],"not_kept":[],"records":[{}],"wanted":[]}}"#,
            evidence.join(","),
            records.join(",")
        );
        self.send_raw(body)
    }

    /// Sends a raw message and returns the seller's reply.
    pub(super) fn send_raw(&self, message: String) -> Result<Value, RequestError> {
        let reply = self
            .net
            .request_blocking(self.seller, Path::Exchange, "", message.into())?;
        Ok(serde_json::from_slice(&reply).unwrap())
    }
}

/// Registers the Byzantine peer with the seller as a desktop of `party`.
pub(super) fn register_byzantine_peer(lane: &LaneFixture, party: &str) {
    let node = SecretKey::from_seed(&PEER_SEED).public().to_string();
    let network = lane.seller.workspace().unwrap().node.network();
    let card = json!({ "addresses": [], "form": "sealroad-desk.1", "name": { "en": "Hafen Spedition" },
        "network": network, "node": node, "party": party });
    let card = format!("sealroad-desk:{}", URL_SAFE_NO_PAD.encode(card.to_string()));
    call_ok(&lane.seller, json!({ "call": "desk-meet", "card": card }));
}

#[test]
fn response_arriving_before_its_record_causes_no_conflict() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    lane.stop_validator();
    let body = json!({ "shipment": lane.create_shipment("S-8"), "record": "ab".repeat(32) });
    let answer = json!({ "kind": "logistics.confirmed.1", "body": body });
    let firm = lane.carrier.workspace().unwrap();
    let early = sign::sign_payloads(&firm, &[serde_json::from_value(answer).unwrap()]).unwrap();
    let peer = ByzantinePeer::new(&lane);
    register_byzantine_peer(&lane, &LaneFixture::party(&lane.carrier));
    let reply = peer.send_records(&[early[0].text().to_owned()], &[]).unwrap();
    assert_eq!(
        (&reply["have"], &reply["not_kept"]),
        (&json!([]), &json!([])),
        "{reply}"
    );
    // Nor is a void believed whose original is not here.
    let original = json!({ "kind": "logistics.annotated.1", "body": { "about": body["shipment"] } });
    let void = json!({ "kind": "logistics.voided.1", "body": { "record": body["record"], "original": original } });
    let void = sign::sign_payloads(&firm, &[serde_json::from_value(void).unwrap()]).unwrap();
    let reply = peer.send_records(&[void[0].text().to_owned()], &[]).unwrap();
    assert_eq!([&reply["have"], &reply["not_kept"]], [&json!([]); 2], "{reply}");
    let page = call_ok(&lane.seller, json!({ "call": "desks" }));
    assert_eq!(page["choices"], json!([]), "{page:#}");
}

#[test]
fn peer_records_are_trusted_only_by_signature() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    lane.stop_validator();
    // While it is open the validator runs, and would empty the outbox.
    let operator = open_unlocked(&lane.validator);
    let foreign = sign::sign_payloads(
        &operator.workspace().unwrap(),
        &[serde_json::from_value(product_payload("X")).unwrap()],
    )
    .unwrap();
    drop(operator);
    let shipment = lane.create_shipment("S-5");
    lane.offer_handover(&shipment);
    let outbox = |app: &App| app.workspace().unwrap().node.outbox().unwrap();
    let before = outbox(&lane.seller);
    let peer = ByzantinePeer::new(&lane);
    // A peer that is not a contact is refused.
    assert!(peer.send_records(&[], &[]).is_err());
    register_byzantine_peer(&lane, &LaneFixture::party(&lane.carrier));
    // The seller's own record is acknowledged; a record that the carrier never signed is refused.
    let reply = peer.send_records(&[before[0].text().to_owned()], &[]).unwrap();
    assert!(reply["have"][0].is_string(), "it has its own: {reply}");
    let firm = lane.carrier.workspace().unwrap();
    let profile = serde_json::from_value(profile("Another name", "DE", "carrier")).unwrap();
    let updated = systems::Payload::Updated(systems::parties::records::Updated { profile });
    let good = sign::sign_payloads(&firm, &[updated]).unwrap().remove(0);
    let forged = good.text().replace("Another name", "Another game");
    let reply = peer.send_records(&[forged], &[]).unwrap();
    assert_eq!(reply["not_kept"][0]["rule"], "node.bad-signature", "{reply}");
    let reply = peer.send_records(&[foreign[0].text().to_owned()], &[]).unwrap();
    assert_eq!(reply["not_kept"][0]["rule"], "exchange.not-theirs", "{reply}");
    // Invalid evidence proves nothing, and unreadable requests fail.
    let reply = peer
        .send_records(&[], &["{}".to_owned(), "{\"about\":\"x\"}".to_owned()])
        .unwrap();
    assert_eq!(reply["wanted"], json!([]), "{reply}");
    assert!(
        peer.net
            .request_blocking(peer.seller, Path::Exchange, "", "no exchange".into())
            .is_err()
    );
    assert!(
        peer.net
            .request_blocking(peer.seller, Path::Blocks, "from=1", bytes::Bytes::new())
            .is_err()
    );
    assert_eq!(outbox(&lane.seller).len(), before.len());
    // A record that the carrier did sign is accepted from any of its contacts.
    let reply = peer.send_records(&[good.text().to_owned()], &[]).unwrap();
    assert_eq!(reply["have"][0], json!(good.id().to_string()), "{reply}");
    assert_eq!(outbox(&lane.seller).len(), before.len() + 1);
}
