//! Tests of when an acknowledged invoice counts as overdue.

use super::super::Side::Buyer;
use super::market::{Market, Order};

/// R invoices B on day 20, due on day 30, and B acknowledges it.
fn acknowledged() -> (Market, Order) {
    let mut market = Market::with_known(&["B", "K", "R"]);
    let order = market.place_order("B", "R", 10);
    market.issue_invoice(&order, 20, 30);
    market.answer_invoice(&order, 21, true);
    (market, order)
}

fn has_reason(market: &Market, on: i64, start: &str) -> bool {
    let parts = market.score("B", Buyer, on).parts;
    parts
        .iter()
        .any(|part| part.reason.en.as_deref().unwrap().starts_with(start))
}

fn is_overdue(market: &Market, on: i64) -> bool {
    has_reason(market, on, "Invoices that the firm")
}

#[test]
fn only_the_payee_ends_an_overdue_mark() {
    let (mut market, order) = acknowledged();
    let payment = market.report_payment(&order, 40);
    assert!(is_overdue(&market, 41));
    market.confirm_payment(&order, 42, Some(payment));
    assert!(!is_overdue(&market, 43));
}

#[test]
fn timely_report_gives_the_payee_thirty_days() {
    let (mut market, order) = acknowledged();
    market.report_payment(&order, 30);
    market.report_payment(&order, 60);
    assert_eq!([65, 66].map(|on| is_overdue(&market, on)), [false, true]);
}
