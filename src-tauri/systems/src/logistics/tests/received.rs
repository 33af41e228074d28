//! Tests the consignee's receipt of a shipment that nobody has reported as delivered.

use super::*;
use crate::RuleSet;
use crate::shared::reservation::tests::submit_whole;
use crate::testing::{World, run_scenario_in, trade};

fn run(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("receipts", steps))
}

/// Runs the steps and turns the ledger into that of an alliance with the members M and B.
fn alliance_after(mut steps: Vec<Step>) -> World {
    let admitted = json!({"party": "@B", "standing": "admitted", "reason": "known"});
    steps.push(Step("", "M", "alliance.member-voted", admitted, ""));
    steps.push(plan_onward());
    let mut world = run(World::with_parties(&["M", "C", "B"]), steps);
    world.alliance.profile = ledger::Profile::Alliance;
    world.takes_from_stock = true;
    world
}

fn receive(who: &'static str, rule: &'static str) -> Step {
    labelled_step("received", who, "received", json!({"shipment": SHIPMENT}), rule)
}

fn depart() -> Step {
    labelled_step("departed", "M", "departed", movement_body("CNXIA", 11), "")
}

fn plan_onward() -> Step {
    let plan = with_field(plan_body("ON"), "consignor", json!({"party": "@B"}));
    step(
        "B",
        "shipment-planned",
        with_field(plan, "consignee", json!({"party": "@M"})),
        "",
    )
}

fn onward_packing(contents: Value) -> Value {
    let packing = packing_body(with_field(contents, "0.received_in", json!(SHIPMENT)));
    with_field(packing, "shipment", json!("shipment:@B:ON"))
}

fn send_back(kilos: i64, rule: &'static str) -> Step {
    labelled_step("back", "B", "packed", onward_packing(yarn_contents(kilos)), rule)
}

fn adjust(reason: &str, on_hand: i64, rule: &'static str) -> Step {
    let body = json!({"lot": "lot:@M:YARN", "received_in": SHIPMENT, "reason": reason,
        "on_hand": amount(on_hand, "KGM"), "change": amount(-1, "KGM"), "at": day(25)});
    Step("", "B", "supply-chain.adjusted", body, rule)
}

fn seller_voids(label: &str, rule: &'static str) -> Step {
    step(
        "M",
        "voided",
        json!({"record": format!("#{label}"), "agreed": ["B"]}),
        rule,
    )
}

fn buyer_voids(label: &str, rule: &'static str) -> Step {
    step("B", "voided", json!({"record": format!("#{label}")}), rule)
}

fn amend(details: Value, lifecycle: &str, rule: &'static str) -> Step {
    let body = json!({"details": details, "revision": 1, "lifecycle": lifecycle, "former_codes": []});
    step("M", "shipment-amended", body, rule)
}

pub(super) fn use_before_delivery() -> Scenario {
    let processing = json!({"inputs": [{"lot": "lot:@M:YARN", "quantity": amount(2, "KGM"), "received_in": SHIPMENT}],
        "outputs": [{"number": "DYED", "product": "product:@M:YARN", "quantity": amount(2, "KGM")}],
        "place": place("DEDUI"), "at": day(27)});
    let steps = vec![
        plan_onward(),
        receive("B", "logistics.not-sent"),
        depart(),
        send_back(1, "logistics.not-received"),
        adjust("scrap", 10, "supply-chain.not-received"),
        receive("M", "logistics.not-consignee"),
        receive("C", "logistics.not-consignee"),
        receive("B", ""),
        receive("B", "logistics.received-again"),
        seller_voids("packed", "logistics.with-consignee"),
        adjust("count", 10, ""),
        adjust("scrap", 9, ""),
        Step("", "B", "supply-chain.processed", processing, ""),
        send_back(7, "logistics.left"),
        send_back(6, ""),
    ];
    scenario(
        "the consignee uses goods before their delivery",
        packed_shipment(),
        steps,
    )
}

#[test]
fn receipt_and_its_void_and_mandate_need_rule_set_4() {
    let mut world = run(World::with_parties(&["M", "C", "B"]), packed_shipment());
    world = run(world, vec![depart(), plan_onward()]);
    let mandate = |rule| {
        let body = json!({"key": "@K", "label": "Gate", "holder": "clerk", "kinds": ["logistics.received"]});
        Step("", "B", "parties.mandate-granted", body, rule)
    };
    let void =
        json!({"record": "#packed", "original": {"kind": "logistics.received.1", "body": {"shipment": SHIPMENT}}});
    for rules in [RuleSet::One, RuleSet::Two, RuleSet::Three] {
        world.alliance.rules = rules;
        let steps = vec![
            receive("B", "shared.rule-set"),
            step("B", "voided", void.clone(), "shared.rule-set"),
            mandate("parties.kinds-pattern"),
            send_back(1, "logistics.not-received"),
        ];
        world = run(world, steps);
    }
    world.alliance.rules = RuleSet::Four;
    run(world, vec![receive("B", ""), mandate(""), send_back(1, "")]);
}

#[test]
fn receipt_writes_only_its_shipment_and_allows_no_count_on_the_order() {
    let mut steps = trade::packed_steps();
    steps.push(trade::movement_step("", "logistics.departed", "CNXIA", 10));
    steps.push(crate::customs::tests::filing_step("filed", "M", "F1", ""));
    steps.push(crate::customs::tests::decision_step("", "hold", 12, ""));
    let world = run(World::with_parties(&["M", "C", "B"]), steps);
    let shipment = world.subject(trade::SHIPMENT);
    let before = world.entries[&shipment].clone();
    assert!(json!(*before.state)["held"][0].is_string());

    let count = json!({"order": trade::ORDER, "shipment": trade::SHIPMENT, "at": day(18),
        "lines": [{"product": "product:@M:COVER", "received": amount(20, "H87")}]});
    let steps = vec![
        step("B", "received", json!({"shipment": trade::SHIPMENT}), ""),
        Step("", "B", "marketplace.received", count, "marketplace.not-delivered"),
    ];
    let world = run(world, steps);
    let after = &world.entries[&shipment];
    assert_eq!(
        json!(*after.state),
        with_field(json!(*before.state), "received", json!(true))
    );
    assert_eq!(after.turn, before.turn);
    assert_eq!(world.history.last().unwrap().0.subjects(), [shipment]);
}

#[test]
fn receipt_is_voided_only_while_its_goods_are_unused() {
    let world = run(alliance_after(packed_shipment()), vec![depart()]);
    let before = world.state(SHIPMENT).clone();
    let steps = vec![
        receive("B", ""),
        send_back(4, ""),
        buyer_voids("received", "logistics.void-used"),
        buyer_voids("back", ""),
        buyer_voids("received", ""),
        send_back(4, "logistics.not-received"),
    ];
    let world = run(world, steps);
    assert_eq!(*world.state(SHIPMENT), before);
    let steps = vec![
        seller_voids("packed", ""),
        step("M", "packed", packing_body(yarn_contents(9)), ""),
        receive("B", ""),
        send_back(10, "logistics.left"),
        send_back(9, ""),
    ];
    run(world, steps);
}

#[test]
fn delivery_and_receipt_give_the_goods_once_and_either_is_enough() {
    let deliver = || labelled_step("delivered", "M", "delivered", delivery_body("DEDUI", 20, 1), "");
    let steps = vec![
        depart(),
        receive("B", ""),
        send_back(4, ""),
        step("M", "arrived", movement_body("DEDUI", 20), ""),
        deliver(),
        send_back(7, "logistics.left"),
        seller_voids("delivered", ""),
        send_back(1, ""),
        deliver(),
        buyer_voids("received", ""),
        send_back(1, ""),
        receive("B", ""),
        send_back(5, "logistics.left"),
        buyer_voids("received", ""),
        seller_voids("delivered", ""),
        send_back(1, "logistics.not-received"),
        seller_voids("packed", "logistics.void-received"),
    ];
    run(alliance_after(packed_shipment()), steps);
}

#[test]
fn seller_cannot_repack_redirect_or_cancel_after_the_receipt() {
    let plan = with_field(plan_body("S"), "cargo", json!({"description": "Yarn", "packages": 3}));
    let mut steps = goods_setup();
    steps.extend([
        labelled_step("plan", "M", "shipment-planned", plan.clone(), ""),
        depart(),
        receive("B", ""),
        seller_voids("departed", ""),
        step(
            "M",
            "packed",
            packing_body(yarn_contents(1)),
            "logistics.with-consignee",
        ),
        amend(
            with_field(plan.clone(), "consignee", json!({"party": "@C"})),
            "active",
            "shared.amendment-fixed",
        ),
        amend(plan.clone(), "cancelled", "logistics.cancel"),
        seller_voids("plan", "logistics.with-consignee"),
        buyer_voids("received", ""),
        amend(plan, "cancelled", ""),
        receive("B", "logistics.not-sent"),
    ]);
    run(World::with_parties(&["M", "C", "B"]), steps);
}

#[test]
fn item_that_a_carrier_took_over_is_received_and_packed_once() {
    let item = json!([{"subject": "item:@M:COVER.77", "quantity": amount(1, "H87")}]);
    let mut steps = planned_shipment();
    steps.extend([
        Step("", "M", "supply-chain.serial-made", serial_body("77", "COVERS"), ""),
        step("M", "packed", packing_body(item.clone()), ""),
        labelled_step("offer", "M", "handover-offered", offer_body("@C", 10), ""),
        step("C", "handover-accepted", acceptance_body("offer", 10, 1), ""),
    ]);
    let pack = |rule| step("B", "packed", onward_packing(item.clone()), rule);
    run(
        alliance_after(steps),
        vec![receive("B", ""), pack(""), pack("logistics.item-packed")],
    );
}

#[test]
fn reserved_goods_do_not_return_to_the_seller_after_a_void_receipt() {
    let mut steps = planned_shipment();
    let mut packages = Vec::new();
    for number in 0..70 {
        let made = lot_body(&format!("L{number}"), "YARN", amount(10, "KGM"));
        steps.push(Step("", "M", "supply-chain.lot-made", made, ""));
        let contents = json!([{"subject": format!("lot:@M:L{number}"), "quantity": amount(10, "KGM")}]);
        packages.push(json!({"mark": number.to_string(), "kind": "CT", "contents": contents}));
    }
    let whole = |body: Value| json!({"kind": "logistics.packed.1", "body": body});
    let packing = whole(with_field(packing_body(json!([])), "packages", json!(packages)));
    let resale = whole(onward_packing(packages[0]["contents"].clone()));
    let mut world = alliance_after(steps);
    submit_whole(&mut world, "M", &packing).unwrap();
    let void = json!({"record": world.history.last().unwrap().0.id(), "agreed": ["B"]});
    world = run(world, vec![depart(), receive("B", "")]);
    submit_whole(&mut world, "B", &resale).unwrap();
    let steps = vec![
        buyer_voids("received", ""),
        step("M", "voided", void, "logistics.void-received"),
        receive("B", ""),
    ];
    world = run(world, steps);
    assert_eq!(
        submit_whole(&mut world, "B", &resale).unwrap_err().rule,
        "logistics.left"
    );
}
