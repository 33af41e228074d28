//! Scenarios for guarantees and invoice financing, on top of contracts and invoices.

use super::{advance_days, credit_step, deadline, expect_value, labelled_step, with_member};
use crate::credit::view;
use crate::shared::money::Bps;
use crate::testing::{Scenario, Step, World, amount, day, party, place, run_scenario_in, trade};
use ledger::Subject;
use serde_json::{Value, json};

const CONTRACT: &str = "contract:@B:K1";
const GUARANTEE: &str = "guarantee:@E:G1";
const INVOICE: &str = "invoice:@M:R1";
const LOAN: &str = "finance:@M:F1";
const SECOND_LOAN: &str = "finance:@M:F2";

/// M owes half a per cent for each started day of delay, at most a tenth.
pub(super) fn contract_body(number: &str) -> Value {
    let late = json!({"late": {"grace": 0, "held_apart": true}});
    let clause = json!({"when": late, "owes": {"per-day": {"share": 50, "cap": 1_000}}});
    json!({"number": number, "order": trade::ORDER, "buyer": "@B", "seller": "@M", "lines": trade::cover_lines(20),
        "incoterm": "DAP", "place": place("DEDUI"), "by": trade::DEADLINE, "clauses": [clause], "dispute_days": 7, "law": "DE",
        "forum": "Landgericht Duisburg"})
}

fn guarantee_offer_body(number: &str) -> Value {
    json!({"number": number, "contract": CONTRACT, "debtor": "@M", "creditor": "@B", "cap": 200, "until": deadline(4, 30)})
}

fn call_body(share: u32) -> Value {
    json!({"guarantee": GUARANTEE, "clause": 0, "met": 0, "share": share})
}

/// E offers to guarantee M's debts under a contract that M then accepts.
fn guarantee_offer_steps() -> Vec<Step> {
    let accepted = json!({"contract": CONTRACT, "order": trade::ORDER});
    let offered = |body: Value, rule| credit_step("E", "guarantee-offered", body, rule);
    vec![
        Step("", "B", "contracts.offered", contract_body("K1"), ""),
        Step("", "B", "contracts.offered", contract_body("K2"), ""),
        offered(
            with_member(guarantee_offer_body("G1"), "until", deadline(2, 28)),
            "credit.over",
        ),
        offered(
            with_member(guarantee_offer_body("G1"), "debtor", json!("@C")),
            "credit.guarantor",
        ),
        offered(
            with_member(guarantee_offer_body("G1"), "creditor", json!("@M")),
            "credit.guarantor",
        ),
        offered(
            with_member(guarantee_offer_body("G1"), "cap", json!(10_001)),
            "shared.share",
        ),
        credit_step("M", "guarantee-offered", guarantee_offer_body("G1"), "credit.guarantor"),
        offered(guarantee_offer_body("G1"), ""),
        offered(guarantee_offer_body("G2"), ""),
        Step("", "M", "contracts.accepted", accepted, ""),
    ]
}

fn guarantee_lifecycle() -> Scenario {
    let accepted = |contract: &str| json!({"guarantee": GUARANTEE, "contract": contract});
    let released = |guarantee: &str| json!({ "guarantee": guarantee });
    let claimed = json!({"contract": CONTRACT, "clause": 0, "as_of": deadline(2, 1), "share": 250});
    let mut steps = trade::agreed_steps();
    steps.extend(guarantee_offer_steps());
    steps.extend([
        credit_step("B", "guarantee-called", call_body(200), "credit.stage"),
        credit_step("M", "guarantee-accepted", accepted(CONTRACT), "credit.not-guaranteed"),
        credit_step(
            "B",
            "guarantee-accepted",
            accepted("contract:@B:K2"),
            "credit.not-about",
        ),
        credit_step("B", "guarantee-accepted", accepted(CONTRACT), ""),
        credit_step("B", "guarantee-accepted", accepted(CONTRACT), "credit.stage"),
        // An offer can be withdrawn; a guarantee in force cannot.
        credit_step("E", "guarantee-released", released("guarantee:@E:G2"), ""),
        expect_value("guarantee:@E:G2", "/stage", json!("declined")),
        credit_step("E", "guarantee-released", released(GUARANTEE), "credit.stage"),
        credit_step("M", "guarantee-released", released(GUARANTEE), "credit.not-guaranteed"),
    ]);
    steps.extend(trade::plan_and_pack());
    steps.extend(trade::transport_steps(25));
    steps.extend([
        credit_step("B", "guarantee-called", call_body(200), "credit.not-due"),
        Step("", "B", "contracts.claimed", claimed, ""),
        // M may still dispute it.
        credit_step("B", "guarantee-called", call_body(200), "credit.not-due"),
        advance_days(8),
        credit_step("E", "guarantee-called", call_body(200), "credit.not-guaranteed"),
        credit_step("B", "guarantee-called", call_body(201), "credit.call-share"),
        credit_step("B", "guarantee-called", call_body(200), ""),
        credit_step("B", "guarantee-called", call_body(1), "credit.call-share"),
        expect_value(GUARANTEE, "/calls/0/share", json!(200)),
        credit_step("B", "guarantee-released", released(GUARANTEE), ""),
        credit_step("B", "guarantee-called", call_body(1), "credit.stage"),
        advance_days(60),
        credit_step("B", "guarantee-called", call_body(1), "credit.over"),
    ]);
    Scenario(
        "a guarantor covers what is due, undisputed and not met, up to its cap",
        steps,
    )
}

/// B claims a delay until that day.
pub(super) fn claim_step(as_of: Value, share: u32) -> Step {
    let body = json!({"contract": CONTRACT, "clause": 0, "as_of": as_of, "share": share});
    Step("claim", "B", "contracts.claimed", body, "")
}

/// E guarantees M, whose goods arrive five days late.
pub(super) fn late_delivery_steps() -> Vec<Step> {
    let accepted = json!({"guarantee": GUARANTEE, "contract": CONTRACT});
    let mut steps = trade::agreed_steps();
    steps.extend(guarantee_offer_steps());
    steps.push(credit_step("B", "guarantee-accepted", accepted, ""));
    steps.extend(trade::plan_and_pack());
    steps.extend(trade::transport_steps(25));
    steps
}

/// M pays the penalty for three days itself, but not the rest.
pub(super) fn partly_paid_steps() -> Vec<Step> {
    let mut steps = late_delivery_steps();
    steps.extend([
        claim_step(deadline(1, 23), 150),
        Step("", "B", "contracts.met", json!({"contract": CONTRACT, "clause": 0}), ""),
        claim_step(deadline(2, 1), 250),
        advance_days(8),
    ]);
    steps
}

fn call_after_partial_payment() -> Scenario {
    let calls = |share, rule| {
        credit_step(
            "B",
            "guarantee-called",
            with_member(call_body(share), "met", json!(150)),
            rule,
        )
    };
    let mut steps = partly_paid_steps();
    steps.extend([
        credit_step("B", "guarantee-called", call_body(100), "credit.call-met"),
        calls(101, "credit.call-share"),
        calls(100, ""),
        calls(1, "credit.call-share"),
    ]);
    Scenario("a guarantor does not pay what the debtor has paid itself", steps)
}

fn sorted_lenders(names: &[&str]) -> Value {
    let mut parties: Vec<_> = names.iter().map(|name| party(name)).collect();
    parties.sort();
    json!(parties)
}

fn request_body(number: &str, names: &[&str]) -> Value {
    json!({"number": number, "invoice": INVOICE, "lenders": sorted_lenders(names)})
}

fn offer_body(finance: &str, fee: u32) -> Value {
    json!({"finance": finance, "advance": 9_000, "fee": fee, "until": deadline(3, 8)})
}

pub(super) fn acceptance_body(finance: &str, offer: &str, lender: &str) -> Value {
    json!({"finance": finance, "invoice": INVOICE, "offer": offer, "lender": lender})
}

/// The goods have come, and M has invoiced them: due by the end of March, and B owes it.
pub(super) fn invoiced_steps() -> Vec<Step> {
    let invoice = |number: &str| {
        json!({"number": number, "order": trade::ORDER, "due": deadline(3, 31),
            "~": {"amount": {"amount": 45_000, "currency": "EUR"}}})
    };
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": trade::ORDER, "shipment": trade::SHIPMENT, "lines": [line], "at": day(26)});
    let owed = json!({"invoice": INVOICE, "owed": true, "amount": "%invoice.amount"});
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    steps.extend(trade::delivery_steps(19));
    steps.extend([
        Step("", "B", "marketplace.received", received, ""),
        Step("invoice", "M", "marketplace.invoiced", invoice("R1"), ""),
        Step("", "M", "marketplace.invoiced", invoice("R2"), ""),
        credit_step(
            "M",
            "finance-asked",
            request_body("F1", &["E"]),
            "credit.invoice-not-owed",
        ),
        Step("", "B", "marketplace.invoice-answered", owed, ""),
    ]);
    steps
}

/// Two requests on one invoice, and offers for both.
pub(super) fn finance_offer_steps() -> Vec<Step> {
    let backwards = |mut lenders: Value| {
        lenders.as_array_mut().unwrap().reverse();
        lenders
    };
    let asks = |body: Value, rule| credit_step("M", "finance-asked", body, rule);
    vec![
        credit_step("E", "finance-asked", request_body("F1", &["T"]), "shared.not-yours"),
        asks(request_body("F1", &["M"]), "credit.lender"),
        asks(request_body("F1", &["B", "E"]), "credit.lender"),
        asks(request_body("F1", &[]), "shared.list-length"),
        asks(
            with_member(
                request_body("F1", &[]),
                "lenders",
                backwards(sorted_lenders(&["E", "T"])),
            ),
            "shared.sorted",
        ),
        asks(request_body("F1", &["E", "T"]), ""),
        asks(request_body("F2", &["T"]), ""),
        credit_step("C", "finance-offered", offer_body(LOAN, 100), "credit.not-asked"),
        credit_step("E", "finance-offered", offer_body(LOAN, 1_001), "shared.share"),
        credit_step(
            "E",
            "finance-offered",
            with_member(offer_body(LOAN, 100), "until", deadline(2, 28)),
            "credit.over",
        ),
        labelled_step("dear", "E", "finance-offered", offer_body(LOAN, 300), ""),
        labelled_step("cheap", "E", "finance-offered", offer_body(LOAN, 100), ""),
        labelled_step("second", "T", "finance-offered", offer_body(SECOND_LOAN, 100), ""),
    ]
}

fn pledge_scenario() -> Scenario {
    let accepts = |body: Value, rule| credit_step("M", "finance-accepted", body, rule);
    let cheap = || acceptance_body(LOAN, "#cheap", "@E");
    let mut steps = invoiced_steps();
    steps.extend(finance_offer_steps());
    steps.extend([
        credit_step("E", "finance-accepted", cheap(), "shared.not-yours"),
        accepts(acceptance_body(LOAN, "#dear", "@E"), "credit.offer-gone"),
        accepts(acceptance_body(LOAN, "#cheap", "@T"), "credit.offer-gone"),
        accepts(
            with_member(cheap(), "invoice", json!("invoice:@M:R2")),
            "credit.not-about",
        ),
        accepts(cheap(), ""),
        accepts(acceptance_body(SECOND_LOAN, "#second", "@T"), "credit.invoice-pledged"),
        credit_step("T", "finance-offered", offer_body(LOAN, 50), "credit.stage"),
        credit_step(
            "M",
            "finance-asked",
            request_body("F3", &["T"]),
            "credit.invoice-pledged",
        ),
        // E does not pay, so M withdraws the pledge and can pledge to another lender.
        credit_step("M", "finance-ended", json!({ "finance": LOAN }), ""),
        accepts(acceptance_body(SECOND_LOAN, "#second", "@T"), ""),
        expect_value(SECOND_LOAN, "/stage", json!("pledged")),
    ]);
    Scenario("an invoice is pledged once, to a lender that made an offer", steps)
}

/// E's offer is taken, and M has the money.
fn drawn_steps() -> Vec<Step> {
    let mut steps = invoiced_steps();
    steps.extend(finance_offer_steps());
    steps.push(credit_step(
        "M",
        "finance-accepted",
        acceptance_body(LOAN, "#cheap", "@E"),
        "",
    ));
    steps.push(credit_step("M", "finance-drawn", dated_body(LOAN), ""));
    steps
}

fn dated_body(finance: &str) -> Value {
    json!({"finance": finance, "at": day(28)})
}

fn loan_scenario() -> Scenario {
    let ended = || json!({ "finance": LOAN });
    let mut steps = invoiced_steps();
    steps.extend(finance_offer_steps());
    steps.extend([
        credit_step("M", "finance-drawn", dated_body(LOAN), "credit.stage"),
        credit_step("M", "finance-accepted", acceptance_body(LOAN, "#cheap", "@E"), ""),
        credit_step("B", "finance-drawn", dated_body(LOAN), "credit.loan-sides"),
        credit_step("T", "finance-ended", ended(), "credit.loan-sides"),
        credit_step("E", "finance-repaid", dated_body(LOAN), "credit.stage"),
        credit_step("E", "finance-drawn", dated_body(LOAN), ""),
        // E has paid, so M can no longer withdraw the pledge.
        credit_step("M", "finance-ended", ended(), "credit.stage"),
        credit_step("M", "finance-drawn", dated_body(LOAN), ""),
        credit_step("E", "finance-ended", ended(), "credit.stage"),
        credit_step("M", "finance-repaid", dated_body(LOAN), "credit.loan-sides"),
        credit_step("E", "finance-repaid", dated_body(LOAN), ""),
        expect_value(LOAN, "/stage", json!("repaid")),
        advance_days(8),
        credit_step(
            "M",
            "finance-accepted",
            acceptance_body(SECOND_LOAN, "#second", "@T"),
            "credit.over",
        ),
        advance_days(30),
        credit_step("M", "finance-asked", request_body("F3", &["T"]), "credit.invoice-over"),
    ]);
    Scenario("each side of a loan submits only its own records", steps)
}

/// B pays M, although the invoice is pledged to E.
fn payment_to_seller() -> Scenario {
    let paid = json!({"invoice": INVOICE, "at": day(29)});
    let confirmed = json!({"invoice": INVOICE, "payment": "#paid", "whole": true, "at": day(30)});
    let mut steps = drawn_steps();
    steps.extend([
        Step("paid", "B", "marketplace.paid", paid, ""),
        Step(
            "",
            "M",
            "marketplace.payment-confirmed",
            confirmed.clone(),
            "marketplace.not-payee",
        ),
        expect_value("credit:@M:self", "/settled", json!(0)),
        // M has passed the money on.
        credit_step("E", "finance-repaid", dated_body(LOAN), ""),
        // An invoice that B has already paid cannot be financed again.
        credit_step(
            "M",
            "finance-accepted",
            acceptance_body(SECOND_LOAN, "#second", "@T"),
            "credit.invoice-over",
        ),
        Step("", "M", "marketplace.payment-confirmed", confirmed, ""),
        expect_value("credit:@M:self", "/settled", json!(1)),
        expect_value("credit:@B:self", "/settled", json!(1)),
    ]);
    Scenario("money that goes to the seller does not pay the lender", steps)
}

fn declined_request() -> Scenario {
    let decline = |who, rule| credit_step(who, "finance-declined", json!({ "finance": LOAN }), rule);
    let mut steps = invoiced_steps();
    steps.extend(finance_offer_steps());
    steps.extend([
        decline("M", "credit.not-asked"),
        decline("E", ""),
        decline("E", "credit.not-asked"),
        credit_step("E", "finance-offered", offer_body(LOAN, 100), "credit.not-asked"),
        credit_step(
            "M",
            "finance-accepted",
            acceptance_body(LOAN, "#cheap", "@E"),
            "credit.offer-gone",
        ),
        expect_value(LOAN, "/declined", json!(["@E"])),
        credit_step("T", "finance-offered", offer_body(LOAN, 100), ""),
    ]);
    Scenario(
        "a lender that declines withdraws its offer, and the others can still offer",
        steps,
    )
}

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        guarantee_lifecycle(),
        call_after_partial_payment(),
        pledge_scenario(),
        loan_scenario(),
        payment_to_seller(),
        declined_request(),
    ]
}

#[test]
fn arrears_grow_with_time_until_paid() {
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a loan", drawn_steps()));
    let seen = |world: &World, time: &str| {
        let subject = world.subject(LOAN);
        let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
        let view = view::finance_view(&subject, &world.entries[&subject], time.parse().unwrap(), &lookup).unwrap();
        assert!(view.received && view.offers.len() == 1, "{view:?}");
        (view.arrears, view.paid)
    };
    assert_eq!(seen(&world, "2026-03-31T12:00:00.000Z"), (0, false));
    assert_eq!(seen(&world, "2026-03-31T12:00:00.001Z"), (1, false));
    assert_eq!(seen(&world, "2026-04-02T12:00:00.000Z"), (2, false));
    let confirmed = json!({"invoice": INVOICE, "whole": true, "at": day(30)});
    world
        .submit("", "E", "marketplace.payment-confirmed", confirmed)
        .unwrap();
    assert_eq!(seen(&world, "2026-04-02T12:00:00.000Z"), (0, true));
}

/// The guarantee's remaining cap, the amount called, and the part of that still owed.
fn guarantee_amounts(world: &World) -> (Bps, Bps, Bps) {
    let subject = world.subject(GUARANTEE);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let view = view::guarantee_view(&subject, &world.entries[&subject], world.time(), &lookup).unwrap();
    (view.left, view.calls[0].share, view.calls[0].open)
}

#[test]
fn guarantee_call_closes_when_claim_is_met() {
    let Scenario(description, mut steps) = guarantee_lifecycle();
    // Stop before the guarantee is released.
    let called = steps
        .iter()
        .position(|step| step.2 == "is" && step.3["at"] == "/calls/0/share");
    steps.truncate(called.unwrap());
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario(description, steps));
    assert_eq!(guarantee_amounts(&world), (Bps(0), Bps(200), Bps(200)));
    // B's goods receipt is dated two days earlier: three days late are 1.5 %.
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": trade::ORDER, "shipment": trade::SHIPMENT, "lines": [line], "at": day(23)});
    world.submit("", "B", "marketplace.received", received).unwrap();
    assert_eq!(guarantee_amounts(&world), (Bps(0), Bps(200), Bps(150)));
    let met = json!({"contract": CONTRACT, "clause": 0});
    world.submit("", "B", "contracts.met", met).unwrap();
    assert_eq!(guarantee_amounts(&world), (Bps(0), Bps(200), Bps(0)));
}

/// Three days of delay are due and called; then B claims all five, and M disputes that.
#[test]
fn amount_due_stays_callable_while_rest_is_disputed() {
    let disputed = json!({"contract": CONTRACT, "claim": "#claim", "reason": "facts"});
    let mut steps = late_delivery_steps();
    steps.extend([
        claim_step(deadline(1, 23), 150),
        advance_days(8),
        credit_step("B", "guarantee-called", call_body(100), ""),
        claim_step(deadline(2, 1), 250),
        Step("", "M", "contracts.disputed", disputed, ""),
        credit_step("B", "guarantee-called", call_body(51), "credit.call-share"),
        credit_step("B", "guarantee-called", call_body(50), ""),
    ]);
    let world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("the rest is disputed", steps),
    );
    assert_eq!(guarantee_amounts(&world), (Bps(50), Bps(150), Bps(150)));
}
