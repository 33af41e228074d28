//! What a person decides about a partner's order, and what both firms then know of it and of its invoices.

use super::*;

fn only_task(firm: &Machine) -> (Value, Value) {
    let [task] = <[Value; 1]>::try_from(tasks(firm)).unwrap();
    let report = serde_json::from_str(task["values"]["report"].as_str().unwrap()).unwrap();
    (task, report)
}

fn answer_with(firm: &Machine, task: &Value, products: Value) -> Result<Value, Value> {
    let id = &task["values"]["id"];
    firm.app()
        .call(json!({ "call": "partner-mail-answer", "id": id, "accept": true, "products": products }))
}

fn article_numbers(firm: &Machine) -> Value {
    rows(firm, "products").iter().map(|row| row["number"].clone()).collect()
}

fn step(firm: &Machine, order: &Value, step: &str) {
    let review = firm.call(json!({ "call": "order-step-review", "orders": [order], "step": step }));
    sign(firm, &review);
}

fn bill(seller: &Machine, input: Value) {
    sign(
        seller,
        &seller.call(json!({ "call": "billing-review", "input": input })),
    );
}

/// Bills two orders of 100 and 50 lamps on the invoice R1.
fn bill_two_orders(pair: &Pair) -> [Value; 2] {
    let seller = &pair.seller;
    let orders = [("SO-1", 100), ("SO-2", 50)].map(|(number, count)| sell(seller, number, &pair.to_buyer, count));
    bill(
        seller,
        json!({ "about": orders[0], "orders": orders, "number": "R1", "due": "2099-01-01" }),
    );
    pair.settle();
    orders
}

fn credit_ten(seller: &Machine, order: &Value) {
    let lines = json!([{ "product": seller.subject("product", "LAMP"), "quantity": pieces(10), "order": order }]);
    bill(
        seller,
        json!({ "about": seller.subject("invoice", "R1"), "lines": lines, "is_final": true }),
    );
}

#[test]
fn a_customers_order_binds_us_only_once_a_person_has_accepted_it() {
    let pair = Pair::apart();
    let to_seller = pair.connect();
    product(&pair.buyer, "LAMP", "Lamp");
    let purchase = order(&pair.buyer, "purchase", &to_seller, "LAMP");
    pair.settle();
    assert_eq!(rows(&pair.seller, "orders").len(), 0);
    assert_eq!(delivery(&pair.buyer, &purchase), json!(["waiting"]));
    let (task, report) = only_task(&pair.seller);
    let offered = &report["new_order"];
    assert_eq!([&offered["number"], &offered["delivery"]["incoterm"]], ["O-1", "CIF"]);
    answer(&pair.seller, &task, None).unwrap();
    pair.settle();
    assert_eq!(rows(&pair.seller, "orders").len(), 1);
    assert_eq!(delivery(&pair.buyer, &purchase), json!(["entered"]));
}

#[test]
fn each_firm_keeps_its_own_article_numbers_after_one_answer() {
    let pair = Pair::apart();
    let Pair { seller, buyer, .. } = &pair;
    let to_seller = pair.connect();
    product(buyer, "4711", "Tischlampe");
    order(buyer, "purchase", &to_seller, "4711");
    pair.settle();
    let (task, _) = only_task(seller);
    let mistyped = answer_with(seller, &task, json!({ "4711": "LMAP" })).unwrap_err();
    assert_eq!(mistyped["code"], "connections.no-product");
    answer_with(seller, &task, json!({ "4711": "LAMP" })).unwrap();
    pair.ship("S-1", &rows(seller, "orders")[0]["subject"], 100);
    sell(seller, "SO-9", &pair.to_buyer, 7);
    pair.settle();
    assert_eq!([seller, buyer].map(article_numbers), [json!(["LAMP"]), json!(["4711"])]);
    assert_eq!([seller, buyer].map(task_codes), [json!([]), json!([])]);
    assert_eq!(rows(buyer, "orders").len(), 2);
}

#[test]
fn a_suppliers_unknown_article_is_asked_about_if_it_may_be_one_of_ours() {
    let pair = Pair::connected();
    product(&pair.buyer, "4711", "Tischlampe");
    sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    let (task, report) = only_task(&pair.buyer);
    assert_eq!(report["warnings"][0]["code"], "partner-file.new-product");
    answer_with(&pair.buyer, &task, json!({ "LAMP": "4711" })).unwrap();
    assert_eq!(article_numbers(&pair.buyer), json!(["4711"]));
}

#[test]
fn closing_and_reopening_reach_the_partner_that_awaits_the_rest() {
    let pair = Pair::connected();
    let Pair { seller, buyer, .. } = &pair;
    let sale = sell(seller, "SO-1", &pair.to_buyer, 100);
    pair.ship("S-1", &sale, 60);
    pair.settle();
    let purchase = rows(buyer, "orders")[0]["subject"].clone();
    for (name, is_closed) in [("close", true), ("reopen", false)] {
        step(seller, &sale, name);
        pair.settle();
        answer(buyer, &only_task(buyer).0, None).unwrap();
        pair.settle();
        assert_eq!(open(buyer, &purchase)["view"]["closed"] == true, is_closed);
        assert_eq!([seller, buyer].map(task_codes), [json!([]), json!([])]);
    }
}

#[test]
fn a_credit_note_counts_for_the_purchase_whose_goods_it_credits() {
    let pair = Pair::connected();
    let [first, _] = &bill_two_orders(&pair);
    let invoiced = || -> Vec<i64> {
        let compare = |row: &Value| {
            pair.buyer
                .call(json!({ "call": "invoice-match", "order": row["subject"] }))
        };
        let all = rows(&pair.buyer, "orders");
        all.iter()
            .map(|row| compare(row)["invoiced"].as_i64().unwrap())
            .collect()
    };
    let before = invoiced();
    credit_ten(&pair.seller, first);
    pair.settle();
    let after = invoiced();
    assert!(after[0] < before[0], "{before:?} {after:?}");
    assert_eq!(after[1], before[1]);
    for (row, invoiced) in rows(&pair.buyer, "orders").iter().zip(after) {
        let book = pair
            .buyer
            .call(json!({ "call": "payable-book", "subject": row["subject"] }));
        assert_eq!(book["settlement"]["open"][0]["amount"], invoiced, "{book}");
    }
}

#[test]
fn a_restored_sellers_older_invoice_shows_what_it_takes_back_and_that_it_was_ignored() {
    let mut pair = Pair::connected();
    let [first, second] = &bill_two_orders(&pair);
    let shipment = pair.ship("S-2", second, 50);
    depart(&pair.seller, &shipment);
    pair.settle();
    let [purchase, inbound] = ["orders", "shipments"].map(|table| rows(&pair.buyer, table).pop().unwrap());
    receive(&pair.buyer, &purchase["subject"], &inbound["subject"], 50);
    pair.settle();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    credit_ten(&pair.seller, first);
    pair.settle();

    restores::restore_without_returns(&mut pair.seller, &backup, &pair.buyer);
    pair.settle();
    let asked = tasks(&pair.buyer);
    let about = |order: &Value| asked.iter().find(|task| task["subject"] == *order).unwrap();
    let of_received = about(&purchase["subject"]);
    assert!(
        of_received.to_string().contains("consequence.credit-withdrawn"),
        "{of_received}"
    );
    pair.buyer
        .call(json!({ "call": "partner-mail-answer", "id": of_received["values"]["id"], "accept": false }));
    pair.settle();
    let invoice = json!(pair.seller.subject("invoice", "R1"));
    assert_eq!(delivery(&pair.seller, &invoice), json!(["ignored"]));
    assert_eq!(task_codes(&pair.seller), json!(["letter-ignored"]));
}
