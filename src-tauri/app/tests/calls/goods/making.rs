//! Tests that no record and no export states an origin, a day or a place of making that nobody has stated.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::pieces;
use base::convert::{decode_base64, encode_base64};
use serde_json::{Value, json};
use systems::RuleSet;

/// A German firm that sells lamps, and has not said where they come from.
fn importer(network: &TestNetwork) -> Machine {
    let firm = network.join("Rhein Import", "DE", "exporter");
    let lamp = json!({ "number": "LAMP", "name": { "en": "Lamp" }, "unit": "H87", "hs": "940521" });
    firm.sign("supply-chain.product-defined.1", lamp, json!({}));
    firm
}

/// Imports lots with the default options, and returns the report.
fn import_lots(firm: &Machine, csv: &str) -> Value {
    let file = encode_base64(csv.as_bytes());
    let preview = firm.call(json!({ "call": "import-preview", "name": "lots.csv", "file": file, "as": "lots" }));
    firm.call(json!({ "call": "import-start", "import": preview["import"], "mended": [] }));
    let progress = json!({ "call": "import-progress", "import": preview["import"] });
    let mut done = firm.wait_until(&progress, "the import ends", |reply| reply["state"] != "running");
    firm.wait_until_sent();
    done["report"].take()
}

fn page(firm: &Machine, number: &str) -> Value {
    firm.call(json!({ "call": "open", "subject": firm.subject("lot", number) }))
}

/// The body of the record that made a lot.
fn signed(firm: &Machine, number: &str) -> Value {
    let page = page(firm, number);
    let mut payloads = page["timeline"].as_array().unwrap().iter().map(|one| &one["payload"]);
    payloads.find(|one| one["kind"] == "supply-chain.lot-made.1").unwrap()["body"].clone()
}

fn export(firm: &Machine, number: &str, form: &str, audience: Option<&str>) -> Value {
    let call = json!({ "call": "export", "subject": firm.subject("lot", number), "as": form, "for": audience });
    let content = decode_base64(firm.call(call)["content"].as_str().unwrap(), "content");
    serde_json::from_slice(&content.unwrap()).unwrap()
}

fn assert_exports_state_no_making(firm: &Machine, number: &str) {
    for audience in [None, Some("full")] {
        let events = export(firm, number, "epcis", audience)["epcisBody"]["eventList"].take();
        assert_eq!(
            [&events[0]["action"], &events[0]["bizStep"]],
            ["OBSERVE", "stock_taking"]
        );
        assert!(events[0]["readPoint"].is_null() && events[1].is_null(), "{events}");
    }
    let passport = export(firm, number, "untp", None)["credentialSubject"].take();
    assert!(passport["productionDate"].is_null(), "{passport}");
    assert_eq!(passport["producedAtFacility"]["name"], "Not disclosed");
    let view = export(firm, number, "credential", Some("full"))["credentialSubject"]["view"].take();
    assert_eq!(view["origin"], "CN");
    assert!(view["at"].is_null() && view["place"].is_null(), "{view}");
    let file = encode_base64(export(firm, number, "evidence", None).to_string().as_bytes());
    let verdict = firm.call(json!({ "call": "verify", "file": file }));
    let facts = &verdict["attested"]["goods"][0]["facts"];
    assert_eq!(facts["origin"], "CN", "{verdict}");
    assert!(facts["at"].is_null() && facts["locode"].is_null(), "{facts}");
}

#[test]
fn a_stock_list_signs_no_day_or_place_of_making() {
    let network = TestNetwork::new(1);
    let firm = importer(&network);
    import_lots(&firm, "Lot,SKU,Quantity,Origin\nL1,LAMP,500,CN\n");
    let body = signed(&firm, "L1");
    assert!(body["at"].is_null() && body["place"].is_null(), "{body}");
    assert!(body["counted"].is_object(), "{body}");
    assert_exports_state_no_making(&firm, "L1");
}

#[test]
fn under_set_5_exports_honour_the_mark() {
    let network = TestNetwork::under(1, RuleSet::Five);
    let firm = importer(&network);
    import_lots(&firm, "Lot,SKU,Quantity,Origin\nL1,LAMP,500,CN\n");
    let body = signed(&firm, "L1");
    assert!(body["at"].is_object() && body["place"].is_object(), "{body}");
    assert_eq!(page(&firm, "L1")["stocktaking"], json!({ "day": true, "place": true }));
    assert_exports_state_no_making(&firm, "L1");
}

#[test]
fn a_lot_without_a_day_is_counted_now_and_takes_one_later() {
    let network = TestNetwork::new(1);
    let firm = importer(&network);
    let product = firm.subject("product", "LAMP");
    let lot = json!({ "number": "L1", "product": product, "quantity": pieces(5), "origin": "CN" });
    firm.sign("supply-chain.lot-made.1", lot, json!({}));
    assert!(page(&firm, "L1")["view"]["counted"].is_object());
    let at = json!({ "time": "2025-03-14T12:00:00.000Z", "zone": "+08:00" });
    let lot = firm.subject("lot", "L1");
    let review = firm.call(json!({ "call": "review-lot-correction", "lot": lot, "details": { "at": at } }));
    firm.call(json!({ "call": "sign", "review": review["review"] }));
    firm.wait_until_sent();
    let view = page(&firm, "L1")["view"].take();
    assert_eq!(
        [&view["at"], &view["counted"], &view["place"]],
        [&at, &Value::Null, &Value::Null]
    );
    let events = export(&firm, "L1", "epcis", None)["epcisBody"]["eventList"].take();
    assert_eq!(
        [&events[0]["bizStep"], &events[0]["eventTime"]],
        [&json!("commissioning"), &at["time"]]
    );
}

#[test]
fn a_lot_never_gets_our_country_as_its_origin() {
    let network = TestNetwork::new(1);
    let firm = importer(&network);
    let report = import_lots(&firm, "Lot,SKU,Quantity\nL1,LAMP,500\n");
    assert_eq!(report["accepted"], 0, "{report}");
    assert_eq!(report["refused"][0]["field"], "origin", "{report}");
    let open = json!({ "call": "open", "subject": firm.subject("lot", "L1") });
    assert!(firm.app().call(open).is_err());
}
