//! Scenarios that run offers, acceptances, claims, disputes and settlements through the rules, with their step
//! builders.

use crate::State;
use crate::contracts::state::ContractState;
use crate::contracts::view::{ClaimStage, ContractView};
use crate::shared::context::CommittedRecord;
use crate::shared::subject_state::SubjectState;
use crate::testing::trade::{self, DEADLINE, ORDER, SHIPMENT, cover_lines};
use crate::testing::{Scenario, Step, World, amount, day, party, place, run_scenario_in};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) const CONTRACT: &str = "contract:@B:K1";
/// The last day of February; scenarios run on the day after.
const AS_OF: &str = "2026-02-28T12:00:00.000Z";

/// A late-delivery clause: 0.5 % a day, at most 5 %.
pub(super) fn late_delivery_clause(grace: u8) -> Value {
    json!({"when": {"late": {"grace": grace, "held_apart": true}}, "owes": {"per-day": {"share": 50, "cap": 500}}})
}

/// A clause with a one-off penalty.
pub(super) fn one_off_clause(when: Value, share: u32) -> Value {
    json!({"when": when, "owes": {"once": {"share": share}}})
}

/// A shortage clause with a proportional penalty.
pub(super) fn shortage_clause() -> Value {
    json!({"when": {"short": {}}, "owes": {"in-proportion": {"times": 10_000, "cap": 10_000}}})
}

/// A clause for a 20 % deposit by the buyer.
pub(super) fn deposit_clause() -> Value {
    one_off_clause(
        json!({"due": {"debtor": "buyer", "by": "2026-01-10T00:00:00.000Z"}}),
        2_000,
    )
}

pub(super) fn offer_body(clauses: &Value) -> Value {
    json!({"number": "K1", "order": ORDER, "buyer": "@B", "seller": "@M", "lines": cover_lines(20), "incoterm": "DAP",
        "place": place("DEDUI"), "by": DEADLINE,
        "clauses": clauses, "dispute_days": 10, "law": "DE", "forum": "Landgericht Duisburg"})
}

fn with_member(mut body: Value, member: &str, value: Value) -> Value {
    body[member] = value;
    body
}

pub(super) fn step(
    label: &'static str,
    who: &'static str,
    kind: &'static str,
    body: Value,
    rule: &'static str,
) -> Step {
    Step(label, who, kind, body, rule)
}

fn accept_step(who: &'static str, rule: &'static str) -> Step {
    step(
        "",
        who,
        "contracts.accepted",
        json!({"contract": CONTRACT, "order": ORDER}),
        rule,
    )
}

/// B has offered M a contract with these clauses, and M has accepted.
pub(super) fn accepted_contract(clauses: Value) -> Vec<Step> {
    let mut steps = trade::agreed_steps();
    steps.push(step("", "B", "contracts.offered", offer_body(&clauses), ""));
    steps.push(accept_step("M", ""));
    steps
}

/// C carries the goods to Duisburg on this day (`arrived`).
pub(super) fn carried_by_c(on: u32) -> Vec<Step> {
    let offered =
        json!({"shipment": SHIPMENT, "to": {"party": "@C"}, "place": place("CNXIA"), "at": day(10), "packages": 1});
    let accepted = json!({"shipment": SHIPMENT, "offer": "#to-c", "at": day(10), "packages": 1});
    let moved = |locode: &str, on| json!({"shipment": SHIPMENT, "place": place(locode), "at": day(on), "mode": "rail"});
    let mut steps = trade::plan_and_pack();
    steps.extend([
        step("to-c", "M", "logistics.handover-offered", offered, ""),
        step("", "C", "logistics.handover-accepted", accepted, ""),
        step("", "C", "logistics.departed", moved("CNXIA", 10), ""),
        step("arrived", "C", "logistics.arrived", moved("DEDUI", on), ""),
    ]);
    steps
}

pub(super) fn arrival_correction(who: &'static str, on: u32) -> Step {
    let body = json!({"shipment": SHIPMENT, "record": "#arrived", "reason": "incorrect-entry", "at": day(on), "note": "typed wrongly"});
    step("", who, "logistics.corrected", body, "")
}

pub(super) fn claim_step(
    label: &'static str,
    who: &'static str,
    (clause, share): (u8, u32),
    rule: &'static str,
) -> Step {
    let body = json!({"contract": CONTRACT, "clause": clause, "as_of": AS_OF, "share": share});
    step(label, who, "contracts.claimed", body, rule)
}

pub(super) fn dispute_step(who: &'static str, claim: &str, rule: &'static str) -> Step {
    let body = json!({"contract": CONTRACT, "claim": format!("#{claim}"), "reason": "facts"});
    step("", who, "contracts.disputed", body, rule)
}

pub(super) fn offer_settlement(
    label: &'static str,
    who: &'static str,
    (claim, share): (&str, u32),
    rule: &'static str,
) -> Step {
    let body = json!({"contract": CONTRACT, "claim": format!("#{claim}"), "share": share});
    step(label, who, "contracts.settlement-offered", body, rule)
}

pub(super) fn accept_settlement(who: &'static str, offer: &str, rule: &'static str) -> Step {
    let body = json!({"contract": CONTRACT, "offer": format!("#{offer}")});
    step("", who, "contracts.settlement-accepted", body, rule)
}

fn mark_met(who: &'static str, clause: u8, rule: &'static str) -> Step {
    step(
        "",
        who,
        "contracts.met",
        json!({"contract": CONTRACT, "clause": clause}),
        rule,
    )
}

pub(super) fn advance_days(days: u32) -> Step {
    step("", "", "days-pass", json!(days), "")
}

pub(super) fn scenario_from_parts(description: &'static str, parts: Vec<Vec<Step>>) -> Scenario {
    Scenario(description, parts.into_iter().flatten().collect())
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        invalid_offers(),
        offer_and_acceptance(),
        acceptance_after_delivery(),
        claims_and_disputes(),
        settlement_scenario(),
        certificates_in_time(),
        obligation_scenario(),
        super::propagation::customs_hold(),
        super::propagation::late_payment_scenario(),
    ]
}

fn invalid_offers() -> Scenario {
    let tried = |clauses: Value, rule| step("", "B", "contracts.offered", offer_body(&clauses), rule);
    let with = |member: &str, value: Value, rule| {
        step(
            "",
            "B",
            "contracts.offered",
            with_member(offer_body(&json!([late_delivery_clause(0)])), member, value),
            rule,
        )
    };
    let per_day = json!({"per-day": {"share": 50, "cap": 500}});
    let long = one_off_clause(
        json!({"uncertified": {"standard": "标".repeat(100), "by": DEADLINE}}),
        100,
    );
    scenario_from_parts(
        "a contract has valid clauses and matches its order",
        vec![
            trade::agreed_steps(),
            vec![
                tried(json!([]), "shared.list-length"),
                tried(json!([late_delivery_clause(61)]), "shared.range"),
                tried(json!([{"when": {"short": {}}, "owes": per_day}]), "contracts.owes"),
                tried(json!([one_off_clause(json!({"late": {"grace": 0}}), 1)]), "shared.body"),
                tried(
                    json!([one_off_clause(json!({"short": {"colour": 1}}), 1)]),
                    "shared.body",
                ),
                tried(json!([one_off_clause(json!({"short": {}}), 10_001)]), "shared.share"),
                tried(json!(vec![long; 12]), "contracts.full"),
                with("law", json!("XX"), "shared.country"),
                with("lines", cover_lines(19), "contracts.as-ordered"),
                with("place", place("DEHAM"), "contracts.as-ordered"),
                with("incoterm", json!("FOB"), "contracts.as-ordered"),
                with("seller", json!("@C"), "contracts.as-ordered"),
                step(
                    "",
                    "C",
                    "contracts.offered",
                    offer_body(&json!([late_delivery_clause(0)])),
                    "contracts.stranger",
                ),
                tried(json!(vec![late_delivery_clause(0); 12]), ""),
            ],
        ],
    )
}

fn offer_and_acceptance() -> Scenario {
    let second = with_member(offer_body(&json!([late_delivery_clause(0)])), "number", json!("K2"));
    let decline = |who, rule| {
        step(
            "",
            who,
            "contracts.declined",
            json!({"contract": "contract:@B:K2"}),
            rule,
        )
    };
    let change = json!({"order": ORDER, "change": {"cancel": {}}});
    let answer = json!({"order": ORDER, "offer": "#cancel", "agreed": {"cancel": {}}});
    let mut early = trade::agreed_steps();
    let accepted = early.pop().unwrap();
    scenario_from_parts(
        "a binding order gets one contract, accepted by the other side",
        vec![
            early,
            vec![
                step(
                    "",
                    "B",
                    "contracts.offered",
                    offer_body(&json!([late_delivery_clause(0), deposit_clause()])),
                    "",
                ),
                step("", "B", "contracts.offered", second.clone(), ""),
                accept_step("M", "contracts.order-open"),
                accepted,
                claim_step("", "B", (0, 500), "contracts.stage"),
                accept_step("B", "contracts.own-offer"),
                accept_step("C", "contracts.stranger"),
                decline("C", "contracts.stranger"),
                accept_step("M", ""),
                accept_step("M", "contracts.stage"),
                step(
                    "",
                    "M",
                    "contracts.accepted",
                    json!({"contract": "contract:@B:K2", "order": ORDER}),
                    "contracts.one",
                ),
                decline("M", ""),
                decline("M", "contracts.stage"),
                // The penalty accrued before mutual cancellation is owed; the deposit is not.
                step("cancel", "B", "marketplace.change-offered", change, ""),
                step("", "M", "marketplace.change-answered", answer, ""),
                advance_days(1),
                claim_step("", "M", (1, 2_000), "contracts.reckoned"),
                claim_step("", "B", (0, 500), ""),
            ],
        ],
    )
}

fn acceptance_after_delivery() -> Scenario {
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(26)});
    scenario_from_parts(
        "a contract cannot be accepted after delivery",
        vec![
            trade::packed_steps(),
            trade::transport_steps(25),
            trade::delivery_steps(26),
            vec![
                step(
                    "",
                    "B",
                    "contracts.offered",
                    offer_body(&json!([late_delivery_clause(0)])),
                    "",
                ),
                step("", "B", "marketplace.received", received, ""),
                accept_step("M", "contracts.too-late"),
            ],
        ],
    )
}

/// Goods came on the 25th, five days late; a second clause is owed once after two days.
fn claims_and_disputes() -> Scenario {
    let two = json!([
        late_delivery_clause(0),
        one_off_clause(json!({"late": {"grace": 2, "held_apart": false}}), 100)
    ]);
    let future_claim = json!({"contract": CONTRACT, "clause": 0, "as_of": "2026-03-02T12:00:00.000Z", "share": 250});
    scenario_from_parts(
        "every validator recomputes a claim, and it can be disputed in time",
        vec![
            accepted_contract(two),
            carried_by_c(25),
            vec![
                claim_step("", "B", (0, 300), "contracts.reckoned"),
                claim_step("", "M", (0, 250), "contracts.not-creditor"),
                claim_step("", "C", (0, 250), "contracts.stranger"),
                claim_step("", "B", (2, 250), "contracts.no-such-clause"),
                step("", "B", "contracts.claimed", future_claim, "contracts.ahead"),
                mark_met("B", 0, "contracts.nothing-due"),
                claim_step("five", "B", (0, 250), ""),
                step("", "", "same-block", json!(null), ""),
                claim_step("once", "B", (1, 100), ""),
                claim_step("", "B", (0, 250), "contracts.claim-stands"),
                dispute_step("B", "five", "contracts.not-debtor"),
                advance_days(10),
                dispute_step("M", "five", ""),
                dispute_step("M", "five", "contracts.claim-gone"),
                advance_days(1),
                dispute_step("M", "once", "contracts.dispute-late"),
                mark_met("M", 1, "contracts.not-creditor"),
                mark_met("B", 1, ""),
                mark_met("B", 1, "contracts.nothing-due"),
            ],
        ],
    )
}

fn settlement_scenario() -> Scenario {
    scenario_from_parts(
        "a claim reflects corrections and is closed by a settlement",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            carried_by_c(25),
            vec![
                claim_step("five", "B", (0, 250), ""),
                dispute_step("M", "five", ""),
                arrival_correction("C", 23),
                claim_step("three", "B", (0, 150), "contracts.claim-stands"),
                offer_settlement("", "C", ("five", 100), "contracts.stranger"),
                offer_settlement("low", "M", ("five", 50), ""),
                offer_settlement("fair", "M", ("five", 100), ""),
                accept_settlement("B", "low", "contracts.offer-gone"),
                accept_settlement("M", "fair", "contracts.own-offer"),
                accept_settlement("B", "fair", ""),
                claim_step("", "B", (0, 150), "contracts.settled"),
                dispute_step("M", "five", "contracts.claim-gone"),
                mark_met("B", 0, ""),
            ],
        ],
    )
}

fn certificates_in_time() -> Scenario {
    let by = "2026-03-05T00:00:00.000Z";
    let clause = one_off_clause(json!({"uncertified": {"standard": "EN 71-3", "by": by}}), 300);
    let issued = |number: &str, standard: &str, product: &str| {
        let body = json!({"number": number, "standard": standard, "holder": "@M", "scope": [format!("product:@M:{product}")],
            "valid_from": "2026-01-01T00:00:00.000Z", "valid_until": "2027-01-01T00:00:00.000Z"});
        step("", "T", "marketplace.certified", body, "")
    };
    let show = |who, (clause, certificate): (u8, &str), rule| {
        let body =
            json!({"contract": CONTRACT, "clause": clause, "certificates": [format!("certificate:@T:{certificate}")]});
        step("", who, "contracts.shown", body, rule)
    };
    scenario_from_parts(
        "certificates of all goods are shown in time",
        vec![
            accepted_contract(json!([clause, late_delivery_clause(0)])),
            vec![
                issued("COVERS", "EN 71-3", "COVER"),
                issued("YARN", "EN 71-3", "YARN"),
                issued("ORGANIC", "GOTS 7.0", "COVER"),
                show("B", (0, "COVERS"), "contracts.not-debtor"),
                show("M", (1, "COVERS"), "contracts.no-such-clause"),
                show("M", (0, "ORGANIC"), "contracts.certificate"),
                show("M", (0, "YARN"), "contracts.uncovered"),
                show("M", (0, "COVERS"), ""),
                advance_days(5),
                show("M", (0, "COVERS"), "contracts.shown-late"),
                claim_step("", "B", (0, 300), "contracts.reckoned"),
            ],
        ],
    )
}

fn obligation_scenario() -> Scenario {
    scenario_from_parts(
        "the creditor marks a deposit as met, before or after a claim",
        vec![
            accepted_contract(json!([deposit_clause(), deposit_clause(), shortage_clause()])),
            vec![
                mark_met("B", 0, "contracts.not-creditor"),
                mark_met("M", 0, ""),
                claim_step("", "M", (0, 2_000), "contracts.reckoned"),
                claim_step("", "M", (1, 2_000), ""),
                mark_met("M", 1, ""),
                mark_met("M", 1, "contracts.nothing-due"),
            ],
        ],
    )
}

pub(super) fn run_contract_scenario(scenario: Scenario) -> World {
    run_scenario_in(World::with_parties(&["M", "C", "B"]), scenario)
}

pub(super) fn contract_state(world: &World) -> &ContractState {
    match world.state(CONTRACT) {
        State::Contract(contract) => contract,
        other => panic!("{other:?}"),
    }
}

#[test]
fn every_rule_is_triggered_by_a_scenario() {
    let worlds = super::scenarios().into_iter().map(run_contract_scenario);
    let refused: BTreeSet<&str> = worlds.flat_map(|world| world.rules_seen).collect();
    let rules = crate::contracts::rules::RULES.iter().map(|rule| rule.code);
    let never: Vec<&str> = rules.filter(|rule| !refused.contains(rule)).collect();
    assert!(never.is_empty(), "{never:?}");
}

/// A guarantor needs to know the debtor, the amount and the due date.
#[test]
fn amount_due_is_exposed_to_other_systems() {
    let steps = vec![
        accepted_contract(json!([late_delivery_clause(0)])),
        carried_by_c(25),
        vec![claim_step("five", "B", (0, 250), "")],
    ];
    let world = run_contract_scenario(scenario_from_parts("claimed", steps));
    let contract = contract_state(&world);
    let facts = contract.contract().unwrap();
    let days = |days: i64| World::start_time().plus_millis(days * DAY_MILLIS);
    assert_eq!(facts.due(0, days(9)), None);
    let due = facts.due(0, days(10)).unwrap();
    assert_eq!((due.debtor, due.share.0), (party("M"), 250));
    assert_eq!(contract.subscribers(), std::slice::from_ref(&world.subject(ORDER)));
}

/// The current view of the contract, built from its full history.
pub(super) fn current_view(world: &World) -> ContractView {
    let subject = world.subject(CONTRACT);
    let about = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(&subject));
    let history: Vec<CommittedRecord<'_>> = about
        .map(|(record, payload, height)| CommittedRecord {
            record,
            payload,
            height: *height,
            time: World::start_time(),
        })
        .collect();
    let lookup = |subject: &ledger::Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let entry = &world.entries[&subject];
    let row = crate::view::row(&subject, entry, history[0].record, &lookup).for_reader(&party("M"));
    assert_eq!(
        (row.name.en.as_deref(), row.due.as_deref()),
        (Some("B"), Some(DEADLINE))
    );
    crate::view::contract_view(&subject, entry, &history, world.time(), &lookup).unwrap()
}

/// The view shows the original claim, the carrier's correction and the remaining amount together.
#[test]
fn corrected_claim_keeps_its_history() {
    let steps = vec![
        accepted_contract(json!([late_delivery_clause(0), deposit_clause()])),
        carried_by_c(27),
        vec![
            claim_step("seven", "B", (0, 350), ""),
            arrival_correction("C", 25),
            claim_step("five", "B", (0, 250), "contracts.claim-stands"),
        ],
    ];
    let view = current_view(&run_contract_scenario(scenario_from_parts("corrected", steps)));
    let [late, deposit] = &view.clauses[..] else {
        panic!("{view:#?}")
    };
    let claim = late.claim.as_ref().unwrap();
    assert_eq!(
        (claim.claimed.0, claim.share.0, claim.stage),
        (350, 250, ClaimStage::Open)
    );
    // The arrival and its correction.
    assert_eq!(claim.reckoned.outcome.records.len(), 2);
    assert_eq!(late.now.lines.len(), late.now.outcome.steps.len());
    assert_eq!(
        (late.without.is_some(), late.debtor.as_str()),
        (false, view.seller.as_str())
    );
    assert_eq!(
        (deposit.now.outcome.share.0, deposit.debtor.as_str()),
        (2_000, view.buyer.as_str())
    );
    // The claim covers the whole amount; nothing is claimed on the deposit yet.
    let a_minute_ago = World::start_time().plus_millis(-60_000).to_string();
    assert_eq!(late.now.claim_as_of, None);
    assert_eq!(deposit.now.claim_as_of, Some(a_minute_ago));
}
