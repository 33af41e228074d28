//! Table tests of late delivery clauses, from events to the basis points owed.

use super::harness::*;
use crate::contracts::evaluate::{TrustLevel, evaluate_clause};
use crate::testing::place;
use crate::testing::trade::{DEADLINE, SHIPMENT};
use ledger::{DAY_MILLIS, Hash};
use serde_json::json;

#[test]
fn late_delivery_accrues_per_started_day() {
    let elsewhere = |at| movement_event("arrived", "C", "logistics.arrived", (SHIPMENT, "DEHAM", at));
    let s2 = "shipment:@M:S2";
    assert_cases(
        &late_delivery_clause(0, true),
        vec![
            ("early", arrival_events("12"), "31", 0),
            ("at the last moment", arrival_events("20T23:59:59.000"), "31", 0),
            ("one millisecond late", arrival_events("20T23:59:59.001"), "31", 20),
            ("a day late to the second", arrival_events("21T23:59:59.000"), "31", 20),
            ("into the fifth day", arrival_events("25"), "31", 100),
            ("over the end of the month", arrival_events("02-03"), "02-10", 280),
            ("capped", arrival_events("02-25"), "02-28", 500),
            ("evaluated before arrival", arrival_events("25"), "22", 40),
            ("nothing was ever planned", vec![], "23", 60),
            ("still on the way", vec![plan_event("M", "S1", "B")], "23", 60),
            (
                "at another place",
                vec![plan_event("M", "S1", "B"), elsewhere("20")],
                "23",
                60,
            ),
            (
                "of two part deliveries the later counts",
                concat_events(vec![
                    arrival_events("20"),
                    vec![
                        plan_event("M", "S2", "B"),
                        movement_event("second", "C", "logistics.arrived", (s2, "DEDUI", "22")),
                    ],
                ]),
                "31",
                40,
            ),
            (
                "one of two has not come",
                concat_events(vec![arrival_events("20"), vec![plan_event("M", "S2", "B")]]),
                "31",
                220,
            ),
            (
                "a third party's shipment is ignored",
                vec![plan_event("C", "S1", "B")],
                "23",
                60,
            ),
            (
                "return shipments are ignored",
                concat_events(vec![arrival_events("20"), vec![plan_event("M", "R1", "M")]]),
                "31",
                0,
            ),
            (
                "a buyer that collects reports the arrival",
                vec![
                    plan_event("B", "F1", "B"),
                    movement_event("fetched", "C", "logistics.departed", ("shipment:@B:F1", "DEDUI", "22")),
                ],
                "31",
                40,
            ),
            (
                "a goods receipt proves arrival",
                vec![
                    plan_event("M", "S1", "B"),
                    receipt_event("counted", SHIPMENT, (20, 0), "22"),
                ],
                "31",
                40,
            ),
            (
                "both agreed on a later day",
                concat_events(vec![
                    arrival_events("25"),
                    vec![order_change_event(
                        json!({"delivery": {"incoterm": "DAP", "place": place("DEDUI"), "by": parse_short_date("24").to_string()}}),
                    )],
                ]),
                "31",
                20,
            ),
            (
                "both agreed on another place when they were at the first",
                concat_events(vec![
                    arrival_events("12"),
                    vec![
                        order_change_event(
                            json!({"delivery": {"incoterm": "DAP", "place": place("DEHAM"), "by": DEADLINE}}),
                        ),
                        movement_event("sent on", "C", "logistics.arrived", (SHIPMENT, "DEHAM", "25")),
                    ],
                ]),
                "31",
                100,
            ),
            (
                "nothing accrues after mutual cancellation",
                vec![order_change_event(json!({"cancel": {}}))],
                "23",
                60,
            ),
        ],
    );
    assert_cases(
        &late_delivery_clause(2, true),
        vec![
            ("grace to the second", arrival_events("22T23:59:59.000"), "31", 0),
            (
                "one millisecond after the grace period",
                arrival_events("22T23:59:59.001"),
                "31",
                20,
            ),
        ],
    );
    let once = json!({"when": {"late": {"grace": 2, "held_apart": false}}, "owes": {"once": {"share": 300}}});
    assert_cases(
        &once,
        vec![
            ("once, after grace", arrival_events("25"), "31", 300),
            ("not before", arrival_events("22"), "31", 0),
        ],
    );
}

#[test]
fn customs_holds_count_only_if_seller_is_at_fault() {
    let by_buyer = |decision, at| decision_event(decision, ("filing:@B:F", decision, decision == "hold"), at);
    let appeal = json!({"filing": "filing:@M:F", "appeal": "c".repeat(64), "decision": "#F hold", "upheld": true, "reason": {"en": "Right"}});
    let upheld = json!({"filing": "filing:@M:F", "appeal": "c".repeat(64), "decision": "#refuse", "upheld": true, "reason": {"en": "Right"}});
    let allowed = test_event("appeal", "D", "customs.appeal-answered", upheld);
    let hold = |decision: &'static str, at| decision_event(decision, ("filing:@M:F", decision, false), at);
    let twice = |filing: &str| {
        let subject = format!("filing:@M:{filing}");
        let inspected = decision_event(&format!("{filing} inspect"), (&subject, "inspect", false), "10");
        concat_events(vec![vec![inspected], hold_events(filing, false, ("11", "12"))])
    };
    let at_fault = ["F", "G", "H", "J", "K", "L"].map(|filing| hold_events(filing, true, ("10", "11")));
    let refused = ["F", "G", "H", "J", "K", "L"]
        .map(|filing| decision_event(filing, (&format!("filing:@M:{filing}"), "refuse", false), "10"));
    assert_cases(
        &late_delivery_clause(0, true),
        vec![
            (
                "in the middle",
                concat_events(vec![hold_events("F", false, ("21", "23")), arrival_events("25")]),
                "31",
                60,
            ),
            (
                "before the last moment",
                concat_events(vec![hold_events("F", false, ("10", "15")), arrival_events("25")]),
                "31",
                0,
            ),
            (
                "two at once count once",
                concat_events(vec![
                    hold_events("F", false, ("21", "23")),
                    hold_events("G", false, ("22", "24")),
                    arrival_events("25"),
                ]),
                "31",
                40,
            ),
            (
                "at fault",
                concat_events(vec![hold_events("F", true, ("21", "23")), arrival_events("25")]),
                "31",
                100,
            ),
            (
                "the buyer declared and gave cause",
                concat_events(vec![
                    vec![by_buyer("hold", "21"), by_buyer("release", "23")],
                    arrival_events("25"),
                ]),
                "31",
                60,
            ),
            (
                "an upheld appeal",
                concat_events(vec![
                    hold_events("F", true, ("21", "23")),
                    vec![test_event("appeal", "D", "customs.appeal-answered", appeal)],
                    arrival_events("25"),
                ]),
                "31",
                60,
            ),
            (
                "an ongoing hold pauses the delay",
                vec![plan_event("M", "S1", "B"), hold("hold", "22")],
                "02-20",
                40,
            ),
            (
                "then detained, then released",
                vec![
                    plan_event("M", "S1", "B"),
                    hold("inspect", "21"),
                    hold("detain", "22"),
                    hold("release", "23"),
                ],
                "25",
                60,
            ),
            (
                "three filings held twice each leave capacity for a fourth",
                concat_events(vec![
                    twice("F"),
                    twice("G"),
                    twice("H"),
                    hold_events("I", false, ("22", "24")),
                    arrival_events("25"),
                ]),
                "31",
                20,
            ),
            (
                "so do six for which the seller gave cause",
                concat_events(vec![
                    at_fault.concat(),
                    hold_events("I", false, ("22", "24")),
                    arrival_events("25"),
                ]),
                "31",
                60,
            ),
            (
                "and six that were refused",
                concat_events(vec![
                    refused.to_vec(),
                    hold_events("I", false, ("22", "24")),
                    arrival_events("25"),
                ]),
                "31",
                60,
            ),
            (
                "refused: other goods can be sent",
                vec![hold("hold", "21"), hold("refuse", "23")],
                "25",
                60,
            ),
            (
                "refused, and wrongly so",
                vec![hold("hold", "21"), hold("refuse", "23"), allowed],
                "25",
                20,
            ),
            (
                "refused for what the buyer declared",
                vec![decision_event("refuse", ("filing:@B:F", "refuse", true), "21")],
                "25",
                20,
            ),
            (
                "until its next declaration is taken",
                vec![
                    decision_event("refuse", ("filing:@B:F", "refuse", true), "21"),
                    decision_event("release", ("filing:@B:G", "release", false), "22"),
                ],
                "25",
                80,
            ),
        ],
    );
    assert_cases(
        &late_delivery_clause(0, false),
        vec![(
            "not agreed on",
            concat_events(vec![hold_events("F", false, ("21", "23")), arrival_events("25")]),
            "31",
            100,
        )],
    );
}

#[test]
fn corrections_change_the_outcome() {
    let earlier = || correction_event("C", json!({"at": zoned_time("22")}));
    let later = || correction_event("C", json!({"at": zoned_time("25")}));
    let elsewhere = || correction_event("C", json!({"place": place("DEHAM")}));
    let here = || correction_event("C", json!({"place": place("DEDUI")}));
    let undone = || correction_event("C", json!({"reason": "did-not-occur"}));
    assert_cases(
        &late_delivery_clause(0, true),
        vec![
            (
                "it came earlier",
                concat_events(vec![arrival_events("25"), vec![earlier()]]),
                "31",
                40,
            ),
            (
                "that was wrong too",
                concat_events(vec![arrival_events("25"), vec![earlier(), later()]]),
                "31",
                100,
            ),
            (
                "it was elsewhere",
                concat_events(vec![arrival_events("25"), vec![elsewhere()]]),
                "31",
                220,
            ),
            (
                "no, it was here",
                concat_events(vec![arrival_events("25"), vec![elsewhere(), here()]]),
                "31",
                100,
            ),
            (
                "it never came",
                concat_events(vec![arrival_events("25"), vec![undone()]]),
                "31",
                220,
            ),
        ],
    );
}

/// A seller that carries the goods reports their arrival itself. Its correction after a claim disputes the claim but
/// does not lower it.
#[test]
fn debtor_correction_disputes_but_does_not_lower_claim() {
    // Within the dispute period, and after it.
    for (days, disputed) in [(10, true), (11, false)] {
        assert_debtor_correction(days, disputed);
    }
}

fn assert_debtor_correction(days: i64, disputed: bool) {
    let mut harness = ContractHarness::with_clause(&late_delivery_clause(0, true));
    let apply = |harness: &mut ContractHarness, events: TestEvent| {
        harness.apply(&events);
        let worth = harness.contract.claim_value(&harness.contract.terms[0]);
        worth.map(|worth| (worth.share.0, worth.disputed))
    };
    apply(&mut harness, plan_event("M", "S1", "B"));
    apply(
        &mut harness,
        movement_event("arrived", "M", "logistics.arrived", (SHIPMENT, "DEDUI", "25")),
    );
    assert_eq!(harness.outcome_at("31").share.0, 100);
    let without = evaluate_clause(
        &harness.contract.terms[0],
        &harness.contract,
        parse_short_date("31"),
        TrustLevel::Independent,
    );
    assert_eq!(without.share.0, 220);
    let claim =
        json!({"contract": "contract:@B:K1", "clause": 0, "as_of": parse_short_date("31").to_string(), "share": 100});
    assert_eq!(
        apply(&mut harness, test_event("claim", "B", "contracts.claimed", claim)),
        Some((100, false))
    );
    harness.now = harness.now.plus_millis(days * DAY_MILLIS);
    let on_time = correction_event("M", json!({"at": zoned_time("20")}));
    assert_eq!(apply(&mut harness, on_time), Some((100, disputed)));
    // The buyer's report against its own interest counts.
    assert_eq!(
        apply(&mut harness, receipt_event("counted", SHIPMENT, (20, 0), "22")),
        Some((40, disputed))
    );
}

#[test]
fn outcome_lists_every_step_and_record() {
    let mut harness = ContractHarness::with_clause(&late_delivery_clause(2, true));
    let events = concat_events(vec![
        hold_events("F", false, ("21", "23")),
        arrival_events("28T05:00:00.000"),
    ]);
    events.iter().for_each(|events| harness.apply(events));
    let outcome = harness.outcome_at("31");
    let steps = json!([
        {"by": {"at": DEADLINE}},
        {"came": {"at": "2026-01-28T05:00:00.000Z"}},
        {"held": {"minutes": 2_880, "still": false}},
        {"days": {"started": 6, "free": 2}},
        {"each": {"count": 4, "share": 20, "makes": 80}},
    ]);
    assert_eq!(serde_json::to_value(&outcome.steps).unwrap(), steps);
    let mut records = ["arrived", "F hold"].map(|label| Hash::of(label.as_bytes()));
    records.sort();
    assert_eq!(
        (outcome.records, outcome.share.0, outcome.grows),
        (records.to_vec(), 80, false)
    );
}

/// A carrier may collude with the seller, so its timely arrival counts against the buyer only if it fits the buyer's
/// receipt date.
#[test]
fn carrier_report_must_fit_buyer_receipt_date() {
    let counted = |many, at: &str| receipt_event(&format!("counted {many}"), SHIPMENT, (many, 0), at);
    let counted_again = || {
        let TestEvent(_, who, kind, mut body) = counted(20, "30");
        body["instead"] = counted(0, "13").3["lines"].clone();
        TestEvent("again".to_owned(), who, kind, body)
    };
    let delivered = |at: &str| {
        let body = json!({"shipment": SHIPMENT, "place": place("DEDUI"), "at": zoned_time(at), "packages": 1});
        test_event(&format!("delivered {at}"), "B", "logistics.delivered", body)
    };
    let undoes = |label: &str| {
        let body = json!({"shipment": SHIPMENT, "record": label, "reason": "did-not-occur", "note": "?"});
        test_event("undone", "B", "logistics.corrected", body)
    };
    // M reports that another ten have arrived; B first counts none, and later all.
    let s2 = "shipment:@M:S2";
    let empty = || {
        let TestEvent(_, who, kind, mut body) = receipt_event("", s2, (20, 0), "30");
        body["instead"] = counted(10, "13").3["lines"].clone();
        vec![
            counted(10, "13"),
            plan_event("M", "S2", "B"),
            movement_event("second", "M", "logistics.arrived", (s2, "DEDUI", "13")),
            receipt_event("none", s2, (0, 0), "13"),
            TestEvent("again".to_owned(), who, kind, body),
        ]
    };
    let by_sea = order_change_event(json!({"delivery": {"incoterm": "FOB", "place": place("DEDUI"), "by": DEADLINE}}));
    // C reports arrival on the 12th. Each case ends with what the buyer can claim.
    let cases = [
        ("counted within a week", vec![counted(20, "19")], 0),
        ("counted weeks later", vec![counted(20, "30")], 200),
        ("none were there at first", vec![counted(0, "13"), counted_again()], 200),
        ("nor were those of the second shipment", empty(), 200),
        (
            "the buyer had reported receipt",
            vec![delivered("13"), counted(20, "30")],
            0,
        ),
        (
            "and takes it back",
            vec![delivered("13"), undoes("#delivered 13"), counted(20, "30")],
            200,
        ),
        (
            "or takes back something else",
            vec![delivered("13"), undoes(&"c".repeat(64)), counted(20, "30")],
            0,
        ),
        ("handed over on the way", vec![by_sea, counted(20, "30")], 0),
    ];
    for (description, events, share) in cases {
        let mut harness = ContractHarness::with_clause(&late_delivery_clause(0, true));
        arrival_events("12")
            .iter()
            .chain(&events)
            .for_each(|events| harness.apply(events));
        let contract = &harness.contract;
        let term = &harness.contract.terms[0];
        assert_eq!(
            evaluate_clause(term, contract, parse_short_date("31"), TrustLevel::Independent)
                .share
                .0,
            share,
            "{description}"
        );
        assert_eq!(harness.outcome_at("31").share.0, 0, "{description}");
    }
}

#[test]
fn a_late_report_of_an_earlier_arrival_counts() {
    let reported = |who, locode, at| {
        let body = json!({"shipment": SHIPMENT, "place": place(locode), "at": zoned_time(at), "mode": "rail", "reported": true});
        concat_events(vec![
            arrival_events("25"),
            vec![test_event("late", who, "logistics.arrived", body)],
        ])
    };
    assert_cases(
        &late_delivery_clause(0, true),
        vec![
            ("by the same carrier", reported("C", "DEDUI", "22"), "31", 40),
            ("at another place", reported("C", "DEHAM", "22"), "31", 100),
            ("by the seller", reported("M", "DEDUI", "22"), "31", 100),
        ],
    );
}
