//! Tests credit proofs between light desktops of an alliance, and those of a firm alone.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload};
use base::convert::{decode_base64, encode_base64};
use ledger::credit_proof::{Binding, CreditProof, ScoreRole};
use ledger::{Hash, Subject};
use node::NodeError;
use serde_json::{Value, json};
use systems::State;
use systems::alliance::state::MemberStatus;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

fn prove(at_least: u64, verifier: &str) -> Value {
    json!({ "call": "credit-prove", "terms": { "at_least": at_least, "verifier": verifier } })
}

fn check(made: &Value, terms: &Value) -> Value {
    json!({ "call": "credit-check", "file": made["file"]["content"], "terms": terms })
}

fn confirm(machine: &Machine, kind: &str, body: Value) -> String {
    let record = machine.sign(kind, body, json!({}));
    machine.wait_until_sent();
    record
}

/// The buyer orders from the seller and pays in time.
fn trade(buyer: &Machine, seller: &Machine, number: &str) {
    let quantity = json!({ "value": 20, "unit": "H87", "scale": 0 });
    let line = json!({ "product": seller.subject("product", "P-1"), "quantity": quantity });
    let delivery = json!({ "incoterm": "DAP", "place": { "name": "Duisburg", "locode": "DEDUI" }, "by": FAR_FUTURE });
    let body = json!({ "number": number, "seller": seller.party, "lines": [line], "delivery": delivery });
    let order = buyer.subject("order", number);
    let offer = confirm(buyer, "marketplace.ordered.1", body);
    confirm(
        seller,
        "marketplace.accepted.1",
        json!({ "order": order, "offer": offer }),
    );
    // The acceptance changes who hears of a payment.
    let open = json!({ "call": "open", "subject": order });
    buyer.wait_until(&open, "the order is accepted", |page| page["view"]["stage"] == "agreed");
    let invoiced = json!({ "number": number, "order": order, "due": FAR_FUTURE });
    let amount = json!({ "amount": { "amount": 45_000, "currency": "EUR" } });
    seller.sign("marketplace.invoiced.1", invoiced, amount);
    let invoice = seller.subject("invoice", number);
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let payment = confirm(buyer, "marketplace.paid.1", json!({ "invoice": invoice, "at": at }));
    let confirmed = json!({ "invoice": invoice, "payment": payment, "whole": true, "at": at });
    confirm(seller, "marketplace.payment-confirmed.1", confirmed);
}

/// Gives the firm a score above the floor as a buyer, and returns it. Its supplier also sells to an operator.
fn earn_score(firm: &Machine, supplier: &Machine, operator: &Machine) -> u64 {
    confirm(
        supplier,
        "supply-chain.product-defined.1",
        product_payload("P-1")["body"].take(),
    );
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    let listed = json!({ "product": supplier.subject("product", "P-1"), "page": page });
    confirm(supplier, "marketplace.listed.1", listed);
    trade(operator, supplier, "PO-1");
    trade(firm, supplier, "PO-2");
    let score = |page: &Value| page["report"]["buyer"]["score"]["score"].as_u64().unwrap();
    let credit = json!({ "call": "credit", "about": firm.party });
    score(&firm.wait_until(&credit, "the score rises", |page| score(page) > 200))
}

/// Asks the firm for its credit and returns the inquiry, once the firm sees it.
fn inquire(bank: &Machine, firm: &Machine, number: &str) -> String {
    let body = json!({ "number": number, "about": firm.party, "purpose": "finance", "until": FAR_FUTURE });
    confirm(bank, "credit.inquired.1", body);
    let inquiry = bank.subject("inquiry", number);
    let open = json!({ "call": "open", "subject": inquiry });
    firm.wait_until(&open, "the inquiry arrives", |page| page["view"]["stage"] == "asked");
    inquiry
}

fn received_proof(bank: &Machine, inquiry: &str) -> Value {
    let call = json!({ "call": "credit-proof", "inquiry": inquiry });
    bank.wait_until(&call, "the proof arrives", |checked| !checked.is_null())
}

fn assert_file_holds_for_its_verifier_only(firm: &Machine, bank: &Machine, other: &Machine, score: u64) {
    let made = firm.call(prove(score, &bank.party));
    let checked = bank.call(check(&made, &json!({ "firm": firm.party })));
    assert_eq!((&checked["holds"], &checked), (&json!(true), &made["check"]));
    let claim = &checked["claim"];
    assert_eq!(
        json!([claim["at_least"], claim["name"]["en"], claim["role"], claim["trivial"]]),
        json!([score, "Firm", "overall", false])
    );
    assert_eq!(other.call(check(&made, &json!({})))["refusal"], "verifier");
    assert_eq!(
        bank.call(check(&made, &json!({ "challenge": "tender 8" })))["refusal"],
        "challenge"
    );
    let too_high = firm.app().call(prove(score + 1, &bank.party)).unwrap_err();
    assert_eq!(
        (&too_high["code"], &too_high["values"]["score"]),
        (&json!("proof.below"), &json!(score.to_string()))
    );
    // It has never sold anything.
    let mut as_seller = prove(201, &bank.party);
    as_seller["terms"]["role"] = json!("seller");
    assert_eq!(call_error_code(firm.app(), as_seller), "proof.below");

    let read = |made: &Value| {
        let bytes = decode_base64(made["file"]["content"].as_str().unwrap(), "file").unwrap();
        CreditProof::parse(&bytes).unwrap()
    };
    let mut first = read(&made);
    let second = read(&firm.call(prove(score, &bank.party)));
    assert_ne!(first.statement.commitment, second.statement.commitment);
    assert_ne!(first.statement.binding, second.statement.binding);
    first.at_least = 900;
    let raised = json!({ "file": { "content": encode_base64(&first.to_bytes().unwrap()) } });
    let refused = json!({ "holds": false, "refusal": "range", "claim": null });
    assert_eq!(bank.call(check(&raised, &json!({}))), refused);
}

fn assert_answer_is_bound_and_gives_no_consent(firm: &Machine, bank: &Machine, score: u64) {
    let inquiry = inquire(bank, firm, "Q-1");
    let again = json!({ "number": "Q-9", "about": firm.party, "purpose": "trade", "until": FAR_FUTURE });
    let again = json!({ "call": "check", "payload": { "kind": "credit.inquired.1", "body": again } });
    assert_eq!(bank.call(again)["problems"][0]["code"], "credit.asked");
    let answer = json!({ "call": "credit-prove-review", "inquiry": inquiry, "at_least": score, "role": "buyer" });
    assert_eq!(call_error_code(bank.app(), answer.clone()), "credit.not-asked");
    let review = firm.wait_until(&answer, "the answer is valid", |review| review["problems"] == json!([]));
    let effects = review["records"][0]["consequences"].as_array().unwrap();
    let effect = effects
        .iter()
        .find(|effect| effect["code"] == "consequence.proof-buyer");
    assert_eq!(effect.unwrap()["values"]["points"], json!(score.to_string()));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let checked = received_proof(bank, &inquiry);
    assert_eq!(
        json!([
            checked["holds"],
            checked["claim"]["at_least"],
            checked["claim"]["purpose"]
        ]),
        json!([true, score, "finance"])
    );
    bank.wait_until(&json!({ "call": "home" }), "Home shows it", |home| {
        let mut entries = home["now"].as_array().unwrap().iter();
        entries.any(|entry| entry["code"] == "credit-proof-came")
    });
    confirm(bank, "credit.read.1", json!({ "inquiry": inquiry }));
    for about in [&inquiry, &firm.party] {
        let report = json!({ "call": "credit", "about": about });
        assert_eq!(call_error_code(bank.app(), report), "credit-no-consent");
    }

    // The same proof does not answer the next inquiry.
    let next = inquire(bank, firm, "Q-2");
    let replayed = review["records"][0]["private"]["fields"].clone();
    let body = json!({ "inquiry": next, "consent": false, "proved": true });
    firm.sign("credit.answered.1", body, replayed);
    assert_eq!(received_proof(bank, &next)["refusal"], "challenge");
}

#[test]
fn member_proves_its_true_score_and_nobody_else_can() {
    let network = TestNetwork::new(4);
    let [firm, bank] = [("Firm", "buyer"), ("Bank", "lender")].map(|(name, role)| network.join(name, "DE", role));
    let operator = &network.validators[0];
    let supplier = network.join("Supplier", "CN", "exporter");
    let score = earn_score(&firm, &supplier, operator);
    assert_file_holds_for_its_verifier_only(&firm, &bank, &supplier, score);
    assert_answer_is_bound_and_gives_no_consent(&firm, &bank, score);

    let binding = Binding {
        challenge: String::new(),
        purpose: "trade".to_owned(),
        salt: Hash([1; 32]),
        verifier: "Anybody".to_owned(),
    };
    for stranger in [&bank, operator] {
        let workspace = stranger.app().workspace().unwrap();
        let about = (firm.party.parse().unwrap(), ScoreRole::Overall);
        let outcome = workspace.node.prove_credit(about, 200, &binding);
        assert!(matches!(outcome, Err(NodeError::AttestationRefused)), "{outcome:?}");
    }
    let checked = operator.call(prove(200, "Anybody"))["check"].take();
    let signers = checked["claim"]["signers"].as_array().unwrap();
    assert_eq!((&checked["holds"], signers.len()), (&json!(true), 2));
    assert!(!signers.contains(&json!(operator.party)));

    network.vote(&firm.party, "suspended");
    let member = Subject::member(&firm.party.parse().unwrap());
    for validator in &network.validators {
        let workspace = validator.app().workspace().unwrap();
        validator.wait_until(&json!({ "call": "session" }), "the firm is suspended", |_| {
            let state = workspace.confirmed_state(&member).unwrap();
            matches!(state.as_deref(), Some(State::Member(one)) if one.standing == MemberStatus::Suspended)
        });
    }
    assert_eq!(call_error_code(firm.app(), prove(200, &bank.party)), "proof.refused");
}

#[test]
fn proof_of_a_firm_alone_is_self_attested() {
    let folders = [TestFolder::new(), TestFolder::new()];
    let firm = app_with_firm(&folders[0]);
    let bank = app_with_firm(&folders[1]);
    let made = call_ok(&firm, prove(200, " Silk Bank "));
    let checked = &made["check"];
    assert_eq!(
        json!([
            checked["holds"],
            checked["refusal"],
            checked["claim"]["trivial"],
            checked["claim"]["verifier"]
        ]),
        json!([false, "self-attested", true, "Silk Bank"])
    );
    let mut call = check(&made, &json!({ "verifier": "Silk Bank" }));
    assert_eq!(call_ok(&bank, call.clone())["refusal"], "network");
    call["anchor"] = json!(encode_base64(&firm.workspace().unwrap().node.anchor().to_bytes()));
    assert_eq!(call_ok(&bank, call.clone())["refusal"], "self-attested");
    call["file"] = json!(encode_base64(b"{}"));
    assert_eq!(call_ok(&bank, call)["refusal"], "form");
    for (at_least, verifier, code) in [
        (201, "Silk Bank", "proof.below"),
        (1_001, "Silk Bank", "proof.threshold"),
        (200, " ", "proof.no-verifier"),
        (200, "Silk\nBank", "proof.text"),
    ] {
        assert_eq!(call_error_code(&firm, prove(at_least, verifier)), code);
    }
}
