//! Scenario tests for the logistics rules.

mod corrections;
mod forwarder;
mod ranges;
mod received;
mod reported;
mod returns;
pub(crate) mod voided;

use crate::supply_chain::tests::{goods_setup, lot_body, serial_body, with_field};
use crate::testing::{Scenario, Step, amount, day, place, run_scenario};
use serde_json::{Value, json};

pub(crate) const SHIPMENT: &str = "shipment:@M:S";

fn plan_body(number: &str) -> Value {
    let leg = |from: &str, to: &str| json!({"from": place(from), "to": place(to), "mode": "rail"});
    json!({"number": number, "consignor": {"party": "@M"}, "consignee": {"party": "@B"},
        "legs": [leg("CNXIA", "PLMAA"), leg("PLMAA", "DEDUI")]})
}

fn single_carton(contents: Value) -> Value {
    json!([{"mark": "1/1", "kind": "CT", "contents": contents}])
}

fn packing_body(contents: Value) -> Value {
    json!({"shipment": SHIPMENT, "packages": single_carton(contents), "place": place("CNXIA"), "at": day(10)})
}

fn yarn_contents(value: i64) -> Value {
    json!([{"subject": "lot:@M:YARN", "quantity": amount(value, "KGM")}])
}

fn movement_body(locode: &str, at: u32) -> Value {
    json!({"shipment": SHIPMENT, "place": place(locode), "at": day(at), "mode": "rail"})
}

fn delivery_body(locode: &str, at: u32, packages: u32) -> Value {
    json!({"shipment": SHIPMENT, "place": place(locode), "at": day(at), "packages": packages})
}

fn offer_body(to: &str, at: u32) -> Value {
    json!({"shipment": SHIPMENT, "to": {"party": to}, "place": place("CNXIA"), "at": day(at), "packages": 1})
}

fn acceptance_body(offer: &str, at: u32, packages: u32) -> Value {
    json!({"shipment": SHIPMENT, "offer": format!("#{offer}"), "at": day(at), "packages": packages})
}

fn custody_statement_body(from: Value, to: Value, at: u32) -> Value {
    json!({"shipment": SHIPMENT, "from": from, "to": to, "place": place("CNXIA"), "at": day(at), "packages": 1})
}

fn step(who: &'static str, name: &'static str, body: Value, rule: &'static str) -> Step {
    labelled_step("", who, name, body, rule)
}

fn labelled_step(label: &'static str, who: &'static str, name: &'static str, body: Value, rule: &'static str) -> Step {
    let kind = ["logistics", name].join(".");
    Step(label, who, kind.leak(), body, rule)
}

fn planned_shipment() -> Vec<Step> {
    let mut steps = goods_setup();
    steps.push(labelled_step("plan", "M", "shipment-planned", plan_body("S"), ""));
    steps
}

fn packed_shipment() -> Vec<Step> {
    let mut steps = planned_shipment();
    steps.push(labelled_step(
        "packed",
        "M",
        "packed",
        packing_body(yarn_contents(10)),
        "",
    ));
    steps
}

fn scenario(title: &'static str, mut steps: Vec<Step>, more: Vec<Step>) -> Scenario {
    steps.extend(more);
    Scenario(title, steps)
}

fn malformed_records() -> Scenario {
    let wrong =
        |path: &str, value: Value, rule| step("M", "shipment-planned", with_field(plan_body("T"), path, value), rule);
    let packing = |body: Value, rule| step("M", "packed", body, rule);
    let package =
        |path: &str, value: Value, rule| packing(with_field(packing_body(yarn_contents(1)), path, value), rule);
    let twice = |body: Value| json!([body["packages"][0], body["packages"][0]]);
    let two = json!([{"subject": "item:@M:COVER.1", "quantity": amount(2, "H87")}]);
    scenario(
        "shipments must be well-formed",
        planned_shipment(),
        vec![
            wrong("consignee", json!({"party": "@M"}), "logistics.same-parties"),
            wrong("legs.1.from", place("DEHAM"), "logistics.route"),
            wrong(
                "legs.0",
                with_field(
                    with_field(
                        plan_body("T")["legs"][0].clone(),
                        "departs",
                        json!("2026-01-02T00:00:00.000Z"),
                    ),
                    "arrives",
                    json!("2026-01-01T00:00:00.000Z"),
                ),
                "logistics.leg-times",
            ),
            wrong("container", json!("CSQU3054384"), "logistics.container"),
            wrong("tracking", json!("RR123456789CN"), "logistics.tracking"),
            package("packages.0.mark", json!("140123451122233342"), "logistics.sscc"),
            package("packages.0.kind", json!("box"), "logistics.package-kind"),
            package(
                "packages",
                twice(packing_body(yarn_contents(1))),
                "logistics.mark-twice",
            ),
            package("packages.0.contents", two, "logistics.item-is-one"),
            package(
                "packages.0.contents.0.received_in",
                json!(SHIPMENT),
                "logistics.received-in-itself",
            ),
            step(
                "M",
                "handover-offered",
                with_field(offer_body("@C", 11), "to", json!({"partner": "partner:@M:Y"})),
                "logistics.offer-needs-key",
            ),
        ],
    )
}

fn packing_scenario() -> Scenario {
    let item = |received: Option<&str>| {
        let content = json!({"subject": "item:@M:COVER.1", "quantity": amount(1, "H87")});
        json!([received.map_or(content.clone(), |shipment| with_field(
            content,
            "received_in",
            json!(shipment)
        ))])
    };
    let pack = |who, contents: Value, rule| step(who, "packed", packing_body(contents), rule);
    let undone =
        |lot: &str, record: &str| json!({"about": lot, "record": record, "reason": "did-not-occur", "note": "n"});
    let undo = undone("lot:@M:COVERS", "#covers");
    let steps = vec![
        pack("C", yarn_contents(1), "logistics.custody"),
        pack(
            "M",
            with_field(yarn_contents(1), "0.quantity.unit", json!("GRM")),
            "logistics.unit-differs",
        ),
        pack("M", yarn_contents(101), "logistics.left"),
        pack(
            "M",
            with_field(yarn_contents(1), "0.received_in", json!("shipment:@M:T")),
            "shared.no-such-subject",
        ),
        step("M", "shipment-planned", plan_body("T"), ""),
        pack(
            "M",
            with_field(yarn_contents(1), "0.received_in", json!("shipment:@M:T")),
            "logistics.not-received",
        ),
        Step(
            "",
            "M",
            "supply-chain.lot-made",
            with_field(lot_body("NEW", "YARN", amount(1, "KGM")), "at", day(12)),
            "",
        ),
        pack(
            "M",
            with_field(yarn_contents(1), "0.subject", json!("lot:@M:NEW")),
            "shared.before-made",
        ),
        Step("", "M", "supply-chain.serial-made", serial_body("1", "COVERS"), ""),
        pack("M", item(None), ""),
        step(
            "M",
            "packed",
            with_field(packing_body(item(None)), "shipment", json!("shipment:@M:T")),
            "logistics.item-packed",
        ),
        pack("M", yarn_contents(100), ""),
        pack("M", yarn_contents(1), "logistics.left"),
        Step("", "M", "supply-chain.corrected", undo, "supply-chain.correct-used"),
        Step(
            "gone",
            "M",
            "supply-chain.lot-made",
            lot_body("GONE", "YARN", amount(1, "KGM")),
            "",
        ),
        Step("", "M", "supply-chain.corrected", undone("lot:@M:GONE", "#gone"), ""),
        pack(
            "M",
            with_field(yarn_contents(1), "0.subject", json!("lot:@M:GONE")),
            "logistics.never-made",
        ),
    ];
    scenario(
        "packed goods must exist and belong to the author",
        planned_shipment(),
        steps,
    )
}

/// A shipment rejects contents that would exceed its state size limit.
fn capacity_limit() -> Scenario {
    let mut steps = Vec::new();
    let name = |i: usize| format!("{i:060}");
    let mut contents = Vec::new();
    for i in 0..50 {
        steps.push(Step(
            "",
            "M",
            "supply-chain.lot-made",
            lot_body(&name(i), "YARN", amount(1, "KGM")),
            "",
        ));
        contents.push(json!({"subject": format!("lot:@M:{}", name(i)), "quantity": amount(1, "KGM")}));
    }
    let body = |contents: &[Value]| {
        let of = |(i, part): (usize, &[Value])| json!({"mark": format!("{i}"), "kind": "CT", "contents": part});
        with_field(
            packing_body(json!([])),
            "packages",
            contents.chunks(30).enumerate().map(of).collect(),
        )
    };
    steps.push(step("M", "packed", body(&contents), "logistics.shipment-full"));
    steps.push(step("M", "packed", body(&contents[..25]), ""));
    let many: Vec<Value> = (0..64)
        .map(|i| json!({"subject": format!("lot:@M:{i}"), "quantity": amount(1, "KGM")}))
        .collect();
    steps.push(step("M", "packed", body(&many), "shared.subjects-many"));
    scenario(
        "packing limits apply before the state size limit",
        planned_shipment(),
        steps,
    )
}

fn movement_scenario() -> Scenario {
    let corrected = |record: &str, reason: &str| json!({"shipment": SHIPMENT, "record": format!("#{record}"), "reason": reason, "note": "n"});
    let at = |record: &str, at: u32| with_field(corrected(record, "incorrect-entry"), "at", day(at));
    scenario(
        "the holder records departure, arrival and delivery in this order",
        planned_shipment(),
        vec![
            step("M", "departed", movement_body("CNXIA", 10), "logistics.stage"),
            labelled_step("packed", "M", "packed", packing_body(yarn_contents(10)), ""),
            step("C", "departed", movement_body("CNXIA", 11), "logistics.custody"),
            step("M", "departed", movement_body("CNXIA", 9), "logistics.time-order"),
            step("M", "departed", movement_body("DEHAM", 11), "logistics.elsewhere"),
            labelled_step("dep", "M", "departed", movement_body("CNXIA", 11), ""),
            step("M", "departed", movement_body("CNXIA", 12), "logistics.stage"),
            labelled_step("arr", "M", "arrived", movement_body("PLMAA", 20), ""),
            step("M", "delivered", delivery_body("PLMAA", 20, 1), "logistics.destination"),
            step(
                "M",
                "corrected",
                corrected("arr", "remeasured"),
                "logistics.correction-empty",
            ),
            step("M", "corrected", at("plan", 20), "logistics.correct-unknown"),
            step("C", "corrected", at("arr", 20), "logistics.correct-not-yours"),
            step(
                "M",
                "corrected",
                corrected("dep", "did-not-occur"),
                "logistics.correct-newest",
            ),
            step("M", "corrected", at("dep", 21), "logistics.time-order"),
            step("M", "corrected", corrected("arr", "did-not-occur"), ""),
            step("M", "arrived", movement_body("DEDUI", 10), "logistics.time-order"),
            step("M", "arrived", movement_body("DEDUI", 25), ""),
            step(
                "M",
                "delivered",
                delivery_body("DEDUI", 25, 2),
                "logistics.packages-count",
            ),
            labelled_step("pod", "M", "delivered", delivery_body("DEDUI", 25, 1), ""),
            step("M", "departed", movement_body("DEDUI", 26), "logistics.custody"),
            step(
                "C",
                "confirmed",
                json!({"shipment": SHIPMENT, "record": "#pod"}),
                "logistics.confirm-not-you",
            ),
            step("B", "confirmed", json!({"shipment": SHIPMENT, "record": "#pod"}), ""),
            step(
                "B",
                "confirmed",
                json!({"shipment": SHIPMENT, "record": "#pod"}),
                "logistics.confirm-unknown",
            ),
        ],
    )
}

pub(crate) fn handover_scenario() -> Scenario {
    let end = |offer: &str| json!({"shipment": SHIPMENT, "offer": format!("#{offer}"), "reason": "no wagon"});
    scenario(
        "custody passes by two signatures, and the first answer wins",
        packed_shipment(),
        vec![
            step("M", "handover-offered", offer_body("@M", 11), "logistics.handover-self"),
            step("C", "handover-offered", offer_body("@C", 11), "logistics.custody"),
            labelled_step("o1", "M", "handover-offered", offer_body("@C", 11), ""),
            step("M", "departed", movement_body("CNXIA", 12), "logistics.offer-open"),
            step(
                "B",
                "handover-accepted",
                acceptance_body("o1", 11, 1),
                "logistics.offer-not-to-you",
            ),
            step("B", "handover-ended", end("o1"), "logistics.offer-not-to-you"),
            step(
                "C",
                "handover-accepted",
                acceptance_body("o1", 11, 2),
                "logistics.packages-count",
            ),
            step(
                "C",
                "handover-accepted",
                acceptance_body("o1", 11, 0),
                "logistics.remark-missing",
            ),
            step("C", "handover-ended", end("o1"), ""),
            step(
                "C",
                "handover-accepted",
                acceptance_body("o1", 11, 1),
                "logistics.offer-gone",
            ),
            labelled_step("o2", "M", "handover-offered", offer_body("@C", 12), ""),
            step(
                "C",
                "handover-accepted",
                acceptance_body("o2", 11, 1),
                "logistics.time-order",
            ),
            step(
                "C",
                "handover-accepted",
                with_field(acceptance_body("o2", 12, 0), "remark", json!("carton crushed")),
                "",
            ),
            step("M", "departed", movement_body("CNXIA", 12), "logistics.custody"),
            step(
                "M",
                "packed",
                with_field(packing_body(yarn_contents(1)), "at", day(12)),
                "logistics.custody",
            ),
            step("C", "departed", movement_body("CNXIA", 12), ""),
        ],
    )
}

fn keyless_partner_custody() -> Scenario {
    let y = || json!({"partner": "partner:@M:Y"});
    let m = || json!({"party": "@M"});
    let c = || json!({"party": "@C"});
    let b = || json!({"party": "@B"});
    let mut more = vec![
        step(
            "M",
            "custody-stated",
            custody_statement_body(y(), m(), 11),
            "logistics.custody-from",
        ),
        step(
            "M",
            "custody-stated",
            custody_statement_body(m(), c(), 11),
            "logistics.both-have-keys",
        ),
        step(
            "M",
            "custody-stated",
            custody_statement_body(m(), m(), 11),
            "logistics.handover-self",
        ),
        step(
            "C",
            "custody-stated",
            custody_statement_body(m(), y(), 11),
            "logistics.custody-statement",
        ),
        labelled_step("given", "M", "custody-stated", custody_statement_body(m(), y(), 11), ""),
        step(
            "C",
            "custody-stated",
            custody_statement_body(y(), c(), 11),
            "logistics.custody-statement",
        ),
        step("M", "departed", movement_body("CNXIA", 11), ""),
        step("M", "arrived", movement_body("CNXIA", 12), ""),
        step("B", "custody-stated", custody_statement_body(y(), b(), 12), ""),
    ];
    // Custody alternates between the buyer and the partner until five statements are unconfirmed.
    for i in 0..4 {
        let (who, from, to) = if i % 2 == 0 { ("B", b(), y()) } else { ("M", y(), b()) };
        more.push(step(
            who,
            "custody-stated",
            custody_statement_body(from, to, 13),
            if i < 3 { "" } else { "logistics.statements-full" },
        ));
    }
    scenario("one firm alone can state custody of its goods", packed_shipment(), more)
}

fn exception_scenario() -> Scenario {
    let raised = || json!({"shipment": SHIPMENT, "code": "delay", "packages": [], "place": place("PLMAA"), "at": day(14), "note": "Gauge change"});
    let resolved = |record: &str| json!({"shipment": SHIPMENT, "exception": format!("#{record}"), "note": "moved on"});
    let mut more = vec![
        step("C", "exception-raised", raised(), "logistics.stranger"),
        labelled_step("late", "B", "exception-raised", raised(), ""),
        step(
            "B",
            "exception-resolved",
            resolved("plan"),
            "logistics.exception-unknown",
        ),
        step(
            "C",
            "exception-resolved",
            resolved("late"),
            "logistics.exception-resolver",
        ),
        step("M", "exception-resolved", resolved("late"), ""),
    ];
    for i in 0..10 {
        more.push(step(
            "B",
            "exception-raised",
            raised(),
            if i < 9 { "" } else { "logistics.exceptions-full" },
        ));
    }
    more.push(step("M", "exception-raised", raised(), ""));
    more.push(step("M", "exception-raised", raised(), "logistics.exceptions-full"));
    scenario("only participants raise exceptions", packed_shipment(), more)
}

/// The consignee may consume or forward delivered goods, up to the amount received.
fn received_goods() -> Scenario {
    let receive = |value: i64| with_field(yarn_contents(value), "0.received_in", json!(SHIPMENT));
    let use_up = |value: i64| {
        json!({"inputs": [{"lot": "lot:@M:YARN", "quantity": amount(value, "KGM"), "received_in": SHIPMENT}],
            "outputs": [{"number": "DYED", "product": "product:@M:YARN", "quantity": amount(1, "KGM")}],
            "place": place("DEDUI"), "at": day(27)})
    };
    let mut onward = plan_body("ON");
    onward["consignor"] = json!({"party": "@B"});
    onward["consignee"] = json!({"party": "@C"});
    let on = |value: i64| {
        with_field(
            with_field(packing_body(receive(value)), "shipment", json!("shipment:@B:ON")),
            "at",
            day(28),
        )
    };
    scenario(
        "the consignee may use and reship delivered goods",
        packed_shipment(),
        vec![
            Step(
                "",
                "B",
                "supply-chain.processed",
                use_up(1),
                "supply-chain.not-received",
            ),
            step("M", "departed", movement_body("CNXIA", 11), ""),
            step("M", "arrived", movement_body("DEDUI", 25), ""),
            step("M", "delivered", delivery_body("DEDUI", 25, 1), ""),
            Step(
                "",
                "C",
                "supply-chain.processed",
                use_up(1),
                "supply-chain.not-received",
            ),
            Step("", "B", "supply-chain.processed", use_up(11), "supply-chain.left"),
            Step("", "B", "supply-chain.processed", use_up(4), ""),
            step("B", "shipment-planned", onward, ""),
            step("B", "packed", on(7), "logistics.left"),
            step("B", "packed", on(6), ""),
            step("B", "packed", on(1), "logistics.left"),
        ],
    )
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        malformed_records(),
        packing_scenario(),
        capacity_limit(),
        movement_scenario(),
        handover_scenario(),
        keyless_partner_custody(),
        exception_scenario(),
        received_goods(),
        forwarder::forwarder_without_custody(),
        ranges::package_ranges(),
        received::use_before_delivery(),
        voided::own_journey(),
        voided::other_firms(),
        corrections::correction_by_former_holder(),
    ]
}

#[test]
fn scenarios_produce_expected_verdicts() {
    scenarios().into_iter().for_each(|case| drop(run_scenario(case)));
}
