//! Tests of giving, replacing, ending and limiting grants.

use super::state::MAX_GRANTS;
use super::view::grants_view;
use super::{grant_reader, grant_subject, is_granted};
use crate::testing::{Scenario, Step, World, party, run_scenario_in};
use crate::{CommittedRecord, RuleSet, State};
use ledger::Subject;
use serde_json::{Value, json};

const ORDER: &str = "order:@B:PO-1";
const IN_TEN_DAYS: &str = "2026-03-11T12:00:00.000Z";

fn grant(subject: &str, reader: &str) -> Value {
    json!({ "subject": subject, "reader": reader })
}

fn grant_until(subject: &str, until: &str) -> Value {
    json!({ "subject": subject, "reader": "@C", "until": until })
}

fn give(body: Value, rule: &'static str) -> Step {
    Step("", "M", "grants.given", body, rule)
}

fn end(who: &'static str, subject: &str, rule: &'static str) -> Step {
    Step("", who, "grants.ended", grant(subject, "@C"), rule)
}

fn days_pass(days: i64) -> Step {
    Step("", "", "days-pass", json!(days), "")
}

fn may_read(world: &World, owner: &str, reader: &str, subject: &str) -> bool {
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let subject = world.subject(subject);
    is_granted(&party(owner), &party(reader), &subject, world.time(), &lookup)
}

fn play(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("grants", steps))
}

/// Every step also asserts that the state is within its size limit.
fn limit_scenario() -> Scenario {
    let lot = |number: usize| format!("lot:@M:L-{number}");
    let mut steps = vec![give(grant_until(&lot(0), IN_TEN_DAYS), "")];
    steps.extend((1..MAX_GRANTS).map(|number| give(grant(&lot(number), "@C"), "")));
    steps.extend([
        give(grant(ORDER, "@C"), "grants.full"),
        give(grant(&lot(1), "@C"), ""),
        give(grant(ORDER, "@B"), ""),
        days_pass(11),
        give(grant(ORDER, "@C"), ""),
        give(grant(&lot(0), "@C"), "grants.full"),
        end("M", ORDER, ""),
        give(grant(&lot(0), "@C"), ""),
    ]);
    Scenario("expired and ended grants make room", steps)
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    let mistakes = vec![
        give(grant(ORDER, "@M"), "grants.own"),
        give(grant(ORDER, "@D"), "shared.no-such-subject"),
        give(grant("party:@M:self", "@C"), "shared.subject-type"),
        give(grant("credit:@B:self", "@C"), "shared.not-yours"),
        give(grant_until(ORDER, "2026-02-28T12:00:00.000Z"), "grants.over"),
        end("M", ORDER, "grants.not-granted"),
        give(grant(ORDER, "@C"), ""),
        end("B", ORDER, "grants.not-granted"),
        end("M", ORDER, ""),
        end("M", ORDER, "grants.not-granted"),
    ];
    vec![Scenario("mistaken grants", mistakes), limit_scenario()]
}

#[test]
fn grant_covers_one_subject_and_reader_until_it_expires_or_is_ended() {
    let file = "credit:@M:self";
    let steps = vec![give(grant_until(ORDER, IN_TEN_DAYS), ""), give(grant(file, "@C"), "")];
    let world = play(World::with_parties(&["M", "C", "B"]), steps);
    let subject = grant_subject(&party("M"), &party("C"));
    assert_eq!(grant_reader(&subject), Some(party("C")));
    assert_eq!(grant_reader(&Subject::party(&party("C"))), None);
    let (record, ..) = world.history.last().unwrap();
    assert_eq!(record.subjects(), std::slice::from_ref(&subject));
    assert_eq!(record.reads(), [Subject::party(&party("C"))]);
    assert!(may_read(&world, "M", "C", ORDER) && may_read(&world, "M", "C", file));
    assert!(!may_read(&world, "M", "B", ORDER) && !may_read(&world, "B", "C", ORDER));
    assert!(!may_read(&world, "M", "C", "order:@B:PO-2"));

    let world = play(world, vec![days_pass(10)]);
    assert!(may_read(&world, "M", "C", ORDER));
    let world = play(world, vec![days_pass(1)]);
    assert!(!may_read(&world, "M", "C", ORDER) && may_read(&world, "M", "C", file));
    let world = play(world, vec![end("M", file, ""), give(grant("lot:@M:L", "@C"), "")]);
    assert!(!may_read(&world, "M", "C", file));

    let history = world.history.iter().map(|(record, payload, height)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: world.time(),
    });
    let view = grants_view(&subject, &history.collect::<Vec<_>>(), world.time()).unwrap();
    let ends: Vec<Option<String>> = view.grants.into_iter().map(|grant| grant.ended).collect();
    assert_eq!(
        ends,
        [Some(world.time().to_string()), None, Some(IN_TEN_DAYS.to_owned())]
    );
}

#[test]
fn rule_set_1_has_no_grants() {
    let steps = vec![
        give(grant(ORDER, "@C"), "shared.rule-set"),
        end("M", ORDER, "shared.rule-set"),
    ];
    let world = play(World::with_rule_set(RuleSet::One), steps);
    assert!(!may_read(&world, "M", "C", ORDER));
}

#[test]
fn malformed_packed_grants_are_refused() {
    let parse = |packed: &[u8]| {
        let grants = ledger::bytes::to_base64(packed);
        let state = json!({ "form": "grant.1", "grants": grants, "links": [], "reader": party("C") });
        State::parse(&ledger::canonical::to_bytes(&state).unwrap()).is_ok()
    };
    assert!(parse(&[0; 22]) && !parse(&[0; 23]) && !parse(&[255; 22]));
}
