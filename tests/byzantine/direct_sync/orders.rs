//! Tests the handover of an order's goods while no validator is reachable.

use super::{Desktop, ExchangeRequest, HONEST_FIRM, OWN_FIRM, RecordSigner, THIRD_PARTY};
use crate::testnet::Testnet;
use ledger::Subject;
use serde_json::json;
use std::sync::Arc;

/// Shipment records propagate to the order, so the receiver requests the order's evidence, but no party's credit file.
#[test]
fn receiver_can_move_goods_on_after_offline_handover() {
    let testnet = Arc::new(Testnet::create("desk-order"));
    let mut desktop = Desktop::in_world(&testnet, "desk-order-desktop");
    let honest = desktop.new_contact(HONEST_FIRM);
    let mut author = RecordSigner::new(&testnet);
    let order = author.confirm_order(THIRD_PARTY, HONEST_FIRM);
    for record in author.pack_for_orders(std::slice::from_ref(&order), HONEST_FIRM, THIRD_PARTY, "1") {
        testnet.submit_and_confirm(1, vec![record]);
    }
    testnet.wait_for_equal_heights(1);
    let shipment = author.shipment(HONEST_FIRM, "1");
    let offer = author.sign_body(
        HONEST_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, OWN_FIRM),
    );
    let evidence_of = |subject: &Subject| {
        let evidence = testnet.validator(1).node.evidence(subject, Vec::new()).unwrap();
        vec![String::from_utf8(evidence).unwrap()]
    };
    let message = ExchangeRequest {
        evidence: evidence_of(&shipment),
        ..ExchangeRequest::from_records(std::slice::from_ref(&offer))
    };
    let response = honest.send(&message).unwrap();
    assert_eq!(
        (response.have, response.wanted),
        (vec![offer.id()], vec![order.to_string()])
    );
    let message = ExchangeRequest {
        evidence: evidence_of(&order),
        ..ExchangeRequest::default()
    };
    assert!(honest.send(&message).unwrap().wanted.is_empty());
    // It also works after a restart.
    desktop.restart();
    desktop.submit(&[author.accept_offer(OWN_FIRM, &offer)]);
    let mut departs = author.offer_body(&shipment, OWN_FIRM);
    let members = departs.as_object_mut().unwrap();
    members.retain(|name, _| name != "to" && name != "packages");
    members.insert("mode".to_owned(), json!("rail"));
    let departed = author.sign_body(OWN_FIRM, "logistics.departed.1", &departs);
    assert_eq!(
        departed.subjects().len(),
        4,
        "the order, and the files of its two sides"
    );
    assert_eq!(desktop.node().check(&[departed]).unwrap(), [Ok(())]);
}
