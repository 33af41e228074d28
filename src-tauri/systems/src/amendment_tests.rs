//! Tests amendments of products, partners and shipments, cargo without lots, and their gating by rule set.

use crate::logistics::state::Stage;
use crate::shared::amendment::Lifecycle;
use crate::supply_chain::tests::{goods_setup, product_body, with_field};
use crate::testing::{Scenario, Step, World, amount, day, place, profile, run_scenario_in};
use crate::{RuleSet, State};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const SHIPMENT: &str = "shipment:@M:S";
const AMEND_PRODUCT: &str = "supply-chain.product-amended";
const AMEND_SHIPMENT: &str = "logistics.shipment-amended";

fn amendment_body(revision: u32, details: Value) -> Value {
    json!({"revision": revision, "details": details, "lifecycle": "active", "former_codes": []})
}

fn with_lifecycle(lifecycle: &str, amendment: Value) -> Value {
    with_field(amendment, "lifecycle", json!(lifecycle))
}

fn shipment_plan() -> Value {
    json!({"number": "S", "consignor": {"party": "@M"}, "consignee": {"party": "@B"},
        "legs": [{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}]})
}

fn plan_with_cargo(packages: u32) -> Value {
    with_field(
        shipment_plan(),
        "cargo",
        json!({"description": "Lamps", "packages": packages}),
    )
}

fn movement_body(locode: &str, at: u32) -> Value {
    json!({"shipment": SHIPMENT, "place": place(locode), "at": day(at), "mode": "rail"})
}

fn step(kind: &'static str, body: Value, rule: &'static str) -> Step {
    Step("", "M", kind, body, rule)
}

fn run_scenario(rules: RuleSet, steps: Vec<Step>) -> World {
    let mut world = World::with_parties(&["M", "C", "B"]);
    world.alliance.rules = rules;
    run_scenario_in(world, Scenario("amendments", steps))
}

fn claim_count(world: &World, code: &str) -> usize {
    match world.state(code) {
        State::Code(code) => code.claims.len(),
        other => panic!("{other:?}"),
    }
}

fn amended_product_world() -> World {
    let first = with_field(product_body("P", "H87"), "gtin", json!("09521000000018"));
    let second = with_field(
        with_field(first.clone(), "gtin", json!("09521000000025")),
        "hs",
        json!("940521"),
    );
    let second = with_field(second, "name", json!({"en": "Desk lamp"}));
    let corrected = with_field(
        amendment_body(1, second.clone()),
        "former_codes",
        json!(["gs1:01/09521000000018"]),
    );
    let tariff = |digits: &str| amendment_body(2, with_field(second.clone(), "tariff", json!(digits)));
    let steps = vec![
        step(
            AMEND_PRODUCT,
            amendment_body(1, first.clone()),
            "shared.no-such-subject",
        ),
        step("supply-chain.product-defined", first, ""),
        Step("", "B", AMEND_PRODUCT, corrected.clone(), "shared.no-such-subject"),
        step(AMEND_PRODUCT, corrected.clone(), ""),
        step(AMEND_PRODUCT, corrected, "shared.stale"),
        step(AMEND_PRODUCT, tariff("6302210010"), "supply-chain.tariff"),
        step(
            AMEND_PRODUCT,
            with_lifecycle("cancelled", tariff("9405210090")),
            "shared.body",
        ),
        step(AMEND_PRODUCT, with_lifecycle("archived", tariff("9405210090")), ""),
    ];
    run_scenario(RuleSet::Two, steps)
}

#[test]
fn only_owner_amends_product_in_revision_order() {
    let world = amended_product_world();
    let State::Product(state) = world.state("product:@M:P") else {
        panic!()
    };
    assert_eq!(
        (state.name.en.as_deref(), state.hs.as_deref()),
        (Some("Desk lamp"), Some("940521"))
    );
    assert_eq!(state.version.unwrap().lifecycle, Lifecycle::Archived);
    assert_eq!(state.links, [world.subject("gs1:01/09521000000025")]);
    let codes = ["gs1:01/09521000000018", "gs1:01/09521000000025"];
    assert_eq!(codes.map(|code| claim_count(&world, code)), [0, 1]);
}

#[test]
fn amendment_preserves_recall_and_party_link() {
    let partner = |name: &str| json!({"number": "Z", "profile": profile(name)});
    let recall = json!({"about": ["product:@M:P"], "hazard": "serious", "reason": {"en": "Fire"}, "instruction": {"en": "Return it"}});
    let steps = vec![
        step("supply-chain.product-defined", product_body("P", "H87"), ""),
        step("supply-chain.recalled", recall, ""),
        step(AMEND_PRODUCT, amendment_body(1, product_body("P", "SET")), ""),
        step("parties.partner-named", partner("Typo"), ""),
        step(
            "parties.partner-linked",
            json!({"partner": "partner:@M:Z", "party": "@B"}),
            "",
        ),
        step("parties.partner-amended", amendment_body(1, partner("Right")), ""),
    ];
    let world = run_scenario(RuleSet::Two, steps);
    assert!(world.state("product:@M:P").product().unwrap().recalled);
    let State::Partner(state) = world.state("partner:@M:Z") else {
        panic!()
    };
    assert_eq!(
        (state.name.en.as_deref(), state.linked.is_some()),
        (Some("Right"), true)
    );
}

fn forwarded_cargo_world() -> World {
    let delivered = json!({"shipment": SHIPMENT, "place": place("DEDUI"), "at": day(21), "packages": 38});
    let eta = |revision| {
        amendment_body(
            revision,
            with_field(plan_with_cargo(38), "eta", json!("2026-01-20T00:00:00.000Z")),
        )
    };
    let other_consignee = amendment_body(4, with_field(plan_with_cargo(38), "consignee", json!({"party": "@C"})));
    let steps = vec![
        step("logistics.shipment-planned", plan_with_cargo(40), ""),
        step(
            AMEND_SHIPMENT,
            with_lifecycle("cancelled", amendment_body(1, plan_with_cargo(40))),
            "",
        ),
        step("logistics.departed", movement_body("CNXIA", 10), "logistics.stage"),
        step(AMEND_SHIPMENT, amendment_body(2, plan_with_cargo(40)), ""),
        step("logistics.departed", movement_body("CNXIA", 10), ""),
        step(AMEND_SHIPMENT, with_lifecycle("cancelled", eta(3)), "logistics.cancel"),
        step(
            AMEND_SHIPMENT,
            amendment_body(3, shipment_plan()),
            "shared.amendment-fixed",
        ),
        step(AMEND_SHIPMENT, eta(3), ""),
        step("logistics.arrived", movement_body("DEDUI", 20), ""),
        step("logistics.delivered", delivered, ""),
        step(AMEND_SHIPMENT, other_consignee, "shared.amendment-fixed"),
    ];
    run_scenario(RuleSet::Two, steps)
}

#[test]
fn cargo_without_lots_departs_and_eta_change_raises_no_exception() {
    let world = forwarded_cargo_world();
    let State::Shipment(state) = world.state(SHIPMENT) else {
        panic!()
    };
    assert_eq!(
        (state.stage, state.packages, state.exceptions.len()),
        (Stage::Delivered, 38, 0)
    );
    assert_eq!(state.expected.unwrap().to_string(), "2026-01-20T00:00:00.000Z");
}

#[test]
fn packed_shipment_keeps_packages_and_cannot_be_cancelled() {
    let contents = json!([{"subject": "lot:@M:YARN", "quantity": amount(10, "KGM")}]);
    let packed = json!({"shipment": SHIPMENT, "packages": [{"mark": "1", "kind": "CT", "contents": contents}],
        "place": place("CNXIA"), "at": day(10)});
    let mut steps = goods_setup();
    steps.extend([
        step("logistics.shipment-planned", shipment_plan(), ""),
        step("logistics.packed", packed, ""),
        step(
            AMEND_SHIPMENT,
            with_lifecycle("cancelled", amendment_body(1, shipment_plan())),
            "logistics.cancel",
        ),
        step(
            AMEND_SHIPMENT,
            amendment_body(1, with_field(shipment_plan(), "container", json!("TSTU1000019"))),
            "",
        ),
    ]);
    let world = run_scenario(RuleSet::Two, steps);
    let State::Shipment(state) = world.state(SHIPMENT) else {
        panic!()
    };
    assert_eq!((state.stage, state.packages), (Stage::Packed, 1));
    assert_eq!(claim_count(&world, "container:TSTU1000019"), 1);
}

fn rule_set_1_world() -> World {
    let national = with_field(
        with_field(product_body("Q", "H87"), "hs", json!("940521")),
        "tariff",
        json!("94052100"),
    );
    let mandate = json!({"key": "@C", "label": "Clerk", "holder": "clerk", "kinds": [AMEND_SHIPMENT]});
    let mut steps = vec![
        step("supply-chain.product-defined", product_body("P", "H87"), ""),
        step(
            AMEND_PRODUCT,
            amendment_body(1, product_body("P", "SET")),
            "shared.rule-set",
        ),
        step("supply-chain.product-defined", national, "shared.rule-set"),
        step("parties.mandate-granted", mandate, "parties.kinds-pattern"),
        step("logistics.shipment-planned", plan_with_cargo(1), "shared.rule-set"),
    ];
    let texts = ["bill_of_lading", "reference", "carrier", "conveyance"].map(|name| (name, json!("X")));
    let others = [
        ("eta", json!("2026-01-20T00:00:00.000Z")),
        ("more_containers", json!(["TSTU1000019"])),
    ];
    for (name, value) in texts.into_iter().chain(others) {
        steps.push(step(
            "logistics.shipment-planned",
            with_field(shipment_plan(), name, value),
            "shared.rule-set",
        ));
    }
    steps.push(step("logistics.shipment-planned", shipment_plan(), ""));
    run_scenario(RuleSet::One, steps)
}

#[test]
fn rule_set_1_rejects_amendments_and_new_fields() {
    let world = rule_set_1_world();
    for subject in [SHIPMENT, "product:@M:P"] {
        let state: Value = serde_json::from_slice(&world.state(subject).to_canonical()).unwrap();
        assert_eq!((state.get("version"), state.get("cargo")), (None, None));
    }
}

#[test]
fn only_partners_may_omit_country_from_rule_set_2() {
    let profile =
        |country: &str| json!({"name": {"en": "Mill"}, "country": country, "identifiers": [], "roles": ["buyer"]});
    let partner = |country: &str| json!({"number": "N", "profile": profile(country)});
    for (rules, rule) in [(RuleSet::One, "shared.country"), (RuleSet::Two, "")] {
        let steps = vec![
            step("parties.partner-named", partner("XX"), "shared.country"),
            step("parties.partner-named", partner(""), rule),
            step("parties.updated", json!({"profile": profile("")}), "shared.country"),
        ];
        run_scenario(rules, steps);
    }
}

#[test]
fn rejects_null_for_fields_added_in_rule_set_2() {
    let world = World::with_parties(&["M", "B"]);
    let planned = world.payload("logistics.shipment-planned", &shipment_plan()).unwrap();
    let defined = world
        .payload("supply-chain.product-defined", &product_body("P", "H87"))
        .unwrap();
    let members = "more_containers bill_of_lading reference carrier conveyance eta cargo".split(' ');
    for (payload, name) in members.map(|name| (&planned, name)).chain([(&defined, "tariff")]) {
        let mut body = payload.body();
        body[name] = Value::Null;
        let refused = crate::Payload::parse(&payload.kind(), &body.to_string()).unwrap_err();
        assert_eq!(refused.rule, "shared.body", "{name}");
    }
}

/// The rule codes that these scenarios trigger.
pub(crate) fn triggered_rules() -> BTreeSet<&'static str> {
    let worlds = [amended_product_world(), forwarded_cargo_world(), rule_set_1_world()];
    worlds.into_iter().flat_map(|world| world.rules_seen).collect()
}
