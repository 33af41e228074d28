//! Tests that an order is kept when its quantity has arrived.

use super::super::Model;
use super::super::Side::Seller;
use super::market::{Market, Order, day};
use crate::testing::{amount, party};
use ledger::Hash;
use serde_json::{Value, json};

const DELIVERED: &str = "Orders delivered in full and accepted by the buyer";
const ON_TIME: &str = "Delivered on time, confirmed by another company";
const LATE: &str = "Orders delivered late";
const UNCONFIRMED: &str = "Reported on time, but dated later by the partner (no effect on the score)";
const UNDELIVERED: &str = "Orders not delivered in full 30 days after the deadline";

fn product(name: &str) -> String {
    format!("product:{}:{name}", party("M"))
}

fn lines(member: &str, quantities: &[(&str, i64)]) -> Value {
    let line = |(name, pieces): &(&str, i64)| json!({"product": product(name), member: amount(*pieces, "H87")});
    quantities.iter().map(line).collect()
}

/// B orders these quantities from M, for day 30.
fn ordered(quantities: &[(&str, i64)]) -> (Market, Order) {
    let mut market = Market::with_known(&["B"]);
    let order = market.place_order("B", "M", 10);
    market.agree(&order, 11, json!({"lines": lines("quantity", quantities)}));
    (market, order)
}

/// B counts a shipment of its own for each day.
fn count(market: &mut Market, order: &Order, on: i64, quantities: &[(&str, i64)]) -> Hash {
    let body = json!({"order": order.subject, "shipment": format!("{}-{on}", order.shipment()),
        "lines": lines("received", quantities), "at": {"time": day(on), "zone": "+00:00"}});
    market.submit("B", on, "marketplace.received", &[], order, body)
}

fn open_orders(market: &Market, on: i64) -> u32 {
    market.profile("M").facts(Seller, day(on), Model::Three).open
}

#[test]
fn one_piece_of_a_thousand_leaves_the_order_open_and_then_overdue() {
    let (mut market, order) = ordered(&[("P", 1_000)]);
    count(&mut market, &order, 25, &[("P", 1)]);
    assert!(market.score_under(Model::Two, "M", Seller, 61).score > 260);
    assert_eq!((market.reasons("M", Seller, 60), open_orders(&market, 60)), (vec![], 1));
    assert_eq!(market.reasons("M", Seller, 61), [UNDELIVERED]);
    assert_eq!(market.score("M", Seller, 61).summary.unwrap().overdue_orders, Some(1));
    count(&mut market, &order, 70, &[("P", 999)]);
    assert_eq!(market.reasons("M", Seller, 71), [DELIVERED, LATE]);
    assert_eq!(open_orders(&market, 71), 0);
}

#[test]
fn every_product_must_arrive_and_a_late_surplus_does_no_harm() {
    let (mut market, order) = ordered(&[("P", 10), ("Q", 5)]);
    count(&mut market, &order, 20, &[("P", 15)]);
    assert_eq!(open_orders(&market, 21), 1);
    count(&mut market, &order, 30, &[("Q", 5)]);
    count(&mut market, &order, 50, &[("Q", 1)]);
    assert_eq!(market.reasons("M", Seller, 100), [DELIVERED, ON_TIME]);
}

#[test]
fn order_that_both_close_short_counts_neither_way_and_a_lower_quantity_is_kept() {
    let (mut market, order) = ordered(&[("P", 1_000)]);
    count(&mut market, &order, 25, &[("P", 990)]);
    market.agree(&order, 26, json!({"close": {}}));
    assert_eq!(
        (market.reasons("M", Seller, 100), open_orders(&market, 100)),
        (vec![], 0)
    );
    market.agree(&order, 101, json!({"reopen": {}}));
    assert_eq!(market.reasons("M", Seller, 102), [UNDELIVERED]);
    market.agree(&order, 103, json!({"lines": lines("quantity", &[("P", 990)])}));
    assert_eq!(market.reasons("M", Seller, 104), [DELIVERED, ON_TIME]);
}

#[test]
fn never_shipping_is_a_fault_even_with_one_partner() {
    let (mut market, order) = ordered(&[("P", 1)]);
    let faults = [Model::Two, Model::Three].map(|model| market.score_under(model, "M", Seller, 61).faults);
    assert_eq!(faults, [0, 1]);
    market.submit(
        "M",
        62,
        "marketplace.declined",
        &[],
        &order,
        json!({"order": order.subject}),
    );
    assert_eq!(market.reasons("M", Seller, 63), [UNDELIVERED]);
    assert_eq!(open_orders(&market, 63), 0);
}

#[test]
fn order_that_was_never_accepted_marks_nobody() {
    let mut market = Market::with_known(&["B"]);
    market.place_order("B", "M", 10);
    market.records.pop();
    assert_eq!(market.reasons("M", Seller, 200), [""; 0]);
}

#[test]
fn buyers_day_stands_unless_an_earlier_arrival_was_reported() {
    // The terms, who reports an arrival on which day, and the day of the count.
    let cases = [
        ("DAP", None, 33, LATE),
        ("DAP", Some(("M", 29)), 33, ON_TIME),
        ("DAP", Some(("M", 29)), 45, UNCONFIRMED),
        ("DAP", Some(("C", 29)), 45, UNCONFIRMED),
        ("DAP", Some(("M", 32)), 33, LATE),
        ("FOB", None, 70, LATE),
        ("FOB", Some(("M", 29)), 70, UNCONFIRMED),
        ("FOB", Some(("C", 29)), 70, ON_TIME),
    ];
    for (incoterm, report, counted, reason) in cases {
        let mut market = Market::with_known(&["B"]);
        let order = market.place_order_with_terms("B", "M", 10, (incoterm, "DEDUI"));
        if let Some((reporter, on)) = report {
            market.report_arrival(&order, reporter, on);
            let uncounted = market.reasons("M", Seller, 100);
            assert_eq!(uncounted, Vec::from_iter((on > 30).then_some(LATE)));
        }
        market.receive_goods(&order, counted, true);
        assert_eq!(
            market.reasons("M", Seller, 100),
            [DELIVERED, reason],
            "{incoterm} {report:?}"
        );
    }
}

#[test]
fn backdated_report_does_not_answer_a_late_count() {
    let mut market = Market::with_known(&["B"]);
    let order = market.place_order("B", "M", 10);
    market.receive_goods(&order, 50, true);
    market.report_arrival(&order, "M", 29);
    market.records.last_mut().unwrap().2 = day(51);
    assert_eq!(market.reasons("M", Seller, 60), [DELIVERED, LATE]);
}

#[test]
fn dispute_that_was_struck_under_set_4_stays_struck() {
    let (mut market, order) = ordered(&[("P", 1)]);
    let entry = market.profile("M").adverse_entries(day(70), Model::Two).remove(0);
    let contest = json!({"number": "D-1", "about": entry.about, "against": entry.against, "fault": entry.fault,
        "records": entry.records});
    market.submit("M", 70, "contracts.contested", &[], &order, contest);
    let concession = json!({"dispute": format!("dispute:{}:D-1", party("M")), "answer": "concede"});
    market.submit("B", 71, "contracts.dispute-answered", &[], &order, concession);
    assert_eq!(market.reasons("M", Seller, 72), [""; 0]);
}
