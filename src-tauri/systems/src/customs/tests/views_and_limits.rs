//! Customs tests that scenarios cannot express: views, concurrent records and state size limits.

use super::{
    FILING, amendment_step, appeal_answer_step, appeal_step, decision_body, decision_step, declaration,
    declaration_with, filed_scenario, filing_step, requests_document, supply_step,
};
use crate::customs::records::{Decision, Regime};
use crate::customs::state::{Arrival, DecisionEntry, FilingState, OpenRequest};
use crate::customs::view::{self, FilingChangeView, FilingStatus};
use crate::logistics::state::{MAX_CONTENT_BYTES, Movement, Offer, OpenException, ShipmentState, Stage};
use crate::shared::goods::PartyRef;
use crate::shared::state_parts::{PendingConfirmation, StoredPlace};
use crate::supply_chain::tests::with_field;
use crate::testing::{Scenario, Step, World, party, run_scenario_in, trade};
use crate::{AccessSet, CommittedRecord, State};
use ledger::{Hash, Subject};
use serde_json::json;

fn history_of<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let history = world.history.iter().map(|(record, payload, height)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: World::start_time(),
    });
    history
        .filter(|history| history.record.subjects().contains(subject))
        .collect()
}

#[test]
fn filing_view_lists_versions_requests_and_decisions() {
    let line = &declaration()["lines"][0];
    let yarn = with_field(line.clone(), "product", json!("product:@M:YARN"));
    let cover = with_field(line.clone(), "tariff", json!("630231"));
    let amended = with_field(declaration_with("packages", json!(2)), "lines", json!([yarn, cover]));
    let release = with_field(decision_body("release", 14), "declaration", json!("#amended"));
    let steps = vec![
        filing_step("", "B", "1", ""),
        requests_document("asked", 9, ""),
        decision_step("held", "hold", 12, ""),
        supply_step("M", "asked", json!([]), ""),
        appeal_step("appeal", "held", ""),
        amendment_step("amended", amended, ""),
        appeal_answer_step("D", "appeal", "held", false, ""),
        Step("", "D", "customs.decided", release, ""),
    ];
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), filed_scenario("a page", steps));
    let subject = world.subject(FILING);
    let later = World::start_time().plus_millis(90 * 60_000);
    let history = history_of(&world, &subject);
    let page = view::filing_view(&subject, &world.entries[&subject], &history, later).unwrap();
    assert_eq!((page.status, page.number.as_str()), (FilingStatus::Released, "F1"));
    assert_eq!((page.declaration.packages, page.versions.len()), (2, 2));
    let change = |path: &str, before: Option<&str>, after: Option<&str>| FilingChangeView {
        path: path.to_owned(),
        before: before.map(str::to_owned),
        after: after.map(str::to_owned),
    };
    let added_product = world.subject("product:@M:YARN").to_string();
    let changes = [
        change("packages", Some("1"), Some("2")),
        change("lines.0", None, Some(&added_product)),
        change("lines.1.tariff", Some("630221"), Some("630231")),
    ];
    assert_eq!(page.versions[1].changes, changes);
    assert!(!page.requests[0].open && page.requests[0].answer.is_some());
    let [held, released] = &page.decisions[..] else {
        panic!("two decisions")
    };
    assert_eq!(
        (held.declaration.as_str(), released.declaration.as_str()),
        (page.versions[0].record.as_str(), page.versions[1].record.as_str())
    );
    assert_eq!(held.appeal.as_ref().and_then(|appeal| appeal.upheld), Some(false));
    let clock = page.clock.unwrap();
    assert_eq!((clock.waited, clock.held), (0, 2 * 24 * 60));
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let row = crate::view::row(&subject, &world.entries[&subject], history[0].record, &lookup);
    assert_eq!(
        (row.status.name(), row.name.en.as_deref()),
        ("released", Some("EU, low value (H7)"))
    );
    assert_eq!(row.place.and_then(|place| place.en).as_deref(), Some("Xi'an"));
}

#[test]
fn filing_reports_status_and_waiting_time() {
    let waiting = |steps| {
        let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), filed_scenario("a line", steps));
        let State::Filing(filing) = world.state(FILING).clone() else {
            panic!("no filing")
        };
        let later = World::start_time().plus_millis(90 * 60_000);
        (
            filing.status().wire_name(),
            filing.waiting_millis(later) / 60_000,
            filing.held_millis(later) > 0,
        )
    };
    assert_eq!(waiting(vec![]), ("waiting".to_owned(), 90, false));
    assert_eq!(
        waiting(vec![requests_document("", 9, "")]),
        ("requested".to_owned(), 90, false)
    );
    assert_eq!(
        waiting(vec![decision_step("", "detain", 12, "")]),
        ("detained".to_owned(), 90, true)
    );
}

/// Time at customs runs from the arrival that preceded the authority's first decision; later movements do not restart
/// it.
#[test]
fn customs_clock_starts_only_once() {
    let on = |day: u32| json!({"time": format!("2026-03-{day:02}T12:00:00.000Z"), "zone": "+01:00"});
    let moved = |label, kind, locode, day| {
        let Step(_, who, kind, body, rule) = trade::movement_step("", kind, locode, 1);
        Step(label, who, kind, with_field(body, "at", on(day)), rule)
    };
    let decided = |what, day| {
        Step(
            "",
            "D",
            "customs.decided",
            with_field(decision_body(what, 1), "at", on(day)),
            "",
        )
    };
    let later = |days| Step("", "", "days-pass", json!(days), "");
    let corrected = json!({"shipment": trade::SHIPMENT, "record": "#arrived", "reason": "incorrect-entry", "at": on(4), "note": "n"});
    let steps = vec![
        trade::movement_step("", "logistics.departed", "CNXIA", 12),
        later(2),
        moved("", "logistics.arrived", "PLMAA", 2),
        moved("", "logistics.departed", "PLMAA", 3),
        later(3),
        moved("arrived", "logistics.arrived", "DEDUI", 5),
        decided("inspect", 6),
        decided("release", 6),
        moved("", "logistics.departed", "DEDUI", 6),
        later(4),
        moved("", "logistics.arrived", "DEHAM", 9),
        Step("", "M", "logistics.corrected", corrected, ""),
    ];
    // Steps applied, day on which the clock starts, and hours at customs by the 10th.
    for (step_count, since, hours) in [(3, 2, 192), (6, 5, 120), (8, 5, 24), (11, 5, 24), (12, 4, 48)] {
        let steps = steps[..step_count]
            .iter()
            .map(|Step(a, b, c, d, e)| Step(a, b, c, d.clone(), e));
        let world = run_scenario_in(
            World::with_parties(&["M", "C", "B"]),
            filed_scenario("goods go on", steps.collect()),
        );
        let State::Filing(filing) = world.state(FILING) else {
            panic!("no filing")
        };
        let now = "2026-03-10T12:00:00.000Z".parse().unwrap();
        let found = (json!(filing.decidable_since()), filing.waiting_millis(now) / 3_600_000);
        assert_eq!(found, (on(since)["time"].clone(), hours), "after {step_count} steps");
    }
}

/// A customs regime has the same name in list rows as in the UI's translations.
#[test]
fn regime_names_match_ui_translations() {
    let locale = [
        include_str!("../../../../../locales/en/customs/cases.json"),
        include_str!("../../../../../locales/zh/customs/cases.json"),
        include_str!("../../../../../locales/de/customs/cases.json"),
    ];
    let [en, zh, de] = locale.map(|locale| serde_json::from_str::<serde_json::Value>(locale).unwrap());
    for regime in [
        Regime::EuH7,
        Regime::EuH1,
        Regime::Cn9610,
        Regime::Cn9710,
        Regime::Cn9810,
        Regime::Cn0110,
        Regime::Cn1210,
    ] {
        let code = format!("values.regime.{}", json!(regime).as_str().unwrap());
        let shown = json!({"en": en[&code], "zh": zh[&code], "de": de[&code]});
        assert_eq!(json!(regime.name()), shown);
    }
}

/// An amendment signed offline is stale once the officer has decided on the earlier version.
#[test]
fn rejects_amendment_concurrent_with_decision() {
    let mut world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        filed_scenario("crossing", vec![]),
    );
    let body = json!({"filing": FILING, "declaration": declaration_with("packages", json!(2)), "reason": "r"});
    let payload = world.payload("customs.amended", &body).unwrap();
    let access = payload.access_set(&party("M")).unwrap();
    let offline = world.sign("M", &payload, &access);
    world
        .submit("", "D", "customs.decided", decision_body("hold", 12))
        .unwrap();
    let refused = world.validate(&offline, &payload, &access).unwrap_err();
    assert_eq!(refused.rule, "shared.stale");
}

/// An offline carrier cannot know which filings are made or withdrawn in the meantime.
#[test]
fn filings_do_not_invalidate_offline_scans() {
    let mut steps = trade::packed_steps();
    steps.push(trade::movement_step("", "logistics.departed", "CNXIA", 10));
    let mut world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("goods are on their way", steps),
    );
    let scan = trade::movement_step("", "logistics.arrived", "DEDUI", 18).3;
    let payload = world.payload("logistics.arrived", &scan).unwrap();
    let now = |world: &World| world.access_set(&payload, &party("M")).unwrap();
    let verdict_of = |world: &World, access: &AccessSet| {
        let record = world.sign("M", &payload, access);
        let verdict = world.validate(&record, &payload, access);
        verdict.map_err(|violation| violation.rule)
    };
    let before = now(&world);
    let Step(_, who, kind, body, _) = filing_step("", "B", "F1", "");
    world.submit("", who, kind, body.clone()).unwrap();
    let after = now(&world);
    assert_eq!(after.writes.len(), before.writes.len() + 1);
    assert_eq!(
        (verdict_of(&world, &before), verdict_of(&world, &after)),
        (Ok(()), Ok(()))
    );
    let withdrawn = json!({"filing": "filing:@B:F1", "reason": "The seller declares"});
    world.submit("", who, "customs.withdrawn", withdrawn).unwrap();
    assert_eq!(verdict_of(&world, &after), Ok(()));
    // A record cannot notify a filing about another shipment.
    let plan = with_field(trade::plan_and_pack().remove(0).3, "number", json!("S2"));
    world.submit("", "M", "logistics.shipment-planned", plan).unwrap();
    let other = with_field(
        with_field(body, "number", json!("F2")),
        "shipment",
        json!("shipment:@M:S2"),
    );
    world.submit("", "M", "customs.filed", other).unwrap();
    let unrelated = before
        .with_subscribers(std::iter::once(world.subject("filing:@M:F2")))
        .unwrap();
    assert_eq!(verdict_of(&world, &unrelated), Err("shared.hearers"));
}

/// Builds a subject of 200 characters.
fn long_subject(type_name: &str, n: usize) -> Subject {
    let start = format!("{type_name}:{}:{n:02}", party("M"));
    format!("{start}{}", "x".repeat(200 - start.len())).parse().unwrap()
}

#[test]
fn largest_filing_state_fits_size_limit() {
    let hash = Hash::of(b"");
    let time = World::start_time();
    let decision = DecisionEntry {
        answered: false,
        appeal: Some(hash),
        at: time,
        at_fault: false,
        decision: Decision::Inspect,
        record: hash,
        told: time,
        until: Some(time),
    };
    let largest = FilingState {
        arrived: Some(Arrival { at: time, record: hash }),
        authority: Some(party("D")),
        declaration: hash,
        decisions: vec![decision; 16],
        filed: time,
        links: (0..26).map(|n| long_subject("certificate", n)).collect(),
        packages: 100_000,
        presented: Some(Arrival { at: time, record: hash }),
        regime: Regime::Cn9610,
        requests: vec![
            OpenRequest {
                record: hash,
                until: time
            };
            8
        ],
        shipment: long_subject("shipment", 0),
        transport_document: "\u{1F600}".repeat(70),
        versions: 20,
        withdrawn: Some(time),
    };
    let bytes = State::Filing(Box::new(largest)).to_canonical().len();
    assert!((11_000..=ledger::limits::STATE_BYTES).contains(&bytes), "{bytes}");
}

#[test]
fn largest_shipment_state_with_filings_fits_size_limit() {
    let hash = Hash::of(b"");
    let time = World::start_time();
    let partner = |n| PartyRef::Partner(long_subject("partner", n));
    let spot = StoredPlace {
        gln: Some("4012345000009".to_owned()),
        locode: Some("CNXIA".to_owned()),
        name: "\u{1F600}".repeat(100),
    };
    let awaiting = (0..6).map(|n| PendingConfirmation {
        record: hash,
        who: partner(n),
    });
    let movement = Movement {
        before: Some(Stage::UnderWay),
        party: party("M"),
        record: hash,
        time,
    };
    let contents = MAX_CONTENT_BYTES / 220;
    let filing = |n: usize| format!("filing:{}:{n:022}", party("M")).parse().unwrap();
    let largest = ShipmentState {
        amounts: vec![9_007_199_254_740_991; contents],
        awaiting: awaiting.collect(),
        cargo: Some(1_000_000),
        // It shares the budget of the contents.
        forwarder: None,
        version: Some(crate::shared::amendment::Version {
            lifecycle: crate::shared::amendment::Lifecycle::Active,
            record: hash,
            revision: u32::MAX,
        }),
        consignee: partner(6),
        consignor: partner(7),
        container: Some("CSQU3054383".to_owned()),
        destination: spot.clone(),
        due: Some(time),
        events: vec![movement; 8],
        exceptions: vec![
            OpenException {
                party: party("M"),
                record: hash
            };
            10
        ],
        expected: Some(time),
        held: vec![Some(hash); 8],
        holder: partner(8),
        last: Some(time),
        // Nine partners, and the party to which custody is offered.
        links: (0..contents + 9)
            .map(|n| long_subject("lot", n))
            .chain([ledger::Subject::party(&party("B"))])
            .collect(),
        offer: Some(Offer {
            at: time,
            packages: 1_000_000,
            record: hash,
            to: PartyRef::Party(party("B")),
        }),
        origin: spot.clone(),
        packages: 1_000_000,
        place: Some(spot),
        refunded: Some(hash),
        // Together these three are shorter than `refunded` and than `offer`, and no state has both of those.
        former_readers: false,
        received: false,
        repacking: None,
        stage: Stage::Delivered,
        tells: (0..8).map(filing).collect(),
        tracking: Some("货".repeat(21)),
    };
    let bytes = State::Shipment(Box::new(largest)).to_canonical().len();
    assert!((15_000..=ledger::limits::STATE_BYTES).contains(&bytes), "{bytes}");
}
