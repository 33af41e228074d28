//! Scenarios for loans between two firms and with a partner without a key, and their effect on scores.

use super::{advance_days, credit_step, deadline, expect_value, subject_history, with_member, without_member};
use crate::RuleSet;
use crate::credit::report::CreditReport;
use crate::credit::score::{AsOf, Model, Profile, TradeGraph};
use crate::testing::{Scenario, Step, World, party, profile, run_scenario_in};
use serde_json::{Value, json};

const LOAN: &str = "loan:@M:L1";

/// M lends to B: half is due on 1 April and half on 1 May, with ten days of grace.
fn proposal() -> Value {
    json!({"number": "L1", "lender": {"party": "@M"}, "borrower": {"party": "@B"}, "grace_days": 10,
        "instalments": [{"due": deadline(4, 1), "share": 5_000}, {"due": deadline(5, 1), "share": 5_000}],
        "until": deadline(3, 8), "~": {"amount": {"amount": 100, "currency": "EUR"}, "loan_terms": {}}})
}

pub(super) fn step(who: &'static str, name: &str, rule: &'static str) -> Step {
    credit_step(who, "loan-updated", json!({"loan": LOAN, "step": name}), rule)
}

pub(super) fn share_step(who: &'static str, name: &str, share: u32, rule: &'static str) -> Step {
    credit_step(
        who,
        "loan-updated",
        json!({"loan": LOAN, "step": name, "share": share}),
        rule,
    )
}

fn proposals() -> Scenario {
    let propose = |member: &str, value: Value, rule| {
        credit_step("M", "loan-proposed", with_member(proposal(), member, value), rule)
    };
    let backwards = json!([{"due": deadline(5, 1), "share": 5_000}, {"due": deadline(4, 1), "share": 5_000}]);
    let steps = vec![
        credit_step("C", "loan-proposed", proposal(), "credit.loan-parties"),
        propose("borrower", json!({"party": "@M"}), "credit.loan-parties"),
        propose(
            "instalments",
            json!([{"due": deadline(4, 1), "share": 9_999}]),
            "credit.loan-terms",
        ),
        propose("instalments", backwards, "credit.loan-terms"),
        propose("until", deadline(2, 1), "credit.over"),
        credit_step(
            "M",
            "loan-proposed",
            without_member(proposal(), "~"),
            "credit.loan-terms",
        ),
        credit_step(
            "M",
            "loan-proposed",
            without_member(proposal(), "until"),
            "credit.loan-terms",
        ),
        credit_step("M", "loan-proposed", proposal(), ""),
        expect_value("credit:@B:self", "", Value::Null),
        step("M", "accepted", "credit.loan-step"),
        step("C", "accepted", "credit.loan-step"),
        step("M", "paid-out", "credit.loan-step"),
        advance_days(8),
        step("B", "accepted", "credit.over"),
        step("B", "cancelled", ""),
    ];
    Scenario("a loan needs whole terms and a timely acceptance", steps)
}

pub(super) fn paid_out_steps() -> Vec<Step> {
    vec![
        credit_step("M", "loan-proposed", proposal(), ""),
        step("B", "accepted", ""),
        step("M", "paid-out", ""),
    ]
}

fn lifecycle() -> Scenario {
    let mut steps = paid_out_steps();
    steps.extend([
        step("B", "cancelled", "credit.loan-step"),
        step("B", "received", ""),
        step("M", "cancelled", "credit.loan-step"),
        share_step("B", "repayment-confirmed", 5_000, "credit.loan-step"),
        step("M", "repayment-confirmed", "credit.loan-share"),
        share_step("M", "repayment-confirmed", 4_999, ""),
        share_step("M", "repayment-confirmed", 0, "credit.loan-share"),
        // The last moment of the grace period.
        advance_days(41),
        share_step("M", "defaulted", 5_000, "credit.loan-not-overdue"),
        advance_days(1),
        share_step("M", "defaulted", 4_999, "credit.loan-not-overdue"),
        share_step("M", "defaulted", 5_001, "credit.loan-not-overdue"),
        share_step("B", "defaulted", 5_000, "credit.loan-step"),
        share_step("M", "defaulted", 5_000, ""),
        step("B", "default-withdrawn", "credit.loan-step"),
        step("B", "settled", "credit.loan-step"),
        share_step("M", "repayment-confirmed", 10_000, ""),
        step("B", "contested", ""),
        step("B", "contested", "credit.loan-step"),
        step("M", "default-withdrawn", ""),
        expect_value(LOAN, "/stage", json!("repaid")),
    ]);
    Scenario(
        "each side takes its own steps, and a default needs arrears beyond the grace period",
        steps,
    )
}

fn one_sided() -> Scenario {
    let body = with_member(
        without_member(proposal(), "until"),
        "borrower",
        json!({"partner": "partner:@M:Z"}),
    );
    let foreign = with_member(body.clone(), "lender", json!({"party": "@C"}));
    let steps = vec![
        Step(
            "",
            "M",
            "parties.partner-named",
            json!({"number": "Z", "profile": profile("Z")}),
            "",
        ),
        credit_step("C", "loan-proposed", foreign, "credit.loan-parties"),
        credit_step("M", "loan-proposed", body, ""),
        step("M", "paid-out", ""),
        share_step("M", "repayment-confirmed", 10_000, ""),
        share_step("M", "repayment-confirmed", 1_000, ""),
        advance_days(60),
        share_step("M", "defaulted", 5_000, ""),
        expect_value(LOAN, "/tells", json!([])),
        step("M", "settled", ""),
    ];
    Scenario("a firm keeps a loan to a partner without a key alone", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![proposals(), lifecycle(), one_sided()]
}

#[test]
fn borrower_role_needs_rule_set_2() {
    let mut profile = profile("Z");
    profile["roles"] = json!(["borrower"]);
    let verdicts = [RuleSet::One, RuleSet::Two].map(|rules| {
        let body = json!({"number": "Z", "profile": profile});
        let outcome = World::with_rule_set(rules).submit("", "M", "parties.partner-named", body);
        outcome.map_err(|violation| violation.rule)
    });
    assert_eq!(verdicts, [Err("shared.rule-set"), Ok(())]);
}

#[test]
fn rule_set_1_has_no_loans() {
    let steps = vec![credit_step("M", "loan-proposed", proposal(), "shared.rule-set")];
    run_scenario_in(
        World::with_rule_set(RuleSet::One),
        Scenario("a loan under set 1", steps),
    );
}

fn profile_of(world: &World, name: &str) -> Profile {
    let mut profile = Profile::new(party(name));
    for committed in subject_history(world, &crate::credit::records::credit_file(&party(name))) {
        let earlier = |id: &ledger::Hash| world.history.iter().find(|(record, ..)| record.id() == *id);
        profile
            .add_under(world.alliance.rules, &committed, |id| Some(earlier(id)?.1.clone()))
            .unwrap();
    }
    profile
}

/// The report in the best case for a ring: every firm counts as corroborated.
pub(super) fn report_of(world: &World, name: &str) -> CreditReport {
    let graph = TradeGraph {
        is_operator: &|_| true,
        partners: &|_| Vec::new(),
        vouchers: &|_| Vec::new(),
    };
    let height = 1;
    let time = world.time();
    CreditReport::new(&profile_of(world, name), &graph, AsOf { height, time }, Model::Three)
}

#[test]
fn twenty_firms_gain_nothing_by_lending_among_themselves() {
    let names: Vec<String> = (0..20).map(|member| format!("ring{member}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = World::with_parties(&names);
    let before: Vec<CreditReport> = names.iter().map(|name| report_of(&world, name)).collect();
    for (at, lender) in names.iter().copied().enumerate() {
        for (distance, last) in [
            (1, json!({"step": "repayment-confirmed", "share": 10_000})),
            (7, json!({"step": "settled"})),
        ] {
            let borrower = names[(at + distance) % names.len()];
            let mut body = proposal();
            body["number"] = json!(borrower);
            body["lender"] = json!({"party": party(lender)});
            body["borrower"] = json!({"party": party(borrower)});
            world.submit("", lender, "credit.loan-proposed", body).unwrap();
            for (who, mut body) in [
                (borrower, json!({"step": "accepted"})),
                (borrower, json!({"step": "received"})),
                (borrower, json!({"step": "repayment-reported", "share": 10_000})),
                (lender, last),
            ] {
                body["loan"] = json!(format!("loan:{}:{borrower}", party(lender)));
                world.submit("", who, "credit.loan-updated", body).unwrap();
            }
        }
    }
    for (name, before) in names.iter().zip(before) {
        assert!(world.entries[&crate::credit::records::credit_file(&party(name))].count >= 10);
        assert_eq!(report_of(&world, name), before);
        assert!(profile_of(&world, name).partners().is_empty());
    }
}

/// The borrower's faults, late payments, disputes and shown contests, given the steps before and after a default.
fn standing_after_default(before: Vec<Step>, after: Vec<Step>) -> (u32, u32, u32, usize) {
    let mut steps = paid_out_steps();
    steps.extend(before);
    steps.extend([advance_days(45), share_step("M", "defaulted", 5_000, "")]);
    steps.extend(after);
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a default", steps));
    assert_eq!(report_of(&world, "M").buyer, report_of(&world, "C").buyer);
    let buyer = report_of(&world, "B").buyer;
    let contests = (world.history.iter()).filter(|(_, payload, _)| payload.body()["step"] == "contested");
    let shown = contests.filter(|(record, ..)| buyer.score.parts.iter().any(|part| part.records == [record.id()]));
    let shown = shown.count();
    (buyer.score.faults, buyer.facts.late, buyer.facts.disputed, shown)
}

#[test]
fn borrowers_word_or_silence_does_not_lessen_a_default() {
    let reported = |share| share_step("B", "repayment-reported", share, "");
    for (before, after) in [
        (vec![step("B", "received", "")], vec![]),
        (vec![], vec![]),
        (vec![reported(5_000)], vec![]),
        (vec![reported(10_000)], vec![]),
        (vec![], vec![reported(10_000)]),
        (vec![], vec![step("M", "settled", "")]),
    ] {
        assert_eq!(standing_after_default(before, after), (1, 1, 0, 0));
    }
}

#[test]
fn contested_default_shows_as_contested_until_it_is_withdrawn_or_expires() {
    let contested_then = |rest: Vec<Step>| {
        let mut after = vec![step("B", "contested", "")];
        after.extend(rest);
        standing_after_default(vec![], after)
    };
    let withdrawn = || step("M", "default-withdrawn", "");
    let anew = share_step("M", "defaulted", 5_000, "");
    assert_eq!(contested_then(vec![]), (1, 1, 0, 1));
    assert_eq!(contested_then(vec![withdrawn(), anew]), (1, 1, 0, 1));
    assert_eq!(contested_then(vec![withdrawn()]), (0, 0, 0, 0));
    assert_eq!(contested_then(vec![advance_days(1_826)]), (0, 0, 0, 0));
}
