//! Tests that exports and views state the corrected history.

use crate::testing::network::{Machine, profile};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm};
use base::convert::decode_base64;
use serde_json::{Value, json};

fn at(day: u8) -> Value {
    json!({ "time": format!("2026-01-{day:02}T08:00:00.000Z"), "zone": "+08:00" })
}

fn sign(firm: &Machine, kind: &str, body: Value) -> String {
    firm.sign(&format!("{kind}.1"), body, json!({}))
}

/// Signs a record about the shipment.
fn record(firm: &Machine, kind: &str, mut body: Value) -> String {
    body["shipment"] = json!(firm.subject("shipment", "S"));
    sign(firm, &format!("logistics.{kind}"), body)
}

/// A lot whose place and departure are corrected, and whose inspection and arrival are undone. Also returns the ids of
/// the departure and the arrival.
fn corrected_journey() -> (Machine, String, String) {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let lot = firm.subject("lot", "L");
    let from = place("Xi'an", "CNXIA");
    let to = place("Duisburg", "DEDUI");
    sign(
        &firm,
        "supply-chain.product-defined",
        json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87" }),
    );
    let made = json!({ "number": "L", "product": firm.subject("product", "P"), "quantity": pieces(50),
        "place": place("Ningbo", "CNNBO"), "at": at(1), "origin": "CN" });
    let made = sign(&firm, "supply-chain.lot-made", made);
    let inspected = sign(
        &firm,
        "supply-chain.inspected",
        json!({ "about": lot, "outcome": "passed", "at": at(2) }),
    );
    for correction in [
        json!({ "about": lot, "record": made, "reason": "incorrect-entry", "place": from, "note": "Typo" }),
        json!({ "about": lot, "record": inspected, "reason": "did-not-occur", "note": "Other lot" }),
    ] {
        sign(&firm, "supply-chain.corrected", correction);
    }
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": profile("Rhine Home", "DE", "buyer") }),
    );
    let plan = json!({ "number": "S", "consignor": { "party": firm.party },
        "consignee": { "partner": firm.subject("partner", "K") }, "legs": [{ "from": from, "to": to, "mode": "rail" }] });
    sign(&firm, "logistics.shipment-planned", plan);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(5) }] }]);
    record(
        &firm,
        "packed",
        json!({ "packages": packages, "place": from, "at": at(3) }),
    );
    let departed = record(&firm, "departed", json!({ "place": from, "at": at(4), "mode": "rail" }));
    record(
        &firm,
        "corrected",
        json!({ "record": departed, "reason": "incorrect-entry", "at": at(5), "note": "Typo" }),
    );
    let arrived = record(&firm, "arrived", json!({ "place": to, "at": at(20), "mode": "rail" }));
    record(
        &firm,
        "corrected",
        json!({ "record": arrived, "reason": "did-not-occur", "note": "Other train" }),
    );
    (firm, departed, arrived)
}

#[test]
fn epcis_export_states_the_corrected_history() {
    let (firm, departed, arrived) = corrected_journey();
    let export = |subject: Option<String>, record: Option<&str>| {
        firm.app()
            .call(json!({ "call": "export", "subject": subject, "record": record, "as": "epcis", "for": "full" }))
    };
    let events = |file: Value| -> Vec<String> {
        let bytes = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
        let document: Value = serde_json::from_slice(&bytes).unwrap();
        let line = |event: &Value| {
            let [step, time, place] = ["/bizStep", "/eventTime", "/readPoint/id"]
                .map(|member| event.pointer(member).and_then(Value::as_str).unwrap_or_default());
            format!("{step} {} {}", &time[5..10], place.rsplit(':').next().unwrap())
        };
        document["epcisBody"]["eventList"]
            .as_array()
            .unwrap()
            .iter()
            .map(line)
            .collect()
    };
    let expected = [
        "commissioning 01-01 CNXIA",
        "packing 01-03 CNXIA",
        "packing 01-03 CNXIA",
        "departing 01-05 CNXIA",
    ];
    for subject in [firm.subject("lot", "L"), firm.subject("shipment", "S")] {
        assert_eq!(events(export(Some(subject), None).unwrap()), expected);
    }
    assert_eq!(events(export(None, Some(&departed)).unwrap()), expected[3..]);
    assert_eq!(export(None, Some(&arrived)).unwrap_err()["code"], "export-no-events");
}

#[test]
fn custody_passes_at_the_corrected_time_of_delivery() {
    let (firm, ..) = corrected_journey();
    let to = place("Duisburg", "DEDUI");
    record(&firm, "arrived", json!({ "place": to, "at": at(21), "mode": "rail" }));
    let delivered = record(&firm, "delivered", json!({ "place": to, "at": at(22), "packages": 1 }));
    record(
        &firm,
        "corrected",
        json!({ "record": delivered, "reason": "incorrect-entry", "at": at(23), "note": "Typo" }),
    );
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", "S") }));
    assert_eq!(page["view"]["custody"][1]["at"], at(23));
}
