//! Count, goods receipt and proof of delivery agree on what arrived.

use super::*;

fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} in {text}");
    }
}

#[test]
fn a_count_does_not_deliver_the_container_that_is_at_sea() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    trade.depart(0);
    trade.report(0, &[(FIRST, "Discharged", "Rotterdam", "MOON 1W", -2)]);
    let forwarder = &trade.forwarders[0];
    count(forwarder, 6);
    let job = page(forwarder);
    assert_ne!(job["view"]["stage"], "delivered");
    assert_eq!(job["view"]["exceptions"], json!([]));

    trade.report(0, &[(SECOND, "Discharged", "Rotterdam", "MOON 1W", -1)]);
    count(forwarder, 3);
    assert_eq!(page(forwarder)["view"]["stage"], "delivered");
    assert_has(
        &paper(forwarder, "proof-of-delivery"),
        &["Packages received\n9", "Packages missing: 1"],
    );
}

#[test]
fn damage_at_the_buyers_risk_blocks_the_goods_and_leaves_the_order_fulfilled() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        trade.deliver(0);
        let buyer = &trade.buyer;
        let order = rows(buyer, "orders")[0]["subject"].take();
        let product = open(buyer, &order)["view"]["lines"][0]["product"].take();
        let lines = json!([{ "product": product, "received": pieces(100), "rejected": pieces(12) }]);
        let input = json!({ "order": order, "lines": lines, "transit_damage": true, "note": "Soaked" });
        sign(
            buyer,
            &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
        );
        let line = |firm: &Machine, order: &Value| open(firm, order)["view"]["lines"][0].take();
        trade.until("the receipt", || {
            line(&trade.seller, &trade.order)["received"]["value"] == 100
        });
        assert_eq!(line(&trade.seller, &trade.order)["rejected"]["value"], 0, "{tie:?}");
        assert!(!home_codes(&trade.seller).contains(&"order-not-accepted".to_owned()));
        let draft =
            buyer.call(json!({ "call": "goods-receipt-draft", "order": order, "shipment": shipments(buyer)[0] }));
        assert_eq!(draft["lines"][0]["rejected"]["value"], 12, "{draft}");
        assert_eq!(draft["differences"], json!([]));
        assert_has(
            &paper(buyer, "proof-of-delivery"),
            &["Battery: 12 damaged or rejected", "Soaked"],
        );
    }
}

#[test]
fn a_goods_receipt_of_everything_is_doubted_after_a_short_count() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        trade.deliver(0);
        let buyer = &trade.buyer;
        count(buyer, 9);
        let order = rows(buyer, "orders")[0]["subject"].take();
        let product = open(buyer, &order)["view"]["lines"][0]["product"].take();
        let draft = buyer.call(json!({ "call": "goods-receipt-draft", "order": order }));
        assert_eq!(draft["lines"][0]["received"], pieces(0), "{tie:?}");
        assert_eq!(draft["lines"][0]["expected"], pieces(100), "{tie:?}");
        for unexplained in [100, 0] {
            let lines = json!([{ "product": product, "received": pieces(unexplained) }]);
            let request = json!({ "call": "review-goods-receipt", "input": { "order": order, "lines": lines } });
            assert_eq!(buyer.app().call(request).unwrap_err()["code"], "purchase.counted-short");
        }
        for (received, is_doubted) in [(100, true), (90, false)] {
            let lines = json!([{ "product": product, "received": pieces(received) }]);
            let input =
                json!({ "order": order, "shipment": shipments(buyer)[0], "lines": lines, "despite_count": is_doubted });
            let review = buyer.call(json!({ "call": "review-goods-receipt", "input": input }));
            let has_doubt = review.to_string().contains("consequence.purchase-counted-short");
            assert_eq!(has_doubt, is_doubted, "{tie:?} {received}");
        }
    }
}

#[test]
fn the_proof_of_a_typed_purchase_names_its_goods_and_what_was_missing() {
    let buyer = firm("Rhein Import", "DE");
    product(&buyer, "LAMP", "Desk lamp");
    let mut input = order_input(&buyer, "purchase", "LAMP", 1_200);
    input["number"] = json!("PO-1");
    input["party"] = json!({ "partner": partner(&buyer, "S", "Ningbo Lamps", "CN") });
    sign(&buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
    let lines =
        json!([{ "product": buyer.subject("product", "LAMP"), "received": pieces(1_198), "rejected": pieces(1) }]);
    let input = json!({ "order": buyer.subject("order", "PO-1"), "lines": lines, "origin": "CN", "note": "Dented" });
    sign(
        &buyer,
        &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
    );
    let parts = [
        "Desk lamp: 1198 received of 1200 on order",
        "Desk lamp: 1 damaged or rejected",
        "Dented",
    ];
    assert_has(&paper(&buyer, "proof-of-delivery"), &parts);
}

#[test]
fn a_count_does_not_deliver_the_container_that_customs_hold() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    trade.depart(0);
    trade.report(
        0,
        &[FIRST, SECOND].map(|container| (container, "Discharged", "Rotterdam", "MOON 1W", -3)),
    );
    trade.report(0, &[(SECOND, "Customs hold", "Rotterdam", "", -2)]);
    let buyer = &trade.buyer;
    trade.until("the hold", || {
        page(buyer)["row"]["transport"]["working"]["is_held"] == true
    });
    count(buyer, 6);
    assert_ne!(page(buyer)["view"]["stage"], "delivered");
    trade.report(0, &[(SECOND, "Customs released", "Rotterdam", "", -1)]);
    trade.until("the release", || {
        page(buyer)["row"]["transport"]["working"]["is_held"] == false
    });
    count(buyer, 4);
    assert_eq!(page(buyer)["view"]["exceptions"], json!([]));
    trade.until("the delivery", || page(&trade.seller)["view"]["stage"] == "delivered");
    assert_has(&paper(buyer, "proof-of-delivery"), &["Packages received\n10"]);
}

#[test]
fn a_voided_delivery_reaches_the_others_and_a_full_count_ends_the_shortage() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    trade.depart(0);
    let buyer = &trade.buyer;
    let at = json!({ "time": format!("{}T08:00:00.000Z", day(buyer, -1)), "zone": "+01:00" });
    let input = json!({ "unscanned": 6, "place": place("Rotterdam", "NLRTM"), "at": at });
    buyer.call(json!({ "call": "count-sign", "of": { "shipment": shipments(buyer)[0] }, "input": input }));
    let are_delivered = |expected: bool| {
        let others = [&trade.seller, &trade.forwarders[0]];
        others.into_iter().for_each(accept_changes);
        others
            .iter()
            .all(|firm| (page(firm)["view"]["stage"] == "delivered") == expected)
    };
    trade.until("the delivery", || are_delivered(true));
    let movements = page(buyer)["view"]["movements"].take();
    let delivery = &movements.as_array().unwrap().last().unwrap()["record"];
    sign(buyer, &buyer.call(json!({ "call": "review-void", "record": delivery })));
    trade.until("the void", || are_delivered(false));
    count(buyer, 10);
    assert_eq!(page(buyer)["view"]["exceptions"], json!([]));
    trade.until("the second delivery", || are_delivered(true));
}

#[test]
fn a_departure_before_the_packing_waits_for_a_decision() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    trade.report(
        0,
        &[FIRST, SECOND].map(|container| (container, "Departed", "Ningbo", "MOON 1W", -45)),
    );
    trade.until("the reports", || {
        home_codes(&trade.seller).contains(&"status-problems".to_owned())
    });
}
