//! Tests quotations, orders, customers' terms and price lists through the calls, alone and between firms.

use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_ok, product_payload, sign};
use app::App;
use ledger::Subject;
use serde_json::{Value, json};

pub(super) fn own(app: &App, subject_type: &str, number: &str) -> Subject {
    Subject::owned(subject_type, &app.workspace().unwrap().party(), number).unwrap()
}

fn customer(app: &App) -> Value {
    let profile = json!({ "name": { "en": "Licht" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let body = json!({ "number": "C-1", "profile": profile });
    sign(app, json!({ "kind": "parties.partner-named.1", "body": body }));
    json!({ "partner": own(app, "partner", "C-1") })
}

pub(super) fn line(product: Value, pieces: i64, price: i64) -> Value {
    json!({ "product": product, "quantity": { "value": pieces, "scale": 0, "unit": "H87" }, "price": price })
}

pub(super) fn new_product(number: &str) -> Value {
    json!({ "new": { "number": number, "name": { "en": "Lamp" } } })
}

pub(super) fn input(purpose: &str, party: &Value, lines: Vec<Value>) -> Value {
    json!({ "purpose": purpose, "party": party, "lines": lines, "currency": "USD",
        "delivery": { "incoterm": "FOB", "place": { "name": "Ningbo" }, "by": "2099-01-20T23:59:59.000Z" },
        "until": "2099-01-01T00:00:00.000Z",
        "terms": { "reference": "4500123", "notify": { "name": "Spedition Nord", "address": "Hamburg" },
            "schedule": [{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy", "days": 5 }] } })
}

/// Reviews and signs, and returns the kinds that were signed.
pub(super) fn submit(app: &App, input: &Value) -> Vec<String> {
    let review = call_ok(app, json!({ "call": "order-review", "input": input }));
    assert_eq!(review["problems"], json!([]));
    call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let records = review["records"].as_array().unwrap().iter();
    let kinds = records.map(|record| record["payload"]["kind"].as_str().unwrap().to_owned());
    kinds.collect()
}

fn draft(app: &App, purpose: &str, party: &Value) -> Value {
    call_ok(
        app,
        json!({ "call": "order-draft", "purpose": purpose, "party": party }),
    )
}

pub(super) fn sheet(app: &App, order: &Subject) -> Value {
    call_ok(app, json!({ "call": "order-sheet", "order": order }))
}

#[test]
fn first_order_defines_products_and_is_remembered() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let customer = customer(&app);
    let number = draft(&app, "sale", &customer)["number"].as_str().unwrap().to_owned();
    assert!(number.starts_with("SO-20") && number.ends_with("-0001"), "{number}");
    assert_eq!(draft(&app, "sale", &customer)["usual"]["incoterm"], "DAP");
    let lines = vec![line(new_product("A"), 333, 385), line(new_product("B"), 3, 123_450)];
    let mut order = input("sale", &customer, lines);
    order["freight"] = json!(1);
    let kinds = submit(&app, &order);
    assert_eq!(kinds[2..], ["marketplace.order-entered.1", "marketplace.annotated.1"]);

    // 333 × 0.0385 = 12.8205 and 3 × 12.345 = 37.035; 30% of 49.87 is 14.961.
    let sheet = sheet(&app, &own(&app, "order", &number));
    let [first, second] = [0, 1].map(|n| json!([sheet["lines"][n]["price"], sheet["lines"][n]["amount"]]));
    assert_eq!([first, second], [json!([385, 1_282]), json!([123_450, 3_704])]);
    assert_eq!(sheet["total"], json!({ "amount": 4_987, "currency": "USD" }));
    assert_eq!([0, 1].map(|n| &sheet["schedule"][n]["amount"]), [1_496, 3_491]);
    let wording = "30% deposit with the order, 70% within 5 days of the B/L copy";
    assert_eq!(sheet["payment_terms"]["en"], wording);
    assert_eq!(sheet["terms"]["reference"], "4500123");
    let options = json!({ "call": "paper-options", "subject": own(&app, "order", &number) });
    assert_eq!(call_ok(&app, options)["language"], "de");

    let next = draft(&app, "sale", &customer);
    assert_eq!(next["number"], number.replace("-0001", "-0002"));
    assert_eq!([&next["usual"]["currency"], &next["usual"]["incoterm"]], ["USD", "FOB"]);
    assert_eq!(next["usual"]["schedule"], sheet["terms"]["schedule"]);
    assert_eq!(next["usual"]["notify"][0]["address"], "Hamburg");
    let form = json!({ "values": { "number": next["number"] } });
    call_ok(
        &app,
        json!({ "call": "save-draft", "id": null, "kind": "x", "form": form }),
    );
    let stranger = draft(&app, "sale", &Value::Null);
    assert_eq!(stranger["number"], next["number"]);
    assert_eq!(stranger["usual"]["place"]["name"], "Ningbo");
    assert!(stranger["usual"]["schedule"].is_null());

    let known = || line(json!({ "known": own(&app, "product", "A") }), 1, 1);
    let mut in_sets = known();
    in_sets["quantity"]["unit"] = json!("SET");
    let unpriced = json!({ "product": new_product("C"), "quantity": known()["quantity"] });
    for (member, value, code, field) in [
        ("number", json!(number), "sales.number-taken", "number"),
        (
            "lines",
            json!([known(), in_sets]),
            "sales.line-twice",
            "lines.1.product",
        ),
        (
            "lines",
            json!([known(), unpriced]),
            "sales.price-missing",
            "lines.1.price",
        ),
        ("lines", json!(vec![known(); 501]), "shared.list-length", "lines"),
        ("currency", json!("$"), "sales.currency", "currency"),
        ("freight", json!(-1), "sales.amount", "freight"),
        (
            "terms",
            json!({ "schedule": [{ "share": 3_000, "due": "net" }] }),
            "sales.schedule",
            "schedule",
        ),
    ] {
        let mut wrong = input("sale", &customer, vec![known()]);
        wrong[member] = value;
        let error = app.call(json!({ "call": "order-review", "input": wrong })).unwrap_err();
        assert_eq!([&error["code"], &error["field"]], [code, field]);
    }
}

#[test]
fn quotation_of_500_pasted_lines_becomes_an_order_and_is_changed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let customer = customer(&app);
    let lines = (1..=500).map(|n| line(new_product(&format!("P-{n}")), n, 10_001));
    let mut quotation = input("quotation", &customer, lines.collect());
    quotation["number"] = json!("Q-1");
    submit(&app, &quotation);

    let text: String = (1..=500).map(|n| format!("p-{n}\t{n}\t2,50\n")).collect();
    let pasted = call_ok(&app, json!({ "call": "order-lines", "source": { "text": text } }));
    let pasted = (1..).zip(pasted["lines"].as_array().unwrap());
    let lines = pasted.map(|(n, one)| line(json!({ "known": one["product"]["subject"] }), n, 25_000));
    let mut order = input("sale", &Value::Null, lines.collect());
    let subject = own(&app, "order", "Q-1");
    order["order"] = json!(subject);
    assert_eq!(submit(&app, &order), ["marketplace.order-entered.1"]);
    assert_eq!(sheet(&app, &subject)["total"]["amount"], 125_250 * 250);

    order["purpose"] = json!("change");
    order["lines"].as_array_mut().unwrap().truncate(2);
    order["terms"]["reference"] = json!("4500124");
    submit(&app, &order);
    assert_eq!(sheet(&app, &subject)["terms"]["reference"], "4500123");
    let change = &call_ok(&app, json!({ "call": "open", "subject": subject }))["view"]["change"];
    let body = json!({ "order": subject, "offer": change["record"], "agreed": change["change"] });
    sign(&app, json!({ "kind": "marketplace.change-answered.1", "body": body }));
    let changed = sheet(&app, &subject);
    assert_eq!(changed["total"]["amount"], 750);
    assert_eq!(changed["terms"]["reference"], "4500124");
}

#[test]
fn price_list_reaches_the_draft_of_its_customer() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let customer = customer(&app);
    let prices =
        json!([{ "number": "A", "from": 0, "price": 38_500 }, { "number": "A", "from": 1_000, "price": 36_000 }]);
    let mut list = json!({ "name": "Europe", "currency": "EUR", "prices": prices });
    call_ok(&app, json!({ "call": "price-list-save", "list": list }));
    let terms = json!({ "price_list": "Europe", "language": "en+de" });
    call_ok(
        &app,
        json!({ "call": "customer-terms-save", "customer": customer, "terms": terms }),
    );
    assert_eq!(
        call_ok(&app, json!({ "call": "customer-terms", "customer": customer })),
        terms
    );
    assert_eq!(draft(&app, "quotation", &customer)["price_list"], list);
    assert!(draft(&app, "purchase", &customer)["price_list"].is_null());

    for (old, new) in [("Europe", "EU"), ("EU", "Europe")] {
        list["name"] = json!(new);
        call_ok(
            &app,
            json!({ "call": "price-list-save", "replaces": old, "list": list }),
        );
        assert_eq!(draft(&app, "quotation", &customer)["price_list"], list);
    }
    let again = app.call(json!({ "call": "price-list-save", "list": list }));
    assert_eq!(again.unwrap_err()["code"], "sales.list-taken");
    list["prices"][1]["from"] = json!(0);
    let twice = app.call(json!({ "call": "price-list-save", "replaces": "Europe", "list": list }));
    assert_eq!(twice.unwrap_err()["field"], "prices.1.number");
    call_ok(&app, json!({ "call": "price-list-save", "replaces": "Europe" }));
    assert_eq!(call_ok(&app, json!({ "call": "price-lists" })), json!({ "lists": [] }));
}

#[test]
fn buyer_in_an_alliance_reads_the_quoted_terms_and_not_the_sellers_notes_on_it() {
    let network = TestNetwork::new(2);
    let seller = network.join("Ningbo", "CN", "exporter");
    let buyer = network.join("Wien", "AT", "buyer");
    buyer.wait_until(&json!({ "call": "mailbox" }), "its device is known", |page| {
        let mut mailboxes = page["validators"].as_array().unwrap().iter();
        mailboxes.any(|mailbox| mailbox["complete"] == true)
    });
    let product = product_payload("A")["body"].clone();
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    let party = json!({ "party": buyer.party });
    let open = json!({ "call": "open", "subject": format!("party:{}:self", buyer.party) });
    seller.wait_until(&open, "the buyer", |page| page["view"].is_object());
    let lines = vec![line(json!({ "known": seller.subject("product", "A") }), 333, 385)];
    let sale = json!({ "call": "order-review", "input": input("sale", &party, lines.clone()) });
    assert_eq!(seller.app().call(sale).unwrap_err()["code"], "sales.has-key");
    let mut quotation = input("quotation", &party, lines);
    quotation["number"] = json!("Q-1");
    assert_eq!(submit(seller.app(), &quotation).len(), 2);

    let request = json!({ "call": "order-sheet", "order": seller.subject("order", "Q-1") });
    let sheet = buyer.wait_until(&request, "the terms", |sheet| {
        sheet["terms"]["reference"].is_string() && sheet["total"].is_object()
    });
    assert_eq!(
        [&sheet["lines"][0]["price"], &sheet["schedule"][0]["amount"]],
        [385, 385]
    );
    assert_eq!(
        buyer.call(json!({ "call": "customer-terms", "customer": party })),
        json!({})
    );
}

#[test]
fn usual_terms_follow_the_correction_of_the_only_order() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let customer = customer(&app);
    sign(&app, product_payload("A"));
    let lines = vec![line(json!({ "known": own(&app, "product", "A") }), 10, 10_000)];
    for (number, wrong, currency) in [("S-1", "USD", "EUR"), ("S-2", "EUR", "GBP")] {
        let mut sale = input("sale", &customer, lines.clone());
        sale["number"] = json!(number);
        sale["currency"] = json!(wrong);
        submit(&app, &sale);
        let mut change = input("change", &customer, lines.clone());
        change["order"] = json!(own(&app, "order", number));
        change["currency"] = json!(currency);
        let review = call_ok(&app, json!({ "call": "order-correction-review", "input": change }));
        call_ok(
            &app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        assert_eq!(draft(&app, "sale", &customer)["usual"]["currency"], "EUR");
    }
}
