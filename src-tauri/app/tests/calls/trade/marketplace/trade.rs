//! Runs a whole trade through the call API, from enquiry to refund, acting as each party in turn.

use crate::testing::trade::{TradeFixture, create_goods, pdf_call, pieces, place};
use crate::testing::{call_error_code, call_ok};
use serde_json::{Value, json};

/// Returns whether a record of this kind is an available action, and whether it is awaited.
fn available_and_awaited(page: &Value, kind: &str) -> (bool, bool) {
    let among = |list: &str| page[list].as_array().map(Vec::as_slice).unwrap_or_default().to_vec();
    let may = among("actions")
        .iter()
        .any(|action| action["kind"] == kind && action["refused"].is_null());
    (may, among("owed").iter().any(|owed| owed["kind"] == kind))
}

/// Goes from the enquiry to an accepted order and returns the order.
fn agree_order(trade: &TradeFixture, product: &str) -> String {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let order = TradeFixture::subject("order", buyer, "T-PO");
    let lines = json!([{ "product": product, "quantity": pieces(20) }]);
    let delivery = json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(30) });
    let enquired = json!({ "number": "T-PO", "seller": seller, "lines": lines, "delivery": delivery });
    trade.submit(
        buyer,
        "marketplace.enquired",
        enquired,
        json!({ "note": "By Christmas?" }),
    );
    let page = trade.open(seller, &order);
    assert_eq!(available_and_awaited(&page, "marketplace.quoted"), (true, true));
    let home = call_ok(&trade.app, json!({ "call": "home" }));
    let mut now = home["now"].as_array().unwrap().iter();
    assert!(now.any(|entry| entry["subject"] == json!(order) && entry["values"]["kind"] == "marketplace.quoted"));
    assert_eq!(
        call_error_code(&trade.app, pdf_call("quotation", &order)),
        "paper-too-early"
    );
    assert_eq!(
        call_error_code(&trade.app, pdf_call("invoice", &order)),
        "paper-of-another"
    );
    let periods = json!({ "payment": 14, "withdrawal": 0 });
    let quoted = json!({ "order": order, "lines": lines, "delivery": delivery, "periods": periods, "until": trade.days_from_now(7) });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 5_000, "lines": [40_000] } });
    trade.submit(seller, "marketplace.quoted", quoted, prices);
    assert!(trade.pdf_size("quotation", &order) > 10_000);
    let page = trade.open(buyer, &order);
    assert_eq!(available_and_awaited(&page, "marketplace.ordered"), (true, true));
    let ordered = json!({ "number": "T-PO", "seller": seller, "lines": lines, "delivery": page["view"]["delivery"],
        "periods": periods, "quotation": page["view"]["offer"] });
    trade.submit(buyer, "marketplace.ordered", ordered, json!({}));
    let page = trade.open(seller, &order);
    assert_eq!(available_and_awaited(&page, "marketplace.accepted"), (true, true));
    let prices = TradeFixture::readable_commitment(&page, &page["view"]["prices"], "prices");
    let accepted = json!({ "order": order, "offer": page["view"]["offer"], "prices": prices });
    trade.submit(seller, "marketplace.accepted", accepted, json!({}));
    order
}

/// Ships the goods to the buyer, who records the goods receipt.
fn ship_and_receive(trade: &TradeFixture, order: &str, product: &str, lot: &str) -> String {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let shipment = TradeFixture::subject("shipment", seller, "T-S");
    assert_eq!(
        available_and_awaited(&trade.open(seller, order), "logistics.shipment-planned"),
        (true, true)
    );
    let from = place("Changchun", "CNCGC");
    let to = place("Duisburg", "DEDUI");
    let plan = json!({ "number": "T-S", "consignor": { "party": seller }, "consignee": { "party": buyer },
        "legs": [{ "from": from, "to": to, "mode": "rail" }], "orders": [order] });
    trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
    let contents = json!([{ "subject": lot, "quantity": pieces(20) }]);
    let package = json!({ "mark": "T-1/1", "kind": "CT", "contents": contents, "gross_grams": 19_000 });
    let packed = json!({ "shipment": shipment, "packages": [package], "place": from, "at": trade.now() });
    trade.submit(seller, "logistics.packed", packed, json!({}));
    let moved = |place: &Value| json!({ "shipment": shipment, "place": place, "at": trade.now(), "mode": "rail" });
    trade.submit(seller, "logistics.departed", moved(&from), json!({}));
    trade.submit(seller, "logistics.arrived", moved(&to), json!({}));
    let delivered = json!({ "shipment": shipment, "place": to, "at": trade.now(), "packages": 1 });
    trade.submit(seller, "logistics.delivered", delivered, json!({}));
    let page = trade.open(buyer, order);
    assert_eq!(available_and_awaited(&page, "marketplace.received"), (true, true));
    assert_eq!(page["view"]["shipments"][0]["holds"], json!([pieces(20)]));
    let lines = json!([{ "product": product, "received": pieces(20), "rejected": pieces(2) }]);
    let received = json!({ "order": order, "shipment": shipment, "lines": lines, "at": trade.now() });
    trade.submit(
        buyer,
        "marketplace.received",
        received,
        json!({ "note": "Two are torn." }),
    );
    shipment
}

/// Asserts that each party sees the counterparty's name on the invoice page and in the list sorted by that name.
fn assert_shows_counterparty(trade: &TradeFixture, invoice: &str) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    for (who, other) in [(seller, buyer), (buyer, seller)] {
        let party_page = trade.open(who, &format!("party:{}:self", other.as_str().unwrap()));
        let list = json!({ "call": "list", "table": "invoices", "text": "T-INV", "chip": "all", "sort": "other",
            "descending": false, "offset": 0, "limit": 10 });
        let listed = call_ok(&trade.app, list);
        let page = trade.open(who, invoice);
        for row in [&listed["rows"][0], &page["row"]] {
            assert_eq!(
                (&row["other"], &row["name"]),
                (&party_page["row"]["name"], &party_page["row"]["name"])
            );
        }
    }
}

#[test]
fn trade_runs_from_enquiry_to_refund() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let (product, lot) = create_goods(&trade);
    let order = agree_order(&trade, &product);
    assert!(trade.pdf_size("order-confirmation", &order) > 10_000);
    let shipment = ship_and_receive(&trade, &order, &product, &lot);
    assert_eq!(
        available_and_awaited(&trade.open(seller, &order), "marketplace.invoiced"),
        (true, true)
    );
    let invoice = TradeFixture::subject("invoice", seller, "T-INV");
    let invoiced = json!({ "number": "T-INV", "order": order, "due": trade.days_from_now(15) });
    let amount = json!({ "amount": { "amount": 41_000, "currency": "EUR" } });
    trade.submit(seller, "marketplace.invoiced", invoiced, amount.clone());
    assert_eq!(
        available_and_awaited(&trade.open(seller, &order), "marketplace.invoiced"),
        (true, false)
    );
    assert_shows_counterparty(&trade, &invoice);
    for (document, subject) in [("invoice", &invoice), ("packing-list", &shipment)] {
        assert!(trade.pdf_size(document, subject) > 10_000);
    }
    let page = trade.open(buyer, &invoice);
    assert_eq!(
        available_and_awaited(&page, "marketplace.invoice-answered"),
        (true, true)
    );
    let commitment = TradeFixture::readable_commitment(&page, &page["view"]["record"], "amount");
    let owed = json!({ "invoice": invoice, "owed": true, "amount": commitment });
    trade.submit(buyer, "marketplace.invoice-answered", owed, json!({}));
    assert_eq!(
        available_and_awaited(&trade.open(buyer, &invoice), "marketplace.paid"),
        (true, true)
    );
    let paid = json!({ "invoice": invoice, "at": trade.now() });
    let payment = trade.submit(buyer, "marketplace.paid", paid, amount);
    let page = trade.open(seller, &invoice);
    assert_eq!(
        available_and_awaited(&page, "marketplace.payment-confirmed"),
        (true, true)
    );
    TradeFixture::readable_commitment(&page, &payment, "amount");
    let confirmation = json!({ "invoice": invoice, "payment": payment, "whole": true, "at": trade.now() });
    trade.submit(seller, "marketplace.payment-confirmed", confirmation, json!({}));
    let page = trade.open(buyer, &invoice);
    assert_eq!(
        (&page["view"]["standing"], &page["owed"]),
        (&json!("settled"), &Value::Null)
    );
    // The torn pieces are returned.
    let return_request =
        json!({ "order": order, "lines": [{ "product": product, "quantity": pieces(2) }], "reason": "defect" });
    let request = trade.submit(
        buyer,
        "marketplace.return-asked",
        return_request,
        json!({ "note": "See the goods receipt." }),
    );
    assert_eq!(
        available_and_awaited(&trade.open(seller, &order), "marketplace.return-answered"),
        (true, true)
    );
    let agreed = json!({ "order": order, "request": request, "agreed": true });
    trade.submit(seller, "marketplace.return-answered", agreed, json!({}));
    let closed = json!({ "order": order, "request": request, "refund": 10_000 });
    let refund = json!({ "amount": { "amount": 4_000, "currency": "EUR" } });
    let refunded = trade.submit(seller, "marketplace.return-closed", closed, refund);
    let page = trade.open(buyer, &order);
    assert_eq!(page["view"]["returns"][0]["standing"], "reported");
    TradeFixture::readable_commitment(&page, &refunded, "amount");
}

#[test]
fn linked_partner_confirms_order_entered_for_it() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let (product, _) = create_goods(&trade);
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"],
        "address": "Ruhrorter Straße 187, 47119 Duisburg" });
    let partner = TradeFixture::subject("partner", seller, "T-R");
    let named = json!({ "number": "T-R", "profile": profile });
    trade.submit(seller, "parties.partner-named", named, json!({}));
    let delivery = json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(30) });
    let entered = json!({ "number": "T-E", "buyer": { "partner": partner }, "seller": { "party": seller },
        "lines": [{ "product": product, "quantity": pieces(5) }], "delivery": delivery });
    let record = trade.submit(seller, "marketplace.order-entered", entered, json!({}));
    let order = TradeFixture::subject("order", seller, "T-E");
    let confirm = |page: &Value| available_and_awaited(page, "marketplace.confirmed").0;
    assert!(!confirm(&trade.open(buyer, &order)));
    let linked = json!({ "partner": partner, "party": buyer });
    trade.submit(seller, "parties.partner-linked", linked, json!({}));
    assert!(confirm(&trade.open(buyer, &order)));
    dispute_as_partner(&trade, &order, &partner);
    let confirmed = json!({ "order": order, "record": record, "partner": partner });
    trade.submit(buyer, "marketplace.confirmed", confirmed, json!({}));
    let page = trade.open(buyer, &order);
    assert_eq!(
        (&page["view"]["single_sourced"], &page["view"]["buyer"]["party"]),
        (&json!(false), buyer)
    );
    assert!(!confirm(&page) && trade.pdf_size("order-confirmation", &order) > 10_000);
}

/// The buyer disputes an invoice that names the seller's partner entry for it.
fn dispute_as_partner(trade: &TradeFixture, order: &str, partner: &str) {
    let invoiced =
        json!({ "number": "T-I", "order": order, "buyer": { "partner": partner }, "due": trade.days_from_now(15) });
    let amount = json!({ "amount": { "amount": 500, "currency": "EUR" } });
    trade.submit(&trade.seller, "marketplace.invoiced", invoiced, amount);
    let invoice = TradeFixture::subject("invoice", &trade.seller, "T-I");
    let page = trade.open(&trade.buyer, &invoice);
    assert!(available_and_awaited(&page, "marketplace.invoice-answered").0);
    let amount = TradeFixture::readable_commitment(&page, &page["view"]["record"], "amount");
    let disputed = json!({ "invoice": invoice, "owed": false, "amount": amount });
    trade.submit(&trade.buyer, "marketplace.invoice-answered", disputed, json!({}));
    assert_eq!(trade.open(&trade.seller, &invoice)["view"]["standing"], "disputed");
}
