//! Tests ordering listed goods by direct exchange while no validator is reachable.

use super::{LaneFixture, pending_of_kind, sign, wait_for_exchange_page, wait_until, wait_until_confirmed};
use crate::testing::trade::pieces;
use crate::testing::{call_ok, product_payload};
use app::App;
use ledger::Subject;
use serde_json::{Value, json};

const ORDERED_KIND: &str = "marketplace.ordered.1";
const ACCEPTED_KIND: &str = "marketplace.accepted.1";

/// Subject and status of the best search result for a number.
fn top_result(app: &App, number: &str) -> (Value, Value) {
    let found = call_ok(app, json!({ "call": "search", "text": number, "limit": 10 }));
    (found["rows"][0]["subject"].clone(), found["rows"][0]["status"].clone())
}

/// Home's action-required entries for a subject or for received offers.
fn required_actions(app: &App, subject: &Subject) -> Vec<[Value; 3]> {
    let home = call_ok(app, json!({ "call": "home" }));
    let now = home["now"].as_array().unwrap().iter();
    let relevant = now.filter(|entry| entry["code"] == "desk-offers" || entry["subject"] == json!(subject));
    relevant
        .map(|entry| [&entry["code"], &entry["values"]["kind"], &entry["row"]["number"]].map(Value::clone))
        .collect()
}

/// Lists a product of the seller's and waits until the other firm sees it.
fn list_product(lane: &LaneFixture) -> Subject {
    let seller = LaneFixture::party(&lane.seller);
    let goods = Subject::owned("product", &seller.parse().unwrap(), "P-1").unwrap();
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    let listed = json!({ "kind": "marketplace.listed.1", "body": { "product": goods, "page": page } });
    sign(&lane.seller, &[product_payload("P-1")]);
    sign(&lane.seller, &[listed]);
    // No record about it names the buyer.
    let open = json!({ "call": "open", "subject": goods });
    wait_until(&lane.carrier, &open, "what is on offer is known", |page| {
        page["view"].is_object()
    });
    goods
}

#[test]
fn quotation_in_parts_is_handed_over_offline_as_one_document() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let [seller, buyer] = [&lane.seller, &lane.carrier].map(LaneFixture::party);
    let own =
        |subject_type: &str, number: &str| Subject::owned(subject_type, &seller.parse().unwrap(), number).unwrap();
    let numbers: Vec<String> = (0..33).map(|line| format!("P-{line}")).collect();
    let products: Vec<Value> = numbers.iter().map(|number| product_payload(number)).collect();
    lane.stop_validator();
    sign(&lane.seller, &products);
    let line = |number: &String| json!({ "product": own("product", number), "quantity": pieces(20) });
    let lines: Value = numbers.iter().map(line).collect();
    let kind = "marketplace.quotation-issued.1";
    let until = "2099-01-01T00:00:00.000Z";
    let quotation = json!({ "kind": kind, "body": { "number": "Q-1", "buyer": { "party": buyer }, "lines": lines,
        "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg" }, "by": until }, "until": until } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": vec![100; 33] } });
    let review = call_ok(
        &lane.seller,
        json!({ "call": "review", "payloads": [quotation], "private": [prices] }),
    );
    call_ok(
        &lane.seller,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let page = wait_for_exchange_page(&lane.carrier, "the quotation is handed over", |page| {
        pending_of_kind(page, kind).len() == 1
    });
    assert_eq!(pending_of_kind(&page, kind)[0]["payload"], quotation);
    assert!(pending_of_kind(&page, "marketplace.part.1").is_empty());
    let page = call_ok(&lane.carrier, json!({ "call": "open", "subject": own("order", "Q-1") }));
    assert_eq!(page["view"]["lines"][32]["product"], lines[32]["product"]);
}

#[test]
fn order_of_listed_goods_is_agreed_offline() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let [seller, buyer] = [&lane.seller, &lane.carrier].map(LaneFixture::party);
    let goods = list_product(&lane);
    let wanted = |kind: &str, number: &str| {
        json!({ "kind": kind, "body": { "number": number, "seller": seller,
            "lines": [{ "product": goods, "quantity": { "value": 20, "unit": "H87", "scale": 0 } }],
            "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg", "locode": "DEDUI" }, "by": "2027-01-20T23:59:59.000Z" } } })
    };
    let [enquiry, order] =
        ["E-1", "O-1"].map(|number| Subject::owned("order", &buyer.parse().unwrap(), number).unwrap());
    sign(&lane.carrier, &[wanted("marketplace.enquired.1", "E-1")]);
    let orders = json!({ "call": "list", "table": "orders", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 9 });
    wait_until(&lane.seller, &orders, "the enquiry is confirmed", |page| {
        page["total"] == 1 && page["chips"]["pending"] == 0
    });
    lane.stop_validator();
    let declined = json!({ "kind": "marketplace.declined.1", "body": { "order": enquiry } });
    sign(&lane.seller, &[declined]);
    assert_eq!(top_result(&lane.seller, "E-1"), (json!(enquiry), json!("declined")));
    let offer = sign(&lane.carrier, &[wanted(ORDERED_KIND, "O-1")]).remove(0);
    wait_for_exchange_page(&lane.seller, "the order is handed over", |page| {
        pending_of_kind(page, ORDERED_KIND).len() == 1
    });
    // The order's page exists before any validator knows of it, and shows the pending action.
    let page = call_ok(&lane.seller, json!({ "call": "open", "subject": order }));
    assert_eq!(
        (&page["view"]["stage"], &page["row"]["status"], &page["owed"][0]["kind"]),
        (&json!("ordered"), &json!("ordered"), &json!("marketplace.accepted"))
    );
    assert_eq!(top_result(&lane.seller, "o-1"), (json!(order), json!("ordered")));
    let owed = ["answer-owed", "marketplace.accepted", "O-1"].map(|text| json!(text));
    assert_eq!(required_actions(&lane.seller, &order), [owed]);
    let page = call_ok(&lane.seller, json!({ "call": "desks" }));
    let line = pending_of_kind(&page, ORDERED_KIND)[0];
    assert_eq!(
        (&line["to_answer"], &line["subject"]["subject"]),
        (&json!(true), &json!(order))
    );
    let accepted = json!({ "kind": ACCEPTED_KIND, "body": { "order": order, "offer": offer } });
    let answer = sign(&lane.seller, &[accepted]).remove(0);
    for app in [&lane.seller, &lane.carrier] {
        wait_for_exchange_page(app, "both are agreed", |page| {
            let lines = [
                pending_of_kind(page, ORDERED_KIND),
                pending_of_kind(page, ACCEPTED_KIND),
            ]
            .concat();
            lines.len() == 2 && lines.iter().all(|line| line["progress"] == "agreed")
        });
        assert_eq!(top_result(app, "O-1"), (json!(order), json!("agreed")));
    }
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        wait_until_confirmed(app, &answer);
    }
}
