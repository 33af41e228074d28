//! Tests the numbers that are proposed for invoices, credit notes and orders.

use super::{bill, factory, in_days, pieces, place, refusal, sell, sign};
use crate::testing::network::Machine;
use serde_json::{Value, json};

fn invoice(firm: &Machine, number: Option<&str>, day: &str) -> Value {
    json!({ "about": firm.subject("partner", "K1"), "number": number, "day": day, "currency": "EUR",
        "fees": [{ "kind": "other", "text": "Courier", "amount": 1_900 }] })
}

fn proposed(firm: &Machine, input: &Value) -> Value {
    firm.call(json!({ "call": "billing-draft", "input": input }))["number"].take()
}

fn next_on(firm: &Machine, day: &str) -> Value {
    proposed(firm, &invoice(firm, None, day))
}

#[test]
fn the_last_number_is_continued_by_the_date_of_the_invoice() {
    let (firm, ..) = factory();
    for (last, december, january) in [
        ("HT25-091", "HT25-092", "HT26-001"),
        ("FV/080/2025", "FV/081/2025", "FV/001/2026"),
        ("FA2512-0007", "FA2512-0008", "FA2601-0001"),
        ("RE20250041", "RE20250042", "RE20260001"),
        ("INV-2025-0001", "INV-2025-0002", "INV-2026-0001"),
        ("[A*]-999", "[A*]-1000", "[A*]-1000"),
        ("RE-2025-0041", "RE-2025-0042", "RE-2026-0001"),
    ] {
        sign(&firm, bill(invoice(&firm, Some(last), "2025-12-20")));
        assert_eq!(next_on(&firm, "2025-12-31"), december);
        assert_eq!(next_on(&firm, "2026-01-04"), january);
    }
    for day in ["2026-01-04", "2025-12-31"] {
        sign(&firm, bill(invoice(&firm, None, day)));
    }
    assert_eq!(next_on(&firm, "2025-12-31"), "RE-2025-0043");
    assert_eq!(next_on(&firm, "2026-01-05"), "RE-2026-0002");
}

#[test]
fn a_counter_that_runs_through_the_months_is_continued() {
    let (firm, ..) = factory();
    sign(&firm, bill(invoice(&firm, Some("2025-10-041"), "2025-10-20")));
    sign(&firm, bill(invoice(&firm, Some("2025-11-042"), "2025-11-20")));
    assert_eq!(next_on(&firm, "2025-12-01"), "2025-12-043");
    assert_eq!(next_on(&firm, "2026-01-02"), "2026-01-001");
}

#[test]
fn a_draft_or_review_uses_up_no_number() {
    let (firm, ..) = factory();
    sign(&firm, bill(invoice(&firm, Some("R-7"), "2025-12-20")));
    firm.call(bill(invoice(&firm, None, "2025-12-21")));
    firm.call(json!({ "call": "save-draft", "id": null, "kind": "x", "form": { "values": { "number": "R-8" } } }));
    assert_eq!(next_on(&firm, "2025-12-21"), "R-8");
}

#[test]
fn credit_notes_share_no_number() {
    let (firm, ..) = factory();
    let credit = |invoice: &str, number: Option<&str>| {
        json!({ "about": firm.subject("invoice", invoice), "lines": [], "reduction": 100, "number": number,
            "day": "2025-12-22" })
    };
    for number in ["R-1", "R-2"] {
        sign(&firm, bill(invoice(&firm, Some(number), "2025-12-20")));
    }
    assert_eq!(proposed(&firm, &credit("R-2", None)), "R-2-C1");
    let second = bill(credit("R-2", Some("GS-2025-001")));
    let open = firm.call(second.clone());
    sign(&firm, bill(credit("R-1", Some("GS-2025-001"))));
    assert_eq!(refusal(&firm, second)[0], "billing.number-taken");
    let late = json!({ "call": "sign", "review": open["review"], "draft": null });
    assert_eq!(refusal(&firm, late)[0], "billing.number-taken");
    assert_eq!(proposed(&firm, &credit("R-2", None)), "GS-2025-002");
    // One series for invoices and credit notes.
    sign(&firm, bill(credit("R-2", Some("R-3"))));
    assert_eq!(next_on(&firm, "2025-12-23"), "R-4");
}

#[test]
fn a_number_that_was_sent_after_the_backup_is_not_given_again() {
    let (former, ..) = factory();
    let issue = |firm: &Machine| {
        let review = sign(firm, bill(invoice(firm, None, "2025-12-20")));
        review["records"][0]["payload"]["body"]["number"].clone()
    };
    assert_eq!(issue(&former), "INV-2025-0001");
    let backup = former.call(json!({ "call": "backup" }));
    assert_eq!(issue(&former), "INV-2025-0002");
    let restored = Machine::restored(&backup);
    restored.go_on();
    let next = issue(&restored);
    assert!(next.as_str().unwrap().starts_with("INV-2025-R"), "{next}");
}

#[test]
fn money_without_an_order_needs_its_currency() {
    let (firm, ..) = factory();
    let profile = json!({ "name": { "en": "Elbe" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let named = json!({ "number": "K2", "profile": profile });
    firm.sign("parties.partner-named.1", named, json!({}));
    let customer = firm.subject("partner", "K2");
    let asked = json!(["billing.currency-needed", "currency", null]);
    let fees = json!([{ "kind": "other", "text": "Courier", "amount": 1_900 }]);
    assert_eq!(refusal(&firm, bill(json!({ "about": customer, "fees": fees }))), asked);
    let input = json!({ "about": customer, "amount": 5_000 });
    assert_eq!(
        refusal(&firm, json!({ "call": "receipt-review", "input": input })),
        asked
    );
}

#[test]
fn a_set_pattern_outlasts_typed_numbers_and_can_go_back_below_one() {
    let (firm, ..) = factory();
    let save = |setting: Value| json!({ "call": "number-series-save", "series": "invoice", "day": "2025-12-20", "setting": setting });
    for (pattern, code) in [
        ("RE-{YYYY}", "series.counter"),
        ("{YEAR}{#}", "series.placeholder"),
        ("{INVOICE}{#}", "series.placeholder"),
        ("{MM}-{#}", "series.date"),
    ] {
        assert_eq!(refusal(&firm, save(json!({ "pattern": pattern })))[0], code);
    }
    let from = |counter: u32| save(json!({ "pattern": "A{YY}-{###}", "counter": counter }));
    assert_eq!(firm.call(from(41))["next"], "A25-041");
    for number in [None, Some("A25-420"), Some("X-1")] {
        sign(&firm, bill(invoice(&firm, number, "2025-12-20")));
    }
    assert_eq!(next_on(&firm, "2025-12-20"), "A25-421");
    assert_eq!(refusal(&firm, from(41))[0], "billing.number-taken");
    firm.call(from(42));
    sign(&firm, bill(invoice(&firm, None, "2025-12-20")));
    assert_eq!(next_on(&firm, "2025-12-20"), "A25-043");
    assert_eq!(next_on(&firm, "2026-01-02"), "A26-001");
    assert_eq!(firm.call(save(Value::Null))["learnt_from"], "A25-042");
}

#[test]
fn orders_follow_their_series_and_not_a_customers_number() {
    let (firm, customer, _) = factory();
    for number in ["AB-100", "AB-101", "4500123"] {
        sell(&firm, "sale", number, &customer);
    }
    assert_eq!(
        firm.call(json!({ "call": "order-draft", "purpose": "sale" }))["number"],
        "AB-102"
    );

    let line = json!({ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(1), "price": 100 });
    let input = json!({ "purpose": "sale", "party": customer, "currency": "USD", "lines": [line],
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(&firm, 60) } });
    let review = firm.call(json!({ "call": "order-review", "input": input }));
    assert_eq!(review["records"][0]["payload"]["body"]["number"], "AB-102");
}

#[test]
fn numbers_that_differ_only_in_case_are_one_number() {
    let (firm, ..) = factory();
    sign(&firm, bill(invoice(&firm, Some("RE-a7"), "2025-12-20")));
    let mut again = invoice(&firm, Some("re-A7"), "2025-12-20");
    again["vat_treatment"] = json!("outside-scope");
    assert_eq!(refusal(&firm, bill(again))[0], "billing.number-taken");

    let credit = |number: &str| {
        bill(
            json!({ "about": firm.subject("invoice", "RE-a7"), "lines": [], "reduction": 100, "number": number,
            "day": "2025-12-22" }),
        )
    };
    sign(&firm, credit("GS-1"));
    assert_eq!(refusal(&firm, credit("gs-1"))[0], "billing.number-taken");
}
