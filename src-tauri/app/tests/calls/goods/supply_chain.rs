//! Tests tracking goods by scanned label, in the trace graph and in an EPCIS export.

use crate::testing::trade::{TradeFixture, pieces, place};
use crate::testing::{call_error_code, call_ok};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use formats::gs1;
use serde_json::{Value, json};

const GTIN: &str = "09521000000018";
const SSCC: &str = "395210000000000019";

/// A manufacturer fixture with the product DV-100.
struct Manufacturer(TradeFixture);

impl Manufacturer {
    fn new() -> Self {
        let maker = Self(TradeFixture::new());
        for (number, gtin) in [("DV-100", Some(GTIN)), ("FAB", None)] {
            let mut body = json!({ "number": number, "name": { "en": number }, "unit": "H87", "net_grams": 10 });
            if let Some(gtin) = gtin {
                body["gtin"] = json!(gtin);
            }
            maker.submit("supply-chain.product-defined", body);
        }
        maker
    }

    fn subject(&self, subject_type: &str, number: &str) -> String {
        TradeFixture::subject(subject_type, &self.0.seller, number)
    }

    fn submit(&self, kind: &str, body: Value) {
        self.0.submit(&self.0.seller, kind, body, json!({}));
    }

    fn submit_event(&self, kind: &str, mut body: Value) {
        body["place"] = place("Changchun", "CNCGC");
        body["at"] = self.0.now();
        self.submit(kind, body);
    }

    fn make_lot(&self, product: &str, number: &str, count: i64) -> String {
        let product = self.subject("product", product);
        let body = json!({ "number": number, "product": product, "quantity": pieces(count), "origin": "CN" });
        self.submit_event("supply-chain.lot-made", body);
        self.subject("lot", number)
    }

    fn make_item(&self, lot: &str, serial: &str) -> String {
        let body = json!({ "serial": serial, "product": self.subject("product", "DV-100"), "gtin": GTIN, "lot": lot });
        self.submit_event("supply-chain.serial-made", body);
        format!("{}.{}", self.subject("item", "DV-100"), gs1::escape(serial))
    }

    fn recall(&self, about: &str) {
        let body = json!({ "about": [about], "hazard": "serious", "reason": { "en": "Dye" }, "instruction": { "en": "Return it" } });
        self.submit("supply-chain.recalled", body);
    }

    fn plan_shipment(&self, number: &str) -> String {
        let leg = json!({ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
        let body = json!({ "number": number, "consignor": { "party": self.0.seller }, "consignee": { "party": self.0.buyer }, "legs": [leg] });
        self.submit("logistics.shipment-planned", body);
        self.subject("shipment", number)
    }

    fn pack(&self, shipment: &str, mark: &str, goods: &str, count: i64) {
        let package =
            json!({ "mark": mark, "kind": "CT", "contents": [{ "subject": goods, "quantity": pieces(count) }] });
        self.submit_event(
            "logistics.packed",
            json!({ "shipment": shipment, "packages": [package] }),
        );
    }

    fn search(&self, text: &str) -> Value {
        self.0.app.workspace().unwrap().node.wait_for_views();
        call_ok(&self.0.app, json!({ "call": "search", "text": text, "limit": 10 }))
    }

    fn trace_edge(&self, around: &str, from: &str, to: &str) -> Value {
        let trace = call_ok(&self.0.app, json!({ "call": "trace", "subject": around }));
        let mut edges = trace["edges"].as_array().unwrap().iter();
        edges
            .find(|edge| edge["from"] == from && edge["to"] == to)
            .cloned()
            .unwrap_or_default()
    }
}

fn verify_code_call(code: &str) -> Value {
    json!({ "call": "verify-code", "code": code })
}

fn recall_count(reply: &Value) -> usize {
    reply["recalls"].as_array().map_or(0, Vec::len)
}

#[test]
fn scan_resolves_most_specific_subject_with_its_recalls() {
    let maker = Manufacturer::new();
    let product = maker.subject("product", "DV-100");
    let lot = maker.make_lot("DV-100", "L7", 50);
    let piece = maker.make_item(&lot, "SN5");
    let odd_piece = maker.make_item(&lot, "A/1=2");
    let unrecalled = maker.make_lot("DV-100", "2026/03", 50);
    let shipment = maker.plan_shipment("S-1");
    maker.pack(&shipment, SSCC, &lot, 20);
    maker.recall(&lot);
    for (scan, subject, recalled) in [
        ("(01)09521000000018(10)L7", &lot, 1),
        ("(10)L7(17)271231(01)09521000000018", &lot, 1),
        ("]C10109521000000018", &product, 0),
        ("0109521000000018", &product, 0),
        ("]E09521000000018", &product, 0),
        ("0109521000000018310300125010L7", &lot, 1),
        ("(02)09521000000018(37)20(10)L7", &lot, 1),
        ("010952100000001821SN5\u{1d}91EE06\u{1d}92abcd", &piece, 1),
        ("HTTPS://BRAND.EXAMPLE/01/09521000000018/21/SN5", &piece, 1),
        ("(01)09521000000018(21)A/1=2", &odd_piece, 1),
        ("https://id.gs1.org/01/09521000000018/10/2026%2F03", &unrecalled, 0),
        ("(00)395210000000000019(02)09521000000018(37)20(10)L7", &shipment, 1),
        ("(00)395210000000000026(02)09521000000018(37)20(10)L7", &lot, 1),
    ] {
        let found = maker.search(scan);
        assert_eq!(
            (&found["exact"], recall_count(&found)),
            (&json!(subject), recalled),
            "{scan}"
        );
        assert_eq!(found["rows"][0]["subject"], json!(subject), "{scan}");
        let verdict = call_ok(&maker.0.app, verify_code_call(scan));
        assert_eq!(
            (&verdict["about"], recall_count(&verdict)),
            (&json!(subject), recalled),
            "{scan}"
        );
    }
    assert_eq!(recall_count(&call_ok(&maker.0.app, verify_code_call("L7"))), 1);
}

#[test]
fn reports_unknown_lot_or_serial() {
    let maker = Manufacturer::new();
    maker.recall(&maker.make_lot("DV-100", "L7", 50));
    maker.make_lot("FAB", "OFFABRIC", 50);
    for (scan, code, number, recalled) in [
        ("(01)09521000000018(21)NEVERMADE", "unknown-serial", "NEVERMADE", 0),
        (
            "(01)09521000000018(10)L7(21)NEVERMADE",
            "unknown-serial",
            "NEVERMADE",
            1,
        ),
        ("010952100000001810L717271231", "unknown-lot", "L717271231", 0),
        ("(01)09521000000018(10)OFFABRIC", "unknown-lot", "OFFABRIC", 0),
    ] {
        let found = maker.search(scan);
        assert_eq!(
            (&found["exact"], recall_count(&found)),
            (&Value::Null, recalled),
            "{scan}"
        );
        assert_eq!(found["unknown"]["number"], number, "{scan}");
        assert_eq!(call_error_code(&maker.0.app, verify_code_call(scan)), code, "{scan}");
    }
    // The same lot number under another GTIN is another company's lot.
    let foreign = "(01)09521000000025(10)OFFABRIC";
    assert_eq!(maker.search(foreign)["exact"], Value::Null);
    assert_eq!(call_error_code(&maker.0.app, verify_code_call(foreign)), "unknown-code");
}

#[test]
fn each_trace_edge_has_its_own_quantity() {
    let maker = Manufacturer::new();
    let fabric = maker.make_lot("FAB", "F-1", 5_000);
    let output = |number: &str| json!({ "number": number, "product": maker.subject("product", "DV-100"), "quantity": pieces(1_000) });
    for (used, outputs) in [(2_100, vec![output("A"), output("B")]), (1_050, vec![output("C")])] {
        let inputs = json!([{ "lot": fabric, "quantity": pieces(used) }]);
        maker.submit_event(
            "supply-chain.processed",
            json!({ "inputs": inputs, "outputs": outputs }),
        );
    }
    let [a, b, c] = ["A", "B", "C"].map(|number| maker.subject("lot", number));
    let first = maker.plan_shipment("S-1");
    let second = maker.plan_shipment("S-2");
    maker.pack(&first, "1", &a, 600);
    maker.pack(&first, "2", &a, 400);
    maker.pack(&first, "3", &b, 700);
    maker.pack(&second, "1", &maker.make_item(&c, "SN1"), 1);
    maker.pack(&second, "2", &maker.make_item(&c, "SN2"), 1);
    for around in [&fabric, &first] {
        assert_eq!(maker.trace_edge(around, &a, &first)["quantity"], pieces(1_000));
        assert_eq!(maker.trace_edge(around, &b, &first)["quantity"], pieces(700));
        let split = maker.trace_edge(around, &fabric, &a);
        assert_eq!(split["quantity"], Value::Null);
        assert_eq!(split["shared"], json!({ "quantity": pieces(2_100), "lots": 2 }));
    }
    assert_eq!(maker.trace_edge(&fabric, &fabric, &c)["quantity"], pieces(1_050));
    assert_eq!(maker.trace_edge(&fabric, &c, &second)["quantity"], pieces(2));
    assert_eq!(maker.trace_edge(&fabric, &c, &first), Value::Null);
}

#[test]
fn epcis_export_links_lot_to_shipment_departure() {
    let maker = Manufacturer::new();
    let lot = maker.make_lot("DV-100", "2026/03", 50);
    let first = maker.plan_shipment("S-1");
    let second = maker.plan_shipment("S-2");
    for (shipment, mark) in [(&first, "箱一"), (&first, "箱二"), (&second, "箱一")] {
        maker.pack(shipment, mark, &lot, 10);
    }
    maker.submit_event("logistics.departed", json!({ "shipment": first, "mode": "rail" }));
    let export = call_ok(
        &maker.0.app,
        json!({ "call": "export", "subject": lot, "record": null, "as": "epcis", "for": "full" }),
    );
    let document: Value =
        serde_json::from_slice(&STANDARD.decode(export["content"].as_str().unwrap()).unwrap()).unwrap();
    let events = document["epcisBody"]["eventList"].as_array().unwrap();
    let parents = |pointer: &str, child: &Value| -> Vec<Value> {
        let holding = events.iter().filter(|event| event.pointer(pointer) == Some(child));
        holding.map(|event| event["parentID"].clone()).collect()
    };
    let class = json!("https://id.gs1.org/01/09521000000018/10/2026%2F03");
    let packages = parents("/childQuantityList/0/epcClass", &class);
    let shipments: Vec<Value> = packages
        .iter()
        .flat_map(|package| parents("/childEPCs/0", package))
        .collect();
    assert_eq!(
        shipments,
        [&first, &first, &second].map(|shipment| json!(format!("urn:sealroad:{shipment}")))
    );
    let departure = events.iter().find(|event| event["bizStep"] == "departing").unwrap();
    assert_eq!(departure["epcList"], json!([shipments[0]]));
}

#[test]
fn pdf_embeds_evidence_only_on_request() {
    let maker = Manufacturer::new();
    let shipment = maker.plan_shipment("S-1");
    maker.pack(&shipment, "1", &maker.make_lot("DV-100", "L7", 50), 10);
    let embeds = |call: &Value| {
        let file = STANDARD
            .decode(call_ok(&maker.0.app, call.clone())["content"].as_str().unwrap())
            .unwrap();
        file.windows(13).any(|window| window == b"EmbeddedFiles")
    };
    let mut call = json!({ "call": "paper", "paper": "packing-list", "subject": shipment, "language": "en" });
    assert!(!embeds(&call));
    call["evidence"] = json!(true);
    assert!(embeds(&call));
}
