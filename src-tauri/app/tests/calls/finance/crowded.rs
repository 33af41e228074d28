//! Finds the reminders and answers of billing and lending behind hundreds of newer rows.

use crate::testing::call_ok;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces};
use serde_json::{Value, json};
use workspace::query::days;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";
const OVERDUE_INVOICES: usize = 21;
/// For each task of a loan: whether we lend, and how many of the steps in `plant_loans` lead to it.
const LOAN_TASKS: [(&str, bool, usize); 10] = [
    ("loan-asked-of-us", true, 0),
    ("loan-offered-to-us", false, 0),
    ("loan-pay-out", true, 1),
    ("loan-payout-awaited", false, 1),
    ("loan-confirm-payout", false, 2),
    ("loan-in-arrears", true, 2),
    ("loan-instalment-overdue", false, 3),
    ("loan-confirm-repayment", true, 4),
    ("loan-default-declared", false, 5),
    ("loan-default-contested", true, 6),
];

fn euros(amount: i64) -> Value {
    json!({ "amount": amount, "currency": "EUR" })
}

fn day(trade: &TradeFixture, count: i64) -> String {
    days::day_of_text(&trade.days_from_now(count)).to_string()
}

fn ours(trade: &TradeFixture, subject_type: &str, number: &str) -> String {
    TradeFixture::subject(subject_type, &trade.seller, number)
}

#[track_caller]
fn sign(trade: &TradeFixture, who: &Value, call: Value) {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let review = call_ok(&trade.app, call);
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

/// Signs `count` records that differ only in their numbers, `PREFIX0` and so on.
#[track_caller]
fn sign_many(trade: &TradeFixture, kind: &str, body: &Value, private: &Value, prefix: &str, count: usize) {
    let mut payloads = vec![json!({ "kind": format!("{kind}.1"), "body": body }); count];
    for (index, payload) in payloads.iter_mut().enumerate() {
        payload["body"]["number"] = json!(format!("{prefix}{index}"));
    }
    sign(
        trade,
        &trade.seller,
        json!({ "call": "review", "payloads": payloads, "private": vec![private; count] }),
    );
}

fn propose(trade: &TradeFixture, who: &Value, other: &Value, lends: bool, number: &str, due_in: i64) -> String {
    let terms = json!({ "rate": 0, "method": "bullet", "start": day(trade, -90), "maturity": day(trade, due_in),
        "interval_months": 0 });
    let input = json!({ "other": other, "lends": lends, "amount": euros(1_000), "terms": terms, "grace_days": 0,
        "number": number });
    sign(trade, who, json!({ "call": "loan-review", "input": input }));
    TradeFixture::subject("loan", who, number)
}

/// Each loan is numbered with the code of its task.
fn plant_loans(trade: &TradeFixture, customer: &Value) {
    let us = &trade.seller;
    let them = &trade.buyer;
    let take = |who: &Value, loan: &str, step: &str| {
        let input = json!({ "loan": loan, "step": step, "amount": 100 });
        sign(trade, who, json!({ "call": "loan-step-review", "input": input }));
    };
    for (code, lends, count) in LOAN_TASKS {
        let loan = propose(trade, them, &json!({ "party": us }), !lends, code, -30);
        let (lender, borrower) = if lends { (us, them) } else { (them, us) };
        let steps = [
            (us, "accepted"),
            (lender, "paid-out"),
            (borrower, "received"),
            (borrower, "repayment-reported"),
            (lender, "defaulted"),
            (borrower, "contested"),
        ];
        steps[..count].iter().for_each(|(who, step)| take(who, &loan, step));
    }
    propose(trade, us, &json!({ "party": them }), true, "loan-answer-awaited", 30);
    take(
        them,
        &propose(trade, us, &json!({ "party": them }), true, "loan-cancelled", 30),
        "cancelled",
    );
    propose(trade, us, customer, false, "loan-instalment-due", 3);
    propose(trade, us, customer, true, "assessed", 30);
    call_ok(
        &trade.app,
        json!({ "call": "lending-limit-save", "firm": customer, "currency": "EUR", "amount": 999 }),
    );

    let crowd = json!({ "lender": customer, "borrower": { "party": us }, "grace_days": 0,
        "instalments": [{ "due": "2099-01-01T23:59:59.999Z", "share": 10_000 }] });
    let terms =
        json!({ "rate": 0, "method": "bullet", "start": "2098-01-01", "maturity": "2099-01-01", "interval_months": 0 });
    let private = json!({ "amount": euros(1), "loan_terms": terms });
    sign_many(trade, "credit.loan-proposed", &crowd, &private, "N", 422);
    let cancel = |index| {
        json!({ "kind": "credit.loan-updated.1",
        "body": { "loan": ours(trade, "loan", &format!("N{index}")), "step": "cancelled" } })
    };
    sign(
        trade,
        us,
        json!({ "call": "review", "payloads": Vec::from_iter((0..21).map(cancel)) }),
    );
}

fn plant_sales(trade: &TradeFixture, mut order: Value) {
    let mut private = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [10_000] } });
    sign_many(
        trade,
        "marketplace.order-entered",
        &order,
        &private,
        "S",
        OVERDUE_INVOICES,
    );
    for index in 0..OVERDUE_INVOICES {
        let number = format!("S{index}");
        let input = json!({ "about": ours(trade, "order", &number), "number": number, "day": day(trade, -10) });
        sign(
            trade,
            &trade.seller,
            json!({ "call": "billing-review", "input": input }),
        );
    }
    private["terms"] = json!({ "schedule": [{ "share": 10_000, "due": "deposit" }] });
    sign_many(trade, "marketplace.order-entered", &order, &private, "D", 1);
    order["delivery"]["by"] = json!(FAR_FUTURE);
    sign_many(trade, "marketplace.order-entered", &order, &json!({}), "N", 201);
}

/// Asks `count` times for the financing of a new invoice, and returns the body of a further request.
fn ask_for_finance(trade: &TradeFixture, product: &str, number: &str, count: usize) -> Value {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let ordered = json!({ "number": number, "seller": seller, "lines": [{ "product": product, "quantity": pieces(1) }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg" }, "by": FAR_FUTURE } });
    let offer = trade.submit(buyer, "marketplace.ordered", ordered, json!({}));
    let order = TradeFixture::subject("order", buyer, number);
    let invoice = ours(trade, "invoice", number);
    trade.submit(
        seller,
        "marketplace.accepted",
        json!({ "order": order, "offer": offer }),
        json!({}),
    );
    let invoiced = json!({ "number": number, "order": order, "due": FAR_FUTURE });
    let id = trade.submit(
        seller,
        "marketplace.invoiced",
        invoiced,
        json!({ "amount": euros(100) }),
    );
    let amount = TradeFixture::readable_commitment(&trade.open(buyer, &invoice), &id, "amount");
    let owed = json!({ "invoice": invoice, "owed": true, "amount": amount });
    trade.submit(buyer, "marketplace.invoice-answered", owed, json!({}));
    let lender = crate::testing::party_with_role(&trade.app, "lender");
    let request = json!({ "number": number, "invoice": invoice, "lenders": [lender] });
    sign_many(trade, "credit.finance-asked", &request, &json!({}), number, count);
    request
}

#[test]
#[ignore = "long: fills a large ledger"]
fn old_debts_loans_and_requests_are_found() {
    let trade = TradeFixture::new();
    let (product, _) = create_goods(&trade);
    let order = entered_order_body(&trade, &product);
    plant_loans(&trade, &order["buyer"]);
    plant_sales(&trade, order);
    let request = ask_for_finance(&trade, &product, "F", 1);
    ask_for_finance(&trade, &product, "G", 201);
    trade.app.workspace().unwrap().node.wait_for_views();

    let call = |call: Value| call_ok(&trade.app, call);
    let home = call(json!({ "call": "home" }));
    let entries = ["now", "waiting", "watch"]
        .map(|column| home[column].as_array().unwrap().clone())
        .concat();
    let loans = LOAN_TASKS.map(|(code, ..)| code).into_iter();
    let loans = loans.chain(["loan-answer-awaited", "loan-cancelled", "loan-instalment-due"]);
    let mut missing = Vec::from_iter(loans.map(|code| (code, code.to_owned())));
    missing.extend([
        ("deposit-awaited", "D0".to_owned()),
        ("lending-limit", "T-R".to_owned()),
    ]);
    missing.extend((0..OVERDUE_INVOICES).map(|index| ("invoice-overdue", format!("S{index}"))));
    missing.retain(|(code, number)| {
        !entries
            .iter()
            .any(|entry| entry["code"] == *code && entry["row"]["number"] == *number)
    });
    let assessed = call(json!({ "call": "lending-assessment", "subject": ours(&trade, "loan", "assessed") }));
    let billing = call(json!({ "call": "billing", "subject": request["invoice"] }));
    let review = call(json!({ "call": "review", "payloads": [{ "kind": "credit.finance-asked.1", "body": request }] }));
    let warned_of = &review["records"][0]["consequences"][1]["values"]["number"];
    assert_eq!(
        json!([
            missing,
            assessed["firms"][0]["payments"]["overdue"],
            billing["financing_request"],
            warned_of
        ]),
        json!([[], OVERDUE_INVOICES, ours(&trade, "finance", "F0"), "F0"])
    );
}
