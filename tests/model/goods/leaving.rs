//! Stories about goods that leave the stock.

use super::answers;
use super::book::{Book, Channel, Load, Purchase, Sale, TODAY};
use super::clerk::Clerk;
use super::forms::{date, order_input, time};
use super::late_receipts::delivery;
use super::steps::Step;
use crate::answers::figures;
use crate::clerk::{pieces, place};
use crate::office::Office;
use serde_json::json;

/// Buys 20 pieces of lot 0 first.
fn compare_after(steps: &[Step]) -> Clerk {
    let order = [Step::Order(Purchase {
        channel: Channel::Typed,
        product: 0,
        cents: 800,
    })];
    let mut clerk = Clerk::new(Office::alone()).unwrap();
    let mut book = Book::default();
    for step in order.iter().chain(&delivery(0, &[0], false)).chain(steps) {
        book.apply(step);
        clerk.take(step, &book).unwrap();
    }
    answers::compare(&clerk, &book).unwrap();
    clerk
}

#[test]
fn goods_that_were_only_invoiced_have_left() {
    compare_after(&[Step::InvoiceOnly { product: 0, pieces: 3 }]);
}

#[test]
fn an_order_that_waited_during_a_count_leaves_after_it() {
    compare_after(&[Step::SentAfterCount(Load { lot: 0, pieces: 3 })]);
}

#[test]
fn another_suppliers_lot_of_the_same_number_is_shown_apart() {
    let office = compare_after(&[]).office;
    let product = office.subject("product", 0);
    let mut input = order_input(
        &json!({ "partner": office.numbered("partner", "File") }),
        &product,
        7,
        800,
    );
    input["purpose"] = json!("purchase");
    input["number"] = json!("P1");
    office.sign(json!({ "call": "order-review", "input": input })).unwrap();
    let line = json!({ "product": product, "number": "N0", "received": pieces(7), "rejected": pieces(0) });
    let input = json!({ "order": office.numbered("order", "P1"), "origin": "CN", "lines": [line] });
    office
        .sign(json!({ "call": "review-goods-receipt", "input": input }))
        .unwrap();
    let list = office.call(json!({ "call": "stock-list" })).unwrap();
    let shares = &list["products"][0]["lots"][0]["suppliers"];
    assert_eq!(
        [&shares[0]["on_hand"], &shares[1]["on_hand"]],
        [&pieces(7), &pieces(20)]
    );
}

#[test]
fn numbering_a_piece_changes_the_stock_of_no_day() {
    let office = compare_after(&[]).office;
    let product = office.subject("product", 0);
    let item = json!({ "serial": "1", "product": product, "lot": office.subject("lot", 0), "place": place("DEHAM"),
        "at": time(TODAY) });
    office.record("supply-chain.serial-made", &item).unwrap();
    assert_eq!(figures(&office, "products", &product).unwrap()["stock"][0], pieces(20));
    for day in [TODAY, -4] {
        let list = office.call(json!({ "call": "stock-list", "day": date(day) })).unwrap();
        assert_eq!(list["products"][0]["on_hand"][0], pieces(19));
        assert_eq!(list["products"][0]["items"][0], pieces(1));
    }
    office
        .recall(&json!(office.subject("lot", 0)), "Loose handles")
        .unwrap();
    assert_eq!(
        figures(&office, "products", &product).unwrap()["recalled"][0],
        pieces(20)
    );
}

#[test]
fn selling_a_lot_warns_if_it_would_expire_on_the_way() {
    let input = Load { lot: 0, pieces: 5 };
    let sale = Sale {
        retailer: 0,
        load: Load { lot: 1, pieces: 2 },
        day: TODAY,
    };
    compare_after(&[
        Step::Process { input, expires: 18 },
        Step::Sell {
            sale,
            is_in_count: false,
        },
    ]);
}
