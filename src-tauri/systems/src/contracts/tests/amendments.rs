//! Tests amendments, and contracts that are concluded after shipping has begun.

use super::disputes::{days_pass, history_of, new_world, run, third_party};
use super::lifecycle::{
    CONTRACT, accepted_contract, carried_by_c, late_delivery_clause, offer_body, one_off_clause, shortage_clause, step,
};
use crate::contracts::earlier::replay;
use crate::contracts::evaluate::{TrustLevel, evaluate_clause};
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day};
use crate::{Payload, State};
use serde_json::{Value, json};

fn per_day(share: u32) -> Value {
    json!({"when": {"late": {"grace": 0, "held_apart": true}}, "owes": {"per-day": {"share": share, "cap": 5_000}}})
}

fn terms(ended: &[u8], clauses: Value) -> Value {
    json!({"contract": CONTRACT, "ended": ended, "clauses": clauses, "dispute_days": 20, "law": "CN", "forum": "CIETAC",
        "third_party": third_party("arbitrator")})
}

fn offer(terms: &Value, rule: &'static str) -> Step {
    step("amendment", "B", "contracts.amendment-offered", terms.clone(), rule)
}

fn answer(who: &'static str, agreed: &Value, rule: &'static str) -> Step {
    let body = json!({"contract": CONTRACT, "offer": "#amendment", "agreed": agreed});
    step("", who, "contracts.amendment-answered", body, rule)
}

/// Forty days late at 0.1 % a day; from then on it is 0.2 %, and a sum for being late at all.
fn amended() -> Vec<Step> {
    let once = one_off_clause(json!({"late": {"grace": 0, "held_apart": true}}), 300);
    let agreed = terms(&[0], json!([per_day(20), once]));
    let mut steps = accepted_contract(json!([per_day(10)]));
    steps.extend([
        offer(&terms(&[1], json!([])), "contracts.no-such-clause"),
        offer(&terms(&[], json!(vec![per_day(1); 12])), "contracts.full"),
        offer(&terms(&[0], json!([])), ""),
        answer("B", &Value::Null, ""),
        answer("M", &terms(&[0], json!([])), "contracts.amendment-gone"),
        offer(&agreed, ""),
        answer("B", &agreed, "contracts.own-offer"),
        answer("C", &agreed, "contracts.stranger"),
        answer("M", &terms(&[0], json!([])), "contracts.amendment-gone"),
        answer("M", &agreed, ""),
        offer(&agreed, "contracts.no-such-clause"),
    ]);
    steps
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut empty = trade::packed_steps();
    let stated = json!({"contract": CONTRACT, "order": ORDER});
    empty.extend([
        step("", "B", "contracts.offered", offer_body(&json!([per_day(10)])), ""),
        step("", "M", "contracts.facts-stated", stated.clone(), "shared.not-yours"),
        step("", "B", "contracts.facts-stated", stated, "contracts.facts"),
    ]);
    vec![
        Scenario("a contract is amended", amended()),
        Scenario("stated facts cover the order's records", empty),
    ]
}

/// What each clause gives now, by all reports and by independent ones.
fn shares(world: &World) -> Vec<[u32; 2]> {
    let State::Contract(contract) = world.state(CONTRACT) else {
        panic!("not a contract")
    };
    let by = |term, trust| evaluate_clause(term, contract, world.time(), trust).share.0;
    let terms = contract.terms.iter();
    terms
        .map(|term| [by(term, TrustLevel::All), by(term, TrustLevel::Independent)])
        .collect()
}

#[test]
fn what_has_accrued_stays_and_added_clauses_count_from_then_on() {
    let world = new_world(amended());
    assert_eq!(shares(&world), [[400; 2], [0; 2], [0; 2]]);
    let world = run(world, vec![days_pass(5)]);
    assert_eq!(shares(&world), [[400; 2], [100; 2], [0; 2]]);
    let subject = world.subject(CONTRACT);
    let history = history_of(&world, &subject);
    let view = crate::view::contract_view(&subject, &world.entries[&subject], &history, world.time(), &|_| None);
    let view = view.unwrap();
    assert_eq!((view.dispute_days, view.forum.as_str()), (20, "CIETAC"));
    assert_eq!((view.amendments.len(), view.clauses[0].ended), (1, Some(true)));
    assert!(view.third_party.is_some() && view.amendment.is_none());
}

fn clauses() -> Value {
    let unpaid = json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 10, "cap": 500}}});
    let rejected = json!({"when": {"rejected": {}}, "owes": {"in-proportion": {"times": 10_000, "cap": 10_000}}});
    json!([late_delivery_clause(0), shortage_clause(), rejected, unpaid])
}

/// The goods arrive five days late, two of them are rejected, and they are invoiced.
fn later_events() -> Vec<Step> {
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87"), "rejected": amount(2, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(26)});
    let money = json!({"amount": {"amount": 45_000, "currency": "EUR"}});
    let invoiced = json!({"number": "R1", "order": ORDER, "due": "2026-03-20T00:00:00.000Z", "~": money});
    vec![
        step("", "B", "marketplace.received", received, ""),
        step("", "M", "marketplace.invoiced", invoiced, ""),
    ]
}

fn state_facts(world: World) -> World {
    let Ok(Payload::ContractOffered(offer)) = world.payload("contracts.offered", &offer_body(&clauses())) else {
        panic!("not an offer")
    };
    let order = world.state(ORDER).order().unwrap();
    let counted = [order.received_amounts, order.rejected_amounts];
    let (_, facts) = replay(&offer, counted, false, &history_of(&world, &offer.order));
    let body = json!({"contract": CONTRACT, "order": ORDER, "earlier": facts});
    run(world, vec![step("facts", "B", "contracts.facts-stated", body, "")])
}

#[test]
fn late_contract_gives_the_same_amounts_as_one_concluded_in_time() {
    let accept = |rule| {
        let body = json!({"contract": CONTRACT, "order": ORDER, "facts": "#facts"});
        vec![step("", "M", "contracts.accepted", body, rule)]
    };
    let mut steps = accepted_contract(clauses());
    steps.extend(carried_by_c(25).into_iter().chain(later_events()));
    let in_time = run(new_world(steps), vec![days_pass(25)]);
    assert_eq!(shares(&in_time), [[250; 2], [0; 2], [1_000; 2], [70; 2]]);

    let mut steps = trade::agreed_steps();
    steps.extend(carried_by_c(25));
    steps.push(step("", "B", "contracts.offered", offer_body(&clauses()), ""));
    // What happens between offer and acceptance must be stated too.
    let outdated = run(state_facts(new_world(steps)), later_events());
    let late = run(state_facts(run(outdated, accept("contracts.too-late"))), accept(""));
    assert_eq!(shares(&run(late, vec![days_pass(25)])), shares(&in_time));
}

#[test]
fn movements_on_the_way_leave_stated_facts_current() {
    let mut steps = trade::packed_steps();
    steps.push(step("", "B", "contracts.offered", offer_body(&clauses()), ""));
    let accepted = json!({"contract": CONTRACT, "order": ORDER, "facts": "#facts"});
    let rest = vec![
        trade::movement_step("", "logistics.departed", "CNXIA", 10),
        step("", "M", "contracts.accepted", accepted, ""),
        trade::movement_step("", "logistics.arrived", "DEDUI", 23),
    ];
    // Only the seller has reported the arrival.
    assert_eq!(shares(&run(state_facts(new_world(steps)), rest))[0], [150, 500]);
}
