//! Tests the payment of a called guarantee and the guarantor's recourse.

use crate::testing::trade::{TradeFixture, create_goods, pieces, place};
use crate::testing::{call_error_code, call_ok, effect_sentences, party_with_role};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

/// The seller owes a penalty of EUR 500, and the bank is called for its cap of EUR 400.
struct Called {
    trade: TradeFixture,
    bank: Value,
    contract: String,
    guarantee: String,
}

impl Called {
    fn new() -> Self {
        Self::for_days(39)
    }

    /// The claim covers so many of the forty days of delay.
    fn for_days(days: i64) -> Self {
        let trade = TradeFixture::new();
        let bank = json!(party_with_role(&trade.app, "lender"));
        let sign = |who: &Value, kind: &str, body: Value| trade.submit(who, kind, body, json!({}));
        let order = TradeFixture::subject("order", &trade.buyer, "T-O");
        let contract = TradeFixture::subject("contract", &trade.buyer, "T-K");
        let guarantee = TradeFixture::subject("guarantee", &bank, "T-G");
        let lines = json!([{ "product": create_goods(&trade).0, "quantity": pieces(1) }]);
        let delivery =
            json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(-40) });
        let ordered = json!({ "number": "T-O", "seller": trade.seller, "delivery": delivery, "lines": lines });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [1_000_000] } });
        let offer = trade.submit(&trade.buyer, "marketplace.ordered", ordered, prices);
        let prices = TradeFixture::readable_commitment(&trade.open(&trade.seller, &order), &offer, "prices");
        let accepted = json!({ "order": order, "offer": offer, "prices": prices });
        sign(&trade.seller, "marketplace.accepted", accepted);
        let clause = json!({ "when": { "late": { "grace": 0, "held_apart": true } },
            "owes": { "per-day": { "share": 50, "cap": 500 } } });
        let terms = json!({ "number": "T-K", "order": order, "buyer": trade.buyer, "seller": trade.seller,
            "lines": lines, "incoterm": "DAP", "place": delivery["place"], "by": delivery["by"], "clauses": [clause],
            "dispute_days": 5, "law": "DE", "forum": "DIS" });
        sign(&trade.buyer, "contracts.offered", terms);
        let concluded = json!({ "contract": contract, "order": order });
        sign(&trade.seller, "contracts.accepted", concluded);
        let offered = json!({ "number": "T-G", "contract": contract, "debtor": trade.seller, "creditor": trade.buyer,
            "cap": 400, "until": trade.days_from_now(60) });
        sign(&bank, "credit.guarantee-offered", offered);
        let taken = json!({ "guarantee": guarantee, "contract": contract });
        sign(&trade.buyer, "credit.guarantee-accepted", taken);
        trade.open(&bank, &guarantee);
        let assessed = call_ok(
            &trade.app,
            json!({ "call": "lending-assessment", "subject": guarantee }),
        );
        assert_eq!(assessed["firms"][0]["lacks_amounts"], true);
        let by: ledger::Time = delivery["by"].as_str().unwrap().parse().unwrap();
        let share = (days * 50).min(500);
        let claim =
            json!({ "contract": contract, "clause": 0, "as_of": by.plus_millis(days * DAY_MILLIS), "share": share });
        sign(&trade.buyer, "contracts.claimed", claim);
        let due = trade.days_from_now(6).parse().unwrap();
        trade.app.workspace().unwrap().set_clock(due);
        let call = json!({ "guarantee": guarantee, "clause": 0, "met": 0, "share": share.min(400) });
        sign(&trade.buyer, "credit.guarantee-called", call);
        Self {
            trade,
            bank,
            contract,
            guarantee,
        }
    }

    fn call(&self, who: &Value, call: Value) -> Value {
        call_ok(&self.trade.app, json!({ "call": "step-into", "party": who }));
        call_ok(&self.trade.app, call)
    }

    /// Signs a review and returns the id of its last record.
    fn sign(&self, who: &Value, call: Value) -> Value {
        let review = self.call(who, call);
        assert_eq!(review["problems"], json!([]));
        let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
        call_ok(&self.trade.app, sign)["records"]
            .as_array()
            .unwrap()
            .last()
            .unwrap()[0]
            .clone()
    }

    fn payment(&self, step: &str, amount: i64) -> Value {
        json!({ "call": "guarantee-payment-review", "input": { "guarantee": self.guarantee, "clause": 0, "step": step,
            "amount": { "amount": amount, "currency": "EUR" } } })
    }

    /// The entries about the guarantee on a firm's Home, with their amounts.
    fn tasks(&self, who: &Value) -> Vec<String> {
        let home = self.call(who, json!({ "call": "home" }));
        let entries = ["now", "waiting"]
            .into_iter()
            .flat_map(|column| home[column].as_array().unwrap());
        let describe = |entry: &Value| {
            let amount = entry["names"]["amount"]["en"].as_str().unwrap_or_default();
            format!("{} {amount}", entry["code"].as_str().unwrap()).replace('\u{a0}', " ")
        };
        entries
            .filter(|entry| entry["subject"] == self.guarantee)
            .map(describe)
            .collect()
    }

    /// The buyer sets the penalty off against a new invoice for this amount.
    fn set_off(&self, amount: i64) {
        let order = TradeFixture::subject("order", &self.trade.buyer, "T-O");
        let input = json!({ "about": order, "discount": { "amount": 1_000_000 - amount } });
        self.sign(&self.trade.seller, json!({ "call": "billing-review", "input": input }));
        let call =
            json!({ "call": "set-off-review", "subject": self.contract, "contract": self.contract, "clause": 0 });
        self.sign(&self.trade.buyer, call);
    }

    /// What is open of the penalty, and what is set off too much.
    fn penalty(&self) -> Value {
        let all = self.call(
            &self.trade.buyer,
            json!({ "call": "set-offs", "subject": self.contract }),
        );
        json!([all[0]["open"], all[0]["excess"]])
    }

    fn exposure(&self) -> Option<i64> {
        let book = self.call(&self.bank, json!({ "call": "lending-book" }));
        let mut positions = book["positions"].as_array().unwrap().iter();
        positions.find(|position| position["number"] == "T-G")?["outstanding"]["amount"].as_i64()
    }

    /// What is met of the claim, and the guarantor's part of that.
    fn met(&self) -> Value {
        let page = self.trade.open(&self.trade.buyer, &self.contract);
        let clause = &page["view"]["clauses"][0];
        json!([clause["met"], clause["guaranteed"]])
    }
}

#[test]
fn a_guarantor_pays_in_parts_and_recovers_from_the_debtor() {
    let called = Called::new();
    let Called { trade, bank, .. } = &called;
    assert_eq!(called.tasks(bank), ["guarantee-owed EUR 400.00"]);
    assert_eq!(
        call_error_code(&trade.app, called.payment("paid", 40_001)),
        "lending.too-much"
    );
    let mut corrected = called.payment("paid", 12_345);
    corrected["corrects"] = json!({ "record": called.sign(bank, called.payment("paid", 40_000)) });
    called.sign(bank, corrected);
    assert_eq!(
        called.tasks(&trade.buyer),
        ["guarantee-confirm EUR 123.45", "guarantee-unpaid EUR 276.55"]
    );
    assert_eq!(called.met(), json!([0, 0]));
    called.sign(&trade.buyer, called.payment("received", 12_345));
    assert_eq!(called.met(), json!([123, 123]));

    // The next payment is confirmed before it is reported.
    called.sign(&trade.buyer, called.payment("received", 7_655));
    called.sign(bank, called.payment("paid", 7_655));
    assert_eq!(called.tasks(&trade.buyer), ["guarantee-unpaid EUR 200.00"]);
    // The last is reported during the review of its confirmation.
    let review = called.call(&trade.buyer, called.payment("received", 20_000));
    called.sign(bank, called.payment("paid", 20_000));
    called.call(
        &trade.buyer,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_eq!(
        call_error_code(&trade.app, called.payment("received", 1)),
        "lending.nothing-to-pay"
    );
    assert_eq!(called.met(), json!([400, 400]));

    let release = json!({ "guarantee": called.guarantee });
    trade.submit(&trade.buyer, "credit.guarantee-released", release, json!({}));
    assert_eq!(called.exposure(), Some(40_000));
    assert_eq!(called.tasks(&trade.seller), ["recourse-owed EUR 400.00"]);
    called.sign(&trade.seller, called.payment("repaid", 15_000));
    assert_eq!(
        called.tasks(bank),
        ["guarantee-confirm EUR 150.00", "recourse-unpaid EUR 250.00"]
    );
    called.sign(bank, called.payment("recovered", 15_000));
    assert_eq!(called.exposure(), Some(25_000));
    called.sign(bank, called.payment("recovered", 25_000));
    assert_eq!(called.exposure(), None);
    assert!(called.tasks(&trade.seller).is_empty());
}

#[test]
fn a_guarantor_keeps_its_recourse_after_the_claim_was_marked_as_met() {
    let called = Called::new();
    let Called { trade, bank, .. } = &called;
    let met = json!({ "kind": "contracts.met.1", "body": { "contract": called.contract, "clause": 0 } });
    let met = json!({ "call": "review", "payloads": [met] });
    let review = called.call(&trade.buyer, met.clone());
    assert!(review.to_string().contains("consequence.guarantee-open"));
    called.sign(&trade.buyer, met);
    assert!(called.tasks(bank).is_empty());
    let review = called.call(bank, called.payment("paid", 40_000));
    assert!(review.to_string().contains("consequence.guarantee-paid-earlier"));
    called.sign(bank, called.payment("paid", 40_000));
    assert_eq!(called.tasks(&trade.buyer), ["guarantee-confirm EUR 400.00"]);
    let mistyped = called.sign(&trade.buyer, called.payment("received", 30_000));
    assert_eq!(called.met(), json!([500, 300]));

    called.sign(
        &trade.buyer,
        json!({ "call": "review-void-request", "record": mistyped, "reason": "Mistyped" }),
    );
    let consents = called.call(&trade.buyer, json!({ "call": "void-consents", "record": mistyped }));
    for consent in consents.as_array().unwrap() {
        let answer = json!({ "call": "review-void-answer", "request": consent["asked"], "agreed": true });
        called.sign(&consent["party"], answer);
    }
    let mut corrected = called.payment("received", 40_000);
    corrected["corrects"] = json!({ "record": mistyped });
    called.sign(&trade.buyer, corrected);
    assert_eq!(called.met(), json!([500, 400]));
    assert_eq!(called.tasks(bank), ["recourse-unpaid EUR 400.00"]);
}

#[test]
fn a_beneficiary_is_warned_of_what_it_has_set_off() {
    let called = Called::new();
    let Called { trade, contract, .. } = &called;
    let order = TradeFixture::subject("order", &trade.buyer, "T-O");
    let invoiced = json!({ "number": "T-I", "order": order, "due": trade.days_from_now(30) });
    let amount = json!({ "amount": { "amount": 20_000, "currency": "EUR" } });
    trade.submit(&trade.seller, "marketplace.invoiced", invoiced, amount);
    let set_off = json!({ "call": "set-off-review", "subject": contract, "contract": contract, "clause": 0 });
    let review = called.call(&trade.buyer, set_off.clone());
    assert!(review.to_string().contains("consequence.guarantee-also-called"));
    called.sign(&trade.buyer, set_off);
    let review = called.call(&trade.buyer, called.payment("received", 30_000));
    let effects = effect_sentences(&review).join(" ").replace('\u{a0}', " ");
    assert!(
        effects.contains("EUR 200.00 of this claim is already set off"),
        "{effects}"
    );
}

#[test]
fn a_beneficiary_confirms_no_payment_of_what_it_has_set_off() {
    let called = Called::new();
    let Called { trade, .. } = &called;
    called.set_off(30_000);
    assert_eq!(
        call_error_code(&trade.app, called.payment("received", 40_000)),
        "lending.set-off"
    );
    called.sign(&trade.buyer, called.payment("received", 20_000));
    assert_eq!(called.penalty(), json!([0, 0]));
    assert_eq!(called.met(), json!([200, 200]));
}

#[test]
fn a_set_off_covers_no_later_claim_when_a_guarantor_is_named_as_the_payer() {
    let called = Called::for_days(5);
    let Called { trade, contract, .. } = &called;
    // A colleague confirms the guarantor's payment without knowing of the set-off.
    let mut body =
        called.call(&trade.buyer, called.payment("received", 25_000))["records"][0]["payload"]["body"].take();
    called.set_off(100_000);
    body["already_met"] = json!(true);
    trade.submit(&trade.buyer, "credit.guarantee-payment", body, json!({}));
    assert_eq!(called.penalty(), json!([0, 25_000]));
    let claim = json!({ "contract": contract, "clause": 0, "as_of": trade.days_from_now(-1), "share": 500 });
    trade.submit(&trade.buyer, "contracts.claimed", claim, json!({}));
    let due = trade.days_from_now(6).parse().unwrap();
    trade.app.workspace().unwrap().set_clock(due);
    assert_eq!(called.penalty()[0], 25_000);
}
