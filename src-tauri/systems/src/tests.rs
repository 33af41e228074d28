//! Tests that span all systems: kinds, rule coverage and the shared rules.

use crate::supply_chain::tests::{product_body, with_field};
use crate::testing::{Step, World, party, run_scenario, run_scenario_in};
use crate::{Payload, rules};
use ledger::{Kind, Record};
use serde_json::json;
use std::collections::BTreeSet;

#[test]
fn kinds_parse_and_payloads_round_trip() {
    let parsed: BTreeSet<Kind> = crate::KINDS.iter().map(|kind| kind.parse().unwrap()).collect();
    assert_eq!(parsed.len(), crate::KINDS.len());
    let text = json!({"kind": "parties.mandate-revoked.1", "body": {"key": party("K"), "reason": "lost"}});
    let payload: Payload = serde_json::from_value(text.clone()).unwrap();
    assert_eq!(serde_json::to_value(&payload).unwrap(), text);
    assert_eq!(payload.kind().as_str(), "parties.mandate-revoked.1");
    assert_eq!(
        Payload::parse(&payload.kind(), &payload.body().to_string()).unwrap(),
        payload
    );
}

#[test]
fn kind_ids_parse_from_text_and_name() {
    use crate::KindId;
    for &id in KindId::ALL {
        assert_eq!(KindId::parse(id.text()), Some(id));
        assert_eq!(KindId::parse(id.name()), Some(id));
    }
    assert_eq!(KindId::GuaranteeCalled.text(), "credit.guarantee-called.1");
    assert_eq!(KindId::GuaranteeCalled.name(), "credit.guarantee-called");
    assert_eq!(KindId::parse("credit.guarantee-called.2"), None);
}

#[test]
fn rule_codes_are_unique_and_documented() {
    let codes: Vec<&str> = rules().map(|rule| rule.code).collect();
    let unique: BTreeSet<&str> = codes.iter().copied().collect();
    assert_eq!(codes.len(), unique.len());
    for rule in rules() {
        assert!(
            !rule.reason.is_empty() && !rule.source.is_empty() && rule.code.contains('.'),
            "{}",
            rule.code
        );
    }
}

/// A record's kind, subject lists and turns must match its body and the current state.
fn rules_for_tampered_records() -> BTreeSet<&'static str> {
    let mut world = World::with_parties(&["M", "C"]);
    let body = json!({"profile": crate::testing::profile("M")});
    let payload = world.payload("parties.updated", &body).unwrap();
    let access = payload.access_set(&party("M")).unwrap();
    let good = world.sign("M", &payload, &access);
    let mut refused = BTreeSet::new();
    let mut assert_rejected = |world: &World, record: &Record, payload: &Payload, expected| {
        assert_eq!(world.validate(record, payload, &access).unwrap_err().rule, expected);
        refused.insert(expected);
    };
    let mut more = access.clone();
    more.reads.push(ledger::Subject::party(&party("C")));
    let forged = world.sign("M", &payload, &more);
    assert_rejected(&world, &forged, &payload, "shared.subjects-differ");
    let other = world.payload("parties.registered", &body).unwrap();
    assert_rejected(&world, &good, &other, "shared.kind-differs");
    assert!(world.validate(&good, &payload, &access).is_ok());
    world.submit("", "M", "parties.updated", body).unwrap();
    assert_rejected(&world, &good, &payload, "shared.stale");
    refused
}

/// Provenance must name another ledger and not postdate the record.
fn rules_for_invalid_provenance() -> BTreeSet<&'static str> {
    let world = World::with_parties(&["M"]);
    let verdict_for = |network: &str, time: &str| {
        let provenance =
            json!({"evidence": "a".repeat(64), "network": network, "record": "b".repeat(64), "time": time});
        let body = with_field(product_body("P", "H87"), "brought", provenance);
        let payload = world.payload("supply-chain.product-defined", &body).unwrap();
        let access = payload.access_set(&party("M")).unwrap();
        let record = world.sign("M", &payload, &access);
        let verdict = world.validate(&record, &payload, &access);
        (
            record.network().to_string(),
            verdict.map_err(|violation| violation.rule),
        )
    };
    let elsewhere = "c".repeat(64);
    let before = "2020-01-01T00:00:00.000Z";
    let (here, good) = verdict_for(&elsewhere, before);
    assert_eq!(good, Ok(()));
    let bad = [
        verdict_for(&here, before),
        verdict_for(&elsewhere, "2999-01-01T00:00:00.000Z"),
    ];
    bad.into_iter().filter_map(|(_, verdict)| verdict.err()).collect()
}

/// A departure that omits the shipment's order from its subjects is rejected.
fn rule_for_omitted_subscriber() -> &'static str {
    let steps = crate::testing::trade::packed_steps();
    let world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        crate::testing::Scenario("goods are packed", steps),
    );
    let departed = crate::testing::trade::movement_step("", "logistics.departed", "CNXIA", 10).3;
    let payload = world.payload("logistics.departed", &departed).unwrap();
    let access = payload.access_set(&party("M")).unwrap();
    let record = world.sign("M", &payload, &access);
    world.validate(&record, &payload, &access).unwrap_err().rule
}

#[test]
fn every_rule_is_triggered_by_a_scenario() {
    let mut seen = rules_for_tampered_records();
    seen.insert(rule_for_omitted_subscriber());
    seen.extend(crate::amendment_tests::triggered_rules());
    seen.extend(crate::supply_chain::tests::corrections::made_again_in_an_alliance().rules_seen);
    seen.extend(crate::void_tests::created_again_in_an_alliance().rules_seen);
    seen.extend(crate::shared::reservation::tests::triggered_rules());
    seen.extend(rules_for_invalid_provenance());
    seen.extend(crate::brought_tests::triggered_rules());
    let systems = [
        crate::parties::tests::scenarios(),
        crate::supply_chain::tests::scenarios(),
        crate::logistics::tests::scenarios(),
        crate::marketplace::tests::scenarios(),
        crate::customs::tests::scenarios(),
        crate::credit::tests::scenarios(),
        crate::credit::tests::cross_system_scenarios(),
        crate::contracts::tests::scenarios(),
        crate::grants::tests::scenarios(),
        crate::void_tests::scenarios(),
    ];
    for scenario in systems.into_iter().flatten() {
        seen.extend(run_scenario(scenario));
    }
    for (world, scenario) in crate::alliance::tests::scenarios() {
        seen.extend(run_scenario_in(world, scenario).rules_seen);
    }
    let all: BTreeSet<&str> = rules().map(|rule| rule.code).collect();
    let never: Vec<&&str> = all.difference(&seen).collect();
    let unlisted: Vec<&&str> = seen.difference(&all).collect();
    assert!(
        never.is_empty() && unlisted.is_empty(),
        "never produced: {never:?}; not in the list: {unlisted:?}"
    );
}

#[test]
fn concurrent_offline_edit_is_stale() {
    let mut world = World::with_parties(&["M"]);
    let steps: Vec<Step> = crate::supply_chain::tests::goods_setup();
    for Step(label, who, kind, body, _) in steps {
        world.submit(label, who, kind, body).unwrap();
    }
    let correct = |value: i64| {
        json!({"about": "lot:@M:YARN", "record": "#yarn", "reason": "remeasured", "note": "weighed again",
            "quantity": crate::testing::amount(value, "KGM")})
    };
    let payload = world.payload("supply-chain.corrected", &correct(90)).unwrap();
    let access = payload.access_set(&party("M")).unwrap();
    let offline = world.sign("M", &payload, &access);
    world.submit("", "M", "supply-chain.corrected", correct(95)).unwrap();
    assert_eq!(
        world.validate(&offline, &payload, &access).unwrap_err().rule,
        "shared.stale"
    );
}

#[test]
fn shipment_view_lists_movements_and_custody() {
    let mut world = World::with_parties(&["M", "C", "B"]);
    world
        .submit(
            "",
            "M",
            "parties.partner-named",
            json!({"number": "Z", "profile": crate::testing::profile("Z")}),
        )
        .unwrap();
    for Step(label, who, kind, body, rule) in crate::logistics::tests::handover_scenario().1 {
        let outcome = world.submit(label, who, kind, body);
        assert_eq!(outcome.is_ok(), rule.is_empty());
    }
    let subject = world.subject(crate::logistics::tests::SHIPMENT);
    let history: Vec<crate::CommittedRecord<'_>> = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(&subject))
        .map(|(record, payload, height)| crate::CommittedRecord {
            record,
            payload,
            height: *height,
            time: World::start_time(),
        })
        .collect();
    let view = crate::view::shipment_view(&subject, &world.entries[&subject], &history).unwrap();
    assert_eq!(
        (view.stage, view.holder),
        (
            crate::view::Stage::UnderWay,
            crate::shared::goods::PartyRef::Party(party("C"))
        )
    );
    let events: Vec<&str> = view.movements.iter().map(|movement| movement.event.name()).collect();
    assert_eq!(events, ["packed", "departed"]);
    assert_eq!(view.custody.len(), 2);
    assert_eq!(view.custody[1].remark.as_deref(), Some("carton crushed"));
    assert_eq!(view.packages.len(), 1);
    let lookup = |subject: &ledger::Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let row = crate::view::row(
        &subject,
        &world.entries[&subject],
        history.last().unwrap().record,
        &lookup,
    );
    assert_eq!(
        (row.status.name(), row.owner.en.as_deref(), row.number.as_str()),
        ("under-way", Some("M"), "S")
    );
    let lot = world.subject("lot:@M:YARN");
    let crate::State::Lot(state) = world.state("lot:@M:YARN") else {
        panic!("not a lot")
    };
    assert_eq!((state.left, state.packed), (90_000_000, 10_000_000));
    assert_eq!(
        crate::view::row(&lot, &world.entries[&lot], history[0].record, &lookup)
            .status
            .name(),
        "ok"
    );
}
