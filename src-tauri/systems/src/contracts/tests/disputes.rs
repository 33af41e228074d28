//! Tests mediation, arbitration and contested credit entries, with their effect on scores.

use super::lifecycle::{
    CONTRACT, accept_settlement, carried_by_c, claim_step, dispute_step, late_delivery_clause, offer_body,
    offer_settlement, step,
};
use crate::contracts::records::Side;
use crate::contracts::view::{DisputeStage, dispute_view};
use crate::credit::records::credit_file;
use crate::credit::score::{AsOf, ContestStage, Model, Profile, Score, TradeGraph, score};
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, party, run_scenario_in};
use crate::{CommittedRecord, RuleSet, State};
use ledger::{Hash, Subject};
use serde_json::{Value, json};

const DISPUTE: &str = "dispute:@B:D1";

pub(super) fn third_party(role: &str) -> Value {
    json!({"party": "@T", "role": role, "days": 30})
}

pub(super) fn run(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("steps", steps))
}

pub(super) fn new_world(steps: Vec<Step>) -> World {
    run(World::with_parties(&["M", "C", "B"]), steps)
}

pub(super) fn history_of<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let written = (world.history.iter()).filter(|(record, ..)| record.subjects().contains(subject));
    let committed = written.map(|(record, payload, height)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: World::start_time(),
    });
    committed.collect()
}

pub(super) fn days_pass(days: i64) -> Step {
    step("", "", "days-pass", json!(days), "")
}

fn offer(third: Value, rule: &'static str) -> Step {
    let mut body = offer_body(&json!([late_delivery_clause(0)]));
    body["third_party"] = third;
    step("", "B", "contracts.offered", body, rule)
}

fn contract_with(role: &str) -> Vec<Step> {
    let mut steps = trade::agreed_steps();
    let accepted = json!({"contract": CONTRACT, "order": ORDER});
    steps.extend([
        offer(third_party(role), ""),
        step("", "M", "contracts.accepted", accepted, ""),
    ]);
    steps
}

fn refer(number: &str, role: &str, rule: &'static str) -> Step {
    let body = json!({"number": number, "contract": CONTRACT, "claim": "#claim", "against": "@M", "third_party": third_party(role)});
    step("", "B", "contracts.referred", body, rule)
}

/// The goods came five days late; B claims 2.5 % and M disputes it.
fn disputed(role: &str) -> Vec<Step> {
    let mut steps = contract_with(role);
    steps.extend(carried_by_c(25));
    steps.extend([
        claim_step("claim", "B", (0, 250), ""),
        refer("D1", role, "contracts.undisputed"),
        dispute_step("M", "claim", ""),
    ]);
    steps
}

fn answer(who: &'static str, (answer, share): (&str, Option<u32>), rule: &'static str) -> Step {
    let body = json!({"dispute": DISPUTE, "answer": answer, "contract": CONTRACT, "claim": "#claim", "share": share});
    step("", who, "contracts.dispute-answered", body, rule)
}

fn statement(who: &'static str, rule: &'static str) -> Step {
    step("", who, "contracts.statement", json!({"dispute": DISPUTE}), rule)
}

fn settled_is(share: Value) -> Step {
    let expected = json!({"of": CONTRACT, "at": "/terms/0/claim/settled", "is": share});
    step("", "", "is", expected, "")
}

fn arbitration(share: u32) -> Vec<Step> {
    let mut steps = disputed("arbitrator");
    steps.extend([
        refer("D1", "mediator", "contracts.third-party"),
        refer("D1", "arbitrator", ""),
        refer("D2", "arbitrator", "contracts.referred"),
        statement("M", ""),
        statement("T", ""),
        statement("C", "contracts.stranger"),
        answer("B", ("award", Some(250)), "contracts.answer"),
        answer("B", ("withdraw", None), "contracts.answer"),
        answer("T", ("uphold", None), "contracts.answer"),
        answer("T", ("award", Some(251)), "contracts.settle-most"),
        answer("T", ("award", Some(share)), ""),
        settled_is(json!(share)),
        answer("T", ("award", Some(1)), "contracts.dispute-ended"),
    ]);
    steps
}

fn mediation(share: u32) -> Vec<Step> {
    let mut steps = disputed("mediator");
    steps.extend([
        refer("D1", "mediator", ""),
        answer("T", ("award", Some(share)), "contracts.answer"),
        answer("T", ("propose", Some(share)), ""),
        offer_settlement("first", "M", ("claim", share), ""),
        settled_is(Value::Null),
        accept_settlement("B", "first", ""),
        settled_is(json!(share)),
    ]);
    steps
}

/// The goods never come. A first claim is due; the second is disputed and referred.
fn referred_second_claim() -> Vec<Step> {
    let claim = |label, as_of: &str, share: u32, rule| {
        let body = json!({"contract": CONTRACT, "clause": 0, "as_of": as_of, "share": share});
        step(label, "B", "contracts.claimed", body, rule)
    };
    let mut steps = contract_with("arbitrator");
    steps.extend([
        claim("", "2026-01-23T04:00:00.000Z", 150, ""),
        days_pass(11),
        claim("claim", "2026-01-25T04:00:00.000Z", 250, ""),
        dispute_step("M", "claim", ""),
        refer("D1", "arbitrator", ""),
        claim_step("", "B", (0, 500), "contracts.referred"),
        answer("T", ("award", Some(149)), "contracts.award-least"),
    ]);
    steps
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut neutral = trade::agreed_steps();
    let mut late = referred_second_claim();
    let mut declined = referred_second_claim();
    let named = |party: &str| json!({"party": party, "role": "mediator", "days": 30});
    neutral.extend([
        offer(named("@M"), "contracts.third-party-side"),
        offer(named("@K"), "shared.no-such-subject"),
    ]);
    late.extend([
        days_pass(31),
        answer("T", ("award", Some(200)), "contracts.referral-over"),
        claim_step("", "B", (0, 500), ""),
    ]);
    declined.extend([
        answer("T", ("decline", None), ""),
        settled_is(Value::Null),
        refer("D2", "arbitrator", ""),
    ]);
    vec![
        Scenario("the third party is a registered firm and neither side", neutral),
        Scenario("an award settles the claim", arbitration(100)),
        Scenario("a proposal needs both sides", mediation(100)),
        Scenario("the deadline frees the sides", late),
        Scenario("the arbitrator declines", declined),
    ]
}

fn profile_of(world: &World, name: &str) -> Profile {
    let mut profile = Profile::new(party(name));
    let find = |id: &Hash| {
        let found = world.history.iter().find(|(record, ..)| record.id() == *id);
        found.map(|(_, payload, _)| payload.clone())
    };
    for one in history_of(world, &credit_file(&party(name))) {
        profile.add(&one, find).unwrap();
    }
    profile
}

fn score_of(world: &World, name: &str, side: Side) -> Score {
    let graph = TradeGraph {
        is_operator: &|other| *other != party(name),
        partners: &|_| Vec::new(),
        vouchers: &|_| Vec::new(),
    };
    let time = World::start_time();
    score(
        &profile_of(world, name),
        side,
        &graph,
        AsOf { height: 1, time },
        Model::Three,
    )
}

fn reasons(world: &World) -> Vec<Vec<(i32, Option<String>)>> {
    let of = |(name, side): (&str, Side)| {
        let parts = score_of(world, name, side).parts.into_iter();
        parts.map(|part| (part.points, part.reason.en)).collect()
    };
    [("M", Side::Seller), ("B", Side::Buyer)].map(of).to_vec()
}

fn stage_of(world: &World) -> DisputeStage {
    let (subject, State::Dispute(state)) = (world.subject(DISPUTE), world.state(DISPUTE)) else {
        panic!("not a dispute")
    };
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let view = dispute_view(&subject, state, &history_of(world, &subject), world.time(), &lookup);
    view.unwrap().stage
}

#[test]
fn award_changes_credit_files_as_a_settlement_does() {
    let open = reasons(&new_world(disputed("arbitrator")));
    for share in [0, 100] {
        let awarded = new_world(arbitration(share));
        let settled = new_world(mediation(share));
        assert_eq!(reasons(&awarded), reasons(&settled));
        assert_ne!(reasons(&awarded), open);
        let stages = [&awarded, &settled].map(stage_of);
        assert_eq!(stages, [DisputeStage::Awarded, DisputeStage::Settled]);
    }
    let lapsed = run(new_world(referred_second_claim()), vec![days_pass(31)]);
    assert_eq!(stage_of(&lapsed), DisputeStage::Expired);
}

#[test]
fn rule_set_1_has_no_third_party() {
    let mut steps = trade::agreed_steps();
    steps.push(offer(third_party("arbitrator"), "shared.rule-set"));
    let accepted = json!({"contract": CONTRACT, "order": ORDER, "facts": "a".repeat(64)});
    steps.push(step("", "M", "contracts.accepted", accepted, "shared.rule-set"));
    let world = run(World::with_rule_set(RuleSet::One), steps);
    assert!(!world.entries.contains_key(&world.subject(CONTRACT)));
}

/// M delivered late, and contests that entry as `dispute:@M:W1`.
fn contested(with_arbitrator: bool) -> World {
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(26)});
    let mut steps = contract_with("arbitrator");
    steps.extend(trade::plan_and_pack());
    steps.extend(trade::transport_steps(25));
    steps.extend(trade::delivery_steps(26));
    steps.push(step("", "B", "marketplace.received", received, ""));
    let world = new_world(steps);
    assert_eq!(score_of(&world, "M", Side::Seller).score, 209);
    let entry = profile_of(&world, "M")
        .adverse_entries(World::start_time(), Model::Three)
        .remove(0);
    let mut body = json!({"number": "W1", "about": entry.about, "against": entry.against, "fault": entry.fault, "records": entry.records});
    if with_arbitrator {
        (body["contract"], body["third_party"]) = (json!(CONTRACT), third_party("arbitrator"));
    }
    let contest = |who, rule| step("", who, "contracts.contested", body.clone(), rule);
    run(world, vec![contest("C", "contracts.stranger"), contest("M", "")])
}

#[test]
fn contest_shows_in_the_score_and_only_others_can_strike_the_entry() {
    use ContestStage::{Contested, Dismissed};
    let open = Some(Some(Contested));
    let refused = "contracts.answer";
    for (with_arbitrator, who, answer, rule, points, stage) in [
        (false, "M", "concede", refused, 209, open),
        (true, "M", "uphold", refused, 209, open),
        (false, "T", "uphold", "contracts.stranger", 209, open),
        (true, "T", "decline", "", 209, open),
        (true, "T", "dismiss", "", 209, Some(Some(Dismissed))),
        (false, "M", "withdraw", "", 209, Some(None)),
        (false, "B", "concede", "", 238, None),
        (true, "T", "uphold", "", 238, None),
    ] {
        let body = json!({"dispute": "dispute:@M:W1", "answer": answer});
        let answered = step("", who, "contracts.dispute-answered", body, rule);
        let world = run(contested(with_arbitrator), vec![answered]);
        let score = score_of(&world, "M", Side::Seller);
        let entries = profile_of(&world, "M").adverse_entries(World::start_time(), Model::Three);
        let is_shown = (score.parts.iter()).any(|part| part.reason.texts().any(|text| text.contains("contests")));
        assert_eq!(
            (score.score, entries.first().map(|entry| entry.stage), is_shown),
            (points, stage, stage == open),
            "{who} {answer}"
        );
    }
}
