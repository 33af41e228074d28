//! Tests when the order of a customer without a key closes, and the reminders to invoice it.

use crate::testing::list_table;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::volumes::Factory;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

fn sign_reviewed(factory: &Factory, call: &str, input: &Value) {
    let review = factory.firm.call(crate::testing::answer_billing(
        factory.firm.app(),
        json!({ "call": call, "input": input }),
    ));
    assert_eq!(review["problems"], json!([]));
    factory
        .firm
        .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn sell(factory: &Factory, number: &str, count: i64) -> String {
    let firm = &factory.firm;
    let by = firm.app().workspace().unwrap().clock.now().plus_millis(5 * DAY_MILLIS);
    let line =
        json!({ "product": { "known": firm.subject("product", "P-0") }, "quantity": pieces(count), "price": 10_000 });
    let input = json!({ "purpose": "sale", "number": number, "party": { "partner": firm.subject("partner", "C-1") },
        "currency": "EUR", "lines": [line], "delivery": { "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": by } });
    sign_reviewed(factory, "order-review", &input);
    firm.subject("order", number)
}

fn plan(factory: &Factory, number: &str, orders: &[&String]) -> String {
    let firm = &factory.firm;
    let plan = json!({ "number": number, "consignor": { "party": firm.party }, "orders": orders,
        "consignee": { "partner": firm.subject("partner", "C-1") },
        "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Wien", "ATVIE"), "mode": "rail" }] });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    firm.subject("shipment", number)
}

/// Delivers the ten pieces of a lot; returns the shipment and the record of its arrival.
fn deliver(factory: &Factory, lot: usize, orders: &[&String]) -> (String, String) {
    let shipment = plan(factory, &format!("D-{lot}"), orders);
    let mut packed = factory.packing(&factory.lots[lot..=lot], 10)["body"].take();
    packed["shipment"] = json!(shipment);
    factory.firm.sign("logistics.packed.1", packed, json!({}));
    let report = |kind: &str, place: Value| {
        let moved = json!({ "shipment": shipment, "place": place, "at": factory.at, "mode": "rail" });
        factory.firm.sign(kind, moved, json!({}))
    };
    report("logistics.departed.1", place("Changchun", "CNCGC"));
    let arrival = report("logistics.arrived.1", place("Wien", "ATVIE"));
    (shipment, arrival)
}

/// Asserts the numbers of the delivered orders, and how many reminders to invoice Home has.
#[track_caller]
fn assert_progress(factory: &Factory, delivered: &[&str], reminders: usize) {
    assert_equals_rebuilt(factory.firm.app());
    let home = factory.firm.call(json!({ "call": "home" }));
    let tasks = home["now"].as_array().unwrap().iter();
    let found = tasks
        .filter(|task| task["values"]["kind"] == "marketplace.invoiced")
        .count();
    let page = list_table(factory.firm.app(), "orders", "delivered");
    let numbers = Vec::from_iter(
        page["rows"]
            .as_array()
            .unwrap()
            .iter()
            .map(|row| row["number"].as_str().unwrap()),
    );
    assert_eq!((numbers.as_slice(), found), (delivered, reminders));
    let customer = factory.firm.subject("partner", "C-1");
    let erasure = factory
        .firm
        .call(json!({ "call": "erase-preview", "subject": customer }));
    assert_eq!(
        erasure["unfinished"]["unbilled"].as_array().map_or(0, Vec::len),
        reminders
    );
}

#[test]
fn each_delivery_asks_for_its_invoice_and_the_last_closes_the_order() {
    let factory = &Factory::solo(2);
    let order = sell(factory, "A", 20);
    for (lot, delivered) in [(0, &[][..]), (1, &["A"][..])] {
        let (shipment, _) = deliver(factory, lot, &[&order]);
        assert_progress(factory, delivered, 1);
        sign_reviewed(factory, "billing-review", &json!({ "about": shipment }));
        assert_progress(factory, delivered, 0);
        // It does not cover the next delivery.
        factory
            .firm
            .call(json!({ "call": "invoice-reminder-dismiss", "order": order }));
    }
}

#[test]
fn shared_goods_count_once_and_an_undone_arrival_reopens_the_order() {
    let mut factory = Factory::solo(1);
    let [first, second] = ["A", "B"].map(|number| sell(&factory, number, 6));
    // The state of an order names no more than twelve shipments in full.
    for index in 0..12 {
        plan(&factory, &format!("UNUSED-{index}"), &[&first]);
    }
    let (shipment, arrival) = deliver(&factory, 0, &[&first, &second]);
    assert_progress(&factory, &["A"], 2);
    factory
        .firm
        .call(json!({ "call": "invoice-reminder-dismiss", "order": second }));
    assert_progress(&factory, &["A"], 1);
    let undone = json!({ "shipment": shipment, "record": arrival, "reason": "did-not-occur", "note": "Wrong train" });
    factory.firm.sign("logistics.corrected.1", undone, json!({}));
    assert_progress(&factory, &[], 0);
    factory.firm.start_on_day(8);
    assert_progress(&factory, &[], 0);
    assert_eq!(list_table(factory.firm.app(), "orders", "late")["total"], 2);
}

#[test]
fn a_part_delivery_is_late_and_the_complete_order_of_its_shipment_is_not() {
    let mut factory = Factory::solo(1);
    let [short, complete] = ["A", "B"].map(|number| sell(&factory, number, 6));
    let review = ship(&factory, &[&short, &complete], |rows| rows[0]["quantity"] = json!("4"));
    arrive(&factory, &review["shipment"]);
    assert_eq!(list_table(factory.firm.app(), "orders", "late")["total"], 0);
    factory.firm.start_on_day(8);
    let late = list_table(factory.firm.app(), "orders", "late");
    assert_eq!(late["total"], 1);
    let page = factory.firm.call(json!({ "call": "open", "subject": short }));
    assert_eq!(late["rows"][0]["due"], page["view"]["by"]);
    assert_eq!(page["row"]["due"], page["view"]["by"]);
}

#[test]
fn home_calls_only_the_overdue_order_delayed() {
    let mut factory = Factory::solo(1);
    sell(&factory, "A", 6);
    factory.firm.start_on_day(8);
    sell(&factory, "B", 6);
    let home = factory.firm.call(json!({ "call": "home" }));
    let mut groups = home["groups"].as_array().unwrap().iter();
    let to_ship = groups.find(|group| group["key"] == "now answer-owed logistics.shipment-planned");
    assert_eq!(to_ship.unwrap()["urgencies"], json!(["late", "due"]));
}

#[test]
fn home_does_not_urge_to_ship_recalled_goods() {
    let factory = &Factory::solo(1);
    ship(factory, &[&sell(factory, "A", 6)], |_| ());
    let recall = json!({ "about": [factory.lots[0]], "hazard": "serious", "reason": { "en": "Cable" },
        "instruction": { "en": "Return it" } });
    factory.firm.sign("supply-chain.recalled.1", recall, json!({}));
    let tasks = factory.firm.call(json!({ "call": "home" }))["now"].to_string();
    assert!(
        tasks.contains("order-with-recall") && !tasks.contains("order-to-ship"),
        "{tasks}"
    );
}

fn delivered_order() -> (Factory, String) {
    let factory = Factory::solo(1);
    let order = sell(&factory, "A", 10);
    deliver(&factory, 0, &[&order]);
    (factory, order)
}

#[test]
fn a_delivered_order_is_no_fault_of_the_tables() {
    let (factory, _) = delivered_order();
    assert_progress(&factory, &["A"], 1);
    assert_eq!(factory.firm.call(json!({ "call": "fsck" }))["faults"], json!([]));
}

#[test]
fn a_part_invoice_keeps_the_reminder_until_it_is_dismissed() {
    let (factory, order) = delivered_order();
    let lines = json!([{ "product": factory.firm.subject("product", "P-0"), "quantity": pieces(1) }]);
    sign_reviewed(&factory, "billing-review", &json!({ "about": order, "lines": lines }));
    assert_progress(&factory, &["A"], 1);
    factory
        .firm
        .call(json!({ "call": "invoice-reminder-dismiss", "order": order }));
    assert_progress(&factory, &["A"], 0);
    sign_reviewed(&factory, "billing-review", &json!({ "about": order }));
    assert_progress(&factory, &["A"], 0);
}

#[test]
fn a_cancelled_invoice_brings_the_reminder_back_for_half_a_year() {
    let (mut factory, order) = delivered_order();
    sign_reviewed(&factory, "billing-review", &json!({ "about": order, "number": "I" }));
    let credit = json!({ "about": factory.firm.subject("invoice", "I"), "reason": "Wrong address" });
    sign_reviewed(&factory, "billing-review", &credit);
    assert_progress(&factory, &["A"], 1);
    factory.firm.start_on_day(190);
    assert_progress(&factory, &["A"], 0);
}

/// Ships orders through the packing form, one piece to a carton.
fn ship(factory: &Factory, orders: &[&String], edit: impl FnOnce(&mut Value)) -> Value {
    let firm = &factory.firm;
    let mut input =
        firm.call(json!({ "call": "packing-draft", "subject": orders[0], "orders": orders }))["input"].take();
    input["legs"] = json!([{ "from": place("Changchun", "CNCGC"), "to": place("Wien", "ATVIE"), "mode": "rail" }]);
    for row in input["rows"].as_array_mut().unwrap() {
        row["per_carton"] = json!("1");
    }
    edit(&mut input["rows"]);
    let review = firm.call(json!({ "call": "packing-review", "input": input }));
    assert_eq!(review["review"]["problems"], json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"]["review"], "draft": null }));
    review
}

/// Records a shipment's arrival in Vienna, and returns the body of its delivery.
fn arrive(factory: &Factory, shipment: &Value) -> Value {
    let at = json!({ "time": factory.firm.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let there = place("Wien", "ATVIE");
    let arrived = json!({ "shipment": shipment, "place": there, "at": at, "mode": "rail", "reported": true });
    factory.firm.sign("logistics.arrived.1", arrived, json!({}));
    json!({ "shipment": shipment, "place": there, "at": at, "packages": 1 })
}

#[test]
fn home_names_the_complete_order_of_a_short_shipment() {
    let factory = &Factory::solo(1);
    let [first, second] = ["A", "B"].map(|number| sell(factory, number, 6));
    let review = ship(factory, &[&first, &second], |rows| rows[0]["quantity"] = json!("4"));
    arrive(factory, &review["shipment"]);
    let home = factory.firm.call(json!({ "call": "home" }));
    let tasks = home["now"].as_array().unwrap().iter();
    let to_ship = tasks.clone().filter(|task| task["code"] == "order-to-ship");
    assert_eq!(
        to_ship.map(|task| task["subject"].clone()).collect::<Value>(),
        json!([first])
    );
    let to_close = tasks.filter(|task| task["code"] == "order-to-close");
    assert_eq!(
        to_close.map(|task| task["subject"].clone()).collect::<Value>(),
        json!([second])
    );
}

#[test]
fn returned_goods_leave_the_customer_and_are_shipped_again() {
    let factory = &Factory::solo(1);
    let firm = &factory.firm;
    let lot = &factory.lots[0];
    let order = sell(factory, "A", 6);
    let shipment = ship(factory, &[&order], |_| ())["shipment"].take();
    let take_back = |count| {
        let goods = json!([{ "subject": lot, "quantity": pieces(count), "received_in": shipment }]);
        firm.app()
            .call(json!({ "call": "return-review", "order": order, "goods": goods }))
    };
    let review = take_back(2).unwrap();
    assert_eq!(review["correction"][0]["code"], "consequence.return-delivers");
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    assert_eq!(take_back(5).unwrap_err()["code"], "sales.return-too-much");
    let left = firm.call(json!({ "call": "returnable-lots", "order": order }));
    assert_eq!(left[0]["goods"]["quantity"], pieces(4));
    let impact = firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [lot] } }));
    assert_eq!(impact["lots"][0]["returned"], pieces(2), "{impact}");
    assert_eq!(list_table(firm.app(), "orders", "agreed")["total"], 0);
    // Four pieces never left, and two are back.
    ship(factory, &[&sell(factory, "B", 6)], |rows| {
        (rows[0]["lot"], rows[0]["per_carton"]) = (json!("L-000"), json!("3"));
    });
    assert_equals_rebuilt(firm.app());
}

#[test]
fn a_return_adds_the_delivery_that_the_customers_receipt_implies() {
    let factory = &Factory::solo(1);
    let firm = &factory.firm;
    let order = sell(factory, "A", 6);
    let shipment = ship(factory, &[&order], |_| ())["shipment"].take();
    let returnable = || firm.call(json!({ "call": "returnable-lots", "order": order }))[0].take();
    let at = json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let lines = json!([{ "product": firm.subject("product", "P-0"), "received": pieces(6) }]);
    let receipt = json!({ "order": order, "shipment": shipment, "lines": lines, "at": at });
    firm.sign("marketplace.received.1", receipt, json!({}));
    let goods = json!([{ "subject": factory.lots[0], "quantity": pieces(2), "received_in": shipment }]);
    let review = firm.call(json!({ "call": "return-review", "order": order, "goods": goods }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    assert_eq!(returnable()["goods"]["quantity"], pieces(4));
}

#[test]
fn returned_goods_are_left_off_the_invoice_or_credited() {
    let factory = &Factory::solo(2);
    let firm = &factory.firm;
    let order = sell(factory, "A", 20);
    let shipments = [0, 1].map(|lot| {
        let (shipment, _) = deliver(factory, lot, &[&order]);
        let delivery =
            json!({ "shipment": shipment, "place": place("Wien", "ATVIE"), "at": factory.at, "packages": 1 });
        firm.sign("logistics.delivered.1", delivery, json!({}));
        shipment
    });
    let sign = |call: Value| firm.call(json!({ "call": "sign", "review": firm.call(call)["review"], "draft": null }));
    let take_back = |at: usize, count| {
        let goods = json!([{ "subject": factory.lots[at], "quantity": pieces(count), "received_in": shipments[at] }]);
        sign(json!({ "call": "return-review", "order": order, "goods": goods }));
    };
    let page = || firm.call(json!({ "call": "billing", "subject": order }));
    let total = |input: &Value| firm.call(json!({ "call": "billing-draft", "input": input }))["total"].take();
    let asks_for_credit = || {
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("return-to-credit")
    };

    take_back(0, 7);
    assert_eq!(page()["order"]["uninvoiced"], 1_300);
    sign(json!({ "call": "review-void", "record": page()["returns"]["shipments"][0]["record"] }));
    assert_eq!(page()["order"]["uninvoiced"], 2_000);
    take_back(0, 2);
    let first = json!({ "about": shipments[0], "number": "I" });
    assert_eq!(total(&first), 800);
    sign_reviewed(factory, "billing-review", &first);
    assert!(!asks_for_credit());

    take_back(0, 3);
    let credit = json!({ "about": firm.subject("invoice", "I"), "returned": true, "reason": "Returned" });
    assert_eq!(page()["returns"]["quantities"], json!([pieces(5)]));
    assert_eq!(page()["returns"]["to_credit"], json!([credit["about"]]));
    assert!(asks_for_credit());
    assert_eq!(total(&json!({ "about": shipments[1] })), 1_000);
    assert_eq!(total(&credit), 300);
    sign_reviewed(factory, "billing-review", &credit);
    assert!(!asks_for_credit());
    assert_progress(factory, &[], 1);
    take_back(1, 10);
    assert_eq!(page()["order"]["uninvoiced"], 0);
    assert_progress(factory, &[], 0);
}
