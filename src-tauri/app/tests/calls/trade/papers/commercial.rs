//! Tests free goods, discounts, fees and VAT on documents and declarations, against amounts calculated by hand.

use super::Export;
use super::issued::{assert_has, codes};
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

/// Sells 100 of the first product at 10.00 with 5 free spares, a discount of 3 % and a mould for 200.00.
fn sell(export: &Export, number: &str, change: impl FnOnce(&mut Value)) -> String {
    let product = json!({ "known": export.firm.subject("product", "MH-0001") });
    let mut input = json!({ "purpose": "sale", "number": number, "currency": "USD",
        "party": { "partner": export.firm.subject("partner", "K1") },
        "lines": [{ "product": product, "quantity": pieces(100), "price": 100_000 },
            { "product": product, "quantity": pieces(5), "free": true, "text": "Spares" }],
        "discount": { "rate": 300 }, "fees": [{ "kind": "mould", "amount": 20_000 }],
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
    change(&mut input);
    export.sign(json!({ "call": "order-review", "input": input }));
    export.firm.subject("order", number)
}

fn ship(export: &Export, number: &str, orders: &[&String], counts: &[i64]) -> String {
    let rows = export.lines.iter().zip(counts).map(|(line, count)| {
        json!({ "product": export.firm.subject("product", &line.article), "cartons": 1,
            "per_carton": count.to_string(), "gross_grams": 50_000 })
    });
    let input = json!({ "subject": orders[0], "orders": orders, "number": number, "bill_of_lading": format!("BL-{number}"),
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }],
        "containers": [], "origin": "CN", "shortfall": { "rest": "new-lot" }, "rows": Vec::from_iter(rows) });
    export.sign(json!({ "call": "packing-review", "input": input }));
    export.firm.subject("shipment", number)
}

fn bill(export: &Export, number: &str, mut input: Value) -> Value {
    input["number"] = json!(number);
    let is_orderless = input["about"]
        .as_str()
        .is_some_and(|about| about.starts_with("partner:"));
    let goods = is_orderless.then(|| json!({ "has_left": false }));
    export.sign(json!({ "call": "billing-review", "input": input, "goods": goods }));
    let printed = export.reprint("invoice", &export.firm.subject("invoice", number), None);
    assert!(codes(&printed).is_empty(), "{printed}");
    printed["text"].clone()
}

/// Both borders get these values, and the checks find no fault with them.
#[track_caller]
fn assert_declared(export: &Export, shipment: &str, cents: &[i64]) {
    let draft = export
        .firm
        .call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }));
    assert_eq!(draft["private"]["values"]["lines"], json!(cents));
    let typed =
        json!({ "shipment": shipment, "declaration": draft["body"]["declaration"], "private": draft["private"] });
    let findings = export.firm.call(json!({ "call": "customs-check", "typed": typed }))[0]["findings"].take();
    let is_about_money = |found: &Value| found["check"] == "amount" || found["check"] == "arithmetic";
    assert!(!findings.as_array().unwrap().iter().any(is_about_money), "{findings:#}");
    let form = export
        .firm
        .call(json!({ "call": "declaration-draft", "shipment": shipment, "input": {} }))["form"]
        .take();
    assert_eq!(form["total"], (cents.iter().sum::<i64>() as f64 / 100.0).to_string());
}

#[test]
fn spares_discount_and_mould_give_one_value_on_all_papers() {
    let export = Export::ordered(1);
    let order = sell(&export, "A", |_| {});
    let shipment = ship(&export, "S1", &[&order], &[105]);
    assert_declared(&export, &shipment, &[117_000]);
    let shown = ["Spares", "Free of charge", "3%|-30|Mould fee", "|200|Total", "|1170|"];
    assert_has(&bill(&export, "R1", json!({ "about": shipment })), &shown);
    assert_has(&export.reprint("pro-forma", &order, None), &shown);
    assert_has(
        &export.reprint("origin-application", &shipment, None),
        &["|105|", "|1170|"],
    );
    assert_declared(&export, &shipment, &[117_000]);

    // The spares travel last, so the first 60 pieces bear 60 % of the price.
    let order = sell(&export, "B", |_| {});
    let parts = [
        ship(&export, "S2", &[&order], &[60]),
        ship(&export, "S3", &[&order], &[45]),
    ];
    assert_declared(&export, &parts[1], &[46_800]);
    let both = bill(&export, "R2", json!({ "about": order, "shipments": parts }));
    assert_has(&both, &["BL-S2", "BL-S3", "|1170|", "2 carton(s)", "100.00 kg"]);
    assert_declared(&export, &parts[0], &[70_200]);

    let line = json!({ "product": export.firm.subject("product", "MH-0001"), "quantity": pieces(2), "price": 595_000 });
    let input = json!({ "about": export.firm.subject("partner", "K1"), "currency": "EUR", "lines": [line],
        "vat": { "rate": 1_900, "included": true } });
    assert_has(
        &bill(&export, "R3", input),
        &["Müller", "|119|Includes VAT 19% on 100.00"],
    );
}

#[test]
fn two_orders_share_an_invoice_under_a_letter_of_credit() {
    let export = Export::ordered(2);
    let vat = json!({ "rate": 1_300, "included": false });
    let first = sell(&export, "A", |order| order["vat"] = vat.clone());
    let second = sell(&export, "B", |order| {
        (order["vat"], order["fees"]) = (vat.clone(), json!([]));
        order["lines"][0]["discount"] = json!({ "rate": 1_000 });
        order["lines"][1]["product"]["known"] = json!(export.firm.subject("product", "MH-0002"));
        order["lines"][1]["price"] = json!(40_000);
    });
    let shipment = ship(&export, "SH-2026-0004", &[&first, &second], &[205, 5]);
    let input = json!({ "about": shipment, "letter_of_credit": "LC-77", "consignee": "TO ORDER" });
    // 1,170.00 and 900.00 less 3 %; the second product is wholly free and worth 20.00.
    let shown = [
        "A, B",
        "|10|10%|900|",
        "VAT 13% on 2,043.00",
        "|265.59|",
        "|2308.59|",
        "value for customs only",
        "2,063.00",
    ];
    assert_has(&bill(&export, "R4", input), &shown);
    for paper in ["invoice", "packing-list", "shipping-instruction", "origin-application"] {
        assert_has(&export.reprint(paper, &shipment, None), &["LC-77", "TO ORDER", "R4"]);
    }
    assert_declared(&export, &shipment, &[204_300, 2_000]);
    assert_eq!(export.set(None)["warnings"], Value::Null);

    let orders = [("C", "FOB", 30), ("D", "FCA", 60)].map(|(number, incoterm, days)| {
        sell(&export, number, |order| {
            order["delivery"]["incoterm"] = json!(incoterm);
            order["terms"] = json!({ "schedule": [{ "share": 10_000, "due": "net", "days": days }] });
        })
    });
    let shipment = ship(&export, "S5", &orders.each_ref(), &[210]);
    let printed = bill(&export, "R5", json!({ "about": shipment }));
    assert_has(&printed, &["C: FOB Ningbo", "D: FCA Ningbo", "30 days", "60 days"]);
    let draft = export
        .firm
        .call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }));
    assert_eq!(draft["private"]["import_form"]["delivery_place"], Value::Null);
}

#[test]
fn the_contract_of_an_imported_order_bears_its_day() {
    let export = Export::ordered(1);
    let ordered = workspace::query::days::end_of("2025-11-10".parse().unwrap()).unwrap();
    let order = sell(&export, "A", |order| order["terms"] = json!({ "ordered": ordered }));
    let choice = trade::papers::types::PaperChoice {
        paper: trade::papers::types::PdfKind::SalesContract,
        number: None,
    };
    let contract = trade::papers::build(
        &export.firm.app().workspace().unwrap(),
        &choice,
        &order.parse().unwrap(),
    )
    .unwrap();
    assert_eq!(contract.date.to_string(), "2025-11-10");
}
