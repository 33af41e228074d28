//! Scenario tests for the supply-chain rules, and fixtures that other tests share.

pub(crate) mod corrections;

use crate::State;
use crate::testing::{Scenario, Step, World, amount, day, place, profile, run_scenario};
use serde_json::{Value, json};

/// Returns `body` with one member set; `path` is a dot-separated list of members and indices.
pub(crate) fn with_field(mut body: Value, path: &str, value: Value) -> Value {
    let pointer = format!("/{}", path.replace('.', "/"));
    if let Some(member) = body.pointer_mut(&pointer) {
        *member = value;
    } else {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        body.pointer_mut(parent).unwrap()[name] = value;
    }
    body
}

pub(crate) fn product_body(number: &str, unit: &str) -> Value {
    json!({"number": number, "name": {"en": "Cover", "zh": "被套"}, "unit": unit})
}

pub(crate) fn lot_body(number: &str, product: &str, quantity: Value) -> Value {
    json!({"number": number, "product": format!("product:@M:{product}"), "quantity": quantity, "place": place("CNXIA"), "at": day(5), "origin": "CN"})
}

pub(crate) fn serial_body(serial: &str, lot: &str) -> Value {
    json!({"serial": serial, "product": "product:@M:COVER", "gtin": "4006381333931", "lot": format!("lot:@M:{lot}"), "place": place("CNXIA"), "at": day(6)})
}

fn processing_body(inputs: Value, outputs: Value) -> Value {
    json!({"inputs": inputs, "outputs": outputs, "place": place("CNXIA"), "at": day(7)})
}

pub(crate) fn inspection_body(about: &str) -> Value {
    json!({"about": about, "outcome": "passed", "at": day(8)})
}

fn correction_body(about: &str, record: &str, reason: &str) -> Value {
    json!({"about": about, "record": format!("#{record}"), "reason": reason, "note": "typed wrongly"})
}

fn recall_body(about: &[&str]) -> Value {
    json!({"about": about, "hazard": "serious", "reason": {"en": "Cord"}, "instruction": {"en": "Stop selling"}})
}

/// The setup steps of every supply-chain scenario.
pub(crate) fn goods_setup() -> Vec<Step> {
    let cover = with_field(product_body("COVER", "H87"), "gtin", json!("4006381333931"));
    vec![
        Step(
            "",
            "M",
            "parties.partner-named",
            json!({"number": "Y", "profile": profile("Yarn Ltd")}),
            "",
        ),
        Step("", "M", "supply-chain.product-defined", product_body("YARN", "KGM"), ""),
        Step(
            "",
            "M",
            "supply-chain.product-defined",
            with_field(cover, "net_grams", json!(500)),
            "",
        ),
        Step(
            "yarn",
            "M",
            "supply-chain.lot-made",
            lot_body("YARN", "YARN", amount(100, "KGM")),
            "",
        ),
        Step(
            "covers",
            "M",
            "supply-chain.lot-made",
            lot_body("COVERS", "COVER", amount(50, "H87")),
            "",
        ),
    ]
}

fn scenario(title: &'static str, more: Vec<Step>) -> Scenario {
    let mut steps = goods_setup();
    steps.extend(more);
    Scenario(title, steps)
}

/// A lot of which nobody knows when and where it was made.
fn counted_lot() -> Value {
    json!({"number": "FOUND", "product": "product:@M:YARN", "quantity": amount(9, "KGM"), "counted": day(5), "origin": "CN"})
}

fn unstated_making() -> Scenario {
    let rule = "supply-chain.made-or-counted";
    let made = |label, body, rule| Step(label, "M", "supply-chain.lot-made", body, rule);
    let corrected = |body, rule| Step("", "M", "supply-chain.corrected", body, rule);
    let correction = |member, time| {
        with_field(
            correction_body("lot:@M:FOUND", "found", "incorrect-entry"),
            member,
            time,
        )
    };
    let is = |at: &str, value| Step("", "", "is", json!({"of": "lot:@M:FOUND", "at": at, "is": value}), "");
    let mut timeless = counted_lot();
    timeless.as_object_mut().unwrap().remove("counted");
    let steps = vec![
        made("", timeless, rule),
        made("", with_field(counted_lot(), "at", day(4)), rule),
        made("found", counted_lot(), ""),
        corrected(with_field(correction("counted", day(4)), "at", day(3)), rule),
        corrected(correction("counted", day(4)), ""),
        is("/counted", json!(true)),
        is("/at", day(4)["time"].clone()),
        corrected(correction("at", day(3)), ""),
        is("/at", day(3)["time"].clone()),
    ];
    scenario("a making that nobody has stated", steps)
}

#[test]
fn rule_set_5_demands_the_day_and_place_of_a_lot() {
    let made = |body| Step("", "M", "supply-chain.lot-made", body, "shared.rule-set");
    let mut placeless = lot_body("L", "YARN", amount(1, "KGM"));
    placeless.as_object_mut().unwrap().remove("place");
    let recount = with_field(
        correction_body("lot:@M:YARN", "yarn", "incorrect-entry"),
        "counted",
        day(4),
    );
    let steps = vec![
        made(with_field(counted_lot(), "place", place("CNXIA"))),
        made(placeless),
        Step("", "M", "supply-chain.corrected", recount, "shared.rule-set"),
    ];
    let world = World::with_rule_set(crate::RuleSet::Five);
    let world = crate::testing::run_scenario_in(world, scenario("set 5", steps));
    let state = serde_json::to_value(world.state("lot:@M:YARN")).unwrap();
    assert!(state["place"].is_object() && state.get("counted").is_none(), "{state}");
}

fn malformed_records() -> Scenario {
    let made = |path: &str, value: Value, rule| {
        Step(
            "",
            "M",
            "supply-chain.lot-made",
            with_field(lot_body("L", "YARN", amount(1, "KGM")), path, value),
            rule,
        )
    };
    let defined = |path: &str, value: Value, rule| {
        Step(
            "",
            "M",
            "supply-chain.product-defined",
            with_field(product_body("P", "KGM"), path, value),
            rule,
        )
    };
    let piece = |path: &str, value: Value, rule| {
        Step(
            "",
            "M",
            "supply-chain.serial-made",
            with_field(serial_body("1", "COVERS"), path, value),
            rule,
        )
    };
    scenario(
        "goods records must be well-formed",
        vec![
            defined("gtin", json!("4006381333932"), "supply-chain.gtin"),
            defined("hs", json!("63022"), "supply-chain.hs"),
            defined("net_grams", json!(5), "supply-chain.mass-twice"),
            made("place.locode", json!("CN1"), "shared.locode"),
            made("place.gln", json!("4012345000008"), "shared.gln"),
            made(
                "place.point",
                json!({"lat_e6": 90_000_001, "lon_e6": 0}),
                "shared.range",
            ),
            made("at.zone", json!("+15:00"), "shared.zone"),
            made("at.time", json!("2026-03-02T12:00:00.001Z"), "shared.time-future"),
            made("quantity.scale", json!(7), "shared.quantity-range"),
            made("quantity.value", json!(0), "shared.quantity-zero"),
            made("quantity", amount(1, "MTR"), "supply-chain.unit-differs"),
            made("product", json!("product:@M:NONE"), "shared.no-such-subject"),
            made("maker", json!({"partner": "lot:@M:Y"}), "shared.subject-type"),
            made("net_grams", json!(5), "supply-chain.mass-twice"),
            piece("serial", json!("a b"), "supply-chain.serial-characters"),
            piece("gtin", json!("96385074"), "supply-chain.gtin-differs"),
            piece("product", json!("product:@M:YARN"), "supply-chain.gtin-differs"),
            piece("lot", json!("lot:@M:YARN"), "supply-chain.product-differs"),
            piece("at", day(4), "shared.before-made"),
            Step(
                "",
                "M",
                "supply-chain.lot-made",
                lot_body("H", "COVER", json!({"value": 5, "scale": 1, "unit": "H87"})),
                "shared.quantity-whole",
            ),
        ],
    )
}

fn serialised_items() -> Scenario {
    let unpriced = |n: &str| with_field(serial_body(n, "FEW"), "product", json!("product:@M:COVER"));
    let bulk = json!({"serial": "1", "product": "product:@M:YARN", "lot": "lot:@M:YARN", "place": place("CNXIA"), "at": day(6)});
    scenario(
        "items come out of their lot, one unit each",
        vec![
            Step(
                "",
                "M",
                "supply-chain.lot-made",
                lot_body("FEW", "COVER", amount(1, "H87")),
                "",
            ),
            Step(
                "",
                "B",
                "supply-chain.serial-made",
                serial_body("9", "FEW"),
                "shared.not-yours",
            ),
            Step("", "M", "supply-chain.serial-made", bulk, "supply-chain.piece-unit"),
            Step("one", "M", "supply-chain.serial-made", unpriced("1"), ""),
            Step("", "M", "supply-chain.serial-made", unpriced("2"), "supply-chain.left"),
            Step(
                "",
                "M",
                "supply-chain.corrected",
                correction_body("item:@M:COVER.1", "one", "did-not-occur"),
                "",
            ),
            Step(
                "",
                "M",
                "supply-chain.inspected",
                inspection_body("item:@M:COVER.1"),
                "supply-chain.never-made",
            ),
        ],
    )
}

fn series_scenario() -> Scenario {
    let series = |label, who, lot: &str, series: Value, rule| {
        let body = json!({"lot": format!("lot:@M:{lot}"), "series": series});
        Step(label, who, "supply-chain.series-made", body, rule)
    };
    let range =
        |count: u32, prefix: &str| json!({"count": count, "range": {"prefix": prefix, "first": 1, "digits": 4}});
    let correct = |who, body, rule| Step("", who, "supply-chain.corrected", body, rule);
    let withdrawal = correction_body("lot:@M:COVERS", "wrong", "did-not-occur");
    let recount = |record| {
        let body = correction_body("lot:@M:COVERS", record, "remeasured");
        with_field(body, "quantity", amount(49, "H87"))
    };
    let item = |serial, rule| Step("", "M", "supply-chain.serial-made", serial_body(serial, "COVERS"), rule);
    let mut steps = vec![
        series("", "B", "COVERS", range(1, ""), "shared.not-yours"),
        series("", "M", "COVERS", json!({"count": 1}), "supply-chain.series-form"),
        series("", "M", "YARN", range(1_000_001, ""), "shared.range"),
        item("1", ""),
        series("", "M", "COVERS", range(50, "A"), "supply-chain.series-units"),
        series("wrong", "M", "COVERS", range(49, "A"), ""),
        item("2", "supply-chain.series-units"),
        correct("M", recount("covers"), "supply-chain.series-units"),
        correct("M", recount("wrong"), "supply-chain.series-fixed"),
        correct("B", withdrawal.clone(), "supply-chain.correct-not-yours"),
        correct("M", withdrawal.clone(), ""),
        correct("M", withdrawal, "supply-chain.correct-unknown"),
        series("", "M", "COVERS", json!({"count": 49, "root": "#covers"}), ""),
    ];
    steps.extend((0..500).map(|number| series("", "M", "YARN", range(1_000_000, &number.to_string()), "")));
    steps.push(series("", "M", "YARN", range(1, ""), "supply-chain.series-full"));
    scenario("a lot has no more serial numbers than units", steps)
}

fn processing_scenario() -> Scenario {
    let input = |value: i64| json!([{"lot": "lot:@M:YARN", "quantity": amount(value, "KGM")}]);
    let output = |number: &str, value: i64| json!([{"number": number, "product": "product:@M:COVER", "quantity": amount(value, "H87")}]);
    let step = |who, inputs: Value, outputs: Value, rule| {
        Step(
            "",
            who,
            "supply-chain.processed",
            processing_body(inputs, outputs),
            rule,
        )
    };
    let twice = |list: Value| json!([list[0], list[0]]);
    let explained = with_field(
        processing_body(input(10), output("C3", 21)),
        "difference",
        json!("water taken up"),
    );
    let foreign = with_field(input(10), "0.received_in", json!("shipment:@M:S"));
    scenario(
        "output cannot exceed input, nor input the remaining stock",
        vec![
            step("M", twice(input(1)), output("C1", 1), "supply-chain.input-twice"),
            step("M", input(1), twice(output("C1", 1)), "supply-chain.output-twice"),
            step("M", input(1), output("YARN", 1), "supply-chain.own-input"),
            step("B", input(1), output("C1", 1), "shared.not-yours"),
            step("M", foreign, output("C1", 1), "shared.no-such-subject"),
            step("M", input(101), output("C1", 1), "supply-chain.left"),
            step("M", input(10), output("C1", 21), "supply-chain.mass"),
            Step(
                "c1",
                "M",
                "supply-chain.processed",
                processing_body(input(10), output("C1", 20)),
                "",
            ),
            Step("", "M", "supply-chain.processed", explained, ""),
            step("M", input(81), output("C4", 1), "supply-chain.left"),
            step("M", input(80), output("C4", 1), ""),
            Step(
                "",
                "M",
                "supply-chain.corrected",
                with_field(
                    correction_body("lot:@M:C1", "c1", "remeasured"),
                    "quantity",
                    amount(21, "H87"),
                ),
                "supply-chain.correct-upwards",
            ),
            Step(
                "",
                "M",
                "supply-chain.corrected",
                with_field(
                    correction_body("lot:@M:C1", "c1", "remeasured"),
                    "quantity",
                    amount(19, "H87"),
                ),
                "",
            ),
        ],
    )
}

fn correction_scenario() -> Scenario {
    let yarn = |reason: &str| correction_body("lot:@M:YARN", "yarn", reason);
    let to = |value: i64| with_field(yarn("remeasured"), "quantity", amount(value, "KGM"));
    let step = |who, body: Value, rule| Step("", who, "supply-chain.corrected", body, rule);
    let used = processing_body(
        json!([{"lot": "lot:@M:YARN", "quantity": amount(40, "KGM")}]),
        json!([{"number": "C1", "product": "product:@M:COVER", "quantity": amount(1, "H87")}]),
    );
    scenario(
        "the author corrects a record, never below the quantity already taken",
        vec![
            step("M", yarn("incorrect-entry"), "supply-chain.correction-empty"),
            step("B", to(90), "supply-chain.correct-not-yours"),
            step(
                "M",
                correction_body("lot:@M:YARN", "covers", "did-not-occur"),
                "supply-chain.correct-unknown",
            ),
            Step("", "M", "supply-chain.processed", used, ""),
            step("M", to(39), "supply-chain.correct-left"),
            step("M", yarn("did-not-occur"), "supply-chain.correct-used"),
            step("M", to(40), ""),
            Step("one", "M", "supply-chain.serial-made", serial_body("1", "COVERS"), ""),
            step(
                "M",
                with_field(
                    correction_body("item:@M:COVER.1", "one", "remeasured"),
                    "quantity",
                    amount(1, "H87"),
                ),
                "supply-chain.correct-quantity",
            ),
            step(
                "M",
                with_field(
                    correction_body("item:@M:COVER.1", "one", "incorrect-entry"),
                    "place",
                    place("CNCQI"),
                ),
                "",
            ),
            Step(
                "seen",
                "B",
                "supply-chain.inspected",
                inspection_body("lot:@M:YARN"),
                "",
            ),
            step(
                "M",
                correction_body("lot:@M:YARN", "seen", "did-not-occur"),
                "supply-chain.correct-not-yours",
            ),
            step("B", correction_body("lot:@M:YARN", "seen", "did-not-occur"), ""),
        ],
    )
}

fn inspection_scenario() -> Scenario {
    let about = || inspection_body("lot:@M:YARN");
    let by = |who: Value| with_field(about(), "inspector", who);
    let certificate = json!({"standard": "EN 71-3:2019", "number": "1", "issuer": "TÜV", "valid_from": "2026-01-01T00:00:00.000Z", "valid_until": "2026-01-01T00:00:00.000Z"});
    let step = |who, body: Value, rule| Step("", who, "supply-chain.inspected", body, rule);
    let confirmed = |record: &str, partner: bool| {
        let body = json!({"about": "lot:@M:YARN", "record": format!("#{record}")});
        if partner {
            with_field(body, "partner", json!("partner:@M:Y"))
        } else {
            body
        }
    };
    let linked = json!({"partner": "partner:@M:Y", "party": "@C"});
    let mut steps = vec![
        step(
            "B",
            with_field(about(), "outcome", json!("conditional")),
            "supply-chain.condition-missing",
        ),
        step(
            "B",
            with_field(about(), "certificate", certificate),
            "supply-chain.certificate-dates",
        ),
        step("B", with_field(about(), "at", day(4)), "shared.before-made"),
        step("B", by(json!({"party": "@C"})), "supply-chain.inspector-on-behalf"),
        step("B", by(json!({"party": "@B"})), ""),
        Step(
            "by-y",
            "M",
            "supply-chain.inspected",
            by(json!({"partner": "partner:@M:Y"})),
            "",
        ),
        Step(
            "",
            "C",
            "supply-chain.confirmed",
            confirmed("by-y", true),
            "supply-chain.confirm-not-you",
        ),
        Step("", "M", "parties.partner-linked", linked, ""),
        Step(
            "",
            "C",
            "supply-chain.confirmed",
            confirmed("by-y", false),
            "supply-chain.confirm-not-you",
        ),
        Step(
            "",
            "C",
            "supply-chain.confirmed",
            confirmed("yarn", true),
            "supply-chain.confirm-unknown",
        ),
        Step("", "C", "supply-chain.confirmed", confirmed("by-y", true), ""),
    ];
    for i in 0..9 {
        let rule = if i < 8 { "" } else { "supply-chain.statements-full" };
        steps.push(step("M", by(json!({"partner": "partner:@M:Y"})), rule));
    }
    steps.push(step("B", about(), ""));
    scenario(
        "any party records its own inspection, and the owner those of others",
        steps,
    )
}

fn recall_scenario() -> Scenario {
    let ended = |record: &str| json!({"recall": format!("#{record}"), "about": ["lot:@M:YARN"], "reason": "repaired"});
    let step = |who, about: &[&str], rule| Step("", who, "supply-chain.recalled", recall_body(about), rule);
    let mut steps = vec![
        step("B", &["lot:@M:YARN"], "shared.not-yours"),
        step("M", &["product:@M:YARN", "lot:@M:YARN"], "shared.sorted"),
        Step(
            "first",
            "M",
            "supply-chain.recalled",
            recall_body(&["lot:@M:YARN", "product:@M:YARN"]),
            "",
        ),
        Step("", "B", "supply-chain.recall-ended", ended("first"), "shared.not-yours"),
        Step(
            "",
            "M",
            "supply-chain.recall-ended",
            ended("yarn"),
            "supply-chain.recall-unknown",
        ),
        Step("", "M", "supply-chain.recall-ended", ended("first"), ""),
        Step(
            "",
            "M",
            "supply-chain.recall-ended",
            ended("first"),
            "supply-chain.recall-unknown",
        ),
    ];
    for i in 0..17 {
        steps.push(step(
            "M",
            &["lot:@M:YARN"],
            if i < 16 { "" } else { "supply-chain.recalls-full" },
        ));
    }
    scenario("the maker recalls its goods", steps)
}

fn publication_scenario() -> Scenario {
    let publish = |who, value: Value, rule| {
        let body = json!({"about": "product:@M:COVER", "topic": "care", "value": value, "travels": false});
        Step("", who, "supply-chain.published", body, rule)
    };
    let steps = vec![
        publish("M", json!("x".repeat(16_382)), ""),
        publish("M", json!("x".repeat(16_383)), "supply-chain.published-size"),
        publish("M", json!([[[[[[[1]]]]]]]), "supply-chain.published-form"),
        publish("B", json!(1), "shared.not-yours"),
    ];
    scenario("the owner publishes details", steps)
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        malformed_records(),
        unstated_making(),
        serialised_items(),
        series_scenario(),
        processing_scenario(),
        super::captured::tests::scenario(),
        correction_scenario(),
        corrections::count_scenario(),
        corrections::confirmed_maker_scenario(),
        inspection_scenario(),
        recall_scenario(),
        publication_scenario(),
    ]
}

#[test]
fn scenarios_produce_expected_verdicts() {
    scenarios().into_iter().for_each(|case| drop(run_scenario(case)));
}

#[test]
fn record_on_behalf_is_single_sourced_until_confirmed() {
    let mut world = World::with_parties(&["M", "C", "B"]);
    for Step(label, who, kind, body, _) in goods_setup() {
        world.submit(label, who, kind, body).unwrap();
    }
    let made = with_field(
        lot_body("BY-C", "YARN", amount(5, "KGM")),
        "maker",
        json!({"party": "@C"}),
    );
    world.submit("made", "M", "supply-chain.lot-made", made).unwrap();
    let awaiting = |world: &World| match world.state("lot:@M:BY-C") {
        State::Lot(lot) => (lot.standing.awaiting.len(), lot.links.len()),
        _ => panic!("not a lot"),
    };
    assert_eq!(awaiting(&world), (1, 2));
    world
        .submit(
            "",
            "C",
            "supply-chain.confirmed",
            json!({"about": "lot:@M:BY-C", "record": "#made"}),
        )
        .unwrap();
    assert_eq!(awaiting(&world), (0, 1));
}

#[test]
fn second_claimant_of_a_code_is_counted() {
    let mut world = World::with_parties(&["M", "B"]);
    let product = |number: &str| with_field(product_body(number, "H87"), "gtin", json!("4006381333931"));
    world
        .submit("", "M", "supply-chain.product-defined", product("A"))
        .unwrap();
    world
        .submit("", "M", "supply-chain.product-defined", product("A2"))
        .unwrap();
    let parties = |world: &World| match world.state("gs1:01/04006381333931") {
        State::Code(code) => code.claimant_count(),
        _ => panic!("not a code"),
    };
    assert_eq!(parties(&world), 1);
    world
        .submit("", "B", "supply-chain.product-defined", product("A"))
        .unwrap();
    assert_eq!(parties(&world), 2);
}
