//! Property tests of clause evaluation for arbitrary events in any order.

use super::harness::{
    ContractHarness, TestEvent, decision_event, invoice_event, late_delivery_clause, movement_event, parse_short_date,
    payment_confirmed_event, payment_event, plan_event, receipt_event,
};
use crate::State;
use crate::contracts::evaluate::{TrustLevel, evaluate_clause};
use proptest::prelude::*;

/// The events of a shipment: its carrier, its arrival day and the day the buyer counts it, if any.
fn shipment_events(
    who: &str,
    number: usize,
    (by_seller, came, counted): (bool, Option<u32>, Option<u32>),
) -> Vec<Vec<TestEvent>> {
    let subject = format!("shipment:@{who}:S{number}");
    let carrier = if by_seller { "M" } else { "C" };
    let arrives = |day: u32| {
        let label = format!("{subject} arrives");
        movement_event(
            &label,
            carrier,
            "logistics.arrived",
            (&subject, "DEDUI", &day.to_string()),
        )
    };
    let receipt = |day: u32| receipt_event(&format!("{subject} counted"), &subject, (10, 1), &day.to_string());
    vec![
        came.map(arrives).into_iter().collect(),
        counted.map(receipt).into_iter().collect(),
    ]
}

/// The events of a customs hold, with its release if there is one.
fn customs_events(number: usize, (at_fault, from, long): (bool, u32, Option<u32>)) -> Vec<TestEvent> {
    let filing = format!("filing:@M:F{number}");
    let decision = |what: &str, at_fault, day: u32| {
        decision_event(&format!("{filing} {what}"), (&filing, what, at_fault), &day.to_string())
    };
    let release = long.map(|long| decision("release", false, (from + long).min(31)));
    [decision("hold", at_fault, from)].into_iter().chain(release).collect()
}

/// Generates the party that plans an order's shipments, and independent groups of events.
fn trade_strategy() -> impl Strategy<Value = (&'static str, Vec<Vec<TestEvent>>)> {
    let who = prop::sample::select(vec!["M", "B"]);
    let day = || prop::option::of(10..31_u32);
    let shipments = prop::collection::vec((any::<bool>(), day(), day()), 0..4);
    let holds = prop::collection::vec((any::<bool>(), 10..31_u32, prop::option::of(0..10_u32)), 0..4);
    (who, shipments, holds, day(), day()).prop_map(|(who, shipments, holds, paid, confirmed)| {
        let shipments = shipments
            .into_iter()
            .enumerate()
            .flat_map(|(number, what)| shipment_events(who, number, what));
        let holds = holds
            .into_iter()
            .enumerate()
            .map(|(number, what)| customs_events(number, what));
        let paid = paid.map(|day| vec![payment_event("R1", &day.to_string())]);
        let confirmed = confirmed.map(|day| vec![payment_confirmed_event("R1", true, &day.to_string())]);
        (who, shipments.chain(holds).chain(paid).chain(confirmed).collect())
    })
}

fn harness_after(who: &'static str, event_groups: &[Vec<TestEvent>]) -> ContractHarness {
    let mut harness = ContractHarness::with_clause(&late_delivery_clause(1, true));
    let before = (0..4).map(|number| plan_event(who, &format!("S{number}"), "B"));
    before.for_each(|event| harness.apply(&event));
    harness.apply(&invoice_event("R1", "20"));
    event_groups.iter().flatten().for_each(|event| harness.apply(event));
    harness
}

fn state_bytes(who: &'static str, event_groups: &[Vec<TestEvent>]) -> Vec<u8> {
    State::Contract(Box::new(harness_after(who, event_groups).contract)).to_canonical()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn amount_owed_grows_monotonically_up_to_cap((who, event_groups) in trade_strategy()) {
        let harness = harness_after(who, &event_groups);
        let mut before = 0;
        for month in 1..4 {
            for day in 1..29 {
                let outcome = harness.outcome_at(&format!("{month:02}-{day:02}"));
                prop_assert!((before..=500).contains(&outcome.share.0), "{month}-{day}: {outcome:#?}");
                before = outcome.share.0;
            }
        }
    }

    /// Otherwise a claim would be worth nothing until the buyer reports, and due before it could be disputed.
    #[test]
    fn trusting_fewer_reports_never_lowers_amount((who, event_groups) in trade_strategy()) {
        let contract = harness_after(who, &event_groups).contract;
        for day in 10..32 {
            let by = |trust| evaluate_clause(&contract.terms[0], &contract, parse_short_date(&day.to_string()), trust).share;
            let shares = [TrustLevel::All, TrustLevel::Independent, TrustLevel::BuyerOnly].map(by);
            prop_assert!(shares.is_sorted(), "{day}: {shares:?}");
        }
    }

    #[test]
    fn independent_events_commute((who, event_groups) in trade_strategy(), turn in 0..12_usize) {
        let mut other = event_groups.clone();
        other.rotate_left(turn.min(event_groups.len()));
        let back: Vec<_> = event_groups.iter().rev().cloned().collect();
        let first = state_bytes(who, &event_groups);
        prop_assert_eq!(&first, &state_bytes(who, &other));
        prop_assert_eq!(&first, &state_bytes(who, &back));
    }
}
