//! A pledged invoice that the buyer pays in parts. The lender's exposure is the advance less what it has confirmed,
//! and both firms read the same balance: what it has confirmed, less advance and fee.

use crate::office::{Office, items};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use test_support::poll;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";
const INVOICED: i64 = 1_200_000;
const ADVANCE: i64 = 960_000;
const FEE: i64 = 12_000;
/// What the buyer reports, and what the lender states when it confirms.
const PARTS: [(Option<i64>, Option<i64>); 4] = [
    (Some(300_000), None),
    (None, Some(50_000)),
    (Some(100_000), Some(98_000)),
    (Some(600_000), None),
];

/// Signs as soon as the other firms' records have arrived, and returns the record's id.
pub fn sign(firm: &Office, kind: &str, body: &Value, amount: Option<i64>) -> Value {
    let money = amount.map(|amount| json!({ "amount": { "amount": amount, "currency": "EUR" } }));
    let private = money.unwrap_or_else(|| json!({}));
    let payload = json!({ "kind": format!("{kind}.1"), "body": body });
    let mut signed = poll(|| {
        let review = firm.call(json!({ "call": "review", "payloads": [payload], "private": [private] }))?;
        if review["problems"] != json!([]) {
            return Err(format!("{kind}: {}", review["problems"]));
        }
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }))
    });
    firm.wait_until_sent();
    signed["records"][0][0].take()
}

fn acknowledged_invoice(seller: &Office, buyer: &Office) -> String {
    let product = json!({ "number": "N0", "name": { "en": "Pan" }, "unit": "H87" });
    sign(seller, "supply-chain.product-defined", &product, None);
    let quantity = json!({ "value": 600, "unit": "H87", "scale": 0 });
    let delivery = json!({ "incoterm": "DAP", "place": { "name": "Duisburg" }, "by": FAR_FUTURE });
    let ordered = json!({ "number": "N0", "seller": seller.party, "delivery": delivery,
        "lines": [{ "product": seller.subject("product", 0), "quantity": quantity }] });
    let offer = sign(buyer, "marketplace.ordered", &ordered, None);
    let order = buyer.subject("order", 0);
    sign(
        seller,
        "marketplace.accepted",
        &json!({ "order": order, "offer": offer }),
        None,
    );
    acknowledge(seller, buyer, "N0")
}

fn acknowledge(seller: &Office, buyer: &Office, number: &str) -> String {
    let invoiced = json!({ "number": number, "order": buyer.subject("order", 0), "due": FAR_FUTURE });
    let id = sign(seller, "marketplace.invoiced", &invoiced, Some(INVOICED));
    let record = seller.call(json!({ "call": "record", "id": id })).unwrap();
    let invoice = seller.numbered("invoice", number);
    let owed = json!({ "invoice": invoice, "owed": true, "amount": record["entry"]["committed"]["amount"] });
    sign(buyer, "marketplace.invoice-answered", &owed, None);
    invoice
}

fn assert_exposure(lender: &Office, finance: &str, expected: i64) {
    poll(|| {
        let page = lender.call(json!({ "call": "lending-assessment", "subject": finance }))?;
        let totals = Vec::from_iter(items(&page["firms"]).map(|firm| firm["exposures"][0]["total"].as_i64()));
        let is_equal = totals == [Some(expected); 2];
        is_equal
            .then_some(())
            .ok_or_else(|| format!("{totals:?}, not {expected}"))
    });
}

fn assert_balance(firms: [&Office; 2], finance: &str, received: i64) {
    for firm in firms {
        poll(|| {
            let balance = firm.call(json!({ "call": "finance-balance", "subject": finance }))?;
            let is_equal = balance["received"] == received && balance["to_seller"] == received - ADVANCE - FEE;
            is_equal
                .then_some(())
                .ok_or_else(|| format!("{balance}, not {received}"))
        });
    }
}

/// Money that reaches the seller instead would count a second time on the buyer's account.
fn assert_seller_is_warned(seller: &Office, buyer: &Office) {
    let input = json!({ "about": format!("party:{}:self", buyer.party), "amount": 1_000, "currency": "EUR" });
    poll(|| {
        let review = seller.call(json!({ "call": "receipt-review", "input": input }))?;
        let is_warned = items(&review["correction"]).any(|effect| effect["code"] == "consequence.receipt-pledged");
        is_warned
            .then_some(())
            .ok_or_else(|| format!("no word of the pledge: {}", review["correction"]))
    });
}

/// The window's form is refused, and what a script has recorded all the same is on Home.
fn assert_second_entry_is_noticed(seller: &Office, buyer: &Office) {
    let input = json!({ "about": format!("party:{}:self", buyer.party), "amount": 300_000, "currency": "EUR" });
    let mut request = json!({ "call": "receipt-review", "input": input });
    seller.sign(request.clone()).unwrap();
    request["input"]["not_pledged"] = json!(false);
    assert!(seller.call(request).unwrap_err().contains("account.pledged"));
    poll(|| {
        let home = seller.call(json!({ "call": "home" }))?.to_string();
        home.contains("pledged-paid-twice").then_some(()).ok_or(home)
    });
}

/// What exceeds the lender's invoice would be with the seller, and one transfer does not reach both.
fn assert_one_payee(buyer: &Office, invoice: &str) {
    let input = json!({ "side": "supplier", "about": invoice, "amount": INVOICED + 1 });
    let draft = poll(|| buyer.call(json!({ "call": "receipt-draft", "input": input })));
    assert_eq!(draft["problems"][0]["code"], "account.two-payees");
}

/// A reported payment ends the request for a second invoice.
fn assert_lapse_is_noticed(seller: &Office, buyer: &Office, lender: &Office) {
    let invoice = acknowledge(seller, buyer, "N1");
    let asked = json!({ "number": "N1", "invoice": invoice, "lenders": [lender.party] });
    sign(seller, "credit.finance-asked", &asked, None);
    let paid = json!({ "invoice": invoice, "at": { "time": SystemClock.now(), "zone": "+01:00" } });
    sign(buyer, "marketplace.paid", &paid, Some(100));
    poll(|| {
        let home = seller.call(json!({ "call": "home" }))?.to_string();
        home.contains("finance-lapsed").then_some(()).ok_or(home)
    });
}

#[test]
fn a_lenders_exposure_equals_the_model() {
    let (seller, invitation) = Office::validating();
    let buyer = seller.new_member("Buyer", &invitation);
    let lender = seller.new_member("Bank", &invitation);
    let invoice = acknowledged_invoice(&seller, &buyer);
    let finance = seller.subject("finance", 0);
    let asked = json!({ "number": "N0", "invoice": invoice, "lenders": [lender.party] });
    sign(&seller, "credit.finance-asked", &asked, None);
    let offered = json!({ "finance": finance, "advance": 8_000, "fee": 100, "until": FAR_FUTURE });
    let offer = sign(&lender, "credit.finance-offered", &offered, None);
    let credit = seller.call(json!({ "call": "billing-review", "input": { "about": invoice, "reduction": 1 } }));
    assert!(credit.unwrap().to_string().contains("consequence.finance-lapses"));
    let accepted = json!({ "finance": finance, "invoice": invoice, "offer": offer, "lender": lender.party });
    sign(&seller, "credit.finance-accepted", &accepted, None);
    let at = json!({ "time": SystemClock.now(), "zone": "+01:00" });
    sign(
        &seller,
        "credit.finance-drawn",
        &json!({ "finance": finance, "at": at }),
        None,
    );
    poll(|| {
        let page = buyer.call(json!({ "call": "open", "subject": invoice }))?;
        let is_pledged = page["view"]["lender"].is_string();
        is_pledged
            .then_some(())
            .ok_or_else(|| "the buyer does not know of the pledge".to_owned())
    });
    assert_one_payee(&buyer, &invoice);
    let mut open = ADVANCE;
    let mut received = 0;
    for (reported, stated) in PARTS {
        let mut body = json!({ "invoice": invoice, "at": at });
        if reported.is_some() {
            let report = sign(&buyer, "marketplace.paid", &body, reported);
            body["payment"] = report;
        }
        assert_exposure(&lender, &finance, open);
        assert_seller_is_warned(&seller, &buyer);
        body["whole"] = json!(false);
        sign(&lender, "marketplace.payment-confirmed", &body, stated);
        received += stated.or(reported).unwrap();
        open = (ADVANCE - received).max(0);
        assert_exposure(&lender, &finance, open);
        assert_balance([&seller, &lender], &finance, received);
    }
    assert_second_entry_is_noticed(&seller, &buyer);
    assert_lapse_is_noticed(&seller, &buyer, &lender);
    let short = json!({ "invoice": invoice, "at": at, "whole": true });
    sign(&lender, "marketplace.payment-confirmed", &short, Some(2_000));
    assert_balance([&seller, &lender], &finance, received + 2_000);
}
