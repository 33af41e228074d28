//! Tests invoices over no or several orders, and the correction of invoices and credit notes. Sums are worked out in the
//! comments.

use super::{
    balance, bill, billing, factory, firm_with_customer, in_days, pay, refusal, sell_with_vat, ship, ship_orders, sign,
};
use crate::testing::network::Machine;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};
use trade::billing::opening::OpeningInvoice;
use workspace::signing::review::sign_changes;

/// SO-2 for USD 11,865: 1,000 × 10.00 and 20 free, less 3%, a mould for 800, and 13% VAT on 10,500.
fn taxed_order(firm: &Machine, customer: &Value) -> String {
    let product = json!({ "known": firm.subject("product", "A") });
    let input = json!({ "purpose": "sale", "number": "SO-2", "party": customer, "currency": "USD",
        "lines": [{ "product": product, "quantity": pieces(1_000), "price": 100_000 },
            { "product": product, "quantity": pieces(20), "free": true }],
        "discount": { "rate": 300 }, "fees": [{ "kind": "mould", "amount": 80_000 }],
        "vat": { "rate": 1_300, "included": false }, "terms": { "letter_of_credit": "LC-77" },
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(firm, 60) } });
    sign(firm, json!({ "call": "order-review", "input": input }));
    firm.subject("order", "SO-2")
}

fn sheet(firm: &Machine, number: &str) -> Value {
    firm.call(billing(&firm.subject("invoice", number)))["invoices"][0].take()
}

fn draft(firm: &Machine, input: Value) -> Value {
    firm.call(json!({ "call": "billing-draft", "input": input }))
}

/// An order's total, what is invoiced of it, and the deposit that is set off.
fn sums(firm: &Machine, order: &str) -> [i64; 3] {
    let page = firm.call(billing(order));
    ["total", "invoiced", "deposit_used"].map(|name| page["order"][name].as_i64().unwrap())
}

fn owed(firm: &Machine) -> Value {
    firm.call(json!({ "call": "customer-account", "subject": firm.subject("partner", "K1") }))["balances"][0].take()
}

fn replace(firm: &Machine, number: &str, mut input: Value) -> Value {
    input["about"] = json!(firm.subject("invoice", number));
    json!({ "call": "billing-review", "input": input, "corrects": { "record": sheet(firm, number)["record"] } })
}

fn void(record: &Value) -> Value {
    json!({ "call": "review-void", "record": record })
}

fn says(review: &Value, code: &str) -> bool {
    review["correction"]
        .as_array()
        .unwrap()
        .iter()
        .any(|effect| effect["code"] == format!("consequence.{code}"))
}

/// A value in a sentence of a review, in English.
fn figure(review: &Value, code: &str, name: &str) -> Value {
    let mut effects = review["correction"].as_array().unwrap().iter();
    let effect = effects.find(|effect| effect["code"] == format!("consequence.{code}"));
    effect.unwrap()["names"][name]["en"].clone()
}

fn is_on_home(firm: &Machine, text: &str) -> bool {
    firm.call(json!({ "call": "home" }))["now"].to_string().contains(text)
}

fn line(firm: &Machine, product: &str, count: i64, price: Option<i64>) -> Value {
    json!({ "product": firm.subject("product", product), "quantity": pieces(count), "price": price })
}

fn printed(firm: &Machine, number: &str) -> String {
    let call =
        json!({ "call": "paper", "paper": "invoice", "subject": firm.subject("invoice", number), "language": "en" });
    super::read_pages(&super::file(firm, call)).concat().concat().join("|")
}

#[test]
fn one_invoice_covers_two_orders_and_shipments_and_credit_notes_follow_discount_and_vat() {
    let (firm, customer) = firm_with_customer();
    let first = sell_with_vat(
        &firm,
        "sale",
        "SO-1",
        &customer,
        &json!({ "rate": 0, "included": false }),
    );
    let profile = json!({ "name": { "en": "Rhine Ltd" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K2", "profile": profile }),
        json!({}),
    );
    let duplicate = json!({ "partner": firm.subject("partner", "K2") });
    let second = taxed_order(&firm, &duplicate);
    assert_eq!(
        refusal(&firm, bill(json!({ "about": first, "orders": [first, second] })))[0],
        "billing.other-customer"
    );
    firm.sign(
        "parties.partner-merged.1",
        json!({ "partner": duplicate["partner"], "into": customer["partner"] }),
        json!({}),
    );
    sign(&firm, pay(json!({ "about": first, "amount": 35_743 })));
    sign(&firm, pay(json!({ "about": second, "amount": 100_000 })));
    let shared = ship_orders(&firm, (&[&first, &second], &customer), "S1", [3_500, 7], None);
    let rest = ship(&firm, (&second, &duplicate), "S2", [520, 1], None);
    let half = draft(&firm, json!({ "about": shared }));
    assert_eq!(
        [&half["total"], &half["billed"]["deposit"]],
        [119_143 + 593_250, 85_743]
    );
    let input = json!({ "about": shared, "shipments": [shared, rest], "number": "N1", "consignee": "TO ORDER" });
    sign(&firm, bill(input));
    assert_eq!(sums(&firm, &first), [119_143, 119_143, 35_743]);
    assert_eq!(sums(&firm, &second), [1_186_500, 1_186_500, 100_000]);
    assert_eq!(firm.call(billing(&shared))["invoices"].as_array().unwrap().len(), 1);
    assert_eq!(refusal(&firm, bill(json!({ "about": rest })))[0], "billing.empty");
    assert_eq!([&owed(&firm)["open"], &owed(&firm)["deposits"]], [1_169_900, 0]);
    let paper = printed(&firm, "N1");
    assert!(
        ["SO-1", "SO-2", "LC-77", "TO ORDER", "13,056.43"]
            .iter()
            .all(|text| paper.contains(text)),
        "{paper}"
    );

    // 100 × 10.00, less 3%, plus 13%.
    let invoice = firm.subject("invoice", "N1");
    let mut returned = line(&firm, "A", 100, None);
    returned["order"] = json!(second);
    sign(&firm, bill(json!({ "about": invoice, "lines": [returned] })));
    assert_eq!(
        [sums(&firm, &first)[1], sums(&firm, &second)[1]],
        [119_143, 1_186_500 - 109_610]
    );
    sign(&firm, bill(json!({ "about": invoice, "reduction": 10_000 })));
    sign(&firm, bill(json!({ "about": invoice })));
    let notes = sheet(&firm, "N1")["credit_notes"].take();
    let taxes = notes.as_array().unwrap().iter().map(|note| {
        let credited: trade::billing::types::Billed = serde_json::from_value(note["credited"].clone()).unwrap();
        credited.total() - credited.net()
    });
    // Of the 100.00, 90.04 fall on the taxed order. Together the notes take back its 1,365.00 of VAT.
    assert_eq!(taxes.collect::<Vec<_>>(), [12_610, 1_036, 122_854]);
    assert_eq!(
        [sums(&firm, &first), sums(&firm, &second)],
        [[119_143, 0, 0], [1_186_500, 0, 0]]
    );
    assert_eq!(refusal(&firm, replace(&firm, "N1", json!({})))[0], "billing.cancelled");
    assert_equals_rebuilt(firm.app());
}

#[test]
fn invoice_is_replaced_twice_with_its_payment_and_credit_note_and_then_voided() {
    let (firm, _, order) = factory();
    let invoice = |number: &str| firm.subject("invoice", number);
    sign(&firm, pay(json!({ "about": order, "amount": 35_743 })));
    sign(
        &firm,
        bill(json!({ "about": order, "number": "INV-7", "day": "2026-01-05", "due": "2026-02-20" })),
    );
    sign(&firm, pay(json!({ "about": invoice("INV-7"), "amount": 50_000 })));
    sign(
        &firm,
        bill(json!({ "about": invoice("INV-7"), "lines": [line(&firm, "B", 2, None)] })),
    );
    printed(&firm, "INV-7");
    let priced =
        |count: i64| json!({ "lines": [line(&firm, "A", 3_000, None), line(&firm, "B", count, Some(100_000))] });
    assert_eq!(
        refusal(&firm, replace(&firm, "INV-7", priced(1)))[0],
        "billing.credit-in-the-way"
    );
    assert!(says(&sign(&firm, replace(&firm, "INV-7", priced(7))), "invoice-sent"));
    let review = sign(&firm, replace(&firm, "INV-7-R2", json!({ "letter_of_credit": "LC-1" })));
    assert!(says(&review, "billing-replaced") && !says(&review, "invoice-sent"));
    assert!(says(&review, "order-keeps-prices"));
    assert_eq!(firm.call(billing(&order))["order"]["ordered"], 119_143);
    // 1,000.50 + 70.00 + 100.00, less 357.43 of deposit, 500.00 paid and 20.00 credited.
    let last = sheet(&firm, "INV-7-R3");
    assert_eq!(
        [&last["day"], &last["due"], &last["billed"]["replaces"]],
        ["2026-01-05", "2026-02-20", "INV-7-R2"]
    );
    assert_eq!([&last["balance"]["total"], &owed(&firm)["open"]], [117_050, 29_307]);
    let old = firm.call(billing(&invoice("INV-7")));
    assert_eq!(old["replaced_by"], invoice("INV-7-R2"));
    assert_eq!(
        firm.call(json!({ "call": "open", "subject": invoice("INV-7") }))["row"]["status"],
        "cancelled"
    );
    assert_eq!(draft(&firm, json!({ "about": order }))["number"], "INV-8");

    let about = invoice("INV-7-R3");
    let mut fewer = bill(json!({ "about": about, "lines": [line(&firm, "B", 1, None)] }));
    fewer["corrects"] = json!({ "record": last["credit_notes"][0]["record"] });
    sign(&firm, fewer);
    let note = sheet(&firm, "INV-7-R3")["credit_notes"][0].take();
    assert_eq!(
        json!([note["number"], balance(&firm, &about)["open"]]),
        json!(["INV-7-C1-R4", 30_307])
    );
    sign(&firm, void(&note["record"]));
    let reused = bill(json!({ "about": about, "reduction": 1, "number": note["number"] }));
    assert_eq!(refusal(&firm, reused)[0], "billing.number-taken");
    assert_eq!(sums(&firm, &order), [117_050, 117_050, 35_743]);
    sign(&firm, void(&last["record"]));
    assert_eq!(sums(&firm, &order), [119_143, 0, 0]);
    assert_eq!([&owed(&firm)["open"], &owed(&firm)["on_account"]], [0, 50_000]);
    assert!(!is_on_home(&firm, "invoice-overdue"));
    assert_eq!(
        refusal(
            &firm,
            bill(json!({ "about": order, "number": "INV-7", "vat_treatment": "outside-scope" }))
        )[0],
        "billing.number-taken"
    );
    assert_equals_rebuilt(firm.app());
}

/// The shipment's packing that stands.
fn packing(firm: &Machine, shipment: &str) -> Value {
    let page = firm.call(json!({ "call": "open", "subject": shipment }));
    let stands = |entry: &&Value| entry["payload"]["kind"] == "logistics.packed.1" && entry["voided_by"].is_null();
    page["timeline"]
        .as_array()
        .unwrap()
        .iter()
        .find(stands)
        .unwrap()
        .clone()
}

fn repack(firm: &Machine, shipment: &str, count: i64) -> Value {
    let mut entry = packing(firm, shipment);
    entry["payload"]["body"]["packages"][0]["contents"][0]["quantity"] = pieces(count);
    sign(
        firm,
        json!({ "call": "review", "payloads": [entry["payload"]], "corrects": { "record": entry["id"] } }),
    )
}

#[test]
fn corrected_packing_replaces_its_invoice_or_asks_for_that() {
    let (firm, customer, _) = factory();
    let order = taxed_order(&firm, &customer);
    let shipment = ship(&firm, (&order, &customer), "S1", [1_000, 1], None);
    sign(
        &firm,
        bill(json!({ "about": shipment, "number": "N1", "lines": [line(&firm, "A", 1_000, Some(90_000))] })),
    );
    let review = repack(&firm, &shipment, 950);
    assert!(says(&review, "billing-replaced"));
    assert_eq!(figure(&review, "billing-fee-changes", "after"), "USD\u{a0}760.00");
    // 950 × 9.00 less 3%, and 95% of the mould, plus 13%.
    assert_eq!(
        [&sheet(&firm, "N1-R2")["balance"]["total"], &owed(&firm)["open"]],
        [1_023_046; 2]
    );
    assert!(!is_on_home(&firm, "invoice-differs"));

    sign(
        &firm,
        replace(&firm, "N1-R2", json!({ "lines": [line(&firm, "A", 940, None)] })),
    );
    assert!(says(&repack(&firm, &shipment, 900), "invoice-differs"));
    assert!(is_on_home(&firm, "invoice-differs"));
    assert_equals_rebuilt(firm.app());
    sign(&firm, replace(&firm, "N1-R3", json!({ "afresh": true })));
    assert_eq!(sums(&firm, &order), [1_186_500, 1_067_850, 0]);
    assert!(!is_on_home(&firm, "invoice-differs"));
    assert!(says(
        &sign(&firm, void(&packing(&firm, &shipment)["id"])),
        "invoice-void"
    ));
    assert_eq!(sums(&firm, &order), [1_186_500, 0, 0]);
}

#[test]
fn home_names_goods_that_are_invoiced_twice_or_no_longer() {
    let (firm, customer, order) = factory();
    let shipment = ship(&firm, (&order, &customer), "S1", [3_000, 7], None);
    let at = json!({ "time": in_days(&firm, 0), "zone": "+01:00" });
    for (kind, port) in [
        ("logistics.departed.1", place("Ningbo", "CNNBO")),
        ("logistics.arrived.1", place("Hamburg", "DEHAM")),
    ] {
        firm.sign(
            kind,
            json!({ "shipment": shipment, "place": port, "at": at, "mode": "vessel" }),
            json!({}),
        );
    }
    let first = sign(&firm, bill(json!({ "about": shipment, "number": "N1" })))["records"][0].take();
    let mut body = first["payload"]["body"].clone();
    body["number"] = json!("N2");
    firm.sign("marketplace.invoiced.1", body, first["private"]["fields"].clone());
    assert!(is_on_home(&firm, "invoice-repeated"));
    sign(&firm, void(&sheet(&firm, "N2")["record"]));
    assert!(!is_on_home(&firm, "invoice-repeated"));
    assert!(!is_on_home(&firm, "marketplace.invoiced"));
    sign(&firm, void(&sheet(&firm, "N1")["record"]));
    assert!(is_on_home(&firm, "marketplace.invoiced"));
}

#[test]
fn invoices_without_an_order_are_issued_printed_and_corrected() {
    let (firm, customer, _) = factory();
    let input = json!({ "about": customer["partner"], "number": "N1", "currency": "EUR",
        "lines": [line(&firm, "A", 2, Some(500_000))], "fees": [{ "kind": "other", "text": "Courier", "amount": 1_900 }],
        "vat": { "rate": 1_900, "included": true } });
    sign(&firm, bill(input));
    sign(&firm, replace(&firm, "N1", json!({ "discount": { "rate": 1_000 } })));
    for mut input in [
        json!({ "lines": [line(&firm, "A", 1, Some(1))] }),
        json!({ "discount": { "rate": 100 } }),
        json!({ "vat": { "rate": 700, "included": true } }),
    ] {
        input["about"] = json!(firm.subject("invoice", "N1-R2"));
        assert_eq!(refusal(&firm, bill(input))[0], "billing.credit-repriced");
    }
    let options = firm.call(json!({ "call": "paper-options", "subject": firm.subject("invoice", "N1-R2") }));
    assert!(options["gaps"].to_string().contains("own-vat-number"), "{options}");
    let paper = printed(&firm, "N1-R2");
    assert!(paper.contains("Courier") && paper.contains("109.00"), "{paper}");
    let opening = OpeningInvoice {
        number: "OLD-3".to_owned(),
        customer: serde_json::from_value(customer.clone()).unwrap(),
        day: "2024-03-01".parse().unwrap(),
        due: "2024-04-01".parse().unwrap(),
        currency: "EUR".to_owned(),
        total: 70_000,
        paid: 20_000,
        paid_on: None,
        note: None,
    };
    let workspace = firm.app().workspace().unwrap();
    sign_changes(&workspace, opening.changes(&workspace.party()).unwrap()).unwrap();
    sign(&firm, replace(&firm, "OLD-3", json!({ "total": 60_000 })));
    assert_eq!(sheet(&firm, "OLD-3")["due"], "2024-04-01");
    assert_eq!(owed(&firm)["ageing"], json!([10_900, 0, 0, 0, 40_000]));
    assert_eq!(draft(&firm, json!({ "about": customer["partner"] }))["number"], "N2");
    let credit = OpeningInvoice {
        number: "GS-1".to_owned(),
        total: -15_000,
        paid: 0,
        ..opening
    };
    sign_changes(&workspace, credit.changes(&workspace.party()).unwrap()).unwrap();
    let account = firm.call(json!({ "call": "customer-account", "subject": customer["partner"] }));
    assert_eq!(account["credits"], json!({ "EUR": 15_000 }));
    let export =
        json!({ "call": "statement-export", "customer": customer["partner"], "format": "pdf", "language": "en" });
    let statement = super::read_pages(&super::file(&firm, export))
        .concat()
        .concat()
        .join("|");
    assert!(statement.contains("Credit note"), "{statement}");
    assert_equals_rebuilt(firm.app());
}

#[test]
fn shares_ignore_an_earlier_price_and_further_cartons_replace_the_invoice() {
    let (firm, customer, _) = factory();
    let order = taxed_order(&firm, &customer);
    sign(&firm, pay(json!({ "about": order, "amount": 100_000 })));
    let first = ship(&firm, (&order, &customer), "S1", [100, 1], None);
    sign(
        &firm,
        bill(json!({ "about": first, "lines": [line(&firm, "A", 100, Some(10_000))] })),
    );
    let pack = |subject: &str, cartons: u32| {
        let mut draft = firm.call(json!({ "call": "packing-draft", "subject": subject }));
        let mut input = draft["input"].take();
        input["number"] = json!("S2");
        input["origin"] = json!("CN");
        input["shortfall"] = json!({ "rest": "new-lot" });
        input["legs"] =
            json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
        input["rows"] = json!([{ "product": firm.subject("product", "A"), "cartons": cartons, "per_carton": "100", "gross_grams": 600 }]);
        let corrects = draft["packing"].as_str().map(|record| json!({ "record": record }));
        let review = firm.call(json!({ "call": "packing-review", "input": input, "corrects": corrects }));
        firm.call(json!({ "call": "sign", "review": review["review"]["review"], "draft": null }));
        review["review"].clone()
    };
    let amounts = |number: &str| {
        let sheet = sheet(&firm, number);
        json!([sheet["balance"]["total"], sheet["billed"]["deposit"]])
    };
    let second = firm.subject("shipment", "S2");
    pack(&order, 2);
    sign(&firm, bill(json!({ "about": second, "number": "N2" })));
    assert_eq!(amounts("N2"), json!([237_300, 20_000]), "a fifth of the order");
    assert_eq!(
        figure(&pack(&second, 3), "billing-deposit-changes", "after"),
        "USD\u{a0}300.00"
    );
    assert_eq!(amounts("N2-R2"), json!([355_950, 30_000]));

    // 400 of 1,000 are invoiced, which leaves 480.00 of the mould, plus 13%.
    let review = sign(
        &firm,
        json!({ "call": "order-step-review", "orders": [order], "step": "close" }),
    );
    assert_eq!(figure(&review, "order-fee-left", "amount"), "USD\u{a0}480.00");
    assert_eq!(firm.call(billing(&order))["order"]["uninvoiced"], 54_240);
    sign(&firm, bill(json!({ "about": order, "number": "N3" })));
    assert_eq!(amounts("N3"), json!([54_240, 54_240]));
    assert_eq!(owed(&firm)["uninvoiced"], 119_143, "only SO-1");
    let unshipped = firm.subject("order", "SO-1");
    sign(
        &firm,
        json!({ "call": "order-step-review", "orders": [unshipped], "step": "close" }),
    );
    let balance = firm.call(billing(&unshipped))["order"].take();
    assert_eq!([&balance["uninvoiced"], &balance["deposit_open"]], [0, 0]);
}

#[test]
fn samples_without_an_order_get_an_invoice_for_customs() {
    let (firm, customer, _) = factory();
    let shipment = ship_orders(&firm, (&[], &customer), "S1", [3, 2], None);
    let mut input = json!({ "about": shipment, "number": "N1", "currency": "USD" });
    assert_eq!(draft(&firm, input.clone())["problems"][0]["code"], "billing.no-value");
    input["lines"] = json!([("A", 3), ("B", 2)].map(|(product, count)| {
        let mut free = line(&firm, product, count, Some(70_000));
        free["discount"] = json!({ "rate": 10_000 });
        free
    }));
    sign(&firm, bill(input));
    assert_eq!(sheet(&firm, "N1")["balance"]["total"], 0);

    let mut correction = bill(json!({ "about": firm.subject("invoice", "N1"), "note": "Samples" }));
    correction["corrects"] = json!({ "record": sheet(&firm, "N1")["record"] });
    sign(&firm, correction);
    let options = firm.call(json!({ "call": "paper-options", "subject": shipment }));
    assert_eq!(options["papers"][0]["number"], "N1-R2");
    let workspace = firm.app().workspace().unwrap();
    let declared = trade::papers::consignment::of_shipment(&workspace, &shipment.parse().unwrap()).unwrap();
    assert_eq!(declared.charges.unwrap().total, 3_500);
}

#[test]
fn an_invoice_from_before_the_packing_offers_the_set_of_documents() {
    let (firm, customer, order) = factory();
    sign(&firm, bill(json!({ "about": order, "number": "N1" })));
    let shipment = ship(&firm, (&order, &customer), "S1", [3, 2], None);
    let options = firm.call(json!({ "call": "paper-options", "subject": firm.subject("invoice", "N1") }));
    assert_eq!(options["shipment"], shipment);
}

#[test]
fn a_review_is_not_signed_once_its_grounds_have_changed() {
    let (firm, _, order) = factory();
    let review = |input: Value| firm.call(crate::testing::answer_billing(firm.app(), bill(input)));
    let signing = |review: &Value| json!({ "call": "sign", "review": review["review"] });
    let [first, second] = ["I-1", "I-2"].map(|number| review(json!({ "about": order, "number": number })));
    firm.call(signing(&first));
    assert_eq!(refusal(&firm, signing(&second))[0], "billing.empty");
    assert_eq!(sums(&firm, &order)[1], 119_143);

    let invoice = firm.subject("invoice", "I-1");
    let payment = |amount: i64| firm.call(pay(json!({ "about": invoice, "amount": amount })));
    let [part, whole] = [100, 119_143].map(payment);
    let note = json!({ "call": "review", "payloads": [crate::testing::product_payload("C")] });
    let unrelated = firm.call(note);
    firm.call(signing(&part));
    assert!(firm.app().call(signing(&whole)).is_err());
    assert_eq!(balance(&firm, &invoice)["open"], 119_043);
    firm.call(signing(&unrelated));
}

#[test]
fn the_lines_of_a_note_are_joined() {
    let (firm, _, order) = factory();
    let review = sign(
        &firm,
        bill(json!({ "about": order, "note": "Thank you.\r\nSee you\tin May." })),
    );
    let note = &review["records"][0]["private"]["fields"]["partner_note"];
    assert_eq!(note, "Thank you. See you in May.");
}

#[test]
fn a_revision_after_a_restore_has_no_number_that_a_lost_one_may_have() {
    let (former, customer) = firm_with_customer();
    let order = taxed_order(&former, &customer);
    sign(&former, bill(json!({ "about": order, "number": "INV-7" })));
    printed(&former, "INV-7");
    let backup = former.call(json!({ "call": "backup" }));
    let revise = |firm: &Machine| {
        let review = firm.call(replace(firm, "INV-7", json!({ "letter_of_credit": "LC-1" })));
        let mut records = review["records"].as_array().unwrap().iter();
        let invoice = records.find(|record| record["payload"]["kind"] == "marketplace.invoiced.1");
        invoice.unwrap()["payload"]["body"]["number"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    assert_eq!(revise(&former), "INV-7-R2");
    let firm = Machine::restored(&backup);
    firm.go_on();
    let letters = workspace::backup::restores::all_letters(&firm.app().workspace().unwrap()).unwrap();
    assert_eq!(revise(&firm), format!("INV-7-{}-R2", letters[0]));
}
