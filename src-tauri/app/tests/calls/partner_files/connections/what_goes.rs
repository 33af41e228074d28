//! What a connected partner gets, and what it does not.

use super::super::meeting::deliver;
use super::super::recalls::{case, recall};
use super::super::trade::void;
use super::*;

#[test]
fn order_shipment_receipt_invoice_and_recall_follow_and_then_all_is_quiet() {
    let pair = Pair::connected();
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &pair;
    let mut input = order_input(seller, "sale", "LAMP", 100);
    (input["number"], input["party"]) = (json!("SO-1"), json!({ "partner": to_buyer }));
    let review = seller.call(json!({ "call": "order-review", "input": input }));
    assert!(review.to_string().contains("consequence.goes-to-connected"));
    sign(seller, &review);
    let sale = json!(seller.subject("order", "SO-1"));
    let shipment = pair.ship("S-1", &sale, 100);
    assert_eq!(sync(seller)["waiting"], 2);
    assert_eq!(delivery(seller, &shipment), json!(["under-way"]));
    depart(seller, &shipment);
    pair.settle();
    assert_eq!(delivery(seller, &shipment), json!(["entered"]));
    let [purchase, inbound] = ["orders", "shipments"].map(|table| rows(buyer, table).remove(0));
    assert_eq!(inbound["status"], "under-way");

    receive(buyer, &purchase["subject"], &inbound["subject"], 100);
    pair.settle();
    assert_eq!(rows(seller, "orders")[0]["status"], "received");
    invoice(seller, &sale, to_buyer);
    pair.settle();
    assert_eq!(
        open(buyer, &purchase["subject"])["copies"][0]["invoices"][0]["total"],
        5_000
    );
    assert_eq!(
        delivery(seller, &json!(seller.subject("invoice", "I"))),
        json!(["entered"])
    );

    let id = recall_lot(seller, "L-1");
    pair.settle();
    assert_eq!(
        (delivery(seller, &id), rows(buyer, "lots")[0]["status"].take()),
        (json!(["entered"]), json!("recalled"))
    );
    let notice = buyer.call(json!({ "call": "recall-cases" }))[0].take();
    let scope = case(buyer, &notice["id"])["scope"].take();
    recall(
        buyer,
        json!({ "call": "recall-review", "scope": scope, "terms": notice["terms"], "notice": notice["id"] }),
    );
    pair.settle();
    assert_eq!(
        case(seller, &id)["holdings"]["customers"][0]["reported"]["in_stock"][0]["value"],
        100
    );

    assert_eq!([task_codes(seller), task_codes(buyer)], [json!([]), json!([])]);
    let heights = || [seller, buyer].map(|firm| firm.app().workspace().unwrap().height());
    let before = heights();
    store.take_writes();
    pair.settle();
    assert_eq!((heights(), store.take_writes()), (before, Vec::new()));
}

#[test]
fn changes_go_without_a_call_while_both_programs_run() {
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &Pair::connected();
    store.take_writes();
    sell(seller, "SO-1", to_buyer, 100);
    test_support::wait_until("the letter is posted", || !store.take_writes().is_empty());
    sync(buyer);
    listed(buyer, "orders", |page| page["total"] == 1);
}

#[test]
fn quotations_finished_business_and_that_of_others_stay() {
    let pair = Pair::apart();
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = &pair;
    let old = sell(seller, "SO-OLD", to_buyer, 10);
    let shipment = pair.ship("S-OLD", &old, 10);
    depart(seller, &shipment);
    deliver(seller, &shipment);
    sell(seller, "SO-OPEN", to_buyer, 20);
    pair.connect();
    sell(seller, "SO-OTHER", &partner(seller, "C", "Another customer", "FR"), 30);
    let mut input = order_input(seller, "quotation", "LAMP", 40);
    (input["party"], input["until"]) = (json!({ "partner": to_buyer }), json!("2099-01-01T00:00:00.000Z"));
    let review = seller.call(json!({ "call": "order-review", "input": input }));
    assert!(!review.to_string().contains("consequence.goes-to-connected"));
    sign(seller, &review);
    pair.settle();
    assert_eq!((rows(buyer, "orders").len(), rows(buyer, "shipments").len()), (1, 0));

    invoice(seller, &old, to_buyer);
    pair.settle();
    assert_eq!(rows(buyer, "orders").len(), 2, "a new invoice is no finished business");
}

#[test]
fn a_third_firm_is_named_only_after_a_person_has_sent_the_shipment() {
    let pair = Pair::connected();
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = &pair;
    let forwarder = firm("Silk Freight", "CN");
    let to_forwarder = partner(seller, "F", "Silk Freight", "CN");
    connect(seller, &to_forwarder, &forwarder);
    let all = [seller, &forwarder, buyer];
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let direct = json!({ "number": "DIRECT", "consignor": { "partner": partner(seller, "M", "Keqiao Mill", "CN") },
        "consignee": { "partner": to_buyer }, "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", direct, json!({}));
    let shipment = ship(seller, "S-1", to_buyer, &[("L-1", 5)]);
    settle(&all);
    assert_eq!(
        (rows(buyer, "shipments").len(), rows(&forwarder, "shipments").len()),
        (1, 0)
    );

    seller.call(json!({ "call": "partner-send", "about": shipment, "partner": to_forwarder }));
    settle(&all);
    let job = rows(&forwarder, "shipments")[0]["subject"].take();
    let departure = depart(&forwarder, &job);
    settle(&all);
    assert_eq!(rows(buyer, "shipments")[0]["status"], "under-way");

    void(&forwarder, &departure);
    for firm in [seller, buyer] {
        settle(&all);
        answer(firm, &tasks(firm)[0], None).unwrap();
    }
    settle(&all);
    for firm in all {
        assert!(rows(firm, "shipments").iter().all(|row| row["status"] != "under-way"));
        assert_eq!(task_codes(firm), json!([]));
    }
}

#[test]
fn a_status_that_was_taken_back_does_not_return_with_the_partners_answer() {
    let pair = Pair::connected();
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = &pair;
    let shipment = ship(seller, "S-1", to_buyer, &[("L-1", 5)]);
    let departure = depart(seller, &shipment);
    sync(seller);
    sync(buyer);
    void(seller, &departure);
    pair.settle();
    assert_eq!(
        (rows(seller, "shipments")[0]["status"].take(), task_codes(seller)),
        (json!("packed"), json!([]))
    );
}

#[test]
fn a_shipment_for_another_customer_is_withdrawn_without_naming_it() {
    let pair = Pair::connected();
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = &pair;
    let shipment = json!(plan(seller, "S-1", to_buyer, None));
    pair.settle();
    let mut body = open(seller, &shipment)["amendment"]["body"].take();
    body["details"]["consignee"] = json!({ "partner": partner(seller, "C", "Another customer", "FR") });
    seller.sign("logistics.shipment-amended.1", body, json!({}));
    amend(seller, &shipment, "carrier", "COSCO");
    pair.settle();
    assert_eq!(task_codes(buyer), json!(["partner-mail-withdrawn"]));
    assert_eq!(partners(buyer).len(), 1);
    assert_eq!(
        open(buyer, &rows(buyer, "shipments")[0]["subject"])["view"]["plan"]["carrier"],
        Value::Null
    );
}

#[test]
fn an_order_that_both_have_typed_is_asked_about_and_stays_one() {
    let pair = Pair::apart();
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = &pair;
    product(buyer, "LAMP", "Lamp");
    let purchase = order(buyer, "purchase", &partner(buyer, "S", "Ningbo Lamps", "CN"), "LAMP");
    let sale = sell(seller, "SO-1", to_buyer, 100);
    pair.connect();
    let shipment = pair.ship("S-1", &sale, 100);
    pair.settle();
    assert_eq!(
        [delivery(seller, &sale), delivery(seller, &shipment)],
        [json!(["waiting"]), json!(["waiting"])]
    );
    let question = tasks(buyer)
        .into_iter()
        .find(|entry| entry["values"]["orders"].is_string())
        .unwrap();
    assert_eq!(
        answer(buyer, &question, None).unwrap_err()["code"],
        "connections.which-order"
    );
    answer(buyer, &question, Some("O-1")).unwrap();
    pair.settle();
    for firm in [seller, buyer] {
        assert_eq!((rows(firm, "orders").len(), task_codes(firm)), (1, json!([])));
    }
    assert_eq!(open(buyer, &purchase)["view"]["shipments"].as_array().unwrap().len(), 1);
}

#[test]
fn naming_an_order_as_the_same_changes_no_terms_and_an_ignored_version_stays_in_sight() {
    let pair = Pair::apart();
    let seller = &pair.seller;
    let buyer = &pair.buyer;
    product(buyer, "LAMP", "Lamp");
    let purchase = order(buyer, "purchase", &partner(buyer, "S", "Ningbo Lamps", "CN"), "LAMP");
    let mut input = order_input(seller, "sale", "LAMP", 100);
    (input["number"], input["party"]) = (json!("SO-1"), json!({ "partner": pair.to_buyer }));
    input["currency"] = json!("EUR");
    sign(seller, &seller.call(json!({ "call": "order-review", "input": input })));
    pair.connect();
    pair.settle();
    let currency = || buyer.call(json!({ "call": "order-sheet", "order": purchase }))["currency"].take();
    answer(buyer, &tasks(buyer)[0], Some("O-1")).unwrap();
    assert_eq!(
        (currency(), task_codes(buyer)),
        (json!("USD"), json!(["partner-mail-change"]))
    );
    let question = tasks(buyer).remove(0);
    let report: Value = serde_json::from_str(question["values"]["report"].as_str().unwrap()).unwrap();
    let versions = &report["entries"][0]["versions"];
    assert_eq!([0, 1].map(|at| &versions[at]["total"]["currency"]), ["USD", "EUR"]);

    buyer.call(json!({ "call": "partner-mail-answer", "id": question["values"]["id"], "accept": false }));
    pair.settle();
    assert!(task_codes(seller).to_string().contains("letter-ignored"));
    let differs = || buyer.call(json!({ "call": "partner-deliveries", "about": purchase }))[0]["differs"].take();
    assert_eq!((task_codes(buyer), differs()), (json!([]), json!(true)));
    let home = buyer.call(json!({ "call": "home" }));
    assert!(home["waiting"].to_string().contains("partner-mail-ignored"));

    answer(buyer, &question, None).unwrap();
    pair.settle();
    assert_eq!((currency(), differs()), (json!("EUR"), json!(false)));
    assert_eq!((task_codes(seller), rows(seller, "orders").len()), (json!([]), 1));
}
