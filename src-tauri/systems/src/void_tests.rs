//! Tests the rules of every void, consents, and that no void returns too much stock or hides a recall.

use crate::RuleSet;
use crate::testing::trade::{self, SHIPMENT};
use crate::testing::voids::void;
use crate::testing::{Scenario, Step, World, amount, party, place, run_scenario, run_scenario_in};
use ledger::Hash;
use serde_json::{Value, json};

const LOT: &str = "lot:@M:COVERS";
const CONSENT: &str = "shared.void-consent";

fn covers_packed(count: i64) -> Step {
    Step(
        "",
        "",
        "is",
        json!({"of": LOT, "at": "/packed", "is": count * 1_000_000}),
        "",
    )
}

/// A void that states the packing of the fixture with this many covers.
fn packing_void(record: &str, count: i64) -> Value {
    let mut body = trade::plan_and_pack().remove(1).3;
    body["packages"][0]["contents"][0]["quantity"] = amount(count, "H87");
    json!({"record": record, "original": {"kind": "logistics.packed.1", "body": body}})
}

fn stock_returns_once() -> Scenario {
    let stated = |record: &str, count, rule| Step("", "M", "logistics.voided", packing_void(record, count), rule);
    let mut steps = trade::packed_steps();
    steps.extend([
        stated("#packed", 21, "shared.void-differs"),
        stated(&"a".repeat(64), 20, "shared.no-such-record"),
        void("B", "logistics", "packed", &[], "shared.void-author"),
        void("M", "customs", "packed", &[], "shared.void-kind"),
        void("M", "marketplace", "accepted", &["B"], "shared.void-kind"),
        void("M", "logistics", "packed", &[], ""),
        covers_packed(0),
        Step("again", "M", "logistics.packed", trade::plan_and_pack().remove(1).3, ""),
        void("M", "logistics", "packed", &[], "shared.void-again"),
        covers_packed(20),
    ]);
    Scenario("a void gives back what its original took, once", steps)
}

fn consent_is_specific_and_ends() -> Scenario {
    let id = |digit: &str| digit.repeat(64);
    let ask = |digit, record: &str| {
        let body =
            json!({"id": id(digit), "party": "@B", "about": SHIPMENT, "record": record, "voids": [{"record": record}]});
        Step("", "M", "parties.consent-asked", body, "")
    };
    let answer = |who, digit, agreed: bool, rule| {
        let body = json!({"request": format!("consent:@M:{}", id(digit)), "agreed": agreed});
        Step("", who, "parties.consent-answered", body, rule)
    };
    let cite = |digit, rule| {
        Step(
            "",
            "M",
            "logistics.voided",
            json!({"record": "#packed", "consents": [id(digit)]}),
            rule,
        )
    };
    let mut steps = trade::packed_steps();
    steps.extend([
        trade::movement_step("departed", "logistics.departed", "CNXIA", 10),
        void("M", "logistics", "packed", &["C"], CONSENT),
        cite("1", "shared.no-such-subject"),
        ask("1", "#departed"),
        answer("B", "1", true, ""),
        cite("1", CONSENT),
        answer("M", "1", false, ""),
        answer("B", "1", true, "shared.consent-closed"),
        ask("2", "#packed"),
        cite("2", CONSENT),
        answer("M", "2", true, "shared.consent-closed"),
        answer("C", "2", true, "shared.consent-closed"),
        answer("B", "2", true, ""),
        answer("B", "2", false, ""),
        cite("2", CONSENT),
        answer("B", "2", true, ""),
        Step("", "", "days-pass", json!(15), ""),
        cite("2", CONSENT),
        answer("B", "2", true, "shared.consent-closed"),
        void("M", "logistics", "packed", &["B"], ""),
    ]);
    Scenario("a consent is of one firm, for named records, until it ends", steps)
}

fn void_plan_stays_void() -> Scenario {
    let mut steps = trade::setup();
    for (number, revision) in [("ACTIVE", 1), ("CANCELLED", 2)] {
        let mut plan = trade::plan_and_pack().remove(0).3;
        plan.as_object_mut().unwrap().remove("orders");
        plan["number"] = json!(number);
        let amend = |revision: u32, lifecycle: &str, rule| {
            let body = json!({"revision": revision, "details": plan, "lifecycle": lifecycle, "former_codes": []});
            Step("", "M", "logistics.shipment-amended", body, rule)
        };
        steps.push(Step("planned", "M", "logistics.shipment-planned", plan.clone(), ""));
        steps.extend((revision == 2).then(|| amend(1, "cancelled", "")));
        steps.extend([
            void("M", "logistics", "planned", &[], ""),
            amend(revision, "active", "logistics.plan-void"),
        ]);
    }
    Scenario("no amendment revives a void plan", steps)
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        stock_returns_once(),
        consent_is_specific_and_ends(),
        void_plan_stays_void(),
    ]
}

#[test]
fn common_rules_have_expected_outcomes() {
    for scenario in scenarios() {
        run_scenario(scenario);
    }
}

#[test]
fn no_void_hides_a_recall() {
    let recall = json!({"about": [LOT], "hazard": "serious", "reason": {"en": "Cord"}, "instruction": {"en": "Stop"}});
    let moved = json!({"shipment": SHIPMENT, "record": "#packed", "reason": "incorrect-entry", "note": "x",
        "place": place("CNXIA")});
    let mut steps = trade::packed_steps();
    steps.extend([
        trade::movement_step("departed", "logistics.departed", "CNXIA", 10),
        Step("recall", "M", "supply-chain.recalled", recall, ""),
        void("M", "supply-chain", "recall", &["B"], "shared.void-kind"),
        void("M", "logistics", "packed", &[], CONSENT),
        // The state then looks as if the goods had never left.
        void("M", "logistics", "departed", &[], ""),
        Step("", "M", "logistics.corrected", moved, ""),
        void("M", "logistics", "packed", &[], CONSENT),
    ]);
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a recall", steps));
    let lot = world.subject(LOT);
    let made = world
        .history
        .iter()
        .find(|(record, ..)| record.subjects().contains(&lot));
    let body = json!({"record": made.unwrap().0.id()});
    assert!(world.submit("", "M", "supply-chain.voided", body).is_err());
}

#[test]
fn lot_that_is_made_again_keeps_its_recall() {
    let mut steps = trade::setup();
    let mut made = steps.iter().find(|step| step.0 == "yarn").unwrap().3.clone();
    made["number"] = json!("L");
    let recall =
        json!({"about": ["lot:@M:L"], "hazard": "serious", "reason": {"en": "Dye"}, "instruction": {"en": "Stop"}});
    steps.push(Step("made", "M", "supply-chain.lot-made", made.clone(), ""));
    steps.push(Step("recall", "M", "supply-chain.recalled", recall, ""));
    steps.push(void("M", "supply-chain", "made", &[], ""));
    steps.push(Step("", "M", "supply-chain.lot-made", made, ""));
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a replaced lot", steps));
    assert!(
        json!(world.state("lot:@M:L"))
            .to_string()
            .contains(&world.labels["recall"])
    );
}

#[test]
fn partner_that_is_linked_to_a_key_must_agree() {
    let mut steps = trade::setup();
    steps.extend(trade::plan_and_pack());
    let plan = &mut steps.iter_mut().find(|step| step.0 == "planned").unwrap().3;
    plan["consignee"] = json!({"partner": "partner:@M:Y"});
    plan.as_object_mut().unwrap().remove("orders");
    steps.extend([
        trade::movement_step("", "logistics.departed", "CNXIA", 10),
        Step(
            "",
            "M",
            "parties.partner-linked",
            json!({"partner": "partner:@M:Y", "party": "@B"}),
            "",
        ),
        Step(
            "",
            "M",
            "alliance.member-voted",
            json!({"party": "@B", "standing": "admitted", "reason": "Buyer"}),
            "",
        ),
    ]);
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a link", steps));
    world.alliance.profile = ledger::Profile::Alliance;
    let steps = vec![
        void("M", "logistics", "packed", &[], CONSENT),
        void("M", "logistics", "packed", &["B"], ""),
    ];
    run_scenario_in(world, Scenario("a linked consignee", steps));
}

#[test]
fn voids_consents_and_predecessors_need_rule_set_3() {
    for rules in RuleSet::ALL {
        let or_else = |early, late| if rules < RuleSet::Three { early } else { late };
        let mut steps = trade::packed_steps();
        steps.push(void("M", "logistics", "packed", &["B"], or_else("shared.rule-set", "")));
        steps.push(void(
            "M",
            "logistics",
            "packed",
            &[],
            or_else("shared.rule-set", "shared.void-again"),
        ));
        let world = run_scenario_in(World::with_rule_set(rules), Scenario("a void", steps));
        let payload = world
            .payload("parties.updated", &json!({"profile": crate::testing::profile("M")}))
            .unwrap();
        let after = |mut refers: Vec<Hash>| {
            refers.sort();
            let access = payload.access_set(&party("M")).unwrap();
            let record = world.sign(
                "M",
                &payload,
                &crate::AccessSet {
                    refers,
                    ..access.clone()
                },
            );
            world
                .validate(&record, &payload, &access)
                .map_or_else(|violation| violation.rule, |()| "")
        };
        let [own, foreign] = ["packed", "ordered"].map(|label| world.labels[label].parse().unwrap());
        for (refers, rule) in [
            (vec![own], ""),
            (vec![foreign], "shared.void-author"),
            (vec![Hash::of(b"unknown")], "shared.no-such-record"),
            (vec![own, foreign], "shared.subjects-differ"),
        ] {
            assert_eq!(after(refers), or_else("shared.subjects-differ", rule), "{rules:?}");
        }
    }
}

/// An order, an opening invoice and a shipment are voided and created again on a shared ledger.
pub(crate) fn created_again_in_an_alliance() -> World {
    let us = json!({"party": "@M"});
    let customer = json!({"partner": "partner:@M:Y"});
    let order = json!({"number": "E", "buyer": customer, "seller": us, "lines": trade::cover_lines(20),
        "delivery": trade::delivery_terms()});
    let invoice = json!({"number": "R", "buyer": customer, "opening": true, "due": trade::DEADLINE,
        "~": {"amount": {"amount": 100, "currency": "EUR"}}});
    let plan = json!({"number": "S", "consignor": us, "consignee": customer,
        "legs": [{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}]});
    let named = json!({"number": "OTHER", "profile": crate::testing::profile("K")});
    let mut steps = crate::supply_chain::tests::goods_setup();
    steps.push(Step("", "M", "parties.partner-named", named, ""));
    for (system, kind, side, body) in [
        ("marketplace", "marketplace.order-entered", "buyer", order),
        ("marketplace", "marketplace.invoiced", "buyer", invoice),
        ("logistics", "logistics.shipment-planned", "consignee", plan),
    ] {
        let mut for_other = body.clone();
        for_other[side] = json!({"partner": "partner:@M:OTHER"});
        steps.extend([
            Step("first", "M", kind, body.clone(), ""),
            void("M", system, "first", &[], ""),
            Step("", "M", kind, for_other, "shared.sides-kept"),
            Step("", "M", kind, body, ""),
        ]);
    }
    run_scenario_in(
        World::with_validators(&[("M", 1)]),
        Scenario("a number keeps its sides", steps),
    )
}

#[test]
fn number_that_a_carrier_has_read_is_not_used_again_in_an_alliance() {
    let plan = json!({"number": "S1", "consignor": {"party": "@M"}, "consignee": {"partner": "partner:@M:Y"},
        "legs": [{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}],
        "cargo": {"description": "Covers", "packages": 1}});
    let offer = json!({"shipment": SHIPMENT, "to": {"party": "@C"}, "place": place("CNXIA"),
        "at": crate::testing::day(10), "packages": 1});
    let ended = json!({"shipment": SHIPMENT, "offer": "#offer", "reason": "No truck"});
    for (world, rule) in [
        (World::with_parties(&["M", "C"]), ""),
        (World::with_validators(&[("M", 1), ("C", 1)]), "shared.sides-kept"),
    ] {
        let mut steps = crate::supply_chain::tests::goods_setup();
        steps.extend([
            Step("planned", "M", "logistics.shipment-planned", plan.clone(), ""),
            Step("offer", "M", "logistics.handover-offered", offer.clone(), ""),
            Step("", "M", "logistics.handover-ended", ended.clone(), ""),
            void("M", "logistics", "planned", &[], ""),
            Step("", "M", "logistics.shipment-planned", plan.clone(), rule),
        ]);
        run_scenario_in(world, Scenario("a former carrier", steps));
    }
}

#[test]
fn key_voids_only_what_it_may_sign() {
    let mut steps = trade::packed_steps();
    for (key, kind) in [("@K", "logistics.departed"), ("@R", "logistics.packed")] {
        let mandate = json!({"key": key, "label": "Clerk", "holder": "clerk", "kinds": [kind, "logistics.voided"]});
        steps.push(Step("", "M", "parties.mandate-granted", mandate, ""));
    }
    steps.push(void("M/K", "logistics", "packed", &[], "shared.mandate"));
    steps.push(void("M/R", "logistics", "packed", &[], ""));
    run_scenario(Scenario("a narrow mandate", steps));
}
