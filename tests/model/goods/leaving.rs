//! Stories in which goods leave without a packing list.

use super::answers;
use super::book::{Book, Channel, Load, Purchase};
use super::clerk::Clerk;
use super::late_receipts::delivery;
use super::steps::Step;
use crate::office::Office;

/// Buys 20 pieces of lot 0 first.
fn compare_after(steps: &[Step]) {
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
}

#[test]
fn goods_that_were_only_invoiced_have_left() {
    compare_after(&[Step::InvoiceOnly { product: 0, pieces: 3 }]);
}

#[test]
fn an_order_that_waited_during_a_count_leaves_after_it() {
    compare_after(&[Step::SentAfterCount(Load { lot: 0, pieces: 3 })]);
}
