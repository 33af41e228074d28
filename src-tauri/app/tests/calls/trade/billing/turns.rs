//! Tests that an open deal is somebody's turn, and that order and invoice agree on what is owed.

use super::{agree, bill, billing, define_products, firm_with_customer, home_amounts, in_days, pay, ship, sign};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

#[test]
fn a_deposit_and_a_dispute_are_somebodys_turn() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let buyer = network.join("Rhine", "DE", "buyer");
    let await_task = |firm: &Machine, column: &str, code: &str, amounts: &[&str]| {
        test_support::wait_until(code, || home_amounts(firm, column, code) == amounts);
    };
    define_products(&seller);
    let order = agree(&seller, &buyer);
    await_task(&buyer, "now", "supplier-deposit-due", &["USD 357.43"]);
    sign(&seller, pay(json!({ "about": order, "amount": 35_743 })));
    await_task(&buyer, "now", "supplier-deposit-due", &[]);

    let invoice = seller.subject("invoice", "R1");
    sign(&seller, bill(json!({ "about": order, "number": "R1" })));
    let has_amount = |page: &Value| page["invoices"][0]["balance"]["open"] == 83_400;
    buyer.wait_until(&billing(&invoice), "the invoice", has_amount);
    let page = buyer.call(json!({ "call": "open", "subject": invoice }));
    let dispute = json!({ "invoice": invoice, "owed": false, "amount": page["timeline"][0]["committed"]["amount"] });
    buyer.sign("marketplace.invoice-answered.1", dispute, json!({}));
    await_task(&seller, "now", "invoice-disputed", &["USD 834.00"]);
    await_task(&buyer, "waiting", "supplier-invoice-disputed", &["USD 834.00"]);
    sign(&seller, bill(json!({ "about": invoice, "reduction": 3_400 })));
    await_task(&buyer, "now", "supplier-invoice-credited", &["USD 800.00"]);
}

#[test]
fn a_short_receipt_is_the_sellers_turn_and_leaves_nothing_to_invoice() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let buyer = network.join("Rhine", "DE", "buyer");
    define_products(&seller);
    let order = agree(&seller, &buyer);
    let shipment = ship(
        &seller,
        (&order, &json!({ "party": buyer.party })),
        "S1",
        [3_000, 7],
        None,
    );
    let at = json!({ "time": in_days(&seller, 0), "zone": "+08:00" });
    for (kind, place) in [
        ("departed", place("Ningbo", "CNNBO")),
        ("arrived", place("Hamburg", "DEHAM")),
    ] {
        let moved = json!({ "shipment": shipment, "place": place, "at": at, "mode": "vessel" });
        seller.sign(&format!("logistics.{kind}.1"), moved, json!({}));
    }
    sign(&seller, bill(json!({ "about": shipment, "number": "R1" })));
    let product = |number: &str| seller.subject("product", number);
    let counted = json!([{ "product": product("A"), "received": pieces(2_700) },
        { "product": product("B"), "received": pieces(7) }]);
    let receipt = json!({ "order": order, "shipment": shipment, "lines": counted, "at": at });
    buyer.sign("marketplace.received.1", receipt, json!({}));
    let page = json!({ "call": "open", "subject": order });
    seller.wait_until(&page, "the receipt", |page| {
        page["view"]["shipments"][0]["counted"] == true
    });

    let missing = json!([{ "product": product("A"), "quantity": pieces(300) }]);
    let invoice = seller.subject("invoice", "R1");
    sign(
        &seller,
        bill(json!({ "about": invoice, "lines": missing, "is_final": true })),
    );
    let tasks = seller.call(json!({ "call": "home" }))["now"].to_string();
    let told = ["order-not-accepted", "order-to-ship"].map(|code| tasks.contains(code));
    let uninvoiced = seller.call(billing(&order))["order"]["uninvoiced"].take();
    assert_eq!((told, uninvoiced), ([true, false], json!(0)));
}

/// 200 pieces at EUR 10.00 that we deliver at home, with no word on VAT.
fn domestic_order(firm: &Machine, customer: &Value) -> Value {
    json!({ "purpose": "sale", "number": "SO-1", "party": customer, "currency": "EUR",
        "lines": [{ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(200), "price": 100_000 }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": in_days(firm, 60) } })
}

#[test]
fn a_domestic_order_has_the_vat_of_its_invoice() {
    let (firm, customer) = firm_with_customer();
    let mut input = domestic_order(&firm, &customer);
    let total = |input: &Value| firm.call(json!({ "call": "order-amounts", "input": input }))["total"].take();
    let previewed = total(&input);
    sign(&firm, json!({ "call": "order-review", "input": input }));
    let order = firm.subject("order", "SO-1");
    let ordered = firm.call(billing(&order))["order"]["total"].take();
    let invoiced = firm.call(json!({ "call": "billing-draft", "input": { "about": order } }))["total"].take();
    assert_eq!([previewed, ordered, invoiced], [238_000; 3]);
    input["delivery"]["place"] = place("Shanghai", "CNSHA");
    assert_eq!(total(&input), 200_000);
}

#[test]
fn the_rest_of_an_order_without_vat_is_valued_with_that_of_its_invoices() {
    let (firm, customer) = firm_with_customer();
    let mut input = domestic_order(&firm, &customer);
    input["delivery"]["place"] = place("Wien", "ATVIE");
    sign(&firm, json!({ "call": "order-review", "input": input }));
    let order = firm.subject("order", "SO-1");
    let half = json!([{ "product": firm.subject("product", "A"), "quantity": pieces(100) }]);
    sign(&firm, bill(json!({ "about": order, "lines": half })));
    let sums = firm.call(billing(&order))["order"].take();
    assert_eq!([&sums["total"], &sums["uninvoiced"]], [238_000, 119_000]);
}

#[test]
fn an_invoice_within_china_is_no_fapiao() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    define_products(&seller);
    let notices = [("Rhine", "DE"), ("Suzhou Lights", "CN")].map(|(name, country)| {
        let profile = json!({ "name": { "en": name }, "country": country, "identifiers": [], "roles": ["buyer"] });
        seller.sign(
            "parties.partner-named.1",
            json!({ "number": country, "profile": profile }),
            json!({}),
        );
        let customer = json!({ "partner": seller.subject("partner", country) });
        let order = super::sell(&seller, "sale", country, &customer);
        sign(&seller, bill(json!({ "about": order })))
            .to_string()
            .contains("consequence.fapiao")
    });
    assert_eq!(notices, [false, true]);
}

#[test]
fn a_statement_is_proposed_in_the_language_of_both_sides() {
    let (firm, customer) = firm_with_customer();
    let language = firm.call(json!({ "call": "partner-language", "partner": customer["partner"] }));
    assert_eq!(language, "de");
}
