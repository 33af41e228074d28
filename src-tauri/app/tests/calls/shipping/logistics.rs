//! Tests that a package mark is unique within a shipment, across all packing records.

use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign, test_profile};
use serde_json::{Value, json};

#[test]
fn rejects_duplicate_mark_and_names_it() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let us = app.workspace().unwrap().identity().party;
    let own = |of: &str, number: &str| format!("{of}:{us}:{number}");
    let record = |kind: &str, body: Value| json!({ "kind": format!("{kind}.1"), "body": body });
    let here = place("Ningbo", "CNNBO");
    let at = json!({ "time": "2026-01-10T04:00:00.000Z", "zone": "+08:00" });
    let lot = json!({ "number": "L", "product": own("product", "P"), "quantity": pieces(50), "origin": "CN", "place": here, "at": at });
    sign(&app, product_payload("P"));
    sign(&app, record("supply-chain.lot-made", lot));
    sign(
        &app,
        record(
            "parties.partner-named",
            json!({ "number": "K", "profile": test_profile() }),
        ),
    );
    for number in ["S1", "S2"] {
        let plan = json!({ "number": number, "consignor": { "party": us }, "consignee": { "partner": own("partner", "K") },
            "legs": [{ "from": here, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
        sign(&app, record("logistics.shipment-planned", plan));
    }
    let pack = |shipment: &str, marks: &[&str]| {
        let package = |mark: &&str| json!({ "mark": mark, "kind": "CT", "contents": [{ "subject": own("lot", "L"), "quantity": pieces(1) }] });
        let packages: Vec<Value> = marks.iter().map(package).collect();
        let body = json!({ "shipment": own("shipment", shipment), "packages": packages, "place": here, "at": at });
        record("logistics.packed", body)
    };
    let field_and_mark = |problem: &Value| {
        assert_eq!(problem["code"], "logistics.mark-twice");
        json!([problem["field"], problem["values"]["mark"]])
    };
    let review = |payloads: &[Value]| app.call(json!({ "call": "review", "payloads": payloads }));
    sign(&app, pack("S1", &["C-1", "C-2"]));

    let later = review(&[pack("S1", &["C-3", "C-2"])]).unwrap();
    assert_eq!(field_and_mark(&later["problems"][0]), json!(["packages.1.mark", "C-2"]));
    let signing = json!({ "call": "sign", "review": later["review"], "draft": null });
    assert_eq!(call_error_code(&app, signing), "logistics.mark-twice");
    let together = review(&[pack("S1", &["C-3"]), pack("S1", &["C-3"])]).unwrap();
    assert_eq!(
        field_and_mark(&together["problems"][0]),
        json!(["packages.0.mark", "C-3"])
    );
    let in_one = review(&[pack("S1", &["C-4", "C-4"])]).unwrap_err();
    assert_eq!(field_and_mark(&in_one), json!(["packages", "C-4"]));

    sign(&app, pack("S1", &["C-3"]));
    sign(&app, pack("S2", &["C-1"]));
    let page = call_ok(&app, json!({ "call": "open", "subject": own("shipment", "S1") }));
    assert_eq!(page["view"]["packages"].as_array().unwrap().len(), 3);
}

#[test]
fn warns_of_a_container_on_another_journey_but_not_of_a_shared_or_forwarded_one() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let us = app.workspace().unwrap().identity().party;
    let partner = json!({ "number": "K", "profile": test_profile() });
    sign(&app, json!({ "kind": "parties.partner-named.1", "body": partner }));
    let [ningbo, hamburg, xian, vienna] = [
        ("Ningbo", "CNNBO"),
        ("Hamburg", "DEHAM"),
        ("Xi'an", "CNXIA"),
        ("Wien", "ATVIE"),
    ]
    .map(|(name, code)| place(name, code));
    let plan = |number: &str, from: &Value, to: &Value, mode: &str| {
        json!({ "kind": "logistics.shipment-planned.1", "body": { "number": number, "container": "CSQU3054383",
            "consignor": { "party": us }, "consignee": { "partner": format!("partner:{us}:K") },
            "cargo": { "description": "Lamps", "packages": 1 }, "legs": [{ "from": from, "to": to, "mode": mode }] } })
    };
    let warns = |from: &Value, to: &Value, mode: &str| {
        app.workspace().unwrap().node.wait_for_views();
        let review = call_ok(
            &app,
            json!({ "call": "review", "payloads": [plan("S2", from, to, mode)] }),
        );
        review["records"][0]["consequences"]
            .to_string()
            .contains("container-elsewhere")
    };
    sign(&app, plan("S1", &ningbo, &hamburg, "vessel"));
    assert!(!warns(&xian, &hamburg, "rail"));
    let departed = json!({ "shipment": format!("shipment:{us}:S1"), "place": ningbo, "mode": "vessel",
        "at": { "time": "2026-01-10T04:00:00.000Z", "zone": "+08:00" } });
    sign(&app, json!({ "kind": "logistics.departed.1", "body": departed }));
    assert!(warns(&xian, &hamburg, "rail"));
    assert!(!warns(&ningbo, &hamburg, "vessel"));
    assert!(!warns(&hamburg, &vienna, "truck"));
}

#[test]
fn void_of_an_arrival_cites_the_reports_of_another_firm() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let carrier = &trade.buyer;
    let order = entered_order_body(&trade, &create_goods(&trade).0);
    let start = place("Changchun", "CNCGC");
    let port = place("Duisburg", "DEDUI");
    let end = place("Wien", "ATVIE");
    let plan = json!({ "number": "T-S", "consignor": order["seller"], "consignee": order["buyer"],
        "orders": [TradeFixture::subject("order", seller, "T-E")], "cargo": { "description": "Covers", "packages": 1 },
        "legs": [{ "from": start, "to": end, "mode": "rail" }] });
    trade.submit(seller, "marketplace.order-entered", order, json!({}));
    trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
    let report = |who: &Value, kind: &str, mut body: Value| {
        body["shipment"] = json!(TradeFixture::subject("shipment", seller, "T-S"));
        body["at"] = trade.now();
        trade.submit(who, &format!("logistics.{kind}"), body, json!({}))
    };
    let [[_, arrival], later] =
        [(seller, &start, &port, carrier), (carrier, &port, &end, seller)].map(|(who, from, to, next)| {
            let departed = report(who, "departed", json!({ "place": from, "mode": "rail" }));
            let arrived = report(who, "arrived", json!({ "place": to, "mode": "rail" }));
            let offer = report(
                who,
                "handover-offered",
                json!({ "to": { "party": next }, "place": to, "packages": 1 }),
            );
            report(next, "handover-accepted", json!({ "offer": offer, "packages": 1 }));
            [departed, arrived]
        });
    let review = call_ok(&trade.app, json!({ "call": "review-void", "record": arrival }));
    let cites = &review["records"][0]["payload"]["body"]["cites"];
    assert_eq!([0, 1].map(|index| cites[index]["record"].clone()), later);
    assert!(!review["correction"].to_string().contains("shipment-arrival-lost"));
}
