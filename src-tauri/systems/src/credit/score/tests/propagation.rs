//! Tests on a ledger that a trade's records propagate to both credit files and determine their scores.

use super::super::Side::{self, Buyer, Seller};
use super::super::{AsOf, Model, Profile, Score, TradeGraph, score};
use crate::CommittedRecord;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, party, run_scenario_in};
use ledger::{Hash, Subject};
use serde_json::json;

fn settled_trade() -> World {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(25));
    steps.extend(trade::delivery_steps(25));
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(26)});
    let money = json!({"amount": {"amount": 45_000, "currency": "EUR"}});
    let invoiced = json!({"number": "R1", "order": ORDER, "due": "2026-03-20T00:00:00.000Z", "~": money});
    let invoice = "invoice:@M:R1";
    let owed = json!({"invoice": invoice, "owed": true, "amount": "%invoiced.amount"});
    let confirmed = json!({"invoice": invoice, "payment": "#paid", "whole": true, "at": day(28)});
    steps.extend([
        Step("", "B", "marketplace.received", received, ""),
        Step("invoiced", "M", "marketplace.invoiced", invoiced, ""),
        Step("", "B", "marketplace.invoice-answered", owed, ""),
        Step(
            "paid",
            "B",
            "marketplace.paid",
            json!({"invoice": invoice, "at": day(27)}),
            "",
        ),
        Step("", "M", "marketplace.payment-confirmed", confirmed, ""),
    ]);
    run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("a trade is settled", steps),
    )
}

/// The score of a party, treating every other party as an operator.
pub(super) fn score_of(world: &World, name: &str, side: Side) -> Score {
    score_at(world, name, side, World::start_time())
}

pub(super) fn score_at(world: &World, name: &str, side: Side, now: ledger::Time) -> Score {
    let mut profile = Profile::new(party(name));
    let file: Subject = format!("credit:{}:self", profile.party()).parse().unwrap();
    let find = |id: &Hash| {
        let found = world.history.iter().find(|(record, ..)| record.id() == *id);
        found.map(|(_, payload, _)| payload.clone())
    };
    let time = World::start_time();
    for (record, payload, height) in world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(&file))
    {
        let height = *height;
        profile
            .add(
                &CommittedRecord {
                    record,
                    payload,
                    height,
                    time,
                },
                find,
            )
            .unwrap();
    }
    let graph = TradeGraph {
        is_operator: &|other| *other != party(name),
        partners: &|_| Vec::new(),
        vouchers: &|_| Vec::new(),
    };
    score(&profile, side, &graph, AsOf { height: 1, time: now }, Model::Three)
}

/// The first three words of each reason in a score.
pub(super) fn reason_headings(score: Score) -> Vec<String> {
    let parts = score.parts.into_iter().skip(1);
    parts
        .map(|part| {
            part.reason
                .en
                .unwrap()
                .split([' ', ':'])
                .take(3)
                .collect::<Vec<_>>()
                .join(" ")
        })
        .collect()
}

/// The score headings when M enters an order for B, which later confirms it with its own key; `before` and `after` are
/// the steps around the confirmation.
fn entered_order_headings(before: Vec<Step>, after: Vec<Step>) -> Vec<String> {
    let partner = "partner:@M:Y";
    let order = json!({"number": "E1", "buyer": {"partner": partner}, "seller": {"party": "@M"},
        "lines": trade::cover_lines(20), "delivery": trade::delivery_terms()});
    let confirmed = json!({"order": ENTERED_ORDER, "record": "#entered", "partner": partner});
    let mut steps = trade::setup();
    steps.push(Step("entered", "M", "marketplace.order-entered", order, ""));
    steps.extend(before);
    steps.extend([
        Step(
            "",
            "M",
            "parties.partner-linked",
            json!({"partner": partner, "party": "@B"}),
            "",
        ),
        Step("", "B", "marketplace.confirmed", confirmed, ""),
    ]);
    steps.extend(after);
    let world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("an order is entered", steps),
    );
    reason_headings(score_of(&world, "M", Seller))
}

const ENTERED_ORDER: &str = "order:@M:E1";

#[test]
fn entered_order_counts_once_confirmed() {
    let late = || {
        let mut steps = trade::plan_and_pack();
        steps[0].3["orders"] = json!([ENTERED_ORDER]);
        steps.extend(trade::transport_steps(25));
        steps.extend(trade::delivery_steps(26));
        steps
    };
    assert_eq!(entered_order_headings(Vec::new(), late()), ["Orders delivered late"]);
    // Events before the confirmation are in no file, so non-delivery counts only if the order is cancelled for it.
    assert!(entered_order_headings(late(), Vec::new()).is_empty());
    let cancellation = Step("", "B", "marketplace.declined", json!({"order": ENTERED_ORDER}), "");
    assert_eq!(
        entered_order_headings(Vec::new(), vec![cancellation]),
        ["Orders not delivered"]
    );
}

#[test]
fn trade_records_score_both_sides() {
    let world = settled_trade();
    assert_eq!(
        reason_headings(score_of(&world, "M", Seller)),
        ["Orders delivered in", "Orders delivered late"]
    );
    assert_eq!(
        reason_headings(score_of(&world, "B", Buyer)),
        ["Invoices paid, confirmed", "Paid on time,"]
    );
}
