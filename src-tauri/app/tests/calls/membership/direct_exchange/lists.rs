//! Tests lists, search and Home on a member's desktop.

use super::{LaneFixture, accept_handover, sign, wait_until, wait_until_confirmed};
use crate::testing::{call_ok, list_table, product_payload};
use app::App;
use serde_json::{Value, json};

#[test]
fn offline_records_are_listed_and_found_as_pending() {
    let mut lane = LaneFixture::new();
    lane.stop_validator();
    let shipment = lane.create_shipment("S-1");
    for name in ["products", "lots", "shipments"] {
        let page = list_table(&lane.seller, name, "pending");
        assert_eq!(
            (&page["total"], &page["chips"]["all"]),
            (&json!(1), &json!(1)),
            "{name}"
        );
    }
    for text in ["S-1", "Hafen Duisburg"] {
        let found = call_ok(&lane.seller, json!({ "call": "search", "text": text, "limit": 9 }));
        let row = &found["rows"][0];
        assert_eq!(
            json!([row["subject"], row["status"], row["pending"]]),
            json!([shipment, "packed", true]),
            "{text}"
        );
    }
    let open = json!({ "call": "open", "subject": shipment });
    let page = call_ok(&lane.seller, open.clone());
    assert_eq!(
        json!([page["view"]["stage"], page["row"]["pending"]]),
        json!(["packed", true])
    );
    // Pending records are not written to the stored tables.
    let stored = lane
        .seller
        .workspace()
        .unwrap()
        .node
        .row(&shipment.parse().unwrap())
        .unwrap();
    assert!(stored.is_none());
    lane.start_validator();
    wait_until(&lane.seller, &open, "it is confirmed", |page| {
        page["row"]["status"] == "packed" && page["row"]["pending"].is_null()
    });
    assert_eq!(list_table(&lane.seller, "shipments", "all")["total"], 1);
}

#[test]
fn the_board_follows_custody_also_offline() {
    let mut lane = LaneFixture::new();
    let shipment = lane.create_shipment("S-1");
    let offer = lane.offer_handover(&shipment);
    let on_train = json!({ "call": "list", "table": "shipments", "text": "", "chip": "in-transit", "sort": "at",
        "descending": true, "offset": 0, "limit": 9, "filter": { "conveyance": "X8153", "run": "2026-11-03" } });
    let mut arriving = on_train.clone();
    (arriving["chip"], arriving["filter"]) = (json!("arriving"), Value::Null);
    wait_until(&lane.carrier, &arriving, "it is offered", |page| page["total"] == 1);
    let counts = |app: &App| {
        let page = list_table(app, "shipments", "all");
        ["arriving", "in-house", "in-transit"].map(|chip| page["chips"][chip].clone())
    };
    assert_eq!(counts(&lane.seller), [0, 0, 0]);

    lane.stop_validator();
    accept_handover(&lane, &shipment, &offer);
    assert_eq!(counts(&lane.carrier), [0, 1, 0]);
    let departed = json!({ "kind": "logistics.departed.1", "body": { "shipment": shipment, "mode": "rail",
        "place": { "name": "Shanghai", "locode": "CNSHA" }, "conveyance": "X8153",
        "at": { "time": "2026-11-02T20:00:00.000Z", "zone": "+08:00" } } });
    let departed = sign(&lane.carrier, &[departed]).remove(0);
    assert_eq!(counts(&lane.carrier), [0, 0, 1]);
    assert_eq!(call_ok(&lane.carrier, on_train.clone())["rows"][0]["pending"], true);

    lane.start_validator();
    wait_until_confirmed(&lane.carrier, &departed);
    for app in [&lane.carrier, &lane.seller] {
        wait_until(app, &on_train, "it is on the train", |page| {
            page["total"] == 1 && page["rows"][0]["pending"].is_null()
        });
    }
}

#[test]
fn consignee_home_shows_recalled_material() {
    let lane = LaneFixture::new();
    let us = LaneFixture::party(&lane.seller);
    let own = |of: &str, number: &str| format!("{of}:{us}:{number}");
    let place = json!({ "name": "Shanghai", "locode": "CNSHA" });
    let at = json!({ "time": "2026-11-01T08:00:00.000Z", "zone": "+08:00" });
    let five = json!({ "value": 5, "unit": "H87", "scale": 0 });
    let record = |kind: &str, body: Value| sign(&lane.seller, &[json!({ "kind": format!("{kind}.1"), "body": body })]);
    sign(&lane.seller, &[product_payload("P")]);
    let made = json!({ "product": own("product", "P"), "number": "L-0", "quantity": five, "place": place, "at": at, "origin": "CN" });
    record("supply-chain.lot-made", made);
    for (input, output) in [("L-0", "L-1"), ("L-1", "L-2")] {
        let processed = json!({ "inputs": [{ "lot": own("lot", input), "quantity": five }], "place": place, "at": at,
            "outputs": [{ "number": output, "product": own("product", "P"), "quantity": five }] });
        record("supply-chain.processed", processed);
    }
    let planned = json!({ "number": "S", "consignor": { "party": us }, "consignee": { "party": LaneFixture::party(&lane.carrier) },
        "legs": [{ "from": place, "to": { "name": "Duisburg", "locode": "DEDUI" }, "mode": "rail" }] });
    record("logistics.shipment-planned", planned);
    let packed = json!({ "shipment": own("shipment", "S"), "place": place, "at": at,
        "packages": [{ "mark": "1", "kind": "CT", "contents": [{ "subject": own("lot", "L-2"), "quantity": five }] }] });
    record("logistics.packed", packed);
    let recall = json!({ "about": [own("lot", "L-0")], "hazard": "serious", "reason": { "en": "Lead" }, "instruction": { "en": "Return" } });
    record("supply-chain.recalled", recall);
    let home = wait_until(
        &lane.carrier,
        &json!({ "call": "home" }),
        "the recall is shown",
        |home| {
            let mut lines = home["watch"].as_array().into_iter().flatten();
            lines.any(|line| line["row"]["number"] == "L-2" && line["code"] == "recall-hidden")
        },
    );
    assert!(
        !home.to_string().contains("L-0"),
        "the material's lot is the seller's business"
    );
    assert_eq!(list_table(&lane.carrier, "shipments", "recalled")["total"], 1);
}
