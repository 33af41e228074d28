//! Tests evidence for an audience from end to end: a buyer's desktop that may not read the seller's lots, and a seller
//! that exports and prints with and without validators.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, list_table};
use serde_json::{Value, json};
use systems::projection::DisclosedGoods;

const GTIN: &str = "09521000000018";

fn sign_event(firm: &Machine, kind: &str, mut body: Value) {
    let now = firm.app().workspace().unwrap().clock.now().to_string();
    body["at"] = json!({ "time": now, "zone": "+08:00" });
    body["place"] = match kind {
        "logistics.arrived.1" | "logistics.delivered.1" => place("Duisburg", "DEDUI"),
        _ => place("Ningbo", "CNNBO"),
    };
    firm.sign(kind, body, json!({}));
}

/// Lamps `L-1`, with the piece `SN1`, are made from the wire `WIRE-77`; lamps `L-2` have no inputs.
fn make_lamps(seller: &Machine) {
    let lamp = seller.subject("product", "LAMP");
    let wire = seller.subject("product", "W");
    for body in [
        json!({ "number": "LAMP", "name": { "en": "Desk lamp" }, "unit": "H87", "net_grams": 900, "hs": "940521", "gtin": GTIN }),
        json!({ "number": "W", "name": { "en": "Copper wire" }, "unit": "H87", "net_grams": 900, "hs": "854449" }),
    ] {
        seller.sign("supply-chain.product-defined.1", body, json!({}));
    }
    for (number, product) in [("WIRE-77", &wire), ("L-2", &lamp)] {
        let made = json!({ "number": number, "product": product, "quantity": pieces(500), "origin": "CN" });
        sign_event(seller, "supply-chain.lot-made.1", made);
    }
    let processed = json!({ "inputs": [{ "lot": seller.subject("lot", "WIRE-77"), "quantity": pieces(400) }],
        "outputs": [{ "number": "L-1", "product": lamp, "quantity": pieces(400) }] });
    sign_event(seller, "supply-chain.processed.1", processed);
    let serial = json!({ "serial": "SN1", "product": lamp, "gtin": GTIN, "lot": seller.subject("lot", "L-1") });
    sign_event(seller, "supply-chain.serial-made.1", serial);
}

fn ship(seller: &Machine, number: &str, consignee: &str, contents: &[(&String, i64)]) -> String {
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let plan = json!({ "number": number, "consignor": { "party": seller.party }, "consignee": { "party": consignee },
        "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let shipment = seller.subject("shipment", number);
    let content = |(goods, count): &(&String, i64)| json!({ "subject": goods, "quantity": pieces(*count) });
    let package = json!({ "mark": number, "kind": "CT", "contents": Vec::from_iter(contents.iter().map(content)) });
    let packed = json!({ "shipment": shipment, "packages": [package] });
    sign_event(seller, "logistics.packed.1", packed);
    shipment
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn search(text: &str) -> Value {
    json!({ "call": "search", "text": text, "limit": 5 })
}

fn impact(goods: &str) -> Value {
    json!({ "call": "recall-impact", "scope": { "subjects": [goods] } })
}

/// The holder, shipment, quantity and serials of each line of an impact that has a shipment.
fn shipped(impact: &Value) -> Vec<Value> {
    let mut found = Vec::new();
    for holder in impact["holders"].as_array().unwrap() {
        let lines = holder["lines"].as_array().unwrap().iter();
        for line in lines.filter(|line| line["shipment"].is_object()) {
            let name = &holder["name"]["en"];
            let number = &line["shipment"]["number"];
            found.push(json!([name, number, line["quantity"]["value"], line["serials"]]));
        }
    }
    found
}

/// A recall names all customers, also those of a packing that no validator has confirmed.
fn assert_recall_names_customers(seller: &Machine, buyer: &str, [wire, plain]: [&String; 2]) {
    let expected = [
        json!(["Operator 1", "S-RIVAL", 300, []]),
        json!(["Rheinlicht", "S-1", 11, ["SN1"]]),
    ];
    assert_eq!(shipped(&seller.call(impact(wire))), expected);
    ship(seller, "S-3", buyer, &[(plain, 7)]);
    let found = seller.call(impact(plain));
    let expected = [json!(["Rheinlicht", "S-2", 5, []]), json!(["Rheinlicht", "S-3", 7, []])];
    assert_eq!(shipped(&found), expected, "{found:#}");
    assert_eq!(
        json!([found["lots"][0]["stock"], found["unconfirmed"]]),
        json!([pieces(488), true])
    );
}

fn watched(home: &Value) -> Vec<&str> {
    let entries = home["watch"].as_array().unwrap().iter();
    entries.map(|entry| entry["code"].as_str().unwrap()).collect()
}

fn numbers(firm: &Machine, table: &str, chip: &str) -> Vec<Value> {
    let page = list_table(firm.app(), table, chip);
    let rows = page["rows"].as_array().unwrap().iter();
    rows.map(|row| row["number"].clone()).collect()
}

fn assert_goods_are_shown(buyer: &Machine, [lot, item, shipment]: [&String; 3]) {
    let page = buyer.wait_until(&open(lot), "the lot is disclosed", |page| {
        page["view"]["current"] == true
    });
    assert_eq!(page["view"]["type"], "disclosed");
    assert_eq!(page["view"]["maker"]["en"], "Minghui");
    assert_eq!(page["view"]["facts"]["materials"][0]["name"]["en"], "Copper wire");
    assert_eq!(
        (&page["row"]["status"], &page["row"]["quantity"]),
        (&json!("ok"), &Value::Null)
    );
    for secret in ["WIRE-77", "S-RIVAL"] {
        assert!(!page.to_string().contains(secret), "{secret}: {page:#}");
    }
    assert_eq!(buyer.call(open(shipment))["names"][lot]["name"]["en"], "Desk lamp");
    for (label, subject) in [("(10)L-1", lot), ("(21)SN1", item)] {
        buyer.wait_until(&search(&format!("(01){GTIN}{label}")), label, |found| {
            found["exact"] == *subject
        });
    }
    let trace = buyer.call(json!({ "call": "trace", "subject": lot }));
    let edges = trace["edges"].as_array().unwrap();
    assert_eq!((edges.len(), &edges[0]["to"]), (1, &json!(shipment)), "{trace:#}");
    assert_eq!(edges[0]["quantity"], pieces(11));
    let made = &trace["nodes"][0];
    assert_eq!(
        json!([made["firm"]["name"]["en"], made["country"]]),
        json!(["Minghui", "CN"])
    );
    buyer.wait_until(&impact(lot), "a recall finds our goods alone", |found| {
        shipped(found) == [json!(["Rheinlicht", "S-1", 11, ["SN1"]])]
    });
    let draft = json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" });
    buyer.wait_until(&draft, "the declaration has the goods", |draft| {
        let lines = &draft["body"]["declaration"]["lines"];
        lines[0]["origin"] == "CN" && lines[0]["quantity"] == pieces(11)
    });
}

fn assert_hidden_recall_is_shown(buyer: &Machine, [lot, item, shipment]: [&String; 3]) {
    let home = json!({ "call": "home" });
    buyer.wait_until(&home, "Home warns", |home| watched(home).contains(&"recall-hidden"));
    assert_eq!(numbers(buyer, "lots", "recalled"), ["L-1"]);
    for subject in [lot, item, shipment] {
        let page = buyer.wait_until(&open(subject), "it is recalled", |page| page["row"]["recalled"] == true);
        let recalls = page["inherited_recalls"].as_array().unwrap();
        assert_eq!(recalls.len(), 1, "{page:#}");
        assert_eq!(
            (&recalls[0][0], &recalls[0][1]["hazard"]),
            (&json!(lot), &json!("serious"))
        );
        assert!(recalls[0][1]["reason"]["en"].as_str().unwrap().contains("Copper wire"));
        assert!(!page.to_string().contains("WIRE-77"), "{page:#}");
    }
    assert_eq!(numbers(buyer, "shipments", "recalled"), ["S-1"]);
    assert_eq!(buyer.call(search(item))["recalls"].as_array().unwrap().len(), 1);
}

/// Goods whose disclosure could not be renewed are not shown as free of recalls, nor is their shipment.
fn assert_outdated_goods_are_unknown(buyer: &Machine, lot: &str, shipment: &str) {
    buyer.wait_until(&open(lot), "the lot is disclosed", |page| page["row"]["status"] == "ok");
    let node = &buyer.app().workspace().unwrap().node;
    let stored = || node.disclosed_goods(&lot.parse().unwrap()).unwrap().unwrap();
    // Soon after the start the refresher adopts the stored disclosures once, which can replace the outdated one.
    for _ in 0..5 {
        let outdated = DisclosedGoods {
            current: false,
            ..stored()
        };
        node.set_disclosed(&[outdated], &[]).unwrap();
        let unknown_lots = numbers(buyer, "lots", "recall-unknown");
        let page = buyer.call(open(shipment));
        let recalled_shipments = numbers(buyer, "shipments", "recalled");
        let home = buyer.call(json!({ "call": "home" }));
        if stored().current {
            continue;
        }
        assert_eq!(unknown_lots, ["L-2"]);
        assert_eq!(page["row"]["recall_unknown"], true);
        assert_eq!(recalled_shipments, ["S-1"]);
        assert!(watched(&home).contains(&"recall-unknown"));
        return;
    }
    panic!("the disclosure keeps being renewed without a validator");
}

/// A listing's claim is judged from the disclosure of the lot that it cites.
fn assert_claim_rests_on_disclosure(seller: &Machine, buyer: &Machine) {
    let product = seller.subject("product", "LAMP");
    let made = json!({ "number": "L-9", "product": product, "quantity": pieces(9), "origin": "VN" });
    sign_event(seller, "supply-chain.lot-made.1", made);
    let claim =
        json!({ "about": "origin", "text": { "en": "Made in Vietnam" }, "evidence": seller.subject("lot", "L-9") });
    let page = json!({ "materials": [], "pictures": [], "identifiers": {}, "origin": "VN", "claims": [claim] });
    seller.sign(
        "marketplace.listed.1",
        json!({ "product": product, "page": page }),
        json!({}),
    );
    buyer.wait_until(
        &open(&seller.subject("listing", "LAMP")),
        "the claim is judged",
        |page| page["view"]["claims"][0]["standing"] == "own-word",
    );
}

/// The number and quantity of the lots that *Goods* lists.
fn wait_for_stock(firm: &Machine, by: Option<&str>, expected: &Value) {
    let list = json!({ "call": "list", "table": "lots", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 2, "by": by, "our_stock": true });
    firm.wait_until(&list, "our stock", |page| {
        let rows = page["rows"].as_array().unwrap().iter();
        rows.map(|row| json!([row["number"], row["quantity"]["value"]]))
            .collect::<Value>()
            == *expected
    });
}

#[test]
fn goods_list_what_was_received_and_no_stock_of_others() {
    let network = TestNetwork::new(1);
    let seller = network.join("Minghui", "CN", "exporter");
    let member = network.join("Rheinlicht", "DE", "buyer");
    make_lamps(&seller);
    let lot = seller.subject("lot", "L-1");
    for (number, buyer, count) in [("S-1", &member, 10), ("S-2", &network.validators[0], 150)] {
        let shipment = ship(&seller, number, &buyer.party, &[(&lot, count)]);
        for kind in ["logistics.departed.1", "logistics.arrived.1"] {
            sign_event(&seller, kind, json!({ "shipment": shipment, "mode": "rail" }));
        }
        wait_for_stock(buyer, Some(&buyer.party), &json!([]));
        sign_event(
            &seller,
            "logistics.delivered.1",
            json!({ "shipment": shipment, "packages": 1 }),
        );
        wait_for_stock(buyer, Some(&buyer.party), &json!([["L-1", count]]));
    }
    wait_for_stock(&network.validators[0], None, &json!([["L-1", 150]]));
    let shade = json!({ "number": "SHADE", "name": { "en": "Shade" }, "unit": "H87" });
    member.sign("supply-chain.product-defined.1", shade, json!({}));
    let made = json!({ "number": "M-1", "product": member.subject("product", "SHADE"), "quantity": pieces(4), "origin": "DE" });
    sign_event(&member, "supply-chain.lot-made.1", made);
    wait_for_stock(&member, Some(&member.party), &json!([["L-1", 10], ["M-1", 4]]));
    let list = json!({ "call": "list", "table": "lots", "text": "", "chip": "all", "sort": "quantity",
        "descending": true, "offset": 1, "limit": 1, "by": member.party, "our_stock": true });
    assert_eq!(member.call(list)["rows"][0]["number"], "M-1");
    assert_eq!(
        network.validators[0].call(open(&lot))["received"],
        json!({ "shipment": seller.subject("shipment", "S-2"), "left": pieces(150) })
    );
}

fn packing_list(seller: &Machine, shipment: &str) -> Value {
    seller.call(
        json!({ "call": "paper", "paper": "packing-list", "subject": shipment, "language": "en", "evidence": true }),
    )
}

#[test]
fn buyer_sees_withheld_goods_and_hidden_recall_and_seller_prints_offline() {
    let mut network = TestNetwork::new(1);
    let seller = network.join("Minghui", "CN", "exporter");
    let mut buyer = network.join("Rheinlicht", "DE", "buyer");
    make_lamps(&seller);
    let [lot, plain, wire] = ["L-1", "L-2", "WIRE-77"].map(|number| seller.subject("lot", number));
    let item = format!("{}.SN1", seller.subject("item", "LAMP"));
    let first = ship(&seller, "S-1", &buyer.party, &[(&lot, 10), (&item, 1)]);
    let second = ship(&seller, "S-2", &buyer.party, &[(&plain, 5)]);
    let rivals = ship(&seller, "S-RIVAL", &network.validators[0].party, &[(&lot, 300)]);
    seller.wait_until_sent();
    assert_goods_are_shown(&buyer, [&lot, &item, &first]);
    assert_claim_rests_on_disclosure(&seller, &buyer);
    for shipment in [&first, &second] {
        assert_eq!(packing_list(&seller, shipment)["addressee"]["en"], "Rheinlicht");
    }
    // A validator holds every record, and is still shown only its own part.
    network.validators[0].wait_until(&impact(&wire), "the validator's own goods", |found| {
        shipped(found) == [json!(["Operator 1", "S-RIVAL", 300, []])]
    });
    let recall = json!({ "about": [wire], "hazard": "serious", "reason": { "en": "WIRE-77 melts" },
        "instruction": { "en": "Return it" } });
    seller.sign("supply-chain.recalled.1", recall, json!({}));
    seller.wait_until_sent();
    assert_hidden_recall_is_shown(&buyer, [&lot, &item, &first]);
    let verdict = buyer.call(json!({ "call": "verify-code", "code": format!("(01){GTIN}(21)SN1") }));
    assert_eq!(verdict["report"]["verdict"], "accepted");
    assert_eq!(
        (verdict["recalls"].as_array().unwrap().len(), &verdict["maker"]["en"]),
        (1, &json!("Minghui"))
    );
    buyer.wait_until(&open(&plain), "the lot is disclosed", |page| {
        page["view"]["current"] == true
    });

    network.validators[0].stop();
    // The stored evidence of the first shipment lacks the recall, and there is none of the third.
    for (shipment, omitted) in [(&second, Value::Null), (&first, json!(true)), (&rivals, json!(true))] {
        let printed = packing_list(&seller, shipment);
        assert_eq!(printed["evidence_omitted"], omitted, "{shipment}");
        assert_eq!(printed["addressee"].is_null(), omitted == true, "{shipment}");
    }
    let export = json!({ "call": "export", "subject": lot, "as": "evidence", "for": "public" });
    assert_eq!(call_error_code(seller.app(), export), "export-unreachable");
    assert_recall_names_customers(&seller, &buyer.party, [&wire, &plain]);
    buyer.stop();
    std::fs::remove_file(buyer.folder.0.join("views.db")).unwrap();
    buyer.start();
    assert_hidden_recall_is_shown(&buyer, [&lot, &item, &first]);
    assert_outdated_goods_are_unknown(&buyer, &plain, &second);
}
