//! Tests the effects of signing that a review shows, in money and days, using the sample's order, contract and
//! container.

use crate::testing::{TestFolder, app_with_sample, call_ok, effect_sentences, party_with_role};
use app::App;
use serde_json::{Value, json};

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

/// Fixture: the sample's order over EUR 6,195.60, with its contract.
struct PreviewFixture {
    app: App,
    buyer: String,
    seller: String,
    order: String,
    contract: String,
    _folder: TestFolder,
}

impl PreviewFixture {
    fn open() -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let buyer = party_with_role(&app, "buyer");
        let seller = party_with_role(&app, "manufacturer");
        Self {
            order: format!("order:{buyer}:RB-2041"),
            contract: format!("contract:{seller}:K-2041"),
            app,
            buyer,
            seller,
            _folder: folder,
        }
    }

    /// Asserts the preview of a record. Most of these records already exist and would be refused, which does not affect
    /// the preview.
    fn assert_preview(&self, who: &str, kind: &str, body: &Value, expected: &[&str]) {
        call_ok(&self.app, json!({ "call": "step-into", "party": who }));
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        // Only an order and a change of its lines carry their own prices.
        let prices = |lines: &[i64]| json!({ "prices": { "currency": "EUR", "freight": 5_000, "lines": lines } });
        let private = match kind {
            "marketplace.ordered" => prices(&[40_000]),
            _ if body["change"]["lines"].is_array() => prices(&[20_000, 20_000]),
            _ => json!({}),
        };
        let review = json!({ "call": "review", "payloads": [payload], "private": [private] });
        assert_eq!(effect_sentences(&call_ok(&self.app, review)), expected, "{kind}");
    }

    fn order_lines(&self) -> Value {
        json!([{ "product": format!("product:{}:DC-155220", self.seller), "quantity": { "value": 220, "scale": 0, "unit": "H87" } }])
    }
}

fn duisburg() -> Value {
    json!({ "name": "Duisburg", "country": "DE", "locode": "DEDUI" })
}

/// An order is placed and accepted.
fn check_order_previews(deal: &PreviewFixture) {
    let delivery = json!({ "incoterm": "DAP", "place": duisburg(), "by": FAR_FUTURE });
    deal.assert_preview(
        &deal.buyer,
        "marketplace.ordered",
        &json!({ "number": "F-1", "seller": deal.seller, "lines": deal.order_lines(), "delivery": delivery }),
        &["If Jilin Xuerong Home Textiles Co., Ltd. accepts, you have to take the goods and pay EUR 450.00."],
    );
    deal.assert_preview(
        &deal.seller,
        "marketplace.accepted",
        &json!({ "order": deal.order, "offer": "00".repeat(32) }),
        &[
            "From now on you are bound to deliver: to Duisburg Intermodal Terminal (DEDUI), by ….",
            "Rheinbett Handels GmbH is bound to pay EUR 6,195.60 for it.",
            PAST_DELIVERY_WARNING,
        ],
    );
}

/// A contract is offered, and one accepted as each side would read it.
fn check_contract_previews(deal: &PreviewFixture) {
    let shown = json!({ "when": { "uncertified": { "standard": "EN 71", "by": FAR_FUTURE } }, "owes": { "once": { "share": 100 } } });
    deal.assert_preview(
        &deal.seller,
        "contracts.offered",
        &json!({ "number": "F-2", "order": deal.order, "buyer": deal.buyer, "seller": deal.seller, "lines": deal.order_lines(),
            "place": duisburg(), "incoterm": "DAP", "by": FAR_FUTURE, "clauses": [shown], "dispute_days": 14, "law": "DE", "forum": "DIS" }),
        &["Missing certificate: it costs you EUR 61.96 if no certificate is presented by …."],
    );
    let accepted = json!({ "contract": deal.contract, "order": deal.order });
    deal.assert_preview(
        &deal.buyer,
        "contracts.accepted",
        &accepted,
        &[
            "Deposit: you owe EUR 1,363.03 by ….",
            "Jilin Xuerong Home Textiles Co., Ltd. may owe you up to EUR 1,548.90 under these clauses.",
            LINE_WEIGHT_NOTICE,
            PAST_DELIVERY_WARNING,
        ],
    );
    deal.assert_preview(
        &deal.seller,
        "contracts.accepted",
        &accepted,
        &[
            "Late delivery: each day or part of a day after … costs you EUR 30.98, up to EUR 309.78 in all.",
            "Missing goods: it costs you in proportion to these goods, EUR 1,239.12 at most.",
            "Your maximum liability under this contract is EUR 1,548.90.",
            "Rheinbett Handels GmbH may owe you up to EUR 1,363.03 under these clauses.",
            LINE_WEIGHT_NOTICE,
            PAST_DELIVERY_WARNING,
        ],
    );
}

/// The goods are late, and a new delivery date is offered.
fn check_postponement_preview(deal: &PreviewFixture) {
    let delivery = json!({ "incoterm": "DAP", "place": duisburg(), "by": FAR_FUTURE });
    deal.assert_preview(
        &deal.seller,
        "marketplace.change-offered",
        &json!({ "order": deal.order, "change": { "delivery": delivery } }),
        &[
            "With the new date the EUR 92.93 accrued for the delay is no longer owed, even if already claimed. \
           If it is to be paid, settle it first.",
        ],
    );
}

/// Offering changed lines warns of what becomes public, as answering does.
fn check_line_change_preview(deal: &PreviewFixture) {
    let mut pillows = deal.order_lines()[0].clone();
    pillows["product"] = json!(format!("product:{}:PC-8080", deal.seller));
    let change = json!({ "order": deal.order, "change": { "lines": [deal.order_lines()[0], pillows] } });
    deal.assert_preview(
        &deal.seller,
        "marketplace.change-offered",
        &change,
        &[LINE_WEIGHT_NOTICE],
    );
}

/// A bank guarantees for the seller; it is not a party to the contract and cannot read its prices.
fn check_guarantee_previews(deal: &PreviewFixture) {
    let lender = party_with_role(&deal.app, "lender");
    deal.assert_preview(
        &lender,
        "credit.guarantee-offered",
        &json!({ "number": "F-3", "contract": deal.contract, "debtor": deal.seller, "creditor": deal.buyer, "cap": 500,
            "until": FAR_FUTURE }),
        &["If Rheinbett Handels GmbH accepts, it can call up to 5% of the contract value from you until …."],
    );
    deal.assert_preview(
        &deal.buyer,
        "credit.guarantee-accepted",
        &json!({ "guarantee": format!("guarantee:{lender}:EH-2041"), "contract": deal.contract }),
        &["You can call up to EUR 309.78 from Elbufer Trade Bank AG until …."],
    );
    deal.assert_preview(
        &deal.buyer,
        "credit.guarantee-released",
        &json!({ "guarantee": format!("guarantee:{lender}:EH-2041") }),
        &[
            "You give up the guarantee: Elbufer Trade Bank AG owes you nothing under it any more, \
           not even what you have called and not yet received.",
        ],
    );
}

/// Customs decides on the container.
fn check_customs_previews(deal: &PreviewFixture) {
    let authority = party_with_role(&deal.app, "authority");
    let decided = |decision: &str| {
        json!({ "filing": format!("filing:{}:RB-0117", deal.buyer), "declaration": "00".repeat(32), "decision": decision,
            "basis": "Article 188", "reason": { "en": "Papers" }, "at_fault": false,
            "at": { "time": "2026-12-01T08:00:00.000Z", "zone": "+01:00" } })
    };
    let held = [
        "The goods stay where they are until you decide otherwise.",
        "Orders that wait for these goods: 1.",
    ];
    deal.assert_preview(&authority, "customs.decided", &decided("hold"), &held);
    let released = ["The goods are released and the case is closed. The carrier may move them at once."];
    deal.assert_preview(&authority, "customs.decided", &decided("release"), &released);
}

const PAST_DELIVERY_WARNING: &str =
    "Warning: the delivery date (…) has already passed. If a penalty for delay is agreed, it can be owed at once.";
const LINE_WEIGHT_NOTICE: &str = "Missing or rejected goods are weighted by their line's share of the value. All members can read these shares, but no prices.";

#[test]
fn review_shows_costs_and_obligations_of_signing() {
    let deal = PreviewFixture::open();
    for part in [
        check_order_previews,
        check_contract_previews,
        check_postponement_preview,
        check_line_change_preview,
        check_guarantee_previews,
        check_customs_previews,
    ] {
        part(&deal);
    }
}
