//! Tests what a German seller's invoices state for VAT.

use super::Export;
use super::issued::{assert_has, codes};
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_error_code, call_ok, product_payload};
use serde_json::{Value, json};

const FRENCH_NUMBER: &str = "FR40303265045";

fn profile(name: &str, country: &str, number: Option<&str>) -> Value {
    let identifiers = Vec::from_iter(number.map(|value| json!({ "scheme": "eu-vat", "value": value })));
    json!({ "name": { "en": name }, "country": country, "roles": ["buyer"], "address": "Market 1",
        "identifiers": identifiers })
}

/// A firm in Germany with the product P. Its customers are numbered by their country; only the French one has a VAT number.
fn seller() -> Export {
    let folder = TestFolder::new();
    let app = folder.open();
    let own = profile("Weber", "DE", Some("DE136695976"));
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": own, "passphrase": "correct horse" }),
    );
    let export = Export {
        firm: Machine::new(app, folder),
        lines: Vec::new(),
    };
    for (country, number) in [("DE", None), ("FR", Some(FRENCH_NUMBER)), ("AT", None), ("CH", None)] {
        let named = json!({ "number": country, "profile": profile(&format!("Shop {country}"), country, number) });
        export.firm.sign("parties.partner-named.1", named, json!({}));
    }
    export.sign(json!({ "call": "review", "payloads": [product_payload("P")] }));
    export
}

/// An order of pieces at 10.02, ex works.
fn sale(export: &Export, number: &str, customer: &str, count: i64, rate: Option<u32>) -> Value {
    let product = json!({ "known": export.firm.subject("product", "P") });
    json!({ "purpose": "sale", "number": number, "currency": "EUR",
        "party": { "partner": export.firm.subject("partner", customer) },
        "lines": [{ "product": product, "quantity": pieces(count), "price": 100_200 }],
        "vat": rate.map(|rate| json!({ "rate": rate, "included": false })),
        "delivery": { "incoterm": "EXW", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" } })
}

fn sell(export: &Export, number: &str, customer: &str, count: i64, rate: Option<u32>) -> String {
    let input = sale(export, number, customer, count, rate);
    export.sign(json!({ "call": "order-review", "input": input }));
    export.firm.subject("order", number)
}

fn ship(export: &Export, number: &str, order: &str, to: &Value) -> String {
    let row = json!({ "product": export.firm.subject("product", "P"), "cartons": 1, "per_carton": "100" });
    let input = json!({ "subject": order, "number": number, "containers": [], "rows": [row], "origin": "DE",
        "shortfall": { "rest": "new-lot" },
        "legs": [{ "from": place("Hamburg", "DEHAM"), "to": to, "mode": "truck" }] });
    export.sign(json!({ "call": "packing-review", "input": input }));
    export.firm.subject("shipment", number)
}

fn bill(export: &Export, number: &str, mut input: Value) -> String {
    input["number"] = json!(number);
    export.sign(json!({ "call": "billing-review", "input": input }));
    export.firm.subject("invoice", number)
}

fn draft(export: &Export, input: Value) -> Value {
    export.firm.call(json!({ "call": "billing-draft", "input": input }))
}

/// The treatment and total that are proposed.
fn proposed(export: &Export, about: &str) -> Value {
    let draft = draft(export, json!({ "about": about }));
    json!([draft["billed"]["supply"]["treatment"], draft["total"]])
}

/// The gaps beside the bank account.
fn gaps(export: &Export, subject: &str) -> Value {
    let options = export.firm.call(json!({ "call": "paper-options", "subject": subject }));
    let codes = options["gaps"].as_array().unwrap().iter().map(|gap| &gap["code"]);
    json!(Vec::from_iter(codes.filter(|code| **code != "bank")))
}

fn replace(export: &Export, invoice: &str, mut input: Value) -> String {
    let page = export.firm.call(json!({ "call": "billing", "subject": invoice }));
    input["about"] = json!(invoice);
    let corrects = json!({ "record": page["invoices"][0]["record"] });
    export.sign(json!({ "call": "billing-review", "input": input, "corrects": corrects }));
    format!("{invoice}-R2")
}

#[test]
fn invoices_abroad_and_their_credit_notes_state_exemption_and_date_of_supply() {
    let export = seller();
    for (customer, wording) in [
        ("FR", "intra-Community supply (Article 138"),
        ("CH", "export (Article 146"),
    ] {
        let order = sell(&export, customer, customer, 100, None);
        let invoice = bill(&export, customer, json!({ "about": order, "day": "2026-03-02" }));
        let shown = [wording, "Date of supply", "2026-03-02"];
        assert_has(&export.reprint("invoice", &invoice, None), &shown);
        assert_eq!(gaps(&export, &invoice), json!([]));
        bill(
            &export,
            &format!("C-{customer}"),
            json!({ "about": invoice, "reduction": 500 }),
        );
        assert_has(&export.reprint("credit-note", &invoice, None), &shown);
    }
    let fees = json!([{ "kind": "other", "text": "Design", "amount": 5_000 }]);
    let service = json!({ "about": export.firm.subject("partner", "FR"), "fees": fees, "currency": "EUR",
        "supply_day": "2026-02-17" });
    let invoice = replace(&export, &bill(&export, "S", service), json!({ "note": "Thanks" }));
    let shown = ["Reverse charge", FRENCH_NUMBER, "2026-02-17"];
    assert_has(&export.reprint("invoice", &invoice, None), &shown);
}

#[test]
fn a_domestic_invoice_charges_vat_although_its_order_names_none() {
    let export = seller();
    let invoice = bill(&export, "H", json!({ "about": sell(&export, "A", "DE", 100, None) }));
    let page = export.firm.call(json!({ "call": "billing", "subject": invoice }));
    assert_eq!(page["invoices"][0]["balance"]["total"], 119_238);
    assert_eq!(gaps(&export, &invoice), json!([]));
}

#[test]
fn a_missing_rate_or_vat_number_is_a_gap_that_can_be_closed() {
    let export = seller();
    let untaxed = |order: &str| json!({ "about": order, "vat": { "rate": 0, "included": false } });
    let invoice = bill(&export, "H", untaxed(&sell(&export, "A", "DE", 100, None)));
    assert_eq!(gaps(&export, &invoice), json!(["vat-rate"]));
    let page = export.firm.call(json!({ "call": "billing", "subject": invoice }));
    assert_eq!(page["invoices"][0]["balance"]["total"], 100_200);
    let invoice = replace(&export, &invoice, json!({ "vat_treatment": "taxed" }));
    assert_eq!(gaps(&export, &invoice), json!([]));
    let shown = ["VAT 19% on 1,002.00", "|190.38|", "|1192.38|"];
    assert_has(&export.reprint("invoice", &invoice, None), &shown);

    let order = sell(&export, "B", "AT", 100, None);
    assert_eq!(proposed(&export, &order), json!(["taxed", 119_238]));
    let invoice = bill(&export, "E", untaxed(&order));
    assert_eq!(gaps(&export, &invoice), json!(["buyer-vat-number"]));
    assert!(
        !export
            .reprint("invoice", &invoice, None)
            .to_string()
            .contains("Article 138")
    );
    export.edit(&export.firm.subject("partner", "AT"), |partner| {
        partner["profile"]["identifiers"] = json!([{ "scheme": "eu-vat", "value": "ATU13585627" }]);
    });
    assert_eq!(gaps(&export, &invoice), json!([]));
    assert_eq!(codes(&export.reprint("invoice", &invoice, None)), ["outdated"]);
    assert_has(
        &export.reprint("invoice", &invoice, Some("next")),
        &["Article 138", "ATU13585627"],
    );
}

#[test]
fn the_treatment_follows_the_goods_and_is_remembered_for_the_same_case() {
    let export = seller();
    let order = sell(&export, "A", "FR", 100, Some(1_900));
    assert_eq!(proposed(&export, &order), json!(["taxed", 119_238]));
    let mut input = json!({ "about": order, "vat_treatment": "exempt", "vat_note": "Article 151" });
    assert_eq!(draft(&export, input.clone())["total"], 100_200);
    bill(&export, "R1", input.clone());
    input["vat"] = json!({ "rate": 700, "included": false });
    let refusal = call_error_code(export.firm.app(), json!({ "call": "billing-draft", "input": input }));
    assert_eq!(refusal, "billing.vat-conflict");

    let order = sell(&export, "B", "FR", 100, None);
    assert_eq!(proposed(&export, &order), json!(["exempt", 100_200]));
    let next = draft(&export, json!({ "about": order }));
    assert_eq!(next["billed"]["supply"]["note"], "Article 151");

    let shipment = ship(&export, "S1", &order, &place("Duisburg", "DEDUI"));
    assert_eq!(proposed(&export, &shipment), json!(["taxed", 119_238]));
    let invoice = bill(&export, "R2", json!({ "about": shipment }));
    assert_eq!(gaps(&export, &invoice), json!(["departure"]));

    for (customer, expected) in [("FR", json!(["export", 100_200])), ("DE", json!(["taxed", 119_238]))] {
        let order = sell(&export, customer, customer, 100, None);
        let shipment = ship(&export, customer, &order, &place("Basel", "CHBSL"));
        assert_eq!(proposed(&export, &shipment), expected);
    }
}

fn sell_under(export: &Export, number: &str, customer: &str, incoterm: &str, at: Value) -> String {
    let mut input = sale(export, number, customer, 100, None);
    (input["delivery"]["incoterm"], input["delivery"]["place"]) = (json!(incoterm), at);
    export.sign(json!({ "call": "order-review", "input": input }));
    export.firm.subject("order", number)
}

/// Whether the treatment is asked for, in which case no VAT is added.
fn is_asked(export: &Export, about: &str) -> bool {
    let input = json!({ "about": about, "due": "2099-01-01" });
    let draft = export.firm.call(json!({ "call": "billing-draft", "input": input }));
    let is_asked = draft["problems"].to_string().contains("billing.vat-needed");
    assert!(!is_asked || draft["total"] == 100_200);
    is_asked
}

#[test]
fn goods_that_start_abroad_are_asked_about_once_for_a_customer_and_route() {
    let export = seller();
    let ningbo = || place("Ningbo", "CNNBO");
    let first = sell_under(&export, "A", "DE", "FOB", ningbo());
    let others = [
        sell_under(&export, "B", "FR", "FOB", ningbo()),
        sell_under(&export, "C", "DE", "CIF", place("Hamburg", "DEHAM")),
        sell_under(&export, "D", "DE", "FCA", place("Rotterdam", "NLRTM")),
    ];
    assert!(is_asked(&export, &first));

    let unanswered = json!({ "call": "billing-review", "input": { "about": first } });
    assert_eq!(call_error_code(export.firm.app(), unanswered), "billing.vat-needed");
    let second = sell_under(&export, "E", "DE", "FOB", ningbo());
    assert!(is_asked(&export, &second));

    let invoice = bill(
        &export,
        "R2",
        json!({ "about": second, "vat_treatment": "outside-scope" }),
    );
    assert_eq!(gaps(&export, &invoice), json!([]));
    let third = sell_under(&export, "F", "DE", "FOB", ningbo());
    assert!(!is_asked(&export, &third));
    assert_eq!(proposed(&export, &third), json!(["outside-scope", 100_200]));
    for order in others {
        assert!(is_asked(&export, &order), "{order}");
    }
}

#[test]
fn a_northern_irish_number_counts_only_for_goods_that_go_there() {
    let export = seller();
    let named = json!({ "number": "XI", "profile": profile("Lagan Ltd", "GB", Some("XI980780684")) });
    export.firm.sign("parties.partner-named.1", named, json!({}));
    for (town, code, treatment) in [
        ("Felixstowe", "GBFXT", "export"),
        ("Belfast", "GBBEL", "intra-community"),
    ] {
        let order = sell_under(&export, code, "XI", "DAP", place(town, code));
        assert!(!is_asked(&export, &order));
        assert_eq!(proposed(&export, &order), json!([treatment, 100_200]));
    }
    assert!(is_asked(&export, &sell(&export, "COLLECTED", "XI", 100, None)));
}

#[test]
fn a_name_that_is_only_chinese_is_a_gap_of_order_and_invoice() {
    let export = seller();
    let product = export.firm.subject("product", "P");
    export.edit(&product, |product| product["name"] = json!({ "zh": "台灯" }));
    let order = sell(&export, "A", "FR", 100, None);
    let invoice = bill(&export, "R", json!({ "about": order }));
    for subject in [&order, &invoice] {
        assert_eq!(gaps(&export, subject), json!(["product-name"]));
    }
    export.edit(&product, |product| product["name"]["en"] = json!("Desk lamp"));
    assert_eq!(gaps(&export, &invoice), json!([]));
    let printed = export.reprint("invoice", &invoice, None);
    assert_eq!(codes(&printed), [""; 0]);
    assert_has(&printed["text"], &["Desk lamp"]);
}

#[test]
fn a_domestic_invoice_names_the_duty_to_send_an_e_invoice() {
    let export = seller();
    let notice =
        |order: &str, day: &str| draft(&export, json!({ "about": order, "day": day }))["vat"]["e_invoice"].clone();
    let order = sell(&export, "A", "DE", 100, Some(1_900));
    assert_eq!(notice(&order, "2026-12-31"), Value::Null);
    assert_has(
        &notice(&order, "2027-01-01"),
        &["800,000", "Sealroad does not create e-invoices"],
    );
    assert_has(
        &notice(&order, "2028-01-01"),
        &["Germany: an invoice to a domestic business must"],
    );
    assert_eq!(
        notice(&sell(&export, "B", "DE", 20, Some(1_900)), "2028-01-01"),
        Value::Null
    );
    assert_eq!(notice(&sell(&export, "C", "FR", 100, None), "2028-01-01"), Value::Null);
}

#[test]
fn printed_vat_follows_from_its_base_and_totals_stay_those_of_the_orders() {
    let export = seller();
    let orders = ["A", "B", "C", "D", "E", "F"].map(|number| sell(&export, number, "DE", 1, Some(1_900)));
    let invoice = bill(&export, "ALL", json!({ "about": orders[0], "orders": orders }));
    let shown = ["VAT 19% on 60.12", "|11.42|Rounding", "|-0.02|", "|71.52|"];
    assert_has(&export.reprint("invoice", &invoice, None), &shown);
    bill(&export, "BACK", json!({ "about": invoice }));
    assert_has(&export.reprint("credit-note", &invoice, None), &shown);

    let line = json!({ "product": export.firm.subject("product", "P"), "quantity": pieces(1) });
    let input = json!({ "about": sell(&export, "G", "DE", 2, Some(1_900)), "lines": [line] });
    bill(&export, "FIRST", input.clone());
    let last = bill(&export, "LAST", input);
    let shown = ["VAT 19% on 10.02", "|1.9|Rounding", "|0.01|", "|11.93|"];
    assert_has(&export.reprint("invoice", &last, None), &shown);
}

#[test]
fn an_invoice_for_several_orders_prints_the_delivery_address_of_each() {
    let export = seller();
    let orders = [("A", "North depot"), ("B", "South depot")].map(|(number, name)| {
        let mut input = sale(&export, number, "DE", 100, Some(1_900));
        input["terms"] = json!({ "ship_to": { "name": name, "address": "Gate 1" } });
        export.sign(json!({ "call": "order-review", "input": input }));
        export.firm.subject("order", number)
    });
    let invoice = bill(&export, "R", json!({ "about": orders[0], "orders": orders }));
    assert_has(
        &export.reprint("invoice", &invoice, None),
        &["A: North depot", "B: South depot"],
    );
}

#[test]
fn vat_in_dollars_is_a_gap_until_the_note_states_it_in_euros() {
    let export = seller();
    let mut input = sale(&export, "A", "DE", 100, Some(1_900));
    input["currency"] = json!("USD");
    export.sign(json!({ "call": "order-review", "input": input }));
    let invoice = bill(
        &export,
        "R",
        json!({ "about": export.firm.subject("order", "A"), "note": "EUR account: DE89" }),
    );
    assert_eq!(gaps(&export, &invoice), json!(["vat-currency"]));
    let invoice = replace(&export, &invoice, json!({ "note": "USt. 175,20€" }));
    assert_eq!(gaps(&export, &invoice), json!([]));
}

#[test]
fn a_sale_warns_of_a_repeated_customer_number_and_of_a_start_at_the_customer() {
    let export = seller();
    let request = |number: &str, customer: &str, reference: &str| {
        let mut input = sale(&export, number, customer, 100, None);
        input["terms"] = json!({ "reference": reference });
        json!({ "call": "order-review", "input": input })
    };
    let review = |call: Value| export.firm.call(call).to_string();
    for customer in ["FR", "CH"] {
        let party = json!({ "partner": export.firm.subject("partner", customer) });
        let draft = json!({ "call": "order-draft", "purpose": "sale", "party": party });
        assert_eq!(export.firm.call(draft)["usual"]["incoterm"], "DAP");
    }
    export.sign(request("A", "FR", "PO-4471"));
    assert!(review(request("B", "FR", "po4471")).contains("consequence.sale-repeated"));
    assert!(!review(request("B", "DE", "PO-4471")).contains("consequence.sale-"));
    let mut from_lille = request("B", "FR", "PO-4472");
    from_lille["input"]["delivery"]["place"] = place("Lille", "FRLLE");
    assert!(review(from_lille).contains("consequence.sale-starts-abroad"));
}
