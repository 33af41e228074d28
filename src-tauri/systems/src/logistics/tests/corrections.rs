//! Tests that a correction by a former holder does not block the current holder.

use super::{SHIPMENT, acceptance_body, labelled_step, movement_body, offer_body, packed_shipment, scenario, step};
use crate::supply_chain::tests::with_field;
use crate::testing::{Scenario, Step, World, day, party, place, run_scenario_in};
use serde_json::{Value, json};

/// M has taken the goods to Malaszewicze and handed them to C on arrival.
fn handover_steps() -> Vec<Step> {
    let offer = with_field(offer_body("@C", 20), "place", place("PLMAA"));
    let mut steps = packed_shipment();
    steps.extend([
        step("M", "departed", movement_body("CNXIA", 11), ""),
        labelled_step("arr", "M", "arrived", movement_body("PLMAA", 20), ""),
        labelled_step("offer", "M", "handover-offered", offer, ""),
        step("C", "handover-accepted", acceptance_body("offer", 20, 1), ""),
    ]);
    steps
}

/// A correction of the arrival with one member set.
fn correction_body(path: &str, value: Value) -> Value {
    let body = json!({"shipment": SHIPMENT, "record": "#arr", "reason": "incorrect-entry", "note": "n"});
    with_field(body, path, value)
}

pub(super) fn correction_by_former_holder() -> Scenario {
    let correct = |path: &str, value: Value, rule| step("M", "corrected", correction_body(path, value), rule);
    let more = vec![
        correct("reason", json!("did-not-occur"), "logistics.correct-newest"),
        correct("at", day(21), "logistics.time-order"),
        correct("place", place("DEHAM"), ""),
        step("C", "departed", movement_body("PLMAA", 20), ""),
    ];
    scenario("the holder reports location and departure", handover_steps(), more)
}

#[test]
fn offline_record_survives_correction_of_earlier_movement() {
    let mut world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("goods are handed on", handover_steps()),
    );
    let payload = world
        .payload("logistics.departed", &movement_body("PLMAA", 20))
        .unwrap();
    let access = world.access_set(&payload, &party("C")).unwrap();
    let offline = world.sign("C", &payload, &access);
    for (path, value) in [("at", day(20)), ("place", place("DEHAM"))] {
        world
            .submit("", "M", "logistics.corrected", correction_body(path, value))
            .unwrap();
    }
    assert_eq!(world.validate(&offline, &payload, &access), Ok(()));
}
