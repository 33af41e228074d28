//! Tests final credits, changes of price, and what credits and corrections do to net sales.

use super::{balance, bill, billing, factory, in_days, pay, refusal, ship, sign};
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

/// SO-2: 200 of A, at a price in ten-thousandths and with 10% VAT.
fn order_input(firm: &Machine, customer: &Value, price: i64) -> Value {
    json!({ "purpose": "sale", "number": "SO-2", "party": customer, "currency": "USD",
        "lines": [{ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(200), "price": price }],
        "vat": { "rate": 1_000, "included": false },
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(firm, 60) } })
}

/// A firm with the invoice R1 of December 2025 for 200 × 15.00 and VAT.
fn invoiced() -> (Machine, String) {
    let (firm, customer, _) = factory();
    sign(
        &firm,
        json!({ "call": "order-review", "input": order_input(&firm, &customer, 150_000) }),
    );
    let input = json!({ "about": firm.subject("order", "SO-2"), "number": "R1", "day": "2025-12-10" });
    sign(&firm, bill(input));
    let invoice = firm.subject("invoice", "R1");
    (firm, invoice)
}

fn goods(firm: &Machine, count: i64) -> Value {
    json!([{ "product": firm.subject("product", "A"), "quantity": pieces(count) }])
}

fn draft(firm: &Machine, input: &Value) -> Value {
    firm.call(json!({ "call": "billing-draft", "input": input }))
}

#[test]
fn return_after_a_change_of_price_is_credited_at_the_new_price() {
    let (firm, invoice) = invoiced();
    let lower = |price: i64| {
        bill(json!({ "about": invoice, "new_prices": [{ "product": firm.subject("product", "A"), "price": price }] }))
    };
    assert_eq!(
        refusal(&firm, lower(150_000)),
        json!(["billing.credit-price", "new_prices.0", "15.00"])
    );
    sign(&firm, lower(130_000));
    assert_eq!(balance(&firm, &invoice)["credited"], 44_000);
    let order = firm.subject("order", "SO-2");
    assert_eq!(firm.call(billing(&order))["order"]["uninvoiced"], 0);
    sign(
        &firm,
        bill(json!({ "about": invoice, "lines": goods(&firm, 180), "is_final": false })),
    );
    // 20 × 13.00 and VAT.
    assert_eq!(balance(&firm, &invoice)["open"], 28_600);
    assert_eq!(draft(&firm, &json!({ "about": order }))["billed"]["adjustment"], 0);

    let mut corrected = lower(120_000);
    corrected["corrects"] =
        json!({ "record": firm.call(billing(&invoice))["invoices"][0]["credit_notes"][0]["record"] });
    sign(&firm, corrected);
    assert_eq!(balance(&firm, &invoice)["open"], 26_400);
    assert_eq!(draft(&firm, &json!({ "about": invoice }))["total"], 26_400);
}

#[test]
fn return_can_deduct_its_share_of_an_earlier_reduction() {
    let (firm, invoice) = invoiced();
    sign(&firm, bill(json!({ "about": invoice, "reduction": 44_000 })));
    let mut input = json!({ "about": invoice, "lines": goods(&firm, 150), "is_final": false });
    input["keeps_reductions"] = json!(true);
    let plain = draft(&firm, &input);
    assert_eq!([&plain["total"], &plain["deductible"]], [247_500, 33_000]);
    input["keeps_reductions"] = Value::Null;
    assert_eq!(
        draft(&firm, &input)["billed"]["parts"][0]["adjustment_taxes"][0]["tax"],
        -3_000
    );
    sign(&firm, bill(input.clone()));
    input["lines"] = goods(&firm, 30);
    sign(&firm, bill(input));
    assert_eq!(balance(&firm, &invoice)["open"], 28_600);
}

#[test]
fn a_credit_asks_whether_it_is_final_and_what_a_waiver_was() {
    let (firm, invoice) = invoiced();
    let paid = json!({ "about": invoice, "amount": 323_400, "write_off": true });
    sign(&firm, pay(paid));
    let mut input = json!({ "about": invoice, "lines": goods(&firm, 10) });
    for (code, member) in [
        ("billing.finality-needed", "is_final"),
        ("billing.waiver-unexplained", "keeps_discount"),
    ] {
        assert_eq!(refusal(&firm, bill(input.clone())), json!([code, member, null]));
        input[member] = json!(true);
    }
    sign(&firm, bill(input));
}

#[test]
fn finally_credited_goods_are_not_invoiced_again() {
    let (firm, customer, order) = factory();
    let first = ship(&firm, (&order, &customer), "S1", [1_000, 3], None);
    sign(&firm, bill(json!({ "about": first, "number": "R1" })));
    let rest = firm.call(billing(&order))["order"]["uninvoiced"].take();
    let invoice = firm.subject("invoice", "R1");
    sign(
        &firm,
        bill(json!({ "about": invoice, "lines": goods(&firm, 480), "is_final": true })),
    );
    let sums = firm.call(billing(&order))["order"].take();
    assert_eq!(sums["uninvoiced"], rest);
    assert_eq!(sums["forgone"], 16_008);
    let second = ship(&firm, (&order, &customer), "S2", [2_000, 4], None);
    sign(&firm, bill(json!({ "about": second, "number": "R2" })));
    assert_eq!(balance(&firm, &firm.subject("invoice", "R2"))["total"], rest);

    sign(
        &firm,
        bill(json!({ "about": invoice, "lines": goods(&firm, 20), "is_final": false })),
    );
    assert_eq!(
        draft(&firm, &json!({ "about": first }))["billed"]["lines"][0]["quantity"],
        pieces(20)
    );
}

#[test]
fn price_raised_after_a_part_invoice_leaves_nothing_to_invoice() {
    let (firm, customer, _) = factory();
    sign(
        &firm,
        json!({ "call": "order-review", "input": order_input(&firm, &customer, 150_000) }),
    );
    let order = firm.subject("order", "SO-2");
    sign(&firm, bill(json!({ "about": order, "lines": goods(&firm, 40) })));
    let mut change = order_input(&firm, &customer, 160_000);
    change["purpose"] = json!("change");
    change["order"] = json!(order);
    change["number"] = Value::Null;
    sign(&firm, json!({ "call": "order-correction-review", "input": change }));
    // 160 × 16.00 and VAT.
    assert_eq!(firm.call(billing(&order))["order"]["uninvoiced"], 281_600);
    sign(&firm, bill(json!({ "about": order })));
    assert_eq!(firm.call(billing(&order))["order"]["uninvoiced"], 0);
}

#[test]
fn price_credit_and_cash_discount_lower_their_product_in_their_month() {
    let (firm, invoice) = invoiced();
    let sales = || {
        let query = json!({ "by": "product", "from": "2025-12", "to": "2026-03" });
        let report = firm.call(json!({ "call": "sales-report", "query": query }));
        assert_eq!(report["row_count"], 1);
        report["rows"][0]["sums"]["months"].clone()
    };
    let prices = json!([{ "product": firm.subject("product", "A"), "price": 130_000 }]);
    sign(
        &firm,
        bill(json!({ "about": invoice, "new_prices": prices, "day": "2026-01-10" })),
    );
    // 2% off 2,860.00.
    sign(
        &firm,
        pay(json!({ "about": invoice, "amount": 280_280, "write_off": true, "day": "2026-02-10" })),
    );
    assert_eq!(sales(), json!([300_000, -40_000, -5_200, 0]));
    sign(&firm, bill(json!({ "about": invoice, "day": "2026-03-10" })));
    assert_eq!(sales(), json!([300_000, -40_000, -5_200, -254_800]));
}

#[test]
fn correction_says_what_it_changes_in_an_earlier_year() {
    let (firm, invoice) = invoiced();
    let warnings = |call: Value| -> Vec<String> {
        let review = firm.call(call);
        let effects = review["correction"].as_array().unwrap().iter();
        let found = effects.filter_map(|effect| {
            let code = effect["code"].as_str()?.strip_prefix("consequence.earlier-")?;
            let period = effect["values"].as_object()?.values().next()?.as_str()?;
            let amount = effect["names"]["amount"]["en"].as_str()?;
            Some(format!("{code} {period} {amount}").replace('\u{a0}', " "))
        });
        found.collect()
    };
    let sheet = || firm.call(billing(&invoice))["invoices"][0].take();
    let replace =
        |input: Value| json!({ "call": "billing-review", "input": input, "corrects": { "record": sheet()["record"] } });
    assert_eq!(
        warnings(replace(json!({ "about": invoice, "lines": goods(&firm, 190) }))),
        ["sales-fall 2025-12 USD 150.00", "balance-fall 2025 USD 165.00"]
    );
    sign(
        &firm,
        pay(json!({ "about": invoice, "amount": 50_000, "day": "2025-12-20" })),
    );
    assert_eq!(
        warnings(replace(json!({ "about": invoice, "note": "Thank you" }))),
        [""; 0]
    );
    assert_eq!(
        warnings(json!({ "call": "review-void", "record": sheet()["payments"][0]["record"] })),
        ["balance-rise 2025 USD 500.00"]
    );
}
