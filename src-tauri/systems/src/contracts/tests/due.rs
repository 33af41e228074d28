//! Tests that an amount due stays due despite later claims, or corrections by a colluding or mistaken carrier or
//! inspector.

use super::abuse::goods_receipt;
use super::lifecycle::{
    CONTRACT, accepted_contract, advance_days, arrival_correction, carried_by_c, claim_step, contract_state,
    current_view, dispute_step, late_delivery_clause, one_off_clause, run_contract_scenario, scenario_from_parts, step,
};
use crate::contracts::view::ClaimStage;
use crate::shared::subject_state::SubjectState;
use crate::testing::{Step, day};
use serde_json::{Value, json};

/// Description, steps up to the claim, later steps, and the basis points due at the end.
type DueCase = (&'static str, Vec<Step>, Vec<Step>, Option<u32>);

fn assert_due(clause: &Value, cases: Vec<DueCase>) {
    for (promise, claimed, then, share) in cases {
        let world = run_contract_scenario(scenario_from_parts(
            promise,
            vec![accepted_contract(json!([clause])), claimed, then],
        ));
        let due = contract_state(&world).contract().unwrap().due(0, world.time());
        assert_eq!(due.map(|due| due.share.0), share, "{promise}");
        let shown = current_view(&world).clauses.remove(0);
        let total = shown.claim.and_then(|claim| match claim.stage {
            ClaimStage::Due => Some(claim.share),
            _ => claim.due_before,
        });
        assert_eq!(total.map(|total| total.0 - shown.met.0), share, "shown: {promise}");
    }
}

/// C reports 12 January for goods that arrive in March, then corrects the date.
fn mistyped_arrival() -> [Step; 2] {
    let mut right = arrival_correction("C", 12);
    right.3["at"] = json!({"time": "2026-03-01T04:00:00.000Z", "zone": "+01:00"});
    [carried_by_c(12).pop().unwrap(), right]
}

/// The goods are still in transit, and these claims are made.
fn undelivered_steps(claims: Vec<Step>) -> Vec<Step> {
    let mut steps = carried_by_c(12);
    steps.pop();
    steps.extend(claims);
    steps
}

#[test]
fn late_carrier_correction_does_not_reduce_amount_due() {
    let came_late = || {
        let mut steps = carried_by_c(25);
        steps.extend([goods_receipt(20, None, 25), claim_step("", "B", (0, 250), "")]);
        steps
    };
    let never_came = || undelivered_steps(vec![claim_step("", "B", (0, 500), "")]);
    let mistyped = |between: u32, after: u32| {
        let [wrong, right] = mistyped_arrival();
        vec![wrong, advance_days(between), right, advance_days(after)]
    };
    let [wrong, _] = self::mistyped_arrival();
    assert_due(
        &late_delivery_clause(0),
        vec![
            (
                "it reports nothing more",
                came_late(),
                vec![advance_days(11)],
                Some(250),
            ),
            (
                "it corrects itself in time",
                came_late(),
                vec![arrival_correction("C", 23), advance_days(11)],
                Some(150),
            ),
            (
                "and too late",
                came_late(),
                vec![advance_days(11), arrival_correction("C", 19)],
                Some(250),
            ),
            (
                "it is wrong when something is due",
                never_came(),
                vec![advance_days(11), wrong],
                Some(500),
            ),
            ("it was wrong for a while", never_came(), mistyped(0, 11), Some(500)),
            (
                "then it can be disputed for as long again",
                never_came(),
                mistyped(9, 9),
                None,
            ),
        ],
    );
}

/// Five days of delay are due. Then B claims all that has accrued since.
#[test]
fn further_claim_preserves_amount_due() {
    let rest = || {
        let mut five = claim_step("five", "B", (0, 250), "");
        five.3["as_of"] = json!("2026-01-25T12:00:00.000Z");
        undelivered_steps(vec![five, advance_days(11), claim_step("rest", "B", (0, 500), "")])
    };
    let met = step("", "B", "contracts.met", json!({"contract": CONTRACT, "clause": 0}), "");
    let [wrong, _] = mistyped_arrival();
    assert_due(
        &late_delivery_clause(0),
        vec![
            ("the rest can be disputed", rest(), vec![], Some(250)),
            (
                "it is",
                rest(),
                vec![dispute_step("M", "rest", ""), advance_days(11)],
                Some(250),
            ),
            ("it is not", rest(), vec![advance_days(11)], Some(500)),
            (
                "a carrier undoes the rest",
                rest(),
                vec![wrong, advance_days(11)],
                Some(250),
            ),
            (
                "what was due is met, the rest is not",
                rest(),
                vec![met, advance_days(11)],
                Some(250),
            ),
        ],
    );
}

#[test]
fn inspector_can_retract_only_within_dispute_period() {
    let inspects = |outcome: &str| {
        let body = json!({"about": "lot:@M:COVERS", "outcome": outcome, "contract": CONTRACT, "at": day(12)});
        step("", "T", "supply-chain.inspected", body, "")
    };
    let found = || vec![inspects("failed"), claim_step("", "B", (0, 100), "")];
    assert_due(
        &one_off_clause(json!({"failed": {"inspector": "@T"}}), 100),
        vec![
            ("in time", found(), vec![inspects("passed"), advance_days(11)], None),
            (
                "too late",
                found(),
                vec![advance_days(11), inspects("passed")],
                Some(100),
            ),
        ],
    );
}
