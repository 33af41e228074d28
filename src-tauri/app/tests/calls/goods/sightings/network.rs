//! Tests sightings between light desktops: the buyer reports, the brand publishes, and the buyer reads the warning.

use super::at;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use serde_json::json;

#[test]
fn member_reports_a_copy_and_reads_the_warning() {
    let network = TestNetwork::new(1);
    let firms = [("Brand", "CN", "exporter"), ("Shop", "DE", "buyer")];
    let firms = firms.map(|(name, country, role)| network.invite(name, country, role));
    firms.iter().for_each(|firm| network.vote(&firm.party, "admitted"));
    firms.iter().for_each(Machine::wait_until_sent);
    let [brand, shop] = firms;
    let [product, lot, shipment] = ["product", "lot", "shipment"].map(|kind| brand.subject(kind, "L7"));
    let start = place("Shanghai", "CNSHA");
    let legs = json!([{ "from": start, "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(5) }] }]);
    let records = json!([
        ["supply-chain.product-defined.1",
            { "number": "L7", "gtin": "09521000000018", "name": { "en": "Lamp" }, "unit": "H87" }],
        ["supply-chain.lot-made.1",
            { "number": "L7", "product": product, "quantity": pieces(9), "place": start, "at": at(), "origin": "CN" }],
        ["supply-chain.series-made.1",
            { "lot": lot, "series": { "count": 9, "range": { "prefix": "S", "first": 1, "digits": 1 } } }],
        ["logistics.shipment-planned.1",
            { "number": "L7", "consignor": { "party": brand.party }, "consignee": { "party": shop.party }, "legs": legs }],
        ["logistics.packed.1", { "shipment": shipment, "packages": packages, "place": start, "at": at() }],
    ]);
    for record in records.as_array().unwrap() {
        brand.sign(record[0].as_str().unwrap(), record[1].clone(), json!({}));
        brand.wait_until_sent();
    }
    let label = |serial: &str| format!("https://lamps.example/01/09521000000018/10/L7/21/{serial}");
    let search = |serial: &str| json!({ "call": "search", "text": label(serial), "limit": 2 });
    shop.wait_until(&search("S1"), "genuine", |found| found["label"]["state"] == "genuine");
    assert_eq!(shop.call(search("S77"))["label"]["state"], "unknown");

    for (firm, serial, country) in [(&brand, "S1", "CN"), (&shop, "S1", "DE"), (&shop, "S77", "DE")] {
        firm.call(json!({ "call": "sighting-record", "code": label(serial), "act": "scan", "country": country }));
    }
    let sightings = json!({ "call": "sightings", "subject": lot });
    let page = brand.wait_until(&sightings, "two alarms", |page| page["suspects"][1].is_object());
    let alarms = [0, 1].map(|at| page["suspects"][at]["alarms"][0].clone());
    assert_eq!(alarms, ["impossible-travel", "never-made"]);
    assert!(!page.to_string().contains(&shop.party));
    // A member's word alone changes no answer.
    assert_eq!(brand.call(search("S1"))["label"]["state"], "genuine");

    let publish = json!({ "call": "serials-mark", "subject": lot, "serials": ["S1"], "mark": "copied" });
    assert_eq!(
        shop.app().call(publish.clone()).unwrap_err()["code"],
        "sightings.not-ours"
    );
    brand.call(publish);
    shop.wait_until(&search("S1"), "copied", |found| found["label"]["state"] == "copied");
    let page = shop.call(sightings);
    assert_eq!(
        (&page["warnings"]["copied"], &page["countries"]),
        (&json!(["S1"]), &json!([]))
    );
}
