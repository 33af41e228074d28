//! Tests commercial lines, and correcting, closing, reopening and voiding orders and returns, through the calls.

use super::sales::{input, line, new_product, own, sheet, submit};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, sign};
use app::App;
use ledger::Subject;
use serde_json::{Value, json};

fn partner(app: &App, number: &str) -> Value {
    let profile = json!({ "name": { "en": number }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign(
        app,
        json!({ "kind": "parties.partner-named.1", "body": { "number": number, "profile": profile } }),
    );
    json!({ "partner": own(app, "partner", number) })
}

/// Signs what a call reviews, and returns the codes of what follows from it.
#[track_caller]
fn run(app: &App, call: Value) -> Vec<String> {
    let review = call_ok(app, call);
    call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let effects = review["correction"].as_array().into_iter().flatten();
    effects
        .filter_map(|effect| Some(effect["code"].as_str()?.strip_prefix("consequence.order-")?.to_owned()))
        .collect()
}

fn detail(app: &App, order: &Subject) -> Value {
    call_ok(app, json!({ "call": "open", "subject": order }))
}

/// The id of the order's newest record of a kind.
fn newest(app: &App, order: &Subject, kind: &str) -> Value {
    let detail = detail(app, order);
    let kind = format!("marketplace.{kind}.1");
    let mut entries = detail["timeline"].as_array().unwrap().iter();
    entries.rfind(|entry| entry["payload"]["kind"] == kind).unwrap()["id"].clone()
}

fn void(app: &App, order: &Subject, kind: &str) -> Value {
    json!({ "call": "review-void", "record": newest(app, order, kind) })
}

fn correct(input: &Value) -> Value {
    json!({ "call": "order-correction-review", "input": input })
}

fn step(order: &Subject, step: &str) -> Value {
    json!({ "call": "order-step-review", "orders": [order], "step": step })
}

/// 1,000 × 12.50 less 3%, 20 free spares and a mould for 800.
fn lamps(purpose: &str, customer: &Value, product: &Value) -> Value {
    let spares = json!({ "product": product, "quantity": pieces(20), "free": true });
    let mut order = input(purpose, customer, vec![line(product.clone(), 1_000, 125_000), spares]);
    (order["number"], order["discount"]) = (json!("SO-1"), json!({ "rate": 300 }));
    order["fees"] = json!([{ "kind": "mould", "amount": 80_000 }]);
    order
}

#[test]
fn order_has_one_total_through_every_correction() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let wrong = partner(app, "Licht");
    let right = partner(app, "Nord");
    let order = &own(app, "order", "SO-1");
    let known = json!({ "known": own(app, "product", "A") });
    submit(app, &lamps("sale", &wrong, &new_product("A")));
    assert_eq!(run(app, void(app, order, "order-entered")), ["void"]);
    assert_eq!(list_table(app, "orders", "active")["total"], 0);
    submit(app, &lamps("sale", &wrong, &known));
    let totals = || {
        let sheet = sheet(app, order);
        let billing = call_ok(app, json!({ "call": "billing", "subject": order }));
        json!([
            sheet["calculation"]["total"],
            sheet["total"]["amount"],
            billing["order"]["deposit_agreed"]
        ])
    };
    assert_eq!(totals(), json!([1_292_500, 1_292_500, 387_750]));
    assert_eq!(sheet(app, order)["lines"][0]["quantity"], pieces(1_020));

    let mut change = lamps("change", &wrong, &known);
    change["order"] = json!(order);
    assert_eq!(call_error_code(app, correct(&change)), "sales.unchanged");
    (change["party"], change["currency"], change["lines"][0]["price"]) = (right.clone(), json!("EUR"), json!(100_000));
    (change["delivery"]["incoterm"], change["terms"]["schedule"][1]["days"]) = (json!("CIF"), json!(0));
    change["terms"]["letter_of_credit"] = json!("LC-7");
    assert_eq!(
        run(app, correct(&change)),
        ["new-partner", "new-delivery", "new-total", "new-periods"]
    );
    assert_eq!(totals(), json!([1_050_000, 1_050_000, 315_000]));
    assert_eq!(detail(app, order)["view"]["buyer"], right);
    assert_eq!(sheet(app, order)["terms"]["letter_of_credit"], "LC-7");

    run(
        app,
        json!({ "call": "payment-review", "input": { "about": order, "amount": 315_000 } }),
    );
    change["currency"] = json!("USD");
    for refused in [correct(&change), void(app, order, "order-entered")] {
        assert_eq!(call_error_code(app, refused), "sales.deposit-held");
    }
    for (name, status) in [("cancel", "cancelled"), ("close", "closed")] {
        assert_eq!(run(app, step(order, name)), [status, "deposit-stays"]);
        assert_eq!(list_table(app, "orders", status)["total"], 1);
        assert_eq!(run(app, void(app, order, "change-answered")), ["reopened"]);
    }
    assert_eq!(list_table(app, "orders", "agreed")["total"], 1);
    run(app, json!({ "call": "billing-review", "input": { "about": order } }));
    assert_eq!(call_error_code(app, correct(&change)), "sales.invoiced");
    (change["currency"], change["discount"]) = (json!("EUR"), Value::Null);
    assert_eq!(run(app, correct(&change)), ["new-total", "invoices-stay"]);

    let mut quotation = lamps("quotation", &wrong, &known);
    let quoted = &own(app, "order", "QT-1");
    quotation["number"] = json!("QT-1");
    submit(app, &quotation);
    (quotation["order"], quotation["party"], quotation["number"]) = (json!(quoted), right, Value::Null);
    assert_eq!(run(app, correct(&quotation)), ["written-anew", "withdrawn"]);
    run(app, void(app, quoted, "declined"));
    assert_eq!(list_table(app, "orders", "quoted")["total"], 2);
    assert_equals_rebuilt(app);
}

/// An order of so many products, of whose first the customer has received ten pieces.
fn received_order(app: &App, customer: &Value, products: usize) -> (Subject, Subject) {
    let number = products.to_string();
    let workspace = app.workspace().unwrap();
    let lines = (0..products).map(|index| line(new_product(&format!("{number}-{index}")), 10, 10_000));
    let mut entered = input("sale", customer, lines.collect());
    let from = place("Ningbo", "CNNBO");
    let to = place("Hamburg", "DEHAM");
    (entered["number"], entered["delivery"]["place"]) = (json!(number), from.clone());
    submit(app, &entered);
    let order = own(app, "order", &number);
    let shipment = own(app, "shipment", &number);
    let product = own(app, "product", &format!("{number}-0"));
    let at = json!({ "time": workspace.clock.now(), "zone": "+08:00" });
    let plan = json!({ "number": number, "consignor": { "party": workspace.party() }, "consignee": customer,
        "legs": [{ "from": from, "to": to, "mode": "vessel" }], "orders": [order] });
    let lot = json!({ "number": number, "product": product, "quantity": pieces(10), "place": from, "at": at, "origin": "CN" });
    let contents = json!([{ "subject": own(app, "lot", &number), "quantity": pieces(10) }]);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": contents }]);
    let received = json!([{ "product": product, "received": pieces(10) }]);
    for (kind, body) in [
        ("supply-chain.lot-made.1", lot),
        ("logistics.shipment-planned.1", plan),
        (
            "logistics.packed.1",
            json!({ "shipment": shipment, "packages": packages, "place": from, "at": at }),
        ),
        (
            "logistics.departed.1",
            json!({ "shipment": shipment, "place": from, "at": at, "mode": "vessel" }),
        ),
        (
            "marketplace.received.1",
            json!({ "order": order, "shipment": shipment, "lines": received, "at": at }),
        ),
    ] {
        sign(app, json!({ "kind": kind, "body": body }));
    }
    (order, product)
}

#[test]
fn return_and_refund_are_taken_back_on_small_and_large_orders() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let customer = partner(app, "Licht");
    for products in [1, 21] {
        let (order, product) = &received_order(app, &customer, products);
        assert_eq!(call_error_code(app, void(app, order, "order-entered")), "sales.shipped");
        let view = || detail(app, order)["view"].clone();
        let before = view();
        let asked =
            json!({ "order": order, "lines": [{ "product": product, "quantity": pieces(4) }], "reason": "defect" });
        sign(app, json!({ "kind": "marketplace.return-asked.1", "body": asked }));
        let requested = view();
        let request = newest(app, order, "return-asked");
        let refund = |share: u32| {
            let body = json!({ "order": order, "request": request, "refund": share });
            sign(app, json!({ "kind": "marketplace.return-closed.1", "body": body }));
        };
        for share in [10_000, 5_000]
            .into_iter()
            .filter(|share| products == 1 || *share == 10_000)
        {
            refund(share);
            run(app, void(app, order, "return-closed"));
            assert_eq!(view(), requested);
        }
        refund(10_000);
        run(app, void(app, order, "return-asked"));
        assert_eq!(view()["lines"], before["lines"]);
        assert_eq!(
            view()["returns"][0]["standing"],
            json!((products > 1).then_some("ended"))
        );
    }
    assert_equals_rebuilt(app);
}

#[test]
fn returned_and_credited_goods_are_not_invoiced_again() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let (order, product) = &received_order(app, &partner(app, "Licht"), 1);
    let request = |input: Value| json!({ "call": "billing-review", "input": input });
    let bill = |input: Value| run(app, crate::testing::answer_billing(app, request(input)));
    bill(json!({ "about": order, "number": "R1" }));
    let lines = json!([{ "product": product, "quantity": pieces(4) }]);
    let asked = json!({ "order": order, "lines": lines, "reason": "defect" });
    sign(app, json!({ "kind": "marketplace.return-asked.1", "body": asked }));
    let body = json!({ "order": order, "request": newest(app, order, "return-asked"), "refund": 10_000 });
    let refund = json!({ "kind": "marketplace.return-closed.1", "body": body });
    let review = call_ok(app, json!({ "call": "review", "payloads": [refund] })).to_string();
    assert!(review.contains("consequence.return-stock") && review.contains("consequence.return-credit"));
    sign(app, refund);
    bill(json!({ "about": own(app, "invoice", "R1"), "lines": lines }));
    let page = call_ok(app, json!({ "call": "billing", "subject": order }));
    assert_eq!(page["order"]["uninvoiced"], 0);
    let draft = call_ok(app, json!({ "call": "billing-draft", "input": { "about": order } }));
    assert_eq!(draft["total"], 0);
}
