//! Tests sealing and opening profiles, their rules under both sets, and who is introduced to whom.

use crate::parties::introductions::introductions;
use crate::parties::sealed::{SealedFields, is_sealed_partner, neutral_name, open, seal};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, day, party, place, profile, run_scenario_in};
use crate::{Payload, RuleSet};
use ledger::Subject;
use serde_json::{Value, json};
use std::sync::Arc;

fn nameless() -> Value {
    json!({"name": {}, "country": "DE", "identifiers": [], "roles": ["buyer"], "visibility": "unlisted"})
}

fn whole(visibility: &str) -> Value {
    json!({"name": {"en": "Weber"}, "country": "DE", "address": "Ring 1", "roles": ["buyer"], "visibility": visibility,
        "identifiers": [{"scheme": "eori", "value": "DE123"}], "contacts": [{"name": "Anna"}, {"name": "Bo", "phone": "7"}]})
}

fn payload(kind: &str, body: Value) -> Payload {
    serde_json::from_value(json!({"kind": format!("parties.{kind}.1"), "body": body})).unwrap()
}

pub(super) fn scenario() -> Scenario {
    let committed = |profile: Value| json!({"profile": profile, "~": {"profile": 1}});
    let updated = |body: Value, rule| Step("", "M", "parties.updated", body, rule);
    let leaking = |member: &str| with_field(nameless(), member, whole("unlisted")[member].clone());
    let listed = with_field(profile("M"), "visibility", json!("listed"));
    let named = with_field(committed(nameless()), "number", json!("Y"));
    let archived = json!({"revision": 1, "lifecycle": "archived", "former_codes": [],
        "details": {"number": "Y", "profile": nameless()}});
    let mut steps = Vec::from(
        ["name", "address", "identifiers", "contacts"].map(|one| updated(committed(leaking(one)), "parties.sealed")),
    );
    steps.extend([
        updated(json!({"profile": nameless()}), "shared.name-missing"),
        updated(committed(nameless()), ""),
        updated(
            committed(with_field(listed.clone(), "address", json!("Ring 1"))),
            "parties.sealed",
        ),
        updated(
            committed(with_field(listed.clone(), "name", json!({}))),
            "shared.name-missing",
        ),
        updated(json!({"profile": listed}), ""),
        Step(
            "",
            "M",
            "parties.partner-named",
            with_field(named.clone(), "id", json!("Z")),
            "parties.sealed",
        ),
        Step("", "M", "parties.partner-named", named, ""),
        Step("", "M", "parties.partner-amended", archived, ""),
    ]);
    Scenario("a body holds nothing that is sealed", steps)
}

#[test]
fn set_1_refuses_every_new_member() {
    let mut world = World::with_rule_set(RuleSet::One);
    let with = |member: &str, value: Value| json!({"profile": with_field(profile("M"), member, value)});
    for (kind, body, rule) in [
        (
            "parties.updated",
            json!({"profile": nameless(), "~": {"profile": 1}}),
            "shared.rule-set",
        ),
        (
            "parties.updated",
            with("visibility", json!("listed")),
            "shared.rule-set",
        ),
        ("parties.updated", with("contacts", json!([])), "shared.rule-set"),
        ("parties.updated", with("visibility", Value::Null), "shared.body"),
        (
            "parties.partner-named",
            json!({"number": "Y", "id": "Z", "profile": profile("Y")}),
            "shared.rule-set",
        ),
    ] {
        assert_eq!(
            world.submit("", "M", kind, body.clone()).unwrap_err().rule,
            rule,
            "{body}"
        );
    }
}

#[test]
fn opening_restores_what_was_sealed() {
    let us = party("M");
    for (visibility, hidden) in [("unlisted", 5), ("listed", 3), ("public", 2)] {
        let opened = payload("updated", json!({"profile": whole(visibility)}));
        let (mut sealed, fields) = seal(&opened, &us, RuleSet::Two, [1; 16]).unwrap();
        let text = sealed.body().to_string();
        let clear = ["Anna", "Bo", "Ring 1", "Weber", "DE123"].map(|word| text.contains(word));
        assert_eq!(clear, [0, 1, 2, 3, 4].map(|index| index >= hidden), "{text}");
        open(&mut sealed, &us, &fields);
        let mut restored = sealed.body();
        restored["profile"]["visibility"] = json!(visibility);
        assert_eq!(restored, opened.body());
    }
}

#[test]
fn partner_gets_random_id_under_set_2_only() {
    let us = party("M");
    let opened = payload("partner-named", json!({"number": "K-7", "profile": whole("unlisted")}));
    let subjects = |payload: &Payload| payload.access_set(&us).unwrap().subjects();
    let (mut sealed, fields) = seal(&opened, &us, RuleSet::Two, [1; 16]).unwrap();
    let created = subjects(&sealed);
    assert!(is_sealed_partner(&created[0]) && !sealed.body().to_string().contains("K-7"));
    let signed = sealed.clone();
    open(&mut sealed, &us, &fields);
    assert_eq!((&sealed.body()["number"], subjects(&sealed)), (&json!("K-7"), created));
    assert_eq!(seal(&sealed, &us, RuleSet::Two, [2; 16]).unwrap(), (signed, fields));

    let (old, fields) = seal(&opened, &us, RuleSet::One, [1; 16]).unwrap();
    assert_eq!(subjects(&old), [Subject::owned("partner", &us, "K-7").unwrap()]);
    assert_eq!(RuleSet::One.check_payload(&old), Ok(()));
    assert_eq!(Vec::from_iter(fields.keys()), ["contact.1", "contact.2"]);
}

#[test]
fn newer_vat_numbers_need_set_3_in_clear_and_sealed() {
    let refused = Some("parties.identifier");
    for (number, expected) in [
        ("CY60012345N", [refused, refused, None, None]),
        ("CZ7801233540", [refused, refused, None, None]),
        ("CY10259033P", [None; 4]),
        ("CZ8405045330", [None; 4]),
    ] {
        let mut profile = json!({"name": {"en": "Weber"}, "country": "CY", "roles": ["buyer"],
            "identifiers": [{"scheme": "eu-vat", "value": number}]});
        let clear = payload("updated", json!({"profile": profile}));
        profile["visibility"] = json!("unlisted");
        let opened = payload("partner-named", json!({"number": "K-7", "profile": profile}));
        for (rules, expected) in RuleSet::ALL.into_iter().zip(expected) {
            let violations = [
                rules.check_payload(&clear).err(),
                seal(&opened, &party("M"), rules, [1; 16]).err(),
            ];
            assert_eq!(
                violations.map(|violation| Some(violation?.rule)),
                [expected; 2],
                "{number} {rules:?}"
            );
        }
    }
}

#[test]
fn sealing_refuses_to_publish_or_replace_a_name() {
    let us = party("M");
    let refusal = |profile: Value, rules| {
        let opened = payload("updated", json!({"profile": profile}));
        seal(&opened, &us, rules, [1; 16]).unwrap_err().rule
    };
    assert_eq!(refusal(whole("unlisted"), RuleSet::One), "shared.rule-set");
    let neutral = with_field(nameless(), "name", json!(neutral_name(&Subject::party(&us))));
    assert_eq!(refusal(neutral, RuleSet::Two), "shared.name-missing");
}

#[test]
fn private_fields_neither_replace_a_public_name_nor_break_a_profile() {
    let opened = |profile: Value, sealed: Value| {
        let mut payload = payload("updated", json!({"profile": profile}));
        open(
            &mut payload,
            &party("M"),
            &SealedFields::from([("profile".to_owned(), sealed)]),
        );
        payload.body()["profile"]["name"].clone()
    };
    let listed = with_field(profile("M"), "visibility", json!("listed"));
    assert_eq!(
        opened(listed, json!({"name": {"en": "Other"}, "identifiers": []})),
        json!({"en": "M"})
    );
    let long = json!({"name": {"en": "x".repeat(201)}, "identifiers": []});
    assert_eq!(
        [opened(nameless(), long), opened(nameless(), json!(7))],
        [json!({}), json!({})]
    );
}

#[test]
fn records_introduce_only_those_who_need_a_name() {
    let world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("", trade::packed_steps()),
    );
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| Arc::clone(&entry.state));
    let letter = |who: Option<ledger::Party>| ["M", "C", "B"].into_iter().find(|name| Some(party(name)) == who);
    let introduced = |author: &str, kind: &str, body: Value| {
        let found = introductions(&world.payload(kind, &body).unwrap(), &party(author), &lookup);
        let pairs = found
            .iter()
            .map(|one| [one.profile.owner(), Some(one.reader)].map(letter));
        let mut pairs: Vec<String> = pairs
            .map(|[of, to]| format!("{}>{}", of.unwrap(), to.unwrap()))
            .collect();
        pairs.sort();
        pairs.dedup();
        pairs.join(" ")
    };
    let accepted = json!({"order": ORDER, "offer": "#ordered", "prices": "%ordered.prices"});
    assert_eq!(introduced("M", "marketplace.accepted", accepted), "M>B");
    let offered =
        json!({"shipment": SHIPMENT, "to": {"party": "@C"}, "place": place("CNXIA"), "at": day(10), "packages": 1});
    assert_eq!(introduced("M", "logistics.handover-offered", offered), "B>C M>B M>C");
    let ended = json!({"shipment": SHIPMENT, "offer": "#ordered", "reason": "Not ours"});
    assert_eq!(introduced("C", "logistics.handover-ended", ended), "");
    assert_eq!(introduced("M", "parties.updated", json!({"profile": profile("M")})), "");
}
