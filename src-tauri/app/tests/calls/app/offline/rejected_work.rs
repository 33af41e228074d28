//! Rejected work counts once, is pointed out where it is missing, and may be large.

use super::partners::{loan_step, running_loan};
use super::{column, connect_on_day, go_offline, go_offline_after, invoice, outbox, rejected, review_and_sign, sell};
use crate::testing::network::Machine;
use crate::testing::{product_payload, test_profile};
use serde_json::{Value, json};
use workspace::records::compose::{Composer, PrivateValues, Signer};
use workspace::records::private;

#[test]
fn record_that_can_still_take_its_turn_is_not_copied() {
    let (mut lender, mut firm, loan) = go_offline_after(|firm, lender| running_loan(lender, firm));
    for amount in [10_000, 20_000, 30_000] {
        loan_step(&firm, &loan, "repayment-reported", Some(amount));
    }
    let signed = outbox(&firm);
    firm.stop();
    lender.start();
    loan_step(&lender, &loan, "repayment-confirmed", Some(100));
    lender.wait_until_sent();
    firm.start();
    firm.wait_until_sent();
    // The lender's record took the turn of the first report, so it is now that of the second.
    let node = &lender.app().workspace().unwrap().node;
    assert!(node.check(&signed[1..2]).unwrap()[0].is_ok(), "{}", rejected(&firm));
    let preview = json!({ "call": "sign-again", "dry_run": true });
    let preview = firm.wait_until(&preview, "the first is stale", |reply| {
        reply["records"][0]["problem"].is_null()
    });
    let problems = json!([null, "rejected.still-valid", "rejected.depends"]);
    assert_eq!(json!(column(&preview["records"], "/problem/code")), problems);

    firm.wait_until(&json!({ "call": "sign-again" }), "all are signed", |reply| {
        reply["records"] == json!([])
    });
    firm.wait_until_sent();
    assert_eq!(node.entry(&loan.parse().unwrap()).unwrap().unwrap().count, 7);
    assert!(node.check(&signed).unwrap().iter().all(Result::is_err));
}

#[test]
fn balances_name_their_rejected_invoices_and_payments() {
    let (mut operator, mut firm, ()) = go_offline_after(|firm, _| {
        firm.sign(
            "supply-chain.product-defined.1",
            product_payload("P-0")["body"].take(),
            json!({}),
        );
        firm.sign(
            "parties.partner-named.1",
            json!({ "number": "C-1", "profile": test_profile() }),
            json!({}),
        );
        sell(firm, &json!({ "partner": firm.subject("partner", "C-1") }));
        firm.wait_until_sent();
    });
    let payment = json!({ "about": invoice(&firm), "amount": 700 });
    review_and_sign(&firm, "payment-review", payment.clone());
    review_and_sign(
        &firm,
        "payment-review",
        json!({ "about": invoice(&firm), "amount": -200 }),
    );
    connect_on_day(&mut operator, &mut firm, 35);
    let pages = [
        ("billing", invoice(&firm)),
        ("billing", firm.subject("order", "SO-1")),
        ("customer-account", firm.subject("partner", "C-1")),
        ("billing", firm.subject("order", "SO-2")),
    ];
    let count =
        |(call, subject): &(&str, String)| firm.call(json!({ "call": call, "subject": subject }))["rejected"].take();
    let is_warned = || {
        let review = firm.call(json!({ "call": "payment-review", "input": payment }));
        review.to_string().contains("consequence.billing-rejected")
    };
    assert_eq!(json!(pages.each_ref().map(count)), json!([2, 2, 2, null]));
    assert!(is_warned());
    firm.call(json!({ "call": "sign-again" }));
    assert!(pages.each_ref().map(count).iter().all(Value::is_null) && !is_warned());
}

/// Puts products into the outbox, each with a private note.
fn fill_outbox(firm: &Machine, count: usize) {
    let workspace = firm.app().workspace().unwrap();
    let mut composer = Composer::new(&workspace);
    let identity = workspace.identity();
    let mut records = Vec::new();
    let mut fields = Vec::new();
    for number in (0..count / 2).map(|index| format!("P-{index}")) {
        let body = json!({ "about": firm.subject("product", &number), "shared_with": [] });
        let note = json!({ "kind": "supply-chain.annotated.1", "body": body });
        for (payload, values) in [(product_payload(&number), json!({})), (note, json!({ "text": number }))] {
            let payload: systems::Payload = serde_json::from_value(payload).unwrap();
            let values: PrivateValues = serde_json::from_value(values).unwrap();
            let drafted = composer.draft_with_private(&workspace.party(), &payload, &values, workspace.clock.now());
            let (draft, salted) = drafted.unwrap();
            records.push(Signer::new(&workspace, &identity).sign(draft).unwrap());
            fields.push(salted);
        }
    }
    private::store_openings(&workspace, &records, fields).unwrap();
    let _ticket = workspace.node.submit_batch(records).unwrap();
    firm.wait_until(&json!({ "call": "session" }), "all are saved", |session| {
        session["unsent"] == count
    });
}

fn list_and_sign_again(count: usize) {
    let (mut operator, mut firm) = go_offline();
    fill_outbox(&firm, count);
    let ids: Vec<Value> = outbox(&firm).iter().map(|record| json!(record.id())).collect();
    let timed = |firm: &Machine, call: Value| {
        let started = std::time::Instant::now();
        let reply = firm.call(call.clone());
        eprintln!("{call}: {:?}", started.elapsed());
        reply
    };
    let page = |number: usize| json!({ "call": "desks", "pages": { "waiting": number, "aside": number } });
    assert_eq!(column(&timed(&firm, page(1))["waiting"], "/id"), ids[50..100]);
    connect_on_day(&mut operator, &mut firm, 35);
    let second = timed(&firm, page(1));
    assert_eq!(column(&second["aside"], "/id"), ids[50..100]);
    assert_eq!(
        second["totals"],
        json!({ "waiting": 0, "aside": count, "documents": 0 })
    );
    assert_eq!(column(&firm.call(page(count))["aside"], "/id").last(), ids.last());
    timed(&firm, json!({ "call": "sign-again", "dry_run": true, "ids": ids[..2] }));
    let lines = timed(&firm, json!({ "call": "sign-again" }))["records"].take();
    assert!(column(&lines, "/problem") == vec![Value::Null; count]);
    super::drain_outbox(&firm);
    assert_eq!(rejected(&firm), json!([]));
}

#[test]
fn pending_and_rejected_records_come_in_pages() {
    list_and_sign_again(104);
}

#[test]
#[ignore = "long"]
fn thirty_thousand_records_are_listed_and_signed_again() {
    list_and_sign_again(30_000);
}
