//! Scenarios for invoices and payments.

use super::{expect_state, override_step, scenario, step, steps_to_receipt};
use crate::RuleSet;
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, covers, delivery};
use crate::testing::{Scenario, Step, World, day, run_scenario_in};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        confirmed_payment(),
        invoice_terms(),
        final_acknowledgement(),
        in_instalments(),
        many_instalments(),
        keyless_buyer(),
        waived_invoice(),
        pledged_invoice(),
        paid_in_part(),
        invoice_for_cancelled_order(),
    ]
}

pub(super) const INVOICE: &str = "invoice:@M:R1";

fn euros(amount: i64) -> Value {
    json!({"amount": {"amount": amount, "currency": "EUR"}})
}

fn invoice() -> Value {
    json!({"number": "R1", "order": ORDER, "due": "2026-04-01T12:00:00.000Z", "~": euros(45_000)})
}

/// A step that acknowledges or disputes the invoice labelled `invoiced`.
fn answer(who: &'static str, owed: bool, rule: &'static str) -> Step {
    let body = json!({"invoice": INVOICE, "owed": owed, "amount": "%invoiced.amount"});
    step("", who, "invoice-answered", body, rule)
}

fn pay(label: &'static str, who: &'static str, rule: &'static str) -> Step {
    step(
        label,
        who,
        "paid",
        json!({"invoice": INVOICE, "at": day(30), "~": euros(45_000)}),
        rule,
    )
}

fn confirm(who: &'static str, payment: Option<&str>, whole: bool, rule: &'static str) -> Step {
    let mut body = json!({"invoice": INVOICE, "whole": whole, "at": day(31)});
    if let Some(payment) = payment {
        body["payment"] = json!(format!("#{payment}"));
    }
    step("", who, "payment-confirmed", body, rule)
}

fn steps_to_invoice() -> Vec<Step> {
    let mut steps = steps_to_receipt();
    steps.push(step("invoiced", "M", "invoiced", invoice(), ""));
    steps
}

/// The trade up to the buyer's acknowledgement of the invoice.
pub(super) fn steps_to_acknowledgement() -> Vec<Step> {
    let mut steps = steps_to_invoice();
    steps.push(answer("B", true, ""));
    steps
}

fn confirmed_payment() -> Scenario {
    let more = vec![
        pay("paid", "C", "marketplace.not-payer"),
        pay("paid", "B", ""),
        expect_state(INVOICE, "/settled", json!(false)),
        confirm("B", Some("paid"), true, "marketplace.not-payee"),
        confirm("M", Some("came"), true, "marketplace.payment-unknown"),
        confirm("M", Some("paid"), true, ""),
        expect_state(INVOICE, "/settled", json!(true)),
        pay("", "B", "marketplace.settled"),
    ];
    scenario("a payment needs both sides' records", steps_to_acknowledgement(), more)
}

fn invoice_terms() -> Scenario {
    let make =
        |who, path: &str, value: Value, rule| step("", who, "invoiced", with_field(invoice(), path, value), rule);
    let due = |time: &str, rule| make("M", "due", json!(time), rule);
    let periods = json!({"payment": 30, "withdrawal": 0});
    let more = vec![
        make("B", "number", json!("R1"), "marketplace.not-seller"),
        make("M", "~", json!({}), "marketplace.amount"),
        make("M", "buyer", json!({"party": "@C"}), "marketplace.invoiced-to"),
        due("2026-02-28T12:00:00.000Z", "marketplace.due"),
        due("2026-03-30T12:00:00.000Z", "marketplace.due"),
        due("2026-03-31T12:00:00.000Z", ""),
    ];
    let steps = override_step(steps_to_receipt(), "ordered", "periods", periods);
    scenario("an invoice must match the agreed terms", steps, more)
}

fn final_acknowledgement() -> Scenario {
    let other = json!({"invoice": INVOICE, "owed": true, "amount": "%ordered.prices"});
    let more = vec![
        answer("M", true, "marketplace.not-payer"),
        step("", "B", "invoice-answered", other, "marketplace.amount"),
        answer("B", false, ""),
        expect_state(INVOICE, "/owed", json!(false)),
        answer("B", true, ""),
        answer("B", false, "marketplace.owed"),
    ];
    scenario("acknowledging an invoice is irrevocable", steps_to_invoice(), more)
}

fn in_instalments() -> Scenario {
    let more = vec![
        pay("first", "B", ""),
        pay("second", "B", ""),
        confirm("M", Some("second"), false, ""),
        confirm("M", Some("second"), false, "marketplace.payment-unknown"),
        expect_state(INVOICE, "/paid", json!(["#first"])),
        expect_state(INVOICE, "/settled", json!(false)),
        confirm("M", Some("first"), true, ""),
    ];
    scenario("an invoice is paid in instalments", steps_to_acknowledgement(), more)
}

fn many_instalments() -> Scenario {
    let mut more = vec![pay("first", "B", "")];
    more.extend((1..100).map(|_| pay("", "B", "")));
    more.extend([
        pay("", "B", "marketplace.payments-full"),
        confirm("M", Some("first"), false, ""),
        pay("", "B", ""),
    ]);
    scenario("reported payments are never dropped", steps_to_acknowledgement(), more)
}

#[test]
fn ninth_payment_evicts_first_under_set_1() {
    let mut more = vec![pay("first", "B", "")];
    more.extend((0..8).map(|_| pay("", "B", "")));
    more.push(confirm("M", Some("first"), false, "marketplace.payment-unknown"));
    run_scenario_in(
        World::with_rule_set(RuleSet::One),
        scenario("nine payments", steps_to_acknowledgement(), more),
    );
}

fn keyless_buyer() -> Scenario {
    let partner = json!({"partner": "partner:@M:Y"});
    let entered = json!({"number": "E1", "buyer": partner, "seller": {"party": "@M"}, "lines": covers(20),
        "delivery": delivery()});
    let own_invoice = with_field(invoice(), "order", json!("order:@M:E1"));
    let more = vec![
        step("", "M", "order-entered", entered, ""),
        step("", "M", "invoiced", own_invoice.clone(), "marketplace.invoiced-to"),
        step(
            "invoiced",
            "M",
            "invoiced",
            with_field(own_invoice, "buyer", partner),
            "",
        ),
        // The seller cannot acknowledge the debt for the buyer, since it could borrow against that.
        answer("M", true, "marketplace.not-payer"),
        pay("", "M", "marketplace.not-payer"),
        confirm("M", None, true, ""),
    ];
    scenario(
        "the payee alone records payment by a partner without a key",
        trade::setup(),
        more,
    )
}

fn waived_invoice() -> Scenario {
    let more = vec![
        answer("B", false, ""),
        confirm("M", None, true, ""),
        answer("B", true, "marketplace.settled"),
    ];
    scenario("a wrong invoice is waived", steps_to_invoice(), more)
}

/// M borrows from E on the invoice.
pub(super) fn steps_to_loan() -> Vec<Step> {
    let request = json!({"number": "F1", "invoice": INVOICE, "lenders": ["@E"]});
    let offered =
        json!({"finance": "finance:@M:F1", "advance": 8_000, "fee": 200, "until": "2026-03-20T12:00:00.000Z"});
    let accepted = json!({"finance": "finance:@M:F1", "invoice": INVOICE, "offer": "#lending", "lender": "@E"});
    let mut steps = steps_to_acknowledgement();
    steps.extend([
        Step("", "M", "credit.finance-asked", request, ""),
        Step("lending", "E", "credit.finance-offered", offered, ""),
        Step("", "M", "credit.finance-accepted", accepted, ""),
    ]);
    steps
}

fn pledged_invoice() -> Scenario {
    let more = vec![
        expect_state(INVOICE, "/pledged/lender", json!("@E")),
        pay("paid", "B", ""),
        confirm("M", Some("paid"), true, "marketplace.not-payee"),
        confirm("E", None, true, "marketplace.not-drawn"),
        report_drawdown("E"),
        // The lender's own report of the advance is not enough.
        confirm("E", Some("paid"), true, "marketplace.not-drawn"),
        confirm("M", Some("paid"), true, "marketplace.not-payee"),
        report_drawdown("M"),
        confirm("E", Some("paid"), true, ""),
    ];
    scenario(
        "the lender confirms payment of a pledged invoice",
        steps_to_loan(),
        more,
    )
}

fn report_drawdown(who: &'static str) -> Step {
    let body = json!({"finance": "finance:@M:F1", "at": day(28)});
    Step("", who, "credit.finance-drawn", body, "")
}

fn paid_in_part() -> Scenario {
    let request = json!({"number": "F1", "invoice": INVOICE, "lenders": ["@E"]});
    let more = vec![
        pay("half", "B", ""),
        confirm("M", Some("half"), false, ""),
        expect_state(INVOICE, "/paid", json!([])),
        Step("", "M", "credit.finance-asked", request, "credit.invoice-over"),
    ];
    scenario(
        "a partly paid invoice cannot be financed",
        steps_to_acknowledgement(),
        more,
    )
}

fn invoice_for_cancelled_order() -> Scenario {
    let more = vec![
        step("", "B", "declined", json!({"order": ORDER}), ""),
        step("invoiced", "M", "invoiced", invoice(), ""),
        answer("B", false, ""),
    ];
    scenario(
        "deliveries before a cancellation can be invoiced",
        trade::agreed(),
        more,
    )
}
