//! Stories about goods that leave the stock.

use super::book::{Bill, Cargo, Channel, Load, Sale, TODAY};
use super::clerk::Clerk;
use super::forms::{date, order_input};
use super::game::{Game, purchase};
use super::steps::{Answer, Step};
use crate::clerk::pieces;
use crate::office::Outcome;
use serde_json::json;

pub const fn bill(pieces: i64) -> Bill {
    Bill {
        product: 0,
        retailer: 0,
        pieces,
        day: TODAY,
    }
}

/// Buys 20 pieces of lot 0 first.
fn compare_after(steps: &[Step]) -> Clerk {
    Game::after(&purchase(Channel::Typed, 20))
        .unwrap()
        .finish(steps)
        .unwrap()
}

/// Of the pieces that were bought, these are on the shelf after the steps.
fn shelf_after(bought: i64, steps: &[Step], left: i64) -> Outcome {
    let mut game = Game::after(&purchase(Channel::Typed, bought))?;
    game.tell(steps)?;
    assert_eq!(game.book.stock(0, TODAY), left);
    game.story.finish()
}

#[test]
fn goods_that_were_only_invoiced_have_left_and_can_come_back() -> Outcome {
    let steps = [
        Step::InvoiceOnly(bill(10), Answer::Unasked),
        Step::AnswerLater(0, Answer::Yes { lot: 0 }),
        Step::TakeBack { sale: 0, pieces: 2 },
    ];
    shelf_after(50, &steps, 42)
}

#[test]
fn goods_that_were_collected_beside_a_packing_have_left_when_their_order_is_closed() -> Outcome {
    let steps = [
        Step::InvoiceAhead(bill(20), Some(Load { lot: 0, pieces: 30 })),
        Step::CloseOrder(0, Answer::Unasked),
    ];
    shelf_after(100, &steps, 50)
}

#[test]
fn a_final_credit_note_brings_no_goods_back() -> Outcome {
    let steps = [
        Step::InvoiceAhead(bill(50), None),
        Step::CloseOrder(0, Answer::Unasked),
        Step::Credit(0),
    ];
    shelf_after(100, &steps, 50)
}

#[test]
fn goods_that_are_invoiced_and_then_packed_leave_once() -> Outcome {
    let steps = [
        Step::InvoiceOnly(bill(10), Answer::Unasked),
        Step::PackInvoiced { invoice: 0, lot: 0 },
    ];
    shelf_after(100, &steps, 90)
}

#[test]
fn a_packing_covers_no_more_than_it_holds() -> Outcome {
    let steps = [
        Step::InvoiceOnly(bill(4), Answer::No),
        Step::PackInvoiced { invoice: 0, lot: 0 },
        Step::InvoiceOnly(bill(2), Answer::Unasked),
    ];
    shelf_after(100, &steps, 94)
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
    let office = compare_after(&[Step::MakeItem(0), Step::SupplierRecall(0)]).office;
    for day in [TODAY, -4] {
        let list = office.call(json!({ "call": "stock-list", "day": date(day) })).unwrap();
        assert_eq!(list["products"][0]["items"][0], pieces(1));
    }
}

#[test]
fn lost_cargo_is_with_nobody_until_it_is_found() -> Outcome {
    let [order, dispatch, receive] = purchase(Channel::File, 20);
    let sale = Sale {
        retailer: 0,
        load: Load { lot: 0, pieces: 5 },
        day: TODAY,
    };
    let steps = [
        Step::Lose(Cargo::OfDelivery(0)),
        Step::Find(Cargo::OfDelivery(0)),
        receive,
        Step::Send(sale),
        Step::Lose(Cargo::OfSale(0)),
        Step::Update,
        Step::Find(Cargo::OfSale(0)),
    ];
    Game::after(&[order, dispatch])?.finish(&steps).map(drop)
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
