//! Tests that a large order is entered, reviewed and read as one document, alone and between firms.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, product_payload, test_profile};
use serde_json::{Value, json};

/// Defines `count` products and returns an order line for each.
fn define_products(seller: &Machine, count: usize) -> Value {
    let numbers = || (0..count).map(|line| format!("P-{line}"));
    let payloads: Vec<Value> = numbers().map(|number| product_payload(&number)).collect();
    let review = seller.call(json!({ "call": "review", "payloads": payloads }));
    seller.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    numbers()
        .map(|number| json!({ "product": seller.subject("product", &number), "quantity": pieces(10) }))
        .collect()
}

fn delivery() -> Value {
    json!({ "incoterm": "FCA", "place": place("Changchun", "CNCGC"), "by": "2099-01-20T23:59:59.000Z" })
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

#[test]
fn order_of_500_lines_is_one_document() {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let lines = define_products(&firm, 500);
    let customer = json!({ "number": "C-1", "profile": test_profile() });
    firm.sign("parties.partner-named.1", customer, json!({}));
    let payload = json!({ "kind": "marketplace.order-entered.1", "body": { "number": "SO-1", "lines": lines,
        "buyer": { "partner": firm.subject("partner", "C-1") }, "seller": { "party": firm.party },
        "delivery": delivery() } });
    let private = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": vec![1_000; 500] } });
    let problems = |change: &dyn Fn(&mut Value)| {
        let mut payload = payload.clone();
        change(&mut payload["body"]["lines"]);
        let checked = firm.call(json!({ "call": "check", "payload": payload, "private": private }));
        let problems = checked["problems"].as_array().unwrap().iter();
        json!(problems.map(|one| [&one["code"], &one["field"]]).collect::<Vec<_>>())
    };
    assert_eq!(
        problems(&|lines| lines[433]["quantity"]["unit"] = json!("KGM")),
        json!([["marketplace.unit-differs", "lines.433.quantity"]])
    );
    assert_eq!(
        problems(&|lines| lines[499] = lines[0].clone()),
        json!([["marketplace.line-twice", "lines.499.product"]])
    );
    assert_eq!(
        problems(&|all| all.as_array_mut().unwrap().push(lines[0].clone())),
        json!([["shared.list-length", "lines"]])
    );

    let review = firm.call(json!({ "call": "review", "payloads": [payload], "private": [private] }));
    let [record] = review["records"].as_array().unwrap().as_slice() else {
        panic!("not one document")
    };
    assert!(record["payload"] == payload && record["private"]["fields"] == private);
    assert_eq!(record["text"].as_str().unwrap().lines().count(), 17);
    let signed = firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let order = firm.subject("order", "SO-1");
    let page = firm.call(open(&order));
    assert_eq!(signed["records"], json!([[page["timeline"][0]["id"], "confirmed"]]));
    assert!(page["timeline"][0]["payload"] == payload);
    assert_eq!(page["view"]["lines"][499]["product"], lines[499]["product"]);
    assert_eq!(page["row"]["name"]["en"], "Thing (+499)");
    let evidence = firm.call(json!({ "call": "export", "subject": order, "as": "evidence", "for": "full" }));
    let groups = evidence["disclosure"]["groups"].to_string();
    assert!(groups.contains("P-0"), "{groups}");
}

#[test]
fn only_its_sides_read_a_large_order_in_an_alliance() {
    let network = TestNetwork::new(1);
    let [seller, buyer, other] = ["Jilin", "Wien", "Graz"].map(|name| network.join(name, "AT", "buyer"));
    let lines = define_products(&seller, 40);
    seller.wait_until_sent();
    let ordered = json!({ "number": "PO-1", "seller": seller.party, "lines": lines, "delivery": delivery() });
    let offer = buyer.sign("marketplace.ordered.1", ordered, json!({}));
    let order = buyer.subject("order", "PO-1");
    let contract = buyer.subject("contract", "K-1");
    let last = &lines[39]["product"];
    seller.wait_until(&open(&order), "all lines", |page| {
        page["view"]["lines"][39]["product"] == *last
    });
    seller.sign(
        "marketplace.accepted.1",
        json!({ "order": order, "offer": offer }),
        json!({}),
    );
    // The products are not listed; the acceptance opens them.
    buyer.wait_until(&open(last.as_str().unwrap()), "a product", |page| {
        page["view"].is_object()
    });

    let clause = json!({ "when": { "rejected": {} }, "owes": { "in-proportion": { "times": 10_000, "cap": 10_000 } } });
    let offered = json!({ "number": "K-1", "order": order, "buyer": buyer.party, "seller": seller.party, "lines": lines,
        "incoterm": "FCA", "place": delivery()["place"], "by": delivery()["by"], "clauses": [clause],
        "dispute_days": 10, "law": "AT", "forum": "VIAC" });
    buyer.sign("contracts.offered.1", offered, json!({}));
    seller.wait_until(&open(&contract), "the contract's lines", |page| {
        page["timeline"][0]["payload"]["body"]["lines"] == lines
    });
    seller.sign(
        "contracts.accepted.1",
        json!({ "contract": contract, "order": order }),
        json!({}),
    );
    seller.wait_until_sent();
    let plan = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "orders": [order], "cargo": { "description": "Things", "packages": 1 },
        "legs": [{ "from": delivery()["place"], "to": place("Wien", "ATVIE"), "mode": "rail" }] });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let shipment = seller.subject("shipment", "S-1");
    let now = seller.app().workspace().unwrap().clock.now();
    let at = json!({ "time": now, "zone": "+08:00" });
    let departed = json!({ "shipment": shipment, "place": delivery()["place"], "at": at, "mode": "rail" });
    seller.sign("logistics.departed.1", departed, json!({}));
    buyer.wait_until(&open(&order), "the goods", |page| {
        page["view"]["shipments"][0]["arrived"].is_string()
    });
    let counted = json!([{ "product": last, "received": pieces(10), "rejected": pieces(4) }]);
    let received = json!({ "order": order, "shipment": shipment, "lines": counted, "at": at });
    buyer.sign("marketplace.received.1", received, json!({}));
    seller.wait_until(&open(&order), "the receipt", |page| {
        let mut entries = page["timeline"].as_array().unwrap().iter();
        page["view"]["lines"][39]["rejected"]["value"] == 4
            && entries.any(|entry| entry["payload"]["body"]["lines"] == counted)
    });
    seller.wait_until(&open(&contract), "the penalty", |page| {
        page["view"]["clauses"][0]["now"]["outcome"]["share"] == 100
    });
    let export = json!({ "call": "export", "subject": order, "record": null, "as": "evidence", "for": buyer.party });
    seller.wait_until(&export, "evidence for the buyer", |file| {
        file["disclosure"]["groups"].to_string().contains("P-0")
    });

    let state = buyer.state(&order);
    let part = state.links().into_iter().find(systems::parts::is_part).unwrap();
    let outsider = other.app().workspace().unwrap();
    outsider.request_subjects(vec![part.clone()]).unwrap();
    other.wait_until(&json!({ "call": "session" }), "the part is withheld", |_| {
        outsider.node.is_withheld(&part).unwrap()
    });
    assert!(outsider.confirmed_state(&part).unwrap().is_none());
}
