//! Tests that, from rule set 2 on, one party cannot fill a bounded list that it shares with others.

use crate::shared::claims::CodeState;
use crate::shared::goods::Outcome;
use crate::testing::trade::{self, SHIPMENT};
use crate::testing::{Scenario, Step, World, day, party, place, run_scenario_in};
use crate::{RuleSet, State};
use ledger::Subject;
use serde_json::json;

#[test]
fn one_party_exhausts_exception_slots_only_under_set_1() {
    let body = json!({"shipment": SHIPMENT, "code": "delay", "packages": [], "place": place("CNXIA"), "at": day(14), "note": "Late"});
    for (rules, accepted) in [(RuleSet::One, [10, 0]), (RuleSet::Two, [9, 1])] {
        let mut world = run_scenario_in(
            World::with_rule_set(rules),
            Scenario("goods are packed", trade::packed_steps()),
        );
        let raised = ["M", "B"].map(|who| {
            let outcomes = (0..11).map(|_| world.submit("", who, "logistics.exception-raised", body.clone()));
            outcomes.filter(Result::is_ok).count()
        });
        assert_eq!(raised, accepted);
    }
}

#[test]
fn own_inspections_evict_failed_one_only_under_set_1() {
    let inspects = |who, outcome: &str| {
        let body = json!({"about": "lot:@M:COVERS", "outcome": outcome, "at": day(12)});
        Step("", who, "supply-chain.inspected", body, "")
    };
    for (rules, retained) in [(RuleSet::One, false), (RuleSet::Two, true)] {
        let mut steps = trade::setup();
        steps.push(inspects("T", "failed"));
        steps.extend((0..12).map(|_| inspects("M", "passed")));
        let world = run_scenario_in(World::with_rule_set(rules), Scenario("thirteen inspections", steps));
        let State::Lot(lot) = world.state("lot:@M:COVERS") else {
            panic!("not a lot")
        };
        let inspections = &lot.standing.inspections;
        assert_eq!(
            (inspections.last.len(), inspections.passed, inspections.failed),
            (8, 12, 1)
        );
        assert_eq!(
            inspections.last.iter().any(|known| known.outcome == Outcome::Failed),
            retained
        );
    }
}

#[test]
fn repeated_claims_leave_second_party_visible_under_set_2() {
    let claim = |code: CodeState, who: &str, number: u32, rules| {
        let shipment = Subject::owned("shipment", &party(who), &number.to_string()).unwrap();
        code.with_claim(&party(who), shipment, rules)
    };
    for (rules, parties, shown) in [(RuleSet::One, [7, 8], false), (RuleSet::Two, [1, 2], true)] {
        let ours = (0..30).fold(CodeState::default(), |code, number| claim(code, "M", number, rules));
        let both = claim(ours.clone(), "C", 0, rules);
        assert_eq!([ours.claimant_count(), both.claimant_count()], parties);
        assert_eq!((both.claims.len(), &both.claims[0]), (24, &ours.claims[0]));
        assert_eq!(both.claims.iter().any(|claim| claim.party == party("C")), shown);
    }
}
