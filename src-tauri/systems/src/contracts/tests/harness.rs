//! Test harness that applies events directly to a contract's state, with builders for those events.

use crate::Payload;
use crate::contracts::evaluate::{Outcome, clause_outcome};
use crate::contracts::state::{ContractState, Stage};
use crate::shared::context::{BlockContext, RecordMeta};
use crate::shared::subject_state::SubjectState;
use crate::testing::trade::{DEADLINE, ORDER, SHIPMENT, cover_lines};
use crate::testing::{World, amount, party, place};
use ledger::{Hash, Time};
use serde_json::{Value, json};

/// An event for a contract: label, author, record kind and body.
#[derive(Clone, Debug)]
pub(super) struct TestEvent(
    pub(super) String,
    pub(super) &'static str,
    pub(super) &'static str,
    pub(super) Value,
);

/// A binding contract between B and M with one clause, and a test ledger that resolves names. Events are witnessed on 1
/// March, when scenarios start.
pub(super) struct ContractHarness {
    pub(super) contract: ContractState,
    pub(super) world: World,
    pub(super) now: Time,
}

impl ContractHarness {
    pub(super) fn with_clause(clause: &Value) -> Self {
        Self::with_lines(cover_lines(20), clause)
    }

    pub(super) fn with_lines(lines: Value, clause: &Value) -> Self {
        let world = World::default();
        let offer = json!({"number": "K1", "order": ORDER, "buyer": "@B", "seller": "@M", "lines": lines, "incoterm": "DAP",
            "place": place("DEDUI"), "by": DEADLINE, "clauses": [clause], "dispute_days": 10, "law": "DE", "forum": "Landgericht Duisburg"});
        let Payload::ContractOffered(record) = world.payload("contracts.offered", &offer).unwrap() else {
            panic!("not an offer")
        };
        let mut contract = ContractState::from_offer(&record);
        contract.stage = Stage::Binding;
        let now = World::start_time();
        Self { contract, world, now }
    }

    pub(super) fn apply(&mut self, TestEvent(label, who, kind, body): &TestEvent) {
        let payload = self
            .world
            .payload(kind, body)
            .unwrap_or_else(|violation| panic!("{kind}: {violation:?}"));
        let id = Hash::of(label.as_bytes());
        let party = party(who);
        let meta = RecordMeta {
            commits: &[],
            id,
            party: &party,
            key: party.root_key(),
            network: id,
        };
        let at = BlockContext {
            height: 1,
            time: self.now,
            alliance: &self.world.alliance,
        };
        self.world.labels.insert(label.clone(), id.to_string());
        let subject = self.world.subject("contract:@B:K1");
        self.contract = self.contract.apply(&subject, &meta, &payload, &at);
    }

    pub(super) fn outcome_at(&self, at: &str) -> Outcome {
        clause_outcome(&self.contract.terms[0], &self.contract, parse_short_date(at))
    }
}

/// Parses a short date: `20` is 20 January, 04:00 UTC; `20T05:00:00.000` adds a time; `02-03` is 3 February.
pub(super) fn parse_short_date(at: &str) -> Time {
    let (month, rest) = match at.split_once('-') {
        Some((month, rest)) => (month, rest),
        None => ("01", at),
    };
    let (day, clock) = rest.split_once('T').unwrap_or((rest, "04:00:00.000"));
    format!("2026-{month}-{day}T{clock}Z").parse().unwrap()
}

pub(super) fn zoned_time(at: &str) -> Value {
    json!({"time": parse_short_date(at).to_string(), "zone": "+01:00"})
}

pub(super) fn test_event(label: &str, who: &'static str, kind: &'static str, body: Value) -> TestEvent {
    TestEvent(label.to_owned(), who, kind, body)
}

pub(super) fn plan_event(who: &'static str, number: &str, to: &str) -> TestEvent {
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let from = if to == "B" { "M" } else { "B" };
    let body = json!({"number": number, "consignor": {"party": format!("@{from}")}, "consignee": {"party": format!("@{to}")},
        "orders": [ORDER], "legs": [leg]});
    test_event(&format!("plan {who} {number}"), who, "logistics.shipment-planned", body)
}

pub(super) fn movement_event(
    label: &str,
    who: &'static str,
    kind: &'static str,
    (shipment, locode, at): (&str, &str, &str),
) -> TestEvent {
    let body = json!({"shipment": shipment, "place": place(locode), "at": zoned_time(at), "mode": "rail"});
    test_event(label, who, kind, body)
}

/// M plans S1, and C reports its arrival in Duisburg on that date.
pub(super) fn arrival_events(at: &str) -> Vec<TestEvent> {
    vec![
        plan_event("M", "S1", "B"),
        movement_event("arrived", "C", "logistics.arrived", (SHIPMENT, "DEDUI", at)),
    ]
}

pub(super) fn correction_event(who: &'static str, change: Value) -> TestEvent {
    let mut body =
        json!({"shipment": SHIPMENT, "record": "#arrived", "reason": "incorrect-entry", "note": "typed wrongly"});
    body.as_object_mut()
        .unwrap()
        .extend(change.as_object().unwrap().clone());
    test_event(&format!("correction {change}"), who, "logistics.corrected", body)
}

pub(super) fn decision_event(label: &str, (filing, decision, at_fault): (&str, &str, bool), at: &str) -> TestEvent {
    let body = json!({"filing": filing, "declaration": "a".repeat(64), "decision": decision, "basis": "Regulation (EU) No 952/2013, Article 188",
        "reason": {"en": "Papers"}, "at_fault": at_fault, "at": zoned_time(at)});
    test_event(label, "D", "customs.decided", body)
}

/// Customs holds a filing of M between two dates.
pub(super) fn hold_events(filing: &str, at_fault: bool, (from, until): (&str, &str)) -> Vec<TestEvent> {
    let subject = format!("filing:@M:{filing}");
    vec![
        decision_event(&format!("{filing} hold"), (&subject, "hold", at_fault), from),
        decision_event(&format!("{filing} release"), (&subject, "release", false), until),
    ]
}

pub(super) fn receipt_event(label: &str, shipment: &str, (received, rejected): (i64, i64), at: &str) -> TestEvent {
    let mut line = json!({"product": "product:@M:COVER", "received": amount(received, "H87")});
    if rejected > 0 {
        line["rejected"] = amount(rejected, "H87");
    }
    let body = json!({"order": ORDER, "shipment": shipment, "lines": [line], "at": zoned_time(at)});
    test_event(label, "B", "marketplace.received", body)
}

pub(super) fn invoice_event(number: &str, due: &str) -> TestEvent {
    let body = json!({"number": number, "order": ORDER, "due": parse_short_date(due).to_string()});
    test_event(&format!("invoice {number}"), "M", "marketplace.invoiced", body)
}

pub(super) fn payment_event(number: &str, at: &str) -> TestEvent {
    let body = json!({"invoice": format!("invoice:@M:{number}"), "at": zoned_time(at)});
    test_event(&format!("paid {number} {at}"), "B", "marketplace.paid", body)
}

pub(super) fn payment_confirmed_event(number: &str, whole: bool, at: &str) -> TestEvent {
    let body = json!({"invoice": format!("invoice:@M:{number}"), "whole": whole, "at": zoned_time(at)});
    test_event(
        &format!("money {number} {at}"),
        "M",
        "marketplace.payment-confirmed",
        body,
    )
}

pub(super) fn order_change_event(change: Value) -> TestEvent {
    let body = json!({"order": ORDER, "offer": "b".repeat(64), "agreed": change});
    test_event("changed", "M", "marketplace.change-answered", body)
}

/// Description, events, time of evaluation, and the expected basis points.
pub(super) type PenaltyCase = (&'static str, Vec<TestEvent>, &'static str, u32);

pub(super) fn assert_cases(clause: &Value, cases: Vec<PenaltyCase>) {
    for (description, events, at, share) in cases {
        for rules in crate::RuleSet::ALL {
            let mut harness = ContractHarness::with_clause(clause);
            harness.world.alliance.rules = rules;
            events.iter().for_each(|events| harness.apply(events));
            let outcome = harness.outcome_at(at);
            assert_eq!(outcome.share.0, share, "{description}, {rules:?}: {outcome:#?}");
        }
    }
}

pub(super) fn concat_events(parts: Vec<Vec<TestEvent>>) -> Vec<TestEvent> {
    parts.into_iter().flatten().collect()
}

/// 0.2 % a day, at most 5 %.
pub(super) fn late_delivery_clause(grace: u8, held_apart: bool) -> Value {
    json!({"when": {"late": {"grace": grace, "held_apart": held_apart}}, "owes": {"per-day": {"share": 20, "cap": 500}}})
}
