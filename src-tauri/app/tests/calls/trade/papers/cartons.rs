//! Tests goods that are sold by the carton, from the quotation to the credit note.

use super::Export;
use super::issued::assert_has;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

/// Cartons of 12 at 14.50.
fn input(export: &Export, purpose: &str, number: &str, cartons: i64) -> Value {
    let line = json!({ "product": { "known": export.firm.subject("product", "MH-0001") },
        "quantity": pieces(12 * cartons), "customer_article": "K-77",
        "selling_unit": { "kind": "carton", "value": 12, "scale": 0, "unit": "H87", "price": 145_000 } });
    json!({ "purpose": purpose, "number": number, "currency": "USD", "lines": [line],
        "party": { "partner": export.firm.subject("partner", "K1") },
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } })
}

fn sell(export: &Export, number: &str, cartons: i64) -> String {
    export.sign(json!({ "call": "order-review", "input": input(export, "sale", number, cartons) }));
    export.firm.subject("order", number)
}

/// Signs an invoice or credit note and returns its total.
fn bill(export: &Export, input: Value) -> Value {
    let draft = export.firm.call(json!({ "call": "billing-draft", "input": input }));
    export.sign(json!({ "call": "billing-review", "input": input }));
    draft["total"].clone()
}

#[test]
fn cartons_keep_their_price_from_quotation_to_credit_note() {
    let export = Export::ordered(1);
    let product = export.firm.subject("product", "MH-0001");
    let order = sell(&export, "A", 200);
    let shown = ["|K-77|", "|200|carton(s) / 箱|14.5|2900|", "of 12 pcs"];
    assert_has(&export.reprint("pro-forma", &order, None), &shown);
    let mut quotation = input(&export, "quotation", "Q", 200);
    quotation["until"] = json!("2098-01-01T00:00:00.000Z");
    export.sign(json!({ "call": "order-review", "input": quotation }));
    assert_has(
        &export.reprint("quotation", &export.firm.subject("order", "Q"), None),
        &shown,
    );

    // The order keeps the carton that was agreed.
    export
        .firm
        .call(json!({ "call": "set-usual-packing", "product": product, "packing": { "per_carton": pieces(24) } }));
    let mut packing = export.firm.call(json!({ "call": "packing-draft", "subject": order }))["input"].take();
    assert_eq!(packing["rows"][0]["quantity"], "2400");
    assert_eq!(packing["rows"][0]["per_carton"], "12");
    packing["number"] = json!("S1");
    packing["origin"] = json!("CN");
    packing["shortfall"] = json!({ "rest": "new-lot" });
    packing["legs"] = json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
    packing["rows"][0]["quantity"] = json!("84");
    export.sign(json!({ "call": "packing-review", "input": packing }));
    let shipment = export.firm.subject("shipment", "S1");
    assert_eq!(bill(&export, json!({ "about": shipment, "number": "R1" })), 10_150);
    let list = export.reprint("packing-list", &shipment, None);
    assert_has(&list, &["|K-77|", "|7|12|84|"]);
    assert!(!list.to_string().contains("Carton of"), "{list}");
    let invoice = export.firm.subject("invoice", "R1");
    assert_has(
        &export.reprint("invoice", &invoice, None),
        &["|K-77|", "|7|carton(s) / 箱|14.5|101.5|"],
    );

    let dented = json!([{ "product": product, "quantity": pieces(5) }]);
    assert_eq!(bill(&export, json!({ "about": invoice, "lines": dented })), 604);
    assert_has(
        &export.reprint("credit-note", &invoice, None),
        &["|K-77|", "|5|pcs", "14.50", "|6.04|"],
    );

    packing["number"] = json!("S2");
    export.sign(json!({ "call": "packing-review", "input": packing }));
    assert_other_price_is_reported(&export, &export.firm.subject("shipment", "S2"));

    assert_large_amounts_are_exact(&export);
}

/// A piece costs 1.2083 at either price.
fn assert_other_price_is_reported(export: &Export, shipment: &str) {
    let product = export.firm.subject("product", "MH-0001");
    let lines = json!([{ "product": product, "quantity": pieces(84), "price": 145_001, "per_selling_unit": true }]);
    bill(export, json!({ "about": shipment, "number": "R3", "lines": lines }));
    let set = export
        .firm
        .call(json!({ "call": "paper-set", "shipment": shipment, "language": "en" }));
    assert_has(&set["warnings"], &["USD 14.5001 / ", "USD 14.50 / "]);
}

fn assert_large_amounts_are_exact(export: &Export) {
    let product = export.firm.subject("product", "MH-0001");
    // At 1.2083 a piece, these would be 12.00 short.
    let order = sell(export, "B", 20);
    let mut change = input(export, "change", "B", 30_000);
    change["order"] = json!(order);
    export.sign(json!({ "call": "order-correction-review", "input": change }));
    let sheet = export.firm.call(json!({ "call": "order-sheet", "order": order }));
    assert_eq!(sheet["total"]["amount"], 43_500_000);
    assert_eq!(sheet["calculation"]["lines"][0]["price"], 12_083);
    let dearer =
        json!([{ "product": product, "quantity": pieces(360_000), "price": 146_000, "per_selling_unit": true }]);
    assert_eq!(
        bill(export, json!({ "about": order, "number": "R2", "lines": dearer })),
        43_800_000
    );
    let invoice = export.firm.subject("invoice", "R2");
    let lower = json!([{ "product": product, "price": 140_000, "per_selling_unit": true }]);
    assert_eq!(
        bill(export, json!({ "about": invoice, "new_prices": lower })),
        1_800_000
    );
    let per_piece = json!([{ "product": product, "price": 10_000 }]);
    assert_eq!(
        bill(export, json!({ "about": invoice, "new_prices": per_piece })),
        6_000_000
    );
}
