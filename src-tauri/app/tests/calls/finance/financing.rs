//! Tests the balance of a financing, and why actions on a financed invoice are blocked.
//!
//! The invoice is for EUR 10,000, with an advance of 8,000 and a fee of 100.

use super::credit::{CreditFixture, FAR_FUTURE, acknowledged_invoice};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{call_ok, effect_sentences};
use serde_json::{Value, json};

const CONFIRMED: &str = "marketplace.payment-confirmed";

fn euros(whole: i64) -> Value {
    json!({ "amount": whole * 100, "currency": "EUR" })
}

fn refusal(firms: &CreditFixture, party: &str, subject: &str, kind: &str) -> Value {
    let actions = firms.actions(party, subject);
    let found = actions.into_iter().find(|(one, _)| one == kind);
    found.unwrap_or_else(|| panic!("{kind} is not listed")).1
}

/// Signs a review as the firm that made it, and returns it.
fn sign_review(firms: &CreditFixture, party: &str, call: Value) -> Value {
    let review = firms.call_as(party, call);
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &firms.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    review
}

struct Financing {
    firms: CreditFixture,
    invoice: String,
    finance: String,
}

impl Financing {
    fn pledged() -> Self {
        let firms = CreditFixture::new();
        let invoice = acknowledged_invoice(&firms, &euros(10_000));
        let finance = format!("finance:{}:F", firms.seller);
        let request = json!({ "number": "F", "invoice": invoice, "lenders": [firms.lender] });
        firms.sign_as(&firms.seller, "credit.finance-asked", &request, &json!({}));
        let offer = json!({ "finance": finance, "advance": 8_000, "fee": 100, "until": FAR_FUTURE });
        let offer = firms.sign_as(&firms.lender, "credit.finance-offered", &offer, &json!({}));
        let taken = json!({ "finance": finance, "invoice": invoice, "offer": offer["id"], "lender": firms.lender });
        firms.sign_as(&firms.seller, "credit.finance-accepted", &taken, &json!({}));
        Self {
            firms,
            invoice,
            finance,
        }
    }

    fn drawn() -> Self {
        let deal = Self::pledged();
        deal.step(&deal.firms.seller, "credit.finance-drawn.1");
        deal
    }

    fn now(&self) -> Value {
        json!({ "time": self.firms.app.workspace().unwrap().clock.now(), "zone": "+01:00" })
    }

    fn step(&self, party: &str, kind: &str) -> Value {
        let payload = json!({ "kind": kind, "body": { "finance": self.finance, "at": self.now() } });
        sign_review(&self.firms, party, json!({ "call": "review", "payloads": [payload] }))
    }

    fn confirm_repayment(&self) -> Value {
        self.step(&self.firms.lender, "credit.finance-repaid.1")
    }

    fn receive(&self, amount: i64, settles: bool) -> Value {
        let body = json!({ "invoice": self.invoice, "whole": settles, "at": self.now() });
        let payload = json!({ "kind": "marketplace.payment-confirmed.1", "body": body });
        let review = json!({ "call": "review", "payloads": [payload], "private": [{ "amount": euros(amount) }] });
        sign_review(&self.firms, &self.firms.lender, review)
    }

    /// Records a confirmation without an amount, and returns its id.
    fn confirm(&self, whole: bool) -> Value {
        let body = json!({ "invoice": self.invoice, "whole": whole, "at": self.now() });
        self.firms.sign_as(&self.firms.lender, CONFIRMED, &body, &json!({}))["id"].take()
    }

    fn balance_for(&self, party: &str) -> Value {
        self.firms
            .call_as(party, json!({ "call": "finance-balance", "subject": self.finance }))
    }

    fn position(&self) -> Value {
        let book = self
            .firms
            .call_as(&self.firms.lender, json!({ "call": "lending-book" }));
        let mut positions = book["positions"].as_array().unwrap().iter();
        positions
            .find(|one| one["subject"] == self.finance)
            .cloned()
            .unwrap_or_default()
    }

    /// Received, repaid and due to the seller in whole euros, on which both firms and the portfolio agree.
    fn balance(&self) -> [Option<i64>; 3] {
        let balance = self.balance_for(&self.firms.seller);
        assert_eq!(self.balance_for(&self.firms.lender), balance);
        let position = self.position();
        assert!(position.is_null() || position["balance"] == balance, "{position}");
        ["received", "repaid", "to_seller"].map(|name| balance[name].as_i64().map(|cents| cents / 100))
    }
}

#[test]
fn a_short_payment_leaves_the_seller_what_exceeds_advance_and_fee() {
    let deal = Financing::drawn();
    let seller = &deal.firms.seller;
    assert_eq!(deal.balance(), [0, 0, -8_100].map(Some));
    deal.receive(4_000, false);
    assert_eq!(deal.position()["outstanding"], euros(4_000));
    deal.receive(5_000, false);
    assert_eq!(deal.balance(), [9_000, 0, 900].map(Some));
    assert_equals_rebuilt(&deal.firms.app);
    let said = effect_sentences(&deal.confirm_repayment()).join(" ");
    assert!(said.contains("you owe") && said.contains("EUR 900.00"), "{said}");
    // What the seller credits and receives afterwards is not the lender's.
    let credit = json!({ "about": deal.invoice, "reduction": 60_000 });
    sign_review(
        &deal.firms,
        seller,
        json!({ "call": "billing-review", "input": credit }),
    );
    let rest = json!({ "about": deal.invoice, "amount": 40_000 });
    sign_review(&deal.firms, seller, json!({ "call": "payment-review", "input": rest }));
    assert_eq!(deal.balance(), [9_000, 0, 900].map(Some));
    assert_eq!(deal.balance_for(&deal.firms.third_party), Value::Null);
}

#[test]
fn a_waived_rest_is_not_received_and_the_seller_owes_what_is_short() {
    let deal = Financing::drawn();
    let said = effect_sentences(&deal.receive(7_000, true)).join(" ");
    assert!(said.contains("still owes you EUR 1,100.00"), "{said}");
    assert_eq!(deal.balance(), [7_000, 0, -1_100].map(Some));
}

#[test]
fn a_seller_repays_advance_and_fee_less_what_the_buyer_has_paid() {
    let deal = Financing::drawn();
    deal.receive(3_000, false);
    let said = effect_sentences(&deal.confirm_repayment()).join(" ");
    assert!(said.contains("has paid you EUR 5,100.00"), "{said}");
    assert_eq!(deal.balance(), [3_000, 5_100, 0].map(Some));
}

#[test]
fn a_payment_of_unknown_amount_makes_the_balance_unknown_until_it_is_voided() {
    let deal = Financing::drawn();
    let firms = &deal.firms;
    deal.receive(1_000, false);
    let record = deal.confirm(false);
    assert_eq!(deal.balance(), [None, Some(0), None]);
    let position = deal.position();
    assert!(position.is_object() && position["outstanding"].is_null(), "{position}");
    let request = json!({ "call": "review-void-request", "record": record, "reason": "Mistyped" });
    sign_review(firms, &firms.lender, request);
    let needed = firms.call_as(&firms.lender, json!({ "call": "void-consents", "record": record }));
    for consent in needed.as_array().unwrap() {
        let answer = json!({ "call": "review-void-answer", "request": consent["asked"], "agreed": true });
        sign_review(firms, consent["party"].as_str().unwrap(), answer);
    }
    sign_review(firms, &firms.lender, json!({ "call": "review-void", "record": record }));
    assert_eq!(deal.balance(), [1_000, 0, -7_100].map(Some));
    // Settling the invoice without an amount confirms all that was open.
    deal.confirm(true);
    assert_eq!(deal.balance(), [10_000, 0, 1_900].map(Some));
}

#[test]
fn settling_the_invoice_with_a_short_report_does_not_count_as_paid_in_full() {
    let deal = Financing::drawn();
    let firms = &deal.firms;
    let paid = json!({ "invoice": deal.invoice, "at": deal.now() });
    let report = firms.sign_as(
        &firms.buyer,
        "marketplace.paid",
        &paid,
        &json!({ "amount": euros(9_000) }),
    );
    let body = json!({ "invoice": deal.invoice, "payment": report["id"], "whole": true, "at": deal.now() });
    let payload = json!({ "kind": "marketplace.payment-confirmed.1", "body": body });
    let review = sign_review(firms, &firms.lender, json!({ "call": "review", "payloads": [payload] }));
    assert!(review.to_string().contains("consequence.finance-balance-unknown"));
    assert_eq!(deal.balance(), [None, Some(0), None]);
}

#[test]
fn a_lender_is_warned_before_it_confirms_the_report_of_a_payment_that_it_has_entered() {
    let deal = Financing::drawn();
    let firms = &deal.firms;
    let is_warned = |review: &Value| review.to_string().contains("consequence.finance-repeated");
    assert!(!is_warned(&deal.receive(1_000, false)));
    let paid = json!({ "invoice": deal.invoice, "at": deal.now() });
    let amount = json!({ "amount": euros(1_000) });
    let report = firms.sign_as(&firms.buyer, "marketplace.paid", &paid, &amount);
    let body = json!({ "invoice": deal.invoice, "payment": report["id"], "whole": false, "at": deal.now() });
    let payload = json!({ "kind": "marketplace.payment-confirmed.1", "body": body });
    let mut review = json!({ "call": "review", "payloads": [payload] });
    assert!(is_warned(&firms.call_as(&firms.lender, review.clone())));
    review["private"] = json!([{ "amount": euros(0) }]);
    assert!(!is_warned(&sign_review(firms, &firms.lender, review)));
    assert_eq!(deal.balance(), [1_000, 0, -7_100].map(Some));
}

#[test]
fn a_lender_is_warned_before_it_settles_an_invoice_on_another_day_than_its_last_money_came() {
    let deal = Financing::drawn();
    let firms = &deal.firms;
    let review = |day: &str, amount: i64, whole: bool| {
        let at = json!({ "time": format!("2026-03-{day}T12:00:00.000Z"), "zone": "+01:00" });
        let body = json!({ "invoice": deal.invoice, "whole": whole, "at": at });
        let payload = json!({ "kind": "marketplace.payment-confirmed.1", "body": body });
        json!({ "call": "review", "payloads": [payload], "private": [{ "amount": euros(amount) }] })
    };
    sign_review(firms, &firms.lender, review("10", 9_000, false));
    for (day, amount, is_warned) in [
        ("05", 1_000, true),
        ("15", 1_000, false),
        ("15", 0, true),
        ("10", 0, false),
    ] {
        let shown = firms.call_as(&firms.lender, review(day, amount, true)).to_string();
        assert_eq!(
            shown.contains("consequence.finance-paid-on"),
            is_warned,
            "{day}, {amount}"
        );
    }
}

#[test]
fn blocked_actions_on_a_pledged_invoice_name_their_rule() {
    let deal = Financing::pledged();
    let firms = &deal.firms;
    assert_eq!(deal.balance_for(&firms.seller), Value::Null);
    assert_eq!(
        refusal(firms, &firms.seller, &deal.invoice, CONFIRMED),
        "marketplace.not-payee"
    );
    assert_eq!(
        refusal(firms, &firms.lender, &deal.invoice, CONFIRMED),
        "marketplace.not-drawn"
    );
    deal.step(&firms.seller, "credit.finance-drawn.1");
    assert_eq!(refusal(firms, &firms.lender, &deal.invoice, CONFIRMED), Value::Null);
    assert_eq!(
        refusal(firms, &firms.seller, &deal.finance, "credit.finance-repaid"),
        "credit.loan-sides"
    );
}

#[test]
fn a_part_payment_blocks_a_request_for_financing_with_its_rule() {
    let firms = CreditFixture::new();
    let invoice = acknowledged_invoice(&firms, &euros(10_000));
    let input = json!({ "about": invoice, "amount": 1_000 });
    sign_review(
        &firms,
        &firms.seller,
        json!({ "call": "payment-review", "input": input }),
    );
    assert_eq!(
        refusal(&firms, &firms.seller, &invoice, "credit.finance-asked"),
        "credit.invoice-over"
    );
}

#[test]
fn the_buyer_is_reminded_to_pay_the_lender() {
    let deal = Financing::drawn();
    let Financing { firms, invoice, .. } = &deal;
    let part = json!({ "about": invoice, "amount": 900_000 });
    sign_review(firms, &firms.buyer, json!({ "call": "payment-review", "input": part }));
    let home = firms.call_as(&firms.buyer, json!({ "call": "home" }));
    let mut tasks = ["now", "watch"]
        .iter()
        .flat_map(|column| home[column].as_array().unwrap());
    let task = tasks.find(|task| task["code"] == "supplier-invoice" && task["values"]["invoice"] == "C-R");
    let lender = json!({ "call": "open", "subject": format!("party:{}:self", firms.lender) });
    let lender = firms.call_as(&firms.buyer, lender);
    assert_eq!(task.unwrap()["names"]["party"], lender["row"]["name"]);
}

#[test]
fn a_reported_payment_is_confirmed_before_the_financing_closes() {
    let deal = Financing::pledged();
    let Financing { firms, invoice, .. } = &deal;
    let home = |party: &str, column: &str| firms.call_as(party, json!({ "call": "home" }))[column].to_string();
    deal.step(&firms.lender, "credit.finance-drawn.1");
    let paid = json!({ "about": invoice, "amount": 1_000_000 });
    sign_review(firms, &firms.buyer, json!({ "call": "payment-review", "input": paid }));
    let is_asked = || home(&firms.lender, "now").contains(CONFIRMED);
    let is_asked_early = is_asked();
    deal.step(&firms.seller, "credit.finance-drawn.1");
    let repaid = json!({ "kind": "credit.finance-repaid.1", "body": { "finance": deal.finance, "at": deal.now() } });
    let review = firms.call_as(&firms.lender, json!({ "call": "review", "payloads": [repaid] }));
    let blocked = refusal(firms, &firms.lender, &deal.finance, "credit.finance-repaid");
    let code = "lending.payment-reported";
    assert_eq!(
        json!([is_asked_early, is_asked(), review["problems"][0]["code"], blocked]),
        json!([false, true, code, code])
    );

    deal.receive(10_000, true);
    for (party, code) in [
        (&firms.seller, "finance-balance-due"),
        (&firms.lender, "finance-balance-owed"),
    ] {
        let entries = home(party, "watch");
        assert!(entries.contains(code) && entries.contains("1,900.00"), "{entries}");
    }
}
