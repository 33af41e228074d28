//! Tests the voids of packings, movements, custody, exceptions and goods receipts.

use super::*;
use crate::testing::{World, run_scenario_in, trade};
use crate::{RuleSet, State};

fn void(who: &'static str, label: &str, rule: &'static str) -> Step {
    step(who, "voided", json!({"record": format!("#{label}")}), rule)
}

fn run(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("voids", steps))
}

fn partner() -> Value {
    json!({"partner": "partner:@M:KEYLESS"})
}

fn planned_for_partner() -> Vec<Step> {
    let mut steps = goods_setup();
    let named = json!({"number": "KEYLESS", "profile": crate::testing::profile("K")});
    steps.push(Step("", "M", "parties.partner-named", named, ""));
    steps.push(step(
        "M",
        "shipment-planned",
        with_field(plan_body("S"), "consignee", partner()),
        "",
    ));
    steps
}

pub(super) fn own_journey() -> Scenario {
    let us = || json!({"party": "@M"});
    let plan_back = with_field(with_field(plan_body("R"), "consignor", partner()), "consignee", us());
    let returned = packing_body(with_field(yarn_contents(2), "0.received_in", json!(SHIPMENT)));
    let repack = |on, rule| {
        step(
            "M",
            "packed",
            with_field(packing_body(yarn_contents(9)), "at", day(on)),
            rule,
        )
    };
    let steps = vec![
        labelled_step("wrong", "M", "packed", packing_body(yarn_contents(10)), ""),
        labelled_step(
            "given",
            "M",
            "custody-stated",
            custody_statement_body(us(), partner(), 10),
            "",
        ),
        step("M", "custody-stated", custody_statement_body(partner(), us(), 10), ""),
        void("M", "given", "logistics.void-later"),
        step("M", "departed", movement_body("CNXIA", 11), ""),
        step("M", "arrived", movement_body("DEDUI", 20), ""),
        labelled_step("delivered", "M", "delivered", delivery_body("DEDUI", 20, 1), ""),
        void("M", "wrong", "logistics.void-received"),
        step("M", "shipment-planned", plan_back, ""),
        labelled_step(
            "back",
            "M",
            "packed",
            with_field(returned, "shipment", json!("shipment:@M:R")),
            "",
        ),
        void("M", "delivered", ""),
        void("M", "wrong", "logistics.void-used"),
        void("M", "back", ""),
        repack(10, "logistics.stage"),
        void("M", "wrong", ""),
        void("M", "wrong", "shared.void-again"),
        repack(12, "logistics.packed-late"),
        repack(10, ""),
        repack(10, "logistics.stage"),
        step("M", "delivered", delivery_body("DEDUI", 20, 1), ""),
    ];
    scenario("a packing is replaced after its delivery", planned_for_partner(), steps)
}

pub(crate) fn other_firms() -> Scenario {
    let lines = |count| json!([{"product": "product:@M:COVER", "received": amount(count, "H87")}]);
    let receipt =
        |count| json!({"order": trade::ORDER, "shipment": trade::SHIPMENT, "lines": lines(count), "at": day(18)});
    let void_receipt = |rule| Step("", "B", "marketplace.voided", json!({"record": "#counted"}), rule);
    let mut steps = vec![void("M", "planned", "logistics.cancel")];
    steps.extend(trade::transport_steps(18));
    steps.push(void("M", "packed", "shared.void-consent"));
    steps.extend(trade::delivery_steps(18));
    steps.extend([
        void("M", "packed", "logistics.void-received"),
        void("M", "arrived", "shared.void-consent"),
        void("M", "handover", "logistics.offer-gone"),
        void("B", "delivered", "shared.void-consent"),
        Step("counted", "B", "marketplace.received", receipt(20), ""),
        void_receipt("shared.void-consent"),
        Step(
            "",
            "B",
            "marketplace.received",
            with_field(receipt(19), "instead", lines(20)),
            "",
        ),
        void_receipt("marketplace.void-receipt"),
    ]);
    scenario("firms that rely on a record must agree", trade::packed_steps(), steps)
}

#[test]
fn void_restores_the_states_whichever_set_accepted_the_original() {
    let item = json!([{"subject": "item:@M:COVER.77", "quantity": amount(1, "H87")}]);
    let delay = json!({"shipment": SHIPMENT, "code": "delay", "packages": [], "place": place("CNXIA"), "at": day(10),
        "note": "n", "expected": trade::DEADLINE});
    let records = [
        ("packed", packing_body(yarn_contents(10))),
        ("packed", packing_body(item)),
        ("exception-raised", delay),
        (
            "exception-resolved",
            json!({"shipment": SHIPMENT, "exception": "#kept", "note": "n"}),
        ),
        (
            "custody-stated",
            custody_statement_body(json!({"party": "@M"}), partner(), 11),
        ),
        ("departed", movement_body("CNXIA", 11)),
        ("arrived", movement_body("DEDUI", 20)),
        ("delivered", delivery_body("DEDUI", 21, 2)),
    ];
    let states = |world: &World| [SHIPMENT, "lot:@M:YARN", "item:@M:COVER.77"].map(|name| world.state(name).clone());
    for rules in RuleSet::ALL {
        let mut world = run(World::with_parties(&["M", "C", "B"]), planned_for_partner());
        world
            .submit("", "M", "supply-chain.serial-made", serial_body("77", "COVERS"))
            .unwrap();
        for (kind, body) in &records {
            let mut before = states(&world);
            let restores = match (*kind, &mut before[0]) {
                ("departed", State::Shipment(shipment)) => {
                    // As after a correction, the state has kept neither the place nor the time of the custody statement.
                    (shipment.place, shipment.last) = (None, shipment.events.last().map(|event| event.time));
                    json!({})
                }
                ("arrived", _) => json!({"place": place("CNXIA")}),
                ("delivered", _) => json!({"party": partner()}),
                _ => json!({}),
            };
            world.alliance.rules = rules;
            world = run(world, vec![labelled_step("wrong", "M", kind, body.clone(), "")]);
            world.alliance.rules = rules.max(RuleSet::Three);
            world = run(
                world,
                vec![step(
                    "M",
                    "voided",
                    json!({"record": "#wrong", "restores": restores}),
                    "",
                )],
            );
            assert_eq!(states(&world), before, "{kind}");
            world = run(world, vec![labelled_step("kept", "M", kind, body.clone(), "")]);
        }
    }
}

#[test]
fn cancelled_shipment_leaves_its_order() {
    let world = run(World::with_parties(&["M", "C", "B"]), trade::agreed_steps());
    let before = world.state(trade::ORDER).clone();
    let world = run(world, trade::plan_and_pack());
    let world = run(world, vec![void("M", "packed", ""), void("M", "planned", "")]);
    assert_eq!(*world.state(trade::ORDER), before);
}

#[test]
fn shared_ledger_gives_received_goods_back_as_they_were_taken_and_only_once() {
    let agreed =
        |who, body: Value, other: &str, rule| step(who, "voided", with_field(body, "agreed", json!([other])), rule);
    let acceptance = |packages| json!({"record": "#taken", "restores": {"party": {"party": "@M"}, "time": day(10)["time"], "packages": packages}});
    let onward = with_field(
        with_field(plan_body("T"), "consignor", json!({"party": "@B"})),
        "consignee",
        json!({"party": "@C"}),
    );
    let resold = packing_body(with_field(yarn_contents(4), "0.received_in", json!(SHIPMENT)));
    let mut steps = packed_shipment();
    steps.extend([
        labelled_step("offer", "M", "handover-offered", offer_body("@B", 10), ""),
        labelled_step("taken", "B", "handover-accepted", acceptance_body("offer", 10, 1), ""),
        step("B", "voided", acceptance(2), "shared.void-differs"),
        step("B", "voided", acceptance(1), "shared.void-consent"),
        agreed("B", acceptance(1), "M", ""),
        void("M", "offer", ""),
        step("M", "departed", movement_body("CNXIA", 11), ""),
        step("M", "arrived", movement_body("DEDUI", 20), ""),
        labelled_step("delivered", "M", "delivered", delivery_body("DEDUI", 20, 1), ""),
        step("B", "shipment-planned", onward, ""),
        labelled_step(
            "resold",
            "B",
            "packed",
            with_field(resold, "shipment", json!("shipment:@B:T")),
            "",
        ),
        Step(
            "",
            "M",
            "alliance.member-voted",
            json!({"party": "@B", "standing": "admitted", "reason": "known"}),
            "",
        ),
    ]);
    let mut world = run(World::with_parties(&["M", "C", "B"]), steps);
    world.alliance.profile = ledger::Profile::Alliance;
    let steps = vec![
        void("B", "resold", ""),
        agreed("M", json!({"record": "#delivered"}), "B", ""),
        void("M", "packed", "logistics.void-received"),
    ];
    let world = run(world, steps);
    assert_eq!(
        world.state(SHIPMENT).amount_held(&world.subject("lot:@M:YARN")),
        Some(10_000_000)
    );
}

#[test]
fn void_of_a_resolution_leaves_a_slot_for_the_consignee() {
    let delay = json!({"shipment": SHIPMENT, "code": "delay", "packages": [], "place": place("CNXIA"), "at": day(10),
        "note": "n"});
    let raise = |who| labelled_step("raised", who, "exception-raised", delay.clone(), "");
    let resolution = json!({"shipment": SHIPMENT, "exception": "#raised", "note": "n"});
    let mut steps = packed_shipment();
    steps.extend([
        raise("M"),
        labelled_step("resolved", "M", "exception-resolved", resolution, ""),
    ]);
    steps.extend((0..9).map(|_| raise("M")));
    steps.extend([void("M", "resolved", "logistics.exceptions-full"), raise("B")]);
    run(World::with_parties(&["M", "C", "B"]), steps);
}

#[test]
fn void_of_a_delivery_empties_its_stock() {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(18));
    steps.extend(trade::delivery_steps(18));
    let mut world = run(World::with_parties(&["M", "C", "B"]), steps);
    let consignee = crate::testing::party("B");
    let stock = crate::shared::stock::stock_subject(&consignee, &world.subject(trade::SHIPMENT)).unwrap();
    let given_back = world.expand(&json!({"form": "stock.1", "links": [], "taken": [["lot:@M:COVERS", 0]]}));
    let state = State::parse(&ledger::canonical::to_bytes(&given_back).unwrap()).unwrap();
    let entry = crate::Entry {
        state: state.into(),
        count: 2,
        turn: 0,
        changed: 0,
    };
    world.entries.insert(stock.clone(), entry);
    let body = json!({"record": "#delivered", "agreed": ["M"]});
    let world = run(world, vec![step("B", "voided", body, "")]);
    assert_eq!(json!(world.state(stock.as_str()))["taken"], json!([]));
}
