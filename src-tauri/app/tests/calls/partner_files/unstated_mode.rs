//! A mode that nobody has stated reaches neither a partner nor a carrier's system as a fact.

use super::*;
use base::convert::decode_base64;

fn names_mode_in_dcsa(firm: &Machine, shipment: &Value) -> bool {
    let file = firm.call(json!({ "call": "export", "subject": shipment, "record": null, "as": "dcsa" }));
    let events = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "content").unwrap()).unwrap();
    assert!(events.contains("DEPA"), "{events}");
    events.contains("TRUCK")
}

#[test]
fn the_mode_of_a_goods_issue_is_unknown_to_the_buyer_too() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let customer = partner(&seller, "K", "Rhein Import", "DE");
    make(&seller, "A", &product(&seller, "L-1", "Lamp"), 100);
    for (number, is_stated) in [("INV-7-GI1", false), ("TIR-7", true)] {
        let to = json!({ "name": "Germany", "country": "DE" });
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": to, "mode": "truck" });
        let plan = json!({ "number": number, "consignor": { "party": seller.party },
            "consignee": { "partner": customer }, "legs": [leg] });
        seller.sign("logistics.shipment-planned.1", plan, json!({}));
        let sent = seller.subject("shipment", number);
        pack(&seller, &sent, &[("A", 10)]);
        let departure = json!({ "shipment": sent, "mode": "truck" });
        event(&seller, "logistics.departed.1", departure);
        let sent = json!(sent);
        assert_eq!(names_mode_in_dcsa(&seller, &sent), is_stated, "{number}");

        let report = take(&buyer, &send(&seller, &sent, &customer));
        let mut entries = report["entries"].as_array().unwrap().iter();
        let advised = &entries.find(|entry| entry["kind"] == "shipment").unwrap()["id"];
        assert_eq!(
            open(&buyer, advised)["is_mode_unknown"].is_null(),
            is_stated,
            "{number}"
        );
    }
}
