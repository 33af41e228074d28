//! A trade as the ledger tells it: what the score needs reaches the credit files of both by itself.

use super::super::Side::{self, Buyer, Seller};
use super::super::{Around, AsOf, Profile, Score, score};
use crate::Told;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Step, Story, World, amount, day, party, tell_in};
use ledger::{Hash, Subject};
use serde_json::json;

fn trade() -> World {
    let mut steps = trade::packed();
    steps.extend(trade::carried(25));
    steps.extend(trade::delivered(25));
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
    tell_in(World::with(&["M", "C", "B"]), Story("a trade is settled", steps))
}

/// The score of a party on a ledger that the other governs.
pub(super) fn scored(world: &World, name: &str, side: Side) -> Score {
    scored_at(world, name, side, World::now())
}

pub(super) fn scored_at(world: &World, name: &str, side: Side, now: ledger::Time) -> Score {
    let mut profile = Profile::new(party(name));
    let file: Subject = format!("credit:{}:self", profile.party()).parse().unwrap();
    let find = |id: &Hash| {
        let found = world.told.iter().find(|(record, ..)| record.id() == *id);
        found.map(|(_, payload, _)| payload.clone())
    };
    let time = World::now();
    for (record, payload, height) in world
        .told
        .iter()
        .filter(|(record, ..)| record.subjects().contains(&file))
    {
        let height = *height;
        profile
            .add(
                &Told {
                    record,
                    payload,
                    height,
                    time,
                },
                find,
            )
            .unwrap();
    }
    let around = Around {
        governs: &|other| *other != party(name),
        partners: &|_| Vec::new(),
    };
    score(&profile, side, &around, AsOf { height: 1, time: now })
}

/// How the reasons of a score begin.
pub(super) fn headings(score: Score) -> Vec<String> {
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

/// M has entered an order for B, who comes with a key and confirms it: this happened before, and that after.
fn entered(before: Vec<Step>, after: Vec<Step>) -> Vec<String> {
    let partner = "partner:@M:Y";
    let order = json!({"number": "E1", "buyer": {"partner": partner}, "seller": {"party": "@M"},
        "lines": trade::covers(20), "delivery": trade::delivery()});
    let confirmed = json!({"order": ENTERED, "record": "#entered", "partner": partner});
    let mut steps = trade::before();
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
    let world = tell_in(World::with(&["M", "C", "B"]), Story("an order is entered", steps));
    headings(scored(&world, "M", Seller))
}

const ENTERED: &str = "order:@M:E1";

#[test]
fn who_enters_an_order_answers_for_it_once_it_is_confirmed() {
    let late = || {
        let mut steps = trade::plan_and_pack();
        steps[0].3["orders"] = json!([ENTERED]);
        steps.extend(trade::carried(25));
        steps
    };
    assert_eq!(entered(Vec::new(), late()), ["Orders delivered late"]);
    // No file tells what came before, and so none that nothing did; unless the buyer says so.
    assert!(entered(late(), Vec::new()).is_empty());
    let let_go = Step("", "B", "marketplace.declined", json!({"order": ENTERED}), "");
    assert_eq!(entered(Vec::new(), vec![let_go]), ["Orders in dispute;"]);
}

#[test]
fn both_sides_of_a_trade_move_by_its_own_records() {
    let world = trade();
    assert_eq!(
        headings(scored(&world, "M", Seller)),
        ["Orders delivered and", "Orders delivered late"]
    );
    assert_eq!(
        headings(scored(&world, "B", Buyer)),
        ["Invoices paid, as", "Paid in time,"]
    );
}
