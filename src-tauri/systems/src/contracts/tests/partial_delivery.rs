//! Tests delays when goods arrive in parts: shipped by the seller, collected by the buyer, or unannounced.

use super::harness::*;
use crate::RuleSet;
use crate::testing::trade::SHIPMENT;
use serde_json::json;

/// One early piece does not stop the clock, and a shipment that is no longer needed is not awaited.
#[test]
fn delivered_quantity_is_the_buyers_count() {
    let (s2, own) = ("shipment:@M:S2", "shipment:@B:S2");
    let counted = |came, at| {
        concat_events(vec![
            arrival_events("12"),
            vec![receipt_event("counted", SHIPMENT, (came, 0), at)],
        ])
    };
    let arrived = |shipment, at| movement_event("second", "C", "logistics.arrived", (shipment, "DEDUI", at));
    let second = |who, shipment, at| vec![plan_event(who, "S2", "B"), arrived(shipment, at)];
    assert_cases(
        &late_delivery_clause(0, true),
        vec![
            ("one piece came early", counted(1, "12"), "23", 60),
            (
                "the rest came late",
                concat_events(vec![
                    counted(1, "12"),
                    second("M", s2, "22"),
                    vec![receipt_event("rest", s2, (19, 0), "23")],
                ]),
                "31",
                40,
            ),
            (
                "another was planned by mistake",
                concat_events(vec![counted(20, "12"), vec![plan_event("M", "S2", "B")]]),
                "31",
                0,
            ),
            (
                "another came when nothing was missing",
                concat_events(vec![counted(20, "12"), second("M", s2, "28")]),
                "31",
                0,
            ),
            (
                "the buyer sends itself something later",
                concat_events(vec![
                    counted(20, "12"),
                    vec![plan_event("B", "S2", "B"), receipt_event("own", own, (1, 0), "28")],
                ]),
                "31",
                0,
            ),
            (
                "the buyer had the rest fetched, and that was late",
                concat_events(vec![
                    counted(10, "12"),
                    second("B", own, "25"),
                    vec![receipt_event("own", own, (10, 0), "25")],
                ]),
                "31",
                100,
            ),
            (
                "and has not counted it",
                concat_events(vec![counted(10, "12"), second("B", own, "25")]),
                "31",
                100,
            ),
            (
                "it fetches two parts, and has one",
                vec![
                    plan_event("B", "S1", "B"),
                    plan_event("B", "S2", "B"),
                    receipt_event("own", own, (10, 0), "12"),
                ],
                "23",
                60,
            ),
        ],
    );
}

#[test]
fn closing_the_order_stops_the_delay_from_set_5_on() {
    for (rules, closed_on, share) in [
        (RuleSet::Four, "23", 220),
        (RuleSet::Five, "23", 60),
        (RuleSet::Five, "15", 0),
    ] {
        let mut harness = ContractHarness::with_clause(&late_delivery_clause(0, true));
        harness.world.alliance.rules = rules;
        harness.now = parse_short_date(closed_on);
        let short = vec![
            receipt_event("counted", SHIPMENT, (19, 0), "12"),
            order_change_event(json!({"close": {}})),
        ];
        for event in concat_events(vec![arrival_events("12"), short]) {
            harness.apply(&event);
        }
        let outcome = harness.outcome_at("31");
        assert_eq!((outcome.share.0, outcome.grows), (share, rules == RuleSet::Four));
        harness.apply(&order_change_event(json!({"reopen": {}})));
        assert_eq!(harness.outcome_at("31").share.0, 220);
    }
}
