//! Tests that alliance states stay within 16 KiB (the test ledger measures each one), and that the views match the
//! states.

use super::{FOUR_OPERATORS, admit_step, propose_step, register_step, votes_on_proposal};
use crate::alliance::rules::{MAX_OPEN_PROPOSALS, MAX_VALIDATORS};
use crate::alliance::state::{MemberStatus, ValidatorsState, decided_validator_set};
use crate::alliance::view;
use crate::testing::{Scenario, World, party, profile, run_scenario_in, secret_key};
use crate::{CommittedRecord, State};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

/// A ledger with operators `O00` … that share 40 validators.
fn world_with_operators(firms: usize) -> World {
    let names: Vec<String> = (0..MAX_VALIDATORS).map(|n| format!("O{:02}", n % firms)).collect();
    let mut world = World::with_validators(&[("M", 1)]);
    let validators = names
        .iter()
        .enumerate()
        .map(|(n, name)| ledger::Validator {
            key: secret_key(&format!("V{n:02}")).public(),
            party: party(name),
            weight: 1_000_000,
        })
        .collect();
    world.alliance.validators = ledger::ValidatorSet::new(validators).unwrap();
    for name in &names[..firms] {
        let body = json!({"profile": profile("O")});
        world.submit("", name, "parties.registered", body).unwrap();
    }
    world
}

/// The largest possible proposal: eight weight changes and a reason of maximum length.
fn largest_proposal(weight: u64, firms: usize) -> Value {
    let mut changes: Vec<(ledger::PublicKey, Value)> = (0..8)
        .map(|n| {
            let vote_key = secret_key(&format!("V{n:02}")).public();
            let operator = party(&format!("O{:02}", n % firms)).to_string();
            (
                vote_key,
                json!({"key": vote_key.to_string(), "party": operator, "weight": weight}),
            )
        })
        .collect();
    changes.sort_by_key(|(vote_key, _)| *vote_key);
    let changes: Vec<Value> = changes.into_iter().map(|(_, change)| change).collect();
    json!({"changes": changes, "reason": "r".repeat(200)})
}

fn state_bytes(world: &World) -> usize {
    world.state("alliance:validators").to_canonical().len()
}

fn proposal_count(world: &World) -> usize {
    match world.state("alliance:validators") {
        State::Validators(validators) => validators.proposals.len(),
        other => panic!("{other:?}"),
    }
}

/// A ledger with a decided set in its state, as many open proposals as fit, and every operator's vote on them.
fn world_with_full_state(count: usize) -> World {
    let mut world = world_with_operators(count);
    let name = |n: usize| format!("O{n:02}");
    let body = largest_proposal(999_999, count);
    world
        .submit("set", &name(0), "alliance.validators-proposed", body)
        .unwrap();
    for n in 1..count {
        let body = json!({"proposal": "#set", "approve": true});
        drop(world.submit("", &name(n), "alliance.validators-voted", body));
    }
    world.alliance.validators = decided_validator_set(world.state("alliance:validators")).unwrap();
    for n in 0..=MAX_OPEN_PROPOSALS {
        let weight = 999_998 - u64::try_from(n).unwrap();
        let body = largest_proposal(weight, count);
        drop(world.submit(&format!("p{n}"), &name(n), "alliance.validators-proposed", body));
    }
    let labels: Vec<String> = (0..=MAX_OPEN_PROPOSALS).map(|n| format!("p{n}")).collect();
    let accepted: Vec<&String> = labels
        .iter()
        .filter(|label| world.labels.contains_key(*label))
        .collect();
    for label in accepted {
        // Not more than two thirds for it and less than a third against it, so that it stays open.
        let mut yes = 0;
        let mut no = 0;
        for n in 0..count {
            let weight = (0..MAX_VALIDATORS).filter(|validator| validator % count == n).count();
            let approve = (yes + weight) * 3 <= MAX_VALIDATORS * 2;
            if !approve && (no + weight) * 3 >= MAX_VALIDATORS {
                continue;
            }
            *(if approve { &mut yes } else { &mut no }) += weight;
            let body = json!({"proposal": format!("#{label}"), "approve": approve});
            drop(world.submit("", &name(n), "alliance.validators-voted", body));
        }
    }
    world
}

#[test]
fn fourteen_firms_fit_four_full_proposals() {
    let world = world_with_full_state(14);
    assert_eq!(proposal_count(&world), MAX_OPEN_PROPOSALS);
    assert!(world.rules_seen.contains("alliance.proposals-full"));
    assert!(state_bytes(&world) > 13_000, "{} bytes", state_bytes(&world));
}

#[test]
fn forty_firms_fit_two_full_proposals() {
    let world = world_with_full_state(40);
    assert_eq!(proposal_count(&world), 2);
    assert!(world.rules_seen.contains("alliance.proposals-full"));
    assert!(state_bytes(&world) > 13_000, "{} bytes", state_bytes(&world));
}

#[test]
fn rejects_more_than_forty_validators() {
    let mut world = world_with_operators(40);
    let another =
        |n: usize| json!({"key": secret_key(&format!("N{n}")).public().to_string(), "party": party("E"), "weight": 1});
    let gone = json!({"key": secret_key("V00").public().to_string(), "party": party("O00"), "weight": 0});
    let mut body = json!({"changes": [another(0)], "reason": "r"});
    let refused = world.submit("", "O00", "alliance.validators-proposed", body.clone());
    assert_eq!(refused.unwrap_err().rule, "alliance.set-size");
    let mut swap = [another(0), gone];
    swap.sort_by_key(|change| change["key"].as_str().unwrap().to_owned());
    body["changes"] = json!(swap);
    world.submit("", "O00", "alliance.validators-proposed", body).unwrap();
}

#[test]
fn every_firm_may_vote_on_a_member() {
    let mut world = world_with_operators(40);
    for n in 0..13 {
        let body = json!({"party": party("S"), "standing": "admitted", "reason": "r"});
        world
            .submit("", &format!("O{n:02}"), "alliance.member-voted", body)
            .unwrap();
    }
    for n in 13..39 {
        let body = json!({"party": party("S"), "standing": "suspended", "reason": "r"});
        world
            .submit("", &format!("O{n:02}"), "alliance.member-voted", body)
            .unwrap();
    }
    let State::Member(member) = world.state("alliance:member/^S") else {
        panic!("no member");
    };
    assert_eq!((member.votes.len(), member.standing), (39, MemberStatus::Proposed));
}

fn committed_records(world: &World) -> Vec<CommittedRecord<'_>> {
    world
        .history
        .iter()
        .map(|(record, payload, height)| CommittedRecord {
            record,
            payload,
            height: *height,
            time: World::start_time(),
        })
        .collect()
}

#[test]
fn views_show_votes_and_weights() {
    let steps = vec![
        admit_step("M", "S", ""),
        propose_step("p", "M", &[("VE", "E", 3)], ""),
        votes_on_proposal("C", true, "p", ""),
        votes_on_proposal("B", false, "p", ""),
    ];
    let world = run_scenario_in(World::with_validators(&FOUR_OPERATORS), Scenario("views", steps));
    let subject = world.subject("alliance:member/^S");
    let member = view::member_view(&subject, &world.entries[&subject], &committed_records(&world)).unwrap();
    assert_eq!(member.party, party("S").to_string());
    assert_eq!(member.standing, MemberStatus::Proposed);
    assert_eq!(member.votes[0].party, party("M").to_string());
    assert_eq!(member.votes[0].reason, "r");
    let State::Validators(state) = world.state("alliance:validators") else {
        panic!("no validators");
    };
    let in_force = &world.alliance.validators;
    let seen = view::validators_view(in_force, Some(state), &committed_records(&world), World::start_time());
    assert_eq!((seen.in_force.len(), seen.pending, seen.proposals.len()), (4, None, 1));
    let proposal = &seen.proposals[0];
    assert_eq!((proposal.yes_weight, proposal.no_weight, proposal.weight), (2, 1, 4));
    assert_eq!((proposal.reason.as_str(), proposal.changes[0].weight), ("r", 3));
    let late = World::start_time().plus_millis(15 * DAY_MILLIS);
    assert!(
        view::validators_view(in_force, Some(state), &[], late)
            .proposals
            .is_empty()
    );
    let lookup = |subject: &ledger::Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let row = crate::view::row(
        &subject,
        &world.entries[&subject],
        committed_records(&world)[4].record,
        &lookup,
    );
    assert_eq!((row.r#type.name(), row.status.name()), ("alliance", "proposed"));
    assert_eq!(row.number, party("S").to_string());
}

#[test]
fn member_row_uses_party_name() {
    let steps = vec![
        admit_step("M", "S", ""),
        admit_step("C", "S", ""),
        register_step("S", ""),
    ];
    let world = run_scenario_in(World::with_validators(&FOUR_OPERATORS), Scenario("names", steps));
    let subject = world.subject("alliance:member/^S");
    let lookup = |subject: &ledger::Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let row = crate::view::row(
        &subject,
        &world.entries[&subject],
        committed_records(&world)[4].record,
        &lookup,
    );
    assert_eq!((row.name.en.as_deref(), row.status.name()), (Some("S"), "admitted"));
}

#[test]
fn decided_set_is_pending_until_active() {
    let nothing = State::Validators(ValidatorsState::default());
    assert_eq!(decided_validator_set(&nothing), None);
    assert_eq!(
        decided_validator_set(&State::Member(crate::alliance::state::MemberState::default())),
        None
    );
    let steps = vec![
        propose_step("p", "M", &[("VM", "M", 0), ("WM", "M", 1)], ""),
        votes_on_proposal("C", true, "p", ""),
        votes_on_proposal("B", true, "p", ""),
    ];
    let world = run_scenario_in(World::with_validators(&FOUR_OPERATORS), Scenario("decided", steps));
    let set = decided_validator_set(world.state("alliance:validators")).unwrap();
    assert!(set.get(&secret_key("VM").public()).is_none());
    assert_eq!(set.get(&secret_key("WM").public()).unwrap().party, party("M"));
    assert_eq!(set.weight(), 4);
    let State::Validators(state) = world.state("alliance:validators") else {
        panic!("no validators");
    };
    assert!(state.is_pending(&world.alliance.validators));
    assert!(!state.is_pending(&set));
    let seen = view::validators_view(&world.alliance.validators, Some(state), &[], World::start_time());
    assert_eq!(seen.pending.map(|pending| pending.len()), Some(4));
}
