//! Tests that a third firm's acknowledgement does not mark a record between two other firms as agreed.

use super::{HANDOVER_ACCEPTED, LaneFixture, accept_handover, pending_of_kind, wait_for_exchange_page};
use crate::testing::call_ok;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{PublicKey, SecretKey};
use node::transport::{Address, Limits, Path, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Instant;

struct NullHandler;

impl PeerService for NullHandler {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _: PublicKey, _: PeerRequest) -> Reply {
        Reply::refused(404, "net.not-served", "")
    }
}

const CARD_PREFIX: &str = "sealroad-desk:";

#[test]
fn third_party_acknowledgement_does_not_mark_record_agreed() {
    let mut lane = LaneFixture::new();
    let shipment = lane.create_shipment("S-5");
    let offer = lane.offer_handover(&shipment);
    let opened = json!({ "call": "open", "subject": shipment });
    super::wait_until(&lane.carrier, &opened, "the offer is known", |page| {
        page["view"]["offer"].is_object()
    });
    let third = LaneFixture::party(lane.operator.as_ref().unwrap());
    lane.stop_validator();
    let accepted = accept_handover(&lane, &shipment, &offer);
    // Set up the third firm's node and add it as a contact of the carrier.
    let page = call_ok(&lane.carrier, json!({ "call": "desk-listen", "port": 0 }));
    let coded = page["card"].as_str().unwrap().strip_prefix(CARD_PREFIX).unwrap();
    let mut card: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(coded).unwrap()).unwrap();
    let node: PublicKey = card["node"].as_str().unwrap().parse().unwrap();
    let network: ledger::Hash = card["network"].as_str().unwrap().parse().unwrap();
    let address: Address = card["addresses"][0].as_str().unwrap().parse().unwrap();
    let key = SecretKey::from_seed(&[44; 32]);
    (card["node"], card["party"]) = (json!(key.public()), json!(third));
    (card["addresses"], card["name"]) = (json!([]), json!({ "en": "Third" }));
    let text = format!("{CARD_PREFIX}{}", URL_SAFE_NO_PAD.encode(card.to_string()));
    call_ok(&lane.carrier, json!({ "call": "desk-meet", "card": text }));
    let config = TransportConfig {
        key: Arc::new(key),
        network,
        listen: None,
        workers: 1,
        limits: Limits::default(),
    };
    let net = Transport::start(config, Arc::new(NullHandler)).unwrap();
    net.book().invite(node, &[address], Instant::now()).unwrap();
    let message = json!({ "evidence": [], "form": "sealroad-exchange.1", "have": [accepted, offer], "not_kept": [], "records": [], "wanted": [] });
    net.request_blocking(node, Path::Exchange, "", message.to_string().into())
        .unwrap();
    let page = call_ok(&lane.carrier, json!({ "call": "desks" }));
    let line = pending_of_kind(&page, HANDOVER_ACCEPTED)[0];
    assert_ne!(line["progress"], "agreed", "{line:#}");
    assert_eq!(line["held_by"][0]["en"], "Rail", "{line:#}");
    // Once the offer's author has the acceptance, it is agreed.
    lane.exchange_cards();
    wait_for_exchange_page(&lane.carrier, "both have it", |page| {
        pending_of_kind(page, HANDOVER_ACCEPTED)[0]["progress"] == "agreed"
    });
    net.stop();
}
