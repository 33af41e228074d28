//! Tests that an order's list row and its contract agree on the delay, and on whether it is still growing.

use super::lifecycle::{CONTRACT, accepted_contract, carried_by_c, scenario_from_parts, step};
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Step, World, amount, day, run_scenario_in};
use ledger::Subject;
use serde_json::json;

/// B's goods receipt on the 26th for some of the 20 covers.
pub(super) fn receipt_step(shipment: &str, quantity: i64) -> Step {
    let line = json!({"product": "product:@M:COVER", "received": amount(quantity, "H87")});
    let body = json!({"order": ORDER, "shipment": shipment, "lines": [line], "at": day(26)});
    step("", "B", "marketplace.received", body, "")
}

/// Half arrives in one parcel on the 19th. B counts a second parcel as empty that day, and recounts it with the rest on
/// the 26th.
fn recounted_parcel() -> Vec<Step> {
    let second = "shipment:@B:IN2";
    let mut half = receipt_step("shipment:@B:IN", 10);
    let mut none = receipt_step(second, 0);
    let mut all = receipt_step(second, 20);
    (half.3["at"], none.3["at"]) = (day(19), day(19));
    all.3["instead"] = half.3["lines"].clone();
    vec![plan_step("B", "IN"), plan_step("B", "IN2"), half, none, all]
}

/// Plans another shipment, which never departs.
pub(super) fn plan_step(who: &'static str, number: &str) -> Step {
    let Step(_, _, kind, mut body, _) = trade::plan_and_pack().remove(0);
    body["number"] = json!(number);
    step("", who, kind, body, "")
}

#[test]
fn order_row_and_contract_agree_on_delay() {
    let sent = |on, more: Vec<Step>| carried_by_c(on).into_iter().chain(more).collect();
    let cases = [
        ("on the way", trade::plan_and_pack(), "not-there", 0),
        ("there in time, and not counted", sent(19, vec![]), "there", 0),
        ("there, and late", sent(25, vec![]), "there-late", 5),
        (
            "the rest is missing",
            sent(19, vec![receipt_step(SHIPMENT, 1)]),
            "part-there",
            0,
        ),
        (
            "another was planned by mistake",
            sent(19, vec![receipt_step(SHIPMENT, 20), plan_step("M", "S2")]),
            "there",
            0,
        ),
        (
            "goods that the buyer collects are not awaited",
            sent(25, vec![plan_step("B", "IN")]),
            "there-late",
            5,
        ),
        (
            "an unannounced parcel",
            vec![plan_step("B", "IN"), receipt_step("shipment:@B:IN", 20)],
            "there-late",
            6,
        ),
        (
            "and another that was empty at first",
            recounted_parcel(),
            "there-late",
            6,
        ),
        (
            "half of it arrived unannounced",
            sent(
                19,
                vec![
                    receipt_step(SHIPMENT, 10),
                    plan_step("B", "IN"),
                    receipt_step("shipment:@B:IN", 10),
                ],
            ),
            "there-late",
            6,
        ),
        (
            "half of it was fetched",
            vec![
                plan_step("B", "IN"),
                plan_step("B", "IN2"),
                receipt_step("shipment:@B:IN", 10),
            ],
            "part-there",
            0,
        ),
    ];
    // One basis point a day: what is owed is the number of days.
    let clause =
        json!({"when": {"late": {"grace": 0, "held_apart": true}}, "owes": {"per-day": {"share": 1, "cap": 10_000}}});
    for (description, steps, status, days) in cases {
        let world = run_scenario_in(
            World::with_parties(&["M", "C", "B"]),
            scenario_from_parts(description, vec![accepted_contract(json!([clause])), steps]),
        );
        let subject = world.subject(ORDER);
        let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
        let row = crate::view::row(&subject, &world.entries[&subject], &world.history[0].0, &lookup);
        assert_eq!(
            world.state(ORDER).summary(world.time()),
            Some((status, days)),
            "{description}"
        );
        let owed = match (row.due.is_some(), days) {
            // From the end of 20 January to the beginning of March.
            (true, _) => ("owed-growing", 40),
            (false, 0) => ("nothing-owed", 0),
            (false, days) => ("owed", days),
        };
        assert_eq!(world.state(CONTRACT).summary(world.time()), Some(owed), "{description}");
    }
}
