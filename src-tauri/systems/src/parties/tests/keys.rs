//! Tests the key lifecycle: root rotation, marking of stolen keys and recovery with the kit.

mod expiry;

use super::{grant_body, profile_with};
use crate::State;
use crate::parties::state::PartyState;
use crate::testing::{Scenario, Step, World, party, run_scenario_in, secret_key};
use ledger::{DAY_MILLIS, Kind, Time};
use serde_json::{Value, json};

pub(super) fn replace_root_step(who: &'static str, new: &str, rule: &'static str) -> Step {
    let body = json!({"key": format!("@{new}"), "reason": "planned"});
    Step("", who, "parties.root-replaced", body, rule)
}

pub(super) fn name_kit_step(who: &'static str, kit: &str, rule: &'static str) -> Step {
    let body = json!({"key": format!("@{kit}")});
    Step("", who, "parties.recovery-named", body, rule)
}

fn grant_step(who: &'static str, clerk: &str, rule: &'static str) -> Step {
    Step(
        "",
        who,
        "parties.mandate-granted",
        grant_body(clerk, json!(["*"])),
        rule,
    )
}

fn revoke_step(who: &'static str, clerk: &str, rule: &'static str) -> Step {
    let body = json!({"key": format!("@{clerk}"), "reason": "left"});
    Step("", who, "parties.mandate-revoked", body, rule)
}

fn updates_profile(who: &'static str, rule: &'static str) -> Step {
    Step("", who, "parties.updated", profile_with("country", json!("CN")), rule)
}

fn same_block() -> Step {
    Step("", "", "same-block", Value::Null, "")
}

fn advance_days(days: i64) -> Step {
    Step("", "", "days-pass", json!(days), "")
}

fn expect_state(at: &str, is: Value) -> Step {
    Step("", "", "is", json!({"of": "party:@M:self", "at": at, "is": is}), "")
}

fn rotation_scenarios() -> Vec<Scenario> {
    let product = || json!({"number": "P", "name": {"en": "Cover"}, "unit": "H87"});
    let defines = |who, rule| Step("", who, "supply-chain.product-defined", product(), rule);
    vec![
        Scenario(
            "root rotation applies from the next block and preserves the party id",
            vec![
                replace_root_step("M", "R", ""),
                updates_profile("M", "shared.mandate"),
                updates_profile("M/R", ""),
                grant_step("M/R", "K", ""),
                expect_state("/keys/0/key", json!("@M")),
                expect_state("/keys/0/revoked", json!(4)),
                expect_state("/keys/1/key", json!("@R")),
                expect_state("/keys/1/from", json!(4)),
                expect_state("/keys/1/holder", Value::Null),
                expect_state("/keys/1/kinds", json!(["*"])),
            ],
        ),
        Scenario(
            "the old root key is valid to the end of the block but cannot change mandates",
            vec![
                replace_root_step("M", "R", ""),
                same_block(),
                updates_profile("M", ""),
                same_block(),
                grant_step("M", "K", "parties.root-only"),
                same_block(),
                replace_root_step("M", "T", "parties.root-only"),
                updates_profile("M", "shared.mandate"),
            ],
        ),
        Scenario(
            "the new root key waits for the next block",
            vec![
                replace_root_step("M", "R", ""),
                same_block(),
                updates_profile("M/R", "shared.mandate"),
                updates_profile("M/R", ""),
            ],
        ),
        Scenario(
            "the old root key's records stay valid, and the new key continues from them",
            vec![
                defines("M", ""),
                replace_root_step("M", "R", ""),
                defines("M/R", "shared.already-exists"),
                Step(
                    "",
                    "",
                    "is",
                    json!({"of": "product:@M:P", "at": "/name/en", "is": "Cover"}),
                    "",
                ),
            ],
        ),
    ]
}

fn key_succession() -> Vec<Scenario> {
    vec![
        Scenario(
            "mandates of clerks outlive the root key that gave them",
            vec![
                grant_step("M", "K", ""),
                replace_root_step("M", "R", ""),
                updates_profile("M/K", ""),
                revoke_step("M", "K", "shared.mandate"),
                revoke_step("M/R", "K", ""),
                updates_profile("M/K", "shared.mandate"),
            ],
        ),
        Scenario(
            "the current root key is replaced, not revoked",
            vec![
                replace_root_step("M", "R", ""),
                revoke_step("M/R", "R", "parties.root-stays"),
                revoke_step("M/R", "M", "parties.key-unknown"),
                Step("", "M/R", "parties.mandate-revoked", theft_report("M", "20"), ""),
                Step(
                    "",
                    "M/R",
                    "parties.mandate-revoked",
                    theft_report("M", "21"),
                    "parties.key-unknown",
                ),
                expect_state("/keys/0/revoked", json!(4)),
                expect_state("/keys/0/suspected_since", json!("2026-02-20T00:00:00.000Z")),
            ],
        ),
        Scenario(
            "root and recovery keys must be distinct from other keys",
            vec![
                grant_step("M", "K", ""),
                replace_root_step("M", "K", "parties.key-used"),
                replace_root_step("M", "M", "parties.key-used"),
                name_kit_step("M", "K", "parties.key-used"),
                name_kit_step("M", "E", ""),
                replace_root_step("M", "E", "parties.key-used"),
                replace_root_step("M", "R", ""),
                replace_root_step("M/R", "M", "parties.key-used"),
                grant_step("M/R", "M", "parties.key-used"),
                name_kit_step("M/R", "D", ""),
                grant_step("M/R", "E", "parties.key-used"),
                grant_step("M/R", "D", "parties.key-known"),
            ],
        ),
    ]
}

fn theft_report(key: &str, day: &str) -> Value {
    json!({"key": format!("@{key}"), "reason": "stolen", "suspected_since": format!("2026-02-{day}T00:00:00.000Z")})
}

fn theft_scenarios() -> Vec<Scenario> {
    let stolen = theft_report("R", "20");
    vec![
        Scenario(
            "a thief cannot hide signed records by rotating the key first",
            vec![
                name_kit_step("M", "E", ""),
                replace_root_step("M", "T", ""),
                Step("", "M/E", "parties.root-replaced", stolen.clone(), ""),
                expect_state("/keys/0/suspected_since", json!("2026-02-20T00:00:00.000Z")),
                expect_state("/keys/2/suspected_since", json!("2026-02-20T00:00:00.000Z")),
                expect_state("/keys/3/suspected_since", Value::Null),
            ],
        ),
        Scenario(
            "a theft is recorded with its date and invalidates no record",
            vec![
                updates_profile("M", ""),
                Step("", "M", "parties.root-replaced", stolen.clone(), ""),
                expect_state("/keys/0/suspected_since", json!("2026-02-20T00:00:00.000Z")),
                expect_state("/keys/1/suspected_since", Value::Null),
                expect_state("/country", json!("CN")),
            ],
        ),
        Scenario(
            "the first root replacement in a block wins: the owner's kit",
            vec![
                name_kit_step("M", "E", ""),
                replace_root_step("M/E", "R", ""),
                same_block(),
                replace_root_step("M", "T", "parties.root-only"),
                updates_profile("M/R", ""),
            ],
        ),
        Scenario(
            "the kit overrides a thief who was first, and the thief's key never becomes valid",
            vec![
                name_kit_step("M", "E", ""),
                replace_root_step("M", "T", ""),
                same_block(),
                replace_root_step("M/E", "R", ""),
                updates_profile("M/T", "shared.mandate"),
                updates_profile("M/R", ""),
            ],
        ),
        Scenario(
            "a clerk cannot replace the root key or register a kit",
            vec![
                Step(
                    "",
                    "M",
                    "parties.mandate-granted",
                    grant_body("K", json!(["parties.root-replaced"])),
                    "",
                ),
                grant_step("M", "S", ""),
                replace_root_step("M/K", "R", "parties.root-only"),
                replace_root_step("M/S", "R", "parties.root-only"),
                name_kit_step("M/S", "E", "parties.root-only"),
            ],
        ),
    ]
}

fn recovery_scenarios() -> Vec<Scenario> {
    vec![
        Scenario(
            "the kit recovers a lost root key, and clerks keep working meanwhile",
            vec![
                name_kit_step("M", "E", ""),
                expect_state("/keys/1/holder", json!("kit")),
                expect_state("/keys/1/kinds", json!(["parties.root-replaced"])),
                grant_step("M", "K", ""),
                updates_profile("M/K", ""),
                replace_root_step("M/E", "R", ""),
                updates_profile("M", "shared.mandate"),
                updates_profile("M/R", ""),
                updates_profile("M/K", ""),
            ],
        ),
        Scenario(
            "a kit signs nothing else",
            vec![
                name_kit_step("M", "E", ""),
                same_block(),
                replace_root_step("M/E", "R", "shared.mandate"),
                updates_profile("M", ""),
                updates_profile("M/E", "shared.mandate"),
                grant_step("M/E", "K", "shared.mandate"),
                revoke_step("M/E", "E", "shared.mandate"),
                name_kit_step("M/E", "D", "shared.mandate"),
            ],
        ),
        Scenario(
            "a kit can be used repeatedly",
            vec![
                name_kit_step("M", "E", ""),
                replace_root_step("M/E", "R", ""),
                replace_root_step("M/E", "T", ""),
                updates_profile("M/R", "shared.mandate"),
                updates_profile("M/T", ""),
                expect_state("/keys/1/revoked", Value::Null),
            ],
        ),
        Scenario(
            "a new kit replaces the previous one",
            vec![
                name_kit_step("M", "E", ""),
                name_kit_step("M", "D", ""),
                replace_root_step("M/E", "R", "shared.mandate"),
                replace_root_step("M/D", "R", ""),
                updates_profile("M/R", ""),
            ],
        ),
    ]
}

fn kit_scenarios() -> Vec<Scenario> {
    let mut kit = grant_body("E", json!(["parties.root-replaced"]));
    kit["holder"] = json!("kit");
    vec![
        Scenario(
            "the new root key names the next kit",
            vec![
                name_kit_step("M", "E", ""),
                replace_root_step("M/E", "R", ""),
                name_kit_step("M", "D", "shared.mandate"),
                name_kit_step("M/R", "D", ""),
                replace_root_step("M/E", "T", "shared.mandate"),
                replace_root_step("M/D", "T", ""),
            ],
        ),
        Scenario(
            "a lost kit is revoked; it is not granted like a clerk's key",
            vec![
                name_kit_step("M", "E", ""),
                revoke_step("M", "E", ""),
                replace_root_step("M/E", "R", "shared.mandate"),
                Step("", "M", "parties.mandate-granted", kit, "parties.kit-apart"),
            ],
        ),
    ]
}

/// The root key can be replaced however many clerks there are, within the state size limit.
pub(super) fn rotation_with_full_state() -> Scenario {
    let mut steps = Vec::new();
    let kinds = [
        "logistics.exception-resolved",
        "logistics.handover-accepted",
        "supply-chain.product-defined",
    ];
    for i in 0..40 {
        let clerk = secret_key(&format!("k{i}")).public().to_string();
        let body = json!({"key": clerk, "label": "\"".repeat(60), "holder": "clerk", "kinds": kinds});
        let rule = if i < 20 { "" } else { "parties.mandates-full" };
        steps.push(Step("", "M", "parties.mandate-granted", body, rule));
    }
    for (kit, rule) in [
        ("k40", ""),
        ("k41", ""),
        ("k42", ""),
        ("k43", ""),
        ("k44", "parties.mandates-full"),
    ] {
        let body = json!({"key": secret_key(kit).public().to_string()});
        steps.push(Step("", "M", "parties.recovery-named", body, rule));
    }
    steps.push(replace_root_step("M", "R", ""));
    steps.push(replace_root_step("M/R", "T", ""));
    steps.push(replace_root_step("M/T", "S", "parties.mandates-full"));
    steps.push(replace_root_step("M/k43", "S", ""));
    steps.push(replace_root_step("M/k43", "E", ""));
    steps.push(replace_root_step("M/k43", "D", "parties.mandates-full"));
    let long = "\u{1F600}".repeat(200);
    let body = profile_with("name", json!({"en": long, "zh": long, "de": long}));
    steps.push(Step("", "M/E", "parties.updated", body, ""));
    Scenario("a root key can be replaced however many clerks there are", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    [
        rotation_scenarios(),
        key_succession(),
        theft_scenarios(),
        recovery_scenarios(),
        kit_scenarios(),
        expiry::scenarios(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

pub(super) fn state_of_m(world: &World) -> &PartyState {
    match world.state("party:@M:self") {
        State::Party(party) => party,
        other => panic!("{other:?}"),
    }
}

fn world_after(steps: Vec<Step>) -> World {
    run_scenario_in(World::with_parties(&["M"]), Scenario("keys", steps))
}

#[test]
fn former_root_key_stays_valid_for_earlier_blocks() {
    let world = world_after(vec![
        updates_profile("M", ""),
        replace_root_step("M", "R", ""),
        updates_profile("M/R", ""),
    ]);
    let kind: Kind = "parties.updated.1".parse().unwrap();
    let holds = |name: &str, height| {
        state_of_m(&world).may_sign(
            &party("M"),
            &secret_key(name).public(),
            &kind,
            height,
            World::start_time(),
        )
    };
    // Registered at height 1, updated at 2, replaced at 3.
    assert_eq!([1, 2, 3, 4].map(|height| holds("M", height)), [true, true, true, false]);
    assert_eq!(
        [2, 3, 4, 5].map(|height| holds("R", height)),
        [false, false, true, true]
    );
    assert_eq!(state_of_m(&world).root_key(), Some(&secret_key("R").public()));
    assert_eq!(state_of_m(&world).kit_key(), None);
}

#[test]
fn ledger_verifier_agrees_on_mandates() {
    let world = world_after(vec![
        name_kit_step("M", "E", ""),
        replace_root_step("M/E", "R", ""),
        updates_profile("M/R", ""),
    ]);
    let state = serde_json::to_value(world.state("party:@M:self")).unwrap();
    for name in ["M", "E", "R"] {
        for kind in ["parties.updated.1", "parties.root-replaced.1", "logistics.departed.1"] {
            let kind: Kind = kind.parse().unwrap();
            for height in 1..6 {
                let us = party("M");
                let signer = secret_key(name).public();
                let now = World::start_time();
                assert_eq!(
                    state_of_m(&world).may_sign(&us, &signer, &kind, height, now),
                    ledger::mandate::holds(&state, &signer, &us, &kind, height, now),
                    "{name} {kind} {height}"
                );
            }
        }
    }
}

#[test]
fn records_are_suspect_from_theft_date() {
    let stolen = json!({"key": "@R", "reason": "stolen", "suspected_since": "2026-02-20T00:00:00.000Z"});
    let world = world_after(vec![Step("", "M", "parties.root-replaced", stolen, "")]);
    let before: Time = "2026-02-19T23:59:59.999Z".parse().unwrap();
    let since: Time = "2026-02-20T00:00:00.000Z".parse().unwrap();
    let suspected = |name: &str, height, time| state_of_m(&world).is_suspect(&secret_key(name).public(), height, time);
    assert!(!suspected("M", 2, before));
    assert!(suspected("M", 2, since));
    assert!(
        !suspected("M", 3, since),
        "revoked at 2: nothing of it is in a later block"
    );
    assert!(!suspected("R", 3, since));
    let history: Vec<_> = world
        .history
        .iter()
        .map(|(record, payload, height)| crate::CommittedRecord {
            record,
            payload,
            height: *height,
            time: World::start_time(),
        })
        .collect();
    let subject = world.subject("party:@M:self");
    let view = crate::view::party_view(&subject, &world.entries[&subject], &history).unwrap();
    assert_eq!(
        view.mandates[0].suspected_since.as_deref(),
        Some("2026-02-20T00:00:00.000Z")
    );
}

#[test]
fn expiring_lists_mandates_but_never_root_key() {
    let until = |clerk: &str, day: &str| {
        let mut body = grant_body(clerk, json!(["*"]));
        body["until"] = json!(format!("2026-03-{day}T12:00:00.000Z"));
        Step("", "M", "parties.mandate-granted", body, "")
    };
    let world = world_after(vec![
        until("K", "31"),
        until("S", "08"),
        until("T", "09"),
        name_kit_step("M", "E", ""),
        revoke_step("M", "T", ""),
    ]);
    let expiring = |time: Time, days| -> Vec<_> {
        let ending = state_of_m(&world).expiring_mandates(time, days);
        ending.into_iter().map(|mandate| mandate.key).collect()
    };
    let [k, s] = ["K", "S"].map(|name| secret_key(name).public());
    assert_eq!(expiring(World::start_time(), 6), []);
    assert_eq!(expiring(World::start_time(), 7), [s]);
    assert_eq!(expiring(World::start_time(), 3_650), [s, k]);
    assert_eq!(expiring(World::start_time().plus_millis(8 * DAY_MILLIS), 3_650), [k]);
}
