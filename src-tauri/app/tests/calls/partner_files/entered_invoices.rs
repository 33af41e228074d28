//! The invoices of a supplier that sends no files.

use super::trade::{order, order_input};
use super::*;

pub(super) fn entry(order: &Value, number: &str, amount: i64) -> Value {
    json!({ "call": "supplier-invoice-save", "order": order, "invoice": { "number": number, "day": "2020-01-01",
        "due": "2020-02-01", "total": { "amount": amount, "currency": "USD" } } })
}

#[test]
fn a_suppliers_invoice_is_entered_paid_corrected_and_removed() {
    let buyer = &firm("Rhein Import", "DE");
    let supplier = partner(buyer, "S", "Wuyi Tea", "CN");
    product(buyer, "POT", "Teapot");
    let first = &order(buyer, "purchase", &supplier, "POT");
    let placed = open(buyer, first)["timeline"][0]["id"].take();
    let mut input = order_input(buyer, "purchase", "POT", 5);
    (input["number"], input["party"]) = (json!("O-2"), json!({ "partner": supplier }));
    sign(buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
    let second = &json!(buyer.subject("order", "O-2"));
    let refusal = |call: &Value| buyer.app().call(call.clone()).unwrap_err()["code"].take();
    let list =
        || buyer.call(json!({ "call": "supplier-invoices", "unpaid": false, "text": "", "offset": 0, "limit": 9 }));
    let reminds = || {
        buyer
            .call(json!({ "call": "home" }))
            .to_string()
            .contains("supplier-invoice-overdue")
    };

    buyer.call(entry(first, "R-1", 900));
    assert_eq!(list()["open"][0]["amount"], 900);
    assert!(reminds());
    let mut early = entry(first, "R-2", 1);
    early["invoice"]["due"] = json!("2019-12-31");
    let void = json!({ "call": "review-void", "record": placed });
    for (call, code) in [
        (early, "billing.early-day"),
        (entry(first, " ", 1), "billing.text"),
        (entry(first, "R-2", 0), "billing.amount"),
        (
            entry(&json!(buyer.subject("product", "POT")), "R-2", 1),
            "supplier-invoice.no-purchase",
        ),
        (entry(first, "r 1", 1), "supplier-invoice.twice"),
        (entry(second, "r 1", 1), "supplier-invoice.elsewhere"),
        (void.clone(), "supplier-invoice.in-the-way"),
    ] {
        assert_eq!(refusal(&call), code);
    }

    buyer.call(json!({ "call": "supplier-invoice-mark", "order": first, "number": "R-1", "paid": true }));
    let mut corrected = entry(first, "R-7", 950);
    corrected["replaces"] = json!("R-1");
    buyer.call(corrected.clone());
    assert_eq!(refusal(&corrected), "supplier-invoice.gone");
    assert_eq!(list()["rows"][0]["invoice"]["total"], 950);
    assert!(!reminds(), "it stays paid");

    let mut share = entry(second, "R-7", 50);
    share["allow_repeat"] = json!(true);
    buyer.call(share);
    assert_eq!(list()["open"][0]["amount"], 50);
    buyer.call(json!({ "call": "supplier-invoice-save", "order": first, "replaces": "R-7" }));
    assert_eq!(list()["total"], 1);
    buyer.call(void);
    crate::testing::read_model::assert_equals_rebuilt(buyer.app());
}

#[test]
fn a_revised_invoice_is_owed_once_and_sets_off_the_deposit() {
    let buyer = &firm("Rhein Import", "DE");
    let supplier = partner(buyer, "S", "Wuyi Tea", "CN");
    product(buyer, "POT", "Teapot");
    let purchase = &order(buyer, "purchase", &supplier, "POT");
    let deposit = json!({ "side": "supplier", "about": purchase, "amount": 300, "day": "2020-01-01" });
    sign(
        buyer,
        &buyer.call(json!({ "call": "receipt-review", "input": deposit })),
    );
    for number in ["INV-2", "INV-2-R2"] {
        buyer.call(entry(purchase, number, 1_000));
        let list = buyer.call(json!({ "call": "payables", "unpaid": true, "text": "INV", "offset": 0, "limit": 9 }));
        assert_eq!([&list["total"], &list["open"][0]["amount"]], [1, 700], "{number}");
    }
}

#[test]
fn postings_change_what_is_open() {
    let buyer = &firm("Rhein Import", "DE");
    let supplier = partner(buyer, "S", "Wuyi Tea", "CN");
    product(buyer, "POT", "Teapot");
    let purchase = &order(buyer, "purchase", &supplier, "POT");
    buyer.call(entry(purchase, "R-1", 900));
    let refusal = |call: Value| buyer.app().call(call).unwrap_err()["code"].take();
    let list = |unpaid: bool| {
        buyer.call(json!({ "call": "supplier-invoices", "unpaid": unpaid, "text": "", "offset": 0, "limit": 9 }))
    };
    let post = |kind: &str, amount: i64| {
        json!({ "call": "supplier-posting-add", "order": purchase, "number": "R-1",
            "posting": { "kind": kind, "day": "2020-01-05", "amount": amount } })
    };
    let mut early = post("payment", 1);
    early["posting"]["day"] = json!("2010-01-05");
    assert_eq!(refusal(early), "supplier-posting.early");
    for (kind, amount, open) in [
        ("payment", 200, 700),
        ("payment", 700, 0),
        ("credit-note", 100, -100),
        ("refund", 100, 0),
    ] {
        buyer.call(post(kind, amount));
        assert_eq!(list(false)["rows"][0]["invoice"]["open"], open);
        assert_eq!(list(true)["total"], u8::from(open != 0));
        let home = buyer.call(json!({ "call": "home" })).to_string();
        assert_eq!(home.contains("supplier-invoice-overdue"), open > 0);
        assert_eq!(home.contains("supplier-refund"), open < 0);
    }
    let postings = list(false)["rows"][0]["postings"].take();
    let kinds = Vec::from_iter(postings.as_object().unwrap().values().map(|posting| &posting["kind"]));
    assert_eq!(kinds, ["payment", "payment", "credit-note", "refund"]);
    for (kind, amount, code) in [
        ("payment", 0, "billing.amount"),
        ("payment", 1, "supplier-posting.overpaid"),
        ("payment", 200, "supplier-posting.repeated"),
        ("credit-note", 801, "supplier-invoice.overcredited"),
        ("refund", 801, "supplier-invoice.overrefunded"),
    ] {
        assert_eq!(refusal(post(kind, amount)), code);
    }
    let removal = json!({ "call": "supplier-invoice-save", "order": purchase, "replaces": "R-1" });
    assert_eq!(refusal(removal), "supplier-invoice.has-postings");
    let mut ahead = post("payment", 1);
    ahead["posting"]["day"] = json!("2099-01-01");
    assert_eq!(refusal(ahead), "billing.future-day");

    let mut corrected = entry(purchase, "R-1", 950);
    corrected["replaces"] = json!("R-1");
    buyer.call(corrected.clone());
    assert_eq!(list(true)["open"][0]["amount"], 50);
    corrected["invoice"]["total"]["currency"] = json!("EUR");
    assert_eq!(refusal(corrected), "supplier-invoice.has-postings");
    buyer.call(json!({ "call": "supplier-invoice-mark", "order": purchase, "number": "R-1", "paid": true }));
    assert_eq!(refusal(post("credit-note", 1)), "supplier-invoice.marked");
}

#[test]
fn an_invoice_gets_its_right_supplier_purchase_and_credit_note() {
    let buyer = &firm("Rhein Import", "DE");
    let wrong = &partner(buyer, "W", "Anxi Tea", "CN");
    let supplier = &partner(buyer, "S", "Wuyi Tea", "CN");
    product(buyer, "POT", "Teapot");
    let purchase = &order(buyer, "purchase", supplier, "POT");
    let only_row = || {
        let mut page = buyer.call(json!({ "call": "payables", "unpaid": false, "text": "", "offset": 0, "limit": 9 }));
        assert_eq!(page["total"], 1);
        page["rows"][0].take()
    };
    let reassign = |from: &Value, to: &Value| {
        let invoice = entry(to, "R-1", 900)["invoice"].take();
        buyer.app().call(
            json!({ "call": "supplier-invoice-move", "order": from, "number": "R-1", "to": to, "invoice": invoice }),
        )
    };
    let credit = |amount: i64, replaces: &Value| {
        buyer.call(
            json!({ "call": "supplier-posting-add", "order": supplier, "number": "R-1", "replaces": replaces,
            "posting": { "kind": "credit-note", "day": "2020-01-05", "amount": amount } }),
        );
    };
    buyer.call(entry(wrong, "R-1", 900));
    reassign(wrong, supplier).unwrap();
    assert_eq!(only_row()["supplier"], *supplier);
    credit(800, &Value::Null);
    credit(200, &only_row()["lines"][0]["id"]);
    assert_eq!(
        reassign(supplier, wrong).unwrap_err()["code"],
        "supplier-invoice.has-postings"
    );
    reassign(supplier, purchase).unwrap();
    assert_eq!(only_row()["subject"], *purchase);
    assert_eq!(only_row()["open"], 700);
    crate::testing::read_model::assert_equals_rebuilt(buyer.app());
}
