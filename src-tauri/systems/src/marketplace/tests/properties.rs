//! Property test: order and invoice invariants hold under random, mostly invalid records from both sides and a third
//! party.

use super::receipt_lines;
use super::settlement::INVOICE;
use crate::State;
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, SHIPMENT, cover_lines};
use crate::testing::{Scenario, World, amount, day, run_scenario_in};
use proptest::prelude::*;
use serde_json::{Value, json};

/// Kind, author, amount, how many records back the referenced record is, and a flag.
type RandomAction = (usize, usize, i64, usize, bool);

fn random_action() -> impl Strategy<Value = RandomAction> {
    (0..16_usize, 0..5_usize, 0..24_i64, 0..6_usize, any::<bool>())
}

fn record_for((kind, _, count, back, flag): RandomAction, world: &World) -> (&'static str, Value) {
    let record = world
        .history
        .iter()
        .rev()
        .nth(back)
        .map(|(record, ..)| record.id().to_string());
    let line = json!([{"product": "product:@M:COVER", "quantity": amount(count, "H87")}]);
    let change = if flag {
        json!({"lines": cover_lines(count)})
    } else {
        json!({"cancel": {}})
    };
    let about = |more: Value| {
        let mut body = json!({"order": ORDER});
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        body
    };
    let received = about(json!({"shipment": SHIPMENT, "lines": receipt_lines(count, count / 3), "at": day(26)}));
    let known = match world.state(ORDER) {
        State::Order(order) => receipt_lines(order.received[0] / 1_000_000, order.rejected[0] / 1_000_000),
        _ => Value::Null,
    };
    match kind {
        0 | 1 => ("marketplace.received", received),
        2 => ("marketplace.received", with_field(received, "instead", known)),
        3 | 4 => {
            let reason = if flag { "withdrawal" } else { "defect" };
            (
                "marketplace.return-asked",
                about(json!({"lines": line, "reason": reason})),
            )
        }
        5 | 6 => (
            "marketplace.return-answered",
            about(json!({"request": record, "agreed": flag})),
        ),
        7 => (
            "marketplace.return-closed",
            about(json!({"request": record, "refund": if flag { 10_000 } else { 1 }})),
        ),
        8 => {
            let prices = json!({"prices": {"currency": "EUR", "freight": 0, "lines": [count]}});
            (
                "marketplace.change-offered",
                about(json!({"change": change, "~": prices})),
            )
        }
        9 => (
            "marketplace.change-answered",
            about(json!({"offer": record, "agreed": change})),
        ),
        10 => ("marketplace.declined", about(json!({}))),
        11 => {
            let due = "2026-05-01T00:00:00.000Z";
            (
                "marketplace.invoiced",
                about(json!({"number": "R1", "due": due, "~": {"amount": count}})),
            )
        }
        12 => (
            "marketplace.invoice-answered",
            json!({"invoice": INVOICE, "owed": flag, "amount": "%said.amount"}),
        ),
        13 => ("marketplace.paid", json!({"invoice": INVOICE, "at": day(30)})),
        14 => (
            "marketplace.refund-answered",
            about(json!({"request": record, "came": flag})),
        ),
        _ => {
            let body = json!({"invoice": INVOICE, "whole": flag, "at": day(31)});
            (
                "marketplace.payment-confirmed",
                if count % 2 == 0 {
                    with_field(body, "payment", json!(record))
                } else {
                    body
                },
            )
        }
    }
}

/// Returns never exceed receipts and add up per line; acknowledgement and settlement of an invoice are final.
fn assert_invariants(world: &World, before: Option<&State>) {
    let State::Order(order) = world.state(ORDER) else {
        panic!("not an order")
    };
    let lines = order.lines.len();
    assert_eq!(
        [order.received.len(), order.rejected.len(), order.returned.len()],
        [lines; 3]
    );
    for (i, returned) in order.returned.iter().enumerate() {
        let open = order.returns.iter().flat_map(|open| &open.lines);
        let open: i64 = open
            .filter(|(line, _)| usize::from(*line) == i)
            .map(|(_, amount)| amount)
            .sum();
        assert!((open..=order.received[i]).contains(returned), "{order:?}");
        assert!((0..=order.received[i]).contains(&order.rejected[i]));
    }
    let invoice = world
        .entries
        .get(&world.subject(INVOICE))
        .map(|entry| entry.state.as_ref());
    if let (Some(State::Invoice(before)), Some(State::Invoice(now))) = (before, invoice) {
        assert!(now.settled || !before.settled);
        assert!(now.owed == Some(true) || before.owed != Some(true));
        assert!(now.paid.len() <= 8);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn accepted_records_preserve_invariants(actions in prop::collection::vec(random_action(), 1..80)) {
        let mut steps = trade::packed_steps();
        steps.extend(trade::transport_steps(25));
        let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a trade continues with random steps", steps));
        for words in actions {
            let before = world.entries.get(&world.subject(INVOICE)).map(|entry| entry.state.clone());
            let (kind, body) = record_for(words, &world);
            let who = ["B", "B", "M", "M", "C"][words.1];
            let label = if kind == "marketplace.invoiced" { "said" } else { "" };
            drop(world.submit(label, who, kind, body));
            assert_invariants(&world, before.as_deref());
        }
    }
}
