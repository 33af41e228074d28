//! Tests that internal notes are never disclosed and that notes for the partner are printed.

use crate::testing::call_ok;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, trade_document};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use trade::papers::types::PdfKind;

const INTERNAL_NOTE: &str = "Pays late, no discount.";
const PARTNER_NOTE: &str = "Thank you for your order.";

/// Returns the private-fields section of the signing review.
fn review_private_fields(trade: &TradeFixture, kind: &str, body: &Value, private: &Value) -> Value {
    let payload = json!({ "kind": format!("{kind}.1"), "body": body });
    let call = json!({ "call": "review", "payloads": [payload], "private": [private] });
    call_ok(&trade.app, call)["records"][0]["private"].clone()
}

/// Returns the note printed on an order confirmation or an invoice.
fn printed_note(trade: &TradeFixture, subject: &str) -> Option<String> {
    let kind = if subject.starts_with("order:") {
        PdfKind::OrderConfirmation
    } else {
        PdfKind::Invoice
    };
    trade_document(&trade.app, kind, subject).consignment.note
}

/// Returns whether the record's evidence, which reveals every disclosable field, contains the internal note and the
/// partner note.
fn notes_in_evidence(trade: &TradeFixture, record: &Value) -> [bool; 2] {
    let call = json!({ "call": "export", "subject": null, "record": record, "as": "evidence", "for": "full" });
    let file = STANDARD.decode(call_ok(&trade.app, call)["content"].as_str().unwrap());
    let file = String::from_utf8(file.unwrap()).unwrap();
    [INTERNAL_NOTE, PARTNER_NOTE].map(|note| file.contains(note))
}

#[test]
fn keyless_customer_gets_only_the_partner_note() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let mut body = entered_order_body(&trade, &create_goods(&trade).0);
    // Earlier versions stored and reviewed a `note` without another reader as internal.
    for (number, internal_field) in [("E-1", "internal_note"), ("E-2", "note")] {
        body["number"] = json!(number);
        let private = json!({ internal_field: INTERNAL_NOTE, "partner_note": PARTNER_NOTE });
        let review = review_private_fields(&trade, "marketplace.order-entered", &body, &private);
        assert_eq!(review["internal"], json!([internal_field]));
        let record = trade.submit(seller, "marketplace.order-entered", body.clone(), private.clone());
        let order = TradeFixture::subject("order", seller, number);
        let invoiced =
            json!({ "number": number, "order": order, "buyer": body["buyer"], "due": trade.days_from_now(15) });
        let mut private = private;
        private["amount"] = json!({ "amount": 100, "currency": "EUR" });
        trade.submit(seller, "marketplace.invoiced", invoiced, private);
        for subject in [order, TradeFixture::subject("invoice", seller, number)] {
            assert_eq!(printed_note(&trade, &subject).as_deref(), Some(PARTNER_NOTE));
        }
        assert_eq!(notes_in_evidence(&trade, &record), [false, true]);
    }
}

#[test]
fn partner_with_key_cannot_read_the_internal_note() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let entered = entered_order_body(&trade, &create_goods(&trade).0);
    let body = json!({ "number": "O-1", "seller": seller, "lines": entered["lines"], "delivery": entered["delivery"] });
    let private = json!({ "internal_note": INTERNAL_NOTE, "note": PARTNER_NOTE });
    call_ok(&trade.app, json!({ "call": "step-into", "party": buyer }));
    let review = review_private_fields(&trade, "marketplace.ordered", &body, &private);
    assert_eq!(review["internal"], json!(["internal_note"]));
    assert_eq!(review["readers"].as_array().unwrap().len(), 1);
    let offer = trade.submit(buyer, "marketplace.ordered", body, private.clone());
    let order = TradeFixture::subject("order", buyer, "O-1");
    let accepted = json!({ "order": order, "offer": offer });
    trade.submit(seller, "marketplace.accepted", accepted, json!({}));
    for (reader, reads) in [(seller, json!({ "note": PARTNER_NOTE })), (buyer, private)] {
        let page = trade.open(reader, &order);
        let mut entries = page["timeline"].as_array().unwrap().iter();
        let entry = entries.find(|entry| entry["id"] == offer).unwrap();
        assert_eq!((&entry["private"], &entry["private_closed"]), (&reads, &Value::Null));
        assert_eq!(printed_note(&trade, &order).as_deref(), Some(PARTNER_NOTE));
        assert_eq!(notes_in_evidence(&trade, &offer), [false, true]);
    }
}
