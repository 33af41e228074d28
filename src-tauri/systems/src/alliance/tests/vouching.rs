//! Tests of vouching for members.

use super::{
    AllianceScenario, FOUR_OPERATORS, admit_step, alliance_scenario, expect_value, register_step, suspend_step,
};
use crate::alliance::records::{MemberVote, MemberVouched};
use crate::alliance::state::{MemberState, Vote};
use crate::alliance::vouching::{VouchedRole, counting_vouchers};
use crate::testing::{Scenario, Step, World, party, run_scenario_in, secret_key};
use crate::{RuleSet, State};
use ledger::{Party, Validator, ValidatorSet};
use serde_json::{Value, json};

fn vouch(who: &'static str, member: &str, roles: &[&str], rule: &'static str) -> Step {
    let trader = roles.contains(&"trader");
    let inspector = roles.contains(&"inspector");
    let body = json!({"party": format!("@{member}"), "trader": trader, "inspector": inspector});
    Step("", who, "alliance.member-vouched", body, rule)
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    let stored = |expected| expect_value("alliance:member/^S", "/vouchers", expected);
    let steps = vec![
        admit_step("M", "S", ""),
        admit_step("C", "S", ""),
        register_step("S", ""),
        stored(Value::Null),
        vouch("S", "K", &["trader"], "alliance.operator-only"),
        vouch("M", "M", &["trader"], "alliance.vouch-self"),
        vouch("M", "S", &[], "alliance.vouch-unchanged"),
        vouch("M", "S", &["trader"], ""),
        vouch("M", "S", &["trader"], "alliance.vouch-unchanged"),
        vouch("C", "S", &["trader", "inspector"], ""),
        stored(json!({"both": ["@C"], "inspector": [], "trader": ["@M"]})),
        vouch("C", "S", &["inspector"], ""),
        vouch("M", "S", &[], ""),
        stored(json!({"both": [], "inspector": ["@C"], "trader": []})),
        vouch("C", "S", &[], ""),
        stored(Value::Null),
    ];
    let too_early = vec![vouch("M", "B", &["trader"], "shared.rule-set")];
    vec![
        alliance_scenario(&FOUR_OPERATORS, "operators vouch and withdraw", steps),
        (
            World::with_rule_set(RuleSet::Three),
            Scenario("set 3 has no vouching", too_early),
        ),
    ]
}

fn counting(world: &World, set: &ValidatorSet, admits_anybody: bool) -> Vec<Party> {
    let State::Member(member) = world.state("alliance:member/^S") else {
        panic!("not a member");
    };
    counting_vouchers(&party("S"), member, VouchedRole::Trader, set, admits_anybody)
}

#[test]
fn vouching_counts_only_from_an_operator_for_a_member() {
    let run = |world, steps| run_scenario_in(world, Scenario("vouching", steps));
    let world = World::with_validators(&FOUR_OPERATORS);
    let set = world.alliance.validators.clone();
    let world = run(
        world,
        vec![vouch("M", "S", &["trader"], ""), vouch("C", "S", &["inspector"], "")],
    );
    assert!(counting(&world, &set, false).is_empty());
    assert_eq!(counting(&world, &set, true), [party("M")]);

    let world = run(world, vec![admit_step("M", "S", ""), admit_step("C", "S", "")]);
    assert_eq!(counting(&world, &set, false), [party("M")]);
    let without_voucher = World::with_validators(&[("C", 1)]).alliance.validators;
    assert!(counting(&world, &without_voucher, false).is_empty());

    let world = run(world, Vec::from(["C", "B", "D"].map(|who| suspend_step(who, "S", ""))));
    assert!(counting(&world, &set, true).is_empty());
}

#[test]
fn votes_and_vouching_of_the_largest_set_fit_in_a_state() {
    let validators = (0..ledger::limits::VALIDATORS).map(|index| {
        let key = secret_key(&index.to_string()).public();
        Validator {
            key,
            party: Party::of(key),
            weight: 1,
        }
    });
    let set = ValidatorSet::new(validators.collect()).unwrap();
    let record = MemberVouched {
        party: party("S"),
        trader: true,
        inspector: true,
    };
    let mut member = MemberState::default();
    for validator in set.validators() {
        member.vouchers.record(&validator.party, &record, &set);
        member.votes.push(Vote {
            party: validator.party,
            standing: MemberVote::Suspended,
        });
    }
    assert_eq!(member.vouchers.of(VouchedRole::Inspector).len(), 100);
    assert!(State::Member(member).to_canonical().len() <= ledger::limits::STATE_BYTES);
}
