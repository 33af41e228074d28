//! Tests that the day and place of a count do not become those of production in a buyer's or a surplus lot.

use super::{event, firm, make, open, partner, plain_evidence, product, send, ship, sign};
use crate::testing::network::Machine;
use crate::testing::trade::pieces;
use serde_json::{Value, json};

/// Says that the lot was only counted on its day.
fn mark_as_counted(firm: &Machine, number: &str) {
    let details = json!({ "counted_at": { "time": "2025-03-14T12:00:00.000Z", "zone": "+00:00" } });
    let call = json!({ "call": "review-lot-correction", "lot": firm.subject("lot", number), "details": details });
    sign(firm, &firm.call(call));
}

fn mark_of(firm: &Machine, number: &str) -> Value {
    open(firm, &json!(firm.subject("lot", number)))["stocktaking"].take()
}

#[test]
fn a_file_states_no_day_or_place_of_production_that_its_sender_has_not() {
    let seller = firm("Ningbo Lamps", "CN");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let lamp = product(&seller, "LAMP", "Lamp");
    make(&seller, "OLD", &lamp, 20);
    make(&seller, "NEW", &lamp, 20);
    mark_as_counted(&seller, "OLD");
    let shipment = ship(&seller, "S-1", &to_buyer, &[("OLD", 10), ("NEW", 10)]);
    for file in [send, plain_evidence].map(|write| write(&seller, &shipment, &to_buyer)) {
        let buyer = firm("Rhein Import", "DE");
        let preview = buyer.call(json!({ "call": "partner-file-preview", "file": file }));
        buyer.call(json!({ "call": "partner-file-import", "name": "mail", "file": file,
            "choices": { "code": preview["code"] }, "strict": true }));
        assert_eq!(mark_of(&buyer, "OLD"), json!({ "day": true, "place": true }));
        // A file has only the place where the shipment begins.
        assert_eq!(mark_of(&buyer, "NEW"), json!({ "day": false, "place": true }));
    }
}

#[test]
fn a_surplus_is_as_unknown_as_the_lot_with_which_it_was_found() {
    let maker = firm("Ningbo Lamps", "CN");
    let lamp = product(&maker, "LAMP", "Lamp");
    make(&maker, "WIRE", &lamp, 20);
    let step = json!({ "inputs": [{ "lot": maker.subject("lot", "WIRE"), "quantity": pieces(5) }],
        "outputs": [{ "number": "L", "product": lamp, "quantity": pieces(5) }] });
    event(&maker, "supply-chain.processed.1", step);
    let mark = json!({ "about": maker.subject("lot", "L"), "topic": "stocktaking",
        "value": { "day": true, "place": false }, "travels": false });
    maker.sign("supply-chain.published.1", mark, json!({}));
    let lines = json!([{ "lot": maker.subject("lot", "L"), "quantity": pieces(7) }]);
    let count = json!({ "call": "review-stock-entry", "reason": "count", "lines": lines });
    sign(&maker, &maker.call(count));
    assert_eq!(mark_of(&maker, "L-S1"), json!({ "day": true, "place": false }));

    let on_hand = json!({ "call": "stock-on-hand", "subject": lamp });
    assert_eq!(maker.call(on_hand.clone())["totals"][0], pieces(22));
    let movements = maker.call(json!({ "call": "stock-movements", "subject": maker.subject("lot", "L") }));
    let void = json!({ "call": "review-void", "record": movements["rows"][0]["record"] });
    sign(&maker, &maker.call(void));
    assert_eq!(maker.call(on_hand)["totals"][0], pieces(20));
}

#[test]
fn a_processed_lot_keeps_its_origin_and_never_gets_the_senders_country() {
    let seller = firm("Ningbo Lamps", "CN");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let lamp = product(&seller, "LAMP", "Lamp");
    make(&seller, "WIRE", &lamp, 20);
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+07:00" });
    let step = json!({ "inputs": [{ "lot": seller.subject("lot", "WIRE"), "quantity": pieces(5) }],
        "outputs": [{ "number": "L", "product": lamp, "quantity": pieces(5) }],
        "place": { "name": "Workshop 2", "country": "VN" }, "at": at });
    seller.sign("supply-chain.processed.1", step, json!({}));
    let shipment = ship(&seller, "S-1", &to_buyer, &[("L", 5)]);
    let buyer = firm("Rhein Import", "DE");
    super::take(&buyer, &send(&seller, &shipment, &to_buyer));
    assert_eq!(open(&buyer, &json!(buyer.subject("lot", "L")))["view"]["origin"], "VN");
}
