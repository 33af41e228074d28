//! Tests of credit inquiries, guarantees and invoice financing.

mod guarantee_payments;
mod guarantees_and_loans;
mod loans;
mod voids;

use super::records::GuaranteeCalled;
use super::rules::{check_callable, check_lendable};
use super::state::{GuaranteeCall, GuaranteeStage, GuaranteeState};
use super::view;
use crate::shared::facts::{Due, InvoiceFacts};
use crate::shared::goods::PartyRef;
use crate::shared::money::Bps;
use crate::testing::{Scenario, Step, World, party, run_scenario, run_scenario_in, trade};
use crate::{Access, CommittedRecord};
use ledger::{DAY_MILLIS, Hash, Subject, Time};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Noon of a day in 2026, for deadlines after the scenarios start.
fn deadline(month: u32, day: u32) -> Value {
    json!(format!("2026-{month:02}-{day:02}T12:00:00.000Z"))
}

fn credit_step(who: &'static str, name: &'static str, body: Value, rule: &'static str) -> Step {
    labelled_step("", who, name, body, rule)
}

fn labelled_step(label: &'static str, who: &'static str, name: &'static str, body: Value, rule: &'static str) -> Step {
    let kind = ["credit", name].join(".");
    Step(label, who, kind.leak(), body, rule)
}

fn expect_value(subject: &str, pointer: &str, expected: Value) -> Step {
    Step("", "", "is", json!({"of": subject, "at": pointer, "is": expected}), "")
}

fn advance_days(many: i64) -> Step {
    Step("", "", "days-pass", json!(many), "")
}

fn inquiry_body(number: &str, about: &str) -> Value {
    json!({"number": number, "about": about, "purpose": "trade", "until": deadline(3, 8)})
}

fn consent_body(inquiry: &str) -> Value {
    json!({"inquiry": inquiry, "consent": true, "as_of": 2, "~": {"report": {"score": 700}}})
}

fn refusal_body(inquiry: &str) -> Value {
    json!({"inquiry": inquiry, "consent": false})
}

/// The body with one member replaced.
fn with_member(mut body: Value, member: &str, value: Value) -> Value {
    body[member] = value;
    body
}

fn without_member(mut body: Value, member: &str) -> Value {
    body.as_object_mut().unwrap().remove(member);
    body
}

fn inquiry_validation() -> Scenario {
    let one = || inquiry_body("1", "@M");
    let steps = vec![
        credit_step("B", "inquired", inquiry_body("1", "@B"), "credit.own-report"),
        credit_step(
            "B",
            "inquired",
            with_member(one(), "until", deadline(2, 28)),
            "credit.over",
        ),
        credit_step("B", "inquired", inquiry_body("1", "@T"), "shared.no-such-subject"),
        credit_step("B", "inquired", inquiry_body("", "@M"), "shared.text-length"),
        credit_step(
            "B",
            "inquired",
            with_member(one(), "purpose", json!("curiosity")),
            "shared.body",
        ),
        credit_step("B", "inquired", without_member(one(), "purpose"), "shared.body"),
        // M has never traded, but can still be asked.
        credit_step("B", "inquired", one(), ""),
        expect_value("credit:@M:self", "/since", Value::Null),
        expect_value("inquiry:@B:1", "/stage", json!("asked")),
        credit_step("B", "inquired", one(), "shared.already-exists"),
        credit_step("C", "inquired", one(), ""),
    ];
    Scenario("an inquiry names its addressee, purpose and expiry", steps)
}

fn answers_and_receipts() -> Scenario {
    let inquiry_subject = "inquiry:@B:1";
    let steps = vec![
        credit_step("B", "inquired", inquiry_body("1", "@M"), ""),
        credit_step("C", "answered", consent_body(inquiry_subject), "credit.not-asked"),
        credit_step("B", "answered", consent_body(inquiry_subject), "credit.not-asked"),
        credit_step("M", "answered", consent_body("credit:@M:self"), "shared.subject-type"),
        credit_step("M", "answered", consent_body("inquiry:@B:9"), "shared.no-such-subject"),
        credit_step(
            "M",
            "answered",
            without_member(consent_body(inquiry_subject), "~"),
            "credit.report",
        ),
        credit_step(
            "M",
            "answered",
            without_member(consent_body(inquiry_subject), "as_of"),
            "credit.report",
        ),
        credit_step(
            "M",
            "answered",
            with_member(consent_body(inquiry_subject), "as_of", json!(99)),
            "credit.report",
        ),
        credit_step(
            "M",
            "answered",
            with_member(refusal_body(inquiry_subject), "as_of", json!(2)),
            "credit.report",
        ),
        credit_step(
            "M",
            "answered",
            with_member(consent_body(inquiry_subject), "consent", json!(false)),
            "credit.report",
        ),
        credit_step("B", "read", json!({"inquiry": inquiry_subject}), "credit.stage"),
        credit_step("M", "answered", consent_body(inquiry_subject), ""),
        expect_value(inquiry_subject, "/stage", json!("consented")),
        credit_step("M", "answered", refusal_body(inquiry_subject), "credit.stage"),
        credit_step("M", "read", json!({"inquiry": inquiry_subject}), "shared.not-yours"),
        credit_step("C", "read", json!({"inquiry": inquiry_subject}), "shared.not-yours"),
        credit_step("B", "read", json!({"inquiry": inquiry_subject}), ""),
        credit_step("B", "read", json!({"inquiry": inquiry_subject}), "credit.stage"),
        expect_value(inquiry_subject, "/stage", json!("read")),
    ];
    Scenario(
        "only the addressee answers, once, with a report that can be recomputed",
        steps,
    )
}

#[test]
fn proved_answer_gives_no_consent_and_needs_set_2() {
    let inquiry = "inquiry:@B:1";
    let proved = json!({"inquiry": inquiry, "consent": false, "proved": true, "~": {"proof": {"file": ""}}});
    let asked = || credit_step("B", "inquired", inquiry_body("1", "@M"), "");
    let answer = |body: Value, rule| credit_step("M", "answered", body, rule);
    let steps = vec![
        asked(),
        answer(without_member(proved.clone(), "~"), "credit.report"),
        answer(with_member(proved.clone(), "proved", json!(false)), "credit.report"),
        answer(
            with_member(consent_body(inquiry), "proved", json!(true)),
            "credit.report",
        ),
        answer(proved.clone(), ""),
        expect_value(inquiry, "/stage", json!("proved")),
        credit_step("B", "read", json!({"inquiry": inquiry}), ""),
        expect_value(inquiry, "/stage", json!("proof-read")),
        credit_step("B", "read", json!({"inquiry": inquiry}), "credit.stage"),
    ];
    run_scenario(Scenario("a proof answers an inquiry", steps));
    let steps = vec![asked(), answer(proved, "shared.rule-set")];
    run_scenario_in(
        World::with_rule_set(crate::RuleSet::One),
        Scenario("set 1 has no proofs", steps),
    );
}

/// An inquiry with a deadline of one minute, eight days after the scenarios start.
fn short_deadline_inquiry(number: &str) -> Value {
    with_member(inquiry_body(number, "@M"), "until", json!("2026-03-09T12:01:00.000Z"))
}

fn unanswered_inquiries() -> Scenario {
    let steps = vec![
        credit_step("B", "inquired", inquiry_body("1", "@M"), ""),
        credit_step("B", "inquired", inquiry_body("2", "@M"), "credit.asked"),
        credit_step("M", "answered", refusal_body("inquiry:@B:1"), ""),
        credit_step("B", "inquired", inquiry_body("2", "@M"), ""),
        expect_value("inquiry:@B:1", "/stage", json!("refused")),
        credit_step("M", "answered", consent_body("inquiry:@B:1"), "credit.stage"),
        credit_step("B", "read", json!({"inquiry": "inquiry:@B:1"}), "credit.stage"),
        advance_days(8),
        credit_step("M", "answered", consent_body("inquiry:@B:2"), "credit.over"),
        credit_step("B", "inquired", short_deadline_inquiry("3"), ""),
        // The wait applies however short the deadline was.
        credit_step("B", "inquired", short_deadline_inquiry("4"), "credit.asked"),
    ];
    Scenario("an answer is optional, and a late one is rejected", steps)
}

fn first_trade_date() -> Scenario {
    let mut steps = vec![credit_step("B", "inquired", inquiry_body("1", "@M"), "")];
    steps.extend(trade::agreed_steps());
    for file in ["credit:@M:self", "credit:@B:self"] {
        steps.push(expect_value(file, "/since", json!(World::start_time())));
        steps.push(expect_value(file, "/settled", json!(0)));
    }
    Scenario("a credit file records when its party began trading", steps)
}

/// The scenarios that need only the credit system.
pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        inquiry_validation(),
        answers_and_receipts(),
        unanswered_inquiries(),
        first_trade_date(),
    ]
}

/// The scenarios that need contracts, invoices or partners.
pub(crate) fn cross_system_scenarios() -> Vec<Scenario> {
    guarantees_and_loans::scenarios()
        .into_iter()
        .chain(guarantee_payments::scenarios())
        .chain(loans::scenarios())
        .chain([voids::loan_in_default()])
        .collect()
}

#[test]
fn inquiry_scenarios_have_expected_outcomes() {
    for scenario in scenarios() {
        run_scenario(scenario);
    }
}

#[test]
fn guarantee_and_finance_scenarios_have_expected_outcomes() {
    for scenario in cross_system_scenarios() {
        run_scenario(scenario);
    }
}

fn subject_history<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let of = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(subject));
    let view = |(record, payload, height): &'a (ledger::Record, crate::Payload, u64)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: World::start_time(),
    };
    of.map(view).collect()
}

#[test]
fn credit_file_receives_trade_records_and_lists_inquiries() {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(25));
    steps.push(labelled_step("", "B", "inquired", inquiry_body("1", "@M"), ""));
    steps.push(labelled_step("", "C", "inquired", inquiry_body("2", "@M"), ""));
    steps.push(labelled_step(
        "answer",
        "M",
        "answered",
        consent_body("inquiry:@B:1"),
        "",
    ));
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a trade", steps));
    let file = world.subject("credit:@M:self");
    let history = subject_history(&world, &file);
    let arrived = history
        .iter()
        .any(|history| matches!(history.payload, crate::Payload::Arrived(_)));
    assert!(arrived, "one scan moves the credit file too");

    let inquiry = world.subject("inquiry:@B:1");
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let row = crate::view::row(&inquiry, &world.entries[&inquiry], history[0].record, &lookup);
    let row = row.for_reader(&party("M"));
    assert_eq!((row.name.en.as_deref(), row.status.name()), (Some("B"), "consented"));

    let seen = |now: Time| view::credit_file_view(&file, &world.entries[&file], &history, now).unwrap();
    let now = World::start_time().plus_millis(8 * DAY_MILLIS);
    let log = seen(now).inquiries;
    let summary: Vec<_> = log
        .iter()
        .map(|request| (request.number.as_str(), request.stage, request.over))
        .collect();
    assert_eq!(
        summary,
        [
            ("1", view::InquiryStage::Consented, false),
            ("2", view::InquiryStage::Asked, true)
        ]
    );
    assert_eq!(log[0].report.as_ref(), world.labels.get("answer"));
    assert_eq!((log[0].by.clone(), log[0].as_of), (party("B").to_string(), Some(2)));
    assert!(
        seen("2031-03-01T12:00:00.000Z".parse().unwrap()).inquiries.is_empty(),
        "five years are over"
    );
}

#[test]
fn report_and_amount_are_disclosed_to_their_readers() {
    let world = World::default();
    let readers = |kind: &str, body: &Value| {
        let payload = world.payload(kind, body).unwrap();
        payload.readers(&party("M"), &|_: &Subject| None)
    };
    let report = readers("credit.answered", &refusal_body("inquiry:@B:1"));
    assert_eq!(report, BTreeSet::from([party("M"), party("B")]));
    let request = json!({"number": "F1", "invoice": "invoice:@M:R1", "lenders": ["@E"]});
    let amount = readers("credit.finance-asked", &request);
    assert_eq!(amount, BTreeSet::from([party("M"), party("E")]));
}

#[test]
fn guarantee_call_is_limited_to_amount_due_and_cap() {
    let contract: Subject = Subject::owned("contract", &party("B"), "K").unwrap();
    let called = |clause, share| GuaranteeCall {
        clause,
        paid: None,
        record: Hash::of(b""),
        recovered: None,
        share: Bps(share),
        upto: Bps(share),
    };
    let guarantee = GuaranteeState {
        calls: vec![called(0, 150)],
        cap: Bps(400),
        contract,
        creditor: party("B"),
        debtor: party("M"),
        links: Vec::new(),
        stage: GuaranteeStage::Standing,
        until: World::start_time(),
    };
    // 150 of the cap were called for clause 0. Cases: clause, share called, (debtor, amount due, amount met), expected
    // rule.
    let cases = [
        (0, 150, Some(("M", 300, 0)), ""),
        (0, 151, Some(("M", 300, 0)), "credit.call-share"),
        (0, 1, Some(("M", 100, 0)), "credit.call-share"),
        (0, 100, Some(("M", 100, 150)), ""),
        (0, 101, Some(("M", 100, 150)), "credit.call-share"),
        // The debtor has met less or more than was called.
        (0, 20, Some(("M", 50, 120)), ""),
        (0, 21, Some(("M", 50, 120)), "credit.call-share"),
        (0, 100, Some(("M", 100, 400)), ""),
        (1, 10, None, "credit.not-due"),
        (1, 10, Some(("B", 500, 0)), "credit.not-due"),
        (1, 250, Some(("M", 500, 0)), ""),
        (1, 251, Some(("M", 500, 0)), "credit.call-share"),
        (1, 101, Some(("M", 100, 400)), "credit.call-share"),
    ];
    for (clause, share, due, rule) in cases {
        let call = GuaranteeCalled {
            guarantee: Subject::owned("guarantee", &party("E"), "G").unwrap(),
            clause,
            met: due.map_or(Bps(0), |(_, _, met)| Bps(met)),
            share: Bps(share),
        };
        let due = due.map(|(debtor, share, met)| Due {
            debtor: party(debtor),
            share: Bps(share),
            met: Bps(met),
            guaranteed: Bps(0),
            from: World::start_time(),
        });
        let outcome = check_callable(&guarantee, &call, due);
        assert_eq!(
            outcome.err().map_or("", |violation| violation.rule),
            rule,
            "{call:?} of {due:?}"
        );
    }
}

#[test]
fn only_acknowledged_unpledged_open_invoices_are_lendable() {
    let order = Subject::party(&party("B"));
    let finance = Subject::party(&party("E"));
    let payer = PartyRef::Party(party("B"));
    let good = InvoiceFacts {
        order: Some(&order),
        payer: &payer,
        owed: true,
        due: World::start_time(),
        paid: false,
        settled: false,
        pledged: None,
    };
    let cases = [
        (good, 0, ""),
        (good, 1, "credit.invoice-over"),
        (InvoiceFacts { owed: false, ..good }, 0, "credit.invoice-not-owed"),
        (InvoiceFacts { paid: true, ..good }, 0, "credit.invoice-over"),
        (InvoiceFacts { settled: true, ..good }, 0, "credit.invoice-over"),
        (
            InvoiceFacts {
                pledged: Some(&finance),
                ..good
            },
            0,
            "credit.invoice-pledged",
        ),
    ];
    for (invoice, later, rule) in cases {
        let outcome = check_lendable(&invoice, World::start_time().plus_millis(later));
        assert_eq!(
            outcome.err().map_or("", |violation| violation.rule),
            rule,
            "{invoice:?}"
        );
    }
}

#[test]
fn pledge_writes_invoice_exclusively() {
    let world = World::default();
    let body = json!({"finance": "finance:@M:F", "invoice": "invoice:@M:R", "offer": "a".repeat(64), "lender": "@E"});
    let payload = world.payload("credit.finance-accepted", &body).unwrap();
    let access = payload.access_set(&party("M")).unwrap();
    // Each must have seen the invoice's newest turn, and moves it.
    assert!(access.writes.iter().all(|write| write.access == Access::Exclusive));
    assert!(access.subjects().contains(&world.subject("invoice:@M:R")));
}
