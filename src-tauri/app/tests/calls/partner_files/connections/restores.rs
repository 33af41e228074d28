//! A restore, a second computer or a wrong clock loses nothing between partners, or both are told.

use super::*;

pub(super) fn restored(backup: &Value) -> Machine {
    let firm = Machine::restored(backup);
    firm.go_on();
    firm.call(json!({ "call": "last-numbers-confirm", "numbers": [] }));
    firm
}

pub(super) fn bill(seller: &Machine, number: &str, order: &Value, to: &Value) -> String {
    let due = seller.app().workspace().unwrap().clock.now().plus_millis(1 << 32);
    let body = json!({ "number": number, "buyer": { "partner": to }, "order": order, "due": due });
    let amount = json!({ "amount": { "amount": 987_654, "currency": "USD" } });
    seller.sign("marketplace.invoiced.1", body, amount)
}

/// The supplier's invoices for the buyer's only purchase.
fn owed(buyer: &Machine) -> Value {
    let page = open(buyer, &rows(buyer, "orders")[0]["subject"]);
    let invoices = page["copies"][0]["invoices"].as_array().into_iter().flatten();
    invoices.map(|invoice| invoice["number"].clone()).collect()
}

/// Accepts the only waiting letter, and returns its warnings as `code number`.
fn accept_letter(firm: &Machine) -> Vec<String> {
    let mut letters = tasks(firm);
    letters.retain(|task| task["values"]["id"].is_string());
    let [task] = &letters[..] else { panic!("{letters:?}") };
    answer(firm, task, None).unwrap();
    warnings_of(task)
}

fn warnings_of(task: &Value) -> Vec<String> {
    let report: Value = serde_json::from_str(task["values"]["report"].as_str().unwrap()).unwrap();
    let text = |warning: &Value| format!("{} {}", warning["code"], warning["values"]["number"]).replace('"', "");
    report["warnings"].as_array().unwrap().iter().map(text).collect()
}

/// Restores a backup, and discards what the partner returns.
pub(super) fn restore_without_returns(firm: &mut Machine, backup: &Value, partner: &Machine) {
    firm.stop();
    *firm = restored(backup);
    for one in [&*firm, partner, &*firm] {
        sync(one);
    }
    answer_returned(firm, false);
}

fn problem(firm: &Machine) -> Value {
    sync(firm)["problem"]["code"].clone()
}

#[test]
fn an_invoice_that_the_seller_has_lost_stays_until_it_is_withdrawn() {
    let mut pair = Pair::connected();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    bill(&pair.seller, "I-1", &sale, &pair.to_buyer);
    pair.settle();
    restore_without_returns(&mut pair.seller, &backup, &pair.buyer);
    pair.settle();
    accept_letter(&pair.seller);
    pair.settle();
    assert_eq!(owed(&pair.buyer), json!(["I-1"]));
    assert_eq!(accept_letter(&pair.buyer), ["partner-file.invoice-forgotten I-1"]);
    pair.settle();
    assert_eq!(accept_letter(&pair.seller), ["partner-file.invoice-lost I-1"]);
    pair.settle();
    assert_eq!(owed(&pair.buyer), json!(["I-1"]));
    for firm in [&pair.seller, &pair.buyer] {
        assert_eq!(task_codes(firm), json!(["letter-gap"]));
        assert_eq!(tasks(firm)[0]["values"]["documents"], "I-1");
    }

    let sale = rows(&pair.seller, "orders")[0]["subject"].take();
    let again = bill(&pair.seller, "I-1", &sale, &pair.to_buyer);
    super::super::trade::void(&pair.seller, &again);
    pair.settle();
    assert_eq!([tasks(&pair.buyer), tasks(&pair.seller)].concat(), Vec::<Value>::new());
    assert_eq!(owed(&pair.buyer), json!([]));
}

#[test]
fn a_letter_after_a_restore_is_newer_than_one_from_a_clock_that_was_ahead() {
    let mut pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    pair.seller.start_on_day(1);
    bill(&pair.seller, "I-1", &sale, &pair.to_buyer);
    pair.settle();
    restore_without_returns(&mut pair.seller, &backup, &pair.buyer);
    bill(&pair.seller, "I-2", &sale, &pair.to_buyer);
    pair.settle();
    assert_eq!(delivery(&pair.seller, &sale), json!(["waiting"]));
    accept_letter(&pair.buyer);
    assert_eq!(owed(&pair.buyer), json!(["I-1", "I-2"]));
}

#[test]
fn a_recall_after_a_restore_follows_one_from_a_clock_that_was_ahead() {
    let mut pair = Pair::connected();
    ship(&pair.seller, "S-1", &pair.to_buyer, &[("L-1", 5)]);
    let recall = recall_lot(&pair.seller, "L-1");
    pair.settle();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    let status = |buyer: &Machine| buyer.call(json!({ "call": "recall-cases" }))[0]["supplier"]["status"].take();
    pair.seller.start_on_day(1);
    let withdrawal = json!({ "call": "recall-end", "id": recall, "note": "Wrong sample", "withdrawn": true });
    sign(&pair.seller, &pair.seller.call(withdrawal));
    pair.settle();
    assert_eq!(status(&pair.buyer), "withdrawn");
    restore_without_returns(&mut pair.seller, &backup, &pair.buyer);
    pair.settle();
    assert_eq!(status(&pair.buyer), "open");
    assert_eq!(delivery(&pair.seller, &recall), json!(["entered"]));
}

#[test]
fn a_letter_that_a_file_has_overtaken_is_not_reported_as_entered() {
    let mut pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    let shipment = pair.ship("S-1", &sale, 100);
    pair.settle();
    pair.buyer.stop();
    amend(&pair.seller, &shipment, "carrier", "COSCO");
    sync(&pair.seller);
    pair.store.set_down(true);
    pair.buyer.start();
    amend(&pair.seller, &shipment, "carrier", "MSC");
    take(&pair.buyer, &send(&pair.seller, &shipment, &pair.to_buyer));
    let Pair {
        mut seller,
        buyer,
        store,
        ..
    } = pair;
    seller.stop();
    store.set_down(false);
    sync(&buyer);
    assert_eq!(task_codes(&buyer), json!(["partner-mail-change"]));
    seller.start();
    settle(&[&seller, &buyer]);
    assert_eq!(task_codes(&buyer), json!([]));
    assert_eq!(
        open(&buyer, &rows(&buyer, "shipments")[0]["subject"])["view"]["plan"]["carrier"],
        "MSC"
    );
}

#[test]
fn a_goods_receipt_that_the_buyer_has_lost_stays_with_the_seller() {
    let mut pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    depart(&pair.seller, &pair.ship("S-1", &sale, 100));
    pair.settle();
    let backup = pair.buyer.call(json!({ "call": "backup" }));
    let [purchase, inbound] = ["orders", "shipments"].map(|table| rows(&pair.buyer, table)[0]["subject"].take());
    receive(&pair.buyer, &purchase, &inbound, 100);
    pair.settle();
    let received = |seller: &Machine| open(seller, &sale)["view"]["lines"][0]["received"]["value"].take();
    assert_eq!(received(&pair.seller), 100);
    restore_without_returns(&mut pair.buyer, &backup, &pair.seller);
    for _ in 0..2 {
        pair.settle();
        for task in tasks(&pair.seller)
            .iter()
            .filter(|task| task["values"]["id"].is_string())
        {
            answer(&pair.seller, task, None).unwrap();
        }
    }
    pair.settle();
    assert_eq!(received(&pair.seller), 100);
    assert_eq!(rows(&pair.seller, "shipments")[0]["status"], "delivered");
    for firm in [&pair.seller, &pair.buyer] {
        assert_eq!(task_codes(firm), json!(["letter-receipt-gap"]));
    }
}

#[test]
fn a_shipment_that_the_seller_has_lost_is_named_and_a_recall_follows_once_it_is_entered_again() {
    let mut pair = Pair::connected();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    ship(&pair.seller, "S-1", &pair.to_buyer, &[("L-1", 5)]);
    pair.settle();
    restore_without_returns(&mut pair.seller, &backup, &pair.buyer);
    pair.settle();
    assert_eq!(warnings_of(&tasks(&pair.seller)[0]), ["partner-file.shipment-lost S-1"]);
    assert_eq!(tasks(&pair.buyer)[0]["values"]["documents"], "S-1");
    ship(&pair.seller, "S-1", &pair.to_buyer, &[("L-1", 5)]);
    recall_lot(&pair.seller, "L-1");
    pair.settle();
    for task in tasks(&pair.buyer) {
        let _may_have_cleared = answer(&pair.buyer, &task, None);
    }
    pair.settle();
    assert_eq!(rows(&pair.buyer, "lots")[0]["status"], "recalled");
    assert_eq!(task_codes(&pair.seller), json!([]));
}

#[test]
fn two_computers_of_one_firm_are_noticed_by_both_sides_and_then_all_is_quiet() {
    let pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    let Pair {
        mut seller,
        buyer,
        to_buyer,
        store,
    } = pair;
    seller.stop();
    let [first, second] = [(); 2].map(|()| restored(&backup));
    bill(&first, "I-1", &sale, &to_buyer);
    settle(&[&first, &buyer]);
    settle(&[&second, &buyer]);
    assert_eq!(problem(&first), "connections.two-computers");
    assert_eq!(problem(&buyer), "connections.partner-twice");
    assert_eq!(problem(&second), "connections.former-in-use");
    assert_eq!(task_codes(&first), json!(["connection-stuck"]));
    assert_eq!(owed(&buyer), json!(["I-1"]));

    let round = || [&first, &buyer, &second, &buyer].map(sync);
    round();
    round();
    store.take_writes();
    round();
    assert_eq!(store.take_writes(), [""; 0]);
}

#[test]
fn a_backup_that_is_only_tried_takes_no_connection_over() {
    let pair = Pair::connected();
    let tried = Machine::restored(&pair.seller.call(json!({ "call": "backup" })));
    tried.wait_until(&json!({ "call": "session" }), "the question", |session| {
        session["halted"] == "halt.votes-missing"
    });
    settle(&[&tried, &pair.buyer]);
    sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    assert_eq!(rows(&pair.buyer, "orders").len(), 1);
}

#[test]
fn a_delivery_from_a_clock_that_is_ahead_is_entered_when_its_time_has_come() {
    let mut pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    depart(&pair.seller, &pair.ship("S-1", &sale, 100));
    pair.settle();
    pair.buyer.start_on_day(2);
    let inbound = rows(&pair.buyer, "shipments")[0]["subject"].take();
    super::super::meeting::deliver(&pair.buyer, &inbound);
    pair.settle();
    assert_eq!(delivery(&pair.buyer, &inbound), json!(["waiting"]));
    pair.seller.start_on_day(3);
    pair.settle();
    assert_eq!(rows(&pair.seller, "shipments")[0]["status"], "delivered");
    assert_eq!(delivery(&pair.buyer, &inbound), json!(["entered"]));
}
