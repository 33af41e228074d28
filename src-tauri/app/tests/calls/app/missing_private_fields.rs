//! Tests that a party cannot agree to a price or amount that it has not received.

use crate::testing::trade::{TradeFixture, create_goods, pieces, place, trade_document};
use crate::testing::{call_error_code, call_ok, party_with_role};
use serde_json::{Value, json};
use trade::papers::types::PdfKind;

/// Asserts that an answer is rejected while the private fields of `waits_for` are missing locally, then restores them
/// and signs it.
fn answer_once_disclosed(
    trade: &TradeFixture,
    who: &Value,
    kind: &str,
    body: Value,
    waits_for: &Value,
    code: &str,
) -> Value {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let firm = trade.app.workspace().unwrap();
    let record = waits_for.as_str().unwrap().parse().unwrap();
    let openings = firm.private.openings(&record).unwrap();
    firm.private.withdraw(&record).unwrap();
    let payload = json!({ "kind": format!("{kind}.1"), "body": body });
    let review = call_ok(&trade.app, json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(review["problems"][0]["code"], code, "{kind}");
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    assert_eq!(call_error_code(&trade.app, sign), code, "{kind}");
    firm.private.save_own(&firm.party(), openings).unwrap();
    trade.submit(who, kind, body, json!({}))
}

fn private_prices(amount: i64) -> Value {
    json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [amount] } })
}

/// Creates an order for EUR 500 and a contract with a 50% deposit. Returns both subjects.
fn order_with_contract(trade: &TradeFixture) -> (String, String) {
    const PRICE_NOT_RECEIVED: &str = "price-not-received";
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let (product, _) = create_goods(trade);
    let order = TradeFixture::subject("order", buyer, "U-1");
    let lines = |count| json!([{ "product": product, "quantity": pieces(count) }]);
    let delivery = json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(30) });
    let mut order_body = json!({ "number": "U-1", "seller": seller, "lines": lines(20), "delivery": delivery });
    trade.submit(buyer, "marketplace.enquired", order_body.clone(), json!({}));
    let quoted = json!({ "order": order, "lines": lines(20), "delivery": delivery, "until": trade.days_from_now(7) });
    let quotation = trade.submit(seller, "marketplace.quoted", quoted, private_prices(40_000));
    order_body["quotation"] = quotation.clone();
    let offer = answer_once_disclosed(
        trade,
        buyer,
        "marketplace.ordered",
        order_body,
        &quotation,
        PRICE_NOT_RECEIVED,
    );
    let commitment = TradeFixture::readable_commitment(&trade.open(seller, &order), &quotation, "prices");
    let accepted = json!({ "order": order, "offer": offer, "prices": commitment });
    answer_once_disclosed(
        trade,
        seller,
        "marketplace.accepted",
        accepted,
        &quotation,
        PRICE_NOT_RECEIVED,
    );
    let change = json!({ "lines": lines(25) });
    let offered = json!({ "order": order, "change": change });
    let offer = trade.submit(seller, "marketplace.change-offered", offered, private_prices(50_000));
    let answered = json!({ "order": order, "offer": offer, "agreed": change });
    answer_once_disclosed(
        trade,
        buyer,
        "marketplace.change-answered",
        answered,
        &offer,
        PRICE_NOT_RECEIVED,
    );
    let deposit = json!({ "when": { "due": { "debtor": "buyer", "by": trade.days_from_now(5) } }, "owes": { "once": { "share": 5_000 } } });
    let terms = json!({ "number": "U-V", "order": order, "buyer": buyer, "seller": seller, "lines": lines(25),
        "incoterm": "DAP", "place": delivery["place"], "by": delivery["by"], "clauses": [deposit], "dispute_days": 10,
        "law": "DE", "forum": "DIS" });
    answer_once_disclosed(trade, seller, "contracts.offered", terms, &offer, PRICE_NOT_RECEIVED);
    let contract = TradeFixture::subject("contract", seller, "U-V");
    let accepted = json!({ "contract": contract, "order": order });
    answer_once_disclosed(trade, buyer, "contracts.accepted", accepted, &offer, PRICE_NOT_RECEIVED);
    (order, contract)
}

/// Issues an invoice for EUR 250 and returns its subject and record id.
fn issue_invoice(trade: &TradeFixture, order: &str, number: &str) -> (String, Value) {
    let body = json!({ "number": number, "order": order, "due": trade.days_from_now(15) });
    let amount = json!({ "amount": { "amount": 25_000, "currency": "EUR" } });
    let record = trade.submit(&trade.seller, "marketplace.invoiced", body, amount);
    (TradeFixture::subject("invoice", &trade.seller, number), record)
}

#[test]
fn binding_answers_require_the_disclosed_amount() {
    const AMOUNT_NOT_RECEIVED: &str = "amount-not-received";
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let lender = &json!(party_with_role(&trade.app, "lender"));
    let (invoice, record) = issue_invoice(&trade, &order_with_contract(&trade).0, "U-R");
    let commitment = TradeFixture::readable_commitment(&trade.open(buyer, &invoice), &record, "amount");
    let owed = json!({ "invoice": invoice, "owed": true, "amount": commitment });
    answer_once_disclosed(
        &trade,
        buyer,
        "marketplace.invoice-answered",
        owed,
        &record,
        AMOUNT_NOT_RECEIVED,
    );
    let request = json!({ "number": "U-F", "invoice": invoice, "lenders": [lender] });
    let request = trade.submit(seller, "credit.finance-asked", request, json!({}));
    let finance = TradeFixture::subject("finance", seller, "U-F");
    let offer = json!({ "finance": finance, "advance": 8_000, "fee": 150, "until": trade.days_from_now(7) });
    let offer = answer_once_disclosed(
        &trade,
        lender,
        "credit.finance-offered",
        offer,
        &request,
        AMOUNT_NOT_RECEIVED,
    );
    let taken = json!({ "finance": finance, "invoice": invoice, "offer": offer, "lender": lender });
    answer_once_disclosed(
        &trade,
        seller,
        "credit.finance-accepted",
        taken,
        &record,
        AMOUNT_NOT_RECEIVED,
    );
}

#[test]
fn deposit_invoice_does_not_deduct_the_deposit() {
    let trade = TradeFixture::new();
    let (order, contract) = order_with_contract(&trade);
    let (deposit, _) = issue_invoice(&trade, &order, "U-1");
    let met = json!({ "contract": contract, "clause": 0 });
    trade.submit(&trade.seller, "contracts.met", met, json!({}));
    let (balance, _) = issue_invoice(&trade, &order, "U-2");
    let deducted = [deposit, balance].map(|subject| {
        let charges = trade_document(&trade.app, PdfKind::Invoice, &subject)
            .consignment
            .charges;
        charges
            .unwrap()
            .deductions
            .iter()
            .map(|(_, amount)| amount)
            .sum::<i64>()
    });
    assert_eq!(deducted, [0, 25_000]);
}
