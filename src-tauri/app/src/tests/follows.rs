//! What a review says will follow from a signature, in money and days: with the sample's order, contract and container.

use super::calls::{Folder, ask, in_role, sample};
use crate::App;
use crate::words::{Language, sentence};
use ledger::Time;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const LATER: &str = "2099-01-01T00:00:00.000Z";

/// What follows from the one record of a review, beside what can be done about a mistake. Days go with the clock: they are left out.
pub fn follows(review: &Value) -> Vec<String> {
    let lines = review["records"][0]["consequences"].as_array().unwrap().iter();
    let said = |line: &Value| {
        let mut values: BTreeMap<String, String> = serde_json::from_value(line["values"].clone()).unwrap();
        for name in ["by", "until"] {
            if let Some(moment) = values.get_mut(name) {
                assert!(
                    moment.parse::<Time>().is_ok(),
                    "the screen tells it by its own clock: {moment}"
                );
                "…".clone_into(moment);
            }
        }
        for (name, text) in line["names"].as_object().unwrap() {
            values.insert(name.clone(), text["en"].as_str().unwrap().replace('\u{a0}', " "));
        }
        sentence(Language::En, line["code"].as_str().unwrap(), &values)
    };
    lines.skip(1).map(said).collect()
}

/// The sample's order over EUR 6,195.60, with its contract.
struct Deal {
    app: App,
    buyer: String,
    seller: String,
    order: String,
    contract: String,
    _folder: Folder,
}

impl Deal {
    fn open() -> Self {
        let folder = Folder::new();
        let app = sample(&folder);
        let (buyer, seller) = (in_role(&app, "buyer"), in_role(&app, "manufacturer"));
        Self {
            order: format!("order:{buyer}:RB-2041"),
            contract: format!("contract:{seller}:K-2041"),
            app,
            buyer,
            seller,
            _folder: folder,
        }
    }

    /// What somebody reads before signing this. Most of it was said before, and is refused now: that changes nothing.
    fn reads(&self, who: &str, kind: &str, body: &Value, told: &[&str]) {
        ask(&self.app, json!({ "call": "step-into", "party": who }));
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        // Only an order and other lines for it have prices that are typed with them.
        let prices = |lines: &[i64]| json!({ "prices": { "currency": "EUR", "freight": 5_000, "lines": lines } });
        let private = match kind {
            "marketplace.ordered" => prices(&[40_000]),
            _ if body["change"]["lines"].is_array() => prices(&[20_000, 20_000]),
            _ => json!({}),
        };
        let review = json!({ "call": "review", "payloads": [payload], "private": [private] });
        assert_eq!(follows(&ask(&self.app, review)), told, "{kind}");
    }

    fn lines(&self) -> Value {
        json!([{ "product": format!("product:{}:DC-155220", self.seller), "quantity": { "value": 220, "scale": 0, "unit": "H87" } }])
    }
}

fn place() -> Value {
    json!({ "name": "Duisburg", "country": "DE", "locode": "DEDUI" })
}

/// An order is placed and accepted.
fn ordering(deal: &Deal) {
    let delivery = json!({ "incoterm": "DAP", "place": place(), "by": LATER });
    deal.reads(
        &deal.buyer,
        "marketplace.ordered",
        &json!({ "number": "F-1", "seller": deal.seller, "lines": deal.lines(), "delivery": delivery }),
        &["If Jilin Xuerong Home Textiles Co., Ltd. accepts, you have to take the goods and pay EUR 450.00."],
    );
    deal.reads(
        &deal.seller,
        "marketplace.accepted",
        &json!({ "order": deal.order, "offer": "00".repeat(32) }),
        &[
            "From now on you are bound to deliver: to Duisburg Intermodal Terminal (DEDUI), by ….",
            "Rheinbett Trading Ltd. is bound to pay EUR 6,195.60 for it.",
            PAST,
        ],
    );
}

/// A contract is offered, and one accepted as each side would read it.
fn contracting(deal: &Deal) {
    let shown = json!({ "when": { "uncertified": { "standard": "EN 71", "by": LATER } }, "owes": { "once": { "share": 100 } } });
    deal.reads(
        &deal.seller,
        "contracts.offered",
        &json!({ "number": "F-2", "order": deal.order, "buyer": deal.buyer, "seller": deal.seller, "lines": deal.lines(),
            "place": place(), "incoterm": "DAP", "by": LATER, "clauses": [shown], "dispute_days": 14, "law": "DE", "forum": "DIS" }),
        &["Missing certificate: it costs you EUR 61.96 if nothing is shown by …."],
    );
    let accepted = json!({ "contract": deal.contract, "order": deal.order });
    deal.reads(
        &deal.buyer,
        "contracts.accepted",
        &accepted,
        &[
            "Deposit: you owe EUR 1,363.03 by ….",
            "Jilin Xuerong Home Textiles Co., Ltd. may owe you up to EUR 1,548.90 under these clauses.",
            WEIGHED,
            PAST,
        ],
    );
    deal.reads(
        &deal.seller,
        "contracts.accepted",
        &accepted,
        &[
            "Late delivery: each day that begins after … costs you EUR 30.98, up to EUR 309.78 in all.",
            "Missing goods: it costs you in proportion to these goods, EUR 1,239.12 at most.",
            "All in all you can come to owe EUR 1,548.90 by this contract.",
            "Rheinbett Trading Ltd. may owe you up to EUR 1,363.03 under these clauses.",
            WEIGHED,
            PAST,
        ],
    );
}

/// The goods are late, and are to come on another day.
fn postponing(deal: &Deal) {
    let delivery = json!({ "incoterm": "DAP", "place": place(), "by": LATER });
    deal.reads(
        &deal.seller,
        "marketplace.change-offered",
        &json!({ "order": deal.order, "change": { "delivery": delivery } }),
        &[
            "With the new day the EUR 92.93 that has run up for the delay is no longer owed, even if it is claimed. \
           If it is to be paid, settle it first.",
        ],
    );
}

/// Who offers other lines is told what becomes public, as who answers is.
fn changing(deal: &Deal) {
    let mut pillows = deal.lines()[0].clone();
    pillows["product"] = json!(format!("product:{}:PC-8080", deal.seller));
    let change = json!({ "order": deal.order, "change": { "lines": [deal.lines()[0], pillows] } });
    deal.reads(&deal.seller, "marketplace.change-offered", &change, &[WEIGHED]);
}

/// A bank stands in for the seller; it is no side of the contract and does not know its prices.
fn guaranteeing(deal: &Deal) {
    let lender = in_role(&deal.app, "lender");
    deal.reads(
        &lender,
        "credit.guarantee-offered",
        &json!({ "number": "F-3", "contract": deal.contract, "debtor": deal.seller, "creditor": deal.buyer, "cap": 500,
            "until": LATER }),
        &["If Rheinbett Trading Ltd. accepts, it can call up to 5% of the contract value from you until …."],
    );
    deal.reads(
        &deal.buyer,
        "credit.guarantee-accepted",
        &json!({ "guarantee": format!("guarantee:{lender}:EH-2041"), "contract": deal.contract }),
        &["You can call up to EUR 309.78 from Elbufer Trade Bank AG until …."],
    );
    deal.reads(
        &deal.buyer,
        "credit.guarantee-released",
        &json!({ "guarantee": format!("guarantee:{lender}:EH-2041") }),
        &[
            "You give up the guarantee: Elbufer Trade Bank AG owes you nothing under it any more, \
           not even what you have called and not yet received.",
        ],
    );
}

/// Customs decide on the container.
fn deciding(deal: &Deal) {
    let authority = in_role(&deal.app, "authority");
    let decided = |decision: &str| {
        json!({ "filing": format!("filing:{}:RB-0117", deal.buyer), "declaration": "00".repeat(32), "decision": decision,
            "basis": "Article 188", "reason": { "en": "Papers" }, "at_fault": false,
            "at": { "time": "2026-12-01T08:00:00.000Z", "zone": "+01:00" } })
    };
    let held = [
        "The goods stay where they are until you decide otherwise.",
        "Orders that wait for these goods: 1.",
    ];
    deal.reads(&authority, "customs.decided", &decided("hold"), &held);
    let released = ["The goods may go on, and the case ends."];
    deal.reads(&authority, "customs.decided", &decided("release"), &released);
}

const PAST: &str =
    "Take care: the day of delivery (…) is already past. If a penalty for delay is agreed, it can be owed at once.";
const WEIGHED: &str = "Missing or rejected goods count by their line's part of the value. Everybody on the ledger can read these parts, but no price.";

#[test]
fn a_review_says_what_a_signature_costs_and_binds_to() {
    let deal = Deal::open();
    for part in [ordering, contracting, postponing, changing, guaranteeing, deciding] {
        part(&deal);
    }
}
