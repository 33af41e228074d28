//! Tests that a recall reaches the holders whom no packing named while it was open.

use super::super::cases::{assert_shows, file, page, start};
use super::{Firm, US};
use crate::testing::trade::{pieces, place};
use serde_json::json;

#[test]
fn customers_without_a_packing_list_may_hold_the_goods_and_get_a_letter() {
    let mut firm = Firm::new(&["Billed", "Cargo", "Closed", "Counter", "Waiting"]);
    firm.make("LOT-77", 100, None);
    firm.sign();
    let leg = json!({ "from": firm.site, "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let plan = json!({ "number": "S1", "consignor": firm.who(US), "consignee": firm.who("Cargo"), "legs": [leg],
        "orders": [firm.order("sale", "Cargo", 10)], "cargo": { "description": "Things", "packages": 1 } });
    firm.add("logistics.shipment-planned", plan);
    let review = firm.machine.call(json!({ "call": "review", "payloads": firm.waiting }));
    assert!(review.to_string().contains("consequence.stock-cargo"), "{review}");
    firm.sign();
    let closed = firm.order("sale", "Closed", 20);
    firm.sign_call(json!({ "call": "order-step-review", "orders": [closed], "step": "close", "reason": "Collected" }));
    firm.order("sale", "Waiting", 5);
    let line = json!({ "product": firm.own("product", "P"), "quantity": pieces(4), "price": 10_000 });
    let billed = json!({ "about": firm.order("sale", "Billed", 30), "number": "I1" });
    firm.sign_call(json!({ "call": "billing-review", "input": billed }));
    let sold = json!({ "about": firm.own("partner", "Counter"), "number": "I2", "currency": "USD", "lines": [line] });
    firm.sign_unanswered(json!({ "call": "billing-review", "input": sold }));

    let scope = json!({ "subjects": [firm.own("lot", "LOT-77")] });
    let holders = firm.impact(scope.clone()).possible_holders.unwrap();
    let held = holders
        .iter()
        .map(|holder| (&holder.name.en, holder.totals[0].quantity.value));
    assert_eq!(
        json!(Vec::from_iter(held)),
        json!([["Billed", 30], ["Cargo", 10], ["Closed", 20], ["Counter", 4]])
    );
    let letter = json!({ "call": "recall-paper", "id": start(&firm.machine, scope), "paper": "letters",
        "customer": firm.own("partner", "Counter"), "language": "en" });
    assert_shows(
        &file(&firm.machine, letter),
        &["may be affected", "I2", "LOT-77"],
        &["Billed"],
    );
}

#[test]
fn sales_without_a_packing_list_are_gone_until_the_stock_is_counted() {
    let mut firm = Firm::new(&["Billed", "Cargo"]);
    firm.go_back(3);
    firm.make("L1", 100, None);
    firm.make("L2", 100, None);
    firm.sign();
    let total = json!({ "call": "unknown-lots-total", "product": firm.own("product", "P") });
    let gone = |firm: &Firm| firm.machine.call(total.clone())["value"].take();
    let leg = json!({ "from": firm.site, "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let plan = json!({ "number": "S1", "consignor": firm.who(US), "consignee": firm.who("Cargo"), "legs": [leg],
        "orders": [firm.order("sale", "Cargo", 10)], "cargo": { "description": "Things", "packages": 1 } });
    firm.add("logistics.shipment-planned", plan);
    firm.sign();
    let billed = firm.order("sale", "Billed", 30);
    firm.sign_call(json!({ "call": "billing-review", "input": { "about": billed, "number": "I1" } }));
    assert_eq!(gone(&firm), 0);

    firm.go_back(0);
    let departure = json!({ "shipment": firm.own("shipment", "S1"), "mode": "rail" });
    firm.add_event("logistics.departed", departure);
    firm.sign();
    assert_eq!(gone(&firm), 10);
    firm.sign_unanswered(
        json!({ "call": "order-step-review", "orders": [billed], "step": "close", "reason": "Collected" }),
    );
    assert_eq!(gone(&firm), 40);
    for (lot, found, rest) in [("L1", 70, 10), ("L2", 95, 0)] {
        let lines = json!([{ "lot": firm.own("lot", lot), "quantity": pieces(found) }]);
        firm.sign_call(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
        assert_eq!(gone(&firm), rest);
    }
}

#[test]
fn home_names_a_closed_recall_until_a_customer_that_was_entered_late_is_told() {
    let mut firm = Firm::new(&["Early", "Late"]);
    firm.go_back(9);
    firm.make("L1", 100, None);
    let goods = [firm.take("subject", &firm.own("lot", "L1"), 10, None)];
    firm.ship("S1", [US, "Early"], &goods, 1);
    firm.sign();
    let id = start(&firm.machine, json!({ "subjects": [firm.own("lot", "L1")] }));
    firm.sign_call(json!({ "call": "recall-end", "id": id, "note": "Done", "withdrawn": false }));
    let is_on_home = |firm: &Firm| {
        let home = firm.machine.call(json!({ "call": "home" }));
        home.to_string().contains("recall-late-holder")
    };
    assert!(!is_on_home(&firm));

    firm.ship("S2", [US, "Late"], &goods, 1);
    firm.sign();
    let holder = firm.own("partner", "Late");
    assert!(is_on_home(&firm));
    assert_eq!(
        firm.machine.call(page(&id))["holdings"]["gaps"],
        json!([{ "code": "late-holder", "subject": holder, "number": "Late" }])
    );
    let progress = json!({ "answer": "acknowledged", "recovered": [], "note": "" });
    firm.machine
        .call(json!({ "call": "recall-progress", "id": id, "holder": holder, "progress": progress }));
    assert!(!is_on_home(&firm));
}

#[test]
fn shipping_takes_single_items_before_it_makes_a_lot() {
    let mut firm = Firm::new(&["Shop"]);
    let product = firm.own("product", "P");
    firm.make("L1", 1, None);
    let item = json!({ "serial": "1", "product": product, "lot": firm.own("lot", "L1") });
    firm.add_event("supply-chain.serial-made", item);
    firm.sign();
    let order = firm.order("sale", "Shop", 1);
    let mut input = firm.machine.call(json!({ "call": "packing-draft", "subject": order }))["input"].take();
    input["legs"] = json!([{ "from": firm.site, "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
    input["rows"] = json!([{ "cartons": 1, "per_carton": "1", "product": product }]);
    input["origin"] = json!("CN");
    let request = |firm: &Firm| {
        crate::testing::answer_shortfall(firm.machine.app(), json!({ "call": "packing-review", "input": input }))
    };
    let made = |firm: &Firm| firm.machine.call(request(firm))["made"].take();
    let listed = |firm: &Firm| firm.machine.call(json!({ "call": "stock-list" }))["products"].take();
    assert_eq!(made(&firm), json!([]));
    assert_eq!(listed(&firm)[0]["items"], json!([pieces(1)]));
    let packed = firm.take("subject", &firm.own("item", "P.1"), 1, None);
    firm.ship("BY-HAND", [US, "Shop"], &[packed], 0);
    firm.sign();
    assert_eq!(made(&firm)[0]["quantity"], pieces(1));
    assert_eq!(listed(&firm), json!([]));
}

#[test]
fn single_items_are_picked_last_and_stay_in_the_stock_of_a_past_day() {
    let mut firm = Firm::new(&["Shop"]);
    let product = firm.own("product", "P");
    firm.go_back(6);
    firm.make("L1", 4, None);
    for serial in ["1", "2", "3"] {
        let item = json!({ "serial": serial, "product": product, "lot": firm.own("lot", "L1") });
        firm.add_event("supply-chain.serial-made", item);
    }
    firm.sign();
    let order = firm.order("sale", "Shop", 3);
    let mut input = firm.machine.call(json!({ "call": "packing-draft", "subject": order }))["input"].take();
    input["legs"] = json!([{ "from": firm.site, "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
    input["rows"] = json!([{ "cartons": 1, "per_carton": "2", "product": product },
        { "cartons": 1, "per_carton": "1", "product": product, "lot": "P.3" }]);
    firm.sign_call(json!({ "call": "packing-review", "input": input }));
    for (day, loose, items) in [(None, 0, 1), (Some(firm.go_back(3)), 1, 3)] {
        let listed = firm.machine.call(json!({ "call": "stock-list", "day": day }))["products"][0].take();
        assert_eq!(listed["on_hand"], json!([pieces(loose)]));
        assert_eq!(listed["items"], json!([pieces(items)]));
    }
}

#[test]
fn packing_an_item_warns_while_its_receipt_rejects_any() {
    let mut firm = Firm::new(&["Maker"]);
    firm.go_back(3);
    let product = firm.own("product", "P");
    let order = firm.order("purchase", "Maker", 1);
    let shipment = firm.own("shipment", "IN");
    firm.make("L1", 1, Some("Maker"));
    let made = json!({ "serial": "1", "product": product, "lot": firm.own("lot", "L1") });
    firm.add_event("supply-chain.serial-made", made);
    firm.sign();
    let item = firm.own("item", "P.1");
    let bought = firm.take("subject", &item, 1, None);
    firm.ship("IN", ["Maker", US], &[bought], 3);
    firm.waiting[0]["body"]["orders"] = json!([order]);
    firm.sign();
    firm.go_back(0);
    let sent = firm.take("subject", &item, 1, Some("IN"));
    firm.ship("OUT", [US, "Maker"], &[sent], 0);
    for rejected in [1, 0] {
        let line = json!({ "product": product, "number": "", "received": pieces(1), "rejected": pieces(rejected) });
        let input = json!({ "order": order, "shipment": shipment, "lines": [line] });
        firm.sign_call(json!({ "call": "review-goods-receipt", "input": input }));
        let review = firm.machine.call(json!({ "call": "review", "payloads": firm.waiting }));
        assert_eq!(
            review.to_string().contains("stock-items-rejected"),
            rejected > 0,
            "{review}"
        );
    }
}

#[test]
fn a_delivery_that_is_sent_back_whole_stays_affected_and_recovered() {
    let mut firm = Firm::new(&["Maker"]);
    firm.go_back(3);
    firm.make("L1", 30, Some("Maker"));
    let lot = firm.own("lot", "L1");
    firm.ship("BACK", [US, "Maker"], &[firm.take("subject", &lot, 30, None)], 1);
    firm.sign();
    let id = start(&firm.machine, json!({ "subjects": [lot] }));
    let own = firm.machine.call(page(&id))["holdings"]["own"]["amounts"][0].take();
    assert_eq!([&own["affected"], &own["recovered"]], [&pieces(30), &pieces(30)]);
}

#[test]
fn a_supplier_that_buys_goods_of_its_own_delivery_is_a_customer() {
    let mut firm = Firm::new(&["Maker"]);
    firm.go_back(3);
    firm.make("L1", 100, Some("Maker"));
    let lot = firm.own("lot", "L1");
    firm.ship("IN", ["Maker", US], &[firm.take("subject", &lot, 100, None)], 3);
    firm.sign();
    firm.go_back(0);
    let order = firm.order("sale", "Maker", 10);
    firm.ship("OUT", [US, "Maker"], &[firm.take("subject", &lot, 10, Some("IN"))], 1);
    firm.waiting[0]["body"]["orders"] = json!([order]);
    firm.sign();
    let holders = firm.impact(json!({ "subjects": [lot] })).holders;
    let held = holders
        .iter()
        .map(|holder| (holder.role, holder.totals[0].quantity.value));
    assert_eq!(json!(Vec::from_iter(held)), json!([["own", 90], ["customer", 10]]));
}
