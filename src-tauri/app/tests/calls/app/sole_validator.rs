//! Tests a network with one validator and other firms, after that validator's wrong clock or restore.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use serde_json::{Value, json};

fn session() -> Value {
    json!({ "call": "session" })
}

fn define(firm: &Machine, number: &str) {
    let body = product_payload(number)["body"].take();
    firm.sign("supply-chain.product-defined.1", body, json!({}));
}

fn wait_for_product(validator: &Machine, owner: &Machine, number: &str) {
    let product = owner.subject("product", number).parse().unwrap();
    let workspace = || validator.app().workspace().unwrap();
    test_support::wait_until(number, || workspace().confirmed_state(&product).unwrap().is_some());
}

fn operator_and_member() -> (Machine, Machine) {
    let mut network = TestNetwork::new(1);
    let member = network.join("Jinling", "CN", "exporter");
    (network.validators.remove(0), member)
}

#[test]
fn blocks_that_no_member_has_accepted_are_recorded_again_today() {
    let (mut operator, member) = operator_and_member();
    operator.start_on_day(31);
    define(&operator, "AHEAD");
    operator.wait_until_sent();
    operator.start();
    define(&member, "WAITING");
    assert!(operator.call(session())["clock_jump"]["future_records"].as_u64() > Some(0));

    operator.call(json!({ "call": "record-again-today" }));
    wait_for_product(&operator, &operator, "AHEAD");
    wait_for_product(&operator, &member, "WAITING");
    member.wait_until(&session(), "all is well", |session| {
        session["unsent"] == 0 && session["halted"].is_null() && session["validator_loss"].is_null()
    });
}

#[test]
fn blocks_that_a_member_has_accepted_stay() {
    let (mut operator, mut member) = operator_and_member();
    operator.start_on_day(3);
    member.start_on_day(3);
    define(&member, "ACCEPTED");
    member.wait_until_sent();
    // Now it is the validator's clock that is behind.
    operator.start();
    operator.wait_until(&session(), "the member's word", |session| {
        session["clock_jump"].is_object() && session["clock_jump"]["future_records"].is_null()
    });
    let refusal = operator.app().call(json!({ "call": "record-again-today" }));
    assert_eq!(refusal.unwrap_err()["code"], "no-future-blocks");
}

#[test]
fn both_sides_learn_what_a_restore_has_lost_and_the_member_rejoins() {
    let (mut former, mut member) = operator_and_member();
    let backup = former.call(json!({ "call": "backup" }));
    for number in ["A", "B"] {
        define(&member, number);
        member.wait_until_sent();
    }
    former.stop();
    let operator = Machine::restored(&backup);
    operator.go_on();
    assert!(operator.call(session())["restore_notice"]["others_since"].is_string());

    member.start();
    let told = member.wait_until(&session(), "the loss", |session| session["validator_loss"].is_object());
    assert_eq!(told["validator_loss"]["own_records"], 2);
    for number in ["C", "D", "E"] {
        define(&operator, number);
        operator.wait_until_sent();
    }
    member.wait_until(&json!({ "call": "network" }), "the proof", |page| {
        page["halted"] == "halt.fork" && page["fork"].is_string()
    });

    let invitation = operator.call(json!({ "call": "invite" }));
    member.call(json!({ "call": "trust", "invitation": invitation["file"]["content"] }));
    member.start();
    for number in ["A", "B"] {
        wait_for_product(&operator, &member, number);
    }
    let rejoined = member.call(session());
    assert_eq!([&rejoined["halted"], &rejoined["validator_loss"]], [&Value::Null; 2]);
    assert!(
        member.folder.0.join("damaged").exists(),
        "the old ledger holds the proof"
    );
}

#[test]
fn settings_of_the_clock_are_no_damage_on_a_members_desktop() {
    let (_operator, member) = operator_and_member();
    member.call(json!({ "call": "confirm-clock" }));
    assert_eq!(member.call(json!({ "call": "fsck" }))["faults"], json!([]));
}
