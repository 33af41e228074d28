//! Tests a supplier's recall by file of goods that the buyer has typed.

use super::{event, firm, make, partner, product, recalls, send, ship, sign, take};
use crate::testing::trade::pieces;
use serde_json::json;

#[test]
fn a_notice_finds_typed_lots_by_carton_number_and_asks_about_similar_ones() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let supplier = partner(&buyer, "S", "Ningbo Lamps", "CN");
    make(&seller, "TYPO", &product(&seller, "LAMP", "Lamp"), 200);
    let theirs = seller.subject("lot", "TYPO");
    let renumber = |lot: &str| json!({ "call": "review-lot-correction", "lot": lot, "details": { "number": "KQ-7" } });
    sign(&seller, &seller.call(renumber(&theirs)));
    ship(&seller, "S-1", &to_buyer, &[("TYPO", 100)]);
    let typed = json!({ "number": "kq7", "product": product(&buyer, "LAMP", "Lamp"), "quantity": pieces(100),
        "origin": "CN", "maker": { "partner": supplier } });
    event(&buyer, "supply-chain.lot-made.1", typed);
    ship(&buyer, "OUT", &partner(&buyer, "A", "Albers", "DE"), &[("kq7", 30)]);

    let terms = json!({ "hazard": "serious", "reason": { "en": "Burns" }, "instruction": { "en": "Stop" } });
    let id = recalls::recall(
        &seller,
        json!({ "call": "recall-review", "scope": { "subjects": [theirs] }, "terms": terms }),
    );
    let notice = take(&buyer, &send(&seller, &id, &to_buyer))["entries"][0]["id"].take();
    let page = recalls::case(&buyer, &notice);
    let ours = buyer.subject("lot", "kq7");
    assert_eq!(
        page["holdings"]["gaps"],
        json!([{ "code": "possibly-same-lot", "subject": ours, "number": "kq7" }])
    );
    let passed = recalls::recall(
        &buyer,
        json!({ "call": "recall-review", "scope": page["scope"], "terms": terms, "notice": notice }),
    );

    sign(&buyer, &buyer.call(renumber(&ours)));
    let holdings = recalls::case(&buyer, &passed)["holdings"].take();
    assert_eq!(holdings["gaps"], json!([]));
    assert_eq!(holdings["customers"][0]["amounts"][0]["affected"], pieces(30));
}
