//! The fuzz target for what a partner's file states. Its sender signs it, so it may hold anything.

use super::fixture::FuzzFixture;
use partner_files::advice::Advice;
use serde_json::json;

/// Reads an advice and calculates its order.
pub fn fuzz_advice(bytes: &[u8]) {
    let advice = serde_json::from_slice::<Advice>(bytes);
    if let Some(order) = advice.ok().and_then(|advice| advice.order) {
        let _amounts = order.pricing.calculate();
    }
}

/// An order with its product, shipment and lot.
pub fn seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let id = |of: &str| format!("{of}:{}:A-1", fixture.party);
    let name = json!({ "en": "Lamps" });
    let time = "2026-01-05T12:00:00.000Z";
    let place = json!({ "name": "Ningbo", "country": "CN", "locode": "CNNGB" });
    let quantity = json!({ "value": 30, "scale": 0, "unit": "H87" });
    let line = json!({ "product": id("product"), "quantity": quantity, "price": 123_450, "discount": { "rate": 250 } });
    let advice = json!({
        "advice": { "sender": { "name": name, "country": "CN", "identifiers": [] }, "sides": ["sender", "recipient"] },
        "advice_products": [{ "id": id("product"), "name": name, "unit": "H87", "net_grams": 420 }],
        "advice_order": { "ids": { "id": id("order") }, "sender_sells": true, "cancelled": false,
            "pricing": { "currency": "EUR", "lines": [line], "fees": [{ "kind": "mould", "amount": 900 }],
                "vat": { "rate": 1900, "included": true } },
            "delivery": { "incoterm": "FOB", "place": place, "by": time } },
        "advice_shipment": { "ids": { "id": id("shipment") }, "thread": fixture.header.id(), "cancelled": false,
            "plan": { "container": "CSQU3054383" }, "orders": [], "events": [] },
        "advice_lots": [{ "id": id("lot"), "shipment": id("shipment"), "product": id("product"), "quantity": quantity,
            "origin": "CN", "made": { "time": time, "zone": "+08:00" }, "place": place }],
    });
    let advice: Advice = serde_json::from_value(advice).unwrap();
    vec![serde_json::to_vec(&advice).unwrap()]
}
