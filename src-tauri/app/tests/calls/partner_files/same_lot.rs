//! Tests that a supplier's lot is one lot, whether it was typed, came by file or from a member.

use super::{event, firm, make, meeting, open, pack, partner, product, recalls, send, ship, sign, take};
use crate::testing::network::TestNetwork;
use crate::testing::trade::{pieces, place};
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

#[test]
fn deliveries_by_file_and_from_the_member_are_one_lot() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    make(&seller, "KQ-7", &product(&seller, "LAMP", "Lamp"), 200);
    for (number, count) in [("S-1", 60), ("S-2", 40)] {
        let shipment = ship(&seller, number, &to_buyer, &[("KQ-7", count)]);
        take(&buyer, &send(&seller, &shipment, &to_buyer));
    }
    let network = TestNetwork::new(1);
    meeting::move_into(&network, &buyer);
    meeting::move_into(&network, &seller);
    meeting::accept(&seller, "partner-mail-link");
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let direct = json!({ "number": "S-3", "consignor": { "party": seller.party },
        "consignee": { "party": buyer.party }, "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", direct, json!({}));
    pack(&seller, &seller.subject("shipment", "S-3"), &[("KQ-7", 7)]);

    let second = buyer.subject("lot", "KQ-7/2");
    let theirs = seller.subject("lot", "KQ-7");
    assert_eq!(open(&buyer, &json!(second))["row"]["number"], "KQ-7");
    for lot in [&second, &theirs] {
        let preview = json!({ "call": "recall-preview", "scope": { "subjects": [lot] } });
        buyer.wait_until(&preview, "all three deliveries", |found| {
            let lots = found["lots"].as_array().unwrap().iter();
            lots.map(|lot| lot["quantity"]["value"].as_i64().unwrap()).sum::<i64>() == 107
        });
    }
    let renumber = json!({ "call": "review-lot-correction", "lot": theirs, "details": { "number": "KQ-8" } });
    sign(&seller, &seller.call(renumber));
    buyer.wait_until(
        &json!({ "call": "open", "subject": theirs }),
        "the new number",
        |page| page["row"]["number"] == "KQ-8",
    );
}
