//! Tests that a payment counts by the payee's day, unless the buyer has reported it in time.

use super::super::Model;
use super::super::Side::Buyer;
use super::market::{Market, Order, day};
use crate::contracts::records::Fault;
use ledger::Hash;
use serde_json::json;

const PAID: &str = "Invoices paid, confirmed by the payee";
const ON_TIME: &str = "Paid on time, confirmed by the payee";
const LATE: &str = "Invoices paid late";
const UNCONFIRMED: &str = "Reported on time, but dated later by the partner (no effect on the score)";

/// R invoices M, due on day 30.
fn invoiced(is_accepted: bool) -> (Market, Order) {
    let mut market = Market::with_known(&["R"]);
    let order = market.place_order("M", "R", 10);
    market.issue_invoice(&order, 20, 30);
    if is_accepted {
        market.answer_invoice(&order, 21, true);
    }
    (market, order)
}

fn confirm_part(market: &mut Market, order: &Order, on: i64, report: Option<Hash>) {
    let mut body = json!({"invoice": order.invoice(), "whole": false, "at": {"time": day(on), "zone": "+00:00"}});
    if let Some(report) = report {
        body["payment"] = json!(report);
    }
    market.submit(
        "R",
        on,
        "marketplace.payment-confirmed",
        &[&order.invoice()],
        order,
        body,
    );
}

#[test]
fn unreported_payment_counts_by_the_payees_day() {
    for (received, reason, on_time) in [(35, ON_TIME, 10_000), (36, LATE, 0), (99, LATE, 0)] {
        let (mut market, order) = invoiced(true);
        market.confirm_payment(&order, received, None);
        assert_eq!(market.reasons("M", Buyer, 100), [PAID, reason]);
        let share = |model| market.profile("M").facts(Buyer, day(100), model).in_time;
        assert_eq!((share(Model::Two), share(Model::Three).unwrap().0), (None, on_time));
    }
}

#[test]
fn only_a_report_that_was_signed_in_time_outweighs_a_late_day() {
    for (signed, reason) in [(30, UNCONFIRMED), (98, LATE)] {
        let (mut market, order) = invoiced(true);
        let body = json!({"invoice": order.invoice(), "at": {"time": day(29), "zone": "+00:00"}});
        market.submit("M", signed, "marketplace.paid", &[&order.invoice()], &order, body);
        market.confirm_payment(&order, 99, None);
        assert_eq!(market.reasons("M", Buyer, 100), [PAID, reason]);
    }
}

#[test]
fn punctual_part_does_not_excuse_the_rest() {
    let (mut market, order) = invoiced(true);
    let part = market.report_payment(&order, 28);
    confirm_part(&mut market, &order, 29, Some(part));
    assert_eq!(market.reasons("M", Buyer, 36), ["Accepted invoices that are overdue"]);
    market.confirm_payment(&order, 99, None);
    assert_eq!(market.reasons("M", Buyer, 100), [PAID, LATE]);
}

#[test]
fn waiver_that_bears_the_day_of_a_reported_payment_keeps_the_report() {
    let (mut market, order) = invoiced(true);
    let report = market.report_payment(&order, 28);
    confirm_part(&mut market, &order, 50, Some(report));
    market.confirm_payment(&order, 50, None);
    assert_eq!(market.reasons("M", Buyer, 100), [PAID, UNCONFIRMED]);
}

#[test]
fn delay_is_news_only_after_its_newest_record() {
    let (mut market, order) = invoiced(true);
    market.confirm_payment(&order, 99, None);
    let news = |since| market.profile("M").delays_after(day(since), day(200), Model::Three);
    assert_eq!(news(98), market.profile("M").adverse_entries(day(200), Model::Three));
    assert_eq!((news(98).len(), news(101).len()), (1, 0));
}

#[test]
fn credit_note_that_closes_an_invoice_is_no_late_payment() {
    for (part, reasons) in [
        (None, vec![]),
        (Some(29), vec![PAID, ON_TIME]),
        (Some(50), vec![PAID, LATE]),
    ] {
        let (mut market, order) = invoiced(true);
        part.into_iter()
            .for_each(|on| confirm_part(&mut market, &order, on, None));
        let note = json!({"invoice": order.invoice(), "number": "C-1"});
        market.submit("R", 90, "marketplace.credited", &[&order.invoice()], &order, note);
        market.confirm_payment(&order, 90, None);
        assert_eq!(market.reasons("M", Buyer, 100), reasons);
    }
}

#[test]
fn invoice_that_was_never_accepted_marks_nobody() {
    let endings: [fn(&mut Market, &Order); 4] = [
        |_, _| {},
        |market, order| market.answer_invoice(order, 22, false),
        |market, order| market.confirm_payment(order, 99, None),
        |market, order| {
            let report = market.report_payment(order, 98);
            market.confirm_payment(order, 99, Some(report));
        },
    ];
    for ending in endings {
        let (mut market, order) = invoiced(false);
        market.report_arrival(&order, "C", 19);
        ending(&mut market, &order);
        assert_eq!(market.reasons("M", Buyer, 200), [""; 0]);
        assert_eq!(market.profile("M").adverse_entries(day(200), Model::Three), []);
    }
}

#[test]
fn reader_learns_of_goods_that_were_taken_under_no_invoice() {
    let (mut market, order) = invoiced(false);
    market.receive_goods(&order, 25, true);
    let score = market.score("M", Buyer, 61);
    assert_eq!((score.faults, score.parts[1].points), (0, 0));
    assert!(market.reasons("M", Buyer, 61)[0].starts_with("Orders received whose invoices"));
    assert_eq!(market.reasons("M", Buyer, 60), [""; 0]);
}

#[test]
fn contest_shows_as_a_dispute_beside_the_score() {
    let (mut market, order) = invoiced(true);
    market.confirm_payment(&order, 99, None);
    let before = market.score("M", Buyer, 101).score;
    let entry = market.profile("M").adverse_entries(day(100), Model::Three).remove(0);
    assert_eq!(entry.fault, Fault::PaidLate);
    let contest = json!({"number": "D-1", "about": entry.about, "against": entry.against, "fault": entry.fault,
        "records": entry.records});
    market.submit("M", 100, "contracts.contested", &[], &order, contest);
    let score = market.score("M", Buyer, 101);
    let summary = score.summary.unwrap();
    assert_eq!((score.score, summary.contested), (before, Some(1)));
    assert_eq!(summary.counted.unwrap().disputed, 1);
}
