//! Tests that a penalty shows as money and is set off once, whatever becomes of the invoice.

use super::ContractFixture;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{call_error_code, call_ok};
use serde_json::{Value, json};

impl ContractFixture {
    /// The sides have settled on 2 % of EUR 10,000.00 for the delay.
    fn with_penalty_due() -> Self {
        let deal = Self::new();
        deal.offer();
        deal.accept();
        let sign =
            |party: &str, kind: &str, body: Value| deal.sign_as(party, kind, &deal.contract_body(&body), &json!({}));
        sign(&deal.buyer, "contracts.met", json!({ "clause": 1 }));
        let page = deal.open(&deal.buyer, &deal.contract_subject());
        let as_of = &page["view"]["clauses"][0]["now"]["claim_as_of"];
        let claim = sign(
            &deal.buyer,
            "contracts.claimed",
            json!({ "clause": 0, "as_of": as_of, "share": 250 }),
        );
        let offer = sign(
            &deal.buyer,
            "contracts.settlement-offered",
            json!({ "claim": claim, "share": 200 }),
        );
        sign(&deal.seller, "contracts.settlement-accepted", json!({ "offer": offer }));
        deal
    }

    fn call_as(&self, party: &str, call: Value) -> Value {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        call_ok(&self.app, call)
    }

    /// Returns the ids of the records.
    fn sign_call(&self, party: &str, call: Value) -> Vec<Value> {
        let review = self.call_as(party, call);
        assert_eq!(review["problems"], json!([]));
        let signed = call_ok(
            &self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        signed["records"]
            .as_array()
            .unwrap()
            .iter()
            .map(|record| record[0].clone())
            .collect()
    }

    fn invoice_subject(&self, number: &str) -> String {
        format!("invoice:{}:{number}", self.seller)
    }

    /// Invoices mugs at EUR 100.00 each, and returns the record.
    fn invoice(&self, number: &str, mugs: i64, set_off: bool) -> Value {
        let mut lines = self.order_lines();
        lines[0]["quantity"]["value"] = json!(mugs);
        let input = json!({ "about": self.order_subject(), "number": number, "lines": lines, "set_off": set_off });
        self.sign_call(&self.seller, json!({ "call": "billing-review", "input": input }))
            .remove(0)
    }

    fn open_amount(&self, number: &str) -> Value {
        let call = json!({ "call": "billing", "subject": self.invoice_subject(number) });
        self.call_as(&self.seller, call)["invoices"][0]["balance"]["open"].take()
    }

    fn set_off_call(&self) -> Value {
        json!({ "call": "set-off-review", "subject": self.contract_subject(), "contract": self.contract_subject(), "clause": 0 })
    }

    /// What is open and set off, and the party's step.
    fn penalty(&self, party: &str) -> Value {
        let all = self.call_as(party, json!({ "call": "set-offs", "subject": self.contract_subject() }));
        json!([all[0]["open"], all[0]["set_off"], all[0]["step"]])
    }

    /// The contract's entries on Home, each with the figure of its amount.
    fn demands(&self, party: &str) -> Vec<String> {
        let home = self.call_as(party, json!({ "call": "home" }));
        let entries = ["now", "waiting"]
            .into_iter()
            .flat_map(|column| home[column].as_array().unwrap());
        let describe = |entry: &Value| {
            let amount = entry["names"]["amount"]["en"].as_str().unwrap_or_default();
            format!(
                "{} {}",
                entry["code"].as_str().unwrap(),
                amount.trim_start_matches("EUR").trim()
            )
        };
        entries
            .filter(|entry| entry["subject"] == self.contract_subject())
            .map(describe)
            .collect()
    }

    fn agree_to_void(&self, asker: &str, asked: &str, record: &Value) {
        self.sign_call(
            asker,
            json!({ "call": "review-void-request", "record": record, "reason": "Mistyped" }),
        );
        let needed = self.call_as(asker, json!({ "call": "void-consents", "record": record }));
        self.sign_call(
            asked,
            json!({ "call": "review-void-answer", "request": needed[0]["asked"], "agreed": true }),
        );
    }
}

#[test]
fn seller_sets_a_penalty_off_once_across_corrected_invoices() {
    let deal = ContractFixture::with_penalty_due();
    assert_eq!(deal.demands(&deal.seller), ["claim-due 200.00"]);
    deal.invoice("R-1", 1, true);
    assert_eq!(deal.open_amount("R-1"), 0);
    assert_eq!(deal.demands(&deal.buyer), ["claim-unmet 100.00"]);
    let wrong = deal.invoice("R-2", 10, true);
    assert_eq!(deal.open_amount("R-2"), 90_000);

    deal.agree_to_void(&deal.seller, &deal.buyer, &wrong);
    let input = json!({ "about": deal.invoice_subject("R-2"), "number": "R-3", "set_off": true });
    let replace = json!({ "call": "billing-review", "input": input, "corrects": { "record": wrong } });
    deal.sign_call(&deal.seller, replace);
    assert_eq!(deal.open_amount("R-3"), 90_000);
    assert_eq!(deal.demands(&deal.seller), ["set-off-awaited 200.00"]);

    let page = deal.call_as(
        &deal.seller,
        json!({ "call": "billing", "subject": deal.invoice_subject("R-3") }),
    );
    let replacement = &page["invoices"][0]["record"];
    deal.agree_to_void(&deal.seller, &deal.buyer, replacement);
    deal.sign_call(&deal.seller, json!({ "call": "review-void", "record": replacement }));
    assert_eq!(deal.penalty(&deal.seller), json!([0, 20_000, null]));
    assert_eq!(deal.demands(&deal.buyer), ["set-off-to-confirm 200.00"]);
    deal.sign_call(&deal.buyer, deal.set_off_call());
    assert_eq!(call_error_code(&deal.app, deal.set_off_call()), "billing.no-set-off");
    deal.invoice("R-4", 10, true);
    assert_eq!(deal.open_amount("R-4"), 100_000);
    assert!(deal.demands(&deal.seller).is_empty());
    assert_equals_rebuilt(&deal.app);
}

#[test]
fn set_off_of_the_buyer_survives_a_credit_note() {
    let deal = ContractFixture::with_penalty_due();
    deal.invoice("R-1", 100, false);
    let mistake = deal.sign_call(&deal.buyer, deal.set_off_call()).remove(1);
    deal.agree_to_void(&deal.buyer, &deal.seller, &mistake);
    deal.sign_call(&deal.buyer, json!({ "call": "review-void", "record": mistake }));
    assert_eq!(deal.penalty(&deal.buyer), json!([20_000, 0, "declare"]));

    deal.sign_call(&deal.buyer, deal.set_off_call());
    let contract = deal.open(&deal.buyer, &deal.contract_subject());
    assert_eq!(contract["view"]["clauses"][0]["claim"]["stage"], "met");
    assert_eq!(deal.demands(&deal.seller), ["set-off-to-confirm 200.00"]);
    let cancel =
        json!({ "call": "billing-review", "input": { "about": deal.invoice_subject("R-1"), "reason": "Returned" } });
    assert_eq!(
        call_error_code(&deal.app, cancel.clone()),
        "billing.set-off-unconfirmed"
    );
    deal.sign_call(&deal.seller, deal.set_off_call());
    assert_eq!(deal.open_amount("R-1"), 980_000);
    deal.sign_call(&deal.seller, cancel);
    assert_eq!(deal.open_amount("R-1"), -20_000);
    assert_eq!(deal.penalty(&deal.seller), json!([0, 20_000, null]));
}

#[test]
fn set_off_by_both_sides_at_once_is_reported_and_can_be_voided() {
    let deal = ContractFixture::with_penalty_due();
    deal.invoice("R-1", 100, false);
    let stale = deal.call_as(&deal.seller, deal.set_off_call())["records"][0].take();
    let report = deal.sign_call(&deal.buyer, deal.set_off_call()).remove(1);
    deal.sign_as(
        &deal.seller,
        "marketplace.payment-confirmed",
        &stale["payload"]["body"],
        &stale["private"]["fields"],
    );
    assert_eq!(deal.demands(&deal.buyer), ["set-off-excess 200.00"]);
    deal.sign_call(&deal.buyer, json!({ "call": "review-void", "record": report }));
    assert!(deal.demands(&deal.buyer).is_empty());
    assert_eq!(deal.open_amount("R-1"), 980_000);
}

#[test]
fn set_off_survives_a_bank_receipt_that_cites_its_report() {
    let deal = ContractFixture::with_penalty_due();
    deal.invoice("R-1", 100, false);
    deal.sign_call(&deal.buyer, deal.set_off_call());
    let confirmation = deal.call_as(&deal.seller, deal.set_off_call())["records"][0].take();
    deal.sign_as(
        &deal.seller,
        "marketplace.payment-confirmed",
        &confirmation["payload"]["body"],
        &json!({ "amount": { "amount": 980_000, "currency": "EUR" } }),
    );
    assert_eq!(deal.penalty(&deal.seller), json!([0, 20_000, "confirm"]));
    deal.sign_call(&deal.seller, deal.set_off_call());
    assert_eq!(deal.open_amount("R-1"), 0);
    assert_eq!(deal.penalty(&deal.seller), json!([0, 20_000, null]));
}

#[test]
fn set_off_that_cannot_be_read_is_not_proposed_as_a_reduction() {
    let deal = ContractFixture::with_penalty_due();
    deal.invoice("R-1", 10, false);
    let report = deal.sign_call(&deal.buyer, deal.set_off_call()).remove(1);
    let report = report.as_str().unwrap().parse().unwrap();
    deal.app.workspace().unwrap().private.withdraw(&report).unwrap();
    assert_eq!(deal.penalty(&deal.seller), json!([0, 0, null]));
    deal.invoice("R-2", 10, false);
    assert_eq!(deal.open_amount("R-2"), 100_000);
}

mod network {
    use super::super::dispute::{Case, page};
    use crate::testing::network::{Machine, TestNetwork};
    use crate::testing::trade::pieces;
    use serde_json::{Value, json};

    /// Returns the number of records.
    fn sign(firm: &Machine, call: &Value) -> usize {
        let review = firm.wait_until(call, "a valid review", |review| review["problems"] == json!([]));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        firm.wait_until_sent();
        review["records"].as_array().unwrap().len()
    }

    #[test]
    fn buyer_sets_off_a_penalty_and_marks_it_as_met_in_one_step() {
        let network = TestNetwork::new(1);
        let Case {
            buyer,
            seller,
            contract,
            ..
        } = &Case::conclude(&network);
        let as_of = |page: &Value| page["view"]["clauses"][0]["now"]["claim_as_of"].clone();
        let seen = page(buyer, contract, "a penalty", |page| as_of(page).is_string());
        let claimed = json!({ "contract": contract, "clause": 0, "as_of": as_of(&seen), "share": 500 });
        let claim = buyer.sign("contracts.claimed.1", claimed, json!({}));
        let offered = json!({ "contract": contract, "claim": claim, "share": 200 });
        let offer = buyer.sign("contracts.settlement-offered.1", offered, json!({}));
        seller.sign(
            "contracts.settlement-accepted.1",
            json!({ "contract": contract, "offer": offer }),
            json!({}),
        );
        let lines = json!([{ "product": seller.subject("product", "MUG"), "quantity": pieces(10) }]);
        let input = json!({ "about": buyer.subject("order", "PO-1"), "lines": lines });
        sign(seller, &json!({ "call": "billing-review", "input": input }));

        let set_off = json!({ "call": "set-off-review", "subject": contract, "contract": contract, "clause": 0 });
        assert_eq!(sign(buyer, &set_off), 2);
        seller.wait_until(
            &json!({ "call": "set-offs", "subject": contract }),
            "the set-off",
            |all| all[0]["step"] == "confirm",
        );
        sign(seller, &set_off);
    }
}
