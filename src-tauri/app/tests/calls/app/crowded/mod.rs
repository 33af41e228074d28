//! Finds the tasks on Home that span several capabilities behind many newer ones.

pub(super) mod business;
mod network;

use crate::testing::call_ok;
use crate::testing::trade::TradeFixture;
use business::Business;
use serde_json::{Value, json};

const NEWER_ORDERS: usize = 401;
const DRAFTS: usize = 21;

/// A subject's number, its note, and the firm that has it.
const NOTES: [(&str, &str, Firm); 22] = [
    ("LATE", "claim-possible", Buyer),
    ("LATE", "claim-ahead", Seller),
    ("GROWING", "claim-growing", Buyer),
    ("CLAIMED", "claim-made", Buyer),
    ("CLAIMED", "claim-received", Seller),
    ("DISPUTED", "claim-disputed", Buyer),
    ("CALLED", "claim-due", Seller),
    ("CALLED", "claim-unmet", Buyer),
    ("REFERRED", "dispute-to-decide", Bank),
    ("REFERRED", "dispute-to-reply", Seller),
    ("REFERRED", "dispute-pending", Buyer),
    ("MEDIATED", "dispute-proposed", Bank),
    ("MEDIATED", "dispute-proposal", Buyer),
    ("CONTEST", "contest-received", Buyer),
    ("CONTEST", "contest-pending", Seller),
    ("REPORT", "credit-report-came", Buyer),
    ("PROOF", "credit-proof-came", Buyer),
    ("CALLED", "guarantee-owed", Bank),
    ("CALLED", "guarantee-unpaid", Buyer),
    ("OVERDUE", "loan-overdue", Seller),
    ("OVERDUE", "loan-unpaid", Bank),
    ("DECLINED", "finance-declined", Seller),
];

/// A subject's number, the kind of its answer, who owes it and who awaits it.
const ANSWERS: [(&str, &str, Firm, Firm); 14] = [
    ("OFFERED", "contracts.accepted", Seller, Buyer),
    ("GROWING", "contracts.amendment-answered", Buyer, Seller),
    ("DISPUTED", "contracts.settlement-accepted", Buyer, Seller),
    ("UNCERTIFIED", "contracts.shown", Seller, Buyer),
    ("ASKED", "credit.answered", Seller, Buyer),
    ("GROWING", "credit.guarantee-accepted", Buyer, Bank),
    ("ASKED", "credit.finance-offered", Bank, Seller),
    ("BID", "credit.finance-accepted", Seller, Bank),
    ("PLEDGED", "credit.finance-drawn", Bank, Seller),
    ("INVOICED", "marketplace.invoice-answered", Buyer, Seller),
    ("ASKED", "marketplace.paid", Buyer, Seller),
    ("HELD", "customs.decided", Customs, Seller),
    ("REQUESTED", "customs.supplied", Seller, Customs),
    ("REFUSED", "customs.appeal-answered", Customs, Seller),
];

#[derive(Clone, Copy, Debug)]
enum Firm {
    Seller,
    Buyer,
    Bank,
    Customs,
}
use Firm::*;

fn entries(home: &Value) -> impl Iterator<Item = &Value> {
    ["now", "waiting", "watch"]
        .into_iter()
        .flat_map(|column| home[column].as_array().unwrap())
}

fn count(home: &Value, code: &str) -> usize {
    entries(home).filter(|entry| entry["code"] == code).count()
}

#[test]
#[ignore = "long: fills a large ledger"]
fn old_claims_disputes_credit_filings_and_drafts_are_on_home() {
    let trade = TradeFixture::new();
    let business = Business::plant(&trade);
    let call = |call: Value| call_ok(&trade.app, call);
    for (buyer, seller) in [(Buyer, Seller), (Customs, Bank)] {
        business.add_product(seller, "NEW");
        let enquiry = |index| json!({ "kind": "marketplace.enquired.1", "body": business.order_body(&format!("N{index}"), seller, "NEW") });
        call(json!({ "call": "step-into", "party": business.party(buyer) }));
        let review = call(json!({ "call": "review", "payloads": Vec::from_iter((0..NEWER_ORDERS).map(enquiry)) }));
        assert_eq!(review["problems"], json!([]));
        call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }
    for _ in 0..DRAFTS {
        call(json!({ "call": "save-draft", "id": null, "form": {}, "kind": "payment" }));
    }
    trade.app.workspace().unwrap().node.wait_for_views();

    let homes = [Seller, Buyer, Bank, Customs].map(|firm| {
        call(json!({ "call": "step-into", "party": business.party(firm) }));
        call(json!({ "call": "home" }))
    });
    let mut missing = Vec::from(NOTES.map(|(number, code, firm)| (number, code, None, firm)));
    for (number, kind, by, to) in ANSWERS {
        missing.extend([
            (number, "answer-owed", Some(kind), by),
            (number, "answer-awaited", Some(kind), to),
        ]);
    }
    missing.retain(|&(number, code, kind, firm)| {
        !entries(&homes[firm as usize]).any(|entry| {
            entry["code"] == code && entry["row"]["number"] == number && entry["values"]["kind"].as_str() == kind
        })
    });
    assert_eq!(
        (missing.len(), count(&homes[Customs as usize], "draft")),
        (0, DRAFTS),
        "{missing:?}"
    );
}
