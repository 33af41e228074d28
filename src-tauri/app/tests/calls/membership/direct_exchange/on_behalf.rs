//! Tests records that one firm enters on behalf of another, and the other's confirmation, with and without a validator.

use super::{LaneFixture, sign, wait_for_exchange_page, wait_until_confirmed};
use crate::testing::call_ok;
use ledger::Subject;
use serde_json::{Value, json};

/// The seller records a delivery to the carrier and a lot that the carrier made. Returns the shipment and both record
/// ids.
fn enter_on_behalf(lane: &LaneFixture) -> (String, Vec<String>) {
    let shipment = lane.create_shipment("S-7");
    let start = json!({ "name": "Shanghai", "locode": "CNSHA" });
    let end = json!({ "name": "Duisburg", "locode": "DEDUI" });
    let at = json!({ "time": "2026-11-02T08:00:00.000Z", "zone": "+01:00" });
    let moved = |kind: &str, place: &Value| json!({ "kind": kind, "body": { "shipment": shipment, "place": place, "at": at, "mode": "rail" } });
    let way = [
        moved("logistics.departed.1", &start),
        moved("logistics.arrived.1", &end),
    ];
    sign(&lane.seller, &way);
    let delivered = json!({ "kind": "logistics.delivered.1", "body": { "shipment": shipment, "place": end, "at": at, "packages": 1 } });
    let product = Subject::owned("product", &LaneFixture::party(&lane.seller).parse().unwrap(), "P-S-7").unwrap();
    let made = json!({ "kind": "supply-chain.lot-made.1", "body": {
        "product": product, "number": "L-2", "quantity": { "value": 5, "unit": "H87", "scale": 0 }, "place": end, "at": at,
        "origin": "DE", "maker": { "party": LaneFixture::party(&lane.carrier) } } });
    let ids = sign(&lane.seller, &[delivered, made]);
    (shipment, ids)
}

#[test]
fn record_on_behalf_is_agreed_offline() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    lane.stop_validator();
    let (shipment, entered) = enter_on_behalf(&lane);
    let lines = |page: &Value| -> Vec<Value> {
        let lines = page["waiting"].as_array().unwrap().iter();
        let ours = lines.filter(|line| entered.iter().any(|id| line["id"] == json!(id)));
        ours.cloned().collect()
    };
    let page = wait_for_exchange_page(&lane.carrier, "both are handed over", |page| {
        let lines = lines(page);
        lines.len() == 2 && lines.iter().all(|line| line["to_confirm"].is_object())
    });
    let home = call_ok(&lane.carrier, json!({ "call": "home" }));
    let mut codes = home["now"].as_array().unwrap().iter();
    let counted = codes.find(|entry| entry["code"] == "desk-statements").unwrap();
    assert_eq!(counted["values"]["count"], "2");
    let answers: Vec<Value> = lines(&page).iter().map(|line| line["to_confirm"].clone()).collect();
    let answers = sign(&lane.carrier, &answers);
    for app in [&lane.seller, &lane.carrier] {
        wait_for_exchange_page(app, "both are agreed", |page| {
            let agreed = |line: &Value| line["progress"] == "agreed" && line["to_answer"] == false;
            lines(page).len() == 2 && lines(page).iter().all(agreed)
        });
    }
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        entered
            .iter()
            .chain(&answers)
            .for_each(|id| wait_until_confirmed(app, id));
        let page = call_ok(app, json!({ "call": "open", "subject": shipment }));
        let mut custody = page["view"]["custody"].as_array().unwrap().iter();
        assert!(custody.all(|link| link["single_sourced"] == false), "{page:#}");
    }
}

#[test]
fn committed_record_on_behalf_is_confirmed_from_its_page() {
    let lane = LaneFixture::new();
    let (shipment, entered) = enter_on_behalf(&lane);
    let offers = |page: &Value| {
        let actions = page["actions"].as_array();
        actions.is_some_and(|all| all.iter().any(|action| action["kind"] == "logistics.confirmed"))
    };
    let open = json!({ "call": "open", "subject": shipment });
    super::wait_until(&lane.carrier, &open, "the carrier is asked", offers);
    assert!(!offers(&call_ok(&lane.seller, open.clone())));
    let body = json!({ "shipment": shipment, "record": entered[0] });
    sign(
        &lane.carrier,
        &[json!({ "kind": "logistics.confirmed.1", "body": body })],
    );
    super::wait_until(&lane.carrier, &open, "the confirm action is gone", |page| !offers(page));
}
