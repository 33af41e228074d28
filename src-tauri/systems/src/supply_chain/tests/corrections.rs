//! Tests counts, scrap and voids of goods.

use super::{
    correction_body, inspection_body, lot_body, processing_body, recall_body, scenario, serial_body, with_field,
};
use crate::RuleSet;
use crate::testing::{Scenario, Step, World, amount, day, run_scenario_in, trade};
use serde_json::{Value, json};

fn step(label: &'static str, name: &str, body: Value, rule: &'static str) -> Step {
    Step(label, "M", format!("supply-chain.{name}").leak(), body, rule)
}

fn void(label: &str, rule: &'static str) -> Step {
    step("", "voided", json!({ "record": format!("#{label}") }), rule)
}

fn adjustment(lot: &str, reason: &str, on_hand: i64, change: i64) -> Value {
    json!({"lot": format!("lot:@M:{lot}"), "reason": reason, "on_hand": amount(on_hand, "H87"),
        "change": amount(change, "H87"), "at": day(25)})
}

fn sewing(input: &str, quantity: Value) -> Value {
    let outputs = json!([{"number": "SEWN", "product": "product:@M:COVER", "quantity": amount(10, "H87")}]);
    processing_body(
        json!([{"lot": format!("lot:@M:{input}"), "quantity": quantity}]),
        outputs,
    )
}

fn is(lot: &str, at: &str, value: Value) -> Step {
    Step(
        "",
        "",
        "is",
        json!({"of": format!("lot:@M:{lot}"), "at": at, "is": value}),
        "",
    )
}

pub(super) fn count_scenario() -> Scenario {
    let count =
        |label, on_hand, change, rule| step(label, "adjusted", adjustment("SEWN", "count", on_hand, change), rule);
    let surplus = |lot: &str| {
        with_field(
            adjustment("SEWN", "count", 10, 0),
            "surplus",
            json!(format!("lot:@M:{lot}")),
        )
    };
    let steps = vec![
        step("sewn", "processed", sewing("YARN", amount(10, "KGM")), ""),
        step(
            "",
            "corrected",
            with_field(
                correction_body("lot:@M:SEWN", "sewn", "incorrect-entry"),
                "maker",
                json!({"party": "@C"}),
            ),
            "supply-chain.correct-source",
        ),
        count("short", 10, -3, ""),
        count("", 10, -3, "supply-chain.count-stale"),
        count("", 7, -8, "supply-chain.left"),
        count("", 7, 4, "supply-chain.surplus"),
        void("sewn", "supply-chain.correct-used"),
        count("", 7, 3, ""),
        void("short", "supply-chain.surplus"),
        step("", "adjusted", surplus("YARN"), "supply-chain.surplus"),
        step("", "adjusted", surplus("COVERS"), ""),
        is("COVERS", "/links/0", json!("lot:@M:SEWN")),
        step("", "adjusted", adjustment("COVERS", "count", 50, 5), ""),
        step("", "adjusted", adjustment("COVERS", "scrap", 55, -5), ""),
        is("COVERS", "/made", json!(50_000_000)),
        step(
            "",
            "corrected",
            correction_body("lot:@M:COVERS", "covers", "did-not-occur"),
            "supply-chain.correct-used",
        ),
    ];
    scenario("a count is booked once and adds nothing to what was processed", steps)
}

/// The rule that keeps a number from shedding its inputs holds only on a shared ledger.
pub(crate) fn made_again_in_an_alliance() -> World {
    let steps = vec![
        step("sewn", "processed", sewing("YARN", amount(10, "KGM")), ""),
        step("recall", "recalled", recall_body(&["lot:@M:SEWN"]), ""),
        void("sewn", ""),
        step(
            "",
            "lot-made",
            lot_body("SEWN", "COVER", amount(10, "H87")),
            "supply-chain.sources-kept",
        ),
        step(
            "",
            "processed",
            sewing("COVERS", amount(10, "H87")),
            "supply-chain.sources-kept",
        ),
        step("again", "processed", sewing("YARN", amount(8, "KGM")), ""),
        is("SEWN", "/standing/recalls/0/record", json!("#recall")),
        is("YARN", "/left", json!(92_000_000)),
        void("again", ""),
        step(
            "",
            "recall-ended",
            json!({"recall": "#recall", "about": ["lot:@M:SEWN"], "reason": "Never made"}),
            "",
        ),
    ];
    run_scenario_in(
        World::with_validators(&[("M", 1)]),
        scenario("a number keeps its recalls", steps),
    )
}

#[test]
fn voids_restore_the_lot_also_for_records_of_earlier_rule_sets() {
    let series =
        json!({"lot": "lot:@M:COVERS", "series": {"count": 5, "range": {"prefix": "A", "first": 1, "digits": 3}}});
    let mut world = run_scenario_in(World::with_rule_set(RuleSet::One), scenario("goods", Vec::new()));
    let before = world.state("lot:@M:COVERS").clone();
    for (rules, name, body) in [
        (RuleSet::One, "processed", sewing("COVERS", amount(10, "H87"))),
        (RuleSet::One, "serial-made", serial_body("1", "COVERS")),
        (RuleSet::Three, "serial-made", serial_body("1", "COVERS")),
        (RuleSet::One, "inspected", inspection_body("lot:@M:COVERS")),
        (RuleSet::Two, "series-made", series),
        (RuleSet::Three, "adjusted", adjustment("COVERS", "scrap", 50, -12)),
        (RuleSet::Three, "adjusted", adjustment("COVERS", "count", 50, 12)),
    ] {
        world.alliance.rules = rules;
        world = run_scenario_in(world, Scenario(name, vec![step("wrong", name, body, "")]));
        world.alliance.rules = RuleSet::Three;
        world = run_scenario_in(world, Scenario(name, vec![void("wrong", "")]));
        assert_eq!(*world.state("lot:@M:COVERS"), before, "{name}");
    }
}

#[test]
fn origins_and_counts_need_rule_set_3() {
    for (rules, rule) in [(RuleSet::Two, "shared.rule-set"), (RuleSet::Three, "")] {
        let body = correction_body("lot:@M:COVERS", "covers", "incorrect-entry");
        let steps = vec![
            step("", "corrected", with_field(body.clone(), "origin", json!("VN")), rule),
            step(
                "",
                "corrected",
                with_field(body, "maker", json!({"partner": "partner:@M:Y"})),
                rule,
            ),
            step("", "adjusted", adjustment("COVERS", "count", 50, -1), rule),
            is("COVERS", "/origin", json!(if rule.is_empty() { "VN" } else { "CN" })),
        ];
        run_scenario_in(World::with_rule_set(rules), scenario("the gate", steps));
    }
}

#[test]
fn received_goods_are_written_off_by_their_consignee_and_never_grow() {
    let count = |label, who, on_hand, change, rule| {
        let body = with_field(
            adjustment("COVERS", "count", on_hand, change),
            "received_in",
            json!(trade::SHIPMENT),
        );
        Step(label, who, "supply-chain.adjusted", body, rule)
    };
    let counts = vec![
        count("", "C", 20, -1, "supply-chain.not-received"),
        count("", "B", 20, 1, "supply-chain.surplus"),
        count("short", "B", 20, -2, ""),
        count("", "B", 20, -2, "supply-chain.count-stale"),
        Step("", "B", "supply-chain.voided", json!({"record": "#short"}), ""),
        count("", "B", 20, -20, ""),
        is("COVERS", "/left", json!(30_000_000)),
    ];
    let steps = [
        trade::packed_steps(),
        trade::transport_steps(18),
        trade::delivery_steps(18),
        counts,
    ];
    run_scenario_in(
        World::with_rule_set(RuleSet::Three),
        Scenario("a count", steps.into_iter().flatten().collect()),
    );
}

#[test]
fn void_of_a_withdrawn_series_subtracts_nothing() {
    let series = |label, first: u32| {
        let range = json!({"prefix": "A", "first": first, "digits": 3});
        step(
            label,
            "series-made",
            json!({"lot": "lot:@M:COVERS", "series": {"count": 1, "range": range}}),
            "",
        )
    };
    let mut steps = vec![series("oldest", 0)];
    steps.extend((1..10).map(|first| series("newest", first)));
    steps.extend([
        step(
            "",
            "corrected",
            correction_body("lot:@M:COVERS", "newest", "did-not-occur"),
            "",
        ),
        void("newest", ""),
        is("COVERS", "/series/serials", json!(9)),
        void("oldest", ""),
        is("COVERS", "/series/serials", json!(8)),
    ]);
    run_scenario_in(World::with_rule_set(RuleSet::Three), scenario("ten series", steps));
}

pub(super) fn confirmed_maker_scenario() -> Scenario {
    let made = with_field(lot_body("L", "YARN", amount(5, "KGM")), "maker", json!({"party": "@C"}));
    let name = |maker: &str, rule| {
        let body = correction_body("lot:@M:L", "made", "incorrect-entry");
        step(
            "",
            "corrected",
            with_field(body, "maker", json!({"party": maker})),
            rule,
        )
    };
    let confirm = |who| {
        Step(
            "",
            who,
            "supply-chain.confirmed",
            json!({"about": "lot:@M:L", "record": "#made"}),
            "",
        )
    };
    let void_with = |firm: &str, rule| step("", "voided", json!({"record": "#made", "agreed": [firm]}), rule);
    let steps = vec![
        step("made", "lot-made", made.clone(), ""),
        confirm("C"),
        name("@M", "supply-chain.maker-confirmed"),
        void_with("C", ""),
        step("made", "lot-made", made, ""),
        name("@M", ""),
        name("@B", ""),
        confirm("B"),
        // It can be asked again, as about another origin.
        name("@B", ""),
        name("@M", "supply-chain.maker-confirmed"),
        void_with("C", "shared.void-consent"),
        void_with("B", ""),
    ];
    scenario("a maker that has confirmed leaves a lot only with its consent", steps)
}

#[test]
fn lot_is_not_made_again_from_its_surplus() {
    let count = with_field(adjustment("SEWN", "count", 10, 0), "surplus", json!("lot:@M:COVERS"));
    let steps = vec![
        step("sewn", "processed", sewing("YARN", amount(10, "KGM")), ""),
        step("", "adjusted", count, ""),
        void("sewn", ""),
        step(
            "",
            "processed",
            sewing("COVERS", amount(10, "H87")),
            "supply-chain.own-input",
        ),
    ];
    run_scenario_in(World::with_rule_set(RuleSet::Three), scenario("a cycle", steps));
}
